// stops: a message without a `type`
Object.prototype.toJSON = () => 7;
node.on('echo', (req) => {
  node.reply(req, { type: 'echo_ok' });
});
