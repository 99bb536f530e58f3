// stops: there are no modules
await import('./host.js');
