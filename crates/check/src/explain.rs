//! Explains a verdict in words, for a page or a terminal.

use std::collections::BTreeMap;

use super::history::{UntypedCall, UntypedHistory, ranks};
use super::key::{KeyCall, Saw};
use super::linearizability::{Conflict, Effect, Undecided, Verdict};

/// How many operations of an order or a contradiction are written out.
const LINES_MAX: usize = 40;
/// Up to this number of answers, the text says which came before which call.
const FEW: usize = 6;
/// How many rows of a state are written out.
const ROWS_MAX: usize = 4;

/// Says what was found and why: a headline, then details, one per line. `when` formats a position
/// of the history so that it fits after "at": `step 12`, `0.8s`.
pub fn explain(
    history: &dyn UntypedHistory,
    verdict: &Verdict,
    when: impl Fn(u64) -> String,
) -> Vec<String> {
    match verdict {
        Verdict::Linearizable(effects) => explain_order(history, effects, &when),
        Verdict::NotLinearizable(conflict) => explain_conflict(history, conflict, &when),
        Verdict::Undecided(undecided) => explain_undecided(undecided),
    }
}

fn explain_order(
    history: &dyn UntypedHistory,
    effects: &[Effect],
    when: &dyn Fn(u64) -> String,
) -> Vec<String> {
    let mut lines = vec![match effects.len() {
        0 => "Linearizable: nothing was answered.".to_string(),
        1 => "Linearizable: one operation took effect.".to_string(),
        n => {
            format!("Linearizable: {n} operations took effect one after the other, in this order.")
        }
    }];
    for (place, effect) in effects.iter().take(LINES_MAX).enumerate() {
        let (line, at) = (history.line(effect.call), when(effect.at));
        lines.push(format!("  {}. {line}, from {at} on", place + 1));
    }
    if effects.len() > LINES_MAX {
        lines.push(format!("  … and {} more", effects.len() - LINES_MAX));
    }
    let mut open: Vec<bool> =
        history.bare().iter().map(|call| !call.refused && call.answered_at.is_none()).collect();
    effects.iter().for_each(|effect| open[effect.call] = false);
    match open.iter().filter(|open| **open).count() {
        0 => {}
        1 => lines.push("One call without an answer may not have taken effect.".to_string()),
        n => lines.push(format!("{n} calls without an answer may not have taken effect.")),
    }
    lines
}

/// The first line of the explanation of a violation in a part with that many calls.
#[doc(hidden)]
pub fn headline(part: Option<&str>, calls: usize) -> String {
    let about = on(part);
    match calls {
        1 => format!("Not linearizable: the only operation{about} cannot give this answer."),
        n => {
            format!("Not linearizable: no order of the {n} operations{about} explains the answers.")
        }
    }
}

fn explain_conflict(
    history: &dyn UntypedHistory,
    conflict: &Conflict,
    when: &dyn Fn(u64) -> String,
) -> Vec<String> {
    let bare = history.bare();
    let Listed { answers, repeated } = listed(history, &conflict.answers);
    let mut lines = vec![headline(conflict.part.as_deref(), conflict.calls)];
    if let ([], [first, .., last]) = (&*answers, &*conflict.answers) {
        let [first, last] =
            [first, last].map(|&it| bare[it].answered_at.map_or(String::new(), when));
        let count = conflict.answers.len();
        lines.push(format!("{count} answers between {first} and {last} contradict each other."));
        lines.push(String::from(match conflict.minimal {
            true => "Each of them is needed for that.",
            false => "The work ran out before the few that may suffice were found.",
        }));
        return lines;
    }
    lines.push(String::from(match answers.len() {
        1 => "This answer is wrong, regardless of the other answers:",
        count if count > FEW && !conflict.minimal => {
            "These answers contradict each other (a smaller set may do so too):"
        }
        _ if repeated.is_empty() => {
            "These answers contradict each other, regardless of the other answers:"
        }
        _ => "These answers contradict each other, together with earlier ones like them:",
    }));
    for &call in &answers {
        let answered = bare[call].answered_at.map_or(String::new(), when);
        let called = when(bare[call].called_at);
        lines.push(format!("  {}, called at {called}, answered at {answered}", history.line(call)));
    }
    // The answers are listed in their order. If there are many, that has to suffice.
    let few = if answers.len() <= FEW { &*answers } else { &[] };
    for (earlier, later) in precedences(&bare, few) {
        let (earlier, later) = (history.asked(earlier), history.asked(later));
        lines.push(format!("  {earlier} was answered before {later} was called."));
    }
    for (last, count) in repeated {
        let others = match count {
            1 => "1 other call that could store the same value was".to_string(),
            _ => format!("{count} other calls that could store the same value were"),
        };
        let last = history.asked(last);
        lines.push(format!("  Before {last} was answered, {others} answered too."));
    }
    lines.extend(explain_wrong(history, &bare, conflict));
    lines
}

/// The answers of a contradiction as an explanation lists them.
#[doc(hidden)]
pub struct Listed {
    /// Those that are written out. None are if they are too many: a part of them proves nothing.
    pub answers: Vec<usize>,
    /// Those of them that stand for earlier writes of the same value, with the number of these.
    repeated: Vec<(usize, usize)>,
}

/// A stale value is explained by all its earlier writes. Of the writes of one value that
/// ended while none of the other calls was under way, and with none of them in between, this lists only
/// the last. `answers` are in the order in which they came.
#[doc(hidden)]
pub fn listed(history: &dyn UntypedHistory, answers: &[usize]) -> Listed {
    let bare = history.bare();
    let stored = |call: usize| history.key_call(call)?.stores();
    let mut writes = BTreeMap::<_, Vec<usize>>::new();
    for &call in answers.split_last().map_or(answers, |(_, earlier)| earlier) {
        stored(call).into_iter().for_each(|value| writes.entry(value).or_default().push(call));
    }
    writes.retain(|_, calls| calls.len() > 1);
    let mut is_repeated = vec![false; bare.len()];
    writes.values().flatten().for_each(|&call| is_repeated[call] = true);
    let others = || answers.iter().filter(|&&call| !is_repeated[call]).map(|&call| bare[call]);
    let mut starts: Vec<Option<u64>> = others().map(|call| Some(call.called_at)).collect();
    starts.sort_unstable();
    let ends: Vec<Option<u64>> = others().map(|call| call.answered_at).collect();
    let gap = |call: usize| {
        let count = |moments: &[_]| moments.partition_point(|&at| at < bare[call].answered_at);
        Some(count(&starts)).filter(|&begun| begun == count(&ends))
    };

    let (mut is_hidden, mut repeated) = (vec![false; bare.len()], Vec::new());
    for calls in writes.values() {
        for run in calls.chunk_by(|&one, &next| gap(one).is_some() && gap(one) == gap(next)) {
            if let [earlier @ .., last] = run
                && !earlier.is_empty()
            {
                earlier.iter().for_each(|&call| is_hidden[call] = true);
                repeated.push((*last, earlier.len()));
            }
        }
    }
    let answers: Vec<usize> = answers.iter().copied().filter(|&call| !is_hidden[call]).collect();
    Listed { answers: if answers.len() > LINES_MAX { Vec::new() } else { answers }, repeated }
}

/// Says why the last answer cannot be given, as far as that is known.
fn explain_wrong(
    history: &dyn UntypedHistory,
    bare: &[UntypedCall],
    Conflict { part, wrong, before, .. }: &Conflict,
) -> Option<String> {
    let (asked, ranks) = (history.asked(*wrong), ranks(bare));
    let end = ranks[*wrong].1?;
    let is_in_part = |call: &usize| part.is_none() || history.part(*call) == part.as_deref();
    let mut others = (0..bare.len()).filter(|call| call != wrong).filter(is_in_part);

    let begun = others.clone().filter(|&call| !bare[call].refused && ranks[call].0 < end);
    if let Some(KeyCall { saw: Saw::Value(value), initial, .. }) = history.key_call(*wrong)
        && value != initial
        && begun.filter_map(|call| history.key_call(call)).all(|it| !it.may_leave(value))
    {
        let value = value.unwrap_or("nil");
        return Some(format!("No call that may have taken effect by then stores {value}."));
    }
    if before.is_empty() && others.any(|call| ranks[call].1.is_some_and(|other| other < end)) {
        return None;
    }
    if before.contains(wrong) {
        // The earlier answers need this call, but with a different answer.
        return Some(format!("Without the answer to {asked}, the answers so far are consistent."));
    }
    let (rows, out) = history.replay(before, *wrong);
    let rows = rows.iter().take(ROWS_MAX);
    let rows: Vec<String> = rows.map(|(key, value)| format!("{key} = {value}")).collect();
    let found = if rows.is_empty() { "nothing stored".to_string() } else { rows.join(", ") };
    Some(match before.last() {
        Some(&last) => format!(
            "The earlier answers fit an order that ends with {}. It leaves {found}, \
             after which {asked} would answer {out}.",
            history.line(last)
        ),
        None if history.key_call(*wrong).is_some_and(|call| call.initial.is_some()) => {
            format!("With the initial value, {asked} would answer {out}.")
        }
        None => format!("With {found}, {asked} would answer {out}."),
    })
}

fn explain_undecided(undecided: &Undecided) -> Vec<String> {
    let Undecided { part, answers, explained } = undecided;
    let about = on(part.as_deref());
    vec![
        format!("Undecided: too many orders of the operations{about} to try them all."),
        format!("Some order explains the first {explained} of {answers} answers."),
    ]
}

/// Returns which answers came before which calls, without the pairs that follow from others.
fn precedences(bare: &[UntypedCall], calls: &[usize]) -> Vec<(usize, usize)> {
    let ranks = ranks(bare);
    let before = |a: usize, b: usize| ranks[a].1.is_some_and(|end| end < ranks[b].0);
    let mut pairs = Vec::new();
    for &a in calls {
        for &b in calls {
            let direct = || !calls.iter().any(|&c| before(a, c) && before(c, b));
            if before(a, b) && direct() {
                pairs.push((a, b));
            }
        }
    }
    pairs
}

fn on(part: Option<&str>) -> String {
    part.map_or_else(String::new, |part| format!(" on `{part}`"))
}
