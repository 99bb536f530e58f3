//! # Ping: the living template
//!
//! ## Problem
//! A node wants to know whether another still answers.
//!
//! ## Idea
//! `n1` asks the others in turn at regular intervals; each answers with the number it was asked.
//!
//! ## Messages
//! `Ping(number)`, `Pong(number)`.
//!
//! ## Guarantees
//! Every answer belongs to a question that was asked (`no_answer_unasked`).
//!
//! ## How to break it
//! The flaw `answer_unasked` lets a node answer with a number of its own.
//!
//! ## What is left out
//! No conclusion is drawn from a missing answer: that is the business of a failure detector.
//!
//! ## Reference
//! The form follows ICMP Echo, RFC 792, page 14.

use interleave_model::sort::SortShort;
use interleave_model::spec::Nothing;
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{
    Arrangement, Axis, Card, CardLine, ChainRow, Chip, Field, Form, Head, Icon, MessageView,
    NodeView, Panel, Pointer, Series, Spot, Tone, Unit, Value,
};
use interleave_sim::command::Command;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::*;
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};
use interleave_sim::verdict::Verdicts;

/// The server that asks by itself.
const ASKER: NodeId = NodeId(0);

/// How many questions the asker remembers, to be shown.
const SHOWN_MAX: usize = 48;
/// How many of them the chain shows.
const CHAIN_MAX: usize = 8;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Ping {
    interval_us: Time,
    answer_unasked: bool,
}

/// One node.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    asked: u64,
    answered: u64,
    last_answer: Option<u64>,
    journal: Journal,
}

/// The latest pings, for display. No handler reads them, so they are not part of the state's hash.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Journal(Unhashed<Vec<Question>>);

/// A question that was asked.
#[derive(Clone, Copy, Debug)]
struct Question {
    number: u64,
    to: NodeId,
    asked_at: Time,
    took: Option<Time>,
}

impl Journal {
    /// The numbers of the last two answers, in the order in which they arrived.
    fn arrivals(&self) -> CardLine {
        let arrival = |it: &Question| Some((it.asked_at + it.took?, it.number));
        let mut all: Vec<(Time, u64)> = self.0.iter().filter_map(arrival).collect();
        all.sort_short_by_key(|(at, number)| [*at, *number, 0]);
        let text = match all[..] {
            [] => return CardLine::Text("got nothing yet".to_string(), Tone::Neutral),
            [(_, only)] => format!("got #{only}"),
            [.., (_, first), (_, second)] => format!("got #{first}, then #{second}"),
        };
        CardLine::Value(Chip::new(text, Tone::Neutral))
    }

    fn asked(&mut self, number: u64, to: NodeId, asked_at: Time) {
        if self.0.len() == SHOWN_MAX {
            self.0.remove(0);
        }
        self.0.push(Question { number, to, asked_at, took: None });
    }

    fn answered(&mut self, number: u64, now: Time) {
        let asked = self.0.iter_mut().find(|question| question.number == number);
        if let Some(question) = asked.filter(|question| question.took.is_none()) {
            question.took = Some(now.saturating_sub(question.asked_at));
        }
    }
}

/// The history for the properties. A crash makes the sender forget its pings, but answers to them
/// are still valid.
#[derive(Clone, Default, Hash)]
pub struct Asked {
    most: u64,
}

interleave_sim::messages! {
    /// The messages between nodes.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Are you there?
        Ping(u64),
        /// I am.
        Pong(u64) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The next question is due.
        Interval = "interval",
    }
}

interleave_sim::params! {
    struct Param {
        /// How long n1 waits between two questions.
        INTERVAL: Duration = "interval" {
            default: 100 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
    }
}

interleave_sim::flaws! {
    enum Flaw {
        /// A node answers with the next number instead of the one it was asked.
        AnswerUnasked = "answer_unasked" {
            source: "RFC 792: the data received in the echo message must be returned",
            caught_by: [Property::NoAnswerUnasked],
        },
    }
}

interleave_sim::properties! {
    enum Property {
        /// Every answer carries the number of a question that was asked.
        NoAnswerUnasked = "no_answer_unasked" {
            kind: Always,
            title: "No answer unasked",
            source: "RFC 792",
        },
        /// Some question is answered.
        Answered = "answered" {
            kind: Sometimes,
            title: "Answered",
            source: "RFC 792",
        },
    }
}

interleave_sim::notes! {
    enum Note {
        /// An answer came back.
        Answer = "answer" {
            importance: Step,
            text: "answer to question {0}",
            plain: "{node} gets the answer to question {0}.",
        },
    }
}

impl State {
    fn ask(&mut self, to: NodeId, cx: &mut Cx<'_, Ping>) {
        self.asked += 1;
        self.journal.asked(self.asked, to, cx.clock_for_display());
        cx.send(to, Msg::Ping(self.asked));
    }
}

impl Protocol for Ping {
    const INFO: &'static Info = &Info {
        id: "ping",
        title: "Ping",
        summary: "One server asks the others in turn whether they are running.",
        reference: "ICMP Echo, RFC 792",
        revision: 1,
        servers: Count { default: 3, min: 2, max: 64 },
        clients: Count { default: 0, min: 0, max: 0 },
        params: Param::INFOS,
        flaws: Flaw::INFOS,
        roles: &[
            RoleInfo::new(
                "asker",
                "askers",
                Tone::Leading,
                "Asks the others whether they are running.",
            ),
            RoleInfo::new("answerer", "answerers", Tone::Following, "Answers questions."),
        ],
        messages: Msg::INFOS,
        timers: Timer::INFOS,
        commands: &[CommandInfo {
            id: "ask",
            args: &[ArgInfo { name: "whom", kind: ArgKind::Other }],
            doc: "Asks another node right now.",
        }],
        stage: &[
            StagePart::Graph,
            StagePart::Picture("questions"),
            StagePart::Picture("round trips"),
        ],
        clocks: &[],
        properties: Property::INFOS,
        authority: None,
        notes: Note::INFOS,
    };
    const RULES: &'static [RuleGroup] = &[
        RuleGroup {
            when: "When a question is due",
            source: "RFC 792, Echo",
            on: &[Trigger::Timer(Timer::Interval.id()), Trigger::Command("ask")],
            rules: &[Rule::sends("Send a newly numbered question to the next server.", "Ping")],
        },
        RuleGroup {
            when: "When a question arrives",
            source: "RFC 792, Echo Reply",
            on: &[Trigger::Message("Ping")],
            rules: &[Rule::sends("Answer with the same number.", "Pong")
                .flaws(&[Flaw::AnswerUnasked.id()])],
        },
        RuleGroup {
            when: "When an answer arrives",
            source: "RFC 792, Echo Reply",
            on: &[Trigger::Message("Pong")],
            rules: &[Rule::noted(
                "Use the number to match the answer to its question.",
                &[Note::Answer.id()],
            )],
        },
    ];
    const KNOBS: &'static [Knob] = &[Knob {
        param: Param::INTERVAL.name,
        label: "Time between questions",
        stops: &["10ms", "30ms", "100ms", "300ms", "1s"],
    }];
    const TOPICS: &'static [&'static str] = &["answer", "count", "order"];
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Asked;

    fn new(params: &Params) -> Ping {
        Ping {
            interval_us: Param::INTERVAL.get(params),
            answer_unasked: Flaw::AnswerUnasked.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State { me, asked: 0, answered: 0, last_answer: None, journal: Journal::default() }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.me == ASKER {
            cx.set_timer(Timer::Interval, self.interval_us, self.interval_us);
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Ping(number) => {
                let number = if self.answer_unasked { number + 1 } else { number };
                cx.send(from, Msg::Pong(number));
            }
            Msg::Pong(number) => {
                state.answered += 1;
                state.last_answer = Some(number);
                state.journal.answered(number, cx.clock_for_display());
                cx.report(Note::Answer, || [number.into()]);
            }
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Interval => {
                let others: Vec<NodeId> = cx.others().collect();
                let to = others[(state.asked % others.len() as u64) as usize];
                state.ask(to, cx);
                cx.set_timer(Timer::Interval, self.interval_us, self.interval_us);
            }
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        state.ask(command.node(0), cx);
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        let field = |name, value| Field { name, paper: name, value, durable: false };
        let (role, letter, tone) = match state.me {
            NodeId(0) => ("asker", 'A', Tone::Leading),
            _ => ("answerer", 'R', Tone::Following),
        };
        NodeView {
            role,
            letter,
            tone,
            generation: None,
            headline: match state.last_answer {
                _ if state.me != NodeId(0) => String::new(),
                Some(number) => format!("got answer number {number}"),
                None => "got no answer yet".to_string(),
            },
            fields: vec![
                field("asked", Value::Int(state.asked as i64)),
                field("answered", Value::Int(state.answered as i64)),
                field(
                    "last_answer",
                    state.last_answer.map_or(Value::None, |n| Value::Int(n as i64)),
                ),
            ],
            panels: match state.me {
                NodeId(0) => vec![round_trips(state, names)],
                _ => Vec::new(),
            },
            quorums: Vec::new(),
        }
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        let (Msg::Ping(number) | Msg::Pong(number)) = *msg;
        let field = Field {
            name: "number",
            paper: "Sequence Number",
            value: number.into(),
            durable: false,
        };
        msg.info().view(format!("number {number}"), vec![field])
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        match msg {
            Msg::Ping(number) => format!("are you there? #{number}"),
            Msg::Pong(number) => format!("I am here: #{number}"),
        }
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        if node != ASKER {
            let questions = &servers.states[ASKER.index()].journal.0;
            let card = Card::new(Icon::Server, "answers", Tone::Following).about("answer");
            return match questions.iter().rfind(|question| question.to == node) {
                None => card.text("not asked yet", Tone::Neutral),
                Some(Question { took: None, .. }) => card.value(Chip::tentative("no answer")),
                Some(Question { took: Some(us), .. }) => {
                    let took = Unit::Time.show(*us as i64);
                    card.value(Chip::new(format!("answered in {took}"), Tone::Settled))
                }
            };
        }
        let State { asked, answered, .. } = *servers.states[node.index()];
        Card::new(Icon::Watcher, "asks", Tone::Leading)
            .on_request("order", servers.states[node.index()].journal.arrivals())
            .about("count")
            .text(format!("{answered} of {asked} answered"), Tone::Neutral)
            .timer(Timer::Interval.id())
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        Arrangement::star(ASKER, names)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        let asked = &servers.states[0].journal.0;
        let last = &asked[asked.len().saturating_sub(CHAIN_MAX)..];
        let row = ChainRow {
            head: Head::node(servers.names.name(NodeId(0)), NodeId(0)),
            spots: last.iter().map(|question| spot(question, servers.names)).collect(),
            joint: "then",
        };
        vec![Panel::Chain { title: "questions", rows: vec![row], durable: false }]
    }

    fn observe(
        &self,
        monitor: &mut Asked,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        monitor.most = monitor.most.max(state.asked);
        if let Some(number) = state.last_answer {
            verdicts.report(Property::Answered, &[node], || format!("question {number}"));
            if number > monitor.most {
                verdicts.report(Property::NoAnswerUnasked, &[node], || {
                    format!("answer {number} arrived, but no question has that number")
                });
            }
        }
    }
}

/// How long each answer took, a series for each node that was asked.
fn round_trips(state: &State, names: NodeNames) -> Panel {
    let series = names.servers().filter(|node| *node != state.me).map(|node| {
        let answers = state.journal.0.iter().filter(|question| question.to == node);
        let points = answers.filter_map(|question| {
            Some((question.number as i64, question.took?.min(i64::MAX as u64) as i64))
        });
        Series {
            label: names.name(node),
            form: Form::Points,
            generation: Some(u64::from(node.0)),
            tone: Tone::Neutral,
            points: points.collect(),
        }
    });
    Panel::Plot {
        title: "round trips",
        x: Axis::new("question", Unit::Number),
        y: Axis::from("took", Unit::Time, 0, 10 * MILLISECOND as i64),
        series: series.collect(),
        levels: Vec::new(),
    }
}

fn spot(question: &Question, names: NodeNames) -> Spot {
    let Question { number, to, took, .. } = *question;
    let name = names.name(to);
    let spot = Spot::new(number, format!("{number}: {name}"))
        .generation(u64::from(to.0))
        .of(Pointer::Node(to));
    match took {
        Some(us) => {
            let took = Unit::Time.show(us as i64);
            spot.detail(format!("question {number} to {name}, answered after {took}"))
                .tone(Tone::Settled)
        }
        None => spot.detail(format!("question {number} to {name}, no answer yet")),
    }
}
