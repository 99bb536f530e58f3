//! The controls under the stage: the caption, the verbs, the transport, and with *Details* the rest.

use std::rc::Rc;

use yew::prelude::*;

use super::details::DetailsButton;
use crate::player::describe;
use crate::player::panes::Dialog;
use crate::player::passage::{Passage, Sequel};
use crate::player::query::Controls;
use crate::player::scene;
use crate::player::shell::Shell;
use crate::protocols::{self, Family};
use crate::ui::caption::Caption;
use crate::ui::components::verbs::Verbs;
use crate::ui::state::store::{Command, Store, View, use_store};
use crate::ui::transport::playback::Playback;
use crate::ui::transport::scrubber::Scrubber;
use crate::ui::transport::{Speed, Transport};

/// Properties of [`ControlBar`].
#[derive(Properties, PartialEq)]
pub struct ControlBarProps {
    /// The run.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
    /// True beside a lesson, which has buttons of its own.
    pub guided: bool,
}

/// The controls.
#[component]
pub fn ControlBar(props: &ControlBarProps) -> Html {
    let ControlBarProps { view, shell, guided } = props;
    let (store, query) = (use_store(), &shell.query);
    let full = query.controls == Controls::Full;
    let (has_header, may_act) = (shell.has_header(), query.edit && !guided);
    let speed = html! { <Speed speed={view.speed} captions={view.captions.clone()} /> };

    let status =
        || Some(scene::Caption { text: store.read(|run| run.status())?.into(), written: false });
    let caption = view.caption.clone().or_else(status);
    let family = protocols::find(view.info.id).map_or(Family::Consensus, |entry| entry.family);
    let (has_caption, has_controls) =
        view.passage.as_ref().map_or((true, true), |it| rows(it, view));
    let (all, marked) = match &view.passage {
        Some(passage) => {
            let own = view.captions.all.iter().filter(|(at, _)| passage.has_caption_at(*at));
            (Rc::new(own.cloned().collect()), Vec::new())
        }
        None => (
            view.captions.all.clone(),
            view.staging.phrases.iter().map(|it| it.words.clone()).collect(),
        ),
    };
    // The stage writes the time into `#clock` at each frame.
    let (id, now, total) = if shell.has_consoles && view.manual {
        let statements = store.read(|run| run.session().setup().script.len());
        ("step", format!("step {}", view.step), statements.to_string())
    } else {
        ("clock", describe::clock(view.now), describe::seconds(view.end.max(view.now)))
    };
    html! {
        <section class="control-bar" aria-label="Story and time">
            if query.shows("narration", true) && has_caption {
                <Caption {caption} playing={view.playing}
                    begun={view.step > 0 || *guided || shell.is_exercise} {all} {marked} {family}
                    outdated={store.read(|run| run.outdated_caption())} />
            }
            if query.controls != Controls::None && has_controls {
                <div class="guide">
                    if may_act && !query.tries.is_empty() {
                        {chosen_verbs(&store, &query.tries)}
                    } else if may_act && !shell.presenting && (query.embed || !shell.composed) {
                        <Verbs view={view.clone()} />
                    }
                    <Playback view={view.clone()} guided={*guided} />
                    if query.shows("timeline", true) {
                        <Scrubber view={view.clone()} />
                    }
                    <p class="clock" aria-hidden="true">
                        <span {id}>{now}</span>
                        if view.end > 0 {
                            <span class="total">{" of "}{total}</span>
                        }
                    </p>
                    if has_header {
                        {speed.clone()}
                    } else {
                        <DetailsButton open={shell.details} />
                    }
                </div>
                if shell.details {
                    <div class="further">
                        <Transport view={view.clone()} selection={shell.selection}
                            diagram={query.shows("diagram", !query.embed).then_some(shell.diagram.open)}
                            timeline={query.shows("timeline", true)} />
                        if !has_header {
                            {speed}
                        }
                        if may_act && full {
                            <button type="button" class="chip" id="more"
                                onclick={store.on(Command::Dialog(Some(Dialog::Act)))}>
                                {"More actions…"}
                            </button>
                        }
                    </div>
                }
            }
        </section>
    }
}

/// The buttons that the author of the embedding page offers in place of the verbs.
fn chosen_verbs(store: &Store, tries: &[(String, String)]) -> Html {
    let button = |(name, action): &(String, String)| {
        let (store, action) = (store.clone(), action.clone());
        html! { <button type="button" onclick={move |_| store.try_action(&action)}>{name}</button> }
    };
    html! { <div class="verbs chosen" role="group" aria-label="Try this">{for tries.iter().map(button)}</div> }
}

/// Says whether the step of a lesson needs the row of captions, and that of controls. The stage gets the
/// room of the others.
fn rows(passage: &Passage, view: &View) -> (bool, bool) {
    let is_written = view.captions.all.iter().any(|(at, _)| passage.has_caption_at(*at));
    match passage.sequel {
        // Beats have buttons of their own, and the rows stay the same for all pages of their step.
        Sequel::None if passage.is_told() => (is_written, false),
        Sequel::Turns if passage.is_told() => (true, false),
        Sequel::None => (is_written, passage.from < passage.ends_at),
        Sequel::Turns if view.now < passage.rests_at || passage.guard.is_some() => {
            (is_written, true)
        }
        Sequel::Turns => (true, false),
        Sequel::Free => (true, true),
    }
}
