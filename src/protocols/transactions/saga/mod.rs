//! # Saga: steps that can be undone
//!
//! ## Problem
//! An order concerns the stock, the customer's account and the shipping department, which are
//! separate services. None of them should hold locks while it waits for the others.
//!
//! ## Idea
//! Each service commits its step at once. If a later step is refused, the steps before it are taken
//! back by new transactions that undo their effect: compensations.
//!
//! With `style=orchestrated` one server keeps a log of each saga and tells the services what to do.
//! With `style=choreographed` each service tells the next one, or the one before if a step was
//! refused, and no server knows how far the whole is.
//!
//! ## Messages
//! `Do` and `Undo`, each answered by `Done`; `Finished` when a choreographed saga has ended; `Ask` and
//! `Tell` to add up the money. `Do`, `Undo` and `Finished` are stored with the change that leads to
//! them and are repeated until they are answered.
//!
//! ## Guarantees
//! Every saga ends completed or compensated, even if servers crash and messages are lost. In between,
//! all clients can see its steps: there is no isolation.
//!
//! ## How to break it
//! Repeat a compensation, undo a step that never happened, or let the orchestrator keep its log in
//! memory.
//!
//! ## What is left out
//! - Save points and forward recovery: a saga that cannot go on always goes back.
//! - A compensation never fails. If the money has been spent meanwhile, the account is overdrawn.
//! - Servers remember their latest 64 steps to recognise repeated messages.
//!
//! ## Reference
//! Garcia-Molina & Salem 1987, *Sagas*, §2 to §5; Richardson 2018, *Microservices Patterns*, chapter 4.

mod info;
mod orchestrator;
mod properties;
mod state;
mod steps;
mod view;

use std::rc::Rc;

use crate::protocols::blocks::accounts::home;
use crate::service::{Bank, BankOp, BankOut, Consistency};
use crate::sim::info::{Info, Params};
use crate::sim::protocol::{Answer, Cx, Protocol, Request, Servers, TimerTag};
use crate::sim::verdict::Verdicts;
use crate::view::{MessageView, NodeId, NodeNames, NodeView, Panel, Time};

use state::{Id, Outgoing, State, Task};

/// The server that takes orders. In an orchestrated saga it also directs the steps.
const ORCHESTRATOR: NodeId = NodeId(0);
const RETRY: TimerTag = TimerTag(0);

/// The parameters.
#[derive(Clone, Debug)]
pub struct Saga {
    choreographed: bool,
    timeout_us: Time,
    attempts: u64,
    servers: u32,
    compensation_repeated: bool,
    unknown_step_undone: bool,
    log_in_memory: bool,
}

/// The messages between servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// Perform a step, counted from 0.
    Do(Rc<Task>, u32),
    /// Undo a step.
    Undo(Rc<Task>, u32),
    /// A choreographed saga has ended: completed, or compensated.
    Finished(Rc<Task>, bool),
    /// The answer to one of the messages above: whether the step has happened.
    Done(Rc<Ordered>, bool),
    /// How much money do your accounts hold?
    Ask(Id),
    /// The answer.
    Tell(Id, i64),
}

/// A message that has to be answered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Ordered {
    /// [`Msg::Do`]
    Do(Id, u32),
    /// [`Msg::Undo`]
    Undo(Id, u32),
    /// [`Msg::Finished`]
    Finished(Id),
}

impl Msg {
    /// What an answer to it refers to.
    fn ordered(&self) -> Option<Ordered> {
        match self {
            Msg::Do(task, step) => Some(Ordered::Do(task.id, *step)),
            Msg::Undo(task, step) => Some(Ordered::Undo(task.id, *step)),
            Msg::Finished(task, _) => Some(Ordered::Finished(task.id)),
            Msg::Done(..) | Msg::Ask(_) | Msg::Tell(..) => None,
        }
    }
}

impl Saga {
    /// Stores a message and sends it. It is repeated until it is answered.
    fn order(&self, state: &mut State, to: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        if state.outbox.is_empty() {
            cx.set_timer(RETRY, self.timeout_us, self.timeout_us);
        }
        state.outbox.push(Outgoing { to, msg: msg.clone(), attempts: 1 });
        cx.send(to, msg);
    }

    /// Handles the request of a client.
    fn serve(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        let Request { client, number, op } = request;
        let place = match op {
            BankOp::Balance(account) => home(account, self.servers),
            _ => ORCHESTRATOR,
        };
        if place != state.me {
            return cx.reply(client, number, Answer::Redirect(Some(place)));
        }
        match op {
            BankOp::Balance(account) => {
                let balance = BankOut::Amount(state.balance(account));
                cx.reply(client, number, Answer::Done(balance));
            }
            BankOp::Audit => self.begin_audit(state, (client, number), cx),
            _ => self.begin(state, (client, number), op, cx),
        }
    }
}

impl Protocol for Saga {
    const INFO: &'static Info = info::INFO;
    type State = State;
    type Msg = Msg;
    type Service = Bank;
    type Monitor = ();

    fn new(params: &Params) -> Saga {
        let flaw = |id| params.flaw(info::INFO, id);
        Saga {
            choreographed: params.choice(info::INFO, "style") == "choreographed",
            timeout_us: params.duration(info::INFO, "timeout"),
            attempts: params.count(info::INFO, "attempts"),
            servers: params.servers,
            compensation_repeated: flaw("compensation_repeated"),
            unknown_step_undone: flaw("unknown_step_undone"),
            log_in_memory: flaw("log_in_memory"),
        }
    }

    fn promise(&self) -> Consistency {
        Consistency::Eventual
    }

    fn init(&self, me: NodeId) -> State {
        State::new(me, self.servers)
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        // Every change is on disk, together with the messages that it leads to.
        let mut state = State { audits: Vec::new(), ..old.clone() };
        if self.log_in_memory && me == ORCHESTRATOR {
            state.outbox.clear();
            state.sagas.clear();
        }
        state
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if !state.outbox.is_empty() {
            self.repeat(state, cx);
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Do(task, step) => self.on_do(state, from, task, step, cx),
            Msg::Undo(task, step) => self.on_undo(state, from, task, step, cx),
            Msg::Finished(task, ok) => self.on_finished(state, from, task, ok, cx),
            Msg::Done(ordered, ok) => self.on_done(state, &ordered, ok, cx),
            Msg::Ask(id) => cx.send(from, Msg::Tell(id, state.money())),
            Msg::Tell(id, sum) => self.on_tell(state, from, id, sum, cx),
        }
    }

    fn on_timer(&self, state: &mut State, _timer: TimerTag, cx: &mut Cx<'_, Self>) {
        self.repeat(state, cx);
    }

    fn on_request(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        self.serve(state, request, cx);
    }

    fn kind(msg: &Msg) -> usize {
        match msg {
            Msg::Do(..) => 0,
            Msg::Undo(..) => 1,
            Msg::Finished(..) => 2,
            Msg::Done(..) => 3,
            Msg::Ask(..) => 4,
            Msg::Tell(..) => 5,
        }
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state, self.choreographed)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg, Self::kind(msg))
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(servers)
    }

    fn recovery_time(params: &Params) -> Time {
        let tries = params.count(Self::INFO, "attempts") + 8;
        tries * params.duration(Self::INFO, "timeout")
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let runs = |state: &State| {
            !state.outbox.is_empty() || state.sagas.iter().any(|saga| saga.completed.is_none())
        };
        servers.leftover("an unfinished saga", runs)
    }

    fn observe(
        &self,
        _monitor: &mut (),
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        properties::observe(servers, node, verdicts);
    }
}
