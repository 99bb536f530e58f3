// A key-value store on Raft. Reads go through the log too. A node forwards the commands of its clients
// to the leader, again and again, and answers when it applies them itself. Indexes count from 1.
const me = node.nodeId();
const peers = node.peers();
const majority = Math.floor(node.nodeIds().length / 2) + 1;

const boot = (node.disk.get('boot') ?? 0) + 1;
node.disk.set('boot', boot);
let term = node.disk.get('term') ?? 0;
let votedFor = node.disk.get('votedFor') ?? null;
const log = [];
while (node.disk.has(log.length + 1)) log.push(node.disk.get(log.length + 1));

let role = 'follower', leader = null, timer = null;
let commit = 0, applied = 0, serial = 0;
let votes = new Set();
const next = {}, match = {};
const data = new Map();
const executed = new Set(); // ids of commands; one may be in the log several times
const waiting = new Map(); // id -> a request of a client of this node
node.show(() => ({ role, term, log: log.map((entry) => `t${entry.term}`), commit }));

const termAt = (index) => log[index - 1]?.term ?? 0;
function setTerm(newTerm, vote) {
  [term, votedFor] = [newTerm, vote];
  node.disk.set('term', term);
  node.disk.set('votedFor', votedFor);
}
function push(entry) {
  log.push(entry);
  node.disk.set(log.length, entry);
}
function truncate(length) {
  while (log.length > length) { node.disk.delete(log.length); log.pop(); }
}
function setTimer(action, ms) {
  clearTimeout(timer);
  timer = setTimeout(action, ms);
}

// ---- Elections ----

const awaitLeader = () => setTimer(campaign, 300 + Math.random() * 300);

function onPeer(type, handler) {
  node.on(type, ({ src, body }) => {
    if (body.term > term) {
      setTerm(body.term, null);
      if (role === 'leader') awaitLeader();
      [role, leader] = ['follower', null];
    }
    handler(src, body);
  });
}

function campaign() {
  setTerm(term + 1, me);
  [role, leader, votes] = ['candidate', null, new Set([me])];
  awaitLeader();
  const last = { lastIndex: log.length, lastTerm: termAt(log.length) };
  for (const peer of peers) node.send(peer, { type: 'request_vote', term, ...last });
  if (votes.size >= majority) lead();
}

onPeer('request_vote', (src, body) => {
  const upToDate = (body.lastTerm - termAt(log.length) || body.lastIndex - log.length) >= 0;
  const granted = body.term === term && (votedFor ?? src) === src && upToDate;
  if (granted) {
    setTerm(term, src);
    awaitLeader();
  }
  node.send(src, { type: 'vote', term, granted });
});

onPeer('vote', (src, body) => {
  if (role !== 'candidate' || body.term !== term || !body.granted) return;
  if (votes.add(src).size >= majority) lead();
});

function lead() {
  [role, leader] = ['leader', me];
  for (const peer of peers) { next[peer] = log.length + 1; match[peer] = 0; }
  heartbeat();
  forwardWaiting();
}

// ---- Replication ----

function heartbeat() {
  peers.forEach(replicate);
  setTimer(heartbeat, 100);
}

function replicate(peer) {
  const prev = next[peer] - 1;
  node.send(peer, { type: 'append', term, prev, prevTerm: termAt(prev), entries: log.slice(prev, prev + 50), commit });
}

onPeer('append', (src, body) => {
  const refuse = (retry) => node.send(src, { type: 'appended', term, ok: false, retry });
  if (body.term < term) return refuse(body.prev + 1);
  [role, leader] = ['follower', src];
  awaitLeader();
  forwardWaiting();
  if (termAt(body.prev) !== body.prevTerm) { // go back to the end of the log, or by a whole term
    return refuse(log.findIndex((entry) => entry.term === termAt(body.prev)) + 1 || log.length + 1);
  }
  let index = body.prev;
  for (const entry of body.entries) {
    if (termAt(++index) === entry.term) continue;
    truncate(index - 1);
    push(entry);
  }
  commitUpTo(Math.min(body.commit, index));
  node.send(src, { type: 'appended', term, ok: true, index });
});

onPeer('appended', (src, body) => {
  if (role !== 'leader' || body.term !== term) return;
  const before = next[src];
  if (body.ok) match[src] = Math.max(match[src], body.index);
  next[src] = body.ok ? Math.max(before, body.index + 1) : Math.min(before, body.retry);
  if (!advanceCommit() && next[src] !== before && next[src] <= log.length) replicate(src);
});

function advanceCommit() {
  const stored = [log.length, ...peers.map((peer) => match[peer])].sort((a, b) => b - a)[majority - 1];
  if (stored <= commit || termAt(stored) !== term) return false;
  commitUpTo(stored);
  peers.forEach(replicate);
  return true;
}

function commitUpTo(index) {
  commit = Math.max(commit, index);
  for (const { command } of log.slice(applied, commit)) {
    applied += 1;
    if (executed.has(command.id)) continue;
    executed.add(command.id);
    const answer = execute(command);
    if (waiting.has(command.id)) node.reply(waiting.get(command.id).req, answer);
    waiting.delete(command.id);
  }
}

// ---- Clients ----

function execute({ type, key, value, from, to }) {
  if (type === 'read') return { type: 'read_ok', value: data.get(key) ?? null };
  if (type === 'cas' && data.get(key) !== from) return { type: 'error', code: data.has(key) ? 22 : 20 };
  data.set(key, type === 'cas' ? to : value);
  return { type: `${type}_ok` };
}

function submit(command) {
  if (role !== 'leader' || executed.has(command.id)) return;
  if (log.slice(applied).some((entry) => entry.term === term && entry.command.id === command.id)) return;
  push({ term, command });
  if (!advanceCommit()) peers.forEach(replicate);
}
node.on('forward', ({ body }) => submit(body.command));

function forwardWaiting() {
  const now = performance.now();
  for (const [id, call] of waiting) {
    if (now - call.since > 1000) waiting.delete(id); // the client has given up
    else if (leader === me) submit(call.command);
    else if (leader && now >= call.due) {
      call.due = now + 150;
      node.send(leader, { type: 'forward', command: call.command });
    }
  }
}

function serve(req) {
  const { type, key, value, from, to } = req.body;
  const command = { id: `${me}.${boot}.${++serial}`, type, key, value, from, to };
  waiting.set(command.id, { req, command, since: performance.now(), due: 0 });
  forwardWaiting();
}
for (const type of ['read', 'write', 'cas']) node.on(type, serve);
awaitLeader();
