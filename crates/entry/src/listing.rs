//! What the page knows about a protocol before it is loaded.
//!
//! A native program contains every protocol. The page contains only Raft: the build moves the engine
//! and the tables of every other protocol into a file of their own (`on_demand`), and the page loads
//! it when a text names the protocol. So a new protocol adds only its [`Listing`] to a first visit.

use crate::entry::Entry;
use crate::family::Family;
#[cfg(target_arch = "wasm32")]
use interleave_model::on_demand::Part;
use interleave_model::spec::Service;
use interleave_sim::info::{Count, Info};
use interleave_sim::protocol::Protocol;

/// The parts of a protocol's [`Info`] that lists and suggestions need.
#[derive(Clone, Copy)]
pub struct Listing {
    /// The family of the protocol.
    pub family: Family,
    /// See [`Info::id`].
    pub id: &'static str,
    /// See [`Info::title`].
    pub title: &'static str,
    /// See [`Info::summary`].
    pub summary: &'static str,
    /// See [`Info::reference`].
    pub reference: &'static str,
    /// The number of servers.
    pub servers: Count,
    /// The number of clients.
    pub clients: Count,
    /// The id of the service that it offers to clients.
    pub service: &'static str,
    /// The load of a new scenario, in requests a second; 0 unless a server stands for its users.
    pub first_rate: u32,
    /// See [`Info::revision`].
    #[doc(hidden)]
    pub revision: u32,
    /// See [`Protocol::IS_COMPOSED`].
    #[doc(hidden)]
    pub is_composed: bool,
    /// See [`Entry::runs_code`].
    #[doc(hidden)]
    pub runs_code: bool,
    location: Location,
}

/// Where the rest of a protocol is.
#[derive(Clone, Copy)]
pub enum Location {
    /// In the program.
    Included(&'static Entry),
    /// In a file that the page loads on demand.
    #[cfg(target_arch = "wasm32")]
    Separate(&'static Part<&'static Entry>),
}

impl Listing {
    #[doc(hidden)]
    pub const fn of<P: Protocol>(family: Family, location: Location) -> Listing {
        let &Info { id, title, summary, reference, servers, clients, revision, .. } = P::INFO;
        let service = <P::Service as Service>::INFO.id;
        let first_rate = if P::ENTRANCE.is_some() { P::RATES[P::RATES.len() / 3] } else { 0 };
        Listing {
            family,
            id,
            title,
            summary,
            reference,
            servers,
            clients,
            service,
            first_rate,
            revision,
            is_composed: P::IS_COMPOSED,
            runs_code: P::HOSTING.is_some(),
            location,
        }
    }

    /// Returns the whole protocol, or `None` while the page has not loaded it.
    pub fn entry(&self) -> Option<&'static Entry> {
        match self.location {
            Location::Included(entry) => Some(entry),
            #[cfg(target_arch = "wasm32")]
            Location::Separate(part) => part.get(),
        }
    }

    /// Returns the whole protocol, which a native program always contains.
    #[cfg(not(target_arch = "wasm32"))]
    #[doc(hidden)]
    pub const fn included(&self) -> &'static Entry {
        let Location::Included(entry) = self.location;
        entry
    }

    /// Loads the protocol unless it is loaded. Returns false if that failed.
    #[cfg(target_arch = "wasm32")]
    pub async fn load(&self) -> bool {
        match self.location {
            Location::Included(_) => true,
            Location::Separate(part) => part.load().await,
        }
    }
}

/// Defines the `LISTINGS` of a family's crate, given the family and its engines in the order of the
/// catalog: `family!(Consensus: raft::Raft, paxos::Paxos)`.
///
/// The crate's unit tests do without the list, so they compile only the engines that they run.
#[macro_export]
macro_rules! family {
    ($family:ident: $($module:ident::$protocol:ident),* $(,)?) => {
        #[cfg(not(test))]
        #[doc(hidden)]
        pub static LISTINGS: &[$crate::Listing] = &[$(
            $crate::Listing::of::<$module::$protocol>(
                $crate::Family::$family,
                $crate::location!(
                    $module,
                    $crate::Entry::in_family::<$module::$protocol>($crate::Family::$family)
                ),
            ),
        )*];
    };
}

/// Returns the [`Location`] of a protocol, given its module and its [`Entry`]. Protocols that share a
/// module each add a name: `user_code as echo`.
#[cfg(not(target_arch = "wasm32"))]
#[macro_export]
macro_rules! location {
    ($module:ident $(as $name:ident)?, $entry:expr) => {{
        static ENTRY: $crate::Entry = $entry;
        $crate::Location::Included(&ENTRY)
    }};
}

/// Returns the [`Location`] of a protocol, given its module and its [`Entry`].
#[cfg(target_arch = "wasm32")]
#[macro_export]
macro_rules! location {
    // The page opens with this protocol.
    (raft, $entry:expr) => {{
        static ENTRY: $crate::Entry = $entry;
        $crate::Location::Included(&ENTRY)
    }};
    ($module:ident $(as $name:ident)?, $entry:expr) => {{
        use $crate::on_demand::{Part, part};
        static PART: Part<&$crate::Entry> =
            part!($module $(as $name)?, &'static $crate::Entry, &const { $entry });
        $crate::Location::Separate(&PART)
    }};
}
