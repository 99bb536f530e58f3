//! Actions of the user on the run.

use super::Lab;
use crate::player::effect::Effect;
use crate::player::shell::Notice;
use crate::player::source;
use crate::scenario::action::ActionContext;
use crate::sim::action::Action;

impl Lab {
    /// Takes actions at the present moment, up to the first one that fails. Undo reverts them together.
    pub(super) fn act(&mut self, actions: Vec<Action>) -> Option<String> {
        self.effects.push(Effect::ClaimAddress);
        // A valid draft becomes the run before the action.
        self.run_draft();
        let checkpoint = self.player.checkpoint();
        let (was, draft) = (self.edited_script(), self.shell.script.pending_draft());

        let (mut branched, mut failed) = (false, None);
        let (mut done, mut written) = (Vec::new(), Vec::new());
        for action in actions {
            let line = source::action_line(&action, self.player.session().names());
            match self.player.act(action.clone()) {
                Ok(new) => branched |= new,
                Err(why) => {
                    failed = Some(format!("{line}: {why}"));
                    break;
                }
            }
            done.push(line);
            written.extend(source::recorded_line(self.player.session(), &action));
        }

        let what = done.join(", ");
        if !done.is_empty() {
            self.player.comment();
            self.undo.remember(&what, checkpoint, draft);
            self.update_undo_labels();
            self.show_written(&was, &written);
            self.effects.extend([Effect::TextChanged, Effect::SaveAction]);
        }
        if let Some(text) = failed {
            return self.notify(Notice::new(text, true));
        }

        self.shell.context = None;
        let news = branched && !std::mem::replace(&mut self.knows_branches, true);
        self.shell.notice = news.then(|| {
            Notice::new("This is a new branch. The old run is kept under Branches.", false)
        });
        let tail = if branched { ". A new branch begins." } else { "." };
        Some(what + tail)
    }

    /// Returns the protocol and the nodes that an action in the current run can refer to.
    pub(super) fn action_context(&self) -> Option<ActionContext> {
        let entry = crate::protocols::find(self.player.session().info().id)?;
        Some(ActionContext { entry, names: self.player.session().names() })
    }
}
