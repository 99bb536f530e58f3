// stops: within its fuel
const text = 'x'.repeat(60_000);
for (;;) node.disk.set('key', text);
