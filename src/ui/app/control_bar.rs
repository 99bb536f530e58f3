//! The controls under the stage: the caption, one row of controls, and the rest behind *More*.

use std::rc::Rc;

use yew::prelude::*;

use crate::player::describe;
use crate::player::passage::{Passage, Sequel};
use crate::player::query::Controls;
use crate::player::scene;
use crate::player::shell::Shell;
use crate::protocols::{self, Family};
use crate::ui::actions::suggestions::Suggestions;
use crate::ui::caption::Caption;
use crate::ui::state::store::{View, use_store};
use crate::ui::transport::Transport;
use crate::ui::transport::playback::Playback;
use crate::ui::transport::scrubber::Scrubber;

/// Properties of [`ControlBar`].
#[derive(Properties, PartialEq)]
pub struct ControlBarProps {
    /// The run.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
    /// True beside a lesson, which has suggestions of its own.
    pub guided: bool,
}

/// The controls.
#[component]
pub fn ControlBar(props: &ControlBarProps) -> Html {
    let ControlBarProps { view, shell, guided } = props;
    let (store, query) = (use_store(), &shell.query);
    let open = use_state(|| false);
    let toggle = {
        let open = open.clone();
        move |_| open.set(!*open)
    };

    let full = query.controls == Controls::Full;
    let suggestions = html! {
        if query.edit && !guided {
            <Suggestions view={view.clone()} {full} chosen={query.tries.clone()} />
        }
    };
    // A figure in another page invites the reader with one action, or with those of its author.
    let invites = !query.tries.is_empty() || !full && !shell.presenting;
    let (invitation, further) = match invites {
        true => (suggestions, Html::default()),
        false => (Html::default(), suggestions),
    };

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
    html! {
        <section class="control-bar" aria-label="Story and time">
            if query.shows("narration", true) && has_caption {
                <Caption {caption} playing={view.playing}
                    begun={view.step > 0 || *guided} {all} {marked} {family} />
            }
            if query.controls != Controls::None && has_controls {
                <div class="guide">
                    <Playback view={view.clone()} guided={*guided} />
                    if query.shows("timeline", true) {
                        <Scrubber view={view.clone()} />
                    }
                    <p class="clock" aria-hidden="true">
                        <span id="clock">{describe::clock(view.now)}</span>
                        if view.end > 0 {
                            <span class="total">{format!(" of {}", describe::seconds(view.end.max(view.now)))}</span>
                        }
                    </p>
                    {invitation}
                    <button type="button" id="controls" class="chip" aria-controls="transport"
                        aria-expanded={open.to_string()} onclick={toggle}>
                        {"More"}
                    </button>
                </div>
                if *open {
                    <div class="further">
                        <Transport view={view.clone()} selection={shell.selection}
                            diagram={query.shows("diagram", !query.embed).then_some(shell.diagram.open)}
                            timeline={query.shows("timeline", true)} />
                        {further}
                    </div>
                }
            }
        </section>
    }
}

/// Says whether the step of a lesson needs the row of captions, and that of controls. The stage gets the
/// room of the others.
fn rows(passage: &Passage, view: &View) -> (bool, bool) {
    let is_written = view.captions.all.iter().any(|(at, _)| passage.has_caption_at(*at));
    match passage.sequel {
        Sequel::None => (is_written, passage.from < passage.ends_at),
        Sequel::Turns if view.now < passage.rests_at || passage.guard.is_some() => {
            (is_written, true)
        }
        Sequel::Turns => (true, false),
        Sequel::Free => (true, true),
    }
}
