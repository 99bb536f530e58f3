// stops: within its fuel
node.on('echo', () => {
  /(a+)+$/.test(`${'a'.repeat(60)}!`);
});
