// stops: within its fuel
node.on('echo', () => {
  String(7n ** 300_000n);
});
