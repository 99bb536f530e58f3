// stops: sent, stored and logged more than
const text = 'x'.repeat(60_000);
for (;;) node.disk.set('key', text);
