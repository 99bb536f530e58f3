// Lets the page work without a network after the first visit.
//
// The build lists the files of the page here, so each build has a worker and a cache of its own. A
// cache is filled completely or not at all, and its document is the one that names these files: no
// visit gets a document and a program of different builds.
//
// The page of a lesson joins the cache when the reader visits it.
//
// A tab that was open before this build was published still needs files of its own, which the host may
// not have any more. So the caches of the last builds stay.

const FILES = [];
const scope = new URL('./', location.href).href;
const urls = FILES.map((file) => scope + file);
const NAME = `interleave ${scope} `;
const cacheName = NAME + FILES.filter((file) => file.includes('-')).join(' ');
/** How many earlier builds keep their files. */
const EARLIER = 3;

/**
 * Returns the address under which the cache keeps a page, or undefined if it keeps no such page.
 * @param {string} address
 * @returns {string | undefined}
 */
function pageAt(address) {
  const url = address.split(/[?#]/)[0].replace(/index\.html$/, '');
  return url.startsWith(scope) && /^(lessons\/[\w-]+\/|course\/|systems\/)?$/.test(url.slice(scope.length)) ? url : undefined;
}

/**
 * Returns a copy of a document for the cache. Fails if it belongs to another build: then it does not
 * name our program.
 * @param {Response} page
 * @returns {Promise<Response>}
 */
async function copyOfOurs(page) {
  const text = await page.text();
  const program = FILES.find((file) => file.startsWith('interleave-')).split('/')[0];
  // A page without the program names the style sheet.
  const sheet = FILES.find((file) => file.startsWith('style-'));
  if (!page.ok || !(text.includes(program) || text.includes(sheet))) throw new Error('the document belongs to another build');
  // A new response, because a redirected one must not answer a visit.
  return new Response(text, { headers: page.headers });
}

/**
 * Stores the page of a lesson. A failure only means that this lesson needs a network.
 * @param {string} url
 * @param {Response | Promise<Response>} response
 * @returns {Promise<void>}
 */
async function keepLesson(url, response) {
  try {
    const page = await copyOfOurs(await response);
    await (await caches.open(cacheName)).put(url, page);
  } catch {
    // The next visit tries again.
  }
}

/**
 * Fetches and stores those of the addresses that are lessons.
 * @param {string[]} addresses
 * @returns {Promise<unknown>}
 */
function keepLessons(addresses) {
  const lessons = new Set(addresses.map(pageAt).filter((url) => url && url !== scope));
  return Promise.all([...lessons].map((url) => keepLesson(url, fetch(url, { cache: 'no-cache' }))));
}

/** @returns {Promise<string[]>} The caches of earlier builds, the oldest first. */
const earlierCaches = async () => (await caches.keys()).filter((name) => name.startsWith(NAME) && name !== cacheName);

async function fill() {
  // The page has just loaded most of them, so the browser has them in its HTTP cache.
  const responses = await Promise.all(urls.map((url) => fetch(url, { cache: 'force-cache' })));
  if (!responses.every((response) => response.ok)) throw new Error('a file is missing');
  const page = await copyOfOurs(await fetch(scope, { cache: 'no-cache' }));
  const cache = await caches.open(cacheName);
  await Promise.all(urls.map((url, at) => cache.put(url, responses[at])));
  await cache.put(scope, page);

  // Lessons that were visited with an earlier build stay available.
  const stored = await Promise.all((await earlierCaches()).map(async (name) => (await caches.open(name)).keys()));
  await keepLessons([`${scope}course/`, ...stored.flat().map((request) => request.url)]);
}

async function activate() {
  await Promise.all((await earlierCaches()).slice(0, -EARLIER).map((name) => caches.delete(name)));
  await clients.claim();
  // The first visit did not pass through this worker.
  await keepLessons((await clients.matchAll()).map((client) => client.url));
}

const cached = async (url) => (await caches.open(cacheName)).match(url);

/**
 * Answers a visit from the network if possible, otherwise from the cache.
 * @param {FetchEvent} event
 * @param {string} url The address of the page in the cache.
 * @returns {Promise<Response>}
 */
async function answerVisit(event, url) {
  try {
    const response = await fetch(event.request);
    if (response.status >= 400) return (await cached(url)) ?? response;
    if (url !== scope) event.waitUntil(keepLesson(url, response.clone()));
    return response;
  } catch (error) {
    const page = await cached(url);
    if (page) return page;
    throw error;
  }
}

addEventListener('install', (event) => {
  skipWaiting();
  event.waitUntil(fill());
});

addEventListener('activate', (event) => event.waitUntil(activate()));

addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  if (request.mode === 'navigate') {
    const url = pageAt(request.url);
    if (url) event.respondWith(answerVisit(event, url));
  } else if (urls.includes(request.url)) {
    event.respondWith(cached(request.url).then((response) => response ?? fetch(request)));
  } else if (request.url.startsWith(scope) && request.url.includes('-', scope.length)) {
    // A file of an earlier build.
    event.respondWith(caches.match(request.url).then((response) => response ?? fetch(request)));
  }
});
