// A store on Paxos without a log: for each key, every ballot adopts the latest state, changes it and has it accepted.
// A state is the value and each client's last answer. Proposers also carry out the requests of their rivals.
const me = node.nodeId();
const size = node.nodeIds().length;
const majority = Math.floor(size / 2) + 1;
const FRESH = { promised: 0, accepted: 0, state: { value: null, done: {} } };
const PHASE_MS = 150;

// The acceptor.
const load = (key) => node.disk.get(['acceptor', key]) ?? FRESH;
const save = (key, record) => node.disk.set(['acceptor', key], record);

function decide({ type, key, ballot, state }) {
  const mine = load(key);
  if (ballot < mine.promised) return { ok: false, promised: mine.promised };
  if (type === 'prepare') {
    save(key, { ...mine, promised: ballot });
    return { ok: true, accepted: mine.accepted, state: mine.state };
  }
  save(key, { promised: ballot, accepted: ballot, state });
  return { ok: true };
}

for (const [type, answer] of [['prepare', 'promise'], ['accept', 'accepted']]) {
  node.on(type, ({ src, body }) => {
    for (const op of body.ops ?? []) wish(body.key, op);
    node.send(src, { type: answer, key: body.key, ballot: body.ballot, ...decide(body) });
  });
  node.on(answer, ({ src, body }) => count(src, type, body));
}

// What a proposer remembers about a key. `wishes` and `waiting` have at most one request for each client.
const desks = new Map();
function desk(key) {
  if (!desks.has(key)) desks.set(key, { wishes: new Map(), waiting: new Map(), rival: 0, poll: null, busy: false });
  return desks.get(key);
}

function wish(key, op) {
  const { wishes } = desk(key);
  if (!(wishes.get(op.client)?.id >= op.id)) wishes.set(op.client, op);
}

// Runs one phase. The result is the votes of a majority, or null.
function gather(body) {
  const d = desk(body.key);
  return new Promise((resolve) => {
    const votes = [];
    const timer = setTimeout(() => close(null), PHASE_MS);
    const close = (result) => {
      clearTimeout(timer);
      d.poll = null;
      resolve(result);
    };
    d.poll = { phase: body.type, ballot: body.ballot, votes, close };
    count(me, body.type, { key: body.key, ballot: body.ballot, ...decide(body) });
    for (const peer of node.peers()) node.send(peer, body);
  });
}

function count(from, phase, vote) {
  const d = desk(vote.key);
  const { poll } = d;
  if (!poll || poll.phase !== phase || poll.ballot !== vote.ballot) return;
  if (!vote.ok) {
    d.rival = Math.max(d.rival, vote.promised);
    return poll.close(null);
  }
  if (poll.votes.some((other) => other.from === from)) return;
  poll.votes.push({ ...vote, from });
  if (poll.votes.length >= majority) poll.close(poll.votes);
}

// The own acceptor promises each ballot before it is sent. So no ballot is used twice, not even after a crash.
function nextBallot(key) {
  const highest = Math.max(load(key).promised, desk(key).rival);
  return (Math.floor(highest / size) + 1) * size + node.nodeIds().indexOf(me);
}

function execute(state, op) {
  if (op.type === 'read') return { type: 'read_ok', value: state.value };
  if (op.type === 'cas' && state.value === null) return { type: 'error', code: 20, text: 'no such key' };
  if (op.type === 'cas' && state.value !== op.from) return { type: 'error', code: 22, text: 'another value' };
  state.value = op.type === 'cas' ? op.to : op.value;
  return { type: `${op.type}_ok` };
}

async function propose(key) {
  const d = desk(key);
  const ballot = nextBallot(key);
  const ops = [...d.waiting.values()].map(({ op }) => op);
  const promises = await gather({ type: 'prepare', key, ballot, ops });
  if (!promises) return false;
  const latest = promises.reduce((best, p) => (p.accepted > best.accepted ? p : best));
  const state = structuredClone(latest.state);
  for (const op of d.wishes.values()) {
    if (state.done[op.client]?.id >= op.id) continue;
    state.done[op.client] = { id: op.id, answer: execute(state, op) };
  }
  if (!(await gather({ type: 'accept', key, ballot, state }))) return false;
  for (const peer of node.peers()) node.send(peer, { type: 'chosen', key, done: state.done });
  learn(key, state.done);
  return true;
}

function learn(key, done) {
  const { wishes, waiting } = desk(key);
  for (const [client, { id, answer }] of Object.entries(done)) {
    if (wishes.get(client)?.id <= id) wishes.delete(client);
    if (waiting.get(client)?.op.id !== id) continue;
    node.reply(waiting.get(client).req, answer);
    waiting.delete(client);
  }
}

node.on('chosen', ({ body }) => learn(body.key, body.done));

async function request(req) {
  const { type, key, value, from, to, msg_id: id } = req.body;
  const op = { client: req.src, id, type, value, from, to };
  const d = desk(key);
  wish(key, op);
  d.waiting.set(op.client, { req, op });
  setTimeout(() => d.waiting.get(op.client)?.op === op && d.waiting.delete(op.client), 1000);
  if (d.busy) return;
  d.busy = true;
  while (d.waiting.size > 0) {
    if (!(await propose(key))) await node.sleep(50 + Math.random() * 100);
  }
  d.busy = false;
}

for (const type of ['read', 'write', 'cas']) node.on(type, request);
