//! The panels behind the tabs. They are loaded after the first picture.

use std::rc::Rc;

use yew::prelude::*;

use crate::player::panes::Tab;
use crate::player::shell::Shell;
use crate::ui::branches::Branches;
use crate::ui::clients::Clients;
use crate::ui::compare::Compare;
use crate::ui::events::Events;
use crate::ui::inspector::Inspector;
use crate::ui::properties::PropertyList;
use crate::ui::script::Script;
use crate::ui::state::store::{Store, View};

/// The panel of any tab but the first.
pub fn panel(store: &Store, tab: Tab, view: &View, shell: &Rc<Shell>) -> Html {
    let analysis = &shell.analysis;
    match tab {
        Tab::Design | Tab::Code | Tab::Rules => Html::default(),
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
