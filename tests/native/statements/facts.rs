//! What is true in a run, found without the code that writes statuses and captions.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use interleave::player::lab::Lab;
use interleave::player::scene::Scene;
use interleave::scenario::free_play::FreePlay;
use interleave::sim::session::{Call, Outcome};
use interleave::sim::trace::{Event, EventKind, Note};
use interleave::view::{NodeId, Value};

/// The notes that only report what has happened, and therefore stay true.
const REPORTS: &[&str] = &[
    "restored",
    "request_redirected",
    "request_appended",
    "log_conflict_truncated",
    "entries_appended",
    "duplicate_request_suppressed",
    "timer_restarted",
    "promised",
    "accepted",
    "membership",
    "committed",
    "read_committed",
    "version_added",
    "vacuumed",
];

/// A run at one moment, and its past.
pub struct Facts {
    pub subject: &'static str,
    scene: Option<Rc<Scene>>,
    events: Vec<Rc<Event>>,
    calls: Vec<Call>,
}

impl Facts {
    pub fn new(play: &FreePlay) -> Facts {
        Facts { subject: play.subject, scene: None, events: Vec::new(), calls: Vec::new() }
    }

    /// Catches up with a run that has moved forward.
    pub fn follow(&mut self, lab: &mut Lab) {
        let steps = self.events.len() as u64 + 1..=lab.scene().step;
        self.events.extend(steps.map(|step| lab.read().event(step).expect("a trace")));
        self.calls = lab.read().session().calls();
        self.scene = Some(Rc::new(Scene::clone(lab.scene())));
    }

    pub fn scene(&self) -> &Scene {
        self.scene.as_ref().expect("it has followed a run")
    }

    fn id(&self, name: &str) -> NodeId {
        let mut all = self.scene().names.all();
        all.find(|id| self.scene().cast.name(*id) == name || self.scene().name(*id) == name)
            .expect(name)
    }

    pub fn servers(&self) -> impl Iterator<Item = &str> {
        self.scene().names.servers().map(|id| self.scene().cast.name(id))
    }

    /// `running`, `paused` or `down`.
    pub fn state(&self, name: &str) -> &'static str {
        match &self.scene().nodes[self.id(name).index()] {
            node if !node.up => "down",
            node if node.paused => "paused",
            _ => "running",
        }
    }

    pub fn running(&self) -> usize {
        self.servers().filter(|it| self.state(it) == "running").count()
    }

    /// Returns true if a node is up and has a role.
    pub fn is(&self, name: &str, role: &str) -> bool {
        self.state(name) != "down" && self.scene().nodes[self.id(name).index()].view.role == role
    }

    pub fn leaders(&self) -> Vec<&str> {
        self.servers().filter(|it| self.is(it, "leader")).collect()
    }

    pub fn value(&self, name: &str, field: &str) -> &Value {
        &self.scene().nodes[self.id(name).index()].view.field(field).expect(field).value
    }

    pub fn field(&self, name: &str, field: &str) -> String {
        self.value(name, field).show(self.scene().names)
    }

    /// Returns true if a field of the database lists a client.
    pub fn lists(&self, field: &str, client: &str) -> bool {
        matches!(self.value("n1", field), Value::Nodes(all) if all.contains(&self.id(client)))
    }

    pub fn is_cut(&self, from: &str, to: &str) -> bool {
        self.way(from, to).0
    }

    /// Whether the link from one node to another is cut, and whether it is held.
    fn way(&self, from: &str, to: &str) -> (bool, bool) {
        let (from, to) = (self.id(from), self.id(to));
        let way =
            self.scene().link(from, to).map(|it| if it.a == from { it.there } else { it.back });
        way.map_or((false, false), |way| (way.cut, way.held))
    }

    pub fn delivers(&self, from: &str, to: &str) -> bool {
        [from, to].map(|it| self.state(it)) == ["running"; 2]
            && self.way(from, to) == (false, false)
    }

    pub fn connects(&self, a: &str, b: &str) -> bool {
        self.delivers(a, b) && self.delivers(b, a)
    }

    /// Returns true if a chain of messages among three processes leads from one to another.
    pub fn informs(&self, from: &str, to: &str) -> bool {
        self.servers().any(|via| self.delivers(from, via) && self.delivers(via, to))
    }

    /// The number of servers that a node exchanges messages with, including itself.
    pub fn reach(&self, name: &str) -> usize {
        self.servers().filter(|other| self.connects(name, other)).count()
    }

    pub fn best_reach(&self) -> usize {
        self.servers().map(|it| self.reach(it)).max().unwrap_or(0)
    }

    /// The size of a quorum of five, and the word for it.
    pub fn quorum(&self) -> (usize, &'static str) {
        if self.scene().has_flaw("quorum_too_small") { (2, "quorum") } else { (3, "majority") }
    }

    pub fn is_violated(&self) -> bool {
        self.events.iter().any(|event| !event.broke.is_empty())
    }

    pub fn notes(&self, id: &str) -> impl DoubleEndedIterator<Item = (&Event, &Note)> {
        let all =
            self.events.iter().flat_map(|event| event.notes.iter().map(move |it| (&**event, it)));
        all.filter(move |(_, note)| note.id == id)
    }

    /// The values that three acceptors have ever accepted in one ballot.
    pub fn chosen(&self) -> BTreeSet<&str> {
        let mut votes: BTreeMap<&str, BTreeSet<_>> = BTreeMap::new();
        for (event, note) in self.notes("accepted") {
            votes.entry(&note.text).or_default().insert(event.node);
        }
        votes.retain(|_, acceptors| acceptors.len() >= 3);
        votes.into_keys().filter_map(|proposal| proposal.split(' ').next()).collect()
    }

    /// Returns true if a server that has promised a proposer's ballot had accepted a value by then.
    pub fn has_heard_of_value(&self, proposer: &str) -> bool {
        let Value::Nodes(promises) = self.value(proposer, "promises") else { return false };
        let ballot = format!(" {}", self.field(proposer, "ballot"));
        let mut promised = self.notes("promised").filter(|(event, note)| {
            note.text.ends_with(&ballot) && event.node.is_some_and(|it| promises.contains(&it))
        });
        promised.any(|(promise, _)| {
            self.notes("accepted").any(|(it, _)| it.node == promise.node && it.step < promise.step)
        })
    }

    /// The number of servers on the latest ring, and whether all keys have arrived there.
    pub fn ring(&self) -> (usize, bool) {
        let (mut latest, mut settled) = (vec![1, 2, 3], vec![1, 2, 3]);
        for (event, note) in self.notes("membership") {
            let (_, servers) = note.text.split_once(':').expect("a list");
            latest = servers.chars().filter_map(|letter| letter.to_digit(10)).collect();
            if event.notes.iter().any(|note| note.id == "settled") {
                settled.clone_from(&latest);
            }
        }
        (latest.len(), latest == settled)
    }

    pub fn calls(&self, client: &str) -> impl DoubleEndedIterator<Item = &Call> {
        let client = self.id(client);
        self.calls.iter().filter(move |call| call.client == client)
    }

    /// The call that a client has sent, and that has not ended.
    pub fn in_flight(&self, client: &str) -> Option<&Call> {
        self.calls(client).find(|call| call.outcome == Outcome::Open && call.attempts > 0)
    }

    /// Returns true if the timeout of a client has passed for the call that it still waits for.
    pub fn is_overdue(&self, client: &str) -> bool {
        self.in_flight(client).is_some_and(|call| call.attempts > 1)
    }

    /// Returns true if a message from a server has ended a call of a client within the last 3 s.
    pub fn has_answered(&self, server: &str, client: &str) -> bool {
        self.calls(client).any(|call| {
            let Outcome::Done { step, at, .. } = call.outcome else { return false };
            let kind = &self.events[step as usize - 1].kind;
            matches!(kind, EventKind::Receive { message, .. } if message.from == self.id(server))
                && self.scene().now <= at + 3_000_000
        })
    }

    /// Returns true for the sentence of a past action, violation or report, and for no sentence.
    pub fn is_history(&self, text: &str) -> bool {
        let teller = &self.scene().teller;
        let tells = |event: &&Rc<Event>| {
            let is_action =
                matches!(event.kind, EventKind::Action { .. }) && event.notes.is_empty();
            let mut reports = event.notes.iter().filter(|note| REPORTS.contains(&note.id));
            (is_action || !event.broke.is_empty()) && teller.sentence(event) == text
                || reports.any(|note| teller.retell(&note.plain) == text)
        };
        let is_claim = super::kinds::find(self.subject, text).is_some();
        text.is_empty() || !is_claim && self.events.iter().rev().any(|event| tells(&event))
    }

    /// Returns a client's card that names another call than the one in flight, or a tally that says
    /// “enough” although its node reaches too few servers.
    pub fn wrong_card(&self, scene: &Scene) -> Option<String> {
        for id in scene.names.clients() {
            let (name, shown) = (scene.cast.name(id), scene.last_call(id));
            if self.in_flight(name).is_some_and(|call| Some(call) != shown) {
                return Some(format!("{name}: {shown:?}"));
            }
        }
        for node in scene.staged.nodes.iter().filter(|node| node.up) {
            let is_near = |it: &&str| {
                self.state(it) == "running"
                    && !self.is_cut(it, &node.name)
                    && !self.is_cut(&node.name, it)
            };
            let near = self.servers().filter(is_near).count() as u32;
            if let Some(tally) =
                node.view.quorums.iter().find(|it| it.reached() && near < it.needed)
            {
                return Some(format!("{}: {}", node.name, tally.count()));
            }
        }
        None
    }
}
