// Defines the globals that the code sees, and the functions that `machine.rs` calls.

import { structuredClone } from './clone.js';
import { console } from './console.js';
import { disk, mount } from './disk.js';
import { sealed, uncaught } from './errors.js';
import { watchBuiltIns } from './evidence.js';
import { setHost, settings } from './host.js';
import { invariant, report } from './invariants.js';
import { on, open, receive, reply, rpc, self, send } from './messages.js';
import { adopt, assert, keep, update } from './observer.js';
import { watchCallbacks, watchCollections } from './oversights.js';
import { random, seedRandom } from './random.js';
import { look, show } from './show.js';
import { requireAwait, requireBrackets } from './slips.js';
import { clearTimer, clocks, fire, NodeDate, performance, setInterval, setTimeout, sleep } from './time.js';
import { noticeBuiltIns, parse } from './values.js';

/** @type {typeof rpc} */
const retryRPC = (dest, body) => rpc(dest, body).catch(() => retryRPC(dest, body));

const node = sealed('node', {
  nodeId: () => self.id,
  nodeIds: () => self.ids.slice(),
  peers: () => self.peers.slice(),
  on,
  send,
  reply,
  rpc,
  sleep,
  show,
  invariant,
  disk,
  // These three and `require` are for programs that use the library of Maelstrom's demos.
  retryRPC,
  newMsgId: () => self.nextMsgId++,
  main() {},
});

/** @param {string} name */
function require(name) {
  if (name === './node' || name === './node.js') return node;
  throw new Error(`there is no module '${name}'`);
}

/** @type {() => Promise<void>} The top level of the code. */
let main;

/** @type {(identity: [string, string[], number, [number, number]], stored: [string, string][]) => void} */
function boot([id, ids, nextMsgId, seed], stored) {
  Object.assign(self, { id, ids, peers: ids.filter((other) => other !== id), nextMsgId });
  seedRandom(seed);
  mount(stored);
  main().then(open, (error) => {
    uncaught(error);
    open();
  });
}

/**
 * Defines the globals that differ between a node and the observer.
 * @type {(role: Partial<typeof settings>) => void}
 */
function configure(role) {
  Object.assign(settings, role);
  if (settings.isStrict) noticeBuiltIns();
  if (settings.isObserver) {
    watchBuiltIns();
    watchCollections();
    watchCallbacks();
  }
  // The limit on timers relies on a Map.
  Object.freeze(Map.prototype);
  if (settings.isObserver) {
    Object.defineProperty(globalThis, 'node', { value: sealed('node', { invariant: keep, nodeIds: node.nodeIds }) });
    Object.assign(globalThis, { console: { ...console, assert } });
    return;
  }
  if (settings.isStrict) {
    requireAwait();
    for (const [name, call] of Object.entries({ nodeId: node.nodeId, nodeIds: node.nodeIds, peers: node.peers })) {
      requireBrackets(`node.${name}`, call);
    }
  }
  Object.defineProperty(globalThis, 'node', { value: node });
  Object.assign(globalThis, {
    require,
    console,
    setTimeout,
    setInterval,
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    performance,
  });
}

/** @type {Record<string, Function>} */
const EVENTS = { configure, boot, message: receive, timer: fire, look, adopt, update };

const prelude = {
  /** @type {typeof setHost} */
  connect(host) {
    setHost(host);
    Reflect.deleteProperty(globalThis, 'prelude');
  },

  /** @param {typeof main} code */
  load(code) {
    main = code;
  },

  /** @param {string} json */
  handle(json) {
    // A pattern in brackets would use an iterator, which is slow.
    const { 0: kind, 1: wall, 2: monotonic, 3: first, 4: second } = parse(json);
    clocks.wall = wall ?? clocks.wall;
    clocks.monotonic = monotonic ?? clocks.monotonic;
    clocks.reads = 0;
    EVENTS[kind](first, second);
  },

  uncaught,
  report,
};

Object.assign(globalThis, { prelude, Date: NodeDate, structuredClone });
Math.random = random;

// The hook would hand out the functions of the prelude's frames.
Object.defineProperty(Error, 'prepareStackTrace', { value: undefined, writable: false, configurable: false });
