//! Tells the entries of [`Setup::given`] that only label nodes from those for the protocol.

use super::region;
use super::setup::Setup;

impl Setup {
    /// Returns true if a `given` line has words for the protocol, which may refuse them.
    #[doc(hidden)]
    pub fn gives_states(&self) -> bool {
        self.given.iter().any(|(_, words)| !Setup::is_label(words) && words[..] != [Setup::ABSENT])
    }

    /// The words `key=value` of the `given` lines, which are the initial rows of a database.
    pub(crate) fn given_rows(&self) -> Vec<(String, String)> {
        let lines = self.given.iter().filter(|(_, words)| !Setup::is_label(words));
        let rows = lines.flat_map(|(_, words)| words).filter_map(|word| word.split_once('='));
        rows.map(|(key, value)| (key.to_string(), value.to_string())).collect()
    }

    /// Returns true for the words of a `given` entry about a name, a group, a region, code or a program.
    pub(crate) fn is_label(words: &[String]) -> bool {
        let labels = [Setup::NAME, Setup::GROUP, Setup::CODE, Setup::INVARIANTS, Setup::PROGRAM];
        words.first().is_some_and(|it| labels.contains(&&**it)) || region::is_entry(words)
    }
}
