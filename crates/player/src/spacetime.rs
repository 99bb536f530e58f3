//! What the reader has chosen to see in the space-time diagram.

use std::cell::RefCell;
use std::rc::Rc;

use super::describe;
use super::run::Player;
use super::scene::Scene;
use interleave_analysis::formats::expression::Expression;
use interleave_diagram::camera::Axis;
use interleave_diagram::cone::explain;
use interleave_diagram::run::Recorded;
use interleave_diagram::trace::{Log, Trace};
use interleave_draw::spacetime;
#[cfg(target_arch = "wasm32")]
use interleave_model::on_demand::{Part, part};
use interleave_model::types::NodeNames;
use interleave_sim::info::Info;
use interleave_sim::trace::{Event, EventKind};

/// The reader's choices.
#[derive(Clone, Default)]
pub struct DiagramState {
    /// True if the diagram is open under the stage.
    pub open: bool,
    /// The event whose past and future are highlighted. In a run it is the present event.
    pub selected: Option<u64>,
    /// The event that it is compared with.
    pub compared: Option<u64>,
    /// The lanes that share the last row.
    pub folded: Vec<u32>,
    /// What the time axis measures.
    pub axis: Axis,
    /// True if events are listed as text.
    pub text: bool,
    /// The log that is shown instead of the run.
    pub log: Option<Rc<RefCell<Log>>>,
    /// The number of lanes of the run.
    lanes: u32,
}

/// A log that the user has opened or pasted.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogText {
    /// The name of its file.
    pub title: Rc<str>,
    /// The text.
    pub text: Rc<str>,
    /// The user's regular expression for events. May be empty.
    pub expression: Expression,
    /// How many files have been opened so far. The settings of one do not apply to the next.
    pub opened: u32,
}

/// A change of the reader's choices.
#[derive(Clone, Debug)]
pub enum Command {
    /// Open the diagram, or close it.
    Toggle,
    /// Highlight the past and the future of an event, or clear the highlight.
    Select(Option<u64>),
    /// Compare the selected event with another one, or end the comparison.
    Compare(Option<u64>),
    /// Put a lane into the last row, with the others there.
    Fold(u32),
    /// Give every lane a row of its own.
    Unfold,
    /// Measure events instead of time, or the reverse.
    ToggleAxis,
    /// List events as text, or draw them.
    ToggleText,
    /// Show a log, or the run again.
    Show(Option<Rc<Log>>),
}

impl DiagramState {
    /// Adapts to the run after it has moved: the selection follows the present event.
    pub fn follow(&mut self, scene: &Scene) {
        if self.log.is_some() {
            return;
        }
        let lanes = scene.names.servers + scene.names.clients;
        if self.lanes != lanes {
            *self = DiagramState { open: self.open, lanes, ..DiagramState::default() };
        }
        if self.selected.is_some() {
            self.selected = Some(scene.step.max(1));
        }
        if self.compared.is_some_and(|compared| compared > scene.head) {
            self.compared = None;
        }
    }

    /// Applies a command. Returns what the live region announces.
    pub fn apply(&mut self, command: Command, player: &mut Player) -> Option<String> {
        match command {
            Command::Toggle => {
                self.open = !self.open;
                (self.selected, self.compared) = (None, None);
            }
            Command::Select(event) => {
                self.selected = event;
                if event.is_none() {
                    self.compared = None;
                }
            }
            Command::Compare(event) => {
                self.compared = event;
                let (one, other) = (self.selected?, event?);
                if one == other {
                    return Some(format!("Now select the event to compare event {one} with."));
                }
                #[cfg(target_arch = "wasm32")]
                let relation = RELATION.get()?;
                return Some(relation(self, player, one, other));
            }
            Command::Fold(lane) => {
                let lanes =
                    self.log.as_ref().map_or(self.lanes as usize, |log| log.borrow().hosts().len());
                if !self.folded.contains(&lane) && self.folded.len() + 1 < lanes {
                    self.folded.push(lane);
                }
            }
            Command::Unfold => self.folded.clear(),
            Command::ToggleAxis => {
                self.axis = if self.axis == Axis::Time { Axis::Events } else { Axis::Time };
            }
            Command::ToggleText => self.text = !self.text,
            Command::Show(log) => {
                let log = log.map(|log| Rc::new(RefCell::new(Rc::unwrap_or_clone(log))));
                let open = self.open || log.is_some();
                *self = DiagramState { open, log, lanes: self.lanes, ..DiagramState::default() };
            }
        }
        None
    }

    /// The event from which a search starts: the selected one, or else the present event of the run. A
    /// log has no present, so it is searched from its beginning, or backwards from its end.
    pub fn origin(&self, player: &Player, back: bool) -> u64 {
        self.selected.unwrap_or_else(|| match &self.log {
            Some(log) if back => log.borrow().count() + 1,
            Some(_) => 0,
            None => player.session().step_count(),
        })
    }

    /// Gives access to the trace that is shown: the log, or the run.
    pub fn read<T>(&self, player: &mut Player, read: impl FnOnce(&mut dyn Trace) -> T) -> T {
        match &self.log {
            Some(log) => read(&mut *log.borrow_mut()),
            None => read(&mut Recorded { run: player.session_mut(), describe: details }),
        }
    }
}

/// Only the diagram reads a run as a trace, so this is in its file and is loaded with it.
#[cfg(target_arch = "wasm32")]
pub static RELATION: Part<Relation> = part!(diagram as load_relation, Relation, relation);

#[cfg(target_arch = "wasm32")]
type Relation = fn(&DiagramState, &mut Player, u64, u64) -> String;

fn relation(state: &DiagramState, player: &mut Player, one: u64, other: u64) -> String {
    state.read(player, |trace| compared(trace, one, other))
}

/// Describes an event in a line, with its details.
pub fn details(event: &Event, info: &Info, names: NodeNames) -> [String; 2] {
    let plain = match &event.kind {
        EventKind::Action { action, no_effect: None } => spacetime::intervention(action, names),
        _ => None,
    };
    let what = plain.unwrap_or_else(|| describe::short(event, names));
    [what, describe::details_line(event, info, names)]
}

/// Says how two events are related by vector time.
pub fn compared(trace: &mut dyn Trace, one: u64, other: u64) -> String {
    let [first, second] = [one, other].map(|number| trace.readings(number).into_iter().next());
    let (Some(first), Some(second)) = (first, second) else {
        return format!("Event {one} or event {other} is outside the causal order.");
    };
    let names = [format!("event {one}"), format!("event {other}")];
    format!("Event {one} and event {other}: {}.", explain(&first, &second, [&names[0], &names[1]]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command;
    use crate::lab::Lab;
    use crate::lab::testing::SILENT;

    fn after(commands: &[Command]) -> Lab {
        let mut lab = Lab::of(&format!("{SILENT}at 150ms n3 ask n2\n"), "");
        lab.seek_ms(155);
        commands.iter().for_each(|it| lab.send(command::Command::Diagram(it.clone())));
        lab
    }

    #[test]
    fn two_events_are_compared_by_their_vector_times() {
        let told = |one, other| {
            let lab = after(&[Command::Select(Some(one)), Command::Compare(Some(other))]);
            lab.shell().announcement.to_string()
        };
        assert_eq!(told(3, 1), "Event 3 and event 1: event 1 happened before event 3.");
        assert_eq!(told(3, 4), "Event 3 and event 4: concurrent: neither knew of the other.");
    }

    #[test]
    fn the_selection_follows_the_run_until_it_is_cleared() {
        let chosen = |lab: &Lab| (lab.shell().diagram.selected, lab.shell().diagram.compared);
        for end in [Command::Select(None), Command::Toggle] {
            let mut lab =
                after(&[Command::Toggle, Command::Select(Some(4)), Command::Compare(Some(4))]);
            lab.send(command::Command::Step(-2));
            assert_eq!(chosen(&lab), (Some(2), Some(4)));
            lab.send(command::Command::Diagram(end));
            assert_eq!(chosen(&lab), (None, None));
        }
    }

    #[test]
    fn one_lane_stays_unfolded() {
        let folds = [2, 2, 0, 1].map(Command::Fold);
        assert_eq!(after(&folds).shell().diagram.folded, [2, 0]);
        assert_eq!(after(&[Command::Fold(1), Command::Unfold]).shell().diagram.folded, [0; 0]);
    }
}
