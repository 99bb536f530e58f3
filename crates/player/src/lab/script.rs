//! The script editor is live in both directions: an intervention becomes a line, and a valid text
//! becomes the run after a short pause in typing.

use std::rc::Rc;

use super::Lab;
use crate::command::Command;
use crate::effect::Effect;
use crate::panes::Tab;
use crate::script::{Draft, Input, POPUP_LINES, ParsedScript, Popup, new_lines};
use crate::shell::Notice;
use crate::source;
use interleave_scenario::limits::MAX_TIME;

/// The pause in typing after which a text runs.
const PAUSE_MS: f64 = 300.0;

impl Lab {
    /// Returns the text that the editor shows.
    pub(super) fn edited_script(&mut self) -> Rc<ParsedScript> {
        match &self.shell.script.draft {
            Some(draft) => draft.script.clone(),
            None => self.player.parsed_script(),
        }
    }

    /// Handles input to the script editor. Returns a message for the live region.
    pub(super) fn edit_script(&mut self, input: Input) -> Option<String> {
        let editor = &mut self.shell.script;
        match input {
            Input::Write(text, caret, popup) => return self.write(text, caret, popup),
            Input::Debounced(version) if editor.version == version => {
                editor.typing = None;
                // Typing has paused the run. If it plays, the user has pressed Play since.
                let plays = self.player.playing();
                let message = self.run_draft();
                if plays && !self.player.playing() {
                    self.player.play_to(MAX_TIME);
                }
                self.effects.push(Effect::Save);
                return message;
            }
            Input::Debounced(_) => {}
            Input::Complete(popup, caret) => {
                editor.popup = popup;
                self.effects.push(scroll_to(caret, POPUP_LINES));
                return Some(
                    editor.popup.as_ref().map_or("No suggestions.".into(), Popup::announcement),
                );
            }
            Input::MoveSelection(by) => {
                let popup = editor.popup.as_mut()?;
                let count = popup.words.len() as i32;
                popup.active = (popup.active as i32 + by).rem_euclid(count) as usize;
                self.effects.push(Effect::ScrollSuggestions(popup.active));
            }
            Input::Choose => {
                editor.popup = None;
                editor.choosing = true;
            }
            Input::Close => editor.popup = None,
            Input::Blur => {
                editor.popup = None;
                self.undo.close_edit();
            }
            Input::Seek(at) => return self.go(|player| player.seek_time(at)),
            Input::Reparse => editor.reparse_draft(),
        }
        None
    }

    /// Takes a changed text as the draft, which runs when typing pauses.
    fn write(&mut self, text: Rc<str>, caret: (u32, u32), popup: Option<Popup>) -> Option<String> {
        if self.player.playing() {
            self.player.pause();
        }
        let editor = &mut self.shell.script;
        let choosing = std::mem::take(&mut editor.choosing);
        editor.popup = popup.filter(|_| !choosing);
        let script = Rc::new(ParsedScript::read(text.clone()));
        editor.draft = Some(Draft { script, ran: false });
        editor.typing = Some(caret.0);
        editor.fresh.clear();
        editor.version += 1;

        let message = editor.popup.as_ref().map(Popup::announcement);
        self.effects.extend([
            Effect::ClaimAddress,
            scroll_to(caret, if message.is_some() { POPUP_LINES } else { 0 }),
            Effect::SendLater(PAUSE_MS, Command::Script(Input::Debounced(editor.version))),
            Effect::SendLoaded(text, Command::Script(Input::Reparse)),
        ]);
        self.update_undo_labels();
        message
    }

    /// Shows a draft that the browser has kept.
    pub(super) fn restore_draft(&mut self, script: Rc<ParsedScript>) {
        self.effects.push(Effect::SendLoaded(script.text.clone(), Command::Script(Input::Reparse)));
        self.shell.script.set_draft(Some(script));
        self.update_undo_labels();
    }

    /// Runs a valid draft up to the present moment. An invalid one changes nothing. Returns what the
    /// live region says.
    pub(super) fn run_draft(&mut self) -> Option<String> {
        self.shell.script.reparse_draft();
        let script = self.shell.script.pending_draft()?;
        if let Some(error) = script.errors.first() {
            let count = script.errors.len();
            let more = if count > 1 { format!("{count} errors. ") } else { String::new() };
            return Some(format!("{more}The script was not applied: {error}"));
        }
        let ran = Some(Draft { script: script.clone(), ran: true });
        if *script.text == *self.player.text() {
            self.shell.script.draft = ran;
            self.update_undo_labels();
            return None;
        }
        let opened = match source::open_text(&script.text) {
            Ok(opened) => opened,
            Err(broken) => {
                let text = broken.problems.first().cloned().unwrap_or_default();
                return self.notify(Notice::new(text, true));
            }
        };

        let left = self.player.replace_here(opened);
        self.shell.script.draft = ran;
        self.withdraw_undo_offer();
        self.keep_branches(&left);
        self.undo.remember_typing(left);
        // Another kind of run would open its own tab while the user types.
        let tab = self.shell.tab;
        self.adapt_to_run();
        self.shell.tab = tab;
        self.update_undo_labels();
        self.effects.push(Effect::Save);
        Some(format!("The script was applied. {}", self.position()))
    }

    /// Marks the lines that an intervention has written and scrolls to them. In an invalid draft
    /// their place is unknown, so they are added at its end.
    pub(super) fn show_written(&mut self, was: &ParsedScript, lines: &[String]) {
        let draft = self.shell.script.pending_draft().map(|draft| {
            let gap = if draft.text.ends_with('\n') { "" } else { "\n" };
            let text = format!("{}{gap}{}\n", draft.text, lines.join("\n"));
            Rc::new(ParsedScript::read(text.into()))
        });
        self.shell.script.set_draft(draft);
        let fresh = new_lines(&was.text, &self.edited_script().text);
        if let Some(&line) = fresh.first().filter(|_| self.shell.tab == Tab::Script) {
            self.effects.push(Effect::ScrollScript { line, column: 1, below: 0 });
        }
        self.shell.script.fresh = fresh;
    }
}

fn scroll_to((line, column): (u32, u32), below: i32) -> Effect {
    Effect::ScrollScript { line: line as usize - 1, column, below }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::testing::SILENT;

    fn at_250_ms() -> Lab {
        let mut lab = Lab::of(SILENT, "");
        lab.seek_ms(250);
        lab
    }

    fn write(lab: &mut Lab, text: &str) {
        lab.send(Command::Script(Input::Write(text.into(), (1, 1), None)));
    }

    fn shown(lab: &mut Lab) -> String {
        lab.edited_script().text.to_string()
    }

    #[test]
    fn suggestions_close_for_the_accepted_word_only() {
        let mut lab = at_250_ms();
        let suggests = |lab: &mut Lab| {
            let popup = crate::script::suggestions_at(SILENT, (2, 1), true);
            lab.apply(Command::Script(Input::Write(SILENT.into(), (1, 1), popup)));
            lab.shell.script.popup.is_some()
        };
        assert!(suggests(&mut lab));
        lab.send(Command::Script(Input::Choose));
        assert_eq!([suggests(&mut lab), suggests(&mut lab)], [false, true]);
    }

    #[test]
    fn an_edit_after_the_current_time_changes_only_the_future() {
        let (mut plain, mut edited) = (at_250_ms(), at_250_ms());
        write(&mut edited, &format!("{SILENT}at 300ms crash n2\n"));
        assert_eq!(edited.scene.digest, plain.scene.digest);
        plain.seek_ms(450);
        edited.seek_ms(450);
        assert_ne!(edited.scene.digest, plain.scene.digest);
    }

    #[test]
    fn typing_pauses_the_run_and_play_right_after_it_plays_the_new_text() {
        for presses_play in [false, true] {
            let (mut lab, text) = (at_250_ms(), format!("{SILENT}at 300ms crash n2\n"));
            lab.send(Command::Toggle);
            lab.apply(Command::Script(Input::Write(text.into(), (1, 1), None)));
            assert!(!lab.scene.playing);
            if presses_play {
                lab.apply(Command::Toggle);
            }
            lab.send(Command::Script(Input::Debounced(lab.shell.script.version)));
            lab.settle();
            let expected = if presses_play { (500, false) } else { (250, true) };
            assert_eq!((lab.ms(), lab.scene.nodes[1].up), expected);
        }
    }

    #[test]
    fn an_action_is_kept_while_the_text_has_an_error() {
        let mut lab = at_250_ms();
        write(&mut lab, &SILENT.replace("nodes=3", "nodes=3x"));
        lab.take("pause n2");
        let (draft, digest) = (shown(&mut lab), lab.scene.digest);
        assert!(draft.contains("nodes=3x") && draft.ends_with("\nat 250ms pause n2\n"), "{draft}");
        write(&mut lab, &draft.replace("nodes=3x", "nodes=3"));
        assert!(lab.player.text().ends_with("\nat 250ms pause n2\n"));
        assert_eq!(lab.scene.digest, digest);
    }

    #[test]
    fn undo_and_redo_work_on_a_text_with_an_error() {
        let mut lab = at_250_ms();
        let wrong = SILENT.replace("interleave 1", "interleave 1 2");
        write(&mut lab, &wrong);
        lab.send(Command::Undo);
        assert_eq!(shown(&mut lab), SILENT);
        lab.send(Command::Redo);
        assert_eq!(shown(&mut lab), wrong);
    }
}
