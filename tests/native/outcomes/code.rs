//! The outcomes of `check`, `fuzz` and code tasks for the user's own code.

use interleave::check::turns::finish;
use interleave::lesson::code::CodeTask;
use interleave::lesson::read::read_full;
use interleave::lesson::{editions, library};

use super::{FAILS, HOLDS, UNDECIDED, case, expect, scenario};

const ECHO: &str =
    "node.on('echo', (req) => node.reply(req, { type: 'echo_ok', echo: req.body.echo }));";
const FUZZ: &str = "fuzz - --seeds 2 --faults none";

#[test]
fn a_store_is_checked_however_many_calls_a_key_has() {
    let puts = (0..450).map(|it| format!("at {}ms c1 put x {}; ", 100 + 10 * it, it % 5));
    let lines = format!(
        "own_kv nodes=1 clients=1; network delay=1ms; {}at 5s c1 get x",
        String::from_iter(puts)
    );
    let store = |value| {
        let code = format!(
            "node.on('write', (req) => node.reply(req, {{ type: 'write_ok' }}));
             node.on('read', (req) => node.reply(req, {{ type: 'read_ok', value: {value} }}));"
        );
        scenario(&lines, &code)
    };
    expect("check -", &store("'never written'"), FAILS, "reads x = never written");
    expect("check -", &store("3"), FAILS, "reads x = 3");
    expect("check -", &store("4"), HOLDS, "passed");
}

#[test]
fn a_fault_elsewhere_does_not_excuse_a_node_that_must_always_answer() {
    expect("check -", &case("available-total-exempt.scenario"), FAILS, "n1 does not answer");
    let with = |fault| {
        let lines = "own_echo nodes=3 clients=2 available=total; at 2s c1 echo a; at 2s c2 echo b";
        let code = format!("if (node.nodeId() === 'n1') node.on('echo', () => {{}});\nelse {ECHO}");
        scenario(&format!("{lines}; {fault}; until 8s"), &code)
    };
    for fault in [
        "at 2.5s crash n3",
        "at 2.5s partition n1 | n2 n3",
        "at 1s cut n1 > n2; at 2.5s heal",
        "from 1s to 4s drop n1 > n2",
        "from 1s to 4s delay all > n3 2s",
    ] {
        expect("check -", &with(fault), FAILS, "n1 does not answer");
    }
    for fault in [
        "at 1.9s crash n1; at 2.5s restart n1",
        "at 1.9s pause n1 for 1s",
        "at 1s cut c1 > n1; at 2.5s heal",
        "from 1s to 2.1s drop c1 > n1",
        "at 2s drop c1 > n1",
    ] {
        expect("check -", &with(fault), HOLDS, "passed");
    }
}

#[test]
fn a_majority_must_answer_during_a_long_pause() {
    let lines = "own_echo nodes=3 clients=1 available=majority; at 0.5s pause n3 for 9s; at 4s c1 echo a; until 8s";
    expect("check -", &scenario(lines, "node.on('echo', () => {});"), FAILS, "reaches a majority");
}

#[test]
fn code_that_has_answered_nothing_is_undecided() {
    let text = scenario("own_echo available=none; at 1s c1 echo a", "node.on('echo', () => {});");
    expect("check -", &text, UNDECIDED, "no request has succeeded");
    expect(FUZZ, &text, UNDECIDED, "no request has succeeded");
}

#[test]
fn code_that_aborts_every_write_is_undecided() {
    let code = "node.on('txn', (req) => {
          if (req.body.txn.some(([kind]) => kind === 'w')) throw { code: 30, text: 'conflict' };
          node.reply(req, { type: 'txn_ok', txn: req.body.txn });
        });";
    expect(FUZZ, &scenario("own_rw_register", code), UNDECIDED, "no update has succeeded");
}

#[test]
fn a_lossy_network_does_not_let_a_lost_update_pass() {
    let code = "const seen = [];
        node.on('broadcast', (req) => { seen.push(req.body.message); node.reply(req, { type: 'broadcast_ok' }); });
        node.on('read', (req) => node.reply(req, { type: 'read_ok', messages: seen }));";
    let with =
        |lines| scenario(&format!("own_broadcast nodes=2; at 1s c1 broadcast 7; {lines}"), code);
    expect("check -", &with("network loss=0.1%; at 4s c2 read"), UNDECIDED, "misses an old update");
    expect("check -", &with("network loss=0.1%; at 4s c1 read"), HOLDS, "passed");
    expect("check -", &with("at 4s c2 read"), FAILS, "nothing_lost");
    expect("check -", &with("at 2s c2 read"), HOLDS, "passed");
    expect(
        "check -",
        &with("at 2s c2 read; expect always nothing_lost"),
        UNDECIDED,
        "no read came",
    );
    expect("check -", &with("expect always few_messages"), UNDECIDED, "100 operations");
}

#[test]
fn an_invariant_that_checks_nothing_is_undecided() {
    for command in ["check -", FUZZ] {
        expect(
            command,
            &case("invariant-no-return.scenario"),
            UNDECIDED,
            "has not returned true or false",
        );
        expect(command, &case("invariant-misspelt-field.scenario"), UNDECIDED, "reads `rol`");
    }
    let with = |check| {
        let code = format!(
            "node.show({{ state: {{ term: 1 }}, log: [{{ index: 1 }}], votes: {{}}, seen: new Set() }});
             node.invariant('x', (nodes) => {check});\n{ECHO}"
        );
        scenario("own_echo; at 1s c1 echo a", &code)
    };
    for (check, code, words) in [
        ("nodes.every((it) => it.state.trem !== 2)", UNDECIDED, "reads `.trem`"),
        ("nodes.every(({ log }) => log[0].idx !== 2)", UNDECIDED, "reads `.idx`"),
        ("nodes.every((it) => !(it.seen.length > 2))", UNDECIDED, "reads `.length`"),
        ("nodes.every((it) => !(it.log.size > 2))", UNDECIDED, "reads `.size`"),
        (
            "nodes.every((it) => it.seen instanceof Set && it instanceof Object && !it.log[7])",
            HOLDS,
            "passed",
        ),
        ("!(nodes.filter((it) => it.id).lenght > 1)", UNDECIDED, "reads `.lenght`"),
        ("!(new Map([[1, 2]]).length > 1)", UNDECIDED, "reads `.length`"),
        ("nodes.every((it) => !(it.id.size > 1))", UNDECIDED, "reads `.size`"),
        ("nodes.every((it) => (it.id.name ?? it.id) !== 2)", HOLDS, "passed"),
        ("nodes.every((it) => !('rol' in it))", UNDECIDED, "reads `rol`"),
        ("nodes.every((it) => !Object.hasOwn(it, 'rol'))", UNDECIDED, "reads `rol`"),
        ("nodes.every((it) => !it.hasOwnProperty('rol'))", UNDECIDED, "reads `rol`"),
        ("nodes.every((it) => it.hasOwnProperty('id'))", HOLDS, "passed"),
        ("nodes.state !== 2", UNDECIDED, "reads `.state`"),
        ("structuredClone(nodes).every((it) => it.rol !== 2)", UNDECIDED, "reads `rol`"),
        ("nodes.length < 2 || nodes[0].seen.size", UNDECIDED, "has returned 0"),
        ("nodes.length < 2 || null", UNDECIDED, "null"),
        ("console.assert('no leader', nodes.length > 9)", UNDECIDED, "a condition"),
        ("!(nodes.filter((it) => it.id) > 1)", FAILS, "`.length`"),
        ("console.assert(nodes.filter((it) => !it.id))", UNDECIDED, "a condition"),
        ("console.assert(!nodes[0] || nodes.find((it) => it.id))", HOLDS, "passed"),
        ("nodes.every(({ term }) => term !== 2)", UNDECIDED, "reads `term`"),
        (
            "{ for (const it of nodes) if (it.state.term > 1) console.assert(false); }",
            UNDECIDED,
            "“x”",
        ),
        ("nodes.every((it) => it.state.term === 1 && !it.votes[it.id])", HOLDS, "passed"),
        ("console.assert(JSON.stringify(nodes[0].state).includes('term'))", HOLDS, "passed"),
        ("nodes.every((it) => JSON.stringify(it.seen) === '[]')", UNDECIDED, "Map or Set"),
        ("nodes.every((it) => ['n1'].every((id) => !it.votes[id]))", HOLDS, "passed"),
        ("nodes.every((it) => ['n1'].every((id) => it.votes[id]))", FAILS, "is broken"),
        ("nodes.every((it) => it.state.trem === 1)", UNDECIDED, "reads `.trem`, which no node had"),
        ("nodes.every((it) => it.stat)", UNDECIDED, "reads `stat`, which no node had"),
        ("console.assert(nodes[0].rol, 'no role')", UNDECIDED, "and fails: no role"),
        ("nodes.every((it) => it.state.term === 2)", FAILS, "is broken"),
        ("nodes.every((it) => it.votes[it.id] === 1)", FAILS, "is broken"),
    ] {
        expect("check -", &with(check), code, words);
    }
}

#[test]
fn evidence_from_any_run_of_a_test_counts() {
    let code = format!(
        "if (node.disk.has('started')) node.show({{ restarted: true }});
         node.disk.set('started', true);
         node.invariant('x', (nodes) => nodes.every((it) => it.restarted !== false));\n{ECHO}"
    );
    let text = scenario("own_echo", &code);
    expect(FUZZ, &text, UNDECIDED, "reads `restarted`");
    expect("fuzz - --seeds 6 --faults crashes,none", &text, HOLDS, "survives");
}

fn raft_tasks(markdown: &str) -> Vec<CodeTask> {
    let lesson = read_full("challenge-build-raft", markdown).expect("a lesson");
    let quick = |mut task: CodeTask| {
        task.plan.stages.truncate(1);
        task.plan.runs = 1;
        task
    };
    lesson.steps.iter().filter_map(CodeTask::of).map(quick).collect()
}

fn todays_raft() -> &'static str {
    library::TEXTS.iter().find(|(id, _)| *id == "challenge-build-raft").expect("the lesson").1
}

#[test]
fn the_invariant_of_the_raft_challenge_refuses_a_log_that_is_no_array() {
    let text = case("raft-invariant-log-object.scenario");
    expect("check -", &text, UNDECIDED, "has not returned true or false");

    let is_given = |line: &&str| line.starts_with("invariant |");
    let task = raft_tasks(todays_raft())[0].scenario("");
    let lines = text.lines().filter(|line| !is_given(line)).chain(task.lines().filter(is_given));
    expect("check -", &Vec::from_iter(lines).join("\n"), FAILS, "must show log as an array");
}

#[test]
fn code_that_hides_its_state_keeps_its_mark_for_the_raft_challenge_only_in_edition_6() {
    let earlier = editions::in_edition("challenge-build-raft", 6).expect("a version");
    let [then, now] =
        [&earlier.text().expect("a text"), todays_raft()].map(|it| raft_tasks(it).remove(1));
    let solution = then.solution.clone().expect("a solution");
    for (shown, hidden) in
        [("  log: log", "  entries: log"), ("role, term, commit,", "role, commit,")]
    {
        let code = solution.replace(shown, hidden);
        assert_ne!(code, solution);
        assert_eq!(finish(then.refute_result(&code)), Ok(None));
        let refutation = finish(now.refute_result(&code)).unwrap().expect("a failure");
        assert!(refutation.why.contains("must show"));
    }
}

#[test]
fn a_task_needs_the_fields_of_its_invariants_and_its_author_hears_of_a_silent_one() {
    let lesson = |check: &str| {
        let run =
            format!("interleave 1\nown_echo\ninvariant | node.invariant('x', (nodes) => {check});");
        format!(
            "---\ntitle: Echo\nquestion: How?\ntopic: Code\nabout: rpc\ndescription: An echo.\n---\n\n\
             ```scenario\n{run}\n```\n\n## Answer\nAnswer each request.\n\n\
             ```js start\nnode.on('echo', () => {{}});\n```\n\n\
             ```exercise\ngoal: Answer.\nfault kinds: none\nruns: 1\n```\n\n\
             ```js solution\nnode.show({{ count: 1 }});\n{ECHO}\n```\n"
        )
    };
    let task = |text: &str| CodeTask::of(&read_full("echo", text).unwrap().steps[0]).unwrap();

    let sound = lesson("nodes.every((it) => it.count !== 2)");
    expect("check -", &sound, HOLDS, "passed");
    let refutation = finish(task(&sound).refute(ECHO)).unwrap().expect("no solution");
    assert!(refutation.is_undecided && refutation.why.contains("`count`"), "{refutation:?}");

    // Earlier versions ignored a node's assertions in a task without timed faults.
    let slip = format!("node.show({{ count: 1 }}); console.assert(false); {ECHO}");
    assert!(finish(task(&sound).refute(&slip)).unwrap().is_some());
    assert_eq!(finish(task(&sound).refute_result(&slip)), Ok(None));
    assert!(finish(task(&sound).refute_result("")).unwrap().is_some());

    let own = format!("node.show({{ count: 1 }}); node.invariant('own', () => {{}}); {ECHO}");
    assert!(finish(task(&sound).refute(&own)).unwrap().expect("no solution").is_undecided);
    assert_eq!(finish(task(&sound).refute_result(&own)), Ok(None));

    let own = own.replace("() => {}", "() => Object.keys(new Set([1])).length === 0");
    assert!(finish(task(&sound).refute(&own)).unwrap().expect("no solution").is_undecided);
    assert_eq!(finish(task(&sound).refute_result(&own)), Ok(None));

    // A Set does not hide its items from the invariant of a task.
    let by_keys = task(&lesson("nodes.every((it) => Object.keys(it.count).length === 0)"));
    let hidden = format!("node.show({{ count: new Set([1]) }}); {ECHO}");
    let refutation = finish(by_keys.refute_result(&hidden)).unwrap().expect("no solution");
    assert!(refutation.is_undecided && refutation.why.contains("Map or Set"), "{refutation:?}");

    let silent = lesson("{ if (nodes.some((it) => it.count === 2)) return false; }");
    expect("check -", &silent, UNDECIDED, "has not returned true or false");
    let task = task(&silent);
    assert_eq!(finish(task.refute(task.solution.as_ref().unwrap())), Ok(None));
}

#[test]
fn a_lossy_link_excuses_no_refusal_that_arrives() {
    let lines = "own_echo nodes=1 available=total; network loss=0.01%; at 3s c1 echo a";
    let refuses = "node.on('echo', () => { throw { code: 11 }; });";
    expect("check -", &scenario(lines, refuses), FAILS, "n1 refuses");
    expect("check -", &scenario(lines, &refuses.replace("11", "13")), FAILS, "only with");

    let lines = "own_echo nodes=2 clients=2 available=total; network loss=0.01%; at 3s c1 echo a; at 3s c2 echo b";
    let ignores =
        format!("if (node.nodeId() === 'n1') {{ {ECHO} }} else node.on('echo', () => {{}});");
    expect("check -", &scenario(lines, &ignores), UNDECIDED, "n2 has answered no request");
    expect("check -", &scenario(lines, ECHO), HOLDS, "passed");
}

#[test]
fn an_expected_property_of_code_needs_a_request_that_tests_it() {
    for (lines, code, words) in [
        ("at 3s c1 echo a; expect always available", HOLDS, "passed"),
        (
            "network loss=0.01%; at 3s c1 echo a; expect always available",
            UNDECIDED,
            "had to answer",
        ),
        ("expect always right_answers", UNDECIDED, "no client has made a request"),
    ] {
        expect("check -", &scenario(&format!("own_echo; {lines}"), ECHO), code, words);
    }
}

#[test]
fn a_late_action_lets_no_lost_update_pass() {
    let alone = "const all = []; \
        node.on('add', (req) => { all.push(req.body.element); node.reply(req, { type: 'add_ok' }); }); \
        node.on('read', (req) => node.reply(req, { type: 'read_ok', value: all }));";
    for (late, code, words) in [
        ("at 4s heal", FAILS, "nothing_lost"),
        ("at 4s release n1 > n2", FAILS, "nothing_lost"),
        ("at 4s restart n1", FAILS, "nothing_lost"),
        ("at 4s network loss=0%", UNDECIDED, "misses an old update"),
        ("at 4s clock n1 offset=+20ms", UNDECIDED, "misses an old update"),
        ("from 3s to 4s duplicate n1 > n2", UNDECIDED, "misses an old update"),
    ] {
        let lines = format!("own_set nodes=2 clients=2; at 0.1s c1 add 1; {late}; at 5s c2 read");
        expect("check -", &scenario(&lines, alone), code, words);
    }

    // A good read answers the doubt only if it comes later, and from the same node.
    let slow = format!("{alone} setTimeout(() => node.nodeId() === 'n2' && all.push(1), 6000);");
    let stale = "at 4s clock n1 offset=+20ms; at 5s c2 read";
    for (reads, code, words) in [
        (format!("at 3.5s c1 read; {stale}"), UNDECIDED, "misses an old update"),
        (format!("{stale}; at 9s c1 read"), UNDECIDED, "misses an old update"),
        (format!("{stale}; at 9s c2 read"), HOLDS, "passed"),
    ] {
        let lines = format!("own_set nodes=2 clients=2; at 0.1s c1 add 1; {reads}");
        expect("check -", &scenario(&lines, &slow), code, words);
    }

    // A run may show a stale read during a fault, but that does not prove that nothing is lost.
    for fault in ["at 4s crash n3", "at 4s pause n3", "at 4s cut n3 > n1"] {
        let lines = format!("own_set; at 0.1s c1 add 1; at 3.5s c1 read; {fault}; at 9s c2 read");
        expect("check -", &scenario(&lines, alone), HOLDS, "passed");
        let lines = format!("{lines}; expect always nothing_lost");
        expect("check -", &scenario(&lines, alone), UNDECIDED, "a node is down, paused or cut off");
    }
}

#[test]
fn a_late_action_lets_no_lost_commit_pass() {
    let code = "let committed = {}; \
        node.on('send', (req) => node.reply(req, { type: 'send_ok', offset: 1 })); \
        node.on('poll', (req) => node.reply(req, { type: 'poll_ok', msgs: { a: [[1, 7]] } })); \
        node.on('commit_offsets', (req) => { committed = req.body.offsets; \
            node.reply(req, { type: 'commit_offsets_ok' }); }); \
        node.on('list_committed_offsets', (req) => \
            node.reply(req, { type: 'list_committed_offsets_ok', offsets: committed }));";
    let with = |lines| {
        let start = "own_kafka; at 0.1s c1 send a 7; at 0.5s c1 poll a; at 0.7s c1 commit a";
        scenario(&format!("{start}; {lines}"), code)
    };
    expect("check -", &with("at 5s c2 list a"), FAILS, "nothing_lost");
    let late = with("at 4.9s clock n2 offset=+5ms; at 5s c2 list a; at 9s c2 poll a");
    expect("check -", &late, UNDECIDED, "misses an old update");
}

#[test]
fn every_node_of_a_log_has_to_deliver_a_message() {
    let code = "const log = []; \
        node.on('send', (req) => \
            node.reply(req, { type: 'send_ok', offset: log.push([log.length, req.body.msg]) - 1 })); \
        node.on('poll', (req) => node.reply(req, { type: 'poll_ok', msgs: { a: log } }));";
    let with = |settings, polls| {
        scenario(&format!("own_kafka nodes=2 {settings}; at 0.1s c1 send a 7; {polls}"), code)
    };
    let both = "at 5s c1 poll a; at 5s c2 poll a";
    expect("check -", &with("", both), FAILS, "but n2 lacks it long afterwards");
    expect("check -", &with("strict=off", both), HOLDS, "passed");
    expect("check -", &with("", "at 1s c2 poll a; at 5s c1 poll a"), HOLDS, "passed");
    let late = format!("at 4.9s clock n1 offset=+5ms; {both}");
    expect("check -", &with("", &late), UNDECIDED, "misses an old update");
}

#[test]
fn an_invariant_that_overlooks_what_it_checks_is_undecided() {
    let table = "
        return nodes.every((it) => it.decided.get(1) === 'n1') => 1, invariants is violated
        return nodes.every((it) => Object.values(it.decided).every((by) => by === 'n1')) => 3, Map or Set
        for (const it of nodes) for (const slot in it.decided) return false; return true => 3, Map or Set
        return new Set(nodes.map((it) => JSON.stringify(it.decided))).size < 2 => 3, “agreed” reads a Map or Set
        return new Set(nodes.map(({ id, ...state }) => JSON.stringify(state))).size < 2 => 3, Map or Set
        return new Set(nodes.map((it) => JSON.stringify([...it.decided]))).size < 2 => 1, is violated
        return new Set(nodes.map((it) => JSON.stringify(it.decided, (_, value) => value))).size < 2 => 3, Map or Set
        return nodes.every((it) => JSON.stringify([1, it.decided], (key, value) => key && JSON.stringify(key) === '\"1\"' ? [...value] : value).includes('n')) => 0, passed
        return nodes.filter((it) => { it.decided.has(1) }).length < 2 => 3, has no `return`
        nodes.forEach((it) => { if (it.decided.has(1)) return false }); return true => 3, within `forEach`
        nodes.forEach((it) => { if (it.decided.has(2)) return false }); return true => 0, passed
        return nodes.filter(Boolean).every((it) => { return it.decided.has(1) }) => 0, passed
        for (const it of nodes) it.decided.forEach(() => { return false }); return true => 3, within `forEach`
        return nodes.every((it) => { it.decided.has(1) }) => 3, has no `return`
        return nodes.every((it) => Object.keys(it.decided).length === 1) => 3, Map or Set
        for (const it of nodes) console.assert(JSON.stringify(it.decided).includes('n')) => 3, Map or Set
        console.assert(nodes.length < 3, nodes) => 0, passed";
    for line in table.trim().lines() {
        let (body, outcome) = line.rsplit_once(" => ").unwrap();
        let (exit, words) = outcome.split_once(", ").unwrap();
        let code = format!(
            "node.show({{ decided: new Map([[1, node.nodeId()]]) }}); {ECHO}
             node.invariant('agreed', (nodes) => {{ {body} }});"
        );
        let text = scenario("own_echo nodes=2; at 0.1s c1 echo a", &code);
        expect("check -", &text, exit.parse().unwrap(), words);
    }
}

#[test]
fn an_oversight_at_the_top_level_of_given_invariants_is_undecided() {
    let lines = "own_echo; at 0.1s c1 echo a; \
        invariant | const ids = ['n1'].filter((id) => { id !== 'n3' }); \
        invariant | node.invariant('none', () => ids.length === 0)";
    let text = scenario(lines, &format!("node.show({{ count: 1 }}); {ECHO}"));
    expect("check -", &text, UNDECIDED, "the top level of the `invariant |` lines calls a method");
}

#[test]
fn a_mistake_excuses_only_the_invariants_that_it_can_mislead() {
    let with = |given: &str, own: &str| {
        let code = format!("node.show({{ count: 1 }}); {own}; {ECHO}");
        scenario(&format!("own_echo; at 0.1s c1 echo a; invariant | {given}"), &code)
    };
    let ids = "const ids = Object.keys(new Set(['n1']))";
    let known = format!("{ids}, _ = node.invariant('known', () => ids.includes('n1'))");
    expect("check -", &with(&known, ""), UNDECIDED, "the top level");
    let grows = "node.invariant('grows', (nodes, memory) => \
        'last' in memory ? nodes[0].count >= memory.last : !(memory.last = nodes[0].cuont))";
    let counts = "node.on('init', (req) => { node.show({ count: 2 }); node.reply(req, { type: 'init_ok' }) })";
    expect("check -", &with(grows, counts), UNDECIDED, "reads `cuont`, which no node had");
    let none = "node.invariant('none', (nodes) => nodes.every((it) => it.count === 0))";
    for given in [
        &known,
        "node.invariant('slip', (nodes) => nodes.every((it) => { it.count }))",
        "node.invariant('typo', (nodes) => nodes.every((it) => it.cuont))",
    ] {
        expect("check -", &with(given, none), FAILS, "“none” is broken");
    }
}

#[test]
fn a_field_of_own_code_is_refused_with_advice() {
    let text = scenario("own_echo; expect never n1.count = 1", ECHO);
    expect(
        "check -",
        &text,
        2,
        "cannot read the values of `node.show`; expected a `node.invariant`",
    );
}
