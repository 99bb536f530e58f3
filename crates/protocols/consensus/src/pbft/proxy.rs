//! The client's side of the protocol (§4.1): send a request to the primary, wait for f + 1 equal
//! replies, and after a timeout send it to all replicas.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::info::Note;
use super::{Msg, Pbft, Timer};
use interleave_blocks::pacing::{Budget, FEW, RoundTrips, Sent, Timeouts};
use interleave_blocks::sessions::Status;
use interleave_model::spec::{KeyValue, KeyValueOp, KeyValueOut, Service};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::{Answer, Cx, Request};

/// The libraries of all clients.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Proxy {
    /// The latest view of which it has learned from replies.
    pub(super) view: u64,
    /// The latest call of each client.
    pub(super) calls: BTreeMap<NodeId, Call>,
    pub(super) budget: Budget,
    pub(super) round_trips: RoundTrips,
    /// The client whose call the card shows.
    pub(super) shown: Unhashed<Option<NodeId>>,
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Call {
    pub request: Rc<Request<KeyValueOp>>,
    /// The last reply of each replica: its view and its answer.
    pub replies: BTreeMap<NodeId, (u64, KeyValueOut)>,
    /// The answer that the client got.
    pub accepted: Option<KeyValueOut>,
    pub timeouts: Timeouts,
    pub sent: Sent,
}

impl Proxy {
    /// The clients that wait for an answer.
    fn waiting(&self) -> impl Iterator<Item = NodeId> {
        let is_open = |call: &Call| call.accepted.is_none() && !call.timeouts.is_abandoned();
        self.calls.iter().filter(move |(_, call)| is_open(call)).map(|(client, _)| *client)
    }

    /// The number of those clients, or one more than a [`FEW`].
    fn open(&self) -> usize {
        self.waiting().take(FEW as usize + 1).count()
    }

    /// Returns true if it may send a client's request to all replicas. Of many waiting ones, the first
    /// is enough to replace a faulty primary.
    fn may_broadcast(&mut self, client: NodeId) -> bool {
        self.open() <= FEW as usize || self.waiting().next() == Some(client) || self.budget.spend()
    }
}

impl Pbft {
    /// How many equal replies prove an answer: one of them is from an honest replica.
    pub(super) fn replies_needed(&self) -> usize {
        if self.flaws.first_reply_trusted { 1 } else { self.f() as usize + 1 }
    }

    pub(super) fn take_request(
        &self,
        proxy: &mut Proxy,
        request: Request<KeyValueOp>,
        cx: &mut Cx<'_, Pbft>,
    ) {
        let (client, number) = (request.client, request.number);
        let status = |call: &Call| Status::of(number, call.request.number, call.accepted.clone());
        match proxy.calls.get(&client).map_or(Status::New, status) {
            Status::New => {
                let request = Rc::new(request);
                // An impatient client may replace every call before the retry timer fires.
                let is_replaced =
                    proxy.calls.get(&client).is_some_and(|call| call.accepted.is_none());
                match is_replaced && proxy.may_broadcast(client) {
                    true => cx.broadcast(&Msg::Submit(request.clone())),
                    false => cx.send(self.primary(proxy.view), Msg::Submit(request.clone())),
                }
                cx.set_timer_for(Timer::Retry, client.0.into(), self.retry_us);
                let (replies, timeouts) = Default::default();
                let sent = Sent::first(cx.monotonic());
                let call = Call { request, replies, accepted: None, timeouts, sent };
                proxy.calls.insert(client, call);
                *proxy.shown = Some(client);
            }
            Status::Repeated(answer) => cx.reply(client, number, Answer::Done(answer)),
            Status::InProgress => {
                let timeouts =
                    proxy.calls.get_mut(&client).map(|it| std::mem::take(&mut it.timeouts));
                if timeouts.is_some_and(Timeouts::is_abandoned) {
                    self.on_retry_timeout(proxy, client, cx);
                }
            }
            Status::Overtaken => {}
        }
    }

    pub(super) fn on_result(
        &self,
        proxy: &mut Proxy,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Pbft>,
    ) {
        let Msg::Result { view, client, number, answer } = msg else { return };
        let call = proxy.calls.get_mut(&client).filter(|call| call.request.number == number);
        let Some(call) = call else { return };
        call.replies.insert(from, (view, answer.clone()));
        *proxy.shown = Some(client);
        let equal = call.replies.values().filter(|(_, other)| *other == answer);
        let count = equal.clone().count();
        if call.accepted.is_some() || count < self.replies_needed() {
            return;
        }

        // A liar could name any view, so only the earliest one is certain.
        proxy.view = proxy.view.max(equal.map(|(view, _)| *view).min().unwrap_or(0));
        call.accepted = Some(answer.clone());
        proxy.round_trips.measure(call.sent, cx.monotonic());
        cx.report(Note::AnswerAccepted, || {
            [KeyValue::print_out(&answer).into(), (count as u64).into(), client.into()]
        });
        proxy.budget.earn(proxy.open());
        cx.cancel_timer_for(Timer::Retry, client.0.into());
        cx.reply(client, number, Answer::Done(answer));
    }

    pub(super) fn on_retry_timeout(
        &self,
        proxy: &mut Proxy,
        client: NodeId,
        cx: &mut Cx<'_, Pbft>,
    ) {
        let Some(call) = proxy.calls.get_mut(&client) else { return };
        call.timeouts.add();
        if call.timeouts.is_abandoned() {
            return;
        }
        let (request, sent, now) = (call.request.clone(), call.sent, cx.monotonic());
        let is_due = proxy.open() <= FEW as usize || proxy.round_trips.is_overdue(sent, now);
        let is_queued = cx.others().all(|replica| cx.is_congested(replica));
        if is_due && !is_queued && proxy.may_broadcast(client) {
            proxy.calls.entry(client).and_modify(|call| call.sent = Sent::again(now));
            cx.report(Note::RequestBroadcast, || [client.into()]);
            cx.broadcast(&Msg::Submit(request));
        }
        cx.set_timer_for(Timer::Retry, client.0.into(), self.retry_us);
    }

    /// Sets the timers of the open calls after a crash.
    pub(super) fn resume_calls(&self, proxy: &Proxy, cx: &mut Cx<'_, Pbft>) {
        for client in proxy.waiting() {
            cx.set_timer_for(Timer::Retry, client.0.into(), self.retry_us);
        }
    }
}
