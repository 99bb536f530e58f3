//! What a node does not know: badges on the stage while an event is selected.

use std::f64::consts::FRAC_1_SQRT_2;

use yew::{Html, html};

use crate::draw::{Point, fixed};
use crate::player::scene::Scene;
use crate::player::spacetime::DiagramState;
use crate::types::NodeId;

/// Draws badges for the stage while an event is selected: how many events of each other node its
/// node did not know of. `place` returns the centre and the radius of a node.
pub fn unknown_events(
    scene: &Scene,
    state: &DiagramState,
    place: impl Fn(NodeId) -> (Point, f64),
) -> Html {
    let selected = state.selected.is_some() && state.log.is_none() && !scene.playing;
    let event = scene.event.as_ref().filter(|_| selected);
    let Some((event, here)) = event.and_then(|event| Some((event, event.node?))) else {
        return Html::default();
    };
    let badges = scene.nodes.iter().filter(|node| node.id != here).filter_map(|node| {
        let (known, all) =
            (*event.vector.get(node.id.index())?, *node.vector.get(node.id.index())?);
        let unknown = all.saturating_sub(known);
        let (class, text, what) = match (known, unknown) {
            (_, 0) if all == 0 => return None,
            (_, 0) => ("knows all", "✓".to_string(), "every event".to_string()),
            (0, _) => ("knows none", "?".to_string(), format!("none of the {unknown} events")),
            _ => ("knows", format!("−{unknown}"), format!("all but {unknown} events")),
        };
        // The badge keeps clear of the timers around the node, however wide it is.
        let width = 10.0 + 8.0 * text.chars().count() as f64;
        let (centre, radius) = place(node.id);
        let off = (radius + 18.0) * FRAC_1_SQRT_2;
        let at = centre.moved(-off - (width - 18.0) / 2.0, off);
        Some(html! {
            <g key={node.name.clone()} {class} transform={format!("translate({at})")}>
                <rect x={fixed(-width / 2.0).to_string()} y="-9" width={fixed(width).to_string()}
                    height="18" rx="9" />
                <text dy="0.35em">{text}</text>
                <title>{format!("{} knows {what} of {}", scene.cast.name(here), scene.cast.name(node.id))}</title>
            </g>
        })
    });
    html! { <>{for badges}</> }
}
