// stops: nested too deeply
const down = () => down() + 1;
node.on('echo', () => {
  try {
    down();
  } catch {
    console.log('survived');
  }
});
