//! The state of a run at one position as the page shows it: plain values, created once for each
//! change and shared.

use std::ops::Deref;
use std::rc::Rc;

use super::passage::Passage;
use super::teller::Teller;
use interleave_analysis::narration::pacing;
use interleave_draw::scene;
pub use interleave_draw::scene::{LinkPair, SharedNode};
use interleave_model::spec::ServiceInfo;
use interleave_model::types::{MessageName, NodeId, Time};
use interleave_scenario::link::Warning;
use interleave_scenario::staging::Staging;
use interleave_sim::info::MarkKind;
use interleave_sim::session::{Mark, NodeSnapshot};
use interleave_sim::trace::Event;
use interleave_sim::tree::BranchId;

/// A run at one position, with further data for the page. Components compare it by pointer.
#[derive(Clone)]
pub struct Scene {
    /// The state for drawings.
    pub drawing: scene::FullScene,
    /// The same as the stage shows it.
    pub staged: scene::FullScene,
    /// The author's directions for the picture.
    pub staging: Rc<Staging>,
    /// The step of a lesson that the run belongs to.
    pub passage: Option<Passage>,
    /// The warning about the link that has opened it, if it concerns this position.
    pub link_warning: Option<Rc<Warning>>,
    /// The service that its clients use.
    pub service: &'static ServiceInfo,
    /// The words for its events.
    pub teller: Rc<Teller>,
    /// The number of known events.
    pub head: u64,
    /// The end of the scenario, or the latest time that the run has reached beyond it.
    pub end: Time,
    /// Whether it plays.
    pub playing: bool,
    /// True if this is the preview picture of a run that has not started.
    pub poster: bool,
    /// True during a seek to another position.
    pub seeking: bool,
    /// True for a run without a clock.
    pub manual: bool,
    /// True if the user may not change the run.
    pub locked: bool,
    /// The speed, in virtual seconds per second.
    pub speed: f64,
    /// True while it plays so fast that messages would only flash.
    pub racing: bool,
    /// True if there will be further events.
    pub more: bool,
    /// The state of the last event's node before the event, if it is known.
    pub before: Option<Rc<NodeSnapshot>>,
    /// The last event.
    pub event: Option<Rc<Event>>,
    /// The marks of the scrubber.
    pub marks: Rc<Vec<Mark>>,
    /// The caption of this moment.
    pub caption: Option<Caption>,
    /// The author's captions, and how playback treats them.
    pub captions: Captions,
    /// The branches.
    pub branches: Vec<BranchRow>,
    /// The digest of the run up to here, while it is paused.
    pub digest: Option<u64>,
    /// The index of this run, if two run side by side.
    pub lane: usize,
    /// The other run, with only the data that its stage needs.
    pub beside: Option<Rc<Scene>>,
}

impl Deref for Scene {
    type Target = scene::FullScene;

    fn deref(&self) -> &scene::FullScene {
        &self.drawing
    }
}

/// The caption under the stage.
#[derive(Clone, PartialEq)]
pub struct Caption {
    /// The text.
    pub text: Rc<str>,
    /// True if the scenario's author wrote it, false if it comes from the protocol.
    pub written: bool,
}

/// The author's captions, as the page shows them.
#[derive(Clone, Default, PartialEq)]
pub struct Captions {
    /// All of them.
    pub all: Rc<Vec<pacing::Caption>>,
    /// The number of captions up to the user's first intervention.
    pub count: usize,
    /// The number of captions that have appeared.
    pub shown: usize,
    /// The last step before each caption, as far as the run has been computed.
    pub steps: Rc<Vec<u64>>,
    /// Whether playback follows the reader.
    pub narrated: bool,
    /// Whether each caption waits until the reader goes on.
    pub waits: bool,
    /// True if the last caption has been read.
    pub ended: bool,
    /// The total time for which the current caption is held, in milliseconds.
    pub hold: Option<u32>,
}

/// A branch in the list of branches.
#[derive(Clone, PartialEq)]
pub struct BranchRow {
    /// Its id.
    pub id: BranchId,
    /// Its depth in the tree.
    pub depth: u32,
    /// The branch from which it forked.
    pub parent: Option<BranchId>,
    /// The last step that it has in common with its parent.
    pub from: Option<u64>,
    /// The action that created it.
    pub label: Rc<str>,
    /// The number of its known events.
    pub head: u64,
    /// True for the current branch.
    pub current: bool,
}

/// A selected item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    /// A node.
    Node(NodeId),
    /// The link between two nodes, the lower number first.
    Link(NodeId, NodeId),
    /// A message.
    Message(MessageName),
    /// A region, by its index in the scenario.
    Region(usize),
}

impl Scene {
    /// The time at which the scrubber begins: that of a lesson's step, or 0.
    pub fn begin(&self) -> Time {
        self.passage.as_ref().map_or(0, |passage| passage.from.min(self.now))
    }

    /// Both runs side by side in their order, if there are two.
    pub fn pair(self: &Rc<Scene>) -> Option<[Rc<Scene>; 2]> {
        let (mine, other) = (self.clone(), self.beside.clone()?);
        Some(if self.lane == 0 { [mine, other] } else { [other, mine] })
    }

    /// Describes a selected item.
    pub fn describe(&self, what: Selection) -> String {
        let board = &self.staged.board;
        let closed = |node| board.stack_of(node).filter(|stack| !board.is_open(stack));
        match what {
            Selection::Node(node) => match closed(node).filter(|stack| stack.nodes[0] == node) {
                Some(stack) => stack.name.clone(),
                None => self.teller.name(node),
            },
            Selection::Link(a, b) => {
                let name = |node| closed(node).map_or(self.teller.name(node), |it| it.name.clone());
                format!("Link between {} and {}", name(a), name(b))
            }
            Selection::Region(place) => {
                self.regions.get(place).map(|it| format!("Region {}", it.name)).unwrap_or_default()
            }
            Selection::Message(name) => {
                let text = self.cast.message(name);
                match self.flights.iter().find(|flight| flight.name == name) {
                    Some(flight) => {
                        let (from, to) = (self.teller.name(name.from), self.teller.name(flight.to));
                        format!("{} {text} from {from} to {to}", flight.kind)
                    }
                    None => text,
                }
            }
        }
    }

    /// The first step at which a property was violated in the known part of the run.
    pub fn violation(&self) -> Option<u64> {
        let mut marks = self.marks.iter();
        marks.find(|mark| mark.kind == MarkKind::Violation).map(|mark| mark.step)
    }
}
