// stops: nested too deeply
let proxy = {};
for (let n = 0; n < 5000; n++) proxy = new Proxy(proxy, {});
Object.getPrototypeOf(proxy);
