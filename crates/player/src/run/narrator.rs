//! Narrated playback: the run goes on in slow motion while a caption is read.
//!
//! [`interleave_analysis::narration::pacing`] chooses the pace. This file connects it to the player.

use std::rc::Rc;

use super::{MAX_RECOMPUTED, Player};
use crate::passage::{Passage, Sequel};
use crate::scene::Captions;
use crate::seek::{BATCH_SIZE, Slice, Stage};
use interleave_analysis::narration::pacing::{self, Caption, Narrator, Progress};
use interleave_model::types::{SECOND, Time};
use interleave_scenario::limits::MAX_TIME;
use interleave_scenario::staging::Staging;
use interleave_scenario::thing::Things;
use interleave_sim::navigate;
use interleave_sim::session::Session;

/// The maximum time for looking ahead to choose a pace, in milliseconds.
pub(super) const LOOK_AHEAD_MS: f64 = 60.0;
/// The same with the user's code, whose last event alone may take twice as long again.
const CODE_AHEAD_MS: f64 = 20.0;

/// The movement of a beat takes at least this long, so that it lasts while its sentence is read.
const BEAT_MS: f64 = 2_600.0;

/// A free play has few captions, so it goes back by at most this much at once.
const FREE_STEP: Time = SECOND / 2;

/// Narrated play of a run.
#[derive(Default)]
pub struct Narration {
    narrator: Narrator,
    /// True if the user or the address has chosen a fixed speed instead.
    fixed: bool,
    /// The step of a lesson that tells the story, with its directions for the picture.
    guide: Option<(Passage, Staging)>,
    /// The run that these directions were given for.
    guided_run: u32,
    /// The run for which the steps below are known.
    run: (u32, u32),
    steps: Rc<Vec<u64>>,
}

impl Narration {
    pub(super) fn new() -> Narration {
        Narration { narrator: Narrator::in_slow_motion(), ..Narration::default() }
    }
}

impl Player {
    /// Returns the captions at which playback holds. A lesson sets its own pace.
    fn held_captions(&self) -> Vec<Caption> {
        let commentary = self.commentary().filter(|_| !self.is_guided());
        let mut captions = self.says().to_vec();
        let comments = commentary.iter().flat_map(|it| &it.comments);
        captions.extend(comments.map(|it| (it.at, it.text.clone())));
        if let Some(passage) = self.passage() {
            let end = self.stop_at.unwrap_or(MAX_TIME);
            captions.retain(|(at, _)| *at <= end && passage.has_caption_at(*at));
        }
        captions
    }

    /// Returns the next caption at which playback holds.
    pub(super) fn next_held_caption(&self) -> Option<Caption> {
        pacing::next(&self.held_captions(), self.session().now()).cloned()
    }

    /// Returns how many captions have appeared.
    pub fn captions_shown(&self) -> usize {
        let now = self.session().now();
        self.says().partition_point(|(at, _)| *at <= now)
    }

    /// Returns whether playback follows the reader, and not a fixed speed. Runs of the user's code do
    /// even without captions, because they have seconds of silence.
    pub fn narrated(&self) -> bool {
        !self.narration.fixed
            && (self.is_guided()
                || self.runs_code()
                || self.source().free_play.is_some()
                || !self.source().says.is_empty())
    }

    /// Returns whether a caption is still to come.
    pub(super) fn has_caption_ahead(&self) -> bool {
        self.captions_shown() < self.says().len()
    }

    /// Chooses between narrated play and the fixed speed.
    pub fn set_narrated(&mut self, narrated: bool) {
        self.narration.fixed = !narrated;
        self.replan();
    }

    /// Chooses whether each caption waits until the reader goes on.
    pub fn wait_at_captions(&mut self, waits: bool) {
        self.narration.narrator.waits = waits;
    }

    /// Follows the step of a lesson, at a pace that readers can follow. If a direction names nothing,
    /// which the lesson's review reports, the layout decides.
    pub fn guide(&mut self, passage: Passage) {
        self.set_narrated(true);
        self.looped = false;
        let things = Things::of(&self.source().scenario);
        let staging = passage.direction.staging_in(&things, passage.phase()).unwrap_or_default();
        let is_watched =
            passage.beat.is_some() || passage.is_told() && passage.sequel == Sequel::None;
        self.narration.narrator.linger(if is_watched { BEAT_MS } else { 0.0 });
        self.narration.guide = Some((passage, staging));
        self.narration.guided_run = self.run().0;
    }

    /// Shows what the step has withheld until its task is answered.
    pub fn reveal(&mut self) {
        if let Some(passage) = self.passage().cloned() {
            self.guide(Passage { is_answered: true, ..passage });
        }
    }

    /// The step of a lesson that the run belongs to.
    pub fn passage(&self) -> Option<&Passage> {
        self.narration.guide.as_ref().map(|(passage, _)| passage)
    }

    /// The directions for the present picture. The marks of a caption hold while it is `written`.
    pub(super) fn staging(&self, written: bool) -> Staging {
        let mut staging = self.source().scenario.staging_at(self.session().now());
        if !written || self.is_guided() {
            staging.phrases.clear();
        }
        let Some((passage, own)) = &self.narration.guide else { return staging };
        staging = staging.then(own);
        staging.hides_flaws = true;
        // With other code or other actions, the step's words would point at the wrong things.
        if passage.is_open_to_code(self.session()) && self.narration.guided_run != self.run().0 {
            staging.phrases.clear();
        }
        staging
    }

    /// Returns true beside a lesson.
    pub fn is_guided(&self) -> bool {
        self.narration.guide.is_some()
    }

    /// Plays the way to the time at which playback stops briskly.
    pub fn hurry(&mut self) {
        let slice = Slice::begin(self.clock);
        if let Some(end) = self.stop_at.filter(|_| self.playing) {
            let enough = || slice.is_longer_than(LOOK_AHEAD_MS);
            self.narration.narrator.hurry(self.tree.session(), end, &enough);
        }
    }

    /// Plays up to a time, but not beyond the end of the scenario. A current seek is completed first.
    pub fn play_to(&mut self, time: Time) {
        if self.seeking() {
            self.then_play_to = Some(time);
            return;
        }
        self.stop_at = Some(self.stop_at.map_or(time, |end| end.min(time)));
        self.play();
    }

    /// Holds the current caption until it is read. Otherwise playback continues at once, because a
    /// user who presses a button has already read it.
    pub fn hold_caption(&mut self) {
        let now = self.session().now();
        let caption = self.held_captions().into_iter().rfind(|(at, _)| *at <= now);
        if let Some((_, caption)) = caption.filter(|_| self.narrated()) {
            self.narration.narrator.read(&caption);
        }
    }

    /// Chooses the pace anew, because the run has moved or changed.
    pub(super) fn replan(&mut self) {
        self.narration.narrator.resume();
    }

    /// Returns whether the run stands still for a caption.
    pub fn holds(&self) -> bool {
        self.playing() && self.narration.narrator.is_still()
    }

    /// Continues after the current caption. If the run is already moving to the next one, or to the
    /// end, it arrives there at once, or pauses there if the way is long.
    pub fn next_caption(&mut self) {
        if self.holds() {
            return self.replan();
        }
        let end = self.stop_at;
        let caption = self.next_held_caption();
        let playing = self.playing;
        match caption.as_ref().map(|(at, _)| *at).or(end) {
            Some(to) => self.start_seek(vec![Stage::Time(to)]),
            None => self.seek_next_mark(MAX_TIME.min(self.session().now() + SECOND)),
        }
        if self.seeking() {
            return;
        }
        self.playing = playing;
        if let Some((_, text)) = caption.filter(|_| self.narrated()) {
            self.narration.narrator.read(&text);
        }
    }

    /// Returns whether the last caption has been read and the run is at its end.
    pub fn ended(&self) -> bool {
        let end = self.source().stop_time().unwrap_or(MAX_TIME);
        let comment = self.commentary().and_then(|commentary| commentary.comments.last());
        let end = comment.map_or(end, |comment| end.max(comment.at + 1));
        // By hand, no time passes after the last move.
        let is_over = || self.session().now() >= end || self.is_by_hand() && !self.can_turn(true);
        !self.says().is_empty() && !self.has_caption_ahead() && is_over()
    }

    /// Goes to the time of the next caption, or of the previous one. False if there is none.
    pub fn jump_to_caption(&mut self, forward: bool) -> bool {
        let now = self.session().now();
        let mut times = self.held_captions().into_iter().map(|(at, _)| at);
        let earliest = self.source().free_play.map_or(0, |_| now.saturating_sub(FREE_STEP));
        // Only the latest action has its captions yet, but each earlier one gets some too.
        let unforeseen = self.source().departure(self.session())..now;
        let actions = self.session().setup().script.iter().map(|done| done.moment.at);
        let action = actions.filter(|at| unforeseen.contains(at) && !self.is_guided()).max();
        let found = match forward {
            true => times.find(|at| *at > now),
            false => times.take_while(|at| *at < now).last().max(action).map(|at| at.max(earliest)),
        };
        found.into_iter().for_each(|at| self.seek_time(at));
        found.is_some()
    }

    /// Advances narrated playback by `dt_ms` milliseconds of the reader's time. Returns whether
    /// anything but the time has changed.
    pub(super) fn play_narrated(&mut self, dt_ms: f64, slice: &Slice) -> bool {
        let captions = &self.held_captions();
        let end = self.stop_at.unwrap_or(MAX_TIME);
        let reading =
            |player: &Player| (player.narration.narrator.hold(), player.next_held_caption());
        let (done, was) = (self.event_count(), reading(self));
        let mut ms = dt_ms;
        let ahead_ms = if self.runs_code() { CODE_AHEAD_MS } else { LOOK_AHEAD_MS };
        let progress = loop {
            let before = self.event_count();
            let session = self.tree.session_mut();
            let narrator = &mut self.narration.narrator;
            let enough = || slice.is_longer_than(ahead_ms);
            let progress = narrator.advance(session, captions, end, (ms, BATCH_SIZE), &enough);
            ms = 0.0;
            let there = self.event_count() - before < BATCH_SIZE;
            if there || slice.over() || !matches!(progress, Progress::Passes(_)) {
                break progress;
            }
        };
        self.carry = if let Progress::Passes(rest) = progress { rest } else { 0.0 };
        // The last caption stays after the end, so only a loop or a lesson has to wait until it is read.
        let is_idle = self.holds() && !self.waits_for_reader() && !self.looped && !self.is_guided();
        let ended = progress == Progress::Ended || is_idle && self.next_held_caption().is_none();
        if ended {
            self.end();
        }
        done != self.event_count() || was != reading(self) || ended
    }

    /// Returns whether a caption is being read that waits until the reader goes on.
    pub(super) fn waits_for_reader(&self) -> bool {
        self.holds() && self.narration.narrator.waits
    }

    /// Returns the captions as the page shows them.
    pub(super) fn caption_state(&mut self) -> Captions {
        let run = self.run();
        if self.narration.run != run {
            (self.narration.run, self.narration.steps) = (run, Rc::default());
        }
        let (all, count) = (self.source().says.clone(), self.says().len());
        let session = self.tree.session_mut();
        let steps = &mut self.narration.steps;
        while let Some((at, _)) = all[..count].get(steps.len())
            && let Some(step) = step_at(session, *at)
        {
            Rc::make_mut(steps).push(step);
        }
        Captions {
            all,
            count,
            shown: self.captions_shown(),
            steps: self.narration.steps.clone(),
            narrated: self.narrated(),
            waits: self.narration.narrator.waits,
            ended: self.ended(),
            hold: self.narration.narrator.hold().filter(|_| self.playing()),
        }
    }
}

/// Returns the last step up to a time, if the run is known that far.
fn step_at(session: &mut dyn Session, at: Time) -> Option<u64> {
    let head = session.head();
    let known = session.now().max(session.event(head).map_or(0, |event| event.at));
    if at > known {
        return None;
    }
    navigate::step_at(session, at, &mut { MAX_RECOMPUTED })
}
