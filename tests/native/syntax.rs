//! Every form of line in `docs/reference/scenario-format.md`: what it means, and what its mistakes are told.

use std::collections::BTreeSet;
use std::fmt::Write;

use interleave::scenario::thing::Part;
use interleave::scenario::{FullScenario, parse_full};
use interleave::sim::explain;
use interleave::view::{MILLISECOND, NodeId};

use crate::expected;

const HEAD: &str = "interleave 1\nraft nodes=3 clients=2\n";

/// Lines as the program prints them.
const PRINTED: &str = r#"title "A \"quoted\" \\ title"
seed 42
network delay=5ms+exp(10ms) loss=1% duplicate=0.5% order=fifo
network delay=1ms..2ms duplicate=2%
clients timeout=250ms backoff=70ms retry=off key=on
clients timeout=300ms backoff=50ms retry=on key=off
beside multi_paxos
stage graph rows
poster 850ms
flaw commit_old_term
given n1 log 1 1
given c1 name Alice
given n3 absent
group east n2
region Frankfurt n1 c1
clock off
at 1s c1 put x 1
at 1s/2 c2 random 20
at 1s crash leader
at 1s restart all
at 1s start n3
at 1s wipe n2
at 1s pause followers for 300ms
at 1s resume n1
at 1s partition n1 c1 | n2 | n3
at 1s isolate n1
at 1s cut n1 > n2
at 1s hold n2 <> n1
at 1s release n3 > c1
at 1s heal
at 1s link n1 > n2 delay=10ms loss=1% duplicate=2% order=any
at 1s network loss=0%
at 1s drop n1#17.2
at 1s duplicate n1 > n2 AppendEntries
at 1s deliver c1 > n2 Request
at 1s delay n1 > n2 50ms
at 1s fire c1 backoff
at 1s clock n2 drift=+200ppm offset=-20ms
at 1s load 200/s over=1s for=3s keys=100 skew=1.2 spacing=even patience=5s
at 1s load 5/s spacing=random
at 1s load off
at 1s slow n1 2.5x
at 1s serve n1 time=2ms queue=7
at 1s bandwidth 1.5MB/s
at 1s bandwidth n1 > n2 500kB/s
at 1s bandwidth off
from 1s to 2s drop n1 > all
from 1s to 2s duplicate n1 > n2 AppendEntries
from 1s to 2s delay all > n2 RequestVote 20ms
say 500ms "Watch."
until 7s"#;

/// Other ways to write lines, and what the program prints for them.
const RESPELLED: &[(&str, &str)] = &[
    ("at 1s serve n1 time=2ms", "at 1s serve n1 time=2ms queue=100"),
    ("at 1s serve n1 queue=0 time=2ms", "at 1s serve n1 time=2ms queue=0"),
    ("at 1s slow n1 1 ×", "at 1s slow n1 1x"),
    ("at 1s load 200 /s", "at 1s load 200/s"),
    ("at 1s bandwidth 1000 kB/s", "at 1s bandwidth 1MB/s"),
    ("at 1s clock n2 offset=20ms drift=–0.1%", "at 1s clock n2 drift=-1000ppm offset=+20ms"),
    ("At 1,5 S Drop N1 > N2 appendentries", "at 1.5s drop n1 > n2 AppendEntries"),
    ("at 1s C1 Put Key Value", "at 1s c1 put Key Value"),
    ("network loss = 1 %", "network delay=5ms..20ms loss=1%"),
    ("network delay=1 ms .. 2 ms order=any", "network delay=1ms..2ms"),
    ("clients backoff=70ms", "clients timeout=300ms backoff=70ms retry=on key=on"),
    ("at 2s heal\nat 1s crash n2\nat 1s crash n1", "at 1s crash n2\nat 1s crash n1\nat 2s heal"),
    ("say 2s \"b\"\nsay 1s \"[a](see:n1) too\"", "say 1s \"a too\"\nsay 2s \"b\""),
    ("clock off\nat 50ms heal\ncrash n1\nat 70ms heal", "at 50ms heal\ncrash n1\nheal"),
    ("group east n1 n2 n1\nat 1s crash EAST", "group east n1\ngroup east n2\nat 1s crash east"),
    ("at 1s crash rome\nregion Rome n1\nregion Rome n2", "region Rome n1 n2\nat 1s crash Rome"),
    ("region A\nregion B\nbetween B A one_way=9ms", "between B A one_way=9ms"),
    ("given n2 name Bob\nat 1s drop bob#3", "at 1s drop n2#3"),
    ("beside raft\nfirst at 1s heal\nsecond at 1s heal", "at 1s heal"),
    ("beside raft\nsecond flaw local_read", "second flaw local_read"),
    ("beside raft\nsecond title \"B\"\nfirst title \"A\"", "first title \"A\"\nsecond title \"B\""),
    ("say 7s \"late\"", "until 8s"),
    ("expect by 7s n1 up", "until 8s"),
    ("expect from 6s to 7s n1 up", "until 8s"),
    ("expect from 7s to end n1 up", "until 8s"),
    ("beside raft\nsecond at 7s heal", "until 8s"),
];

/// What follows `expect`, and its meaning. The run ends at 5 s, and its clients are nodes 3 and 4.
const EXPECTATIONS: &[(&str, &str)] = &[
    ("by 3s n1 up", "Fact(By(3000000), Condition(Node(NodeId(0)), Up))"),
    ("at end all down", "Fact(At(5000000), Condition(All, Down))"),
    (
        "from 1s to end n2 paused",
        "Fact(During(1000000, 5000000), Condition(Node(NodeId(1)), Paused))",
    ),
    ("always count up >= 2", "Fact(Always, Count(Condition(Up), AtLeast, 2))"),
    ("never count down > 1", "Fact(Never, Count(Condition(Down), More, 1))"),
    ("never c1.calls < 1", "Fact(Never, Calls(NodeId(3), Any, Less, 1))"),
    ("never c1.open <= 1", "Fact(Never, Calls(NodeId(3), Open, AtMost, 1))"),
    ("never c2.done != 0", "Fact(Never, Calls(NodeId(4), Done, NotEqual, 0))"),
    ("never c1.refused = 1", "Fact(Never, Calls(NodeId(3), Refused, Equal, 1))"),
    ("never c1.unknown = 1", "Fact(Never, Calls(NodeId(3), Unknown, Equal, 1))"),
    ("never c1 answer 2 = Ok", r#"Answer { client: NodeId(3), number: 2, value: "Ok" }"#),
    ("never n1 key X = a b", r#"Row { target: Node(NodeId(0)), key: "X", value: "a b" }"#),
    ("never n3 log 1 1 4", "Log(Node(NodeId(2)), [1, 1, 4])"),
    ("never leader.match_index.n3 = 4", r#"of: Some(NodeId(2)), op: Equal, value: "4""#),
    (
        "never load.p99 < 100ms",
        "Percentile(99), recent: false, op: Less, value: 100000, is_share: false",
    ),
    ("never load.recent.answered >= 200", "recent: true, op: AtLeast, value: 200, is_share: false"),
    ("never load.errors < 0.5%", "recent: false, op: Less, value: 5000, is_share: true"),
    ("always election_safety", "Holds(0)"),
    ("violated election_safety", "Violated(0)"),
    ("history linearizable", "History(Is(Linearizable))"),
    ("history not causal", "History(IsNot(Causal))"),
    ("recovered", "Recovered(true)"),
    ("not recovered", "Recovered(false)"),
];

const DIRECTIONS: &str = "show n1.log from 1s until 2s\nhide timer messages until 3s\n\
                          show n2.timer from 2s\nsay 1s \"[Both](see:n1,n2)\"\nsay 2s \"No mark.\"";

fn read(lines: &str) -> FullScenario {
    parse_full(&format!("{HEAD}{lines}\n")).unwrap_or_else(|errors| panic!("{lines}\n{errors:?}"))
}

#[test]
fn every_line_is_printed_as_it_was_meant() {
    let as_written = PRINTED.lines().map(|line| (line, line));
    for (written, printed) in as_written.chain(RESPELLED.iter().copied()) {
        let text = read(written).to_text();
        let mut lines = text.lines();
        let is_in_order = printed.lines().all(|line| lines.any(|it| it == line));
        assert!(is_in_order, "{written}\nis printed as\n{text}");
    }
}

#[test]
fn the_limit_of_a_text_counts_letters_of_any_alphabet() {
    for letter in ["a", "ж", "字"] {
        let is_read = |count| {
            parse_full(&format!("interleave 1\nping\nsay 0s \"{}\"\n", letter.repeat(count)))
                .is_ok()
        };
        assert_eq!((is_read(200), is_read(201)), (true, false), "{letter}");
    }
}

#[test]
fn every_expectation_means_what_it_says() {
    for (words, meaning) in EXPECTATIONS {
        let found = format!("{:?}", read(&format!("expect {words}")).expects[0].what);
        assert!(found.contains(meaning), "{words}: {found}");
    }
}

#[test]
fn a_direction_holds_in_its_span_and_the_later_one_wins() {
    let scenario = read(DIRECTIONS);
    let at = |ms: u64| scenario.staging_at(ms * MILLISECOND);
    let wants =
        |node, part| [999, 1_000, 2_000, 3_000].map(|ms| at(ms).wants(Some(NodeId(node)), part));
    let (shown, hidden) = (Some(true), Some(false));
    assert_eq!(wants(0, Part::Topic("log")), [None, shown, None, None]);
    assert_eq!(wants(1, Part::Topic("log")), [None; 4]);
    assert_eq!(wants(0, Part::Timer), [hidden, hidden, hidden, None]);
    assert_eq!(wants(1, Part::Timer), [hidden, hidden, shown, shown]);
    assert_eq!(wants(2, Part::Messages(Some("Reply"))), [hidden, hidden, hidden, None]);
    assert_eq!([999, 1_000, 1_999, 2_000].map(|ms| at(ms).phrases.len()), [0, 1, 1, 0]);
    assert_eq!(at(1_000).phrases[0].things.len(), 2);
}

#[test]
fn golden_sentences_of_actions_are_unchanged() {
    let mut golden = String::new();
    for line in PRINTED.lines() {
        let scenario = read(line);
        for scheduled in &scenario.setup.script {
            _ = writeln!(
                golden,
                "{line}\n    {}",
                explain::action(&scheduled.action, scenario.names())
            );
        }
    }
    expected::file("golden/actions.txt").assert_eq(&golden);
}

/// Returns a line cut off at each word, with a typo in each word, and with its last word twice.
fn mistakes(line: &str) -> Vec<String> {
    let words: Vec<&str> = line.split(' ').collect();
    let mut all = vec![format!("{line} {}", words[words.len() - 1])];
    for (place, word) in words.iter().enumerate() {
        all.push(words[..place].join(" "));
        for typo in [format!("z{word}"), format!("{word}z"), format!("{word}00000000")] {
            let mut words = words.clone();
            words[place] = &typo;
            all.push(words.join(" "));
        }
    }
    all
}

/// `tests/golden/errors.txt` has the first example of each sort of error, with its place marked.
#[test]
fn golden_errors_are_unchanged() {
    let expectations = EXPECTATIONS.iter().map(|(words, _)| format!("expect {words}"));
    let lines = PRINTED.lines().chain(DIRECTIONS.lines()).map(String::from).chain(expectations);
    let (mut golden, mut seen) = (String::new(), BTreeSet::new());
    for line in lines.flat_map(|line| mistakes(&line)) {
        let Err(errors) = parse_full(&format!("{HEAD}{line}\n")) else { continue };
        let error = &errors[0];
        assert_eq!(error.line, 3, "{line}: {error}");
        // Messages quote the wrong word, which does not make them another sort.
        let sort: String = error.message.split('`').step_by(2).collect();
        if !seen.insert((sort, error.expected.clone())) {
            continue;
        }
        let gap = " ".repeat(error.column as usize - 1);
        let mark = if error.length == 0 { "|".into() } else { "^".repeat(error.length as usize) };
        _ = writeln!(golden, "{line}\n{gap}{mark} {}\n", error.text());
    }
    expected::file("golden/errors.txt").assert_eq(&golden);
}
