//! Takes actions for lessons and embedding pages, which write them as a scenario does.

use super::{Command, Store};

impl Store {
    /// Takes an action in the format of a scenario. If it fails, the user sees the reason.
    pub fn take_action(&self, text: &str) -> Result<(), String> {
        self.send(match self.read(|run| run.action(text)) {
            Ok(action) => Command::Act(action),
            Err(why) => Command::Notify(why, true),
        });
        match self.page().notice.as_ref().filter(|notice| notice.is_error) {
            Some(notice) => Err(notice.text.to_string()),
            None => Ok(()),
        }
    }

    /// The same, and then plays the run, so that the user sees the effect.
    pub fn try_action(&self, text: &str) {
        if self.take_action(text).is_ok() {
            self.send(Command::Watch);
        }
    }
}
