//! What a layout has to know about a run.
//!
//! Cards keep their size while a run plays, so the size cannot follow what they show at one moment.
//! [`Needs::survey`] plays the beginning of the run in advance and notes the largest contents.

use super::card::{head_width, line_width, role_in_full};
use crate::draw::client;
use crate::draw::faults;
use crate::draw::notices::Notices;
use crate::draw::scene::Scene;
use crate::draw::sides::{self, Sides};
use crate::sim::session::Session;
use crate::types::NodeNames;
use crate::view::{Arrangement, Card, Cast};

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
}

impl Needs {
    /// Finds the needs of a run. The result does not depend on the run's position.
    pub fn survey(session: &dyn Session) -> Needs {
        let (names, cast) = (session.names(), session.cast());
        let mut needs = Needs { open: session.setup().script.is_empty(), ..Needs::default() };
        if names.servers + names.clients > CARDS_MAX {
            return needs;
        }

        let mut run = session.fork();
        run.seek(0);
        for step in 0..SURVEYED {
            if step < CLOSELY || step % STRIDE == 0 {
                needs.note(&*run, &cast);
            }
            if run.in_flight() > BUSY || !run.step() {
                break;
            }
        }
        needs.note(&*run, &cast);
        needs
    }

    fn note(&mut self, run: &dyn Session, cast: &Cast) {
        let board = run.board();
        for (node, card) in run.names().servers().zip(&board.cards) {
            let name = cast.name(node);
            self.lines = self.lines.max(card.lines.len()).min(Card::LINES_MAX);
            for line in &card.lines {
                self.values = self.values.max(line_width(line, FEW_CHIPS));
                self.chips = self.chips.max(line_width(line, usize::MAX));
            }
            self.name = self.name.max(head_width(name, ""));
            self.role = self.role.max(head_width(name, &card.role));
            self.detail =
                self.detail.max(head_width(name, &role_in_full(&card.role, &card.detail)));
        }
        for call in run.last_calls().1 {
            let line = client::card(Some(&call)).lines.first().map_or(0.0, |it| line_width(it, 0));
            self.client = self.client.max(line).max(head_width(cast.name(call.client), "c1"));
        }
        self.notices.widen(Notices::new(board.remark.as_ref(), &run.verdicts(), cast));
    }
}

/// The facts about a run on which its layout depends. Few events change them.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Cluster {
    /// The nodes.
    pub names: NodeNames,
    /// The shape of the system.
    pub shape: Arrangement,
    /// The islands of a partition.
    pub islands: Option<Sides>,
    /// The room that cards and notices need.
    pub needs: Needs,
    /// True if all links have the same fault, which is then named once.
    pub troubled: bool,
}

impl Cluster {
    /// The cluster of a scene.
    pub fn new(scene: &Scene, needs: &Needs) -> Cluster {
        let mut needs = needs.clone();
        needs.notices.widen(Notices::of(scene));
        Cluster {
            names: scene.names,
            shape: scene.board.arrangement.clone(),
            islands: sides::islands(scene),
            needs,
            troubled: faults::everywhere(scene).is_some(),
        }
    }

    /// Peers with ordinary cards, of which nothing else is known.
    pub fn plain(names: NodeNames) -> Cluster {
        let needs = Needs { lines: 1, values: 160.0, ..Needs::default() };
        Cluster { names, shape: Arrangement::Circle, islands: None, needs, troubled: false }
    }
}
