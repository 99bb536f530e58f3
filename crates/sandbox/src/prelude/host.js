// The only way out of the interpreter. `wire.rs` reads the records.

export const settings = {
  // See `Role` in `program.rs` for these two.
  isStrict: false,
  isObserver: false,
  /** Whether the code mentions classes, prototypes or symbols, which leave no trace in JSON. */
  hasClasses: false,
  /** Whether the code mentions `show`. */
  hasShow: false,
  /** Whether it has `assert(() =>`. */
  assertsArrow: false,
  /** True while the shown values are read for the observer. */
  isReporting: false,
};

/** @type {(record: string) => void} */
let host;

/** @param {typeof host} receiver */
export function setHost(receiver) {
  host = receiver;
}

/**
 * Hands a record to the host. If it is a fault or exceeds a limit, this does not return.
 * @param {'send' | 'set' | 'clear' | 'store' | 'log' | 'show' | 'assert' | 'invariant' | 'evidence' | 'values' | 'clock' | 'fault'} kind
 * @param {string | number} first Has no line break.
 * @param {string | number} second
 */
export function emit(kind, first, second) {
  // A template would call `String.prototype.concat`, which the code can replace.
  host(kind + '\n' + first + '\n' + second);
}
