//! Random designs, drawn from the tables of their settings.
//!
//! A design has no parameters, so each seed draws parts, calls, and sometimes regions and kinds of
//! request:
//! - A quarter of the short seeds get one database with replicas, whose nodes fail in turn.
//! - Seeds 2, 6, 10 … get up to 15 parts and their callees, with settings from their whole ranges.
//! - Other short seeds and odd long seeds get up to 5 parts, with small counts and times.
//! - Even long seeds and trials of progress get such small designs too, but without the settings
//!   that fail requests on purpose, such as `errors` and `limit`.
//!
//! `read_your_writes` and `acknowledged_kept` are demanded only of designs that guarantee them.

use super::generator::Generator;
use super::settings::rounded;
use interleave_catalog::Entry;
use interleave_design::*;
use interleave_model::types::{MILLISECOND, SECOND, Span, Time};
use interleave_scenario::parse_with;
use interleave_sim::info::Params;
use interleave_sim::quantity::show_share;
use interleave_sim::session::{Setup, Watch};

/// The kinds of the parts, each as often as it is wanted.
const KINDS: [Kind; 10] = {
    use Kind::{Balancer, Cache, Database, Queue, Service};
    [Service, Service, Service, Database, Database, Database, Cache, Cache, Queue, Balancer]
};
const REGIONS: [&str; 3] = ["East", "West", "North"];

/// The settings with which a design may refuse, repeat or outlast requests without any fault.
const UNCALM: &[&Setting] =
    &[ERRORS, LIMIT, BULKHEAD, PATIENCE, TIMEOUT, REDELIVERY, P99, WORKERS, CONNECTIONS, QUEUE];

/// From where the values of settings come.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Range {
    /// Small counts, and times near their defaults.
    Usual,
    /// All that the bounds allow.
    Whole,
    /// The usual values, as far as every request succeeds with them under a light load.
    Calm,
}

/// The names that the settings of a design can refer to.
struct Scope {
    range: Range,
    regions: &'static [&'static str],
    requests: Vec<String>,
    caches: Vec<String>,
}

/// Returns the setup of a valid design.
pub fn setup_of(entry: &'static Entry, lines: &str) -> Setup {
    let text = format!("interleave 1\n{}\n{lines}", entry.info.id);
    let parsed = parse_with(&text, std::slice::from_ref(entry));
    parsed.scenario.unwrap_or_else(|| panic!("{}\n{text}", parsed.diagnostics[0])).setup
}

/// Returns the lines of a seed's design with usual settings. A calm one answers every request of a
/// light load.
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub fn design_lines(entry: &'static Entry, seed: u64, is_calm: bool) -> String {
    Generator::new(entry, seed).design_text(if is_calm { Range::Calm } else { Range::Usual })
}

/// Returns true if the settings of a design can fail a single request, or its lookup in a cache.
pub fn may_fail(entry: &Entry, design: Setup) -> bool {
    if Blueprint::of(&design).is_ok_and(|it| !late_caches(&it, &design).is_empty()) {
        return true;
    }
    entry.start(design, Watch::RAW).is_ok_and(|run| run.is_beyond_repair())
}

impl Generator {
    /// Draws a design, or leaves that to the protocol's story. Returns the parameters with its nodes.
    pub fn design(&mut self, params: Params, range: Range) -> Params {
        match self.story(&params) {
            Some((story, _)) => story.setup.params,
            None => self.random_design(params, range),
        }
    }

    /// The same without a story.
    pub fn random_design(&mut self, params: Params, range: Range) -> Params {
        loop {
            let setup = setup_of(self.entry, &self.design_text(range));
            if range != Range::Calm || !may_fail(self.entry, setup.clone()) {
                return self.adopt_design(params, setup);
            }
        }
    }

    /// Takes the design of a setup. Returns the parameters with its nodes.
    pub fn adopt_design(&mut self, params: Params, setup: Setup) -> Params {
        let servers = setup.params.servers;
        self.adopt(Setup { script: Vec::new(), ..setup });
        Params { servers, ..params }
    }

    fn design_text(&mut self, range: Range) -> String {
        let (kinds, calls) = self.graph(range);
        let name = |part: usize| match part {
            0 => Kind::Users.title().to_string(),
            _ => format!("{}{part}", kinds[part].title()),
        };
        let mut count = |most| if self.rng.chance(300_000) { self.rng.between(1, most) } else { 0 };
        let scope = Scope {
            range,
            regions: &REGIONS[..count(if range == Range::Calm { 2 } else { 3 }) as usize],
            requests: (0..count(3)).map(|nth| format!("kind{}", nth + 1)).collect(),
            caches: (0..kinds.len()).filter(|it| kinds[*it] == Kind::Cache).map(name).collect(),
        };

        let mut lines = Vec::new();
        for (part, kind) in kinds.iter().enumerate() {
            lines.push(self.line(&[kind.word(), &name(part)], &kind.settings(), &scope));
        }
        for request in &scope.requests {
            lines.push(self.line(&["request", request], REQUEST_SETTINGS, &scope));
        }
        for (from, to) in calls {
            let head = ["call", &name(from), ">", &name(to)];
            lines.push(self.line(&head, &kinds[from].call_settings(), &scope));
        }

        let mut text = Vec::from_iter(scope.regions.iter().map(|it| format!("region {it}")));
        if let [one, other, ..] = scope.regions {
            let delay = self.rng.between(1, if range == Range::Calm { 20 } else { 100 });
            text.push(format!("between {one} {other} one_way={delay}ms"));
        }
        text.extend(self.repaired(lines, &scope).iter().map(|line| line.words.join(" ")));
        text.join("\n")
    }

    /// The kinds of the parts, the users first, and calls from earlier parts to later ones.
    fn graph(&mut self, range: Range) -> (Vec<Kind>, Vec<(usize, usize)>) {
        let size = match range {
            Range::Whole => self.log_uniform(0, 15),
            Range::Usual | Range::Calm => self.rng.between(1, 5),
        };
        let (mut kinds, mut calls) = (vec![Kind::Users], Vec::new());
        for _ in 0..size {
            let kind = *self.pick(&KINDS);
            let can_call = |part: &usize| kinds[*part].callees().contains(&kind);
            let callers = Vec::from_iter((0..kinds.len()).filter(can_call));
            // A cache that no part calls can stand beside a callee.
            let is_called = kind != Kind::Cache || self.rng.chance(400_000);
            if is_called {
                let caller = *self.pick(&callers).max(self.pick(&callers));
                calls.push((caller, kinds.len()));
            }
            if is_called && self.rng.chance(200_000) {
                calls.push((*self.pick(&callers), kinds.len()));
            }
            kinds.push(kind);

            let passes_on = matches!(kind, Kind::Balancer | Kind::Queue);
            if !is_called || passes_on && self.rng.chance(900_000) {
                calls.push((if is_called { kinds.len() - 1 } else { 0 }, kinds.len()));
                kinds.push(Kind::Service);
            }
        }
        (kinds, calls)
    }

    fn line(&mut self, head: &[&str], settings: &[&'static Setting], scope: &Scope) -> Line {
        let mut words = Vec::from_iter(head.iter().map(|word| word.to_string()));
        let others = if scope.range == Range::Whole { 400_000 } else { 200_000 };
        for setting in settings {
            let is_telling = matches!(setting.form, Form::Regions | Form::Cache)
                || [FOLLOWERS, SYNC, COALESCE, REQUEST_DOES].contains(setting);
            let value = match scope.range {
                // Soon after a fault, a cache is then as warm as one that had none.
                Range::Calm if *setting == TTL => Some(Span(SECOND).to_string()),
                Range::Calm if [QUEUE_CAPACITY, LOOKUP_TIME, APPLY].contains(setting) => None,
                Range::Calm if UNCALM.iter().any(|it| it.name == setting.name) => None,
                _ if self.rng.chance(if is_telling { 700_000 } else { others }) => {
                    self.value(setting, scope)
                }
                _ => None,
            };
            words.extend(value.map(|value| format!("{}={value}", setting.name)));
        }
        Line { number: 0, words }
    }

    /// A value of a setting, unless the design has nothing for it to name.
    fn value(&mut self, setting: &Setting, scope: &Scope) -> Option<String> {
        if setting.can_be_off
            && self.rng.chance(if setting == FAILOVER { 700_000 } else { 100_000 })
        {
            return Some("off".to_string());
        }
        let is_whole = scope.range == Range::Whole;
        Some(match setting.form {
            Form::Count(min, max) if is_whole => self.any(min.into(), max.into()).to_string(),
            Form::Count(min, _) => self.rng.between(min.into(), 3).to_string(),
            Form::Work(min, max) if self.rng.chance(300_000) => {
                format!("exp({})", self.time(setting, (min, max), is_whole))
            }
            Form::Time(min, max) | Form::Work(min, max) => {
                self.time(setting, (min, max), is_whole).to_string()
            }
            Form::Share(min) if is_whole => show_share(self.any(min.into(), WHOLE.into()) as u32),
            Form::Share(_) => format!("{}%", self.rng.between(1, 9) * 10),
            Form::Flag | Form::Words(_) => self.pick(&setting.words()).to_string(),
            Form::Regions => self.some(scope.regions)?,
            Form::Requests => self.some(&scope.requests)?,
            Form::Cache => (!scope.caches.is_empty()).then(|| self.pick(&scope.caches).clone())?,
        })
    }

    /// A time within its bounds. A usual one is short enough to pass within a short run.
    fn time(&mut self, setting: &Setting, (min, max): (Time, Time), is_whole: bool) -> Span {
        let (lo, hi) = match setting.form {
            _ if is_whole => return Span(self.any(min, max)),
            Form::Work(..) => (MILLISECOND, 100 * MILLISECOND),
            _ if setting == APPLY => (MILLISECOND / 10, 10 * MILLISECOND),
            _ => (100 * MILLISECOND, 2 * SECOND),
        };
        Span(rounded(self.log_uniform(lo, hi)).clamp(min, max))
    }

    /// One or two of the names, separated by a comma.
    fn some(&mut self, names: &[impl AsRef<str>]) -> Option<String> {
        names.first()?;
        let mut chosen = vec![self.pick(names).as_ref(), self.pick(names).as_ref()];
        chosen.dedup();
        Some(chosen.join(","))
    }

    /// Leaves out what does not fit together: a setting, else all of its line, else that call.
    fn repaired(&self, mut lines: Vec<Line>, scope: &Scope) -> Vec<Line> {
        let regions = Vec::from_iter(scope.regions.iter().map(|name| name.to_string()));
        let composer = self.entry.composer.expect("only a composed protocol has designs");
        loop {
            (1..).zip(&mut lines).for_each(|(number, line)| line.number = number);
            let Err(problems) = (composer.compose)(std::slice::from_ref(&lines), 0, &regions)
            else {
                return lines;
            };
            let (place, word) = (problems[0].line as usize - 1, problems[0].word);
            let (words, is_setting) = (&mut lines[place].words, |word: &String| word.contains('='));
            if words.get(word).is_some_and(is_setting) {
                words.remove(word);
            } else if words.iter().any(is_setting) {
                words.retain(|word| !is_setting(word));
            } else {
                lines.remove(place);
            }
        }
    }
}
