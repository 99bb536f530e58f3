//! The row above the consoles: the database, the level, and the sessions.

use interleave_sql::{Dialect, Level, Script};
use yew::prelude::*;

use super::editor::Editor;
use crate::ui::components::select::Select;

/// `on_add` opens a further console, if there can be one.
pub fn settings(editor: &Editor, on_add: Option<Callback<MouseEvent>>) -> Html {
    let script = &editor.script;
    let database = |dialect: Dialect| {
        let (editor, is_chosen) = (editor.clone(), dialect == script.dialect);
        let onclick = move |_| {
            if !is_chosen {
                editor.attempt(editor.script.in_dialect(dialect), "Change the database");
            }
        };
        html! { <button type="button" aria-pressed={is_chosen.to_string()} {onclick}>{dialect.title()}</button> }
    };

    let mut choices = Vec::from(Level::ALL.map(|level| (level.id().to_string(), level.title())));
    let mut value = script.default_level().id();
    if script.chooses_levels() {
        value = "";
        choices.push((String::new(), "as the SQL says".into()));
    }
    let changed = editor.clone();
    let onchange = move |id: String| {
        if let Some(level) = Level::ALL.into_iter().find(|level| level.id() == id) {
            changed.attempt(changed.script.at_level(level), "Change the level");
        }
    };
    let cleared = Script { lines: Vec::new(), ..(**script).clone() };
    let on_clear =
        (!script.lines.is_empty()).then(|| editor.on_replace(cleared, "Clear the consoles"));
    html! {
        <div class="sql-settings">
            <div role="group" aria-label="Database">{for Dialect::ALL.map(database)}</div>
            <Select label="Isolation level" {choices} {value} {onchange} />
            <button type="button" title="Start again with new sessions and the same set-up"
                aria-disabled={on_clear.is_none().then_some("true")} onclick={on_clear}>{"Clear"}</button>
            <button type="button" aria-label="Add a session" title="Add a session"
                aria-disabled={on_add.is_none().then_some("true")} onclick={on_add}>{"+"}</button>
        </div>
    }
}
