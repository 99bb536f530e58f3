//! The passing of time: playback, and long work in slices.

use super::Lab;
use crate::scene::Scene;
use interleave_sim::info::MarkKind;
use interleave_sim::memory;

/// The minimum time between two announcements of the live region while the run plays, in milliseconds.
const ANNOUNCE_EVERY_MS: f64 = 2_000.0;
/// The minimum time between two updates of the progress of a seek, in milliseconds.
const PROGRESS_EVERY_MS: f64 = 100.0;

/// The time between two scenes under a heavy load, in milliseconds. Its streams move in every frame.
const HEAVY_SCENE_MS: f64 = 90.0;

/// A frame with this many events is dense.
const DENSE: u64 = 32;
/// So is one with this many messages in flight.
const DENSE_FLIGHTS: usize = 500;

/// What has changed in a frame.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Frame {
    /// There is a new scene.
    pub moved: bool,
    /// True if the frame has many events or messages. Only every second such frame renders the cards.
    pub is_dense: bool,
    /// The page around the run has changed.
    pub noted: bool,
    /// The picture may be painted.
    pub paints: bool,
    /// The picture will differ in the next frame, even without a new scene.
    pub animated: bool,
    /// Another frame is needed.
    pub more: bool,
}

impl Lab {
    /// Lets `dt_ms` milliseconds of the reader's time pass.
    pub fn advance(&mut self, dt_ms: f64) -> Frame {
        let sought = self.player.seeking();
        self.thin_undo();
        if !sought {
            self.make_room();
        }
        let events = self.player.event_count();
        let mut advance = self.player.advance(dt_ms);
        advance.changed |= self.take_turns();
        if self.player.seeking() {
            // The picture does not change until the run has arrived.
            return Frame { noted: self.show_progress(), more: true, ..Frame::default() };
        }

        let playing = self.player.playing();
        let is_dense = playing && !sought && self.player.event_count() >= events + DENSE;
        let age = std::mem::take(&mut self.scene_age_ms);
        advance.changed |= age > 0.0;
        if is_dense && self.player.is_heavy() && age + dt_ms < HEAVY_SCENE_MS {
            (self.scene_age_ms, advance.changed) = (age + dt_ms.max(1.0), false);
        }
        if advance.changed {
            let was = self.scene.clone();
            self.refresh_scene();
            if sought {
                self.shell.progress = None;
            }
            let announcement = if playing {
                self.playback_announcement(&was)
            } else if sought {
                Some(self.arrival())
            } else if was.playing {
                self.shell.progress = None;
                Some(self.position())
            } else {
                None
            };
            let announcement = self.report_failure().or(announcement);
            self.announce(announcement);
        }

        let is_checking = self.analyzer.is_checking();
        Frame {
            moved: advance.changed,
            is_dense: is_dense || playing && self.scene.flights.len() >= DENSE_FLIGHTS,
            noted: is_checking && self.advance_check(),
            // With reduced motion, the stage shows one state after the other without movement.
            paints: advance.changed || !playing || !self.shell.reduced_motion,
            animated: advance.more && !self.player.holds(),
            // After a change, the page may need results that take some time.
            more: advance.more || advance.changed || is_checking || self.scene_age_ms > 0.0,
        }
    }

    /// Continues the check of the clients' history. Returns true if there is something new to show.
    fn advance_check(&mut self) -> bool {
        if !self.analyzer.advance_check(&self.player.slice()) {
            return self.show_progress();
        }
        self.shell.progress = None;
        self.shell.stamp += 1;
        true
    }

    /// Shrinks the runs that only undo keeps. This begins long before memory is short, because the
    /// memory of Wasm never shrinks.
    fn thin_undo(&mut self) {
        if memory::used() > memory::BUDGET / 6 {
            let slice = self.player.slice();
            while !slice.over() && (self.undo.forget_past() || self.undo.shrink_excess()) {}
        }
    }

    /// If memory is short, branches forget their past, and the runs that undo keeps shrink.
    pub(super) fn make_room(&mut self) {
        if memory::used() < memory::SHORT {
            return;
        }
        let slice = self.player.slice();
        while memory::used() > memory::SHORT && !slice.over() {
            if !self.player.forget_one() && !self.undo.shrink_one() {
                break;
            }
        }
        self.update_undo_labels();
    }

    /// Updates the progress of long work, but not too often. Returns true if it has.
    fn show_progress(&mut self) -> bool {
        let now = self.player.slice().begun_at();
        if now - self.progress_at < PROGRESS_EVERY_MS {
            return false;
        }
        self.progress_at = now;
        let Some(progress) = self.player.progress().or_else(|| self.analyzer.progress()) else {
            return false;
        };
        // Nothing else has changed, so the shell keeps its stamp.
        self.shell.progress = Some(progress);
        true
    }

    /// Describes where a seek has ended. A notice that was given on the way is repeated, because the
    /// live region may have held it for less than a frame.
    fn arrival(&mut self) -> String {
        let position = self.position();
        match &self.shell.notice {
            Some(notice) if *notice.text == *self.shell.announcement => {
                format!("{position} {}", notice.text)
            }
            _ => position,
        }
    }

    /// While the run plays, the live region announces only captions and, rarely, the scrubber's marks.
    fn playback_announcement(&mut self, was: &Scene) -> Option<String> {
        let (scene, now) = (&self.scene, self.player.slice().begun_at());
        if scene.captions.hold.is_some() && scene.caption != was.caption {
            self.announced_at = now;
            return scene.caption.as_ref().map(|caption| caption.text.to_string());
        }
        let worth = |kind| matches!(kind, MarkKind::Leadership | MarkKind::Violation);
        let mark = scene.marks.iter().rfind(|mark| worth(mark.kind) && mark.step <= scene.step);
        let mark = mark.filter(|mark| mark.step > was.step)?;
        if now - self.announced_at < ANNOUNCE_EVERY_MS {
            return None;
        }
        self.announced_at = now;
        let event = self.player.session_mut().event(mark.step)?;
        Some(scene.teller.sentence(&event))
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU32, Ordering};

    use super::*;
    use crate::command::Command;
    use crate::lab::testing::{SILENT, STORY};
    use crate::query::Query;
    use crate::shell::Shell;
    use crate::source;

    #[test]
    fn a_fixed_speed_sets_the_virtual_time_and_the_end_stops_it() {
        let mut lab = Lab::of(SILENT, "speed=0.5");
        lab.send(Command::Toggle);
        lab.advance(210.0);
        assert_eq!(lab.ms(), 105);
        lab.settle();
        assert_eq!((lab.ms(), lab.scene.playing), (500, false));
        assert!(!lab.advance(16.0).more, "a paused run needs no frames");
    }

    #[test]
    fn only_a_run_that_plays_too_fast_to_read_races() {
        for (text, query, races) in
            [(SILENT, "speed=0.1", false), (SILENT, "speed=0.2", true), (STORY, "", false)]
        {
            let mut lab = Lab::of(text, query);
            assert!(!lab.scene.racing);
            lab.send(Command::Toggle);
            assert_eq!(lab.scene.racing, races, "{query}");
        }
    }

    #[test]
    fn a_caption_stays_until_it_is_read_while_the_run_goes_on() {
        let mut lab = Lab::of(STORY, "");
        lab.send(Command::Watch);
        lab.advance(1_900.0);
        assert_eq!((lab.ms() > 100, lab.caption()), (true, "First."));
        lab.settle();
        assert_eq!((lab.ms(), lab.caption(), lab.scene.captions.ended), (500, "Third.", true));
    }

    #[test]
    fn a_looped_run_starts_again_each_time() {
        let mut lab = Lab::of(SILENT, "loop=1&speed=1");
        lab.send(Command::Toggle);
        for _ in 0..3 {
            lab.advance(600.0);
            assert_eq!((lab.ms(), lab.scene.playing), (0, true));
        }
    }

    #[test]
    fn a_talk_goes_by_caption_and_knows_its_ends() {
        let mut lab = Lab::of(STORY, "present=1");
        assert!(!lab.player.can_turn(false));
        for (forward, ms) in [(true, 150), (true, 350), (true, 500), (false, 350), (false, 150)] {
            assert!(lab.player.can_turn(forward));
            lab.send(Command::Turn(forward));
            lab.settle();
            assert_eq!(lab.ms(), ms);
            assert_eq!(lab.player.can_turn(true), ms < 500);
        }
    }

    #[test]
    fn a_notice_during_a_seek_is_still_announced_on_arrival() {
        static SECONDS: AtomicU32 = AtomicU32::new(0);
        let slow = || f64::from(SECONDS.fetch_add(1, Ordering::Relaxed)) * 1000.0;
        let opened = source::open_text(&SILENT.replace("500ms", "60s")).unwrap();
        let mut lab = Lab::new(opened, Shell::new(Query::parse("").0, false), slow);
        lab.seek_ms(50_000);
        assert!(lab.player.seeking());
        lab.send(Command::Notify("Mind this.".into(), false));
        lab.settle();
        let heard = lab.shell.announcement.clone();
        assert!(heard.starts_with("Event ") && heard.ends_with(" Mind this."), "{heard}");

        lab.seek_ms(60_000);
        lab.settle();
        assert!(!lab.shell.announcement.contains("Mind this."), "it is announced once");
    }

    #[test]
    fn a_talk_without_captions_goes_by_mark() {
        let mut lab = Lab::of(&format!("{SILENT}at 250ms crash n3\n"), "present=1");
        let mut times = Vec::new();
        while lab.player.can_turn(true) && times.len() < 10 {
            lab.send(Command::Turn(true));
            times.push(lab.ms());
        }
        assert!(times.ends_with(&[250, 500]), "{times:?}");
        lab.send(Command::Turn(false));
        assert_eq!(lab.ms(), 250);
    }
}
