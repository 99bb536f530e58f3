// CodeMirror for the code of a node. `mod.rs` calls this with JSON, and listens to the parent element:
// `edit` follows each change by the user, or `replace` if the whole text was selected. `run` is
// Ctrl+Enter, and `refuse` a text that is too long.

import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { EditorState, Transaction } from '@codemirror/state';
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';

import { completion } from './completion.js';
import { marks, showMarks } from './marks.js';
import { theme } from './theme.js';

/** @typedef {{ code: string, bodies: [string, string][], isReadOnly: boolean, maxLength: number }} Options */

/**
 * @param {HTMLElement} parent
 * @param {string} json The {@link Options}.
 */
function openCodeEditor(parent, json) {
  /** @type {Options} */
  const options = JSON.parse(json);
  const emit = (/** @type {string} */ name) => parent.dispatchEvent(new Event(name));
  const view = new EditorView({
    parent,
    doc: options.code,
    extensions: [
      options.isReadOnly ? EditorState.readOnly.of(true) : editing(options, emit),
      javascript(),
      lineNumbers(),
      highlightSpecialChars(),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ id: 'code-text', 'aria-label': 'The code of each node', tabindex: '0' }),
      marks,
      theme,
    ],
  });
  // The page would open a dropped file as a scenario.
  view.dom.addEventListener('drop', (event) => event.stopPropagation());

  return {
    get value() {
      return view.state.doc.toString();
    },
    /** @param {string} json The code with its marks. */
    show(json) {
      const { code, sender, error } = JSON.parse(json);
      if (code !== this.value) {
        const changes = { from: 0, to: view.state.doc.length, insert: code };
        view.dispatch({ changes, annotations: [Transaction.remote.of(true), isolateHistory.of('full')] });
      }
      showMarks(view, { sender, error });
    },
    close: () => view.destroy(),
  };
}

/**
 * @param {Options} options
 * @param {(event: string) => boolean} emit
 * @returns {import('@codemirror/state').Extension}
 */
function editing({ bodies, maxLength }, emit) {
  const run = () => emit('run');
  return [
    history(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    completion(bodies),
    keymap.of([
      { key: 'Ctrl-Enter', run },
      { key: 'Cmd-Enter', run },
      { key: 'Tab', run: acceptCompletion },
      // After Escape, CodeMirror lets Tab move the focus.
      indentWithTab,
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...historyKeymap,
    ]),
    EditorView.contentAttributes.of({ 'aria-describedby': 'code-keys' }),
    EditorState.changeFilter.of(({ newDoc }) => {
      if (newDoc.length > maxLength) emit('refuse');
      return newDoc.length <= maxLength;
    }),
    EditorView.updateListener.of(({ transactions, startState: { doc, selection } }) => {
      if (!transactions.some((it) => it.docChanged && !it.annotation(Transaction.remote))) return;
      const isAllSelected = !selection.main.empty && selection.main.to - selection.main.from === doc.length;
      emit(isAllSelected ? 'replace' : 'edit');
    }),
  ];
}

Object.assign(globalThis, { openCodeEditor });
