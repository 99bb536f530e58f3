//! Checks that a protocol keeps working, and not only that it does nothing wrong.
//!
//! A [`Trial`] is a run under steady requests, played twice with the same arrivals. Without its
//! faults it must be *calm*. With them it must *recover under load*: end as well as the calm run
//! does, while the requests continue. So the protocol is measured against itself, and needs no
//! figures of its own. That load is light; the module `stress` has a trial near the capacity.

mod judge;
mod shrink;
mod stress;
mod trial;

pub use judge::{Check, Stall};
pub use stress::StressTrial;
pub use trial::Trial;

#[cfg(test)]
mod tests {
    use interleave_catalog::CATALOG;
    use interleave_sim::info::Params;

    #[test]
    fn protocols_name_only_messages_and_roles_that_they_have() {
        for entry in CATALOG {
            let info = entry.info;
            for kind in entry.fuzzing.sent_once {
                assert!(info.messages.iter().any(|it| it.id == *kind), "{}: {kind}", info.id);
            }
            for role in (entry.fuzzing.replaceable)(&Params::defaults(info)) {
                assert!(info.roles.iter().any(|it| it.id == *role), "{}: {role}", info.id);
            }
        }
    }
}
