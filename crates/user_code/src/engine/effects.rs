//! Runs the code for one event, checks its effects, and passes them to the kernel.

use std::rc::Rc;

use serde_json::Value as Json;

use super::UserCode;
use crate::body::{Body, definite, plain, shortened};
pub use crate::budget::CROSSING;
use crate::budget::{Expense, Limits, START, effort_of};
use crate::node::{Life, Msg, Report, State};
use crate::stores::Store;
use crate::tables::{Note, Param, Timer};
use crate::workloads::Workload;
use interleave_entry::{Cause, Deed, Dispatch};
use interleave_model::types::{MessageName, NodeId};
use interleave_sandbox::{Boot, Clocks, Effect, Fault, Input, Observation, Process, Turn};
use interleave_sim::declare::Unhashed;
use interleave_sim::kinds;
use interleave_sim::protocol::{Answer, Cx};

/// The sender of `init` and `topology`. It is no node.
pub const SETUP: &str = "c0";
/// Each life of a node numbers its requests from a multiple of this, so that no answer to an earlier
/// life fits. The budget of a run ends before the numbers do.
const IDS_PER_LIFE: u64 = 1_000_000;
/// The most characters of a line of the log, and of a wrong destination.
pub const LOG_MAX: usize = 1_000;
pub const NAME_MAX: usize = 30;
/// The most characters of an error's text in a verdict.
const QUOTED_MAX: usize = 100;

/// A node during an event.
pub struct Host<'a, 'cx, W: Workload> {
    pub protocol: &'a UserCode<W>,
    pub state: &'a mut State,
    pub cx: &'a mut Cx<'cx, UserCode<W>>,
    /// The line of the code whose effect is being applied.
    line: Option<u32>,
}

impl<'a, 'cx, W: Workload> Host<'a, 'cx, W> {
    /// Handles an event. An error ends the run.
    pub fn run(
        protocol: &'a UserCode<W>,
        state: &'a mut State,
        cx: &'a mut Cx<'cx, UserCode<W>>,
        cause: Cause,
        event: impl FnOnce(&mut Self) -> Result<(), String>,
    ) {
        state.reports.clear();
        *state.deed = Deed { number: state.deed.number + 1, cause, ..Deed::default() };
        let mut host = Host { protocol, state, cx, line: None };
        if let Err(message) = event(&mut host) {
            host.state.fault.get_or_insert(Fault { message, line: host.line, column: None });
            host.cx.halt();
        }
    }

    /// Runs the top level of the code, and introduces the other nodes.
    pub fn start(&mut self) -> Result<(), String> {
        self.cx.cancel_timer(Timer::Start);
        self.cx.spend(START);
        let [high, low] = [(); 2].map(|()| u64::from(self.cx.choose(u32::MAX)));
        let seed = high << 32 | low;
        if let Some(program) = &self.protocol.program {
            return self.launch(program, seed);
        }
        let ids = Vec::from_iter(
            (0..self.protocol.terms.peers).map(|it| self.cx.names().name(NodeId(it))),
        );
        let mut disk = self.state.disk.entries().map(|(key, value)| (&**key, &**value));
        let boot = Boot {
            id: &ids[self.cx.me().index()],
            ids: &ids,
            disk: &mut disk,
            seed,
            first_msg_id: self.state.lives * IDS_PER_LIFE + 1,
            clocks: self.clocks(),
        };
        let (process, turn) = Process::start(&self.protocol.scripts.node, boot);
        self.state.process = Some(Life::Code(process));
        self.state.lives += 1;
        self.apply(&turn)?;
        match W::introduction(&self.protocol.params, &ids) {
            Some(body) => self.handle(Input::Message { src: SETUP, body: &body.to_string() }),
            None => Ok(()),
        }
    }

    /// Passes a message or a timer to the code.
    pub fn handle(&mut self, input: Input<'_>) -> Result<(), String> {
        if self.state.process.is_none() {
            self.start()?;
        }
        let clocks = self.clocks();
        match (&mut self.state.process, input) {
            (Some(Life::Code(process)), _) => {
                let turn = process.handle(input, clocks);
                self.apply(&turn)
            }
            (_, Input::Message { src, body }) => self.receive(src, body),
            (_, Input::Timer(_)) => Ok(()),
        }
    }

    /// Answers a request to one of the services.
    pub fn serve(&mut self, store: Store, from: NodeId, request: &str) -> Result<(), String> {
        let Some(stores) = &mut *self.state.stores else { return Ok(()) };
        let answer = stores.handle(store, from, request, &mut |bound| self.cx.choose(bound));
        let body: Rc<str> = answer.to_string().into();
        self.charge(Expense::Stored(body.len()))?;
        let answer = &Body::parse(&body);
        let shape = Unhashed(answer.shape());
        match self.cx.names().is_client(from) {
            true => self.answer_of_program(from, answer),
            false => self.send_to_server(
                from,
                answer,
                Msg { body, store: Some(store), on_behalf_of: None, shape },
            ),
        }
    }

    pub fn charge(&mut self, expense: Expense) -> Result<(), String> {
        let limits =
            if self.protocol.program.is_some() { Limits::OF_PROGRAMS } else { Limits::OF_CODE };
        self.state.budget.charge(expense, self.cx.true_time(), self.cx.servers(), &limits)
    }

    pub fn clocks(&self) -> Clocks {
        Clocks { wall: self.cx.signed_clock(), monotonic: self.cx.monotonic() }
    }

    fn apply(&mut self, turn: &Turn) -> Result<(), String> {
        self.cx.spend(effort_of(turn));
        let mut own_fuel = turn.fuel;
        for effect in &turn.effects {
            if let Effect::Observed(Observation::Values { fuel, .. }) = effect {
                own_fuel -= fuel;
            }
            self.perform(effect)?;
            self.line = None;
        }
        if let Some(fault) = &turn.fault {
            self.line = fault.line;
            return Err(fault.message.clone());
        }
        self.charge(Expense::Fuel(own_fuel))
    }

    fn perform(&mut self, effect: &Effect) -> Result<(), String> {
        match effect {
            Effect::Send { dest, body, line } => {
                self.line = *line;
                self.charge(Expense::Message(body.len()))?;
                self.send(dest, body)?;
            }
            Effect::SetTimer { id, after } => {
                self.charge(Expense::Stored(0))?;
                self.cx.set_timer_for(Timer::Code, *id, *after);
            }
            Effect::ClearTimer(id) => self.cx.cancel_timer_for(Timer::Code, *id),
            Effect::Store { key, value } => {
                self.charge(Expense::Stored(key.len() + value.as_deref().map_or(0, str::len)))?;
                self.state.disk.store(key, value.as_ref())?;
                self.state.deed.wrote = true;
            }
            Effect::Output { .. } => {}
            Effect::Observed(it) => self.state.reports.push(Report::Observed(it.clone())),
            Effect::Log { text, line } => {
                self.line = *line;
                self.charge(Expense::Log(text.len()))?;
                self.cx.report(Note::Log, || [shortened(text, LOG_MAX).into()]);
            }
        }
        Ok(())
    }

    fn send(&mut self, dest: &str, body: &Rc<str>) -> Result<(), String> {
        let (names, peers, store) = (self.cx.names(), self.protocol.terms.peers, Store::find(dest));
        let to = match names.find(dest) {
            Some(client) if names.is_client(client) => {
                return self.answer(client, &Body::checked(body)?);
            }
            Some(peer) if peer.0 < peers => peer,
            _ if dest == SETUP => return Ok(()),
            _ if store.is_some() && peers < names.servers => NodeId(peers),
            _ if store.is_some() => {
                return Err(format!("`{dest}` needs the setting `services=on`"));
            }
            _ => {
                let dest = shortened(dest, NAME_MAX);
                return Err(format!("it sent to `{dest}`, which is not among `node.nodeIds()`"));
            }
        };
        let parsed = &Body::checked(body)?;
        let shape = Unhashed(parsed.shape());
        self.send_to_server(
            to,
            parsed,
            Msg { body: body.clone(), store, on_behalf_of: None, shape },
        )
    }

    pub fn send_to_server(&mut self, to: NodeId, body: &Body, msg: Msg) -> Result<(), String> {
        if !self.cx.send_named(to, body.kind(), msg) {
            return Err(format!("a run has at most {} types of message", kinds::NUMBERS.len()));
        }
        self.record(to, body);
        Ok(())
    }

    fn answer(&mut self, client: NodeId, body: &Body) -> Result<(), String> {
        let wanted = "the number that `node.reply` takes from the request";
        let number: u32 = body.read("in_reply_to", wanted, |it| it.as_u64()?.try_into().ok())?;
        let params = &self.protocol.params;
        let answer = if body.kind() == "error" {
            let code = body.read("code", "a whole number", Json::as_i64)?;
            let known = W::answer_in_error(params, code).map(Answer::Done);
            let Some(answer) = known.or(definite(code).map(Answer::Refused)) else {
                self.cx.report(Note::Indefinite, || [code.to_string().into(), client.into()]);
                self.report_indefinite(client, number, code, body);
                return Ok(());
            };
            answer
        } else if Param::STRICT.get(params) {
            Answer::Done(W::exact_answer(body)?)
        } else {
            Answer::Done(W::answer(body)?)
        };
        self.cx.reply(client, number.into(), answer);
        self.record(client, body);
        Ok(())
    }

    /// Keeps an error that counts as no answer, so that a verdict can quote it.
    pub fn report_indefinite(&mut self, client: NodeId, number: u32, code: i64, body: &Body) {
        let error = match body.get("text") {
            Some(text) => format!("error {code} (“{}”)", shortened(&plain(text), QUOTED_MAX)),
            None => format!("error {code}"),
        };
        self.state.reports.push(Report::Indefinite { client, number: number.into(), error });
    }

    pub fn record(&mut self, to: NodeId, body: &Body) {
        self.state.lines.push(self.line);
        let number = self.state.lines.len() as u32;
        let name = MessageName { from: self.cx.me(), number, copy: 1 };
        self.state.deed.sent.push(Dispatch { name, to, shape: body.shape() });
        self.cx.report(Note::Sent, || [body.words().into(), to.into()]);
    }
}
