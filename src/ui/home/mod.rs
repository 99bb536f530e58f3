//! The living figure of the home page: the free plays of the five subjects. `site/hero.rs` writes the
//! picture that stands in for it until the program has arrived.

use yew::prelude::*;

use super::components::verbs::Verbs;
use super::hooks::browser;
use super::state::store::{Command, Store, View, use_store};
use crate::player::panes::Dialog;
use crate::scenario::free_play;

/// Returns true on the home page.
pub fn is_here() -> bool {
    browser::root_attribute_is("data-place", "home")
}

/// Carries out a press on the stand-in.
pub fn start(store: &Store) {
    let pressed = browser::root_attribute("data-pressed");
    let index = |kind: &str| pressed.strip_prefix(kind)?.parse::<usize>().ok();
    if let Some(verb) = index("verb-") {
        store.send(Command::Verb(verb));
    } else if let Some(play) = index("subject-").and_then(|index| free_play::ALL.get(index)) {
        store.send(Command::OpenText(play.text.to_string()));
    }
}

/// Properties of [`Subjects`].
#[derive(Properties, PartialEq)]
pub struct SubjectsProps {
    /// The index of the free play that is shown.
    pub current: Option<usize>,
}

/// A tab for each subject. Its engine is loaded when it is pressed.
#[component]
pub fn Subjects(props: &SubjectsProps) -> Html {
    let store = use_store();
    html! {
        <div class="subjects" role="group" aria-label="Subject">
            for (index, play) in free_play::ALL.iter().enumerate() {
                <button type="button" aria-pressed={(props.current == Some(index)).to_string()}
                    onclick={store.on(Command::OpenText(play.text.to_string()))}>
                    {play.subject}
                </button>
            }
        </div>
    }
}

/// Properties of [`HomeBar`].
#[derive(Properties, PartialEq)]
pub struct HomeBarProps {
    /// The run.
    pub view: View,
}

/// The caption, the verbs, *Back*, *Pause*, *Share*, and the way into the laboratory.
#[component]
pub fn HomeBar(props: &HomeBarProps) -> Html {
    let (view, store) = (&props.view, use_store());
    let on_continue =
        use_callback(store.clone(), |_: MouseEvent, store| store.continue_in_laboratory());
    html! {
        <section class="home-bar" aria-label="Story">
            <p id="narration">{view.caption.as_ref().map(|caption| caption.text.to_string())}</p>
            <Verbs view={view.clone()} />
            <div class="onward">
                <button type="button" id="back" class="tool" onclick={store.on(Command::Turn(false))}>
                    {"Back"}
                </button>
                <button type="button" id="play" class="tool" onclick={store.on(Command::Toggle)}>
                    {if view.playing { "Pause" } else { "Play" }}
                </button>
                <button type="button" id="share" class="tool" aria-haspopup="dialog"
                    onclick={store.on(Command::Dialog(Some(Dialog::Share)))}>
                    {"Share"}
                </button>
                <button type="button" id="to-laboratory" class="tool" onclick={on_continue}>
                    {"Open in the laboratory"}
                </button>
            </div>
        </section>
    }
}
