// stops: nested too deeply
const down = () => [1, 2].sort(down);
down();
