//! Random scenarios for any protocol, generated from its tables and a seed.
//!
//! A seed determines a scenario: a cluster, network conditions, clients with requests, and faults.
//! Half of the seeds generate *rounds*: a request, right after it a cut or crash of the leader, and
//! a quick recovery, many times. Such runs elect several leaders over the same entries. A run that
//! violates a property becomes an ordinary scenario text, which [`super::shrink`] makes smaller.

use super::{Expect, Scenario, run};
use crate::check;
use crate::order::sort_by_key;
use crate::protocols::Entry;
use crate::sim::action::{
    Action, Delay, Direction, LinkChange, MessageRef, Moment, Rule, RuleEffect, Scheduled, Target,
};
use crate::sim::command;
use crate::sim::info::{Count, Faults, Info, ParamKind, ParamValue, Params};
use crate::sim::rng::{Rng, Stream};
use crate::sim::session::{ClientRules, LinkConditions, Recovery, Setup, Watch};
use crate::view::{MILLISECOND, NodeId, NodeNames, SECOND, Time, Tone};

use super::expect::{Expectation, HistoryFact};
use crate::service::Consistency;

/// The default number of seeds of a campaign: enough for every flaw of every protocol.
pub const SEEDS: u64 = 3_000;

/// How many states the checker may try for one history.
const HISTORY_STATES: u64 = 20_000;

/// The result of one seed's run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// True if the clients' history was too large to check.
    pub undecided: bool,
    /// How many events there were.
    pub steps: u64,
    /// The digest of everything that happened.
    pub digest: u64,
    /// The reported notes, by their index in `Info::notes`.
    pub notes_reached: u128,
    /// The `sometimes` properties that were reached, by their place in `Info::properties`.
    pub reached: u128,
    /// The first violation, if there was one.
    pub violation: Option<Violation>,
}

/// A violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The kind of violation.
    pub kind: ViolationKind,
    /// The virtual time.
    pub at: Time,
    /// The details.
    pub because: String,
}

/// The kind of a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViolationKind {
    /// A property, by its place in `Info::properties`.
    Property(usize),
    /// The clients' history violates the consistency that they were promised.
    History(Consistency),
    /// The cluster does not recover after the faults.
    Recovery,
}

impl ViolationKind {
    /// Returns the name that users see.
    pub fn name(self, info: &Info) -> String {
        match self {
            ViolationKind::Property(place) => info.properties[place].id.to_string(),
            ViolationKind::History(promise) => format!("history {}", promise.info().id),
            ViolationKind::Recovery => "recovery".to_string(),
        }
    }
}

/// Runs a scenario and returns the first violation.
pub fn judge(scenario: &Scenario) -> Result<Found, String> {
    let mut session = scenario.start(Watch::PROPERTIES)?;
    let _ = run::advance(&mut *session, scenario.until);
    let verdicts = session.verdicts();
    let broken = verdicts.iter().enumerate().filter(|(_, verdict)| verdict.broken());
    let first = broken.filter_map(|(place, verdict)| {
        let finding = verdict.finding.clone()?;
        Some((finding.step, place, finding))
    });
    let first = first.min_by_key(|(step, place, _)| (*step, *place));
    let reached = verdicts.iter().enumerate().filter(|(_, verdict)| verdict.finding.is_some());
    let mut violation = first.map(|(_, place, finding)| Violation {
        kind: ViolationKind::Property(place),
        at: finding.at,
        because: finding.because,
    });
    let mut undecided = false;
    if violation.is_none() && scenario.setup.clients.key && scenario.names().clients > 0 {
        let limits = check::Limits { states: HISTORY_STATES };
        let judgement = session.judge(session.promise(), &limits);
        undecided = judgement.kept.is_none() && !judgement.needs_calls;
        if judgement.kept == Some(false) {
            let kind = ViolationKind::History(judgement.promise);
            let because = judgement.because();
            violation = Some(Violation { kind, at: scenario.until, because });
        }
    }
    // In a flawed protocol, prefer the property that the missing rule protects.
    let flawed = scenario.setup.params.flaws.contains(&true);
    if violation.is_none()
        && !flawed
        && let Recovery::Failed(because) = session.recovery()
    {
        violation = Some(Violation { kind: ViolationKind::Recovery, at: scenario.until, because });
    }
    Ok(Found {
        undecided,
        steps: session.step_count(),
        digest: session.digest(),
        notes_reached: session.notes_reached(),
        reached: reached.fold(0, |bits, (place, _)| bits | 1 << place),
        violation,
    })
}

/// Returns the scenario with `expect` lines for everything that it violates, the first violation first.
pub fn as_counterexample(scenario: &Scenario, violation: &Violation) -> Scenario {
    let info = scenario.entry.info;
    let mut scenario = scenario.clone();
    let (text, what) = match violation.kind {
        ViolationKind::Property(place) => {
            (format!("violated {}", info.properties[place].id), Expectation::Violated(place))
        }
        ViolationKind::History(promise) => {
            let what = Expectation::History(HistoryFact::IsNot(promise));
            (format!("history not {}", promise.info().id), what)
        }
        ViolationKind::Recovery => ("not recovered".to_string(), Expectation::Recovered(false)),
    };
    scenario.title = match violation.kind {
        ViolationKind::Property(place) => {
            format!(
                "{}: {} is violated",
                info.title,
                info.properties[place].title.to_ascii_lowercase()
            )
        }
        ViolationKind::History(promise) => {
            format!("{}: a history that is not {}", info.title, promise.info().title)
        }
        ViolationKind::Recovery => format!("{}: no recovery after the faults", info.title),
    };
    let mut expects = vec![Expect { line: 0, text, what }];
    // A run can violate more properties after the first one.
    if let Ok(mut session) = scenario.start(Watch::PROPERTIES) {
        let _ = run::advance(&mut *session, scenario.until);
        for (place, verdict) in session.verdicts().iter().enumerate() {
            if verdict.broken() && violation.kind != ViolationKind::Property(place) {
                let text = format!("violated {}", verdict.property.id);
                expects.push(Expect { line: 0, text, what: Expectation::Violated(place) });
            }
        }
    }
    scenario.expects = expects;
    scenario
}

/// Returns the scenario of a seed. It is the same on every machine.
pub fn scenario(entry: &'static Entry, seed: u64, flaw: Option<usize>) -> Scenario {
    make(entry, seed, |fuzz| fuzz.params(flaw))
}

/// The scenario of a seed for a cluster with given parameters.
pub fn scenario_with(entry: &'static Entry, seed: u64, params: Params) -> Scenario {
    make(entry, seed, |_| params)
}

fn make(entry: &'static Entry, seed: u64, params: impl FnOnce(&mut Fuzz) -> Params) -> Scenario {
    let mut fuzz = Fuzz { rng: Rng::stream(seed, Stream::Workload), entry, script: Vec::new() };
    let params = params(&mut fuzz);
    let names = NodeNames { servers: params.servers, clients: params.clients };
    let hostile = fuzz.rng.chance(500_000);
    let network = fuzz.conditions(hostile);
    let clients = match names.clients {
        0 => entry.client_rules(),
        _ => fuzz.client_rules(),
    };
    let transactions = entry.service.promise.info().transactions;
    let until = match hostile {
        _ if seed % 8 == 7 && names.servers > 3 => fuzz.comeback(names),
        _ if transactions && fuzz.rng.chance(800_000) => {
            if fuzz.rng.chance(250_000) {
                let at = fuzz.ms(100, 500);
                fuzz.fault(at, names);
            }
            fuzz.sessions(names)
        }
        true if fuzz.rng.chance(400_000) => fuzz.relay(names),
        true => fuzz.rounds(names),
        false => fuzz.storm(names),
    };
    let quiet = fuzz.rng.chance(250_000);
    let mut scenario = fuzz.finish(params, seed, (network, clients), until);
    if quiet {
        end_quietly(&mut scenario);
    }
    scenario
}

/// Ends every fault and lets the run continue until the cluster should have recovered.
fn end_quietly(scenario: &mut Scenario) {
    let Scenario { entry, setup, until, .. } = scenario;
    let LinkConditions { delay, loss_ppm, duplicate_ppm, .. } = LinkConditions::default();
    let calm = LinkChange {
        delay: Some(delay),
        loss_ppm: Some(loss_ppm),
        duplicate_ppm: Some(duplicate_ppm),
        fifo: None,
    };
    let (restart, resume) = (Action::Restart(Target::All), Action::Resume(Target::All));
    let moment = Moment { at: *until, slot: 0 };
    let actions = [restart, resume, Action::Heal, Action::Network(calm)];
    setup.script.extend(actions.map(|action| Scheduled { moment, action, recorded: false }));
    let patience = setup.clients.patience(setup.params.servers);
    *until += entry.recovery_time(&setup.params) + patience;
}

/// Returns a scenario with sessions on the same few rows and no faults. Only for transactional
/// services.
pub fn sessions(entry: &'static Entry, seed: u64) -> Scenario {
    let mut fuzz = Fuzz { rng: Rng::stream(seed, Stream::Workload), entry, script: Vec::new() };
    let params = fuzz.params(None);
    let names = NodeNames { servers: params.servers, clients: params.clients };
    let until = fuzz.sessions(names);
    fuzz.finish(params, seed, (LinkConditions::default(), entry.client_rules()), until)
}

/// The words of a random operation. Only for services that have any.
pub fn operation(entry: &Entry, rng: &mut Rng) -> Vec<String> {
    let op = entry.generate_op(&mut |bound| rng.below(u64::from(bound)) as u32);
    op.split(' ').map(str::to_string).collect()
}

/// Returns true for what may happen to a protocol that tolerates crashes and no other fault.
fn is_crash_or_request(action: &Action) -> bool {
    use Action::{Command, Crash, Request, Restart};
    matches!(action, Crash(_) | Restart(_) | Request { .. } | Command { .. })
}

struct Fuzz {
    rng: Rng,
    entry: &'static Entry,
    script: Vec<Scheduled>,
}

impl Fuzz {
    /// Builds the scenario from the generated actions.
    fn finish(
        self,
        params: Params,
        seed: u64,
        (network, clients): (LinkConditions, ClientRules),
        until: Time,
    ) -> Scenario {
        let mut script = self.script;
        script.retain(|scheduled| scheduled.moment.at < until);
        let network = match self.entry.tolerates(&params) {
            Faults::Any => network,
            Faults::Crashes => {
                script.retain(|scheduled| is_crash_or_request(&scheduled.action));
                LinkConditions::default()
            }
        };
        for scheduled in &mut script {
            if let Action::Rule(rule) = &mut scheduled.action {
                rule.until = rule.until.min(until);
            }
        }
        sort_by_key(&mut script, |scheduled| scheduled.moment.key());
        let given = Vec::new();
        Scenario {
            title: String::new(),
            name: String::new(),
            entry: self.entry,
            setup: Setup { params, seed, network, clients, manual: false, given, script },
            says: Vec::new(),
            expects: Vec::new(),
            until,
            script_lines: Vec::new(),
            until_line: None,
            stage: Vec::new(),
            poster: None,
            beside: None,
        }
    }

    fn info(&self) -> &'static Info {
        self.entry.info
    }

    /// A whole number of milliseconds, so that texts stay readable.
    fn ms(&mut self, lo: u64, hi: u64) -> Time {
        self.rng.between(lo, hi) * MILLISECOND
    }

    fn below(&mut self, bound: u64) -> u64 {
        self.rng.below(bound)
    }

    fn push(&mut self, at: Time, action: Action) {
        let moment = Moment { at, slot: 0 };
        self.script.push(Scheduled { moment, action, recorded: false });
    }

    fn params(&mut self, flaw: Option<usize>) -> Params {
        let info = self.info();
        let mut params = Params::defaults(info);
        let count = |requested: u64, count: Count| (requested as u32).clamp(count.min, count.max);
        let nodes = match self.below(10) {
            0..=4 => 3,
            5..=7 => 5,
            _ => self.rng.between(2, 7),
        };
        params.servers = count(nodes, info.servers);
        params.clients = count(self.rng.between(1, 3), info.clients);
        for (value, param) in params.values.iter_mut().zip(info.params) {
            let unusual = self.rng.chance(250_000);
            *value = match param.kind {
                ParamKind::Flag { .. } if unusual => ParamValue::Flag(self.rng.chance(500_000)),
                ParamKind::Count { default, min, .. } if unusual => {
                    ParamValue::Count(self.rng.between(min, default))
                }
                // All choices are equally likely.
                ParamKind::Choice { words } => {
                    ParamValue::Choice(words[self.rng.below(words.len() as u64) as usize])
                }
                _ => *value,
            };
        }
        if let Some(flaw) = flaw {
            params.flaws[flaw] = true;
        }
        params
    }

    fn conditions(&mut self, hostile: bool) -> LinkConditions {
        let lo = self.ms(1, 10);
        let delay = match self.below(4) {
            0 => Delay::Tail { base: lo, mean: self.ms(1, 30) },
            1 if !hostile => Delay::Uniform { lo, hi: lo + self.ms(50, 200) },
            _ => Delay::Uniform { lo, hi: lo + self.ms(0, 20) },
        };
        let mut share = |often: u32, most: u64| match self.rng.chance(often) {
            true => self.rng.below(most) as u32 * 1_000,
            false => 0,
        };
        let loss_ppm = share(500_000, if hostile { 50 } else { 250 });
        let duplicate_ppm = share(400_000, 200);
        LinkConditions { delay, loss_ppm, duplicate_ppm, fifo: self.rng.chance(200_000) }
    }

    fn client_rules(&mut self) -> ClientRules {
        let mut rules = self.entry.client_rules();
        if self.rng.chance(500_000) {
            rules.timeout = self.ms(30, 600);
            rules.backoff = self.ms(5, 100);
        }
        rules.retry = !self.rng.chance(100_000);
        rules.key = !self.rng.chance(100_000);
        rules
    }

    /// Random requests and random faults.
    fn storm(&mut self, names: NodeNames) -> Time {
        let until = self.ms(1_000, 5_000);
        let at = |fuzz: &mut Fuzz| fuzz.below(until / MILLISECOND) * MILLISECOND;
        for _ in 0..self.below(30) {
            let at = at(self);
            self.request(at, names);
        }
        for _ in 0..self.rng.between(1, 12) {
            let at = at(self);
            self.fault(at, names);
        }
        until
    }

    /// Sessions on the same rows. Each of them sends one statement after the other.
    fn sessions(&mut self, names: NodeNames) -> Time {
        let until = self.ms(500, 1_500);
        for client in names.clients() {
            let mut at = self.ms(0, 100);
            while at < until {
                let op = operation(self.entry, &mut self.rng);
                self.push(at, Action::Request { client, op });
                at += self.ms(5, 60);
            }
        }
        until + self.ms(100, 500)
    }

    /// Many rounds of requests, faults that mostly hit the leader, and a recovery.
    fn rounds(&mut self, names: NodeNames) -> Time {
        let mut now = self.ms(200, 600);
        for _ in 0..self.rng.between(3, 12) {
            let start = now;
            for _ in 0..self.rng.between(1, 3) {
                let at = start + self.ms(0, 30);
                self.request(at, names);
            }
            if self.rng.chance(600_000) {
                self.narrow(start, names);
            }
            let crash = start + self.ms(1, 60);
            let target = self.leading_or_any(names, 800_000);
            self.push(crash, Action::Crash(target));
            if self.rng.chance(200_000) {
                let at = crash + self.ms(0, 40);
                let other = self.server(names);
                self.push(at, Action::Crash(Target::Node(other)));
            }
            let back = crash + self.ms(5, 400);
            if self.rng.chance(850_000) {
                self.push(back, Action::Restart(Target::All));
            }
            if self.rng.chance(500_000) {
                let at = back + self.ms(0, 100);
                self.push(at, Action::Heal);
            }
            now = back.max(start + self.ms(100, 500));
        }
        self.push(now, Action::Restart(Target::All));
        self.push(now, Action::Heal);
        now + self.ms(300, 1_200)
    }

    /// Each leader in turn is cut off, accepts requests that it cannot replicate, and crashes just
    /// after the previous leader restarts. So logs diverge, and later leaders continue old entries.
    fn relay(&mut self, names: NodeNames) -> Time {
        let leading = self.info().roles.iter().find(|role| role.tone == Tone::Leading);
        let others = self.info().roles.iter().find(|role| role.tone == Tone::Following);
        let (Some(leading), Some(others)) = (leading, others) else { return self.rounds(names) };
        let leading = Target::Role(leading.id.to_string());
        let others = Target::Role(others.plural.to_string());
        let mut now = self.ms(300, 700);
        for _ in 0..self.rng.between(3, 9) {
            if self.rng.chance(700_000) {
                self.push(now, Action::Cut(leading.clone(), others.clone(), Direction::BothWays));
            }
            for _ in 0..self.rng.between(1, 4) {
                let at = now + self.ms(0, 60);
                self.request(at, names);
            }
            let crash = now + self.ms(60, 200);
            if self.rng.chance(750_000) {
                self.push(crash - MILLISECOND, Action::Restart(Target::All));
            }
            if self.rng.chance(850_000) {
                self.push(crash, Action::Crash(leading.clone()));
            }
            self.push(crash, Action::Heal);
            now = crash + self.ms(200, 700);
        }
        self.push(now, Action::Restart(Target::All));
        now + self.ms(300, 1_000)
    }

    /// Two servers lead in turn, and each reaches only a few others. Replies to the first one are
    /// delayed, so that some arrive when it leads again, after the second has replaced the entries
    /// that they confirm.
    fn comeback(&mut self, names: NodeNames) -> Time {
        let replies: Vec<&str> =
            self.info().messages.iter().filter(|kind| kind.reply).map(|kind| kind.id).collect();
        if replies.is_empty() {
            return self.rounds(names);
        }
        let kind = Some(replies[self.below(replies.len() as u64) as usize].to_string());
        let (first, second) = self.two(names);
        let mut now = self.ms(300, 700);
        for round in 0..self.rng.between(5, 12) {
            let leader = if round % 3 == 2 { second } else { first };
            // This fires the running timers. If the server is a follower, one of them starts an
            // election.
            for timer in self.info().timers {
                let (target, timer) = (Target::Node(leader), timer.id.to_string());
                self.push(now, Action::Fire { target, timer });
            }
            let until = now + self.ms(80, 300);
            let start = self.server(names).0;
            let mut few = (names.servers / 2).saturating_sub(1);
            for place in 0..names.servers {
                let other = NodeId((start + place) % names.servers);
                if other == leader {
                    continue;
                }
                let (here, there) = (Target::Node(leader), Target::Node(other));
                if leader == first && other != second && few > 0 {
                    few -= 1;
                    let (effect, kind) = (RuleEffect::Delay(self.ms(100, 700)), kind.clone());
                    let rule = Rule { until, effect, from: there, to: here, kind };
                    self.push(now, Action::Rule(rule));
                } else if leader == first || other != first {
                    // The messages that start the election have been sent.
                    let (at, effect) = (now + MILLISECOND, RuleEffect::Drop);
                    let rule = Rule { until, effect, from: here, to: there, kind: None };
                    self.push(at, Action::Rule(rule));
                }
            }
            for _ in 0..self.rng.between(1, 3) {
                let at = now + self.ms(0, 60);
                self.request(at, names);
            }
            now = until;
        }
        now + self.ms(300, 1_000)
    }

    /// Cuts the leader off from some of the other servers for a while.
    fn narrow(&mut self, at: Time, names: NodeNames) {
        let leading = self.leading_or_any(names, 900_000);
        let cuts = self.rng.between(1, u64::from(names.servers.max(2) - 1));
        for _ in 0..cuts {
            let other = Target::Node(self.server(names));
            if other == leading {
                continue;
            }
            let way = match self.below(3) {
                0 => Direction::OneWay,
                _ => Direction::BothWays,
            };
            self.push(at, Action::Cut(leading.clone(), other, way));
        }
    }

    /// Adds a client's request or a command to a server.
    fn request(&mut self, at: Time, names: NodeNames) {
        if !self.info().commands.is_empty() && (names.clients == 0 || self.rng.chance(300_000)) {
            let node = self.server(names);
            if let Some(words) = command::random(self.info(), names, node, &mut self.rng) {
                self.push(at, Action::Command { target: Target::Node(node), words });
            }
            return;
        }
        if names.clients == 0 || self.entry.service.ops.is_empty() {
            return;
        }
        let client = NodeId(names.servers + self.below(u64::from(names.clients)) as u32);
        let op = operation(self.entry, &mut self.rng);
        self.push(at, Action::Request { client, op });
    }

    fn server(&mut self, names: NodeNames) -> NodeId {
        NodeId(self.below(u64::from(names.servers)) as u32)
    }

    fn two(&mut self, names: NodeNames) -> (NodeId, NodeId) {
        let from = self.server(names);
        let step = self.rng.between(1, u64::from(names.servers.max(2) - 1)) as u32;
        (from, NodeId((from.0 + step) % names.servers))
    }

    /// Returns the leading role with a probability of `ppm` millionths, or else a random server.
    fn leading_or_any(&mut self, names: NodeNames, ppm: u32) -> Target {
        let leading = self.info().roles.iter().find(|role| role.tone == Tone::Leading);
        match leading.filter(|_| self.rng.chance(ppm)) {
            Some(role) => Target::Role(role.id.to_string()),
            None => Target::Node(self.server(names)),
        }
    }

    fn fault(&mut self, at: Time, names: NodeNames) {
        if names.servers < 2 {
            return self.crash(at, names);
        }
        match self.below(12) {
            0..=2 => self.crash(at, names),
            3 => self.partition(at, names),
            4 => {
                let target = self.leading_or_any(names, 500_000);
                self.push(at, Action::Isolate(target));
                let end = at + self.ms(50, 800);
                self.push(end, Action::Heal);
            }
            5 => self.link_fault(at, names),
            6 => {
                let target = self.leading_or_any(names, 500_000);
                let length = Some(self.ms(20, 800));
                self.push(at, Action::Pause { target, length });
            }
            7 => {
                let change = LinkChange {
                    delay: Some(Delay::Uniform { lo: MILLISECOND, hi: self.ms(1, 300) }),
                    loss_ppm: Some(self.below(400) as u32 * 1_000),
                    ..LinkChange::default()
                };
                let (from, to) = self.two(names);
                let ends = (Target::Node(from), Target::Node(to));
                self.push(at, Action::Link(ends.0, ends.1, Direction::BothWays, change));
            }
            8 => {
                let target = Target::Node(self.server(names));
                let drift_ppm = Some(self.rng.between(0, 100_000) as i32 - 50_000);
                let offset_us = Some(self.ms(0, 2_000) as i64 - SECOND as i64);
                self.push(at, Action::Clock { target, offset_us, drift_ppm });
            }
            9 => self.rule(at, names),
            10 => self.meddle(at, names),
            _ => {
                let timers = self.info().timers;
                if !timers.is_empty() {
                    let timer = timers[self.below(timers.len() as u64) as usize].id.to_string();
                    let target = Target::Node(self.server(names));
                    self.push(at, Action::Fire { target, timer });
                }
            }
        }
    }

    fn crash(&mut self, at: Time, names: NodeNames) {
        let target = match self.below(10) {
            0 => Target::All,
            _ => self.leading_or_any(names, 500_000),
        };
        self.push(at, Action::Crash(target));
        if self.rng.chance(900_000) {
            let end = at + self.ms(1, 800);
            self.push(end, Action::Restart(Target::All));
        }
    }

    fn partition(&mut self, at: Time, names: NodeNames) {
        let mut sides = vec![Vec::new(), Vec::new()];
        for node in names.servers().skip(1) {
            sides[self.below(2) as usize].push(Target::Node(node));
        }
        let smaller = usize::from(sides[0].len() > sides[1].len());
        sides[smaller].insert(0, Target::Node(NodeId(0)));
        if sides.iter().all(|side| !side.is_empty()) {
            self.push(at, Action::Partition(sides));
            let end = at + self.ms(50, 1_000);
            self.push(end, Action::Heal);
        }
    }

    fn link_fault(&mut self, at: Time, names: NodeNames) {
        let (from, to) = self.two(names);
        let (from, to) = (Target::Node(from), Target::Node(to));
        let way = match self.below(2) {
            0 => Direction::OneWay,
            _ => Direction::BothWays,
        };
        let end = at + self.ms(20, 600);
        let start = match self.below(2) {
            0 => Action::Cut(from.clone(), to.clone(), way),
            _ => Action::Hold(from.clone(), to.clone(), way),
        };
        self.push(at, start);
        self.push(end, Action::Release(from, to, way));
    }

    fn kind(&mut self) -> Option<String> {
        let messages = self.info().messages;
        let place = self.below(messages.len() as u64 + 1) as usize;
        messages.get(place).map(|message| message.id.to_string())
    }

    fn rule(&mut self, at: Time, names: NodeNames) {
        let (from, to) = self.two(names);
        let effect = match self.below(3) {
            0 => RuleEffect::Drop,
            1 => RuleEffect::Duplicate,
            _ => RuleEffect::Delay(self.ms(5, 300)),
        };
        let until = at + self.ms(20, 800);
        let (from, to) = (Target::Node(from), Target::Node(to));
        let kind = self.kind();
        self.push(at, Action::Rule(Rule { until, effect, from, to, kind }));
    }

    fn meddle(&mut self, at: Time, names: NodeNames) {
        let (from, to) = self.two(names);
        let message = MessageRef::Oldest { from, to, kind: self.kind() };
        let action = match self.below(4) {
            0 => Action::Drop(message),
            1 => Action::Duplicate(message),
            2 => Action::Delay(message, self.ms(5, 500)),
            _ => Action::Deliver(message),
        };
        self.push(at, action);
    }
}
