//! The questions of exercises: timestamps, happened-before and cuts.
//!
//! Timestamps are those that the clocks gave. All other answers follow from the recorded messages, so
//! they stay true when a flaw breaks the clocks.

use super::Clocks;
use super::properties::EventRecord;
use interleave_model::sort::SortShort;
use interleave_model::types::NodeId;
use interleave_model::view::Value;
use interleave_sim::Solution;
use interleave_sim::protocol::{Question, Situation};

/// The most events of a run about which questions are answered.
pub const EVENTS_MAX: u64 = 400;

pub(super) const QUESTIONS: &[Question<Clocks>] = &[
    Question::new("order", &["EVENT", "EVENT"], "Did {0} happen before {1}?", order),
    Question::new("path", &["EVENT", "EVENT"], "Which events lead from {0} to {1}?", path),
    Question::new("concurrent", &["EVENT"], "Which events are concurrent with {0}?", concurrent),
    Question::new("cut", &["EVENT…"], "Is the cut after {0} consistent?", cut),
    Question::new("lamport", &["EVENT"], "What is the Lamport time of {0}?", lamport),
    Question::new("vector", &["EVENT"], "What is the vector time of {0}?", vector),
    Question::new("total_order", &[], "What is Lamport’s total order?", total_order),
];

type Now<'a> = Situation<'a, Clocks>;
type Solved = Result<Solution, String>;

struct Event<'a> {
    process: NodeId,
    /// Counted from 1 at its process.
    number: u64,
    name: String,
    record: &'a EventRecord,
}

/// The events so far, by process and then by number.
struct Execution<'a> {
    now: &'a Now<'a>,
    events: Vec<Event<'a>>,
}

fn order(clocks: &Clocks, now: &Now<'_>, args: &[&str]) -> Solved {
    let run = Execution::of(clocks, now)?;
    let (a, b) = (run.find(args[0])?, run.find(args[1])?);
    let (word, why) = match (a.leads_to(b), b.leads_to(a)) {
        (true, true) => ("same", "No. They are the same event.".to_string()),
        (true, false) => ("before", format!("Yes: {}.", run.path(a, b).join(" → "))),
        (false, true) => ("after", format!("No, after it: {}.", run.path(b, a).join(" → "))),
        (false, false) => {
            ("concurrent", "No. They are concurrent: no path leads from one to the other.".into())
        }
    };
    Ok(Solution::new(word.into(), why))
}

fn path(clocks: &Clocks, now: &Now<'_>, args: &[&str]) -> Solved {
    let run = Execution::of(clocks, now)?;
    let (a, b) = (run.find(args[0])?, run.find(args[1])?);
    Ok(list(&if a.leads_to(b) { run.path(a, b) } else { Vec::new() }, " → "))
}

fn concurrent(clocks: &Clocks, now: &Now<'_>, args: &[&str]) -> Solved {
    let run = Execution::of(clocks, now)?;
    let event = run.find(args[0])?;
    let others = run.events.iter().filter(|it| !it.leads_to(event) && !event.leads_to(it));
    Ok(Solution { is_set: true, ..list(&Vec::from_iter(others.map(|it| &*it.name)), ", ") })
}

/// The cut holds the named events, and all earlier ones of their processes.
fn cut(clocks: &Clocks, now: &Now<'_>, args: &[&str]) -> Solved {
    let run = Execution::of(clocks, now)?;
    let mut last = vec![0; clocks.processes as usize];
    for word in args {
        let event = run.find(word)?;
        last[event.process.index()] = event.number.max(last[event.process.index()]);
    }
    let is_inside = |event: &Event<'_>| event.number <= last[event.process.index()];
    let (mut orphans, mut in_transit) = (Vec::new(), Vec::new());
    for receipt in &run.events {
        let Some(sending) = run.sender(receipt) else { continue };
        let message = format!("{} → {}", sending.name, receipt.name);
        match (is_inside(sending), is_inside(receipt)) {
            (false, true) => orphans.push(message),
            (true, false) => in_transit.push(message),
            _ => {}
        }
    }
    if !orphans.is_empty() {
        let why =
            format!("No. It holds the receipt of {}, but not the sending.", orphans.join(" and "));
        return Ok(Solution::new("inconsistent".into(), why));
    }
    let mut why = "Yes. Every message that is received in the cut is also sent in it.".to_string();
    if !in_transit.is_empty() {
        why += &format!(" In transit: {}.", in_transit.join(", "));
    }
    Ok(Solution::new("consistent".into(), why))
}

fn lamport(clocks: &Clocks, now: &Now<'_>, args: &[&str]) -> Solved {
    let time = Execution::of(clocks, now)?.find(args[0])?.record.lamport;
    Ok(Solution::new(time.into(), format!("It is {time}.")))
}

fn vector(clocks: &Clocks, now: &Now<'_>, args: &[&str]) -> Solved {
    let mut vector = Execution::of(clocks, now)?.find(args[0])?.record.vector().clone();
    vector.0.resize(clocks.processes as usize, 0);
    let entries = now.servers.names.servers().map(|node| (node, vector.get(node) as i64));
    Ok(Solution::new(Value::PerNode(entries.collect()), format!("It is {}.", vector.show())))
}

/// Of two events with the same time, that of the process with the lower number comes first.
fn total_order(clocks: &Clocks, now: &Now<'_>, _: &[&str]) -> Solved {
    let mut events = Execution::of(clocks, now)?.events;
    events.sort_short_by_key(|event| event.record.lamport);
    Ok(list(&Vec::from_iter(events.iter().map(|event| &*event.name)), ", "))
}

fn list(names: &[&str], joint: &str) -> Solution {
    if names.is_empty() {
        return Solution::new(Value::None, "There are no such events.".to_string());
    }
    Solution::new(names.join(" ").into(), names.join(joint) + ".")
}

impl Event<'_> {
    /// Returns true if it happened before the other event, or is that event.
    fn leads_to(&self, other: &Event<'_>) -> bool {
        other.record.past.get(self.process) >= self.number
    }
}

impl<'a> Execution<'a> {
    fn of(clocks: &Clocks, now: &'a Now<'a>) -> Result<Execution<'a>, String> {
        let (names, processes) = (now.servers.names, &now.monitor.processes);
        if processes.iter().map(|records| records.len()).sum::<u64>() > EVENTS_MAX {
            return Err(format!("questions need a run of at most {EVENTS_MAX} events"));
        }
        let mut events = Vec::new();
        for (process, records) in names.servers().zip(processes) {
            for (number, record) in (1..).zip(records.iter()) {
                let name = clocks.given[process.index()].events.get(number as usize - 1).cloned();
                let name = name.unwrap_or_else(|| format!("{}.{number}", names.name(process)));
                events.push(Event { process, number, name, record });
            }
        }
        Ok(Execution { now, events })
    }

    /// Finds an event by its name, or by its process and its number: `P.2`.
    fn find(&self, word: &str) -> Result<&Event<'a>, String> {
        let numbered = || {
            let (process, number) = word.rsplit_once('.')?;
            self.at(self.now.server(process).ok()?, number.parse().ok()?)
        };
        let event = self.events.iter().find(|event| event.name == word).or_else(numbered);
        event.ok_or_else(|| format!("no event `{word}` has happened"))
    }

    fn at(&self, process: NodeId, number: u64) -> Option<&Event<'a>> {
        self.events.iter().find(|event| (event.process, event.number) == (process, number))
    }

    fn sender(&self, receipt: &Event<'_>) -> Option<&Event<'a>> {
        receipt.record.sender.and_then(|(process, number)| self.at(process, number))
    }

    /// Returns the names along a path between two ordered events.
    fn path<'e>(&'e self, from: &Event<'_>, to: &'e Event<'a>) -> Vec<&'e str> {
        let (mut names, mut next) = (Vec::new(), Some(to));
        while let Some(event) = next {
            names.insert(0, event.name.as_str());
            let causes = [self.at(event.process, event.number - 1), self.sender(event)];
            next = causes.into_iter().flatten().find(|cause| from.leads_to(cause));
        }
        names
    }
}
