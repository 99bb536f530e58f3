//! Runs a changed text in place of the present one, as an edit of a design does.

use super::Lab;
use crate::player::effect::Effect;
use crate::player::passage::{Passage, Sequel};
use crate::player::shell::Notice;
use crate::player::source;
use crate::scenario::limits::MAX_TIME;

impl Lab {
    /// Replaces the text as one step of undo, and shows the effect: the new run goes to the present
    /// moment and plays if the old one did. A run that has not begun starts.
    pub(super) fn revise(&mut self, text: &str, what: &str) -> Option<String> {
        let guard = self.player.passage().and_then(|passage| passage.guard.as_ref());
        if let Some(Err(why)) = guard.map(|guard| guard.check(&self.player.text(), text)) {
            return self.notify(Notice::new(why, true));
        }
        self.effects.push(Effect::ClaimAddress);
        let opened = match source::open_text(text) {
            Ok(opened) => opened,
            Err(broken) => return self.notify(Notice::new(broken.problems.join("\n"), true)),
        };

        let (now, plays) = self.player.heading();
        let end = opened.source.scenario.until;
        let left = self.player.replace(opened.tree, opened.source, false);
        // Of a design and its new copy, the user edits the copy.
        if !self.shell.pair && self.player.session().beside().is_some() {
            self.player.switch_lane();
        }
        let closed = self.player.passage().filter(|passage| passage.sequel != Sequel::Free);
        let stop = closed.map_or(MAX_TIME, Passage::to);
        let is_still = now == 0 && self.shell.reduced_motion;
        self.player.seek_time(if is_still { stop.min(end) } else { now.min(end) });
        if (plays || now == 0) && now < end && !is_still {
            self.player.play_to(stop);
        }

        let draft = self.shell.script.pending_draft();
        self.undo.remember(what, left, draft.clone());
        self.shell.script.set_draft(draft);
        self.shell.notice = None;
        self.adapt_to_run();
        self.update_undo_labels();
        self.effects.push(Effect::SaveAction);
        Some(format!("{what}."))
    }
}
