// Handlers, messages and calls, with the bodies of Maelstrom's protocol.

import { causeOf, CRASH, misuse, RpcError, stop, textOf, TIMEOUT, uncaught } from './errors.js';
import { emit, settings } from './host.js';
import { checkDelay, clearTimer, start } from './time.js';
import { encode } from './values.js';

/** @typedef {{type: string, [field: string]: any}} Body */
/** @typedef {{src: string, dest: string, body: Body}} Message */

export const self = { id: '', ids: [''], peers: [''], nextMsgId: 0 };

/** @type {Map<string, (req: Message) => any>} */
const handlers = new Map();
/** @type {Map<number, {resolve: (body: Body) => void, reject: (error: Error) => void, timer: number, dest: string, type: string}>} */
const calls = new Map();
/** @type {WeakSet<Body>} */
const answered = new WeakSet();
/** @type {Message[] | undefined} While the top level awaits something, their handlers may still come. */
let early = [];
/** Code that numbers its messages by itself has handlers for their answers. */
let hasOwnIds = false;

/** @type {(type: string, handler: (req: Message) => unknown) => void} */
export function on(type, handler) {
  if (typeof type !== 'string') throw misuse("node.on needs a type such as 'echo' first", type);
  if (typeof handler !== 'function') throw misuse('node.on needs a function after the type', handler);
  if (settings.isStrict && (handlers.get(type) ?? handler) !== handler) {
    stop(`a second node.on('${type}', …) would replace the first; a type has one handler`);
  }
  handlers.set(type, handler);
}

/** @type {(dest: string, body: Body) => void} */
export function send(dest, body) {
  check('node.send', dest, body);
  hasOwnIds ||= body.msg_id !== undefined;
  emit('send', encode(body, 'a message'), dest);
}

/** @type {(req: Message, body: Body) => void} */
export function reply(req, body) {
  if (typeof req?.src !== 'string' || !req.body) {
    throw misuse('node.reply needs the whole request first, with src and body', req);
  }
  check('node.reply', req.src, body);
  emit('send', encode({ ...body, in_reply_to: req.body.msg_id }, 'a message', body), req.src);
  answered.add(req.body);
}

/** @type {(dest: string, body: Body, timeoutMs?: number) => Promise<Body>} */
export function rpc(dest, body, timeoutMs = 1000) {
  check('node.rpc', dest, body);
  if (typeof timeoutMs !== 'number') throw misuse('node.rpc needs milliseconds after the body', timeoutMs);
  checkDelay('node.rpc', timeoutMs);
  const id = self.nextMsgId++;
  emit('send', encode({ ...body, msg_id: id }, 'a message', body), dest);
  const timer = start(timeOut, timeoutMs, [id, dest, body.type, timeoutMs], false);
  return new Promise((resolve, reject) => calls.set(id, { resolve, reject, timer, dest, type: body.type }));
}

/** @type {(id: number, dest: string, type: string, ms: number) => void} */
function timeOut(id, dest, type, ms) {
  calls.get(id)?.reject(new RpcError(TIMEOUT, `${dest} did not answer ${type} within ${ms} ms`));
  calls.delete(id);
}

/** The first calls that wait for their answers, in words. */
export const openCalls = () => [...calls.values()].slice(0, 12).map(({ dest, type }) => `${type} to ${dest}`);

/** @type {(caller: string, dest: string, body: Body) => void} */
function check(caller, dest, body) {
  if (typeof dest !== 'string') throw misuse(`${caller} needs a destination such as 'n2' first`, dest);
  if (typeof body?.type !== 'string') throw misuse(`${caller} needs a body with a type, such as {type: 'ping'}`, body);
}

/** Whether the top level has finished. */
export const hasOpened = () => !early;

/** Delivers `init` and the messages that have waited, once the top level has finished. */
export function open() {
  const waiting = early ?? [];
  early = undefined;
  receive('c0', { type: 'init', msg_id: 0, node_id: self.id, node_ids: self.ids.slice() });
  for (const req of waiting) dispatch(req);
}

/** @type {(src: string, body: Body) => void} */
export function receive(src, body) {
  const id = body.in_reply_to;
  const call = id !== undefined && calls.get(id);
  if (call) {
    calls.delete(id);
    clearTimer(call.timer);
    if (body.type !== 'error') call.resolve(body);
    else call.reject(new RpcError(typeof body.code === 'number' ? body.code : CRASH, textOf(body)));
  } else if (id === undefined || isAnswer(body.type) || (hasOwnIds && handlers.has(body.type))) {
    dispatch({ src, dest: self.id, body });
  }
}

/** @param {string} type */
const isAnswer = (type) => type === 'error' || type.endsWith('_ok');

/** @param {Message} req */
function dispatch(req) {
  const handler = handlers.get(req.body.type);
  if (!handler) return unhandled(req);
  try {
    const result = handler(req);
    if (!result) return;
    if (result instanceof Promise) result.then(undefined, (error) => fail(req, error));
    else if (result.type === `${req.body.type}_ok` && !answered.has(req.body)) {
      stop(`its handler returns '${result.type}', but only node.reply(req, …) sends an answer`);
    }
  } catch (error) {
    fail(req, error);
  }
}

/** @param {Message} req */
function unhandled(req) {
  const { type } = req.body;
  if (isAnswer(type)) return;
  if (early) early.push(req);
  else if (req.src !== 'c0') stop(`it got '${type}' from ${req.src}, but has no node.on('${type}', …)`);
}

/** @type {(req: Message, thrown: unknown) => void} */
function fail(req, thrown) {
  const error = causeOf(thrown);
  uncaught(error);
  if (req.body.msg_id !== undefined && !answered.has(req.body)) {
    reply(req, { type: 'error', code: error.code, text: textOf(error) });
  }
}
