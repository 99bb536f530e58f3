//! Writes with commit wait (§4.1.2), and reads at a timestamp (§4.1.3, §4.1.4).

use super::info::Note;
use super::state::{Content, Milestone, Msg, Read, State, Timer, Write};
use super::{TrueTime, key_of};
use crate::physical::{Interval, Reading, size, worst_drift, written};
use interleave_blocks::sessions::Status;
use interleave_model::spec::{KeyValue, KeyValueOp, KeyValueOut, Service};
use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::{Answer, Cx, Request};

impl TrueTime {
    /// Queues a request in place of its client's earlier ones.
    pub(super) fn admit(
        &self,
        state: &mut State,
        request: Request<KeyValueOp>,
        cx: &mut Cx<'_, Self>,
    ) {
        let Request { client, number, .. } = request;
        let is_known =
            |other: &Request<KeyValueOp>| other.client == client && other.number >= number;
        let hidden = state.disk.hidden.iter().map(|write| &write.request);
        if state.queued.iter().chain(hidden).any(is_known) {
            return;
        }
        match state.disk.sessions.status(client, number) {
            Status::Repeated(out) => return cx.reply(client, number, Answer::Done(out)),
            Status::InProgress | Status::Overtaken => return,
            Status::New => {}
        }

        if state.anchor.is_none() {
            cx.report(Note::NoTimeYet, || []);
        } else if is_locked_out(state, &request.op) {
            cx.report(Note::Locked, || [key_of(&request.op).into()]);
        }
        state.queued.retain(|other| other.client != client);
        state.queued.push(request);
    }

    /// Does all that the present time allows, and sets the timer for the next commit.
    pub(super) fn proceed(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(now) = self.now(state, cx.signed_clock()) else { return };
        loop {
            // Commit Wait: `TT.after(s)`.
            let is_over = |write: &mut Write| now.earliest > write.timestamp || self.no_commit_wait;
            while let Some(write) = state.disk.hidden.pop_front_if(is_over) {
                commit(state, write, cx);
            }
            let ready = state.queued.iter().position(|request| !is_locked_out(state, &request.op));
            let Some(ready) = ready else { break };
            let request = state.queued.remove(ready);
            self.start(state, request, now, cx);
        }
        self.serve_reads(state, cx);

        match state.disk.hidden.front() {
            Some(write) => {
                // The interval widens while the shard waits.
                let gap = write.timestamp - now.earliest;
                let wait = (gap + worst_drift(gap, 2 * self.drift_ppm)) as Time;
                cx.set_timer(Timer::CommitWait, wait, wait);
            }
            None => cx.cancel_timer(Timer::CommitWait),
        }
    }

    /// The Start rule: a timestamp is no less than `TT.now().latest`.
    fn start(
        &self,
        state: &mut State,
        request: Request<KeyValueOp>,
        now: Interval,
        cx: &mut Cx<'_, Self>,
    ) {
        let mut timestamp = if self.early_timestamp { now.earliest } else { now.latest };
        let op = request.op.clone();
        if let KeyValueOp::Get(key) = &op {
            let Request { client, number, .. } = request;
            let read = Read { client, number, key: key.clone(), timestamp };
            cx.report(Note::ReadStamped, || [key.clone().into(), written(timestamp).into()]);
            match self.owner(key) {
                owner if owner == state.me => self.on_read_at(state, owner, read, cx),
                owner => cx.send(owner, Msg::ReadAt(read)),
            }
        } else {
            timestamp = timestamp.max(state.disk.last_timestamp + 1);
            state.disk.last_timestamp = timestamp;
            cx.report(Note::Stamped, || [op.short().into(), written(timestamp).into()]);
            let stamped_at = Unhashed(cx.true_time());
            state.disk.hidden.push_back(Write { request, timestamp, stamped_at });
        }
        state.milestones.push(Milestone::Stamped(op, timestamp));
    }

    /// Holds a read until [`Self::serve_reads`] can answer it. Later writes get larger timestamps, so
    /// that the answer stays right.
    pub(super) fn on_read_at(
        &self,
        state: &mut State,
        from: NodeId,
        read: Read,
        cx: &mut Cx<'_, Self>,
    ) {
        state.disk.last_timestamp = state.disk.last_timestamp.max(read.timestamp);
        if self.must_wait(state, &read) {
            cx.report(Note::ReadHeld, || [read.key.clone().into()]);
        }
        state.held.push((from, read));
    }

    fn serve_reads(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        for (asker, read) in std::mem::take(&mut state.held) {
            if self.must_wait(state, &read) {
                state.held.push((asker, read));
                continue;
            }
            let value = state.disk.value_at(&read.key, read.timestamp);
            state.milestones.push(Milestone::Served(read.key.clone(), read.timestamp));
            match asker == state.me {
                true => answer_read(&read, value, cx),
                false => cx.send(asker, Msg::Version { read, value }),
            }
        }
    }

    /// Returns true if the version that a read asks for is still hidden.
    fn must_wait(&self, state: &State, read: &Read) -> bool {
        let hidden = state.disk.lock(&read.key);
        hidden.is_some_and(|write| write.timestamp <= read.timestamp) && !self.read_not_held
    }
}

/// Returns true for a write whose key another write has locked. Reads take no locks.
fn is_locked_out(state: &State, op: &KeyValueOp) -> bool {
    !matches!(op, KeyValueOp::Get(_)) && state.disk.lock(key_of(op)).is_some()
}

/// Makes a write visible, releases its lock, and answers its client.
fn commit(state: &mut State, write: Write, cx: &mut Cx<'_, TrueTime>) {
    let (Request { client, number, op }, timestamp) = (write.request.clone(), write.timestamp);
    let key = key_of(&op);
    let mut row = KeyValue::default();
    if let Some(value) = state.disk.value_at(key, timestamp) {
        row.apply(&KeyValueOp::Put(key.into(), value));
    }
    let out = row.apply(&op);
    let version = (timestamp, row.get(key).map(Into::into));
    state.disk.versions.entry(key.into()).or_default().push(version);
    state.disk.sessions.finish(client, number, out.clone());
    cx.reply(client, number, Answer::Done(out));

    let waited = cx.true_time() - *write.stamped_at;
    cx.report(Note::Committed, || [op.short().into(), size(waited as Reading)]);
    state.shown.commit = Some((write, waited));
    state.milestones.push(Milestone::Committed(op, timestamp));
}

pub(super) fn answer_read(read: &Read, value: Content, cx: &mut Cx<'_, TrueTime>) {
    cx.reply(read.client, read.number, Answer::Done(KeyValueOut::Value(value)));
}
