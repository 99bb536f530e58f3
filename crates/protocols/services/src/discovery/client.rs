//! The client: its cached list, passive checks, and failover.

use std::collections::BTreeMap;

use super::info::Note;
use super::{Discovery, Msg, REGISTRY, Timer};
use crate::users::Users;
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_model::view::Value;
use interleave_sim::load::Fate;
use interleave_sim::protocol::Cx;

/// The longest ejection, as a multiple of the first. Envoy has 30 s and 300 s.
const EJECTIONS_MAX: u32 = 10;
/// If less than this share of the list is left, in per cent, the client ignores its ejections.
const PANIC_THRESHOLD: usize = 50;
/// While its list is empty, the client asks again after at most this time.
const HURRIED_REFRESH: Time = 100 * MILLISECOND;

/// How long a user waits: longer than both attempts of a request can take.
pub fn patience(protocol: &Discovery) -> Time {
    3 * protocol.timeout_us
}

#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Client {
    /// The open requests, each with its current attempt.
    pub users: Users<Attempt>,
    /// The cached list, in order.
    pub list: Vec<NodeId>,
    /// The number of the last lookup, and that of the cached list.
    asked: u64,
    answered: u64,
    /// The instance that got the last first attempt.
    last: Option<NodeId>,
    records: BTreeMap<NodeId, Record>,
    /// For the properties: the last request that was refused without an attempt, and the length of
    /// the list at that time.
    pub untried: Option<(u64, u32)>,
}

#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Attempt {
    instance: NodeId,
    is_second: bool,
}

/// What passive checks know about an instance.
#[derive(Clone, Debug, Default, Hash)]
struct Record {
    errors_in_a_row: u32,
    ejections: u32,
    is_ejected: bool,
}

impl Client {
    pub fn new(protocol: &Discovery) -> Client {
        let users = Users::new(patience(protocol), Timer::Patience);
        let (list, records) = (Vec::new(), BTreeMap::new());
        Client { users, list, asked: 0, answered: 0, last: None, records, untried: None }
    }

    pub fn is_ejected(&self, instance: NodeId) -> bool {
        self.records.get(&instance).is_some_and(|record| record.is_ejected)
    }

    /// Returns true if so many instances are ejected that the client calls all of them again.
    pub fn panics(&self, protocol: &Discovery) -> bool {
        let left = self.list.iter().filter(|&&instance| !self.is_ejected(instance)).count();
        100 * left < PANIC_THRESHOLD * self.list.len() && !protocol.no_panic_mode
    }

    pub fn refresh(&mut self, protocol: &Discovery, cx: &mut Cx<'_, Discovery>) {
        self.asked += 1;
        cx.send(REGISTRY, Msg::Lookup { number: self.asked });
        let interval = match self.list.is_empty() {
            true => protocol.refresh_us.min(HURRIED_REFRESH),
            false => protocol.refresh_us,
        };
        cx.set_timer(Timer::Refresh, interval, interval);
    }

    pub fn on_arrival(&mut self, protocol: &Discovery, request: u64, cx: &mut Cx<'_, Discovery>) {
        let Some(instance) = self.next_after(protocol, self.last) else {
            self.untried = Some((request, self.list.len() as u32));
            cx.report(Note::NoInstance, || [request.into()]);
            return cx.finish(request, Fate::Refused);
        };
        self.last = Some(instance);
        self.users.admit(request, Attempt { instance, is_second: false }, cx);
        call(protocol, instance, request, cx);
    }

    pub fn on_message(
        &mut self,
        protocol: &Discovery,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Discovery>,
    ) {
        match msg {
            Msg::List { number, instances } => self.on_list(number, instances, cx),
            Msg::Answer { request } if self.awaits(request, from) => {
                let record = self.records.entry(from).or_default();
                (record.errors_in_a_row, record.ejections) = (0, 0);
                cx.cancel_timer_for(Timer::Attempt, request);
                self.users.end(request, Fate::Answered, cx);
            }
            Msg::Error { request } if self.awaits(request, from) => {
                cx.cancel_timer_for(Timer::Attempt, request);
                self.on_failure(protocol, request, Fate::Refused, cx);
            }
            _ => {}
        }
    }

    pub fn on_timeout(&mut self, protocol: &Discovery, request: u64, cx: &mut Cx<'_, Discovery>) {
        self.on_failure(protocol, request, Fate::TimedOut, cx);
    }

    pub fn give_up(&mut self, request: u64, cx: &mut Cx<'_, Discovery>) {
        cx.cancel_timer_for(Timer::Attempt, request);
        self.users.end(request, Fate::TimedOut, cx);
    }

    pub fn readmit(&mut self, instance: NodeId, cx: &mut Cx<'_, Discovery>) {
        self.records.entry(instance).or_default().is_ejected = false;
        cx.report(Note::Readmitted, || [instance.into()]);
    }

    fn on_list(&mut self, number: u64, instances: Vec<NodeId>, cx: &mut Cx<'_, Discovery>) {
        // An answer may be overtaken by a later one, or be meant for an earlier life.
        if number <= self.answered || number > self.asked {
            return;
        }
        self.answered = number;
        if instances != self.list {
            cx.report(Note::ListChanged, || [Value::Nodes(instances.clone())]);
            self.list = instances;
        }
    }

    fn awaits(&mut self, request: u64, instance: NodeId) -> bool {
        self.users.get_mut(request).is_some_and(|attempt| attempt.instance == instance)
    }

    fn on_failure(
        &mut self,
        protocol: &Discovery,
        request: u64,
        fate: Fate,
        cx: &mut Cx<'_, Discovery>,
    ) {
        let Some(&mut Attempt { instance, is_second }) = self.users.get_mut(request) else {
            return;
        };
        if protocol.passive {
            self.count_error(protocol, instance, cx);
        }

        let other = self.next_after(protocol, Some(instance)).filter(|&other| other != instance);
        match (other, self.users.get_mut(request)) {
            (Some(other), Some(attempt)) if protocol.failover && !is_second => {
                *attempt = Attempt { instance: other, is_second: true };
                cx.report(Note::FailedOver, || [request.into(), instance.into(), other.into()]);
                call(protocol, other, request, cx);
            }
            _ if protocol.error_swallowed => drop(self.users.forget(request, cx)),
            _ => {
                cx.report(Note::Failed, || [request.into(), instance.into()]);
                self.users.end(request, fate, cx);
            }
        }
    }

    fn count_error(&mut self, protocol: &Discovery, instance: NodeId, cx: &mut Cx<'_, Discovery>) {
        let record = self.records.entry(instance).or_default();
        if record.is_ejected {
            return;
        }
        record.errors_in_a_row += 1;
        if record.errors_in_a_row >= protocol.errors {
            let ejections = EJECTIONS_MAX.min(record.ejections + 1);
            *record = Record { errors_in_a_row: 0, ejections, is_ejected: true };
            let length = u64::from(ejections) * protocol.ejection_us;
            cx.set_timer_for(Timer::Ejection, instance.0.into(), length);
            cx.report(Note::Ejected, || {
                [instance.into(), protocol.errors.into(), Value::Duration(length)]
            });
        }
    }

    /// The usable instance that follows another one in the list, or else the first.
    fn next_after(&self, protocol: &Discovery, other: Option<NodeId>) -> Option<NodeId> {
        let panics = self.panics(protocol);
        let mut usable = self.list.iter().copied().filter(|&it| panics || !self.is_ejected(it));
        usable.clone().find(|&instance| Some(instance) > other).or_else(|| usable.next())
    }
}

fn call(protocol: &Discovery, instance: NodeId, request: u64, cx: &mut Cx<'_, Discovery>) {
    cx.count_attempt();
    cx.send(instance, Msg::Call { request });
    cx.set_timer_for(Timer::Attempt, request, protocol.timeout_us);
}
