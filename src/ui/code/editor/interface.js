// What the code can use, as completion offers it. `docs/reference/node-interface.md` is the full description.

/**
 * For each object, its members with a line of help, the most useful first. The globals have no object.
 * @type {Record<string, Record<string, string>>}
 */
export const INTERFACE = {
  '': {
    node: 'This node: its messages, its disk and its card.',
    console: 'Prints to the console and into the list of events.',
    'setTimeout(callback, ms)': 'Calls a function once, after a time on this node’s clock.',
    'setInterval(callback, ms)': 'Calls a function again and again, until the node crashes.',
    'clearTimeout(timer)': 'Cancels a timer of setTimeout.',
    'clearInterval(timer)': 'Cancels a timer of setInterval.',
    'structuredClone(value)': 'Returns a deep copy.',
    Date: 'The wall clock of this node.',
    performance: 'The monotonic clock of this node.',
    Math: 'The usual functions, and seeded random numbers.',
  },
  node: {
    'on(type, handler)': 'Calls the handler with each message of that type. It may be async.',
    'reply(req, body)': 'Answers a request of a client or of another node.',
    'send(dest, body)': 'Sends a message. It may get lost, come late or come twice.',
    'rpc(dest, body, timeoutMs = 1000)': 'Sends a request. Await the body of its answer; an error or a timeout throws.',
    'nodeId()': 'The id of this node, such as n1.',
    'nodeIds()': 'The ids of all nodes, in the same order everywhere.',
    'peers()': 'The ids of all other nodes.',
    'show(values)': 'Shows values on the card: an object, or a function that returns one.',
    'invariant(name, check)': 'A rule about what all nodes show: check(nodes, memory) must not return false.',
    disk: 'Keys and values that survive a crash. Variables do not.',
    'sleep(ms)': 'Await it to let time pass. Other handlers run meanwhile.',
    'retryRPC(dest, body)': 'Repeats an rpc until it succeeds.',
    'newMsgId()': 'Returns an unused msg_id.',
  },
  'node.disk': {
    'get(key)': 'Returns a copy of the stored value, or undefined.',
    'set(key, value)': 'Stores a copy of the value as JSON, at once.',
    'has(key)': 'Returns true if the key has a value.',
    'delete(key)': 'Removes the key.',
    'keys()': 'Returns an array of all keys.',
    'entries()': 'Returns an array of all [key, value] pairs.',
  },
  req: {
    body: 'The contents of the message, with its type.',
    src: 'The id of the sender, such as c1 or n2.',
    dest: 'The id of this node.',
  },
  console: {
    'log(...values)': 'Prints a line to the console and into the list of events.',
    'assert(condition, ...text)': 'Reports a violation if the condition is false. The node goes on.',
  },
  Date: { 'now()': 'The milliseconds on this node’s clock, which may be wrong and may jump.' },
  performance: { 'now()': 'The milliseconds on a clock that never goes back.' },
  Math: { 'random()': 'A number from 0 to below 1. The same seed gives the same numbers.' },
};

/** The fields of any body. */
export const FIELDS = {
  type: 'The type of the message.',
  msg_id: 'The number of a request. Only its sender keeps it unique.',
};

/** The types of message in any workload. */
export const TYPES = {
  init: 'Comes first after each start, with node_id and node_ids. It needs no handler.',
  error: 'An answer with a code and a text. Code 11 says that the request had no effect.',
};

/** The destinations that the setting `services=on` adds. */
export const SERVICES = {
  'lin-kv': 'A linearizable store with read, write and cas. Needs services=on.',
  'seq-kv': 'A sequentially consistent store, whose reads may be stale. Needs services=on.',
  'lww-kv': 'A store in which the last write wins. Needs services=on.',
  'lin-tso': 'Answers ts with a rising number ts. Needs services=on.',
};
