// The editor's look. Its colours are the page's tokens, so it follows every theme and palette.

import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const syntax = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--suspect)' },
  { tag: [tags.string, tags.regexp], color: 'var(--client)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--trying)' },
  { tag: tags.comment, color: 'var(--ink-3)' },
]);

const frame = EditorView.theme({
  '&': { flex: '1', minHeight: '0' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { flex: '1', overflow: 'auto', borderRadius: 'var(--radius)', font: 'inherit' },
  '.cm-content': { padding: '8px 0', caretColor: 'var(--ink)' },
  // The rest of a wrapped line is indented further than most lines begin.
  '.cm-line': { padding: '0 4px 0 calc(6px + 8ch)', textIndent: '-8ch' },
  '.cm-gutters': { border: '0', background: 'none', color: 'var(--ink-3)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '30px', fontSize: '12px' },
  '&.cm-focused .cm-matchingBracket': { background: 'var(--hover)', outline: '1px solid var(--edge)' },

  '.cm-sender': { background: 'var(--side-0)', boxShadow: 'inset 3px 0 var(--focus)' },
  '.cm-wrong, .cm-error': { background: 'var(--violated-fill)', boxShadow: 'inset 3px 0 var(--violated)' },
  '.cm-error': { padding: '2px 8px 4px', color: 'var(--violated)', font: '13px/18px var(--sans)' },

  '.cm-tooltip': {
    overflow: 'hidden',
    border: '1px solid var(--edge)',
    borderRadius: 'var(--radius)',
    background: 'var(--paper)',
    boxShadow: 'var(--shadow)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { width: 'min(380px, 90vw)', maxHeight: '16em', font: 'inherit' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: 'calc(var(--target) - 32px) 8px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--hover)', color: 'inherit' },
  '.cm-completionDetail': { margin: '0', color: 'var(--ink-2)', fontStyle: 'normal' },
  '.cm-completionMatchedText': { fontWeight: '600', textDecoration: 'none' },
  '.cm-help': { color: 'var(--ink-2)', font: '12px/16px var(--sans)', whiteSpace: 'normal' },
});

export const theme = [frame, syntaxHighlighting(syntax)];
