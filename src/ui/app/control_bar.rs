//! The controls under the stage: the caption, the next step, and the full transport on request.

use std::rc::Rc;

use yew::prelude::*;

use crate::player::query::Controls;
use crate::player::shell::Shell;
use crate::protocols::{self, Family};
use crate::ui::actions::suggestions::Suggestions;
use crate::ui::caption::Caption;
use crate::ui::components::button::IconButton;
use crate::ui::hooks::browser;
use crate::ui::state::store::View;
use crate::ui::transport::Transport;
use crate::ui::transport::playback::Playback;

/// On a smaller page the transport is folded at first.
const SMALL: &str = "(max-width: 900px), (max-height: 500px)";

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
    let query = &shell.query;
    let unfolded = use_state(|| !query.embed && !browser::media(SMALL));
    let toggle = {
        let unfolded = unfolded.clone();
        move |_| unfolded.set(!*unfolded)
    };
    let controls = query.controls != Controls::None;
    // Without captions to step through, the transport is always shown.
    let foldable = *guided || view.captions.count > 0;
    let open = !foldable || *unfolded;
    let family = protocols::find(view.info.id).map_or(Family::Consensus, |entry| entry.family);
    html! {
        <section class="control-bar" aria-label="Story and time">
            if query.shows("narration", true) {
                <Caption caption={view.caption.clone()} playing={view.playing} begun={view.step > 0}
                    all={view.captions.all.clone()} family={family} />
            }
            if controls {
                <div class="guide">
                    <Playback view={view.clone()} />
                    if query.edit && !guided {
                        <Suggestions view={view.clone()} full={query.controls == Controls::Full}
                            chosen={query.tries.clone()} />
                    }
                    if foldable {
                        <IconButton icon="controls" id="timeline" label="Timeline"
                            controls="transport" expanded={*unfolded} onclick={toggle} />
                    }
                </div>
                if open {
                    <Transport view={view.clone()} selection={shell.selection}
                        diagram={query.shows("diagram", !query.embed).then_some(shell.diagram.open)}
                        timeline={query.shows("timeline", true)} />
                }
            }
        </section>
    }
}
