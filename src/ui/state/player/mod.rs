//! The run that the page shows: playing, stepping, seeking, acting.
//!
//! This module does not depend on the DOM. The frame loop calls [`Player::advance`] to advance the
//! virtual time; everything else is a command. [`Player::scene`] returns the state that the page
//! shows.

mod narrator;

use std::rc::Rc;
use std::task::Poll;

use narrator::Narration;

use super::describe as tell;
use super::editor::Sheet;
use super::query::Query;
use super::scene::{BranchRow, Caption, Captions, Scene, Shot};
use super::seek::{AT_ONCE, Progress, Seek, Slice, Stage, no_room};
use super::source::{Shared, Source};
use crate::draw::{
    self,
    scene::{FLIGHTS_MAX, refresh},
};
use crate::order::SortedMap;
use crate::scenario::commentary::Commentary;
use crate::scenario::limits::MAX_TIME;
use crate::scenario::link::Position;
use crate::service::ServiceInfo;
use crate::sim::action::Action;
use crate::sim::explain;
use crate::sim::memory;
use crate::sim::session::{Flight, Mark, NodeShot, Session};
use crate::sim::tally::{Ledger, Tally};
use crate::sim::trace::Event;
use crate::sim::trail::Search;
use crate::sim::tree::{BranchId, Tree};
use crate::ui::hooks::number::between;
use crate::view::{MILLISECOND, Panel, Time};

/// The maximum number of events that follow at once from an action in a run without a clock.
const SETTLE_MOST: u64 = 4_000;
/// The digest covers the whole state. For a longer run it would take longer than a frame.
const DIGEST_MOST: u64 = 100_000;
/// While a run plays, long lists are updated only after this many times the duration of an update.
pub const REST: f64 = 20.0;
/// The maximum number of events that are computed again to count the costs of calls or to place
/// captions.
pub(super) const COUNT_WORK: u64 = 2_000;
/// The duration of the animation after a step, in milliseconds.
const GLIDE_MS: f64 = 240.0;
/// Steps over more events than this are not animated, because the eye could not follow.
const GLIDE_MOST: i64 = 20;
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
    speed: f64,
    pub(super) carry: f64,
    pub(super) stop_at: Option<Time>,
    pub(super) narration: Narration,
    glide: Option<Glide>,
    smooth: bool,
    looped: bool,
    locked: bool,
    labels: SortedMap<u32, Rc<str>>,
    shots: Vec<Shot>,
    before: Option<(u64, Rc<NodeShot>)>,
    /// The same for the other of two runs.
    beside: Vec<Shot>,
    /// The pictures of both runs.
    pictures: [Pictures; 2],
    marks: (u32, Rc<Vec<Mark>>),
    ledgers: [Ledger; 2],
    /// The costs of both runs, and the time until which they are recent enough.
    tallies: (f64, [Tally; 2]),
    sheet: Option<Rc<Sheet>>,
    /// The number of runs so far.
    runs: u32,
    clock: fn() -> f64,
    /// The current seek.
    seek: Option<Seek>,
    /// The time up to which it plays after the seek.
    then_play_to: Option<Time>,
    /// A position that must be computed again before it can be shown.
    wanted: Option<u64>,
    /// Why a seek ended at another position.
    failure: Option<String>,
}

/// A snapshot of a run for undo.
pub struct Kept {
    tree: Tree,
    source: Rc<Source>,
    labels: SortedMap<u32, Rc<str>>,
    stop_at: Option<Time>,
}

/// The protocol's pictures that compare all servers.
#[derive(Default)]
struct Pictures {
    panels: Rc<Vec<Panel>>,
    /// True if a node has changed since.
    stale: bool,
    /// The time until which they are recent enough while the run plays.
    until: f64,
}

/// The animation of the picture from one position to the next.
struct Glide {
    from: f64,
    to: f64,
    part: f64,
    arriving: Vec<Flight>,
}

/// The result of a frame.
pub struct Advance {
    /// Whether anything but the time has changed.
    pub changed: bool,
    /// Whether another frame is needed.
    pub more: bool,
}

impl Player {
    /// Creates the player for a run at its start.
    ///
    /// `clock` returns the time in milliseconds, by which work is divided into slices.
    pub fn new(tree: Tree, source: Source, clock: fn() -> f64) -> Player {
        let stop_at = source.until;
        Player {
            tree,
            source: Rc::new(source),
            playing: false,
            poster: false,
            speed: DEFAULT_SPEED,
            carry: 0.0,
            stop_at,
            narration: Narration::default(),
            glide: None,
            smooth: true,
            looped: false,
            locked: false,
            labels: SortedMap::default(),
            shots: Vec::new(),
            before: None,
            beside: Vec::new(),
            pictures: Default::default(),
            marks: (0, Rc::default()),
            ledgers: Default::default(),
            tallies: Default::default(),
            sheet: None,
            runs: 0,
            clock,
            seek: None,
            then_play_to: None,
            wanted: None,
            failure: None,
        }
    }

    /// Returns a snapshot of the run.
    pub fn keep(&self) -> Kept {
        let (tree, labels) = (self.tree.keep(), self.labels.clone());
        Kept { tree, source: self.source.clone(), labels, stop_at: self.stop_at }
    }

    /// Restores a snapshot, and returns one of the current run.
    pub fn restore(&mut self, mut kept: Kept) -> Kept {
        self.stand();
        if kept.tree.session().lane() != self.lane() {
            kept.tree.turn();
        }
        self.forget_looks();
        let stop_at = std::mem::replace(&mut self.stop_at, kept.stop_at);
        if Rc::ptr_eq(&self.source, &kept.source) {
            // Later branches stay, and so do their labels.
            let (labels, source) = (self.labels.clone(), kept.source);
            return Kept { tree: self.tree.restore(kept.tree), source, labels, stop_at };
        }
        Kept {
            tree: std::mem::replace(&mut self.tree, kept.tree),
            source: std::mem::replace(&mut self.source, kept.source),
            labels: std::mem::replace(&mut self.labels, kept.labels),
            stop_at,
        }
    }

    /// Replaces the run, with the same playback settings. With `same`, it is the same run for the
    /// user, who may already have played beyond the scenario's end. Returns a snapshot of the old
    /// run.
    pub fn replace(&mut self, opened: Tree, source: Source, same: bool) -> Kept {
        let stop_at = source.until.filter(|_| !same || self.stop_at.is_some());
        let source = Rc::new(source);
        self.restore(Kept { tree: opened, source, labels: SortedMap::default(), stop_at })
    }

    /// Clears caches that belong to the previous run.
    fn forget_looks(&mut self) {
        self.shots.clear();
        self.beside.clear();
        self.before = None;
        self.ledgers = Default::default();
        self.marks = (u32::MAX, Rc::default());
        self.sheet = None;
        self.runs += 1;
    }

    /// The captions with their times, up to the user's first intervention.
    pub fn says(&self) -> &[(Time, Rc<str>)] {
        let script = &self.session().setup().script;
        let own = script.iter().find(|done| done.recorded);
        let until = own.map_or(Time::MAX, |done| done.moment.at);
        let says = &self.source.says;
        &says[..says.iter().take_while(|(at, _)| *at < until).count()]
    }

    /// An identifier of the current run and branch that no other run has had.
    pub fn run(&self) -> (u32, u32) {
        (self.runs, self.branch())
    }

    /// The scenario's text with the meaning of its lines.
    pub fn sheet(&mut self) -> Rc<Sheet> {
        let sheet = match self.sheet.take() {
            Some(sheet) => sheet,
            None => Rc::new(Sheet::read(self.text().into())),
        };
        self.sheet = Some(sheet.clone());
        sheet
    }

    /// The current position, as in a link; `None` at the start.
    pub fn position(&mut self) -> Option<Position> {
        super::source::position(self.session_mut())
    }

    /// Seeks a time, after all events up to it.
    pub fn seek_time(&mut self, at: Time) {
        self.go(vec![Stage::Time(at)]);
    }

    /// Shows a preview picture of a run that has not started. Playback starts at the beginning.
    pub fn show_poster(&mut self, at: Time) {
        self.seek_time(at);
        self.poster = true;
    }

    /// Starts a seek. A short one is completed at once, a long one by [`Player::advance`].
    pub(super) fn go(&mut self, stages: Vec<Stage>) {
        self.stand();
        let slice = Slice::begin(self.clock);
        self.seek = Some(Seek::new(stages, self.session(), &slice));
        self.approach(&slice);
    }

    /// Continues the current seek. Returns true when it is complete.
    fn approach(&mut self, slice: &Slice) -> bool {
        let Some(seek) = &mut self.seek else { return false };
        match seek.go_on(self.tree.session_mut(), slice) {
            Poll::Pending => return false,
            Poll::Ready(end) => self.failure = end.err(),
        }
        self.seek = None;
        if let Some(time) = self.then_play_to.take() {
            self.play_to(time);
        }
        true
    }

    /// Returns true during a seek.
    pub fn seeking(&self) -> bool {
        self.seek.is_some()
    }

    /// The progress of a seek, if it takes long.
    pub fn progress(&self) -> Option<Progress> {
        self.seek.as_ref()?.progress(self.session(), &Slice::begin(self.clock))
    }

    /// Returns once why a seek ended at another position.
    pub fn take_failure(&mut self) -> Option<String> {
        self.failure.take()
    }

    /// Lets every branch forget a small part of what it can compute again. Returns false if nothing
    /// is left to forget.
    pub fn forget_one(&mut self) -> bool {
        self.tree.forget_one()
    }

    /// Stops playback and seeking.
    pub fn stand(&mut self) {
        self.pause();
        self.glide = None;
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
        while !run.recall(step, &mut { AT_ONCE }) {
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

    /// The current run.
    pub fn session(&self) -> &dyn Session {
        self.tree.session()
    }

    /// The current run, mutable, to query its events.
    pub fn session_mut(&mut self) -> &mut dyn Session {
        self.tree.session_mut()
    }

    /// Whether it plays.
    pub fn playing(&self) -> bool {
        self.playing
    }

    /// Returns true if the picture is animated.
    pub fn moving(&self) -> bool {
        self.playing || self.glide.is_some()
    }

    /// Applies settings of the page: whether steps are animated, whether playback starts again at
    /// the end, and whether the run may be changed.
    pub fn follow(&mut self, query: &Query, still: bool) {
        self.smooth = !still;
        self.wait_at_captions(still);
        self.looped = query.looped;
        self.locked = !query.edit;
    }

    /// The displayed time, in microseconds. It also changes between two events.
    pub fn shown(&self) -> f64 {
        match &self.glide {
            Some(glide) => {
                let part = glide.part * (2.0 - glide.part);
                glide.from + (glide.to - glide.from) * part
            }
            None => self.session().now() as f64 + self.carry,
        }
    }

    /// The messages that the last step delivered, during its animation.
    pub fn arriving(&self) -> &[Flight] {
        self.glide.as_ref().map_or(&[], |glide| &glide.arriving)
    }

    /// Advances playback by `dt_ms` milliseconds of real time.
    pub fn advance(&mut self, dt_ms: f64) -> Advance {
        let slice = Slice::begin(self.clock);
        if self.seeking() {
            let changed = self.approach(&slice);
            return Advance { changed, more: !changed || self.playing };
        }
        if let Some(glide) = &mut self.glide {
            glide.part += dt_ms / GLIDE_MS;
            if glide.part >= 1.0 {
                self.glide = None;
            }
        }
        let changed = self.playing
            && match self.narrated() {
                true => self.play_narrated(dt_ms, &slice),
                false => self.play_on(dt_ms, &slice),
            };
        let recalled = self.recall(&slice);
        // A caption that waits for the reader needs no frames.
        let more = self.moving() && !self.waits_for_reader() || self.missing().is_some();
        Advance { changed: changed || recalled, more }
    }

    /// Continues playback. Returns true if anything but the time has changed.
    fn play_on(&mut self, dt_ms: f64, slice: &Slice) -> bool {
        let told = self.told();
        let ahead = dt_ms * 1_000.0 * self.speed + self.carry;
        let whole = ahead.floor();
        self.carry = ahead - whole;
        let mut until = self.session().now() + whole as u64;
        // No link or text can contain a later time than the maximum.
        let end = self.stop_at.unwrap_or(MAX_TIME);
        let stop = until >= end;
        if stop {
            until = end.max(self.session().now());
        }
        let before = self.done();
        let session = self.tree.session_mut();
        let mut there = false;
        while !there && !slice.over() {
            there = session.run_to(until, AT_ONCE) < AT_ONCE;
            if !memory::has_room(session) {
                self.failure = Some(no_room(session.now()));
                self.pause();
                return true;
            }
        }
        let stepped = self.done() != before;
        let quiet = !stepped && self.session_mut().next_at().is_none();
        let idle = quiet && !self.has_caption_ahead();
        let stop = stop && there;
        if stop || idle {
            self.stop_at = self.stop_at.filter(|_| !stop);
            self.end();
        }
        stepped || stop || idle || told != self.told()
    }

    /// Stops at the end, or starts again if the run is looped.
    pub(super) fn end(&mut self) {
        self.pause();
        if self.looped {
            self.begin_again();
            self.read_first();
        }
    }

    /// Plays from the start, if the run has any events.
    fn begin_again(&mut self) {
        self.session_mut().seek(0);
        self.stop_at = self.source.until;
        self.playing = self.session_mut().next_at().is_some();
    }

    /// Starts playback. Returns false if the run has no further events.
    pub fn play(&mut self) -> bool {
        if self.poster {
            self.stand();
            self.begin_again();
            self.read_first();
            return self.playing;
        }
        if self.looped && self.stop_at.is_none_or(|stop| stop <= self.session().now()) {
            self.begin_again();
            return self.playing;
        }
        self.stand();
        let more = self.session_mut().next_at().is_some_and(|at| at <= MAX_TIME)
            || self.has_caption_ahead();
        self.playing = more;
        if self.stop_at.is_some_and(|stop| stop <= self.session().now()) {
            self.stop_at = None;
        }
        more
    }

    /// The run continues as long as it is watched.
    pub fn go_on(&mut self) {
        self.stop_at = None;
    }

    /// Pauses playback.
    pub fn pause(&mut self) {
        self.playing = false;
        self.carry = 0.0;
        self.replan();
    }

    /// Goes that many events forward, or back if negative.
    pub fn step(&mut self, count: i64) {
        if count < 0 {
            let count = count.unsigned_abs();
            let (step, pair) = (self.session().step_count(), self.session().beside().is_some());
            let back =
                if pair { Stage::Back(count) } else { Stage::Step(step.saturating_sub(count)) };
            return self.go(vec![back]);
        }
        if count > GLIDE_MOST {
            return self.go(vec![Stage::Events(count.unsigned_abs(), Time::MAX)]);
        }
        let (from, slice) = (self.shown(), Slice::begin(self.clock));
        self.stand();
        let flying = self.session().oldest_flights(FLIGHTS_MAX);
        for done in 0..count.unsigned_abs() {
            if slice.over() {
                let rest = count.unsigned_abs() - done;
                return self.go(vec![Stage::Events(rest, Time::MAX)]);
            }
            if !self.session_mut().step() {
                break;
            }
        }
        self.begin_glide(from, &flying);
    }

    fn begin_glide(&mut self, from: f64, flying: &[Flight]) {
        let to = self.session().now();
        if !self.smooth || (to as f64) <= from {
            self.glide = None;
            return;
        }
        let still = self.session().oldest_flights(FLIGHTS_MAX);
        let still: Vec<_> = still.iter().map(|flight| flight.name).collect();
        let arrived = |flight: &&Flight| {
            flight.due_at.is_some_and(|due| due <= to) && !still.contains(&flight.name)
        };
        let arriving = flying.iter().filter(arrived).cloned().collect();
        self.glide = Some(Glide { from, to: to as f64, part: 0.0, arriving });
    }

    /// Seeks a step, which may be after the last known one.
    pub fn seek(&mut self, step: u64) {
        self.go(Seek::to_step(step, self.session().head()));
    }

    /// Seeks the position of a link, and computes the events up to it.
    pub fn seek_position(&mut self, position: Position) {
        self.stop_at = self.stop_at.filter(|stop| *stop > position.at);
        self.go(Seek::to_position(position));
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
    /// it is, and `in_vain` is the error.
    pub fn jump(
        &mut self,
        fits: impl Fn(&Event) -> bool + 'static,
        forward: bool,
        within: u64,
        in_vain: String,
    ) {
        let search = Search::new(self.session(), fits, forward, within);
        self.go(vec![Stage::Find(search, in_vain)]);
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
    pub fn turn(&mut self) {
        self.glide = None;
        self.seek = None;
        self.tree.turn();
        self.forget_looks();
    }

    /// The costs of both runs up to now, in their order.
    pub fn tallies(&mut self) -> [Tally; 2] {
        let begin = (self.clock)();
        if self.playing && begin < self.tallies.0 {
            return self.tallies.1.clone();
        }
        let lane = self.lane();
        let session = self.tree.session_mut();
        let mine = Tally::with(session, &mut self.ledgers[lane], COUNT_WORK);
        let other = session.beside_mut();
        let other = other.map(|run| Tally::with(run, &mut self.ledgers[1 - lane], COUNT_WORK));
        let other = other.unwrap_or_default();
        let tallies = if lane == 0 { [mine, other] } else { [other, mine] };
        let end = (self.clock)();
        self.tallies = (end + REST * (end - begin), tallies.clone());
        tallies
    }

    /// The number of events so far, in both runs together.
    pub(super) fn done(&self) -> u64 {
        let beside = self.session().beside().map_or(0, |run| run.step_count());
        self.session().step_count() + beside
    }

    /// The speed of playback.
    pub fn speed(&self) -> f64 {
        self.speed
    }

    /// The name of the speed.
    pub fn speed_name(&self) -> &'static str {
        let near = SPEEDS.iter().rev().find(|(_, speed)| *speed <= self.speed + 1e-9);
        near.map_or(SPEEDS[0].0, |(name, _)| name)
    }

    /// Sets the speed of playback.
    pub fn set_speed(&mut self, speed: f64) {
        self.speed = between(speed, SPEEDS[0].1, SPEEDS[SPEEDS.len() - 1].1);
        self.set_narrated(false);
    }

    /// Changes to the next slower or faster of [`SPEEDS`].
    pub fn shift_speed(&mut self, by: i32) {
        let at = SPEEDS.iter().position(|(_, speed)| *speed >= self.speed - 1e-9);
        let at = at.unwrap_or(SPEEDS.len() - 1) as i32 + by;
        self.set_speed(SPEEDS[at.clamp(0, SPEEDS.len() as i32 - 1) as usize].1);
    }

    /// Takes an action on the run. Returns true if it started a branch.
    pub fn act(&mut self, action: Action) -> Result<bool, String> {
        self.glide = None;
        self.seek = None;
        self.poster = false;
        let label = super::source::action_line(&action, self.session().names());
        self.session().check_action(&action)?;
        self.round_time();
        let branched = self.tree.act(action)?;
        self.sheet = None;
        self.replan();
        // From here on it is the user's run, so the scenario's end no longer applies.
        if !self.looped {
            self.stop_at = None;
        }
        if self.session().setup().manual {
            self.settle();
        }
        if branched {
            self.ledgers = Default::default();
            self.labels.insert(self.tree.current().0, label.into());
        }
        Ok(branched)
    }

    /// Lets time pass up to a round number if no event comes first, so that the line of an action is
    /// easy to read: `at 1.24s` instead of `at 1.234567s`.
    fn round_time(&mut self) {
        let session = self.tree.session_mut();
        let (now, next) = (session.now(), session.next_at().unwrap_or(MAX_TIME));
        if now.is_multiple_of(MILLISECOND) || session.setup().manual {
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
        for done in 0..SETTLE_MOST {
            let now = session.now();
            if session.next_at().is_none_or(|at| at > now) {
                break;
            }
            if slice.over() {
                return self.go(vec![Stage::Events(SETTLE_MOST - done, now)]);
            }
            session.step();
        }
    }

    /// Switches to another branch.
    pub fn switch(&mut self, id: u32) {
        self.stand();
        self.tree.switch(BranchId(id));
        self.before = None;
        self.ledgers = Default::default();
        self.sheet = None;
    }

    /// The state that the page shows.
    pub fn scene(&mut self, service: &'static ServiceInfo) -> Scene {
        self.refresh_shots();
        let event = self.present_event();
        let caption = self.caption();
        let captions = self.caption_state();
        let branches = self.branch_rows();
        let marks = self.marks();
        let (playing, poster) = (self.playing, self.poster);
        let seeking = self.seeking();
        let speed = self.speed;
        let locked = self.locked;
        let title = self.source.title.clone();
        let session = self.tree.session_mut();
        let more = session.next_at().is_some();
        let short = session.step_count() <= DIGEST_MOST;
        let digest = (!playing && short).then(|| session.digest());
        let beside = session.beside().map(|run| {
            look(run, &mut self.beside, &mut self.pictures[1], playing.then_some(self.clock));
            let looked = (&self.beside[..], &self.pictures[1].panels);
            Rc::new(Scene { playing, ..seen(run, service, title.clone(), looked) })
        });
        Scene {
            playing,
            poster,
            seeking,
            locked,
            speed,
            more,
            before: self.before.as_ref().map(|(_, shot)| shot.clone()),
            event,
            marks,
            caption,
            captions,
            branches,
            digest,
            lane: session.lane(),
            beside,
            ..seen(session, service, title, (&self.shots, &self.pictures[0].panels))
        }
    }

    /// The marks of the present branch. They only grow: most frames add none.
    fn marks(&mut self) -> Rc<Vec<Mark>> {
        let branch = self.branch();
        let known = self.tree.session().marks();
        let same = self.marks.1.len() == known.len() && self.marks.1.last() == known.last();
        if self.marks.0 != branch || !same {
            self.marks = (branch, Rc::new(known.to_vec()));
        }
        self.marks.1.clone()
    }

    /// Reads the state of every node, and keeps the pointers of those that have not changed.
    fn refresh_shots(&mut self) {
        let step = self.session().step_count();
        let clock = self.playing.then_some(self.clock);
        let changed = look(self.tree.session(), &mut self.shots, &mut self.pictures[0], clock);
        if self.playing {
            if let Some(shot) = changed {
                self.before = Some((step, shot.0));
            }
            return;
        }
        if self.before.as_ref().is_some_and(|(at, _)| *at == step) {
            return;
        }
        self.before = self.look_back(step).map(|shot| (step, Rc::new(shot)));
    }

    /// The state of the last event's node before the event.
    fn look_back(&mut self, step: u64) -> Option<NodeShot> {
        let session = self.tree.session_mut();
        let event = session.event(step)?;
        let node = event.node?;
        if !session.recall(step - 1, &mut 0) {
            self.wanted = Some(step - 1);
            return None;
        }
        let now = session.now();
        session.seek(step - 1);
        let shot = session.node(node);
        session.seek(step);
        if now > session.now() {
            session.run_to(now, u64::MAX);
        }
        Some(shot)
    }

    fn present_event(&mut self) -> Option<Rc<Event>> {
        let session = self.tree.session_mut();
        let step = session.step_count();
        if step == 0 { None } else { session.event(step) }
    }

    /// The author's caption at this time, or else a description of the last notable event.
    fn caption(&mut self) -> Option<Caption> {
        let now = self.session().now();
        // After an intervention, the author's captions may no longer be true.
        let script = &self.session().setup().script;
        let own = script.iter().any(|done| done.recorded && done.moment.at <= now);
        let written = self.source.says.iter().rev().find(|(at, _)| *at <= now);
        if let Some((_, text)) = written.filter(|_| !own) {
            return Some(Caption { text: text.clone(), written: true });
        }
        let session = self.tree.session_mut();
        let (info, names) = (session.info(), session.names());
        let event = explain::latest(session);
        let covers = |span: &&Commentary| event.as_ref().is_none_or(|event| event.at <= span.until);
        let comments = self.commentary().filter(covers).map_or(&[][..], |span| &span.captions);
        let text = match comments.iter().rfind(|(at, _)| *at <= now) {
            Some((_, text)) => text.clone(),
            None => tell::told(&*event?, info, names).into(),
        };
        Some(Caption { text, written: false })
    }

    fn branch_rows(&self) -> Vec<BranchRow> {
        let branches = self.tree.branches();
        let mut rows = Vec::with_capacity(branches.len());
        self.push_branches(None, 0, &mut rows);
        rows
    }

    fn push_branches(&self, parent: Option<BranchId>, depth: u32, rows: &mut Vec<BranchRow>) {
        for branch in self.tree.branches() {
            if branch.parent.map(|(from, _)| from) != parent {
                continue;
            }
            let label = self.labels.get(&branch.id.0).cloned();
            rows.push(BranchRow {
                id: branch.id,
                depth,
                parent,
                from: branch.parent.map(|(_, step)| step),
                label: label.unwrap_or_else(|| "original run".into()),
                head: branch.session.head(),
                current: branch.id == self.tree.current(),
            });
            self.push_branches(Some(branch.id), depth + 1, rows);
        }
    }
}

/// The visible state of a single run.
#[inline(never)]
fn seen(
    session: &dyn Session,
    service: &'static ServiceInfo,
    title: Rc<str>,
    (shots, pictures): (&[Shot], &Rc<Vec<Panel>>),
) -> Scene {
    let flags = &session.setup().params.flaws;
    let flaws = session.info().flaws.iter().zip(flags).filter(|(_, on)| **on);
    Scene {
        seen: draw::Scene::new(session, title, shots.to_vec(), pictures.clone()),
        service,
        head: session.head(),
        playing: false,
        poster: false,
        seeking: false,
        manual: session.setup().manual,
        locked: false,
        speed: 0.0,
        more: false,
        before: None,
        event: None,
        marks: Rc::default(),
        caption: None,
        captions: Captions::default(),
        branches: Vec::new(),
        digest: None,
        flaws: flaws.map(|(flaw, _)| flaw.id).collect(),
        lane: 0,
        beside: None,
    }
}

/// Reads the state of every node, and the pictures of all servers if any node has changed. Returns
/// the old state of a changed node. `clock` is given while the run plays: then large pictures are
/// updated rarely.
fn look(
    session: &dyn Session,
    shots: &mut Vec<Shot>,
    pictures: &mut Pictures,
    clock: Option<fn() -> f64>,
) -> Option<Shot> {
    let old = shots.clone();
    let changed = refresh(shots, session);
    pictures.stale |= *shots != old;
    let begin = clock.map_or(f64::INFINITY, |clock| clock());
    if pictures.stale && begin >= pictures.until {
        pictures.panels = Rc::new(session.picture());
        pictures.stale = false;
        pictures.until = clock.map_or(0.0, |clock| clock() + REST * (clock() - begin));
    }
    changed
}
