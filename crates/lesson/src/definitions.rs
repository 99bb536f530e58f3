//! Texts in HTML whose terms carry their definitions.

use maud::{Markup, html};
use pulldown_cmark::Event;

use interleave_analysis::narration::glossary::{self, Term};
use interleave_catalog::Family;

/// Returns a text in which each glossary term shows its definition on hover, tap or keyboard focus.
/// `definitions.css` displays the tooltip.
pub fn explained(text: &str, family: Family) -> Markup {
    first_uses(text, family, &mut Vec::new())
}

/// Explains the terms in the text of a Markdown document, each where it is used first.
pub fn explain<'a>(
    events: impl Iterator<Item = Event<'a>>,
    family: Family,
) -> impl Iterator<Item = Event<'a>> {
    let mut known = Vec::new();
    events.map(move |event| match event {
        Event::Text(text) => Event::InlineHtml(first_uses(&text, family, &mut known).0.into()),
        event => event,
    })
}

fn first_uses(text: &str, family: Family, known: &mut Vec<&'static Term>) -> Markup {
    let mut is_new = |term: &&'static Term| {
        let new = !known.contains(term);
        known.extend(new.then_some(*term));
        new
    };
    let parts = glossary::parts(text, family).into_iter();
    let parts = parts.map(|(part, term)| (part, term.filter(&mut is_new)));
    html! {
        @for (part, term) in parts {
            @match term {
                Some(term) => {
                    dfn tabindex="0" aria-description=(term.definition) { (part) }
                }
                None => (part),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn terms_carry_their_definitions_and_everything_is_escaped() {
        let html = explained("A leader & its <log>.", Family::Consensus).into_string();
        assert!(html.starts_with("A <dfn tabindex=\"0\" aria-description=\"The server"));
        assert!(html.contains(">leader</dfn> &amp; its &lt;<dfn"), "{html}");
        assert!(html.ends_with(">log</dfn>&gt;."), "{html}");
    }
}
