//! A note with warnings.

use yew::prelude::*;

use super::code::with_code;

/// A script can have a warning for each of thousands of lines, which would slow down every frame.
const MOST_SHOWN: usize = 20;

/// Shows each warning as a paragraph, with its words in backticks as code. Without any, it shows nothing.
pub fn warnings(class: &'static str, label: &'static str, warnings: &[String]) -> Html {
    html! {
        if !warnings.is_empty() {
            <div class={classes!("remark", class)} role="note" aria-label={label} tabindex="0">
                for warning in warnings.iter().take(MOST_SHOWN) {
                    <p><b>{"Warning: "}</b>{with_code(warning)}</p>
                }
                if warnings.len() > MOST_SHOWN {
                    <p>{format!("These are the first {MOST_SHOWN} of {} warnings.", warnings.len())}</p>
                }
            </div>
        }
    }
}
