// stops: logged more than 200 lines
for (;;) console.log('again');
