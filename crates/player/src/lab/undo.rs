//! Undo and redo of changes to the run.
//!
//! An entry contains the whole run before a change, with its branches and position. Undo restores
//! it and keeps the current run for redo, so that redo repeats no events and gives the same digest.
//! Undo does not remove a new branch: see [`interleave_sim::tree::Tree::restore`].

use std::rc::Rc;

use super::Lab;
use crate::effect::Effect;
use crate::run::Checkpoint;
use crate::script::ParsedScript;
use crate::shell::{UndoLabel, UndoLabels};

/// The maximum number of changes that can be undone.
const DEPTH: usize = 64;
/// The approximate memory limit for their runs. Only runs with very many messages in flight reach it.
const BYTES: usize = 24 << 20;

/// A change that was made or undone.
struct Entry {
    what: Rc<str>,
    /// The run to restore; `None` for a draft that never ran.
    run: Option<Checkpoint>,
    /// The pending draft to restore.
    draft: Option<Rc<ParsedScript>>,
}

/// Everything that can be undone and redone.
#[derive(Default)]
pub struct Undo {
    done: Vec<Entry>,
    undone: Vec<Entry>,
    /// True if the last change is an edit of the text that still continues. It counts as one
    /// change, even if the text has run several times.
    editing: bool,
}

impl Undo {
    /// Records the run before a change.
    pub fn remember(&mut self, what: &str, run: Checkpoint, draft: Option<Rc<ParsedScript>>) {
        self.undone.clear();
        self.editing = false;
        if self.done.len() == DEPTH {
            self.done.remove(0);
        }
        self.done.push(Entry { what: what.into(), run: Some(run), draft });
    }

    /// The same for an edit of the text, which may continue.
    pub fn remember_edit(&mut self, run: Checkpoint) {
        self.undone.clear();
        if !std::mem::replace(&mut self.editing, true) {
            self.remember(EDIT, run, None);
            self.editing = true;
        }
    }

    /// Lets a run forget a small part of what it can compute again, the oldest run first. Returns
    /// false if nothing is left to forget.
    pub(super) fn forget_past(&mut self) -> bool {
        let entries = self.done.iter_mut().chain(&mut self.undone);
        entries.filter_map(|entry| entry.run.as_mut()).any(Checkpoint::forget_one)
    }

    /// Removes the oldest change if the kept runs are too large together. The last change stays.
    pub(super) fn forget_excess(&mut self) -> bool {
        let runs = self.done.iter().filter_map(|entry| entry.run.as_ref());
        self.done.len() > 1
            && runs.map(Checkpoint::memory).sum::<usize>() > BYTES
            && self.forget_one()
    }

    /// Removes the oldest change. Returns false if nothing can be undone or redone.
    pub fn forget_one(&mut self) -> bool {
        let list = if self.done.is_empty() { &mut self.undone } else { &mut self.done };
        let some = !list.is_empty();
        list.drain(..usize::from(some));
        some
    }

    /// Returns true if the last step was any other than opening a scenario.
    pub(super) fn has_change(&self) -> bool {
        self.done.iter().next_back().is_some_and(|entry| !entry.what.starts_with(OPEN))
    }

    /// Each change since the design was opened, with the text before it; the latest first.
    pub(super) fn earlier_designs(&self) -> Vec<(Rc<str>, String)> {
        let own = self.done.iter().rev().take_while(|entry| !entry.what.starts_with(OPEN));
        own.map_while(|entry| Some((entry.what.clone(), entry.run.as_ref()?.design()?))).collect()
    }

    /// Ends an edit, so that further typing starts another one.
    pub fn close_edit(&mut self) {
        self.editing = false;
    }
}

const EDIT: &str = "edit of the text";
/// The beginning of the description of a change that has opened another scenario.
pub(super) const OPEN: &str = "open ";

impl Lab {
    /// Undoes the last change or redoes it. Returns a message for the live region.
    pub(super) fn undo(&mut self, back: bool) -> String {
        let Some(what) = self.travel(back) else {
            return format!("There is nothing to {}.", if back { "undo" } else { "redo" });
        };
        self.update_undo_labels();
        self.effects.extend([Effect::ClaimAddress, Effect::Save]);
        let verb = if back { "Undone" } else { "Redone" };
        format!("{verb}: {what}. {}", self.position())
    }

    /// Goes back or forward by one entry.
    fn travel(&mut self, back: bool) -> UndoLabel {
        let Lab { undo, shell, player, .. } = self;
        undo.editing = false;
        let draft = shell.script.pending_draft();
        if back && draft.is_some() {
            // The last change is a text that does not run: return to the running text.
            undo.undone.push(Entry { what: EDIT.into(), run: None, draft });
            shell.script.set_draft(None);
            return Some(EDIT.into());
        }
        let entry = if back { undo.done.pop() } else { undo.undone.pop() }?;
        shell.script.set_draft(entry.draft);
        if let Some(run) = entry.run {
            let run = Some(player.restore(run));
            let left = Entry { what: entry.what.clone(), run, draft };
            if back {
                undo.undone.push(left)
            } else {
                undo.done.push(left)
            }
            self.adapt_to_run();
        }
        Some(entry.what)
    }

    /// Updates the descriptions of the undo and redo buttons.
    pub(super) fn update_undo_labels(&mut self) {
        let Lab { undo, shell, .. } = self;
        let last = |list: &[Entry]| list.last().map(|entry| entry.what.clone());
        let draft = shell.script.pending_draft().map(|_| EDIT.into());
        shell.undo = UndoLabels { back: draft.or(last(&undo.done)), forth: last(&undo.undone) };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Command;
    use crate::lab::testing::SILENT;
    use crate::script::Input;

    #[test]
    fn undo_and_redo_restore_text_and_digest() {
        let mut lab = Lab::of(SILENT, "");
        lab.seek_ms(250);
        let before = (lab.player.text(), lab.scene.digest);
        lab.take("crash n2");
        let after = (lab.player.text(), lab.scene.digest);
        assert!(after.0.contains("at 250ms crash n2") && after.1 != before.1);
        assert_eq!(lab.shell.undo.back.as_deref(), Some("n2 crashes"));
        lab.send(Command::Undo);
        assert_eq!((lab.player.text(), lab.scene.digest), before);
        lab.send(Command::Redo);
        assert_eq!((lab.player.text(), lab.scene.digest), after);
    }

    /// Tries every order of five steps. The model is a list of texts with a place in it.
    #[test]
    fn undo_and_redo_behave_as_in_a_text_editor() {
        const STEPS: [&str; 4] = ["act early", "act late", "undo", "redo"];
        for number in 0..STEPS.len().pow(5) {
            let steps = [0, 2, 4, 6, 8].map(|shift| STEPS[(number >> shift) % 4]);
            let mut lab = Lab::of(SILENT, "");
            let (mut texts, mut place) = (vec![lab.player.text()], 0_usize);
            for (nth, step) in steps.into_iter().enumerate() {
                match step {
                    "undo" => {
                        lab.send(Command::Undo);
                        place = place.saturating_sub(1);
                    }
                    "redo" => {
                        lab.send(Command::Redo);
                        place = (place + 1).min(texts.len() - 1);
                    }
                    _ => {
                        let action = format!("link n1 > n2 delay={}ms", nth + 1);
                        lab.seek_ms(450);
                        lab.seek_ms(if step == "act early" { 150 } else { 350 });
                        lab.take(&action);
                        assert!(lab.player.text().contains(&action), "{steps:?}");
                        place += 1;
                        texts.truncate(place);
                        texts.push(lab.player.text());
                    }
                }
                assert_eq!(lab.player.text(), texts[place], "{steps:?}");
                let UndoLabels { back, forth } = &lab.shell.undo;
                assert_eq!(back.is_some(), place > 0, "{steps:?}");
                assert_eq!(forth.is_some(), place + 1 < texts.len(), "{steps:?}");
            }
        }
    }

    #[test]
    fn an_action_in_the_past_starts_a_branch_that_undo_keeps() {
        let mut lab = Lab::of(SILENT, "");
        lab.seek_ms(450);
        lab.seek_ms(250);
        lab.take("isolate n3");
        let rows = |lab: &Lab| -> Vec<(String, bool)> {
            lab.scene.branches.iter().map(|row| (row.label.to_string(), row.current)).collect()
        };
        assert_eq!(rows(&lab), [("original run".into(), false), ("n3 is cut off".into(), true)]);
        lab.send(Command::Undo);
        assert_eq!(rows(&lab), [("original run".into(), true), ("n3 is cut off".into(), false)]);
        lab.send(Command::SwitchBranch(1));
        assert!(lab.player.text().contains("isolate n3"));
    }

    #[test]
    fn undo_restores_a_run_that_has_forgotten_its_past() {
        let mut lab = Lab::of(SILENT, "");
        lab.seek_ms(250);
        let early = lab.scene.digest;
        lab.seek_ms(450);
        let late = lab.scene.digest;
        lab.send(Command::OpenText(SILENT.replace("nodes=3", "nodes=4")));
        assert!(lab.undo.forget_past());
        while lab.undo.forget_past() {}
        lab.send(Command::Undo);
        assert_eq!(lab.scene.digest, late);
        lab.seek_ms(250);
        assert_eq!(lab.scene.digest, early);
    }

    #[test]
    fn only_large_runs_shorten_the_list_of_changes() {
        let kept = |text: &str| {
            let mut lab = Lab::of(SILENT, "");
            for _ in 0..3 {
                lab.send(Command::OpenText(text.to_string()));
                lab.seek_ms(2_000);
            }
            while lab.undo.forget_past() || lab.undo.forget_excess() {}
            lab.undo.done.len()
        };
        assert_eq!(kept(SILENT), 3);
        assert_eq!(
            kept(
                "interleave 1\ngossip nodes=64 style=push_pull interval=1ms\nnetwork delay=3600s\n"
            ),
            1
        );
    }

    #[test]
    fn continued_typing_is_one_change() {
        let mut lab = Lab::of(SILENT, "");
        for nodes in ["nodes=4", "nodes=5"] {
            let text = SILENT.replace("nodes=3", nodes);
            lab.send(Command::Script(Input::Write(text.into(), (2, 1), None)));
        }
        assert_eq!(lab.scene.names.servers, 5);
        lab.send(Command::Undo);
        assert_eq!((lab.scene.names.servers, lab.shell.undo.back.clone()), (3, None));
    }
}
