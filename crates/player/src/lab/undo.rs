//! Undo and redo of changes to the run.
//!
//! An entry contains the whole run before a change, with its branches and position. Undo restores
//! it and keeps the current run for redo, so that redo repeats no events and gives the same digest.
//! Undo does not remove a new branch: see [`interleave_sim::tree::Tree::restore`].
//!
//! To save memory, old entries shrink, but no work is lost. The run before an action is deleted,
//! because the run after it contains all of it. Any other run shrinks to its texts.

use std::mem;
use std::rc::Rc;

use super::Lab;
use crate::effect::Effect;
use crate::run::{Checkpoint, stored};
use crate::script::ParsedScript;
use crate::shell::{Notice, Offer, UndoLabels};
use crate::unsent::Unsent;

/// The maximum number of changes whose runs are kept whole.
const DEPTH: usize = 64;
/// The approximate memory limit for those runs. Only runs with very many messages in flight reach it.
const BYTES: usize = 24 << 20;

const EDIT: &str = "edit of the text";

/// The kind of a change.
pub(super) enum Change {
    /// An action, which only adds to the run.
    Action,
    /// Another text for the same scenario.
    Edit,
    /// Another scenario. It holds the unsent input of the run that is not shown.
    Opening(Unsent),
}

/// A change that was made or undone.
struct Entry {
    change: Change,
    what: Rc<str>,
    run: Kept,
    /// The pending draft to restore.
    draft: Option<Rc<ParsedScript>>,
}

/// The run that an entry restores.
enum Kept {
    /// The change is a draft that never ran.
    Nothing,
    Whole(Checkpoint),
    Texts(Vec<String>),
}

impl Entry {
    fn whole(&self) -> Option<&Checkpoint> {
        if let Kept::Whole(run) = &self.run { Some(run) } else { None }
    }

    fn whole_mut(&mut self) -> Option<&mut Checkpoint> {
        if let Kept::Whole(run) = &mut self.run { Some(run) } else { None }
    }

    /// Keeps only the texts of its run. Returns false if it has no whole run.
    fn shrink(&mut self) -> bool {
        let Some(run) = self.whole_mut() else { return false };
        self.run = Kept::Texts(run.stored());
        true
    }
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
    pub(super) fn remember(
        &mut self,
        change: Change,
        what: &str,
        run: Checkpoint,
        draft: Option<Rc<ParsedScript>>,
    ) {
        self.undone.clear();
        self.editing = false;
        self.done.push(Entry { change, what: what.into(), run: Kept::Whole(run), draft });
        if self.whole_runs().count() > DEPTH {
            self.shrink_one();
        }
    }

    /// Makes undo pass over the run before the last change.
    pub(super) fn skip_last(&mut self) {
        self.done.pop();
    }

    /// The same for typing in the script editor, which may continue.
    pub fn remember_typing(&mut self, run: Checkpoint) {
        self.undone.clear();
        if !self.editing {
            self.remember(Change::Edit, EDIT, run, None);
            self.editing = true;
        }
    }

    fn whole_runs(&self) -> impl Iterator<Item = &Checkpoint> {
        self.done.iter().filter_map(Entry::whole)
    }

    /// Lets a run forget a small part of what it can compute again, the oldest run first. Returns
    /// false if nothing is left to forget.
    pub(super) fn forget_past(&mut self) -> bool {
        let entries = self.done.iter_mut().chain(&mut self.undone);
        entries.filter_map(Entry::whole_mut).any(Checkpoint::forget_one)
    }

    /// Shrinks the oldest whole run if they are too large together. The last one stays.
    pub(super) fn shrink_excess(&mut self) -> bool {
        self.whole_runs().count() > 1
            && self.whole_runs().map(Checkpoint::memory).sum::<usize>() > BYTES
            && self.shrink_one()
    }

    /// Shrinks the oldest whole run. Returns false if there is none.
    pub(super) fn shrink_one(&mut self) -> bool {
        let Some(oldest) = self.done.iter().position(|entry| entry.whole().is_some()) else {
            return self.undone.iter_mut().any(Entry::shrink);
        };
        match self.done[oldest].change {
            Change::Action => drop(self.done.remove(oldest)),
            Change::Edit | Change::Opening(_) => _ = self.done[oldest].shrink(),
        }
        true
    }

    /// The changes since the scenario was opened, the latest first.
    fn since_opening(&self) -> impl Iterator<Item = &Entry> {
        self.done.iter().rev().take_while(|entry| !matches!(entry.change, Change::Opening(_)))
    }

    /// Returns true if the scenario was changed after it was opened.
    pub(super) fn has_change(&self) -> bool {
        self.since_opening().next().is_some()
    }

    /// Each change since the design was opened, with the text before it; the latest first.
    pub(super) fn earlier_designs(&self) -> Vec<(Rc<str>, String)> {
        let design = |entry: &Entry| Some((entry.what.clone(), entry.whole()?.design()?));
        self.since_opening().map_while(design).collect()
    }

    /// Ends an edit, so that further typing starts another one.
    pub fn close_edit(&mut self) {
        self.editing = false;
    }
}

impl Lab {
    /// Returns true if the run holds something that the user has made.
    pub(super) fn has_work(&self) -> bool {
        self.undo.has_change()
            || self.scene.branches.len() > 1
            || self.shell.script.pending_draft().is_some()
            || self.player.source().is_changed_free_play()
    }

    /// Records the run that a changed text has replaced. A pending draft stays in the editor.
    pub(super) fn remember_edit(&mut self, what: &str, left: Checkpoint) {
        let draft = self.shell.script.pending_draft();
        self.shell.notice = None;
        self.keep_branches(&left);
        self.undo.remember(Change::Edit, what, left, draft.clone());
        self.shell.script.set_draft(draft);
    }

    /// A changed text has only one branch. Undo and the browser's Back return to the others.
    pub(super) fn keep_branches(&mut self, left: &Checkpoint) {
        if left.has_branches() {
            self.shell.notice = Some(branches_notice());
            self.effects.push(Effect::KeepInHistory);
        }
    }

    /// Closes a notice whose button would now undo another change than the one that it tells of.
    pub(super) fn withdraw_undo_offer(&mut self) {
        self.shell.notice.take_if(|notice| notice.offer == Some(Offer::Undo));
    }

    /// Undoes the last change or redoes it. Returns a message for the live region.
    pub(super) fn undo(&mut self, back: bool) -> Option<String> {
        self.withdraw_undo_offer();
        let what = match self.travel(back) {
            Ok(Some(what)) => what,
            Ok(None) => {
                return Some(format!(
                    "There is nothing to {}.",
                    if back { "undo" } else { "redo" }
                ));
            }
            Err(why) => {
                self.update_undo_labels();
                return self.notify(Notice::new(why, true));
            }
        };
        self.update_undo_labels();
        self.effects.extend([Effect::ClaimAddress, Effect::Save]);
        let verb = if back { "Undone" } else { "Redone" };
        Some(format!("{verb}: {what}. {}", self.position()))
    }

    /// Goes back or forward by one entry, and returns its description.
    fn travel(&mut self, back: bool) -> Result<Option<Rc<str>>, &'static str> {
        let Lab { undo, shell, player, .. } = self;
        undo.editing = false;
        let draft = shell.script.pending_draft();
        if back && draft.is_some() {
            // The last change is a text that does not run: return to the running text.
            let (change, run) = (Change::Edit, Kept::Nothing);
            undo.undone.push(Entry { change, what: EDIT.into(), run, draft });
            shell.script.set_draft(None);
            return Ok(Some(EDIT.into()));
        }
        let (from, to) = match back {
            true => (&mut undo.done, &mut undo.undone),
            false => (&mut undo.undone, &mut undo.done),
        };
        let Some(Entry { mut change, what, run, draft: kept }) = from.pop() else {
            return Ok(None);
        };
        let left = match run {
            Kept::Nothing => None,
            Kept::Whole(run) => Some(player.restore(run)),
            Kept::Texts(texts) => {
                let why = "Cannot restore that run: it exceeds the limits of a scenario.";
                Some(player.open(stored::open(&texts).ok_or(why)?))
            }
        };
        shell.script.set_draft(kept);
        if let Change::Opening(unsent) = &mut change {
            mem::swap(unsent, &mut shell.unsent);
        }
        if let Some(left) = left {
            to.push(Entry { change, what: what.clone(), run: Kept::Whole(left), draft });
            self.adapt_to_run();
        }
        Ok(Some(what))
    }

    /// Updates the descriptions of the undo and redo buttons.
    pub(super) fn update_undo_labels(&mut self) {
        let Lab { undo, shell, .. } = self;
        let last = |list: &[Entry]| list.last().map(|entry| entry.what.clone());
        let draft = shell.script.pending_draft().map(|_| EDIT.into());
        shell.undo = UndoLabels { back: draft.or(last(&undo.done)), forth: last(&undo.undone) };
    }
}

/// The notice for a change of the text that has left branches behind.
pub(super) fn branches_notice() -> Notice {
    Notice::offering(
        "The changed run has only this branch. Undo brings back the others.",
        Offer::Undo,
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Command;
    use crate::lab::testing::SILENT;
    use crate::script::Input;
    use crate::tuning::Setting;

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
    fn only_large_runs_shrink_to_their_texts() {
        let kept = |text: &str| {
            let mut lab = Lab::of(SILENT, "");
            for _ in 0..3 {
                lab.send(Command::OpenText(text.to_string()));
                lab.seek_ms(2_000);
            }
            while lab.undo.forget_past() || lab.undo.shrink_excess() {}
            assert_eq!(lab.undo.done.len(), 3);
            lab.undo.whole_runs().count()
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

    /// Takes an action in the past, so that the run gets a further branch.
    fn branch(lab: &mut Lab, action: &str) {
        lab.send(Command::SwitchBranch(0));
        lab.seek_ms(450);
        lab.seek_ms(250);
        lab.take(action);
    }

    fn offer(lab: &Lab) -> Option<Offer> {
        lab.shell.notice.clone()?.offer
    }

    #[test]
    fn no_number_of_branches_or_changes_deletes_a_branch() {
        let mut lab = Lab::of(SILENT, "");
        for delay in 1..=2 * DEPTH {
            branch(&mut lab, &format!("link n1 > n2 delay={delay}ms"));
        }
        let before = (lab.player.stored(), lab.scene.digest);
        assert_eq!(lab.scene.branches.len(), 2 * DEPTH + 1);
        for seed in 0..2 * DEPTH {
            let text = format!("{SILENT}seed {seed}\n");
            lab.send(Command::Revise { text, what: String::new() });
        }
        assert_eq!(lab.undo.whole_runs().count(), DEPTH);
        (0..2 * DEPTH).for_each(|_| lab.send(Command::Undo));
        assert_eq!((lab.player.stored(), lab.scene.digest), before);
    }

    #[test]
    fn every_change_of_the_text_offers_the_branches_that_it_leaves_behind() {
        let text = SILENT.replace("nodes=3", "nodes=4");
        for command in [
            Command::Tune(Setting::Param("interval", "30ms".into())),
            Command::Revise { text: text.clone(), what: String::new() },
            Command::Rerun(text.clone()),
            Command::Script(Input::Write(text.into(), (1, 1), None)),
        ] {
            let mut lab = Lab::of(SILENT, "");
            lab.send(command.clone());
            assert_eq!(lab.shell.notice, None, "{command:?}");

            let mut lab = Lab::of(SILENT, "");
            branch(&mut lab, "crash n2");
            lab.send(command.clone());
            assert_eq!((lab.scene.branches.len(), offer(&lab)), (1, Some(Offer::Undo)));
            lab.send(Command::Undo);
            assert_eq!((lab.scene.branches.len(), offer(&lab)), (2, None), "{command:?}");
        }
    }

    #[test]
    fn a_page_without_a_header_offers_undo_when_work_goes() {
        let shorter = Command::Revise { text: SILENT.into(), what: String::new() };
        for command in [Command::OpenText(SILENT.into()), shorter] {
            for (query, acts, wanted) in
                [("embed=1", true, Some(Offer::Undo)), ("embed=1", false, None), ("", true, None)]
            {
                let mut lab = Lab::of(SILENT, query);
                if acts {
                    lab.take("crash n2");
                }
                lab.send(command.clone());
                assert_eq!(offer(&lab), wanted, "{query} {command:?}");
            }
        }
    }

    #[test]
    fn that_offer_leads_back_past_runs_that_were_only_looked_at() {
        let mut lab = Lab::of(SILENT, "embed=1");
        lab.take("crash n2");
        let work = lab.player.text();
        for nodes in ["nodes=4", "nodes=5", "nodes=6"] {
            lab.send(Command::OpenText(SILENT.replace("nodes=3", nodes)));
            assert_eq!(offer(&lab), Some(Offer::Undo));
            lab.send(Command::Notify("Loading…".into(), false));
        }
        lab.send(Command::Undo);
        assert_eq!(lab.player.text(), work);
    }

    #[test]
    fn the_notice_of_a_branch_names_its_tab_only_if_the_page_has_it() {
        for (query, names_tab) in [("", true), ("embed=1", false)] {
            let mut lab = Lab::of(SILENT, query);
            branch(&mut lab, "crash n2");
            let notice = lab.shell.notice.expect("a notice");
            assert_eq!(notice.text.contains("Branches"), names_tab);
            assert_eq!(notice.offer.is_some(), !names_tab);
        }
    }

    #[test]
    fn unsent_input_stays_with_its_run() {
        let mut lab = Lab::of(SILENT, "");
        lab.send(Command::Type("sql".into(), Some("SELECT 1".into())));
        for (command, is_there) in [
            (Command::Rerun(SILENT.replace("nodes=3", "nodes=4")), true),
            (Command::OpenText(SILENT.into()), false),
            (Command::Undo, true),
            (Command::Redo, false),
        ] {
            lab.send(command);
            assert_eq!(lab.shell.unsent.get("sql").is_some(), is_there);
        }
    }
}
