//! The run that the page shows: playing, stepping, seeking, acting.
//!
//! [`Player::advance`] lets the virtual time pass, and [`Player::scene`] returns the state that the
//! page shows.

mod commentary;
mod narrator;
mod playback;
mod scene;
pub mod stored;
mod talk;

use std::collections::BTreeMap;
use std::rc::Rc;
use std::task::Poll;

use narrator::Narration;
use playback::Transition;
use scene::Pictures;

use super::query::Query;
use super::scene::SharedNode;
use super::script::ParsedScript;
use super::seek::{BATCH_SIZE, Progress, Seek, Slice, Stage, prepare};
use super::source::{Opened, Shared, Source};
use super::teller::Teller;
use interleave_analysis::narration::claim::Claim;
use interleave_analysis::narration::commentary::Commentary;
use interleave_model::types::{MILLISECOND, Time};
use interleave_scenario::limits::{MANUAL_STEP, MAX_TIME};
use interleave_scenario::link::Position;
use interleave_sim::action::Action;
use interleave_sim::memory;
use interleave_sim::navigate::Search;
use interleave_sim::session::{Mark, NodeSnapshot, Session};
use interleave_sim::tally::{DelayCache, Tally};
use interleave_sim::trace::Event;
use interleave_sim::tree::{BranchId, Tree};

/// The maximum number of events that follow at once from an action in a run without a clock.
const MAX_SETTLE_EVENTS: u64 = 4_000;
/// While a run plays, long lists are updated only after this many times the duration of an update.
pub const UPDATE_BACKOFF: f64 = 20.0;
/// The maximum number of events that are computed again to count the costs of calls or to place
/// captions.
pub(super) const MAX_RECOMPUTED: u64 = 2_000;
/// The speeds that the user can choose, in virtual seconds per second.
pub const SPEEDS: &[(&str, f64)] = &[
    ("0.01", 0.01),
    ("0.02", 0.02),
    ("0.05", 0.05),
    ("0.1", 0.1),
    ("0.2", 0.2),
    ("0.5", 0.5),
    ("1", 1.0),
    ("2", 2.0),
    ("5", 5.0),
    ("10", 10.0),
    ("20", 20.0),
    ("50", 50.0),
    ("100", 100.0),
];
/// The speed at which the eye can follow a message that takes some ten milliseconds.
pub const DEFAULT_SPEED: f64 = 0.1;

/// A run with its branches, and the state of its playback.
pub struct Player {
    pub(super) tree: Tree,
    source: Rc<Source>,
    pub(super) playing: bool,
    /// True if it shows a preview picture. Playback then starts at the beginning.
    poster: bool,
    pub(super) speed: f64,
    pub(super) carry: f64,
    pub(super) stop_at: Option<Time>,
    pub(super) narration: Narration,
    /// The captions after the latest action that the author has not foreseen.
    commentary: Option<(commentary::Subject, Commentary)>,
    /// The claims of the event that the caption tells of otherwise.
    claims: Option<(commentary::Told, Vec<Claim>)>,
    transition: Option<Transition>,
    smooth: bool,
    looped: bool,
    locked: bool,
    labels: BTreeMap<u32, Rc<str>>,
    snapshots: Vec<SharedNode>,
    /// The names of the stacks that the reader has opened.
    pub(super) opened: Vec<String>,
    before: Option<(u64, Rc<NodeSnapshot>)>,
    /// The same for the other of two runs.
    beside: Vec<SharedNode>,
    /// The pictures of both runs.
    pictures: [Pictures; 2],
    marks: (u32, Rc<Vec<Mark>>),
    delay_caches: [DelayCache; 2],
    /// The costs of both runs, and the earliest time of their next update.
    tallies: (f64, [Tally; 2]),
    script: Option<Rc<ParsedScript>>,
    /// The words for the run, and the run that they belong to.
    teller: Option<((u32, u32), Rc<Teller>)>,
    /// The latest time that the run has reached, and the run.
    furthest: ((u32, u32), Time),
    /// The number of runs so far.
    runs: u32,
    clock: fn() -> f64,
    /// The current seek.
    seek: Option<Seek>,
    /// The time up to which it plays after the seek.
    then_play_to: Option<Time>,
    /// A position that must be computed again before it can be shown.
    wanted: Option<u64>,
    /// Why the last seek did not reach its target.
    failure: Option<String>,
}

/// A snapshot of a run for undo.
pub struct Checkpoint {
    tree: Tree,
    source: Rc<Source>,
    labels: BTreeMap<u32, Rc<str>>,
    stop_at: Option<Time>,
}

impl Checkpoint {
    /// The text of its run, if that is a design.
    pub(super) fn design(&self) -> Option<String> {
        self.source.scenario.entry.is_composed().then(|| self.source.text(self.tree.session()))
    }

    /// Returns true if its run has several branches.
    pub(super) fn has_branches(&self) -> bool {
        self.tree.branches().len() > 1
    }

    /// See [`Tree::forget_one`].
    pub(crate) fn forget_one(&mut self) -> bool {
        self.tree.forget_one()
    }

    /// See [`Session::memory`]. Other branches are shared with other snapshots, and do not count.
    pub(crate) fn memory(&self) -> usize {
        self.tree.session().memory()
    }
}

impl Player {
    /// Creates the player for a run at its start.
    ///
    /// `clock` returns the time in milliseconds, by which work is divided into slices.
    pub fn new(tree: Tree, source: Source, clock: fn() -> f64) -> Player {
        let stop_at = source.stop_time();
        Player {
            tree,
            source: Rc::new(source),
            playing: false,
            poster: false,
            speed: DEFAULT_SPEED,
            carry: 0.0,
            stop_at,
            narration: Narration::new(),
            commentary: None,
            claims: None,
            transition: None,
            smooth: true,
            looped: false,
            locked: false,
            labels: BTreeMap::default(),
            snapshots: Vec::new(),
            opened: Vec::new(),
            before: None,
            beside: Vec::new(),
            pictures: Default::default(),
            marks: (0, Rc::default()),
            delay_caches: Default::default(),
            tallies: Default::default(),
            script: None,
            teller: None,
            furthest: Default::default(),
            runs: 0,
            clock,
            seek: None,
            then_play_to: None,
            wanted: None,
            failure: None,
        }
    }

    /// Starts a slice of work.
    pub(super) fn slice(&self) -> Slice {
        Slice::begin(self.clock)
    }

    /// Returns a snapshot of the run.
    pub fn checkpoint(&self) -> Checkpoint {
        let (tree, labels) = (self.tree.keep(), self.labels.clone());
        Checkpoint { tree, source: self.source.clone(), labels, stop_at: self.stop_at }
    }

    /// Restores a snapshot, and returns one of the current run.
    pub fn restore(&mut self, mut checkpoint: Checkpoint) -> Checkpoint {
        self.stop();
        if checkpoint.tree.session().lane() != self.lane() {
            checkpoint.tree.switch_lane();
        }
        self.clear_caches();
        let stop_at = std::mem::replace(&mut self.stop_at, checkpoint.stop_at);
        if Rc::ptr_eq(&self.source, &checkpoint.source) {
            // Later branches stay, and so do their labels.
            let (labels, source) = (self.labels.clone(), checkpoint.source);
            return Checkpoint {
                tree: self.tree.restore(checkpoint.tree),
                source,
                labels,
                stop_at,
            };
        }
        Checkpoint {
            tree: std::mem::replace(&mut self.tree, checkpoint.tree),
            source: std::mem::replace(&mut self.source, checkpoint.source),
            labels: std::mem::replace(&mut self.labels, checkpoint.labels),
            stop_at,
        }
    }

    /// Replaces the run, with the same playback settings. With `same`, it is the same run for the
    /// user, who may already have played beyond the scenario's end. Returns a snapshot of the old
    /// run.
    pub fn replace(&mut self, opened: Tree, source: Source, same: bool) -> Checkpoint {
        let stop_at = source.stop_time().filter(|_| !same || self.stop_at.is_some());
        let source = Rc::new(source);
        self.restore(Checkpoint { tree: opened, source, labels: BTreeMap::default(), stop_at })
    }

    /// Replaces the run by another one, at the position of that one. Returns a snapshot of the old run.
    pub(super) fn open(&mut self, opened: Opened) -> Checkpoint {
        let left = self.replace(opened.tree, opened.source, false);
        if let Some(at) = opened.at {
            self.seek_position(at);
        }
        left
    }

    /// Replaces the run by a changed one, at the same moment. Returns a snapshot of the old run.
    pub(super) fn replace_here(&mut self, opened: Opened) -> Checkpoint {
        let at = self.position();
        let left = self.replace(opened.tree, opened.source, true);
        if let Some(at) = at {
            self.seek_position(at);
        }
        left
    }

    /// Returns the words for the run.
    pub(super) fn teller(&mut self) -> Rc<Teller> {
        let (run, session) = (self.run(), self.tree.session());
        match &self.teller {
            Some((of, teller)) if *of == run && teller.knows(session) => teller.clone(),
            _ => self.teller.insert((run, Rc::new(Teller::new(session)))).1.clone(),
        }
    }

    /// Clears caches that belong to the previous run.
    fn clear_caches(&mut self) {
        self.snapshots.clear();
        self.beside.clear();
        self.before = None;
        self.delay_caches = Default::default();
        self.marks = (u32::MAX, Rc::default());
        self.script = None;
        self.runs += 1;
    }

    /// The captions with their times, up to the user's first intervention.
    pub fn says(&self) -> &[(Time, Rc<str>)] {
        let until = self.source.departure(self.session());
        let says = &self.source.says;
        &says[..says.iter().take_while(|(at, _)| *at < until).count()]
    }

    /// An identifier of the current run and branch that no other run has had.
    pub fn run(&self) -> (u32, u32) {
        (self.runs, self.branch())
    }

    /// Returns the parsed text of the scenario. The result is cached.
    pub fn parsed_script(&mut self) -> Rc<ParsedScript> {
        let script = match self.script.take() {
            Some(script) => script,
            None => Rc::new(ParsedScript::read(self.text().into())),
        };
        self.script = Some(script.clone());
        script
    }

    /// The current position, as in a link; `None` at the start.
    pub fn position(&mut self) -> Option<Position> {
        super::source::position(self.session_mut())
    }

    /// Seeks a time, after all events up to it.
    pub fn seek_time(&mut self, at: Time) {
        self.start_seek(vec![Stage::Time(at)]);
    }

    /// Shows a preview picture of a run that has not started. Playback starts at the beginning.
    pub fn show_poster(&mut self, at: Time) {
        self.seek_time(at);
        self.poster = true;
    }

    /// Starts a seek. A short one is completed at once, a long one by [`Player::advance`].
    pub(super) fn start_seek(&mut self, stages: Vec<Stage>) {
        self.stop();
        let slice = Slice::begin(self.clock);
        self.seek = Some(Seek::new(stages, self.session(), &slice));
        self.advance_seek(&slice);
    }

    /// Continues the current seek. Returns true when it is complete.
    fn advance_seek(&mut self, slice: &Slice) -> bool {
        let Some(seek) = &mut self.seek else { return false };
        match seek.advance(self.tree.session_mut(), slice) {
            Poll::Pending => return false,
            Poll::Ready(end) => self.failure = end.err(),
        }
        self.seek = None;
        if let Some(time) = self.then_play_to.take() {
            self.play_to(time);
        }
        true
    }

    /// Returns the time and whether the run plays, as they will be after the current seek.
    pub(super) fn heading(&self) -> (Time, bool) {
        let target = self.seek.as_ref().and_then(Seek::time);
        (target.unwrap_or(self.session().now()), self.playing || self.then_play_to.is_some())
    }

    /// Returns true during a seek.
    pub fn seeking(&self) -> bool {
        self.seek.is_some()
    }

    /// The progress of a seek, if it takes long.
    pub fn progress(&self) -> Option<Progress> {
        self.seek.as_ref()?.progress(self.session(), &Slice::begin(self.clock))
    }

    /// Takes the reason why the last seek did not reach its target.
    pub fn take_failure(&mut self) -> Option<String> {
        self.failure.take()
    }

    /// Lets every branch forget a small part of what it can compute again. Returns false if nothing
    /// is left to forget.
    pub fn forget_one(&mut self) -> bool {
        self.tree.forget_one()
    }

    /// Stops playback and seeking.
    pub fn stop(&mut self) {
        self.pause();
        self.transition = None;
        self.seek = None;
        self.then_play_to = None;
        self.poster = false;
    }

    /// Computes forgotten events again that the page has requested, until the slice is over.
    /// Returns true when they are available.
    fn recall(&mut self, slice: &Slice) -> bool {
        let Some((lane, step)) = self.missing() else { return false };
        let session = self.tree.session_mut();
        let run = match lane {
            0 => session,
            _ => session.beside_mut().expect("it has asked for something"),
        };
        while !prepare(run, step, &mut { BATCH_SIZE }) {
            if slice.over() {
                return false;
            }
        }
        self.wanted = None;
        true
    }

    /// The event that must be computed again first, in the selected run (0) or in the other one.
    fn missing(&self) -> Option<(u32, u64)> {
        if memory::used() > memory::SHORT {
            return None;
        }
        let session = self.session();
        let mine = self.wanted.or(session.missing()).map(|step| (0, step));
        mine.or_else(|| Some((1, session.beside()?.missing()?)))
    }

    /// The scenario of the run.
    pub fn source(&self) -> &Source {
        &self.source
    }

    /// Returns true if any of its runs executes the user's code.
    fn runs_code(&self) -> bool {
        self.source.scenario.lanes().any(|lane| lane.entry.runs_code())
    }

    /// The current run.
    pub fn session(&self) -> &dyn Session {
        self.tree.session()
    }

    /// The current run, mutable, to query its events.
    pub fn session_mut(&mut self) -> &mut dyn Session {
        self.tree.session_mut()
    }

    /// Returns true for an exercise without a clock, which goes from move to move.
    pub fn is_by_hand(&self) -> bool {
        self.source.scenario.has_moves() && self.session().setup().manual && !self.is_guided()
    }

    /// Whether it plays.
    pub fn playing(&self) -> bool {
        self.playing
    }

    /// Returns true if the picture is animated.
    pub fn moving(&self) -> bool {
        self.playing || self.transition.is_some()
    }

    /// Applies settings of the page: whether steps are animated, whether playback starts again at
    /// the end, and whether the run may be changed.
    pub fn follow(&mut self, query: &Query, reduced_motion: bool) {
        self.smooth = !reduced_motion;
        self.wait_at_captions(reduced_motion || query.present);
        self.looped = query.looped;
        self.locked = !query.edit;
    }

    /// Seeks a step, which may be after the last known one.
    pub fn seek(&mut self, step: u64) {
        self.start_seek(Seek::to_step(step, self.session().head()));
    }

    /// Seeks the position of a link, and computes the events up to it.
    pub fn seek_position(&mut self, position: Position) {
        let is_free = !self.looped && self.source.departure(self.session()) <= position.at;
        self.stop_at = self.stop_at.filter(|stop| *stop > position.at && !is_free);
        self.start_seek(Seek::to_position(position));
    }

    /// Creates a link to the run, to its start or to its current position.
    pub fn share(&mut self, here: bool) -> Result<Shared, String> {
        let source = self.source.clone();
        let here = here && !self.poster;
        source.share(self.session_mut(), here)
    }

    /// The scenario's text with all actions of the run.
    pub fn text(&self) -> String {
        self.source.text(self.session())
    }

    /// Seeks the next or previous event that matches. If there is none nearby, the run stays where
    /// it is, and `not_found` is the error.
    pub fn jump(
        &mut self,
        fits: impl Fn(&Event) -> bool + 'static,
        forward: bool,
        within: u64,
        not_found: String,
    ) {
        let search = Search::new(self.session(), fits, forward, within);
        self.start_seek(vec![Stage::Find(search, not_found)]);
    }

    /// Queries the run at its last known position. `None` if that must be computed again first; the
    /// page is rendered again when it is available.
    pub fn at_head<T>(&mut self, question: impl FnOnce(&dyn Session) -> T) -> Option<T> {
        let session = self.tree.session_mut();
        let head = session.head();
        if session.step_count() == head {
            return Some(question(session));
        }
        if !session.recall(head, &mut 0) {
            self.wanted = Some(head);
            return None;
        }
        let mut ahead = session.fork();
        ahead.seek(head);
        Some(question(&*ahead))
    }

    /// A number that identifies the current branch and the selected run.
    pub fn branch(&self) -> u32 {
        self.tree.current().0 << 1 | self.lane() as u32
    }

    /// The index of the selected run, if there are two.
    pub fn lane(&self) -> usize {
        self.session().lane()
    }

    /// Selects the other of two runs.
    pub fn switch_lane(&mut self) {
        self.transition = None;
        self.seek = None;
        self.tree.switch_lane();
        self.clear_caches();
    }

    /// The number of events so far, in both runs together.
    pub(crate) fn event_count(&self) -> u64 {
        let beside = self.session().beside().map_or(0, |run| run.step_count());
        self.session().step_count() + beside
    }

    /// Takes an action on the run. Returns true if it started a branch.
    pub fn act(&mut self, action: Action) -> Result<bool, String> {
        self.transition = None;
        self.seek = None;
        self.poster = false;
        let label = self.teller().action(&action);
        self.session().check_action(&action)?;
        self.round_time();
        let branched = self.tree.act(action)?;
        self.script = None;
        self.replan();
        // From here on it is the user's run, so the scenario's end no longer applies.
        if !self.looped {
            self.stop_at = None;
        }
        if self.session().setup().manual {
            self.settle();
        }
        if branched {
            self.delay_caches = Default::default();
            self.labels.insert(self.tree.current().0, label.into());
        }
        Ok(branched)
    }

    /// Lets time pass up to a round number if no event comes first, so that the line of an action is
    /// easy to read: `at 1.24s` instead of `at 1.234567s`.
    fn round_time(&mut self) {
        // A lesson has chosen the time at which its run rests.
        let is_exact = self.is_guided() && !self.playing;
        let is_by_hand = self.is_by_hand();
        let session = self.tree.session_mut();
        let (now, next) = (session.now(), session.next_at().unwrap_or(MAX_TIME));
        // A move by hand comes one step after the last, where its line needs no time. In the past, it
        // must come before the move that it replaces.
        if is_by_hand && now < next {
            session.run_to(now + MANUAL_STEP.min((next - now) / 2), 1);
        }
        if now.is_multiple_of(MILLISECOND) || session.setup().manual || is_exact {
            return;
        }
        let rounded = [10 * MILLISECOND, MILLISECOND].map(|unit| now.next_multiple_of(unit));
        if let Some(at) = rounded.into_iter().find(|at| *at < next) {
            session.run_to(at, 1);
        }
    }

    /// In a run without a clock, executes the events that follow at once from an action.
    fn settle(&mut self) {
        let slice = Slice::begin(self.clock);
        let session = self.tree.session_mut();
        for done in 0..MAX_SETTLE_EVENTS {
            let now = session.now();
            if session.next_at().is_none_or(|at| at > now) {
                break;
            }
            if slice.over() {
                return self.start_seek(vec![Stage::Events(MAX_SETTLE_EVENTS - done, now)]);
            }
            session.step();
        }
    }

    /// Switches to another branch.
    pub fn switch(&mut self, id: u32) {
        self.stop();
        self.tree.switch(BranchId(id));
        self.before = None;
        self.delay_caches = Default::default();
        self.script = None;
        // A stored branch is computed when it is first shown.
        if let Some(&(.., at)) = self.source.stored.get(id as usize)
            && self.session().head() == 0
        {
            self.seek_time(at);
        }
    }
}
