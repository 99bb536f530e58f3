// Marks the line that has sent a message, and the line of an error with its message below it.

import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, ViewPlugin, WidgetType } from '@codemirror/view';

/** @typedef {{ sender: number | null, error: [line: number, message: string] | null }} Marks */

/** @type {import('@codemirror/state').StateEffectType<Marks>} */
const setMarks = StateEffect.define();

/** The marks as they were given, and their decorations, which move with the text. */
const field = StateField.define({
  create: () => ({ given: '', decorations: Decoration.none }),
  update({ given, decorations }, { effects, changes, newDoc }) {
    const next = effects.find((effect) => effect.is(setMarks))?.value;
    if (next) return { given: JSON.stringify(next), decorations: decorate(newDoc, next) };
    return { given, decorations: decorations.map(changes) };
  },
  provide: (self) => EditorView.decorations.from(self, ({ decorations }) => decorations),
});

/** Behind another tab the editor has no size, so it can scroll to a mark only when it appears. */
const revealOnResize = ViewPlugin.define((view) => {
  const observer = new ResizeObserver(() => reveal(view));
  observer.observe(view.dom);
  return { destroy: () => observer.disconnect() };
});

export const marks = [field, revealOnResize];

/**
 * @param {EditorView} view
 * @param {Marks} next
 */
export function showMarks(view, next) {
  if (view.state.field(field).given === JSON.stringify(next)) return;
  view.dispatch({ effects: setMarks.of(next) });
  reveal(view);
}

/**
 * Scrolls the editor, but not the page, to a mark. It never takes a typing user away from the caret.
 * @param {EditorView} view
 */
function reveal(view) {
  view.requestMeasure({
    read() {
      const mark = view.state.field(field).decorations.iter();
      return mark.value && !view.hasFocus ? view.lineBlockAt(mark.from) : null;
    },
    write(line) {
      const { scrollTop, clientHeight } = view.scrollDOM;
      if (line && (line.top < scrollTop || line.bottom + view.defaultLineHeight > scrollTop + clientHeight)) {
        view.scrollDOM.scrollTop = line.top - clientHeight / 3;
      }
    },
  });
}

/**
 * @param {import('@codemirror/state').Text} text
 * @param {Marks} marks
 */
function decorate(text, { sender, error }) {
  // An unexpected end is after the last line, and code can forge any number.
  const line = (/** @type {number} */ number) => text.line(Math.max(1, Math.min(number, text.lines)));
  const ranges = sender ? [Decoration.line({ class: 'cm-sender' }).range(line(sender).from)] : [];
  if (error) {
    const { from, to } = line(error[0]);
    ranges.push(Decoration.line({ class: 'cm-wrong' }).range(from));
    ranges.push(Decoration.widget({ widget: new Message(error[1]), block: true, side: 1 }).range(to));
  }
  return Decoration.set(ranges, true);
}

class Message extends WidgetType {
  /** @param {string} text */
  constructor(text) {
    super();
    this.text = text;
  }

  toDOM() {
    return Object.assign(document.createElement('div'), { className: 'cm-error', textContent: this.text });
  }
}
