//! Follows an update from the node that got its request: which messages carry it, which nodes hold it,
//! and what happens to them.
//!
//! A message carries the update if its sender holds the update and its body contains the value and
//! the key. If no message does, the messages that follow from the request count instead.

use std::collections::{BTreeMap, BTreeSet};

use super::Moment;
use super::chain::Chain;
use super::faults::Faults;
use super::update::{Missing, Update, words};
use interleave_model::types::{MessageName, NodeId};
use interleave_model::view::Panel;
use interleave_sim::action::{Action, Target};
use interleave_sim::kinds;
use interleave_sim::session::{Call, LossReason, Session};
use interleave_sim::trace::{Event, EventKind, Sent};

/// The fields of a body whose numbers are no values.
const IDS: [&str; 2] = ["msg_id", "in_reply_to"];

/// The ways of all updates that a wrong answer may lack.
pub struct Ways {
    pub read: Call,
    pub asked: Moment,
    /// The node that has answered.
    pub server: NodeId,
    /// That node and those that it has consulted, in this order.
    pub readers: Vec<NodeId>,
    /// The most trustworthy first.
    pub all: Vec<Way>,
    pub faults: Faults,
    /// The sender and the receiver of each message between servers.
    pub links: BTreeSet<[NodeId; 2]>,
    chain: Chain,
}

/// What shows that a message of a holder carries the update.
#[derive(Clone, Copy, PartialEq)]
pub enum Sign {
    /// Its body has the value, and the key.
    Named,
    /// It follows from the request. That finds a value in an encoding of the code's own.
    Caused,
    /// Nothing: any message may carry a sum.
    Any,
}

pub struct Way {
    pub update: Update,
    pub sign: Sign,
    /// The node that got the request.
    pub origin: Option<NodeId>,
    /// When that node has first crashed with nothing on its disk.
    pub origin_emptied: Option<Moment>,
    pub holders: BTreeMap<NodeId, Holder>,
    /// The messages that carry it to nodes that may need it, by their sender and number.
    pub carriers: BTreeMap<(NodeId, u32), Carrier>,
    chain: Chain,
}

/// A node that has got the update.
pub struct Holder {
    pub since: Moment,
    /// The message that has brought it, unless that was the request.
    pub source: Option<Carrier>,
    pub has_passed_it_on: bool,
    /// What may have taken it away again.
    pub harm: Option<Harm>,
}

pub enum Harm {
    /// A crash. Its disk may have kept the update.
    Crash {
        moment: Moment,
        may_be_stored: bool,
    },
    Wipe(Moment),
    /// A message that was sent without the update arrives after it, late or for the second time.
    Older {
        moment: Moment,
        message: MessageName,
        kind: String,
    },
}

#[derive(Clone)]
pub struct Carrier {
    pub message: MessageName,
    pub to: NodeId,
    /// Its label on the stage.
    pub words: String,
    pub sent: Moment,
    pub lost: Option<(Moment, LossReason)>,
}

impl Ways {
    pub fn new(Missing { read, server, updates }: Missing) -> Ways {
        let is_sum = updates.iter().all(|update| update.words.is_empty());
        let signs = [if is_sum { Sign::Any } else { Sign::Named }, Sign::Caused];
        let with = |sign| updates.iter().map(move |update| Way::new(update.clone(), sign));
        Ways {
            asked: Moment { step: read.called_step, at: read.called_at },
            server,
            readers: Vec::new(),
            all: signs.into_iter().flat_map(with).collect(),
            faults: Faults::default(),
            links: BTreeSet::new(),
            chain: Chain::of(&read),
            read,
        }
    }

    pub fn note(&mut self, run: &dyn Session, event: &Event) {
        self.faults.note(event);
        if let Some(node) = event.node.filter(|node| !run.names().is_client(*node)) {
            let inner = event.sent.iter().filter(|sent| !run.names().is_client(sent.to));
            self.links.extend(inner.map(|sent| [node, sent.to]));
            if self.chain.note(run, event) && !self.readers.contains(&node) {
                self.readers.push(node);
            }
        }
        // What happens to a node after it was asked does not explain its answer.
        let is_too_late = event.node.is_some_and(|node| self.readers.contains(&node));
        for way in self.all.iter_mut().filter(|_| !is_too_late) {
            way.note(run, event);
        }
    }
}

impl Way {
    fn new(update: Update, sign: Sign) -> Way {
        let (holders, carriers, chain) =
            (BTreeMap::new(), BTreeMap::new(), Chain::of(&update.call));
        Way { update, sign, origin: None, origin_emptied: None, holders, carriers, chain }
    }

    fn note(&mut self, run: &dyn Session, event: &Event) {
        if event.step <= self.update.call.called_step {
            return;
        }
        let is_caused = self.chain.note(run, event);
        match (&event.kind, event.node) {
            (EventKind::Receive { .. }, Some(node)) if is_caused && self.origin.is_none() => {
                self.origin = Some(node);
                self.holders.insert(node, Holder::new(event, None));
            }
            (EventKind::Receive { message, kind, summary }, Some(node)) => {
                self.arrival(event, node, *message, kinds::named(kind, summary).0);
            }
            (EventKind::Missed { message, .. }, _) => self.loss(run, event, *message),
            (EventKind::Action { action, no_effect: None }, _) => self.action(run, event, action),
            _ => {}
        }
        for gone in event.status.iter().flat_map(|status| &status.lost) {
            self.loss(run, event, gone.message);
        }
        if is_caused || self.sign != Sign::Caused {
            for sent in event.sent.iter().filter(|sent| !run.names().is_client(sent.to)) {
                self.departure(run, event, sent);
            }
        }
    }

    fn departure(&mut self, run: &dyn Session, event: &Event, sent: &Sent) {
        let Sent { message, to, lost, .. } = *sent;
        let is_needed = self.holders.get(&to).is_none_or(|holder| holder.harm.is_some());
        let Some(sender) = self.holders.get_mut(&message.from) else { return };
        let is_news = is_needed || sender.harm.is_some() || !sender.has_passed_it_on;
        if !is_news || self.sign == Sign::Named && !may_name(&body(run, message), &self.update) {
            return;
        }
        sender.has_passed_it_on = true;
        if self.sign == Sign::Named {
            sender.harm = None;
        }
        if is_needed {
            let (words, sent) = (run.message_words(message).unwrap_or_default(), Moment::of(event));
            let carrier = Carrier { message, to, words, sent, lost: lost.map(|why| (sent, why)) };
            self.carriers.insert((message.from, message.number), carrier);
        }
    }

    fn arrival(&mut self, event: &Event, node: NodeId, message: MessageName, kind: &str) {
        if let Some(carrier) = self.carriers.get(&(message.from, message.number)) {
            let new = || Holder::new(event, Some(carrier.clone()));
            self.holders.entry(node).or_insert_with(new).harm = None;
            return;
        }
        let sent = event.cause.unwrap_or(0);
        let lacks_it = self.holders.get(&message.from).is_none_or(|it| it.since.step > sent);
        let is_older = lacks_it && self.sign == Sign::Named;
        let Some(holder) = self.holders.get_mut(&node).filter(|_| is_older) else { return };
        let is_overtaken = holder.source.as_ref().is_some_and(|source| {
            let is_alike = source.words.split(' ').next() == Some(kind);
            is_alike && sent < source.sent.step
        });
        if is_overtaken || message.copy > 1 && sent < holder.since.step {
            let (moment, kind) = (Moment::of(event), kind.to_string());
            holder.harm.get_or_insert(Harm::Older { moment, message, kind });
        }
    }

    fn loss(&mut self, run: &dyn Session, event: &Event, message: MessageName) {
        let Some(carrier) = self.carriers.get_mut(&(message.from, message.number)) else { return };
        let loss = run.losses().into_iter().find(|loss| loss.flight.name == message);
        let why = loss.map_or(LossReason::Down, |loss| loss.why);
        carrier.lost.get_or_insert((Moment::of(event), why));
    }

    fn action(&mut self, run: &dyn Session, event: &Event, action: &Action) {
        let moment = Moment::of(event);
        for (node, holder) in &mut self.holders {
            let is_down = event.status.as_ref().is_some_and(|it| it.nodes[node.index()].down);
            let is_gone = holder.harm.as_ref().is_some_and(Harm::is_final);
            match action {
                _ if is_gone => {}
                Action::Crash(_) if is_down && !matches!(holder.harm, Some(Harm::Crash { .. })) => {
                    let may_be_stored =
                        self.sign == Sign::Named && may_name(&disk(run, *node), &self.update);
                    holder.harm = Some(Harm::Crash { moment, may_be_stored });
                    if self.origin == Some(*node) && disk(run, *node).is_empty() {
                        self.origin_emptied.get_or_insert(moment);
                    }
                }
                Action::Wipe(target) if event.node == Some(*node) || *target == Target::All => {
                    holder.harm = Some(Harm::Wipe(moment));
                }
                _ => {}
            }
        }
    }
}

impl Harm {
    /// Returns true if the node cannot have kept the update.
    pub fn is_final(&self) -> bool {
        matches!(self, Harm::Wipe(_) | Harm::Crash { may_be_stored: false, .. })
    }
}

impl Holder {
    fn new(event: &Event, source: Option<Carrier>) -> Holder {
        Holder { since: Moment::of(event), source, has_passed_it_on: false, harm: None }
    }
}

/// Returns true if a text has the words of an update, or was shortened and so may have had them.
fn may_name(text: &str, update: &Update) -> bool {
    let all = Vec::from_iter(words(text));
    let has = |wanted: &String| {
        let is_id = |place: usize| place > 0 && IDS.contains(&all[place - 1]);
        all.iter().enumerate().any(|(place, word)| word == wanted && !is_id(place))
    };
    text.contains('…') || update.words.iter().all(has)
}

fn body(run: &dyn Session, message: MessageName) -> String {
    let fields = run.message(message).into_iter().flat_map(|view| view.fields);
    fields.filter(|field| field.name == "body").map(|it| it.value.show(run.names())).collect()
}

fn disk(run: &dyn Session, node: NodeId) -> String {
    let rows = run.node(node).view.panels.into_iter().flat_map(|panel| match panel {
        Panel::Table { title: "disk", rows, .. } => rows,
        _ => Vec::new(),
    });
    rows.map(|(key, value)| format!("{key} {value} ")).collect()
}
