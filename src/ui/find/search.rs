//! The state of the dialog's search.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::DedicatedWorkerGlobalScope;
use yew::{Callback, UseStateHandle, hook, use_effect_with, use_mut_ref, use_state};

use super::worker::{Answer, Job, Update};
use crate::explore::Gaps;
use crate::explore::counterexample::Tried;
use crate::on_demand::{Part, part};
use crate::ui::hooks::worker::{self, Running};

/// Code that few visits need, which is therefore in a file of its own.
#[derive(Clone, Copy)]
struct Functions {
    start: fn(Job, Callback<Update>) -> Running,
    serve: fn(DedicatedWorkerGlobalScope),
}

static FUNCTIONS: Part<Functions> = part!(
    counterexample,
    Functions,
    Functions { start: worker::start, serve: worker::serve::<Job> }
);

/// Runs the search in a worker.
pub async fn serve(scope: DedicatedWorkerGlobalScope) {
    FUNCTIONS.load().await;
    if let Some(functions) = FUNCTIONS.get() {
        (functions.serve)(scope);
    }
}

/// The status of a search.
#[derive(Clone, Default)]
pub enum Status {
    /// It has not begun.
    #[default]
    Idle,
    /// It is running.
    Running,
    /// The user has stopped it.
    Stopped,
    /// It has ended.
    Ended(Answer),
}

/// The search of a component.
#[derive(Clone)]
pub struct Search {
    state: UseStateHandle<(Status, Tried, Gaps)>,
    /// The number of searches so far, and the current one.
    present: Rc<RefCell<(u32, Option<Running>)>>,
}

/// Returns the search of a component. It stops when the component is removed.
#[hook]
pub fn use_search() -> Search {
    let state = use_state(Default::default);
    let present = use_mut_ref(Default::default);
    let last: Rc<RefCell<(u32, Option<Running>)>> = present.clone();
    use_effect_with((), move |()| {
        move || {
            end(&last);
        }
    });
    Search { state, present }
}

/// Stops the current search. Returns the number of the next one.
fn end(present: &RefCell<(u32, Option<Running>)>) -> u32 {
    let (number, running) = &mut *present.borrow_mut();
    *number += 1;
    *running = None;
    *number
}

impl Search {
    /// The status.
    pub fn status(&self) -> &Status {
        &self.state.0
    }

    /// Returns what was tried so far.
    pub fn tried(&self) -> Tried {
        self.state.1
    }

    /// Returns what the search has left out so far.
    pub fn gaps(&self) -> Gaps {
        self.state.2
    }

    /// Starts a search.
    pub fn start(&self, job: Job) {
        self.state.set((Status::Running, Tried::default(), Gaps::default()));
        let (number, present, state) =
            (end(&self.present), self.present.clone(), self.state.setter());
        spawn_local(async move {
            FUNCTIONS.load().await;
            if present.borrow().0 != number {
                return;
            }
            let Some(functions) = FUNCTIONS.get() else {
                let why = "Could not load the search. Check the connection and try again.";
                return state.set((
                    Status::Ended(Err(why.to_string())),
                    Tried::default(),
                    Gaps::default(),
                ));
            };
            let own = present.clone();
            let report = Callback::from(move |Update { tried, gaps, answer }| {
                if answer.is_some() {
                    own.borrow_mut().1 = None;
                }
                state.set((answer.map_or(Status::Running, Status::Ended), tried, gaps));
            });
            let running = (functions.start)(job, report);
            present.borrow_mut().1 = Some(running);
        });
    }

    /// Stops the search. Its progress stays visible.
    pub fn stop(&self) {
        end(&self.present);
        self.state.set((Status::Stopped, self.tried(), self.gaps()));
    }
}
