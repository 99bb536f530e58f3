//! # PBFT: replication with servers that lie
//!
//! ## Problem
//! Replicas of a state machine must act as one correct server, although up to f of them are
//! *Byzantine*: they may stay silent, tell different servers different things, or give wrong answers.
//!
//! ## Idea
//! There are at least 3f + 1 replicas, and each step waits for a quorum of 2f + 1. Two quorums share
//! f + 1 replicas, so at least one honest one. The *primary* of a *view* numbers the requests. In a
//! first round, *prepare*, the backups check that they all got the same request for a number. In a
//! second, *commit*, they check that a quorum knows this, so that it survives a change of the view.
//! A client believes an answer only if f + 1 replicas give it. Backups that wait too long for a
//! request move to the next view, whose primary is the next replica.
//!
//! ## Messages
//! `Submit` and `Result` are the paper's REQUEST and REPLY. `PrePrepare`, `Prepare` and `Commit` are
//! those of §4.2; `ViewChange` and `NewView` those of §4.4. With `Status` a replica says how far it
//! is, so that the others repeat what it has missed; `Committed` brings it executed requests.
//!
//! The last server, the *proxy*, is no replica. It stands for the library in each client that
//! compares the replies, because the simulator's clients believe the first one. It never lies. So
//! `nodes=5` are four replicas.
//!
//! Two things stand in for signatures. The network tells a receiver the true sender. And a liar passes
//! on only what it really has: it invents no request of a client, and no certificate. So a message
//! carries a request in place of its digest, and a certificate as the bare fact that it proves.
//!
//! ## Guarantees
//! With at most f liars, all honest replicas execute the same requests in the same order, and the
//! proxy accepts only answers of honest replicas (§3). A replica that has lied once counts as a liar
//! for the rest of the run. A replica that has lost its disk uses up one of the f as well.
//!
//! ## How to break it
//! Make more than f replicas lie, with the commands `mute`, `equivocate`, `misreport`, `forge` and
//! `accuse` (`lies.rs`). Each flaw removes one rule: `quorum_too_small`, `commit_skipped` (§4.2),
//! `first_reply_trusted` (§4.1), `prepared_forgotten` and `new_view_unchecked` (§4.4).
//!
//! ## What is left out, and where this differs from the paper
//! - Liars have these five ways to lie, and not every possible one. None picks a huge sequence
//!   number, so backups check no water marks. The primary limits its open numbers by itself.
//! - A checkpoint (§4.3) is only a number in a status message. Executed requests are kept for ever
//!   with their commit certificates, and a replica that is behind fetches those in place of the state.
//! - If the number n of replicas is not 3f + 1, a quorum is more than (n + f) / 2.
//! - Backups accept a null request at any time, not only in a new view. It has no effect.
//! - The timeout doubles only up to a limit. Progress needs delays below that limit.
//! - A primary that gets many other requests executed has up to eight timeouts for the oldest one. A backup
//!   whose links are congested waits as long.
//! - A replica keeps its whole state on stable storage, and each step is atomic.
//! - The optimizations of §5: authenticators, tentative execution and read-only requests.
//!
//! ## Reference
//! Miguel Castro and Barbara Liskov, *Practical Byzantine Fault Tolerance*, OSDI 1999: §3 the
//! properties, §4.1 the client, §4.2 the normal case, §4.4 view changes, §4.5 correctness. Status
//! messages: Castro's dissertation of the same title, MIT, 2001.

use std::rc::Rc;

use interleave_blocks::sessions::redirect;
use interleave_blocks::warnings;
use interleave_model::spec::{KeyValue, KeyValueOp, KeyValueOut, Shortcut};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::action::Action;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Request, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

mod card;
mod conduct;
mod fuzzing;
mod dashboard;
mod info;
mod lies;
mod ordering;
mod properties;
mod proxy;
mod rules;
mod state;
mod status;
#[cfg(test)]
mod tests;
mod view;
mod view_change;

use info::{Flaw, Note, Param};
use state::{Executed, NewView, Proposal, Replica, State, ViewChange};

/// The parameters.
#[derive(Clone, Debug)]
pub struct Pbft {
    replicas: u32,
    timeout_us: Time,
    retry_us: Time,
    status_us: Time,
    flaws: Flaws,
}

/// The flaws: rules that are left out.
#[derive(Clone, Debug)]
struct Flaws {
    quorum_too_small: bool,
    commit_skipped: bool,
    first_reply_trusted: bool,
    prepared_forgotten: bool,
    new_view_unchecked: bool,
}

interleave_sim::messages! {
    /// The messages between servers.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// A client's signed request, from the proxy or passed on by a backup.
        Submit(Rc<Request<KeyValueOp>>),
        /// The primary gives a request a sequence number.
        PrePrepare(Proposal),
        /// A backup tells all replicas which request the primary gave it for that number.
        Prepare(Proposal),
        /// A replica tells all others that a quorum has the same request for that number.
        Commit(Proposal),
        /// A replica's answer to a request.
        Result {
            /// The replica's view.
            view: u64,
            /// The client.
            client: NodeId,
            /// The serial number of the request.
            number: u64,
            /// The answer.
            answer: KeyValueOut,
        } as reply,
        /// A replica asks for the next primary, and proves what it has prepared.
        ViewChange(Rc<ViewChange>),
        /// The new primary begins its view, with a quorum of view changes as proof.
        NewView(Rc<NewView>),
        /// A replica says how far it is, so that others repeat what it has missed.
        Status {
            /// Its view.
            view: u64,
            /// False while it waits for that view to begin.
            is_active: bool,
            /// How many sequence numbers it has executed.
            executed: u64,
            /// True if that is no more than at its last status.
            is_stuck: bool,
        },
        /// Executed requests, each with the signed commits of a quorum.
        Committed(Executed) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// A request was not executed in time, or a view did not begin: the replica asks for the next view.
        View = "view",
        /// The replica's next status message is due.
        Status = "status",
        /// The proxy has too few equal replies, so it sends the request to all replicas.
        Retry = "retry",
    }
}

impl Protocol for Pbft {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const TOPICS: &'static [&'static str] =
        &["log", "lie", "progress", "outcome", "reports", "claim", "verdict", "replies", "rule"];
    const TAKES_USERS: bool = true;
    const ALARMS: &'static [&'static str] =
        &[Note::PrimarySuspected.id(), Note::RequestBroadcast.id()];
    const SENT_ONCE: &'static [&'static str] = &["Submit"];
    const COUNTS_LOST_DISKS: bool = true;
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Msg;
    type Service = KeyValue;
    type Monitor = properties::Monitor;

    fn new(params: &Params) -> Pbft {
        Pbft {
            replicas: params.servers - 1,
            timeout_us: Param::TIMEOUT.get(params),
            retry_us: Param::RETRY.get(params),
            status_us: Param::STATUS.get(params),
            flaws: Flaws {
                quorum_too_small: Flaw::QuorumTooSmall.is_on(params),
                commit_skipped: Flaw::CommitSkipped.is_on(params),
                first_reply_trusted: Flaw::FirstReplyTrusted.is_on(params),
                prepared_forgotten: Flaw::PreparedForgotten.is_on(params),
                new_view_unchecked: Flaw::NewViewUnchecked.is_on(params),
            },
        }
    }

    fn init(&self, me: NodeId) -> State {
        match me == self.proxy() {
            true => State::Proxy(proxy::Proxy::default()),
            false => State::Replica(Box::new(Replica::new(me))),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Pbft>) {
        match state {
            State::Proxy(proxy) => self.resume_calls(proxy, cx),
            State::Replica(replica) => {
                cx.set_timer(Timer::Status, self.status_us, self.status_us);
                replica.is_timing = false;
                self.watch(replica, cx);
            }
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        old.clone()
    }

    /// A new disk does not make a liar honest.
    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        let mut state = self.init(me);
        if let (State::Replica(old), State::Replica(new)) = (old, &mut state) {
            new.conduct = old.conduct;
        }
        state
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Pbft>) {
        let replica = match state {
            State::Proxy(proxy) => return self.on_result(proxy, from, msg, cx),
            State::Replica(replica) => replica,
        };
        self.mislead(replica, from, &msg, cx);
        match msg {
            Msg::Submit(request) => self.on_submit(replica, from, request, cx),
            Msg::PrePrepare(proposal) => self.on_pre_prepare(replica, from, proposal, cx),
            Msg::Prepare(proposal) => self.on_prepare(replica, from, &proposal, cx),
            Msg::Commit(proposal) => self.on_commit(replica, from, &proposal, cx),
            Msg::ViewChange(change) => self.on_view_change(replica, from, change, cx),
            Msg::NewView(new_view) => self.on_new_view(replica, new_view, cx),
            Msg::Status { view, is_active, executed, is_stuck } => {
                self.on_status(replica, from, (view, is_active), (executed, is_stuck), cx);
            }
            Msg::Committed(executed) => self.on_committed(replica, from, &executed, cx),
            Msg::Result { .. } => {}
        }
        if replica.is_throttled {
            self.number_requests(replica, cx);
        }
        self.watch(replica, cx);
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Pbft>) {
        let State::Replica(replica) = state else { return };
        match Timer::from(timer) {
            Timer::View => self.on_view_timeout(replica, cx),
            Timer::Status => self.send_status(replica, cx),
            Timer::Retry => {}
        }
    }

    fn on_timer_for(&self, state: &mut State, _timer: TimerTag, key: u64, cx: &mut Cx<'_, Pbft>) {
        if let State::Proxy(proxy) = state {
            self.on_retry_timeout(proxy, NodeId(key as u32), cx);
        }
    }

    fn on_request(&self, state: &mut State, request: Request<KeyValueOp>, cx: &mut Cx<'_, Pbft>) {
        match state {
            State::Proxy(proxy) => self.take_request(proxy, request, cx),
            State::Replica(_) => redirect(request.client, request.number, Some(self.proxy()), cx),
        }
    }

    fn first_server(&self, _op: &KeyValueOp, _client: NodeId, _calls: u64) -> Option<NodeId> {
        Some(self.proxy())
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Pbft>) {
        match state {
            State::Proxy(_) => cx.report(Note::ProxyStaysHonest, || []),
            State::Replica(replica) => self.change_conduct(replica, command.id, cx),
        }
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        state.replica().map(|replica| replica.conduct.shortcuts()).unwrap_or_default()
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Submit(_) | Msg::PrePrepare(_) => 1,
            Msg::ViewChange(change) => change.items(),
            Msg::NewView(new_view) => new_view.items(),
            Msg::Committed(executed) => executed.commands.len(),
            _ => 0,
        })
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, card::words(msg), names)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::words(msg)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        (node == self.proxy()).then(|| "Proxy".to_string())
    }

    fn is_background(&self, msg: &Self::Msg) -> bool {
        matches!(msg, Msg::Status { .. })
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Pbft>) -> Card {
        card::card(self, &servers.states[node.index()], servers)
    }

    fn remark(&self, servers: &Servers<'_, Pbft>) -> Option<Remark> {
        Some(card::remark(self, servers))
    }

    fn picture(&self, servers: &Servers<'_, Pbft>) -> Vec<Panel> {
        vec![view::logs(servers)]
    }

    fn observe(
        &self,
        monitor: &mut properties::Monitor,
        servers: &Servers<'_, Pbft>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        monitor.observe(self.f(), servers, node, verdicts);
    }

    fn tolerates_action(params: &Params, action: &Action) -> bool {
        fuzzing::tolerates(params, action)
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        fuzzing::focus(params, rng);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        fuzzing::story(params, rng)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let hasty = warnings::unless_longer(
            (Param::TIMEOUT.name, Param::TIMEOUT.get(params)),
            ("the four messages that order a request", 2 * round_trip),
            "backups may replace a primary that works",
        );
        hasty.into_iter().chain(Pbft::new(params).miscount()).collect()
    }

    /// Allows for the views of f liars and a few more, each with the longest timeout.
    fn recovery_time(params: &Params) -> Time {
        let pbft = Pbft::new(params);
        let longest = pbft.timeout_us << view_change::DOUBLINGS_MAX;
        u64::from(pbft.f() + 3) * (longest + pbft.retry_us + 2 * pbft.status_us)
    }

    fn unrecovered(&self, servers: &Servers<'_, Pbft>) -> Option<String> {
        let replicas = servers.states.iter().filter_map(|state| state.replica());
        let mut honest = replicas.filter(|replica| replica.is_honest());
        let first = honest.next()?;
        let other = honest.find(|other| other.machine != first.machine)?;
        let (first, other) = (servers.names.name(first.me), servers.names.name(other.me));
        Some(format!("{first} and {other} have executed different requests"))
    }

    fn position(&self, node: NodeId, servers: &Servers<'_, Self>) -> Option<u64> {
        servers.states[node.index()].replica().map(|replica| replica.log.len())
    }

    fn replaceable(params: &Params) -> &'static [&'static str] {
        if Pbft::new(params).f() > 0 { &["primary", "backup"] } else { &[] }
    }
}

impl Pbft {
    /// The number of liars that the replicas tolerate.
    fn f(&self) -> u32 {
        (self.replicas - 1) / 3
    }

    /// The warning for 3f + 1 nodes, which look like enough for f liars but include the proxy.
    fn miscount(&self) -> Option<String> {
        let (replicas, nodes, f) = (self.replicas, self.replicas + 1, self.f());
        replicas.is_multiple_of(3).then(|| {
            format!(
                "`nodes` ({nodes}) includes the clients' proxy, so there are only {replicas} \
                 replicas, and f is {f}. For {nodes} replicas and f = {}, write `nodes={}`.",
                f + 1,
                nodes + 1
            )
        })
    }

    /// The smallest size of sets of replicas any two of which share f + 1.
    fn quorum(&self) -> u32 {
        if self.flaws.quorum_too_small {
            return self.f() + 1;
        }
        (self.replicas + self.f()) / 2 + 1
    }

    fn primary(&self, view: u64) -> NodeId {
        NodeId((view % u64::from(self.replicas)) as u32)
    }

    fn proxy(&self) -> NodeId {
        NodeId(self.replicas)
    }

    fn all_replicas(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.replicas).map(NodeId)
    }

    /// Sends a message to all other replicas.
    fn multicast(&self, replica: &Replica, msg: &Msg, cx: &mut Cx<'_, Pbft>) {
        for to in self.all_replicas().filter(|&to| to != replica.me) {
            self.send(replica, to, msg.clone(), cx);
        }
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    if demand.network.loss_ppm > 0
        && let Some(warning) = warnings::unless_longer(
            (Param::TIMEOUT.name, Param::TIMEOUT.get(params)),
            ("three times `status`", 3 * Param::STATUS.get(params)),
            "lost messages cause view changes before they are repeated",
        )
    {
        return Some(warning);
    }
    // A request and its replies are five messages in a row, and it may wait for an earlier one.
    let time = (Param::RETRY.name, Param::RETRY.get(params));
    warnings::unless_longer(
        time,
        ("three round trips", 3 * demand.network.round_trip()),
        "the proxy repeats requests that are in progress",
    )
}
