// Raft (Ongaro and Ousterhout 2014). Every operation goes through the log, whose indexes count from 1.
// A node forwards the requests of its clients to the leader, and answers them when it applies their entries.
const me = node.nodeId();
const peers = node.peers();
const majority = Math.floor(node.nodeIds().length / 2) + 1;
const MAX_ENTRIES = 10; // in one message

// ---- On the disk ----
let term = node.disk.get('term') ?? 0;
let votedFor = node.disk.get('votedFor') ?? null;
const log = [];
while (node.disk.has(log.length + 1)) log.push(node.disk.get(log.length + 1));
const boot = (node.disk.get('boot') ?? 0) + 1;
node.disk.set('boot', boot);

const termAt = (index) => log[index - 1]?.term ?? 0;
function setTerm(newTerm, vote) {
  [term, votedFor] = [newTerm, vote];
  node.disk.set('term', term);
  node.disk.set('votedFor', votedFor);
}
function addEntry(entry) {
  log.push(entry);
  node.disk.set(log.length, entry);
}
function truncate(length) {
  for (; log.length > length; log.pop()) node.disk.delete(log.length);
}

// ---- In memory ----
let role = 'follower', leader = null, commit = 0, serial = 0, votes, electionTimer;
const prevFor = {}; // peer -> the index after which its next entries begin
const match = {}; // peer -> how much of the leader's log it is known to have
const data = new Map();
const executed = new Set(); // ids of requests
const waiting = new Map(); // id -> a request of a client of this node
node.show(() => ({ role, term, log: log.map((entry) => `t${entry.term}`), commit }));

function onPeer(type, handler) {
  node.on(type, ({ src, body }) => {
    if (body.term > term) {
      setTerm(body.term, null);
      [role, leader] = ['follower', null];
    }
    handler(src, body);
  });
}

// ---- Elections ----
function resetElectionTimer() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(campaign, 300 + Math.random() * 300);
}
function campaign() {
  resetElectionTimer();
  if (role === 'leader') return;
  setTerm(term + 1, me);
  [role, leader, votes] = ['candidate', null, new Set()];
  for (const peer of peers) node.send(peer, { type: 'vote', term, length: log.length, lastTerm: termAt(log.length) });
  countVote(me);
}
function countVote(voter) {
  votes.add(voter);
  if (votes.size < majority) return;
  [role, leader] = ['leader', me];
  for (const peer of peers) [prevFor[peer], match[peer]] = [log.length, 0];
  peers.forEach(replicate);
}
onPeer('vote', (src, body) => {
  const myLastTerm = termAt(log.length);
  const upToDate = body.lastTerm > myLastTerm || (body.lastTerm === myLastTerm && body.length >= log.length);
  const granted = body.term === term && (votedFor ?? src) === src && upToDate;
  if (granted) {
    setTerm(term, src);
    resetElectionTimer();
  }
  node.send(src, { type: 'vote_reply', term, granted });
});
onPeer('vote_reply', (src, body) => {
  if (role === 'candidate' && body.term === term && body.granted) countVote(src);
});

// ---- Replication ----
function replicate(peer) {
  const prev = prevFor[peer];
  const entries = log.slice(prev, prev + MAX_ENTRIES);
  node.send(peer, { type: 'append', term, prev, prevTerm: termAt(prev), entries, commit });
}
onPeer('append', (src, body) => {
  const { prev, prevTerm, entries } = body;
  const refuse = (retryAfter) => node.send(src, { type: 'append_reply', term, ok: false, retryAfter });
  if (body.term < term) return refuse(prev);
  [role, leader] = ['follower', src];
  resetElectionTimer();
  if (prev > log.length) return refuse(log.length);
  if (termAt(prev) !== prevTerm) return refuse(log.findIndex((entry) => entry.term === termAt(prev)));
  entries.forEach((entry, i) => {
    if (termAt(prev + i + 1) === entry.term) return;
    truncate(prev + i);
    addEntry(entry);
  });
  const matched = prev + entries.length;
  commitUpTo(Math.min(body.commit, matched));
  node.send(src, { type: 'append_reply', term, ok: true, matched });
});
onPeer('append_reply', (src, body) => {
  if (role !== 'leader' || body.term !== term) return;
  const before = prevFor[src];
  if (body.ok) match[src] = Math.max(match[src], body.matched);
  prevFor[src] = body.ok ? match[src] : Math.min(before, body.retryAfter);
  if (advanceCommit()) peers.forEach(replicate);
  else if (prevFor[src] !== before && prevFor[src] < log.length) replicate(src);
});
function advanceCommit() {
  const index = [log.length, ...peers.map((peer) => match[peer])].sort((a, b) => b - a)[majority - 1];
  if (index <= commit || termAt(index) !== term) return false;
  commitUpTo(index);
  return true;
}

// ---- The store ----
function execute({ type, key, value, from, to }) {
  const old = data.get(key) ?? null;
  if (type === 'read') return { type: 'read_ok', value: old };
  if (type === 'cas' && old !== from) return { type: 'error', code: old === null ? 20 : 22 };
  data.set(key, type === 'cas' ? to : value);
  return { type: `${type}_ok` };
}
function commitUpTo(index) {
  for (const { id, op } of log.slice(commit, index)) {
    commit += 1;
    if (executed.has(id)) continue;
    executed.add(id);
    const result = execute(op);
    if (waiting.has(id)) node.reply(waiting.get(id), result);
    waiting.delete(id);
  }
}
function propose({ id, op }) {
  if (role !== 'leader' || log.some((entry) => entry.term === term && entry.id === id)) return;
  addEntry({ term, id, op });
  advanceCommit();
  peers.forEach(replicate);
}
node.on('forward', ({ body }) => propose(body));

async function serve(req) {
  const op = { ...req.body, msg_id: undefined };
  const id = `${me}.${boot}.${++serial}`;
  waiting.set(id, req);
  for (let tries = 0; tries < 7 && waiting.has(id); tries++) {
    if (role === 'leader') propose({ id, op });
    else if (leader) node.send(leader, { type: 'forward', id, op });
    await node.sleep(150);
  }
  waiting.delete(id);
}
for (const type of ['read', 'write', 'cas']) node.on(type, serve);

setInterval(() => role === 'leader' && peers.forEach(replicate), 100);
resetElectionTimer();
