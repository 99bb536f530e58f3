//! Analysis of a run: the search for events, the causes and effects of an event, the verdict on the
//! clients' history, and jumps along the run.
//!
//! A long run is searched in slices of a few milliseconds, so that the page stays responsive.

use std::rc::Rc;
use std::task::Poll;

use super::describe;
use super::run::{Player, UPDATE_BACKOFF};
use super::scene::{Scene, Selection};
use super::seek::{BATCH_SIZE, Progress, Slice};
use super::teller::Teller;
use interleave_check::turns::{Work, turn};
use interleave_check::{Judgement, Limits};
use interleave_model::types::NodeId;
use interleave_sim::HistoryChecker;
use interleave_sim::info::MarkKind;
use interleave_sim::navigate::{self, Kind};
use interleave_sim::session::Call;
use interleave_sim::trace::Event;

/// The length of one slice of the search, in milliseconds.
const SLICE_MS: f64 = 7.0;
/// The least time between two updates of the number of matches, in milliseconds.
const SHOW_EVERY_MS: f64 = 120.0;
/// The greatest length of a chain of causes.
const MAX_CAUSES: usize = 400;
/// The number of later events among which direct effects are searched.
const EFFECTS_WITHIN: u64 = 4_096;
/// The number of events among which a jump searches its target.
const JUMP_WITHIN: u64 = 50_000;
/// The maximum number of states for checking the history: automatically, and on request.
const STATE_LIMITS: [u64; 2] = [20_000, 1_000_000];

/// A request for analysis.
#[derive(Clone, Debug)]
pub enum Request {
    /// Search for these events.
    Filter(Filter),
    /// Search the next slice of the run.
    Search,
    /// Explain that event, or close the explanation.
    Why(Option<u64>),
    /// Select a call of the clients' history.
    Call(Option<usize>),
    /// Check the clients' history with more work.
    CheckLonger,
}

/// Where a jump leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Jump {
    /// To an event at the selected node, or at the node of the present event.
    Node,
    /// To an event of the same kind as the present one.
    Kind,
    /// To a mark of the scrubber.
    Mark,
    /// To a caption.
    Caption,
    /// To the first violation that is known.
    Violation,
}

/// Selects events.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Filter {
    /// Only events at this node.
    pub node: Option<NodeId>,
    /// Only events of this kind.
    pub kind: Kind,
    /// Only events whose description contains this text, whatever its case.
    pub text: Rc<str>,
}

impl Filter {
    /// Whether it excludes any event.
    pub fn on(&self) -> bool {
        self.node.is_some() || self.kind != Kind::Any || !self.needle().is_empty()
    }

    fn needle(&self) -> String {
        self.text.trim().to_ascii_lowercase()
    }

    /// Whether an event passes. `needle` is that of the filter.
    fn fits(&self, needle: &str, event: &Event, teller: &Teller) -> bool {
        self.node.is_none_or(|node| event.node == Some(node))
            && self.kind.fits(event)
            && (needle.is_empty() || {
                let text =
                    format!("{} {} {}", event.step, teller.short(event), teller.details(event));
                text.to_ascii_lowercase().contains(needle)
            })
    }
}

/// The state of the analysis that the page shows.
#[derive(Clone, Default, PartialEq)]
pub struct Analysis {
    /// Which events are searched for.
    pub filter: Filter,
    /// The number of matches so far.
    pub found: usize,
    /// The number of events searched so far.
    pub searched: u64,
    /// The open explanation.
    pub why: Option<Rc<Why>>,
    /// The selected call of the clients' history.
    pub call: Option<usize>,
    harder: Option<u64>,
}

/// The causes and effects of an event.
pub struct Why {
    /// The event, its cause, the cause of that, and so on.
    pub chain: Vec<Rc<Event>>,
    /// Its direct effects.
    pub effects: Vec<Rc<Event>>,
}

impl PartialEq for Why {
    fn eq(&self, other: &Why) -> bool {
        std::ptr::eq(self, other)
    }
}

/// The clients' calls in the known part of the run.
#[derive(Default)]
pub struct CheckedHistory {
    /// The calls.
    pub calls: Rc<Vec<Call>>,
    /// The result of the consistency check, with its reason. `None` while the run plays.
    pub verdict: Option<Judgement>,
}

impl PartialEq for CheckedHistory {
    fn eq(&self, other: &CheckedHistory) -> bool {
        std::ptr::eq(self, other)
    }
}

/// Results of the analysis that are too large to be part of [`Analysis`].
#[derive(Default)]
pub struct Analyzer {
    /// The steps of the matches, in order.
    pub found: Vec<u64>,
    searched: u64,
    shown_at: f64,
    branch: u32,
    history: Option<(u64, u64, Rc<CheckedHistory>)>,
    /// The earliest time of the history's next update during playback.
    history_until: f64,
    /// The check in progress, and its first slice.
    check: Option<(Slice, Work<Judgement>)>,
}

impl Analyzer {
    /// Forgets results that belong to another run or branch.
    pub fn sync_branch(&mut self, branch: u32, analysis: &mut Analysis) {
        if self.branch != branch {
            *self = Analyzer { branch, ..Analyzer::default() };
            let filter = std::mem::take(&mut analysis.filter);
            *analysis = Analysis { filter, ..Analysis::default() };
        }
    }

    /// Returns true if a part of the run has not been searched yet.
    pub fn needs_search(&self, analysis: &Analysis, head: u64) -> bool {
        analysis.filter.on() && self.searched < head
    }

    /// Searches one slice of the run.
    fn search_slice(&mut self, player: &mut Player, analysis: &mut Analysis) -> Option<String> {
        let slice = player.slice();
        let begin = slice.begun_at();
        let teller = player.teller();
        let session = player.session_mut();
        let head = session.head();
        let needle = analysis.filter.needle();
        while self.searched < head {
            if self.searched % 32 == 31 && slice.is_longer_than(SLICE_MS) {
                break;
            }
            let Some(event) = session.event(self.searched + 1) else {
                // The event was forgotten. Computing it again takes longer, so the clock is read
                // more often.
                session.recall(self.searched + 1, &mut { BATCH_SIZE });
                if slice.is_longer_than(SLICE_MS) {
                    break;
                }
                continue;
            };
            self.searched += 1;
            if analysis.filter.fits(&needle, &event, &teller) {
                self.found.push(self.searched);
            }
        }
        let done = self.searched == head;
        if done || begin - self.shown_at > SHOW_EVERY_MS {
            self.shown_at = begin;
            (analysis.found, analysis.searched) = (self.found.len(), self.searched);
        }
        (done && !player.playing()).then(|| format!("{} of {head} events match.", analysis.found))
    }

    /// Returns the clients' history, with a verdict unless the run plays.
    pub fn history(&mut self, player: &mut Player, analysis: &Analysis) -> Rc<CheckedHistory> {
        let head = player.session().head();
        let effort = match player.playing() {
            true => 0,
            false => STATE_LIMITS[usize::from(analysis.harder == Some(head))],
        };
        if let Some((at, work, history)) = &self.history
            && *at == head
            && *work >= effort
        {
            return history.clone();
        }
        let begin = player.slice().begun_at();
        if let Some((.., history)) = self.history.as_ref().filter(|_| begin < self.history_until)
            && player.playing()
        {
            return history.clone();
        }
        let history = player.at_head(|session| {
            let limits = Limits { states: effort };
            let check = (effort > 0)
                .then(|| session.judge_with(HistoryChecker::link(), session.promise(), limits));
            (Rc::new(session.calls()), check)
        });
        if let Some((calls, check)) = history {
            self.history = Some((head, effort, Rc::new(CheckedHistory { calls, verdict: None })));
            let slice = player.slice();
            self.history_until = slice.begun_at() + UPDATE_BACKOFF * (slice.begun_at() - begin);
            self.check = check.map(|check| (slice, check));
            self.advance_check(&slice);
        }
        self.history.as_ref().map(|(_, _, history)| history.clone()).unwrap_or_default()
    }

    /// Returns true during a check of the clients' history.
    pub fn is_checking(&self) -> bool {
        self.check.is_some()
    }

    /// The progress of the check, if it takes long.
    pub fn progress(&self) -> Option<Progress> {
        let (first, _) = self.check.as_ref()?;
        let text = "Looking for an order that explains the answers".into();
        first.is_long().then_some(Progress { text, percent: None })
    }

    /// Stops the check of the clients' history.
    pub fn cancel_check(&mut self) {
        self.check = None;
    }

    /// Continues the check until the slice is over. Returns true when it has a result.
    pub fn advance_check(&mut self, slice: &Slice) -> bool {
        while let Some((_, check)) = &mut self.check {
            if let Poll::Ready(judgement) = turn(check.as_mut()) {
                self.check = None;
                if let Some((_, _, history)) = &mut self.history {
                    let calls = history.calls.clone();
                    *history = Rc::new(CheckedHistory { calls, verdict: Some(judgement) });
                }
                return true;
            }
            if slice.over() {
                break;
            }
        }
        false
    }
}

/// Handles a request. Returns a message for the live region.
pub fn perform(
    analyzer: &mut Analyzer,
    player: &mut Player,
    analysis: &mut Analysis,
    request: Request,
) -> Option<String> {
    match request {
        Request::Filter(filter) => {
            analysis.filter = filter;
            (analyzer.searched, analysis.found, analysis.searched) = (0, 0, 0);
            analyzer.found.clear();
            if analysis.filter.on() {
                return analyzer.search_slice(player, analysis);
            }
        }
        Request::Search => return analyzer.search_slice(player, analysis),
        Request::Why(None) => analysis.why = None,
        Request::Why(Some(step)) => {
            let session = player.session_mut();
            let chain = navigate::causes(session, step, MAX_CAUSES);
            let first = chain.first()?;
            let effects = navigate::effects(session, step, EFFECTS_WITHIN);
            let message = match chain.last().filter(|_| chain.len() > 1) {
                Some(root) => {
                    let root = player.teller().short(root);
                    let causes = match chain.len() - 1 {
                        1 => "One event".to_string(),
                        count => format!("{count} events"),
                    };
                    format!("{causes} led to event {}. It began with: {root}.", first.step)
                }
                None => format!("Event {} has no cause in the run.", first.step),
            };
            analysis.why = Some(Rc::new(Why { chain, effects }));
            return Some(message);
        }
        Request::Call(call) => analysis.call = call,
        Request::CheckLonger => analysis.harder = Some(player.session().head()),
    }
    None
}

/// Jumps. The error says what was not found.
pub fn jump(
    player: &mut Player,
    scene: &Scene,
    selection: Option<Selection>,
    jump: Jump,
    forward: bool,
) -> Result<(), String> {
    let way = if forward { "after" } else { "before" };
    let not_found =
        |what| format!("There is no {what} {way} this event, as far as the run is known.");
    let to = match jump {
        Jump::Node => {
            let node = node_of(scene, selection).ok_or("Select a node first.")?;
            let not_found = not_found(format!("event at {}", scene.teller.name(node)));
            player.jump(move |event| event.node == Some(node), forward, JUMP_WITHIN, not_found);
            return Ok(());
        }
        Jump::Kind => {
            let kind = scene.event.as_ref().map(|event| Kind::of(event));
            let kind = kind.ok_or("Go to an event first.")?;
            let not_found =
                not_found(format!("event of the kind “{}”", describe::kind(kind, scene.info)));
            player.jump(move |event| Kind::of(event) == kind, forward, JUMP_WITHIN, not_found);
            return Ok(());
        }
        Jump::Mark => {
            let step = scene.step;
            let mut marks = marks(scene);
            let found = match forward {
                true => marks.find(|(at, _)| *at > step),
                false => marks.filter(|(at, _)| *at < step).last(),
            };
            found.map(|(at, _)| at).ok_or_else(|| not_found("mark".to_string()))?
        }
        Jump::Caption => {
            let found = player.jump_to_caption(forward);
            return if found { Ok(()) } else { Err(not_found("caption".to_string())) };
        }
        Jump::Violation => {
            scene.violation().ok_or("No property is violated in the known part of the run.")?
        }
    };
    player.seek(to);
    Ok(())
}

/// Returns the node to which a jump along one node refers.
pub fn node_of(scene: &Scene, selection: Option<Selection>) -> Option<NodeId> {
    match selection {
        Some(Selection::Node(node)) => Some(node),
        _ => scene.event.as_ref().and_then(|event| event.node),
    }
}

/// Returns the marks of the scrubber: all but those of the clients' calls.
pub fn marks(scene: &Scene) -> impl Iterator<Item = (u64, MarkKind)> {
    let worth = scene.marks.iter().filter(|mark| mark.kind != MarkKind::Client);
    worth.map(|mark| (mark.step, mark.kind))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Command;
    use crate::lab::Lab;
    use crate::lab::testing::STORY;

    /// n1 asks n2 (events 1 to 3), n3 (4 to 6) and n2 (8 to 10). Event 7 is the crash of n3.
    fn played() -> Lab {
        let mut lab = Lab::of(&format!("{STORY}at 250ms crash n3\n"), "");
        lab.seek_ms(325);
        lab
    }

    #[test]
    fn a_filter_finds_the_events_that_fit_all_its_parts() {
        let mut lab = played();
        let cases = [
            (Some(NodeId(1)), Kind::Any, "", vec![2, 9]),
            (None, Kind::Message("Pong"), "", vec![3, 6, 10]),
            (None, Kind::Message("Pong"), " FROM N3 ", vec![6]),
            (Some(NodeId(2)), Kind::Fault, "", vec![7]),
            (None, Kind::Any, "", vec![]),
        ];
        for (node, kind, text, steps) in cases {
            lab.send(Command::Analysis(Request::Filter(Filter { node, kind, text: text.into() })));
            assert_eq!((lab.shell().analysis.found, lab.read().found()), (steps.len(), &steps[..]));
            assert!(!lab.read().needs_search());
        }
    }

    #[test]
    fn a_jump_goes_to_the_nearest_event_of_its_sort() {
        let cases = [
            (5, Jump::Kind, [2, 9]),
            (6, Jump::Node, [4, 8]),
            (5, Jump::Caption, [3, 10]),
            // The first answer and the crash have marks.
            (3, Jump::Mark, [3, 7]),
            (7, Jump::Mark, [3, 7]),
            (8, Jump::Mark, [7, 8]),
        ];
        for (from, jump, targets) in cases {
            let reached = [false, true].map(|forward| {
                let mut lab = played();
                lab.send(Command::Seek(from));
                lab.send(Command::Jump(jump, forward));
                lab.scene().step
            });
            assert_eq!(reached, targets, "{jump:?} from {from}");
        }
    }

    #[test]
    fn an_explanation_has_the_causes_and_the_effects_of_an_event() {
        let mut lab = played();
        lab.send(Command::Analysis(Request::Why(Some(5))));
        let Why { chain, effects } = &*lab.shell().analysis.why.clone().expect("an explanation");
        let steps = |events: &[Rc<Event>]| Vec::from_iter(events.iter().map(|it| it.step));
        assert_eq!((steps(chain), steps(effects)), (vec![5, 4, 1], vec![6]));
        assert!(lab.shell().announcement.starts_with("2 events led to event 5."));
        let because = describe::because(&chain[1], &chain[0], lab.scene().names);
        assert_eq!(because, "n1 sent this Ping 10.0 ms earlier, when:");
    }

    #[test]
    fn the_history_follows_the_run_and_has_a_verdict_while_it_rests() {
        let mut lab =
            Lab::of("interleave 1\nraft clients=1\nat 1s c1 put x 1\nat 2s c1 get x\n", "");
        for (ms, calls) in [(1_500, 1), (2_500, 2), (0, 2)] {
            lab.seek_ms(ms);
            let history = lab.read().history();
            assert_eq!((history.calls.len(), history.verdict.is_some()), (calls, true));
        }
    }
}
