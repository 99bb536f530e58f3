//! An attempt at a SCORM package as `cmi.suspend_data`, which holds 4,096 characters.
//!
//! The text is `1.` and the base64 of a zlib stream of numbers (LEB128) and texts. Whatever the
//! package has itself is named by a key of two bytes, and not by its place. So an attempt survives
//! a new package with corrected, added or reordered lessons.
//!
//! ```text
//! attempt = has-details [name] lesson*        only the lessons that are begun
//! lesson  = fingerprint-key title-key 2×step+finished count task*
//! task    = mark [title attempts hints count word* [until count action*]]
//! ```
//!
//! The marks alone decide the score, and [`check`] says whether they always fit. The parts in
//! brackets are left out as far as necessary: see [`Detail`].

use std::collections::BTreeMap;
use std::rc::Rc;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::{CompressionLevel, compress_to_vec_zlib};
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use xxhash_rust::xxh64::xxh64;

use super::attempt::Attempt;
use super::results::{Record, Results};
use super::version::Version;
use super::{Answers, FullLesson, Lesson, Prediction, Task};

/// The limit of SCORM 1.2, in characters.
pub const LENGTH_MAX: usize = 4_096;

const VERSION: &str = "1.";
/// The bytes that fit even if they cannot be compressed.
#[doc(hidden)]
pub const ROOM: usize = 3_000;
/// What a text may unpack to.
const UNPACKED_MAX: usize = 1 << 20;

/// The bits of an exercise's mark. That of a prediction is `ANSWERED + 2 × answer + right`.
const SHOWN: usize = 1;
const SOLVED: usize = 2;
const ANSWERED: usize = 4;

/// A student's attempt at the lessons of a package.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct State {
    /// The name that the student has entered for result links.
    pub name: String,
    /// The lessons, in order.
    pub lessons: Vec<LessonState>,
}

/// How far the student is in one lesson.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct LessonState {
    /// The lesson.
    pub lesson: Rc<FullLesson>,
    /// The step at which the student has left it, from 0.
    pub step: usize,
    /// The results, without a name.
    pub results: Results,
    /// True if they come from another version of the lesson.
    is_carried: bool,
}

/// How much of an attempt a text holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Detail {
    /// Everything.
    All,
    /// All but the moves of the longest solutions.
    SomeMoves,
    /// The steps, the answers and what is right. A lesson whose tasks change begins anew.
    Marks,
}

/// Returns an error if an attempt at these lessons may not fit, even as [`Detail::Marks`].
pub fn check<'a>(lessons: impl IntoIterator<Item = &'a Lesson>) -> Result<(), String> {
    const LESSON_BYTES: usize = 8;

    let task_bytes = |task: &Task| match task {
        Task::Predict(Prediction { answers: Answers::Server(_), .. }) => 2,
        Task::Predict(_) | Task::Exercise(_) => 1,
        Task::Read | Task::Explore(_) => 0,
    };
    let bytes = |lesson: &Lesson| {
        LESSON_BYTES + lesson.steps.iter().map(|step| task_bytes(&step.task)).sum::<usize>()
    };
    match lessons.into_iter().map(bytes).sum::<usize>().div_ceil(ROOM) {
        0 | 1 => Ok(()),
        parts => Err(format!(
            "the course has more tasks than SCORM 1.2 can keep the answers of; \
             divide it into {parts} or more courses"
        )),
    }
}

impl State {
    /// An attempt that has not begun.
    pub fn new(lessons: &[Rc<FullLesson>]) -> State {
        let begin = |lesson: &Rc<FullLesson>| LessonState {
            lesson: lesson.clone(),
            step: 0,
            results: Results::new(lesson),
            is_carried: false,
        };
        State { name: String::new(), lessons: lessons.iter().map(begin).collect() }
    }

    /// Writes as much as fits. `None` only for lessons that [`check`] refuses.
    pub fn suspend(&self) -> Option<(String, Detail)> {
        let records = || self.lessons.iter().flat_map(|it| &it.results.records);
        let solved = records().filter(|record| record.solution.is_some());
        // The shortest solutions keep their moves.
        let by_size: BTreeMap<_, _> = solved.zip(0..).map(|(it, n)| ((size(it), n), n)).collect();
        let order: Vec<usize> = by_size.into_values().collect();
        let keeping = |count: usize| self.write(Some(&order[..count]));

        if let Some(text) = keeping(order.len()) {
            let is_whole = !records().any(Record::lacks_moves);
            return Some((text, if is_whole { Detail::All } else { Detail::SomeMoves }));
        }
        let Some(mut text) = keeping(0) else { return Some((self.write(None)?, Detail::Marks)) };
        let (mut fits, mut too_many) = (0, order.len());
        while fits + 1 < too_many {
            let middle = fits.midpoint(too_many);
            match keeping(middle) {
                Some(longer) => (fits, text) = (middle, longer),
                None => too_many = middle,
            }
        }
        Some((text, Detail::SomeMoves))
    }

    /// Reads an attempt, which may be at another version of the lessons. Also returns the number
    /// of its answers whose tasks are gone. `None` if the text is damaged, or from another program.
    pub fn resume(lessons: &[Rc<FullLesson>], text: &str) -> Option<(State, usize)> {
        let packed = URL_SAFE_NO_PAD.decode(text.trim().strip_prefix(VERSION)?).ok()?;
        let bytes = decompress_to_vec_zlib_with_limit(&packed, UNPACKED_MAX).ok()?;
        let mut reader = Reader(&bytes);
        let has_details = reader.count()? == 1;
        let name = if has_details { reader.text()? } else { String::new() };
        let mut saved = Vec::new();
        while !reader.0.is_empty() {
            saved.push(reader.lesson(has_details)?);
        }
        let answers = saved.iter().flat_map(|it| &it.tasks).filter(|it| it.record.is_answered());
        let answered = answers.count();

        let mut state = State { name, ..State::new(lessons) };
        let mut open: Vec<&mut LessonState> = state.lessons.iter_mut().collect();
        // The same lesson, else one with a new title, a corrected one, or one with new tasks.
        let signs: [fn(&LessonState, [Key; 2]) -> bool; 4] = [
            |lesson, keys| lesson.keys() == keys,
            |lesson, [fingerprint, _]| lesson.keys()[0] == fingerprint,
            |lesson, [fingerprint, _]| lesson.shared(fingerprint).is_some(),
            |lesson, [_, title]| lesson.keys()[1] == title,
        ];
        for is_it in signs {
            open.retain_mut(|lesson| {
                let found = saved.iter().position(|it| is_it(lesson, it.keys));
                found.map(|place| lesson.restore(saved.remove(place))).is_none()
            });
        }
        let restored: usize = state.lessons.iter().map(|it| it.results.answered()).sum();
        Some((state, answered - restored))
    }

    /// Writes the marks, if the text fits. With `moves` it has the details too, and the moves of
    /// the solutions with these numbers.
    fn write(&self, moves: Option<&[usize]>) -> Option<String> {
        let mut writer = Writer::default();
        writer.count(moves.is_some().into());
        if moves.is_some() {
            writer.text(&self.name);
        }
        let mut solutions = 0..;
        for state in self.lessons.iter().filter(|it| it.is_begun()) {
            let known = vocabulary(&state.lesson);
            writer.0.extend(state.keys().as_flattened());
            writer.count(2 * state.step + usize::from(state.results.finished));
            writer.count(state.results.records.len());
            for record in &state.results.records {
                writer.count(mark(record));
                if let Some(moves) = moves {
                    let number = record.solution.as_ref().and_then(|_| solutions.next());
                    writer.details(record, number.is_none_or(|it| moves.contains(&it)), &known);
                }
            }
        }
        let packed = compress_to_vec_zlib(&writer.0, CompressionLevel::BestCompression as u8);
        let text = format!("{VERSION}{}", URL_SAFE_NO_PAD.encode(packed));
        (text.len() <= LENGTH_MAX && writer.0.len() <= UNPACKED_MAX).then_some(text)
    }
}

impl LessonState {
    /// Judges the results again, in turns, and opens the tasks whose results no longer hold. An attempt
    /// does not name its engines, so every launch does this. Code takes seconds, and is tested only if
    /// its lesson has changed.
    #[doc(hidden)]
    pub async fn replay(&mut self) {
        for record in self.results.records.iter_mut().filter(|record| !record.lacks_moves()) {
            let step = &self.lesson.steps[record.step];
            if self.is_carried || !step.has_code_task() {
                record.replay(step).await;
            }
        }
    }

    fn is_begun(&self) -> bool {
        let is_tried = |it: &Record| it.is_answered() || it.attempts > 0 || it.hints > 0;
        self.step > 0 || self.results.finished || self.results.records.iter().any(is_tried)
    }

    fn keys(&self) -> [Key; 2] {
        [key(&self.results.fingerprint), key(&self.results.title)]
    }

    /// The version of an own lesson whose fingerprint has a key.
    fn shared(&self, fingerprint: Key) -> Option<&Version> {
        self.lesson.shared.iter().rfind(|version| key(&version.fingerprint) == fingerprint)
    }

    fn restore(&mut self, saved: SavedLesson) {
        let known = vocabulary(&self.lesson);
        let is_same =
            saved.keys[0] == self.keys()[0] && saved.tasks.len() == self.results.records.len();
        let records = saved.tasks.into_iter().map(|task| task.into_record(&known));
        if is_same {
            for (record, old) in self.results.records.iter_mut().zip(records) {
                *record = Record { step: record.step, title: record.title.clone(), ..old };
                if let (Some(answer), Task::Predict(prediction)) =
                    (record.answer, &self.lesson.steps[record.step].task)
                    && let Answers::Choices(choices) = &prediction.answers
                {
                    record.words = Vec::from_iter(choices.get(answer).map(|it| it.text.clone()));
                }
                if let Some((answer, blank)) =
                    record.answer.zip(self.lesson.steps[record.step].blank())
                {
                    record.words = vec![blank.form.words(answer)];
                }
            }
        } else {
            let mut old = Results { records: records.collect(), ..Results::default() };
            let version =
                self.shared(saved.keys[0]).filter(|it| it.tasks.len() == old.records.len());
            if let Some(Version { fingerprint, tasks }) = version {
                old.fingerprint.clone_from(fingerprint);
                old.records.iter_mut().zip(tasks).for_each(|(it, task)| it.step = task.step);
            }
            self.results = old.carried_over(&self.lesson);
            self.is_carried = true;
        }
        self.results.finished = saved.is_finished;
        self.step = saved.step.min(self.lesson.steps.len() - 1);
    }
}

/// What the score depends on.
fn mark(record: &Record) -> usize {
    match record.answer {
        Some(answer) => ANSWERED + 2 * answer + usize::from(record.right),
        None => SOLVED * usize::from(record.solution.is_some()) + SHOWN * usize::from(record.shown),
    }
}

/// The length of a solution's moves.
fn size(record: &Record) -> usize {
    let actions = record.solution.iter().flat_map(|attempt| &attempt.actions);
    actions.chain(&record.words).map(String::len).sum()
}

type Key = [u8; 2];

fn key(text: &str) -> Key {
    (xxh64(text.as_bytes(), 0) as u16).to_le_bytes()
}

/// The titles, choices and buttons of a lesson's tasks. Of two with the same key it has one.
fn vocabulary(lesson: &Lesson) -> BTreeMap<Key, &str> {
    let mut words = Vec::new();
    for step in lesson.tasks().map(|place| &lesson.steps[place]) {
        words.push(&step.title);
        match &step.task {
            Task::Predict(Prediction { answers: Answers::Choices(choices), .. }) => {
                words.extend(choices.iter().map(|choice| &choice.text));
            }
            Task::Exercise(exercise) => words.extend(exercise.actions.iter().map(|it| &it.text)),
            _ => {}
        }
    }
    words.into_iter().map(|word| (key(word), word.as_str())).collect()
}

/// A lesson as it is read, before it is known which one it is.
struct SavedLesson {
    keys: [Key; 2],
    step: usize,
    is_finished: bool,
    tasks: Vec<SavedTask>,
}

struct SavedTask {
    /// Without its step, title and words.
    record: Record,
    title: Option<SavedWord>,
    words: Vec<SavedWord>,
}

enum SavedWord {
    Key(Key),
    Text(String),
}

impl SavedTask {
    /// A word that the lesson no longer has becomes an ellipsis.
    fn into_record(self, known: &BTreeMap<Key, &str>) -> Record {
        let text = |word| match word {
            SavedWord::Key(key) => known.get(&key).unwrap_or(&"…").to_string(),
            SavedWord::Text(text) => text,
        };
        let title = self.title.map(text).unwrap_or_default();
        Record { title, words: self.words.into_iter().map(text).collect(), ..self.record }
    }
}

#[derive(Default)]
struct Writer(Vec<u8>);

impl Writer {
    fn details(&mut self, record: &Record, has_moves: bool, known: &BTreeMap<Key, &str>) {
        self.word(&record.title, known);
        self.count(record.attempts);
        self.count(record.hints);
        let words = if has_moves { &record.words[..] } else { &[] };
        self.count(words.len());
        words.iter().for_each(|word| self.word(word, known));
        if let Some(solution) = &record.solution {
            let none = Attempt::default();
            let Attempt { actions, until } = if has_moves { solution } else { &none };
            self.number(*until);
            self.count(actions.len());
            actions.iter().for_each(|action| self.text(action));
        }
    }

    /// No word is empty, so the empty text announces a key.
    fn word(&mut self, word: &str, known: &BTreeMap<Key, &str>) {
        if word.is_empty() || known.get(&key(word)) == Some(&word) {
            self.text("");
            self.0.extend(key(word));
        } else {
            self.text(word);
        }
    }

    fn text(&mut self, text: &str) {
        self.count(text.len());
        self.0.extend(text.as_bytes());
    }

    fn count(&mut self, count: usize) {
        self.number(count as u64);
    }

    fn number(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.0.push(number as u8 | 0x80);
            number >>= 7;
        }
        self.0.push(number as u8);
    }
}

struct Reader<'a>(&'a [u8]);

impl Reader<'_> {
    fn lesson(&mut self, has_details: bool) -> Option<SavedLesson> {
        let (keys, place) = ([self.key()?, self.key()?], self.count()?);
        let tasks = self.list(|reader| reader.task(has_details))?;
        Some(SavedLesson { keys, step: place / 2, is_finished: place % 2 == 1, tasks })
    }

    fn task(&mut self, has_details: bool) -> Option<SavedTask> {
        let mark = self.count()?;
        let mut record = Record::default();
        if let Some(answer) = mark.checked_sub(ANSWERED) {
            (record.answer, record.right) = (Some(answer / 2), answer % 2 == 1);
        } else {
            (record.right, record.shown) = (mark & SOLVED != 0, mark & SHOWN != 0);
            record.solution = record.right.then(Attempt::default);
        }
        if !has_details {
            record.attempts = usize::from(record.answer.is_some() || record.right);
            return Some(SavedTask { record, title: None, words: Vec::new() });
        }

        let title = Some(self.word()?);
        (record.attempts, record.hints) = (self.count()?, self.count()?);
        let words = self.list(Reader::word)?;
        if let Some(solution) = &mut record.solution {
            (solution.until, solution.actions) = (self.number()?, self.list(Reader::text)?);
        }
        Some(SavedTask { record, title, words })
    }

    fn list<T>(&mut self, mut item: impl FnMut(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        (0..self.count()?).map(|_| item(self)).collect()
    }

    fn word(&mut self) -> Option<SavedWord> {
        let text = self.text()?;
        Some(if text.is_empty() { SavedWord::Key(self.key()?) } else { SavedWord::Text(text) })
    }

    fn key(&mut self) -> Option<Key> {
        self.0.split_off(..2)?.try_into().ok()
    }

    fn text(&mut self) -> Option<String> {
        let length = self.count()?;
        String::from_utf8(self.0.split_off(..length)?.to_vec()).ok()
    }

    fn count(&mut self) -> Option<usize> {
        self.number()?.try_into().ok()
    }

    fn number(&mut self) -> Option<u64> {
        let mut number = 0;
        for shift in (0..u64::BITS).step_by(7) {
            let byte = *self.0.split_off_first()?;
            number |= u64::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return Some(number);
            }
        }
        None
    }
}
