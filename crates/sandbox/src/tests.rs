//! Runs small programs as the node `n1`.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::path::Path;
use std::rc::Rc;
use std::{fs, iter};

use super::history::Step;
use super::pool::POOL;
use super::process::Process;
use super::program::Program;
use super::turn::{Boot, Clocks, Effect, Input, Shown, Turn};
use super::wasm::meter;

const CLOCKS: Clocks = Clocks { wall: -1_500, monotonic: 2_500 };
const ECHO: Input = Input::Message { src: "c1", body: r#"{"type":"echo","msg_id":7}"# };

/// Keeps its state in a pending `await`, and in a heap that grows.
const COUNTER: &str = "let wake, looks = 0; const kept = [];
    node.on('echo', () => wake());
    node.show(() => ({ looks: ++looks, kept: kept.length }));
    for (let count = 1; ; count++) {
        await new Promise(resolve => wake = resolve);
        kept.push(new Uint8Array(400_000));
        for (let n = 0; n < 20; n++) kept[0].copyWithin(1, 0);
        console.log(count, looks, Math.random());
    }";

fn start(code: &str) -> (Process, Rc<Turn>) {
    let ids = ["n1", "n2", "n3"].map(String::from);
    let disk = &mut iter::once(("1", r#"{"a":2}"#));
    let boot = Boot { id: "n1", ids: &ids, disk, seed: 1, first_msg_id: 100, clocks: CLOCKS };
    Process::start(&Program::new(code), boot)
}

fn from_n2(body: &str) -> Input<'_> {
    Input::Message { src: "n2", body }
}

/// Returns a line for each effect, and for the fault that ends the process.
fn run(code: &str, inputs: &[Input]) -> Vec<String> {
    let (mut process, first) = start(code);
    let later = inputs.iter().map(|input| process.handle(*input, CLOCKS));
    let mut lines = Vec::new();
    for turn in [first].into_iter().chain(later) {
        lines.extend(turn.effects.iter().map(|effect| match effect {
            Effect::Send { dest, body, line } => format!("{}: {dest} {body}", line.unwrap_or(0)),
            Effect::SetTimer { id, after } => format!("set {id} {after}"),
            Effect::ClearTimer(id) => format!("clear {id}"),
            Effect::Store { key, value } => format!("{key} = {}", value.as_deref().unwrap_or("-")),
            Effect::Output { .. } => unreachable!("only programs write lines"),
            Effect::Log { text, .. } => text.to_string(),
            Effect::Observed(observation) => format!("{observation:?}"),
        }));
        if let Some(fault) = &turn.fault {
            lines.push(format!("stop {}: {}", fault.line.unwrap_or(0), fault.message));
            break;
        }
    }
    lines
}

#[test]
fn an_rpc_ends_with_its_first_answer_or_a_timeout() {
    let code = "node.on('echo', async req => {
        const { value } = await node.rpc('n2', { type: 'read' }, 50);
        node.reply(req, { type: 'echo_ok', value });
    });";
    let answer = from_n2(r#"{"type":"value","in_reply_to":100,"value":3}"#);
    assert_eq!(
        run(code, &[ECHO, answer, answer]),
        [
            r#"2: n2 {"type":"read","msg_id":100}"#,
            "set 1 50000",
            "clear 1",
            r#"3: c1 {"type":"echo_ok","value":3,"in_reply_to":7}"#,
        ]
    );

    let refusal = from_n2(r#"{"type":"error","in_reply_to":100,"code":20,"text":"none"}"#);
    let passed_on = r#"0: c1 {"type":"error","code":20,"text":"none","in_reply_to":7}"#;
    assert_eq!(run(code, &[ECHO, refusal])[3..], ["uncaught error 20: none", passed_on]);

    let late = run(code, &[ECHO, Input::Timer(1), answer]);
    assert_eq!(late[2], "uncaught error 0: n2 did not answer read within 50 ms");
    assert_eq!(late.len(), 4);
}

#[test]
fn code_with_its_own_ids_gets_answers_of_any_type() {
    let code = "node.on('ack', req => console.log(req.body.in_reply_to));
        node.send('n2', { type: 'ask', msg_id: 5 });";
    assert_eq!(run(code, &[from_n2(r#"{"type":"ack","in_reply_to":5}"#)])[1..], ["5"]);
}

#[test]
fn an_error_does_not_answer_a_request_twice() {
    let code = "node.on('echo', req => { node.reply(req, { type: 'ok' }); throw { code: 11 }; })";
    assert_eq!(run(code, &[ECHO])[1..], ["uncaught error 11: no reason given"]);
}

#[test]
fn messages_wait_for_a_top_level_that_awaits() {
    let code = "#!/usr/bin/env node
        var node = require('./node');
        await node.sleep(0);
        for (const type of ['echo', 'init']) node.on(type, req => console.log(req.src, type));";
    let topology = Input::Message { src: "c0", body: r#"{"type":"topology"}"# };
    assert_eq!(run(code, &[topology, ECHO, Input::Timer(1)]), ["set 1 1000", "c0 init", "c1 echo"]);
}

#[test]
fn intervals_repeat_until_they_are_cleared() {
    let code = "let n = 0; const id = setInterval(() => ++n == 2 && clearInterval(id), 1.5)";
    let set = "set 1 1500";
    assert_eq!(run(code, &[Input::Timer(1); 3]), [set, set, set, "clear 1"]);
}

#[test]
fn the_disk_holds_copies() {
    let code = "node.disk.get(1).a++; node.disk.set('1', [0]); console.log(node.disk.entries());
        node.disk.delete(1); console.log(node.disk.has(1), node.disk.keys());";
    let expected = ["\"1\" = [0]", "[[1, {a: 2}], ['1', [0]]]", "1 = -", "false ['1']"];
    assert_eq!(run(code, &[]), expected);
}

#[test]
fn expressions_have_the_same_value_on_every_machine() {
    for (expression, value) in [
        ("node.nodeId(), node.peers()", "n1 ['n2', 'n3']"),
        ("Date.now(), performance.now(), new Date().getHours()", "-2 2.5 23"),
        ("structuredClone(new Map([[1, new Set('a')]]))", "Map {1 => Set {'a'}}"),
        ("new Uint8Array(Float64Array.of(Math.sqrt(-1)).buffer)[7]", "127"),
        ("JSON.stringify(new Set()), 'a\\x1bb'", "{} a b"),
        ("new Set(Array(10_000).keys()).size", "10000"),
        ("Promise.reject(1).catch(() => {})", "[Promise]"),
    ] {
        assert_eq!(run(&format!("console.log({expression})"), &[]), [value]);
    }
}

#[test]
fn slips_are_named_at_their_line() {
    for (slip, message) in [
        ("node.reply(req, { type: 'a', seen: new Set() })", "cannot hold a Set"),
        ("node.reply(req, { type: 'a', id: node.nodeId })", "cannot hold a function"),
        ("node.disk.set('a', [new Map().keys()])", "cannot hold an iterator"),
        ("node.disk.set('a')", "cannot be undefined"),
        ("node.disk.set('a', node.disk.get('a') + 1)", "cannot be NaN"),
        ("node.replay(req, {})", "node has no 'replay', only nodeId, "),
        ("try { await node.rcp() } catch {}", "node has no 'rcp'"),
        ("console.log(`${node.nodeId}-1`)", "node.nodeId is a function; call it"),
        ("node.disk.put(1, 2)", "node.disk has no 'put', only get, set"),
        ("node.peers().map(peer => await node.sleep(1))", "`await` needs `async`"),
        ("function f() { await f(); }\nlet = = 1", "`await` needs `async`"),
        ("await node.sleep(1 2)", "SyntaxError: Unexpected"),
        ("node.reply(req.body, { type: 'a' })", "needs the whole request"),
        ("node.send(2, { type: 'a' })", "needs a destination"),
        ("node.rpc('n2', {})", "needs a body with a type"),
        ("node.show(new Set())", "needs names and values"),
        ("await null; req.a.b", "TypeError"),
        ("Promise.reject(new Error('Lost.'))", "Error: Lost"),
        ("undeclared = 1", "undeclared is not defined"),
    ] {
        let lines = run(&format!("node.on('echo', async req => {{\n{slip}\n}})"), &[ECHO]);
        assert!(lines[0].starts_with("stop 2: ") && lines[0].contains(message), "{lines:?}");
    }
    let returned = run("node.on('echo', () => ({ type: 'echo_ok' }))", &[ECHO]);
    assert!(returned[0].contains("only node.reply"), "{returned:?}");
    assert_eq!(run("", &[ECHO]), ["stop 0: it got 'echo' from c1, but has no node.on('echo', …)"]);
}

#[test]
fn errors_have_their_place_in_the_code_as_it_was_written() {
    let place = |code| Program::new(code).syntax_error().map(|fault| (fault.line, fault.column));
    assert_eq!(place("for (;;); // never runs"), None);
    assert_eq!(place("let a;\n}); (function () {"), Some((Some(2), Some(1))));

    let column = |code| start(code).1.fault.as_ref().unwrap().column.unwrap();
    assert_eq!(column("1; missing()"), column("\n1; missing()"));
}

#[test]
fn only_logs_outlast_a_fault() {
    let lines = run("console.log('a'); node.disk.set(1, 1);\nnew ArrayBuffer(1e8)", &[]);
    assert_eq!(lines, ["a", "stop 2: it needed more than 8 MiB of memory"]);
}

#[test]
fn pending_timers_are_limited() {
    let code = "node.on('echo', () => { for (let n = 0; n < 1800; n++) setTimeout(Date) })";
    assert!(run(code, &[ECHO; 3]).pop().unwrap().contains("more than 5000 timers"));
}

#[test]
fn hostile_programs_stop_with_their_message() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/data/code/hostile");
    let files = fs::read_dir(folder).unwrap().map(Result::unwrap);
    // Only the engine looks into bodies.
    for file in files.filter(|file| !file.file_name().to_string_lossy().starts_with("body-")) {
        let code = fs::read_to_string(file.path()).unwrap();
        let expected = code.lines().next().unwrap().strip_prefix("// stops: ").unwrap();
        let last = run(&code, &[ECHO]).pop().unwrap_or_default();
        assert!(last.starts_with("stop ") && last.contains(expected), "{code}{last}");
    }
}

#[test]
fn shown_values_are_current_and_bounded() {
    let code = "const seen = new Set(), state = { role: 'a' };
        node.show({ seen, state }); node.show({ get broken() { throw new Error('no'); } });
        node.on('echo', () => { for (let n = 0; n < 40; n++) seen.add(n); });";
    let (mut process, _) = start(code);
    assert_eq!(process.shown()[0].1, Shown::List { last: vec![], len: 0 });
    process.handle(ECHO, CLOCKS);
    assert!(process.handle(from_n2(r#"{"type":"unknown"}"#), CLOCKS).fault.is_some());
    let expected = [
        ("seen", Shown::List { last: (8..40).map(|n| n.to_string()).collect(), len: 40 }),
        ("state", Shown::Map { first: vec![("role".into(), "a".into())], len: 1 }),
        ("broken", Shown::Text("Error: no".into())),
    ];
    assert_eq!(*process.shown(), expected.map(|(name, value)| (name.to_string(), value)));

    let waiting = start("await node.rpc('n2', { type: 'ask' })").0.shown();
    assert_eq!(*waiting, [("open rpcs".to_string(), Shown::Text("ask to n2".into()))]);

    let endless = start("node.show(() => { for (;;); })").0.shown();
    assert!(matches!(&endless[0].1, Shown::Text(text) if text.contains("fuel")));
}

#[test]
fn turns_do_not_depend_on_caches_or_on_looking() {
    let turns = |disturb: fn(&Process)| {
        let (mut process, _) = start(COUNTER);
        [ECHO; 8].map(|input| {
            disturb(&process);
            process.handle(input, CLOCKS)
        })
    };
    let expected = turns(|_| {});
    assert_eq!(expected[7].fault, None);
    assert_eq!(turns(|process| drop(process.shown())), expected);
    assert_eq!(turns(|process| drop(process.clone().handle(ECHO, Clocks::default()))), expected);
    assert_eq!(turns(|_| drop([""; 12].map(start))), expected);
    assert_eq!(turns(|_| drop(POOL.take())), expected);
}

#[test]
fn every_copy_can_be_looked_at_when_snapshots_exceed_their_budget() {
    let (mut process, _) = start(COUNTER);
    let copies = [ECHO; 18].map(|input| {
        let copy = process.clone();
        process.handle(input, CLOCKS);
        copy
    });
    for (kept, copy) in copies.iter().enumerate().rev() {
        assert_eq!(copy.shown()[1].1, Shown::Text(kept.to_string()));
    }
}

#[test]
fn a_rewound_process_repeats_no_work() {
    let (mut process, _) = start(COUNTER);
    let mut rewound = process.clone();
    assert!(Rc::ptr_eq(&process.handle(ECHO, CLOCKS), &rewound.handle(ECHO, CLOCKS)));
}

#[test]
fn a_long_history_is_dropped_without_recursion() {
    let turn = || Turn { effects: vec![], fuel: 0, fault: None };
    drop((0..200_000).fold(None, |last, _| Some(Step::new(last.as_ref(), "", turn()))));
}

#[test]
fn the_hash_follows_what_the_code_does_and_not_its_text() {
    let hash = |code| BuildHasherDefault::<DefaultHasher>::new().hash_one(start(code).0);
    assert_eq!(hash("console.log(2)"), hash("// Two.\nconsole.log(1 + 1)"));
    assert_ne!(hash("console.log(2)"), hash("console.log(3)"));
}

#[test]
fn the_meter_refuses_code_that_would_refill_its_budget() {
    let module = |global: u8| {
        let types_functions_globals =
            b"\x01\x04\x01\x60\0\0\x03\x02\x01\0\x06\x06\x01\x7f\x01\x41\0\x0b";
        let code_that_sets = [0x0a, 8, 1, 6, 0, 0x41, 9, 0x24, global, 0x0b];
        [&b"\0asm\x01\0\0\0"[..], types_functions_globals, &code_that_sets].concat()
    };
    assert!(meter(&module(0)).is_ok());
    assert!(meter(&module(1)).is_err());
    assert!(meter(b"no module").is_err());
}
