//! A run as an animation, for the command line and the page: the moments of its frames, and its file.

mod gif;

pub use self::gif::Gif;
use crate::narration::pacing::{self, Caption, Narrator, Progress, reading_time};
use crate::scenario::Say;
use crate::scenario::limits::MAX_EVENTS;
use crate::sim::session::Session;
use crate::types::Time;

/// The length of a frame that shows movement, in milliseconds.
pub const FRAME_MS: u16 = 80;
/// The maximum number of frames.
pub const FRAMES: usize = 600;
/// How long the last frame stays, in hundredths of a second.
pub const END_DELAY: u16 = 200;

/// Moves a run from frame to frame at the pace of the page: captions stay until they are read, and
/// messages can be followed.
pub struct Film {
    captions: Vec<Caption>,
    narrator: Narrator,
    end: Time,
}

impl Film {
    pub fn new(says: &[Say], end: Time) -> Film {
        Film { captions: pacing::captions(says).to_vec(), narrator: Narrator::default(), end }
    }

    /// The time to read the caption of a moment, in hundredths of a second.
    pub fn reading_delay(&self, now: Time) -> u16 {
        let caption = self.captions.iter().rfind(|(at, _)| *at <= now);
        caption.map_or(100, |(_, text)| u16::try_from(reading_time(text) / 10).unwrap_or(u16::MAX))
    }

    /// Goes to the next frame, and returns its length in hundredths of a second. `None` at the end.
    pub fn advance(&mut self, run: &mut dyn Session) -> Option<u16> {
        if run.now() >= self.end {
            return None;
        }
        let frame = (f64::from(FRAME_MS), MAX_EVENTS);
        match self.narrator.advance(run, &self.captions, self.end, frame, &|| false) {
            Progress::Passes(_) => Some(FRAME_MS / 10),
            Progress::Holds => {
                self.narrator.resume();
                Some(self.reading_delay(run.now()))
            }
            Progress::Ended => None,
        }
    }
}
