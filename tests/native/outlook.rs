//! The status line is true. Engines derive it from their states and from the links; these tests send a
//! request on a fork of the run, and see what becomes of it.

use std::collections::BTreeSet;

use interleave::scenario::{Scenario, library, parse};
use interleave::sim::action::{Action, Target};
use interleave::sim::rng::Rng;
use interleave::sim::session::{Outcome, Session, Watch};
use interleave::view::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sim::Prospect;

use crate::laboratory::random_fault;

/// The engines with a status and clients, and the settings that their status depends on.
const STORES: &[&str] = &[
    "raft nodes=5",
    "raft nodes=4 pre_vote=on check_quorum=on",
    "multi_paxos nodes=5",
    "multi_paxos nodes=5 phase1_quorum=4 phase2_quorum=2",
    "paxos nodes=5",
    "paxos nodes=3 remember=off",
    "zab nodes=5",
    "pbft nodes=5",
    "primary_replica nodes=3",
    "primary_replica nodes=2",
    "primary_replica nodes=3 replication=synchronous",
    "quorum_store nodes=5",
    "quorum_store nodes=5 sloppy=on",
    "atomic_register nodes=5",
    "atomic_commit nodes=3",
    "atomic_commit nodes=3 protocol=consensus",
    "consistent_hashing nodes=3 keys=8",
    "mvcc",
];

fn scenario(lines: &str) -> Scenario {
    let parsed = parse(&format!("interleave 1\n{lines}\n"));
    parsed.scenario.unwrap_or_else(|| panic!("{lines}: {:?}", parsed.diagnostics))
}

/// The run at a time, without its later actions.
fn run_at(scenario: &Scenario, at: Time) -> Box<dyn Session> {
    let mut scenario = scenario.clone();
    scenario.setup.script.retain(|scheduled| scheduled.moment.at <= at);
    let mut run = scenario.start_alone(Watch::RAW).expect("it starts");
    run.run_to(at, u64::MAX);
    run
}

/// Returns true if a new request of a client is answered. One that the client gives up is sent again.
fn is_answered(run: &dyn Session, client: NodeId) -> bool {
    let (mut fork, op) = (run.fork(), run.requests("fresh", 1)[0].words.clone());
    let request = Action::Request { client, op };
    fork.act(request.clone()).expect("a valid request");
    // One scenario of the library takes a minute to elect a leader.
    for _ in 0..280 {
        fork.run_to(fork.now() + SECOND / 4, u64::MAX);
        let last = fork.last_calls().1.into_iter().find(|call| call.client == client);
        match last.map(|call| (call.called_step > run.step_count(), call.outcome)) {
            Some((true, Outcome::Done { .. })) => return true,
            Some((_, Outcome::Open)) => {}
            _ => fork.act(request.clone()).expect("a valid request"),
        }
    }
    false
}

/// Returns the status if a request proves it wrong.
fn refuted(run: &dyn Session) -> Option<String> {
    let (outlook, mut clients) = (run.outlook()?, run.names().clients());
    let is_right = match outlook.prospect {
        Prospect::Yes | Prospect::Soon => clients.all(|client| is_answered(run, client)),
        Prospect::No => !clients.any(|client| is_answered(run, client)),
        Prospect::Maybe => true,
    };
    (!is_right).then_some(outlook.text)
}

#[test]
fn the_status_agrees_with_a_request_after_random_faults() {
    let mut wrong = Vec::new();
    for store in STORES {
        let (head, seeds) = (format!("{store} clients=2"), crate::seeds(60));
        let healthy = run_at(&scenario(&head), 0);
        let request = healthy.requests("x", 1)[0].words.join(" ");
        let mut decided = 0;
        for seed in 0..seeds {
            let (mut rng, mut ms) = (Rng::new(seed), 0);
            let mut lines = format!("{head}\nseed {seed}\nat {}ms c1 {request}\n", rng.below(900));
            for _ in 0..=rng.below(4) {
                ms += rng.below(600);
                lines += &format!("at {ms}ms {}\n", random_fault(healthy.names(), &mut rng));
            }
            ms += rng.below(500);
            let run = run_at(&scenario(&lines), ms * MILLISECOND);
            decided += u64::from(run.outlook().expect("a status").prospect != Prospect::Maybe);
            wrong.extend(refuted(&*run).map(|text| format!("{lines}at {ms}ms: {text}")));
        }
        println!("{store}: {decided} of {seeds} say yes or no");
        assert!(decided > 0, "{store} never says yes or no");
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn the_status_agrees_with_a_request_at_every_caption_of_the_library() {
    let mut wrong = BTreeSet::new();
    for entry in library::all() {
        let scenario = entry.scenario().expect("the library reads");
        // Without a clock, no request is answered unless the user delivers its messages.
        for lane in
            scenario.lanes().filter(|it| !it.setup.manual && run_at(it, 0).outlook().is_some())
        {
            for say in &scenario.says {
                // The status is about the faults as they are, so a pause must not end by itself.
                let mut lane = lane.clone();
                for scheduled in &mut lane.setup.script {
                    if let Action::Pause { length, .. } = &mut scheduled.action {
                        length.take_if(|length| scheduled.moment.at + *length > say.at);
                    }
                }
                let text = refuted(&*run_at(&lane, say.at));
                wrong.extend(text.map(|text| format!("{} at {}us: {text}", entry.id, say.at)));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Each client of these stores asks only one server, and the status names one that is down.
#[test]
fn a_promise_with_an_exception_holds_through_the_other_servers() {
    for store in ["quorum_store", "quorum_store sloppy=on", "atomic_register"] {
        let mut promises = 0;
        for down in 1..32_u32 {
            let is_down = |node: &u32| down >> node & 1 == 1;
            let crashes = (0..5).filter(is_down).map(|node| format!("at 1s crash n{}\n", node + 1));
            let lines = format!("{store} nodes=5 clients=5\n{}", String::from_iter(crashes));
            let run = run_at(&scenario(&lines), SECOND);
            if run.outlook().expect("a status").text.contains(", but not through") {
                promises += 1;
                for client in run.names().clients() {
                    let (mut fork, op) = (run.fork(), run.requests("fresh", 1).remove(0).words);
                    fork.act(Action::Request { client, op }).expect("a valid request");
                    let sent = fork.flights().into_iter().find(|it| it.name.from == client);
                    let is_up = sent.is_some_and(|request| !is_down(&request.to.0));
                    assert_eq!(is_answered(&*run, client), is_up, "{lines}");
                }
            }
        }
        assert!(promises >= 5, "{store}");
    }
}

/// Returns true if a note appears, or a field of that name changes, once older messages have arrived.
/// Meanwhile `sender` gets its first command.
fn makes_progress(scenario: &Scenario, at: Time, sender: Option<NodeId>, sign: &str) -> bool {
    let mut run = scenario.start_alone(Watch::ALL).expect("it starts");
    let command = sender.map(|node| Action::Command {
        target: Target::Node(node),
        words: run.commands(node).remove(0).words,
    });
    run.run_to(at + 100 * MILLISECOND, u64::MAX);
    let values = |run: &dyn Session| {
        let fields = run.names().servers().flat_map(|node| run.node(node).view.fields);
        Vec::from_iter(fields.filter(|field| field.name == sign).map(|field| field.value))
    };
    let (first, before) = (run.step_count() + 1, values(&*run));
    if let Some(command) = command {
        run.act(command).expect("a valid command");
    }
    run.run_to(at + 5 * SECOND, u64::MAX);
    values(&*run) != before
        || (first..=run.step_count())
            .filter_map(|step| run.event(step))
            .any(|event| event.notes.iter().any(|note| note.id == sign))
}

#[test]
fn the_status_of_a_system_without_clients_agrees_with_its_progress() {
    // The last three promise no further progress: their yes says who leads, or what is decided.
    let systems = [
        ("in_sync_replicas", Some(NodeId(0)), "acknowledged", true),
        ("multi_leader", Some(NodeId(1)), "edit_ordered", true),
        ("split_brain", None, "finished", true),
        ("ben_or", None, "decided", false),
        ("coordination", None, "leads", false),
        ("election nodes=3", None, "leads", false),
    ];
    let mut wrong = Vec::new();
    for (head, sender, sign, promises) in systems {
        // Without a delay, these three would be done before `makes_progress` starts to look.
        let late = scenario(&format!("{head}\nat 0s pause all\nat 150ms resume all\n"));
        let healthy = if promises { scenario(head) } else { late };
        assert!(makes_progress(&healthy, 0, sender, sign), "{head} never shows `{sign}`");
        let (names, mut tried) = (run_at(&scenario(head), 0).names(), 0);
        for seed in 0..crate::seeds(60) {
            let (mut rng, ms) = (Rng::new(seed), seed % 2 * 700);
            let faults =
                (0..=seed % 7).map(|_| format!("at {ms}ms {}\n", random_fault(names, &mut rng)));
            let lines = format!("{head}\n{}", String::from_iter(faults));
            let (scenario, at) = (scenario(&lines), (ms + rng.below(900)) * MILLISECOND);
            let outlook = run_at(&scenario, at).outlook().expect("a status");
            if outlook.prospect == Prospect::No || promises && outlook.is_promise() {
                tried += 1;
                if makes_progress(&scenario, at, sender, sign) != outlook.is_promise() {
                    wrong.push(format!("{lines}at {at}us: {}", outlook.text));
                }
            }
        }
        assert!(tried > 0, "{head} never says yes or no");
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

/// The clocks have no clients. Their status promises that news gets from any process to any other.
#[test]
fn the_clocks_promise_order_exactly_when_every_vector_advances_in_every_place() {
    let head = "clocks nodes=4 every=20ms..60ms\n";
    let names = run_at(&scenario(head), 0).names();
    for seed in 0..crate::seeds(60) {
        let mut rng = Rng::new(seed);
        let faults = String::from_iter(
            (0..=seed % 3).map(|_| format!("at 0s {}\n", random_fault(names, &mut rng))),
        );
        let mut run = run_at(&scenario(&format!("{head}{faults}")), 0);
        let is_promised = run.outlook().expect("a status").text.starts_with("Messages can order");
        run.run_to(5 * SECOND, u64::MAX);
        let knows_all = |node| {
            let vector = run
                .node(node)
                .view
                .fields
                .into_iter()
                .find(|it| it.name == "vector")
                .expect("a vector");
            vector
                .value
                .show(names)
                .split(|it: char| !it.is_ascii_digit())
                .all(|count| count != "0")
        };
        assert_eq!(is_promised, names.servers().all(knows_all), "{faults}");
    }
}

/// Section 2 of the Raft paper: five servers tolerate the failure of any two.
#[test]
fn five_servers_work_with_any_three() {
    for protocol in ["raft", "multi_paxos", "zab", "atomic_register"] {
        for down in 0..32_u32 {
            let crashes = (0..5).filter(|node| down >> node & 1 == 1);
            let lines =
                String::from_iter(crashes.map(|node| format!("at 1s crash n{}\n", node + 1)));
            let run = run_at(&scenario(&format!("{protocol} nodes=5\n{lines}")), 4 * SECOND);
            let wanted = match down.count_ones() {
                3.. => Prospect::No,
                // Its clients stay with their own server, even if that is down.
                1 | 2 if protocol == "atomic_register" => Prospect::Maybe,
                _ => Prospect::Yes,
            };
            assert_eq!(run.outlook().map(|it| it.prospect), Some(wanted), "{protocol}: {lines}");
        }
    }
}

#[test]
fn the_golden_sentences_name_the_cause() {
    const FAULTS: [&[&str]; 6] = [
        &[],
        &["crash n1"],
        &["isolate n2"],
        &["crash n1", "crash n2", "crash n3"],
        &["network loss=30%"],
        &["crash all"],
    ];
    let mut golden = String::new();
    for listing in interleave::protocols::LISTINGS.iter().filter(|it| !it.is_composed) {
        for faults in FAULTS.iter().take(if listing.servers.default < 3 { 2 } else { FAULTS.len() })
        {
            let lines = String::from_iter(faults.iter().map(|fault| format!("at 1s {fault}\n")));
            let scenario = scenario(&format!("{}\n{lines}", listing.id));
            let outlooks = [SECOND, 4 * SECOND].map(|at| run_at(&scenario, at).outlook());
            let mut texts = Vec::from_iter(
                outlooks
                    .into_iter()
                    .flatten()
                    .map(|it| format!("  {:?}: {}\n", it.prospect, it.text)),
            );
            texts.dedup();
            if !texts.is_empty() {
                golden += &format!("{} {faults:?}\n{}", listing.id, texts.concat());
            }
        }
    }
    crate::expected::file("golden/outlooks.txt").assert_eq(&golden);
}
