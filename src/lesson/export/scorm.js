// Reports the progress in a lesson to a learning platform, by the run-time interface of SCORM 1.2.
// Without a platform it does nothing.

/**
 * @typedef {object} Platform
 * @property {(nothing: '') => string} LMSInitialize
 * @property {(name: string) => string} LMSGetValue
 * @property {(name: string, value: string) => string} LMSSetValue
 * @property {(nothing: '') => string} LMSCommit
 * @property {(nothing: '') => string} LMSFinish
 */

/** @typedef {{ answered: number, tasks: number, score: number, finished: boolean }} LessonProgress */

(() => {
  /** SCORM 1.2 has scores from 0 to 100. */
  const SCORE_MAX = 100;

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

  /**
   * Returns a span of time as `HH:MM:SS`.
   * @param {number} milliseconds
   */
  function timespan(milliseconds) {
    const seconds = Math.round(milliseconds / 1000);
    const parts = [seconds / 3600, (seconds / 60) % 60, seconds % 60];
    return parts.map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');
  }

  const api = find(window) ?? find(opener) ?? find(top?.opener);
  if (!api || String(api.LMSInitialize('')) !== 'true') return;

  // Students who share a browser must not share their answers.
  document.documentElement.dataset.learner = api.LMSGetValue('cmi.core.student_id');

  // An earlier visit may have been made in another browser. Its result is never lowered.
  let isComplete = ['completed', 'passed', 'failed'].includes(api.LMSGetValue('cmi.core.lesson_status'));
  let best = Number(api.LMSGetValue('cmi.core.score.raw')) || 0;
  if (!isComplete) {
    api.LMSSetValue('cmi.core.lesson_status', 'incomplete');
    api.LMSSetValue('cmi.core.exit', 'suspend');
    api.LMSCommit('');
  }

  /** @param {Event} event */
  const report = (event) => {
    const { answered, tasks, score, finished } = /** @type {CustomEvent<LessonProgress>} */ (event).detail;
    if (tasks > 0) {
      best = Math.max(best, Math.round((SCORE_MAX * score) / tasks));
      api.LMSSetValue('cmi.core.score.min', '0');
      api.LMSSetValue('cmi.core.score.max', String(SCORE_MAX));
      api.LMSSetValue('cmi.core.score.raw', String(best));
    }
    if (!isComplete && (tasks > 0 ? answered === tasks : finished)) {
      isComplete = true;
      api.LMSSetValue('cmi.core.lesson_status', 'completed');
      api.LMSSetValue('cmi.core.exit', '');
    }
    // At once, because browsers may block the platform's requests while a page closes.
    api.LMSCommit('');
  };

  const finish = () => {
    removeEventListener('interleave-progress', report);
    api.LMSSetValue('cmi.core.session_time', timespan(performance.now()));
    api.LMSFinish('');
  };

  addEventListener('interleave-progress', report);
  addEventListener('pagehide', finish, { once: true });
})();
