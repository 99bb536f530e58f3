//! A note with warnings.

use yew::prelude::*;

/// Shows each warning as a paragraph, with its words in backticks as code. Without any, it shows nothing.
pub fn warnings(class: &'static str, label: &'static str, warnings: &[String]) -> Html {
    let part = |(place, text): (usize, &str)| match place % 2 {
        0 => html! { {text.to_string()} },
        _ => html! { <code>{text.to_string()}</code> },
    };
    html! {
        if !warnings.is_empty() {
            <div class={classes!("remark", class)} role="note" aria-label={label} tabindex="0">
                for warning in warnings {
                    <p><b>{"Warning: "}</b>{for warning.split('`').enumerate().map(part)}</p>
                }
            </div>
        }
    }
}
