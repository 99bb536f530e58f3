//! A laboratory for tests, with a clock that stands still, so that no work is divided into slices.

use super::Lab;
use crate::command::Command;
use crate::effect::Effect;
use crate::query::Query;
use crate::shell::Shell;
use crate::source;

/// A question every 100 ms, whose answer takes 20 ms, and three captions.
pub const STORY: &str = "interleave 1\nping nodes=3\nnetwork delay=10ms\n\
                         say 0s \"First.\"\nsay 150ms \"Second.\"\nsay 350ms \"Third.\"\nuntil 500ms\n";
/// The same without captions.
pub const SILENT: &str = "interleave 1\nping nodes=3\nnetwork delay=10ms\nuntil 500ms\n";

impl Lab {
    /// Opens a text, in a page with that query and with *Details*.
    pub fn of(text: &str, query: &str) -> Lab {
        let opened = source::open_text(text).expect("a valid scenario");
        Lab::new(
            opened,
            Shell { details: true, ..Shell::new(Query::parse(query).0, false) },
            || 0.0,
        )
    }

    /// Executes a command and those that it sends.
    pub fn send(&mut self, command: Command) {
        for effect in self.apply(command) {
            if let Effect::Send(next) | Effect::SendLater(_, next) = effect {
                self.send(next);
            }
        }
    }

    /// Takes an action in the format of a scenario.
    pub fn take(&mut self, action: &str) {
        let action = self.read().action(action).expect("a valid action");
        self.send(Command::Act(action));
    }

    /// Goes to a time, in milliseconds.
    pub fn seek_ms(&mut self, ms: u64) {
        self.send(Command::SeekTime(ms * 1_000));
    }

    /// Lets the reader's time pass until no frame is needed.
    pub fn settle(&mut self) {
        assert!((0..10_000).any(|_| !self.advance(100.0).more), "the frames never end");
    }

    /// The time of the run, in milliseconds.
    pub fn ms(&self) -> u64 {
        self.scene.now / 1_000
    }

    /// The text under the stage.
    pub fn caption(&self) -> &str {
        self.scene.caption.as_ref().map_or("", |caption| &caption.text)
    }
}
