// The script of the pages without the program: follows moved headings, and starts live figures.
// xtask/bundles.mjs writes it as `pages.js`.

/** Leaves an address of a heading that has moved. `docs/redirects.txt` lists them. */
function followMovedHeading() {
  const moved = JSON.parse(document.querySelector('main')?.dataset.moved ?? '{}');
  if (Object.hasOwn(moved, location.hash)) location.replace(moved[location.hash]);
}

/** Puts the run over the link of each figure. The link stays visible until the run is there. */
async function startFigures() {
  const links = /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll('.figure > a'));
  if (links.length === 0) return;
  const { embed } = await import(new URL('embed.js?manual', import.meta.url).href);
  for (const link of links) {
    const place = link.insertAdjacentElement('afterend', document.createElement('span'));
    // The style sheet sets the height, so the text below a figure never moves.
    const parameters = { autosize: 0, autoplay: link.closest('.playing') ? 1 : 0 };
    embed(place, link.href, parameters).ready.then(() => link.remove());
  }
}

addEventListener('hashchange', followMovedHeading);
followMovedHeading();
startFigures();
