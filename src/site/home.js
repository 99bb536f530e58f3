// The home page: leads a returning reader to the course, and loads the search on demand.
{
  try {
    const link = document.querySelector('.begin');
    if (Object.keys(localStorage).some((key) => /^interleave\.lesson\.(?!own\.)/.test(key))) {
      link?.setAttribute('href', 'course/');
      link?.replaceChildren('Continue the course');
    }
  } catch {
    // The browser stores nothing.
  }

  const form = /** @type {HTMLFormElement} */ (document.querySelector('.site-search'));
  const loadSearch = () => {
    // A script element, because a browser never repeats a failed `import()`.
    const script = Object.assign(document.createElement('script'), { src: 'search.js' });
    script.addEventListener('error', () => {
      form.querySelector('[role=status]')?.replaceChildren('The search needs a connection. Please try again.');
      form.querySelector('#search-results')?.removeAttribute('hidden');
      form.addEventListener('input', loadSearch, { once: true });
    });
    document.head.append(script);
  };
  if (form.contains(document.activeElement)) loadSearch();
  else form.addEventListener('focusin', loadSearch, { once: true });
  form.addEventListener('submit', (event) => event.preventDefault());
}
