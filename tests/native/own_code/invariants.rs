//! Invariants across nodes, and assertions.

use std::cell::Cell;

use interleave::check::turns::finish;
use interleave::fuzz::user_code::{self, Plan};
use interleave::lesson::code::code_in;
use interleave::scenario::{Document, link, parse_full};
use interleave::sim::action::{Action, Target};
use interleave::sim::session::Session;
use interleave::types::NodeId;

use super::{play, read, text, violations};

/// A node leads the term that a client names.
const LEADERS: &str = "let role = 'follower', term = 0;
node.show(() => ({ role, term }));
node.on('echo', (req) => {
  [role, term] = ['leader', req.body.echo];
  node.reply(req, { type: 'echo_ok', echo: req.body.echo });
});";

const ONE_LEADER: &str = "node.invariant('one leader in a term', (nodes, memory) => {
  for (const { id, role, term } of nodes)
    if (role === 'leader') console.assert((memory[term] ??= id) === id, `${memory[term]} and ${id} both lead term ${term}`);
});";

const BOTH_LEAD: &str =
    "the invariant “one leader in a term” is broken: n1 and n2 both lead term 7";

/// A scenario with [`ONE_LEADER`] apart from the code.
fn with_given(lines: &str, code: &str) -> String {
    let given = String::from_iter(ONE_LEADER.lines().map(|line| format!("invariant | {line}\n")));
    text(lines, code) + &given
}

fn run_of(text: &str) -> Box<dyn Session> {
    super::run_of(&read(text))
}

/// The ids of the violated properties, with their times and sentences.
fn broken(run: &dyn Session) -> Vec<(&'static str, u64, String)> {
    let found = run.verdicts().into_iter().filter_map(|it| Some((it.property.id, it.finding?)));
    found.map(|(id, finding)| (id, finding.at, finding.because)).collect()
}

/// What an invariant computes from `nodes` and `memory` when `n1` shows `done`.
fn seen(lines: &str, code: &str, expression: &str) -> String {
    let invariant = format!(
        "node.invariant('x', (nodes, memory) => {{
           const seen = {expression}
           console.assert(!nodes[0]?.done, seen);
         }});
         setTimeout(() => node.show({{ done: true }}), 900);"
    );
    let found = violations(&format!("{lines}; until 1s"), &format!("{invariant}\n{code}"));
    found.strip_prefix("the invariant “x” is broken: ").expect(&found).to_string()
}

#[test]
fn an_invariant_breaks_at_its_event_and_remembers_through_crashes() {
    let lines = "own_echo; network delay=10ms; at 1s c1 echo 7; at 2s crash n1; at 3s restart n1";
    let in_code = |lines: &str| text(lines, &format!("{LEADERS}\n{ONE_LEADER}"));
    let given = |lines: &str| with_given(lines, LEADERS);
    for scenario in [&in_code as &dyn Fn(&str) -> String, &given] {
        let run = |term| run_of(&scenario(&format!("{lines}; at 4s c2 echo {term}; until 5s")));
        assert_eq!(broken(&*run(7)), [("invariants", 4_010_000, BOTH_LEAD.to_string())]);
        assert_eq!(broken(&*run(8)), []);
    }
}

#[test]
fn every_workload_has_the_property_behind_its_others() {
    for workload in interleave::protocols::WORKLOADS {
        let run = play(workload.id, "node.invariant('never', () => false);");
        let verdicts = run.verdicts();
        let last = verdicts.last().unwrap();
        assert_eq!((last.property.id, verdicts[3].property.id), ("invariants", "right_answers"));
        assert_eq!(last.finding.as_ref().unwrap().because, "the invariant “never” is broken");
    }
}

#[test]
fn values_arrive_whole_and_follow_every_change() {
    let code = "const list = [1, [2], 3, 4], map = new Map([[[1], { a: 1, b: 2 }]]), ring = { n: 1 };
        let gone = { gone: 1 }, mixed = [1];
        ring.self = ring;
        node.show({ list, map, ring, set: new Set(Array(100).keys()), text: 'x'.repeat(200) });
        node.show(() => ({ ...gone, mixed, odd: [NaN, -Infinity, undefined, 2n, new Date(5), Uint8Array.of(7)] }));
        setTimeout(() => { list[1].push('a'); list.pop(); mixed = new Set([[1]]); gone = {}; }, 100);
        setTimeout(() => { for (const it of map.values()) delete it.a; list[0] = { b: null }; }, 200);";
    let of_n1 = |values| {
        let expression = format!("nodes.map((it) => {values})[0];");
        seen("own_echo nodes=1", code, &expression)
    };
    assert_eq!(of_n1("[it.list, it.map]"), "[[{b: null}, [2, 'a'], 3], Map {[1] => {b: 2}}]");
    assert_eq!(of_n1("[it.set.size, it.set.has(0), it.text.length]"), "[100, true, 200]");
    assert_eq!(
        of_n1("[it.mixed, 'gone' in it, it.ring]"),
        "[Set {[1]}, false, {n: 1, self: undefined}]"
    );
    assert_eq!(of_n1("it.odd"), "[NaN, -Infinity, undefined, 2, 1970-01-01T00:00:00.005Z, [7]]");
    assert_eq!(of_n1("it.list.splice(0).length"), "3", "each check has its own copy");
}

#[test]
fn it_is_checked_once_for_each_change_of_the_running_nodes() {
    let history = "(memory.all ??= []).push(nodes.map((it) => it.id).join('+')) && memory.all;";
    let lines =
        "own_echo nodes=3 services=on; at 0.2s crash n2; at 0.3s restart n2; at 0.4s wipe n2";
    assert_eq!(
        seen(lines, "setInterval(() => {}, 50);", history),
        "['n1', 'n1+n2', 'n1', 'n1+n2', 'n1', 'n1+n2', 'n1+n2']"
    );
}

#[test]
fn a_node_is_left_out_until_it_can_show_its_values() {
    let code = "node.show(() => ({ log }));\nawait node.sleep(5);\nconst log = [1];";
    let lengths = "(memory.all ??= []).push(...nodes.map((it) => it.log.length)) && memory.all;";
    assert_eq!(seen("own_echo nodes=1", code, lengths), "[1, 1]");
}

#[test]
fn an_invariant_of_one_node_sees_them_all() {
    let code = "node.show({ n: 1 });
        const rules = { few(nodes) { return nodes.filter((it) => it.n).length < node.nodeIds().length; } };
        if (node.nodeId() === 'n1') node.invariant('few', rules.few);";
    assert_eq!(violations("own_echo", code), "the invariant “few” is broken");
}

#[test]
fn an_error_in_an_invariant_has_its_line() {
    for (body, expected) in [
        ("term > 0", "“x” threw ReferenceError: term is not defined; an invariant sees only its"),
        ("nodes[0].log.length", "“x” threw TypeError: cannot read property 'length' of undefined"),
        ("node.send('n2', { type: 'a' })", "node has no 'send'"),
        ("while (String(1));", "did not finish one event within its fuel"),
    ] {
        let code = format!(
            "let term = 1; node.show({{}});\nnode.invariant('x',\n(nodes) => {{\n{body}\n}});"
        );
        let found = broken(&*run_of(&with_given("own_echo", &code)));
        let [("code_runs", 0, why)] = &found[..] else { panic!("{found:?}") };
        assert!(why.starts_with("an invariant stopped at line 4 of the code: "), "{why}");
        assert!(why.contains(expected), "{why}");
    }
    for (line, expected) in [
        ("node.invariant('y', () => missing);", "ReferenceError"),
        ("node.invariant(() => true);", "needs a name"),
        ("node.invariant('y', async () => true);", "without `async`"),
        ("let = = 1;", "SyntaxError"),
    ] {
        let run = run_of(&format!("{}invariant | {line}\n", with_given("own_echo", "")));
        let why = &broken(&*run)[0].2;
        assert!(why.starts_with("an invariant stopped at line 5 of the invariants: "), "{why}");
        assert!(why.contains(expected), "{why}");
        assert_eq!(run.full_verdicts().last().unwrap().state(), "undecided");
    }
}

#[test]
fn an_invariant_is_not_left_without_values_in_silence() {
    let throws = with_given("own_echo", "let leader;\nnode.show(() => ({ role: leader.role }));");
    let why = "n1 stopped at line 2 of the code: while invariants read its `node.show`, TypeError";
    let found = broken(&*run_of(&throws));
    assert!(found[0].2.starts_with(why), "{found:?}");
    for (code, cause) in [
        ("node.show(() => { node });", "as in {seen} or () => ({count}), but got undefined"),
        ("node.show(async () => ({}));", "needs a function without `async`"),
        ("node.show(() => ({ typo })); for (;;) await node.sleep(100);", "typo is not defined"),
        ("node.show({}); node.invariant('x', (all) => all.filter(() => false));", "returns []"),
        ("node.invariant('x', () => 'two leaders');", "must return true, false or nothing"),
    ] {
        let found = broken(&*run_of(&with_given("own_echo", code)));
        assert!(found[0].2.contains(cause), "{found:?}");
    }
    assert!(violations("own_echo", ONE_LEADER).ends_with("but the code has no node.show"));
    let lazy = "node.invariant('x', () => console.assert(() => false));";
    assert!(violations("own_echo", lazy).contains("needs a condition, but got a function"));
}

#[test]
fn invariants_have_limits() {
    let many = "for (let n = 0; n < 40; n++) node.invariant(`rule ${n}`, () => true);";
    assert!(violations("own_echo", many).contains("at most 32 invariants"));
    let slow = "let n = 0; node.show(() => ({ n })); setInterval(() => n++, 1);
        node.invariant('slow', () => { for (let i = 0; i < 2e5; i++); });";
    let run = play("own_echo nodes=1", slow);
    assert!(broken(&*run)[0].2.contains("fuel of one second"), "{:?}", broken(&*run));
    assert!(run.truth().unwrap().effort() > 100_000_000 / 200);
}

#[test]
fn invariants_do_not_change_the_run() {
    let code = format!(
        "{LEADERS}
        node.show(() => ({{ dice: Math.random(), noise: console.log('looked') }}));
        setInterval(() => node.send('n2', {{ type: 'a_ok', n: Math.random() }}), 100);"
    );
    let lines = "own_echo; at 0.1s c1 echo 7; at 0.2s c2 echo 7; until 1s";
    let [plain, watched] = [text(lines, &code), with_given(lines, &code)].map(|it| run_of(&it));
    assert_eq!((plain.digest(), broken(&*watched).len()), (watched.digest(), 1));

    let writes = with_given("own_echo", "node.show(() => ({ a: node.disk.set('a', 1) }));");
    assert!(broken(&*run_of(&writes))[0].2.contains("read its `node.show`, it sent, wrote"));
}

#[test]
fn memory_rewinds_and_branches_with_the_run() {
    let lines = "own_echo; at 1s c1 echo 7; at 2s c2 echo 7; until 3s";
    let mut run = run_of(&with_given(lines, LEADERS));
    let found = broken(&*run);
    run.seek(3);
    assert_eq!(broken(&*run), []);
    let mut branch = run.fork();
    branch.act(Action::Crash(Target::Node(NodeId(0)))).unwrap();
    for (run, expected) in [(&mut branch, &[][..]), (&mut run, &found[..])] {
        run.run_to(3_000_000, u64::MAX);
        assert_eq!(broken(&**run), expected);
    }
    assert_eq!(found[0].2, BOTH_LEAD);
}

#[test]
fn a_false_assertion_is_a_violation_and_the_node_goes_on() {
    let code = "node.on('echo', (req) => {
          console.assert(true, 'fine');
          for (let n = 0; n < 300; n++) console.assert(n < 0, 'two leaders', { n });
          node.reply(req, { type: 'echo_ok', echo: req.body.echo });
        });";
    let run =
        |setting| play(&format!("own_echo {setting}; network delay=1ms; at 0s c2 echo a"), code);
    let why = "an assertion fails in n2 at line 3 of the code: two leaders {n: 0}";
    assert_eq!(broken(&*run("")), [("invariants", 1_000, why.to_string())]);
    assert_eq!(run("").latencies(), [2_000]);
    assert_eq!(broken(&*run("strict=off")), []);
}

#[test]
fn given_invariants_stay_in_every_form_of_the_text() {
    let text = with_given("own_echo", "a();");
    let scenario = read(&text);
    let opened = link::open(&link::encode(&scenario, &text, None).unwrap()).unwrap();
    let forms = [
        scenario.to_text(),
        scenario.document.tidy().to_string(),
        scenario.document.with_code("b();", None).to_string(),
        opened.document.to_string(),
        interleave::player::code::side_by_side(&text, ["b();", "c();"]),
        text.replace("invariant |", "Invariant  |"),
    ];
    for form in forms {
        for lane in read(&read(&form).to_text()).lanes() {
            assert_eq!(lane.setup.invariants(), Some(&*format!("{ONE_LEADER}\n")), "{form}");
        }
    }
    assert_eq!(code_in(&text), "a();\n");
    assert_eq!(Document::parse(&text).line_of_code(4), None);

    let pair = read("interleave 1\nown_echo\nbeside own_echo\nsecond invariant | a\n| b\n");
    let lanes =
        Vec::from_iter(read(&pair.to_text()).lanes().map(|it| it.setup.invariants().is_some()));
    assert_eq!(lanes, [false, true]);
}

#[test]
fn invariants_that_nothing_would_check_are_an_error() {
    for (lines, expected) in [
        ("raft\ninvariant | a", "`raft` runs no code"),
        ("own_echo\nfirst invariant | a", "`first` refers to one of two runs"),
    ] {
        let errors = parse_full(&format!("interleave 1\n{lines}\n")).err().expect(lines);
        assert!(errors[0].to_string().contains(expected), "{}", errors[0]);
    }
}

#[test]
fn the_fuzzer_checks_given_invariants_and_its_counterexample_keeps_them() {
    let code = LEADERS.replace("'leader', req.body.echo", "'leader', 7");
    let scenario = read(&with_given("own_echo nodes=5", &code));
    let outcome = finish(user_code::run(&scenario, &Plan::default(), &Cell::default())).unwrap();
    let small = outcome.failure.unwrap().scenario;
    assert_eq!(small.setup.script.len(), 2);
    assert!(broken(&*run_of(&small.to_text()))[0].2.ends_with("both lead term 7"));
}
