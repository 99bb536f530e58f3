//! Spellings that people type, and that have only one meaning, are read.

use interleave::player::design::{Edit, Outline, Subject, apply};
use interleave::scenario::revise::HeadPlace;
use interleave::scenario::{Document, Scenario, parse, run};
use interleave_design::Blueprint;

use crate::scenario_cli::{interleave_with, out};

const RAFT: &str = "raft nodes=3 clients=1\n";
const PARTS: &str = "design\nregion us-east\nregion h\nservice App\nservice m\n";

fn read(lines: &str) -> Scenario {
    let parsed = parse(&format!("interleave 1\n{lines}\n"));
    parsed.scenario.unwrap_or_else(|| panic!("{lines}: {:?}", parsed.diagnostics))
}

fn error(lines: &str) -> String {
    let errors = parse(&format!("interleave 1\n{lines}\n")).diagnostics;
    errors.first().unwrap_or_else(|| panic!("{lines} is accepted")).to_string()
}

/// All that a text says, without its spelling.
fn meaning(lines: &str) -> String {
    let Scenario { mut setup, expects, until, entry, .. } = read(lines);
    let design = entry.is_composed().then(|| Blueprint::of(&setup).expect("a design"));
    setup.given.retain(|(_, words)| !interleave_design::is_line(words));
    let expects = Vec::from_iter(expects.iter().map(|it| &it.what));
    format!("{} {setup:?} {design:?} {expects:?} {until}", entry.info.id)
}

/// Each row has the usual spelling, and then others.
fn assert_same(head: &str, rows: &[&[&str]]) {
    for row in rows {
        let usual = meaning(&format!("{head}{}", row[0]));
        for typed in &row[1..] {
            assert_eq!(meaning(&format!("{head}{typed}")), usual, "{typed}");
        }
    }
}

#[test]
fn arrows_and_comparisons_need_no_spaces() {
    assert_same(
        RAFT,
        &[
            &["at 1s cut n1 > n2", "at 1s cut n1->n2", "at 1s cut n1 → n2", "at 1s cut n1>n2"],
            &["at 1s hold n1 <> n2", "at 1s hold n1<->n2", "at 1s hold n1 ↔ n2"],
            &["at 1s drop n1 > n2 AppendEntries", "at 1s drop n1 -->n2 AppendEntries"],
            &["from 1s to 2s delay n1 > n2 5ms", "from 1s to 2s delay n1=> n2 5ms"],
            &[
                "expect at 1s n1.last_applied >= 1",
                "expect at 1s n1.last_applied>=1",
                "expect at 1s n1.last_applied ≥ 1",
            ],
            &["expect at 1s count leader = 1", "expect at 1s count leader==1"],
            &["expect at 1s load.p99 < 1s", "expect at 1s load.p99<1 S"],
            &["expect at 1s load.errors <= 1%", "expect at 1s load.errors <= 1 %"],
        ],
    );
    assert_same(PARTS, &[&["call App > m", "call App->m", "call App –> m", "call App>m"]]);
}

#[test]
fn times_rates_and_counts_have_their_usual_units() {
    assert_same(
        RAFT,
        &[
            &["until 300s", "until 5m", "until 5 min", "until 5Minutes"],
            &["until 5400s", "until 1.5h", "until 1h30m", "until 90 mins"],
            &["at 1s load 100/s", "at 1 sec load 100rps", "at 1s load 100 req/s"],
            &["at 1s load 100/s", "at 1s load 6k/min", "at 1s load 100 QPS", "at 1s load 100/sec"],
            &["at 1s load 1500/s keys=10000", "at 1s load 1.5k rps keys=10k"],
            &["at 1s load 1500/s keys=10000", "at 1s load 1,500/s keys=10_000"],
            &["at 1s bandwidth 1MB/s", "at 1s bandwidth 8 Mbit/s"],
            &["expect at 1s load.p99.9 < 1s", "expect at 1s load.p999 < 1s"],
            &["expect at 1s load.max < 1s", "expect at 1s load.p100 < 1s"],
        ],
    );
    assert_same(
        PARTS,
        &[
            &["balancer B limit=1000", "balancer B limit=1k/s", "balancer B limit=1000 rps"],
            &["cache C ttl=300s capacity=2000", "cache C ttl=5 min capacity=2K"],
        ],
    );
}

#[test]
fn flags_hyphens_and_commas_are_read() {
    assert_same(
        "",
        &[
            &["multi_paxos nodes=3 clients=1", "multi-paxos nodes=3, clients=1"],
            &["raft nodes=3 clients=1", "raft,nodes=3,clients=1", "raft nodes = 3 , clients = 1"],
            &["raft pre_vote=on", "raft pre-vote=true", "raft pre_vote=Yes"],
            &["mvcc level=read_committed", "mvcc level=read-committed"],
            &["raft\nflaw commit_old_term", "raft\nflaw commit-old-term"],
            &["raft\nexpect always election_safety", "raft\nexpect always election-safety"],
            &["raft\nexpect at 1s n1.commit_index = 0", "raft\nexpect at 1s n1.commit-index = 0"],
            &["raft\nat 1s load 1/s over=1s keys=5", "raft\nat 1s load 1/s, over=1 s, keys=5"],
        ],
    );
    assert_same(
        PARTS,
        &[
            &["cache C coalesce=on ttl=off", "cache C, coalesce=true, ttl=false"],
            &["balancer B policy=two_choices", "balancer B policy=two-choices"],
            &["queue Q in=us-east,h replicas=2", "queue Q in=us-east, h, replicas = 2"],
            &["between us-east h one_way=5ms", "between us-east h one-way=5ms"],
        ],
    );
}

#[test]
fn names_and_values_of_the_user_stay() {
    let text = read(&format!("{RAFT}at 1s c1 put a->b 5m,x=true")).to_text();
    assert!(text.contains("put a->b 5m,x=true"), "{text}");
    read("design\nqueue Messages\nhide messages\nat 1s crash Messages\nexpect at 1s Messages down");
    let text = read(&format!("{PARTS}at 1s partition App-1 m | Users")).to_text();
    assert!(text.contains("partition App-1 m | Users"), "{text}");
}

#[test]
fn a_spelling_without_one_meaning_is_refused() {
    for (line, message) in [
        ("at 1s load 100/min", "not a whole number of requests a second"),
        ("at 1s load 100/d", "unknown unit"),
        ("at 1s load 1/s keys=1,5", "is not a whole number"),
        ("at 1s load 1/s keys=11k", "is out of range"),
        ("until 1m30", "no unit"),
        ("expect at 1s n1.last_applied => 1", "`=>` is not known here"),
        ("expect at 1s load.p05 < 1s", "`p05` is not known here"),
        ("expect at 1s load.p100.1 < 1s", "`p100.1` is not known here"),
        ("at 1s cut n1->n9", "column 15"),
    ] {
        let error = error(&format!("{RAFT}{line}"));
        assert!(error.contains(message), "{line}: {error}");
    }
}

#[test]
fn the_advice_on_patience_names_the_setting_of_that_system() {
    for (protocol, advice) in [
        ("design", "`users Users patience=7s`"),
        ("caching", "`patience=7s` on the line `caching`"),
        ("overload", "`timeout=7s` on the line `overload`"),
    ] {
        let error = error(&format!("{protocol}\nat 0s load 100/s patience=7s"));
        assert!(error.contains(advice), "{error}");
    }
}

/// The 99.9th percentile of an exponential time is ln 1000 = 6.9 times its mean, and the 99th 4.6 times.
#[test]
fn a_fine_percentile_is_measured_and_is_a_goal() {
    let scenario = read(
        "design\nnetwork delay=0s\nservice App workers=1k time=exp(10ms)\ncall Users -> App\n\
         at 0s load 5k/s\nexpect at end load.p99.9 < 77ms\nexpect at end load.p99.9 > 61ms\nuntil 3s",
    );
    assert_eq!(run::run(&scenario).expect("it starts").failures(), [""; 0]);

    let text = "interleave 1\ndesign\nservice App\ncall Users > App\nat 0s load 10/s\n\
                expect at end load.p99.9 < 77ms\nuntil 2s";
    let answer = out(&interleave_with(&["single-faults", "-", "--json"], text.as_bytes()));
    assert!(answer.contains("at end load.p99.9 < 77ms"), "{answer}");
    assert!(answer.replace('\u{a0}', " ").contains("99.9 % within 77 ms"), "{answer}");
}

#[test]
fn forms_show_and_edit_typed_lines() {
    let document = Document::parse("interleave 1\nraft nodes=3,clients=1\n");
    let nodes = HeadPlace { line: "raft", name: "nodes" };
    assert_eq!(document.with_head(nodes, Some("5")).lines()[1], "raft nodes=5,clients=1");

    let document = Document::parse(
        "interleave 1\ndesign\nusers Users\nrequest write\n\
         service App workers=1k, blocking=false\ncall Users->App\n",
    );
    let outline = Outline::of(&document, 0);
    let app = &outline.part("App").expect("a part").item;
    assert_eq!([app.get("workers"), app.get("blocking")], [Some("1000"), Some("off")]);
    assert_eq!(outline.parts[0].calls[0].name, "App");
    assert_eq!(outline.requests[0].get("does"), Some("write"));

    let edited = |subject, setting, value: &str| {
        let edit = Edit::Set(subject, setting, value.into());
        apply(&document, 0, &edit).expect("an edit").document.lines().to_vec()
    };
    let app = || Subject::Part("App".into());
    assert_eq!(edited(app(), "workers", "8")[4], "service App workers=8, blocking=false");
    assert_eq!(edited(app(), "blocking", "on")[4], "service App workers=1k");
    let request = Subject::Request("write".into());
    assert_eq!(edited(request, "does", "read")[3], "request write does=read");
}

#[test]
fn a_near_miss_in_a_design_names_the_right_form() {
    let design = "design\nservice Api\ndatabase DB\ncall Users > Api\n";
    for (line, message) in [
        ("Api -> DB", "a call begins with `call`"),
        ("Users -> Api -> DB", "a call begins with `call`"),
        ("db Orders", "`database`"),
        ("call Users -> Api -> DB", "for each call"),
        ("call Users>Api>DB", "for each call"),
        ("call Api <-> DB", "one caller, and then one callee"),
        ("call DB <- Api", "one caller, and then one callee"),
        ("Api replicas=2", "cannot begin with `api`"),
        ("load.errors < 1%", "a goal begins with `expect at end`"),
        ("expect at end p99.9 < 500ms", "`load.p99.9`"),
        ("expect at end load.errors < 0.01", "a share such as `1%`"),
    ] {
        let error = error(&format!("{design}{line}"));
        assert!(error.contains(message), "{line}: {error}");
    }
}
