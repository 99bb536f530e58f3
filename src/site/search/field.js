// The search field in the header of the site. xtask/bundles.mjs bundles this as `search.js`.

import { createSearch, summary } from './rank.js';

/** The maximum number of results that are shown. */
const SHOWN = 8;

/** The root of the site, where this script is. */
const ROOT = new URL('./', /** @type {HTMLScriptElement} */ (document.currentScript).src).href;

const form = /** @type {HTMLFormElement} */ (document.querySelector('.site-search'));
const field = /** @type {HTMLInputElement} */ (form.querySelector('input'));
const panel = /** @type {HTMLElement} */ (form.querySelector('#search-results'));
const status = /** @type {HTMLElement} */ (panel.querySelector('[role=status]'));
const list = /** @type {HTMLElement} */ (panel.querySelector('ul'));

/** @type {Promise<ReturnType<typeof createSearch> | undefined> | undefined} */
let loading;

/** Returns the search, or undefined if its index did not arrive. Then the next call tries again. */
function load() {
  loading ??= fetch(`${ROOT}search.json`)
    .then((response) => response.json())
    .then(createSearch, () => (loading = undefined));
  return loading;
}

/**
 * @param {string} tag
 * @param {...(string | Node)} children
 */
function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

/** @param {import('./rank.js').Item} item */
function row({ kind, title, about, url }) {
  const link = Object.assign(element('a', title), { href: ROOT + url });
  return element('li', link, element('small', kind === 'Section' ? 'Manual' : kind), element('p', about));
}

async function show() {
  const search = await load();
  const results = search?.(field.value);
  list.replaceChildren(...(results?.found ?? []).slice(0, SHOWN).map(row));
  panel.hidden = field.value.trim() === '';
  status.textContent = results ? summary(results, SHOWN) : 'The search needs a connection. Please try again.';
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  const stops = [field, ...list.querySelectorAll('a')];
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (by && !panel.hidden) {
    event.preventDefault();
    stops[stops.findIndex((stop) => stop === event.target) + by]?.focus();
  } else if (event.key === 'Enter' && event.target === field && !event.isComposing) {
    // A sandbox without `allow-forms` sends no `submit`.
    event.preventDefault();
    show().then(() => list.querySelector('a')?.click());
  } else if (event.key === 'Escape') {
    field.focus();
    panel.hidden = true;
  }
}

field.addEventListener('input', show);
field.addEventListener('click', show);
field.addEventListener('focus', load);
form.addEventListener('submit', (event) => event.preventDefault());
form.addEventListener('keydown', onKey);
for (const type of ['pointerdown', 'focusin']) {
  document.addEventListener(type, ({ target }) => {
    if (target instanceof Node && !form.contains(target)) panel.hidden = true;
  });
}
// The reader may have typed while this script was on its way.
if (field.value || document.activeElement === field) show();
