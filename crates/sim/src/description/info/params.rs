//! A protocol's parameters: their forms and bounds, and their values in a run.

use std::ops::RangeInclusive;

use super::{FlawInfo, Info};
use interleave_model::types::{Span, Time};

/// A parameter of a protocol: `election=150ms..300ms`.
#[derive(Debug)]
pub struct ParamInfo {
    /// The word before the `=`.
    pub name: &'static str,
    /// Its meaning, in a sentence.
    pub doc: &'static str,
    /// Its form and default.
    pub kind: ParamKind,
}

impl ParamInfo {
    /// A number within bounds.
    pub const fn count(
        name: &'static str,
        default: u64,
        bounds: RangeInclusive<u64>,
        doc: &'static str,
    ) -> ParamInfo {
        let (min, max) = (*bounds.start(), *bounds.end());
        ParamInfo { name, doc, kind: ParamKind::Count { default, min, max } }
    }

    /// A length of time within bounds.
    pub const fn duration(
        name: &'static str,
        default: Time,
        bounds: RangeInclusive<Time>,
        doc: &'static str,
    ) -> ParamInfo {
        let (min, max) = (*bounds.start(), *bounds.end());
        ParamInfo { name, doc, kind: ParamKind::Duration { default, min, max } }
    }

    /// A span of time with both ends within bounds.
    pub const fn range(
        name: &'static str,
        default: (Time, Time),
        bounds: RangeInclusive<Time>,
        doc: &'static str,
    ) -> ParamInfo {
        let (min, max) = (*bounds.start(), *bounds.end());
        ParamInfo { name, doc, kind: ParamKind::Range { default, min, max } }
    }

    /// `on` or `off`.
    pub const fn flag(name: &'static str, default: bool, doc: &'static str) -> ParamInfo {
        ParamInfo { name, doc, kind: ParamKind::Flag { default } }
    }

    /// One word of several; the first is the default.
    pub const fn choice(
        name: &'static str,
        words: &'static [&'static str],
        doc: &'static str,
    ) -> ParamInfo {
        ParamInfo { name, doc, kind: ParamKind::Choice { words } }
    }
}

/// A parameter that readers change with a slider or a switch beside the stage.
#[derive(Debug)]
pub struct Knob {
    /// One of [`Info::params`].
    pub param: &'static str,
    /// Its name for readers: `Read quorum R`.
    pub label: &'static str,
    /// The slider's values in rising order, as a scenario writes them: `50ms`, `100ms..200ms`.
    /// Empty for a flag or a choice, which offer all their values.
    pub stops: &'static [&'static str],
}

/// The form of a parameter, with its default and bounds.
#[derive(Clone, Copy, Debug)]
pub enum ParamKind {
    /// A number.
    Count {
        /// The default.
        default: u64,
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
    },
    /// A length of time, in microseconds.
    Duration {
        /// The default.
        default: Time,
        /// The minimum.
        min: Time,
        /// The maximum.
        max: Time,
    },
    /// A span of time `lo..hi`, in microseconds; `lo` alone means `lo..lo`.
    Range {
        /// The default.
        default: (Time, Time),
        /// The lower bound of both ends.
        min: Time,
        /// The upper bound of both ends.
        max: Time,
    },
    /// `on` or `off`.
    Flag {
        /// The default.
        default: bool,
    },
    /// One word of several.
    Choice {
        /// The words; the first is the default.
        words: &'static [&'static str],
    },
}

impl ParamKind {
    /// The default value.
    pub fn default_value(self) -> ParamValue {
        match self {
            ParamKind::Count { default, .. } => ParamValue::Count(default),
            ParamKind::Duration { default, .. } => ParamValue::Duration(default),
            ParamKind::Range { default: (lo, hi), .. } => ParamValue::Range(lo, hi),
            ParamKind::Flag { default } => ParamValue::Flag(default),
            ParamKind::Choice { words } => ParamValue::Choice(words[0]),
        }
    }
}

/// The value of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParamValue {
    /// A number.
    Count(u64),
    /// A length of time.
    Duration(Time),
    /// A span of time.
    Range(Time, Time),
    /// On or off.
    Flag(bool),
    /// One of the words of the choice.
    Choice(&'static str),
}

impl std::fmt::Display for ParamValue {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match *self {
            ParamValue::Count(number) => write!(f, "{number}"),
            ParamValue::Duration(us) => write!(f, "{}", Span(us)),
            ParamValue::Range(lo, hi) if lo == hi => write!(f, "{}", Span(lo)),
            ParamValue::Range(lo, hi) => write!(f, "{}..{}", Span(lo), Span(hi)),
            ParamValue::Flag(on) => f.write_str(if on { "on" } else { "off" }),
            ParamValue::Choice(word) => f.write_str(word),
        }
    }
}

/// The parameters of a protocol. They are complete and within their bounds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Params {
    /// Number of servers.
    pub servers: u32,
    /// Number of clients.
    pub clients: u32,
    /// One value for each of [`Info::params`].
    pub values: Vec<ParamValue>,
    /// Which of [`Info::flaws`] are on.
    pub flaws: Vec<bool>,
}

impl Params {
    /// The default parameters.
    pub fn defaults(info: &Info) -> Params {
        Params {
            servers: info.servers.default,
            clients: info.clients.default,
            values: info.params.iter().map(|param| param.kind.default_value()).collect(),
            flaws: vec![false; info.flaws.len()],
        }
    }

    /// The value of the parameter of that name.
    ///
    /// # Panics
    /// If the protocol declares no such parameter, which is a bug in the protocol.
    pub fn value(&self, info: &Info, name: &str) -> ParamValue {
        let at = info.params.iter().position(|param| param.name == name);
        self.values[at.expect("a declared parameter")]
    }

    /// A span of time.
    pub fn range(&self, info: &Info, name: &str) -> (Time, Time) {
        match self.value(info, name) {
            ParamValue::Range(lo, hi) => (lo, hi),
            other => panic!("{name} is declared as a range, not {other:?}"),
        }
    }

    /// A length of time.
    pub fn duration(&self, info: &Info, name: &str) -> Time {
        match self.value(info, name) {
            ParamValue::Duration(us) => us,
            other => panic!("{name} is declared as a duration, not {other:?}"),
        }
    }

    /// A number.
    pub fn count(&self, info: &Info, name: &str) -> u64 {
        match self.value(info, name) {
            ParamValue::Count(number) => number,
            other => panic!("{name} is declared as a count, not {other:?}"),
        }
    }

    /// On or off.
    pub fn flag(&self, info: &Info, name: &str) -> bool {
        match self.value(info, name) {
            ParamValue::Flag(on) => on,
            other => panic!("{name} is declared as a flag, not {other:?}"),
        }
    }

    /// One of the words of a choice.
    pub fn choice(&self, info: &Info, name: &str) -> &'static str {
        match self.value(info, name) {
            ParamValue::Choice(word) => word,
            other => panic!("{name} is declared as a choice, not {other:?}"),
        }
    }

    /// Whether that flaw is on.
    ///
    /// # Panics
    /// If the protocol declares no such flaw, which is a bug in the protocol.
    pub fn flaw(&self, info: &Info, id: &str) -> bool {
        let at = info.flaws.iter().position(|flaw| flaw.id == id);
        self.flaws[at.expect("a declared flaw")]
    }

    /// The flaws that are switched on.
    pub fn active_flaws(&self, info: &Info) -> Vec<&'static FlawInfo> {
        info.flaws.iter().zip(&self.flaws).filter(|(_, on)| **on).map(|(flaw, _)| flaw).collect()
    }
}
