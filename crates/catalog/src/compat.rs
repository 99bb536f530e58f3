//! The paths of release 62808117, in which protocols and building blocks were not in folders.

/// Defines a module with the items of a moved one, and with any further items.
macro_rules! moved {
    ($($name:ident = $folder:ident { $($item:item)* })*) => {$(
        #[doc(hidden)]
        #[deprecated = "moved into the folder of its family, or into `blocks`"]
        pub mod $name {
            pub use crate::$folder::$name::*;
            $($item)*
        }
    )*};
}

moved! {
    ballot = blocks {}
    channel = blocks {}
    logs = blocks {}
    placement = blocks {}
    quorum = blocks {}
    sessions = blocks {}

    raft = consensus {}
    paxos = consensus {}
    multi_paxos = consensus {}
    consistent_hashing = partitioning {}
    ping = communication { pub type Diary = Journal; }
    clocks = time { pub type Diary = Journal; }
    broadcast = time { pub type Cast = Envelope; }
    mutual_exclusion = time { pub type Say = Stamped; }
    mvcc = transactions {
        pub mod diary {
            pub use crate::transactions::mvcc::journal::*;
            pub type Diary = Journal;
        }
        pub mod versions {
            pub use crate::transactions::mvcc::versions::*;
            pub type Sight = Visibility;
        }
    }
}
