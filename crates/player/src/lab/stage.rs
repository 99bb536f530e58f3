//! Changes the arrangement of the stage: layout, moved nodes, camera and tool.

use std::rc::Rc;

use crate::scene::Selection;
use crate::shell::Shell;
use crate::stage::{Camera, Plan, StageCommand, StageState, Tool, WHOLE, hint};
use interleave_draw::Point;
use interleave_model::types::NodeNames;

/// Applies a change. Returns a message for the live region.
pub fn arrange(
    shell: &mut Shell,
    lane: usize,
    names: NodeNames,
    change: StageCommand,
) -> Option<String> {
    let layout = shell.layouts[lane].clone();
    let size = (layout.width, layout.height);
    let stage = Rc::make_mut(&mut shell.stage.0);
    let (plan, moved) = (stage.plan, stage.nodes.moved.clone());
    let mut message = None;
    match change {
        StageCommand::Plan(plan) => {
            stage.nodes.moved.clear();
            let (lanes, nodes) = (stage.lanes.clone(), stage.nodes.clone());
            *stage = StageState { lanes, nodes, ..StageState::empty(plan) };
            let word = plan.map_or("the scenario's default", Plan::word);
            message = Some(format!("Layout: {word}."));
        }
        StageCommand::Move(node, at) => stage.put(node, at, &layout),
        StageCommand::Nudge(node, dx, dy) => {
            stage.put(node, layout.at(node).moved(dx, dy), &layout);
            message = Some(format!("{} moved.", names.name(node)));
        }
        StageCommand::ResetPosition(node) => {
            stage.nodes.moved.retain(|(other, ..)| *other != node);
            stage.tool = Tool::None;
            message = Some(format!("{} is back in its place.", names.name(node)));
        }
        StageCommand::StartMove(node) => {
            stage.tool = Tool::Move(node, layout.at(node));
            shell.context = None;
            message = Some(hint(&stage.tool, names));
        }
        StageCommand::PreviewAt(at) => {
            if let Tool::Move(_, aim) = &mut stage.tool {
                *aim = at;
            }
        }
        StageCommand::PreviewBy(dx, dy) => {
            if let Tool::Move(_, aim) = &mut stage.tool {
                *aim = aim.moved(dx, dy);
            }
        }
        StageCommand::FinishMove => {
            if let Tool::Move(node, at) = std::mem::take(&mut stage.tool) {
                stage.put(node, at, &layout);
                message = Some(format!("{} moved.", names.name(node)));
            }
        }
        StageCommand::PickNode(pending) => {
            let begins = !matches!(stage.tool, Tool::PickNode(_));
            stage.tool = Tool::PickNode(pending);
            shell.context = None;
            message = Some(if begins { hint(&stage.tool, names) } else { pending.text(names) });
        }
        StageCommand::TogglePen if !shell.query.edit => {}
        StageCommand::TogglePen => {
            let drawing = matches!(stage.tool, Tool::Pen(_));
            stage.tool = if drawing { Tool::None } else { Tool::Pen(Vec::new()) };
            shell.context = None;
            message = (!drawing).then(|| hint(&stage.tool, names));
        }
        StageCommand::Draw(at) => {
            if let Tool::Pen(line) = &mut stage.tool
                && line.last().is_none_or(|last| last.distance(at) > 3.0)
            {
                line.push(at);
            }
        }
        StageCommand::CancelTool => stage.tool = Tool::None,
        StageCommand::Zoom(by, at) => {
            let at = at.unwrap_or_else(|| match shell.selection {
                Some(Selection::Node(node)) => stage.camera.to_screen(layout.at(node)),
                _ => Point::new(size.0 / 2.0, size.1 / 2.0),
            });
            stage.camera = stage.camera.zoomed(by, at).clamped(size);
            shell.context = None;
        }
        StageCommand::Fit => {
            stage.camera = WHOLE;
            shell.context = None;
        }
        StageCommand::Pan(dx, dy) => {
            let Camera { k, x, y } = stage.camera;
            stage.camera = Camera { k, x: x + dx, y: y + dy }.clamped(size);
            shell.context = None;
        }
        StageCommand::Reveal(node, always) => {
            let seen = stage.camera.to_screen(layout.at(node));
            let inside = |at: f64, size: f64| (32.0..=size - 32.0).contains(&at);
            let visible = inside(seen.x, size.0) && inside(seen.y, size.1);
            if stage.camera.k > 1.0 && (always || !visible) {
                let Camera { k, x, y } = stage.camera;
                let (x, y) = (x + size.0 / 2.0 - seen.x, y + size.1 / 2.0 - seen.y);
                stage.camera = Camera { k, x, y }.clamped(size);
            }
        }
        StageCommand::ToggleTools => stage.open = !stage.open,
    }
    shell.tools = stage.shown();
    // The camera moves no node.
    if stage.plan != plan || stage.nodes.moved != moved {
        shell.lay_out();
    }
    message
}
