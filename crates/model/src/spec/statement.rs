//! Describes calls to any store with transactions, in a common form.
//!
//! A service with transactions describes each call and its answer with [`Service::statements`].
//! From this, the isolation checker builds its history, independent of the service's operations and
//! of the protocol.
//!
//! [`Service::statements`]: super::Service::statements

use std::rc::Rc;

/// One step of a session. A call may consist of several: an update of the rows that a predicate
/// selects is a scan and some writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    /// A transaction begins. Has no effect if one is open.
    Begin,
    /// The open transaction reads or writes. If none is open, the accesses of one call form a
    /// transaction, which commits with the answer.
    Access(Access),
    /// The open transaction commits. If the call has no answer, it may have committed.
    Commit,
    /// The open transaction is rolled back, because the client asked for it or because the answer
    /// was a failure (such as a deadlock).
    Abort,
}

/// One access to the data, with what it saw.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Access {
    /// Reads a key.
    Read {
        /// The key.
        key: Rc<str>,
        /// What the read found.
        found: Found,
    },
    /// Sets a key, or deletes it.
    Write {
        /// The key.
        key: Rc<str>,
        /// The new value; `None` deletes the key.
        value: Option<Rc<str>>,
        /// The number of the new version, if the store reports it. Numbers are above 0, and a later
        /// version of a key has a higher one, so a store may count all its writes. Versions of
        /// aborted transactions are numbered as well.
        version: Option<u64>,
    },
    /// Appends to the list of a key, without reading it.
    Append {
        /// The key.
        key: Rc<str>,
        /// The element. Each element is appended to a key only once.
        element: Rc<str>,
    },
    /// Reads all rows that a predicate selects.
    Scan {
        /// The condition.
        predicate: Predicate,
        /// What the scan found under each key. The checker learns most if the store names every key
        /// that it has a version of, with the version that the scan saw, selected or not, including
        /// deletions, and version 0 for none. Seen from outside, only the selected keys are known.
        rows: Vec<(Rc<str>, Found)>,
    },
}

/// What a read found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Found {
    /// The version with that number, as in [`Access::Write`]; 0 is the initial version. The checker
    /// need not infer which write was read.
    Version(u64),
    /// The initial version with its value, for a store whose rows are given.
    Given(Option<Rc<str>>),
    /// A value, or nothing. The checker infers the write if only one has this value.
    Value(Option<Rc<str>>),
    /// A list that was appended to.
    List(Vec<Rc<str>>),
    /// The values of several concurrent writes, all of which the store has kept.
    Siblings(Vec<Rc<str>>),
    /// There was no answer.
    Unknown,
}

/// The condition of a scan.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Predicate {
    /// `all`: every key that has a value.
    All,
    /// `=30`: this value.
    Equal(Rc<str>),
    /// `>=100`: numbers that are not smaller.
    AtLeast(i64),
    /// `%3`: multiples of this number.
    Multiple(i64),
}

impl Predicate {
    /// Parses a word.
    pub fn parse(word: &str) -> Option<Predicate> {
        if word == "all" {
            return Some(Predicate::All);
        }
        if let Some(value) = word.strip_prefix(">=") {
            return value.parse().ok().map(Predicate::AtLeast);
        }
        if let Some(value) = word.strip_prefix('%') {
            return value.parse().ok().filter(|of| *of > 0).map(Predicate::Multiple);
        }
        let value = word.strip_prefix('=')?;
        (!value.is_empty()).then(|| Predicate::Equal(value.into()))
    }

    /// Writes it as [`Predicate::parse`] reads it.
    pub fn print(&self) -> String {
        match self {
            Predicate::All => "all".to_string(),
            Predicate::Equal(value) => format!("={value}"),
            Predicate::AtLeast(least) => format!(">={least}"),
            Predicate::Multiple(of) => format!("%{of}"),
        }
    }

    /// Whether it selects a key with that value. A key without a value is never selected.
    pub fn selects(&self, value: Option<&str>) -> bool {
        let Some(value) = value else { return false };
        let number = || value.parse::<i64>().ok();
        match self {
            Predicate::All => true,
            Predicate::Equal(wanted) => **wanted == *value,
            Predicate::AtLeast(least) => number().is_some_and(|number| number >= *least),
            Predicate::Multiple(of) => {
                number().is_some_and(|number| number.checked_rem(*of) == Some(0))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_predicate_prints_as_it_parses_and_selects_what_it_says() {
        for (word, selected, passed) in [
            ("all", Some("x"), None),
            ("=30", Some("30"), Some("3")),
            (">=100", Some("100"), Some("99")),
            ("%3", Some("42"), Some("x")),
        ] {
            let predicate = Predicate::parse(word).expect(word);
            assert_eq!(predicate.print(), word);
            assert!(predicate.selects(selected) && !predicate.selects(passed), "{word}");
        }
        for word in ["", "=", "%0", "%x", ">=", "30"] {
            assert_eq!(Predicate::parse(word), None, "{word}");
        }
    }
}
