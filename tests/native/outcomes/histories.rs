//! The outcomes of `history`.

use super::{FAILS, HOLDS, UNDECIDED, case, expect};

/// Returns a history, given its events as `process type function value` with `; ` between them.
fn history(events: &str) -> String {
    let line = |event: &str| {
        let [process, kind, function, value] = *Vec::from_iter(event.splitn(4, ' ')) else {
            panic!("{event}")
        };
        format!("{{:process {process}, :type :{kind}, :f :{function}, :value {value}}}\n")
    };
    events.split("; ").map(line).collect()
}

#[test]
fn a_counter_is_checked_however_many_additions_lack_an_answer() {
    let text = case("counter-odd-sum.edn");
    expect("history -", &text, FAILS, "cannot add up to");
    expect("history -", &text.replace(":value 7", ":value 8"), HOLDS, "Valid");
}

#[test]
fn a_counter_with_too_many_sums_is_undecided() {
    let deltas = (1..=40).map(|it: i64| 1_000 * (it.pow(5) * 7_919 % 999_983));
    let events = deltas.clone().zip(1..).map(|(delta, it)| format!("{it} invoke add {delta}; "));
    let sum = deltas.sum::<i64>() / 2_000 * 1_000;
    let events = String::from_iter(events) + &format!("0 invoke read nil; 0 ok read {sum}");
    expect("history -", &history(&events), UNDECIDED, "too many sums");
}

#[test]
fn a_failed_read_does_not_hide_a_stale_sum() {
    let stale = "0 invoke add 5; 0 ok add 5; 0 invoke read nil; 0 ok read 5; \
        1 invoke read nil; 1 ok read 0";
    let then = |end| history(&format!("{stale}; 1 invoke read nil; 1 {end}"));
    expect("history -", &history(stale), FAILS, "Invalid");
    expect("history -", &then("fail read nil"), UNDECIDED, "no later read of it succeeds");
    expect("history -", &then("info read nil"), UNDECIDED, "no later read of it succeeds");
    expect("history -", &then("ok read 5"), HOLDS, "Valid");
    for (process, end) in [(1, "fail"), (2, "fail"), (2, "info")] {
        let addition = format!("{process} invoke add 3; {process} {end} add 3");
        let events = format!("{stale}; {addition}; 0 invoke read nil; 0 ok read 5");
        expect("history -", &history(&events), UNDECIDED, "no later read of it succeeds");
    }
}

#[test]
fn a_history_that_tests_no_update_is_undecided() {
    expect("history -", &case("kafka-no-send.edn"), UNDECIDED, "no send succeeded");
    expect("history -", &case("broadcast-only-reads.edn"), UNDECIDED, "no read began after");
    let early = "0 invoke read nil; 0 ok read 0; 1 invoke add 2; 1 ok add 2";
    expect("history -", &history(early), UNDECIDED, "no read began after");
}

#[test]
fn no_read_may_show_an_update_that_fails_later() {
    for value in ["2", "[2]"] {
        let events = format!("0 invoke add 2; 1 invoke read nil; 1 ok read {value}; 0 fail add 2");
        expect("history -", &history(&events), FAILS, "Invalid");
    }
}

#[test]
fn a_set_may_not_invent_a_text() {
    let events = r#"0 invoke add 2; 0 ok add 2; 1 invoke read nil; 1 ok read [2 "x"]"#;
    expect("history -", &history(events), FAILS, "a read lists");
}

#[test]
fn porcupines_linearization_tells_a_timeout_from_a_read_of_nothing() {
    let page = case("porcupine-timed-out-read.html");
    expect("history -", &page, HOLDS, "Linearizable");
    let stale = page.replace(r#",{"Index":1,"StateDescription":"1"}"#, "");
    expect("history -", &stale, FAILS, "Not linearizable");
}

#[test]
fn the_answer_to_a_transaction_has_the_steps_of_its_call() {
    let answered =
        |steps| history(&format!("0 invoke txn [[:w 1 1] [:r 2 nil]]; 0 ok txn {steps}"));
    expect("history -", &answered("[[:w 1 1] [:r 2 nil]]"), HOLDS, "Serializable");
    for steps in ["[[:w 1 1]]", "[[:w 1 2] [:r 2 nil]]", "[[:w 1 1] [:r 3 nil]]"] {
        expect("history -", &answered(steps), 2, "line 2: this answer has other steps");
    }
}

#[test]
fn reads_that_agree_on_nothing_do_not_confirm_eventual_consistency() {
    let events = "0 invoke write 1; 0 ok write 1; 1 invoke read nil; 1 ok read nil; \
                  2 invoke read nil; 2 ok read nil";
    expect("history - --promise eventual", &history(events), UNDECIDED, "still find nothing");
}
