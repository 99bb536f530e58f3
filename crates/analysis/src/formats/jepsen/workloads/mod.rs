//! Histories of the workloads that have rules of their own in place of an order of all calls.
//!
//! The checkers are those of simulated runs. A file does not tell how long an update may take to spread,
//! so the reads that have to be complete are the ones that Jepsen and Maelstrom take.

mod convergent;
mod kafka;
mod replay;
mod single;
mod verdicts;

use std::sync::Arc;

use super::events::{Call, Calls};
use interleave_check::Judgement;
use interleave_check::turns::Work;
use interleave_check::workloads::SetChecker;
use interleave_model::spec::Consistency;
use interleave_scenario::diagnostic::{one_of, quote};
use kafka::Logs;
use replay::{Finding, Verdict};
use verdicts::{counters, echoes, ids, logs, sets};

/// The most characters of a value, and of a finding.
const VALUE_MAX: usize = 60;
const FINDING_MAX: usize = 300;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Workload {
    Echo,
    UniqueIds,
    Broadcast,
    Set,
    Counter,
    Kafka,
}

impl Workload {
    /// Returns the workload that the functions of the calls show, if it is one of these.
    pub fn of(calls: &Calls) -> Option<Workload> {
        calls
            .all
            .iter()
            .find_map(|call| match calls.function(call) {
                "echo" => Some(Workload::Echo),
                "generate" => Some(Workload::UniqueIds),
                "broadcast" => Some(Workload::Broadcast),
                "add" if convergent::are_counters(calls) => Some(Workload::Counter),
                "add" => Some(Workload::Set),
                "send" | "poll" => Some(Workload::Kafka),
                _ => None,
            })
            .or_else(|| convergent::are_reads_of_nothing(calls).then_some(Workload::Set))
    }

    pub fn name(self) -> &'static str {
        ["echo", "unique-ids", "broadcast", "set", "counter", "kafka"][self as usize]
    }

    fn functions(self) -> &'static [&'static str] {
        match self {
            Workload::Echo => &["echo"],
            Workload::UniqueIds => &["generate"],
            Workload::Broadcast => &["broadcast", "read"],
            Workload::Set | Workload::Counter => &["add", "read"],
            Workload::Kafka => {
                &["send", "poll", "assign", "subscribe", "crash", "debug-topic-partitions"]
            }
        }
    }

    /// What holds in a valid history.
    fn rule(self) -> &'static str {
        match self {
            Workload::Echo => "every call gets its text back",
            Workload::UniqueIds => "no two answers have the same id",
            Workload::Broadcast | Workload::Set => {
                "no number is invented, and the last read lacks none"
            }
            Workload::Counter => "every read is a sum of additions, and no final read lacks one",
            Workload::Kafka => "each message has one offset, and polls skip, repeat and lose none",
        }
    }

    /// Returns the model to check, given the one that was asked for. The error says why it does not apply.
    pub fn promise(self, asked: Option<Consistency>) -> Result<Consistency, String> {
        match asked.unwrap_or(Consistency::Eventual) {
            promise @ Consistency::Eventual => Ok(promise),
            promise @ Consistency::Linearizable if self.functions().contains(&"read") => {
                Ok(promise)
            }
            other => Err(format!(
                "{} does not apply to the workload `{}`, which has rules of its own",
                other.info().title,
                self.name()
            )),
        }
    }

    /// Returns the work for a judgement. The error names the line that cannot be read.
    pub fn judge(self, calls: Arc<Calls>, promise: Consistency) -> Result<Work<Judgement>, String> {
        if let Some(call) =
            calls.all.iter().find(|it| !self.functions().contains(&calls.function(it)))
        {
            let (line, name, expected) = (call.line, self.name(), one_of(self.functions()));
            return Err(match calls.function(call) {
                "" => format!("line {line}: an event lacks its `f`"),
                other => format!(
                    "line {line}: {} is not supported in the workload `{name}`; expected {expected}",
                    quote(other)
                ),
            });
        }
        let (shared, is_strict) = (calls.clone(), promise == Consistency::Linearizable);
        let verdict: Work<Verdict> = match self {
            Workload::Echo => Box::pin(echoes(shared, single::echoes(&calls)?)),
            Workload::UniqueIds => Box::pin(ids(shared, single::ids(&calls)?)),
            Workload::Broadcast | Workload::Set => {
                let checker = match self {
                    Workload::Set => SetChecker::of_additions(),
                    _ => SetChecker::of_broadcasts(),
                };
                Box::pin(sets(shared, convergent::sets(&calls)?, checker, is_strict))
            }
            Workload::Counter => {
                Box::pin(counters(shared, convergent::counters(&calls)?, is_strict))
            }
            Workload::Kafka => Box::pin(logs(shared, Logs::of(&calls)?)),
        };
        Ok(Box::pin(async move { self.explain(&calls, verdict.await, promise) }))
    }

    fn explain(self, calls: &Calls, verdict: Verdict, promise: Consistency) -> Judgement {
        let (name, mut judgement) = (self.name(), Judgement::of_nothing(promise));
        let tell = |lead: &str, Finding { call, why }| {
            let Call { process, line, end, .. } = &calls.all[call];
            let (client, line) =
                (&calls.processes[*process as usize], end.as_ref().map_or(*line, |it| it.line));
            [
                format!("{lead}: {}.", cut(why, FINDING_MAX)),
                format!("  {client} {}, on line {line}", describe(calls, call)),
            ]
        };
        match verdict {
            Verdict::Valid(remark) => {
                judgement.explanation.push(format!("Valid {name} history: {}.", self.rule()));
                judgement.explanation.extend(
                    remark.into_iter().flat_map(|it| tell("It allows this stale read", it)),
                );
            }
            Verdict::Invalid(finding) => {
                (judgement.kept, judgement.against) = (Some(false), vec![finding.call]);
                judgement.explanation.extend(tell(&format!("Invalid {name} history"), finding));
            }
            Verdict::Undecided(why) => {
                (judgement.kept, judgement.needs_calls) = (None, true);
                judgement.explanation.push(format!("Undecided: {why}."));
            }
        }
        judgement
    }
}

/// A call that has ended in a few words: `read → [1 2]`.
pub(super) fn describe(calls: &Calls, call: usize) -> String {
    let call = &calls.all[call];
    let print = |value| cut(calls.words.print(value), VALUE_MAX);
    match call.ok() {
        Some(end) => format!("{} → {}", calls.function(call), print(&end.value)),
        None => format!("{} {} → no result", calls.function(call), print(&call.value)),
    }
}

fn cut(mut text: String, most: usize) -> String {
    if let Some((end, _)) = text.char_indices().nth(most) {
        text.replace_range(end.., "…");
    }
    text
}
