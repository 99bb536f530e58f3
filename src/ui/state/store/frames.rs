//! Animation frames: each advances the run, publishes changes and paints the stage.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::{Rc, Weak};

use super::{Paint, Store};
use crate::ui::hooks::browser;
use crate::ui::hooks::frames::Frames;

/// The state of painting.
#[derive(Default)]
pub(super) struct Screen {
    frames: OnceCell<Frames>,
    /// The functions that paint each frame.
    painters: RefCell<Vec<Weak<Paint>>>,
    /// The number of changes of the colours.
    colours: Cell<u32>,
    /// Whether the next frame must draw the stage.
    stale: Cell<bool>,
    /// True if the last frame has left its changes for this one to publish.
    has_skipped: Cell<bool>,
    /// True while the page is hidden.
    hidden: Cell<bool>,
}

impl Store {
    pub(super) fn start_frames(&self) {
        let weak = Rc::downgrade(&self.0);
        let tick = move |dt| weak.upgrade().is_some_and(|inner| Store(inner).tick(dt));
        self.0.screen.frames.get_or_init(|| Frames::new(tick));
    }

    /// Calls `paint` in every frame, for as long as it exists.
    pub fn on_frame(&self, paint: &Rc<Paint>) {
        let mut painters = self.0.screen.painters.borrow_mut();
        painters.retain(|painter| painter.strong_count() > 0);
        painters.push(Rc::downgrade(paint));
        drop(painters);
        self.request_frame();
    }

    /// Requests a frame, unless the page is hidden.
    pub fn request_frame(&self) {
        self.0.screen.stale.set(true);
        self.schedule_frame();
    }

    /// Requests a frame that does not repaint the stage.
    pub fn schedule_frame(&self) {
        if let Some(frames) = self.0.screen.frames.get().filter(|_| !self.0.screen.hidden.get()) {
            frames.request();
        }
    }

    /// Stops the frames while the page is hidden, and continues afterwards.
    pub fn set_visible(&self, visible: bool) {
        self.0.screen.hidden.set(!visible);
        if visible {
            self.request_frame();
        } else if let Some(frames) = self.0.screen.frames.get() {
            frames.cancel();
        }
    }

    /// Reports that the colours have changed.
    pub fn repaint(&self) {
        self.0.screen.colours.set(self.colours() + 1);
        self.request_frame();
    }

    /// The number of changes of the colours, by which painters know when to read them again.
    pub fn colours(&self) -> u32 {
        self.0.screen.colours.get()
    }

    /// The number of frames so far.
    pub fn frame_count(&self) -> u32 {
        self.0.screen.frames.get().map_or(0, Frames::count)
    }

    /// Paints the current picture `times` times, and returns the average time in milliseconds.
    pub fn time_paint(&self, times: u32) -> f64 {
        let begin = browser::now_ms();
        (0..times).for_each(|_| self.paint(true));
        (browser::now_ms() - begin) / f64::from(times.max(1))
    }

    fn paint(&self, changed: bool) {
        let painters = self.0.screen.painters.borrow();
        let painters: Vec<Rc<Paint>> = painters.iter().filter_map(Weak::upgrade).collect();
        painters.iter().for_each(|paint| paint(changed));
    }

    /// Executes a frame. Returns true if another one is needed.
    fn tick(&self, dt: f64) -> bool {
        let frame = self.0.lab.borrow_mut().advance(dt);
        // Of dense frames, each paints the messages, but only every second one renders the rest.
        let is_owed = self.0.screen.has_skipped.take();
        if frame.moved || frame.noted || is_owed {
            self.update_model(false);
            match frame.is_dense && !is_owed {
                true => self.0.screen.has_skipped.set(true),
                false => self.publish(),
            }
        }
        if frame.moved {
            self.save_hash();
        }
        if frame.paints {
            self.paint(self.0.screen.stale.replace(frame.animated) || frame.moved);
        }
        frame.more
    }
}
