//! # Remote procedure calls
//!
//! ## Problem
//! A program calls a procedure on another computer and gets no reply. The request may be lost, the
//! server may have crashed, or the reply may be lost. The caller cannot tell whether the procedure
//! ran.
//!
//! ## Idea
//! The caller numbers its calls, repeats each after a timeout, and gives up after some `attempts`.
//! With `semantics=at_least_once` the server runs every request that it gets. With `at_most_once`
//! it remembers its replies in memory and repeats them. It refuses calls that were addressed to it
//! before its last crash, because it no longer knows whether they ran. With more than two nodes,
//! each server calls the next one and waits: a chain of synchronous calls. Every run makes a call of
//! its own, so with `at_least_once` the attempts multiply: 3, 9, 27.
//!
//! ## Messages
//! `Call(call, binding)`, `Return(call)`, `Failure(call)`, `Restarted(call, binding)`.
//!
//! ## Guarantees
//! Under any faults, a call that returns has run on every server (`returned_ran`). With
//! `at_most_once`, no call runs twice on a server (`ran_at_most_once`). A call that fails may have
//! run under either setting.
//!
//! ## How to break it
//! `reply_unmatched`, `remembered_when_done` and `restart_unnoticed`.
//!
//! ## What is left out
//! The procedure has no arguments or result. It takes effect at its start, and the reply follows
//! after `work`. Calls run in parallel without a limit. The paper's caller probes as long as the
//! server answers, and its server keeps one reply for each calling process. Here the caller has a
//! deadline, and the server keeps a few bits for every call. A refusal carries the new binding, so
//! there is no name service.
//!
//! ## Reference
//! Birrell and Nelson, "Implementing Remote Procedure Calls", 1984, §2.3 and §3.2.

mod callee;
mod caller;
mod info;
mod view;

use callee::Callee;
use caller::{Caller, Ended, Origin};
use info::{Flaw, Note, Param, Property};
use interleave_blocks::deliveries::Delivery;
use interleave_blocks::warnings::unless_longer;
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::{Arrival, Fate};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The node at which all calls begin.
const CALLER: NodeId = NodeId(0);

/// The parameters.
#[derive(Clone, Debug)]
pub struct Rpc {
    at_most_once: bool,
    attempts: u64,
    timeout_us: Time,
    work_us: Time,
    reply_unmatched: bool,
    remembered_when_done: bool,
    restart_unnoticed: bool,
}

/// One node. It serves the node before it, and calls the node after it.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    caller: Caller,
    callee: Callee,
}

/// The name of a call between two neighbours of the chain.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct CallId {
    /// The number of the first node's call that it serves.
    number: u64,
    /// Its place among the calls of its own caller, which matches a reply to it.
    serial: u64,
}

interleave_sim::messages! {
    /// The packets of a call.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Run the procedure.
        Call {
            /// The name of the call.
            call: CallId,
            /// How often the caller believes the server to have crashed.
            binding: u64,
        },
        /// The procedure has run.
        Return {
            /// The name of the call.
            call: CallId,
        } as reply,
        /// The server's own call to the next server has failed.
        Failure {
            /// The name of the call.
            call: CallId,
        } as reply,
        /// The server has crashed since the caller bound to it, and does not know if the call ran.
        Restarted {
            /// The name of the call.
            call: CallId,
            /// How often the server has crashed.
            binding: u64,
        } as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The caller repeats a call, or gives up.
        Timeout = "timeout",
        /// The server has finished its work on a call.
        Work = "work",
    }
}

impl Rpc {
    fn begin(&self, state: &mut State, arrival: Option<u64>, cx: &mut Cx<'_, Self>) {
        state.caller.call(self, Origin::User(arrival), cx);
    }

    fn on_work_done(&self, state: &mut State, job: u64, cx: &mut Cx<'_, Self>) {
        let Some(call) = state.callee.finish(job, cx) else { return };
        if state.me.0 + 1 < cx.servers() {
            state.caller.call(self, Origin::Run(call), cx);
        } else {
            cx.count_served();
            state.callee.reply(call, true, cx);
        }
    }

    /// Tells the user, or the node before this one, how a call has ended.
    fn pass_on(&self, state: &mut State, ended: Option<Ended>, cx: &mut Cx<'_, Self>) {
        let Some(Ended { origin, fate }) = ended else { return };
        match origin {
            Origin::User(Some(arrival)) => cx.finish(arrival, fate),
            Origin::User(None) => {}
            Origin::Run(call) => state.callee.reply(call, fate == Fate::Answered, cx),
        }
    }
}

impl Protocol for Rpc {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] =
        &["results", "attempt", "history", "ran", "runs", "memory", "restart_count"];
    const ENTRANCE: Option<NodeId> = Some(CALLER);
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] = &[Note::Retried.id(), Note::GaveUp.id()];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::RememberedWhenDone.id(), Param::AT_MOST_ONCE.name, &["at_most_once"]),
        Need::one_of(Flaw::RestartUnnoticed.id(), Param::AT_MOST_ONCE.name, &["at_most_once"]),
    ];
    const IGNORES_KEYS: bool = true;
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = ();

    fn new(params: &Params) -> Rpc {
        Rpc {
            at_most_once: Param::AT_MOST_ONCE.get(params),
            attempts: Param::ATTEMPTS.get(params),
            timeout_us: Param::TIMEOUT.get(params),
            work_us: Param::WORK.get(params),
            reply_unmatched: Flaw::ReplyUnmatched.is_on(params),
            remembered_when_done: Flaw::RememberedWhenDone.is_on(params),
            restart_unnoticed: Flaw::RestartUnnoticed.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State { me, caller: Caller::default(), callee: Callee::default() }
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        State { me, caller: old.caller.crashed(), callee: old.callee.crashed() }
    }

    /// The paper takes its unique numbers from a clock, so a node needs no disk.
    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        self.on_crash(old, me)
    }

    fn on_arrival(&self, state: &mut State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        self.begin(state, Some(arrival.number), cx);
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match state.me {
            CALLER => self.begin(state, None, cx),
            _ => cx.report(Note::WrongNode, || [command.id.into(), CALLER.into()]),
        }
    }

    fn on_message(&self, state: &mut State, _from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        let ended = match msg {
            Msg::Call { call, binding } => return state.callee.on_call(self, call, binding, cx),
            Msg::Return { call } => state.caller.on_return(self, call.serial, cx),
            Msg::Failure { call } => state.caller.on_failure(call.serial, cx),
            Msg::Restarted { call, binding } => state.caller.on_restarted(call.serial, binding, cx),
        };
        self.pass_on(state, ended, cx);
    }

    fn on_timer_for(&self, state: &mut State, timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Timeout => {
                let ended = state.caller.on_timeout(self, key, cx);
                self.pass_on(state, ended, cx);
            }
            Timer::Work => self.on_work_done(state, key, cx),
        }
    }

    fn works(&self, server: NodeId) -> bool {
        server != CALLER
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        view::words(msg)
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        Some(match node {
            CALLER => "Caller".to_string(),
            _ if names.servers == 2 => "Server".to_string(),
            NodeId(place) => format!("Server {place}"),
        })
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(self, &servers.states[node.index()], servers.up[node.index()])
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        match names.servers {
            2 => Arrangement::Circle,
            _ => Arrangement::Tiers(names.servers().map(|node| vec![node]).collect()),
        }
    }

    fn shortcuts(&self, _state: &State, me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        Vec::from_iter((me == CALLER).then(|| Shortcut::new("Make a call", "call")))
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        vec![view::calls(self, servers)]
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        Some(view::remark(self, servers))
    }

    fn observe(
        &self,
        _monitor: &mut (),
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let (state, names) = (&servers.states[node.index()], servers.names);
        if let Some((number, Delivery::Repeated)) = state.callee.ran.last() {
            verdicts.report(Property::RanAtMostOnce, &[node], || {
                format!("{} has run call {number} twice", names.name(node))
            });
        }

        let Some((number, Fate::Answered)) = state.caller.last else { return };
        verdicts.report(Property::CallReturned, &[node], || format!("call {number}"));
        let has_run =
            |server: &NodeId| servers.states[server.index()].callee.ran.seen().contains(number);
        if let Some(idle) = names.servers().skip(node.index() + 1).find(|it| !has_run(it)) {
            verdicts.report(Property::ReturnedRan, &[node, idle], || {
                format!("call {number} has returned, but {} has never run it", names.name(idle))
            });
        }
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        if params.flaws.contains(&true) {
            Param::AT_MOST_ONCE.set(params, true);
        }
        if rng.chance(500_000) {
            params.servers = 2;
        }
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let rpc = Rpc::new(params);
        let call = u64::from(params.servers - 1) * (round_trip + rpc.work_us);
        let consequence = "calls time out although nothing has failed";
        Vec::from_iter(unless_longer(
            (Param::TIMEOUT.name, rpc.timeout_us),
            ("a call", call),
            consequence,
        ))
    }

    /// The kernel checks that every user's call has ended by then, even on a slow clock.
    fn recovery_time(params: &Params) -> Time {
        let rpc = Rpc::new(params);
        2 * rpc.attempts * rpc.timeout_us + SECOND
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["callee"]
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        verdicts.waive(
            Property::RanAtMostOnce,
            (!self.at_most_once)
                .then_some("with `semantics=at_least_once`, a server runs every retry"),
        );
    }
}
