//! What the stage shows: a card for each server, the number of liars, and the words on messages.

use super::proxy::Proxy;
use super::state::{Replica, State};
use super::{Msg, Pbft, Timer, view};
use interleave_blocks::logs::with_tail;
use interleave_blocks::sessions::Command;
use interleave_model::spec::{KeyValue, Service};
use interleave_model::view::{Card, CardLine, Chip, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;

pub(super) fn card(pbft: &Pbft, state: &State, servers: &Servers<'_, Pbft>) -> Card {
    match state {
        State::Replica(replica) => {
            let card = with_outcome(replica_card(pbft, replica), replica);
            with_new_view(card, pbft, replica, servers)
        }
        State::Proxy(proxy) => proxy_card(pbft, proxy),
    }
}

/// A replica's role and log, and then how it lies or what it waits for.
fn replica_card(pbft: &Pbft, replica: &Replica) -> Card {
    let (role, _, tone) = view::role(pbft, replica);
    let card = match replica.is_honest() {
        true => Card::new(Icon::Store, role, tone).detail(format!("view {}", replica.view)),
        false if replica.is_active => Card::new(Icon::Store, "liar", Tone::Suspect).detail(role),
        // Between two views it is neither the primary nor a backup.
        false => Card::new(Icon::Store, "liar", Tone::Suspect),
    };
    let card =
        with_tail(card.timer(Timer::View.id()).about("log"), view::last(replica), &|sequence| {
            let command = view::content(replica, sequence).map(|(command, _)| command.short());
            (command.unwrap_or_else(|| "gap".to_string()), sequence <= replica.log.len())
        });
    let card = with_reports(card, replica);

    if !replica.is_honest() {
        return card.about("lie").text(replica.conduct.words(), Tone::Suspect);
    }
    match view::awaited(pbft, replica) {
        Some(it) => {
            let count = (it.members.len() as u32).min(it.needed);
            card.about("progress")
                .text(format!("{count} of {} {}", it.needed, it.what), Tone::Trying)
        }
        None => card,
    }
}

/// Offers how many of the signed view changes for a replica's view report the last prepared request.
fn with_reports(card: Card, replica: &Replica) -> Card {
    let changes = || replica.changes.values().filter(|change| change.view == replica.view);
    let prepared = changes().flat_map(|change| change.prepared.iter());
    let Some(last) = prepared.max_by_key(|it| (it.sequence, it.view)) else { return card };
    let text = match changes().filter(|change| change.prepared.contains(last)).count() {
        1 => format!("1 report: {}", last.command.short()),
        count => format!("{count} reports: {}", last.command.short()),
    };
    card.on_request("reports", CardLine::Text(text, Tone::Leading))
}

/// Offers the last request that a replica has executed.
fn with_outcome(card: Card, replica: &Replica) -> Card {
    let line = match view::content(replica, replica.log.len()) {
        Some((command, _)) => {
            CardLine::Text(format!("executed {}", command.short()), Tone::Settled)
        }
        None => CardLine::Text("executed nothing".to_string(), Tone::Neutral),
    };
    card.on_request("outcome", line)
}

/// Offers what the primary of a replica's view has announced: on its own card the first request, and
/// on the card of a waiting backup whether the announcement fails the check. The backup stores no
/// verdict, so that line appears as soon as the announcement is sent.
fn with_new_view(card: Card, pbft: &Pbft, replica: &Replica, servers: &Servers<'_, Pbft>) -> Card {
    let primary = pbft.primary(replica.view);
    let announced = servers.states[primary.index()].replica().and_then(|it| it.new_view.as_ref());
    let Some(new_view) = announced.filter(|it| it.view == replica.view) else { return card };
    if replica.me == primary {
        let Some(first) = new_view.kept.first() else { return card };
        let text = format!("claims {}", first.command.short());
        card.on_request("claim", CardLine::Text(text, Tone::Neutral))
    } else if !replica.is_active && !pbft.accepts(new_view) {
        let text = format!("rejects view {}", replica.view);
        card.on_request("verdict", CardLine::Text(text, Tone::Violated))
    } else {
        card
    }
}

/// The replies to the latest call, in the order of the replicas.
fn proxy_card(pbft: &Pbft, proxy: &Proxy) -> Card {
    let card = Card::new(Icon::Hub, "not a replica", Tone::Neutral).about("replies");
    let rule = match pbft.replies_needed() {
        1 => "needs 1 reply".to_string(),
        needed => format!("needs {needed} equal replies"),
    };
    let call = proxy.shown.and_then(|client| proxy.calls.get(&client));
    let Some(call) = call.filter(|call| !call.replies.is_empty()) else {
        return card.text("no replies", Tone::Neutral).about("rule").text(rule, Tone::Neutral);
    };
    let chips =
        call.replies.values().map(|(_, answer)| match call.accepted.as_ref() == Some(answer) {
            true => Chip::new(KeyValue::print_out(answer), Tone::Settled),
            false => Chip::tentative(KeyValue::print_out(answer)),
        });
    card.set(chips).about("rule").text(rule, Tone::Neutral)
}

/// Compares the number of liars with the number that the replicas tolerate.
pub(super) fn remark(pbft: &Pbft, servers: &Servers<'_, Pbft>) -> Remark {
    let replicas = servers.states.iter().filter_map(|state| state.replica());
    let liars = replicas.filter(|replica| !replica.is_honest()).count() as u32;
    let text = match liars {
        0 => "no liar".to_string(),
        1 => "1 liar".to_string(),
        _ => format!("{liars} liars"),
    };
    let tone = if liars > pbft.f() { Tone::Violated } else { Tone::Settled };
    Remark::new(text, format!("{} replicas tolerate {}", pbft.replicas, pbft.f()), tone)
}

/// What a message says.
pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Submit(request) => format!("please run {}", Command::Client(request.clone()).short()),
        Msg::PrePrepare(it) => format!("#{} is {}", it.sequence, it.command.short()),
        // All replicas send these at once, so the details are left to the inspector.
        Msg::Prepare(it) => format!("got {}", it.command.short()),
        Msg::Commit(_) => "commit".to_string(),
        Msg::Result { answer, .. } => format!("answer: {}", KeyValue::print_out(answer)),
        Msg::ViewChange(change) => match &change.prepared[..] {
            [only] => format!("view {}? I report {}", change.view, only.command.short()),
            _ => format!("I want view {}", change.view),
        },
        Msg::NewView(it) => match &it.kept[..] {
            [only] => format!("view {}: #{} is {}", it.view, only.sequence, only.command.short()),
            _ => format!("view {} begins", it.view),
        },
        Msg::Status { executed, .. } => format!("I executed {executed}"),
        Msg::Committed(executed) => format!("proof up to #{}", executed.end()),
    }
}
