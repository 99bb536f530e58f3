//! Helpers with which a protocol declares each thing once: [`messages!`](crate::messages),
//! [`timers!`](crate::timers), [`params!`](crate::params), [`flaws!`](crate::flaws),
//! [`properties!`](crate::properties), [`notes!`](crate::notes) and [`clocks!`](crate::clocks).

mod params;
mod tables;

use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

/// A part of a state that only pictures read. It is left out of the hash, so that two states that
/// behave alike have one digest, and the exhaustive search visits only one of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Unhashed<T>(pub T);

impl<T> Hash for Unhashed<T> {
    fn hash<H: Hasher>(&self, _hasher: &mut H) {}
}

impl<T> Deref for Unhashed<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Unhashed<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}

/// Declares a protocol's timers as an enum. Each variant has its id, and its doc comment is what
/// users read about it.
///
/// `Timer::INFOS` is the table for `Info::timers`. `Cx::set_timer` takes a variant, and `on_timer`
/// matches on `Timer::from(tag)`.
///
/// ```
/// # mod interleave { pub use interleave_sim::{self as sim, *}; }
/// interleave::timers! {
///     enum Timer {
///         /// The next question is due.
///         Interval = "interval",
///     }
/// }
/// assert_eq!(Timer::INFOS[0].doc, "The next question is due.");
/// ```
#[macro_export]
macro_rules! timers {
    (
        $(#[$attribute:meta])*
        $visibility:vis enum $name:ident {
            $($(#[doc = $doc:literal])+ $variant:ident = $id:literal,)+
        }
    ) => {
        $(#[$attribute])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $visibility enum $name {
            $($(#[doc = $doc])+ $variant,)+
        }

        impl $name {
            /// The table for `Info::timers`.
            pub const INFOS: &'static [$crate::info::TimerInfo] = &[$(
                $crate::info::TimerInfo { id: $id, doc: concat!($($doc),+).trim_ascii() },
            )+];

            /// The timer's name in scenarios.
            #[allow(dead_code, reason = "not every protocol shows a timer on its cards")]
            pub const fn id(self) -> &'static str {
                Self::INFOS[self as usize].id
            }
        }

        impl From<$name> for $crate::protocol::TimerTag {
            fn from(timer: $name) -> Self {
                Self(timer as u8)
            }
        }

        impl From<$crate::protocol::TimerTag> for $name {
            /// The kernel fires only timers of `Info::timers`, so the tag is in range.
            fn from(tag: $crate::protocol::TimerTag) -> Self {
                [$(Self::$variant),+][usize::from(tag.0)]
            }
        }
    };
}

/// Declares a protocol's messages as an enum. The name of a variant is its kind, its doc comment is
/// what users read about it, and `as reply` marks the answer to another message.
///
/// `Msg::INFOS` is the table for `Info::messages`, and `kind` and `info` find a message in it. If
/// the kinds differ from the variants of `Protocol::Msg`, declare an enum without fields instead.
///
/// ```
/// # mod interleave { pub use interleave_sim::{self as sim, *}; }
/// interleave::messages! {
///     enum Msg {
///         /// Are you there?
///         Ping { number: u64 },
///         /// I am.
///         Pong { number: u64 } as reply,
///     }
/// }
/// assert!(Msg::Pong { number: 1 }.info().reply);
/// ```
#[macro_export]
macro_rules! messages {
    (@is) => { false };
    (@is reply) => { true };
    (
        $(#[$attribute:meta])*
        $visibility:vis enum $name:ident {$(
            $(#[doc = $doc:literal])+
            $variant:ident $(($($tuple:tt)*))? $({$($named:tt)*})? $(as $reply:ident)?,
        )+}
    ) => {
        $(#[$attribute])*
        $visibility enum $name {
            $($(#[doc = $doc])+ $variant $(($($tuple)*))? $({$($named)*})?,)+
        }

        impl $name {
            /// The table for `Info::messages`.
            pub const INFOS: &'static [$crate::info::MessageInfo] = &[$(
                $crate::info::MessageInfo {
                    id: stringify!($variant),
                    reply: $crate::messages!(@is $($reply)?),
                    doc: concat!($($doc),+).trim_ascii(),
                },
            )+];

            /// The index of the message's kind in `INFOS`.
            pub fn kind(&self) -> usize {
                #[allow(clippy::enum_variant_names, reason = "the names are the paper's")]
                enum Index {
                    $($variant,)+
                }
                match self {
                    $(Self::$variant { .. } => Index::$variant as usize,)+
                }
            }

            /// The description of the message's kind.
            pub fn info(&self) -> &'static $crate::info::MessageInfo {
                &Self::INFOS[self.kind()]
            }
        }
    };
}
