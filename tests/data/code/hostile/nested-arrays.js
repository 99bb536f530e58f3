// stops: nested too deeply
const ring = [];
ring.push(ring);
ring.flat(Infinity);
