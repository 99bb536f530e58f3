//! The client's side of the protocol (§4.1): send a request to the primary, wait for f + 1 equal
//! replies, and after a timeout send it to all replicas.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::info::Note;
use super::{Msg, Pbft, Timer};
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
                match proxy.calls.get(&client).is_some_and(|call| call.accepted.is_none()) {
                    true => cx.broadcast(&Msg::Submit(request.clone())),
                    false => cx.send(self.primary(proxy.view), Msg::Submit(request.clone())),
                }
                cx.set_timer_for(Timer::Retry, client.0.into(), self.retry_us);
                proxy
                    .calls
                    .insert(client, Call { request, replies: BTreeMap::new(), accepted: None });
                *proxy.shown = Some(client);
            }
            Status::Repeated(answer) => cx.reply(client, number, Answer::Done(answer)),
            Status::InProgress | Status::Overtaken => {}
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
        cx.report(Note::AnswerAccepted, || {
            [KeyValue::print_out(&answer).into(), (count as u64).into(), client.into()]
        });
        cx.cancel_timer_for(Timer::Retry, client.0.into());
        cx.reply(client, number, Answer::Done(answer));
    }

    pub(super) fn on_retry_timeout(&self, proxy: &Proxy, client: NodeId, cx: &mut Cx<'_, Pbft>) {
        let Some(call) = proxy.calls.get(&client) else { return };
        cx.report(Note::RequestBroadcast, || [client.into()]);
        cx.broadcast(&Msg::Submit(call.request.clone()));
        cx.set_timer_for(Timer::Retry, client.0.into(), self.retry_us);
    }

    /// Sets the timers of the open calls after a crash.
    pub(super) fn resume_calls(&self, proxy: &Proxy, cx: &mut Cx<'_, Pbft>) {
        for (client, _) in proxy.calls.iter().filter(|(_, call)| call.accepted.is_none()) {
            cx.set_timer_for(Timer::Retry, client.0.into(), self.retry_us);
        }
    }
}
