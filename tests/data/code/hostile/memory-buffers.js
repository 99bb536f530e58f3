// stops: MiB of memory
const kept = [];
for (;;) kept.push(new ArrayBuffer(100_000));
