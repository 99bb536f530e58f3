//! The dialog about load: the figures of the run so far, their files, and sweeps.

mod sweep;
mod task;

use yew::prelude::*;

use self::sweep::Sweep;
pub use self::task::{is_sweep, serve};
use crate::formats::metrics::{self, Measured};
use crate::formats::walk::lanes;
use crate::sim::action::Action;
use crate::sim::load;
use crate::sim::load_panels::{self, LATENCY, THROUGHPUT};
use crate::types::Span;
use crate::ui::components::button::SmallButton;
use crate::ui::components::files::file_name;
use crate::ui::components::warnings::warnings;
use crate::ui::hooks::browser;
use crate::ui::panel_view::PanelView;
use crate::ui::state::store::{Command, Store, View, use_store};

/// The load that a button starts. The slider beside the stage changes it from then on.
const FIRST_RATE: u32 = 10;

/// Properties of [`Load`].
#[derive(Properties, PartialEq)]
pub struct LoadProps {
    /// The run.
    pub view: View,
}

/// The dialog.
#[component]
pub fn Load(props: &LoadProps) -> Html {
    let store = use_store();
    let (now, summary, plots) = store.read(|player| {
        let run = player.session();
        let meter = run.truth().and_then(|truth| truth.meter());
        let panels = meter.into_iter().flat_map(|meter| load_panels::panels(meter, run.now()));
        let plots: Vec<_> =
            panels.filter(|it| [THROUGHPUT, LATENCY].contains(&it.title())).collect();
        (run.now(), Measured::of(run).map(Measured::summary), plots)
    });
    let save = |extension: &'static str, write: fn(&Store) -> Option<String>| {
        let (store, name) = (store.clone(), file_name(&props.view.title, extension));
        move |_: MouseEvent| write(&store).into_iter().for_each(|text| browser::save(&name, &text))
    };
    let start = {
        let store = store.clone();
        move |_: MouseEvent| {
            store.send(Command::Dialog(None));
            store.send(Command::Act(Action::Load(load::Load::at(FIRST_RATE))));
        }
    };
    html! {
        <div class="load">
            <section>
                <h3>{format!("This run, up to {}", Span(now))}</h3>
                {warnings("", "Limits of the load", &store.read(|player| player.bottlenecks()))}
                if let Some(summary) = summary {
                    <dl id="load-summary">
                        for (subject, figures) in summary {
                            <div><dt>{subject}</dt><dd>{figures}</dd></div>
                        }
                    </dl>
                    <div class="plots">
                        for panel in plots {
                            <PanelView {panel} />
                        }
                    </div>
                    <div class="actions">
                        <SmallButton onclick={save("csv", table)}>{"Every second as CSV"}</SmallButton>
                        <SmallButton onclick={save("json", json)}>{"Every second as JSON"}</SmallButton>
                    </div>
                } else {
                    <p class="doc">{"No request of a load has arrived yet."}</p>
                    if props.view.rate == 0 && !props.view.locked {
                        <div class="actions">
                            <SmallButton onclick={start}>
                                {format!("Start {FIRST_RATE} requests a second")}
                            </SmallButton>
                        </div>
                    }
                }
            </section>
            <Sweep title={props.view.title.to_string()} />
        </div>
    }
}

fn table(store: &Store) -> Option<String> {
    store.read(|player| {
        let lanes = lanes(player.session());
        metrics::table(&lanes.iter().map(|(title, run)| (title.as_str(), *run)).collect::<Vec<_>>())
    })
}

fn json(store: &Store) -> Option<String> {
    store.read(|player| Some(Measured::of(player.session())?.json() + "\n"))
}
