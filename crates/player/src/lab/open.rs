//! Replaces the run by another one.

use std::rc::Rc;

use super::Lab;
use super::revise::outcome_time;
use super::undo::{Change, branches_notice};
use crate::analysis::{Analysis, Analyzer};
use crate::command::Presentation;
use crate::effect::Effect;
use crate::panes::Dialog;
use crate::passage::Sequel;
use crate::played::Turns;
use crate::scene::Selection;
use crate::shell::{Notice, Offer, StageOnly};
use crate::source::{self, OpenError, Opened};
use crate::stage::StageState;
use interleave_lesson::hand_in;
use interleave_scenario::link::Position;

impl Lab {
    /// Shows another run, or the dialog that says why it cannot be opened.
    pub(super) fn open(&mut self, opened: Result<Opened, OpenError>) -> Option<String> {
        let opened = match opened {
            Ok(opened) => opened,
            Err(broken) => return self.offer_repair(broken),
        };
        let (has_header, has_work) = (self.shell.has_header(), self.has_work());
        self.shell.notice = opened.source.notice().map(|text| Notice::new(text, false));
        let change = Change::Opening(std::mem::take(&mut self.shell.unsent));
        let announcement = self.show(change, &format!("open {}", opened.source.title), opened);
        // Without a header, only a notice leads back. So it skips the runs that were only looked at.
        if !has_header && !has_work {
            self.undo.skip_last();
            self.update_undo_labels();
        }
        if !has_header && self.shell.undo.back.is_some() {
            self.shell.notice.get_or_insert_with(replaced_notice);
        }
        announcement
    }

    /// Opens a new exercise after its last move, with its form.
    pub(super) fn open_exercise(&mut self, text: &str) -> Option<String> {
        let opened = match source::open_text(text) {
            Ok(opened) => opened,
            Err(broken) => return self.offer_repair(broken),
        };
        // Only *Set up* asks first. The list of subjects in the form does not.
        let is_sudden = self.has_work() && self.shell.dialog != Some(Dialog::NewExercise);
        let at = outcome_time(&opened.source.scenario).map(|at| Position { at, events: None });
        let announcement = self.open(Ok(Opened { at, ..opened }));
        self.shell.notice = is_sudden.then(replaced_notice);
        self.shell.setting_up = true;
        announcement
    }

    /// Opens a changed text at the current moment.
    pub(super) fn rerun(&mut self, text: &str) -> Option<String> {
        let opened = match source::open_text(text) {
            Ok(opened) => Opened { at: self.player.position(), ..opened },
            Err(broken) => return self.offer_repair(broken),
        };
        self.shell.notice = (self.scene.branches.len() > 1).then(branches_notice);
        self.show(Change::Edit, "change of the scenario", opened)
    }

    /// Replaces the run as one step of undo.
    fn show(&mut self, change: Change, what: &str, opened: Opened) -> Option<String> {
        let (title, is_at_start) = (opened.source.title.clone(), opened.at.is_none());
        let left = self.player.open(opened);
        self.undo.remember(change, what, left, self.shell.script.pending_draft());
        self.resume = false;

        self.shell.script.set_draft(None);
        self.shell.dialog = None;
        self.shell.broken = None;
        self.effects.extend([Effect::CloseDialog, Effect::Opened]);
        // A run of another kind gets a new stage anyway.
        if self.is_alike() {
            self.reset_stage();
        }
        self.adapt_to_run();
        self.update_undo_labels();
        let query = &self.shell.query;
        let may_start = query.autoplay.unwrap_or(!query.embed) && !self.shell.reduced_motion;
        if may_start && is_at_start && self.player.source().free_play.is_some() {
            self.watch();
        }
        Some(format!("Opened: {title}"))
    }

    /// Shows why a text cannot be opened.
    fn offer_repair(&mut self, broken: OpenError) -> Option<String> {
        // The dialog shows a result link as what it is, and not as an error.
        let problem = broken.problems.first().filter(|_| !broken.text.contains(hand_in::PREFIX));
        let message = problem.map(|line| line.to_string());
        self.shell.notice.take_if(|notice| matches!(notice.offer, Some(Offer::Repair(_))));
        self.shell.broken = Some(Rc::new(broken));
        self.shell.dialog = Some(Dialog::Repair);
        self.effects.push(Effect::NotOpened);
        message
    }

    /// Gives up a text that did not open. No button opens its dialog again, so a notice leads to the
    /// user's corrections.
    pub(super) fn leave_repair(&mut self) {
        let Some(broken) = self.shell.broken.take() else { return };
        // The text is itself a correction if the user has tried to open one.
        let field = broken.field();
        if self.shell.unsent.iter().any(|(name, text)| name == field || *text == *broken.text) {
            let text = "Your corrections are kept.";
            self.shell.notice = Some(Notice::offering(text, Offer::Repair(broken)));
        }
        // The address of the text is replaced by that of the run.
        self.effects.push(Effect::Save);
    }

    /// Shows a moment of a lesson. The run starts again, without the reader's changes.
    pub(super) fn present(&mut self, shown: &Presentation) -> Option<String> {
        let opened = match source::open_step(&shown.scenario) {
            Ok(opened) => opened,
            Err(broken) => return broken.problems.first().map(|line| line.to_string()),
        };
        self.player.replace(opened.tree, opened.source, false);
        self.player.guide(shown.passage.clone());
        self.player.seek_time(shown.at);
        self.shell.selection = None;
        self.shell.context = None;
        self.shell.notice = None;
        self.adapt_to_run();
        if let Some(time) = shown.play_to.filter(|time| *time > shown.at) {
            self.play_until(time, shown.passage.sequel == Sequel::Turns);
        }
        None
    }

    /// Adapts the state of the page to a run that has replaced the one of the scene.
    pub(super) fn adapt_to_run(&mut self) {
        self.effects.push(Effect::TextChanged);
        self.turns = Turns::default();
        let session = self.player.session();
        let (names, was) = (session.names(), self.scene.names);

        // The results belong to another run, but the filter stays.
        let filter = std::mem::take(&mut self.shell.analysis.filter);
        self.shell.analysis = Analysis::default();
        if names == was {
            self.shell.analysis.filter = filter;
        }
        self.analyzer = Analyzer::default();

        // An index may mean another region now.
        if matches!(self.shell.selection, Some(Selection::Region(_))) {
            (self.shell.selection, self.shell.context) = (None, None);
        }
        self.shell.fit(names, was);
        if self.is_alike() {
            // The same nodes may have other pictures now, or another run beside them.
            Rc::make_mut(&mut self.shell.stage.0).lanes =
                self.player.source().lanes.as_slice().into();
        } else {
            self.reset_stage();
        }
        self.shell.welcome(&mut self.player);
        Rc::make_mut(&mut self.shell.fitting.0).forget();
        self.shell.lay_out();
    }

    /// Returns true if the run has the protocol and the nodes of the scene.
    fn is_alike(&self) -> bool {
        let session = self.player.session();
        session.names() == self.scene.names && session.info().id == self.scene.info.id
    }

    /// Discards the user's arrangement of the stage, except for the kind of layout.
    fn reset_stage(&mut self) {
        self.player.opened.clear();
        let (plan, lanes) = (self.shell.stage.plan, &self.player.source().lanes);
        self.shell.stage = StageOnly(Rc::new(StageState::new(plan, self.player.session(), lanes)));
    }
}

fn replaced_notice() -> Notice {
    Notice::offering("Your run was replaced.", Offer::Undo)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::{Filter, Request};
    use crate::command::Command;
    use crate::lab::testing::{SILENT, STORY};
    use crate::stage::{StageCommand, WHOLE};
    use interleave_model::types::NodeId;
    use interleave_scenario::free_play;

    #[test]
    fn another_run_keeps_the_selection_and_the_filter_only_for_the_same_nodes() {
        for (text, is_kept) in
            [(STORY.to_string(), true), (STORY.replace("nodes=3", "nodes=2"), false)]
        {
            let mut lab = Lab::of(SILENT, "");
            let filter = Filter { node: Some(NodeId(2)), ..Filter::default() };
            lab.seek_ms(250);
            lab.send(Command::Select(Some(Selection::Node(NodeId(2)))));
            lab.send(Command::Analysis(Request::Filter(filter)));
            lab.send(Command::Stage(StageCommand::Zoom(2.0, None)));
            lab.send(Command::Dialog(Some(Dialog::Library)));
            lab.send(Command::OpenText(text));
            let shell = &lab.shell;
            assert_eq!((shell.selection.is_some(), shell.analysis.filter.on()), (is_kept, is_kept));
            assert_eq!((lab.ms(), shell.analysis.found, shell.dialog), (0, 0, None));
            assert_eq!(shell.stage.camera, WHOLE);
            assert!(!lab.read().is_changed());
        }
    }

    #[test]
    fn a_link_opens_at_the_very_event_at_which_it_was_shared() {
        let mut lab = Lab::of(&format!("{SILENT}at 110ms crash n3\nat 110ms cut n1 > n3\n"), "");
        lab.seek_ms(700);
        for step in 0..=lab.scene.head {
            lab.send(Command::Seek(step));
            for (here, wanted) in [(true, (step, lab.scene.now)), (false, (0, 0))] {
                let mut friend = Lab::of(STORY, "");
                friend
                    .send(Command::OpenFragment(lab.read().share(here).expect("a link").fragment));
                assert_eq!((friend.scene.step, friend.scene.now), wanted);
            }
        }
    }

    #[test]
    fn a_run_and_the_address_decide_on_the_tabs() {
        let design = "interleave 1\ndesign\nservice App\ncall Users > App\n";
        let pair = format!("{SILENT}beside ping\n");
        let cases = [
            (SILENT, "", "*rules inspect events properties clients branches script"),
            (SILENT, "edit=0", "*rules inspect events properties clients"),
            (SILENT, "embed=1", ""),
            (SILENT, "embed=1&panels=log,state", "*inspect events"),
            (&pair, "panels=rules,compare,code", "rules *compare"),
            (design, "panels=rules,design,clients", "*design rules"),
        ];
        for (text, query, tabs) in cases {
            let shell = Lab::of(text, query).shell;
            let mark = |tab| if shell.open_tab() == Some(tab) { "*" } else { "" };
            let shown = shell.tabs().into_iter().map(|tab| [mark(tab), tab.word()].concat());
            assert_eq!(Vec::from_iter(shown).join(" "), tabs, "{query}");
        }
    }

    #[test]
    fn a_free_play_holds_work_only_after_an_action_also_in_its_link() {
        for play in &free_play::ALL {
            let mut lab = Lab::of(play.text, "autoplay=0");
            lab.seek_ms(2_000);
            for has_acted in [false, true] {
                if has_acted {
                    lab.take("crash n1");
                }
                let mut reloaded = Lab::of(SILENT, "");
                reloaded.send(Command::OpenFragment(lab.read().share(true).unwrap().fragment));
                assert_eq!(
                    [lab.has_work(), reloaded.has_work()],
                    [has_acted; 2],
                    "{}",
                    play.subject
                );
            }
        }
    }

    #[test]
    fn a_stored_run_opens_at_its_event_and_keeps_its_later_actions() {
        let mut lab = Lab::of(&format!("{SILENT}at 110ms crash n3\nat 110ms cut n1 > n3\n"), "");
        lab.seek_ms(450);
        lab.take("pause n2");
        for step in 0..lab.scene.head - 1 {
            lab.send(Command::Seek(step));
            let mut reloaded = Lab::of(STORY, "");
            reloaded.send(Command::Reopen(lab.read().stored(), Rc::new(Command::Dismiss)));
            assert_eq!((reloaded.scene.step, reloaded.scene.digest), (step, lab.scene.digest));
            reloaded.take("heal");
            reloaded.send(Command::SwitchBranch(0));
            assert_eq!(reloaded.player.text(), lab.player.text());
        }
    }

    #[test]
    fn a_closed_repair_dialog_offers_the_corrections() {
        let (wrong, still_wrong) = ("interleave 1\npong\n", "interleave 1\npang\n");
        for (corrects, tries) in [(false, false), (true, false), (true, true)] {
            let mut lab = Lab::of(SILENT, "");
            lab.send(Command::OpenText(wrong.into()));
            let field = lab.shell.broken.as_ref().expect("an error").field();
            lab.send(Command::Type(field, corrects.then(|| still_wrong.into())));
            if tries {
                lab.send(Command::OpenText(still_wrong.into()));
            }
            lab.send(Command::Dialog(None));
            let offer = lab.shell.notice.clone().and_then(|notice| notice.offer);
            assert_eq!(offer.is_some(), corrects);
            if let Some(offer) = offer {
                lab.send(offer.command());
                let broken = lab.shell.broken.as_ref().expect("the dialog is open again");
                let shown = lab.shell.unsent.get(&broken.field()).unwrap_or(broken.text.clone());
                assert_eq!(&*shown, still_wrong);
            }
        }
    }
}
