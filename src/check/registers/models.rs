//! The models: whose operations a view contains, and which order it has to keep.

use super::history::{Call, End, History};
use super::order::Order;
use super::view::{Item, View};
use crate::service::Consistency;

/// Longer histories are not judged: the orders of their calls grow with the square of the length.
const CALLS_MAX: usize = 400;

/// The verdict for one model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Finding {
    /// The history satisfies it.
    Satisfied,
    /// These calls violate it.
    Violated(Vec<usize>),
    /// The work limit was reached.
    Undecided,
    /// The history neither proves nor refutes it, for this reason.
    Open(&'static str),
}

/// The write that each call reads, by its place; `None` where that is open, or the initial value.
type Sources = Vec<Option<usize>>;

/// Judges a history by a model.
pub(super) async fn judge(history: &History, model: Consistency, budget: &mut u64) -> Finding {
    let siblings = history.calls.iter().position(|call| !call.siblings.is_empty());
    match (model, siblings) {
        (Consistency::Eventual, _) | (_, None) => judge_values(history, model, budget).await,
        // A single order of all writes leaves a single value.
        (Consistency::Sequential, Some(read)) => Finding::Violated(vec![read]),
        // Views do not cover siblings, but the other reads can still contradict each other.
        _ => match judge_values(history, model, budget).await {
            Finding::Satisfied => Finding::Open("a read returned several values"),
            other => other,
        },
    }
}

/// Judges a history by a model. Reads of siblings are not part of any view.
async fn judge_values(history: &History, model: Consistency, budget: &mut u64) -> Finding {
    if history.calls.len() > CALLS_MAX {
        return Finding::Undecided;
    }
    let reads = (0..history.calls.len()).filter(|&call| counts(&history.calls[call]));
    let choices: Vec<(usize, Vec<Option<usize>>)> =
        reads.map(|read| (read, history.sources(read))).collect();
    if let Some((read, _)) = choices.iter().find(|(_, sources)| sources.is_empty()) {
        return Finding::Violated(vec![*read]);
    }
    if model == Consistency::Eventual {
        return converges(history);
    }
    let mut sources: Sources = vec![None; history.calls.len()];
    for (read, choices) in &choices {
        if let [Some(only)] = choices[..] {
            sources[*read] = Some(only);
        }
    }
    // A view is easier to find with only the certain sources than with all of them.
    match satisfied(history, model, &sources, budget).await {
        Some(Ok(())) => {}
        Some(Err(calls)) => return Finding::Violated(calls),
        None => return Finding::Undecided,
    }
    let open: Vec<&(usize, Vec<Option<usize>>)> =
        choices.iter().filter(|(_, choices)| choices.len() > 1).collect();
    if open.is_empty() || !matches!(model, Consistency::Causal | Consistency::WritesFollowReads) {
        return Finding::Satisfied;
    }
    let mut chosen = vec![0; open.len()];
    loop {
        let Some(left) = budget.checked_sub(1) else { return Finding::Undecided };
        *budget = left;
        for ((read, choices), chosen) in open.iter().zip(&chosen) {
            sources[*read] = choices[*chosen];
        }
        match satisfied(history, model, &sources, budget).await {
            Some(Ok(())) => return Finding::Satisfied,
            Some(Err(_)) => {}
            None => return Finding::Undecided,
        }
        // The next combination, as an odometer counts.
        let Some(wheel) = (0..open.len()).find(|&at| chosen[at] + 1 < open[at].1.len()) else {
            return Finding::Violated(open.iter().map(|(read, _)| *read).collect());
        };
        chosen[..wheel].fill(0);
        chosen[wheel] += 1;
    }
}

/// Returns true if what a call read is part of what a model has to explain.
fn counts(call: &Call) -> bool {
    call.done() && call.read.is_some()
}

/// Compares the *final* reads: the last one of each client and key, if no write of the key follows.
/// A difference proves a violation only after a quiet phase.
fn converges(history: &History) -> Finding {
    let calls = &history.calls;
    let reads = |call: &Call| call.write.is_none() && (counts(call) || !call.siblings.is_empty());
    let is_final = |&at: &usize| {
        let mut later = calls[at + 1..].iter().filter(|later| later.key == calls[at].key);
        let outdates = |later: &Call| match later.write {
            Some(_) => later.end != End::Refused,
            None => later.client == calls[at].client && reads(later),
        };
        reads(&calls[at]) && !later.any(outdates)
    };
    let finals: Vec<usize> = (0..calls.len()).filter(is_final).collect();
    let (mut compared, mut differ) = (false, false);
    for (place, &late) in finals.iter().enumerate() {
        for &early in finals[..place].iter().filter(|&&it| calls[it].key == calls[late].key) {
            let agree = calls[early].agrees_with(&calls[late]);
            if !agree && calls[early].quiet && calls[late].quiet {
                return Finding::Violated(vec![early, late]);
            }
            compared = true;
            differ |= !agree;
        }
    }
    match (compared, differ) {
        (true, false) => Finding::Satisfied,
        (true, true) => Finding::Open("the last reads differ, but no quiet phase came before them"),
        (false, _) => Finding::Open("no two clients have read a key after its last write"),
    }
}

/// Looks for every view that a model asks for. The error is a small set of calls that contradict
/// each other.
async fn satisfied(
    history: &History,
    model: Consistency,
    sources: &Sources,
    budget: &mut u64,
) -> Option<Result<(), Vec<usize>>> {
    let order = order(history, model, sources);
    let cycle = order.cycle();
    if !cycle.is_empty() {
        return Some(Err(cycle));
    }
    let clients: Vec<Option<usize>> = match model {
        Consistency::Sequential => vec![None],
        _ => (0..history.clients()).map(Some).collect(),
    };
    for client in clients {
        let view = view(history, client, sources, &order);
        if view.items.iter().all(|item| item.read.is_none()) {
            continue;
        }
        if !view.exists(budget).await? {
            return Some(Err(smallest(view, budget).await));
        }
    }
    Some(Ok(()))
}

/// The order that the views of a model have to keep.
fn order(history: &History, model: Consistency, sources: &Sources) -> Order {
    use Consistency::{
        Causal, MonotonicReads, MonotonicWrites, Pram, ReadYourWrites, Sequential,
        WritesFollowReads,
    };
    let calls = &history.calls;
    let mut order = Order::new(calls.len());
    for (late, call) in calls.iter().enumerate().filter(|(_, call)| call.end != End::Refused) {
        // A call without an answer may take effect later than what its client does next.
        let own = |&it: &usize| calls[it].client == call.client && calls[it].done();
        for early in (0..late).rev().filter(own) {
            let (reads, writes) = (calls[early].read.is_some(), calls[early].write.is_some());
            let keeps = match model {
                Sequential | Causal | Pram => true,
                ReadYourWrites => writes && call.read.is_some(),
                MonotonicReads => reads && call.read.is_some(),
                MonotonicWrites => writes && call.write.is_some(),
                _ => false,
            };
            if keeps {
                order.add(early, late);
            }
            if let (WritesFollowReads, Some(source), true) =
                (model, sources[early], call.write.is_some())
                && source != late
            {
                order.add(source, late);
            }
        }
        if let (Causal, Some(source)) = (model, sources[late]) {
            order.add(source, late);
        }
    }
    order
}

/// A view: what a client did and what the others wrote; without a client, what all did.
fn view(history: &History, client: Option<usize>, sources: &Sources, order: &Order) -> View {
    let mut items = Vec::new();
    for (place, call) in history.calls.iter().enumerate() {
        let own = client.is_none_or(|client| client == call.client);
        let read = call.read.clone().filter(|_| own && call.done());
        if call.end == End::Refused || read.is_none() && call.write.is_none() {
            continue;
        }
        // A write without an answer has happened if it was read.
        let required = call.done() || sources.contains(&Some(place));
        items.push(Item { call: place, key: call.key, read, write: call.write.clone(), required });
    }
    let places: Vec<usize> = items.iter().map(|item| item.call).collect();
    View { order: order.of(&places), items, keys: history.keys() }
}

/// Removes irrelevant calls from a view that does not exist. The others contradict each other.
async fn smallest(mut view: View, budget: &mut u64) -> Vec<usize> {
    let mut left = *budget / 2;
    *budget -= left;
    let mut material = vec![true; view.items.len()];
    // The latest reads first, so that the first contradiction remains.
    for at in (0..view.items.len()).rev() {
        if view.items[at].read.is_none() {
            continue;
        }
        let mut other = view.clone();
        other.items[at].read = None;
        if other.exists(&mut left).await == Some(false) {
            material[at] = false;
            view = other;
        }
    }
    for (at, material) in material.iter_mut().enumerate() {
        if view.items[at].write.is_none() || view.items[at].read.is_some() {
            continue;
        }
        let mut other = view.clone();
        other.items[at].required = false;
        other.order.free(at);
        *material = other.exists(&mut left).await != Some(false);
        if !*material {
            view = other;
        }
    }
    *budget += left;
    let calls = view.items.iter().zip(&material).filter(|(_, material)| **material);
    calls.map(|(item, _)| item.call).collect()
}
