//! The properties. They read the clients' calls, the faults and the number of messages. Only the
//! [`Invariants`] read what the code says about itself.

use std::collections::BTreeMap;

use super::body::{definite, shortened};
use super::invariants::{Invariants, Occasion, in_code};
use super::node::{Report, State};
use super::tables::{Param, Property, SENTENCE_MAX};
use super::workloads::Workload;
use interleave_check::workloads::{Anomaly, Call, Checker};
use interleave_entry::{Available, Terms};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Time};
use interleave_model::view::Panel;
use interleave_sandbox::Fault;
use interleave_sim::chunks::Chunks;
use interleave_sim::doubt::Doubt;
use interleave_sim::info::Params;
use interleave_sim::protocol::{ObservedCall, Phase, Protocol};
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// The title of the picture with messages and latencies.
pub const COST: &str = "cost";
/// Its row with the quantiles of Maelstrom's stable latency.
pub const STABLE_LATENCY: &str = "stable latency";
/// The name of its row with the acknowledged messages of logs that no poll has delivered.
pub const UNSEEN: &str = "not polled";
/// The messages are counted after every so many calls. With fewer, timers would decide the count.
pub const COUNTED_CALLS: u64 = 100;

const NO_ANSWER: Doubt = Doubt::Unproven("no request has been answered");
const NO_READ: Doubt = Doubt::Untested("no read has been answered");
const NO_UPDATE: Doubt = Doubt::Untested("no update has succeeded");
const NEVER_SETTLED: Doubt =
    Doubt::Untested("no read came after an update had had the time `settle` without faults");
const ONLY_LATE: Doubt = Doubt::Unproven(
    "a read misses an old update, which the lossy or slow network may only have delayed",
);
const FEW_CALLS: Doubt =
    Doubt::Unmeasured("messages are counted after 100 operations without faults");

/// What the clients have seen.
#[derive(Clone)]
pub struct Monitor<W: Workload> {
    /// `None` before the first call.
    checker: Option<W::Checker>,
    /// The number of calls that have ended. Those without an answer have cost messages too.
    calls: u64,
    /// One for each answer.
    latencies: Chunks<Time>,
    /// The number of messages between nodes at the first request, and at the latest end of a call.
    messages: Option<[u64; 2]>,
    /// For each client, its latest request that has got an indefinite error, and that error.
    errors: BTreeMap<NodeId, (u64, String)>,
    /// When the first update was acknowledged.
    first_update: Option<Time>,
    invariants: Invariants,
    is_like_maelstrom: bool,
}

impl<W: Workload> Default for Monitor<W> {
    fn default() -> Self {
        Monitor {
            checker: None,
            calls: 0,
            latencies: Chunks::new(),
            messages: None,
            errors: BTreeMap::new(),
            first_update: None,
            invariants: Invariants::default(),
            is_like_maelstrom: false,
        }
    }
}

/// Raises the doubts with which every run starts.
pub fn doubt<W: Workload>(verdicts: &mut Verdicts) {
    verdicts.doubts(Property::FewMessages).raise(FEW_CALLS);
    if W::HAS_UPDATES_TO_LOSE {
        verdicts.doubts(Property::NothingLost).raise(NEVER_SETTLED);
    }
}

impl<W: Workload> Monitor<W> {
    /// Checks what an event has left at a node. Returns the effort.
    pub fn observe_server(
        &mut self,
        occasion: Occasion<'_>,
        state: &State,
        verdicts: &mut Verdicts,
    ) -> u64 {
        if let Some(fault) = &*state.fault {
            report_fault(fault, occasion.node, occasion.names, verdicts);
        }
        for report in state.reports.iter() {
            if let Report::Indefinite { client, number, error } = report
                && self.errors.get(client).is_none_or(|(latest, _)| latest < number)
            {
                self.errors.insert(*client, (*number, error.clone()));
            }
        }
        self.invariants.observe(occasion, state, verdicts)
    }

    pub fn observe<P: Protocol<Service = W>>(
        &mut self,
        (params, terms): (&Params, Terms),
        ObservedCall { client, number, op, called_at, phase }: ObservedCall<'_, P>,
        truth: Truth<'_>,
        verdicts: &mut Verdicts,
    ) {
        let (names, now) = (truth.names(), truth.now());
        let server = terms.server_of(client, names);
        let is_strict = Param::STRICT.get(params);
        let situation = Situation { terms, is_strict, truth, client, server, called_at };
        let (who, whom) = (&names.name(client), &names.name(server));
        let settled = situation.settled();
        let call = Call { client: who, server: whom, op, called_at, now, settled };
        let request = || format!("{who}'s {}", W::print_op(op));
        // The code never sees an operation that the workload lacks.
        let unanswered = |what: String| {
            let duty = W::request(op).and(situation.duty())?;
            Some((Property::Available, format!("{whom} {what}, {duty}")))
        };

        let needs_answer =
            [(true, NO_ANSWER), (W::reads(op), NO_READ), (W::updates(op), NO_UPDATE)];
        for (_, doubt) in needs_answer.into_iter().filter(|(applies, _)| *applies) {
            let doubts = verdicts.doubts(Property::RightAnswers);
            if matches!(phase, Phase::Answered(_)) {
                doubts.dispel(doubt)
            } else {
                doubts.raise(doubt)
            }
        }
        if !matches!(phase, Phase::Sent) {
            self.count(situation, verdicts);
        }
        let checker = self.checker.get_or_insert_with(|| W::checker(params));
        let (verdict, silence) = match phase {
            Phase::Sent => {
                self.is_like_maelstrom = Param::LIKE_MAELSTROM.get(params);
                self.messages.get_or_insert_with(|| [truth.server_messages(); 2]);
                return checker.begin(&call);
            }
            Phase::Abandoned => return,
            Phase::TimedOut => {
                let what = match self.errors.get(&client).filter(|it| Some(it.0) == number) {
                    Some((_, error)) => format!("answers {} only with {error}", request()),
                    None => format!("does not answer {} in time", request()),
                };
                (Ok(()), unanswered(what))
            }
            Phase::Refused(why) => {
                // A transaction may have to give way to another one, however sound the cluster is.
                let is_excused = W::EXCUSES.iter().any(|code| definite(*code) == Some(why));
                let silence = unanswered(format!("refuses {} ({why})", request()));
                (
                    checker.refuse(&call),
                    silence.filter(|_| !is_excused || terms.available == Available::Total),
                )
            }
            Phase::Answered(out) => {
                self.latencies.push(now - called_at);
                if W::HAS_UPDATES_TO_LOSE && W::reads(op) {
                    situation.weigh_read(checker, (&call, out), self.first_update, verdicts);
                } else if W::updates(op) {
                    self.first_update.get_or_insert(now);
                }
                (checker.answer(&call, out), None)
            }
        };
        let anomaly = verdict.err().and_then(|anomaly| match anomaly {
            Anomaly::Wrong(why) => Some((Property::RightAnswers, why)),
            Anomaly::Lost(why) => Some((Property::NothingLost, why)),
            Anomaly::Misfit => {
                let why = format!("{whom} answers {} as if it were another request", request());
                Some((Property::RightAnswers, why))
            }
            Anomaly::Undecided(why) => {
                verdicts.doubts(Property::RightAnswers).raise(Doubt::Lasting(why));
                None
            }
        });
        for (property, why) in anomaly.into_iter().chain(silence) {
            verdicts.report(property, &[server], || shortened(&why, SENTENCE_MAX));
        }
    }

    /// Counts a call that has ended, and the messages so far.
    fn count(&mut self, situation: Situation<'_>, verdicts: &mut Verdicts) {
        let Situation { terms, truth, .. } = situation;
        self.calls += 1;
        self.messages = self.messages.map(|[first, _]| [first, truth.server_messages()]);
        let (calls, most) = (self.calls, terms.messages);
        let is_due = calls.is_multiple_of(COUNTED_CALLS) && truth.quiet_since().is_none();
        if !is_due || !situation.is_whole() {
            return;
        }
        verdicts.doubts(Property::FewMessages).dispel(FEW_CALLS);
        if self.sent() > most * calls {
            verdicts.report(Property::FewMessages, &[], || {
                let each = tenths(self.sent(), calls);
                format!(
                    "the nodes send {each} messages for each operation, but the limit is {most}"
                )
            });
        }
    }

    fn sent(&self) -> u64 {
        self.messages.map_or(0, |[first, last]| last - first)
    }

    pub fn cost(&self) -> Panel {
        let calls = self.calls;
        let stable = self.checker.as_ref().filter(|_| self.is_like_maelstrom);
        let rows = [
            ("operations", Some(calls.to_string())),
            ("messages per operation", (calls > 0).then(|| tenths(self.sent(), calls))),
            ("latency", spread(self.latencies.iter().copied().collect())),
            ("reads lag behind", self.checker.as_ref().and_then(|it| spread(it.lags()))),
            (STABLE_LATENCY, stable.and_then(|it| quantiles(it.stable_latencies()))),
            (UNSEEN, self.checker.as_ref().and_then(Checker::unseen)),
        ];
        let rows = rows.into_iter().filter_map(|(name, value)| Some((name.to_string(), value?)));
        Panel::Table { title: COST, rows: rows.collect(), durable: true }
    }
}

/// The faults around a call.
#[derive(Clone, Copy)]
struct Situation<'a> {
    terms: Terms,
    is_strict: bool,
    truth: Truth<'a>,
    client: NodeId,
    server: NodeId,
    called_at: Time,
}

impl Situation<'_> {
    /// See [`Call::settled`].
    fn settled(self) -> Option<Time> {
        let settled = self.called_at.checked_sub(self.terms.settle);
        settled.filter(|_| self.was_quiet_for(self.terms.settle) && self.is_whole())
    }

    /// Records what a read shows about `nothing_lost`. On a network that never stops losing messages,
    /// no update has to arrive in time, so a read that misses one leaves the property undecided.
    fn weigh_read<C: Checker>(
        self,
        checker: &C,
        (call, out): (&Call<'_, C::Op>, &C::Out),
        first_update: Option<Time>,
        verdicts: &mut Verdicts,
    ) {
        let doubts = verdicts.doubts(Property::NothingLost);
        if let Some(settled) = call.settled {
            if first_update.is_some_and(|at| at <= settled) {
                doubts.dispel(NEVER_SETTLED);
            }
            doubts.dispel(ONLY_LATE);
        } else if self.was_quiet_for(self.terms.settle)
            && self.all_pairs(|a, b| self.truth.is_open(a, b))
        {
            let settled = self.called_at.checked_sub(self.terms.settle);
            if checker.clone().answer(&Call { settled, ..*call }, out).is_err() {
                doubts.raise(ONLY_LATE);
            }
        }
    }

    /// Says why the server has to answer, if it has.
    fn duty(self) -> Option<&'static str> {
        let Terms { available, settle, ready_at, .. } = self.terms;
        let is_ready = self.called_at >= ready_at;
        let has_settled = self.was_quiet_for(settle) && is_ready;
        match available {
            Available::None => None,
            _ if !self.can_talk(self.client, self.server) => None,
            _ if ![self.client, self.server].iter().all(|it| self.was_left_alone(*it, 0)) => None,
            _ if has_settled && self.is_whole() => Some(match self.truth.quiet_since() {
                Some(_) => "long after the last fault",
                None => "although nothing has failed",
            }),
            Available::Total => Some("although every running node has to answer"),
            Available::Majority if is_ready && self.has_majority() => {
                Some("although it reaches a majority")
            }
            _ => None,
        }
    }

    /// Returns true if no action has changed the cluster since that long before the call.
    fn was_quiet_for(self, length: Time) -> bool {
        self.truth.quiet_since().is_none_or(|since| since.saturating_add(length) <= self.called_at)
    }

    /// The same for the actions on one node. With `strict=off`, an action on any node counts.
    fn was_left_alone(self, node: NodeId, length: Time) -> bool {
        // An action at the time of the call may have come after it.
        let is_over = |until: Time| until.saturating_add(length) < self.called_at;
        match self.is_strict {
            true => self.truth.disturbed_until(node).is_none_or(is_over),
            false => self.was_quiet_for(length),
        }
    }

    fn can_talk(self, one: NodeId, other: NodeId) -> bool {
        self.truth.can_talk(one, other, self.terms.settle / 2)
    }

    fn is_whole(self) -> bool {
        self.all_pairs(|one, other| one > other || self.can_talk(one, other))
    }

    fn all_pairs(self, test: impl Fn(NodeId, NodeId) -> bool) -> bool {
        let servers = || self.truth.names().servers();
        servers().all(|one| servers().all(|other| one == other || test(one, other)))
    }

    /// Returns true if the server is in a majority that has had its time to settle, and that no other
    /// node disturbs.
    fn has_majority(self) -> bool {
        let settle = self.terms.settle;
        if self.truth.unchanged_since().is_some_and(|it| it.saturating_add(settle) > self.called_at)
        {
            return false;
        }
        let (inside, outside): (Vec<NodeId>, Vec<NodeId>) =
            self.truth.names().servers().partition(|it| self.can_talk(self.server, *it));
        let is_sound = |one: &NodeId| {
            self.was_left_alone(*one, settle)
                && inside.iter().all(|other| self.can_talk(*one, *other))
                && outside
                    .iter()
                    .all(|it| it.0 < self.terms.peers && !self.truth.is_open(*it, *one))
        };
        2 * outside.len() < self.terms.peers as usize && inside.iter().all(is_sound)
    }
}

fn report_fault(fault: &Fault, node: NodeId, names: NodeNames, verdicts: &mut Verdicts) {
    verdicts.report(Property::CodeRuns, &[node], || {
        let place = in_code(fault.line);
        shortened(&format!("{} stopped{place}: {}", names.name(node), fault.message), SENTENCE_MAX)
    });
}

/// A quotient with one decimal, rounded up so that an excess shows.
fn tenths(sum: u64, count: u64) -> String {
    let tenths = (10 * sum).div_ceil(count);
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// The five quantiles that Jepsen gives of some times.
fn quantiles(mut times: Vec<Time>) -> Option<String> {
    times.sort_unstable();
    let last = times.len().checked_sub(1)?;
    let all = [("at least", 0), ("median", 50), ("95%", 95), ("99%", 99), ("at most", 100)];
    let ms = |percent: usize| times[last.min(times.len() * percent / 100)] / MILLISECOND;
    Some(all.map(|(name, percent)| format!("{name} {} ms", ms(percent))).join(", "))
}

/// The median and the maximum of some times.
fn spread(mut times: Vec<Time>) -> Option<String> {
    times.sort_unstable();
    let [median, most] = [times.get(times.len() / 2)?, times.last()?].map(|it| it / MILLISECOND);
    Some(format!("median {median} ms, at most {most} ms"))
}
