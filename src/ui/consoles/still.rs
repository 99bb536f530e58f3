//! The consoles as one drawing: in lessons, in talks, and for two runs side by side.

use yew::prelude::*;

use super::transcript::unsent;
use super::typing::use_typing;
use crate::draw::lights::light;
use crate::draw::{consoles, scale};
use crate::ui::figure::Figure;
use crate::ui::hooks::size::watch_size;
use crate::ui::state::store::{Store, View, use_store};
use crate::view::consoles::Consoles;

#[derive(Properties, PartialEq)]
pub struct StillProps {
    pub view: View,
    pub presenting: bool,
    /// Which of two runs side by side.
    pub lane: usize,
}

#[component]
pub fn Still(StillProps { view, presenting, lane }: &StillProps) -> Html {
    let (frame, size) = use_size();
    let (store, typed) = (use_store(), use_typing(*lane));
    let sent = use_memo((view.clone(), *lane), |_| consoles_of(&store, *lane));
    let (mut shown, is_main) = ((*sent).clone(), store.read(|run| run.lane() == *lane));
    if let Some((name, text)) = typed {
        shown.entries.extend(unsent(&shown, shown.entries.len(), &name, text));
    }
    let by = scale::of_stage(size, *presenting, view.staging.insists());
    let drawing = (size.0 > 0.0).then(|| {
        let mut drawing = consoles::stage(&shown, &view.staging, (size.0 / by, size.1 / by));
        light(&mut drawing.elements, None, &view.staging.phrases);
        drawing.scaled(by)
    });
    html! {
        <div class="stage sql-still" id={is_main.then_some("stage")} tabindex="-1" ref={frame}>
            if let Some(drawing) = drawing {
                <Figure {drawing} names={view.names} />
            }
        </div>
    }
}

pub fn consoles_of(store: &Store, lane: usize) -> Consoles {
    let consoles = store.read(|run| match run.lane() == lane {
        true => run.session().consoles(),
        false => run.session().beside()?.consoles(),
    });
    consoles.unwrap_or_default()
}

/// Returns a reference for an element, and that element's size.
#[hook]
pub fn use_size() -> (NodeRef, (f64, f64)) {
    let (frame, size) = (use_node_ref(), use_state_eq(|| (0.0, 0.0)));
    let (watched, setter) = (frame.clone(), size.setter());
    use_effect_with((), move |()| {
        watch_size(&watched, Box::new(move |width, height| setter.set((width, height))))
    });
    (frame, *size)
}
