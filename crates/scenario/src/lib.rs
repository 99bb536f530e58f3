//! The scenario format: the text that users edit, links carry and tests run.
//!
//! `docs/reference/scenario-format.md` describes the text. Other layers import the modules of the folders from
//! here: `scenario::lex`, `scenario::run`.
//!
//! Parsing yields a document that remembers comments, order and spacing, and diagnostics with line,
//! column and the nearest known word. Nothing unknown is ignored. An action in the page becomes one
//! line of the document. A form of the page is such a line with fields, so the parser checks it,
//! and bounds and messages are the same everywhere.

pub mod limits;

mod syntax;
#[doc(hidden)]
pub use syntax::program;
pub use syntax::{
    action, cursor, diagnostic, document, encoding, expect, lex, parse, print, staging, thing,
    units,
};

mod editing;
#[doc(hidden)]
pub use editing::design;
pub use editing::{complete, regions, revise};

mod running;
#[doc(hidden)]
pub use running::collapse;
#[doc(hidden)]
pub use running::idle;
pub use running::{fact, run, trace};

#[doc(hidden)]
pub mod free_play;
pub mod library;
pub mod link;

mod compat;

pub use syntax::diagnostic::Diagnostic;
pub use syntax::document::Document;
pub use syntax::expect::Expect;
pub use syntax::full::FullScenario;
pub use syntax::parse::{Parsed, parse, parse_bytes, parse_full, parse_full_with, parse_with};
pub use syntax::unsupported::Unsupported;

use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_catalog::Entry;
use interleave_catalog::revisions::changes_no_run;
use interleave_model::types::{NodeNames, SECOND, Time};
use interleave_sandbox::programs;
use interleave_sim::Need;
use interleave_sim::action::{Action, Target};
use interleave_sim::full_verdict::is_promised;
use interleave_sim::info::{ParamValue, Params, StagePart};
use interleave_sim::load::{LOAD_REVISION, USUAL_SIZE};
use interleave_sim::pair::Pair;
use interleave_sim::session::{LinkConditions, NamedProgram, Session, Setup, Watch};

/// The version of the text that this program reads and writes: the number behind `interleave`.
pub const VERSION: u64 = 1;

/// A parsed scenario.
#[doc(hidden)]
#[derive(Clone)]
pub struct Scenario {
    /// The title; empty if the text has none.
    pub title: String,
    /// The name of this run, if two run side by side; empty if the text gives none.
    pub name: String,
    /// The protocol.
    pub entry: &'static Entry,
    /// The inputs of the run.
    pub setup: Setup,
    /// The captions, in order of time.
    pub says: Vec<Say>,
    /// The expectations.
    pub expects: Vec<Expect>,
    /// The pictures on the stage; empty for the protocol's default.
    pub stage: Vec<StagePart>,
    /// The time of the preview picture, if the text names one.
    pub poster: Option<Time>,
    /// When it ends.
    pub until: Time,
    /// The line of each action of the setup's script; empty if it was not read from a text.
    pub script_lines: Vec<u32>,
    /// The line of `until`, if there is one.
    pub until_line: Option<u32>,
    /// The second run, on the same clock and with the same nodes.
    pub beside: Option<Box<Scenario>>,
}

/// The words that begin a line about only one of two runs, in the order of the runs.
pub const LANES: [&str; 2] = ["first", "second"];

/// A caption.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Say {
    /// The virtual time.
    pub at: Time,
    /// The caption's text.
    pub text: String,
}

impl Scenario {
    /// Node names.
    pub fn names(&self) -> NodeNames {
        let params = &self.setup.params;
        NodeNames { servers: params.servers, clients: params.clients }
    }

    /// Returns false for a property that the scenario gives up by switching the clients' idempotency
    /// keys off. Its violation is no failure of a check, and no finding of fuzzing.
    pub fn promises(&self, property: &interleave_sim::info::PropertyInfo) -> bool {
        is_promised(property, self.entry.needs_keys, self.setup.clients)
    }

    /// This scenario and the one that runs beside it.
    pub fn lanes(&self) -> impl Iterator<Item = &Scenario> {
        std::iter::once(self).chain(self.beside.as_deref())
    }

    /// Names for the runs: those that the text gives, or else their protocols or, if those are the
    /// same, what is different about them.
    pub fn lane_titles(&self) -> Vec<String> {
        let given = self.lanes().map(|lane| &lane.name);
        let other = self.own_titles().into_iter();
        other
            .zip(given)
            .map(|(own, name)| if name.is_empty() { own } else { name.clone() })
            .collect()
    }

    /// Titles for runs without names.
    fn own_titles(&self) -> Vec<String> {
        let title = |lane: &Scenario| lane.entry.info.title.to_string();
        let Some(beside) = &self.beside else { return vec![title(self)] };
        if self.entry.info.id != beside.entry.info.id {
            return self.lanes().map(title).collect();
        }
        match [self.difference(beside), beside.difference(self)] {
            [first, second] if first == second => {
                self.lanes().zip(LANES).map(|(lane, place)| title(lane) + ", " + place).collect()
            }
            names => names.to_vec(),
        }
    }

    /// How a run differs from another one of the same protocol: `tokens: 128`.
    fn difference(&self, other: &Scenario) -> String {
        let info = self.entry.info;
        let (own, others) = (&self.setup.params, &other.setup.params);
        let all = info.params.iter().zip(own.values.iter().zip(&others.values));
        let differ: Vec<_> = all.filter(|(_, (own, other))| own != other).collect();
        // The value of a choice says more than the numbers that go with it.
        let choice = differ.iter().any(|(_, (value, _))| matches!(value, ParamValue::Choice(_)));
        let shown = differ
            .iter()
            .filter(|(_, (value, _))| !choice || matches!(value, ParamValue::Choice(_)));
        let mut parts: Vec<String> =
            shown.map(|(param, (value, _))| format!("{}: {value}", param.name)).collect();
        let flaws = |params: &Params| {
            let on = info.flaws.iter().zip(&params.flaws).filter(|(_, on)| **on);
            on.map(|(flaw, _)| flaw.id).collect::<Vec<&str>>()
        };
        match (flaws(own), flaws(others)) {
            (own, others) if own == others => {}
            (own, _) if own.is_empty() => parts.push("without a flaw".to_string()),
            (own, _) => parts.push(format!("flaw: {}", own.join(", "))),
        }
        parts.join(", ").replace('_', " ")
    }

    /// Starts the run, or both runs on one clock. Parsed scenarios always start; an error is
    /// possible only for setups that were built by other code.
    pub fn start(&self, watch: Watch) -> Result<Box<dyn Session>, String> {
        let first = self.start_alone(watch)?;
        match &self.beside {
            Some(beside) => Ok(Box::new(Pair::new(first, beside.start_alone(watch)?))),
            None => Ok(first),
        }
    }

    /// Starts the run without the one beside it.
    pub fn start_alone(&self, watch: Watch) -> Result<Box<dyn Session>, String> {
        if let Some(program) = self.missing_program() {
            return Err(format!("this run needs the module {} ({})", program.file, program.hash));
        }
        self.entry.start(self.setup.clone(), watch).map_err(|error| error.message)
    }

    /// Returns a program of its runs that the user has not provided.
    #[doc(hidden)]
    pub fn missing_program(&self) -> Option<NamedProgram<'_>> {
        let mut named = self.lanes().filter_map(|lane| lane.setup.program());
        named.find(|program| programs::find(program.hash).is_none())
    }

    /// Describes the settings that cannot work on the scenario's initial network, one sentence
    /// each, and what limits its load. If two runs are side by side, each sentence starts with the
    /// title of its run.
    pub fn warnings(&self) -> Vec<String> {
        self.warnings_in(&Document::default())
    }

    /// The same, with the line of each setting without effect that is in this text.
    fn warnings_in(&self, text: &Document) -> Vec<String> {
        let mut warnings = self.setting_warnings_in(text);
        warnings.extend(self.titled(&|lane| Vec::from_iter(lane.entry.limit(&lane.setup))));
        warnings
    }

    /// Like [`Scenario::warnings`], without those that depend on the load.
    #[doc(hidden)]
    pub fn setting_warnings(&self) -> Vec<String> {
        self.setting_warnings_in(&Document::default())
    }

    fn setting_warnings_in(&self, text: &Document) -> Vec<String> {
        let mut all = self.titled(&|lane| {
            let cost = lane.message_cost(0).max(lane.message_cost(Time::MAX));
            let mut warnings = lane.timing_warnings(lane.setup.network, cost);
            let (entry, place) = (lane.entry, usize::from(!std::ptr::eq(lane, self)));
            warnings.extend(entry.composer.into_iter().flat_map(|it| (it.warnings)(&lane.setup)));
            warnings.extend(entry.kind.given.blame(&lane.setup).map(|blame| blame + "."));
            warnings.extend(parse::unknown_types(&lane.setup));
            warnings.extend(lane.unused_keys());
            for setting in idle::settings(lane) {
                warnings.push(match setting.line(text, place) {
                    Some(line) => format!("line {line}: {}", setting.warning),
                    None => setting.warning,
                });
            }
            warnings
        });
        all.extend(syntax::load::ambiguous_bandwidths(text.lines()));
        all
    }

    /// Names the setting of a load that chooses keys, if the requests of this run have none.
    fn unused_keys(&self) -> Option<String> {
        let setting = self.setup.script.iter().find_map(|it| match it.action {
            Action::Load(load) => load.keys.map(|_| "keys").or(load.skew.map(|_| "skew")),
            _ => None,
        });
        let why = match self.entry.unmet_need(Need::KEYS, &self.setup) {
            Some(need) => format!(" without {need}"),
            None if self.entry.ignores_keys => ": these requests do not use its keys".to_string(),
            None => return None,
        };
        Some(format!("`{}` of the load has no effect{why}.", setting?))
    }

    fn titled(&self, own: &dyn Fn(&Scenario) -> Vec<String>) -> Vec<String> {
        if self.beside.is_none() {
            return own(self);
        }
        let titled = self.lanes().zip(self.lane_titles()).flat_map(|(lane, title)| {
            own(lane).into_iter().map(move |warning| format!("{title}: {warning}"))
        });
        titled.collect()
    }

    /// Describes the settings of this run alone that cannot work on a network.
    #[doc(hidden)]
    pub fn warnings_on(&self, network: LinkConditions) -> Vec<String> {
        self.timing_warnings(network, self.message_cost(0))
    }

    fn timing_warnings(&self, network: LinkConditions, message_cost: Time) -> Vec<String> {
        let Setup { params, clients, script, .. } = &self.setup;
        let round_trip = self.setup.slowest_link(network).round_trip() + 2 * message_cost;
        let mut warnings = self.entry.warnings(params, round_trip);
        if params.clients > 0 {
            let timeout = ("clients timeout", clients.timeout);
            let consequence = "clients time out before an answer arrives";
            // The users of a load wait for their patience.
            let asks = script.iter().any(|line| matches!(line.action, Action::Request { .. }));
            let needed = match self.entry.exceptions.round_trips {
                trips @ 2.. if asks => ("the round trips of a request", trips * round_trip),
                _ => (ROUND_TRIP, round_trip),
            };
            let has_load = script.iter().any(|line| matches!(line.action, Action::Load(_)));
            let is_used = asks || !has_load || self.entry.allows_retries;
            warnings.extend(unless_longer(timeout, needed, consequence).filter(|_| is_used));
        }
        warnings
    }

    /// The time that the limits of all links and all servers add to a message at some moment.
    fn message_cost(&self, at: Time) -> Time {
        let earlier = self.setup.script.iter().take_while(|line| line.moment.at <= at);
        let (mut sending, mut serving) = (0, 0);
        for line in earlier {
            match line.action {
                Action::Bandwidth(None, rate) => {
                    sending = (USUAL_SIZE * SECOND).checked_div(rate).unwrap_or(0)
                }
                Action::Serve(Target::All, inbox) => serving = inbox.time,
                _ => {}
            }
        }
        if self.setup.manual { 0 } else { sending + serving }
    }

    /// The combined revision of the protocols, as a link carries it.
    pub fn revision(&self) -> u32 {
        let second = self.beside.as_ref().map_or(0, |beside| beside.own_revision());
        self.own_revision() | second << 16
    }

    /// The revision of this run without the one beside it.
    pub fn own_revision(&self) -> u32 {
        let has_load = self.setup.has_load() || (self.entry.prepares_for_load)(&self.setup.params);
        self.entry.info.revision + if has_load { LOAD_REVISION } else { 0 }
    }

    /// Explains to a user that a link was made with the [`Scenario::revision`] `old`.
    pub fn made_with(&self, old: u32) -> String {
        format!("{} The run may differ from the original.", self.revisions_since(old))
    }

    /// Returns true if no run has changed since the [`Scenario::revision`] `old`.
    fn runs_as_in(&self, old: u32) -> bool {
        self.lanes().zip([old & 0xffff, old >> 16]).all(|(lane, old)| {
            let (info, revision) = (lane.entry.info, lane.own_revision());
            revision == old || (revision == old + 1 && changes_no_run(info.id, info.revision))
        })
    }

    /// Names the revision `old` of a link and the current one, in a sentence.
    fn revisions_since(&self, old: u32) -> String {
        let changed = self.lanes().zip([old & 0xffff, old >> 16]);
        let changed = changed.filter(|(lane, old)| lane.own_revision() != *old);
        let named = changed.map(|(lane, old)| {
            let (title, revision) = (lane.entry.info.title, lane.own_revision());
            format!("revision {old} of {title}; this is revision {revision}")
        });
        let named = named.collect::<Vec<_>>().join(". And with ");
        format!("This link was made with {named}.")
    }

    /// Returns the time and caption of the preview picture: the `poster` of the text or, by
    /// default, the last caption but one, shortly before the conclusion.
    pub fn highlight(&self) -> (Time, &str) {
        if let Some(at) = self.poster {
            return (at, self.caption_at(at).map_or("", |say| &say.text));
        }
        let found = self.says.iter().rev().nth(1).or(self.says.last());
        found.map_or((self.until / 2, ""), |say| (say.at, say.text.as_str()))
    }

    /// Returns the caption at that time: the last one at or before it.
    pub fn caption_at(&self, time: Time) -> Option<&Say> {
        let after = self.says.partition_point(|say| say.at <= time);
        after.checked_sub(1).map(|place| &self.says[place])
    }
}

impl FullScenario {
    /// Describes the settings that cannot work or have no effect, one sentence each, and what limits
    /// its load. A setting without effect is named with its line.
    pub fn warnings(&self) -> Vec<String> {
        [self.replaced.clone(), self.warnings_in(&self.document)].concat()
    }

    /// Like [`FullScenario::warnings`], without those that depend on the load.
    #[doc(hidden)]
    pub fn setting_warnings(&self) -> Vec<String> {
        [self.replaced.clone(), self.setting_warnings_in(&self.document)].concat()
    }
}
