//! The properties. They read the clients' calls, the faults and the number of messages. Only the
//! [`Invariants`] read what the code says about itself.

use std::collections::BTreeMap;
use std::mem::{Discriminant, discriminant};

use super::body::{definite, shortened};
use super::invariants::{Invariants, Occasion, in_code};
use super::node::{Report, State};
use super::situation::Situation;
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

const NO_ANSWER: Doubt = Doubt::Unproven("no request has succeeded");
const NO_READ: Doubt = Doubt::Untested("no read has succeeded");
const NO_UPDATE: Doubt = Doubt::Untested("no update has succeeded");
const NEVER_SETTLED: Doubt = Doubt::Untested(
    "no read came after an update had had the time `settle` in an undisturbed cluster",
);
const ONLY_LATE: Doubt = Doubt::Unproven(
    "a read misses an old update, which the network or a recent action may only have delayed",
);
const CUT_OFF: Doubt =
    Doubt::Unmeasured("a read misses an old update while a node is down, paused or cut off");
const NO_REQUEST: Doubt = Doubt::Unmeasured("no client has made a request");
const NO_DUTY: Doubt = Doubt::Unmeasured("no request has ended that its node had to answer");
const FEW_CALLS: Doubt =
    Doubt::Unmeasured("messages are counted after 100 operations without faults");

/// A kind of read at a node.
type Read<Op> = (NodeId, Discriminant<Op>);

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
    /// The reads that have missed an old update, each with the doubt that it has raised. Only the same
    /// kind of read at the same node, without an excuse, answers that doubt.
    stale: Vec<(Read<W::Op>, Doubt)>,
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
            stale: Vec::new(),
            invariants: Invariants::default(),
            is_like_maelstrom: false,
        }
    }
}

/// Raises the doubts with which every run starts.
pub fn doubt<W: Workload>(verdicts: &mut Verdicts) {
    verdicts.doubts(Property::RightAnswers).raise(NO_REQUEST);
    verdicts.doubts(Property::Available).raise(NO_DUTY);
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
        let duty_if = |was_heard| W::request(op).and(situation.duty(was_heard));
        let error =
            self.errors.get(&client).filter(|it| Some(it.0) == number).map(|it| it.1.clone());
        let was_heard = error.is_some() || matches!(phase, Phase::Refused(_) | Phase::Answered(_));
        let duty = || duty_if(was_heard);
        let unanswered =
            |what: String| Some((Property::Available, format!("{whom} {what}, {}", duty()?)));

        let out = if let Phase::Answered(out) = phase { Some(out) } else { None };
        self.weigh_call(situation, &call, out, verdicts);
        if !matches!(phase, Phase::Sent) {
            self.count(situation, verdicts);
            let doubts = verdicts.doubts(Property::Available);
            if doubts.remaining().next().is_some() && duty().is_some() {
                doubts.dispel(NO_DUTY);
            }
            let is_in_doubt = || {
                let is_open = truth.is_open(client, server) && truth.is_open(server, client);
                matches!(phase, Phase::TimedOut)
                    && is_open
                    && duty().is_none()
                    && duty_if(true).is_some()
            };
            if was_heard {
                doubts.dispel(Doubt::Mute(whom.as_str().into()));
            } else if is_in_doubt() {
                doubts.raise(Doubt::Mute(whom.as_str().into()));
            }
        }
        let checker = self.checker.get_or_insert_with(|| W::checker(params));
        let (verdict, silence) = match phase {
            Phase::Sent => {
                verdicts.doubts(Property::RightAnswers).dispel(NO_REQUEST);
                self.is_like_maelstrom = Param::LIKE_MAELSTROM.get(params);
                self.messages.get_or_insert_with(|| [truth.server_messages(); 2]);
                return checker.begin(&call);
            }
            Phase::Abandoned => return,
            Phase::TimedOut => {
                let what = match &error {
                    Some(error) => format!("answers {} only with {error}", request()),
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

    /// Raises and dispels the doubts that a call bears on. `out` is its answer, if it has one.
    fn weigh_call(
        &mut self,
        situation: Situation<'_>,
        call: &Call<'_, W::Op>,
        out: Option<&W::Out>,
        verdicts: &mut Verdicts,
    ) {
        let (reads, updates) = (W::reads(call.op), W::updates(call.op));
        let kinds = [Some(NO_ANSWER), reads.then_some(NO_READ), updates.then_some(NO_UPDATE)];
        let (kinds, doubts) =
            (kinds.into_iter().flatten(), verdicts.doubts(Property::RightAnswers));
        let Some(out) = out else { return kinds.for_each(|doubt| doubts.raise(doubt)) };
        kinds.for_each(|doubt| doubts.dispel(doubt));
        if updates {
            self.first_update.get_or_insert(call.now);
        }
        if (updates && !reads) || !W::HAS_UPDATES_TO_LOSE {
            return;
        }

        let Some(first_update) = self.first_update else { return };
        let doubts = verdicts.doubts(Property::NothingLost);
        let read = (situation.server, discriminant(call.op));
        if call.settled >= Some(first_update) {
            if reads {
                doubts.dispel(NEVER_SETTLED);
            }
            self.stale.retain(|it| it.0 != read);
            for doubt in [ONLY_LATE, CUT_OFF] {
                if self.stale.iter().all(|it| it.1 != doubt) {
                    doubts.dispel(doubt);
                }
            }
        } else if let settled = situation.settled_at_best()
            && settled >= Some(first_update)
            && let doubt = if situation.is_connected() { ONLY_LATE } else { CUT_OFF }
            && !self.stale.contains(&(read, doubt.clone()))
            && let Some(mut checker) = self.checker.clone()
            && checker.answer(&Call { settled, ..*call }, out).is_err()
        {
            self.stale.push((read, doubt.clone()));
            doubts.reopen(doubt);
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
