//! Keyboard input of the tree of branches.

use web_sys::KeyboardEvent;

use crate::player::scene::BranchRow;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, Store};

/// The id of a row's element.
pub fn id(row: &BranchRow) -> String {
    format!("branch-{}", row.id.0)
}

/// Up and down move along the rows, left to the parent, right to the first child. Home and End are
/// left to the page, where they go to the ends of the run.
pub fn on_key(store: &Store, event: &KeyboardEvent) {
    let scene = store.model().scene;
    let rows = &scene.branches;
    let Some(at) = rows.iter().position(|row| row.current) else { return };
    let to = match event.key().as_str() {
        "ArrowUp" => at.checked_sub(1),
        "ArrowDown" => Some(at + 1),
        "ArrowLeft" => rows.iter().position(|row| Some(row.id) == rows[at].parent),
        "ArrowRight" => Some(at + 1)
            .filter(|next| rows.get(*next).is_some_and(|next| next.depth > rows[at].depth)),
        _ => return,
    };
    event.prevent_default();
    if let Some(row) = to.and_then(|to| rows.get(to)) {
        store.send(Command::SwitchBranch(row.id.0));
        browser::focus(&id(row));
    }
}
