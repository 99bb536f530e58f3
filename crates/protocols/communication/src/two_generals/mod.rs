//! # The two generals
//!
//! ## Problem
//! Two generals win only if they attack together, and their messengers can be captured. No
//! protocol lets them attack when all goes well and also rules out that one attacks alone.
//!
//! ## Idea
//! One general orders an attack at dawn, a second from now. They then acknowledge each other's
//! messages in turn, until the plan's number of `messages` is reached. A general attacks if all
//! messages of the plan that are meant for it have arrived. The sender of the last message cannot
//! learn its fate, so it attacks in either case. `messengers` sends each message several times,
//! which makes the loss less likely, but not impossible.
//!
//! ## Messages
//! `Order(dawn)`, `Ack(dawn, number)`.
//!
//! ## Guarantees
//! Both attack within 100 ms or neither does (`attack_together`), provided that both run, their clocks
//! agree, and the last message of the plan arrives before dawn if it is sent. Earlier ones may be lost.
//!
//! ## How to break it
//! Lose the last message. With the flaw `attack_unconfirmed`, an earlier one is enough.
//!
//! ## What is left out
//! This is one family of protocols. The proof covers all: the last message of a shortest run that
//! ends in an attack cannot matter to its sender, and so must not matter to its receiver.
//!
//! ## Reference
//! Akkoyunlu, Ekanadham and Huber, "Some constraints and tradeoffs in the design of network
//! communications", 1975; Gray, "Notes on data base operating systems", 1978.

mod info;

use super::display::{durable, field, node_view};
use info::{Flaw, INFO, Note, Param, Property, RULES};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Card, Chip, Icon, MessageView, NodeView, Remark, Tone, Value};
use interleave_sim::action::{Action, Direction, RuleEffect, Target};
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::LinkConditions;
use interleave_sim::verdict::Verdicts;

/// The general that gives the order, and the other one.
const NORTH: NodeId = NodeId(0);
const SOUTH: NodeId = NodeId(1);

/// The time from the order to dawn.
const NIGHT: Time = SECOND;
/// Two attacks count as one if they begin within this time.
const TOGETHER: Time = 100 * MILLISECOND;

/// The parameters.
#[derive(Clone, Debug)]
pub struct TwoGenerals {
    messages: u64,
    messengers: u64,
    attack_unconfirmed: bool,
}

/// One general. All of it survives a crash.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    /// The latest attack that the general knows of.
    plan: Option<Plan>,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Plan {
    dawn: Time,
    /// The number of the last message that the general has received; 0 if none.
    heard: u64,
    /// Whether it has attacked; `None` before dawn.
    attacked: Option<bool>,
    /// True once it is too late for the other general to join the attack.
    is_battle_over: bool,
    /// For the property: the true time of the decision, or before that of learning the order.
    since: Time,
}

interleave_sim::messages! {
    /// What the messengers carry.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Attack at dawn. It is message 1 of the plan.
        Order {
            /// The time of the attack.
            dawn: Time,
        },
        /// The previous message has arrived.
        Ack {
            /// The time of the attack.
            dawn: Time,
            /// Its own number in the plan, from 2.
            number: u64,
        } as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The general attacks or stays.
        Dawn = "dawn",
        /// It is too late for the other general to join the attack.
        Battle = "battle",
    }
}

fn other(general: NodeId) -> NodeId {
    if general == NORTH { SOUTH } else { NORTH }
}

impl State {
    fn has_attacked(&self) -> bool {
        self.plan.is_some_and(|plan| plan.attacked == Some(true))
    }

    /// Returns true from the order until the general stays or its battle is over.
    fn is_busy(&self) -> bool {
        self.plan.is_some_and(|plan| plan.attacked != Some(false) && !plan.is_battle_over)
    }
}

impl TwoGenerals {
    /// Returns true if the plan has no further message for the general.
    fn is_ready(&self, plan: &Plan) -> bool {
        self.attack_unconfirmed || plan.heard + 1 >= self.messages
    }

    fn send(&self, msg: &Msg, cx: &mut Cx<'_, Self>) {
        for _ in 0..self.messengers {
            cx.send(other(cx.me()), msg.clone());
        }
    }

    fn adopt(&self, state: &mut State, dawn: Time, cx: &mut Cx<'_, Self>) {
        let since = cx.true_time();
        state.plan = Some(Plan { dawn, heard: 0, attacked: None, is_battle_over: false, since });
        cx.cancel_timer(Timer::Battle);
        let left = dawn.saturating_sub(cx.clock());
        cx.set_timer(Timer::Dawn, left, left);
    }

    fn hear(&self, state: &mut State, dawn: Time, number: u64, cx: &mut Cx<'_, Self>) {
        let is_news =
            |plan: &&mut Plan| plan.dawn == dawn && plan.attacked.is_none() && plan.heard < number;
        let Some(plan) = state.plan.as_mut().filter(is_news) else { return };
        plan.heard = number;
        cx.report(Note::Heard, || [number.into(), self.messages.into()]);
        if number < self.messages {
            self.send(&Msg::Ack { dawn, number: number + 1 }, cx);
        }
    }

    /// The general that has attacked without the other, if there is one.
    fn lone_attacker(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        [NORTH, SOUTH].into_iter().find(|&general| {
            let plan = |node: NodeId| servers.states[node.index()].plan;
            let Some(own) = plan(general).filter(|it| it.attacked == Some(true)) else {
                return false;
            };
            let joins = |ally: &Plan| match ally.attacked {
                Some(attacked) => attacked && ally.since <= own.since + TOGETHER,
                // The two timers fire one after the other, so an ally that is about to attack counts.
                None => {
                    !own.is_battle_over && servers.up[other(general).index()] && self.is_ready(ally)
                }
            };
            match &plan(other(general)) {
                Some(ally) if ally.dawn == own.dawn => !joins(ally),
                // Only North can have moved on to another plan after a joint attack.
                Some(ally) => general == NORTH || ally.since <= own.since,
                None => true,
            }
        })
    }
}

impl Protocol for TwoGenerals {
    const INFO: &'static Info = &INFO;
    const RULES: &'static [RuleGroup] = RULES;
    const KNOBS: &'static [Knob] = &[
        Knob {
            param: Param::MESSAGES.name,
            label: "Messages",
            stops: &["1", "2", "3", "4", "6", "9"],
        },
        Knob {
            param: Param::MESSENGERS.name,
            label: "Copies of each",
            stops: &["1", "2", "3", "5"],
        },
    ];
    const TOPICS: &'static [&'static str] = &["decision", "knowledge"];
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = ();

    fn new(params: &Params) -> TwoGenerals {
        TwoGenerals {
            messages: Param::MESSAGES.get(params),
            messengers: Param::MESSENGERS.get(params),
            attack_unconfirmed: Flaw::AttackUnconfirmed.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State { me, plan: None }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(plan) = &mut state.plan else { return };
        match (plan.attacked, plan.dawn.checked_sub(cx.clock())) {
            (None, Some(left)) => cx.set_timer(Timer::Dawn, left, left),
            (None, None) => plan.attacked = Some(false),
            (Some(true), _) if !plan.is_battle_over => {
                cx.set_timer(Timer::Battle, TOGETHER, TOGETHER)
            }
            (Some(_), _) => {}
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        old.clone()
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        if state.me != NORTH {
            return cx.report(Note::WrongNode, || [command.id.into(), NORTH.into()]);
        }
        if state.is_busy() {
            return cx.report(Note::AlreadyOrdered, || []);
        }
        let dawn = cx.clock() + NIGHT;
        self.adopt(state, dawn, cx);
        self.send(&Msg::Order { dawn }, cx);
    }

    fn on_message(&self, state: &mut State, _from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Order { dawn } => {
                if dawn > cx.clock() && state.plan.is_none_or(|plan| plan.dawn < dawn) {
                    self.adopt(state, dawn, cx);
                    self.hear(state, dawn, 1, cx);
                }
            }
            Msg::Ack { dawn, number } => self.hear(state, dawn, number, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        let Some(plan) = &mut state.plan else { return };
        match Timer::from(timer) {
            Timer::Dawn => {
                let attacks = self.is_ready(plan);
                (plan.attacked, plan.since) = (Some(attacks), cx.true_time());
                cx.report(if attacks { Note::Attacks } else { Note::Stays }, || []);
                if attacks {
                    cx.set_timer(Timer::Battle, TOGETHER, TOGETHER);
                }
            }
            Timer::Battle => plan.is_battle_over = true,
        }
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        let plan = state.plan.as_ref();
        let heard = plan.map_or(0, |plan| plan.heard);
        let fields = vec![
            durable("heard", heard),
            durable("ready", Value::Bool(plan.is_some_and(|plan| self.is_ready(plan)))),
            durable("attacked", Value::Bool(state.has_attacked())),
        ];
        node_view(&INFO.roles[0], format!("heard {heard}"), fields)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        let (dawn, number) = match *msg {
            Msg::Order { dawn } => (dawn, 1),
            Msg::Ack { dawn, number } => (dawn, number),
        };
        let fields = vec![field("dawn", Value::Duration(dawn)), field("number", number)];
        msg.info().view(self.message_words(msg, names), fields)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        match msg {
            Msg::Order { .. } => "1: attack at dawn".to_string(),
            Msg::Ack { number, .. } => format!("{number}: I got your {}", number - 1),
        }
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        Some(if node == NORTH { "North" } else { "South" }.to_string())
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        let card = Card::new(Icon::Person, "general", Tone::Following).timer(Timer::Dawn.id());
        let Some(plan) = &servers.states[node.index()].plan else {
            return card.about("knowledge").text("knows of no attack", Tone::Neutral);
        };
        let decision = match (plan.attacked, self.is_ready(plan)) {
            (Some(true), _) => Chip::new("attacks", Tone::Leading),
            (Some(false), _) => Chip::new("stays", Tone::Neutral),
            (None, true) => Chip::new("will attack", Tone::Trying),
            (None, false) => Chip::tentative(format!("waits for {}", plan.heard + 2)),
        };
        let knowledge = match plan.heard < self.messages {
            true => format!("did {} arrive?", plan.heard + 1),
            false => "got the last message".to_string(),
        };
        card.about("decision").value(decision).about("knowledge").text(knowledge, Tone::Neutral)
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        Some(if self.lone_attacker(servers).is_some() {
            Remark::new("Defeat", "one attacks alone", Tone::Violated)
        } else if servers.states.iter().all(|state| state.has_attacked()) {
            Remark::new("Victory", "both attack", Tone::Settled)
        } else {
            Remark::new("The plan", format!("ends with message {}", self.messages), Tone::Neutral)
        })
    }

    fn shortcuts(&self, state: &State, me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        let can_order = me == NORTH && !state.is_busy();
        Vec::from_iter(can_order.then(|| Shortcut::new("Order an attack", "order")))
    }

    fn observe(
        &self,
        _monitor: &mut (),
        servers: &Servers<'_, Self>,
        _node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        if let Some(general) = self.lone_attacker(servers) {
            verdicts.report(Property::AttackTogether, &[general], || {
                format!("{} attacks alone", servers.names.name(general))
            });
        } else if servers.states.iter().all(|state| state.has_attacked()) {
            verdicts
                .report(Property::Victory, &[NORTH, SOUTH], || "both generals attack".to_string());
        }
    }

    /// A loss is harmless unless it can hit the last message. A delay can make that one too late.
    fn tolerates_action(params: &Params, action: &Action) -> bool {
        let messages = Param::MESSAGES.get(params);
        let last_receiver = Target::Node(if messages.is_multiple_of(2) { NORTH } else { SOUTH });
        match action {
            Action::Command { .. } | Action::Duplicate(_) | Action::Deliver(_) => true,
            Action::Cut(from, _, Direction::OneWay) => *from == last_receiver,
            Action::Heal => true,
            Action::Rule(rule) => match rule.effect {
                RuleEffect::Duplicate => true,
                RuleEffect::Drop => {
                    rule.from == last_receiver
                        || (rule.kind.as_deref() == Some("Order") && messages > 1)
                }
                RuleEffect::Delay(_) => false,
            },
            _ => false,
        }
    }

    fn assumed_network(_params: &Params, network: LinkConditions) -> LinkConditions {
        LinkConditions { duplicate_ppm: network.duplicate_ppm, ..LinkConditions::default() }
    }

    fn story(_params: &Params, rng: &mut Rng) -> Vec<String> {
        let start = rng.between(0, 2_000);
        let (amid, end) = (start + rng.between(0, 100), start + 200);
        let losses = ["n1 > n2 Order", "n1 > n2 Ack", "n2 > n1 Ack"];
        let lost = losses[rng.between(0, 2) as usize];
        vec![format!("at {start}ms n1 order"), format!("from {amid}ms to {end}ms drop {lost}")]
    }
}
