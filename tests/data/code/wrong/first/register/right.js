// A multi-writer quorum register for each key (Attiya, Bar-Noy and Dolev; Lynch and Shvartsman).
// Every node is a replica, and coordinates the operations of its own clients.
const me = node.nodeId();
const majority = Math.floor(node.nodeIds().length / 2) + 1;
const RESEND_MS = 100;
const MAX_SENDS = 8;

// A tag is [counter, writer].
const newer = (a, b) => a[0] > b[0] || (a[0] === b[0] && a[1] > b[1]);

// ---- The replica ----

const copies = new Map(node.disk.get('copies') ?? []);
const copyOf = (key) => copies.get(key) ?? { tag: [0, ''], value: null };
const flush = () => node.disk.set('copies', [...copies]);
node.show({ copies });

const replica = {
  query: ({ key }) => copyOf(key),
  store({ key, tag, value }) {
    if (newer(tag, copyOf(key).tag)) {
      copies.set(key, { tag, value });
      flush();
    }
    return {};
  },
};
for (const [type, ack] of [['query', 'query_ack'], ['store', 'store_ack']]) {
  node.on(type, ({ src, body }) => node.send(src, { type: ack, id: body.id, ...replica[type](body) }));
  node.on(ack, ({ src, body }) => phases.get(body.id)?.(src, body));
}

// ---- The coordinator ----

const boot = (node.disk.get('boot') ?? 0) + 1;
node.disk.set('boot', boot);
let serial = 0;
const phases = new Map(); // id of an open phase -> what takes its answers

// Asks all replicas, first the local one, and returns the answers of a majority.
function quorum(request) {
  const id = `${boot}.${++serial}`;
  const answers = [];
  const heard = new Set();
  return new Promise((resolve, reject) => {
    function take(src, answer) {
      if (heard.has(src)) return;
      heard.add(src);
      answers.push(answer);
      if (answers.length < majority) return;
      phases.delete(id);
      resolve(answers);
    }
    function send(sends) {
      if (!phases.has(id)) return;
      if (sends === MAX_SENDS) {
        phases.delete(id);
        return reject({ code: 0, text: 'no majority' });
      }
      for (const peer of node.peers()) if (!heard.has(peer)) node.send(peer, { ...request, id });
      setTimeout(() => send(sends + 1), RESEND_MS);
    }
    phases.set(id, take);
    take(me, replica[request.type](request));
    send(0);
  });
}

async function newestCopy(key) {
  const answers = await quorum({ type: 'query', key });
  return answers.reduce((best, copy) => (newer(copy.tag, best.tag) ? copy : best));
}

node.on('read', async (req) => {
  const { key } = req.body;
  const { tag, value } = await newestCopy(key);
  await quorum({ type: 'store', key, tag, value });
  node.reply(req, { type: 'read_ok', value });
});

node.on('write', async (req) => {
  const { key, value } = req.body;
  const newest = await newestCopy(key);
  // The local copy is at least as new as every tag that this node has given out.
  const counter = Math.max(newest.tag[0], copyOf(key).tag[0]) + 1;
  await quorum({ type: 'store', key, tag: [counter, me], value });
  node.reply(req, { type: 'write_ok' });
});

node.on('cas', (req) => node.reply(req, { type: 'error', code: 10, text: 'a register has no cas' }));
