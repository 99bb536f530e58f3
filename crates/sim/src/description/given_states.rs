//! What a protocol says about the `given` lines of a run taken together.

use super::setup::Setup;

/// Returns the setting of a node's earlier `given` line that a later line replaces.
type Replaced = for<'a> fn(earlier: &'a [String], later: &[String]) -> Option<&'a str>;

/// The hooks that judge given states as a whole. `Protocol::given` reads the single lines.
#[derive(Clone, Copy)]
#[doc(hidden)]
#[non_exhaustive]
pub struct GivenStates {
    /// Says why no run without a flaw leads to the given states, even with all that they imply.
    /// Such a run still starts, but the forms refuse it, and its violations name this reason.
    pub unreachable: fn(&Setup) -> Option<String>,
    replaced: Replaced,
}

impl GivenStates {
    /// Any valid lines can be combined, and two of them clash if they name the same setting.
    pub const INDEPENDENT: GivenStates =
        GivenStates { unreachable: |_| None, replaced: GivenStates::same_setting };

    /// Sets the field of this name.
    pub const fn unreachable(self, unreachable: fn(&Setup) -> Option<String>) -> GivenStates {
        GivenStates { unreachable, ..self }
    }

    /// Sets the rule for [`GivenStates::replaced_setting`].
    pub const fn replaced(self, replaced: Replaced) -> GivenStates {
        GivenStates { replaced, ..self }
    }

    /// Says that a run's given states cannot be reached and why, if that is so.
    pub fn blame(&self, setup: &Setup) -> Option<String> {
        let why = setup.gives_states().then(|| (self.unreachable)(setup))??;
        Some(format!("the correct protocol cannot reach the given state: {why}"))
    }

    /// Returns the setting of a node's earlier entry in [`Setup::given`] that a later one replaces.
    pub fn replaced_setting<'a>(&self, earlier: &'a [String], later: &[String]) -> Option<&'a str> {
        if Setup::is_label(earlier) || Setup::is_label(later) {
            return GivenStates::same_setting(earlier, later).filter(|it| *it == Setup::NAME);
        }
        (self.replaced)(earlier, later)
    }

    /// Returns a setting that both lines name.
    pub fn same_setting<'a>(earlier: &'a [String], later: &[String]) -> Option<&'a str> {
        settings(earlier).find(|name| settings(later).any(|other| other == *name))
    }
}

/// The names of the leading `name=value` words, and the next word, whose value is the rest of the line.
fn settings(words: &[String]) -> impl Iterator<Item = &str> {
    let pairs = words.iter().take_while(|word| word.contains('=')).count();
    words.iter().take(pairs + 1).filter_map(|word| word.split('=').next())
}
