// CASPaxos (Rystsov 2018): one rewritable Paxos register for each key. Every node is acceptor and proposer.
const me = node.nodeId();
const majority = Math.floor(node.nodeIds().length / 2) + 1;
const PHASE_MS = 150;
const PATIENCE_MS = 1000;

// A ballot is [round, proposer].
const higher = (a, b) => a[0] > b[0] || (a[0] === b[0] && a[1] > b[1]);

// ---- The acceptor ----

// Besides the value, a state has the last batch of each proposer that went into it, with its answers.
const BLANK = { promised: [0, ''], accepted: [0, ''], state: { value: null, last: {} } };
const slots = new Map(node.disk.get('slots') ?? []);
const slotOf = (key) => slots.get(key) ?? BLANK;
const busyUntil = new Map(); // key -> until when another proposer is probably at work; only a courtesy
node.show(() => Object.fromEntries([...slots].map(([key, slot]) => [key, slot.state.value])));

function save(key, changes) {
  slots.set(key, { ...slotOf(key), ...changes });
  node.disk.set('slots', [...slots]);
}

const acceptor = {
  prepare({ key, ballot }) {
    const slot = slotOf(key);
    if (higher(slot.promised, ballot)) return { ok: false, promised: slot.promised };
    save(key, { promised: ballot });
    if (ballot[1] !== me) busyUntil.set(key, performance.now() + 60);
    return { ok: true, accepted: slot.accepted, state: slot.state };
  },
  accept({ key, ballot, state }) {
    const { promised } = slotOf(key);
    if (higher(promised, ballot)) return { ok: false, promised };
    save(key, { promised: ballot, accepted: ballot, state });
    busyUntil.delete(key);
    return { ok: true };
  },
};
for (const [type, reply] of [['prepare', 'prepare_reply'], ['accept', 'accept_reply']]) {
  node.on(type, ({ src, body }) => {
    node.send(src, { type: reply, key: body.key, ballot: body.ballot, ...acceptor[type](body) });
  });
  node.on(reply, ({ src, body }) => phases.get(phaseId(type, body))?.(src, body));
}

// ---- The proposer ----

const boot = (node.disk.get('boot') ?? 0) + 1;
node.disk.set('boot', boot);
let batches = 0;
let round = 0;
const queues = new Map(); // key -> requests that wait for the next batch
const phases = new Map(); // id of an open phase -> what takes its replies
const phaseId = (type, { key, ballot }) => JSON.stringify([type, key, ballot]);

// Asks all acceptors, first the local one. Returns the consent of a majority, or null.
function phase(type, request) {
  const id = phaseId(type, request);
  const consent = new Map();
  return new Promise((resolve) => {
    const timer = setTimeout(() => finish(null), PHASE_MS);
    function finish(result) {
      clearTimeout(timer);
      phases.delete(id);
      resolve(result);
    }
    function take(src, reply) {
      if (!reply.ok) {
        round = Math.max(round, reply.promised[0]);
        return finish(null);
      }
      consent.set(src, reply);
      if (consent.size >= majority) finish([...consent.values()]);
    }
    phases.set(id, take);
    take(me, acceptor[type](request));
    if (phases.has(id)) for (const peer of node.peers()) node.send(peer, { type, ...request });
  });
}

// The state after a batch. An earlier attempt may have put the batch into it already.
function apply(state, id, batch) {
  if (state.last[me]?.id === id) return state;
  let { value } = state;
  const answers = batch.map(({ body }) => {
    if (body.type === 'read') return { type: 'read_ok', value };
    if (body.type === 'cas' && value !== body.from) return { type: 'error', code: value === null ? 20 : 22 };
    value = body.type === 'cas' ? body.to : body.value;
    return { type: `${body.type}_ok` };
  });
  return { value, last: { ...state.last, [me]: { id, answers } } };
}

// Returns the answers to a batch, or none if its fate is unknown.
async function propose(key, batch) {
  const id = `${boot}.${++batches}`;
  const deadline = performance.now() + PATIENCE_MS;
  for (let attempt = 1; performance.now() < deadline; attempt++) {
    for (let i = 0; i < 20 && performance.now() < (busyUntil.get(key) ?? 0); i++) await node.sleep(5);
    // The local promise covers every ballot that this node has used. Who has lost most often bids highest.
    round = Math.max(round, slotOf(key).promised[0]) + attempt;
    const ballot = [round, me];
    const promises = await phase('prepare', { key, ballot });
    if (promises) {
      const latest = promises.reduce((best, next) => (higher(next.accepted, best.accepted) ? next : best));
      const state = apply(latest.state, id, batch);
      if (await phase('accept', { key, ballot, state })) return state.last[me].answers;
    }
    await node.sleep(5 + Math.random() * 15);
  }
  return [];
}

async function serve(req) {
  const { key } = req.body;
  if (queues.has(key)) return queues.get(key).push(req);
  const queue = [req];
  queues.set(key, queue);
  while (queue.length > 0) {
    const batch = queue.splice(0);
    const answers = await propose(key, batch);
    answers.forEach((answer, i) => node.reply(batch[i], answer));
  }
  queues.delete(key);
}
for (const type of ['read', 'write', 'cas']) node.on(type, serve);
