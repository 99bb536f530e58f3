//! What the kernel asks of a protocol whose nodes run the user's code.
//!
//! Their states mean nothing to a property, so the protocol watches the clients' calls instead.

use super::{Op, Out, Protocol};
use crate::service::Service;
use crate::sim::description::verdict::Verdicts;
use crate::sim::machine::truth::Truth;
use crate::types::{NodeId, Time};
use crate::view::Panel;

/// The further methods of such a protocol. Only this crate can provide them.
pub struct Hosting<P: Protocol> {
    /// Checks the properties when a call begins or ends.
    pub(crate) observe_call: ObserveCall<P>,
    /// Fills in what an operation leaves to its client, at the moment when it is sent.
    pub(crate) complete: Complete<P::Service>,
    /// What an answer means for the operation that its client waits for. The server that answers may
    /// never have seen the request.
    pub(crate) understand: fn(&Op<P>, Out<P>) -> Out<P>,
    /// What the calls have cost.
    pub(crate) cost: fn(&P::Monitor) -> Panel,
    /// The line of the code that sent a server's message of that number.
    pub(crate) source_line: fn(&P::State, u32) -> Option<u32>,
}

type ObserveCall<P> =
    fn(&P, &mut <P as Protocol>::Monitor, ObservedCall<'_, P>, Truth<'_>, &mut Verdicts);

pub(crate) type Complete<S> =
    fn(&<S as Service>::Op, EarlierCalls<'_, S>) -> Option<<S as Service>::Op>;

/// The operations that a client has sent, with their answers, the latest first.
pub(crate) type EarlierCalls<'a, S> =
    &'a mut dyn Iterator<Item = (&'a <S as Service>::Op, Option<&'a <S as Service>::Out>)>;

/// A call that has just begun or ended.
pub(crate) struct ObservedCall<'a, P: Protocol> {
    pub client: NodeId,
    pub op: &'a Op<P>,
    pub called_at: Time,
    pub phase: Phase<&'a Out<P>>,
}

/// What has just happened to a call.
pub(crate) enum Phase<O> {
    Sent,
    Answered(O),
    Refused(&'static str),
    TimedOut,
    /// Given up before its timeout, as by a user who has long queued for the client.
    Abandoned,
}

/// The reason of an answer that only ends the wait: its request may take effect all the same.
pub(crate) const INDEFINITE: &str = "error, outcome unknown";
