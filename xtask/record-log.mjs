// Records the log `crates/analysis/src/formats/recorded/late-replica.log`: five processes on this machine send
// each other datagrams over the loopback interface, and log their vector clocks in ShiViz's format.
//
//   node xtask/record-log.mjs > crates/analysis/src/formats/recorded/late-replica.log
//
// A primary accepts writes and replicates them asynchronously to its two backups every 40 ms. Alice
// changes a price, and then asks Bob to look. Bob reads from a backup. Only the requests are
// scripted: the delays are those of the machine, so each log differs.

import { fork } from 'node:child_process';
import { createSocket } from 'node:dgram';

const HOSTS = ['alice', 'bob', 'primary', 'backup1', 'backup2'];
const REPLICATE_EVERY_MS = 40;
const EXPRESSION = '(?<timestamp>\\d+) (?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})';

/** A process: its role, its clock, its socket. */
function run(me, start) {
  const socket = createSocket('udp4');
  const clock = {};
  let ports = {};
  const log = (event) => {
    clock[me] = (clock[me] ?? 0) + 1;
    const at = process.hrtime.bigint() - BigInt(start);
    process.send({ at: String(at), text: `${at} ${event}\n${me} ${JSON.stringify(clock)}` });
  };
  const send = (to, kind, value = '') => {
    log(`sends ${kind} ${value} to ${to}`.replace('  ', ' '));
    socket.send(JSON.stringify({ from: me, kind, value, clock }), ports[to], '127.0.0.1');
  };
  const act = PARTS[me.replace(/\d/, '')](send, log);
  socket.on('message', (bytes) => {
    const { from, kind, value, clock: theirs } = JSON.parse(bytes);
    for (const [host, count] of Object.entries(theirs)) {
      clock[host] = Math.max(clock[host] ?? 0, count);
    }
    log(`gets ${kind} ${value} from ${from}`.replace('  ', ' '));
    act[kind](from, value);
  });
  socket.bind(0, '127.0.0.1', () => process.send({ port: socket.address().port }));
  process.on('message', (message) => {
    ports = message;
    act.begin?.();
  });
}

/** The reaction of each host to messages, and its actions at the start. */
const PARTS = {
  alice: (send) => ({
    begin: () => setTimeout(() => send('primary', 'write', 'price=12'), REPLICATE_EVERY_MS * 1.5),
    written: () => send('bob', 'news', 'of the price'),
    thanks: () => {},
  }),
  bob: (send, log) => {
    let last;
    return {
      news: () => send('backup2', 'read', 'price'),
      value: (from, value) => {
        if (value !== last) log(`believes that the price is ${value}`);
        last = value;
        if (value === '12') send('alice', 'thanks');
        else setTimeout(() => send(from, 'read', 'price'), REPLICATE_EVERY_MS / 2);
      },
    };
  },
  primary: (send, log) => {
    let price = '9';
    let told = '';
    const replicate = () => {
      if (price === told) return;
      told = price;
      for (const backup of ['backup1', 'backup2']) send(backup, 'change', `price=${price}`);
    };
    return {
      begin: () => setInterval(replicate, REPLICATE_EVERY_MS),
      write: (from, change) => {
        price = change.split('=')[1];
        log(`stores price=${price}`);
        send(from, 'written');
      },
      stored: () => {},
    };
  },
  backup: (send, log) => {
    let price = 'unknown';
    return {
      change: (from, change) => {
        price = change.split('=')[1];
        log(`stores price=${price}`);
        send(from, 'stored');
      },
      read: (from) => send(from, 'value', price),
    };
  },
};

/** Starts the processes, tells each of them the ports of the others, and collects their logs. */
async function record() {
  const start = process.hrtime.bigint();
  const [ports, events] = [{}, []];
  const children = HOSTS.map((host) => fork(process.argv[1], [host, String(start)]));
  await Promise.all(children.map((child, place) => new Promise((ready) => {
    child.on('message', ({ port, at, text }) => {
      if (text) return events.push({ at: BigInt(at), text });
      ports[HOSTS[place]] = port;
      ready();
    });
  })));
  children.forEach((child) => child.send(ports));
  await new Promise((done) => { setTimeout(done, 600); });
  children.forEach((child) => child.kill());
  events.sort((one, other) => (one.at < other.at ? -1 : 1));
  console.log(`${EXPRESSION}\n`);
  console.log('# Recorded by xtask/record-log.mjs: five processes and their datagrams over loopback.');
  for (const { text } of events) console.log(text);
}

const [, , me, start] = process.argv;
if (me) run(me, start);
else await record();
