//! Converts the events of a log to a trace that can be drawn, or returns its errors by line.
//!
//! A log without errors is causally consistent: its clocks follow the rules of vector time for some
//! exchange of messages (Mattern 1989). So the happened-before relation follows from the
//! clocks, and it has no cycles.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::clock;
use super::expression::{Execution, Found};
use super::{LogLimits, MAX_FAULTS};
use interleave_diagram::trace::{Host, Line, Log, Trace};
use interleave_scenario::lex::visible;

/// An error in a log, and its line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The line, from 1.
    pub line: u32,
    /// The error, with the host and the expected value.
    pub message: String,
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.message)
    }
}

/// The errors of a log, in the order of its lines, at most [`MAX_FAULTS`].
#[derive(Default)]
struct Faults(Vec<Fault>);

impl Faults {
    fn add(&mut self, line: u32, message: String) {
        if self.0.len() < MAX_FAULTS {
            self.0.push(Fault { line, message: visible(&message).into_owned() });
        }
    }

    /// Returns the errors found so far, if there are any.
    fn settle(&mut self) -> Result<(), Vec<Fault>> {
        if self.0.is_empty() {
            return Ok(());
        }
        self.0.sort_by_key(|fault| fault.line);
        Err(std::mem::take(&mut self.0))
    }
}

/// An event of a log, with its clock in the order of the hosts.
struct Event<'a> {
    found: &'a Found,
    host: usize,
    clock: Box<[u32]>,
}

/// Events with their hosts.
struct Events<'a> {
    hosts: Vec<&'a str>,
    /// The place of each host in `hosts`.
    places: BTreeMap<&'a str, usize>,
    /// Names a line in a message.
    place: &'a dyn Fn(u32) -> String,
    all: Vec<Event<'a>>,
    /// The events of each host in their order, as indices into `all`.
    lanes: Vec<Vec<usize>>,
}

/// Converts one execution. The events are put in an order that an observer could have seen.
pub fn read(title: &str, execution: &Execution) -> Result<Log, Vec<Fault>> {
    read_within(title, execution, &LogLimits::PAGE, &|line| format!("line {line}"))
}

/// Like [`read`], with other limits. `place` names the other lines that a message refers to.
pub fn read_within(
    title: &str,
    execution: &Execution,
    limits: &LogLimits,
    place: &dyn Fn(u32) -> String,
) -> Result<Log, Vec<Fault>> {
    if let Some(fault) = exceeded(execution, limits) {
        return Err(vec![fault]);
    }
    let mut faults = Faults::default();
    let mut events = gather(&execution.events, place, &mut faults);
    faults.settle()?;
    events.count_through(&mut faults);
    faults.settle()?;
    events.remember(&mut faults);
    faults.settle()?;
    events.agree(&mut faults);
    faults.settle()?;
    Ok(events.log(title))
}

/// Returns the first event that exceeds a limit. That says nothing about the log's consistency.
pub fn exceeded(execution: &Execution, limits: &LogLimits) -> Option<Fault> {
    let mut hosts = BTreeSet::new();
    (1..).zip(&execution.events).find_map(|(count, event)| {
        hosts.insert(&event.host);
        let message = if hosts.len() > limits.hosts {
            format!("too many hosts; a log has at most {}", limits.hosts)
        } else if count > limits.events {
            format!("too many events; a log has at most {}", limits.events)
        } else if count * hosts.len() > limits.clock_entries {
            let (hosts, most) = (hosts.len(), limits.clock_entries / hosts.len());
            format!("too many events; a log of {hosts} hosts has at most {most}")
        } else {
            return None;
        };
        Some(Fault { line: event.line, message })
    })
}

/// Counts the pairs of events of which one happened before the other, and the concurrent pairs.
pub fn pairs(log: &mut Log) -> (u64, u64) {
    let count = log.count();
    let mut ordered = 0;
    for number in 1..=count {
        // The clock counts the events of each host that came before, and the event itself.
        let clock = log.entry(number).map(|event| event.clock).unwrap_or_default();
        ordered += clock.iter().map(|&known| u64::from(known)).sum::<u64>() - 1;
    }
    (ordered, count * count.saturating_sub(1) / 2 - ordered)
}

/// Parses the clocks and collects the hosts.
fn gather<'a>(
    found: &'a [Found],
    place: &'a dyn Fn(u32) -> String,
    faults: &mut Faults,
) -> Events<'a> {
    let mut seen = BTreeSet::new();
    let hosts = found.iter().map(|event| event.host.as_str());
    let mut hosts: Vec<&str> = hosts.filter(|host| seen.insert(*host)).collect();
    // `n1` to `n5` are in this order, whichever wrote first.
    let first = hosts.clone();
    hosts.sort_by_key(|host| {
        let name = stem(host);
        let place = first.iter().position(|other| stem(other) == name).unwrap_or(0);
        (place, host[name.len()..].parse().unwrap_or(0))
    });
    let places = hosts.iter().copied().zip(0..).collect();
    let lanes = vec![Vec::new(); hosts.len()];
    let mut events = Events { hosts, places, place, all: Vec::new(), lanes };
    for event in found {
        match events.clock(event) {
            Ok((host, clock)) => {
                events.lanes[host].push(events.all.len());
                events.all.push(Event { found: event, host, clock });
            }
            Err(message) => faults.add(event.line, message),
        }
    }
    events
}

/// The name of a host without its number.
fn stem(host: &str) -> &str {
    host.trim_end_matches(|letter: char| letter.is_ascii_digit())
}

impl<'a> Events<'a> {
    /// Returns the host of an event, and its clock with one entry for each host.
    fn clock(&self, event: &Found) -> Result<(usize, Box<[u32]>), String> {
        let name = &event.host;
        let written = clock::read(&event.clock);
        let written = written.map_err(|why| format!("the clock of `{name}` is invalid: {why}"))?;
        let mut clock = vec![0; self.hosts.len()];
        for (host, count) in &written {
            match self.places.get(host.as_str()) {
                Some(&place) => clock[place] = *count,
                None if *count == 0 => {}
                None => {
                    let message = format!(
                        "`{name}` knows {count} events of `{host}`, which has none in this log"
                    );
                    return Err(message);
                }
            }
        }
        let own = self.places.get(name.as_str()).copied();
        match own.filter(|&own| clock[own] > 0) {
            Some(own) => Ok((own, clock.into())),
            None => Err(format!("the clock of `{name}` has no entry of its own")),
        }
    }

    fn line(&self, event: usize) -> u32 {
        self.all[event].found.line
    }

    fn place(&self, event: usize) -> String {
        (self.place)(self.line(event))
    }

    /// Each host must count its own events 1, 2, 3 … without a gap.
    fn count_through(&mut self, faults: &mut Faults) {
        for host in 0..self.hosts.len() {
            let mut lane = std::mem::take(&mut self.lanes[host]);
            lane.sort_by_key(|&event| self.all[event].clock[host]);
            let name = self.hosts[host];
            let mut before: Option<usize> = None;
            for &event in &lane {
                let own = self.all[event].clock[host];
                let last = before.map_or(0, |before| self.all[before].clock[host]);
                if own != last + 1 {
                    let expected = format!("expected {}", last + 1);
                    faults.add(
                        self.line(event),
                        match before {
                            None => {
                                format!("`{name}` begins to count its events at {own}; expected 1")
                            }
                            Some(before) if own == last => format!(
                                "`{name}` gives this event the number {own}, like the event on \
                                 {}",
                                self.place(before)
                            ),
                            Some(before) => format!(
                                "`{name}` gives this event the number {own}; {expected}, after \
                                 {}",
                                self.place(before)
                            ),
                        },
                    );
                }
                before = Some(event);
            }
            self.lanes[host] = lane;
        }
    }

    /// The entries of a host's clock must not decrease, nor exceed the number of events in the log.
    fn remember(&self, faults: &mut Faults) {
        for (host, lane) in self.lanes.iter().enumerate() {
            let name = self.hosts[host];
            for (place, &event) in lane.iter().enumerate() {
                for (other, &count) in self.all[event].clock.iter().enumerate() {
                    let before = place.checked_sub(1).map(|place| lane[place]);
                    let last = before.map_or(0, |before| self.all[before].clock[other]);
                    let (whose, there) = (self.hosts[other], self.lanes[other].len());
                    if count < last {
                        let before = before.map(|before| self.place(before)).unwrap_or_default();
                        let message = format!(
                            "the clock of `{name}` goes back: it knows {count} events of \
                             `{whose}`, and on {before} it knew {last}"
                        );
                        faults.add(self.line(event), message);
                    } else if count as usize > there {
                        let message = format!(
                            "`{name}` knows {count} events of `{whose}`, which has only {there} \
                             in this log"
                        );
                        faults.add(self.line(event), message);
                    }
                }
            }
        }
    }

    /// An event's clock must include the clocks of all events that it knows, and these must not know the
    /// event.
    fn agree(&self, faults: &mut Faults) {
        for (event, Event { host, clock, .. }) in self.all.iter().enumerate() {
            let name = self.hosts[*host];
            // Events that the host already knew were checked at its previous event.
            let before =
                (clock[*host] as usize).checked_sub(2).map(|place| self.lanes[*host][place]);
            for (other, &count) in clock.iter().enumerate().filter(|(other, _)| other != host) {
                if count <= before.map_or(0, |before| self.all[before].clock[other]) {
                    continue;
                }
                let place = count as usize - 1;
                let heard = self.lanes[other][place];
                let (whose, there) = (self.hosts[other], &self.all[heard].clock);
                if there[*host] >= clock[*host] {
                    let message = format!(
                        "`{name}` knows of the event of `{whose}` on {}, which knows of this \
                         one: each would be before the other",
                        self.place(heard)
                    );
                    faults.add(self.line(event), message);
                } else if let Some(third) =
                    (0..clock.len()).find(|&third| there[third] > clock[third])
                {
                    let message = format!(
                        "`{name}` knows of the event of `{whose}` on {}, which knew {} events \
                         of `{}`; expected at least as many here, not {}",
                        self.place(heard),
                        there[third],
                        self.hosts[third],
                        clock[third]
                    );
                    faults.add(self.line(event), message);
                }
            }
        }
    }

    /// Converts the events to a log that can be drawn.
    fn log(self, title: &str) -> Log {
        let (order, times) = self.order();
        // Text from a log must not control the page.
        let host = |name: &&str| Host { name: visible(name).into(), role: "", client: false };
        let hosts = self.hosts.iter().map(host).collect();
        let mut log = Log::new(&visible(title), hosts, times.is_some());
        let first = order.first().copied().unwrap_or(0);
        for event in order {
            let Event { found, host, clock } = &self.all[event];
            log.push(Line {
                host: *host as u32,
                clock: clock.clone(),
                at: times.as_ref().map_or(0, |times| (times[event] - times[first]) / 1_000),
                what: visible(found.event.trim()).into(),
                more: visible(&found.more).into(),
            });
        }
        log
    }

    /// Returns the events in an order that an observer could have seen, and their times if these
    /// agree with the order. Otherwise the order is that of the log, or of Lamport's clock: the
    /// clocks of several machines may contradict causality.
    fn order(&self) -> (Vec<usize>, Option<Vec<u64>>) {
        let lamport = self.lamport();
        let times = self.all.iter().map(|event| event.found.timestamp.parse().ok());
        if let Some(times) = times.collect::<Option<Vec<u64>>>() {
            let order = self.ordered(|event| [times[event], lamport[event]]);
            if self.could_be_seen(&order) {
                return (order, Some(times));
            }
        }
        let order: Vec<usize> = (0..self.all.len()).collect();
        if self.could_be_seen(&order) {
            return (order, None);
        }
        (self.ordered(|event| [lamport[event], self.all[event].host as u64]), None)
    }

    fn ordered(&self, key: impl Fn(usize) -> [u64; 2]) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.all.len()).collect();
        order.sort_by_key(|&event| {
            let [first, second] = key(event);
            (first, second, self.line(event))
        });
        order
    }

    /// Returns true if each event comes after all events that it knows.
    fn could_be_seen(&self, order: &[usize]) -> bool {
        let mut seen = vec![0; self.hosts.len()];
        order.iter().all(|&event| {
            let Event { host, clock, .. } = &self.all[event];
            seen[*host] += 1;
            clock[*host] == seen[*host]
                && clock.iter().zip(&seen).all(|(known, seen)| known <= seen)
        })
    }

    /// The Lamport time of each event: one more than the highest of the events that it knows.
    fn lamport(&self) -> Vec<u64> {
        let mut lamport = vec![0; self.all.len()];
        // An event that another one knows has a smaller sum of entries.
        for event in self
            .ordered(|event| [self.all[event].clock.iter().map(|&known| u64::from(known)).sum(), 0])
        {
            let clock = self.all[event].clock.iter().enumerate();
            let heard = clock.filter_map(|(host, &count)| {
                let own = u32::from(host == self.all[event].host);
                let place = (count as usize).checked_sub(1 + own as usize)?;
                Some(lamport[self.lanes[host][place]])
            });
            let highest = heard.max().unwrap_or(0);
            lamport[event] = highest + 1;
        }
        lamport
    }
}
