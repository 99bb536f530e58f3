// stops: half of a Unicode character
node.on('echo', (req) => {
  node.reply(req, { type: 'echo_ok', echo: '\ud800' });
});
