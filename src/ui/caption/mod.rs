//! The caption under the stage: the author's words, or the last notable event.

use std::rc::Rc;

use yew::prelude::*;

use super::components::explained::Explained;
use crate::narration::pacing;
use crate::player::{describe, scene};
use crate::protocols::Family;
use crate::types::Time;
use crate::view::writing;
use interleave_model::sort::SortShort;

/// The height is reserved for this many of the longest captions, because the one with the most
/// letters need not have the most lines.
const LONGEST: usize = 3;

/// Properties of [`Caption`].
#[derive(Properties, PartialEq)]
pub struct CaptionProps {
    /// The text of this moment.
    pub caption: Option<scene::Caption>,
    /// The time of the caption, if it no longer describes the picture.
    pub outdated: Option<Time>,
    /// Whether the run plays.
    pub playing: bool,
    /// Whether anything has happened yet.
    pub begun: bool,
    /// Every caption of the scenario.
    pub all: Rc<Vec<pacing::Caption>>,
    /// The marked words of the caption.
    pub marked: Vec<String>,
    /// The family of the protocol, whose terms are explained.
    pub family: Family,
}

/// The caption. Its height is that of the scenario's longest one, so that the stage does not jump.
#[component]
pub fn Caption(props: &CaptionProps) -> Html {
    let CaptionProps { caption, outdated, playing, begun, all, marked, family } = props;
    let explained = |text: &Rc<str>| html! { <Explained text={text.clone()} family={*family} /> };
    let mut longest: Vec<&pacing::Caption> = all.iter().collect();
    longest.sort_short_by_key(|(_, text)| std::cmp::Reverse(text.len()));
    longest.truncate(LONGEST);
    let text = match caption {
        Some(caption) if caption.written => {
            let dir = writing::is_right_to_left(&caption.text).then_some("rtl");
            let (mut parts, mut rest) = (Vec::new(), &*caption.text);
            for (number, words) in marked.iter().enumerate() {
                let Some((before, after)) = rest.split_once(words.as_str()) else { continue };
                let words = explained(&words.as_str().into());
                parts.push(explained(&before.into()));
                parts.push(
                    html! { <mark data-phrase={number.to_string()} tabindex="-1">{words}</mark> },
                );
                rest = after;
            }
            html! { <p {dir}>{for parts}{explained(&rest.into())}</p> }
        }
        // The last event may need more room than there is: it can be opened.
        Some(caption) => html! { <p class="event" tabindex="0">{explained(&caption.text)}</p> },
        None => {
            let text = match (begun, playing) {
                // The stage shows what has happened so far.
                (true, _) => "",
                (false, true) => "The run has just started.",
                (false, false) => "Nothing has happened yet. Press Play to begin.",
            };
            html! { <p class="none">{text}</p> }
        }
    };
    html! {
        <div id="narration" class="story"
            data-outdated={outdated.map(|at| format!("Earlier, at {}", describe::clock(at)))}>
            {text}
            for (_, text) in longest {
                <i aria-hidden="true" data-text={text.clone()} />
            }
        </div>
    }
}
