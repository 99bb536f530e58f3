//! Finds where an update has stopped on its way to the nodes that were asked, and says so.

use std::collections::BTreeSet;

use super::way::{Carrier, Harm, Holder, Sign, Way, Ways};
use super::{Moment, seconds};
use crate::fuzz::user_code::mishaps::{Kind, Mishap};
use interleave_blocks::phrases::counted;
use interleave_model::types::{MessageName, NodeId};
use interleave_sim::session::{Outcome, Session};

/// The end of a way.
struct Stop {
    kind: Kind,
    moment: Moment,
    /// The last node that had the update.
    holder: NodeId,
    message: Option<MessageName>,
    /// What has happened there.
    clause: String,
}

/// Looks at one way of the update.
struct Search<'a> {
    ways: &'a Ways,
    way: &'a Way,
    run: &'a dyn Session,
}

/// Returns the stop of the first way that has one.
pub fn find(ways: &Ways, run: &dyn Session) -> Option<Mishap> {
    let sums = ways.all.iter().filter(|way| way.sign == Sign::Any);
    let vanished = sums.map(|way| Search { ways, way, run }).find_map(|it| it.tell(it.vanished()?));
    if vanished.is_some() {
        return vanished;
    }
    let named = ways.all.first().filter(|way| way.sign == Sign::Named);
    // Messages that name the value leave nothing to guess.
    let is_certain = named.is_some_and(|way| !way.carriers.is_empty());
    let all = ways.all.iter().filter(|way| !is_certain || way.sign == Sign::Named);
    let at_fault = all.map(|way| Search { ways, way, run }).find_map(|it| it.tell(it.at_fault()?));
    at_fault.or_else(|| {
        let is_encoded = !is_certain && ways.all.iter().any(|way| !way.carriers.is_empty());
        let search = Search { ways, way: named.filter(|_| !is_encoded)?, run };
        search.tell(search.without_fault()?)
    })
}

impl Search<'_> {
    /// The only node that had the update has crashed. Of all additions to a sum, that one is lost for sure.
    fn vanished(&self) -> Option<Stop> {
        let (holder, moment) = self.way.origin.zip(self.way.origin_emptied)?;
        let mut early = self.way.carriers.values().filter(|it| it.sent.step < moment.step);
        if early.any(|carrier| carrier.lost.is_none()) {
            return None;
        }
        let (name, at) = (self.name(holder), seconds(moment.at));
        let clause = format!("{name} crashes at {at}, before any other node has it");
        Some(Stop { kind: Kind::Node, moment, holder, message: None, clause })
    }

    /// A node that was asked has lost the update, or it has never got there.
    fn at_fault(&self) -> Option<Stop> {
        let (readers, holders) = (&self.ways.readers, &self.way.holders);
        let harmed = |is_stored: bool| {
            readers.iter().find_map(|node| {
                let harm = holders.get(node)?.harm.as_ref()?;
                let may_be_stored = matches!(harm, Harm::Crash { may_be_stored: true, .. });
                (may_be_stored == is_stored).then(|| self.harm(*node, harm))
            })
        };
        let lacking =
            Vec::from_iter(readers.iter().copied().filter(|it| !holders.contains_key(it)));
        harmed(false)
            .or_else(|| self.undelivered(&lacking))
            .or_else(|| self.undelivered(&self.upstream(&lacking)))
            .or_else(|| self.kept_back().filter(|_| !lacking.is_empty()))
            .or_else(|| harmed(true))
    }

    /// The nodes without the update that send to these, directly or through each other. If a node has
    /// never got a message, nothing shows who would send to it.
    fn upstream(&self, lacking: &[NodeId]) -> Vec<NodeId> {
        let (links, holders) = (&self.ways.links, &self.way.holders);
        let (mut found, mut open) = (BTreeSet::new(), lacking.to_vec());
        while let Some(node) = open.pop() {
            let has_senders = links.iter().any(|[_, to]| *to == node);
            for other in self.run.names().servers().filter(|it| !holders.contains_key(it)) {
                if (!has_senders || links.contains(&[other, node])) && found.insert(other) {
                    open.push(other);
                }
            }
        }
        found.into_iter().collect()
    }

    /// The first message that would have brought the update to one of some nodes in time.
    fn undelivered(&self, nodes: &[NodeId]) -> Option<Stop> {
        let carriers = self.way.carriers.values();
        let in_time = carriers.filter(|it| it.sent.step < self.ways.asked.step);
        let tries = Vec::from_iter(in_time.filter(|carrier| nodes.contains(&carrier.to)));
        let first = tries.iter().min_by_key(|it| (it.sent.step, it.to != self.ways.server))?;
        let (message, route) = (first.message, [first.message.from, first.to]);
        let what =
            format!("{}'s “{}” to {}", self.name(route[0]), first.words, self.name(route[1]));
        let stop = |kind, moment, clause| Stop {
            kind,
            moment,
            holder: message.from,
            message: Some(message),
            clause,
        };

        let Some((lost, why)) = first.lost else {
            let span = [first.sent, self.ways.asked];
            let fault = self.ways.faults.behind_delay(message, first.to, span);
            // An addition that is merely recent is not the one that a sum lacks.
            let fault = fault.or((!self.way.update.words.is_empty()).then(String::new))?;
            let (sent, client) = (seconds(first.sent.at), self.name(self.ways.read.client));
            let clause =
                format!("{what}, sent at {sent}, has not arrived when {client} asks{fault}");
            return Some(stop(Kind::Late, first.sent, clause));
        };
        let fault = self.ways.faults.behind_loss(route, lost, why);
        let is_repetition = |it: &&Carrier| [it.message.from, it.to] == route && it.lost.is_some();
        let end = self.end_of(&Vec::from_iter(tries.iter().copied().filter(is_repetition)));
        Some(stop(Kind::Lost, lost, format!("{what} is lost at {}{fault}{end}", seconds(lost.at))))
    }

    /// Says how the lost tries of one sender have ended, unless there was only one.
    fn end_of(&self, tries: &[&Carrier]) -> String {
        let [first, .., last] = tries else { return String::new() };
        let further = format!(", like {}", counted(tries.len() as u64 - 1, "later message"));
        let gaps = tries.windows(2).map(|pair| pair[1].sent.at - pair[0].sent.at);
        let next_due = last.sent.at + 2 * gaps.max().unwrap_or(0);
        match self.way.holders[&first.message.from].harm {
            Some(Harm::Crash { moment, .. } | Harm::Wipe(moment))
                if (last.sent.at..=next_due).contains(&moment.at) =>
            {
                let sender = self.name(first.message.from);
                format!("{further} until {sender} crashes at {}", seconds(moment.at))
            }
            _ => further,
        }
    }

    /// A holder has stopped before it sent anything: the one that had the least time for that.
    fn kept_back(&self) -> Option<Stop> {
        let stopped = |(node, holder): (&NodeId, &Holder)| {
            let (moment, verb) = match holder.harm {
                Some(Harm::Crash { moment, .. }) => (moment, "crashes"),
                Some(Harm::Wipe(moment)) => (moment, "loses its disk"),
                _ => (self.ways.faults.pause(*node, self.ways.asked)?, "pauses"),
            };
            let (name, at) = (self.name(*node), seconds(moment.at));
            let clause = format!("{name} {verb} at {at}, before it has passed it on");
            let stop = Stop { kind: Kind::Node, moment, holder: *node, message: None, clause };
            Some((moment.at.saturating_sub(holder.since.at), stop))
        };
        // What a request has not caused may still have been sent by a timer.
        let holders = self.way.holders.iter().filter(|_| self.way.sign != Sign::Caused);
        let silent = holders.filter(|(_, holder)| !holder.has_passed_it_on);
        silent.filter_map(stopped).min_by_key(|(time, _)| *time).map(|(_, stop)| stop)
    }

    fn harm(&self, holder: NodeId, harm: &Harm) -> Stop {
        let (kind, moment, message) = match *harm {
            Harm::Crash { moment, .. } | Harm::Wipe(moment) => (Kind::Node, moment, None),
            Harm::Older { moment, message, .. } => {
                (if message.copy > 1 { Kind::Repeated } else { Kind::Late }, moment, Some(message))
            }
        };
        let mut clause = self.harm_in_words(holder, harm);
        if harm.is_final() && self.way.sign == Sign::Named {
            // The node that got the request may have counted on the copies of others.
            let counts = |node: NodeId| node != holder && Some(holder) == self.way.origin;
            let mut others = self.way.holders.iter().filter(|(node, _)| counts(**node));
            let other = others.find_map(|(node, it)| {
                Some(self.harm_in_words(*node, it.harm.as_ref().filter(|it| it.is_final())?))
            });
            clause += &match other {
                Some(words) => format!(", and another copy is gone when {words}"),
                None => ", and no message brings it back".to_string(),
            };
        }
        Stop { kind, moment, holder, message, clause }
    }

    fn harm_in_words(&self, holder: NodeId, harm: &Harm) -> String {
        let name = self.name(holder);
        match harm {
            Harm::Crash { moment, .. } => format!("{name} crashes at {}", seconds(moment.at)),
            Harm::Wipe(moment) => format!("{name} loses its disk at {}", seconds(moment.at)),
            Harm::Older { moment, message, kind } => {
                let (sender, at) = (self.name(message.from), seconds(moment.at));
                let again = if message.copy > 1 { " again" } else { "" };
                format!("{sender}'s older “{kind}” arrives at {name}{again} after it, at {at}")
            }
        }
    }

    /// The code has not sent the update, or has not used it.
    fn without_fault(&self) -> Option<Stop> {
        let (Ways { readers, server, .. }, holders) = (self.ways, &self.way.holders);
        let name = self.name(*server);
        let (holder, clause) = if readers.iter().all(|node| !holders.contains_key(node)) {
            (self.way.origin?, format!("no message carries it to {name} in time"))
        } else if readers.len() == 1 {
            (*server, format!("{name} answers without it, although no fault has hit it there"))
        } else {
            return None;
        };
        let Holder { since, source, .. } = holders.get(&holder)?;
        let message = source.as_ref().map(|source| source.message);
        Some(Stop { kind: Kind::Omission, moment: *since, holder, message, clause })
    }

    fn tell(&self, Stop { kind, moment, holder, message, clause }: Stop) -> Option<Mishap> {
        let (call, origin) = (&self.way.update.call, self.way.origin?);
        let verb =
            if matches!(call.outcome, Outcome::Done { .. }) { "acknowledges" } else { "gets" };
        let start =
            format!("{} {verb} {}'s “{}”", self.name(origin), self.name(call.client), call.op);
        let further = match holder == origin {
            true => String::new(),
            false => format!(" and it reaches {}", self.name(holder)),
        };
        let sentence = self.run.cast().sentence(&format!("{start}{further}, but {clause}")) + ".";
        let line = message.and_then(|message| self.run.source_line(message));
        Some(Mishap { step: moment.step, at: moment.at, kind, message, line, sentence })
    }

    fn name(&self, node: NodeId) -> String {
        self.run.names().name(node)
    }
}
