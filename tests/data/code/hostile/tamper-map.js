// stops: TypeError
Object.defineProperty(Map.prototype, 'size', { value: 0 });
