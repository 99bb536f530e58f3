//! The basic controls: *Back*, *Play* and *Next*.

use yew::prelude::*;

use crate::player::passage::Sequel;
use crate::player::scene::Captions;
use crate::ui::state::store::{Command, View, use_store};

/// Properties of [`Playback`].
#[derive(Properties, PartialEq)]
pub struct PlaybackProps {
    /// The run.
    pub view: View,
    /// True beside a lesson, whose own *Back* and *Next* go from step to step.
    #[prop_or_default]
    pub guided: bool,
}

/// *Back* and *Next* go by caption, or by event in a run without captions.
#[component]
pub fn Playback(props: &PlaybackProps) -> Html {
    let PlaybackProps { view, guided } = props;
    let store = use_store();
    let by_caption = view.captions.count > 0 || view.captions.hold.is_some();
    let (back, title, at_start) = match view.captions.count > 0 {
        true => (Command::Turn(false), "Previous caption ([)", view.now == 0),
        false => (Command::Step(-1), "Previous event (←)", view.step == 0),
    };
    // The picture of a frame that has not started offers only to start.
    let steps = !guided && !view.poster;
    let step = view.passage.as_ref().filter(|passage| passage.sequel != Sequel::Free);
    let play = match step {
        _ if view.playing => "Pause",
        Some(step) if step.from < step.to() && view.now == step.to() => "Replay",
        _ => "Play",
    };
    let is_still = step.is_some_and(|step| (step.from, step.to()) == (view.now, view.now));
    html! {
        <div class="steps" role="group" aria-label="Story">
            if steps {
                <button type="button" id="back" class="chip" {title}
                    aria-disabled={at_start.then_some("true")} onclick={store.on(back)}>
                    {"Back"}
                </button>
            }
            <button type="button" id="play" class="chip play" title={format!("{play} (K)")}
                aria-disabled={is_still.then_some("true")}
                aria-keyshortcuts="K Space" onclick={store.on(Command::Toggle)}>
                {play}
            </button>
            if steps {
                <Next captions={view.captions.clone()} {by_caption} more={view.more} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct NextProps {
    captions: Captions,
    by_caption: bool,
    /// Whether there is a further event.
    more: bool,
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
    let (text, title, command) = match (props.by_caption, ended) {
        (true, true) => ("Replay", "Start again", Command::NextCaption),
        (true, false) => ("Next", "Go on to the next caption (Space)", Command::NextCaption),
        (false, _) => ("Next", "Next event (→)", Command::Step(1)),
    };
    html! {
        <button type="button" id="next" class="chip" {title} onclick={store.on(command)}
            aria-disabled={(!props.by_caption && !props.more).then_some("true")}>
            {countdown}
            {text}
        </button>
    }
}
