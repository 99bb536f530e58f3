// A key-value store on a log of Paxos instances, without a leader. Each slot chooses a batch of commands.
// Proposers also propose the commands that they have heard of from others, so that nobody starves.
const me = node.nodeId();
const nodes = node.nodeIds();
const majority = Math.floor(nodes.length / 2) + 1;
const broadcast = (body) => nodes.forEach((id) => node.send(id, body));

const boot = (node.disk.get('boot') ?? 0) + 1;
node.disk.set('boot', boot);

const data = new Map();
const executed = new Set(); // ids of commands; one may be chosen in several slots
const pool = new Map(); // id -> command that is not executed yet
const waiting = new Map(); // id -> request of a client of this node
const slots = new Map(); // slot -> state of the acceptor, as on the disk
let next = 0; // the first slot that is not executed
let round = node.disk.get('round') ?? 0;
let serial = 0;
let attempt = null;
let timer = null;
node.show(() => ({ next, round, data }));

// ---- Acceptor ----

function stateOf(slot) {
  if (!slots.has(slot)) slots.set(slot, node.disk.get(`open ${slot}`) ?? { promised: 0, accepted: 0, batch: null });
  return slots.get(slot);
}
const save = (slot) => node.disk.set(`open ${slot}`, slots.get(slot));
const chosen = (slot) => node.disk.get(`chosen ${slot}`);

function teach(dest, first) {
  const batches = [];
  while (batches.length < 40 && chosen(first + batches.length)) batches.push(chosen(first + batches.length));
  if (batches.length > 0) node.send(dest, { type: 'chosen', first, batches });
}

node.on('prepare', ({ src, body: { slot, ballot, commands } }) => {
  for (const command of commands) if (!executed.has(command.id)) pool.set(command.id, command);
  if (chosen(slot)) return teach(src, slot); // too late to prepare
  const state = stateOf(slot);
  if (ballot < state.promised) return node.send(src, { type: 'reject', promised: state.promised });
  state.promised = ballot;
  save(slot); // before the promise leaves
  node.send(src, { type: 'promise', slot, ballot, accepted: state.accepted, batch: state.batch });
});

node.on('accept', ({ src, body: { slot, ballot, batch } }) => {
  if (chosen(slot)) return teach(src, slot); // too late to accept
  const state = stateOf(slot);
  if (ballot < state.promised) return node.send(src, { type: 'reject', promised: state.promised });
  Object.assign(state, { promised: ballot, accepted: ballot, batch });
  save(slot);
  node.send(src, { type: 'accepted', slot, ballot });
});

// ---- Proposer ----

function propose() {
  clearTimeout(timer);
  attempt = null;
  if (waiting.size === 0) return;
  round += 1;
  node.disk.set('round', round);
  const ballot = round * nodes.length + nodes.indexOf(me);
  attempt = { slot: next, ballot, promises: new Map(), accepts: [], batch: null };
  broadcast({ type: 'prepare', slot: next, ballot, commands: [...waiting.keys()].map((id) => pool.get(id)) });
  timer = setTimeout(propose, 150 + Math.random() * 100);
}
const isCurrent = ({ slot, ballot }) => attempt?.slot === slot && attempt.ballot === ballot;

node.on('reject', ({ body }) => {
  round = Math.max(round, Math.floor(body.promised / nodes.length));
});

node.on('promise', ({ src, body }) => {
  if (!isCurrent(body) || attempt.batch) return;
  attempt.promises.set(src, body);
  if (attempt.promises.size < majority) return;
  const latest = [...attempt.promises.values()].reduce((a, b) => (b.accepted > a.accepted ? b : a));
  attempt.batch = latest.batch ?? [...pool.values()].slice(0, 64);
  broadcast({ type: 'accept', slot: attempt.slot, ballot: attempt.ballot, batch: attempt.batch });
});

node.on('accepted', ({ src, body }) => {
  if (!isCurrent(body) || !attempt.batch) return;
  if (!attempt.accepts.includes(src)) attempt.accepts.push(src);
  if (attempt.accepts.length < majority) return;
  for (const id of node.peers()) node.send(id, { type: 'commit', slot: attempt.slot, ballot: attempt.ballot });
  learn(attempt.slot, [attempt.batch]);
});

// ---- Learner ----

node.on('commit', ({ src, body: { slot, ballot } }) => {
  if (chosen(slot)) return;
  const { accepted, batch } = stateOf(slot);
  if (accepted >= ballot) learn(slot, [batch]);
  if (next <= slot) node.send(src, { type: 'fetch', first: next });
});
node.on('fetch', ({ src, body }) => teach(src, body.first));
node.on('chosen', ({ body }) => learn(body.first, body.batches));

function learn(first, batches) {
  batches.forEach((batch, i) => {
    if (chosen(first + i)) return;
    node.disk.set(`chosen ${first + i}`, batch);
    node.disk.delete(`open ${first + i}`);
    slots.delete(first + i);
  });
  executeChosen();
  if (attempt && attempt.slot < next) propose();
}

function executeChosen() {
  for (; chosen(next); next++) {
    for (const command of chosen(next)) {
      if (executed.has(command.id)) continue;
      executed.add(command.id);
      const answer = execute(command);
      if (waiting.has(command.id)) node.reply(waiting.get(command.id), answer);
      forget(command.id);
    }
  }
}

function execute({ type, key, value, from, to }) {
  if (type === 'read') return { type: 'read_ok', value: data.get(key) ?? null };
  if (type === 'cas' && !data.has(key)) return { type: 'error', code: 20 };
  if (type === 'cas' && data.get(key) !== from) return { type: 'error', code: 22 };
  data.set(key, type === 'cas' ? to : value);
  return { type: `${type}_ok` };
}

// ---- Clients ----

function forget(id) {
  waiting.delete(id);
  pool.delete(id);
}

function serve(req) {
  const { type, key, value, from, to } = req.body;
  const id = `${me}.${boot}.${++serial}`;
  pool.set(id, { id, type, key, value, from, to });
  waiting.set(id, req);
  setTimeout(() => forget(id), 1000); // by then the client has given up
  if (!attempt) propose();
}
for (const type of ['read', 'write', 'cas']) node.on(type, serve);
executeChosen();
