//! Evaluates a fact at the current position of a run, and says why it does not hold.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use super::compare::{holds, look_alike};
use crate::syntax::action::print_target;
use crate::syntax::expect::{CallState, Condition, Counted, Fact, FieldFact, LoadFact, Op};
use crate::syntax::units::show_share;
use interleave_catalog as catalog;
use interleave_model::types::{NodeId, Span, Time};
use interleave_model::view::{Panel, Value, show_generation};
use interleave_sim::action::Target;
use interleave_sim::meter::{Metric, rounded};
use interleave_sim::session::{Call, NodeSnapshot, Outcome, Session};
use interleave_sim::{Solution, region};

/// Passing over this many open requests costs about as much as reading a node.
const REQUESTS_PER_LOOK: u64 = 500;

/// A position of a run at which facts are evaluated. Each node's state is read at most once.
pub struct Scene<'a> {
    session: &'a dyn Session,
    snapshots: RefCell<Vec<Option<Rc<NodeSnapshot>>>>,
    calls: RefCell<Option<Rc<Vec<Call>>>>,
    looks: Cell<u64>,
    /// A key or value that a fact has missed only by its spelling.
    lookalike: Cell<Option<String>>,
}

/// `Ok` if the fact holds, or else the actual state.
pub type Judged = Result<(), String>;

impl<'a> Scene<'a> {
    /// The present position.
    pub fn new(session: &'a dyn Session) -> Scene<'a> {
        let names = session.names();
        let count = (names.servers + names.clients) as usize;
        Scene {
            session,
            snapshots: RefCell::new(vec![None; count]),
            calls: RefCell::new(None),
            looks: Cell::new(0),
            lookalike: Cell::new(None),
        }
    }

    /// The amount of work so far: nodes and calls read.
    pub fn looks(&self) -> u64 {
        self.looks.get()
    }

    /// Returns a key or value that a fact has missed only by its spelling, since the last call.
    pub(super) fn take_lookalike(&self) -> Option<String> {
        self.lookalike.take()
    }

    fn note_spelling(&self, found: &str, wanted: &str) {
        if look_alike(found, wanted) {
            self.lookalike.set(Some(found.to_string()));
        }
    }

    /// Judges a fact.
    pub fn judge(&self, fact: &Fact) -> Judged {
        self.judge_at(fact, self.session.now())
    }

    /// Judges a fact at a time before the next event.
    pub fn judge_at(&self, fact: &Fact, now: Time) -> Judged {
        self.looks.set(self.looks.get() + 1);
        match fact {
            Fact::Role(target, role) => {
                self.each(target, |snapshot| match self.has_role(snapshot, *role) {
                    true => Ok(()),
                    false if !snapshot.up => Err(format!("{} was down", snapshot.name)),
                    false => Err(format!("{} was {}", snapshot.name, snapshot.view.role)),
                })
            }
            Fact::Condition(target, condition) => {
                self.each(target, |snapshot| match is_so(snapshot, *condition) {
                    true => Ok(()),
                    false => Err(format!("{} was {}", snapshot.name, condition_of(snapshot))),
                })
            }
            Fact::Field(field) => match field.question() {
                Some(question) => self.judge_question(&question, field),
                None => self.each(&field.target, |snapshot| self.judge_field(snapshot, field)),
            },
            Fact::Log(target, wanted) => self.each(target, |snapshot| judge_log(snapshot, wanted)),
            Fact::Row { target, key, value } => {
                self.each(target, |snapshot| self.judge_row(snapshot, key, value))
            }
            Fact::Count(counted, op, number) => self.judge_count(*counted, *op, *number),
            Fact::Answer { client, number, value } => self.judge_answer(*client, *number, value),
            Fact::Calls(client, state, op, number) => {
                self.judge_calls(*client, *state, *op, *number)
            }
            Fact::Load(fact) => self.judge_load(fact, now),
            Fact::Note(note) => match self.session.notes_reached() >> note & 1 {
                1 => Ok(()),
                _ => Err("it was not reported".to_string()),
            },
            Fact::Reached(property) => match self.session.verdicts()[*property].finding.is_some() {
                true => Ok(()),
                false => Err("it was not reached".to_string()),
            },
        }
    }

    fn snapshot(&self, node: NodeId) -> Rc<NodeSnapshot> {
        let slot = &mut self.snapshots.borrow_mut()[node.index()];
        if let Some(snapshot) = slot {
            return snapshot.clone();
        }
        self.looks.set(self.looks.get() + 1);
        let mut snapshot = self.session.node(node);
        // The ids of a design's nodes are nowhere in its text.
        if catalog::listing(self.session.info().id).is_some_and(|it| it.is_composed) {
            snapshot.name = self.session.setup().name_of(node).unwrap_or(snapshot.name);
        }
        let snapshot = Rc::new(snapshot);
        *slot = Some(snapshot.clone());
        snapshot
    }

    fn calls(&self) -> Rc<Vec<Call>> {
        let mut calls = self.calls.borrow_mut();
        let calls = calls.get_or_insert_with(|| Rc::new(self.session.calls()));
        self.looks.set(self.looks.get() + calls.len() as u64);
        calls.clone()
    }

    fn has_role(&self, node: &NodeSnapshot, role: usize) -> bool {
        let role = catalog::roles(self.session.info()).nth(role);
        node.up && role.is_some_and(|role| role.covers(&node.view))
    }

    /// The selected nodes, resolved as for an action.
    fn resolve(&self, target: &Target) -> Vec<Rc<NodeSnapshot>> {
        let servers = self.session.names().servers();
        let word = match target {
            Target::Node(node) => return vec![self.snapshot(*node)],
            Target::All => return servers.map(|node| self.snapshot(node)).collect(),
            Target::Role(word) => word,
        };
        let is_group = || self.session.setup().groups().any(|(name, _)| name == word);
        let role = catalog::roles(self.session.info()).find(|role| role.is_named(word));
        let Some(role) = role.filter(|_| !is_group()) else {
            let (setup, regions) = (self.session.setup(), self.session.setup().regions());
            if let Some(place) = region::named(&regions, word) {
                let own = servers.filter(|node| regions[place].nodes.contains(node));
                return own.map(|node| self.snapshot(node)).collect();
            }
            let members = setup.groups().filter(|(name, _)| region::same_name(name, word));
            return members.map(|(_, node)| self.snapshot(node)).collect();
        };
        let snapshots = servers.map(|node| self.snapshot(node));
        let snapshots = snapshots.filter(|snapshot| snapshot.up && role.covers(&snapshot.view));
        if word == role.plural() {
            return snapshots.collect();
        }
        snapshots
            .max_by_key(|snapshot| (snapshot.view.generation, !snapshot.id.0))
            .into_iter()
            .collect()
    }

    fn each(&self, target: &Target, judge: impl Fn(&NodeSnapshot) -> Judged) -> Judged {
        let snapshots = self.resolve(target);
        if snapshots.is_empty() {
            let word = print_target(target, self.session.names());
            return Err(format!("no node was {word}"));
        }
        snapshots.iter().try_for_each(|snapshot| judge(snapshot))
    }

    /// Compares a value with that of a fact. The error is the value's text.
    fn compare(&self, value: &Value, is_set: bool, fact: &FieldFact) -> Judged {
        let shown = value.show(self.session.names());
        self.note_spelling(&shown, &fact.value);
        match holds(self.session, (value, &shown, is_set), fact.op, &fact.value) {
            true => Ok(()),
            false => Err(shown),
        }
    }

    fn judge_field(&self, snapshot: &NodeSnapshot, fact: &FieldFact) -> Judged {
        let Some(field) = snapshot.view.field(&fact.name) else {
            return Err(format!("{} had no field {} then", snapshot.name, fact.name));
        };
        let value = match (&field.value, fact.of) {
            (Value::PerNode(pairs), Some(of)) => {
                let entry = pairs.iter().find(|(node, _)| *node == of);
                entry.map_or(Value::None, |(_, number)| Value::Int(*number))
            }
            (value, None) => value.clone(),
            (_, Some(_)) => return Err(format!("{} does not have a value per node", fact.name)),
        };
        let Err(shown) = self.compare(&value, false, fact) else { return Ok(()) };
        Err(format!("{}.{} was {shown}", snapshot.name, fact.name))
    }

    fn judge_row(&self, snapshot: &NodeSnapshot, key: &str, wanted: &str) -> Judged {
        let rows = snapshot.view.panels.iter().find_map(|panel| match panel {
            Panel::Table { rows, .. } => Some(rows),
            _ => None,
        });
        let Some(rows) = rows else { return Err(format!("{} shows no table", snapshot.name)) };
        let found = rows.iter().find(|(name, _)| name == key);
        if found.is_none() {
            rows.iter().for_each(|(name, _)| self.note_spelling(name, key));
        }
        let found = found.map_or("absent", |(_, value)| value.as_str());
        self.note_spelling(found, wanted);
        if found == wanted {
            Ok(())
        } else {
            Err(format!("{key} was {found} at {}", snapshot.name))
        }
    }

    fn judge_question(&self, question: &[&str], fact: &FieldFact) -> Judged {
        let names = self.session.names();
        self.looks.set(self.looks.get() + u64::from(names.servers));
        let Solution { value, is_set, explanation } = answer(self.session, question)?;
        let Err(shown) = self.compare(&value, is_set, fact) else { return Ok(()) };
        match explanation.trim_end_matches('.') {
            same if same == shown => Err(format!("the answer was {shown}")),
            explanation => Err(format!("the answer was {shown}. {explanation}")),
        }
    }

    /// The value that a fact compares. `None` for a latency if nothing was answered.
    #[doc(hidden)]
    pub fn measure(&self, fact: &LoadFact, now: Time) -> Option<u64> {
        match self.session.truth().and_then(|truth| truth.meter()) {
            Some(meter) if fact.is_share => {
                self.looks.set(self.looks.get() + meter.open() as u64 / REQUESTS_PER_LOOK);
                Some(meter.share(fact.metric, fact.recent, now))
            }
            Some(meter) if fact.recent => meter.recent(fact.metric, now),
            Some(meter) => meter.total(fact.metric),
            None => (!fact.metric.is_latency()).then_some(0),
        }
    }

    /// Returns true for a share of the last second's requests, if none of them has ended.
    pub(crate) fn is_share_of_nothing(&self, fact: &Fact) -> bool {
        let Fact::Load(fact @ LoadFact { recent: true, is_share: true, .. }) = fact else {
            return false;
        };
        let share = |metric| self.measure(&LoadFact { metric, ..*fact }, self.session.now());
        [Metric::Answered, Metric::Errors].map(share) == [Some(0); 2]
    }

    fn judge_load(&self, fact: &LoadFact, now: Time) -> Judged {
        let LoadFact { metric, op, value, is_share, .. } = *fact;
        let found = self.measure(fact, now);
        // A percentile is an estimate, so it also equals its first two digits.
        let is_rough =
            matches!(metric, Metric::Percentile(..100) | Metric::Quantile(_)) && !op.is_order();
        let compared = |found| if is_rough && rounded(found) == value { value } else { found };
        match found.ok_or("no request was answered")? {
            found if op.compare(compared(found), value) => Ok(()),
            found if is_share => Err(format!("it was {}", show_share(found as u32))),
            found if metric.is_latency() => Err(format!("it was {}", Span(found))),
            found => Err(format!("it was {found}")),
        }
    }

    fn judge_count(&self, counted: Counted, op: Op, number: u64) -> Judged {
        let servers = self.session.names().servers();
        let snapshots = servers.map(|node| self.snapshot(node));
        let counted: Vec<String> = match counted {
            Counted::Role(role) => {
                let snapshots = snapshots.filter(|snapshot| self.has_role(snapshot, role));
                snapshots.map(|snapshot| snapshot.name.clone()).collect()
            }
            Counted::Condition(condition) => {
                let snapshots = snapshots.filter(|snapshot| is_so(snapshot, condition));
                snapshots.map(|snapshot| snapshot.name.clone()).collect()
            }
        };
        if op.compare(counted.len() as u64, number) {
            return Ok(());
        }
        match counted.as_slice() {
            [] => Err("there were none".to_string()),
            some => Err(format!("there were {}: {}", some.len(), some.join(" "))),
        }
    }

    fn judge_answer(&self, client: NodeId, number: u64, value: &str) -> Judged {
        let calls = self.calls();
        let mut of_client = calls.iter().filter(|call| call.client == client);
        match of_client.nth(number as usize - 1) {
            None => Err("there was no such call".to_string()),
            Some(call) => match &call.outcome {
                Outcome::Done { out, .. } if out == value => Ok(()),
                Outcome::Done { out, .. } => {
                    self.note_spelling(out, value);
                    Err(format!("the answer to {} was {out}", call.op))
                }
                Outcome::Open => Err(format!("{} was not answered", call.op)),
                Outcome::Refused { why, .. } => Err(format!("{} was refused: {why}", call.op)),
                Outcome::Unknown { .. } => Err(format!("the client gave up on {}", call.op)),
            },
        }
    }

    fn judge_calls(&self, client: NodeId, state: CallState, op: Op, number: u64) -> Judged {
        let calls = self.calls();
        let fits = |call: &&Call| {
            call.client == client
                && match (&call.outcome, state) {
                    (_, CallState::Any) => true,
                    (Outcome::Open, state) => state == CallState::Open,
                    (Outcome::Done { .. }, state) => state == CallState::Done,
                    (Outcome::Refused { .. }, state) => state == CallState::Refused,
                    (Outcome::Unknown { .. }, state) => state == CallState::Unknown,
                }
        };
        let count = calls.iter().filter(fits).count() as u64;
        if op.compare(count, number) { Ok(()) } else { Err(format!("it was {count}")) }
    }
}

/// Answers a question of the protocol. Code of the page must call this in place of the session's
/// method, because the first download does not hold the answers of its engine.
#[doc(hidden)]
pub fn answer(session: &dyn Session, words: &[&str]) -> Result<Solution, String> {
    catalog::consensus::raft::link_answers();
    session.answer(words)
}

fn is_so(snapshot: &NodeSnapshot, condition: Condition) -> bool {
    match condition {
        Condition::Up => snapshot.up,
        Condition::Down => !snapshot.up,
        Condition::Paused => snapshot.up && snapshot.paused,
    }
}

fn condition_of(snapshot: &NodeSnapshot) -> &'static str {
    match (snapshot.up, snapshot.paused) {
        (false, _) => "down",
        (true, true) => "paused",
        (true, false) => "up",
    }
}

fn judge_log(snapshot: &NodeSnapshot, wanted: &[u64]) -> Judged {
    let log = snapshot.view.panels.iter().find_map(|panel| match panel {
        Panel::Log { cells, .. } => Some(cells),
        _ => None,
    });
    let Some(cells) = log else { return Err(format!("{} shows no log", snapshot.name)) };
    if cells.iter().map(|cell| cell.generation).eq(wanted.iter().copied()) {
        return Ok(());
    }
    let shown: Vec<String> = cells.iter().map(|cell| show_generation(cell.generation)).collect();
    let shown = if shown.is_empty() { "empty".to_string() } else { shown.join(" ") };
    Err(format!("the log of {} was {shown}", snapshot.name))
}
