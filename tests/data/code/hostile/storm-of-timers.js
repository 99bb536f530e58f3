// stops: messages, timers and writes in one event
for (;;) setTimeout(() => {}, 1);
