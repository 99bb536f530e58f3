// Completes the node's interface, and the types and fields of the workload's messages.

import { autocompletion } from '@codemirror/autocomplete';
import { completionPath, javascriptLanguage } from '@codemirror/lang-javascript';

import { FIELDS, INTERFACE, SERVICES, TYPES } from './interface.js';

/** @typedef {Record<string, string>} Words Names or signatures, each with its help. */
/** @typedef {import('@codemirror/autocomplete').Completion & { help?: string }} Option */

/** @param {[request: string, answer: string][]} bodies Such as `echo { echo }`. */
export function completion(bodies) {
  const { types, fields } = wordsOf(bodies);

  /** @type {import('@codemirror/autocomplete').CompletionSource} */
  function autocomplete(context) {
    const from = context.matchBefore(/[\w-]*/)?.from ?? context.pos;
    if (context.matchBefore(/(\.on\(|\btype\s*(:|[=!]==?))\s*['"`]\w*/)) return offer(from, types);
    if (context.matchBefore(/\.(rpc|retryRPC|send)\(\s*['"`][\w-]*/)) return offer(from, SERVICES);

    const found = completionPath(context);
    if (!found || !(found.name || found.path.length || context.explicit)) return null;
    const words = found.path.at(-1) === 'body' ? fields : INTERFACE[found.path.join('.')];
    return words ? offer(context.pos - found.name.length, words) : null;
  }

  return [
    javascriptLanguage.data.of({ autocomplete }),
    // CodeMirror's own place for help is beside the list, where a phone has no room.
    autocompletion({ icons: false, addToOptions: [{ render: helpLine, position: 90 }] }),
  ];
}

/**
 * @param {[string, string][]} bodies
 * @returns {{ types: Words, fields: Words }}
 */
function wordsOf(bodies) {
  const [types, fields] = /** @type {Words[]} */ ([{}, {}]);
  for (const [request, answer] of bodies) {
    const [type, ...names] = request.split(/\W+/).filter(Boolean);
    types[type] = types[`${type}_ok`] = `Answer ${request} with ${answer}.`;
    for (const name of names) fields[name] ??= `A field of ${request}.`;
  }
  return { types: { ...types, ...TYPES }, fields: { ...fields, ...FIELDS } };
}

/** @type {(from: number, words: Words) => import('@codemirror/autocomplete').CompletionResult} */
function offer(from, words) {
  const options = Object.entries(words).map(([signature, help], place) => {
    const [label, detail] = signature.split(/(?=\()/);
    return { label, detail, help, boost: -place };
  });
  return { from, options, validFor: /^\w*$/ };
}

/** @param {Option} option */
function helpLine({ help }) {
  return help ? Object.assign(document.createElement('div'), { className: 'cm-help', textContent: help }) : null;
}
