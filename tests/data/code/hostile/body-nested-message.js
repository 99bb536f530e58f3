// stops: a message is nested too deeply
node.on('echo', (req) => {
  let echo = [];
  for (let n = 0; n < 130; n++) echo = [echo];
  node.reply(req, { type: 'echo_ok', echo });
});
