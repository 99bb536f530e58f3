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
//! - With 256 sagas running, the first server refuses further ones.
//! - Servers remember every step, to recognise a message however late it comes. Production systems
//!   delete steps that are older than any message can be.
//!
//! ## Reference
//! Garcia-Molina & Salem 1987, *Sagas*, §1 and §4; Richardson 2018, *Microservices Patterns*,
//! §3.3.6 and chapter 4.

mod card;
mod info;
mod messages;
mod orchestrator;
mod properties;
mod rules;
mod state;
mod steps;
mod view;

use std::rc::Rc;

use super::bank_words;
use interleave_blocks::accounts::{Total, home};
use interleave_blocks::numbered::Numbered;
use interleave_blocks::sessions::Sessions;
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Account, Bank, BankOp, BankOut, Consistency};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Answer, Cx, Protocol, Request, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

use info::{Flaw, Note, Param, Property};
use properties::{Monitor, balances, is_under_way};
use state::{Id, Outgoing, State, Task};

/// The server that takes orders. In an orchestrated saga it also directs the steps.
const ORCHESTRATOR: NodeId = NodeId(0);

interleave_sim::timers! {
    enum Timer {
        /// Messages that were not answered are sent again.
        Retry = "retry",
    }
}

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

interleave_sim::messages! {
    /// The messages between servers. Steps are counted from 0.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Perform your step.
        Do(Rc<Task>, u32),
        /// Undo your step.
        Undo(Rc<Task>, u32),
        /// The saga has ended.
        Finished(
            Rc<Task>,
            /// True if it has completed, false if it is compensated.
            bool,
        ),
        /// The step is done, refused or undone.
        Done(
            Rc<Ordered>,
            /// False if the step is refused.
            bool,
        ) as reply,
        /// What is your balance?
        Ask(Id),
        /// This is my balance.
        Tell(Id, i64) as reply,
    }
}

/// A message that has to be answered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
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
        let is_fresh = !state.outbox.is_empty();
        if !is_fresh {
            cx.set_timer(Timer::Retry, self.timeout_us, self.timeout_us);
        }
        state.outbox.push(Outgoing { to, msg: msg.clone(), attempts: 1, is_fresh });
        cx.send(to, msg);
    }

    /// Handles the request of a client.
    fn serve(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        let Request { client, number, .. } = request;
        let place = match request.op {
            BankOp::Balance(account) => home(account, self.servers),
            _ => ORCHESTRATOR,
        };
        if place != state.me {
            return cx.reply(client, number, Answer::AskOwner(place));
        }
        match request.op {
            BankOp::Balance(account) => {
                let balance = BankOut::Amount(state.balance(account));
                cx.reply(client, number, Answer::Done(balance));
            }
            BankOp::Audit => self.begin_audit(state, (client, number), cx),
            _ => self.begin(state, request, cx),
        }
    }
}

impl Protocol for Saga {
    const INFO: &'static Info = info::INFO;
    const NEEDS_KEYS: &'static [&'static str] = &[Property::PaidOnce.id()];
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] =
        &["progress", "purpose", "attempts", "balances", "change", "duplicates"];
    const TAKES_USERS: bool = true;
    const ALARMS: &'static [&'static str] = &[Note::Repeated.id(), Note::GivesUp.id()];
    const SENT_ONCE: &'static [&'static str] = &["Do", "Undo", "Finished"];
    const IGNORES_KEYS: bool = true;
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::UnknownStepUndone.id(), Param::CHOREOGRAPHED.name, &["orchestrated"]),
        Need::one_of(Param::ATTEMPTS.name, Param::CHOREOGRAPHED.name, &["orchestrated"]),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Msg;
    type Service = Bank;
    type Monitor = Monitor;

    fn new(params: &Params) -> Saga {
        Saga {
            choreographed: Param::CHOREOGRAPHED.get(params),
            timeout_us: Param::TIMEOUT.get(params),
            attempts: Param::ATTEMPTS.get(params),
            servers: params.servers,
            compensation_repeated: Flaw::CompensationRepeated.is_on(params),
            unknown_step_undone: Flaw::UnknownStepUndone.is_on(params),
            log_in_memory: Flaw::LogInMemory.is_on(params),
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
            state.sagas = Numbered::default();
            state.running = 0;
            state.sessions = Sessions::default();
        }
        state
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if !state.outbox.is_empty() {
            cx.report(Note::Resumed, || [(state.outbox.len() as u64).into()]);
            state.outbox.iter_mut().for_each(|out| out.is_fresh = false);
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

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Retry => self.repeat(state, cx),
        }
    }

    fn on_request(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        self.serve(state, request, cx);
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state, self.choreographed)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        messages::view(msg)
    }

    fn message_words(&self, msg: &Msg, names: NodeNames) -> String {
        messages::words(msg, names.servers)
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        match node {
            ORCHESTRATOR if self.choreographed => Some("Gateway".to_string()),
            ORCHESTRATOR => Some("Orchestrator".to_string()),
            _ if names.is_client(node) => None,
            _ => bank_words::server_name(node, names.servers),
        }
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        let state = &servers.states[node.index()];
        let card = match node {
            ORCHESTRATOR => card::orchestrator(self, servers),
            _ => card::service(self, state),
        };
        card.timer(Timer::Retry.id())
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        match self.choreographed {
            true => Arrangement::Circle,
            false => Arrangement::star(ORCHESTRATOR, names),
        }
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        Some(Total::remark(&balances(servers), is_under_way(servers)))
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(servers)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let Saga { choreographed, timeout_us, attempts, .. } = Saga::new(params);
        let needed = format!("{ROUND_TRIP}, divided by `attempts`");
        let consequence = "the orchestrator gives up steps before their answers arrive";
        let warning = unless_longer(
            (Param::TIMEOUT.name, timeout_us),
            (&needed, round_trip / attempts),
            consequence,
        );
        warning.filter(|_| !choreographed).into_iter().collect()
    }

    fn recovery_time(params: &Params) -> Time {
        let tries = Param::ATTEMPTS.get(params) + 8;
        tries * Param::TIMEOUT.get(params).max(2 * PROMPT)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let runs = |state: &State| !state.outbox.is_empty() || state.running > 0;
        servers.leftover("an unfinished saga", runs).or_else(|| Account::check(&balances(servers)))
    }

    fn observe(
        &self,
        monitor: &mut Monitor,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        properties::observe(monitor, servers, node, verdicts);
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let time = (Param::TIMEOUT.name, Param::TIMEOUT.get(params));
    unless_longer(
        time,
        (ROUND_TRIP, demand.network.round_trip()),
        "steps are repeated before their answers can arrive",
    )
}
