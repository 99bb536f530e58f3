// Runs before the first paint. Trunk inlines this file into the document.

/**
 * The start of the program. `data-boot` on the root element tells style sheets and tests whether
 * the program has started (`ready`) or cannot start (`failed`).
 */
var boot = {
  /** The program calls this after its first frame. */
  ready() {
    const root = document.documentElement.dataset;
    // A program that has shown its own card has not started.
    if (root.boot) return;
    root.boot = 'ready';
    if (root.slide) focus();
    boot.keep().catch(() => {});
  },

  /** @param {unknown} error Why the program cannot start. */
  failed(error) {
    console.error(error);
    const root = document.documentElement.dataset;
    if (root.boot === 'failed') return;
    root.boot = 'failed';
    document.getElementById('boot-failed')?.removeAttribute('hidden');
    if (typeof WebAssembly !== 'object') error = 'this browser has no WebAssembly, or it is switched off';
    const texts = { code: String(error), 'label span': 'Your link', textarea: location.href };
    for (const [part, text] of Object.entries(texts)) {
      document.querySelector(`#boot-failed ${part}`)?.replaceChildren(text);
    }
  },

  /** Tells the user that loading takes long, and offers to reload. */
  slow() {
    if (!document.documentElement.dataset.boot) document.getElementById('boot-slow')?.removeAttribute('hidden');
  },

  /**
   * Keeps the page for visits without a network: only a whole page, not a frame, and only if the
   * browser stores anything.
   * @returns {Promise<void>}
   */
  async keep() {
    if (top !== self || !isSecureContext || !localStorage) return;
    const registration = await navigator.serviceWorker.register('sw.js');
    // By itself the browser would look for a new build only some time later.
    await registration.update();
  },
};

// Apply the URL parameters.
{
  const asked = new URLSearchParams(location.search);
  const root = document.documentElement.dataset;
  let theme = asked.get('theme');
  try {
    // The reader's own choice applies to a whole page, not to a figure in another one.
    if (top === self) theme ??= localStorage.getItem('interleave-theme');
  } catch {
    // The browser stores nothing.
  }
  if (theme === 'dark' || theme === 'light') root.theme = theme;
  const strong = matchMedia('(prefers-contrast: more)');
  const mark = () => {
    const contrast = strong.matches || asked.get('palette') === 'contrast';
    root.palette = contrast ? 'contrast' : 'default';
  };
  mark();
  strong.addEventListener('change', mark);
  root.embed = asked.get('embed') === '' || asked.get('embed') === '1' ? '1' : '0';
  if (top !== self || root.embed === '1') root.framed = '1';
  root.links = [asked.get('edit'), asked.get('links')].includes('0') ? '0' : '1';

  // A lesson or a course that is not part of the site, in the address or in this file; their editor,
  // and the grading page.
  const isOwn = () => /^#\/([lc]\/|(write|practice)(\/|$)|(preview|course|grade)\/?$)/.test(location.hash) ||
    (!location.hash.startsWith('#/') && document.getElementById('lesson-source') !== null);
  if (isOwn()) Object.assign(root, { place: 'lesson', own: '1' });
  addEventListener('hashchange', (event) => {
    if (!root.own && !isOwn()) return;
    event.stopImmediatePropagation();
    location.reload();
  });

  // The root of the site is the home page, unless the address names a run.
  const named = () => location.hash.startsWith('#/') || root.embed === '1';
  if (!root.place) {
    root.place = named() ? 'lab' : 'home';
    // Earlier releases have published the course and the systems as fragments of the home page.
    const forward = () => {
      const [, page, part] = /^#(course|lessons|systems)([\w-]*)$/.exec(location.hash) ?? [];
      if (!page || named()) return false;
      location.replace(`${page === 'systems' ? page : 'course'}/${part ? location.hash : ''}`);
      return true;
    };
    forward();
    addEventListener('hashchange', (event) => {
      const moved = root.place === 'home' ? named() : !location.hash && !named();
      const isForwarded = forward();
      // The program must not take the new address for a run.
      if (moved || isForwarded) event.stopImmediatePropagation();
      if (moved) location.reload();
    });
  }

  // reveal.js announces a slide to its frames, often before the program has started. A frame that
  // presents then takes the keys.
  if (asked.get('present') === '' || asked.get('present') === '1') {
    addEventListener('message', ({ source, data }) => {
      if (source !== parent || data !== 'slide:start') return;
      root.slide = '1';
      if (root.boot === 'ready') focus();
    });
  }
}

// `instantiateStreaming` refuses a program that the host serves with another type.
if (globalThis.WebAssembly) {
  const TIMEOUT_MS = 20_000;
  const stream = WebAssembly.instantiateStreaming;
  // WebKit can crash if a page goes away while it compiles a stream:
  // https://bugs.webkit.org/show_bug.cgi?id=309590
  const isWebKit = navigator.vendor.startsWith('Apple');
  /** @type {typeof stream} */
  const start = async (source, imports) => {
    const response = await source;
    if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
    const type = response.headers.get('content-type');
    if (type === 'application/wasm' && !isWebKit) return stream.call(WebAssembly, response, imports);
    return WebAssembly.instantiate(await response.arrayBuffer(), imports);
  };
  let isPart = false;
  WebAssembly.instantiateStreaming = (source, imports) => {
    const started = start(source, imports);
    // The program comes first. Parts of it are small: one that does not arrive is given up, and
    // the program offers to load it again.
    if (!isPart) {
      isPart = true;
      return started;
    }
    /** @type {Promise<never>} */
    const late = new Promise((_, fail) => {
      setTimeout(() => fail(new Error('a part of the program did not arrive')), TIMEOUT_MS);
    });
    return Promise.race([started, late]);
  };
}

// A press on the home page's figure before the program has arrived is carried out when it has.
addEventListener('click', ({ target }) => {
  const button = target instanceof Element && target.closest('.stand-in button');
  if (button instanceof HTMLButtonElement) {
    document.documentElement.dataset.pressed = button.name;
    button.setAttribute('aria-disabled', 'true');
  }
});

setTimeout(boot.slow, 10_000);
addEventListener('DOMContentLoaded', () => {
  // The laboratory and the pages of own lessons have no use for the texts of the home page.
  const { place, own } = document.documentElement.dataset;
  if (place === 'lab' || own) {
    for (const part of document.querySelectorAll('.site-top, .hero-text, .site-more')) part.remove();
  }
  for (const button of document.querySelectorAll('button.again')) {
    button.addEventListener('click', () => location.reload());
  }
});
