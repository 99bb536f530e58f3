//! The loop of animation frames. It runs only while a component has requested a frame, so a page
//! that is paused, hidden or at rest uses no processor time.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;

/// Executes one frame. Gets the milliseconds since the last one, and returns true to request another.
type Tick = Box<dyn Fn(f64) -> bool>;

/// The browser's callback.
type Frame = Closure<dyn FnMut(f64)>;

/// The loop.
#[derive(Clone)]
pub struct Frames(Rc<Inner>);

struct Inner {
    tick: Tick,
    closure: RefCell<Option<Frame>>,
    handle: Cell<Option<i32>>,
    last: Cell<Option<f64>>,
    count: Cell<u32>,
}

/// A frame after a pause counts as this long, in milliseconds.
const FIRST_FRAME_MS: f64 = 1000.0 / 60.0;
/// A frame never counts for more than this: a page that hung does not jump.
const LONGEST_FRAME_MS: f64 = 100.0;

impl Frames {
    /// Returns a loop that is not running.
    pub fn new(tick: impl Fn(f64) -> bool + 'static) -> Frames {
        let inner = Rc::new(Inner {
            tick: Box::new(tick),
            closure: RefCell::new(None),
            handle: Cell::new(None),
            last: Cell::new(None),
            count: Cell::new(0),
        });
        let weak = Rc::downgrade(&inner);
        let closure = Frame::new(move |now: f64| {
            if let Some(inner) = weak.upgrade() {
                Frames(inner).run(now);
            }
        });
        *inner.closure.borrow_mut() = Some(closure);
        Frames(inner)
    }

    /// Requests a frame. Several requests lead to a single one.
    pub fn request(&self) {
        if self.0.handle.get().is_some() {
            return;
        }
        let closure = self.0.closure.borrow();
        let (Some(window), Some(closure)) = (web_sys::window(), closure.as_ref()) else { return };
        let handle = window.request_animation_frame(closure.as_ref().unchecked_ref());
        self.0.handle.set(handle.ok());
    }

    /// Cancels the requested frame.
    pub fn cancel(&self) {
        self.0.last.set(None);
        if let (Some(window), Some(handle)) = (web_sys::window(), self.0.handle.take()) {
            let _ = window.cancel_animation_frame(handle);
        }
    }

    /// The number of frames so far.
    pub fn count(&self) -> u32 {
        self.0.count.get()
    }

    fn run(&self, now: f64) {
        self.0.handle.set(None);
        self.0.count.set(self.0.count.get().wrapping_add(1));
        let dt = self.0.last.get().map_or(FIRST_FRAME_MS, |last| now - last);
        if (self.0.tick)(dt.clamp(0.0, LONGEST_FRAME_MS)) {
            self.0.last.set(Some(now));
            self.request();
        } else {
            self.0.last.set(None);
        }
    }
}
