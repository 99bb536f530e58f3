//! The contradicting calls of a recorded history: time runs down, with a lane for each client.
//!
//! It is not to scale. Only the order of calls and answers counts, so each of them has a row.

use yew::prelude::*;

use crate::formats::jepsen::judge::ShownCall;
use crate::ui::components::icons::icon;

/// The distance between two events, in pixels: room for three lines of a transaction.
const ROW: usize = 56;
/// The room above the first event and below the last one, in pixels.
const MARGIN: usize = 12;

/// Draws the calls.
pub fn timeline(calls: &[ShownCall]) -> Html {
    let mut clients: Vec<&str> = Vec::new();
    let mut events: Vec<u64> = Vec::new();
    for call in calls {
        if !clients.contains(&&*call.client) {
            clients.push(&call.client);
        }
        for event in [call.called_at].into_iter().chain(call.ended_at) {
            if let Err(place) = events.binary_search(&event) {
                events.insert(place, event);
            }
        }
    }

    let top = |event: u64| MARGIN + ROW * events.partition_point(|&other| other < event);
    // A call without an end needs a row below all events.
    let rows = events.len() - usize::from(calls.iter().all(|call| call.ended_at.is_some()));
    let height = 2 * MARGIN + ROW * rows;
    let bar = |call: &ShownCall| {
        let lane = clients.iter().position(|client| *client == call.client).unwrap_or(0);
        let left = lane as f64 * 100.0 / clients.len() as f64;
        let (begin, end) = (top(call.called_at), call.ended_at.map_or(height, top));
        let style = format!("top:{begin:.1}px;height:{:.1}px;left:{left:.1}%", end - begin);
        let until = match call.ended_at {
            Some(end) => format!("to event {end}"),
            None => "without an answer".to_string(),
        };
        let label =
            format!("{}: {}, from event {} {until}", call.client, call.text, call.called_at);
        html! {
            <div class={classes!("bar", "wrong", call.ended_at.is_none().then_some("unknown"))}
                role="listitem" {style} title={label.clone()} aria-label={label}>
                {icon("flag")}
                <code>{call.text.clone()}</code>
            </div>
        }
    };

    html! {
        <div class="chart recorded" role="group" aria-label="Timeline of the contradicting calls"
            tabindex="0" style={format!("--lanes:{}", clients.len())}>
            <div class="lanes" aria-hidden="true">
                for client in &clients {
                    <b>{client.to_string()}</b>
                }
            </div>
            <div class="time" style={format!("height:{height:.1}px")}>
                for &event in &events {
                    <div class="tick" aria-hidden="true" style={format!("top:{:.1}px", top(event) - MARGIN)}>
                        <span class="at">
                            if event == 0 { {"start"} } else { {format!("event {event}")} }
                        </span>
                    </div>
                }
                <div class="field" role="list">{for calls.iter().map(bar)}</div>
            </div>
        </div>
    }
}
