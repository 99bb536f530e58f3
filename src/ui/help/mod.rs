//! The help: keys, settings, and how to read the picture.

use yew::prelude::*;

use super::hooks::browser;
use super::keys::BINDINGS;
use super::state::store::{Command, use_store};

const ABOUT: &str = "A real protocol runs on a simulated network. Watch it, break it, step back and \
                     try something else. Every run can be repeated exactly and shared as a link.";

const PICTURE: [&str; 7] = [
    "A card shows a node: its name, its role, and the values that matter. A dashed value may still \
     be undone.",
    "A message says what it carries. Select it to see its name in the paper and all its fields.",
    "A partition is a red crack between the nodes.",
    "Press a node, a link or a message to see what you can do to it.",
    "The Rules tab lights the rules that a server has just followed. Switch a rule off to see why \
     it exists.",
    "A slider or switch repeats the run with the new value. The author's captions return when all \
     values are back.",
    "Drag a node to move it. This changes the picture, not the run.",
];

/// Properties of [`Help`].
#[derive(Properties, PartialEq)]
pub struct HelpProps {
    /// Whether single-character keys work.
    pub keys: bool,
    /// Whether events are announced to screen readers.
    pub announce: bool,
}

/// The dialog.
#[component]
pub fn Help(props: &HelpProps) -> Html {
    let HelpProps { keys, announce } = *props;
    let store = use_store();
    let switch = |label, on, command| {
        html! {
            <label class="check">
                <input type="checkbox" checked={on} onchange={store.on(command)} />
                {label}
            </label>
        }
    };
    let rows = BINDINGS.iter().map(|binding| (binding.shown, binding.what));
    html! {
        <>
            <p>{ABOUT}</p>
            if !browser::root_attribute_is("data-links", "0") {
                <p class="needs-site">
                    <a class="link-line" href="docs/" target="_blank">{"The manual"}</a>
                    {" · "}
                    <a class="link-line" href="docs/lecturers/" target="_blank">{"For lecturers"}</a>
                </p>
            }
            <div class="columns">
                <section>
                    <h3>{"Keys"}</h3>
                    <table class="keys">
                        <tbody>
                            for (shown, what) in rows.chain([("arrows", "On a node: go to the next node")]) {
                                <tr key={shown}><td><kbd>{shown}</kbd></td><td>{what}</td></tr>
                            }
                        </tbody>
                    </table>
                    {switch("Single-character keys", keys, Command::Keys(!keys))}
                    {switch("Announce events to screen readers", announce, Command::Announce(!announce))}
                </section>
                <section>
                    <h3>{"The picture"}</h3>
                    <ul class="plain spaced">
                        for line in PICTURE {
                            <li>{line}</li>
                        }
                    </ul>
                </section>
            </div>
            <p>
                // A frame that left its page would lose the reader's work.
                <a class="link-line" href="licences.txt" target={browser::is_framed().then_some("_blank")}>
                    {"Licences of the software in this page"}
                </a>
            </p>
        </>
    }
}
