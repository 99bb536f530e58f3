//! What the kernel asks of a protocol whose nodes run the user's code.
//!
//! Their states mean nothing to a property, so the protocol watches the clients' calls instead.

use super::{Op, Out, Protocol, Servers};
use crate::description::verdict::Verdicts;
use crate::machine::truth::Truth;
use interleave_model::spec::Service;
use interleave_model::types::{NodeId, Time};
use interleave_model::view::Panel;

/// The further methods of such a protocol. Only this crate can provide them.
#[doc(hidden)]
pub struct Hosting<P: Protocol> {
    /// Checks the properties when a call begins or ends.
    #[doc(hidden)]
    pub observe_call: ObserveCall<P>,
    /// Checks the properties after an event at a server, at that time. Returns the effort of doing so.
    #[doc(hidden)]
    pub observe_server: ObserveServer<P>,
    /// Fills in what an operation leaves to its client, at the moment when it is sent.
    #[doc(hidden)]
    pub complete: Complete<P::Service>,
    /// What an answer means for the operation that its client waits for. The server that answers may
    /// never have seen the request.
    #[doc(hidden)]
    pub understand: fn(&Op<P>, Out<P>) -> Out<P>,
    /// What the calls have cost.
    #[doc(hidden)]
    pub cost: fn(&P::Monitor) -> Panel,
    /// The line of the code that sent a server's message of that number.
    #[doc(hidden)]
    pub source_line: fn(&P::State, u32) -> Option<u32>,
}

type ObserveCall<P> =
    fn(&P, &mut <P as Protocol>::Monitor, ObservedCall<'_, P>, Truth<'_>, &mut Verdicts);

type ObserveServer<P> =
    fn(&P, &mut <P as Protocol>::Monitor, &Servers<'_, P>, (NodeId, Time), &mut Verdicts) -> u64;

#[doc(hidden)]
pub type Complete<S> = fn(&<S as Service>::Op, EarlierCalls<'_, S>) -> Option<<S as Service>::Op>;

/// The operations that a client has sent, with their answers, the latest first.
#[doc(hidden)]
pub type EarlierCalls<'a, S> =
    &'a mut dyn Iterator<Item = (&'a <S as Service>::Op, Option<&'a <S as Service>::Out>)>;

/// A call that has just begun or ended.
#[doc(hidden)]
pub struct ObservedCall<'a, P: Protocol> {
    pub client: NodeId,
    /// The serial number of its request.
    pub number: Option<u64>,
    pub op: &'a Op<P>,
    pub called_at: Time,
    pub phase: Phase<&'a Out<P>>,
}

/// What has just happened to a call.
#[doc(hidden)]
pub enum Phase<O> {
    Sent,
    Answered(O),
    Refused(&'static str),
    TimedOut,
    /// Given up before its timeout, as by a user who has long queued for the client.
    Abandoned,
}

/// The reason of an answer that only ends the wait: its request may take effect all the same.
#[doc(hidden)]
pub const INDEFINITE: &str = "error, outcome unknown";
