// stops: nested too deeply
const down = async () => await down();
down();
