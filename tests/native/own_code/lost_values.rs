//! A failure opens at its cause, which one sentence tells.

use std::cell::Cell;

use interleave::check::turns::finish;
use interleave::fuzz::user_code::{self, Explanation, Plan};
use interleave::player::code::transcript::Transcript;
use interleave::player::seek::Slice;

use super::{read, text};

const NETWORK: &str = "network delay=10ms";

/// A broadcast in which `pass(value)` follows each new number.
fn broadcast(pass: &str) -> String {
    format!(
        "const seen = new Set(), peers = node.peers(), me = node.nodeId();
         const tell = (peer, value) => node.send(peer, {{ type: 'gossip', value }});
         function learn(value, isOwn) {{ if (!seen.has(value)) {{ seen.add(value); {pass} }} }}
         node.on('broadcast', (req) => {{
           learn(req.body.message, true);
           node.reply(req, {{ type: 'broadcast_ok' }});
         }});
         node.on('gossip', (req) => learn(Number(req.body.value)));
         node.on('read', (req) => node.reply(req, {{ type: 'read_ok', messages: [...seen] }}));"
    )
}

const ONCE: &str = "if (isOwn) peers.forEach((peer) => tell(peer, value));";

/// Each node answers from its own copy, and sends each write to the others.
const COPIES: &str = "let value = null;
    node.on('write', (req) => {
      value = req.body.value;
      node.peers().forEach((peer) => node.send(peer, { type: 'copy', key: 'x', value }));
      node.reply(req, { type: 'write_ok' });
    });
    node.on('copy', (req) => (value = req.body.value));
    node.on('read', (req) => node.reply(req, { type: 'read_ok', value }));";

fn example(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/crates/user_code/src/examples");
    std::fs::read_to_string(format!("{folder}/{name}.scenario")).expect("an example")
}

fn code_of(name: &str) -> String {
    read(&example(name)).setup.code().expect("code").to_string()
}

fn explain(lines: &str, code: &str) -> Explanation {
    let text = text(&format!("{lines}; {NETWORK}; until 12s"), code);
    let mut transcript = Transcript::new(&text, 0).expect(&text);
    transcript.advance(0, &Slice::begin(|| 0.0));
    transcript.violation.expect(lines).explanation.expect("it is complete")
}

/// The millisecond of the cause, and its sentence.
fn cause(lines: &str, code: &str) -> String {
    let cause = explain(lines, code).cause.expect(lines);
    format!("{} {}", cause.at / 1_000, cause.sentence)
}

#[test]
fn a_lost_message_is_told_with_the_fault_that_has_hit_it() {
    // Other faults come before it, with it and after it, and hit other numbers and nodes.
    let run = "own_broadcast nodes=3 clients=3; at 0.2s partition n1 | n2 n3; at 0.4s heal; \
        at 0.95s cut n1 <> n2; at 1s c1 broadcast 7; at 2s heal; at 2.5s c1 broadcast 8; \
        at 3s partition n3 | n1 n2; at 3.1s c1 broadcast 9; at 4s heal; at 4.5s pause n3 for 100ms; \
        at 5s crash n2; at 5.1s restart n2; at 9s c3 read";
    for (fault, at, words) in [
        ("at 0.9s partition n1 n2 | n3", 1010, "1.01 s, in the partition that began at 0.9 s"),
        ("at 1.015s isolate n3", 1015, "1.015 s, in the partition that began at 1.015 s"),
        ("at 0.8s cut n1 > n3", 1010, "1.01 s, on a link that was cut at 0.8 s"),
        ("at 1.015s drop n1 > n3", 1015, "1.015 s"),
        (
            "from 1s to 2s drop n1 > n3",
            1010,
            "1.01 s, on a link that drops messages from 1 s to 2 s",
        ),
        (
            "at 0.7s crash n3; at 2s restart n3",
            1020,
            "1.02 s, because its receiver crashed at 0.7 s",
        ),
        (
            "at 0.6s link n1 <> n3 loss=100%; at 2s link n1 <> n3 loss=0%",
            1010,
            "1.01 s, in the spell of loss that began at 0.6 s",
        ),
    ] {
        assert_eq!(
            cause(&format!("{run}; {fault}"), &broadcast(ONCE)),
            format!(
                "{at} n1 acknowledges c1's “broadcast 7”, but n1's “gossip 7” to n3 is lost at {words}."
            ),
        );
    }
}

#[test]
fn a_number_is_followed_to_where_it_stops() {
    let run = "own_broadcast nodes=3 clients=3; at 1s c1 broadcast 7; at 9s c3 read";
    let along_a_line = "if (me < 'n3') tell(me === 'n1' ? 'n2' : 'n3', value);";
    let later = "if (isOwn) setTimeout(() => peers.forEach((peer) => tell(peer, value)), 500);";
    let again = "if (isOwn) setInterval(() => tell('n3', value), 100);";
    let encoded = "if (isOwn) peers.forEach((peer) => tell(peer, `0b${value.toString(2)}`));";
    let cut = "at 0.5s isolate n3; at 2s heal";
    for (pass, faults, expected) in [
        (
            along_a_line,
            cut,
            "1020 * and it reaches n2, but n2's “gossip 7” to n3 is lost at 1.02 s",
        ),
        (along_a_line, "from 1s to 2s drop n1 > n2", "1010 *, but n1's “gossip 7” to n2 is lost"),
        (encoded, cut, "1010 *, but n1's “gossip 0b111” to n3 is lost"),
        (
            ONCE,
            "at 2s crash n2; at 3s crash n3; at 4s restart n2; at 4s restart n3",
            "3000 * and it reaches n3, but n3 crashes at 3 s, and no message brings it back.",
        ),
        (
            later,
            "at 1.2s crash n1; at 2s restart n1; at 3s crash n2; at 4s restart n2",
            "1200 *, but n1 crashes at 1.2 s, before it has passed it on.",
        ),
        (
            again,
            "at 0.5s isolate n3; at 1.35s crash n1; at 2s restart n1; at 2s heal",
            "1110 *is lost at 1.11 s, * like 2 later messages until n1 crashes at 1.35 s.",
        ),
        ("", "at 3s pause n2 for 100ms", "1010 *, but no message carries it to n3 in time."),
    ] {
        let told = cause(&format!("{run}; {faults}"), &broadcast(pass));
        let rest = expected.split('*').try_fold(&*told, |rest, it| Some(rest.split_once(it)?.1));
        assert!(rest.is_some(), "{told}");
    }
}

#[test]
fn a_write_that_a_read_misses_was_late_or_overwritten() {
    let run = "own_kv nodes=2 clients=2; at 3s c1 put x 5; at 4s c1 put x 6; at 5s c2 get x";
    for (fault, expected) in [
        (
            "at 4.015s delay n1 > n2 2s",
            "4010 n1 acknowledges c1's “put x 6”, but n1's “copy key x, value 6” to n2, sent at \
             4.01 s, has not arrived when c2 asks, because it is delayed by 2 s.",
        ),
        (
            "at 3.015s delay n1 > n2 1500ms",
            "4520 n1 acknowledges c1's “put x 6” and it reaches n2, but n1's older “copy” arrives \
             at n2 after it, at 4.52 s.",
        ),
    ] {
        assert_eq!(cause(&format!("{run}; {fault}"), COPIES), expected);
    }
}

#[test]
fn the_node_that_a_read_consults_may_be_the_one_that_forgets() {
    let crash = "at 3.5s crash n3; at 3.6s restart n3; at 4s crash n1; at 4.1s restart n1";
    for (workload, update, read) in [
        ("kv", "put x 5", "at 9s c2 get x"),
        ("kafka", "send a 5", "at 9s c1 poll a; at 9s c3 poll a; at 9.5s c2 poll a"),
        ("list_append", "txn append:1:5", "at 9s c2 txn r:1"),
    ] {
        let lines = format!("own_{workload} nodes=3 clients=3; at 3s c1 {update}; {crash}; {read}");
        assert_eq!(
            cause(&lines, &code_of(workload)),
            format!(
                "4000 n1 acknowledges c1's “{update}”, but n1 crashes at 4 s, and no message brings \
                 it back."
            ),
        );
    }
}

#[test]
fn a_copy_that_is_gone_too_belongs_to_the_cause() {
    let run =
        "own_kv nodes=2 clients=1; at 3s c1 put x 5; at 4s crash n2; at 5s wipe n1; at 6s c1 get x";
    let end = "but n1 loses its disk at 5 s, and another copy is gone when n2 crashes at 4 s.";
    assert_eq!(cause(run, COPIES), format!("5000 n1 acknowledges c1's “put x 5”, {end}"));
}

#[test]
fn a_sum_names_no_addition_but_the_lost_one_is_found() {
    let run = "own_counter nodes=3 clients=3; at 1s c1 add 2; at 2s c1 add 2; at 3s c1 add 2; \
        from 2s to 2.5s drop n1 > n3; from 3s to 3.5s drop n1 > n2; at 9s c3 read";
    let told = cause(run, &code_of("counter"));
    assert!(told.starts_with("2010 ") && told.contains("“added 2” to n3 is lost"), "{told}");
}

#[test]
fn a_lost_message_is_not_blamed_for_a_sum_that_is_sent_again_until_a_crash() {
    let code = "const all = { [node.nodeId()]: 0 }, me = node.nodeId();
        const tell = () => node.peers().forEach((peer) => node.send(peer, { type: 'all', all }));
        setInterval(tell, 300);
        node.on('all', ({ body }) => {
          for (const id in body.all) all[id] = Math.max(all[id] ?? 0, body.all[id]);
        });
        node.on('add', (req) => { all[me] += req.body.delta; tell(); node.reply(req, { type: 'add_ok' }); });
        node.on('read', (req) => node.reply(req, { type: 'read_ok', value: Object.values(all).reduce((a, b) => a + b) }));";
    let run = "own_counter nodes=3 clients=3; at 0.9s partition n1 | n2 n3; at 1s c1 add 2; \
        at 2s crash n1; at 2.1s restart n1; at 2.2s heal; \
        from 3s to 3.1s drop n2 > n3; at 3s c2 add 1; at 9s c3 read";
    let told =
        "2000 n1 acknowledges c1's “add 2”, but n1 crashes at 2 s, before any other node has it.";
    assert_eq!(cause(run, code), told);
}

#[test]
fn another_failure_opens_at_its_best_mishap_and_an_error_at_itself() {
    let run = "own_unique_ids nodes=1 clients=1; at 1s c1 generate; at 2s crash n1; \
        at 3s restart n1; at 4s c1 generate";
    assert_eq!(cause(run, &code_of("unique_ids")), "2000 n1 crashes. Only the disk remains.");

    let throws = "if (node.disk.get('up')) throw new Error('again'); node.disk.set('up', true);";
    let explanation = explain(run, &format!("{throws}\n{}", code_of("unique_ids")));
    assert!(explanation.cause.is_none());
    assert_eq!(explanation.others.len(), 1);
}

#[test]
fn a_broken_invariant_comes_before_the_answer_that_it_spoils() {
    let run = "own_broadcast nodes=3 clients=3; at 1s c1 broadcast 7; at 2s crash n3; \
        at 3s restart n3; at 9s c3 read";
    let asserts = "console.assert(!node.disk.get('up'), 'it forgets'); node.disk.set('up', true);";
    assert!(explain(run, &broadcast(ONCE)).cause.is_some());
    assert!(explain(run, &format!("{asserts}\n{}", broadcast(ONCE))).cause.is_none());
}

#[test]
fn the_poster_of_a_counterexample_is_its_cause() {
    let scenario = read(&example("broadcast"));
    let outcome = finish(user_code::run(&scenario, &Plan::default(), &Cell::default()));
    let failure = outcome.unwrap().failure.expect("a failure");
    let cause = failure.explanation.cause.expect("a cause");
    assert!(cause.sentence.contains("is lost") && cause.at < failure.violation.at);
    assert_eq!(read(&failure.scenario.to_text()).poster, Some(cause.at));
}
