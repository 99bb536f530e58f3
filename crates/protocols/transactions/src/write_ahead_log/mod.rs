//! # Write-ahead log: a crash leaves no transaction half done
//!
//! ## Problem
//! A transfer changes two accounts, which stand on two pages of a disk. The disk writes one at a
//! time, in an order of its own, and the machine may crash at any moment.
//!
//! ## Idea
//! Each change is described in a log before its page is written. A transaction has committed when its
//! commit record is on disk; the pages can follow later. After a crash, recovery repeats what the log
//! has and the pages do not, and then undoes what has no commit record.
//!
//! ## Messages
//! None between servers: there is one. What takes time are the writes to its disk. Records that are
//! ready while the log is being written go to disk together in the next write (group commit).
//!
//! ## Guarantees
//! A transfer that was acknowledged survives every crash. A transfer that was not has happened as a
//! whole or not at all, also if the machine crashes again during recovery. A request that is sent
//! again happens once: the last record of a transaction names its request, and a checkpoint holds the
//! latest answer to each client.
//!
//! ## How to break it
//! Acknowledge before the commit record is on disk, write a page before its log record, trust the end
//! of the log without a checksum, repeat changes that a page already has, or undo changes
//! without a record of it.
//!
//! ## What is left out
//! - A page holds one balance and is written as a whole or not at all. Larger pages can be torn like
//!   log records, which databases mend with a copy of the page in the log or beside it.
//! - A transaction locks all its accounts when it begins, so there are no deadlocks. It releases them
//!   when its last record is in the log in memory. A client that reads them then waits until that
//!   record is on disk. Savepoints, nested top actions and media recovery are missing.
//! - The place of the last checkpoint is written at once.
//!
//! ## Reference
//! Mohan, Haderle, Lindsay, Pirahesh & Schwarz 1992, *ARIES: A Transaction Recovery Method Supporting
//! Fine-Granularity Locking and Partial Rollbacks Using Write-Ahead Logging*, §3, §5 and §6; DeWitt et
//! al. 1984, *Implementation Techniques for Main Memory Database Systems*, on group commit.

mod card;
mod disk;
mod info;
mod promises;
mod properties;
mod recovery;
mod rules;
mod state;
#[cfg(test)]
mod tests;
mod transactions;
mod view;
mod writing;

use interleave_blocks::payments::CallId;
use interleave_blocks::warnings::unless_passing;
use interleave_model::spec::{Bank, BankOp, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params, StagePart};
use interleave_sim::protocol::{Cx, Protocol, Request, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

use disk::Persisted;
use info::{Flaw, Param, Property};
use state::{Mode, Queued, State};

interleave_sim::timers! {
    enum Timer {
        /// Running transactions and recovery take their next step.
        Work = "work",
        /// The records that were being written are on disk.
        Log = "log",
        /// The page that was being written is on disk.
        Page = "page",
        /// Changed pages are due to be written.
        Writer = "writer",
        /// A checkpoint is due.
        Checkpoint = "checkpoint",
    }
}

/// The parameters.
#[derive(Clone, Debug)]
pub struct WriteAheadLog {
    work_us: Time,
    disk_us: Time,
    writer_us: Time,
    checkpoint_us: Time,
    group_commit: bool,
    /// What remains of a write after a crash; `None` for a random part.
    left: Option<Persisted>,
    acknowledged_early: bool,
    page_before_log: bool,
    no_checksum: bool,
    page_number_ignored: bool,
    undo_not_logged: bool,
}

/// There are no messages between servers.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Msg {}

impl Protocol for WriteAheadLog {
    const INFO: &'static Info = info::INFO;
    const NEEDS_KEYS: &'static [&'static str] = &[Property::PaidOnce.id()];
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &["balances", "pages", "records", "saved", "rule"];
    const PICTURES: &'static [StagePart] = &[StagePart::Picture(view::MEMORY_AND_DISK)];
    const TAKES_USERS: bool = true;
    const IGNORES_KEYS: bool = true;
    type State = State;
    type Msg = Msg;
    type Service = Bank;
    type Monitor = ();

    fn new(params: &Params) -> WriteAheadLog {
        WriteAheadLog {
            work_us: Param::WORK.get(params),
            disk_us: Param::DISK.get(params),
            writer_us: Param::WRITER.get(params),
            checkpoint_us: Param::CHECKPOINT.get(params),
            group_commit: Param::GROUP_COMMIT.get(params),
            left: Param::INTERRUPTED.get(params),
            acknowledged_early: Flaw::AcknowledgedEarly.is_on(params),
            page_before_log: Flaw::PageBeforeLog.is_on(params),
            no_checksum: Flaw::NoChecksum.is_on(params),
            page_number_ignored: Flaw::PageNumberIgnored.is_on(params),
            undo_not_logged: Flaw::UndoNotLogged.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State::new(me)
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        let mut promises = old.promises.clone();
        promises.interrupted |= old.mode != Mode::Running;
        State { next: old.next, ..State::from_disk(me, old.crash(), promises) }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.mode != Mode::Running {
            cx.set_timer(Timer::Work, self.work_us, self.work_us);
        }
        cx.set_timer(Timer::Writer, self.writer_us, self.writer_us);
        cx.set_timer(Timer::Checkpoint, self.checkpoint_us, self.checkpoint_us);
    }

    fn on_message(&self, _: &mut State, _: NodeId, msg: Msg, _: &mut Cx<'_, Self>) {
        match msg {}
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Work if state.mode == Mode::Running => self.work(state, cx),
            Timer::Work => self.recover_on(state, cx),
            Timer::Log => self.log_written(state, cx),
            Timer::Page => self.page_written(state, cx),
            Timer::Writer => {
                cx.set_timer(Timer::Writer, self.writer_us, self.writer_us);
                self.write_pages(state, cx);
            }
            Timer::Checkpoint => {
                cx.set_timer(Timer::Checkpoint, self.checkpoint_us, self.checkpoint_us);
                self.take_checkpoint(state, cx);
            }
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match command.id {
            "write" => self.write_pages(state, cx),
            _ => self.take_checkpoint(state, cx),
        }
    }

    fn on_request(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        let call = CallId::of(&request, cx);
        let Request { client, number, op } = request;
        state.queue.retain(|queued| queued.request.0 != client || queued.request.1 >= number);
        if !state.queue.iter().any(|queued| queued.request.0 == client) {
            state.queue.push(Queued { request: (client, number), call, op });
            self.admit(state, cx);
        }
    }

    fn kind(msg: &Msg) -> usize {
        match *msg {}
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(state, names)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        match *msg {}
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        (!names.is_client(node)).then(|| "Database".to_string())
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::database(self, &servers.states[node.index()], servers.up[node.index()])
    }

    fn shortcuts(&self, _state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        vec![
            Shortcut::new("Write the pages", "write"),
            Shortcut::new("Take a checkpoint", "checkpoint"),
        ]
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(self, &servers.states[0])
    }

    /// Recovery repeats the changes since pages were last written, which takes as long as making
    /// them. Then each client has at most two transactions left.
    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let limit = "one transfer at a time changes the accounts, and takes `work` for each change";
        unless_passing(1, (demand.rate, 3 * Param::WORK.get(params)), limit)
    }

    fn recovery_time(params: &Params) -> Time {
        (2 * Param::WRITER.get(params)
            + 30 * Param::DISK.get(params)
            + 80 * Param::WORK.get(params))
        .max(2 * SECOND)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let runs = |state: &State| state.mode != Mode::Running || !state.active.is_empty();
        let is_wrong = |state: &State| state.wrong_balance().is_some();
        servers
            .leftover("an unfinished transaction", runs)
            .or_else(|| servers.leftover("a balance that the transfers do not explain", is_wrong))
    }

    fn observe(
        &self,
        _monitor: &mut (),
        servers: &Servers<'_, Self>,
        _node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        properties::observe(&servers.states[0], servers.names, verdicts);
    }
}
