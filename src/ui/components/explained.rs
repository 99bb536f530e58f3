//! A text whose technical terms show their definitions.

use std::rc::Rc;

use yew::prelude::*;

use crate::narration::glossary;
use crate::protocols::Family;

/// Properties of [`Explained`].
#[derive(Properties, PartialEq)]
pub struct ExplainedProps {
    /// The text.
    pub text: Rc<str>,
    /// The family of the protocol that it is about.
    pub family: Family,
}

/// The text. `definitions.css` shows the definition of a term when the reader points at it, taps it
/// or focuses it.
#[component]
pub fn Explained(props: &ExplainedProps) -> Html {
    let parts = glossary::parts(&props.text, props.family).into_iter();
    let parts = parts.map(|(part, known)| match known {
        Some(known) => html! {
            <dfn tabindex="0" aria-description={known.definition}>
                {part.to_string()}
            </dfn>
        },
        None => part.to_string().into(),
    });
    parts.collect()
}
