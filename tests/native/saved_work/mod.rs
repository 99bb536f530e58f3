//! No work is lost: several tabs, a storage that refuses, corrected lessons, and what students get.

mod corrections;
mod documents;
mod hand_ins;
mod results;
mod student_copy;
mod tabs;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use interleave::check::turns::finish;
use interleave::lesson::results::Results;
use interleave::lesson::{FullLesson, own};
use interleave::player::storage::{Backend, Keeper};

use crate::homework::perfect;

/// A prediction and an exercise.
const LESSON: &str = include_str!("../../data/homework/two-leaders.md");
/// A code task with its solution, and a comment.
const WITH_CODE: &str = include_str!("../../data/homework/lesson-with-solution.md");

/// The storage that the tabs of one browser share.
#[derive(Clone, Default)]
struct Browser(Rc<Shared>);

#[derive(Default)]
struct Shared {
    items: RefCell<BTreeMap<String, String>>,
    is_full: Cell<bool>,
    requests_to_persist: Cell<usize>,
    clock: Cell<u64>,
}

impl Backend for Browser {
    fn get(&self, key: &str) -> Option<String> {
        self.0.items.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> bool {
        let has_room =
            !self.0.is_full.get() || self.get(key).is_some_and(|it| it.len() >= value.len());
        if has_room {
            self.0.items.borrow_mut().insert(key.into(), value.into());
        }
        has_room
    }

    fn remove(&self, key: &str) {
        self.0.items.borrow_mut().remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.0.items.borrow().keys().cloned().collect()
    }

    fn persist(&self) {
        self.0.requests_to_persist.update(|count| count + 1);
    }

    fn now(&self) -> u64 {
        self.0.clock.update(|time| time + 1);
        2_000_000_000_000 + self.0.clock.get()
    }
}

impl Browser {
    /// A browser with the storage in a file of `tests/releases`.
    fn released(file: &str) -> Browser {
        let path = format!("{}/tests/releases/{file}", env!("CARGO_MANIFEST_DIR"));
        let json = std::fs::read_to_string(path).expect(file);
        let browser = Browser::default();
        browser.0.items.replace(serde_json::from_str(&json).expect(file));
        browser
    }

    fn tab(&self) -> Keeper {
        Keeper::new(Box::new(self.clone()), None)
    }

    fn fill(&self, is_full: bool) {
        self.0.is_full.set(is_full);
    }

    /// All that is stored, as one text.
    fn dump(&self) -> String {
        format!("{:?}", self.0.items.borrow())
    }

    /// Opens a lesson in a new tab, as the page does. Returns the results, and the tasks to redo.
    fn visit(&self, lesson: &Rc<FullLesson>) -> (Results, Vec<usize>) {
        let mut tab = self.tab();
        let before = tab.saved(lesson);
        if before.needs_replay(lesson) {
            let mut after = before.clone();
            finish(after.replay(lesson));
            tab.save_replayed(lesson, before, after);
        }
        let saved = tab.saved(lesson);
        assert!(!saved.needs_replay(lesson));
        (saved.results(lesson), saved.reopened().to_vec())
    }

    /// Does every task of a lesson right.
    fn solve(&self, lesson: &Rc<FullLesson>) -> Results {
        self.tab().save_results(lesson, &self.visit(lesson).0, &perfect(lesson, "Ada"))
    }
}

fn lesson(text: &str) -> Rc<FullLesson> {
    Rc::new(own::read_full(text).unwrap_or_else(|error| panic!("{error}\n{text}")))
}

fn edited(text: &str, old: &str, new: &str) -> String {
    assert!(text.contains(old), "{old}");
    text.replacen(old, new, 1)
}
