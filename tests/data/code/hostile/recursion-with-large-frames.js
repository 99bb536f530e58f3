// stops: nested too deeply
const down = (...values) => wide(...values);
const wide = down.bind(null, ...Array(3000).fill(0));
wide();
