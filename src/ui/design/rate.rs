//! The slider for the load, where no time is left in which a new rate could show.

use super::editor::Editor;
use crate::player::design::{Edit, Subject};
use crate::ui::state::store::{Command, Store};

/// Edits the lasting rate of a design that rests at its start or its end, so that the goals answer at
/// once. Returns false in between: there the load changes from now on, as in any scenario.
pub fn set_rate(store: &Store, rate: u32) -> bool {
    let (editor, scene) = (Editor::of(store), store.scene());
    let mut lasting =
        editor.outline.loads.iter().enumerate().filter(|(_, it)| it.get("for").is_none());
    let load = match scene.now {
        0 => lasting.next(),
        now if now >= editor.until => lasting.next_back(),
        _ => None,
    };
    let Some((nth, _)) = load.filter(|_| !scene.playing) else { return false };
    if let Err(why) = editor.apply(&Edit::Set(Subject::Load(nth), "rate", format!("{rate}/s"))) {
        store.send(Command::Notify(why, true));
    }
    true
}
