//! The basic controls: next caption, play and pause, and the progress through the captions.

use yew::prelude::*;

use crate::player::analysis::Jump;
use crate::player::scene::Captions;
use crate::ui::components::button::IconButton;
use crate::ui::components::icons::icon;
use crate::ui::state::store::{Command, View, use_store};

/// With more captions than this, numbers take the place of the dots.
const DOTS: usize = 12;

/// Properties of [`Playback`].
#[derive(Properties, PartialEq)]
pub struct PlaybackProps {
    /// The run.
    pub view: View,
}

/// *Next*, play and pause, and the progress through the captions.
#[component]
pub fn Playback(props: &PlaybackProps) -> Html {
    let PlaybackProps { view } = props;
    let store = use_store();
    let Captions { count, shown, .. } = view.captions;
    let (face, play) = if view.playing { ("pause", "Pause") } else { ("play", "Play") };
    let has_captions = count > 0;
    if view.poster {
        return html! {
            <div class="steps" role="group" aria-label="Story">
                <button type="button" id="play" class="next" title="Play from the start (Space)"
                    aria-keyshortcuts="K Space" onclick={store.on(Command::Toggle)}>
                    {"Play"}{icon("play")}
                </button>
            </div>
        };
    }
    html! {
        <div class="steps" role="group" aria-label="Story">
            if has_captions {
                <IconButton icon="up" class="previous" label="Previous caption" keys="["
                    disabled={view.now == 0}
                    onclick={store.on(Command::Jump(Jump::Caption, false))} />
            }
            if has_captions || view.captions.hold.is_some() {
                <Next captions={view.captions.clone()} />
            }
            <button type="button" id="play" aria-label={play} title={format!("{play} (K)")}
                class={classes!("tool", "play", has_captions.then_some("secondary"))}
                aria-keyshortcuts="K Space" onclick={store.on(Command::Toggle)}>
                {icon(face)}
            </button>
            if has_captions {
                <span class="progress" role="img" aria-label={format!("Caption {shown} of {count}")}>
                    if count <= DOTS {
                        for place in 0..count {
                            <i class={(place < shown).then_some("told")} />
                        }
                    } else {
                        {format!("{shown} / {count}")}
                    }
                </span>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct NextProps {
    captions: Captions,
}

/// The *Next* button. While a caption is held, a ring around it shows the time that is left.
#[component]
fn Next(props: &NextProps) -> Html {
    let Captions { shown, waits, hold, ended, .. } = props.captions;
    let store = use_store();
    let countdown = hold.map(|ms| {
        let class = classes!("countdown", waits.then_some("full"));
        // Another caption starts another countdown.
        html! {
            <svg key={shown} {class} style={format!("--hold:{ms}ms")} aria-hidden="true">
                <rect width="100%" height="100%" rx="20" pathLength="1" />
            </svg>
        }
    });
    let (text, title) = match ended {
        true => ("Replay", "Start again"),
        false => ("Next", "Go on to the next caption (Space)"),
    };
    html! {
        <button type="button" id="next" class="next" {title}
            onclick={store.on(Command::NextCaption)}>
            {countdown}
            {text}
            {icon(if ended { "undo" } else { "play" })}
        </button>
    }
}
