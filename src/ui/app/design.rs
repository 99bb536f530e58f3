//! The editor of designs and their answers, at their places in the page. Only a design needs them, so
//! they are in a file of their own.

use yew::prelude::*;

use crate::on_demand::{Part, part};
use crate::player::panes::Tab;
use crate::player::scene::Scene;
use crate::player::shell::Shell;
use crate::ui::components::loading::{Need, use_part};
use crate::ui::design::bar::Bar;
use crate::ui::design::form::Form;
use crate::ui::design::handles::Handles;
use crate::ui::design::rate::set_rate;
use crate::ui::request::TraceButton;
use crate::ui::resilience::{Goals, Questions};
use crate::ui::state::store::{Store, View};

/// A place in the page.
#[derive(Clone, Copy)]
pub enum Place {
    /// Above the stage.
    Above,
    /// Over the stage of the selected run.
    Stage,
    /// Below the stage and its sliders.
    Below,
    /// The panel of the tab.
    Panel,
}

#[derive(Clone, Copy)]
struct Composer {
    render: fn(Place, View, &Shell) -> Html,
    set_rate: fn(&Store, u32) -> bool,
}

static PART: Part<Composer> = part!(composer, Composer, Composer { render, set_rate });

/// Returns true if the run is a design that the user edits here: with its tab, or in the challenge of
/// a lesson.
fn is_editable(scene: &Scene, shell: &Shell) -> bool {
    let is_challenge = scene.passage.as_ref().is_some_and(|passage| passage.guard.is_some());
    shell.composed && !shell.presenting && (is_challenge || Tab::Design.shown(&shell.query))
}

/// Loads the editor when it is needed. Returns true while it is on its way.
#[hook]
pub fn use_loading(store: &Store, scene: &Scene, shell: &Shell) -> bool {
    use_part(store, shell, &PART, if is_editable(scene, shell) { Need::Now } else { Need::None })
}

/// Returns true once it has arrived.
pub fn is_loaded() -> bool {
    PART.get().is_some()
}

/// Returns what stands at a place, if the run is a design.
pub fn at(place: Place, view: &View, shell: &Shell) -> Option<Html> {
    PART.get()
        .filter(|_| is_editable(view, shell))
        .map(|it| (it.render)(place, view.clone(), shell))
}

/// Offers the editor a rate from the slider. Returns true if it has made an edit of it.
pub fn take_rate(store: &Store, rate: u32) -> bool {
    let composer = PART.get().filter(|_| is_editable(&store.scene(), &store.page()));
    composer.is_some_and(|it| (it.set_rate)(store, rate))
}

fn render(place: Place, view: View, shell: &Shell) -> Html {
    let selection = shell.selection;
    match place {
        Place::Above => html! { <Bar {view} /> },
        Place::Stage => {
            let (layout, camera) = (shell.layouts[view.lane].clone(), shell.stage.camera);
            html! { <Handles {view} {selection} {layout} {camera} /> }
        }
        Place::Below => html! {
            <div class="design-below">
                // A challenge has its own test, and its stage has no room for more.
                if view.passage.is_none() {
                    <div class="actions"><Questions /><TraceButton /></div>
                }
                if !Tab::Design.shown(&shell.query) {
                    <Form view={view.clone()} {selection} floats=true />
                }
            </div>
        },
        Place::Panel => html! {
            <>
                <Form view={view.clone()} {selection} />
                <Goals {view} />
            </>
        },
    }
}
