//! # Token ring
//!
//! ## Problem
//! Only one server at a time may use a resource.
//! ## Idea
//! The servers pass one token around a ring.
//! ## Messages
//! `Token(number)`. Each pass increases the number.
//! ## Guarantees
//! `one_holder`.
//! ## How to break it
//! `number_ignored`.
//! ## What is left out
//! A lost token is never replaced.
//! ## Reference
//! Interleave's tutorial.

use interleave_model::spec::Nothing;
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Time};
use interleave_model::view::{Card, Field, Icon, MessageView, NodeView, Tone, Value};
use interleave_sim::info::{Count, Info, Params, RoleInfo, StagePart};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};
use interleave_sim::verdict::Verdicts;

const TURN: Time = 100 * MILLISECOND;

/// The settings of a run.
#[derive(Clone)]
pub struct TokenRing {
    number_ignored: bool,
}

/// One server.
#[derive(Clone, Hash)]
#[doc(hidden)]
pub struct State {
    holds: bool,
    latest: u64,
}

interleave_sim::messages! {
    #[derive(Clone, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// It is the receiver's turn.
        Token(u64),
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The holder's turn ends.
        Turn = "turn",
    }
}

interleave_sim::properties! {
    enum Property {
        /// At most one server holds the token.
        OneHolder = "one_holder" { kind: Always, title: "One holder", source: "Tutorial" },
    }
}

interleave_sim::flaws! {
    enum Flaw {
        /// A server accepts a token with an old number.
        NumberIgnored = "number_ignored" { source: "Tutorial", caught_by: [Property::OneHolder] },
    }
}

impl Protocol for TokenRing {
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = ();

    const INFO: &'static Info = &Info {
        id: "token_ring",
        title: "Token ring",
        summary: "Servers take turns by passing a token.",
        reference: "Interleave's tutorial",
        revision: 1,
        servers: Count { default: 3, min: 2, max: 9 },
        clients: Count { default: 0, min: 0, max: 0 },
        params: &[],
        flaws: Flaw::INFOS,
        roles: &[RoleInfo::new("peer", "peers", Tone::Neutral, "Takes turns.")],
        messages: Msg::INFOS,
        timers: Timer::INFOS,
        commands: &[],
        stage: &[StagePart::Graph],
        clocks: &[],
        properties: Property::INFOS,
        authority: None,
        notes: &[],
    };

    fn new(params: &Params) -> TokenRing {
        TokenRing { number_ignored: Flaw::NumberIgnored.is_on(params) }
    }

    fn init(&self, me: NodeId) -> State {
        State { holds: me == NodeId(0), latest: 0 }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.holds {
            cx.set_timer(Timer::Turn, TURN, TURN);
        }
    }

    fn on_timer(&self, state: &mut State, _: TimerTag, cx: &mut Cx<'_, Self>) {
        state.holds = false;
        let next = NodeId((cx.me().0 + 1) % cx.servers());
        cx.send(next, Msg::Token(state.latest + 1));
    }

    fn on_message(&self, state: &mut State, _: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        let Msg::Token(number) = msg;
        if number > state.latest || self.number_ignored {
            *state = State { holds: true, latest: number };
            cx.set_timer(Timer::Turn, TURN, TURN);
        }
    }

    fn on_crash(&self, old: &State, _: NodeId) -> State {
        old.clone()
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn observe(&self, _: &mut (), servers: &Servers<'_, Self>, _: NodeId, verdicts: &mut Verdicts) {
        let holds = |node: &NodeId| servers.states[node.index()].holds;
        let holders: Vec<NodeId> = servers.names.servers().filter(holds).collect();
        if holders.len() > 1 {
            verdicts.report(Property::OneHolder, &holders, || "two servers hold a token".into());
        }
    }

    const TOPICS: &'static [&'static str] = &["number"];

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        let state = &servers.states[node.index()];
        let (role, tone) =
            if state.holds { ("holds", Tone::Leading) } else { ("waits", Tone::Neutral) };
        let latest = format!("latest: {}", state.latest);
        Card::new(Icon::Server, role, tone).about("number").text(latest, Tone::Neutral)
    }

    fn view(&self, state: &State, _: NodeNames) -> NodeView {
        let field = |name, value| Field { name, paper: name, value, durable: true };
        let holds = field("holds", Value::Bool(state.holds));
        NodeView {
            role: "peer",
            letter: 'P',
            tone: Tone::Neutral,
            generation: None,
            headline: String::new(),
            fields: vec![holds, field("latest", state.latest.into())],
            panels: Vec::new(),
            quorums: Vec::new(),
        }
    }

    fn message_words(&self, Msg::Token(number): &Msg, _: NodeNames) -> String {
        format!("token {number}")
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        msg.info().view(self.message_words(msg, names), Vec::new())
    }

    const RULES: &'static [RuleGroup] = &[RuleGroup {
        when: "When a token arrives",
        source: "Tutorial",
        on: &[Trigger::Message("Token")],
        rules: &[
            Rule::always("Accept it only if its number is new.").flaws(&[Flaw::NumberIgnored.id()])
        ],
    }];
}
