// stops: nested too deeply
new RegExp('(?:'.repeat(20_000));
