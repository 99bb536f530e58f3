let count = 0;
node.on('generate', (req) => {
  count += 1;
  node.reply(req, { type: 'generate_ok', id: [node.nodeId(), count] });
});
