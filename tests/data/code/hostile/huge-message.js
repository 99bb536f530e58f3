// stops: a message is larger than 64 KiB
node.on('echo', (req) => {
  node.reply(req, { type: 'echo_ok', echo: 'x'.repeat(200_000) });
});
