//! Two runs side by side: their titles, and the head above each stage.

use yew::prelude::*;

use crate::sim::explain::rules_off;
use crate::sim::tally::ROWS;
use crate::ui::state::store::{Command, Store, View, use_store};

/// The rows of the comparison that stand above a stage.
const BRIEF: [usize; 4] = [0, 5, 6, 7];

/// Returns the names of two runs: what is different about them.
pub fn titles(store: &Store) -> [String; 2] {
    store.read(|player| {
        let lanes = &player.source().lanes;
        [0, 1].map(|lane| lanes.get(lane).map(|lane| lane.name.clone()).unwrap_or_default())
    })
}

/// Properties of [`LaneHead`].
#[derive(Properties, PartialEq)]
pub struct LaneHeadProps {
    /// The runs.
    pub view: View,
    /// Which of the two.
    pub lane: usize,
}

/// The head of a stage: the title, which selects the run for panels and keys, and its costs.
#[component]
pub fn LaneHead(props: &LaneHeadProps) -> Html {
    let LaneHeadProps { view, lane } = props;
    let (store, lane) = (use_store(), *lane);
    let Some(lanes) = view.0.pair() else { return Html::default() };
    let costs = store.read(|player| match player.figures() {
        Some(figures) => figures[lane].clone().map(|(name, value)| (name, None, value)),
        None => {
            let costs = player.tallies()[lane].shown();
            BRIEF.map(|row| (ROWS[row].0, Some(ROWS[row].1), costs[row].clone()))
        }
    });
    let scene = &lanes[lane];
    let broken = scene.verdicts.iter().filter(|verdict| verdict.broken()).count();
    html! {
        <header class="lane-head">
            <button type="button" class="lane-name" id={["lane-first", "lane-second"][lane]}
                title="Show this run in the panels" aria-pressed={(view.lane == lane).to_string()}
                onclick={store.on(Command::SelectLane(lane))}>
                {&titles(&store)[lane]}
            </button>
            if broken > 0 {
                <span class="count bad" title="Violated properties">
                    {broken}<span class="sr">{" violated"}</span>
                </span>
            }
            if let Some([full, brief]) = rules_off(&scene.flaws) {
                <span class="lane-rules" title={full}>{brief}</span>
            }
            <dl class="figures">
                for (name, doc, cost) in costs {
                    <div title={doc}>
                        <dt>{name}</dt>
                        <dd data-figure={name}>{cost.split(',').next().unwrap_or_default()}</dd>
                    </div>
                }
            </dl>
        </header>
    }
}
