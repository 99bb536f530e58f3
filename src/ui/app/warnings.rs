//! The warnings below the panels: those about the settings, and the actions that have no effect.
//!
//! Only a run shows the latter. So the script runs once in the background, up to its last action.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use crate::scenario::run::check_limits;
use crate::scenario::{FullScenario, idle, parse_full};
use crate::sim::session::{Session, Watch};
use crate::ui::components::warnings::warnings;
use crate::ui::expectations::{PAUSE_MS, SLICE_MS};
use crate::ui::hooks::browser;

/// The number of events between two looks at the clock.
const AT_ONCE: u64 = 8;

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
        match parse_full(text) {
            Ok(scenario) => Search::new(scenario, current.clone(), publish).advance(),
            Err(_) => publish.set(Vec::new()),
        }
        move || current.set(false)
    });
    warnings("warnings", "Warnings", &[&settings[..], &actions[..]].concat())
}

/// The search for actions without effect.
struct Search {
    scenario: FullScenario,
    runs: Vec<Box<dyn Session>>,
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
        let has_actions = scenario.lanes().any(|lane| idle::last_action(lane).is_some());
        let runs = has_actions.then(|| scenario.start_lanes(Watch::PROPERTIES).ok());
        let mut runs = runs.flatten().unwrap_or_default();
        runs.iter_mut().for_each(|run| run.watch_actions());
        Search { scenario, runs, current, publish }
    }

    /// Runs a slice, and the next one after a pause. Publishes the warnings when all runs have ended.
    fn advance(mut self) {
        if !self.current.get() {
            return;
        }
        match self.run_slice() {
            true => self.publish.set(idle::action_warnings(&self.scenario, &self.runs)),
            false => browser::later(PAUSE_MS, move || self.advance()),
        }
    }

    /// Returns true once every run has passed its last action, or has reached a limit.
    fn run_slice(&mut self) -> bool {
        let begin = browser::now_ms();
        for (lane, run) in self.scenario.lanes().zip(&mut self.runs) {
            let Some(end) = idle::last_action(lane) else { continue };
            while check_limits(&mut **run).is_ok() && run.run_to(end, AT_ONCE) == AT_ONCE {
                if browser::now_ms() - begin > SLICE_MS {
                    return false;
                }
            }
        }
        true
    }
}
