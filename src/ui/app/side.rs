//! The panels beside the stage, one at a time behind tabs.

use std::rc::Rc;

use yew::prelude::*;

use super::{deferred, design};
use crate::player::panes::Tab;
use crate::player::shell::Shell;
use crate::ui::code::{Code, Mode};
use crate::ui::hooks::browser;
use crate::ui::rules::Rules;
use crate::ui::state::store::{Command, Store, View, use_store};

/// Properties of [`Side`].
#[derive(Properties, PartialEq)]
pub struct SideProps {
    /// The run, as the panels show it.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
    /// True once the panels behind the other tabs have arrived.
    pub is_loaded: bool,
    /// True once the editor of designs has arrived.
    pub has_editor: bool,
}

/// The tabs and the open panel. Empty if the address asks for no panel.
#[component]
pub fn Side(props: &SideProps) -> Html {
    let SideProps { view, shell, is_loaded, .. } = props;
    let store = use_store();
    let onkeydown = use_callback(store.clone(), |event, store| on_key(store, &event));
    let tabs = shell.tabs();
    let Some(current) = shell.open_tab() else { return Html::default() };
    html! {
        <aside class="side" aria-label="Panels">
            <div class="tabs" role="tablist" aria-label="Panels" {onkeydown}>
                for &tab in &tabs {
                    <button type="button" role="tab" id={id(tab)} aria-controls="panel"
                        aria-selected={(tab == current).to_string()}
                        tabindex={if tab == current { "0" } else { "-1" }}
                        onclick={store.on(Command::Tab(tab))}>
                        {tab.title()}
                        {count(tab, view)}
                    </button>
                }
            </div>
            <div class="panel" role="tabpanel" id="panel" tabindex="0"
                aria-labelledby={id(current)}>
                // Behind another tab, the editor keeps its history, and its trial goes on.
                if tabs.contains(&Tab::Code) {
                    <div class="code-tab" hidden={current != Tab::Code}>
                        <Code view={view.clone()} shell={shell.clone()} mode={Mode::Free(String::new())} />
                    </div>
                }
                if current == Tab::Rules {
                    <Rules view={view.clone()} selection={shell.selection} />
                } else if current == Tab::Design {
                    {design::at(design::Place::Panel, view, shell).unwrap_or_default()}
                } else if let Some(later) = deferred::get().filter(|_| *is_loaded) {
                    {(later.panel)(&store, current, view, shell)}
                }
            </div>
            // Below the panel, they do not move the script while the user edits it.
            if let Some(later) = deferred::get().filter(|_| *is_loaded) {
                {(later.warnings)(&store)}
            }
        </aside>
    }
}

fn id(tab: Tab) -> String {
    format!("tab-{}", tab.word())
}

/// The number on a tab: violated properties, or branches if there are several.
fn count(tab: Tab, view: &View) -> Html {
    match tab {
        Tab::Properties => match view.verdicts.iter().filter(|verdict| verdict.broken()).count() {
            0 => Html::default(),
            broken => html! {
                <span class="count bad">{broken}<span class="sr">{" violated"}</span></span>
            },
        },
        Tab::Branches if view.branches.len() > 1 => {
            html! { <span class="count">{view.branches.len()}</span> }
        }
        _ => Html::default(),
    }
}

/// The arrow keys, Home and End move between tabs.
fn on_key(store: &Store, event: &KeyboardEvent) {
    let shell = store.model().shell;
    let tabs = shell.tabs();
    let Some(current) = shell.open_tab() else { return };
    let at = tabs.iter().position(|tab| *tab == current).unwrap_or(0);
    let to = match event.key().as_str() {
        "ArrowRight" => (at + 1) % tabs.len(),
        "ArrowLeft" => (at + tabs.len() - 1) % tabs.len(),
        "Home" => 0,
        "End" => tabs.len() - 1,
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    store.send(Command::Tab(tabs[to]));
    browser::focus(&id(tabs[to]));
}
