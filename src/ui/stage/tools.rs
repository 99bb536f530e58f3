//! The tools of the stage: layout, zoom, and the pen that draws a partition; and a hint for the
//! tool in use.

use std::rc::Rc;

use yew::prelude::*;

use crate::draw::network::Layout;
use crate::draw::network::partition;
use crate::player::panes::Dialog;
use crate::player::query::Controls;
use crate::player::shell::Shell;
use crate::player::stage::{Plan, StageCommand, StageState, Tool, WHOLE, ZOOM, hint};
use crate::ui::components::icons::icon;
use crate::ui::state::store::{Command, Store, View, use_store};

/// The tools that work on this stage.
pub fn tools(store: &Store, view: &View, shell: &Shell) -> Html {
    let (arranged, query) = (&shell.stage, &shell.query);
    // In a small frame the tools would cover the picture. They appear when there is something to reset.
    let changed = arranged.plan.is_some() || arranged.camera != WHOLE;
    let offered = match query.controls {
        Controls::Full => shell.details || changed,
        Controls::Min => changed,
        Controls::None => false,
    };
    if !offered {
        return Html::default();
    }
    let tool = |change: StageCommand, icon, label, keys, pressed| {
        html! { <ToolButton {icon} {label} {keys} {pressed} onclick={store.on(Command::Stage(change))} /> }
    };
    let plan = |plan: Option<Plan>, icon, label, pressed| {
        tool(StageCommand::Plan(plan), icon, label, "", Some(pressed))
    };
    let chosen = |plan| arranged.plan == Some(plan);
    html! {
        <div class="stage-tools" role="group" aria-label="Stage tools"
            data-open={arranged.open.to_string()}>
            <div class="set" id="stage-tools">
                {plan(None, "rows", "Show the pictures of the scenario", arranged.plan.is_none())}
                {plan(Some(Plan::Ring), "ring", "Lay out as a ring", chosen(Plan::Ring))}
                {plan(Some(Plan::Row), "row", "Lay out as a row", chosen(Plan::Row))}
                {plan(Some(Plan::Tiers), "tiers", "Lay out as tiers", chosen(Plan::Tiers))}
                // The diagram has its own zoom.
                if shell.pair || !arranged.is_diagram() {
                    <i />
                    {tool(StageCommand::Zoom(1.0 / ZOOM, None), "out", "Zoom out", "-", None)}
                    {tool(StageCommand::Fit, "fit", "Whole stage", "0", None)}
                    {tool(StageCommand::Zoom(ZOOM, None), "in", "Zoom in", "+", None)}
                }
                if query.edit && shell.has_graph(view.lane) {
                    <i />
                    {tool(StageCommand::TogglePen, "rift", "Draw a partition", "R",
                        Some(matches!(arranged.tool, Tool::Pen(_))))}
                }
            </div>
            <button type="button" class="tool opener" aria-controls="stage-tools"
                aria-expanded={arranged.open.to_string()} aria-label="Stage tools"
                onclick={store.on::<MouseEvent>(Command::Stage(StageCommand::ToggleTools))}>
                {icon("tools")}
            </button>
        </div>
    }
}

/// Properties of [`ToolButton`].
#[derive(Properties, PartialEq)]
struct ToolButtonProps {
    icon: &'static str,
    label: &'static str,
    keys: &'static str,
    /// Whether it is on, for a button that stays pressed.
    pressed: Option<bool>,
    onclick: Callback<MouseEvent>,
}

#[component]
fn ToolButton(props: &ToolButtonProps) -> Html {
    let ToolButtonProps { label, keys, pressed, onclick, .. } = props;
    let title = if keys.is_empty() { label.to_string() } else { format!("{label} ({keys})") };
    html! {
        <button type="button" class="tool" aria-label={*label} {title} {onclick}
            aria-keyshortcuts={(!keys.is_empty()).then_some(*keys)}
            aria-pressed={pressed.map(|pressed| pressed.to_string())}>
            {icon(props.icon)}
        </button>
    }
}

/// Properties of [`ToolHint`].
#[derive(Properties, PartialEq)]
pub struct ToolHintProps {
    /// The run.
    pub view: View,
    /// The positions of the nodes.
    pub layout: Layout,
    /// The arranged stage, which has the tool.
    pub stage: Rc<StageState>,
}

/// A hint for the tool in use, and alternatives to it.
#[component]
pub fn ToolHint(props: &ToolHintProps) -> Html {
    let store = use_store();
    let ToolHintProps { view, layout, stage } = props;
    let cast = &view.cast;
    let mut text = cast.retell(&hint(&stage.tool, view.names));
    let other = match &stage.tool {
        Tool::None => return Html::default(),
        Tool::Move(node, _) if stage.moved(*node) => {
            Some(("Put it back", Command::Stage(StageCommand::ResetPosition(*node))))
        }
        Tool::Move(..) | Tool::PickNode(_) => None,
        Tool::Pen(line) => {
            if let Some(sides) = partition::split(layout, line) {
                text = cast.retell(&partition::names(view.names, &sides).join(" | "));
            }
            Some(("Choose the sides…", Command::Dialog(Some(Dialog::Partition))))
        }
    };
    let other = other.map(|(label, command)| {
        html! { <button type="button" class="small" onclick={store.on(command)}>{label}</button> }
    });
    html! {
        <div class="in-hand" role="group" aria-label="In hand">
            <p>{text}</p>
            {other}
            <button type="button" class="small"
                onclick={store.on(Command::Stage(StageCommand::CancelTool))}>
                {"Cancel"}
            </button>
        </div>
    }
}
