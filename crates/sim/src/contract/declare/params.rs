//! The macro that declares parameters.

/// Declares a protocol's parameters as constants of a struct. Each constant is a typed
/// [key](crate::keys), and its doc comment is what users read about it.
///
/// `Param::INFOS` is the table for `Info::params`. A key reads its value with `get`, writes it with
/// `set`, and has the `name` for a `Knob`.
///
/// ```
/// # mod interleave { pub use interleave_sim::{self as sim, *}; }
/// use interleave::sim::info::{ParamValue, Params};
///
/// #[derive(Clone, Copy, Debug, PartialEq)]
/// enum Reads {
///     Log,
///     Lease,
/// }
///
/// interleave::params! {
///     struct Param {
///         /// The maximum number of entries in one message.
///         BATCH: Count = "batch" { default: 16, bounds: 1..=1024 },
///         /// The time between two heartbeats.
///         HEARTBEAT: Duration = "heartbeat" { default: 50_000, bounds: 1_000..=1_000_000 },
///         /// How long a server waits for a leader.
///         ELECTION: Range = "election" { default: (150_000, 300_000), bounds: 1..=1_000_000 },
///         /// Whether a leader starts its term with an empty entry.
///         NO_OP: Flag = "no_op" { default: true },
///         /// How a leader serves a read.
///         READS: Choice<Reads> = "reads" { "log" => Reads::Log, "lease" => Reads::Lease },
///     }
/// }
///
/// let values = Param::INFOS.iter().map(|param| param.kind.default_value()).collect();
/// let mut params = Params { servers: 3, clients: 0, values, flaws: Vec::new() };
/// assert_eq!(Param::ELECTION.get(&params), (150_000, 300_000));
/// assert_eq!(Param::READS.get(&params), Reads::Log);
/// Param::READS.set(&mut params, Reads::Lease);
/// assert_eq!(params.values[4], ParamValue::Choice("lease"));
/// ```
///
/// The first word of a choice is its default. A type that has its own lists is declared with
/// `{ words: Scheme::WORDS, values: &Scheme::ALL }`. A constant `ParamInfo` that several protocols
/// share is listed as `PHASE_1: Count = PHASE_1`.
///
/// A duration cannot be used as a count:
///
/// ```compile_fail,E0308
/// # mod interleave { pub use interleave_sim::{self as sim, *}; }
/// interleave::params! {
///     struct Param {
///         /// The time between two heartbeats.
///         HEARTBEAT: Duration = "heartbeat" { default: 50_000, bounds: 1_000..=1_000_000 },
///     }
/// }
/// let _: interleave::sim::keys::Count = Param::HEARTBEAT;
/// ```
#[macro_export]
macro_rules! params {
    (@info $kind:ident $shared:ident []) => { $shared };
    (@info Flag $name:literal [$($doc:literal)+] { default: $default:expr $(,)? }) => {
        $crate::info::ParamInfo {
            name: $name,
            doc: concat!($($doc),+).trim_ascii(),
            kind: $crate::info::ParamKind::Flag { default: $default },
        }
    };
    (@info Choice $name:literal [$($doc:literal)+] { words: $words:expr, $($values:tt)+ }) => {
        $crate::info::ParamInfo::choice($name, $words, concat!($($doc),+).trim_ascii())
    };
    (@info Choice $name:literal $docs:tt { $($word:literal => $value:expr),+ $(,)? }) => {
        $crate::params!(@info Choice $name $docs { words: &[$($word),+], values: () })
    };
    (
        @info $kind:ident $name:literal [$($doc:literal)+]
        { default: $default:expr, bounds: $bounds:expr $(,)? }
    ) => {{
        let bounds = $bounds;
        let (min, max) = (*bounds.start(), *bounds.end());
        $crate::info::ParamInfo {
            name: $name,
            doc: concat!($($doc),+).trim_ascii(),
            kind: $crate::info::ParamKind::$kind { default: $default, min, max },
        }
    }};

    (@key Choice $name:literal $index:expr, { words: $words:expr, values: $values:expr $(,)? }) => {
        $crate::keys::Choice::new($name, $index, $words, $values)
    };
    (@key Choice $name:literal $index:expr, { $($word:literal => $value:expr),+ $(,)? }) => {
        $crate::keys::Choice::new($name, $index, &[$($word),+], &[$($value),+])
    };
    (@key $kind:ident $shared:ident $index:expr,) => {
        $crate::keys::$kind::new($shared.name, $index)
    };
    (@key $kind:ident $name:literal $index:expr, $body:tt) => {
        $crate::keys::$kind::new($name, $index)
    };

    (
        $(#[$attribute:meta])*
        $visibility:vis struct $table:ident {$(
            $(#[doc = $doc:literal])*
            $key:ident: $kind:ident $(<$value:ty>)? = $name:tt $({$($body:tt)+})?,
        )+}
    ) => {
        $(#[$attribute])*
        $visibility struct $table;

        const _: () = {
            #[allow(non_camel_case_types, clippy::upper_case_acronyms, clippy::enum_variant_names)]
            enum KeyIndex {
                $($key,)+
            }

            #[allow(dead_code, reason = "a block may read a shared parameter by its name")]
            impl $table {
                /// The table for `Info::params`.
                $visibility const INFOS: &'static [$crate::info::ParamInfo] =
                    &[$($crate::params!(@info $kind $name [$($doc)*] $({$($body)+})?),)+];

                $(
                    $(#[doc = $doc])*
                    $visibility const $key: $crate::keys::$kind $(<$value>)? =
                        $crate::params!(@key $kind $name KeyIndex::$key as usize, $({$($body)+})?);
                )+
            }
        };
    };
}
