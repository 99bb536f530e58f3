//! Everything around the stage. The home page has none of it, so it is in files of its own.

use std::rc::Rc;

use yew::prelude::*;

use super::control_bar::ControlBar;
use super::header::{FrameHeader, Header};
use super::side::Side;
use super::{deferred, design};
use crate::on_demand::{Part, part};
use crate::player::lab::tune::TUNE;
use crate::player::query::{Controls, Query};
use crate::player::shell::Shell;
use crate::protocols;
use crate::ui::components::loading::{Need, use_part};
use crate::ui::knobs::{Bottlenecks, Knobs};
use crate::ui::stage::tools::tools;
use crate::ui::state::store::{Store, View, use_store};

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

/// The laboratory's header, the sliders and the tabs, which most figures do without.
static LABORATORY: Part<Render> = part!(laboratory, Render, render_laboratory);

/// Returns true if the address asks for none of those.
pub fn is_plain_figure(query: &Query) -> bool {
    query.embed && query.controls != Controls::Full && query.panels.is_none()
}

/// Starts to load the controls at once. The result says whether they have arrived.
pub fn load(with_laboratory: bool) -> impl Future<Output = bool> {
    PART.prefetch();
    if with_laboratory {
        LABORATORY.prefetch();
    }
    async move {
        let has_controls = PART.load().await && TUNE.load().await;
        has_controls && (!with_laboratory || LABORATORY.load().await)
    }
}

/// Loads the sliders if the scenario of a figure names one. Returns true while they are on their way.
#[hook]
pub fn use_sliders(store: &Store, view: &View, shell: &Shell) -> bool {
    let need = if view.staging.sliders().next().is_some() { Need::Now } else { Need::None };
    use_part(store, shell, &LABORATORY, need)
}

/// Returns what stands at a place; nothing on a page that has not loaded the controls.
pub fn at(place: Place, view: &View, shell: &Rc<Shell>) -> Html {
    PART.get().map(|render| render(place, view.clone(), shell.clone())).unwrap_or_default()
}

/// Returns true if all sliders are shown. The diagram takes their room.
fn has_knobs(shell: &Shell) -> bool {
    let query = &shell.query;
    let has_room = !query.embed && (shell.details && !shell.diagram.open || shell.composed);
    query.edit && query.shows("knobs", has_room)
}

fn render(place: Place, view: View, shell: Rc<Shell>) -> Html {
    let has_sliders =
        has_knobs(&shell) || shell.query.edit && view.staging.sliders().next().is_some();
    match place {
        Place::FrameHeader => html! { <FrameHeader {view} {shell} /> },
        Place::Tools => html! { <StageTools {view} {shell} /> },
        // A lesson's own text says what limits the load.
        Place::Knobs if !has_sliders && view.staging.insists() && view.passage.is_some() => {
            Html::default()
        }
        Place::Knobs if !has_sliders => html! { <Bottlenecks {view} /> },
        Place::Bar(guided) => html! { <ControlBar {view} {shell} {guided} /> },
        Place::Header | Place::Knobs | Place::Side => {
            LABORATORY.get().map(|render| render(place, view, shell)).unwrap_or_default()
        }
    }
}

fn has_exercises(view: &View) -> bool {
    protocols::find(view.info.id).is_some_and(|entry| !(entry.questions)().is_empty())
}

fn render_laboratory(place: Place, view: View, shell: Rc<Shell>) -> Html {
    let query = &shell.query;
    match place {
        Place::Header => html! {
            <Header title={view.title.clone()} warning={view.link_warning.clone()}
                undo={shell.undo.clone()} edit={query.edit} details={shell.details}
                set_up={has_exercises(&view).then_some(shell.is_exercise && shell.setting_up && !shell.has_consoles)}
                links={query.edit && query.links && !query.embed} />
        },
        Place::Knobs if has_knobs(&shell) => html! { <AllKnobs {view} /> },
        Place::Knobs => html! { <Knobs {view} named=true /> },
        Place::Side => html! {
            <Side {view} {shell} is_loaded={deferred::get().is_some()} has_editor={design::is_loaded()} />
        },
        Place::FrameHeader | Place::Tools | Place::Bar(_) => Html::default(),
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
