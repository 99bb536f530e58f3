// A store on Raft. Reads go through the log too. A node forwards a request until it has applied it, and then answers.
const me = node.nodeId();
const peers = node.peers();
const majority = Math.floor(node.nodeIds().length / 2) + 1;
const BATCH = 10;

// On the disk. Entries count from 1: entry i is log[i - 1].
let term = node.disk.get('term') ?? 0;
let votedFor = node.disk.get('vote') ?? null;
const log = Array.from({ length: node.disk.get('length') ?? 0 }, (_, i) => node.disk.get(i + 1));

let role = 'follower', leader = null, commit = 0, electionTimer;
const votes = new Set();
const next = {}; // for each peer, the entry after which sending goes on
const match = {}; // for each peer, the last entry that it is known to have
const data = new Map();
const lastId = new Map(); // for each client, its last request that was applied
const waiting = new Map();

node.show(() => ({ role, term, log: log.map((entry) => `t${entry.term}`), commit }));

const termAt = (index) => log[index - 1]?.term ?? 0;
const nameOf = (op) => `${op.client}/${op.id}`;

function remember(newTerm, vote) {
  [term, votedFor] = [newTerm, vote];
  node.disk.set('term', term);
  node.disk.set('vote', votedFor);
}

// Makes `entry` the last one of the log, at `index`.
function put(index, entry) {
  log.length = index - 1;
  log.push(entry);
  node.disk.set(index, entry);
  node.disk.set('length', log.length);
}

function onPeer(type, handler) {
  node.on(type, ({ src, body }) => {
    if (body.term > term) {
      remember(body.term, null);
      if (role === 'leader') waitForLeader();
      [role, leader] = ['follower', null];
    }
    handler(src, body);
  });
}

// Elections.
function waitForLeader() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(campaign, 300 + Math.random() * 300);
}

function campaign() {
  remember(term + 1, me);
  [role, leader] = ['candidate', null];
  votes.clear();
  waitForLeader();
  for (const peer of peers) node.send(peer, { type: 'ask_vote', term, last: log.length, lastTerm: termAt(log.length) });
  countVote(me);
}

function countVote(voter) {
  votes.add(voter);
  if (votes.size < majority) return;
  [role, leader] = ['leader', me];
  clearTimeout(electionTimer);
  for (const peer of peers) {
    next[peer] = log.length;
    match[peer] = 0;
  }
  extend(null); // an empty entry of this term, which commits those before it
}

onPeer('ask_vote', (src, body) => {
  const myLastTerm = termAt(log.length);
  const upToDate = body.lastTerm > myLastTerm || (body.lastTerm === myLastTerm && body.last >= log.length);
  const granted = body.term === term && upToDate && (votedFor === null || votedFor === src);
  if (granted) {
    remember(term, src);
    waitForLeader();
  }
  node.send(src, { type: 'vote', term, granted });
});

onPeer('vote', (src, body) => {
  if (role === 'candidate' && body.term === term && body.granted) countVote(src);
});

// Replication.
function replicate(peer) {
  const prev = next[peer];
  const entries = log.slice(prev, prev + BATCH);
  node.send(peer, { type: 'append', term, prev, prevTerm: termAt(prev), entries, commit });
}

function extend(op) {
  put(log.length + 1, { term, op });
  peers.forEach(replicate);
  advance();
}

function advance() {
  const stored = [log.length, ...peers.map((peer) => match[peer])].sort((a, b) => b - a)[majority - 1];
  if (termAt(stored) === term) commitUpTo(stored);
}

onPeer('append', (src, body) => {
  const refuse = (retry) => node.send(src, { type: 'appended', term, ok: false, retry });
  if (body.term < term) return node.send(src, { type: 'outdated', term });
  [role, leader] = ['follower', src];
  waitForLeader();
  if (body.prev > log.length) return refuse(log.length);
  if (termAt(body.prev) !== body.prevTerm) return refuse(log.findIndex((entry) => entry.term === termAt(body.prev)));
  let index = body.prev;
  for (const entry of body.entries) {
    index += 1;
    if (termAt(index) !== entry.term) put(index, entry);
  }
  commitUpTo(Math.min(body.commit, index));
  node.send(src, { type: 'appended', term, ok: true, index });
});

onPeer('outdated', () => {});

onPeer('appended', (src, body) => {
  if (role !== 'leader' || body.term !== term) return;
  const before = next[src];
  next[src] = body.ok ? Math.max(before, body.index) : Math.min(before, body.retry);
  if (body.ok) match[src] = Math.max(match[src], body.index);
  advance();
  if (next[src] !== before && next[src] < log.length) replicate(src);
});

// The state machine and its clients.
function execute({ type, key, value, from, to }) {
  if (type === 'read') return { type: 'read_ok', value: data.get(key) ?? null };
  if (type === 'cas' && !data.has(key)) return { type: 'error', code: 20, text: 'no such key' };
  if (type === 'cas' && data.get(key) !== from) return { type: 'error', code: 22, text: 'another value' };
  data.set(key, type === 'cas' ? to : value);
  return { type: `${type}_ok` };
}

function commitUpTo(index) {
  while (commit < index) {
    const { op } = log[commit++];
    if (!op || op.id <= lastId.get(op.client)) continue;
    lastId.set(op.client, op.id);
    const answer = execute(op);
    if (waiting.has(nameOf(op))) node.reply(waiting.get(nameOf(op)), answer);
    waiting.delete(nameOf(op));
  }
}

function offer(op) {
  if (role === 'leader' && !log.slice(commit).some((entry) => entry.op && nameOf(entry.op) === nameOf(op))) extend(op);
}

async function request(req) {
  const { type, key, value, from, to, msg_id: id } = req.body;
  const op = { client: req.src, id, type, key, value, from, to };
  waiting.set(nameOf(op), req);
  for (let tries = 0; tries < 7 && waiting.has(nameOf(op)); tries++) {
    if (role === 'leader') offer(op);
    else if (leader) node.send(leader, { type: 'forward', op });
    await node.sleep(150);
  }
  waiting.delete(nameOf(op));
}

for (const type of ['read', 'write', 'cas']) node.on(type, request);
node.on('forward', ({ body }) => offer(body.op));
setInterval(() => role === 'leader' && peers.forEach(replicate), 100);
waitForLeader();
