//! The two servers with files: one is active, the other copies it.

use super::arbiter::{Change, Config};
use super::info::Note;
use super::log::{Log, Write};
use super::{ARBITER, Arbiter, Copy, Hello, Msg, SplitBrain, Timer};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// One of the two servers.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Server {
    pub me: NodeId,
    /// The epoch of its configuration: on stable storage.
    pub epoch: u32,
    /// Its history: on stable storage.
    pub log: Log,
    /// How many of its writes are complete and permanent: on stable storage.
    pub finished: u64,
    /// How many orders it has given to the power switch: on stable storage.
    orders: u64,
    /// How often it has started: on stable storage.
    starts: u32,
    /// The latest start of the other server that it knows of.
    seen: u32,
    /// The start of the other server whose history it has copied last.
    copied: u32,
    pub role: Role,
    /// True if it knows that it has every complete write, so that it may continue alone.
    sure: bool,
    /// The change that it has requested from the arbiter.
    pub change: Option<Change>,
}

/// The role of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Role {
    /// It writes, and a write is complete when the other server has it as well.
    Active,
    /// It writes, and completes its writes alone.
    Alone,
    /// It copies the active server, and can replace it.
    Standby,
    /// It may lack complete writes, and must copy the other server first.
    Outdated,
}

impl Server {
    pub(super) fn new(me: NodeId) -> Server {
        Server {
            me,
            epoch: 1,
            log: Log::default(),
            finished: 0,
            orders: 0,
            starts: 0,
            seen: 0,
            copied: 0,
            role: if me == NodeId(0) { Role::Active } else { Role::Standby },
            sure: true,
            change: None,
        }
    }

    pub(super) fn other(&self) -> NodeId {
        NodeId(1 - self.me.0)
    }

    /// True if it writes.
    pub fn writes(&self) -> bool {
        matches!(self.role, Role::Active | Role::Alone)
    }

    fn count(&self) -> u64 {
        self.log.len()
    }
}

impl SplitBrain {
    pub(super) fn crashed(&self, old: &Server) -> Server {
        // While it was down, the other server may have continued alone.
        let (role, sure) = match self.restart_trusted {
            true => (Role::Standby, true),
            false => (Role::Outdated, false),
        };
        Server { role, sure, seen: 0, copied: 0, change: None, ..old.clone() }
    }

    pub(super) fn start(&self, server: &mut Server, cx: &mut Cx<'_, Self>) {
        if server.writes() {
            cx.set_timer(Timer::Write, self.write_us, self.write_us);
        }
        server.starts += 1;
        match server.starts {
            1 => cx.set_timer(Timer::Beat, self.beat_us, self.beat_us),
            _ => self.beat(server, cx),
        }
        self.listen(server, cx);
    }

    /// Starts the timeout for the other server, if it is needed.
    fn listen(&self, server: &Server, cx: &mut Cx<'_, Self>) {
        match server.role {
            Role::Active | Role::Standby => {
                cx.set_timer(Timer::Silence, self.silence_us, self.silence_us);
            }
            Role::Alone | Role::Outdated => cx.cancel_timer(Timer::Silence),
        }
    }

    /// Makes a new write, and sends it to the other server.
    pub(super) fn write(&self, server: &mut Server, cx: &mut Cx<'_, Self>) {
        if !server.writes() {
            return;
        }
        server.log.push(Write { epoch: server.epoch, by: server.me });
        // While it asks the witness to require the other server again, it must not complete
        // writes alone.
        if server.role == Role::Alone && server.change.is_none() {
            server.finished = server.count();
        }
        self.copy(server, cx);
        cx.set_timer(Timer::Write, self.write_us, self.write_us);
    }

    fn copy(&self, server: &Server, cx: &mut Cx<'_, Self>) {
        let Server { epoch, finished, starts: start, seen, .. } = *server;
        let (alone, log) = (server.role == Role::Alone, server.log.clone());
        cx.send(server.other(), Msg::Copy(Copy { epoch, alone, log, finished, start, seen }));
    }

    /// Resends messages that may have been lost.
    pub(super) fn beat(&self, server: &mut Server, cx: &mut Cx<'_, Self>) {
        match server.role {
            Role::Active | Role::Alone => self.copy(server, cx),
            Role::Standby => {}
            Role::Outdated => {
                self.greet(server, cx);
                if self.arbiter == Arbiter::Witness {
                    cx.send(ARBITER, Msg::Ask(server.epoch, None));
                }
            }
        }
        if server.change.is_some() {
            self.ask(server, cx);
        }
        cx.set_timer(Timer::Beat, self.beat_us, self.beat_us);
    }

    fn greet(&self, server: &Server, cx: &mut Cx<'_, Self>) {
        let Server { epoch, starts, seen, .. } = *server;
        let hello = Hello { epoch, count: server.count(), start: starts, seen };
        cx.send(server.other(), Msg::Hello(hello));
    }

    /// Handles a timeout of the other server.
    pub(super) fn on_silence(&self, server: &mut Server, cx: &mut Cx<'_, Self>) {
        cx.report(Note::Silent, || [server.other().into()]);
        if self.no_arbiter {
            return self.continue_alone(server, server.epoch + 1, cx);
        }
        if !self.order_not_awaited {
            cx.report(Note::NotAloneYet, || [server.other().into()]);
        }
        if !server.sure || self.arbiter == Arbiter::Quorum {
            return;
        }
        server.change = Some(Change::Alone);
        server.orders += 1;
        self.ask(server, cx);
        if self.order_not_awaited {
            self.continue_alone(server, server.epoch + 1, cx);
        }
    }

    fn ask(&self, server: &Server, cx: &mut Cx<'_, Self>) {
        let msg = match self.arbiter {
            Arbiter::Stonith => Msg::SwitchOff(server.orders, Unhashed(server.other())),
            _ => Msg::Ask(server.epoch, server.change),
        };
        cx.send(ARBITER, msg);
    }

    /// Continues without the other server: all its writes are complete.
    fn continue_alone(&self, server: &mut Server, epoch: u32, cx: &mut Cx<'_, Self>) {
        server.role = Role::Alone;
        server.epoch = epoch;
        server.change = None;
        server.finished = server.count();
        cx.report(Note::Alone, || [epoch.into()]);
        cx.set_timer(Timer::Write, self.write_us, self.write_us);
        self.listen(server, cx);
    }

    /// Becomes the active server of the pair.
    fn lead(&self, server: &mut Server, epoch: u32, cx: &mut Cx<'_, Self>) {
        server.role = Role::Active;
        server.epoch = epoch;
        server.change = None;
        cx.report(Note::Active, || [epoch.into()]);
        cx.set_timer(Timer::Write, self.write_us, self.write_us);
        self.copy(server, cx);
        self.listen(server, cx);
    }

    /// Stops writing, because the other server has continued without this one.
    fn give_way(&self, server: &mut Server, role: Role, cx: &mut Cx<'_, Self>) {
        if server.writes() {
            cx.report(Note::GivesWay, || []);
            cx.cancel_timer(Timer::Write);
        }
        server.role = role;
        server.sure = role == Role::Standby;
        server.change = None;
        self.listen(server, cx);
    }

    /// Handles the active server's history.
    pub(super) fn on_copy(&self, server: &mut Server, copy: Copy, cx: &mut Cx<'_, Self>) {
        let same_epoch = copy.epoch == server.epoch;
        if same_epoch && server.writes() {
            return cx.report(Note::TwoActive, || [server.other().into()]);
        }
        let is_older = (copy.epoch, copy.log.len()) < (server.epoch, server.count());
        if is_older || copy.start < server.seen {
            return;
        }
        self.meet(server, copy.start, cx);

        // A copy from before this server's restart does not prove that the other server needs it.
        let is_needed = !copy.alone && (server.sure || copy.seen == server.starts);
        if is_needed && server.role == Role::Outdated {
            cx.report(Note::BackInStep, || []);
        }
        server.epoch = copy.epoch;
        server.log = copy.log;
        server.finished = copy.finished.max(if same_epoch { server.finished } else { 0 });
        server.copied = copy.start;
        self.give_way(server, if is_needed { Role::Standby } else { Role::Outdated }, cx);
        cx.send(server.other(), Msg::Copied(server.epoch, server.count()));
    }

    /// The other server has copied the history up to that length.
    pub(super) fn on_copied(
        &self,
        server: &mut Server,
        epoch: u32,
        count: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        match server.role {
            Role::Active if epoch == server.epoch => {
                server.sure = true;
                if count > server.finished {
                    server.finished = count;
                    cx.report(Note::WriteFinished, || [count.into()]);
                }
                server.change = None;
                self.listen(server, cx);
            }
            // On a slow link, the first answer of a new epoch takes longer than the timeout.
            Role::Active if epoch + 1 == server.epoch && server.change.is_none() => {
                self.listen(server, cx);
            }
            // The other server is back, so it can be required again. It need not have the latest
            // writes: it cannot take over before it has a copy of the next epoch, which has them all.
            Role::Alone if epoch == server.epoch && server.change.is_none() => match self.arbiter {
                Arbiter::Witness if !self.no_arbiter => {
                    server.change = Some(Change::Both);
                    self.ask(server, cx);
                }
                _ => self.lead(server, server.epoch + 1, cx),
            },
            _ => {}
        }
    }

    /// Records a start of the other server.
    fn meet(&self, server: &mut Server, start: u32, cx: &mut Cx<'_, Self>) {
        let is_new = start > server.seen;
        server.seen = server.seen.max(start);
        // The confirmation of an earlier order would not prove that the other server is off.
        if is_new && self.arbiter == Arbiter::Stonith && server.change.take().is_some() {
            self.listen(server, cx);
        }
    }

    /// The other server has restarted, and may lack writes.
    pub(super) fn on_hello(&self, server: &mut Server, hello: Hello, cx: &mut Cx<'_, Self>) {
        // The other server has restarted again or become active since it sent this.
        if hello.start < server.seen || hello.start <= server.copied {
            return;
        }
        self.meet(server, hello.start, cx);
        // The witness knows the active server, and an active server sends its history anyway.
        if self.arbiter == Arbiter::Witness || server.writes() {
            return;
        }
        if server.role == Role::Standby {
            return self.lead(server, server.epoch + 1, cx);
        }
        if hello.seen != server.starts {
            // The other server does not know of this start, so its message may be old.
            return self.greet(server, cx);
        }
        // Neither server is sure to have every complete write. The one with more writes has them.
        if (server.epoch, server.count(), server.other()) > (hello.epoch, hello.count, server.me) {
            self.lead(server, server.epoch + 1, cx);
        }
    }

    /// Handles the witness's configuration.
    pub(super) fn on_config(&self, server: &mut Server, config: Config, cx: &mut Cx<'_, Self>) {
        let own = config.active == server.me;
        let new = config.epoch > server.epoch;
        if config.epoch < server.epoch || !new && server.role != Role::Outdated {
            return;
        }
        match (own, config.alone) {
            (true, true) => {
                server.sure = true;
                self.continue_alone(server, config.epoch, cx);
            }
            (true, false) => {
                server.sure = true;
                self.lead(server, config.epoch, cx);
            }
            // It has copied the active server in this configuration.
            (false, false) if !new => self.give_way(server, Role::Standby, cx),
            (false, _) => self.give_way(server, Role::Outdated, cx),
        }
    }

    /// The power of the other server is cut.
    pub(super) fn on_off(&self, server: &mut Server, order: u64, cx: &mut Cx<'_, Self>) {
        if server.change == Some(Change::Alone) && order == server.orders {
            self.continue_alone(server, server.epoch + 1, cx);
        }
    }
}
