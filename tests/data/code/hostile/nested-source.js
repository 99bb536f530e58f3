// stops: nested too deeply
eval('{'.repeat(20_000));
