//! Definitions of the terms that captions and lessons use. They are in `glossary.txt`.
//!
//! A caption has no room to explain its words. The page finds them with [`terms_in`] and shows a
//! definition when a reader points at one, taps it or reaches it with the Tab key.

use std::ops::Range;
use std::sync::OnceLock;

use interleave_catalog::Family;

/// A term of distributed systems, explained for newcomers.
#[derive(Debug, PartialEq, Eq)]
pub struct Term {
    /// The term in its basic form, as a heading.
    pub name: &'static str,
    /// Other forms that a text may use. A plural with `s` needs no form of its own.
    pub forms: &'static [&'static str],
    /// The definition: at most 32 words.
    pub definition: &'static str,
    /// The families whose texts use the word in this sense; empty: all of them.
    pub families: &'static [Family],
}

/// The name of [`Term`] in the parts that serve all protocols, where a term would be Raft's.
pub type Definition = Term;

impl Term {
    /// True if texts of a family use the word in this sense.
    pub fn is_of(&self, family: Family) -> bool {
        self.families.is_empty() || self.families.contains(&family)
    }
}

/// All terms, in the order of `glossary.txt`.
pub const TERMS: &[Term] = include!(concat!(env!("OUT_DIR"), "/glossary.rs"));

/// Returns all terms with their definitions.
pub fn all() -> &'static [Term] {
    TERMS
}

/// Returns where a text about protocols of a family uses terms of the glossary, in the order of the
/// text. Only the first use of each term is reported.
pub fn terms_in(text: &str, family: Family) -> Vec<(Range<usize>, &'static Term)> {
    let mut found: Vec<(Range<usize>, &'static Term)> = Vec::new();
    let mut from = 0;
    for (at, letter) in text.char_indices() {
        if at < from || letter == ' ' || !is_boundary(text, at) {
            continue;
        }
        let terms = starting_with(text.as_bytes()[at]).iter().filter(|term| term.is_of(family));
        let matches = terms.filter_map(|&term| Some((length_at(text, at, term)?, term)));
        let Some((length, term)) = matches.max_by_key(|(length, _)| *length) else { continue };
        from = at + length;
        if found.iter().all(|(_, known)| *known != term) {
            found.push((at..from, term));
        }
    }
    found
}

/// Returns the terms with a form that starts with this byte, in either case.
fn starting_with(initial: u8) -> &'static [&'static Term] {
    static BY_INITIAL: [OnceLock<Vec<&Term>>; 256] = [const { OnceLock::new() }; 256];
    BY_INITIAL[usize::from(initial)].get_or_init(|| {
        let fits = |form: &&str| form.as_bytes()[0].eq_ignore_ascii_case(&initial);
        TERMS.iter().filter(|term| fits(&term.name) || term.forms.iter().any(fits)).collect()
    })
}

/// Splits a text at the terms that it uses, so that each can be shown with its definition.
pub fn parts(text: &str, family: Family) -> Vec<(&str, Option<&'static Term>)> {
    let mut parts = Vec::new();
    let mut from = 0;
    for (place, term) in terms_in(text, family) {
        parts.push((&text[from..place.start], None));
        from = place.end;
        parts.push((&text[place], Some(term)));
    }
    parts.push((&text[from..], None));
    parts.retain(|(part, _)| !part.is_empty());
    parts
}

/// Returns the length of the longest form of a term that begins at that place of a text.
fn length_at(text: &str, at: usize, term: &Term) -> Option<usize> {
    let mut longest = None;
    for form in std::iter::once(&term.name).chain(term.forms) {
        let end = at + form.len();
        if !text.get(at..end).is_some_and(|found| found.eq_ignore_ascii_case(form)) {
            continue;
        }
        let is_plural = text[end..].starts_with('s') && is_boundary(text, end + 1);
        if is_plural || is_boundary(text, end) {
            longest = longest.max(Some(form.len() + usize::from(is_plural)));
        }
    }
    longest
}

/// Returns true if no word stretches across that place of a text.
fn is_boundary(text: &str, at: usize) -> bool {
    let before = text[..at].chars().next_back().is_some_and(char::is_alphanumeric);
    let after = text[at..].chars().next().is_some_and(char::is_alphanumeric);
    !(before && after)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The terms of a text, each as the text writes it.
    fn written(text: &str, family: Family) -> Vec<(&str, &str)> {
        let terms = terms_in(text, family).into_iter();
        terms.map(|(place, term)| (&text[place], term.name)).collect()
    }

    #[test]
    fn terms_are_found_in_their_forms_and_only_once() {
        assert_eq!(
            written(
                "Heartbeats stop. The leader's log has two committed entries; the log ends.",
                Family::Consensus
            ),
            [
                ("Heartbeats", "heartbeat"),
                ("leader", "leader"),
                ("log", "log"),
                ("committed", "commit"),
                ("entries", "entry"),
            ]
        );
    }

    #[test]
    fn parts_are_the_text() {
        let text = "The leader sends a heartbeat.";
        let parts = parts(text, Family::Consensus);
        assert_eq!(parts.iter().map(|(part, _)| *part).collect::<String>(), text);
        let terms: Vec<bool> = parts.iter().map(|(_, term)| term.is_some()).collect();
        assert_eq!(terms, [false, true, false, true, false]);
    }

    #[test]
    fn the_longest_term_wins() {
        let written = |text| written(text, Family::Transactions);
        assert_eq!(written("hash mod N"), [("hash mod N", "hash mod N")]);
        assert_eq!(written("a snapshot"), [("snapshot", "snapshot")]);
        assert_eq!(written("snapshot isolation"), [("snapshot isolation", "snapshot isolation")]);
    }

    #[test]
    fn parts_of_words_are_not_terms() {
        assert_eq!(written("determine, catalog, “…” ringing 日本", Family::Partitioning), []);
    }

    #[test]
    fn definitions_depend_on_the_protocol_family() {
        assert_eq!(written("They vote for tea.", Family::Time), []);
        let definition = |family| terms_in("committed", family)[0].1.definition;
        assert!(definition(Family::Consensus).contains("majority"));
        assert!(definition(Family::Transactions).contains("transaction"));
    }
}
