//! Generates captions for a counterexample from the notes that the protocol reports.

use crate::fuzz::{Violation, ViolationKind};
use interleave_model::types::{MILLISECOND, Time};
use interleave_scenario::limits::{MAX_STRING, MAX_TIME};
use interleave_scenario::{Say, Scenario};
use interleave_sim::explain;
use interleave_sim::info::{Importance, Info};
use interleave_sim::session::Watch;

/// Of events closer together than this, only the most important one gets a caption. Without a
/// clock, every event can have one.
const BURST: Time = 100 * MILLISECOND;
/// The maximum number of captions between the first and the last one.
const MOST: usize = 10;

/// Adds captions to a counterexample: what is wrong with the protocol, the events that lead to the
/// breach, and the breach.
pub fn with_captions(scenario: &Scenario, violation: &Violation) -> Result<Scenario, String> {
    let mut says = vec![Say { at: 0, text: introduction(scenario) }];
    says.extend(story(scenario, violation.at)?);
    says.push(Say { at: violation.at, text: statement(violation, scenario.entry.info) });
    let cast = scenario.start_alone(Watch::PROPERTIES)?.cast();
    for say in &mut says {
        say.text = fitting(cast.retell(&say.text)).unwrap_or_else(|| say.text.clone());
    }
    Ok(Scenario { says, ..scenario.clone() })
}

fn introduction(scenario: &Scenario) -> String {
    let flaws = scenario.setup.params.active_flaws(scenario.entry.info);
    // With several flaws, it is not known which of them matter.
    let only = flaws.first().filter(|_| flaws.len() == 1).map(|flaw| flaw.doc);
    let text = only.and_then(|doc| fitting(format!("{doc} This run shows what can go wrong.")));
    text.unwrap_or_else(|| {
        format!("This run of {} violates a property.", scenario.entry.info.title)
    })
}

/// Says what was broken, in a sentence.
pub fn statement(violation: &Violation, info: &Info) -> String {
    match violation.kind {
        ViolationKind::Property(place) => {
            let title = info.properties[place].title;
            let text = fitting(explain::as_sentence(&violation.because));
            text.unwrap_or_else(|| format!("The run breaks the property “{title}”."))
        }
        ViolationKind::History(promise) => {
            format!("The clients' history is not {}.", promise.info().title)
        }
        ViolationKind::Recovery => {
            let text = fitting(format!("All faults are over, but {}.", violation.because));
            text.unwrap_or_else(|| "All faults are over, but the cluster does not recover.".into())
        }
    }
}

/// Returns a text if the limits of a scenario allow it.
fn fitting(text: String) -> Option<String> {
    let fits = text.chars().count() <= MAX_STRING as usize && !text.contains('\n');
    fits.then_some(text)
}

/// Returns captions for the events before `end`.
fn story(scenario: &Scenario, end: Time) -> Result<Vec<Say>, String> {
    let mut session = scenario.start_alone(Watch::ALL)?;
    let (info, names) = (session.info(), session.names());
    let burst = if scenario.setup.manual { 1 } else { BURST };
    let least = if scenario.setup.manual { Importance::Step } else { Importance::Turn };
    let mut told: Vec<(Importance, Say)> = Vec::new();
    while session.next_at().is_some_and(|at| at < end.min(MAX_TIME)) && session.step() {
        let Some(event) = session.event(session.step_count()) else { continue };
        let Some((importance, text)) = explain::step(&event, info, names) else { continue };
        let Some(text) = fitting(text).filter(|_| importance >= least) else { continue };
        let next = (importance, Say { at: event.at, text });
        match told.last_mut() {
            Some(last) if last.1.at + burst > event.at => {
                if last.0 <= importance {
                    *last = next;
                }
            }
            _ => told.push(next),
        }
    }
    let first = told.len().saturating_sub(MOST);
    Ok(told.drain(first..).map(|(_, say)| say).collect())
}
