//! # Chandy–Lamport snapshots of a bank
//!
//! ## Problem
//! How much money does a bank have? Its branches keep sending money to each other, they cannot all
//! count at the same instant, and some of the money is always in flight.
//!
//! ## Idea
//! A branch records its balance, and sends a *marker* on every channel before anything else. A
//! branch that gets its first marker does the same. Channels keep their order, so a marker
//! separates what its sender had sent before it recorded from what it sent afterwards. The
//! transfers that arrive on a channel after the receiver has recorded, and before the marker, are
//! the recorded state of that channel.
//!
//! Snapshots are numbered. Branches that start the same number at once take part in one snapshot.
//!
//! ## Messages
//! `Transfer`, `Marker`. `Receipt` belongs to the channels, not to the algorithm.
//!
//! ## Guarantees
//! `consistent_cut`: no recorded balance contains a transfer whose sending is not recorded.
//! `money_conserved`: balances and channels add up to the bank's money. The recorded state need
//! not have existed at any instant, but some order of the same events passes through it (§4).
//!
//! ## How to break it
//! `channels_not_recorded` records only balances. `channels_reorder` handles messages in the order
//! of their arrival.
//!
//! ## What is left out
//! The paper assumes channels that lose nothing and keep their order, and processes that never
//! fail. Here `blocks::reliable` provides such channels, and a branch keeps everything on stable
//! storage, so a snapshot waits for a crashed branch. Every pair of branches has a channel each
//! way. No messages collect the parts of a snapshot: only pictures and properties add them up.
//!
//! ## Reference
//! Chandy and Lamport, *Distributed Snapshots: Determining Global States of Distributed Systems*,
//! 1985, §3.2 (the rules) and §4 (properties of the recorded state).

mod info;
mod properties;
mod state;
mod view;

use info::{Flaw, Note, Param};
use properties::Judged;
use state::{Body, Kind, Recording, State, Timer, Transfer};

use interleave_blocks::reliable::{self, Reliable, Timers, Wire};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::command::FreshCommand;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The balance with which a branch opens, unless the scenario gives another.
const OPENING: u64 = 100;
const OPENING_MAX: u64 = 1_000_000;
/// The amount that a tap sends. Spontaneous transfers are one to three times as large.
const USUAL_AMOUNT: u64 = 10;

/// The parameters.
#[derive(Clone, Debug)]
pub struct ChandyLamport {
    branches: u32,
    every: Option<(Time, Time)>,
    again: Time,
    channels_not_recorded: bool,
    channels_reorder: bool,
}

impl Protocol for ChandyLamport {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &["balance", "recorded", "awaited", "in_flight"];
    const FRESH_COMMAND: Option<FreshCommand> =
        Some(FreshCommand::new(NodeId(0), &["snapshot"], &[Note::Finished.id()]));
    const SENT_ONCE: &'static [&'static str] = &["Transfer", "Marker"];
    const NEEDS: &'static [Need] = &[Need::on(Param::EVERY.name, Param::SPONTANEOUS.name)];
    type State = State;
    type Msg = Wire<Body>;
    type Service = Nothing;
    type Monitor = Judged;

    fn new(params: &Params) -> ChandyLamport {
        let every = Param::EVERY.get(params);
        ChandyLamport {
            branches: params.servers,
            every: Param::SPONTANEOUS.get(params).then_some(every),
            again: Param::AGAIN.get(params),
            channels_not_recorded: Flaw::ChannelsNotRecorded.is_on(params),
            channels_reorder: Flaw::ChannelsReorder.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        let (resend, receipt) = (Timer::Again.into(), Timer::Receipt.into());
        let channels = Reliable::new(self.branches, Timers { resend, receipt, again: self.again });
        State::new(me, self.branches, channels)
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        let amount = match words {
            ["balance", amount] => amount.parse().ok().filter(|amount| *amount <= OPENING_MAX),
            _ => None,
        };
        let expected = || format!("expected `balance` and a whole number from 0 to {OPENING_MAX}");
        state.balance = amount.ok_or_else(expected)?;
        state.opening = state.balance;
        Ok(())
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        state.channels.set_timer(cx);
        self.await_customer(cx);
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        State { channels: old.channels.crashed(), ..old.clone() }
    }

    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        State { opening: old.opening, balance: 0, ..self.init(me) }
    }

    fn on_message(&self, state: &mut State, from: NodeId, wire: Wire<Body>, cx: &mut Cx<'_, Self>) {
        for body in state.channels.receive((from, wire), !self.channels_reorder, cx) {
            match body {
                Body::Transfer(transfer) => self.on_transfer(state, from, transfer, cx),
                Body::Marker(number) => self.on_marker(state, from, number, cx),
            }
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Customer => {
                let to = NodeId((state.me.0 + 1 + cx.choose(self.branches - 1)) % self.branches);
                let amount = state.balance.min(USUAL_AMOUNT * u64::from(1 + cx.choose(3)));
                if amount > 0 {
                    self.transfer(state, to, amount, cx);
                }
                self.await_customer(cx);
            }
            Timer::Again => state.channels.resend(cx),
            Timer::Receipt => state.channels.send_receipts(cx),
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match command.id {
            "send" => self.transfer(state, command.node(0), command.number(1), cx),
            _ if state.is_recording() => {
                cx.report(Note::StillRecording, || [state.recorded().into()])
            }
            _ => self.record(state, cx),
        }
    }

    fn kind(wire: &Wire<Body>) -> usize {
        Kind::of(wire).kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn message_view(&self, wire: &Wire<Body>, _names: NodeNames) -> MessageView {
        view::message(wire)
    }

    fn is_background(&self, wire: &Wire<Body>) -> bool {
        matches!(wire, Wire::Receipt(_))
    }

    fn message_words(&self, wire: &Wire<Body>, _names: NodeNames) -> String {
        view::message_words(wire)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(&servers.states[node.index()], servers.names)
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        Some(view::remark(servers))
    }

    fn shortcuts(&self, state: &State, me: NodeId, names: NodeNames) -> Vec<Shortcut> {
        let snapshot =
            (!state.is_recording()).then(|| Shortcut::new("Start a snapshot", "snapshot"));
        let amount = state.balance.min(USUAL_AMOUNT);
        let sends = names.servers().filter(|&to| to != me && amount > 0).map(|to| {
            let to = names.name(to);
            Shortcut::new(&format!("Send ${amount} to {to}"), &format!("send {to} {amount}"))
        });
        snapshot.into_iter().chain(sends).collect()
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        vec![view::snapshot(servers)]
    }

    fn observe(
        &self,
        judged: &mut Judged,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        judged.observe(servers, node, verdicts);
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        Vec::from_iter(reliable::warning(Param::AGAIN.get(params), round_trip))
    }

    /// A marker may have to follow a long backlog on two channels in a row.
    fn recovery_time(params: &Params) -> Time {
        SECOND + 16 * Param::AGAIN.get(params)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let started = servers.states.iter().map(|state| state.recorded()).max()?;
        servers.leftover("an unfinished snapshot", |state| state.finished() < started)
    }

    fn position(&self, node: NodeId, servers: &Servers<'_, Self>) -> Option<u64> {
        Some(servers.states[node.index()].finished())
    }
}

impl ChandyLamport {
    fn await_customer(&self, cx: &mut Cx<'_, Self>) {
        if let Some((lo, hi)) = self.every {
            cx.set_timer(Timer::Customer, lo, hi);
        }
    }

    fn transfer(&self, state: &mut State, to: NodeId, amount: u64, cx: &mut Cx<'_, Self>) {
        // A command to all branches reaches the receiver too.
        if to == state.me || amount > state.balance {
            return cx.report(Note::CannotSend, || [amount.into(), to.into()]);
        }
        state.balance -= amount;
        let transfer = Transfer { amount, sent_after: state.recorded() };
        state.channels.send(to, Body::Transfer(transfer), cx);
    }

    /// Records the balance for the next snapshot, and follows the Marker-Sending Rule.
    fn record(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        state.recordings.push(Recording { balance: state.balance, in_flight: Vec::new() });
        let number = state.recorded();
        cx.report(Note::Recorded, || [state.balance.into(), number.into()]);
        cx.cut(number);
        for to in cx.others() {
            state.channels.send(to, Body::Marker(number), cx);
        }
    }

    /// The Marker-Receiving Rule.
    fn on_marker(&self, state: &mut State, from: NodeId, number: u64, cx: &mut Cx<'_, Self>) {
        // Only on a channel that reorders can a marker be more than one snapshot ahead.
        while state.recorded() < number {
            self.record(state, cx);
        }
        let (finished, last) = (state.finished(), &mut state.markers[from.index()]);
        *last = number.max(*last);
        cx.report(Note::ChannelClosed, || [from.into()]);
        if state.finished() > finished {
            cx.report(Note::Finished, || [state.finished().into()]);
        }
    }

    /// Credits a transfer. It belongs to the channel's state in every snapshot whose marker is
    /// still to come.
    fn on_transfer(
        &self,
        state: &mut State,
        from: NodeId,
        transfer: Transfer,
        cx: &mut Cx<'_, Self>,
    ) {
        state.balance += transfer.amount;
        if transfer.sent_after > state.recorded() {
            state.overtaker.get_or_insert((from, transfer));
        }
        let open = state.markers[from.index()]..state.recorded();
        if open.is_empty() || self.channels_not_recorded {
            return;
        }
        cx.report(Note::InFlight, || [transfer.amount.into(), from.into()]);
        for place in open {
            if let Some(recording) = state.recordings.get_mut(place) {
                recording.in_flight.push((from, transfer.amount));
            }
        }
    }
}
