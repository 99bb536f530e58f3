//! The users of a run with load: each request has a session of its own, so none waits for another.
//!
//! To servers, a session is a client. Its id follows those of the nodes, and it is named `u1`, `u2`, ….
//! It is no node: it sends and receives at its *host*, one of the clients. As in a pool of connections, a
//! session whose call has ended serves a later user, so the servers' tables grow only with the number of
//! open requests.

use std::collections::VecDeque;

use super::core::TimerTag;
use interleave_model::types::{NodeId, NodeNames};

/// The timers of a host for its users: the two of a client, each with a session as its key, and
/// [`PATIENCE`].
pub const TIMERS: [&str; 3] = ["timeout", "backoff", "patience"];
/// The tag of the first of [`TIMERS`]. Those of the host's own calls come before.
pub const FIRST_TIMER: u8 = 2;
/// The timer after which a user gives up. Its key is from [`request_of`].
pub const PATIENCE: TimerTag = TimerTag(FIRST_TIMER + 2);

/// An id of a session fits into so many bits.
const SESSION_BITS: u32 = 24;
/// A serial number fits into so many bits.
const NUMBER_BITS: u32 = u64::BITS - SESSION_BITS;

/// The sessions of users.
#[derive(Clone, Debug, Default)]
pub struct Pool {
    /// The sessions without a call, the longest idle first.
    idle: VecDeque<NodeId>,
    count: u32,
}

impl Pool {
    /// Returns an idle session at a host that runs, or `None` if no host does.
    pub fn take(&mut self, names: NodeNames, runs: &dyn Fn(NodeId) -> bool) -> Option<NodeId> {
        names.clients().find(|client| runs(*client))?;
        loop {
            if let Some(place) = self.idle.iter().position(|it| runs(names.host(*it))) {
                return self.idle.remove(place);
            }
            let first = names.servers + names.clients + self.count;
            self.idle.extend((first..first + names.clients).map(NodeId));
            self.count += names.clients;
        }
    }

    /// Takes back a session whose call has ended.
    pub fn give_back(&mut self, session: NodeId) {
        self.idle.push_back(session);
    }
}

/// The number under which the meter knows a call of a client or a session.
pub fn request_of(session: NodeId, call: u64) -> u64 {
    call << SESSION_BITS | u64::from(session.0)
}

/// The session and the call of a [`request_of`].
pub fn call_of(request: u64) -> (NodeId, u64) {
    (NodeId(request as u32 % (1 << SESSION_BITS)), request >> SESSION_BITS)
}

/// The number in a reply. For a user, it also names the session, as a port does.
#[inline]
pub fn address(session: NodeId, number: u64, names: NodeNames) -> u64 {
    if names.is_user(session) { u64::from(session.0) << NUMBER_BITS | number } else { number }
}

/// The user's session, if there is one, and the serial number of an [`address`].
#[inline]
pub fn addressee(address: u64) -> (Option<NodeId>, u64) {
    let session = (address >> NUMBER_BITS) as u32;
    ((session > 0).then_some(NodeId(session)), address % (1 << NUMBER_BITS))
}

#[cfg(test)]
mod tests {
    use super::*;

    const NAMES: NodeNames = NodeNames { servers: 3, clients: 2 };

    #[test]
    fn the_pool_grows_only_when_no_running_host_has_an_idle_session() {
        let mut pool = Pool::default();
        let mut take =
            |runs: &dyn Fn(NodeId) -> bool| pool.take(NAMES, runs).map(|it| NAMES.name(it));
        assert_eq!(take(&|_| true).as_deref(), Some("u1"));
        assert_eq!(take(&|host| host == NodeId(3)).as_deref(), Some("u3"));
        assert_eq!(take(&|_| true).as_deref(), Some("u2"));
        assert_eq!(take(&|_| false), None);
    }
}
