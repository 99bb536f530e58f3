//! The room that the cards, notices and pictures of a run need.
//!
//! Cards keep their size while a run plays, so the size cannot follow what they show at one moment.
//! [`Needs::survey`] plays the beginning of the run in advance and notes the largest contents.
//!
//! Only a notice that is longer than any surveyed one moves the cards.

use std::sync::Arc;

use super::badge::badge_width;
use super::card::{CardSize, Condition, Face, head_width, line_width, role_in_full};
use super::lines::Fit;
use crate::notices::Notices;
use crate::scene::{Scene, slowed};
use crate::{client, text};
use interleave_model::types::{NodeId, Time};
use interleave_model::view::{Board, Card, Cast, Cell, Panel, Pins, Tone};
use interleave_scenario::staging::Staging;
use interleave_scenario::thing::Part;
use interleave_sim::action::Action;
use interleave_sim::region::Region;
use interleave_sim::session::Session;

/// With more nodes than this, all of them are dots.
pub const CARDS_MAX: u32 = 24;

/// A row with this many of its chips tells its story.
const FEW_CHIPS: usize = 2;

/// A survey looks at the run after each of this many events.
const CLOSELY: u32 = 120;
/// After those, it looks once in this many events.
const STRIDE: u32 = 6;
/// It ends after this many events,
const SURVEYED: u32 = 720;
/// or when this many messages are in flight, so that a busy run opens at once.
const BUSY: usize = 200;
/// A survey ends when the user's code has taken this much effort, about 20 ms.
const CODE_EFFORT: u64 = 20_000;
/// The survey of a span of time looks at this many moments,
const MOMENTS: u64 = 24;
/// and plays at most this many events from one to the next.
const MOMENT_EVENTS: u64 = 2_000;

/// The room that the cards and the notices of a run need to show everything.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Needs {
    /// The number of lines of a server's card.
    pub lines: usize,
    /// True if the user's requests may bring lines that the run has not shown.
    pub open: bool,
    /// The width for a server's values, with a few of many chips.
    pub values: f64,
    /// The width for all of them.
    pub chips: f64,
    /// The width for its name alone.
    pub name: f64,
    /// The width for its name and role in one row.
    pub role: f64,
    /// The width for its name, role and detail in one row.
    pub detail: f64,
    /// The width of a client's card.
    pub client: f64,
    /// The longest notices.
    pub notices: Notices,
    /// True if the script changes all links at once, which a line of the foot then says.
    pub(crate) changes_network: bool,
    /// True if an author has named the tally of a quorum, which gets a line above the cards.
    pub(super) shows_tally: bool,
    /// True if an author has hidden the cards of all clients but for their names.
    pub(super) has_bare_clients: bool,
    /// True if an author has hidden their requests and the replies.
    pub(super) has_quiet_clients: bool,
    /// The width for the longest log with its values, if an author has named the pictures.
    pub(super) log: f64,
    /// For each node with pinned parts, a card with the largest of them.
    pub(super) pinned: Vec<(NodeId, Face)>,
    /// True if an author has named the pictures, so that none may be left out.
    #[doc(hidden)]
    pub insists: bool,
    /// True in a lesson, or if an author names the pictures: the nodes then keep one form.
    pub(super) is_steady: bool,
    /// The pictures that the author has named, each with its least height and the one it would like.
    pub(crate) pictures: Vec<(&'static str, (f64, f64))>,
    /// The regions, each of which needs a frame.
    pub(crate) regions: Arc<[Region]>,
}

/// Runs to the next moment of a survey, unless the user's code reaches that effort before.
fn advance(run: &mut dyn Session, time: Time, effort: u64) {
    for _ in 0..MOMENT_EVENTS {
        if run.effort_of_code() > effort || run.run_to(time, 1) == 0 {
            break;
        }
    }
}

impl Needs {
    /// Finds the needs of a run. The result does not depend on the run's position.
    pub fn survey(session: &dyn Session) -> Needs {
        Needs::staged(session, &Staging::default(), None)
    }

    /// The same under an author's directions. With `until`, only the time from the present to then
    /// counts.
    #[doc(hidden)]
    pub fn staged(session: &dyn Session, staging: &Staging, until: Option<Time>) -> Needs {
        let (names, cast) = (session.names(), session.cast());
        let open = session.setup().script.is_empty() && !staging.insists();
        let regions = session.setup().regions().into();
        let mut needs = Needs { open, insists: staging.insists(), regions, ..Needs::default() };
        let mut script = session.setup().script.iter().filter(|it| !it.recorded && until.is_none());
        needs.changes_network = script.any(|it| matches!(it.action, Action::Network(_)));
        needs.is_steady = needs.insists || until.is_some();
        needs.shows_tally = staging.shown().any(|thing| thing.part == Part::Quorum);
        let hidden = |node, part| staging.hides(Some(node), part);
        needs.has_bare_clients =
            names.clients > 0 && names.clients().all(|client| hidden(client, Part::Whole));
        needs.has_quiet_clients =
            names.clients().all(|it| hidden(it, Part::Messages(Some("Request"))))
                && names.servers().all(|it| hidden(it, Part::Messages(Some("Reply"))));
        // The size of a part's card follows from its name.
        if !session.board().stacks.is_empty() {
            needs.note_pictures(session, staging);
            return needs;
        }
        if names.servers + names.clients > CARDS_MAX {
            return needs;
        }
        let mut run = session.fork();
        // A card with code has to run that code, so only the last ones are looked at.
        let mut note = |run: &dyn Session| match run.setup().code() {
            Some(_) => needs.note_clients(run, &cast, staging),
            None => needs.note(run, &cast, staging),
        };
        match until {
            Some(until) => {
                let (from, length) = (run.now(), until.saturating_sub(run.now()));
                let effort = run.effort_of_code() + CODE_EFFORT;
                for nth in 0..=MOMENTS.min(length) {
                    advance(&mut *run, from + length / MOMENTS * nth, effort);
                    note(&*run);
                }
                advance(&mut *run, until, effort);
            }
            None => {
                run.seek(0);
                for step in 0..SURVEYED {
                    if step < CLOSELY || step % STRIDE == 0 {
                        note(&*run);
                    }
                    if run.in_flight() > BUSY || run.effort_of_code() > CODE_EFFORT || !run.step() {
                        break;
                    }
                }
            }
        }
        needs.note(&*run, &cast, staging);
        needs.note_pictures(&*run, staging);
        needs
    }

    fn note_pictures(&mut self, run: &dyn Session, staging: &Staging) {
        if self.insists {
            let scene = Scene::of(run, "");
            for thing in staging.shown() {
                let Part::Picture(part) = thing.part else { continue };
                self.pictures.extend(part.panel().map(|it| (it, heights(scene.part(part)))));
            }
        }
    }

    fn note(&mut self, run: &dyn Session, cast: &Cast, staging: &Staging) {
        let (Board { cards, remark, .. }, names) = (run.board(), run.names());
        for (node, mut card) in names.servers().zip(cards) {
            crate::staged::direct_card(staging, &mut card, node, (names, cast), &|| {
                run.node(node).view.fields
            });
            let name = cast.name(node);
            let most = Card::LINES_MAX.max(card.pins.lines);
            self.lines = self.lines.max(card.lines.len().min(most));
            for line in &card.lines {
                self.values = self.values.max(line_width(line, FEW_CHIPS));
                self.chips = self.chips.max(line_width(line, usize::MAX));
            }
            if self.insists {
                self.log = self.log.max(log_width(&run.node(node).view.panels));
            }
            self.name = self.name.max(head_width(name, ""));
            self.role = self.role.max(head_width(name, &card.role));
            self.detail =
                self.detail.max(head_width(name, &role_in_full(&card.role, &card.detail)));
            if card.pins != Pins::default() {
                if let Some(by) = run.truth().map(|truth| truth.slowdown(node)) {
                    card = slowed(card, by);
                }
                self.pin(node, name, card.retold(cast));
            }
        }
        self.note_clients(run, cast, staging);
        let remark = remark.filter(|_| !staging.hides(None, Part::Remark));
        let verdicts = if staging.hides(None, Part::Violation) { vec![] } else { run.verdicts() };
        self.notices.widen(Notices::new(remark.as_ref(), &verdicts, cast));
    }

    fn note_clients(&mut self, run: &dyn Session, cast: &Cast, staging: &Staging) {
        let (calls, names) = (run.last_calls().1, run.names());
        for call in &calls {
            let line = client::card(Some(call)).lines.first().map_or(0.0, |it| line_width(it, 0));
            self.client = self.client.max(line).max(head_width(cast.name(call.client), "c1"));
        }
        for node in staging.shown().filter_map(|it| it.node).filter(|it| names.is_client(*it)) {
            let mut card = client::card(calls.iter().find(|call| call.client == node));
            card.pins.lines = 1;
            self.pin(node, cast.name(node), card);
        }
    }

    /// Makes room for the pinned parts of a card.
    fn pin(&mut self, node: NodeId, name: &str, mut card: Card) {
        card.lines.truncate(card.pins.lines);
        let Some((_, Face { card: known, .. })) = self.pinned.iter_mut().find(|it| it.0 == node)
        else {
            let (name, id, condition) = (name.to_string(), String::new(), Condition::Running);
            return self.pinned.push((node, Face { name, id, card, condition }));
        };
        let role = |card: &Card| {
            head_width(
                "",
                &role_in_full(&card.role, if card.pins.detail { &card.detail } else { "" }),
            )
        };
        known.pins.role |= card.pins.role;
        known.pins.detail |= card.pins.detail;
        known.timer = known.timer.or(card.timer);
        if role(&card) > role(known) {
            (known.role, known.detail) = (card.role, card.detail);
        }
        for (nth, line) in card.lines.into_iter().enumerate() {
            match known.lines.get_mut(nth) {
                Some(own) if line_width(own, usize::MAX) >= line_width(&line, usize::MAX) => {}
                Some(own) => *own = line,
                None => known.lines.push(line),
            }
        }
        known.pins.lines = known.lines.len();
        // Its widest role may be set in bold.
        known.tone = Tone::Leading;
    }

    /// Makes room for the pinned parts of a scene, which no survey can foresee after a reader's action.
    pub(crate) fn widen(&mut self, scene: &Scene) {
        for node in scene.names.all() {
            let mut card = match scene.board.cards.get(node.index()) {
                Some(card) if card.pins == Pins::default() => continue,
                None if self.pinned.iter().all(|(other, _)| *other != node) => continue,
                _ => scene.card(node),
            };
            card.pins.lines = if scene.names.is_client(node) { 1 } else { card.pins.lines };
            self.pin(node, scene.cast.name(node), card);
        }
    }

    /// Returns true if a card has pinned parts.
    pub(super) fn has_pins(&self) -> bool {
        !self.pinned.is_empty()
    }

    /// Returns true if a server's role and its detail are pinned.
    pub(super) fn pins_detail(&self) -> bool {
        self.pinned.iter().any(|(_, face)| face.card.pins.detail)
    }

    /// How much of the pinned parts of servers, or of clients, the cards of one size show.
    pub(crate) fn fit(&self, size: CardSize, is_meant: &dyn Fn(NodeId) -> bool) -> Fit {
        let meant = self.pinned.iter().filter(|(node, _)| is_meant(*node));
        meant.map(|(_, face)| face.fit(size)).min().unwrap_or(Fit::Whole)
    }
}

/// The width that the log among some panels needs for all its values, in the type of a phone.
fn log_width(panels: &[Panel]) -> f64 {
    let width = |cell: &Cell| {
        badge_width(cell.generation, 16.0) + text::width(&cell.label, 13.0, true) + 18.0
    };
    let of_log = |panel: &Panel| match panel {
        Panel::Log { cells, .. } => Some(cells.iter().map(width).sum()),
        _ => None,
    };
    panels.iter().find_map(of_log).unwrap_or(0.0)
}

/// The least height of a picture, and the one that it would like.
fn heights(panel: Option<&Panel>) -> (f64, f64) {
    let rows = |count: usize, head: f64| {
        (head + 26.0 * count.clamp(1, 6) as f64, head + 34.0 * count.clamp(1, 10) as f64)
    };
    match panel {
        Some(Panel::Counts { counts, .. }) => {
            (42.0 * counts.len() as f64, 52.0 * counts.len() as f64)
        }
        Some(Panel::Plot { .. }) => (124.0, 140.0),
        Some(Panel::Log { .. }) => (96.0, 120.0),
        Some(Panel::Table { rows: all, .. }) => rows(all.len(), 28.0),
        Some(Panel::Chain { rows: all, .. }) => rows(2 * all.len(), 28.0),
        Some(Panel::Matrix { rows: all, .. }) => rows(all.len() + 1, 36.0),
        Some(Panel::Ring { .. } | Panel::Overlay { .. }) => (220.0, 420.0),
        _ => (140.0, 240.0),
    }
}
