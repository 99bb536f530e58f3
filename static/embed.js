// Live figures of Interleave in other pages.
//
//   <script type="module" src="https://HOST/embed.js"></script>
//
// makes a figure of every code block marked `interleave`, and of every picture that links to a
// scenario. Parameters of frames can follow the address of the script: `embed.js?theme=dark`; with
// `embed.js?manual` nothing happens until the page calls `render`.
// docs/reference/embed-reference.md describes the parameters and messages; embed.d.ts has the types.

// A bundler moves this script away from the site. Then the page says where the site is:
// `<meta name="interleave-site" content="/lab/">`. A renderer on a server has no document.
const SITE = globalThis.document?.head?.querySelector('meta[name="interleave-site"]')?.content;
const HOME = new URL(SITE?.replace(/([^/])$/, '$1/') ?? './', SITE === undefined ? import.meta.url : document.baseURI).href;
const DEFAULTS = new URL(import.meta.url).searchParams;

/** The elements that documentation tools generate for a code block marked `interleave`. */
const BLOCKS = ['.language-interleave', '.highlight-interleave', 'pre.interleave', 'code.interleave'];
/** What they add to its text: line numbers, and a button to copy it. */
const EXTRAS = '.linenos, .lineno, .ln, .lnt, .rouge-gutter, .hljs-ln-numbers, button';

/** The page of a lesson, and the fragment of a link to a lesson or a course. */
const LESSON_PAGE = /(?<=^|\/)lessons\/[\w-]+(?=\/?([?#]|$))/;
const LESSON_LINK = /#\/(l|lesson|c|practice)\//;

/** Returns the address of a frame for a scenario's text, or for the address of a scenario. */
export function address(scenario, parameters = {}) {
  const given = scenario.trim();
  const linked = /^(\?|#\/|https?:|lessons\/)/.test(given) && !given.includes('\n');
  const url = linked ? ownAddress(given) : new URL(`#/text/${encodeURIComponent(`${given}\n`)}`, HOME);
  const asked = { embed: 1, api: 1, autosize: 1, ...Object.fromEntries(DEFAULTS), ...parameters };
  delete asked.manual;
  for (const [name, value] of Object.entries(asked)) {
    if (!url.searchParams.has(name)) url.searchParams.set(name, value);
  }
  return url.href;
}

/**
 * Returns a link as an address of this copy of Interleave. Strangers may write the code blocks of a
 * page, so a link to another site keeps only its parameters, and its scenario or lesson.
 */
function ownAddress(link) {
  const isOwn = link.startsWith(HOME) && new URL(link).href.startsWith(HOME);
  const page = (path) => path.match(LESSON_PAGE)?.[0].concat('/') ?? '';
  return new URL(isOwn ? link : link.replace(/^[^?#]*/, page), HOME);
}

/** A frame that shows a run. Its events are the messages of the run: `state`, `condition` and so on. */
export class Figure extends EventTarget {
  #answers = new Map();
  #asked = 0;

  constructor(frame) {
    super();
    this.frame = frame;
    this.ready = new Promise((resolve) => {
      this.addEventListener('ready', () => resolve(this), { once: true });
    });
    addEventListener('message', ({ source, data }) => {
      if (source && source === frame.contentWindow && data?.ns === 'interleave') this.#receive(data);
    });
    this.#post({ type: 'hello', id: 'hello' });
  }

  play() { return this.ask('play'); }
  pause() { return this.ask('pause'); }
  step(n = 1) { return this.ask('step', { n }); }
  seek(position) { return this.ask('seek', position); }
  load(scenario) { return this.ask('load', scenario); }
  set(settings) { return this.ask('set', settings); }
  act(action) { return this.ask('act', { action }); }
  highlight(...things) { return this.ask('highlight', { things }); }
  watch(...conditions) { return this.ask('watch', { conditions }); }
  subscribe(...events) { return this.ask('subscribe', { events }); }
  get(what) { return this.ask('get', { what }); }

  /** Sends a message when the figure is ready. Returns the value of the answer. */
  async ask(type, fields) {
    await this.ready;
    const id = (this.#asked += 1);
    const answer = new Promise((resolve, reject) => this.#answers.set(id, { resolve, reject }));
    this.#post({ ...fields, type, id });
    return answer;
  }

  #post(message) {
    // The message is not secret, and a sandboxed frame has no origin to target.
    this.frame.contentWindow?.postMessage({ ns: 'interleave', v: 1, ...message }, '*');
  }

  #receive(data) {
    if (data.type === 'ack' || data.type === 'error') {
      const answer = this.#answers.get(data.id);
      this.#answers.delete(data.id);
      if (data.type === 'ack') answer?.resolve(data.value);
      else answer?.reject(Object.assign(new Error(data.msg), { code: data.code }));
      return;
    }
    // The first `ready` has no id: it starts the handshake.
    if (data.type === 'ready' && data.id === undefined) return this.#post({ type: 'hello', id: 'hello' });
    if (data.type === 'resize') this.frame.style.height = `${data.height}px`;
    if (data.type === 'leave' || data.type === 'key') this.#passOn(data);
    this.dispatchEvent(new CustomEvent(data.type, { detail: data }));
  }

  /** Forwards a key that the figure does not handle to the host page. */
  #passOn({ type, key, code, keyCode, shiftKey }) {
    if (type === 'leave' && document.activeElement === this.frame) this.frame.blur();
    const init = { key, code, keyCode, shiftKey, bubbles: true, cancelable: true };
    this.frame.dispatchEvent(new KeyboardEvent('keydown', init));
  }
}

/** Inserts a figure after an element and hides the element. */
export function embed(element, scenario, parameters = {}) {
  const frame = document.createElement('iframe');
  const followsPage = !('theme' in parameters) && !DEFAULTS.has('theme');
  const theme = () => (isDark(element.parentElement) ? 'dark' : 'light');
  frame.src = address(scenario, followsPage ? { ...parameters, theme: theme() } : parameters);
  frame.title = 'Interleave';
  // The PDF of a deck has only the frames that are loaded.
  frame.loading = element.closest('.reveal') ? 'eager' : 'lazy';
  frame.allow = 'fullscreen; clipboard-write';
  frame.referrerPolicy = 'no-referrer';
  frame.className = 'interleave-figure';
  const isLesson = [LESSON_PAGE, LESSON_LINK].some((form) => form.test(frame.src.slice(HOME.length)));
  frame.style.cssText = `display:block;width:100%;height:${isLesson ? 720 : 480}px;border:0`;
  element.after(frame);
  element.hidden = true;
  element.style.display = 'none';
  const figure = new Figure(frame);
  // For screen readers.
  figure.addEventListener('ready', ({ detail }) => { frame.title = `${detail.title} (interactive)`; });
  if (followsPage) {
    const observer = new MutationObserver(() => figure.set({ theme: theme() }));
    for (const part of [document.documentElement, document.body]) {
      observer.observe(part, { attributes: true });
    }
  }
  return figure;
}

/** Makes a figure of every marked code block and of every linked picture. Returns the new ones. */
export function render(root = document) {
  const figures = [];
  for (const block of root.querySelectorAll(BLOCKS.join())) {
    const inner = block.parentElement.closest(BLOCKS.join());
    const whole = block.matches('code') ? block.closest('pre') ?? block : block;
    if (inner || whole.hidden) continue;
    figures.push(embed(whole, textOf(whole)));
  }
  for (const image of root.querySelectorAll('a > img:only-child')) {
    const link = image.parentElement;
    if (link.href.startsWith(HOME) && link.hash.startsWith('#/') && !link.hidden) {
      figures.push(embed(link, link.href));
    }
  }
  return figures;
}

/**
 * Returns the text of a code block.
 * @param {HTMLElement} block
 * @returns {string}
 */
function textOf(block) {
  for (const extra of block.querySelectorAll(EXTRAS)) extra.remove();
  // Some tools mark line breaks with elements, so only the rendered text has them.
  return (block.querySelector('code') ?? block).innerText;
}

/** Whether the page is dark behind an element. */
function isDark(element) {
  // A canvas converts every notation of colours, such as `oklch(…)`.
  const pixel = document.createElement('canvas').getContext('2d', { willReadFrequently: true });
  for (let part = element; part; part = part.parentElement) {
    pixel.clearRect(0, 0, 1, 1);
    pixel.fillStyle = getComputedStyle(part).backgroundColor;
    pixel.fillRect(0, 0, 1, 1);
    const [red, green, blue, alpha] = pixel.getImageData(0, 0, 1, 1).data;
    if (alpha > 127) return 0.3 * red + 0.59 * green + 0.11 * blue < 128;
  }
  return false;
}

if (globalThis.document && !DEFAULTS.has('manual')) {
  // Modules run after the document is parsed.
  render();
}
