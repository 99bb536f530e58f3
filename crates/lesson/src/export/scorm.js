// Connects the page to a learning platform, by the run-time interface of SCORM 1.2.
// `src/ui/lesson/platform.rs` uses what it leaves in `window.interleavePlatform`.

/**
 * @typedef {object} Platform
 * @property {(nothing: '') => string} LMSInitialize
 * @property {(name: string) => string} LMSGetValue
 * @property {(name: string, value: string) => string} LMSSetValue
 * @property {(nothing: '') => string} LMSCommit
 * @property {(nothing: '') => string} LMSFinish
 */

/** @typedef {{ id: string, kind: string, response: string, patterns: string[], right: boolean }} Interaction */

/**
 * @typedef {object} AttemptReport
 * @property {string} state The `suspend_data`.
 * @property {number | null} score
 * @property {boolean} isComplete
 * @property {Interaction[]} interactions The tasks that have got their result since the last report.
 * @property {boolean} isUrgent False if the platform may keep it until the next report.
 */

(() => {
  /**
   * Returns the platform's interface in a window or in the frames around it.
   * @param {Window | null | undefined} frame
   * @returns {Platform | undefined}
   */
  function find(frame) {
    if (!frame) return undefined;
    try {
      const api = Reflect.get(frame, 'API');
      if (api?.LMSInitialize) return api;
    } catch {
      // This frame belongs to another origin. The next one may not.
    }
    return frame.parent === frame ? undefined : find(frame.parent);
  }

  /** @param {number[]} parts Hours, minutes and seconds. */
  const clock = (parts) => parts.map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');

  /** @param {unknown} answer Some platforms answer with a boolean. */
  const isTrue = (answer) => String(answer) === 'true';

  // With a route in its address, the page shows something else than the package's lessons.
  if (location.hash.startsWith('#/')) return;
  const api = find(window) ?? find(opener) ?? find(top?.opener);
  if (!api) {
    Object.assign(window, { interleavePlatform: null });
    return;
  }

  let isOpen = isTrue(api.LMSInitialize(''));
  /** @param {string} name */
  const get = (name) => (isOpen ? String(api.LMSGetValue(`cmi.${name}`) ?? '') : '');
  /** @type {(name: string, value: string) => boolean} */
  const put = (name, value) => isTrue(api.LMSSetValue(`cmi.${name}`, value));

  // The attempt may have begun with another version of the package. Its result is never lowered.
  let status = get('core.lesson_status');
  const earlier = Number(get('core.score.raw')) || 0;

  /** The values that the platform's server is known to have. */
  const committed = new Map(['suspend_data', 'core.lesson_status', 'core.score.raw'].map((name) => [name, get(name)]));
  /** @type {Map<string, string>} The values that were set since the last successful commit. */
  const uncommitted = new Map();
  let hasFailed = false;

  /** @type {(name: string, value: string | number) => boolean} */
  const set = (name, value) => {
    const isTaken = put(name, String(value));
    if (isTaken) uncommitted.set(name, String(value));
    return isTaken;
  };

  /**
   * Returns a valid value of an element that differs from the new one, and claims no more than it.
   * @param {string} name
   * @param {string} value
   */
  const placeholder = (name, value) => {
    /** @type {Record<string, string>} By the last part of the name. */
    const byKind = {
      suspend_data: committed.get(name) ?? '',
      lesson_status: value === 'incomplete' ? 'browsed' : 'incomplete',
      raw: committed.get(name) || '0.0',
      min: '0.0',
      max: '100.0',
      weighting: '1.0',
      exit: '',
      type: 'numeric',
      result: 'neutral',
      time: '00:00:00',
    };
    return byKind[name.split('.').pop() ?? ''] ?? '0';
  };

  // Moodle sends only the values that differ from its last commit, even if that commit has failed. So
  // after a failure, the values first get a commit with placeholders, and then count as changed again.
  const commit = () => {
    if (hasFailed) {
      const lost = [...uncommitted].filter(([name, value]) => committed.get(name) !== value);
      for (const [name, value] of lost) put(name, placeholder(name, value));
      api.LMSCommit('');
      for (const [name, value] of lost) put(name, value);
    }
    hasFailed = !isTrue(api.LMSCommit(''));
    if (hasFailed) return false;
    for (const [name, value] of uncommitted) committed.set(name, value);
    uncommitted.clear();
    return true;
  };

  // Interactions are optional. A platform without them has no count.
  const hasInteractions = /^\d+$/.test(get('interactions._count'));

  /** @param {Interaction} interaction */
  const record = ({ id, kind, response, patterns, right }) => {
    const [entry, now] = [`interactions.${get('interactions._count')}`, new Date()];
    set(`${entry}.id`, id);
    set(`${entry}.type`, kind);
    set(`${entry}.time`, clock([now.getHours(), now.getMinutes(), now.getSeconds()]));
    set(`${entry}.weighting`, 1);
    patterns.forEach((pattern, index) => set(`${entry}.correct_responses.${index}.pattern`, pattern));
    if (response) set(`${entry}.student_response`, response);
    set(`${entry}.result`, right ? 'correct' : 'wrong');
  };

  /**
   * Returns true if the platform has taken the report.
   * @param {AttemptReport} report
   */
  const save = ({ state, score, isComplete, interactions, isUrgent }) => {
    // Also when it is complete: otherwise a platform may forget the answers, and keep the score.
    const answers = [set('suspend_data', state), set('core.exit', 'suspend')];
    if (score !== null) {
      // These two are optional.
      set('core.score.min', 0);
      set('core.score.max', 100);
      answers.push(set('core.score.raw', Math.max(earlier, score)));
    }
    if (!['completed', 'passed', 'failed'].includes(status)) {
      const next = isComplete ? 'completed' : 'incomplete';
      if (set('core.lesson_status', next)) status = next;
      answers.push(status === next);
    }
    if (hasInteractions) interactions.forEach(record);
    // At once, because browsers may block the platform's requests while a page closes.
    if (isUrgent) answers.push(commit());
    return answers.every(Boolean);
  };

  const finish = () => {
    if (!isOpen) return;
    isOpen = false;
    if (hasFailed) commit();
    const seconds = Math.round(performance.now() / 1000);
    set('core.session_time', clock([seconds / 3600, (seconds / 60) % 60, seconds % 60]));
    api.LMSFinish('');
  };
  addEventListener('pagehide', finish);

  const [state, learner] = [get('suspend_data'), get('core.student_id')];
  const interleavePlatform = {
    state,
    learner,
    // Earlier packages kept the answers in the browser, under this name. A new attempt has none.
    formerLearner: state || get('core.entry') === 'ab-initio' ? '' : learner,
    isElsewhere: false,
    /** @param {string} json */
    save: (json) => isOpen && save(JSON.parse(json)),
  };

  // Each save replaces the whole attempt, so only the window that was opened last may save.
  const windows = new BroadcastChannel(`interleave-attempt ${location.pathname} ${learner}`);
  windows.onmessage = () => {
    isOpen = false;
    interleavePlatform.isElsewhere = true;
  };
  if (isOpen) windows.postMessage('opened');

  Object.assign(window, { interleavePlatform });
})();
