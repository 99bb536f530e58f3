// stops: within its fuel
const bytes = new Uint8Array(500_000);
for (;;) bytes.copyWithin(1, 0);
