// The script of a SCORM package, against a platform that commits as Moodle does: it sends only the values
// that differ from those of its last commit, and counts a failed commit as sent. No browser is needed.

import { runInNewContext } from 'node:vm';
import { read } from './code.mjs';
import { assert, journey } from './support.mjs';

/** No other window is open. */
class BroadcastChannel {
  postMessage() {}
}

function launch() {
  const platform = { isOnline: true, server: {} };
  const [page, sent] = [{ 'cmi.interactions._count': '0' }, {}];
  const commit = () => {
    const changed = Object.entries(page).filter(([name, value]) => sent[name] !== value);
    Object.assign(sent, page);
    if (platform.isOnline) Object.assign(platform.server, Object.fromEntries(changed));
    return String(platform.isOnline);
  };
  const set = (name, value) => {
    page[name] = value;
    page['cmi.interactions._count'] = String(Object.keys(page).filter((it) => it.endsWith('.id')).length);
    return 'true';
  };
  const window = { API: { LMSInitialize: () => 'true', LMSCommit: commit, LMSFinish: commit, LMSGetValue: (name) => page[name] ?? '', LMSSetValue: set } };
  const addEventListener = (_, listener) => { platform.leave = listener; };
  runInNewContext(read('crates/lesson/src/export/scorm.js'), { window, location: { hash: '' }, performance, addEventListener, BroadcastChannel });

  platform.save = (score, id) => {
    const interactions = id ? [{ id, kind: 'choice', response: 'a', patterns: ['a'], right: true }] : [];
    return window.interleavePlatform.save(JSON.stringify({ state: `at ${score}`, score, isComplete: score === 100, interactions, isUrgent: true }));
  };
  return platform;
}

/** What the server has of an attempt, without times. */
const kept = ({ server }) => Object.fromEntries(Object.entries(server).filter(([name]) => !/time$|_count$/.test(name)));

journey('whichever commits fail, the server gets all values with the next one or on leaving', () => {
  const SAVES = [[0, 'first'], [50, 'second'], [100, 'third'], [100]];
  const perfect = launch();
  for (const save of SAVES) perfect.save(...save);
  assert.deepEqual([perfect.server['cmi.core.score.raw'], perfect.server['cmi.core.lesson_status']], ['100', 'completed']);

  for (let failures = 0; failures < 2 ** SAVES.length; failures += 1) {
    const platform = launch();
    for (const [nth, save] of SAVES.entries()) {
      platform.isOnline = (failures & (1 << nth)) === 0;
      assert.equal(platform.save(...save), platform.isOnline);
    }
    if (!platform.isOnline) {
      platform.isOnline = true;
      platform.leave();
    }
    assert.deepEqual(kept(platform), kept(perfect), `failures: ${failures.toString(2)}`);
  }
});
