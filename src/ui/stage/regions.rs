//! What can be pressed on the frame of a region: its name, and a switch for each of its two faults.

use yew::prelude::*;

use crate::draw::network::layout::Head;
use crate::draw::{Area, fixed};
use crate::on_demand::{Part, part};
use crate::player::choices::choices;
use crate::player::scene::Selection;
use crate::ui::state::store::{Store, View};

/// The key of each fault, and its icon in a square of 24: scissors, and a power switch.
const SWITCHES: [(&str, &str); 2] = [
    (
        "I",
        "M10 10 18 17M10 14 18 7M6 8.5a2 2 0 1 0 4 0a2 2 0 1 0-4 0M6 15.5a2 2 0 1 0 4 0a2 2 0 1 0-4 0",
    ),
    ("C", "M12 6v6M8.5 8.5a5.2 5.2 0 1 0 7 0"),
];

/// Takes the heads of all regions, and whether the stage is that of the selected run.
type Render = fn(&Store, &View, Vec<Head>, Option<Selection>, bool) -> Html;

/// This is in the file that draws the frames.
pub static PART: Part<Render> = part!(groups as regions, Render, render);

fn render(
    store: &Store,
    view: &View,
    heads: Vec<Head>,
    selection: Option<Selection>,
    active: bool,
) -> Html {
    let target = |(place, Head { area, label, switches }): (usize, Head)| {
        let [x, y, width, height] =
            [area.at.x, area.at.y, area.width, area.height].map(|length| fixed(length).to_string());
        let switches = switches.filter(|_| active && view.passage.is_none());
        html! {
            <g>
                <rect class="target" role="button" tabindex={active.then_some("0")} {x} {y} {width}
                    {height} rx="12" id={active.then(|| format!("region-{place}"))}
                    data-select={format!("region:{place}")} aria-label={label}
                    aria-pressed={(selection == Some(Selection::Region(place))).to_string()} />
                {switches.map(|area| faults(store, view, place, area))}
            </g>
        }
    };
    html! { <g>{ for heads.into_iter().enumerate().map(target) }</g> }
}

/// The switches of a region. The keyboard has the same actions at its name.
fn faults(store: &Store, view: &View, place: usize, area: Area) -> Html {
    let all = choices(view, Selection::Region(place));
    let switch = |(nth, (key, icon)): (u8, (&str, &'static str))| {
        let choice = all.iter().find(|choice| choice.key == Some(key))?;
        let label = format!("{} {}", choice.label, view.regions.get(place)?.name);
        let at = area.at.moved(f64::from(nth) * area.height, 0.0);
        Some(html! {
            <g class="region-switch" role="button" aria-label={label.clone()} aria-keyshortcuts={key.to_string()}
                transform={format!("translate({at})")} onclick={store.on(choice.command.clone())}>
                <title>{label}</title>
                <rect width="24" height="24" rx="12" />
                <path d={icon} />
            </g>
        })
    };
    (0..).zip(SWITCHES).filter_map(switch).collect()
}
