//! What the page knows about a protocol before it is loaded.
//!
//! A native program contains every protocol. The page contains only Raft: the build moves the engine
//! and the tables of every other protocol into a file of their own (`on_demand`), and the page loads
//! it when a text names the protocol. So a new protocol adds only its [`Listing`] to a first visit.

use super::{Entry, Family};
#[cfg(target_arch = "wasm32")]
use crate::on_demand::Part;
use crate::service::Service;
use crate::sim::info::{Count, Info};
use crate::sim::protocol::Protocol;

/// The parts of a protocol's [`Info`] that lists and suggestions need.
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
    pub(crate) revision: u32,
    /// See [`Protocol::IS_COMPOSED`].
    pub(crate) is_composed: bool,
    /// See [`Entry::runs_code`].
    pub(crate) runs_code: bool,
    location: Location,
}

/// Where the rest of a protocol is.
pub(super) enum Location {
    /// In the program.
    Included(&'static Entry),
    /// In a file that the page loads on demand.
    #[cfg(target_arch = "wasm32")]
    Separate(&'static Part<&'static Entry>),
}

impl Listing {
    pub(super) const fn of<P: Protocol>(family: Family, location: Location) -> Listing {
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

    /// Loads the protocol unless it is loaded. Returns false if that failed.
    #[cfg(target_arch = "wasm32")]
    pub async fn load(&self) -> bool {
        match self.location {
            Location::Included(_) => true,
            Location::Separate(part) => part.load().await,
        }
    }
}

/// Returns the [`Location`] of a protocol, given its module and its [`Entry`]. Protocols that share a
/// module each add a name: `own as echo`.
#[cfg(not(target_arch = "wasm32"))]
macro_rules! location {
    ($module:ident $(as $name:ident)?, $entry:expr) => {
        Location::Included(&const { $entry })
    };
}

#[cfg(target_arch = "wasm32")]
macro_rules! location {
    // The page opens with this protocol.
    (raft, $entry:expr) => {
        Location::Included(&const { $entry })
    };
    ($module:ident $(as $name:ident)?, $entry:expr) => {{
        use crate::on_demand::{Part, part};
        static PART: Part<&Entry> = part!($module $(as $name)?, &'static Entry, &const { $entry });
        Location::Separate(&PART)
    }};
}

pub(super) use location;
