//! The program reads logs of other systems and writes its own runs, and the causal order stays the
//! same.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use interleave::diagram::cone::{self, Relation};
use interleave::diagram::run::Recorded;
use interleave::diagram::trace::{Log, Reading, Trace};
use interleave::formats::expression::{Execution, Expression, Source};
use interleave::formats::walk::{Step, Walk, Window};
use interleave::formats::{json_lines, matcher, mermaid, read, shiviz};
use interleave::protocols::CATALOG;
use interleave::scenario::fuzz;
use interleave::sim::action::{Action, Target};
use interleave::sim::rng::Rng;
use interleave::sim::session::{Session, Watch};
use interleave::sim::trace::EventKind;
use interleave::view::{MessageName, NodeId};
use serde_json::Value;

use crate::published;

/// Runs of each protocol that are compared pair by pair.
const SEEDS: u64 = 30;

/// Events of each of these runs.
const EVENTS: u64 = 400;

/// How one vector time is related to another, as the diagram says it.
fn compare(one: &[u32], other: &[u32]) -> Relation {
    cone::compare(&Reading::vector(one), &Reading::vector(other))
}

fn json(path: PathBuf) -> Value {
    let text = std::fs::read_to_string(path).expect("a file");
    serde_json::from_str(&text).expect("JSON")
}

fn import(text: &str, event: Option<&str>) -> Result<Vec<Log>, String> {
    let source = Source::new(text);
    let given = event.map(|event| Expression { event: event.to_string(), ..Default::default() });
    let expression = given.or(source.expression.clone()).ok_or("the form is not known")?;
    let executions = matcher::find(&source, &expression)?;
    let logs = executions.iter().map(|execution| read::read(&execution.label, execution));
    let logs = logs.collect::<Result<Vec<Log>, _>>();
    logs.map_err(|faults| faults.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))
}

/// The clock of each event by host names. An event is named by its host and its number there.
type ActionContext = BTreeMap<(String, u32), BTreeMap<String, u32>>;

fn known(log: &mut Log) -> ActionContext {
    let hosts: Vec<String> = log.hosts().iter().map(|host| host.name.to_string()).collect();
    let events = (1..=log.count()).map(|number| {
        let entry = log.entry(number).expect("an event");
        let host = entry.host.expect("a host") as usize;
        let clock = hosts.iter().cloned().zip(entry.clock.iter().copied());
        ((hosts[host].clone(), entry.clock[host]), clock.filter(|(_, count)| *count > 0).collect())
    });
    events.collect()
}

fn pairs(clocks: &[Box<[u32]>]) -> (u64, u64) {
    let (mut ordered, mut concurrent) = (0, 0);
    for (place, one) in clocks.iter().enumerate() {
        for other in &clocks[..place] {
            match compare(one, other) {
                Relation::Before | Relation::After => ordered += 1,
                Relation::Concurrent => concurrent += 1,
                other => panic!("{one:?} is {other:?} as another event"),
            }
        }
    }
    (ordered, concurrent)
}

#[test]
fn shiviz_logs_match_their_index() {
    let Some(folder) = published::outside("shiviz") else { return };
    let index = json(folder.join("index.json"));
    let logs = index["logs"].as_array().expect("logs");
    assert!(!logs.is_empty());
    for wanted in logs {
        let file = wanted["file"].as_str().expect("a file");
        let text = std::fs::read_to_string(folder.join(file)).expect("a log");
        let logs = import(&text, wanted["regex"].as_str()).unwrap_or_else(|why| panic!("{why}"));
        let [mut log] = <[Log; 1]>::try_from(logs).expect("one execution");
        let mut hosts: Vec<String> = log.hosts().iter().map(|h| h.name.to_string()).collect();
        hosts.sort();
        let events: Vec<_> = (1..=log.count()).filter_map(|number| log.entry(number)).collect();
        let mut each: BTreeMap<String, u64> = BTreeMap::new();
        for event in &events {
            let host = event.host.expect("a host") as usize;
            *each.entry(log.hosts()[host].name.to_string()).or_default() += 1;
        }
        let clocks: Vec<_> = events.iter().map(|event| event.clock.clone()).collect();
        let counted = pairs(&clocks);
        assert_eq!(read::pairs(&mut log), counted, "{file}: by the sums and pair by pair");
        assert_eq!(wanted["hosts"], hosts.len(), "{file}");
        assert_eq!(wanted["host_names"], Value::from(hosts), "{file}");
        assert_eq!(wanted["events"], events.len(), "{file}");
        assert_eq!(wanted["events_per_host"], serde_json::json!(each), "{file}");
        assert_eq!(wanted["ordered_pairs"], counted.0, "{file}");
        assert_eq!(wanted["concurrent_pairs"], counted.1, "{file}");
    }
}

#[test]
fn vector_clocks_compare_as_others_compare_them() {
    let cases = published::json("vector_clocks.json");
    let cases = cases["cases"].as_array().expect("cases");
    assert!(!cases.is_empty());
    for case in cases {
        // Clocks are lists, or objects whose names are the places.
        let mut names: Vec<&String> = Vec::new();
        for clock in [&case["a"], &case["b"]] {
            names.extend(clock.as_object().into_iter().flat_map(|clock| clock.keys()));
        }
        let number = |value: &Value| value.as_u64().expect("a count") as u32;
        let clock = |clock: &Value| -> Vec<u32> {
            match clock.as_array() {
                Some(list) => list.iter().map(number).collect(),
                None => names.iter().map(|&name| clock.get(name).map_or(0, number)).collect(),
            }
        };
        let relation = match case["relation"].as_str().expect("a relation") {
            "equal" => Relation::Same,
            "before" => Relation::Before,
            "after" => Relation::After,
            "concurrent" => Relation::Concurrent,
            other => panic!("no relation is called {other}"),
        };
        assert_eq!(compare(&clock(&case["a"]), &clock(&case["b"])), relation, "{case}");
    }
}

/// A random run with random faults.
fn run(entry: &'static interleave::protocols::Entry, seed: u64) -> Box<dyn Session> {
    let scenario = fuzz::scenario(entry, seed, None);
    let mut run = scenario.start(Watch::ALL).expect("it starts");
    run.run_to(scenario.until, EVENTS);
    run
}

/// The nodes to which an event happened, as the action and the nodes' states before and after show
/// it, without a look at any clock.
fn happened_to(run: &mut dyn Session, step: u64) -> Vec<NodeId> {
    let event = run.event(step).expect("an event");
    let (action, node) = match (&event.kind, event.node) {
        (EventKind::Receive { .. } | EventKind::Timer(_) | EventKind::Wake, node) => {
            return node.into_iter().collect();
        }
        (EventKind::Action { action, no_effect: None }, node) => (action, node),
        _ => return Vec::new(),
    };
    let (Action::Crash(target)
    | Action::Restart(target)
    | Action::Resume(target)
    | Action::Start(target)
    | Action::Wipe(target)
    | Action::Slow(target, _)
    | Action::Serve(target, _)
    | Action::Pause { target, .. }
    | Action::Command { target, .. }) = action
    else {
        let asks = matches!(action, Action::Request { .. });
        return node.filter(|_| asks).into_iter().collect();
    };
    let stand = |run: &mut dyn Session, step| {
        run.seek(step);
        let nodes = run.names().all().map(|node| run.node(node));
        nodes.map(|node| (node.up, node.paused, node.view.role)).collect::<Vec<_>>()
    };
    let (after, before) = (stand(run, step), stand(run, step - 1));
    let info = run.info();
    let meant = |node: &NodeId| match target {
        Target::Node(meant) => node == meant,
        Target::All => !run.names().is_client(*node),
        Target::Role(word) => {
            let role = info.roles.iter().find(|role| role.plural == word || role.id == word);
            role.is_some_and(|role| role.id == before[node.index()].2)
                || run.setup().groups().any(|member| member == (word.as_str(), *node))
        }
    };
    let touched = |node: &NodeId| {
        let (up, paused, _) = before[node.index()];
        match action {
            Action::Wipe(_) | Action::Slow(..) | Action::Serve(..) => true,
            Action::Pause { .. } => up && after[node.index()].1,
            Action::Command { words, .. } => {
                let alone = Action::Command { target: Target::Node(*node), words: words.clone() };
                up && !paused && run.check_action(&alone).is_ok()
            }
            _ => (up, paused) != (after[node.index()].0, after[node.index()].1),
        }
    };
    let names = run.names();
    names.all().filter(|node| meant(node) && touched(node)).collect()
}

/// The causal order: for each event, all events before it, directly or not, and the event itself.
struct Graph {
    events: Vec<(u64, NodeId)>,
    before: Vec<Vec<bool>>,
}

impl Graph {
    /// Follows each node from event to event, and each message from where it was sent.
    fn new(run: &mut dyn Session) -> Graph {
        let mut graph = Graph { events: Vec::new(), before: Vec::new() };
        let mut last: BTreeMap<NodeId, usize> = BTreeMap::new();
        let mut sent: BTreeMap<(NodeId, u32), usize> = BTreeMap::new();
        for step in 1..=run.head() {
            let event = run.event(step).expect("an event");
            for node in happened_to(run, step) {
                let place = graph.events.len();
                let mut before = vec![false; place + 1];
                before[place] = true;
                let mut causes: Vec<usize> = last.get(&node).copied().into_iter().collect();
                if let EventKind::Receive { message: MessageName { from, number, .. }, .. } =
                    event.kind
                {
                    // What is sent as a node starts, before the first event, has no cause.
                    causes.extend(sent.get(&(from, number)));
                }
                for cause in causes {
                    for (known, all) in graph.before[cause].iter().zip(&mut before) {
                        *all |= known;
                    }
                }
                graph.events.push((step, node));
                graph.before.push(before);
                last.insert(node, place);
            }
            for message in &event.sent {
                if let Some(place) = last.get(&message.message.from) {
                    sent.insert((message.message.from, message.message.number), *place);
                }
            }
        }
        graph
    }

    fn relation(&self, one: usize, other: usize) -> Relation {
        let before = |one: usize, other: usize| self.before[other].get(one) == Some(&true);
        match (before(one, other), before(other, one)) {
            (true, true) => Relation::Same,
            (true, false) => Relation::Before,
            (false, true) => Relation::After,
            (false, false) => Relation::Concurrent,
        }
    }
}

#[test]
fn vector_time_is_reachability_in_the_graph_of_messages() {
    for entry in CATALOG {
        let mut seen = [0; 2];
        for seed in 0..SEEDS {
            let mut run = run(entry, seed);
            let walked: Vec<Step> = Walk::new(&*run, Window::ALL).collect();
            let graph = Graph::new(&mut *run);
            let clocks: Vec<_> = walked
                .iter()
                .flat_map(|step| {
                    step.nodes.iter().map(|(node, clock)| (step.event.step, *node, clock))
                })
                .collect();
            let places: Vec<_> = clocks.iter().map(|(step, node, _)| (*step, *node)).collect();
            assert_eq!(places, graph.events, "{} seed {seed}", entry.info.id);
            for one in 0..clocks.len() {
                for other in 0..clocks.len() {
                    let relation = graph.relation(one, other);
                    let what = (entry.info.id, seed, clocks[one], clocks[other]);
                    assert_eq!(compare(clocks[one].2, clocks[other].2), relation, "{what:?}");
                    seen[usize::from(relation == Relation::Concurrent)] += 1;
                }
            }
        }
        // A single node has no concurrent events.
        let is_alone = entry.info.servers.max + entry.info.clients.max == 1;
        assert!(seen[0] > 1_000 && (seen[1] > 1_000 || is_alone), "{}: {seen:?}", entry.info.id);
    }
}

/// How often the clocks of a protocol disagree with what happened before what, over random runs:
/// those that count every event, and those that do not.
fn disagreements(entry: &'static interleave::protocols::Entry) -> [u64; 2] {
    let mut found = [0; 2];
    for seed in 0..SEEDS {
        let mut run = run(entry, seed);
        let mut trace = Recorded { run: &mut *run, describe: |_, _, _| Default::default() };
        let events: Vec<_> = (1..=trace.count())
            .map(|number| (trace.entry(number).expect("an event").clock, trace.readings(number)))
            .filter(|(clock, _)| !clock.is_empty())
            .collect();
        for (place, (clock, readings)) in events.iter().enumerate() {
            for (earlier, others) in &events[..place] {
                let truth = compare(earlier, clock);
                for reading in readings {
                    let other = others.iter().find(|other| other.clock == reading.clock);
                    let Some(other) = other else { continue };
                    let said = cone::compare(other, reading);
                    let wrong = cone::contradicts(truth, said, reading.form.is_total());
                    found[usize::from(!reading.complete)] += u64::from(wrong);
                }
            }
        }
    }
    found
}

#[test]
fn a_clock_that_counts_every_event_agrees_with_what_happened() {
    for entry in CATALOG {
        let [complete, partial] = disagreements(entry);
        assert_eq!(complete, 0, "{}", entry.info.id);
        let declared = entry.info.clocks.iter().any(|clock| !clock.complete);
        assert_eq!(partial > 0, declared, "{}: {partial}", entry.info.id);
    }
}

fn log_of(run: &dyn Session, window: Window) -> String {
    let mut text = String::new();
    shiviz::write(&[("", run)], window, &mut |line| {
        assert!(!line.contains('\n'), "{line}");
        text.push_str(line);
        text.push('\n');
    });
    text
}

#[test]
fn export_and_import_preserve_the_causal_order() {
    for entry in CATALOG {
        for seed in 0..SEEDS {
            let run = run(entry, seed);
            let what = format!("{} seed {seed}", entry.info.id);
            let names = run.names();
            let mut wanted = ActionContext::new();
            for (node, clock) in Walk::new(&*run, Window::ALL).flat_map(|step| step.nodes) {
                let named = names.all().map(|node| names.name(node)).zip(clock.iter().copied());
                let named = named.filter(|(_, count)| *count > 0).collect();
                wanted.insert((names.name(node), clock[node.index()]), named);
            }
            if wanted.is_empty() {
                // With slow timers, a run can end before its first event.
                continue;
            }
            let text = log_of(&*run, Window::ALL);
            let logs = import(&text, None).unwrap_or_else(|why| panic!("{what}: {why}"));
            if wanted.is_empty() && logs.is_empty() {
                // With some settings, no node does anything by itself.
                continue;
            }
            let [mut log] = <[Log; 1]>::try_from(logs).expect("one execution");
            assert!(log.timed, "{what}");
            let came = known(&mut log);
            assert_eq!(came.keys().collect::<Vec<_>>(), wanted.keys().collect::<Vec<_>>());
            let (ours, theirs) = (as_lists(&wanted), as_lists(&came));
            for one in 0..ours.len() {
                for other in 0..one {
                    let ours = compare(&ours[one], &ours[other]);
                    assert_eq!(compare(&theirs[one], &theirs[other]), ours, "{what}");
                }
            }
        }
    }
}

/// Returns the clocks with a count for each name that any of them has.
fn as_lists(clocks: &ActionContext) -> Vec<Vec<u32>> {
    let names: BTreeSet<&String> = clocks.values().flat_map(BTreeMap::keys).collect();
    let list = |clock: &BTreeMap<String, u32>| {
        names.iter().map(|&name| clock.get(name).copied().unwrap_or(0)).collect()
    };
    clocks.values().map(list).collect()
}

#[test]
fn a_part_of_a_run_is_a_log_of_its_own() {
    for entry in CATALOG {
        for seed in 0..SEEDS {
            let run = run(entry, seed);
            let (from, until) = (run.now() / 3, run.now() / 3 * 2);
            let text = log_of(&*run, Window { from, until });
            if text.lines().count() > 2 {
                let logs = import(&text, None);
                let logs = logs.unwrap_or_else(|why| panic!("{} {seed}: {why}", entry.info.id));
                let clocks: Vec<_> = Walk::new(&*run, Window { from, until })
                    .inspect(|step| assert!((from..=until).contains(&step.event.at)))
                    .flat_map(|step| step.nodes)
                    .map(|(_, clock)| clock)
                    .collect();
                assert_eq!(read::pairs(&mut logs[0].clone()), pairs(&clocks));
            }
        }
    }
}

const LOG: &str = r#"a {"a":1}
starts
a {"a":2}
sends x
b {"b":1, "a":2}
gets x
b {"b":2, "a":2}
sends y
a {"a":3, "b":2}
gets y
c {"c":1}
sleeps
"#;

#[test]
fn log_errors_name_their_lines() {
    let mut log = import(LOG, None).expect("it reads").remove(0);
    assert_eq!((log.count(), read::pairs(&mut log)), (6, (10, 5)));
    for (old, new, expected) in [
        ("a {\"a\":1}", "a {\"a\":2}", "line 1: `a` begins to count its events at 2; expected 1"),
        (
            "{\"a\":3, \"b\":2}",
            "{\"a\":4, \"b\":2}",
            "line 9: `a` gives this event the number 4; expected 3, after line 3",
        ),
        (
            "{\"a\":3, \"b\":2}",
            "{\"a\":2, \"b\":2}",
            "line 9: `a` gives this event the number 2, like the event on line 3",
        ),
        (
            "{\"b\":2, \"a\":2}",
            "{\"b\":2, \"a\":1}",
            "line 7: the clock of `b` goes back: it knows 1 events of `a`, and on line 5 it knew 2",
        ),
        (
            "{\"c\":1}",
            "{\"c\":1, \"b\":7}",
            "line 11: `c` knows 7 events of `b`, which has only 2 in this log",
        ),
        (
            "{\"c\":1}",
            "{\"c\":1, \"d\":1}",
            "line 11: `c` knows 1 events of `d`, which has none in this log",
        ),
        (
            "{\"c\":1}",
            "{\"c\":1, \"b\":1}",
            "line 11: `c` knows of the event of `b` on line 5, which knew 2 events of `a`; expected at least as many here, not 0",
        ),
        (
            ", \"a\":2}",
            ", \"a\":3}",
            "line 5: `b` knows of the event of `a` on line 9, which knows of this one: each would be before the other",
        ),
        ("{\"c\":1}", "{\"b\":1}", "line 11: the clock of `c` has no entry of its own"),
        ("{\"c\":1}", "{\"c\":x}", "line 11: the clock of `c` is invalid: `c` has no whole number"),
    ] {
        let text = LOG.replace(old, new);
        assert_ne!(text, LOG, "{old}");
        let said = import(&text, None).expect_err(new);
        assert!(said.lines().any(|line| line == expected), "{new}:\n{said}\nexpected:\n{expected}");
    }
}

#[test]
fn no_log_makes_the_reader_panic() {
    let mut rng = Rng::new(7);
    let mut read = 0;
    for _ in 0..3_000 {
        let mut text: Vec<char> = LOG.chars().collect();
        for _ in 0..rng.between(1, 4) {
            let at = rng.below(text.len() as u64) as usize;
            match rng.below(4) {
                0 => drop(text.remove(at)),
                1 => text.insert(at, '\n'),
                2 => text[at] = ['{', '}', '"', '0', '9', ' ', 'b', '💥'][rng.below(8) as usize],
                _ => text.insert(at, ['1', ',', ':', 'a'][rng.below(4) as usize]),
            }
        }
        let text: String = text.into_iter().collect();
        read += u32::from(import(&text, None).is_ok());
        let _ = import(&text, Some(r"(?<host>\w*).*(?<clock>{[^]*?})(?<event>[^]*?)"));
    }
    assert!(read > 100, "{read}: the changes are too wild to find anything");
    let many = "a {\"a\":1}\nx\n".repeat(30_000);
    assert!(import(&many, None).expect_err("too many").contains("too many events"));
    let hosts: String = (0..80).map(|host| format!("h{host} {{\"h{host}\":1}}\nx\n")).collect();
    assert!(import(&hosts, None).expect_err("too many").contains("too many hosts"));
}

#[test]
fn the_order_of_events_is_one_that_could_have_been_seen() {
    // Logs of several hosts are often concatenated.
    let text = "b {\"b\":1, \"a\":2}\ngets\na {\"a\":1}\nstarts\na {\"a\":2}\nsends\n";
    let mut log = import(text, None).expect("it reads").remove(0);
    let told: Vec<String> = (1..=3).map(|number| log.describe(number)[0].clone()).collect();
    assert_eq!(told, ["starts", "sends", "gets"]);
    assert_eq!(log.entry(3).expect("an event").messages[0].sent, 2);
    // Times count only where they agree with the causal order.
    let timed =
        |first: u64| format!("{first} a {{\"a\":1}}\nsends\n5000 b {{\"b\":1, \"a\":1}}\ngets\n");
    let log = |text: String| import(&text, None).expect("it reads").remove(0);
    assert!(log(timed(2_000)).timed);
    assert_eq!(log(timed(2_000)).entry(2).expect("an event").at, 3);
    assert!(!log(timed(9_000)).timed);
}

#[test]
fn two_runs_side_by_side_are_two_executions() {
    let scenario = interleave::scenario::library::find("raft-beside-multi-paxos");
    let scenario = scenario.expect("it is there").scenario().expect("it reads");
    let titles = scenario.lane_titles();
    let runs: Vec<_> = scenario
        .lanes()
        .map(|lane| {
            let mut run = lane.start_alone(Watch::ALL).expect("it starts");
            run.run_to(1_000_000, 100_000);
            run
        })
        .collect();
    let runs: Vec<(&str, &dyn Session)> =
        titles.iter().zip(&runs).map(|(title, run)| (title.as_str(), &**run)).collect();
    let mut text = String::new();
    shiviz::write(&runs, Window::ALL, &mut |line| text += &format!("{line}\n"));
    let logs = import(&text, None).expect("it reads");
    let found: Vec<_> = logs.iter().map(|log| log.title.to_string()).collect();
    assert_eq!(found, titles);
    let diagram = mermaid::draw(&scenario.title, &[], &runs, Window::ALL);
    for title in titles {
        assert!(diagram.text.contains(&format!("    box {title}\n")), "{title}");
    }
}

/// Every line of JSON has the fields that `docs/reference/trace-formats.md` has, and no others.
#[test]
fn json_lines_have_the_fields_that_are_documented() {
    let docs = include_str!("../../docs/reference/trace-formats.md");
    let mut kinds = BTreeMap::new();
    for entry in CATALOG {
        for seed in 0..SEEDS {
            let run = run(entry, seed);
            let mut count = 0;
            json_lines::write(&[("", &*run)], Window::ALL, &mut |line| {
                let event: Value = serde_json::from_str(line).expect(line);
                count += 1;
                assert_eq!(event["step"], count);
                let sent = event["sent"].as_array().into_iter().flatten();
                let objects = [&event].into_iter().chain(sent);
                for field in objects.flat_map(|event| event.as_object().expect("an object").keys())
                {
                    assert!(docs.contains(&format!("`{field}`")), "{field} is not documented");
                }
                *kinds.entry(event["kind"].as_str().expect("a kind").to_string()).or_insert(0) += 1;
            });
            assert_eq!(count, run.head());
        }
    }
    let kinds: Vec<&str> = kinds.keys().map(String::as_str).collect();
    assert_eq!(kinds, ["action", "missed", "receive", "timer", "wake"]);
}

/// The grammar of `sequenceDiagram`, as far as we write it; Mermaid's own parser has read such
/// texts when this was written.
#[test]
fn mermaid_diagrams_are_well_formed() {
    let line = regex::Regex::new(concat!(
        r"^    (?:title (?:[^;#<>&$]|#\d+;)+|(?:participant|actor) \w+(?: as \w+)?",
        r"|Note over \w+(?:,\w+)?: (?:[^;#<>&$]|#\d+;|<br/>)+",
        r"|\w+(?:->>|-->>|-x|--\))\w+: (?:[^;#<>&$]|#\d+;)+)$",
    ));
    let line = line.expect("an expression");
    for entry in CATALOG {
        let mut marks = [("->>", 0), ("-->>", 0), ("-x", 0), ("Note over", 0)];
        for seed in 0..SEEDS {
            let run = run(entry, seed);
            let diagram = mermaid::draw("a; b #1 <c>", &[], &[("", &*run)], Window::ALL);
            assert!(diagram.text.len() <= mermaid::MAX_TEXT);
            assert_eq!(diagram.cut_at.is_some(), diagram.text.contains("The rest, from"));
            let mut lines = diagram.text.lines();
            assert_eq!(lines.next(), Some("sequenceDiagram"));
            for text in lines {
                assert!(line.is_match(text), "{text}");
                marks.iter_mut().for_each(|(mark, seen)| *seen += u32::from(text.contains(*mark)));
            }
        }
        // Not every protocol has answers.
        let answers =
            entry.service.ops.len() + entry.info.messages.iter().filter(|m| m.reply).count();
        // The two generals cannot tolerate a lost message, so their random runs have none.
        let loses = entry.info.id != "two_generals";
        let due = |mark: &str| (mark != "-->>" || answers > 0) && (mark != "-x" || loses);
        let sends = |mark: &str| entry.statements.is_none() || mark == "Note over";
        let all = marks.iter().all(|(mark, seen)| *seen > 0 || !due(mark) || !sends(mark));
        assert!(all, "{}: {marks:?}", entry.info.id);
    }
}

/// Empty parts of a log do not count as executions.
#[test]
fn an_empty_part_is_not_an_execution() {
    let source = Source::new("=== one ===\n=== two ===\na {\"a\":1}\nx\n");
    let expression = source.expression.clone().expect("a known form");
    let found: Vec<Execution> = matcher::find(&source, &expression).expect("it reads");
    assert_eq!(found.iter().map(|found| &*found.label).collect::<Vec<_>>(), ["two"]);
}

/// Runs the program. Returns its exit code, its output, and what it writes to standard error.
fn program(arguments: &[&str], input: &str) -> (Option<i32>, String, String) {
    use std::io::Write;
    use std::process::{Command, Stdio};
    let mut child = Command::new(env!("CARGO_BIN_EXE_interleave"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it starts");
    // The program does not read its input if it refuses the arguments.
    let _ = child.stdin.take().expect("its input").write_all(input.as_bytes());
    let output = child.wait_with_output().expect("it ends");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

#[test]
fn the_command_line_reads_logs_and_writes_runs() {
    let (code, said, _) = program(&["import", "-"], LOG);
    let expected = "6 events of 3 hosts (a, b, c); pairs: 10 ordered, 5 concurrent\n";
    assert_eq!((code, said.as_str()), (Some(0), expected));
    let (code, said, _) = program(&["import", "-"], &LOG.replace("{\"c\":1}", "{\"c\":2}"));
    assert_eq!(code, Some(1));
    assert_eq!(said, "line 11: `c` begins to count its events at 2; expected 1\n");
    let (code, _, remark) = program(&["import", "-"], "nothing\n");
    assert!(code == Some(2) && remark.contains("--expression"), "{remark}");
    let (code, _, remark) = program(&["import", "-"], "\n");
    assert!(code == Some(2) && remark.contains("the log is empty"), "{remark}");
    let (code, _, remark) = program(&["import", "-", "--expression", "(?<host>.)"], LOG);
    assert!(code == Some(2) && remark.contains("no group `(?<clock>"), "{remark}");

    let part = ["run", "ping-first", "--shiviz", "--from", "100ms", "--until", "300ms"];
    let (code, log, _) = program(&part, "");
    assert_eq!(code, Some(0));
    let (code, said, _) = program(&["import", "-", "--json"], &log);
    let read: Value = serde_json::from_str(&said).expect("JSON");
    assert_eq!((code, &read["executions"][0]["event_count"]), (Some(0), &Value::from(7)));
    for (arguments, why) in [
        (&["run", "ping-first", "--shiviz", "--mermaid"][..], "one format"),
        (&["run", "ping-first", "--shiviz", "--json"], "one format"),
        (&["run", "ping-first", "--from", "1s"], "--from"),
        (&["run", "ping-first", "--jsonl", "--from", "9s"], "after the end"),
    ] {
        let (code, _, remark) = program(arguments, "");
        assert!(code == Some(2) && remark.contains(why), "{arguments:?}: {remark}");
    }
}

#[test]
fn nothing_in_a_log_turns_the_text_around_it() {
    let text = "a\u{202e}b {\"a\u{202e}b\":1}\nsends \u{2066}gnp.exe\u{1b}[2J\n";
    let [mut log] =
        <[Log; 1]>::try_from(import(text, None).expect("a log")).expect("one execution");
    assert_eq!(&*log.hosts()[0].name, "a\\u202eb");
    assert_eq!(log.describe(1)[0], "sends \\u2066gnp.exe\\u001b[2J");

    let faults = import("a\u{202e}b {\"a\u{202e}b\":2}\nsends\n", None).unwrap_err();
    assert!(faults.contains("a\\u202eb") && !faults.contains('\u{202e}'), "{faults}");
}
