//! Cards, messages and pictures.

use super::caller::{Caller, OpenCall};
use super::info::{CALLS, INFO};
use super::{CALLER, Msg, Rpc, State, Timer};
use crate::display::{durable, field, node_view};
use interleave_blocks::deliveries::{Consumed, Numbers, Tally};
use interleave_blocks::phrases::counted;
use interleave_model::view::{
    Card, CardLine, Chip, Count, Icon, MessageView, NodeView, Panel, Remark, Tone,
};
use interleave_sim::load::Fate;
use interleave_sim::protocol::Servers;

pub fn node(state: &State) -> NodeView {
    let State { caller, callee, .. } = state;
    let open = field("open", caller.open.len() as u64);
    if state.me == CALLER {
        let fields = vec![
            durable("calls", caller.issued),
            open,
            durable("returned", caller.returned.len()),
            durable("failed", caller.failed.len()),
        ];
        return node_view(&INFO.roles[0], counted(caller.issued, "call"), fields);
    }

    let runs = callee.ran.seen().len() + callee.ran.repeated();
    let fields = vec![
        durable("runs", runs),
        durable("repeated", callee.ran.repeated()),
        field("remembered", callee.begun.len()),
        field("working", callee.working.len() as u64),
        open,
        durable("restarts", callee.restarts),
    ];
    node_view(&INFO.roles[1], counted(runs, "run"), fields)
}

pub fn message(msg: &Msg) -> MessageView {
    let (call, binding) = match *msg {
        Msg::Call { call, binding } | Msg::Restarted { call, binding } => (call, Some(binding)),
        Msg::Return { call } | Msg::Failure { call } => (call, None),
    };
    let mut fields = vec![field("number", call.number), field("serial", call.serial)];
    fields.extend(binding.map(|binding| field("binding", binding)));
    let refusal = matches!(msg, Msg::Failure { .. } | Msg::Restarted { .. });
    MessageView { refusal, ..msg.info().view(words(msg), fields) }
}

pub fn words(msg: &Msg) -> String {
    match msg {
        Msg::Call { call, .. } => format!("run call {}", call.number),
        Msg::Return { call } => format!("{} is done", call.number),
        Msg::Failure { call } => format!("{} failed", call.number),
        Msg::Restarted { call, .. } => format!("call {}: I restarted", call.number),
    }
}

pub fn card(rpc: &Rpc, state: &State, is_up: bool) -> Card {
    let State { caller, callee, .. } = state;
    if state.me == CALLER {
        let expected = format!("expects {}", counted(caller.binding, "restart"));
        return caller_card(rpc, caller)
            .on_request("restart_count", CardLine::Text(expected, Tone::Neutral));
    }

    let role = match (callee.working.is_empty(), caller.open.is_empty()) {
        (false, _) => "works",
        (true, false) => "waits",
        (true, true) => "idle",
    };
    // The state counts a restart from the moment of the crash.
    let restarts = counted(callee.restarts.saturating_sub(u64::from(!is_up)), "restart");
    let card = Card::new(Icon::Server, role, Tone::Following)
        .on_request("restart_count", CardLine::Text(restarts, Tone::Neutral))
        .on_request("ran", callee.ran.told("ran", "nothing ran"))
        .about("history");
    let runs = callee.ran.seen().len() + callee.ran.repeated();
    let line = |text: String| CardLine::Text(text, Tone::Neutral);
    let count = line(format!("ran {}", counted(runs, "time")));
    let remembered = if rpc.at_most_once { callee.begun.len() } else { 0 };
    let memory = line(format!("remembers {}", counted(remembered, "call")));
    if runs == 0 {
        let card = card.text("nothing ran", Tone::Neutral);
        return card.on_request("runs", count).on_request("memory", memory);
    }
    let mut card = card.sequence(callee.ran.chips());
    if rpc.at_most_once {
        card.push("memory", memory);
        card.on_request("runs", count)
    } else {
        card.push("runs", count);
        card.on_request("memory", memory)
    }
}

fn caller_card(rpc: &Rpc, caller: &Caller) -> Card {
    let role = if caller.open.is_empty() { "idle" } else { "waits" };
    let (returned, failed) = (caller.returned.len(), caller.failed.len());
    let tone = if failed == 0 { Tone::Neutral } else { Tone::Suspect };
    let card = Card::new(Icon::Person, role, Tone::Leading)
        .about("results")
        .text(format!("{returned} ok, {failed} failed"), tone)
        .about("attempt")
        .timer(Timer::Timeout.id());
    match (caller.open.first_key_value(), caller.last) {
        (Some((_, OpenCall { id, attempts, .. })), _) => card
            .value(Chip::tentative(format!("{}: try {attempts} of {}", id.number, rpc.attempts))),
        (None, Some((number, Fate::Answered))) => {
            card.value(Chip::new(format!("{number} returned"), Tone::Settled))
        }
        (None, Some((number, _))) => {
            card.value(Chip::new(format!("{number}: did it run?"), Tone::Suspect))
        }
        (None, None) => card,
    }
}

/// What no caller can see: the failed calls that any server has run, and the repeated runs of all.
fn hidden_runs(servers: &Servers<'_, Rpc>) -> (u64, u64) {
    let failed = &servers.states[CALLER.index()].caller.failed;
    let ran: Vec<&Consumed> = servers.states.iter().map(|state| &state.callee.ran).collect();
    let never_ran = Tally::of(failed, &Numbers::default(), &ran).lost;
    (failed.len() - never_ran, ran.iter().map(|runs| runs.repeated()).sum())
}

/// Judges the repeated runs against the promise.
fn verdict(rpc: &Rpc, repeated: u64) -> (&'static str, Tone) {
    match (rpc.at_most_once, repeated) {
        (true, 0) => ("promise: at most once", Tone::Neutral),
        (true, _) => ("this breaks the promise", Tone::Violated),
        (false, 0) => ("promise: at least once", Tone::Neutral),
        (false, _) => ("allowed by “at least once”", Tone::Suspect),
    }
}

pub fn remark(rpc: &Rpc, servers: &Servers<'_, Rpc>) -> Remark {
    match hidden_runs(servers) {
        (ran @ 1.., 0) => {
            Remark::new(format!("{ran} failed, but ran"), "the caller cannot tell", Tone::Suspect)
        }
        (_, repeated) => {
            let (detail, tone) = verdict(rpc, repeated);
            Remark::new(format!("{repeated} repeated"), detail, tone)
        }
    }
}

pub fn calls(rpc: &Rpc, servers: &Servers<'_, Rpc>) -> Panel {
    let (ran, repeated) = hidden_runs(servers);
    let failed = servers.states[CALLER.index()].caller.failed.len();
    let count = |number, label: &str, (detail, tone): (&str, Tone)| Count {
        number,
        label: label.to_string(),
        detail: detail.to_string(),
        total: 0,
        tone: if number == 0 { Tone::Neutral } else { tone },
    };
    let counts = vec![
        count(ran, "failed", ("but ran", Tone::Suspect)),
        count(failed - ran, "failed", ("and did not run", Tone::Suspect)),
        count(repeated, "repeated", verdict(rpc, repeated)),
    ];
    Panel::Counts { title: CALLS, counts }
}
