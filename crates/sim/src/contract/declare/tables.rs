//! The macros that declare notes, flaws, properties and clocks. Each creates an enum whose variants
//! are the [keys](crate::keys::Key) of one table of `Info`.
//!
//! A constant that several protocols share is listed without doc comment and fields:
//! `WrongNode = WRONG_NODE`.

/// Declares a protocol's notes as an enum. The doc comment of a variant is what users read about
/// it, and [`NoteInfo`](crate::info::NoteInfo) explains the fields. `mark` is optional.
///
/// `Note::INFOS` is the table for `Info::notes`. `Cx::report` takes a variant, and rules and
/// `Info::authority` take its `id()`.
///
/// ```
/// # mod interleave { pub use interleave_sim::{self as sim, *}; }
/// interleave::notes! {
///     enum Note {
///         /// A majority voted for the candidate.
///         BecameLeader = "became_leader" {
///             importance: Turn,
///             text: "leads term {0}",
///             plain: "{node} has votes from a majority, so it leads term {0}.",
///             mark: Leadership,
///         },
///     }
/// }
/// assert_eq!(Note::BecameLeader.id(), "became_leader");
/// assert_eq!(Note::INFOS[0].doc, "A majority voted for the candidate.");
/// ```
///
/// A misspelt note does not compile:
///
/// ```compile_fail,E0599
/// # mod interleave { pub use interleave_sim::{self as sim, *}; }
/// interleave::notes! {
///     enum Note {
///         /// An answer came back.
///         Answer = "answer" { importance: Step, text: "{0}", plain: "{node} gets answer {0}." },
///     }
/// }
/// let _ = Note::Anwser.id();
/// ```
#[macro_export]
macro_rules! notes {
    (@mark) => { None };
    (@mark $mark:ident) => { Some($crate::info::MarkKind::$mark) };
    (@info $id:tt $doc:expr, {
        importance: $importance:ident, text: $text:expr, plain: $plain:expr
        $(, mark: $mark:ident)? $(,)?
    }) => {
        $crate::info::NoteInfo {
            id: $id,
            importance: $crate::info::Importance::$importance,
            doc: $doc,
            text: $text,
            plain: $plain,
            mark: $crate::notes!(@mark $($mark)?),
        }
    };
    ($(#[$attribute:meta])* $visibility:vis enum $name:ident $entries:tt) => {
        $crate::keyed_table!(notes NoteInfo $(#[$attribute])* $visibility enum $name $entries);
    };
}

/// Declares a protocol's flaws as an enum. The doc comment of a variant says what the flawed
/// protocol does, and [`FlawInfo`](crate::info::FlawInfo) explains the fields.
///
/// `Flaw::INFOS` is the table for `Info::flaws`. `is_on` reads a flaw from the parameters, and
/// `Rule::flaws` takes its `id()`. [`properties!`](crate::properties) has an example.
#[macro_export]
macro_rules! flaws {
    (@info $id:tt $doc:expr, {
        source: $source:expr, caught_by: [$($property:expr),+ $(,)?] $(,)?
    }) => {
        $crate::info::FlawInfo {
            id: $id,
            doc: $doc,
            source: $source,
            caught_by: &[$($property.id()),+],
        }
    };
    ($(#[$attribute:meta])* $visibility:vis enum $name:ident $entries:tt) => {
        $crate::keyed_table!(flaws FlawInfo $(#[$attribute])* $visibility enum $name $entries);

        impl $name {
            /// Returns true if the flaw is switched on.
            $visibility fn is_on(self, params: &$crate::info::Params) -> bool {
                params.flaws[self as usize]
            }
        }
    };
}

/// Declares a protocol's properties as an enum. The doc comment of a variant is its statement, and
/// [`PropertyInfo`](crate::info::PropertyInfo) explains the fields.
///
/// `Property::INFOS` is the table for `Info::properties`. `Verdicts::report` takes a variant.
///
/// ```
/// # mod interleave { pub use interleave_sim::{self as sim, *}; }
/// interleave::properties! {
///     enum Property {
///         /// At most one leader can be elected in a given term.
///         ElectionSafety = "election_safety" {
///             kind: Always,
///             title: "Election safety",
///             source: "Figure 3",
///         },
///     }
/// }
/// interleave::flaws! {
///     enum Flaw {
///         /// A server forgets its vote in a crash.
///         VoteNotPersisted = "vote_not_persisted" {
///             source: "Figure 2: votedFor is persistent state",
///             caught_by: [Property::ElectionSafety],
///         },
///     }
/// }
/// assert_eq!(Flaw::INFOS[0].caught_by, ["election_safety"]);
/// ```
#[macro_export]
macro_rules! properties {
    (@info $id:tt $doc:expr, {
        kind: $kind:ident, title: $title:expr, source: $source:expr $(,)?
    }) => {
        $crate::info::PropertyInfo {
            id: $id,
            title: $title,
            statement: $doc,
            source: $source,
            kind: $crate::info::PropertyKind::$kind,
        }
    };
    ($(#[$attribute:meta])* $visibility:vis enum $name:ident $entries:tt) => {
        $crate::keyed_table!(
            properties PropertyInfo $(#[$attribute])* $visibility enum $name $entries
        );
    };
}

/// Declares a protocol's own clocks as an enum. The doc comment of a variant is its title, and
/// [`ClockInfo`](crate::info::ClockInfo) explains the fields:
/// `Lamport = "lamport" { form: Counter, complete: true }`.
///
/// `Clock::INFOS` is the table for `Info::clocks`. `Cx::timestamp` takes a variant.
#[macro_export]
macro_rules! clocks {
    (@info $id:tt $doc:expr, { form: $form:ident, complete: $complete:expr $(,)? }) => {
        $crate::info::ClockInfo {
            id: $id,
            title: $doc,
            form: $crate::info::ClockForm::$form,
            complete: $complete,
        }
    };
    ($(#[$attribute:meta])* $visibility:vis enum $name:ident $entries:tt) => {
        $crate::keyed_table!(clocks ClockInfo $(#[$attribute])* $visibility enum $name $entries);
    };
}

/// Declares an enum and its table of `$info`. The rule `@info` of `$kind!` builds an entry.
#[doc(hidden)]
#[macro_export]
macro_rules! keyed_table {
    (@entry $kind:ident $shared:ident []) => { $shared };
    (@entry $kind:ident $id:tt [$($doc:literal)+] $fields:tt) => {
        $crate::$kind!(@info $id concat!($($doc),+).trim_ascii(), $fields)
    };
    (
        $kind:ident $info:ident
        $(#[$attribute:meta])*
        $visibility:vis enum $name:ident {
            $($(#[doc = $doc:literal])* $variant:ident = $id:tt $({$($fields:tt)+})?,)+
        }
    ) => {
        $(#[$attribute])*
        #[derive(Clone, Copy)]
        #[allow(dead_code, reason = "a block reports a shared entry by its id")]
        #[allow(clippy::enum_variant_names, reason = "the names follow the ids")]
        $visibility enum $name {
            $($(#[doc = $doc])* $variant,)+
        }

        #[allow(dead_code, reason = "not every table is named in another one")]
        impl $name {
            /// The table for `Info`.
            $visibility const INFOS: &'static [$crate::info::$info] =
                &[$($crate::keyed_table!(@entry $kind $id [$($doc)*] $({$($fields)+})?),)+];

            /// The name in scenarios and in the other tables.
            $visibility const fn id(self) -> &'static str {
                Self::INFOS[self as usize].id
            }
        }

        impl $crate::keys::Key<$crate::info::$info> for $name {
            fn index(self) -> usize {
                self as usize
            }
        }
    };
}
