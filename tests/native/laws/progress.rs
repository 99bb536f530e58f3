//! The trials of progress pass for every protocol, and fail for a toy with each kind of fault.

use interleave::fuzz::progress::{Check, StressTrial, Trial};
use interleave::protocols::{CATALOG, Entry};
use interleave::scenario::{parse_with, run};
use interleave::sim::info::{Count, Importance, Info, MessageInfo, NoteInfo, Params, RoleInfo};
use interleave::sim::load::{Arrival, Fate, size_with};
use interleave::sim::protocol::{Cx, Protocol, Servers};
use interleave::spec::Nothing;
use interleave::view::{MessageView, NodeId, NodeNames, NodeView, Tone};

const SOUND: u8 = 0;
const SUSPECTS: u8 = 1;
const REPEATS: u8 = 2;
const REFUSES: u8 = 3;
const SLOW_AFTER_A_CRASH: u8 = 4;
const MUTE_AFTER_A_CRASH: u8 = 5;
const BEHIND_AFTER_A_CRASH: u8 = 6;
const BEHIND_AFTER_A_WIPE: u8 = 7;
const SENDS_ITS_HISTORY: u8 = 8;

const FRONT: NodeId = NodeId(0);
const BACK: NodeId = NodeId(1);

/// n1 answers a request when n2 has echoed its number.
#[derive(Clone)]
struct Echo<const FAULT: u8>;

#[derive(Clone, Default, Hash)]
struct State {
    latest: u64,
    has_crashed: bool,
    was_wiped: bool,
}

/// The number of a request, and how many more times it goes back and forth.
type Msg = (u64, u32);

const INFO: Info = Info {
    id: "echo",
    title: "Echo",
    summary: "One node echoes the requests of another.",
    reference: "none",
    revision: 1,
    servers: Count { default: 2, min: 2, max: 2 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[],
    flaws: &[],
    roles: &[
        RoleInfo::new("front", "fronts", Tone::Neutral, "Takes requests."),
        RoleInfo::new("back", "backs", Tone::Neutral, "Echoes them."),
    ],
    messages: &[MessageInfo { id: "Number", reply: false, doc: "A request." }],
    timers: &[],
    commands: &[],
    stage: &[],
    clocks: &[],
    properties: &[],
    authority: None,
    notes: &[NoteInfo {
        id: "suspected",
        importance: Importance::Turn,
        doc: "A node suspects the other.",
        text: "",
        plain: "",
        mark: None,
    }],
};

impl<const FAULT: u8> Protocol for Echo<FAULT> {
    const INFO: &'static Info = &INFO;
    const ENTRANCE: Option<NodeId> = Some(FRONT);
    const HAS_TIMEOUTS: bool = false;
    const ALARMS: &'static [&'static str] = &["suspected"];
    const SENT_ONCE: &'static [&'static str] = &["Number"];
    type State = (NodeId, State);
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = ();

    fn new(_params: &Params) -> Self {
        Echo
    }

    fn init(&self, me: NodeId) -> Self::State {
        (me, State::default())
    }

    fn on_crash(&self, (_, old): &Self::State, me: NodeId) -> Self::State {
        (me, State { has_crashed: true, ..*old })
    }

    fn on_wipe(&self, _old: &Self::State, me: NodeId) -> Self::State {
        (me, State { was_wiped: true, ..State::default() })
    }

    fn on_arrival(&self, (_, state): &mut Self::State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        state.latest = arrival.number;
        match FAULT {
            SUSPECTS if arrival.number == 5 => cx.note("suspected", || []),
            REPEATS if arrival.number == 5 => cx.send(BACK, (arrival.number, 0)),
            REFUSES if arrival.number == 5 => return cx.finish(arrival.number, Fate::Refused),
            _ => {}
        }
        let detours = if FAULT == SLOW_AFTER_A_CRASH && state.has_crashed { 6 } else { 0 };
        cx.send(BACK, (arrival.number, detours));
    }

    fn on_message(
        &self,
        (me, state): &mut Self::State,
        _from: NodeId,
        (number, detours): Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        let is_behind = FAULT == BEHIND_AFTER_A_CRASH && state.has_crashed
            || FAULT == BEHIND_AFTER_A_WIPE && state.was_wiped;
        if !is_behind {
            state.latest = state.latest.max(number);
        }
        match (*me, detours) {
            (BACK, _) if FAULT == MUTE_AFTER_A_CRASH && state.has_crashed => {}
            (BACK, _) => cx.send(FRONT, (number, detours)),
            (_, 0) => cx.finish(number, Fate::Answered),
            _ => cx.send(BACK, (number, detours - 1)),
        }
    }

    fn kind(_msg: &Msg) -> usize {
        0
    }

    fn size((number, _): &Msg) -> u64 {
        size_with(if FAULT == SENDS_ITS_HISTORY { *number as usize / 100 } else { 0 })
    }

    fn view(&self, (me, _): &Self::State, _names: NodeNames) -> NodeView {
        let (headline, fields, panels, quorums) = Default::default();
        let (role, tone) = (INFO.roles[me.index()].id, Tone::Neutral);
        NodeView { role, letter: 'E', tone, generation: None, headline, fields, panels, quorums }
    }

    fn message_view(&self, _msg: &Msg, _names: NodeNames) -> MessageView {
        INFO.messages[0].view(String::new(), Vec::new())
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["back"]
    }

    fn position(&self, node: NodeId, servers: &Servers<'_, Self>) -> Option<u64> {
        // Without a retry, even a sound n2 stays behind until the next request.
        matches!(FAULT, BEHIND_AFTER_A_CRASH | BEHIND_AFTER_A_WIPE)
            .then(|| servers.states[node.index()].1.latest)
    }
}

static ECHOES: [Entry; 9] = [
    Entry::of::<Echo<SOUND>>(),
    Entry::of::<Echo<SUSPECTS>>(),
    Entry::of::<Echo<REPEATS>>(),
    Entry::of::<Echo<REFUSES>>(),
    Entry::of::<Echo<SLOW_AFTER_A_CRASH>>(),
    Entry::of::<Echo<MUTE_AFTER_A_CRASH>>(),
    Entry::of::<Echo<BEHIND_AFTER_A_CRASH>>(),
    Entry::of::<Echo<BEHIND_AFTER_A_WIPE>>(),
    Entry::of::<Echo<SENDS_ITS_HISTORY>>(),
];

fn trials(entry: &'static Entry, seeds: u64) -> impl Iterator<Item = Trial> {
    (0..seeds).filter_map(move |seed| Trial::new(entry, seed))
}

#[test]
fn each_kind_of_stall_is_found_and_shrunk_to_a_scenario() {
    for trial in trials(&ECHOES[SOUND as usize], 100) {
        let stall = trial.stall().expect("a run");
        assert_eq!(stall.map(|stall| trial.scenario(&stall).to_text()), None);
    }
    for (fault, check, words, line) in [
        (SUSPECTS, Check::Calm, "reports `suspected`", "load"),
        (REPEATS, Check::Calm, "`Number` is sent twice", "load"),
        (REFUSES, Check::Calm, "is refused", "load"),
        (SLOW_AFTER_A_CRASH, Check::RecoveryUnderLoad, "a request takes", "crash"),
        (MUTE_AFTER_A_CRASH, Check::RecoveryUnderLoad, "requests fail", "crash"),
        (BEHIND_AFTER_A_CRASH, Check::RecoveryUnderLoad, "n2 has not rejoined", "crash"),
        (BEHIND_AFTER_A_WIPE, Check::RecoveryUnderLoad, "n2 has not rejoined", "wipe back"),
    ] {
        let entry = &ECHOES[fault as usize];
        let stalls = trials(entry, 100).filter_map(|it| Some((it.stall().expect("a run")?, it)));
        let mut stalls = stalls.filter(|(stall, _)| stall.because.contains(words));
        let (stall, trial) = stalls.next().unwrap_or_else(|| panic!("{fault} is not found"));
        let (trial, stall) = trial.shrink(stall);
        let text = trial.scenario(&stall).to_text();
        assert!(stall.check == check && text.contains(line), "{fault}: {stall:?}\n{text}");
        assert!(parse_with(&text, std::slice::from_ref(entry)).scenario.is_some(), "{text}");
    }
}

#[test]
fn stalls_near_the_capacity_are_found_and_shrunk_to_a_scenario() {
    let stalls = |fault: u8| {
        let trials = (0..8).filter_map(move |seed| StressTrial::new(&ECHOES[fault as usize], seed));
        trials.filter_map(|trial| Some((trial.stall().expect("a run")?, trial)))
    };
    assert_eq!(stalls(SOUND).next().map(|(stall, _)| stall), None);
    for (fault, check, line) in [
        (SENDS_ITS_HISTORY, Check::Endurance, "bandwidth"),
        (MUTE_AFTER_A_CRASH, Check::RecoveryUnderLoad, "crash n2"),
    ] {
        let found = stalls(fault).find(|(stall, _)| stall.check == check);
        let (stall, trial) = found.unwrap_or_else(|| panic!("{fault} is not found"));
        let (trial, stall) = trial.shrink(stall);
        let text = trial.scenario(&stall).to_text();
        assert!(stall.check == check && text.contains(line), "{fault}: {stall:?}\n{text}");
        let entry = std::slice::from_ref(&ECHOES[fault as usize]);
        assert!(parse_with(&text, entry).scenario.is_some(), "{text}");
    }
}

/// The toy has no check of its own, and no request is open.
#[test]
fn a_cluster_that_cannot_answer_has_not_recovered() {
    for (fault, expectation) in [(SOUND, "recovered"), (MUTE_AFTER_A_CRASH, "not recovered")] {
        let text = format!(
            "interleave 1\necho\nat 1s crash n2\nat 2s restart n2\nexpect {expectation}\nuntil 9s\n"
        );
        let parsed = parse_with(&text, std::slice::from_ref(&ECHOES[fault as usize]));
        let report = run::run(&parsed.scenario.expect("a valid text")).expect("it starts");
        assert_eq!(report.failures(), [""; 0]);
    }
}

/// `cargo xtask test` plays many more.
#[test]
fn every_protocol_gets_trials_and_passes_them() {
    for entry in CATALOG {
        let stalls: Vec<_> = trials(entry, 16).map(|trial| trial.stall()).collect();
        assert!(stalls.len() >= 4, "{}: {} trials", entry.info.id, stalls.len());
        assert!(stalls.iter().all(|stall| *stall == Ok(None)), "{}: {stalls:?}", entry.info.id);
    }
}
