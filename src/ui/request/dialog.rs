//! The choice of a request, and its trace in each run.

use yew::prelude::*;

use super::following::{Traces, use_following};
use crate::draw::{Theme, request, svg};
use crate::formats;
use crate::sim::request::Pick;
use crate::ui::components::button::SmallButton;
use crate::ui::components::files::file_name;
use crate::ui::figure::Figure;
use crate::ui::hooks::browser;
use crate::ui::panel_view::use_width;
use crate::ui::state::store::{Command, Store, View, use_store};

const STYLE: &str = include_str!("style.css");
/// The width of a saved picture.
const FILE_WIDTH: f64 = 720.0;

/// The choices, each with its label and its tooltip.
const PICKS: [(Pick, &str, &str); 6] = [
    (Pick::SLOWEST, "Slowest", "The answered request with the highest latency so far"),
    (Pick::Percentile(99), "p99", "The request whose latency is the 99th percentile so far"),
    (Pick::TYPICAL, "Typical", "The request with the median latency so far"),
    (Pick::Failed, "Failed", "The latest request that got an error or timed out"),
    (Pick::Stale, "Stale read", "The latest read that missed an acknowledged write"),
    (Pick::Latest, "Now", "The latest request that has arrived"),
];

/// Properties of [`Trace`].
#[derive(Properties, PartialEq)]
pub struct TraceProps {
    /// The run.
    pub view: View,
    /// The request that is shown first.
    pub pick: Pick,
}

/// The body of the dialog. A choice is made once, so a run that plays on leaves the trace alone.
#[component]
pub fn Trace(props: &TraceProps) -> Html {
    let (store, view) = (use_store(), &props.view);
    let chosen = use_state(|| resolve(&store, props.pick));
    let number = chosen.1.as_ref().ok().copied();
    let found = use_following(number, view.end);
    let frame = use_node_ref();
    let width = use_width(&frame);

    let is_busy = number.is_some_and(|number| number != found.number || !found.is_final);
    let traces = if number.is_some() { found.traces.clone() } else { Traces::default() };
    let status = match (&chosen.1, &found.fault) {
        (Err(why), _) => why.clone(),
        (Ok(number), _) if is_busy => format!("Following request {number}…"),
        (_, Some(why)) => sentence(why),
        _ => String::new(),
    };
    let announcement = traces.get(view.lane).filter(|_| !is_busy).map(|(_, it)| it.headline());
    html! {
        <div class="request">
            <style>{STYLE}</style>
            <Chooser {chosen} />
            <p id="request-status" class="doc" role="status">
                {status}<span class="sr">{announcement}</span>
            </p>
            <div id="request-trace" ref={frame} aria-busy={is_busy.to_string()}>
                for (title, trace) in traces.iter() {
                    <Figure drawing={request::request(trace, title, width)} names={view.names} />
                }
            </div>
            if !traces.is_empty() {
                {footer(&store, view, &traces)}
            }
        </div>
    }
}

/// A choice with the number of its request in the selected run, or with a sentence on why there is none.
type Chosen = (Pick, Result<u64, String>);

fn resolve(store: &Store, pick: Pick) -> Chosen {
    let number = store.read(|player| pick.number(player.session()));
    (
        pick,
        number.map_err(|why| sentence(&why) + " Play the run further, or choose another request."),
    )
}

#[derive(Properties, PartialEq)]
struct ChooserProps {
    chosen: UseStateHandle<Chosen>,
}

/// The buttons and the field for a number. A run that plays does not render them, which would undo typing.
#[component]
fn Chooser(ChooserProps { chosen }: &ChooserProps) -> Html {
    let (store, set) = (use_store(), chosen.setter());
    let choose = Callback::from(move |pick| set.set(resolve(&store, pick)));
    let number = chosen.1.as_ref().ok().copied();
    let step = |by| {
        let next = number.unwrap_or(0).saturating_add_signed(by).max(1);
        choose.reform(move |_: MouseEvent| Pick::Number(next))
    };
    let set = chosen.setter();
    let onchange = move |event: Event| {
        let typed = browser::event_value(&event).trim().parse().ok().filter(|it| *it > 0);
        let fault = || "A request has a whole number from 1 on.".to_string();
        set.set((Pick::Number(0), typed.ok_or_else(fault)));
    };
    html! {
        <div class="actions" role="group" aria-label="Choose a request">
            for (pick, label, title) in PICKS {
                <button type="button" class="small" {title} aria-pressed={(chosen.0 == pick).to_string()}
                    onclick={choose.reform(move |_| pick)}>{label}</button>
            }
            <span class="number">
                <SmallButton label="Previous request" onclick={step(-1)}>{"←"}</SmallButton>
                <input id="request-number" inputmode="numeric" autocomplete="off"
                    aria-label="Number of the request" placeholder="number" {onchange}
                    value={number.map(|it| it.to_string()).unwrap_or_default()} />
                <SmallButton label="Next request" onclick={step(1)}>{"→"}</SmallButton>
            </span>
        </div>
    }
}

fn sentence(clause: &str) -> String {
    let mut sentence = format!("{clause}.");
    sentence[..1].make_ascii_uppercase();
    sentence
}

fn footer(store: &Store, view: &View, traces: &Traces) -> Html {
    let first = &traces[0].1;
    let save = |extension, write: fn(&Traces) -> String| {
        let name = file_name(&format!("{} request {}", view.title, first.number), extension);
        let traces = traces.clone();
        move |_: MouseEvent| browser::save(&name, &write(&traces))
    };
    let picture = save("svg", |it| svg::write(&request::figure(it, FILE_WIDTH), Theme::Light));
    let json = save("json", |it| format!("{}\n", formats::request::json(it)));
    let go = {
        let (store, at) = (store.clone(), first.arrived_at);
        move |_: MouseEvent| {
            store.send(Command::Dialog(None));
            store.send(Command::SeekTime(at));
        }
    };
    html! {
        <>
            <div class="actions">
                <SmallButton id="request-go" onclick={go}>{"Go to its arrival"}</SmallButton>
                <SmallButton onclick={picture}>{"Save as SVG"}</SmallButton>
                <SmallButton onclick={json}>{"Save as JSON"}</SmallButton>
            </div>
            <details>
                <summary>{"In words"}</summary>
                <pre id="request-words">{formats::request::text(traces)}</pre>
            </details>
        </>
    }
}
