// stops: nested too deeply
node.on('echo', () => {
  JSON.parse('['.repeat(50_000));
});
