//! Maelstrom's workloads. The verdicts follow from the checkers of Jepsen and Maelstrom.

use super::run;

/// Checks lines of the form `calls => exit code, text` as `history.txt` and as `history.edn`. A call is
/// `process function value -> answer`, and its answer may be `ok`, `fail` or `info`.
fn check(options: &str, table: &str) {
    for line in table.trim().lines() {
        let (calls, verdict) = line.trim().split_once(" => ").unwrap();
        let (mut txt, mut edn) = (String::new(), String::new());
        for (call, answer) in calls.split("; ").map(|call| call.split_once(" -> ").unwrap()) {
            let [process, f, value] = Vec::from_iter(call.splitn(3, ' '))[..] else {
                panic!("{call}")
            };
            let end = if ["ok", "fail", "info"].contains(&answer) {
                (answer, value)
            } else {
                ("ok", answer)
            };
            for (kind, value) in [("invoke", value), end] {
                txt += &format!("{process}\t:{kind}\t:{f}\t{value}\n");
                edn += &format!("{{:type :{kind}, :process {process}, :f :{f}, :value {value}}}\n");
            }
        }
        let (code, text) = verdict.split_once(", ").unwrap();
        for file in [txt, edn] {
            run(&format!("history -{options}"), file).is(code.parse().unwrap(), &[text]);
        }
    }
}

#[test]
fn echoes_and_ids() {
    let table = r#"
        0 echo "a 1" -> {:type "echo_ok", :echo "a 1", :in_reply_to 1} => 0, Valid echo history
        0 echo "a" -> {:echo "b"} => 1, p0 sent “a”, but the node of p0 answers “b”
        0 echo "a" -> info => 1, “a” does not come back
        0 generate nil -> info => 3, no call succeeded
        0 generate nil -> 1; 1 generate nil -> "1"; 0 generate nil -> ["a b"]; 0 generate nil -> ["a" "b"] => 0, Valid unique-ids
        0 generate nil -> {:a 1, :b 2}; 1 generate nil -> {:b 2, :a 1} => 1, which p0 already has"#;
    check("", table);
}

#[test]
fn a_set_has_lost_what_its_last_read_lacks() {
    let table = "
        0 broadcast 0 -> ok; 1 read nil -> nil; 2 broadcast 1 -> info; 1 read nil -> [0 0] => 0, Valid broadcast
        0 broadcast 0 -> ok; 0 read nil -> [0]; 1 read nil -> [] => 1, p1 read → [], on line 6
        0 broadcast 0 -> ok; 1 read nil -> []; 0 read nil -> [0] => 3, lacks it afterwards, and no later read of that process
        0 broadcast 0 -> ok; 1 read nil -> []; 0 read nil -> [0]; 1 read nil -> [0] => 0, Valid broadcast
        0 add 4 -> info; 1 read nil -> #{4}; 1 read nil -> #{} => 1, p1 has read 4, but the node of p1 lacks it afterwards
        0 add 4 -> ok; 1 read nil -> #{4 5} => 1, lists 5, which nobody has added
        0 add 4 -> ok; 1 read nil -> [4.0] => 1, a read lists 4.0, but only whole numbers were added
        0 add 4 -> ok; 1 read nil -> fail => 3, no read succeeded
        1 read nil -> []; 0 add 4 -> ok => 3, no read began after";
    check("", table);
}

#[test]
fn the_final_reads_of_a_counter_have_the_sum() {
    let late = "0 add 5 -> ok; 1 read nil -> 0; 1 read nil -> 5";
    let table = "
        0 add 5 -> ok; 1 add -2 -> info; 0 add 1 -> fail; 0 read nil -> 3; 2 read nil -> 5 => 0, Valid counter
        0 add 5 -> ok; 1 add -2 -> info; 0 read nil -> 4 => 1, cannot add up to
        0 add 5 -> ok; 1 read nil -> 0; 0 read nil -> 5 => 1, after a total of 5 was acknowledged
        0 add 5 -> ok; 1 read nil -> 0; 0 add 1 -> ok => 3, no final read
        0 add 5 -> info; 1 read nil -> fail => 3, no read succeeded";
    check("", &format!("{table}\n{late} => 0, It allows this stale read"));
    check(" --promise linearizable", &format!("{late} => 1, on line 4"));
    check(" --json", &format!("{late} => 0, \"counter\""));
}

#[test]
fn polls_go_on_where_their_process_has_come() {
    let send = |it| format!(r#"0 send [[:send "9" {it}]] -> [[:send "9" [{it}0 {it}]]]"#);
    let poll = |pairs| format!(r#"1 poll [[:poll]] -> [[:poll {{"9" [{pairs}], "8" nil}}]]"#);
    let [first, rest, last] = ["[10 1]", "[20 2] [30 3]", "[30 3]"].map(poll);
    let begun = format!("2 crash nil -> info; {}; {first}", [1, 2, 3].map(send).join("; "));
    let table = format!(
        r#"
        {begun}; {rest} => 0, Valid kafka
        {begun}; {last} => 1, 2 is at offset 20 of key 9, but p1's poll at the node of p1 skips it
        {begun}; 1 assign ["9"] -> ok; {first}; {rest} => 1, goes back to offset 10
        {begun}; 1 assign ["8"] -> ok; 1 assign ["9"] -> ok; {first}; {rest} => 0, Valid kafka
        {begun}; 1 subscribe ["9"] -> ok; {last}; {rest} => 0, Valid kafka
        {begun} => 1, 2 is at offset 20 of key 9, but no poll delivers it"#
    );
    check("", &table);
}

/// Maelstrom's `history.edn` has no answers to the last polls, and numbers as their keys.
#[test]
fn a_poll_without_its_answer_may_have_delivered_anything() {
    let send = |it| format!(r#"0 send [[:send "9" {it}]] -> [[:send "9" [{it} {it}]]]"#);
    let poll = |pairs| format!(r#"1 poll [[:poll]] -> [[:poll {{"9" [{pairs}]}}]]"#);
    let [one, two, three] = [1, 2, 3].map(send);
    let [first, second, third, text] = ["[1 1]", "[2 2]", "[3 3]", r#"[1 "1"]"#].map(poll);
    let (bare, last) = ("1 poll [[:poll]] -> ok", "2 assign [9] -> ok; 2 poll [[:poll]] -> ok");
    let table = format!(
        r#"
        {one}; {first}; {last} => 0, Valid kafka
        {one}; {two}; {first}; {last} => 3, the poll on line 10. Maelstrom writes such answers only to history.txt
        {one}; {two}; {three}; {first}; {bare}; {third}; 1 assign [] -> ok; {second} => 0, Valid kafka
        {one}; {first}; {first}; {last} => 1, goes back to offset 1
        {bare}; {one} => 1, but no poll delivers it
        {one}; {text} => 1, a poll has "1" at offset 1 of key 9, but no client has sent that"#
    );
    check("", &table);
}

/// `jepsen.independent` judges each key by itself.
#[test]
fn sets_and_counters_may_be_under_keys() {
    let counters = "0 add [:a 5] -> ok; 1 add [:b 1] -> ok; 0 read [:a nil] -> [:a 5]";
    let sets = "0 add [1 7] -> ok; 0 add [2 8] -> ok; 1 read [1 nil] -> [1 #{7}]";
    let table = format!(
        "
        {counters}; 1 read nil -> [:b 1]; 2 read nil -> info; 3 read [:c nil] -> [:c nil] => 0, Valid counter
        {counters} => 0, Valid counter
        {counters}; 1 read [:b nil] -> [:b 6] => 1, in key :b, p1 reads 6 at the node of p1, but clients have added only 1
        {counters}; 0 read [:b nil] -> [:b 0] => 1, in key :b, p0 reads 0
        {counters}; 1 read [:b nil] -> [:b 0]; 1 read [:b nil] -> [:b 1] => 0, stale read: in key :b
        {sets}; 1 read [2 nil] -> [2 [8]] => 0, Valid set
        {sets}; 1 read [2 nil] -> [2 [7 8]] => 1, in key 2, the node of p1 lists 7
        {sets}; 1 read [2 nil] -> [2 nil] => 1, in key 2, p0's 8 was acknowledged
        {sets} => 3, in key 2, no read succeeded
        0 add [1 7] -> ok; 0 add [1 8] -> ok; 0 add [1 9] -> ok; 0 read [1 nil] -> [7 8 9] => 0, Valid set"
    );
    check("", &table);

    let call = |f, key, value| {
        let event = |kind| {
            format!(r#"{{"type":"{kind}","process":0,"f":"{f}","key":"{key}","value":{value}}}"#)
        };
        format!("{}\n{}\n", event("invoke"), event("ok"))
    };
    let added = call("add", "a", 2) + &call("add", "b", 3);
    run("history -", added.clone() + &call("read", "a", 2)).is(0, &["Valid counter"]);
    run("history -", added + &call("read", "a", 5)).is(1, &["in key \"a\""]);
}

#[test]
fn the_reason_of_a_failure_may_take_several_lines() {
    let failed =
        "0\t:invoke\t:read\tnil\n0\t:info\t:read\tnil\tMalformed:\n\n{:value\n [1\n  2\n  3]}\n";
    let rest = "1 :invoke :add 1\n1 :ok :add 1\n1 :invoke :read nil\n1 :ok :read [1]\n";
    run("history -", [failed, rest].concat()).is(0, &["Valid set", "skipped 4 other lines"]);
}

#[test]
fn what_no_checker_takes_is_refused_by_name() {
    let table = "
        0 add 1 -> ok; 0 remove 1 -> ok => 2, line 3: `remove` is not supported in the workload `set`
        0 echo Please -> ok => 2, line 1: expected a text in quotes
        0 add [1 2] -> ok; 0 add 3 -> ok => 2, line 3: expected [key value]
        0 add [1 2] -> ok; 0 read [1 nil] -> [2 2] => 2, line 3: the answer to this call has another key
        0 add 1 -> ok; 0 read nil -> 1.5 => 2, line 4: expected a whole number
        0 add 9223372036854775807 -> ok; 0 read nil -> 1 => 2, line 1: expected a number from
        0 poll [[:poll]] -> info; 1 txn [[:poll] [:send 1 2]] -> info => 2, `txn` is not supported in the workload `kafka`";
    check("", table);
    check(" --promise causal", "0 echo 1 -> 1 => 2, causal does not apply to the workload `echo`");
    check(" --initial 3", "0 add 1 -> ok; 0 read nil -> 4 => 2, takes no initial values");
}
