// stops: a value on the disk is larger than 64 KiB
node.disk.set('key', 'x'.repeat(100_000));
