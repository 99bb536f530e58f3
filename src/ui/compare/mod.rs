//! The comparison of two runs side by side: their costs, their outages and their pictures.

use yew::prelude::*;

use crate::player::describe;
use crate::scenario::Document;
use crate::sim::session::Session;
use crate::sim::tally::{ROWS, Tally};
use crate::types::Time;
use crate::ui::components::button::SmallButton;
use crate::ui::components::lanes::titles;
use crate::ui::panel_view::PanelView;
use crate::ui::state::store::{Command, Store, View, use_store};
use crate::view::Panel;
use interleave_design::Figures;

/// The least width of an outage on the time line, in percent.
const LEAST_WIDTH: f64 = 0.4;

/// Properties of [`Compare`].
#[derive(Properties, PartialEq)]
pub struct CompareProps {
    /// The selected run, with the other one beside it.
    pub view: View,
}

/// The comparison. Empty if there is only one run.
#[component]
pub fn Compare(props: &CompareProps) -> Html {
    let view = &props.view;
    let store = use_store();
    if view.0.beside.is_none() {
        return Html::default();
    }
    let titles = titles(&store);
    let tallies = store.read(|player| player.tallies());
    let figures = store.read(|player| player.figures());
    let shared = if figures.is_some() { "load" } else { "nodes, clients" };
    html! {
            <>
                <h2>{"Comparison"}</h2>
                <p class="quiet">
                    {format!("Both runs have the same clock, {shared} and faults. The other panels show \
                      the run that you clicked last.")}
                </p>
                {costs(&titles, &tallies, figures)}
                <h2 class="minor">{"Unavailability"}</h2>
                for (title, tally) in titles.iter().zip(&tallies) {
                    {outages(title, &tally.outages, view.now)}
                }
                for (title, panel) in pictures(&store, &titles) {
                    <div class="twins">
                        <p class="quiet">{title}</p>
                        <PanelView {panel} />
                    </div>
                }
                <details>
                    <summary>{"Definitions"}</summary>
                    <dl class="counted">
                        for (name, doc) in ROWS {
                            <dt>{name}</dt>
                            <dd>{doc}</dd>
                        }
                    </dl>
                </details>
                if !view.locked {
                    <p class="actions">
                        for (lane, title) in titles.iter().enumerate() {
                            <SmallButton onclick={keep_only(&store, lane)}>
    {format!("Keep only {title}")}
    </SmallButton>
                        }
                    </p>
                }
            </>
        }
}

/// A table with a column for each run. The figures of designs come first.
fn costs(titles: &[String; 2], tallies: &[Tally; 2], figures: Option<[Figures; 2]>) -> Html {
    let shown = tallies.each_ref().map(Tally::shown);
    let figures = figures.into_iter().flat_map(|[first, second]| first.into_iter().zip(second));
    html! {
        <table class="compare">
            <thead>
                <tr>
                    <th class="sr" scope="col">{"Quantity"}</th>
                    for title in titles {
                        <th scope="col">{title}</th>
                    }
                </tr>
            </thead>
            <tbody>
                for ((name, first), (_, second)) in figures {
                    <tr><th scope="row">{name}</th>{cost(name, &first)}{cost(name, &second)}</tr>
                }
                for (row, (name, doc)) in ROWS.into_iter().enumerate() {
                    <tr title={doc}>
                        <th scope="row">{name}</th>
                        for lane in &shown {
                            {cost(name, &lane[row])}
                        }
                    </tr>
                }
            </tbody>
        </table>
    }
}

/// A cell: the main value, and what follows its comma in small print.
fn cost(name: &'static str, text: &str) -> Html {
    let (value, rest) = text.split_once(',').unwrap_or((text, ""));
    html! {
        <td data-figure={name}>{value}<span class="doc">{rest.trim()}</span></td>
    }
}

/// The time up to now, with the spans in which the service was unavailable.
fn outages(title: &str, outages: &[(Time, Time)], now: Time) -> Html {
    let percent = |at: Time| at as f64 * 100.0 / now.max(1) as f64;
    let spans: Vec<String> = outages
        .iter()
        .map(|(from, to)| format!("{} to {}", describe::clock(*from), describe::clock(*to)))
        .collect();
    let spans = if spans.is_empty() { "none".to_string() } else { spans.join("; ") };
    html! {
        <figure class="strip">
            <figcaption>{format!("{title}: {spans}")}</figcaption>
            <div aria-hidden="true">
                for &(from, to) in outages {
                    <i style={format!("left:{:.1}%;width:{:.1}%", percent(from),
                        percent(to - from).max(LEAST_WIDTH))} />
                }
            </div>
        </figure>
    }
}

/// The pictures of both clusters, each beside its counterpart.
fn pictures(store: &Store, titles: &[String; 2]) -> Vec<(String, Panel)> {
    let [first, second] = store.read(|player| {
        let session = player.session();
        let pictures = |run: &dyn Session| -> Vec<Panel> {
            run.picture().iter().map(|panel| panel.retold(&run.cast())).collect()
        };
        let (active, other) =
            (pictures(session), session.beside().map(pictures).unwrap_or_default());
        if session.lane() == 0 { [active, other] } else { [other, active] }
    });
    let longest = first.len().max(second.len());
    let (mut first, mut second) = (first.into_iter(), second.into_iter());
    let mut pictures = Vec::new();
    for _ in 0..longest {
        for (title, panel) in titles.iter().zip([first.next(), second.next()]) {
            pictures.extend(panel.map(|panel| (title.clone(), panel)));
        }
    }
    pictures
}

/// Starts the run again without the other one.
fn keep_only(store: &Store, lane: usize) -> Callback<MouseEvent> {
    let store = store.clone();
    Callback::from(move |_| {
        let text = store.read(|player| player.text());
        store.send(Command::Rerun(Document::parse(&text).alone(lane).to_string()));
    })
}
