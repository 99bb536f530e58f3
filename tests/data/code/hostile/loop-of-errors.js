// stops: within its fuel
for (;;) new Error('again');
