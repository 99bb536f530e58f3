//! The protocols, by family.
//!
//! A family is a crate, whose `lib.rs` lists its engines. Code that several protocols share belongs
//! in [`blocks`].

#[doc(inline)]
pub use interleave_entry::{Entry, Family, GivenError, Listing};
use interleave_sim::info::Info;
use interleave_sim::roles::Role;
#[doc(inline)]
pub use {
    interleave_blocks as blocks, interleave_communication as communication,
    interleave_consensus as consensus, interleave_membership as membership,
    interleave_partitioning as partitioning, interleave_replication as replication,
    interleave_services as services, interleave_time as time,
    interleave_transactions as transactions,
};

mod compat;
#[doc(hidden)]
pub mod revisions;
pub use compat::*;

/// The listings of each family, in the order of [`Family::ALL`].
const FAMILIES: [&[Listing]; Family::ALL.len()] = [
    consensus::LISTINGS,
    time::LISTINGS,
    partitioning::LISTINGS,
    replication::LISTINGS,
    transactions::LISTINGS,
    membership::LISTINGS,
    communication::LISTINGS,
    services::LISTINGS,
];

/// The number of protocols.
const COUNT: usize = {
    let (mut count, mut family) = (0, 0);
    while family < FAMILIES.len() {
        count += FAMILIES[family].len();
        family += 1;
    }
    count
};

/// The listing of every protocol, in the order in which the page shows them.
pub static LISTINGS: &[Listing] = &{
    let mut all = [FAMILIES[0][0]; COUNT];
    let (mut rest, mut family) = (all.as_mut_slice(), 0);
    while family < FAMILIES.len() {
        let places;
        (places, rest) = rest.split_at_mut(FAMILIES[family].len());
        places.copy_from_slice(FAMILIES[family]);
        family += 1;
    }
    all
};

/// Every protocol. The page does not contain them all, and uses [`LISTINGS`].
#[cfg(not(target_arch = "wasm32"))]
pub static CATALOG: &[Entry] = &{
    let mut all = [*LISTINGS[0].included(); COUNT];
    let mut place = 0;
    while place < COUNT {
        all[place] = *LISTINGS[place].included();
        place += 1;
    }
    all
};

/// The listing of each workload for the user's own code, the simplest first.
#[doc(hidden)]
pub use interleave_user_code::LISTINGS as WORKLOADS;

/// Returns the listing of the protocol with the given id.
pub fn listing(id: &str) -> Option<&'static Listing> {
    listings().find(|listing| listing.id == id)
}

/// Returns the listings of the catalog, and then those of the workloads for the user's own code.
pub fn listings() -> impl Iterator<Item = &'static Listing> {
    LISTINGS.iter().chain(WORKLOADS)
}

/// Returns the protocol with the given id. In the page, it must be loaded first.
pub fn find(id: &str) -> Option<&'static Entry> {
    listing(id)?.entry()
}

/// Returns the roles that a scenario may name: those of `Info::roles`, then the former ones.
#[doc(hidden)]
pub fn roles(info: &Info) -> impl Iterator<Item = Role> + use<> {
    Role::all(info, find(info.id).map_or(&[], |entry| entry.former_roles))
}
