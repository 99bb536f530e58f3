//! Shows moments of a lesson, and takes actions for lessons and embedding pages.

use super::{Command, Store};
use crate::scenario::action::{ActionContext, parse_action};
use crate::sim::action::Action;
use crate::ui::state::command::Presentation;
use crate::ui::state::source;

impl Store {
    /// Shows a moment of a scenario. The run starts again, without the reader's changes.
    pub(super) fn present(&self, shown: &Presentation) -> Option<String> {
        let opened = match source::open_text(&shown.scenario) {
            Ok(opened) => opened,
            Err(broken) => return broken.problems.first().map(|line| line.to_string()),
        };
        let mut shell = self.0.shell.borrow_mut();
        let mut player = self.0.player.borrow_mut();
        player.replace(opened.tree, opened.source, false);
        player.guide();
        player.seek_time(shown.at);
        if let Some(time) = shown.play_to {
            player.play_to(time);
        }
        drop(player);
        shell.selection = None;
        shell.notice = None;
        self.adapt_to_run(&mut shell);
        None
    }

    /// Takes an action in the format of a scenario. If it fails, the user sees the reason.
    pub fn take_action(&self, text: &str) -> Result<(), String> {
        self.send(match self.read_action(text) {
            Ok(action) => Command::Act(action),
            Err(why) => Command::Notify(why, true),
        });
        match self.shell(|shell| shell.notice.clone()).filter(|notice| notice.is_error) {
            Some(notice) => Err(notice.text.to_string()),
            None => Ok(()),
        }
    }

    /// The same, and then plays the run, so that the user sees the effect.
    pub fn try_action(&self, text: &str) {
        if self.take_action(text).is_ok() && !self.with_player(|player| player.playing()) {
            self.send(Command::Toggle);
            self.with_player(|player| player.hold_caption());
            self.publish(None);
        }
    }

    fn read_action(&self, text: &str) -> Result<Action, String> {
        let context = self.action_context().ok_or("unknown protocol")?;
        parse_action(text, context).map_err(|error| error.text())
    }

    /// Returns the protocol and the nodes that an action in the current run can refer to.
    pub(super) fn action_context(&self) -> Option<ActionContext> {
        let player = self.0.player.borrow();
        let entry = crate::protocols::find(player.session().info().id)?;
        Some(ActionContext { entry, names: player.session().names() })
    }
}
