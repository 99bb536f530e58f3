//! Replaces the run by another one.

use std::rc::Rc;

use super::Lab;
use super::turns::Turns;
use super::undo::OPEN;
use crate::analysis::{Analysis, Analyzer};
use crate::command::Presentation;
use crate::effect::Effect;
use crate::panes::Dialog;
use crate::passage::Sequel;
use crate::scene::Selection;
use crate::shell::{Notice, StageOnly};
use crate::source::{self, OpenError, Opened};
use crate::stage::StageState;
use interleave_lesson::hand_in;

impl Lab {
    /// Shows another run, or the dialog that says why it cannot be opened.
    pub(super) fn open(&mut self, opened: Result<Opened, OpenError>) -> Option<String> {
        let opened = match opened {
            Ok(opened) => opened,
            Err(broken) => {
                // The dialog shows a result link as what it is, and not as an error.
                let problem =
                    broken.problems.first().filter(|_| !broken.text.contains(hand_in::PREFIX));
                let message = problem.map(|line| line.to_string());
                self.shell.broken = Some(Rc::new(broken));
                self.shell.dialog = Some(Dialog::Repair);
                self.effects.push(Effect::NotOpened);
                return message;
            }
        };

        let title = opened.source.title.clone();
        self.shell.notice = opened.source.notice().map(|text| Notice::new(text, false));
        let left = self.player.replace(opened.tree, opened.source, false);
        if let Some(at) = opened.at {
            self.player.seek_position(at);
        }
        self.undo.remember(&format!("{OPEN}{title}"), left, self.shell.script.pending_draft());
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
        Some(format!("Opened: {title}"))
    }

    /// Opens a changed text at the current moment.
    pub(super) fn rerun(&mut self, text: &str) -> Option<String> {
        let at = self.player.position();
        self.open(source::open_text(text).map(|opened| Opened { at, ..opened }))
    }

    /// Shows a moment of a lesson. The run starts again, without the reader's changes.
    pub(super) fn present(&mut self, shown: &Presentation) -> Option<String> {
        let opened = match source::open_text(&shown.scenario) {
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
