// The stage: positions of nodes, zoom, partitions, quorums and changes. Everything that can be
// dragged also works by click and by key.

import { library } from './site.mjs';
import { waitForAddress, waitForFrames } from './clock.mjs';
import { assert, eventually, inspect, journey, more, test } from './support.mjs';

const WRITING = '#/g/raft-minority-leader&t=515ms';
// The graph of the nodes, which is not the default of every scenario.
const RING = 'layout=ring';
const DESK = { viewport: { width: 1280, height: 860 } };
const PHONE = { viewport: { width: 375, height: 760 }, hasTouch: true };

const stage = (app) => app().locator('#stage');
const halo = (app, name) => app().locator(`#focus-${name}`);
const button = (app, name) => app().getByRole('button', { name, exact: true });

/** The centre of a node on the screen, once it has ended its glide. */
async function at(app, name) {
  await app().locator(`#node-${name}`).evaluate((node) => Promise.allSettled(node.getAnimations().map((it) => it.finished)));
  const box = await halo(app, name).boundingBox();
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** The pixels for each unit of the layout. */
const magnification = (app) => app().locator('#stage > svg')
  .evaluate((svg) => svg.getBoundingClientRect().width / svg.viewBox.baseVal.width);

const inHand = (app, text) => app().locator('.in-hand').getByText(text);
const near = (a, b, reach = 3) => Math.hypot(a.x - b.x, a.y - b.y) <= reach;
const places = (app, names) => Promise.all(names.map((name) => at(app, name)));
const text = (page) => page.evaluate(() => globalThis.interleave.text());

/** Waits until a node is at a position. */
async function waitForPosition(app, name, there, reach = 3) {
  await eventually(async () => {
    const seen = await at(app, name);
    assert.ok(near(seen, there, reach), `${name} is at ${JSON.stringify(seen)}, not ${JSON.stringify(there)}`);
  });
}

async function drag(page, from, to, steps = 6) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps });
  await page.mouse.up();
}

/** Touch events, as the browser gets them from a touch screen. */
async function touch(context, page) {
  const session = await context.newCDPSession(page);
  const send = (type, points) => session.send('Input.dispatchTouchEvent', {
    type, touchPoints: points.map(({ x, y }, id) => ({ x, y, id })),
  });
  return {
    down: (...points) => send('touchStart', points),
    move: (...points) => send('touchMove', points),
    up: () => send('touchEnd', []),
  };
}

journey('a node is dragged by mouse, and its links and messages follow', DESK,
  async ({ open, app, page }) => {
    await open({ hash: WRITING, query: RING });
    const [from, other] = await places(app, ['n3', 'n4']);
    const link = app().locator('[data-select="link:n1-n3"] .way').first();
    const before = await link.getAttribute('d');
    const to = { x: from.x + 90, y: from.y - 60 };
    await drag(page, from, to);
    await waitForPosition(app, 'n3', to);
    assert.ok(near(await at(app, 'n4'), other, 0.5));
    assert.notEqual(await link.getAttribute('d'), before);
    // The drag was not a click: nothing is selected, and the run has not changed.
    assert.equal(await halo(app, 'n3').getAttribute('aria-pressed'), 'false');
    assert.doesNotMatch(await text(page), /move/);
    // After a move to the path of a message, a click there selects the message at its new position.
    const target = app().locator('.target[aria-label*="to n3"]').first();
    const box = await target.boundingBox();
    await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    assert.equal(await target.getAttribute('aria-pressed'), 'true');
  });

test('a drag of 2 px counts as a click', DESK, async ({ open, app, page }) => {
  await open({ hash: WRITING, query: RING });
  const from = await at(app, 'n2');
  await drag(page, from, { x: from.x + 2, y: from.y + 2 }, 2);
  await app().locator('#focus-n2[aria-pressed=true]').waitFor();
  assert.ok(near(await at(app, 'n2'), from, 0.5));
});

test('a client is dragged by touch, and a node as well', PHONE,
  async ({ open, app, page, context }) => {
    await open({ hash: WRITING, query: RING });
    const finger = await touch(context, page);
    for (const [name, dx, dy] of [['n4', -40, 30], ['c2', -30, 40]]) {
      const from = await at(app, name);
      const to = { x: from.x + dx, y: from.y + dy };
      await finger.down(from);
      // A finger that moves at once scrolls the page.
      await app().getByRole('menu').waitFor();
      for (let part = 1; part <= 5; part += 1) {
        await finger.move({ x: from.x + dx * part / 5, y: from.y + dy * part / 5 });
      }
      await finger.up();
      await waitForPosition(app, name, to, 4);
    }
    assert.equal(await page.evaluate(() => scrollY), 0);
  });

test('Alt and arrows move the node that has the focus', DESK, async ({ open, app, page }) => {
  await open({ hash: WRITING, query: RING });
  const from = await at(app, 'n3');
  await halo(app, 'n3').focus();
  await page.keyboard.press('Alt+ArrowRight');
  await page.keyboard.press('Alt+ArrowRight');
  await page.keyboard.press('Alt+ArrowUp');
  const step = 16 * await magnification(app);
  await waitForPosition(app, 'n3', { x: from.x + 2 * step, y: from.y - step }, 1.5);
  assert.equal(await app().locator('#focus-n3:focus').count(), 1);
  // Without Alt, the arrow keys move the focus.
  await page.keyboard.press('ArrowLeft');
  await app().locator('#focus-n4:focus').waitFor();
});

test('a node is moved by its menu and a click, and put back by its menu', DESK,
  async ({ open, app, page }) => {
    await open({ hash: WRITING, query: RING });
    const from = await at(app, 'n2');
    const to = { x: from.x - 60, y: from.y + 160 };
    await halo(app, 'n2').click({ button: 'right' });
    await app().getByRole('menuitem', { name: /^Move to/ }).click();
    await inHand(app, 'Click the new place of n2').waitFor();
    await page.mouse.click(to.x, to.y);
    await waitForPosition(app, 'n2', to);
    assert.equal(await app().locator('.in-hand').count(), 0);
    await halo(app, 'n2').click({ button: 'right' });
    await app().getByRole('menuitem', { name: 'Put it back' }).click();
    await waitForPosition(app, 'n2', from, 0.5);
  });

test('a node is moved by keys alone, and Escape leaves it where it was', DESK,
  async ({ open, app, page }) => {
    await open({ hash: WRITING, query: RING });
    const from = await at(app, 'n5');
    await halo(app, 'n5').focus();
    await page.keyboard.press('j');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Shift+ArrowRight');
    await page.keyboard.press('Escape');
    assert.ok(near(await at(app, 'n5'), from, 0.5));
    await page.keyboard.press('j');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Shift+ArrowRight');
    const step = await app().locator('#app').getAttribute('data-step');
    await page.keyboard.press('Enter');
    const nudge = 16 * await magnification(app);
    await waitForPosition(app, 'n5', { x: from.x + 4 * nudge, y: from.y + nudge }, 1.5);
    // The arrow keys moved the node, not the run.
    assert.equal(await app().locator('#app').getAttribute('data-step'), step);
  });

test('a long press opens the menu, and a tap places the node', PHONE,
  async ({ open, app, page, context }) => {
    await open({ hash: WRITING, query: RING });
    const finger = await touch(context, page);
    const from = await at(app, 'n3');
    await finger.down(from);
    await app().getByRole('menuitem', { name: /^Move to/ }).waitFor();
    await finger.up();
    await app().getByRole('menuitem', { name: /^Move to/ }).tap();
    await inHand(app, 'Click the new place of n3').waitFor();
    // The browser would move a tap just beside the card onto it.
    const to = { x: from.x - 30, y: from.y + 16 };
    await page.touchscreen.tap(to.x, to.y);
    await waitForPosition(app, 'n3', to, 4);
  });

test('nodes stay where they were put when the window changes, and not in another scenario', DESK,
  async ({ open, app, page }) => {
    await open({ hash: WRITING, query: RING });
    const box = await stage(app).boundingBox();
    const to = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    await drag(page, await at(app, 'n1'), to);
    await waitForPosition(app, 'n1', to);
    await page.setViewportSize({ width: 1100, height: 700 });
    await waitForFrames(page, 2);
    const now = await stage(app).boundingBox();
    await waitForPosition(app, 'n1', { x: now.x + now.width / 2, y: now.y + now.height / 2 }, 4);
    await waitForAddress(page);
    await page.evaluate(() => { location.hash = '#/g/raft-first-election'; });
    await page.waitForFunction(() => /first leader/.test(document.title));
    await eventually(async () => {
      assert.ok((await at(app, 'n1')).y < now.y + now.height * 0.35);
    });
  });

test('ring, row and tiers, by button and by address', DESK, async ({ open, app }) => {
  await open({ hash: WRITING, query: RING });
  const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const ring = await places(app, servers);
  assert.ok(ring[0].y < ring[1].y && ring[1].y < ring[2].y);
  await button(app, 'Lay out as a row').click();
  const row = await places(app, servers);
  assert.ok(row.every(({ y }) => Math.abs(y - row[0].y) < 1));
  assert.ok(row.every(({ x }, place) => place === 0 || x > row[place - 1].x + 60));
  // A link that would cross other nodes bends around them.
  const d = await app().locator('[data-select="link:n1-n5"] .way').first().getAttribute('d');
  const [start, bend] = d.match(/-?[\d.]+ -?[\d.]+/g).map((pair) => Number(pair.split(' ')[1]));
  assert.ok(bend < start - 60, d);
  await button(app, 'Lay out as tiers').click();
  const [c1, ...tiers] = await places(app, ['c1', ...servers]);
  assert.ok(tiers.every(({ y }) => y < c1.y - 40));
  assert.ok(tiers[3].y > tiers[0].y + 60);
  assert.equal(await button(app, 'Lay out as tiers').getAttribute('aria-pressed'), 'true');
  await open({ hash: WRITING, query: 'layout=row' });
  const again = await places(app, servers);
  assert.ok(again.every((place, at) => near(place, row[at], 1)));
});

test('servers as rows: logs are aligned, and a server is dragged to another row', DESK,
  async ({ open, app, page }) => {
    const [, source] = library().find(([id]) => id === 'raft-minority-leader');
    const withRows = `${source.replace(/^stage .*\n/m, '')}stage rows\n`;
    await open({ hash: `#/text/${encodeURIComponent(withRows)}&t=900ms` });
    const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
    const rows = await places(app, servers);
    assert.ok(rows.every(({ x, y }, row) => near({ x, y }, { x: rows[0].x, y })
      && (row === 0 || y > rows[row - 1].y + 30)));
    const cells = await app().locator('.stage .log').evaluateAll((logs) => logs.map((log) =>
      [...log.querySelectorAll('.cell')].map((cell) => [Math.round(cell.getBoundingClientRect().x),
        cell.classList.contains('settled')])));
    // The third entry of n1 and n2 is not committed; the other servers have committed another one.
    assert.deepEqual(cells.map((log) => log.map(([, settled]) => settled)),
      [[true, true, false], [true, true, false], [true, true, true], [true, true, true], [true, true, true]]);
    for (const log of cells) assert.deepEqual(log.map(([x]) => x), cells[0].map(([x]) => x));
    // A note may have several lines, each in its own text element.
    const notes = await app().locator('#stage .quorum text, #stage text.quorum').allTextContents();
    assert.match(notes.join(' '), /2 of 5 servers, majority is 3/);
    await drag(page, rows[0], rows[3]);
    await waitForPosition(app, 'n1', rows[3]);
    assert.ok(near(await at(app, 'n2'), rows[0]));
    await button(app, 'Lay out as a ring').click();
    await app().locator('.stage .log').first().waitFor({ state: 'detached' });
    await open({ hash: '#/g/raft-figure-8&t=0.16s', query: RING });
    await button(app, 'Show the pictures of the scenario').click();
    await app().locator('.stage .log').first().waitFor();
  });

test('a scenario chooses its pictures, and they lead to nodes and events', DESK,
  async ({ open, app, page }) => {
    await open({ hash: '#/g/mvcc-write-skew&t=600ms' });
    await app().locator('#stage .picture').getByText('no order of the two explains this').waitFor();
    await page.evaluate(() => globalThis.interleave.open(
      'interleave 1\nraft nodes=3\nseed 1\nstage graph\nuntil 1s\n'));
    await app().locator('#node-n3').waitFor();
    assert.equal(await app().locator('.stage .log').count(), 0);
  });

test('tiers follow the initial roles, and nodes stay in place during the run', DESK,
  async ({ open, app, page }) => {
    await open({ hash: '#/g/ping-first&t=100ms', query: 'layout=tiers' });
    const [asker, ...others] = await places(app, ['n1', 'n2', 'n3', 'n4']);
    assert.ok(others.every(({ y }) => Math.abs(y - others[0].y) < 1 && y > asker.y + 60));
    await open({ hash: '#/g/raft-first-election', query: 'layout=tiers' });
    // A caption may need another line, so positions are fractions of the stage.
    const parts = async () => {
      const box = await stage(app).boundingBox();
      const found = await places(app, ['n1', 'n3', 'n5']);
      return found.map(({ x, y }) => ({ x: (x - box.x) / box.width, y: (y - box.y) / box.height }));
    };
    const before = await parts();
    for (let press = 0; press < 4; press += 1) await page.keyboard.press('Shift+ArrowRight');
    await app().locator('.node.tone-leading').first().waitFor();
    const after = await parts();
    assert.ok(after.every((place, at) => near(place, before[at], 0.02)));
  });

journey('keys, buttons and the wheel zoom the stage', DESK,
  async ({ open, app, page }) => {
    await open({ hash: WRITING, query: RING });
    const [a, b] = await places(app, ['n4', 'n3']);
    const wide = b.x - a.x;
    const spread = async () => {
      const [left, right] = await places(app, ['n4', 'n3']);
      return (right.x - left.x) / wide;
    };
    await page.keyboard.press('+');
    await page.keyboard.press('+');
    assert.ok(Math.abs(await spread() - 1.5625) < 0.02);
    await page.keyboard.press('-');
    assert.ok(Math.abs(await spread() - 1.25) < 0.02);
    await page.keyboard.press('0');
    assert.ok(Math.abs(await spread() - 1) < 0.01);
    await button(app, 'Zoom in').click();
    assert.ok(Math.abs(await spread() - 1.25) < 0.02);
    await button(app, 'Whole stage').click();
    // The wheel zooms around the pointer.
    await page.mouse.move(b.x, b.y);
    await page.mouse.wheel(0, -240);
    await page.waitForFunction(([x]) => {
      const box = document.querySelector('#focus-n4').getBoundingClientRect();
      return box.x < x - 60;
    }, [a.x]);
    await waitForPosition(app, 'n3', b, 2);
    // A click finds a message at its displayed position.
    const target = app().locator('.target[aria-label*="to n3"]').first();
    const box = await target.boundingBox();
    await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    assert.equal(await target.getAttribute('aria-pressed'), 'true');
    // Dragging the background selects nothing.
    const empty = { x: b.x + 60, y: b.y + 50 };
    await drag(page, empty, { x: empty.x - 80, y: empty.y - 40 });
    await waitForPosition(app, 'n3', { x: b.x - 80, y: b.y - 40 }, 2);
    assert.equal(await target.getAttribute('aria-pressed'), 'true');
  });

test('a pinch zooms the stage', PHONE,
  async ({ open, app, page, context }) => {
    await open({ hash: WRITING, query: RING });
    const finger = await touch(context, page);
    const box = await stage(app).boundingBox();
    const [a, b] = await places(app, ['n5', 'n2']);
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2 + 20];
    await finger.down({ x: x - 30, y }, { x: x + 30, y });
    for (let step = 1; step <= 5; step += 1) {
      await finger.move({ x: x - 30 - step * 6, y }, { x: x + 30 + step * 6, y });
    }
    await finger.up();
    await page.waitForFunction((wide) => {
      const left = document.querySelector('#focus-n5').getBoundingClientRect();
      const right = document.querySelector('#focus-n2').getBoundingClientRect();
      return right.x - left.x > wide * 1.8;
    }, b.x - a.x);
    assert.equal(await app().locator('[aria-pressed=true].halo').count(), 0);
  });

test('in a frame the wheel zooms with Ctrl alone',
  { ...DESK, sandbox: 'allow-scripts' }, async ({ open, app, page }) => {
    const frame = await open({ hash: WRITING, query: `embed=1&${RING}` });
    const scale = () => frame.locator('#stage > svg > g').getAttribute('transform');
    const before = await scale();
    const from = await at(app, 'n3');
    await page.mouse.move(from.x, from.y + 60);
    await page.mouse.wheel(0, -240);
    await page.keyboard.down('Control');
    await page.mouse.wheel(0, -60);
    await page.keyboard.up('Control');
    await frame.waitForFunction((was) => document.querySelector('#stage > svg > g')
      .getAttribute('transform') !== was, before);
    // Only the second one counted: 0.99 to the power of -60.
    assert.match(await scale(), /scale\(1\.8/);
    await halo(app, 'n3').focus();
    await page.mouse.wheel(0, 120);
    await page.keyboard.press('.');
    await frame.waitForSelector('#app:not([data-step="0"])', { state: 'attached' });
    assert.match(await scale(), /scale\(1\.8/);
  });

/** Draws a line between the two upper and the three lower nodes of the ring. */
async function stroke(app, page, release = true) {
  const box = await stage(app).boundingBox();
  const [n5, n4, n2] = await places(app, ['n5', 'n4', 'n2']);
  const y = (n5.y + n4.y) / 2;
  await page.mouse.move(box.x + 20, y);
  await page.mouse.down();
  await page.mouse.move((n5.x + n2.x) / 2, y + 6, { steps: 5 });
  await page.mouse.move(box.x + box.width - 20, y - 4, { steps: 5 });
  if (release) await page.mouse.up();
}

test('a partition is drawn with the pointer and becomes a line of the script', DESK,
  async ({ open, app, page }) => {
    await open({ hash: '#/g/raft-first-election&t=500ms', query: RING });
    await button(app, 'Draw a partition').click();
    await stroke(app, page, false);
    // While the user draws, the sides are tinted and named.
    await inHand(app, 'n1 n2 n5 c1 | n3 n4').waitFor();
    assert.equal(await app().locator('.rifts .side').count(), 2);
    await page.mouse.up();
    await app().locator('.stage .link[aria-label$=", cut"]').first().waitFor();
    assert.match(await text(page), /partition n1 n2 n5 c1 \| n3 n4/);
    assert.equal(await app().locator('.stroke').count(), 0);
    assert.deepEqual(await app().locator('.side-name').allTextContents(), ['3 of 5 servers', '2 of 5 servers']);
    // The text alternative shows the same sides.
    await inspect(app);
    await app().getByText('side 2: n3 n4').waitFor();
    const strays = () => app().locator('.rifts').evaluate((rifts) => {
      const sides = [...rifts.querySelectorAll('.side')];
      return [['n1', 'n2', 'n5', 'c1'], ['n3', 'n4']].flatMap((names, side) => names.filter((name) => {
        const [x, y] = document.getElementById(`node-${name}`).getAttribute('transform')
          .match(/-?[\d.]+/g).map(Number);
        return sides.findIndex((ground) => ground.isPointInFill(new DOMPoint(x, y))) !== side;
      }));
    });
    assert.deepEqual(await strays(), []);
    // The crack follows a node that is moved.
    const crack = await app().locator('.rift').getAttribute('d');
    const from = await at(app, 'n4');
    await drag(page, from, { x: from.x - 40, y: from.y - 40 });
    assert.notEqual(await app().locator('.rift').getAttribute('d'), crack);
    assert.deepEqual(await strays(), []);
    for (const layout of ['Lay out as a row', 'Lay out as tiers', 'Lay out as a ring']) {
      await button(app, layout).click();
      assert.equal(await app().locator('.rifts .side').count(), 2);
      assert.deepEqual(await strays(), [], layout);
    }
  });

test('Escape cancels drawing a partition, and a line that separates no nodes does not', DESK,
  async ({ open, app, page }) => {
    await open({ hash: '#/g/raft-first-election&t=500ms', query: RING });
    const before = await text(page);
    await stage(app).focus();
    await page.keyboard.press('r');
    await stroke(app, page, false);
    await page.keyboard.press('Escape');
    await page.mouse.up();
    assert.equal(await app().locator('.in-hand').count(), 0);
    await page.keyboard.press('r');
    const box = await stage(app).boundingBox();
    await drag(page, { x: box.x + 4, y: box.y + 90 }, { x: box.x + 4, y: box.y + 300 });
    await inHand(app, 'Draw a line across').waitFor();
    await button(app, 'Choose the sides…').click();
    await button(app, 'Partition').waitFor();
    assert.equal(await app().locator('.in-hand').count(), 0);
    assert.equal(await text(page), before);
  });

test('a circle drawn by touch isolates a node', PHONE, async ({ open, app, page, context }) => {
  await open({ hash: '#/g/raft-first-election&t=500ms', query: RING });
  await app().locator('.opener').tap();
  await button(app, 'Draw a partition').tap();
  const finger = await touch(context, page);
  const { x, y } = await at(app, 'n2');
  const spot = (turn) => ({ x: x + 45 * Math.cos(turn), y: y + 45 * Math.sin(turn) });
  await finger.down(spot(0));
  for (let step = 1; step <= 20; step += 1) await finger.move(spot(step / 20 * 2 * Math.PI));
  await finger.up();
  await app().locator('.stage .link[aria-label$=", cut"]').first().waitFor();
  assert.match(await text(page), /partition n1 n3 n4 n5 c1 \| n2/);
});

/** The quorums according to the nodes that wait for them, next to their outlines. */
const quorumText = (app) => app().locator('#stage').evaluate((shown) => {
  const said = [...shown.querySelectorAll('.halo')].map((halo) =>
    halo.getAttribute('aria-label').match(/(votes|entry \d+): \d of \d/)?.[0]).filter(Boolean);
  if (said.length !== shown.querySelectorAll('.quorum').length) return `not drawn: ${said}`;
  return said[0] ?? '';
});

journey('the nodes that voted have rings, and the candidate counts them', DESK, async ({ open, app, page }) => {
  await open({ hash: '#/g/raft-first-election', query: RING });
  assert.equal(await app().locator('.quorum').count(), 0);
  const told = [];
  for (let step = 0; step < 60 && told.at(-1) !== 'votes: 3 of 5'; step += 1) {
    await page.keyboard.press('.');
    const now = await quorumText(app);
    if (now && now !== told.at(-1)) told.push(now);
    if (now === 'votes: 2 of 5') {
      assert.equal(await app().locator('.quorum.reached').count(), 0);
      assert.deepEqual(await app().locator('#stage .count').allTextContents(), ['2 votes, needs 3']);
      await inspect(app);
      await app().locator('.twin').getByText('n1: votes: 2 of 5 servers, majority is 3').waitFor();
    }
  }
  assert.deepEqual(told, ['votes: 1 of 5', 'votes: 2 of 5', 'votes: 3 of 5']);
  assert.equal(await app().locator('.quorum.reached [stroke-dasharray]').count(), 0);
  assert.match(await halo(app, 'n1').getAttribute('aria-label'), /votes: 3 of 5/);
  const members = await app().locator('.quorum.reached rect').evaluateAll((rings) =>
    rings.map((ring) => ring.dataset.member).sort());
  assert.deepEqual(members, ['n1', 'n4', 'n5']);
});

test('the quorum of a new entry shows until all servers have the entry', DESK,
  async ({ open, app, page }) => {
    await open({ hash: '#/g/raft-first-election&t=1s', query: RING });
    assert.equal(await app().locator('.quorum').count(), 0);
    await more(app);
    await button(app, 'Write').click();
    const seen = new Set();
    for (let step = 0; step < 80 && !(seen.size && seen.has('')); step += 1) {
      await page.keyboard.press('.');
      const now = await quorumText(app);
      if (now || seen.size) seen.add(now);
    }
    assert.ok(seen.has('entry 2: 1 of 5') && seen.has('entry 2: 3 of 5'), [...seen].join());
    assert.ok(seen.has(''));
  });

test('nodes that violate a property are marked, and a sentence says what happened', DESK, async ({ open, app }) => {
  await open({ hash: '#/g/raft-flaw-vote-not-persisted&t=500ms', query: RING });
  assert.equal(await app().locator('.node.violating').count(), 2);
  assert.deepEqual(await app().locator('#stage .flag').allTextContents(), ['n1 and n2 both lead term 1']);
  assert.match(await halo(app, 'n2').getAttribute('aria-label'), /breaks: Election safety/);
});

test('a changed node glows briefly; with reduced motion the mark stays', DESK,
  async ({ open, app, page, fresh }) => {
    await open({ hash: WRITING, query: RING });
    await page.keyboard.press('.');
    const mark = (within) => within().locator('.node .glow').evaluate((glow) => {
      const style = getComputedStyle(glow);
      return { name: style.animationName, ms: parseFloat(style.animationDuration) * 1_000,
        opacity: Number(style.opacity) };
    });
    const moving = await mark(app);
    assert.equal(moving.name, 'glow');
    assert.ok(moving.ms >= 150 && moving.ms <= 250);
    const calm = await fresh({ reducedMotion: 'reduce' });
    await calm.open({ hash: WRITING, query: RING });
    await calm.page.keyboard.press('.');
    const still = await mark(calm.app);
    assert.equal(still.name, 'none');
    assert.ok(still.opacity > 0.5);
  });

test('a changed value is highlighted, and the others are not', DESK, async ({ open, app, page }) => {
  await open({ hash: '#/g/ping-first&t=0s' });
  assert.equal(await app().locator('.fresh').count(), 0);
  const fresh = app().locator('#node-n1 .fresh text');
  for (let step = 0; step < 10 && await fresh.count() === 0; step += 1) await page.keyboard.press('.');
  assert.equal(await fresh.evaluate((line) => getComputedStyle(line).animationName), 'fresh-text');
  assert.ok(await app().locator('.fresh').count() < await app().locator('.node').count());
});

test('a message says what it carries, and all of its pill can be pressed', DESK, async ({ open, app, page }) => {
  await open({ hash: '#/g/raft-first-election&t=185ms' });
  const target = app().locator('.target[aria-label*="“vote for me? term 1”"]').first();
  const box = await target.boundingBox();
  assert.ok(box.width > 100, `${box.width} px`);
  await page.mouse.click(box.x + 8, box.y + box.height / 2);
  assert.equal(await target.getAttribute('aria-pressed'), 'true');
});

test('a fault is named on a stage without a graph', DESK, async ({ open, app, page }) => {
  await open({ query: 'autoplay=0' });
  await page.evaluate(() => globalThis.interleave.open(
    'interleave 1\nmvcc clients=2\nstage "transcript"\ngiven c1 name Alice\nat 0s isolate c1\n'));
  await app().locator('#stage .picture').waitFor({ state: 'attached' });
  await stage(app).focus();
  await page.keyboard.press('.');
  await app().locator('.fault-line [data-select="node:c1"] text', { hasText: 'Alice is cut off' }).waitFor();
});

test('text grows with the stage', DESK, async ({ open, app, page }) => {
  await open({ hash: WRITING, query: RING });
  const before = await magnification(app);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await eventually(async () => assert.ok(await magnification(app) > Math.max(1.4, before * 1.2)));
});

const MANY = 'interleave 1\ntitle "Many"\nping nodes=16 interval=20ms\nseed 1\nuntil 1s\n';

test('the names of sixteen servers do not overlap in any layout', DESK,
  async ({ open, app, page }) => {
    await open({ query: 'autoplay=0' });
    await page.evaluate((made) => globalThis.interleave.open(made), MANY);
    await app().locator('#node-n16').waitFor();
    for (const layout of ['Lay out as a ring', 'Lay out as a row', 'Lay out as tiers']) {
      await button(app, layout).click();
      // The nodes glide to their new places.
      await page.waitForFunction(() => document.querySelector('#stage').getAnimations({ subtree: true }).length === 0);
      const boxes = await app().locator('.node .name').evaluateAll((all) =>
        all.map((one) => one.getBoundingClientRect().toJSON()));
      assert.equal(boxes.length, 16);
      const { x, y, width, height } = await stage(app).boundingBox();
      assert.ok(boxes.every((box) => box.left >= x && box.right <= x + width && box.top >= y
        && box.bottom <= y + height), layout);
      assert.deepEqual(overlaps(boxes), [], layout);
    }
  });

function overlaps(boxes) {
  const found = [];
  boxes.forEach((a, i) => boxes.slice(i + 1).forEach((b, j) => {
    if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) {
      found.push([i, i + 1 + j]);
    }
  }));
  return found;
}

test('cards do not overlap on a phone in landscape',
  { viewport: { width: 667, height: 375 }, hasTouch: true }, async ({ open, app }) => {
    await open({ hash: WRITING, query: RING });
    const boxes = await app().locator('.stage .node .shape')
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
    assert.deepEqual(overlaps(boxes), []);
  });

test('the partition tool passes axe, and the idle stage requests no frames', DESK,
  async ({ open, app, page, axe }) => {
    await open({ hash: '#/g/raft-minority-leader&t=830ms', query: RING });
    await page.keyboard.press('r');
    await app().locator('.in-hand').waitFor();
    assert.deepEqual(await axe(), []);
    await eventually(async () => {
      const still = await page.evaluate(async () => {
        const frame = () => new Promise((done) => { requestAnimationFrame(done); });
        for (let count = 0; count < 6; count += 1) await frame();
        const before = globalThis.interleave.frames();
        for (let count = 0; count < 20; count += 1) await frame();
        return globalThis.interleave.frames() - before;
      });
      assert.equal(still, 0);
    });
  });

test('the tools are large enough to be touched', PHONE, async ({ open, app }) => {
  await open({ hash: WRITING, query: RING });
  await app().locator('.opener').tap();
  const sizes = await app().locator('.stage-tools button').evaluateAll((all) =>
    all.map((one) => one.getBoundingClientRect()).map(({ width, height }) => [width, height]));
  assert.ok(sizes.length === 9 && sizes.flat().every((size) => size >= 24), JSON.stringify(sizes));
});

test('the help lists each key of the stage once', DESK, async ({ open, app, page }) => {
  await open({ hash: WRITING, query: RING });
  await page.keyboard.press('?');
  await app().locator('table.keys tr').first().waitFor();
  const keys = await app().locator('table.keys kbd').allTextContents();
  assert.ok(keys.includes('R') && keys.includes('J') && keys.includes('Alt + arrows'));
  assert.equal(keys.filter((key) => key === 'R').length, 1);
  assert.equal(keys.filter((key) => key === 'J').length, 1);
});
