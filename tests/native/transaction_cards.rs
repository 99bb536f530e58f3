//! What the cards of the transaction protocols say at the turning points of their stories.

use interleave::scenario::library;
use interleave::sim::session::Watch;
use interleave::types::MILLISECOND;
use interleave::view::{CardLine, Chip};

/// Each server as `name (role): line | line`, then the remark. Tentative values are in brackets.
fn stage(id: &str, at_ms: u64) -> Vec<String> {
    let scenario = library::find(id).expect(id).scenario().expect("the library reads");
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    session.run_to(at_ms * MILLISECOND, u64::MAX);
    let (board, cast) = (session.board(), session.cast());

    let chip = |chip: &Chip| match chip.tentative {
        true => format!("[{}]", chip.text),
        false => chip.text.clone(),
    };
    let line = |line: &CardLine| match line {
        CardLine::Value(value) => chip(value),
        CardLine::Sequence(chips) | CardLine::Set(chips) => {
            chips.iter().map(chip).collect::<Vec<_>>().join(", ")
        }
        CardLine::Text(text, _) => cast.retell(text),
        other => panic!("an unknown line: {other:?}"),
    };
    let cards = session.names().servers().zip(&board.cards).map(|(node, card)| {
        let lines: Vec<String> = card.lines.iter().map(line).collect();
        format!("{} ({}): {}", cast.name(node), card.role, lines.join(" | "))
    });
    cards.chain(board.remark.as_ref().map(|remark| remark.text.clone())).collect()
}

#[test]
fn blocked_participants_show_their_locks_and_who_waits() {
    assert_eq!(
        stage("atomic-commit-coordinator-crash", 600),
        [
            "Coordinator (): no decision | in its log",
            "Bank B (blocked): Bob: 100 | [locked: add 30] | has voted yes",
            "Bank A (blocked): Alice: 100 | [locked: take 30] | Clerk has to wait",
            "No money is missing",
        ]
    );
}

#[test]
fn different_decisions_show_the_missing_money() {
    assert_eq!(
        stage("atomic-commit-flaw-decide-by-timeout", 1_100)[1..],
        ["Bank B (aborted): Bob: 100", "Bank A (committed): Alice: 70", "30 is missing"]
    );
}

#[test]
fn a_transfer_leaves_the_books_off_the_cards() {
    assert_eq!(stage("atomic-commit-consensus", 300)[3], "Bank C (): Carol: 100");
}

#[test]
fn money_between_two_steps_of_a_saga_is_in_transit() {
    assert_eq!(stage("saga-isolation", 125)[4], "30 is in transit");
}

#[test]
fn a_saga_shows_the_refused_step_and_the_one_to_undo() {
    assert_eq!(
        stage("saga-refused", 355)[..3],
        [
            "Orchestrator (): undo step 1 | Alice buys a book",
            "Stock (step done): 1 book | book taken",
            "Payment (refused): Alice: 20 | Alice cannot pay 30",
        ]
    );
}

#[test]
fn a_payment_is_shown_as_double_only_if_it_is() {
    assert_eq!(stage("idempotence-key", 450)[0], "Payment (): Alice: 70, Carol: 130 | key 1");
    assert_eq!(
        stage("idempotence-no-key", 450)[0],
        "Payment (paid twice): Alice: 40, Carol: 160 | each try looked new"
    );
}

#[test]
fn records_that_are_not_on_disk_are_tentative() {
    assert_eq!(
        stage("write-ahead-log-undo", 220),
        [
            "Database (): [Alice: 70], [Bob: 130], Carol: 100 | 1 page not on disk | bob +30, [alice -30]"
        ]
    );
}

#[test]
fn the_database_shows_open_changes_and_who_waits() {
    assert_eq!(
        stage("mvcc-lost-update-stopped", 450),
        ["Database (snapshots): stock = 10 | [stock = 9] | Shop B waits for Shop A"]
    );
}
