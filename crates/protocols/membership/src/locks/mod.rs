//! # Locks with leases and fencing tokens
//!
//! ## Problem
//! Several workers change the same file, one at a time. A worker that crashes must not keep its
//! lock for ever. But one that has only paused does not know that its lock has been given to
//! another.
//!
//! ## Idea
//! A lock service grants the lock as a *lease*, which ends by itself. With every lease it hands out
//! a number that only grows: the *fencing token*. Workers show their token to the storage, and the
//! storage refuses a token if it has seen a higher one.
//!
//! ## Messages
//! To the lock service: `Acquire`, answered by `Granted(token)`, and `Release(token)`. To the
//! storage: `Read(token)` and `Write(token, value)`, answered by `Content`, `Written` or `Refused`.
//!
//! ## Guarantees
//! No other worker gets the lock while a lease runs, even after a crash of the lock service
//! (`lease_kept`). Tokens rise (`tokens_rise`).
//! Two workers may *believe* that they have the lock (`two_believe`), but no
//! update is lost (`no_lost_update`).
//!
//! ## How to break it
//! `tokens_ignored` is a storage without fencing. `reads_unfenced` learns of new tokens only from
//! writes, and so too late. `tokens_repeat` and `lease_forgotten` are lock services that forget too
//! much in a crash.
//!
//! ## What is left out
//! The lock service is one server, where real ones (Chubby, ZooKeeper, etcd) replicate it. Leases
//! are not renewed. Each lease allows one write.
//!
//! ## Reference
//! Gray and Cheriton, *Leases*, SOSP 1989. Burrows, *The Chubby Lock Service*, OSDI 2006.
//! Kleppmann, *How to Do Distributed Locking*, 2016.

mod card;
mod info;
mod properties;
mod rules;
mod service;
mod storage;
#[cfg(test)]
mod tests;
mod view;
mod worker;

use info::{Flaw, Note, Param, Property};
pub use properties::Leases;
use service::LockService;
use storage::Storage;
use worker::Worker;

use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::command::FreshCommand;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The server that grants the lock.
const SERVICE: NodeId = NodeId(0);
/// The server that holds the file. All others are workers.
const STORAGE: NodeId = NodeId(1);

/// The time that the recovery allows for the messages of one update.
const MESSAGES: Time = 20 * PROMPT;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Locks {
    lease_us: Time,
    work: (Time, Time),
    again_us: Time,
    rest: Option<(Time, Time)>,
    recovery_us: Time,
    clock_checked: bool,
    tokens_ignored: bool,
    reads_unfenced: bool,
    tokens_repeat: bool,
    lease_forgotten: bool,
}

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum State {
    /// The lock service.
    Service(LockService),
    /// The storage.
    Storage(Storage),
    /// A worker.
    Worker(Worker),
}

/// A fencing token.
type Token = u64;
/// The number of a worker's update.
type UpdateNumber = u64;
/// The content of the file.
type FileValue = u64;

interleave_sim::messages! {
    /// The messages between servers. `Refused` has the refused token, then the highest one.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Please give me the lock.
        Acquire(UpdateNumber),
        /// You have the lock for this time, with this token.
        Granted(UpdateNumber, Token, Time) as reply,
        /// I no longer need the lock.
        Release(Token),
        /// What does the file say?
        Read(Token),
        /// The file says this.
        Content(Token, FileValue) as reply,
        /// Change the file.
        Write(Token, FileValue),
        /// The file is changed.
        Written(Token) as reply,
        /// I have seen a higher token than yours.
        Refused(Token, Token) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The lease has expired.
        Lease = "lease",
        /// A worker has finished its work and wants to write.
        Work = "work",
        /// A request is repeated.
        Again = "again",
        /// A worker begins its next update.
        Rest = "rest",
    }
}

impl Protocol for Locks {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &[
        "lock", "token", "waiting", "file", "fence", "outcome", "doing", "done", "lease", "history",
    ];
    const ALARMS: &'static [&'static str] = &[Note::LeaseOver.id(), Note::Refused.id()];
    const FRESH_COMMAND: Option<FreshCommand> =
        Some(FreshCommand::new(NodeId(2), &["update"], &[Note::Written.id()]));
    const SENT_ONCE: &'static [&'static str] = &["Read", "Write"];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[Property::NoLostUpdate.id()]);
    const NEEDS: &'static [Need] = &[Need::on(Param::REST.name, Param::SPONTANEOUS.name)];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution).beyond_repair(
        "work that outlasts its `lease` is given up or fenced off, however often it is \
         tried",
    );
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Leases;

    fn new(params: &Params) -> Locks {
        let rest = Param::REST.get(params);
        Locks {
            lease_us: Param::LEASE.get(params),
            work: Param::WORK.get(params),
            again_us: Param::AGAIN.get(params),
            rest: Param::SPONTANEOUS.get(params).then_some(rest),
            recovery_us: Self::recovery_time(params),
            clock_checked: Param::CLOCK_CHECKED.get(params),
            tokens_ignored: Flaw::TokensIgnored.is_on(params),
            reads_unfenced: Flaw::ReadsUnfenced.is_on(params),
            tokens_repeat: Flaw::TokensRepeat.is_on(params),
            lease_forgotten: Flaw::LeaseForgotten.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        match me {
            SERVICE => State::Service(LockService::default()),
            STORAGE => State::Storage(Storage::default()),
            _ => State::Worker(Worker::default()),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match state {
            State::Service(service) => self.service_starts(service, cx),
            State::Storage(_) => {}
            State::Worker(_) => self.rest(cx),
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        match old {
            State::Service(service) => State::Service(self.service_crashes(service)),
            State::Storage(storage) => State::Storage(storage.clone()),
            State::Worker(worker) => State::Worker(worker.crashed()),
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match (state, msg) {
            (State::Service(service), Msg::Acquire(update)) => {
                self.on_acquire(service, from, update, cx);
            }
            (State::Service(service), Msg::Release(token)) => self.on_release(service, token, cx),
            (State::Storage(storage), Msg::Read(token)) => self.on_read(storage, from, token, cx),
            (State::Storage(storage), Msg::Write(token, value)) => {
                self.on_write(storage, from, token, value, cx);
            }
            (State::Worker(worker), Msg::Granted(update, token, lease)) => {
                self.on_granted(worker, update, token, lease, cx);
            }
            (State::Worker(worker), Msg::Content(token, value)) => {
                self.on_content(worker, token, value, cx);
            }
            (State::Worker(worker), Msg::Written(token)) => self.on_written(worker, token, cx),
            (State::Worker(worker), Msg::Refused(token, seen)) => {
                self.on_refused(worker, token, seen, cx);
            }
            _ => {}
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match (Timer::from(timer), state) {
            (Timer::Lease, State::Service(service)) => self.on_lease_over(service, cx),
            (Timer::Work, State::Worker(worker)) => self.on_work_done(worker, cx),
            (Timer::Again, State::Worker(worker)) => {
                *worker.repeats += 1;
                self.ask(worker, cx);
            }
            (Timer::Rest, State::Worker(worker)) => self.update(worker, cx),
            // No server sets the timers of another kind of server.
            (Timer::Lease | Timer::Work | Timer::Again | Timer::Rest, _) => {}
        }
    }

    fn on_command(&self, state: &mut State, _command: &Command, cx: &mut Cx<'_, Self>) {
        match state {
            State::Worker(worker) => self.update(worker, cx),
            _ => cx.report(Note::NoWorker, || []),
        }
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        let token = match words {
            ["token", token] => token.parse().ok().filter(|token| *token <= 1_000_000),
            _ => None,
        };
        match (state, token) {
            (State::Service(service), Some(token)) => service.token = token,
            _ => return Err("expected `n1 token` and the last token, up to 1000000".to_string()),
        }
        Ok(())
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(state, names)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        card::name(node)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(self, node, servers)
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        let workers = names.servers().filter(|node| ![SERVICE, STORAGE].contains(node));
        Arrangement::Tiers(vec![vec![SERVICE], workers.collect(), vec![STORAGE]])
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::words(msg)
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        card::shortcuts(state)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(servers)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let lease = (Param::LEASE.name, Param::LEASE.get(params));
        let (shortest_work, _) = Param::WORK.get(params);
        let update = ("the shortest `work` plus a round trip", shortest_work + round_trip);
        unless_longer(lease, update, "leases end before their workers can write")
            .into_iter()
            .collect()
    }

    /// Each worker has its turn. The last one may still work when its lease has ended.
    fn recovery_time(params: &Params) -> Time {
        let lease = Param::LEASE.get(params);
        let turn = (lease + Param::AGAIN.get(params)).max(MESSAGES);
        let (_, longest_work) = Param::WORK.get(params);
        Time::from(params.servers) * turn + longest_work.saturating_sub(lease)
    }

    /// Work that outlasts its lease is given up or fenced off, however often it is tried.
    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        self.work.1 + 4 * PROMPT >= self.lease_us && self.unrecovered(servers).is_none()
    }

    /// If workers request the lock spontaneously, some update is unfinished most of the time. Then
    /// each update must end within the time of a recovery.
    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        match self.rest {
            Some(_) => servers.leftover("an update that does not end", |state| match state {
                State::Worker(worker) => *worker.repeats * self.again_us >= self.recovery_us,
                State::Service(_) | State::Storage(_) => false,
            }),
            None => servers.leftover("an unfinished lock operation", |state| match state {
                State::Service(service) => service.lease.is_some() || !service.queue.is_empty(),
                State::Worker(worker) => worker.task != worker::Task::Rests,
                State::Storage(_) => false,
            }),
        }
    }

    fn observe(
        &self,
        leases: &mut Leases,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        leases.observe(servers, node, verdicts);
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["worker", "waiter"]
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let round_trip = demand.network.round_trip();
    let named = |param: interleave_sim::keys::Duration| (param.name, param.get(params));
    // A holder gets its lease, reads, works, writes and releases it.
    let update = Param::WORK.get(params).1 + 3 * round_trip;
    let update = ("the longest `work` plus three round trips", update);
    let early = "requests are repeated before their answers can arrive";
    unless_longer(named(Param::LEASE), update, "some leases end before their workers have written")
        .or_else(|| unless_longer(named(Param::AGAIN), (ROUND_TRIP, round_trip), early))
}
