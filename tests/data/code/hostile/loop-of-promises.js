// stops: within its fuel
for (;;) await null;
