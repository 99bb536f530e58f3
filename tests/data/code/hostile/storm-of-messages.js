// stops: messages, timers and writes in one event
node.on('echo', () => {
  for (;;) node.send('n1', { type: 'echo' });
});
