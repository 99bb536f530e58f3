//! The other versions of the code: that on the stage, the starting code, and earlier drafts.

use std::rc::Rc;

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::assignment::Assignment;
use super::workbench::Workbench;
use crate::player::storage::{Document, Keeper};
use crate::protocols::blocks::phrases::counted;
use crate::ui::hooks::{browser, storage};

/// The value of the last entry of the list.
const DELETE: &str = "delete";

/// A version that the editor does not show.
pub struct Version {
    label: String,
    code: String,
    is_draft: bool,
}

/// Returns each other version once.
pub fn others(bench: &Workbench) -> Vec<Version> {
    let given = |label: &str, code: &str| Version {
        label: label.into(),
        code: code.into(),
        is_draft: false,
    };
    let mut all = vec![
        given("The starting code", &bench.starting_code()),
        given("The code on the stage", &bench.staged().code),
    ];
    if let Some(Assignment { solved, carried, .. }) = bench.assignment() {
        all.extend(solved.borrow().iter().map(|code| given("Your solution", code)));
        all.extend(carried.iter().map(|code| given("Your solution of the previous task", code)));
    } else {
        all.push(given("The code as it was opened", &bench.opened.code));
    }
    for draft in bench.drafts() {
        all.push(Version { label: label(&draft), code: draft.text, is_draft: true });
    }

    let (shown, mut others) = (bench.code(), Vec::<Version>::new());
    for version in all {
        let is_same = |code: &str| code.trim_end() == version.code.trim_end();
        if !is_same(&shown) && !others.iter().any(|other| is_same(&other.code)) {
            others.push(version);
        }
    }
    others
}

/// A list that puts a version into the editor.
pub fn menu(bench: &Rc<Workbench>, versions: &Rc<Vec<Version>>) -> Html {
    let onchange = {
        let (bench, versions) = (bench.clone(), versions.clone());
        move |event: Event| {
            let list: HtmlSelectElement = event.target_unchecked_into();
            if let Some(version) = list.value().parse().ok().and_then(|it: usize| versions.get(it))
            {
                bench.switch_to(&version.code);
            } else if list.value() == DELETE {
                let drafts = bench.clone();
                storage::make_room(move |_: &Keeper| drafts.drafts(), bench.on(|it| it.redraw()));
            }
            list.set_value("");
        }
    };
    html! {
        if !versions.is_empty() {
            <select aria-label="Other versions of the code" {onchange}>
                <option value="" selected=true>{"Other versions"}</option>
                for (place, version) in versions.iter().enumerate() {
                    <option value={place.to_string()}>{&version.label}</option>
                }
                if versions.iter().any(|version| version.is_draft) {
                    <option value={DELETE}>{"Delete drafts…"}</option>
                }
            </select>
        }
    }
}

/// Tells a reader who has just arrived that the editor shows their own code, or that there is a draft.
pub fn notice(bench: &Rc<Workbench>, versions: &[Version]) -> Option<Html> {
    let (text, button, code) = if bench.is_used() {
        return None;
    } else if bench.is_staged() {
        let latest = versions.iter().find(|version| version.is_draft)?;
        (format!("You have a draft: {}.", latest.label), "Open it", latest.code.as_str().into())
    } else if let Some(Assignment { carried: Some(carried), task, .. }) = bench.assignment()
        && **carried == *bench.code()
    {
        let text = "This is your solution of the previous task.";
        (text.to_string(), "Use the starting code", task.start.as_str().into())
    } else {
        let text = "This is your draft. Until you run it, the stage has other code.";
        (text.to_string(), "Show that code", bench.staged().code)
    };
    let onclick = bench.on(move |bench| {
        bench.switch_to(&code);
        browser::focus_in_place("code-run");
    });
    Some(html! {
        <p class="code-note code-notice">{text}{" "}<button type="button" class="link" {onclick}>{button}</button></p>
    })
}

/// `Your own echo, 3 lines, 5 minutes ago`
fn label(draft: &Document) -> String {
    let lines = counted(draft.text.lines().count() as u64, "line");
    format!("{}, {lines}, {}", draft.title, storage::age(draft))
}
