// stops: within its fuel
node.on('echo', () => {
  Array.prototype.indexOf.call({ length: 2 ** 50 }, 1);
});
