//! Grades in slices, between which the page reacts.

use std::cell::Cell;
use std::ops::Deref;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::assignment::Assignment;
use super::sources::Source;
use crate::lesson::editions;
use crate::lesson::gradebook::Gradebook;
use crate::lesson::inbox::{self, Delivery};
use crate::ui::hooks::browser;
use crate::ui::state::store::loading;

/// The length of a slice in milliseconds.
const SLICE_MS: f64 = 25.0;

/// How far the grading is.
#[derive(Clone, PartialEq)]
pub enum Work {
    /// The assignment or the hand-ins are missing.
    None,
    /// The files are being opened.
    Reading { found: usize },
    /// Their links are being replayed.
    Grading { done: usize, all: usize },
    /// Every hand-in has its row.
    Done(Book),
}

/// A finished gradebook, compared by its address.
#[derive(Clone)]
pub struct Book(Rc<Gradebook>);

impl PartialEq for Book {
    fn eq(&self, other: &Book) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for Book {
    type Target = Gradebook;

    fn deref(&self) -> &Gradebook {
        &self.0
    }
}

/// Grades the sources, and begins anew when they, the assignment or the first seed change.
#[hook]
pub fn use_work(
    assignment: Option<Rc<Assignment>>,
    sources: Rc<Vec<Source>>,
    seed: Option<u64>,
) -> Work {
    let work = use_state_eq(|| Work::None);
    let report = work.setter();
    use_effect_with((assignment, sources, seed), move |(assignment, sources, seed)| {
        let is_outdated = Rc::new(Cell::new(false));
        let book =
            assignment.as_ref().and_then(|it| Gradebook::with_first_seed(&it.lessons, *seed).ok());
        match book.filter(|_| !sources.is_empty()) {
            Some(book) => {
                report.set(Work::Reading { found: 0 });
                let slices = Slices { report, is_outdated: is_outdated.clone(), ends_at: 0.0 };
                let sources = sources.clone();
                spawn_local(async move { _ = grade(book, &sources, slices).await });
            }
            None => report.set(Work::None),
        }
        move || is_outdated.set(true)
    });
    (*work).clone()
}

/// Returns `None` if it is given up.
async fn grade(mut book: Gradebook, sources: &[Source], mut slices: Slices) -> Option<()> {
    for source in sources {
        match source.bytes().await {
            Ok(bytes) => {
                for delivery in inbox::open(source.name(), &bytes) {
                    book.receive(delivery);
                    slices.pass(Work::Reading { found: book.received() }).await?;
                }
            }
            Err(why) => {
                let file = source.name().to_string();
                book.receive(Delivery::unreadable(file, why));
            }
        }
    }
    while book.step() {
        // If something does not load, the row says so.
        if let Some(kept) = book.next_needs()
            && editions::load().await
            && let Ok(lesson) = kept.lesson()
        {
            loading::load_for_tasks(&lesson).await;
        }
        slices.pass(Work::Grading { done: book.rows().len(), all: book.received() }).await?;
    }
    slices.show(Work::Done(Book(Rc::new(book))))
}

struct Slices {
    report: UseStateSetter<Work>,
    is_outdated: Rc<Cell<bool>>,
    /// The end of the present slice.
    ends_at: f64,
}

impl Slices {
    /// At the end of a slice, shows the progress and yields. Returns `None` if the work is outdated.
    async fn pass(&mut self, progress: Work) -> Option<()> {
        if browser::now_ms() >= self.ends_at {
            self.show(progress)?;
            browser::pause().await;
            self.ends_at = browser::now_ms() + SLICE_MS;
        }
        Some(())
    }

    fn show(&self, work: Work) -> Option<()> {
        (!self.is_outdated.get()).then(|| self.report.set(work))
    }
}
