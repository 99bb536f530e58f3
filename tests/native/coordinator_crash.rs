//! The coordinator of an order crashes: what waits, what is lost, what is visible in between, and what does
//! each protocol cost without faults?

use interleave::scenario::parse;
use interleave::sim::action::{Action, Target};
use interleave::sim::session::{Outcome, Session, Watch};
use interleave::sim::tally::Tally;
use interleave::view::{MILLISECOND, NodeId, SECOND, Time};

/// The protocols: the name in the table, and the line of a scenario.
const PROTOCOLS: [(&str, &str); 4] = [
    ("two-phase commit", "atomic_commit protocol=two_phase"),
    ("three-phase commit", "atomic_commit protocol=three_phase"),
    ("commit by consensus", "atomic_commit protocol=consensus"),
    ("saga", "saga"),
];
/// How long the coordinator is down.
const DOWN: Time = 5 * SECOND;
/// What the other clients read, one account each, and what an order leaves there.
const READ: [(&str, &str); 3] = [("alice", "70"), ("stock", "1"), ("shipped", "1")];

fn start(protocol: &str) -> Box<dyn Session> {
    let text = format!(
        "interleave 1\n{protocol} nodes=4 clients=4\nseed 1\nnetwork delay=10ms\n\
         clients timeout=20s backoff=20s\nat 100ms c1 order alice\nuntil 60s\n"
    );
    let parsed = parse(&text);
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics));
    scenario.start(Watch::ALL).expect("it starts")
}

fn is_answered(session: &dyn Session) -> bool {
    session.calls().first().is_some_and(|call| matches!(call.outcome, Outcome::Done { .. }))
}

/// What a crash of the coordinator means for clients.
struct Effect {
    /// How long the clients waited that read an account.
    longest: Time,
    /// True if they saw half an order.
    half: bool,
    /// True if the order has not happened in the end. The customer has to place it again.
    lost: bool,
}

fn crash(session: &mut dyn Session) -> Effect {
    let act = |session: &mut dyn Session, action| session.act(action).expect("it makes sense");
    act(session, Action::Crash(Target::Node(NodeId(0))));
    for (client, (account, _)) in (5..).zip(READ) {
        let op = ["balance", account].map(str::to_string).into();
        act(session, Action::Request { client: NodeId(client), op });
    }
    session.run_to(session.now() + DOWN, 100_000);
    act(session, Action::Restart(Target::All));
    session.run_to(session.now() + DOWN, 100_000);
    let op = ["balance", "alice"].map(str::to_string).into();
    act(session, Action::Request { client: NodeId(5), op });
    session.run_to(session.now() + SECOND, 100_000);
    let broken = session.verdicts().into_iter().find(|verdict| verdict.broken());
    assert!(broken.is_none(), "{broken:?}");
    let (mut longest, mut changed) = (0, 0);
    let mut calls = session.calls();
    calls.sort_by_key(|call| call.called_at);
    let last = calls.pop().expect("the last balance");
    let Outcome::Done { out, .. } = &last.outcome else { panic!("no answer: {last:?}") };
    let lost = out == "100";
    for call in calls.iter().filter(|call| call.op.starts_with("balance")) {
        let Outcome::Done { out, at, .. } = &call.outcome else { panic!("no answer: {call:?}") };
        longest = longest.max(at - call.called_at);
        changed += usize::from(
            READ.iter().any(|(account, new)| call.op == format!("balance {account}") && out == new),
        );
    }
    Effect { longest, half: changed != 0 && changed != READ.len(), lost }
}

/// The column of a protocol.
fn column(protocol: &str) -> [String; 6] {
    let mut session = start(protocol);
    let (mut moments, mut blocked, mut half, mut lost, mut longest) = (0, 0, 0, 0, 0);
    session.run_to(100 * MILLISECOND, 1_000);
    while !is_answered(&*session) {
        session.step();
        let effect = crash(&mut *session.fork());
        moments += 1;
        half += u32::from(effect.half);
        lost += u32::from(effect.lost);
        if effect.longest >= DOWN {
            blocked += 1;
        } else {
            longest = longest.max(effect.longest);
        }
    }
    let delays = Tally::of(&mut *session).delays.expect("a trace is kept").most;
    session.run_to(SECOND, 10_000);
    let messages = Tally::of(&mut *session).messages;
    [
        messages.to_string(),
        delays.to_string(),
        format!("{blocked} of {moments}"),
        format!("{} ms", longest / MILLISECOND),
        format!("{half} of {moments}"),
        format!("{lost} of {moments}"),
    ]
}

/// Returns the table of the manual's region `commit-protocols`.
pub fn table() -> String {
    let rows = [
        "messages between servers for one order",
        "message delays until the client has its answer",
        "crashes that block readers until the coordinator restarts",
        "longest wait after a crash that does not block",
        "crashes that let clients see a half-finished order",
        "crashes that force the customer to order again",
    ];
    let columns = PROTOCOLS.map(|(_, protocol)| column(protocol));
    let names = PROTOCOLS.map(|(name, _)| name).join(" | ");
    let mut table = format!("| | {names} |\n|---|---|---|---|---|\n");
    for (place, row) in rows.iter().enumerate() {
        let cells = columns.each_ref().map(|column| column[place].as_str()).join(" | ");
        table.push_str(&format!("| {row} | {cells} |\n"));
    }
    table
}
