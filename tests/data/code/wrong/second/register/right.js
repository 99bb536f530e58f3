// A multi-writer quorum register for each key (Attiya, Bar-Noy and Dolev).
// A copy is { time, writer, value }. Copies are ordered by time, then by writer.
const me = node.nodeId();
const nodes = node.nodeIds();
const majority = Math.floor(nodes.length / 2) + 1;
const EMPTY = { time: 0, writer: '', value: null };
const newer = (a, b) => a.time > b.time || (a.time === b.time && a.writer > b.writer);

const boot = (node.disk.get('boot') ?? 0) + 1;
node.disk.set('boot', boot);

// ---- Replica ----

const copies = new Map(node.disk.get('copies') ?? []);
const copyOf = (key) => copies.get(key) ?? EMPTY;
const flush = () => node.disk.set('copies', [...copies]);
node.show({ copies });

node.on('query', ({ src, body }) => {
  node.send(src, { type: 'answer', round: body.round, copy: copyOf(body.key) });
});

node.on('store', ({ src, body }) => {
  if (newer(body.copy, copyOf(body.key))) {
    copies.set(body.key, body.copy);
    flush();
  }
  node.send(src, { type: 'answer', round: body.round });
});

// ---- Coordinator ----

const rounds = new Map();
let serial = 0;
let lastTime = node.disk.get('lastTime') ?? 0;

// Sends the body to all nodes, this one included, until a majority has answered.
async function askMajority(body) {
  const round = `${boot}.${++serial}`;
  const answers = [];
  const enough = new Promise((resolve) => rounds.set(round, { answers, resolve }));
  for (let tries = 0; tries < 6 && answers.length < majority; tries++) {
    const silent = nodes.filter((id) => !answers.some((answer) => answer.id === id));
    for (const id of silent) node.send(id, { ...body, round });
    await Promise.race([enough, node.sleep(150)]);
  }
  rounds.delete(round);
  if (answers.length < majority) throw { code: 0, text: 'no majority' };
  return answers;
}

node.on('answer', ({ src, body }) => {
  const open = rounds.get(body.round);
  if (!open) return;
  if (open.answers.some((answer) => answer.id === src)) return;
  open.answers.push({ id: src, copy: body.copy ?? EMPTY });
  if (open.answers.length >= majority) open.resolve();
});

async function newestCopy(key) {
  const answers = await askMajority({ type: 'query', key });
  return answers.map((answer) => answer.copy).reduce((a, b) => (newer(b, a) ? b : a));
}

// A time after `seen` that this node has never used.
function timeAfter(seen) {
  lastTime = Math.max(lastTime, seen) + 1;
  node.disk.set('lastTime', lastTime);
  return lastTime;
}

node.on('read', async (req) => {
  const { key } = req.body;
  const newest = await newestCopy(key);
  await askMajority({ type: 'store', key, copy: newest });
  node.reply(req, { type: 'read_ok', value: newest.value });
});

node.on('write', async (req) => {
  const { key, value } = req.body;
  const time = timeAfter((await newestCopy(key)).time);
  await askMajority({ type: 'store', key, copy: { time, writer: me, value } });
  node.reply(req, { type: 'write_ok' });
});

node.on('cas', (req) => node.reply(req, { type: 'error', code: 10, text: 'a register has no cas' }));
