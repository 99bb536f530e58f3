//! Logs: all clients agree on the offset of each message, and polls go through them without a gap.
//!
//! The rules are those of `jepsen.tests.kafka`. Offsets may be sparse, so a gap is wrong only once a
//! message is known to be in it. A poll may end anywhere.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::commits::Commits;
use super::shared_map::SharedMap;
use super::{Anomaly, Call, Checker};
use interleave_model::spec::workloads::{KafkaOp, KafkaOut, Offsets, Polled};
use interleave_model::types::Time;

#[derive(Clone)]
pub struct KafkaChecker {
    logs: SharedMap<Rc<str>, Rc<Log>>,
    /// A message is lost when so many nodes do not deliver it.
    servers: usize,
    commits: Commits,
    judges_commits: bool,
}

/// What clients know about one key.
#[derive(Clone, Default)]
struct Log {
    key: Rc<str>,
    entries: BTreeMap<i64, Entry>,
    messages: BTreeMap<i64, Message>,
    /// The offset of each client's last message.
    last_sent: BTreeMap<String, i64>,
    /// The greatest offset that a client has tried to commit.
    committed: Option<i64>,
}

#[derive(Clone, Default)]
struct Message {
    /// Its sends that were not refused.
    attempts: usize,
    offsets: Vec<i64>,
}

/// An offset that is known to have a message.
#[derive(Clone)]
struct Entry {
    message: i64,
    /// The client that has learned this first, and when.
    witness: Rc<str>,
    known_at: Time,
    is_polled: bool,
    /// The least offset from which a poll has come straight here, and its client.
    reached_from: Option<(i64, Rc<str>)>,
    /// The nodes that have withheld it since it settled and was last polled.
    withheld_by: Vec<String>,
}

impl Checker for KafkaChecker {
    type Op = KafkaOp;
    type Out = KafkaOut;

    fn begin(&mut self, call: &Call<'_, KafkaOp>) {
        match call.op {
            KafkaOp::Send(key, message) => {
                self.log(key).messages.entry(*message).or_default().attempts += 1;
            }
            KafkaOp::Commit(offsets) => {
                self.commits.begin(offsets);
                for (key, offset) in offsets.iter() {
                    let log = self.log(key);
                    log.committed = log.committed.max(*offset);
                }
            }
            KafkaOp::Poll(_) | KafkaOp::List(_) => {}
        }
    }

    fn refuse(&mut self, call: &Call<'_, KafkaOp>) -> Result<(), Anomaly> {
        if let KafkaOp::Commit(offsets) = call.op {
            self.commits.refuse(offsets);
        }
        let Call { client, server, op: KafkaOp::Send(key, message), .. } = call else {
            return Ok(());
        };
        let sent = self.log(key).messages.entry(*message).or_default();
        sent.attempts -= 1;
        if sent.offsets.len() > sent.attempts {
            let refuses = format!("{server} refuses {client}'s {message} for key {key}");
            return Err(Anomaly::Wrong(format!("{refuses}, which a poll has already delivered")));
        }
        Ok(())
    }

    fn answer(&mut self, call: &Call<'_, KafkaOp>, out: &KafkaOut) -> Result<(), Anomaly> {
        match (call.op, out) {
            (KafkaOp::Send(key, message), KafkaOut::Sent(offset)) => {
                self.log(key).send(call, [*offset, *message]).map_err(Anomaly::Wrong)
            }
            (KafkaOp::Poll(offsets), KafkaOut::Polled(polled)) => self.poll(call, offsets, polled),
            (KafkaOp::Commit(offsets), KafkaOut::Committed) => {
                self.commits.acknowledge(call, offsets);
                Ok(())
            }
            (KafkaOp::List(keys), KafkaOut::Listed(listed)) => {
                keys.iter().filter(|_| self.judges_commits).try_for_each(|key| {
                    let offset = listed.iter().find(|it| it.0 == *key).and_then(|it| it.1);
                    self.commits.check(call, key, offset)
                })
            }
            _ => Err(Anomaly::Misfit),
        }
    }

    fn unseen(&self) -> Option<String> {
        let (key, offset, Entry { message, .. }) = self.first_unpolled()?;
        let first = format!("{message} at offset {offset} of key {key}");
        Some(match self.all_unpolled().count() {
            1 => first,
            count => format!("{first} and {} more", count - 1),
        })
    }
}

impl KafkaChecker {
    pub fn new(servers: usize) -> KafkaChecker {
        let (logs, commits) = Default::default();
        KafkaChecker { logs, servers, commits, judges_commits: false }
    }

    /// Also checks the committed offsets, which Maelstrom does not.
    pub fn judging_commits(servers: usize) -> KafkaChecker {
        KafkaChecker { judges_commits: true, ..KafkaChecker::new(servers) }
    }

    /// The first acknowledgement of a message that nobody has polled: its time, and a sentence.
    pub fn unpolled(&self) -> Option<(Time, String)> {
        let (key, offset, entry) = self.first_unpolled()?;
        Some((entry.known_at, format!("{}, but no poll delivers it", entry.told(key, offset))))
    }

    fn first_unpolled(&self) -> Option<(&str, i64, &Entry)> {
        self.all_unpolled().min_by_key(|(.., entry)| entry.known_at)
    }

    fn all_unpolled(&self) -> impl Iterator<Item = (&str, i64, &Entry)> {
        self.logs.iter().flat_map(|(key, log)| {
            let unpolled = log.entries.iter().filter(|(_, entry)| !entry.is_polled);
            unpolled.map(move |(offset, entry)| (&**key, *offset, entry))
        })
    }

    fn log(&mut self, key: &Rc<str>) -> &mut Log {
        let new = || Rc::new(Log { key: key.clone(), ..Log::default() });
        Rc::make_mut(self.logs.or_insert_with(key.clone(), new))
    }

    fn poll(
        &mut self,
        call: &Call<'_, KafkaOp>,
        offsets: &Offsets,
        polled: &Polled,
    ) -> Result<(), Anomaly> {
        for (key, pairs) in polled.iter() {
            let from = offsets.iter().find(|it| it.0 == *key).and_then(|it| it.1);
            // A client without a position may be started anywhere, such as at the committed offset.
            self.log(key).poll(call, from.filter(|it| *it > 0), pairs).map_err(Anomaly::Wrong)?;
        }
        // An answer with other messages may just have had no room for more.
        let (is_empty, servers) = (polled.iter().all(|(_, pairs)| pairs.is_empty()), self.servers);
        for (key, from) in offsets.iter().filter(|_| call.settled.is_some()) {
            let first = polled.iter().find(|it| it.0 == *key).and_then(|it| it.1.first());
            if let Some(to) = first.map(|[offset, _]| *offset).or(is_empty.then_some(i64::MAX)) {
                self.log(key)
                    .withhold(call, [from.unwrap_or(0), to], servers)
                    .map_err(Anomaly::Lost)?;
            }
        }
        Ok(())
    }
}

impl Log {
    fn send(
        &mut self,
        call: &Call<'_, KafkaOp>,
        [offset, message]: [i64; 2],
    ) -> Result<(), String> {
        self.place(call, [offset, message])?;
        let (Call { client, server, .. }, key) = (call, &self.key);
        match self.last_sent.insert(client.to_string(), offset) {
            Some(last) if last >= offset => Err(format!(
                "{server} gives {client}'s {message} offset {offset} of key {key}, although \
                 {client}'s previous message got offset {last}"
            )),
            _ => Ok(()),
        }
    }

    /// Follows a poll that has to go on at the offset `next`, if that is known.
    fn poll(
        &mut self,
        call: &Call<'_, KafkaOp>,
        mut next: Option<i64>,
        pairs: &[[i64; 2]],
    ) -> Result<(), String> {
        let (&Call { client, server, .. }, key) = (call, self.key.clone());
        for &[offset, message] in pairs {
            let from = next.replace(offset.saturating_add(1)).unwrap_or(offset);
            if offset < from {
                return Err(format!(
                    "{client}'s poll at {server} goes back to offset {offset} of key {key}, \
                     although it should go on at {from}"
                ));
            }
            let entry = self.place(call, [offset, message])?;
            entry.is_polled = true;
            entry.withheld_by.clear();
            if from < entry.reached_from.as_ref().map_or(offset, |it| it.0) {
                entry.reached_from = Some((from, client.into()));
            }
            if let Some((at, skipped)) = self.entries.range(from..offset).next() {
                let told = skipped.told(&key, *at);
                return Err(format!("{told}, but {client}'s poll at {server} skips it"));
            }
        }
        Ok(())
    }

    /// Records that an answer has a message at an offset.
    fn place(
        &mut self,
        call: &Call<'_, KafkaOp>,
        [offset, message]: [i64; 2],
    ) -> Result<&mut Entry, String> {
        let (server, key) = (call.server, &self.key);
        let wrong = |why: &str| {
            Err(format!("{server} has {message} at offset {offset} of key {key}, {why}"))
        };
        let Some(sent) = self.messages.get_mut(&message) else {
            return wrong("but no client has sent that");
        };
        match self.entries.range(offset..).next() {
            Some((at, known)) if *at == offset && known.message == message => {}
            Some((at, Entry { witness, message, .. })) if *at == offset => {
                return wrong(&format!("where {witness} has seen {message}"));
            }
            Some((_, Entry { reached_from: Some((from, client)), .. })) if *from <= offset => {
                return wrong(&format!("which a poll of {client} has skipped"));
            }
            _ if sent.attempts == 0 => return wrong("although its send was refused"),
            _ if sent.offsets.len() >= sent.attempts => {
                return wrong(&format!("but it is also at offset {}", sent.offsets[0]));
            }
            _ => sent.offsets.push(offset),
        }
        Ok(self.entries.entry(offset).or_insert_with(|| Entry {
            message,
            witness: call.client.into(),
            known_at: call.now,
            is_polled: false,
            reached_from: None,
            withheld_by: Vec::new(),
        }))
    }

    /// Records that a node delivers nothing from one offset up to another.
    fn withhold(
        &mut self,
        call: &Call<'_, KafkaOp>,
        [from, to]: [i64; 2],
        servers: usize,
    ) -> Result<(), String> {
        for (offset, entry) in self.entries.range_mut(from..to.max(from)) {
            // A log may forget what its consumers are done with.
            let is_consumed = entry.is_polled && Some(*offset) <= self.committed;
            let is_counted = entry.withheld_by.iter().any(|it| it == call.server);
            if call.has_settled(entry.known_at) && !is_consumed && !is_counted {
                entry.withheld_by.push(call.server.to_string());
                if entry.withheld_by.len() == servers {
                    let told = entry.told(&self.key, *offset);
                    return Err(match servers {
                        1 => format!("{told}, but {} lacks it long afterwards", call.server),
                        _ => format!("{told}, but no node delivers it long afterwards"),
                    });
                }
            }
        }
        Ok(())
    }
}

impl Entry {
    fn told(&self, key: &str, offset: i64) -> String {
        format!(
            "{} was told that {} is at offset {offset} of key {key}",
            self.witness, self.message
        )
    }
}
