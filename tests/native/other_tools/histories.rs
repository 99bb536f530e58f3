//! The meaning and the forms of client histories.

use super::{Ran, run};

/// Judges calls that follow each other, each as `f value`, or as `f value > type value`.
fn calls(options: &str, calls: &[&str]) -> Ran {
    let events = calls.iter().enumerate().map(|(process, call)| {
        let (call, end) = call.split_once(" > ").unwrap_or((call, ""));
        let (function, value) = call.split_once(' ').expect("a function and a value");
        let (kind, answer) = end.split_once(' ').unwrap_or(("ok", value));
        let event = |kind, value| format!("{process}\t:{kind}\t:{function}\t{value}\n");
        event("invoke", value) + &event(kind, answer)
    });
    run(format!("history - {options}").trim(), events.collect::<String>())
}

#[test]
fn each_file_has_its_verdict() {
    let skew = "Not serializable: write skew";
    for (arguments, code, text) in [
        ("failed-cas.edn", 0, "Linearizable: 2 operations"),
        ("failed-cas.edn --failed-cas mismatch", 1, "cas register 6 7 → mismatch"),
        ("failed-cas-exception.edn", 0, "Linearizable"),
        ("failed-cas-exception.edn --failed-cas mismatch", 0, "Linearizable"),
        ("never-written.edn --promise strict_serializable", 1, "read stock = 999"),
        ("never-written.edn --promise read-uncommitted", 1, "never written"),
        ("never-written.edn --promise strict_serializable --initial 999", 0, "Strict"),
        ("never-written.edn --initial stock=999", 0, "Serializable"),
        ("never-written.edn --initial stok=999", 2, "`stok` has an initial value"),
        ("text-for-number.edn", 1, "get register → \"6\""),
        ("nothing-succeeded.edn", 3, "no call succeeded"),
        ("value-field-missing.jsonl", 2, "line 1: an event lacks its `value`"),
        ("clients-concatenated.jsonl", 1, "not in order of time (line 3)"),
        ("named-client.txt", 1, "c1 get register → 99"),
        ("cr-line-ends.txt", 1, "Not linearizable"),
        ("write-value-in-answer.edn", 0, "put register 6"),
        ("log-with-results.log", 0, "Read 4 events, ignored 0, and skipped 2 other lines."),
        ("log-local-encoding.log", 0, "Linearizable: 2 operations"),
        ("read-call-has-value.edn", 0, "Linearizable: 2 operations"),
        ("only-answers.edn", 1, skew),
        ("no-process.edn", 1, skew),
        ("level-with-hyphen.edn --promise snapshot-isolation", 0, "Snapshot isolation"),
        ("nemesis-map-key.edn", 0, "Read 4 events, ignored 1 of the nemesis"),
        ("string-with-line-break.edn", 0, "Linearizable: 2 operations"),
        ("wrapped-history.edn", 0, "Linearizable: 2 operations"),
        ("utf16-history.edn", 0, "Linearizable: 2 operations"),
        ("other-workload.edn", 2, "`enqueue` is not supported; expected `read`"),
        ("slow-verdict.txt", 1, "p0 get register → 1, called at event 1"),
    ] {
        run(&format!("history {arguments}"), "").is(code, &[text]);
    }
}

#[test]
fn values_of_different_types_differ() {
    for (written, read) in [("6", "6.0"), (":a", "\"a\""), ("true", "\"true\""), ("nil", "\"\"")] {
        calls("", &[&format!("write {written}"), &format!("read nil > ok {read}")]).is(1, &[]);
        let (write, read) = (format!("txn [[:w :x {written}]]"), format!("txn [[:r :x {read}]]"));
        calls("", &[&write, &read]).is(1, &["never written"]);
    }
    calls("", &["write 6N", "read nil > ok 6"]).is(0, &[]);
    calls("", &["write [1 5]", "read [\"1\" nil] > ok [\"1\" nil]"]).is(0, &[]);
    calls("", &["txn [[:append 1 6]]", "txn [[:r 1 [\"6\"]]]"]).is(1, &["never written"]);
}

#[test]
fn keys_start_as_nil_unless_a_value_is_given() {
    let from_nil = ["cas [nil 1]", "read nil > ok 1", "cas [1 nil]", "read nil"];
    calls("", &from_nil).is(0, &["cas register nil 1"]);
    calls("--initial 0", &from_nil).is(1, &[]);

    let keyed = ["cas [:x [0 1]]", "read [:y nil] > ok [:y 7]"];
    calls("", &keyed).is(1, &[]);
    calls("--initial 0", &keyed).is(1, &["on `y`"]);
    calls("--initial 0 --initial y=7", &keyed).is(0, &[]);

    // A stale read of the initial value is sequential, and a read of nil is not.
    let weak = "--initial 0 --promise sequential";
    calls(weak, &["write 1", "read nil > ok 0"]).is(0, &["As promised"]);
    calls(weak, &["write 1", "read nil > ok nil"]).is(1, &[]);
    calls("--initial 0", &["txn [[:r :x nil]]"]).is(1, &[]);
}

#[test]
fn a_failed_call_has_no_effect() {
    calls("", &["write 1", "write 2 > fail 2", "read nil > ok 2"]).is(1, &[]);
    calls("", &["write 1", "write 2 > info 2", "read nil > ok 2"]).is(0, &[]);
    calls("", &["write 2 > fail 2", "cas [1 2] > fail [1 2]"]).is(3, &["no call succeeded"]);
}

#[test]
fn what_would_be_misread_is_an_error() {
    let event = |kind: &str, rest: &str| format!("{{:process 0 :type :{kind} {rest}}}\n");
    let pair = |call: &str, end: &str| event("invoke", call) + &event("ok", end);
    for (text, why) in [
        (pair(":f :read :value nil", ":f :read"), "line 2: an event lacks its `value`"),
        (pair(":f :write :key 1", ":f :write :key 1"), "line 1: an event lacks its `value`"),
        (pair(":f :txn :value []", ":f :txn"), "line 2: an event lacks its `value`"),
        (pair(":value 1", ":value 1"), "`1` is not supported"),
        (pair(":f :write :value 1", ":f :write :value 2"), "line 2: the value differs"),
        (pair(":f :enqueue :value {:a 1}", ":f :enqueue"), "`enqueue` is not supported"),
        (
            format!("[{}", pair(":f :read", ":f :read :value nil")),
            "line 1: this list is not closed",
        ),
        (format!("Results:\n{}", pair(":f :read", ":f :read")), "line 1: this is not an event"),
        ("0 :invoke :write\n0 :ok :write\n".into(), "line 1: an event lacks its `value`"),
        ("a - 0\t:invoke\t:read\tnil\na - 0\t:o\n".into(), "line 2: this is not an event"),
    ] {
        run("history -", &text).is(2, &[why]);
    }
    run("history -", b"0 :invoke :write \"\xe9\"\n").is(2, &["line 1: a value is not UTF-8"]);
}

#[test]
fn a_replacement_character_is_a_letter_like_any_other() {
    let ids = "0 :invoke :generate nil\n0 :ok :generate \"\u{fffd}-n0\"\n".repeat(2);
    let utf16 = Vec::from_iter(ids.encode_utf16().flat_map(u16::to_le_bytes));
    let escaped = ids.replace('\u{fffd}', "\\ufffd");
    let with_bad_note = [b"caf\xe9\n", ids.as_bytes()].concat();
    for file in [ids.into_bytes(), utf16, escaped.into_bytes(), with_bad_note] {
        run("history -", file).is(1, &["the id \u{fffd}-n0 a second time"]);
    }
    let stale = "0 :invoke :write \"\u{fffd}\"\n0 :ok :write \"\u{fffd}\"\n0 :invoke :read nil\n0 :ok :read nil\n";
    run("history -", stale).is(1, &["Not linearizable"]);
}

#[test]
fn small_inversions_of_time_keep_the_order_of_the_file() {
    let history = |read_at: u32| {
        let event = |process, kind, f, value, time| {
            format!("{{:process {process} :type :{kind} :f :{f} :value {value} :time {time}}}\n")
        };
        [
            event(1, "invoke", "read", "nil", read_at),
            event(0, "invoke", "write", "1", 10),
            event(0, "ok", "write", "1", 20),
            event(1, "ok", "read", "nil", 1_000),
        ]
        .concat()
    };
    assert!(!run("history -", history(21)).is(0, &[]).out.contains("order of time"));
    run("history -", history(900)).is(1, &["not in order of time (line 2)"]);
}

#[test]
fn a_log_that_quotes_events_in_its_results_is_read_once() {
    let events = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n:nemesis\t:info\t:start\t\"[cut\n";
    let logged: String =
        events.lines().map(|line| format!("INFO jepsen.util - {line}\n")).collect();
    let results = "Linearizable prefix was:\n0\t:invoke\t:write\t1\n{:op {:type :ok :f :read}}\n";
    let report = run("history - --json", logged + results).is(0, &[]).json();
    let counts = ["events_read", "events_ignored", "lines_skipped"].map(|name| &report[0][name]);
    assert_eq!(counts, [2, 1, 3]);
}

#[test]
fn answers_alone_say_nothing_about_real_time_between_processes() {
    let history = |reader: u32| {
        format!(
            "{{:process 0 :type :ok :value [[:append :x 1]]}}\n\
             {{:process {reader} :type :ok :value [[:r :x nil]]}}\n"
        )
    };
    run("history - --promise strong-serializable", history(1)).is(0, &[]);
    run("history - --promise strong-serializable", history(0)).is(1, &[]);
}

#[test]
fn a_level_is_called_the_strongest_only_if_the_others_are_refuted() {
    // Either of two writes explains the first read, which leaves the weak levels open.
    let open =
        ["txn [[:w :x 1]]", "txn [[:w :x 1]]", "txn [[:w :x 2]]", "txn [[:r :x 1] [:r :x 2]]"];
    let ran = calls("", &open);
    ran.is(1, &["Undecided: read uncommitted, read committed, monotonic atomic view."]);
    assert!(!ran.out.contains("strongest"), "{}", ran.out);
    assert_eq!(calls("--json", &open).json()[0]["undecided"][1], "read_committed");
}

#[test]
fn json_is_printed_for_errors_too() {
    let error = run("history other-workload.edn --json", "").is(2, &[]).json();
    assert!(error["error"].as_str().is_some_and(|error| error.contains("`add`")), "{error}");
    run("explore ping-first --timeout 1s", "").is(2, &["has no option `--timeout`"]);
}
