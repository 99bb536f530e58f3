//! Everything around the stage. The home page has none of it, so it is in a file of its own.

use std::rc::Rc;

use yew::prelude::*;

use super::control_bar::ControlBar;
use super::header::{FrameHeader, Header};
use super::side::Side;
use super::{deferred, design};
use crate::on_demand::{Part, part};
use crate::player::lab::links;
use crate::player::lab::tune::TUNE;
use crate::player::shell::Shell;
use crate::ui::knobs::{Bottlenecks, Knobs};
use crate::ui::stage::tools::tools;
use crate::ui::state::store::{View, use_store};

/// A place around the stage.
#[derive(Clone, Copy)]
pub enum Place {
    /// The header of the laboratory.
    Header,
    /// The header of a frame.
    FrameHeader,
    /// The tools on the stage.
    Tools,
    /// The sliders.
    Knobs,
    /// The caption and the controls of time; `true` beside a lesson.
    Bar(bool),
    /// The tabs.
    Side,
}

type Render = fn(Place, View, Rc<Shell>) -> Html;

static PART: Part<Render> = part!(controls, Render, render);

/// Starts to load them at once. The result says whether they have arrived.
pub fn load() -> impl Future<Output = bool> {
    PART.prefetch();
    async { PART.load().await && TUNE.load().await && links::PART.load().await }
}

/// Returns what stands at a place; nothing on a page that has not loaded the controls.
pub fn at(place: Place, view: &View, shell: &Rc<Shell>) -> Html {
    PART.get().map(|render| render(place, view.clone(), shell.clone())).unwrap_or_default()
}

fn render(place: Place, view: View, shell: Rc<Shell>) -> Html {
    let query = &shell.query;
    // The diagram takes the room of the knobs.
    let has_knobs = !query.embed && (shell.details && !shell.diagram.open || shell.composed);
    match place {
        Place::Header => html! {
            <Header title={view.title.clone()} warning={view.link_warning.clone()}
                undo={shell.undo.clone()} edit={query.edit} details={shell.details}
                links={query.edit && query.links && !query.embed} />
        },
        Place::FrameHeader => html! { <FrameHeader {view} {shell} /> },
        Place::Tools => html! { <StageTools {view} {shell} /> },
        Place::Knobs if query.edit && query.shows("knobs", has_knobs) => {
            html! { <AllKnobs {view} /> }
        }
        Place::Knobs if query.edit && view.staging.sliders().next().is_some() => {
            html! { <Knobs {view} named=true /> }
        }
        // A lesson's own text says what limits the load.
        Place::Knobs if view.staging.insists() && view.passage.is_some() => Html::default(),
        Place::Knobs => html! { <Bottlenecks {view} /> },
        Place::Bar(guided) => html! { <ControlBar {view} {shell} {guided} /> },
        Place::Side => html! {
            <Side {view} {shell} is_loaded={deferred::get().is_some()} has_editor={design::is_loaded()} />
        },
    }
}

#[derive(Properties, PartialEq)]
struct AllKnobsProps {
    view: View,
}

#[component]
fn AllKnobs(props: &AllKnobsProps) -> Html {
    let store = use_store();
    let onrate = use_callback(store, |rate, store| design::take_rate(store, rate));
    html! { <Knobs view={props.view.clone()} {onrate} /> }
}

#[derive(Properties, PartialEq)]
struct StageToolsProps {
    view: View,
    shell: Rc<Shell>,
}

#[component]
fn StageTools(props: &StageToolsProps) -> Html {
    tools(&use_store(), &props.view, &props.shell)
}
