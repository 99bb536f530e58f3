// stops: read-only
node.send = () => {};
