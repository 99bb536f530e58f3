// stops: MiB of memory
node.on('echo', () => {
  try {
    'x'.repeat(2 ** 29);
  } catch {
    console.log('survived');
  }
});
