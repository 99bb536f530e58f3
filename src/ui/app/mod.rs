//! The page as a whole: header, stage, controls, panels and dialogs.

mod control_bar;
pub mod controls;
mod deferred;
mod design;
pub mod details;
mod dialogs;
mod exercise;
mod header;
mod input;
mod modules;
mod new_exercise;
mod panels;
mod present;
mod repair;
mod side;
mod warnings;

use std::rc::Rc;

use yew::prelude::*;

use self::controls::Place;
use super::components::button::{IconButton, SmallButton};
use super::components::lanes::LaneHead;
use super::components::status::Status;
use super::home::{self, HomeBar, Subjects};
use super::hooks::browser;
use super::host;
use super::lesson::{self, LessonPaneProps};
use super::progress::ProgressBar;
use super::stage::Stage;
use super::state::store::{Command, Model, Store, View};
use crate::lesson::FullLesson;
use crate::sim::info::StagePart;

/// Properties of [`App`].
#[derive(Properties)]
pub struct AppProps {
    /// The store, which outlives the page.
    pub store: Store,
    /// The lesson beside the run, on the page of one.
    pub lesson: Option<Rc<FullLesson>>,
    /// The step to show, instead of the one at which the reader has left.
    pub step: Option<usize>,
}

// Lessons are compared by pointer, so that the first visit needs no code to compare their contents.
impl PartialEq for AppProps {
    fn eq(&self, other: &AppProps) -> bool {
        let place = |it: &AppProps| (it.lesson.as_ref().map(Rc::as_ptr), it.step);
        self.store == other.store && place(self) == place(other)
    }
}

/// The page.
#[component]
pub fn App(props: &AppProps) -> Html {
    let AppProps { store, lesson, step } = props;
    let model = use_model(store);
    use_effect_with(store.clone(), |store| {
        let listeners = input::listen(store);
        move || drop(listeners)
    });
    let Model { scene: view, throttled, shell } = &model;
    let status = match (view.playing, view.seeking) {
        (true, _) => "playing",
        (false, true) => "seeking",
        (false, false) => "paused",
    };
    use_effect_with(
        (status, shell.query.embed, shell.reduced_motion),
        |&(status, embed, reduced_motion)| {
            let flag = |on| if on { "1" } else { "0" };
            browser::set_root_attribute("data-status", status);
            browser::set_root_attribute("data-embed", flag(embed));
            browser::set_root_attribute("data-still", flag(reduced_motion));
        },
    );
    use_effect(browser::focus_new_menu);
    let is_loading = deferred::use_diagram(store, shell)
        | controls::use_sliders(store, view, shell)
        | exercise::use_loading(store, shell)
        | design::use_loading(store, view, shell);
    let is_loading = is_loading | deferred::use_loading(store, shell, is_loading);
    let (query, is_home) = (&shell.query, home::is_here());
    let full = shell.has_header();
    // A frame shows the panels that its author has asked for, also on a slide.
    let panels = !shell.tabs().is_empty() && (query.embed || !shell.presenting);
    let class = match (full, panels) {
        _ if lesson.is_some() => "app guided",
        (true, true) => "app",
        // Like a frame, the simple laboratory fills its window and does not scroll. On a phone, two
        // runs need more room than that.
        (true, false) if !shell.details && !shell.pair => "app embed alone",
        (true, false) => "app alone",
        (false, true) => "app bare",
        (false, false) => "app embed",
    };
    let pane = lesson.clone().zip(lesson::loading::get()).map(|(lesson, loaded)| {
        let (view, onoutcome) = (view.clone(), Callback::from(host::report));
        (loaded.pane)(LessonPaneProps {
            lesson,
            step: *step,
            view,
            selection: shell.selection,
            onoutcome,
        })
    });
    let loaded = (deferred::diagram().is_some(), design::is_loaded());
    let stages = html! { <Stages model={model.clone()} {loaded} /> };
    let at = |place| controls::at(place, throttled, shell);
    html! {
        <ContextProvider<Store> context={store.clone()}>
            <div id="app" {class} data-status={status} data-loading={is_loading.then_some("")}
                data-timeline={if query.shows("timeline", true) { "1" } else { "0" }}
                data-step={view.step.to_string()} data-head={view.head.to_string()}
                data-time={view.now.to_string()} data-branches={view.branches.len().to_string()}
                data-caption={view.captions.shown.to_string()}
                data-digest={view.digest.map(|digest| format!("{digest:016x}"))}>
                if full {
                    {at(Place::Header)}
                }
                if let Some(pane) = pane {
                    {pane}
                }
                <main class="lab">
                    if !full {
                        {at(Place::FrameHeader)}
                    }
                    if let Some(bar) = design::at(design::Place::Above, throttled, shell) {
                        {bar}
                    }
                    if is_home {
                        <Subjects current={store.read(|run| run.source().free_play)} />
                    }
                    if query.shows("narration", true) {
                        <Status view={throttled.clone()} />
                    }
                    <section class="scene" aria-label="Stage">
                        {exercise::stage(stages, throttled, shell)}
                        {at(Place::Tools)}
                    </section>
                    if let Some(sheet) = exercise::sheet(throttled, shell) {
                        {sheet}
                    }
                    {at(Place::Knobs)}
                    if let Some(below) = design::at(design::Place::Below, throttled, shell) {
                        {below}
                    }
                    if let Some(diagram) = deferred::diagram().filter(|_| shell.diagram.open) {
                        {diagram(throttled.clone(), shell.clone(), false)}
                    }
                    if is_home {
                        <HomeBar view={throttled.clone()} />
                    } else {
                        {at(Place::Bar(lesson.is_some()))}
                    }
                </main>
                if panels {
                    {at(Place::Side)}
                }
                if let Some(notice) = &shell.notice {
                    <section class={classes!("notice", notice.is_error.then_some("wrong"))}
                        aria-label="Notice">
                        <p>{notice.text.clone()}</p>
                        if let Some(offer) = &notice.offer {
                            <SmallButton onclick={store.on(offer.command())}>{offer.label()}</SmallButton>
                        }
                        if let Some(retry) = &notice.retry {
                            <SmallButton onclick={store.on((*retry.0).clone())}>{"Try again"}</SmallButton>
                            <SmallButton onclick={let store = store.clone(); move |_| store.reload()}>
                                {"Load the page again"}
                            </SmallButton>
                        }
                        <IconButton icon="close" label="Dismiss"
                            onclick={store.on(Command::Dismiss)} />
                    </section>
                }
                <ProgressBar progress={shell.progress.clone()} />
                // With `if`, the number of children stays, and Yew keeps the elements before it.
                if let Some(later) = deferred::get() {
                    {(later.dialog)(throttled.clone(), shell.clone())}
                }
                <p class="sr" role="status" aria-live="polite" id="spoken">
                    {shell.announcement.clone()}
                </p>
            </div>
        </ContextProvider<Store>>
    }
}

/// Subscribes to the store, and tells the embedding page of each change.
#[hook]
fn use_model(store: &Store) -> Model {
    let model = use_state(|| store.model());
    {
        let setter = model.setter();
        use_effect_with(store.clone(), move |store| {
            store.listen(Callback::from(move |model: Model| {
                host::changed(&model.scene);
                setter.set(model);
            }));
        });
    }
    (*model).clone()
}

#[derive(Properties)]
struct StagesProps {
    model: Model,
    /// Whether the space-time diagram and the editor of designs are loaded.
    loaded: (bool, bool),
}

impl PartialEq for StagesProps {
    fn eq(&self, other: &StagesProps) -> bool {
        let is_as_loaded = self.loaded == other.loaded;
        let (Model { scene, shell, .. }, other) = (&self.model, &other.model);
        is_as_loaded
            && *scene == other.scene
            && *shell == other.shell
            && shell.layouts.0 == other.shell.layouts.0
            && Rc::ptr_eq(&shell.stage.0, &other.shell.stage.0)
    }
}

/// The stage, or one for each of two runs side by side.
#[component]
fn Stages(props: &StagesProps) -> Html {
    let Model { scene, throttled, shell } = &props.model;
    let stage = |view: View, lane: usize| {
        let (layout, stage) = (shell.layouts[lane].clone(), shell.stage.0.clone());
        let handles = design::at(design::Place::Stage, scene, shell).filter(|_| lane == scene.lane);
        html! { <Stage {view} shell={shell.clone()} {layout} {stage} {lane} {handles} /> }
    };
    let Some(lanes) = scene.0.pair() else {
        return match shell.stage.parts(0).first() {
            Some(StagePart::SpaceTime) => html! {
                <div class="stage" id="stage">
                    if let Some(diagram) = deferred::diagram() {
                        {diagram(throttled.clone(), shell.clone(), true)}
                    }
                </div>
            },
            _ => stage(scene.clone(), 0),
        };
    };
    html! {
        <div class="pair">
            for (lane, view) in lanes.into_iter().enumerate() {
                <div class="lane" data-faced={(scene.lane == lane).to_string()}>
                    <LaneHead view={throttled.clone()} {lane} />
                    {stage(View(view), lane)}
                </div>
            }
        </div>
    }
}
