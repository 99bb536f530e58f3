//! Reads the lines of a text once for each of its runs, and passes each line to its parser.

mod code;
mod design;
mod exercise;
mod finish;
mod protocol;
mod regions;
mod replaced;
mod script;
mod settings;
mod staging;

use std::borrow::Cow;
use std::collections::BTreeMap;

pub(crate) use self::code::unknown_types;
#[doc(hidden)]
pub use self::finish::last_time;
use self::replaced::Replacement;
use super::keywords::{
    KEYWORDS, OF_ONE, UNKNOWN_START, clock_off, is_action, is_beside, is_client_name, is_clock_off,
    is_known_start, lane_of, unknown_start,
};
use crate::limits::MAX_DIAGNOSTICS;
use crate::syntax::action::{ActionContext, action_words};
use crate::syntax::console;
use crate::syntax::cursor::{Cursor, Read, UNKNOWN_TARGET, looks_like_node};
use crate::syntax::diagnostic::{Diagnostic, Fault, one_of, quote};
use crate::syntax::expect::Expect;
use crate::syntax::lex::Lexed;
use crate::syntax::naming::with_id;
use crate::syntax::program::PROGRAM;
use crate::{Document, FullScenario, LANES, Say, Scenario};
use interleave_catalog::{self as catalog, Entry};
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_sim::action::Scheduled;
use interleave_sim::info::{Params, StagePart};
use interleave_sim::region::Region;
use interleave_sim::session::{ClientRules, LinkConditions, Setup};
use interleave_sim::statement;

/// Returns the scenario of some lines without its document, or their errors in order.
pub(super) fn read(
    lines: &[Lexed<'_>],
    own: &'static [Entry],
) -> Result<FullScenario, Vec<Diagnostic>> {
    let mut reader = Reader { paired: lines.iter().any(is_beside), own, ..Reader::default() };
    let mut scenario = reader.read(lines);
    let mut diagnostics = reader.faults;
    if reader.paired {
        let beside = read_beside(lines, own, &mut diagnostics, &mut reader.replaced);
        if let (Some(scenario), Some(mut beside)) = (&mut scenario, beside) {
            let until = scenario.until.max(beside.until);
            (scenario.until, beside.until) = (until, until);
            scenario.beside = Some(Box::new(beside));
        }
    }
    if let Some(Scenario { expects, beside, until, .. }) = &mut scenario {
        let second = beside.iter_mut().flat_map(|it| &mut it.expects);
        expects.iter_mut().chain(second).for_each(|expect| expect.what.end_at(*until));
    }
    let cues = scenario.as_ref().map(|it| staging::cues(reader.written, it, &mut diagnostics));
    diagnostics.sort_short_by_key(|fault| (fault.line, fault.column));
    diagnostics.truncate(MAX_DIAGNOSTICS);
    let scenario = scenario.filter(|_| diagnostics.is_empty()).ok_or(diagnostics)?;
    let (document, cues) = (Document::default(), cues.unwrap_or_default());
    Ok(FullScenario {
        scenario,
        document,
        library: None,
        link_revision: None,
        cues,
        asked: reader.asked,
        replaced: reader.replaced.iter().map(Replacement::warning).collect(),
    })
}

/// Parses the same lines again for the second protocol. Adds the errors that only this protocol
/// has, and marks them as such.
fn read_beside(
    lines: &[Lexed<'_>],
    own: &'static [Entry],
    faults: &mut Vec<Diagnostic>,
    replaced: &mut Vec<Replacement>,
) -> Option<Scenario> {
    let mut reader = Reader { paired: true, lane: 1, own, ..Reader::default() };
    let scenario = reader.read(lines);
    reader.replaced.retain(|it| !replaced.contains(it));
    replaced.append(&mut reader.replaced);
    for mut fault in reader.faults {
        let known = |other: &Diagnostic| (other.line, other.column) == (fault.line, fault.column);
        if let Some(other) = faults.iter_mut().find(|other| known(other)) {
            // Both runs share the stage, so only their common pictures are worth offering.
            let line = lines.get((fault.line as usize).saturating_sub(1));
            if line.and_then(|line| line.tokens.first()).is_some_and(|word| word.text == "stage") {
                other.known.retain(|word| fault.known.contains(word));
            }
            continue;
        }
        let tokens = &lines[fault.line as usize - 1].tokens;
        let first = tokens.first().map(|token| &*token.text);
        if first.is_some_and(|word| word != "beside" && word != LANES[1]) {
            fault.message = format!("in the second run, {}", fault.message);
            fault.expected.push_str(", or `first` before the line");
            fault.expected = fault.expected.trim_start_matches(", or ").to_string();
        }
        faults.push(fault);
    }
    scenario
}

/// The parser's state.
#[derive(Default)]
struct Reader {
    faults: Vec<Diagnostic>,
    /// The protocols that are known besides those of the catalog.
    own: &'static [Entry],
    /// Whether two protocols run side by side.
    paired: bool,
    /// The run for which the lines are parsed: 0 or 1.
    lane: usize,
    /// True if the protocol is composed of parts.
    is_composed: bool,
    /// True if a setting of the protocol is wrong, so that no run can start.
    has_wrong_settings: bool,
    /// Header lines that may occur only once, and the line number of each.
    seen: BTreeMap<&'static str, u32>,
    title: String,
    /// The name of the current run, with its line.
    name: Option<(u32, String)>,
    seed: u64,
    network: LinkConditions,
    clients: ClientRules,
    manual: bool,
    flaws: Vec<bool>,
    given: Vec<(u32, NodeId, Vec<String>)>,
    replaced: Vec<Replacement>,
    /// The names of groups and regions, which are targets.
    groups: Vec<String>,
    regions: Vec<Region>,
    script: Vec<(u32, Scheduled)>,
    /// The time of the previous action line. A line without a time comes after it.
    last_at: Time,
    says: Vec<(u32, Say)>,
    stage: Vec<StagePart>,
    written: Vec<staging::Written>,
    poster: Option<(u32, Time)>,
    expects: Vec<Expect>,
    asked: Option<Vec<Vec<String>>>,
    until: Option<(u32, Time)>,
}

impl Reader {
    fn read(&mut self, lines: &[Lexed<'_>]) -> Option<Scenario> {
        self.check_version(lines);
        let mut protocol = self.find_protocol(lines);
        if self.lane == 1 {
            protocol = self.find_beside(lines, protocol);
        }
        self.manual = lines.iter().any(is_clock_off);
        let (entry, mut params) = match protocol {
            Some((entry, params)) => (Some(entry), params),
            None => (None, None),
        };
        if let Some(entry) = entry {
            self.flaws = vec![false; entry.info.flaws.len()];
            self.clients = entry.client_rules();
            self.declare_regions(lines, entry.info);
            self.code(entry, params.as_ref(), lines);
            if let Some(composer) = entry.composer {
                self.is_composed = true;
                params = params.and_then(|params| self.compose(composer, lines, params));
            }
        }
        for (place, lexed) in lines.iter().enumerate() {
            if self.faults.len() > MAX_DIAGNOSTICS {
                return None;
            }
            let line = place as u32 + 1;
            if let Some(fault) = &lexed.fault {
                let fault = Diagnostic::new(line, fault.column, fault.length, fault.message);
                self.faults.push(*fault);
            } else if !lexed.tokens.is_empty()
                && (lexed.code().or(lexed.invariant()).is_none()
                    || lane_of(lexed).is_some() && !self.paired)
                && let Err(fault) = self.line_with_names(line, lexed, entry, params.as_ref())
            {
                self.faults.push(*fault);
            }
        }
        let (entry, params) = entry.zip(params)?;
        self.finish(entry, params, lines)
    }

    /// Parses a line. A word that the language does not accept in its place may be the name of a
    /// node, so the words of the language and users' own values never collide with names.
    fn line_with_names(
        &mut self,
        line: u32,
        lexed: &Lexed<'_>,
        entry: Option<&'static Entry>,
        params: Option<&Params>,
    ) -> Read<()> {
        let Some((entry, params)) = entry.zip(params) else {
            return self.line(&mut Cursor::new(line, lexed), entry, None);
        };
        let names = NodeNames { servers: params.servers, clients: params.clients };
        let (mut lexed, groups) = (Cow::Borrowed(lexed), self.groups.clone());
        let mut as_written: Option<Fault> = None;
        loop {
            let known = Some(ActionContext { entry, names });
            let mut cursor = Cursor::new(line, &lexed).with_groups(&groups);
            let Err(fault) = self.line(&mut cursor, Some(entry), known) else {
                return Ok(());
            };
            let given = self.given.iter().map(|(_, node, words)| (*node, &words[..]));
            match with_id(&lexed, fault.column, names, given, |node| self.job(entry, params, node))
            {
                Some(respelled) => lexed = Cow::Owned(respelled),
                // The text of a design has no ids, so its errors must not show one.
                None if self.is_composed && fault.message.starts_with(UNKNOWN_START) => {
                    return Err(as_written.unwrap_or(fault));
                }
                None if self.is_composed && fault.message.starts_with(UNKNOWN_TARGET) => {
                    return Err(self.with_names_of_parts(fault, &lexed));
                }
                None => return Err(fault),
            }
            as_written.get_or_insert(fault);
        }
    }

    /// The protocol's name for a node. In an exercise it may follow from the `given` lines so far.
    fn job(&self, entry: &Entry, params: &Params, node: NodeId) -> Option<String> {
        let usual = entry.node_name(params, node)?;
        if self.given.is_empty() || self.has_wrong_settings || (entry.questions)().is_empty() {
            return Some(usual);
        }
        let given = self.given.iter().map(|(_, node, words)| (*node, words.clone())).collect();
        let &Reader { seed, network, clients, manual, .. } = self;
        let (params, script) = (params.clone(), Vec::new());
        entry.node_name_in(&Setup { params, seed, network, clients, manual, given, script }, node)
    }

    fn line(
        &mut self,
        cursor: &mut Cursor<'_>,
        entry: Option<&'static Entry>,
        known: Option<ActionContext>,
    ) -> Read<()> {
        let Some(first) = cursor.peek() else { return Ok(()) };
        let word: &str = if first.quoted { "" } else { &first.text };
        if let Some(lane) = LANES.iter().position(|lane| *lane == word) {
            return self.line_of_one(cursor, lane, entry, known);
        }
        match word {
            "beside" => self.once(cursor, "beside"),
            "interleave" => self.version(cursor),
            "title" => self.title(cursor),
            "seed" => self.seed(cursor),
            "until" => self.until(cursor),
            "poster" => self.poster(cursor),
            "say" => self.say(cursor),
            "show" | "hide" => self.direct(cursor, word == "show"),
            "clock" if clock_off(cursor) => self.clock_off(cursor),
            "flaw" | "stage" => match entry {
                Some(entry) if word == "flaw" => self.flaw(cursor, entry.info),
                Some(entry) => self.stage(cursor, entry.stage_parts()),
                None => Ok(()),
            },
            "network" => self.network(cursor),
            PROGRAM => self.once(cursor, PROGRAM),
            _ if self.is_design_word(word) => Ok(()),
            "given" | "group" if self.is_composed => {
                let message = format_args!("a design has no {} lines", quote(word));
                Err(cursor
                    .at(first, message)
                    .expected("the names of its parts and regions as targets"))
            }
            _ if self.protocol(word).is_some() => Ok(()),
            _ => match known {
                Some(known) => self.line_of_run(cursor, word, known),
                None if is_known_start(word) || console::name(cursor).is_some() => Ok(()),
                // Without a clock, a line may begin with any node or role.
                None if entry.is_some() && (self.manual || looks_like_node(word)) => Ok(()),
                None => Err(self.unknown_start(cursor, None)),
            },
        }
    }

    /// Returns true for the first word of a line that [`Reader::compose`] has read.
    fn is_design_word(&self, word: &str) -> bool {
        self.is_composed && interleave_design::KEYWORDS.contains(&word)
    }

    /// Parses a line about only one of two runs.
    fn line_of_one(
        &mut self,
        cursor: &mut Cursor<'_>,
        lane: usize,
        entry: Option<&'static Entry>,
        known: Option<ActionContext>,
    ) -> Read<()> {
        let token = cursor.take();
        if let (Some(token), false) = (token, self.paired) {
            let message = format_args!("{} refers to one of two runs", quote(&token.text));
            return Err(cursor
                .at(token, message)
                .expected("a line `beside …` that names the other"));
        }
        if lane != self.lane {
            return Ok(());
        }
        let mut words = OF_ONE.to_vec();
        words.extend(entry.filter(|it| it.runs_code()).map(|_| PROGRAM));
        if self.is_composed {
            words.retain(|word| *word != "given");
            words.extend(interleave_design::KEYWORDS);
        }
        if console::name(cursor).is_some() {
            return self.line(cursor, entry, known);
        }
        let next = cursor.word(&one_of(&words))?;
        if !words.contains(&&*next.text) {
            return Err(cursor.unknown(next, "cannot apply to only one run", &words));
        }
        if next.text == "title" {
            return self.name(cursor);
        }
        cursor.back();
        self.line(cursor, entry, known)
    }

    /// Parses a line that names nodes. Without the protocol's line, the nodes are unknown.
    fn line_of_run(
        &mut self,
        cursor: &mut Cursor<'_>,
        word: &str,
        known: ActionContext,
    ) -> Read<()> {
        match console::name(cursor).filter(|_| !self.is_composed) {
            Some(name) if statement::is_setup(name) => {
                let mut line = console::read(cursor, known.entry)?;
                line[..name.len()].make_ascii_lowercase();
                self.given.push((cursor.line(), NodeId(0), vec![line]));
                return Ok(());
            }
            Some(_) => return self.bare_action(cursor, known),
            None => {}
        }
        match word {
            "clients" => self.clients(cursor, known),
            "given" => self.given(cursor, known),
            "group" => self.group(cursor, known),
            "region" => self.region(cursor, known),
            "between" => self.between(cursor),
            "at" => self.at(cursor, known),
            "from" => self.rule(cursor, known),
            "expect" => self.expect(cursor, known),
            "exercise" | "ask" if !self.is_name(word) => self.exercise(cursor, known),
            _ if is_action(word, known) || is_client_name(word) => self.bare_action(cursor, known),
            _ => {
                let mut fault = self.unknown_start(cursor, Some(known));
                if known.entry.runs_code() {
                    fault.message.push_str("; a line of code begins with `|`");
                }
                Err(fault)
            }
        }
    }

    fn unknown_start(&self, cursor: &Cursor<'_>, known: Option<ActionContext>) -> Fault {
        let mut fault = unknown_start(cursor).offering(self.starts(known));
        if !self.is_composed {
            return fault;
        }
        // A design has its protocol already.
        fault.suggestion.take_if(|word| catalog::listing(word).is_some());
        if cursor.peek().is_some_and(|token| token.text.contains('.')) {
            fault.message = "a goal begins with `expect at end` or `expect always`".to_string();
        } else if cursor.rest().iter().take(2).any(|token| token.text.contains('>')) {
            fault.message = "a call begins with `call`".to_string();
        }
        fault.expected(one_of(&[interleave_design::KEYWORDS, &["at", "expect", "until"]].concat()))
    }

    /// The words that may begin a line here, given the lines before it.
    fn starts(&self, known: Option<ActionContext>) -> Vec<String> {
        let free = |word: &str| {
            let is_taken = self.seen.contains_key(word)
                || word == "beside" && self.manual
                || matches!(word, "given" | "group") && self.is_composed
                || word == "between" && self.regions.len() < 2
                || word == "clients" && known.is_some_and(|known| known.names.clients == 0);
            !is_taken
        };
        let keywords = KEYWORDS.iter().filter(|word| free(word) && **word != "interleave");
        let lanes = LANES.iter().filter(|_| self.paired);
        let keywords = keywords
            .chain(lanes)
            .chain(interleave_design::KEYWORDS.iter().filter(|_| self.is_composed));
        let mut words: Vec<String> = keywords
            .map(|word| if *word == "clock" { "clock off" } else { word }.to_string())
            .collect();
        if known.is_some_and(|known| self.may_ask(known)) {
            words.extend(["exercise", "ask"].map(String::from));
        }
        match known {
            Some(known) if self.manual => {
                let bare = action_words(known).into_iter();
                words.extend(bare.filter(|word| word != "network"));
            }
            Some(_) => {}
            None => words
                .splice(..0, catalog::listings().map(|listing| listing.id.to_string()))
                .for_each(drop),
        }
        words
    }
}

fn too_many(cursor: &Cursor<'_>, what: &str, most: usize) -> Fault {
    Diagnostic::new(cursor.line(), 1, 0, format_args!("a scenario has at most {most} {what}"))
}
