// The home page: its search field, and marks on the lessons that the reader has finished.
{
  // Words of a question that say nothing about its topic.
  const EMPTY = new Set(('a an and are be can do does for from happen happens how i if in into is it its ' +
    'me my of on or so than that the their then there they this to use was what when where which who ' +
    'why will with').split(' '));
  const MOST = 8;
  const field = document.getElementById('search');
  const panel = document.getElementById('search-results');
  let items;

  const split = (text) => text.toLowerCase().split(/[^\p{L}\p{N}]+/u).filter(Boolean);
  // So that "clocks" finds "clock", and "replicate" finds "replication".
  const stem = (word) => (word.length > 4 ? word.replace(/(?:ations?|ating|ated?|ings?|ed|es|s|e)$/, '') : word);
  const has = (words, stemmed) => words.some((word) => word.startsWith(stemmed));

  // How well an item fits: every word counts, in the title most.
  function score({ kind, title, words, text }, asked, phrase) {
    let sum = 0;
    let found = 0;
    for (const word of asked) {
      const points = (has(title, word) && 4) || (has(words, word) && 3) || (has(text, word) && 1) || 0;
      sum += points;
      found += points > 0;
    }
    if (found < Math.ceil(asked.length * 0.6)) return 0;
    const exact = title.join(' ').startsWith(phrase) || words.join(' ').includes(phrase) ? 4 : 0;
    return (sum / asked.length) * (found / asked.length) + exact + { Lesson: 3, System: 2, Definition: 1, Scenario: 0 }[kind];
  }

  async function load() {
    items ??= fetch('search.json').then((answer) => answer.json()).then((list) => list.map((item) => ({
      ...item,
      fields: { kind: item.kind, title: split(item.title), words: split(item.words), text: split(item.text) },
    })));
    return items;
  }

  function row({ kind, title, about, url }) {
    const item = document.createElement('li');
    const head = document.createElement(url ? 'a' : 'b');
    if (url) head.href = url;
    head.textContent = title;
    const small = document.createElement('small');
    small.textContent = kind;
    const text = document.createElement('p');
    text.textContent = about;
    item.append(head, small, text);
    return item;
  }

  async function search() {
    const typed = field.value;
    const all = await load();
    // Something else was typed in the meantime.
    if (typed !== field.value) return;
    const words = split(typed);
    const telling = words.filter((word) => !EMPTY.has(word));
    const asked = (telling.length ? telling : words).map(stem);
    panel.hidden = asked.length === 0;
    if (panel.hidden) return;
    const phrase = split(typed).join(' ');
    const ranked = all.map((item) => [score(item.fields, asked, phrase), item]).filter(([points]) => points > 0);
    ranked.sort(([one], [other]) => other - one);
    const found = ranked.slice(0, MOST).map(([, item]) => row(item));
    panel.querySelector('ul').replaceChildren(...found);
    panel.querySelector('p').textContent = found.length
      ? `${ranked.length} found`
      : 'Nothing found. Try one word, such as “leader”, “clock” or “transaction”.';
  }

  field.addEventListener('focus', load, { once: true });
  field.addEventListener('input', search);
  document.addEventListener('keydown', (event) => {
    if (event.key === 'Escape' && !panel.hidden) panel.hidden = true;
  });
  document.addEventListener('pointerdown', (event) => {
    if (!event.target.closest('.site-search')) panel.hidden = true;
  });
  field.form.addEventListener('submit', (event) => {
    event.preventDefault();
    panel.querySelector('a')?.click();
  });

  // The browser may refuse to store anything.
  try {
    for (const item of document.querySelectorAll('[data-lesson]')) {
      const kept = localStorage.getItem(`interleave.lesson.${item.dataset.lesson}`);
      if (kept === 'done') item.querySelector('small').append(' · done');
    }
  } catch {}
}
