// stops: within its fuel
for (;;) {
  try {
    for (;;) Math.random();
  } catch {
    console.log('survived');
  }
}
