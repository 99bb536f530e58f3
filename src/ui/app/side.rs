//! The panels beside the stage, one at a time behind tabs.

use std::rc::Rc;

use yew::prelude::*;

use crate::player::panes::Tab;
use crate::player::shell::Shell;
use crate::ui::branches::Branches;
use crate::ui::clients::Clients;
use crate::ui::compare::Compare;
use crate::ui::events::Events;
use crate::ui::hooks::browser;
use crate::ui::inspector::Inspector;
use crate::ui::properties::PropertyList;
use crate::ui::rules::Rules;
use crate::ui::script::Script;
use crate::ui::state::store::{Command, Store, View, use_store};

/// Properties of [`Side`].
#[derive(Properties, PartialEq)]
pub struct SideProps {
    /// The run, as the panels show it.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
}

/// The tabs and the open panel. Empty if the address asks for no panel.
#[component]
pub fn Side(props: &SideProps) -> Html {
    let SideProps { view, shell } = props;
    let store = use_store();
    let onkeydown = use_callback(store.clone(), |event, store| on_key(store, &event));
    let tabs = shell.tabs();
    let Some(current) = current(&tabs, shell) else { return Html::default() };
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
                {panel(&store, current, view, shell)}
            </div>
            {warnings(&store)}
        </aside>
    }
}

/// The settings that cannot work. They are below the panel, so that they do not move the script
/// while the user edits it.
fn warnings(store: &Store) -> Html {
    let warnings = store.read(|player| player.source().warnings.clone());
    let part = |(place, text): (usize, &str)| match place % 2 {
        0 => html! { {text.to_string()} },
        _ => html! { <code>{text.to_string()}</code> },
    };
    html! {
        if !warnings.is_empty() {
            <div class="remark warnings" role="note" aria-label="Warnings" tabindex="0">
                for warning in &warnings {
                    <p><b>{"Warning: "}</b>{for warning.split('`').enumerate().map(part)}</p>
                }
            </div>
        }
    }
}

fn panel(store: &Store, tab: Tab, view: &View, shell: &Rc<Shell>) -> Html {
    let analysis = &shell.analysis;
    match tab {
        Tab::Rules => html! { <Rules view={view.clone()} selection={shell.selection} /> },
        Tab::Compare => html! { <Compare view={view.clone()} /> },
        Tab::Inspect => html! {
            <Inspector view={view.clone()} selection={shell.selection} why={analysis.why.clone()} />
        },
        Tab::Events => html! {
            <Events view={view.clone()} filter={analysis.filter.clone()} found={analysis.found}
                searched={analysis.searched} />
        },
        Tab::Properties => html! { <PropertyList view={view.clone()} /> },
        Tab::Clients => {
            let history = store.read(|run| run.history());
            html! { <Clients view={view.clone()} {history} selected={analysis.call} /> }
        }
        Tab::Branches => html! { <Branches branches={view.branches.clone()} /> },
        Tab::Script => html! {
            <Script view={view.clone()} script={store.read(|run| run.edited_script())}
                editor={shell.script.clone()} />
        },
    }
}

fn id(tab: Tab) -> String {
    format!("tab-{}", tab.word())
}

/// The open tab: the first one if the chosen one is not there.
fn current(tabs: &[Tab], shell: &Shell) -> Option<Tab> {
    let first = tabs.first().copied()?;
    Some(if tabs.contains(&shell.tab) { shell.tab } else { first })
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
    let Some(current) = current(&tabs, &shell) else { return };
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
