// stops: within its fuel
node.on('echo', () => {
  for (;;);
});
