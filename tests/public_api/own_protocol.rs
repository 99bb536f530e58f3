//! A protocol outside the catalog runs a scenario.
//!
//! It names every field of the structs that it builds and implements only the required methods. So
//! it stops compiling if a later version demands more.

use interleave::protocols::Entry;
use interleave::scenario::{parse_with, run};
use interleave::service::Nothing;
use interleave::sim::info::{
    Count, FlawInfo, Importance, Info, MessageInfo, NoteInfo, ParamInfo, ParamKind, Params,
    PropertyInfo, PropertyKind, RoleInfo, StagePart,
};
use interleave::sim::protocol::{Cx, Protocol, Servers};
use interleave::sim::verdict::Verdicts;
use interleave::view::{Field, MessageView, NodeId, NodeNames, NodeView, Tone, Value};

/// A token travels around a ring for a number of hops. The state of a node counts its visits.
#[derive(Clone)]
struct Relay {
    hops: u64,
    never_stops: bool,
}

#[derive(Clone, Hash)]
struct Token {
    hop: u64,
}

impl Relay {
    fn pass(&self, hop: u64, cx: &mut Cx<'_, Self>) {
        cx.send(NodeId((cx.me().0 + 1) % cx.servers()), Token { hop });
    }
}

impl Protocol for Relay {
    const INFO: &'static Info = &Info {
        id: "relay",
        title: "Relay",
        summary: "A token travels around a ring.",
        reference: "none",
        revision: 1,
        servers: Count { default: 3, min: 2, max: 9 },
        clients: Count { default: 0, min: 0, max: 0 },
        params: &[ParamInfo {
            name: "hops",
            doc: "How often the token is passed on.",
            kind: ParamKind::Count { default: 3, min: 1, max: 100 },
        }],
        flaws: &[FlawInfo {
            id: "never_stops",
            doc: "The last node passes the token on.",
            source: "none",
            caught_by: &["bounded"],
        }],
        roles: &[RoleInfo { id: "peer", plural: "peers", tone: Tone::Neutral, doc: "Any node." }],
        messages: &[MessageInfo { id: "Token", reply: false, doc: "The token." }],
        timers: &[],
        commands: &[],
        stage: &[StagePart::Graph],
        clocks: &[],
        properties: &[PropertyInfo {
            id: "bounded",
            title: "Bounded",
            statement: "The token makes no more visits than hops.",
            source: "none",
            kind: PropertyKind::Always,
        }],
        authority: None,
        notes: &[NoteInfo {
            id: "stopped",
            importance: Importance::Turn,
            doc: "The token stops.",
            text: "hop {0}",
            plain: "{node} keeps the token after hop {0}.",
            mark: None,
        }],
    };
    type State = u64;
    type Msg = Token;
    type Service = Nothing;
    type Monitor = ();

    fn new(params: &Params) -> Relay {
        let never_stops = params.flaw(Self::INFO, "never_stops");
        Relay { hops: params.count(Self::INFO, "hops"), never_stops }
    }

    fn init(&self, _me: NodeId) -> u64 {
        0
    }

    fn on_start(&self, _visits: &mut u64, cx: &mut Cx<'_, Self>) {
        if cx.me() == NodeId(0) {
            self.pass(1, cx);
        }
    }

    fn on_message(&self, visits: &mut u64, _from: NodeId, token: Token, cx: &mut Cx<'_, Self>) {
        *visits += 1;
        if token.hop < self.hops || self.never_stops {
            self.pass(token.hop + 1, cx);
        } else {
            cx.note("stopped", || [token.hop.into()]);
        }
    }

    fn kind(_token: &Token) -> usize {
        0
    }

    fn view(&self, visits: &u64, _names: NodeNames) -> NodeView {
        let value = Value::Int(*visits as i64);
        NodeView {
            role: "peer",
            letter: 'P',
            tone: Tone::Neutral,
            generation: None,
            headline: String::new(),
            fields: vec![Field { name: "visits", paper: "visits", value, durable: false }],
            panels: Vec::new(),
            quorums: Vec::new(),
        }
    }

    fn message_view(&self, token: &Token, _names: NodeNames) -> MessageView {
        MessageView {
            kind: "Token",
            reply: false,
            refusal: false,
            generation: None,
            summary: format!("hop {}", token.hop),
            fields: Vec::new(),
        }
    }

    fn observe(&self, _: &mut (), servers: &Servers<'_, Self>, at: NodeId, found: &mut Verdicts) {
        let visits: u64 = servers.states.iter().map(|visits| **visits).sum();
        if visits > self.hops {
            found.found("bounded", &[at], || format!("The token has made {visits} visits."));
        }
    }
}

static OWN: [Entry; 1] = [Entry::of::<Relay>()];

fn failures(lines: &str) -> Vec<String> {
    let text = format!("interleave 1\nrelay nodes=3 hops=7\nnetwork delay=10ms\n{lines}until 1s\n");
    let parsed = parse_with(&text, &OWN);
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics));
    run::run(&scenario).expect("it starts").failures()
}

#[test]
fn a_scenario_checks_a_protocol_of_another_crate() {
    // The seven hops lead to n2, n3, n1, n2, n3, n1 and n2.
    let expectations = "expect at 69ms n2.visits = 2\nexpect at 70ms n2.visits = 3\n\
                        expect by 70ms reached stopped\n";
    assert_eq!(failures(expectations), [""; 0]);
    assert_eq!(failures(&format!("at 15ms crash n3\n{expectations}")).len(), 3);
    assert!(failures("flaw never_stops\n")[0].starts_with("bounded is violated"));
}
