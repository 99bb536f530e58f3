//! The library: scenarios that teach something, each a file in the folder of its family.
//!
//! `build.rs` finds the files. An optional `order.txt` in a folder orders them.
//!
//! The page contains only the first one. It loads those of a family when a link names one of them, and
//! all when a person opens the library.

use crate::syntax::lex::lex;
use crate::syntax::parse::protocols_in;
use crate::{Diagnostic, FullScenario, Scenario, parse_full};

/// A scenario of the library.
#[derive(Debug)]
pub struct LibraryEntry {
    /// Its name in links and on the command line: `raft-first-election`.
    pub id: &'static str,
    /// Its text.
    pub text: &'static str,
}

/// A scenario as a list shows it.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Summary {
    /// The id of the scenario.
    pub id: &'static str,
    /// The id of its protocol.
    pub protocol: &'static str,
    /// Its title.
    pub title: String,
    /// Its first caption.
    pub about: String,
    /// True if the protocol runs with a flaw.
    pub flawed: bool,
}

impl LibraryEntry {
    /// Returns its summary. Unlike parsing, this works before the protocol is loaded.
    pub fn summary(&self) -> Option<Summary> {
        let protocol = protocols_in(self.text).first()?.id;
        let mut summary = Summary { id: self.id, protocol, ..Summary::default() };
        for line in self.text.lines().map(lex) {
            let words: Vec<&str> = line.tokens.iter().map(|token| &*token.text).collect();
            match words[..] {
                ["title", title] => summary.title = title.to_string(),
                ["say", _, text] if summary.about.is_empty() => summary.about = text.to_string(),
                ["flaw", _] | ["first", "flaw", _] => summary.flawed = true,
                _ => {}
            }
        }
        Some(summary)
    }

    /// Like [`LibraryEntry::full_scenario`], for the part that a [`Scenario`] holds.
    #[doc(hidden)]
    pub fn scenario(&self) -> Result<Scenario, Diagnostic> {
        self.full_scenario()?.into_released().map_err(|it| it.refusal("full_scenario"))
    }

    /// Parses the scenario. Tests ensure that this succeeds for the whole library.
    pub fn full_scenario(&self) -> Result<FullScenario, Diagnostic> {
        let fault = || *Diagnostic::new(1, 1, 0, "this is not a scenario");
        match parse_full(self.text) {
            Ok(full) => Ok(FullScenario { library: Some(self.id), ..full }),
            Err(diagnostics) => Err(diagnostics.into_iter().next().unwrap_or_else(fault)),
        }
    }
}

const LIBRARY: &[LibraryEntry] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

/// Every scenario of the library, in the order in which people should meet them.
#[cfg(not(target_arch = "wasm32"))]
pub fn all() -> &'static [LibraryEntry] {
    LIBRARY
}

#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub use shelves::load_for;
#[cfg(target_arch = "wasm32")]
pub use shelves::{all, is_loaded, load};

/// The scenarios of each family are a part of the page.
#[cfg(target_arch = "wasm32")]
mod shelves {
    use std::sync::OnceLock;

    use super::{LIBRARY, LibraryEntry};
    use interleave_catalog::LISTINGS;
    use interleave_model::on_demand::{Part, part};

    type Entries = &'static [LibraryEntry];
    type Shelf = Part<Entries>;

    /// The id of each family with its scenarios, in the order of the library.
    static SHELVES: &[(&str, &Shelf)] = include!(concat!(env!("OUT_DIR"), "/shelves.rs"));

    /// A copy, because a reference into the list would bring all of it into the first download.
    const AT_FIRST: Entries = &[LibraryEntry { id: LIBRARY[0].id, text: LIBRARY[0].text }];

    /// Every scenario of the library, in the order in which people should meet them; only the first one
    /// while others are not loaded.
    pub fn all() -> Entries {
        static ALL: OnceLock<Vec<LibraryEntry>> = OnceLock::new();
        if !is_loaded() {
            return AT_FIRST;
        }
        let copy = |&LibraryEntry { id, text }| LibraryEntry { id, text };
        ALL.get_or_init(|| loaded().skip(AT_FIRST.len()).map(copy).collect())
    }

    /// The first scenario, and those of the families that are loaded.
    pub(super) fn loaded() -> impl Iterator<Item = &'static LibraryEntry> {
        AT_FIRST.iter().chain(SHELVES.iter().filter_map(|(_, shelf)| shelf.get()).flatten())
    }

    /// Returns true if all scenarios are loaded.
    pub fn is_loaded() -> bool {
        SHELVES.iter().all(|(_, shelf)| shelf.get().is_some())
    }

    /// Loads the scenarios. Returns false if that failed.
    pub async fn load() -> bool {
        SHELVES.iter().for_each(|(_, shelf)| shelf.prefetch());
        for (_, shelf) in SHELVES {
            if !shelf.load().await {
                return false;
            }
        }
        true
    }

    /// Loads the scenario with an id, which mostly begins with that of its protocol. If no scenario of
    /// that family has the id, it loads all. Returns false if that failed.
    #[doc(hidden)]
    pub async fn load_for(id: &str) -> bool {
        let words = id.replace('-', "_");
        let family = LISTINGS.iter().find(|it| words.starts_with(it.id)).map(|it| it.family.id());
        if let Some((_, shelf)) = SHELVES.iter().find(|(it, _)| Some(*it) == family)
            && !shelf.load().await
        {
            return false;
        }
        loaded().any(|entry| entry.id == id) || load().await
    }
}

/// Returns the scenario with the given id.
pub fn find(id: &str) -> Option<&'static LibraryEntry> {
    #[cfg(target_arch = "wasm32")]
    let mut known = shelves::loaded();
    #[cfg(not(target_arch = "wasm32"))]
    let mut known = all().iter();
    known.find(|entry| entry.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn summaries_agree_with_the_parser() {
        for entry in all() {
            let scenario = entry.scenario().unwrap();
            let parsed = Summary {
                id: entry.id,
                protocol: scenario.entry.info.id,
                about: scenario.says[0].text.clone(),
                flawed: scenario.setup.params.flaws.contains(&true),
                title: scenario.title,
            };
            assert_eq!(entry.summary(), Some(parsed));
        }
    }
}
