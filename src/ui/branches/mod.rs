//! The branches of the run, as a tree.

mod input;

use yew::prelude::*;

use crate::player::scene::BranchRow;
use crate::ui::state::store::{Command, use_store};

/// The indentation of a level and the height of a row, as in the style sheet.
const INDENT: u32 = 16;
const ROW: u32 = 52;

/// Properties of [`Branches`].
#[derive(Properties, PartialEq)]
pub struct BranchesProps {
    /// The branches, each parent before its children.
    pub branches: Vec<BranchRow>,
}

/// The tree of branches. A click or the arrow keys switch to another one.
#[component]
pub fn Branches(props: &BranchesProps) -> Html {
    let rows = &props.branches;
    let store = use_store();
    let onkeydown = use_callback(store.clone(), |event, store| input::on_key(store, &event));
    let path = path(rows);
    html! {
        <>
            <ul class="branches" role="tree" aria-label="Branches" {onkeydown}>
                for (at, row) in rows.iter().enumerate() {
                    <li key={row.id.0} role="treeitem" id={input::id(row)}
                        class={path.contains(&at).then_some("on")}
                        aria-level={(row.depth + 1).to_string()}
                        aria-selected={row.current.to_string()}
                        tabindex={if row.current { "0" } else { "-1" }}
                        data-branch={row.id.0.to_string()}
                        title={format!("{}: {}", row.label, origin(row, rows))}
                        onclick={store.on(Command::SwitchBranch(row.id.0))}>
                        {lines(rows, at, &path)}
                        <span class="title">{&*row.label}</span>
                        <span class="detail">{origin(row, rows)}</span>
                    </li>
                }
            </ul>
            <p class="empty">
                if rows.len() == 1 {
                    {"No other branches yet. Step back and change something: this run stays here, \
                      and the change starts a branch."}
                } else {
                    {"The arrow keys move between branches."}
                }
            </p>
        </>
    }
}

/// Where a branch starts, and how long it is.
fn origin(row: &BranchRow, rows: &[BranchRow]) -> String {
    let events = format!("{} events", row.head);
    let parent = rows.iter().find(|other| Some(other.id) == row.parent);
    match (row.from, parent) {
        (Some(step), Some(parent)) => {
            format!("after event {step} of “{}” · {events}", parent.label)
        }
        (Some(step), None) => format!("after event {step} · {events}"),
        (None, _) => events,
    }
}

/// The places of the current branch and its ancestors.
fn path(rows: &[BranchRow]) -> Vec<usize> {
    let current = rows.iter().position(|row| row.current);
    let parent = |at: &usize| rows.iter().position(|row| Some(row.id) == rows[*at].parent);
    std::iter::successors(current, parent).collect()
}

/// The part of the tree's lines that lies in one row: to the parent, and past it to later rows.
fn lines(rows: &[BranchRow], at: usize, path: &[usize]) -> Html {
    let row = &rows[at];
    let x = |depth: u32| depth * INDENT + 8;
    let (mut pale, mut strong) = (String::new(), String::new());
    for depth in 0..=row.depth {
        // The later rows that are children of the branch at this depth.
        let below = rows.iter().enumerate().skip(at + 1);
        let below = below.take_while(|(_, other)| other.depth > depth);
        let mut children = below.filter(|(_, other)| other.depth == depth + 1).peekable();
        if children.peek().is_none() {
            continue;
        }
        let top = if depth == row.depth { ROW / 2 } else { 0 };
        let on_path = children.any(|(place, _)| path.contains(&place));
        let lines = if on_path { &mut strong } else { &mut pale };
        *lines += &format!("M{} {top}V{ROW}", x(depth));
    }
    if let Some(parent) = row.depth.checked_sub(1) {
        let lines = if path.contains(&at) { &mut strong } else { &mut pale };
        let (from, to, middle) = (x(parent), x(row.depth), ROW / 2);
        *lines += &format!("M{from} 0V{}Q{from} {middle} {} {middle}H{to}", middle - 8, from + 8);
    }
    html! {
        <svg aria-hidden="true" width={(x(row.depth) + 8).to_string()} height={ROW.to_string()}>
            <path d={pale} />
            <path class="strong" d={strong} />
            <circle r="5" cx={x(row.depth).to_string()} cy={(ROW / 2).to_string()} />
        </svg>
    }
}
