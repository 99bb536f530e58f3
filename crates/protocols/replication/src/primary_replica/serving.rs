//! Handles clients: writes go through the log, and a single server answers each read.

use std::rc::Rc;

use super::info::Note;
use super::log::Entry;
use super::state::{Read, State};
use super::{PrimaryReplica, Reads};
use interleave_blocks::sessions::{Command, redirect};
use interleave_model::spec::{KeyValue, KeyValueOp, KeyValueOut, Service};
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Answer, Cx, Request};

impl PrimaryReplica {
    /// The server to which a client sends an operation first: for a read, one that the parameter
    /// `reads` allows.
    pub(super) fn reader(&self, op: &KeyValueOp, client: NodeId, calls: u64) -> Option<NodeId> {
        let KeyValueOp::Get(_) = op else { return None };
        // c1 starts with n2, c2 with n3, and so on.
        let home = u64::from(client.0 - self.servers) + 1;
        let server = |place: u64| Some(NodeId((place % u64::from(self.servers)) as u32));
        match self.reads {
            Reads::Primary => None,
            Reads::Sticky => server(home),
            Reads::Any | Reads::Token => server(home + calls),
        }
    }

    /// Handles a client's request.
    pub(super) fn serve(
        &self,
        state: &mut State,
        request: Request<KeyValueOp>,
        cx: &mut Cx<'_, Self>,
    ) {
        let (client, number) = (request.client, request.number);
        let seen = match *cx.token() {
            [epoch, applied] => (epoch, applied),
            _ => (0, 0),
        };
        self.give_version(state, cx);
        match &request.op {
            KeyValueOp::Get(key) if state.is_primary() || self.reads != Reads::Primary => {
                let read = Read { client, number, key: key.clone(), seen };
                self.read(state, read, cx);
            }
            _ if !state.is_primary() => redirect(client, number, state.primary, cx),
            _ => self.write(state, request, cx),
        }
    }

    fn read(&self, state: &mut State, read: Read, cx: &mut Cx<'_, Self>) {
        if state.version() < read.seen {
            cx.report(Note::ReadWaits, || [read.client.into(), read.seen.1.into()]);
            // A client waits only for its latest request.
            state.reads.retain(|other| other.client != read.client || other.number > read.number);
            if state.reads.iter().all(|other| other.client != read.client) {
                state.reads.push(read);
            }
            return;
        }
        cx.report(Note::ReadAnswered, || [read.client.into(), state.applied.into()]);
        let value = state.machine.store.get(&read.key).map(Rc::from);
        cx.reply(read.client, read.number, Answer::Done(KeyValueOut::Value(value)));
    }

    /// Appends a write to the primary's log, unless it is a duplicate.
    fn write(&self, state: &mut State, request: Request<KeyValueOp>, cx: &mut Cx<'_, Self>) {
        let id = (request.client, request.number);
        if !state.requests.admit(&state.machine, id, true, cx) {
            return;
        }
        let number = state.log.len() + 1;
        cx.report(Note::WriteTaken, || [KeyValue::print_op(&request.op).into(), number.into()]);
        let command = Command::Client(Rc::new(request));
        state.log.push(Entry { epoch: state.epoch, command });
        self.acknowledge(state, cx);
        self.ship_to_all(state, cx);
    }

    /// Finds the writes in a new primary's log that are not applied yet.
    pub(super) fn recover_open_writes(&self, state: &mut State) {
        state.requests.appended.clear();
        for entry in state.log.range(state.applied, state.log.len()) {
            if let Command::Client(request) = &entry.command {
                state.requests.know(request.client, request.number);
            }
        }
    }

    /// Applies entries up to a number, and answers the clients that waited for them.
    pub(super) fn apply(&self, state: &mut State, upto: u64, cx: &mut Cx<'_, Self>) {
        let before = state.applied;
        while state.applied < upto {
            let Some(entry) = state.log.get(state.applied + 1) else { break };
            let command = entry.command.clone();
            state.applied += 1;
            if let Command::Client(request) = command {
                let machine = Rc::make_mut(&mut state.machine);
                machine.apply(&request, true);
                self.give_version(state, cx);
                let id = (request.client, request.number);
                state.requests.applied(&state.machine, id, cx);
            }
        }
        if state.applied > before && !state.reads.is_empty() {
            self.give_version(state, cx);
            for read in std::mem::take(&mut state.reads) {
                self.read(state, read, cx);
            }
        }
    }

    /// Gives the client a token with the version of the data that it has seen.
    fn give_version(&self, state: &State, cx: &mut Cx<'_, Self>) {
        if self.reads == Reads::Token {
            let (epoch, applied) = state.version();
            cx.give_token(&[epoch, applied]);
        }
    }
}
