//! Opens runs from scenario texts and links, and creates links to runs.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use xxhash_rust::xxh64::xxh64;

use interleave_analysis::narration::pacing::{self, Caption};
use interleave_draw::stage::{self, Lane};
use interleave_model::spec::ServiceInfo;
use interleave_model::types::{NodeNames, Span, Time};
use interleave_scenario::diagnostic::quote;
use interleave_scenario::free_play;
use interleave_scenario::link::{self, Comparison, LinkError, Origin, Position, Warning};
use interleave_scenario::{Diagnostic, FullScenario, library, parse_full, run};
use interleave_sim::action::Action;
use interleave_sim::session::{Session, Watch};
use interleave_sim::tree::Tree;

/// The scenario of a run.
pub struct Source {
    /// The title.
    pub title: Rc<str>,
    /// The author's captions with their times.
    pub says: Rc<Vec<Caption>>,
    /// The time at which playback stops once.
    pub until: Option<Time>,
    /// The runs, with their names and the pictures of their stages.
    pub lanes: Vec<Lane>,
    /// The service that the clients use.
    pub service: &'static ServiceInfo,
    /// Computed on demand, so that a figure without panels does not load their code.
    warnings: OnceCell<Vec<String>>,
    /// The scenario, with its text and its origin.
    pub scenario: FullScenario,
    /// The index of the free play that it is.
    pub free_play: Option<usize>,
    /// The time by which the sender of its link had left the author's story.
    pub(crate) free_since: Option<Time>,
    /// After a reload, the label of each branch, the number of its events, and the time at which it was left.
    pub(crate) stored: Vec<(Rc<str>, u64, Time)>,
    /// The warning for a link whose run may not be the one that was shared.
    link_warning: Option<Rc<Warning>>,
    /// The text of the last link, and its origin. Most links differ from it only in their position.
    shared: RefCell<Option<(String, Origin)>>,
}

/// A run.
pub struct Opened {
    /// The run.
    pub tree: Tree,
    /// Its scenario.
    pub source: Source,
    /// The position at which it opens.
    pub at: Option<Position>,
    /// The time of the preview picture, if it is not the start.
    pub poster: Option<Time>,
}

/// A text that could not be opened, with its errors. It stays until the user corrects or closes it.
#[derive(Clone, Debug, PartialEq)]
pub struct OpenError {
    /// The title of the dialog.
    pub title: &'static str,
    /// The user's text, or the link if it contains no readable text.
    pub text: Rc<str>,
    /// The errors, one in each line.
    pub problems: Vec<Rc<str>>,
    /// What the user can do.
    pub hint: Rc<str>,
}

impl OpenError {
    /// The name of the field in which the user corrects this text.
    pub fn field(&self) -> String {
        format!("correction {:x}", xxh64(self.text.as_bytes(), 0))
    }
}

/// A link, ready to be copied.
#[derive(Clone, PartialEq)]
pub struct Shared {
    /// The fragment from its `#`.
    pub fragment: String,
    /// The text that it contains, or that of the library's scenario.
    pub text: String,
}

impl Source {
    fn new(scenario: FullScenario, lanes: Vec<Lane>) -> Source {
        let title = scenario.heading().into();
        let says = pacing::captions(&scenario.says).into();
        let until = Some(scenario.until);
        let service = scenario.entry.service;
        let (link_warning, shared) = (None, RefCell::default());
        let (free_play, free_since, stored) = (free_play::find(&scenario.title), None, Vec::new());
        Source {
            title,
            says,
            until,
            lanes,
            service,
            warnings: OnceCell::new(),
            scenario,
            free_play,
            free_since,
            stored,
            link_warning,
            shared,
        }
    }

    /// The settings that cannot work, each in a sentence.
    pub fn warnings(&self) -> Vec<String> {
        self.warnings.get_or_init(|| self.scenario.setting_warnings()).clone()
    }

    /// The time at which playback stops once, unless it is a free play.
    pub(crate) fn stop_time(&self) -> Option<Time> {
        self.until.filter(|_| self.free_play.is_none())
    }

    /// Returns true for a free play whose text has been changed. A link only moves its end.
    pub(crate) fn is_changed_free_play(&self) -> bool {
        let is_kept = |line: &&str| !line.starts_with("until ");
        let own = self.scenario.document.lines().iter().map(String::as_str).filter(is_kept);
        self.free_play.is_some_and(|it| own.ne(free_play::ALL[it].text.lines().filter(is_kept)))
    }

    /// The time of the first action that the author has not foreseen: the user's, or a link's sender's.
    pub(crate) fn departure(&self, session: &dyn Session) -> Time {
        let own = session.setup().script.iter().find(|done| done.recorded);
        own.map_or(Time::MAX, |done| done.moment.at).min(self.free_since.unwrap_or(Time::MAX))
    }

    /// The time from which the author's captions no longer apply. They know neither such an action nor
    /// what follows the scenario's end.
    pub(crate) fn story_end(&self, session: &dyn Session) -> Time {
        let last = self.says.last().map_or(0, |(at, _)| *at);
        self.departure(session).min(self.scenario.until.max(last) + 1)
    }

    /// The notice with which the run opens. Only a certain difference is worth one.
    pub fn notice(&self) -> Option<&str> {
        let warning = self.link_warning.as_ref()?;
        (warning.comparison == Comparison::Differs).then_some(&warning.text)
    }

    /// The warning that concerns the time `now`: none while the run is known to be the same.
    pub fn link_warning_at(&self, now: Time) -> Option<Rc<Warning>> {
        let warning = self.link_warning.as_ref()?;
        let is_same = matches!(warning.comparison, Comparison::SameUntil(end) if now < end);
        (!is_same).then(|| warning.clone())
    }

    /// The time of the preview picture of a frame. A scenario that opens with a question shows that
    /// moment, unless its author has named another. The library's `poster` lines show answers.
    pub fn highlight(&self) -> Time {
        let asks = |text: &str| text.contains(['?', '？', '؟']);
        let (at, caption) = self.says.first().map_or((0, ""), |(at, text)| (*at, &**text));
        let is_chosen = self.scenario.poster.is_some() && self.scenario.library.is_none();
        match asks(caption) || asks(&self.title) {
            true if !is_chosen => at,
            _ => self.scenario.highlight().0,
        }
    }

    /// The text with all actions of a run.
    pub fn text(&self, session: &dyn Session) -> String {
        if !acted(session) {
            return self.scenario.document.to_string();
        }
        let mut scripts = vec![session.setup().script.as_slice()];
        scripts.extend(session.beside().map(|beside| beside.setup().script.as_slice()));
        if session.lane() == 1 {
            scripts.reverse();
        }
        self.scenario.document.with_scripts(&self.scenario, &scripts).to_string()
    }

    /// A link to a run, to its start or to its present position.
    pub fn share(&self, session: &mut dyn Session, here: bool) -> Result<Shared, String> {
        let position = if here { position(session) } else { None };
        let mut text = self.text(session);
        let done = acted(session);
        let late = position.is_some_and(|position| position.at > self.scenario.until);
        if let Some(id) = self.scenario.library.filter(|_| !done && !late) {
            return Ok(Shared { fragment: link::encode_library(id, position), text });
        }
        if let Some(position) = position.filter(|_| done || late) {
            text = lengthen(&text, position.at);
        }
        let fragment = match self.origin(&text) {
            Some(origin) => origin.encode(&text, position),
            None => link::encode(&self.scenario, &text, position),
        };
        let mut fragment = fragment.map_err(|error| error.to_string())?;
        if done || late || self.free_since.is_some() {
            fragment = link::with_free_time(fragment, self.story_end(session));
        }
        Ok(Shared { fragment, text })
    }

    /// The origin of links to a text, unless its actions exceed the limits of a scenario.
    fn origin(&self, text: &str) -> Option<Origin> {
        let mut shared = self.shared.borrow_mut();
        if shared.as_ref().is_none_or(|(last, _)| last != text) {
            *shared = Some((text.to_string(), Origin::of(&parse_full(text).ok()?)));
        }
        shared.as_ref().map(|(_, origin)| *origin)
    }
}

/// Returns true if a run, or the one beside it, has actions that its scenario does not contain.
pub(super) fn acted(session: &dyn Session) -> bool {
    let own = session.setup().script.iter().any(|scheduled| scheduled.recorded);
    own || session.beside().is_some_and(acted)
}

/// Moves the end of a scenario after the current time.
pub(super) fn lengthen(text: &str, at: Time) -> String {
    let Ok(scenario) = parse_full(text) else { return text.to_string() };
    if scenario.until >= at {
        return text.to_string();
    }
    let end = at.div_ceil(100_000) * 100_000;
    let line = format!("until {}", Span(end));
    let mut lines: Vec<String> = scenario.document.lines().to_vec();
    match scenario.until_line {
        Some(number) => lines[number as usize - 1] = line,
        None => lines.push(line),
    }
    lines.join("\n") + "\n"
}

/// The current position of a run, as in a link.
pub fn position(session: &mut dyn Session) -> Option<Position> {
    let (step, at) = (session.step_count(), session.now());
    if step == 0 && at == 0 {
        return None;
    }
    let whole = session.next_at().is_none_or(|next| next > at) && {
        let later = if step < session.head() { session.event(step + 1) } else { None };
        later.is_none_or(|event| event.at > at)
    };
    if whole {
        return Some(Position { at, events: None });
    }
    if session.beside().is_some() {
        // For two runs, a link contains only the time.
        return Some(Position { at, events: None });
    }
    let same = |step: &u64| session.event(*step).is_some_and(|event| event.at == at);
    let events = (1..=step).rev().take_while(same).count() as u32;
    Some(Position { at, events: Some(events) })
}

/// The line of a scenario for an action, without its time.
pub fn action_line(action: &Action, names: NodeNames) -> String {
    interleave_scenario::action::print_action(action, names)
}

/// The line of a scenario for an action that was just taken.
pub fn recorded_line(session: &dyn Session, action: &Action) -> Option<String> {
    let script = &session.setup().script;
    let last = script.iter().rev().find(|done| done.recorded && done.action == *action)?;
    Some(interleave_scenario::action::print_scheduled(last, session.names()))
}

/// The run that the page opens with: the first free play, or for a figure, which needs a story with an
/// end, the first scenario of the library.
pub fn open_default(is_figure: bool) -> Result<Opened, OpenError> {
    if !is_figure {
        return open_text(free_play::ALL[0].text);
    }
    open_library(library::all().first().map_or("", |first| first.id))
}

/// Opens the text of a scenario.
pub fn open_text(text: &str) -> Result<Opened, OpenError> {
    start(parse_full(text).map_err(|diagnostics| broken(text, &diagnostics))?)
}

/// Opens a scenario of the library.
pub fn open_library(id: &str) -> Result<Opened, OpenError> {
    let Some(entry) = library::find(id) else {
        let error = LinkError::UnknownScenario(id.to_string());
        return Err(broken_link(&format!("#/g/{id}"), &error));
    };
    let mut scenario = parse_full(entry.text).map_err(|faults| broken(entry.text, &faults))?;
    scenario.library = Some(entry.id);
    start(scenario)
}

/// Opens a fragment, which begins with its hash mark.
pub fn open_fragment(fragment: &str) -> Result<Opened, OpenError> {
    let (scenario, at) =
        link::open_full(fragment).map_err(|error| broken_link(fragment, &error))?;
    let link_warning = link::warning(fragment, &scenario).map(Rc::new);
    let free_since = link::free_time(fragment).map_err(|error| broken_link(fragment, &error))?;
    // The link is opened again when its module is there, and has the time.
    let opened = start(scenario).map_err(|error| match error.title {
        NEEDS_MODULE => OpenError { text: fragment.into(), ..error },
        _ => error,
    })?;
    Ok(Opened { at, source: Source { link_warning, free_since, ..opened.source }, ..opened })
}

/// Opens the scenario of a lesson's step. Its moves are the author's, and never count as the reader's.
pub(crate) fn open_step(text: &str) -> Result<Opened, OpenError> {
    start_as_written(parse_full(text).map_err(|diagnostics| broken(text, &diagnostics))?)
}

fn start(mut scenario: FullScenario) -> Result<Opened, OpenError> {
    mark_moves(&mut scenario);
    start_as_written(scenario)
}

/// The moves of an exercise are the user's own: another move in their past starts a branch without them.
pub(crate) fn mark_moves(scenario: &mut FullScenario) {
    if scenario.has_moves() && scenario.setup.manual && scenario.says.is_empty() {
        scenario.scenario.setup.script.iter_mut().for_each(|action| action.recorded = true);
    }
}

fn start_as_written(scenario: FullScenario) -> Result<Opened, OpenError> {
    let session = scenario.start(Watch::ALL).map_err(|why| OpenError {
        title: if scenario.missing_program().is_some() { NEEDS_MODULE } else { TITLE },
        text: scenario.document.to_string().into(),
        problems: vec![why.into()],
        hint: REPAIR_HINT.into(),
    })?;
    let lanes = stage::lanes(&scenario, &*session);
    let source = Source::new(scenario, lanes);
    Ok(Opened { tree: Tree::new(session), source, at: None, poster: None })
}

/// The title of the error for a scenario whose WASI module the user has yet to open.
pub const NEEDS_MODULE: &str = "This run needs a module";
const TITLE: &str = "Cannot open this scenario";
const REPAIR_HINT: &str = "Your text is kept below. Correct it and open it again.";

fn broken(text: &str, diagnostics: &[Diagnostic]) -> OpenError {
    let problems = diagnostics.iter().map(|fault| fault.to_string().into()).collect();
    OpenError { title: TITLE, text: text.into(), problems, hint: REPAIR_HINT.into() }
}

fn broken_link(fragment: &str, error: &LinkError) -> OpenError {
    match error {
        LinkError::Invalid { text, diagnostics } => broken(text, diagnostics),
        other => OpenError {
            title: TITLE,
            text: fragment.into(),
            problems: vec![link_problem(other).into()],
            hint: "The link is kept below. You can also paste the text of a scenario there.".into(),
        },
    }
}

fn link_problem(error: &LinkError) -> String {
    match error {
        // The page of a lesson that exists is opened before this.
        LinkError::Lesson(id) => format!("the lesson {} is not available here", quote(id)),
        other => other.to_string(),
    }
}

/// Runs a text to its end, and returns the number of events, the time in microseconds and the
/// digest, for comparison with other machines.
pub fn digest_of(text: &str) -> String {
    let scenario = match parse_full(text) {
        Ok(scenario) => scenario,
        Err(faults) => return faults.first().map(ToString::to_string).unwrap_or_default(),
    };
    match scenario.start(Watch::PROPERTIES) {
        Ok(mut session) => {
            if let Err(why) = run::advance(&mut *session, scenario.until) {
                return why.to_string();
            }
            let beside = session.beside().map_or(0, |beside| beside.step_count());
            let steps = session.step_count() + beside;
            format!("{steps} {} {:016x}", session.now(), session.digest())
        }
        Err(why) => why,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_poster_does_not_answer_the_opening_question() {
        let poster = |lines: &str| {
            let rest = "say 200ms \"It does.\"\nsay 300ms \"The end.\"\nuntil 1s\n";
            let opened = open_text(&format!("interleave 1\nping\n{lines}\n{rest}"));
            opened.expect("a scenario").source.highlight()
        };
        assert_eq!(poster("say 50ms \"It asks.\""), 200_000);
        assert_eq!(poster("say 50ms \"Does it answer? Watch.\""), 50_000);
        assert_eq!(poster("title \"Does it answer?\"\nsay 50ms \"It asks.\""), 50_000);
        assert_eq!(poster("poster 250ms\nsay 50ms \"Does it answer?\""), 250_000);

        let source = open_library("raft-paused-leader").expect("a scenario").source;
        assert!(source.says[0].1.ends_with('?') && source.scenario.highlight().0 > 0);
        assert_eq!(source.highlight(), 0);
    }
}
