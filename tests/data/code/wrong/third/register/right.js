// A multi-writer quorum register (ABD). Every node keeps a copy of each key, with a tag [counter, writer].
const me = node.nodeId();
const majority = Math.floor(node.nodeIds().length / 2) + 1;
const BLANK = { tag: [0, ''], value: null };
const RESEND_MS = 100;
const MAX_SENDS = 8;

const newer = (a, b) => a[0] > b[0] || (a[0] === b[0] && a[1] > b[1]);

// The replica.
const copyOf = (key) => node.disk.get(['copy', key]) ?? BLANK;
const keep = (key, copy) => node.disk.set(['copy', key], copy);

function serve({ type, key, copy }) {
  if (type === 'query') return copyOf(key);
  if (newer(copy.tag, copyOf(key).tag)) keep(key, copy);
  return BLANK;
}

for (const type of ['query', 'store']) {
  node.on(type, ({ src, body }) => node.send(src, { type: 'answer', round: body.round, copy: serve(body) }));
}

// A round asks all replicas and waits for a majority. Its name is never used again, not even after a crash.
const boot = (node.disk.get('boot') ?? 0) + 1;
node.disk.set('boot', boot);
let started = 0;
const rounds = new Map();

function record(round, from, copy) {
  const open = rounds.get(round);
  if (!open || open.heard.includes(from)) return;
  open.heard.push(from);
  open.copies.push(copy);
  if (open.heard.length < majority) return;
  rounds.delete(round);
  open.resolve(open.copies);
}

node.on('answer', ({ src, body }) => record(body.round, src, body.copy));

function askMajority(body) {
  const round = `${boot}.${++started}`;
  return new Promise((resolve, reject) => {
    const open = { heard: [], copies: [], resolve };
    const send = (sends) => {
      if (!rounds.has(round)) return;
      if (sends === MAX_SENDS) {
        rounds.delete(round);
        return reject({ code: 13, text: 'no majority' });
      }
      for (const peer of node.peers()) {
        if (!open.heard.includes(peer)) node.send(peer, { ...body, round });
      }
      setTimeout(() => send(sends + 1), RESEND_MS);
    };
    rounds.set(round, open);
    record(round, me, serve(body));
    send(0);
  });
}

async function newest(key) {
  const copies = await askMajority({ type: 'query', key });
  return copies.reduce((best, copy) => (newer(copy.tag, best.tag) ? copy : best));
}

node.on('read', async (req) => {
  const { key } = req.body;
  const found = await newest(key);
  await askMajority({ type: 'store', key, copy: found });
  node.reply(req, { type: 'read_ok', value: found.value });
});

node.on('write', async (req) => {
  const { key, value } = req.body;
  const seen = await newest(key);
  // The own copy has every tag that this node has issued, or a newer one. So no tag is issued twice.
  const counter = Math.max(seen.tag[0], copyOf(key).tag[0]) + 1;
  await askMajority({ type: 'store', key, copy: { tag: [counter, me], value } });
  node.reply(req, { type: 'write_ok' });
});
