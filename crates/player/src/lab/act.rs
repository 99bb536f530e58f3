//! Actions of the user on the run.

use super::Lab;
use super::undo::Change;
use crate::effect::Effect;
use crate::panes::Tab;
use crate::shell::{Notice, Offer};
use crate::source;
use interleave_scenario::action::ActionContext;
use interleave_sim::action::Action;

impl Lab {
    /// Takes actions at the present moment, up to the first one that fails. Undo reverts them together.
    pub(super) fn act(&mut self, actions: Vec<Action>) -> Option<String> {
        self.effects.push(Effect::ClaimAddress);
        // A valid draft becomes the run before the action.
        self.run_draft();
        let (checkpoint, before) = (self.player.checkpoint(), self.here());
        let (was, draft) = (self.edited_script(), self.shell.script.pending_draft());

        let (mut branched, mut failed) = (false, None);
        let (mut done, mut written) = (Vec::new(), Vec::new());
        for action in actions {
            match self.player.act(action.clone()) {
                Ok(new) => branched |= new,
                Err(why) => {
                    let line = source::action_line(&action, self.player.session().names());
                    let line = self.player.source().scenario.with_names(line);
                    failed = Some(format!("{line}: {why}"));
                    break;
                }
            }
            done.push(self.scene.teller.action(&action));
            let line = source::recorded_line(self.player.session(), &action);
            written.extend(line.map(|line| self.player.source().scenario.with_names(line)));
        }

        let what = done.join(". ");
        if !done.is_empty() {
            self.player.comment();
            self.note_move(before, &what);
            self.undo.remember(Change::Action, &what, checkpoint, draft);
            self.update_undo_labels();
            self.show_written(&was, &written);
            self.effects.extend([Effect::TextChanged, Effect::SaveAction]);
            self.play_aftermath();
        }
        if let Some(text) = failed {
            return self.notify(Notice::new(text, true));
        }

        self.shell.context = None;
        let news = branched && !std::mem::replace(&mut self.knows_branches, true);
        self.shell.notice = news.then(|| match Tab::Branches.shown(&self.shell.query) {
            true => Notice::new(
                "This is a new branch. The old run is kept under Details, in Branches.",
                false,
            ),
            false => Notice::offering("This is a new branch. The old run is kept.", Offer::Undo),
        });
        let tail = if branched { ". A new branch begins." } else { "." };
        Some(what + tail)
    }

    /// Takes the action of a verb. A paused run then plays, because the answer is what follows. With
    /// *Details*, the user may be going from event to event.
    pub(super) fn press_verb(&mut self, index: usize) -> Option<String> {
        let action = self.read().verbs().into_iter().nth(index)?.action?;
        let announcement = self.act(vec![action]);
        let waits = self.shell.reduced_motion || self.shell.details || self.scene.manual;
        if !waits && !self.player.playing() && self.player.play() {
            self.player.hold_caption();
        }
        announcement
    }

    /// Returns the protocol and the nodes that an action in the current run can refer to.
    pub(super) fn action_context(&self) -> Option<ActionContext> {
        let entry = interleave_catalog::find(self.player.session().info().id)?;
        Some(ActionContext { entry, names: self.player.session().names() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::{Command, WATCH_ONLY};
    use crate::lab::testing::{SILENT, STORY};

    #[test]
    fn a_locked_run_refuses_actions() {
        let mut lab = Lab::of(SILENT, "edit=0");
        lab.take("crash n1");
        assert_eq!(lab.player.text(), SILENT);
        assert_eq!(lab.shell.notice.map(|notice| notice.text).as_deref(), Some(WATCH_ONLY));
    }

    #[test]
    fn the_authors_captions_leave_after_an_action_and_after_the_end() {
        let mut lab = Lab::of(STORY, "");
        lab.seek_ms(501);
        assert!(lab.scene.caption.iter().all(|caption| !caption.written));
        lab.seek_ms(250);
        assert_eq!(lab.caption(), "Second.");
        lab.take("cut n1 > n3");
        assert_eq!(lab.caption(), "The link from n1 to n3 is cut.");
        lab.send(Command::Undo);
        assert_eq!(lab.caption(), "Second.");
    }

    #[test]
    fn the_caption_of_a_fault_leaves_when_the_fault_ends() {
        let mut lab = Lab::of(&format!("{SILENT}at 230ms pause n3 for 40ms\n"), "");
        lab.seek_ms(260);
        assert_eq!(lab.caption(), "n3 pauses for 40ms.");
        lab.seek_ms(280);
        assert_eq!(lab.caption(), "");
    }

    #[test]
    fn a_violation_says_what_happened_also_in_the_future() {
        let mut lab = Lab::of(&format!("{SILENT}flaw answer_unasked\n"), "");
        lab.seek_ms(125);
        let sentence = "Answer 2 arrived, but no question has that number.";
        assert_eq!(lab.caption(), sentence);
        let event = lab.scene.event.clone().expect("an event");
        lab.send(Command::Seek(0));
        assert!(lab.scene.teller.details(&event).starts_with(sentence));
    }

    #[test]
    fn captions_use_the_names_of_nodes() {
        let mut lab = Lab::of(&format!("{SILENT}given n2 name Bob\n"), "");
        lab.take("isolate n2");
        assert_eq!(lab.caption(), "Bob is cut off.");
    }

    #[test]
    fn no_action_of_the_library_is_told_as_its_line() {
        for entry in interleave_scenario::library::all() {
            let lab = Lab::of(entry.text, "");
            for done in &lab.player.session().setup().script {
                let told = lab.scene.teller.action(&done.action);
                let line = source::action_line(&done.action, lab.scene.names);
                let is_typed =
                    matches!(done.action, Action::Request { .. } | Action::Command { .. });
                let is_plain = is_typed || !told.contains(['_', '>', '|', '=', '#']);
                assert!(is_plain && told != line, "{}: {told}", entry.id);
            }
        }
    }

    #[test]
    fn an_action_waits_for_a_round_time_unless_an_event_comes_first() {
        for (us, time) in [(123_456, "130ms"), (113_456, "114ms"), (119_456, "119456us")] {
            let mut lab = Lab::of(SILENT, "");
            lab.send(Command::SeekTime(us));
            lab.take("heal");
            assert_eq!(Ok(lab.scene.now), interleave_scenario::units::read_time(time));
        }
    }
}
