//! Client sessions: a request takes effect at most once, however late or often it arrives.
//!
//! A client numbers its requests and sends one at a time, so a server needs only the latest answer
//! to each client (Ongaro 2014, *Consensus: Bridging Theory and Practice*, §6.3). A request with a
//! lower number is one that the client no longer waits for. [`Sessions`] is that table. [`Machine`]
//! and [`Requests`] apply the same rule to a replicated log.

#[doc(hidden)]
pub mod machine;

pub use machine::{Command, Journal, Machine, Requests, redirect};

use std::cmp::Ordering;

use interleave_model::spec::KeyValueOut;
use interleave_model::types::NodeId;

/// A client's latest request and its answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Session<A = KeyValueOut> {
    /// The client.
    pub client: NodeId,
    /// The serial number of its latest request that was answered.
    pub number: u64,
    /// The answer to that request.
    pub answer: A,
}

/// What a request is to a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status<A> {
    /// It is to be performed.
    New,
    /// It is being performed, and is answered when that is done.
    InProgress,
    /// It was performed, with this answer.
    Repeated(A),
    /// The client has gone on to a later request. This one must have no further effect.
    Overtaken,
}

impl<A> Status<A> {
    /// Compares the number of a request with the `latest` one of its client, which has no `answer`
    /// while it is in progress. For servers that keep both in a record of their own.
    pub fn of(number: u64, latest: u64, answer: Option<A>) -> Status<A> {
        match number.cmp(&latest) {
            Ordering::Greater => Status::New,
            Ordering::Equal => answer.map_or(Status::InProgress, Status::Repeated),
            Ordering::Less => Status::Overtaken,
        }
    }
}

/// The sessions of a server's clients, with answers of type `A`.
///
/// Both lists are sorted, so that the order in which clients came is no part of the state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sessions<A> {
    answered: Vec<Session<A>>,
    in_progress: Vec<(NodeId, u64)>,
}

impl<A> Default for Sessions<A> {
    fn default() -> Sessions<A> {
        Sessions { answered: Vec::new(), in_progress: Vec::new() }
    }
}

impl<A: Clone> Sessions<A> {
    /// Tells what a request is, without recording it.
    pub fn status(&self, client: NodeId, number: u64) -> Status<A> {
        status(&self.answered, &self.in_progress, client, number)
    }

    /// Tells what a request is. A new one is in progress from here on, until [`Sessions::finish`] or
    /// [`Sessions::abandon`].
    #[must_use]
    pub fn admit(&mut self, client: NodeId, number: u64) -> Status<A> {
        let status = self.status(client, number);
        if matches!(status, Status::New) {
            let at = self.in_progress.partition_point(|other| *other < (client, number));
            self.in_progress.insert(at, (client, number));
        }
        status
    }

    /// Records the answer to a request, admitted or not. The answer to a later request stays.
    pub fn finish(&mut self, client: NodeId, number: u64, answer: A) {
        self.in_progress.retain(|&(other, later)| other != client || later > number);
        let session = Session { client, number, answer };
        match self.answered.binary_search_by_key(&client, |session| session.client) {
            Ok(at) if self.answered[at].number < number => self.answered[at] = session,
            Ok(_) => {}
            Err(at) => self.answered.insert(at, session),
        }
    }

    /// Ends a request that had no effect, so that a retry is new.
    pub fn abandon(&mut self, client: NodeId, number: u64) {
        self.in_progress.retain(|other| *other != (client, number));
    }

    /// The answers alone: what a server writes to its disk or hands to another server.
    #[must_use]
    pub fn durable(&self) -> Sessions<A> {
        Sessions { answered: self.answered.clone(), in_progress: Vec::new() }
    }

    /// Adds the answers of another table.
    pub fn merge(&mut self, other: &Sessions<A>) {
        for Session { client, number, answer } in other.iter() {
            self.finish(*client, *number, answer.clone());
        }
    }

    /// The latest answer to a client.
    pub fn latest(&self, client: NodeId) -> Option<&Session<A>> {
        self.iter().find(|session| session.client == client)
    }

    /// The latest answer to each client, in the order of the clients.
    pub fn iter(&self) -> impl Iterator<Item = &Session<A>> {
        self.answered.iter()
    }
}

fn status<A: Clone>(
    answered: &[Session<A>],
    in_progress: &[(NodeId, u64)],
    client: NodeId,
    number: u64,
) -> Status<A> {
    let session = answered.iter().find(|session| session.client == client);
    if let Some(session) = session.filter(|session| number <= session.number) {
        return Status::of(number, session.number, Some(session.answer.clone()));
    }
    let begun = in_progress.iter().filter(|&&(other, later)| other == client && later >= number);
    begun.min().map_or(Status::New, |&(_, later)| Status::of(number, later, None))
}

#[cfg(test)]
mod tests {
    use super::*;

    const C1: NodeId = NodeId(3);
    const C2: NodeId = NodeId(4);

    #[test]
    fn a_request_is_new_then_in_progress_then_repeated_then_overtaken() {
        let mut sessions = Sessions::default();
        assert_eq!(sessions.admit(C1, 1), Status::New);
        assert_eq!(sessions.admit(C1, 1), Status::InProgress);
        assert_eq!(sessions.admit(C2, 1), Status::New);
        sessions.finish(C1, 1, "paid");
        assert_eq!(sessions.admit(C1, 1), Status::Repeated("paid"));
        sessions.finish(C1, 2, "declined");
        assert_eq!(sessions.admit(C1, 1), Status::Overtaken);
    }

    #[test]
    fn a_late_answer_does_not_make_a_later_request_new_again() {
        let mut sessions = Sessions::default();
        sessions.finish(C1, 2, "paid");
        sessions.finish(C1, 1, "read");
        assert_eq!(sessions.status(C1, 2), Status::Repeated("paid"));

        let mut behind = Sessions::default();
        behind.finish(C1, 1, "read");
        behind.finish(C2, 7, "other");
        sessions.merge(&behind);
        assert_eq!(sessions.status(C1, 2), Status::Repeated("paid"));
        assert_eq!(sessions.status(C2, 7), Status::Repeated("other"));
    }

    #[test]
    fn only_a_request_that_was_abandoned_or_lost_in_a_crash_is_new_again() {
        let mut sessions = Sessions::<()>::default();
        assert_eq!((sessions.admit(C1, 2), sessions.admit(C1, 3)), (Status::New, Status::New));
        assert_eq!(sessions.admit(C1, 1), Status::Overtaken);
        sessions.abandon(C1, 3);
        assert_eq!(sessions.status(C1, 3), Status::New);
        assert_eq!(sessions.status(C1, 2), Status::InProgress);
        assert_eq!(sessions.durable().status(C1, 2), Status::New);
    }
}
