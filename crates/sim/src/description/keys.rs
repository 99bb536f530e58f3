//! Typed keys into the tables of a protocol's description. The macros of
//! [`declare`](crate::declare) create them together with the tables, so that a misspelt name
//! does not compile and a lookup is an index.

use super::info::{ParamValue, Params};
use interleave_model::types::Time;

/// An enum whose variants stand for the entries of a table of `T`, such as a protocol's notes.
pub trait Key<T> {
    /// The variant's index in the table.
    fn index(self) -> usize;
}

/// Defines the key of a kind of parameter whose value is in one variant of [`ParamValue`].
macro_rules! param_key {
    ($(#[$doc:meta])* $kind:ident($($part:ident),+) -> $value:ty) => {
        $(#[$doc])*
        #[derive(Debug)]
        pub struct $kind {
            /// The parameter's name in scenarios.
            pub name: &'static str,
            index: usize,
        }

        #[allow(unused_parens, reason = "a value of one part is not a tuple")]
        impl $kind {
            #[doc(hidden)]
            pub const fn new(name: &'static str, index: usize) -> $kind {
                $kind { name, index }
            }

            /// Returns the parameter's value.
            pub fn get(&self, params: &Params) -> $value {
                match params.values[self.index] {
                    ParamValue::$kind($($part),+) => ($($part),+),
                    _ => wrong_kind(self.name),
                }
            }

            /// Sets the parameter's value, which must be within its bounds.
            pub fn set(&self, params: &mut Params, value: $value) {
                let ($($part),+) = value;
                params.values[self.index] = ParamValue::$kind($($part),+);
            }
        }
    };
}

param_key! {
    /// The key of a parameter that is a number.
    Count(number) -> u64
}

param_key! {
    /// The key of a parameter that is a length of time.
    Duration(us) -> Time
}

param_key! {
    /// The key of a parameter that is a span of time.
    Range(lo, hi) -> (Time, Time)
}

param_key! {
    /// The key of a parameter that is on or off.
    Flag(on) -> bool
}

/// The key of a parameter that is one of several words. Each word stands for a value of `T`.
#[derive(Debug)]
pub struct Choice<T: 'static> {
    /// The parameter's name in scenarios.
    pub name: &'static str,
    /// The words. The first is the default.
    pub words: &'static [&'static str],
    values: &'static [T],
    index: usize,
}

impl<T: Copy> Choice<T> {
    #[doc(hidden)]
    pub const fn new(
        name: &'static str,
        index: usize,
        words: &'static [&'static str],
        values: &'static [T],
    ) -> Choice<T> {
        assert!(words.len() == values.len(), "each word of a choice needs one value");
        Choice { name, words, values, index }
    }

    /// Returns the value of the chosen word.
    pub fn get(&self, params: &Params) -> T {
        self.values[chosen(self.name, self.words, &params.values[self.index])]
    }

    /// Chooses the word for `value`.
    ///
    /// # Panics
    /// If no word stands for it.
    pub fn set(&self, params: &mut Params, value: T)
    where
        T: PartialEq,
    {
        let place = self.values.iter().position(|known| *known == value);
        params.values[self.index] =
            ParamValue::Choice(self.words[place.expect("a declared choice")]);
    }
}

/// Returns the index of the chosen word. An unknown word means the default.
#[inline(never)]
fn chosen(name: &str, words: &[&str], value: &ParamValue) -> usize {
    let ParamValue::Choice(word) = value else { wrong_kind(name) };
    words.iter().position(|known| known == word).unwrap_or(0)
}

#[cold]
fn wrong_kind(name: &str) -> ! {
    panic!("the value of {name} is not of its declared kind")
}
