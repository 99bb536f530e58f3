//! Executes a frame: advances the run, paints the stage and publishes changes.

use std::rc::{Rc, Weak};

use super::{ANNOUNCE_EVERY_MS, PROGRESS_EVERY_MS, Paint, Store, THROTTLE_MS};
use crate::sim::info::MarkKind;
use crate::sim::memory;
use crate::ui::hooks::browser;
use crate::ui::state::describe;
use crate::ui::state::scene::Scene;
use crate::ui::state::seek::Slice;

impl Store {
    /// Calls `paint` in every frame, for as long as it exists.
    pub fn on_frame(&self, paint: &Rc<Paint>) {
        let mut painters = self.0.painters.borrow_mut();
        painters.retain(|painter| painter.strong_count() > 0);
        painters.push(Rc::downgrade(paint));
        drop(painters);
        self.request_frame();
    }

    pub(super) fn paint(&self, changed: bool) {
        let painters = self.0.painters.borrow();
        let painters: Vec<Rc<Paint>> = painters.iter().filter_map(Weak::upgrade).collect();
        painters.iter().for_each(|paint| paint(changed));
    }

    /// Requests a frame, unless the page is hidden.
    pub fn request_frame(&self) {
        self.0.stale.set(true);
        self.schedule_frame();
    }

    /// Requests a frame that does not repaint the stage.
    pub fn schedule_frame(&self) {
        if self.0.hidden.get() {
            return;
        }
        if let Some(frames) = &*self.0.frames.borrow() {
            frames.request();
        }
    }

    pub(super) fn tick(&self, dt: f64) -> bool {
        let sought = self.0.player.borrow().seeking();
        if !sought {
            self.make_room();
        }
        let advance = self.0.player.borrow_mut().advance(dt);
        if self.0.player.borrow().seeking() {
            // The picture does not change until the run has arrived.
            self.show_progress();
            return true;
        }
        if advance.changed {
            let was = self.0.scene.borrow().clone();
            self.refresh_scene();
            self.save_hash();
            let rests = !self.0.player.borrow().playing();
            let stopped = rests && (sought || was.playing);
            if stopped {
                self.end_progress();
            }
            let announcement =
                if stopped || !rests { self.playback_announcement(&was) } else { None };
            self.notify_listener(self.report_failure().or(announcement));
        }
        let is_checking = self.advance_check();
        let (playing, holds) = self.with_player(|player| (player.playing(), player.holds()));
        // With reduced motion, the stage shows one state after the other without movement between them.
        let more = advance.more || advance.changed || is_checking;
        if playing && !advance.changed && self.0.shell.borrow().reduced_motion {
            return more;
        }
        // While the reader reads a caption, the picture does not move.
        self.paint(self.0.stale.replace(advance.more && !holds) || advance.changed);
        // After a change, the page may need results that take some time.
        more
    }

    /// Continues the check of the clients' history. Returns true if it needs another frame.
    pub(super) fn advance_check(&self) -> bool {
        if !self.0.analyzer.borrow().is_checking() {
            return false;
        }
        if self.0.analyzer.borrow_mut().advance_check(&Slice::begin(browser::now_ms)) {
            self.end_progress();
            self.0.shell.borrow_mut().stamp += 1;
            self.notify_listener(None);
        } else {
            self.show_progress();
        }
        true
    }

    /// If memory is short, branches forget their past, and the oldest changes can no longer be undone.
    pub(super) fn make_room(&self) {
        if memory::used() < memory::SHORT {
            return;
        }
        let slice = Slice::begin(browser::now_ms);
        let (mut player, mut undo) = (self.0.player.borrow_mut(), self.0.undo.borrow_mut());
        let mut forgot = false;
        while memory::used() > memory::SHORT && !slice.over() {
            if player.forget_one() {
                continue;
            }
            if !undo.forget_one() {
                break;
            }
            forgot = true;
        }
        drop((player, undo));
        if forgot {
            self.update_undo_labels();
        }
    }

    pub(super) fn show_progress(&self) {
        let now = browser::now_ms();
        if now - self.0.progress_at.get() < PROGRESS_EVERY_MS {
            return;
        }
        self.0.progress_at.set(now);
        let progress = self.0.player.borrow().progress();
        let progress = progress.or_else(|| self.0.analyzer.borrow().progress());
        if progress.is_some() {
            // Nothing else has changed, so the shell keeps its stamp.
            self.0.shell.borrow_mut().progress = progress;
            self.notify_listener(None);
        }
    }

    pub(super) fn end_progress(&self) {
        self.0.shell.borrow_mut().progress = None;
    }

    pub(super) fn refresh_scene(&self) {
        let mut player = self.0.player.borrow_mut();
        let service = player.source().service;
        let scene = Rc::new(player.scene(service));
        let now = browser::now_ms();
        // The countdown of a caption starts at its first frame.
        let caption = scene.captions != self.0.throttled.borrow().captions;
        if !scene.playing || caption || now - self.0.throttled_at.get() >= THROTTLE_MS {
            self.0.throttled_at.set(now);
            *self.0.throttled.borrow_mut() = scene.clone();
        }
        *self.0.scene.borrow_mut() = scene;
        let branch = player.branch();
        drop(player);
        self.0.shell.borrow_mut().diagram.follow(&self.0.scene.borrow());
        self.0.analyzer.borrow_mut().sync_branch(branch, &mut self.0.shell.borrow_mut().analysis);
        self.schedule_search();
    }

    /// While the run plays, the live region only announces the scrubber's marks, and rarely.
    pub(super) fn playback_announcement(&self, was: &Scene) -> Option<String> {
        let scene = self.0.scene.borrow().clone();
        if !scene.playing {
            return Some(self.position());
        }
        let now = browser::now_ms();
        if scene.captions.hold.is_some() && scene.caption != was.caption {
            self.0.announced_at.set(now);
            return scene.caption.as_ref().map(|caption| caption.text.to_string());
        }
        let worth = |kind| matches!(kind, MarkKind::Leadership | MarkKind::Violation);
        let mark =
            scene.marks.iter().rev().find(|mark| worth(mark.kind) && mark.step <= scene.step);
        let mark = mark.filter(|mark| mark.step > was.step)?;
        if now - self.0.announced_at.get() < ANNOUNCE_EVERY_MS {
            return None;
        }
        self.0.announced_at.set(now);
        let mut player = self.0.player.borrow_mut();
        let event = player.session_mut().event(mark.step)?;
        Some(describe::sentence(&event, scene.info, scene.names))
    }
}
