//! Carries out the effects of commands in the browser.

use super::address::History;
use super::{Command, Store, loading};
use crate::player::analysis::Request;
use crate::player::effect::Effect;
use crate::player::panes::Tab;
use crate::ui::crash_screen;
use crate::ui::hooks::{browser, presentation};
use crate::ui::state::script::{TEXT, scroll_into_view, scroll_suggestions};

impl Store {
    /// Carries out an effect. `history` says where its command opens a run.
    pub(super) fn carry_out(&self, effect: Effect, history: History) {
        let store = self.clone();
        match effect {
            Effect::ClaimAddress => self.claim_address(),
            Effect::KeepInHistory => self.keep_in_history(),
            Effect::Save => self.save_hash(),
            Effect::SaveAction => self.save_action(),
            Effect::Opened => self.save_opened(history),
            Effect::NotOpened => self.note_error(history),
            Effect::TextChanged => self.read(|run| {
                if !browser::root_attribute_is("data-place", "home") {
                    browser::set_title(&run.source().title);
                }
                crash_screen::set_scenario(run.text());
            }),
            Effect::Presenting(on) => {
                presentation::mark(on);
                presentation::set_full_screen(on);
                // The button that had the focus is gone.
                browser::later(0.0, move || {
                    let opener =
                        if browser::element("menu").is_some() { "menu" } else { "present" };
                    browser::focus(if on { "play" } else { opener });
                });
            }
            Effect::CloseDialog => browser::close_dialog(),
            Effect::Focus(id) => browser::later(0.0, || browser::focus(id)),
            Effect::ClearHighlights => browser::later(0.0, || browser::highlight(None)),
            Effect::ScrollScript { line, column, below } => scroll_into_view(line, column, below),
            Effect::ScrollSuggestions(active) => scroll_suggestions(active),
            Effect::Send(command) => self.send(command),
            Effect::SendLater(ms, command) => browser::later(ms, move || store.send(command)),
            Effect::SendLoaded(text, command) => {
                loading::prefetch(&text, move || store.send(command));
            }
        }
    }

    /// Searches the next slice of the run after the page has handled its events.
    pub(super) fn schedule_search(&self) {
        if self.read(|run| run.needs_search()) && !self.0.search_scheduled.replace(true) {
            let store = self.clone();
            browser::later(0.0, move || {
                store.0.search_scheduled.set(false);
                store.send(Command::Analysis(Request::Search));
            });
        }
    }

    /// Keeps the line of the present moment in sight, unless the text has the focus.
    pub(super) fn follow_script(&self) {
        let (shell, scene) = (self.page(), self.scene());
        if shell.tab != Tab::Script || shell.query.embed {
            return;
        }
        let (last, _) = self.read(|run| run.edited_script()).present(scene.now, scene.step > 0);
        let line = last.unwrap_or(0);
        let was = self.0.script_line.replace(line);
        if was != line && shell.script.fresh.is_empty() && !browser::focused(TEXT) {
            scroll_into_view(line, 1, 0);
        }
    }
}
