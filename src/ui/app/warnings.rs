//! The warnings below the panels: those about the settings, the actions that have no effect, and a collapse.
//!
//! Only a run shows the last two. So the script runs once in the background, as far as they need.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use crate::scenario::run::check_limits;
use crate::scenario::{FullScenario, Scenario, collapse, idle, parse_full};
use crate::sim::memory;
use crate::sim::session::{Session, Watch};
use crate::types::Time;
use crate::ui::components::warnings::warnings;
use crate::ui::expectations::{PAUSE_MS, SLICE_MS};
use crate::ui::hooks::browser;

/// The number of events between two looks at the clock.
const AT_ONCE: u64 = 8;

/// After this many slices, the pauses get longer, so that a long search leaves the time to the stage.
const QUICK_SLICES: u32 = 200;
const LONG_PAUSE_MS: f64 = 4.0 * PAUSE_MS;

/// Properties of [`Warnings`].
#[derive(Properties, PartialEq)]
pub struct WarningsProps {
    /// The text that runs.
    pub text: Rc<str>,
    /// The warnings about its settings.
    pub settings: Vec<String>,
}

/// All warnings of a scenario.
#[component]
pub fn Warnings(WarningsProps { text, settings }: &WarningsProps) -> Html {
    let actions = use_state(Vec::new);
    let publish = actions.setter();
    use_effect_with(text.clone(), move |text| {
        let current = Rc::new(Cell::new(true));
        // The search may take seconds, and the warnings of the last text name its lines.
        publish.set(Vec::new());
        if let Ok(scenario) = parse_full(text) {
            Search::new(scenario, current.clone(), publish).advance();
        }
        move || current.set(false)
    });
    warnings("warnings", "Warnings", &[&settings[..], &actions[..]].concat())
}

/// The search for actions without effect.
struct Search {
    scenario: FullScenario,
    runs: Vec<Box<dyn Session>>,
    slices: u32,
    /// False once the text has changed.
    current: Rc<Cell<bool>>,
    publish: UseStateSetter<Vec<String>>,
}

impl Search {
    fn new(
        scenario: FullScenario,
        current: Rc<Cell<bool>>,
        publish: UseStateSetter<Vec<String>>,
    ) -> Search {
        let has_work = scenario.lanes().any(|lane| end_of(lane).is_some());
        let runs = has_work.then(|| scenario.start_lanes(Watch::PROPERTIES).ok());
        let mut runs = runs.flatten().unwrap_or_default();
        runs.iter_mut().for_each(|run| run.watch_actions());
        Search { scenario, runs, slices: 0, current, publish }
    }

    /// Runs a slice, and the next one after a pause. Publishes the warnings when all runs have ended.
    fn advance(mut self) {
        if !self.current.get() {
            return;
        }
        match self.run_slice() {
            true => {
                let (scenario, runs) = (&self.scenario, &self.runs);
                let mut found = idle::action_warnings(scenario, runs);
                if scenario.lanes().any(collapse::is_possible) {
                    found.extend(collapse::warnings(scenario, runs));
                }
                self.publish.set(found);
            }
            false => {
                self.slices += 1;
                let pause = if self.slices < QUICK_SLICES { PAUSE_MS } else { LONG_PAUSE_MS };
                browser::later(pause, move || self.advance());
            }
        }
    }

    /// Returns true once every run has reached its [`end_of`], or has reached a limit.
    fn run_slice(&mut self) -> bool {
        let begin = browser::now_ms();
        for (lane, run) in self.scenario.lanes().zip(&mut self.runs) {
            let Some(end) = end_of(lane) else { continue };
            while may_continue(&mut **run) && run.run_to(end, AT_ONCE) == AT_ONCE {
                if browser::now_ms() - begin > SLICE_MS {
                    return false;
                }
            }
        }
        true
    }
}

/// The search leaves half of the memory to the run on the stage.
fn may_continue(run: &mut dyn Session) -> bool {
    check_limits(run).is_ok() && memory::make_room(run, memory::BUDGET / 2)
}

/// The time after which a run can give no further warning; `None` if it can give none.
fn end_of(lane: &Scenario) -> Option<Time> {
    idle::last_action(lane).max(collapse::is_possible(lane).then_some(lane.until))
}
