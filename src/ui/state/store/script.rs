//! The script editor is live in both directions: an intervention becomes a line, and a valid text
//! becomes the run after a short pause in typing.

use std::rc::Rc;

use super::{Command, Store, loading};
use crate::ui::hooks::browser;
use crate::ui::state::panes::Tab;
use crate::ui::state::script::{
    Draft, Input, POPUP_LINES, ParsedScript, Popup, SUGGESTION_HEIGHT, TEXT, new_lines,
    scroll_into_view, suggestions_at,
};
use crate::ui::state::shell::{Notice, Shell};
use crate::ui::state::source;

/// The pause in typing after which a text runs.
const PAUSE_MS: f64 = 300.0;

impl Store {
    /// Returns the text that the editor shows.
    pub fn parsed_script(&self, shell: &Shell) -> Rc<ParsedScript> {
        match &shell.script.draft {
            Some(draft) => draft.script.clone(),
            None => self.with_player(|player| player.parsed_script()),
        }
    }

    /// Handles input to the script editor. Returns a message for the live region.
    pub(super) fn edit_script(&self, input: Input) -> Option<String> {
        let mut shell = self.0.shell.borrow_mut();
        let editor = &mut shell.script;
        match input {
            Input::Write(text, caret, typed) => {
                self.claim_address();
                let choosing = std::mem::take(&mut editor.choosing);
                editor.popup =
                    if typed && !choosing { suggestions_at(&text, caret, false) } else { None };
                editor.draft =
                    Some(Draft { script: Rc::new(ParsedScript::read(text)), ran: false });
                editor.typing = Some(caret.0);
                editor.fresh.clear();
                editor.version += 1;
                let (store, version) = (self.clone(), editor.version);
                let message = editor.popup.as_ref().map(Popup::announcement);
                let room = if message.is_some() { POPUP_LINES } else { 0 };
                scroll_into_view(caret.0 as usize - 1, caret.1, room);
                browser::later(PAUSE_MS, move || {
                    store.send(Command::Script(Input::Debounced(version)));
                });
                drop(shell);
                self.load_for_draft();
                self.update_undo_labels();
                return message;
            }
            Input::Debounced(version) if editor.version == version => {
                editor.typing = None;
                drop(shell);
                let message = self.run_draft();
                self.save_hash();
                return message;
            }
            Input::Complete(text, caret) => {
                editor.popup = suggestions_at(&text, caret, true);
                scroll_into_view(caret.0 as usize - 1, caret.1, POPUP_LINES);
                return Some(
                    editor.popup.as_ref().map_or("No suggestions.".into(), Popup::announcement),
                );
            }
            Input::MoveSelection(by) => {
                let popup = editor.popup.as_mut()?;
                let count = popup.words.len() as i32;
                popup.active = (popup.active as i32 + by).rem_euclid(count) as usize;
                let active = popup.active as i32;
                browser::later(0.0, move || {
                    if let Some(list) = browser::element("script-words") {
                        // The active suggestion stays in the middle of the list.
                        list.set_scroll_top(active * SUGGESTION_HEIGHT - list.client_height() / 2);
                    }
                });
            }
            Input::Choose => {
                editor.popup = None;
                editor.choosing = true;
            }
            Input::Close => editor.popup = None,
            Input::Blur => {
                editor.popup = None;
                self.0.undo.borrow_mut().close_edit();
            }
            Input::Seek(at) => {
                drop(shell);
                self.0.player.borrow_mut().seek_time(at);
                self.save_hash();
                return Some(self.position());
            }
            Input::Reparse => editor.reparse_draft(),
            Input::Debounced(_) => {}
        }
        None
    }

    /// Loads the protocols that the draft names, and then shows its errors.
    pub fn load_for_draft(&self) {
        let Some(draft) = self.0.shell.borrow().script.pending_draft() else { return };
        let store = self.clone();
        loading::prefetch(&draft.text, move || store.send(Command::Script(Input::Reparse)));
    }

    /// Runs a valid draft up to the present moment. An invalid one changes nothing. Returns what the
    /// live region says.
    pub(super) fn run_draft(&self) -> Option<String> {
        let mut shell = self.0.shell.borrow_mut();
        shell.script.reparse_draft();
        let script = shell.script.pending_draft()?;
        if let Some(error) = script.errors.first() {
            let count = script.errors.len();
            let more = if count > 1 { format!("{count} errors. ") } else { String::new() };
            return Some(format!("{more}The script was not applied: {error}"));
        }
        let ran = Some(Draft { script: script.clone(), ran: true });
        if *script.text == *self.with_player(|player| player.text()) {
            shell.script.draft = ran;
            drop(shell);
            self.update_undo_labels();
            return None;
        }
        let opened = match source::open_text(&script.text) {
            Ok(opened) => opened,
            Err(broken) => {
                let text = broken.problems.first().cloned().unwrap_or_default();
                shell.notice = Some(Notice::new(text.clone(), true));
                return Some(text.to_string());
            }
        };
        let mut player = self.0.player.borrow_mut();
        let at = player.position();
        let left = player.replace(opened.tree, opened.source, true);
        if let Some(at) = at {
            player.seek_position(at);
        }
        drop(player);
        shell.script.draft = ran;
        self.0.undo.borrow_mut().remember_edit(left);
        self.adapt_to_run(&mut shell);
        drop(shell);
        self.update_undo_labels();
        self.save_hash();
        Some(format!("The script was applied. {}", self.position()))
    }

    /// Marks the lines that an intervention has written and scrolls to them. In an invalid draft
    /// their place is unknown, so they are added at its end.
    pub(super) fn show_written(&self, was: &ParsedScript, lines: &[String]) {
        let mut shell = self.0.shell.borrow_mut();
        let draft = shell.script.pending_draft().map(|draft| {
            let gap = if draft.text.ends_with('\n') { "" } else { "\n" };
            let text = format!("{}{gap}{}\n", draft.text, lines.join("\n"));
            Rc::new(ParsedScript::read(text.into()))
        });
        shell.script.set_draft(draft);
        let script = self.parsed_script(&shell);
        let fresh = new_lines(&was.text, &script.text);
        let (first, open) = (fresh.first().copied(), shell.tab == Tab::Script);
        shell.script.fresh = fresh;
        if let Some(line) = first.filter(|_| open) {
            scroll_into_view(line, 1, 0);
        }
    }

    /// Keeps the line of the present moment in sight, unless the text has the focus.
    pub(super) fn follow_script(&self) {
        let shell = self.0.shell.borrow();
        if shell.tab != Tab::Script || shell.query.embed {
            return;
        }
        let scene = self.0.scene.borrow();
        let (last, _) = self.parsed_script(&shell).present(scene.now, scene.step > 0);
        let line = last.unwrap_or(0);
        let was = self.0.script_line.replace(line);
        if was != line && shell.script.fresh.is_empty() && !browser::focused(TEXT) {
            scroll_into_view(line, 1, 0);
        }
    }
}
