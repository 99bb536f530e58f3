//! The timeline of the calls: time runs down, with a lane for each client and a bar for each call.
//! The users of a load call at the same time, so their client gets as many lanes as they need.
//!
//! It is not to scale: long waits are shortened and short ones stretched, so that every bar can be
//! read and clicked. The order of calls and answers is kept, because only that counts.

use yew::prelude::*;

use super::{Finding, describe_call, end, result};
use crate::player::analysis::{CheckedHistory, Request};
use crate::player::describe;
use crate::player::scene::Scene;
use crate::sim::info::MarkKind;
use crate::sim::session::{Call, Outcome};
use crate::types::{NodeId, Time};
use crate::ui::components::icons::icon;
use crate::ui::state::store::{Command, Store};

/// The least and the greatest distance between two moments, in pixels.
const GAP: (f64, f64) = (24.0, 72.0);
/// The maximum number of interventions that are shown.
const INTERVENTIONS: usize = 60;

/// Draws the calls from number `first` on.
pub fn timeline(
    store: &Store,
    view: &Scene,
    history: &CheckedHistory,
    findings: &[Finding],
    selected: Option<usize>,
    first: usize,
) -> Html {
    let calls = &history.calls[first..];
    let axis = Axis::new(store, view, calls);
    let (clients, lane_of) = lanes(view, calls);
    let lanes = clients.len().max(1);
    let has_users = lanes > view.names.clients as usize;
    let left = |at: usize| lane_of[at - first] as f64 * 100.0 / lanes as f64;
    let place = |at: usize, call: &Call| {
        let (top, bottom) = span(&axis, call);
        let height = (bottom - top).max(GAP.0);
        format!("top:{:.1}px;height:{:.1}px;left:{:.1}%", top, height, left(at))
    };
    html! {
        <div class={classes!("chart", has_users.then_some("users"))} role="group" aria-label="Timeline of calls"
            style={format!("--lanes:{lanes}")}>
            <div class="lanes" aria-hidden="true">
                for own in clients.chunk_by(PartialEq::eq) {
                    <b style={format!("flex-grow:{}", own.len())}>{view.teller.name(own[0])}</b>
                }
            </div>
            <div class="time" style={format!("height:{:.1}px", axis.height())}>
                for moment in &axis.0 {
                    {tick(store, moment)}
                }
                <div class="field">
                    for (at, call) in history.calls.iter().enumerate().skip(first) {
                        {bar(store, view, (at, call), findings[at], selected, place(at, call))}
                        if let Finding::Effect(number, step) = findings[at] {
                            <b class="point" aria-hidden="true" style={format!("top:{:.1}px;left:{:.1}%",
                                effect(&axis, history, call, step), left(at))}>
                                {number}
                            </b>
                        }
                    }
                </div>
                <div class="moment" style={format!("top:{:.1}px", axis.place(view.now))}>
                    <span>{"now"}</span>
                </div>
            </div>
        </div>
    }
}

/// Returns the client of each lane, and the lane of each call. The calls are in the order of their times.
fn lanes(view: &Scene, calls: &[Call]) -> (Vec<NodeId>, Vec<usize>) {
    let (mut clients, mut lane_of) = (Vec::new(), vec![0; calls.len()]);
    for client in view.names.clients() {
        let mut free_from: Vec<Time> = Vec::new();
        for (call, lane) in calls.iter().zip(&mut lane_of).filter(|it| it.0.client == client) {
            let is_free = |from: &Time| call.attempts == 0 || *from <= call.called_at;
            let own = free_from.iter().position(is_free).unwrap_or(free_from.len());
            free_from.resize(free_from.len().max(own + 1), 0);
            if call.attempts > 0 {
                free_from[own] = end(call).map_or(Time::MAX, |(at, _)| at);
            }
            *lane = clients.len() + own;
        }
        clients.resize(clients.len() + free_from.len(), client);
    }
    (clients, lane_of)
}

/// The moments of the timeline, in their order.
struct Axis(Vec<Moment>);

struct Moment {
    at: Time,
    step: u64,
    /// The intervention at this moment.
    intervention: Option<String>,
    /// The distance from the top, in pixels.
    top: f64,
}

impl Axis {
    fn new(store: &Store, view: &Scene, calls: &[Call]) -> Axis {
        let mut axis = Axis(Vec::new());
        for call in calls {
            axis.add(call.called_at, call.called_step, None);
            if let Some((at, step)) = end(call) {
                axis.add(at, step.unwrap_or(0), None);
            }
        }
        let begin = axis.0.first().map_or(0, |first| first.at);
        let marks = view.marks.iter();
        let marks = marks.filter(|mark| mark.kind == MarkKind::Fault && mark.at >= begin);
        for mark in marks.take(INTERVENTIONS) {
            let event = store.read(|player| player.event(mark.step));
            let text = event.map(|event| view.teller.short(&event));
            axis.add(mark.at, mark.step, text);
        }
        axis.add(view.now, view.step, None);
        axis.spread(begin);
        axis
    }

    /// Adds a moment. Of several events at one time, it keeps the last step and the first
    /// intervention.
    fn add(&mut self, at: Time, step: u64, intervention: Option<String>) {
        let place = self.0.partition_point(|moment| moment.at < at);
        match self.0.get_mut(place) {
            Some(moment) if moment.at == at => {
                moment.step = moment.step.max(step);
                if moment.intervention.is_none() {
                    moment.intervention = intervention;
                }
            }
            _ => self.0.insert(place, Moment { at, step, intervention, top: 0.0 }),
        }
    }

    /// Gives each moment its distance from the top.
    fn spread(&mut self, begin: Time) {
        let span = self.0.last().map_or(0, |last| last.at) - self.0.first().map_or(0, |m| m.at);
        let mean = span as f64 / self.0.len().max(2) as f64;
        let (mut at, mut top) = (begin, 12.0);
        for moment in &mut self.0 {
            let gap = moment.at.saturating_sub(at) as f64;
            if gap > 0.0 {
                top += GAP.0 + (GAP.1 - GAP.0) * gap / (gap + mean);
            }
            at = moment.at.max(at);
            moment.top = top;
        }
    }

    fn place(&self, at: Time) -> f64 {
        let place = self.0.partition_point(|moment| moment.at < at);
        self.0.get(place).or(self.0.last()).map_or(0.0, |moment| moment.top)
    }

    fn height(&self) -> f64 {
        self.0.last().map_or(0.0, |last| last.top) + 28.0
    }
}

/// Returns the vertical position of the number of a call that takes effect at `step` or later.
fn effect(axis: &Axis, history: &CheckedHistory, call: &Call, step: u64) -> f64 {
    let since = history.calls.iter().find(|other| other.called_step == step);
    axis.place(since.map_or(call.called_at, |other| other.called_at.max(call.called_at)))
}

/// The top and the bottom of a bar. A call that may still take effect has no end.
fn span(axis: &Axis, call: &Call) -> (f64, f64) {
    let ended = end(call).filter(|_| !matches!(call.outcome, Outcome::Unknown { .. }));
    let bottom = ended.map_or(axis.height(), |(at, _)| axis.place(at));
    (axis.place(call.called_at), bottom)
}

fn tick(store: &Store, moment: &Moment) -> Html {
    let clock = describe::clock(moment.at);
    let fault = moment.intervention.is_some().then_some("fault");
    html! {
        <div class={classes!("tick", fault)} style={format!("top:{:.1}px", moment.top - 12.0)}>
            if moment.step > 0 {
                <button type="button" class="at" title={format!("Go to event {}", moment.step)}
                    onclick={store.on(Command::Seek(moment.step))}>
                    {clock}
                </button>
            } else {
                <span class="at">{clock}</span>
            }
            if let Some(intervention) = &moment.intervention {
                <span class="what">{icon("bolt")}{intervention}</span>
            }
        </div>
    }
}

fn bar(
    store: &Store,
    view: &Scene,
    (at, call): (usize, &Call),
    finding: Finding,
    selected: Option<usize>,
    style: String,
) -> Html {
    let (kind, result) = result(call);
    let selected = selected == Some(at);
    let wrong = finding == Finding::Conflict;
    let future = (call.called_at > view.now).then_some("future");
    let client = view.name(call.client);
    let label = format!("{}: {}", view.cast.name(call.client), describe_call(view, call, finding));
    html! {
        <button type="button" class={classes!("bar", kind, wrong.then_some("wrong"), future)}
            {style} aria-pressed={selected.to_string()} aria-label={label.clone()}
            title={label} data-lights={format!("node:{client}")}
            onclick={store.on(Command::Analysis(Request::Call((!selected).then_some(at))))}>
            if wrong {
                {icon("flag")}
            }
            <code>{&call.op}</code>{" "}
            <span class="out">{result}</span>
        </button>
    }
}
