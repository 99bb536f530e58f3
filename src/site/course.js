// The page of the course: shows the reader's progress.
{
  /** @param {string} key */
  const stored = (key) => {
    try {
      return localStorage.getItem(`interleave.${key}`);
    } catch {
      // The browser stores nothing.
      return null;
    }
  };

  /**
   * Marks a lesson by its stored value: the index of a step, or `done`.
   * @param {HTMLElement} row
   */
  const showLesson = (row) => {
    const value = stored(`lesson.${row.dataset.lesson}`);
    const steps = Number(row.dataset.steps);
    const step = Math.min(Number.parseInt(value ?? '', 10) + 1, steps);
    const state = value === 'done' ? 'done' : step > 1 ? 'started' : 'new';
    row.dataset.state = state;
    row.style.setProperty('--part', String(state === 'started' ? step / steps : 0));

    const status = row.querySelector('em') ?? document.createElement('em');
    status.textContent = { done: ' · done', started: ` · step ${step} of ${steps}`, new: '' }[state];
    row.querySelector('small')?.append(status);
  };

  /** @param {Element} chapter */
  const showChapter = (chapter) => {
    const done = chapter.querySelectorAll('[data-state=done]').length;
    const all = chapter.querySelectorAll('[data-lesson]').length;
    chapter.querySelector('progress')?.setAttribute('value', String(done));
    chapter.querySelector('progress + span')?.replaceChildren(`${done} of ${all} done`);
  };

  /**
   * Leads to the first unfinished lesson, counted from the one that the reader opened last.
   * @param {HTMLElement[]} rows
   */
  const showContinue = (rows) => {
    const opened = stored('course.last');
    const last = rows.find((row) => row.dataset.lesson === opened)
      ?? rows.findLast((row) => row.dataset.state !== 'new');
    if (!last) return;
    const open = [...rows.slice(rows.indexOf(last)), ...rows].find((row) => row.dataset.state !== 'done');
    const [number, question] = ['b', 'span'].map((part) => (open ?? rows[0]).querySelector(part)?.textContent ?? '');
    const label = open ? `Continue with lesson ${number}` : 'All done. Start again';

    document.querySelector('#continue')?.setAttribute('href', `../lessons/${(open ?? rows[0]).dataset.lesson}/`);
    document.querySelector('#continue strong')?.replaceChildren(label);
    document.querySelector('#continue span')?.replaceChildren(question);
  };

  const showProgress = () => {
    const rows = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('[data-lesson]')]);
    rows.forEach(showLesson);
    document.querySelectorAll('.chapter').forEach(showChapter);
    showContinue(rows);
  };
  showProgress();
  // The reader comes back from a lesson, or has one open in another tab.
  addEventListener('pageshow', showProgress);
  addEventListener('storage', showProgress);
}
