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
    let can_draw = shell.query.edit && shell.has_graph(lane);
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
        StageCommand::TogglePen if !can_draw => {}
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Command;
    use crate::lab::Lab;
    use crate::lab::testing::SILENT;
    use crate::source::action_line;
    use crate::stage::PendingCommand;
    use crate::stage::StageCommand::{
        CancelTool, Draw, FinishMove, Fit, Move, Nudge, Pan, PreviewAt, PreviewBy, ResetPosition,
        Reveal, StartMove, TogglePen, Zoom,
    };
    use interleave_draw::network::partition;
    use interleave_model::types::NodeId;

    const N2: NodeId = NodeId(1);

    /// A stage of 800 by 400 pixels after some changes.
    fn after(changes: &[StageCommand]) -> Lab {
        let mut lab = Lab::of(&format!("{SILENT}stage graph\n"), "");
        lab.send(Command::Resize(800.0, 400.0));
        changes.iter().for_each(|change| lab.send(Command::Stage(change.clone())));
        lab
    }

    #[test]
    fn a_node_goes_where_it_is_put_and_back() {
        let home = after(&[]).shell.layouts[0].at(N2);
        let aim = Point::new(400.0, 200.0);
        let cases = [
            (vec![Move(N2, aim)], aim),
            (vec![Move(N2, aim), Nudge(N2, 16.0, -8.0)], aim.moved(16.0, -8.0)),
            (
                vec![StartMove(N2), PreviewAt(aim), PreviewBy(5.0, 9.0), FinishMove],
                aim.moved(5.0, 9.0),
            ),
            (vec![StartMove(N2), PreviewAt(aim), CancelTool, FinishMove], home),
            (vec![Move(N2, aim), ResetPosition(N2)], home),
            (vec![Move(N2, aim), ResetPosition(NodeId(0))], aim),
            (vec![Move(N2, aim), StageCommand::Plan(None)], home),
        ];
        for (changes, place) in cases {
            let lab = after(&changes);
            assert!(lab.shell.layouts[0].at(N2).distance(place) < 0.01, "{changes:?}");
            assert_eq!(lab.shell.stage.tool, Tool::None);
        }
    }

    #[test]
    fn the_camera_zooms_around_a_point_and_keeps_the_picture_in_sight() {
        let at = Some(Point::new(100.0, 50.0));
        let cases = [
            (vec![Zoom(2.0, None)], (2.0, -400.0, -200.0)),
            (vec![Zoom(2.0, at)], (2.0, -100.0, -50.0)),
            (vec![Zoom(2.0, at), Zoom(2.0, at)], (4.0, -300.0, -150.0)),
            (vec![Zoom(100.0, at)], (5.0, -400.0, -200.0)),
            (vec![Zoom(0.01, None)], (0.5, 200.0, 100.0)),
            (vec![Zoom(2.0, at), Pan(30.0, -10.0)], (2.0, -70.0, -60.0)),
            (vec![Zoom(2.0, at), Pan(9_000.0, -9_000.0)], (2.0, 200.0, -500.0)),
            (vec![Zoom(2.0, at), Fit], (1.0, 0.0, 0.0)),
            (vec![Reveal(N2, true)], (1.0, 0.0, 0.0)),
        ];
        for (changes, (k, x, y)) in cases {
            assert_eq!(after(&changes).shell.stage.camera, Camera { k, x, y }, "{changes:?}");
        }
        let Shell { stage, layouts, .. } = after(&[Zoom(5.0, at), Reveal(N2, false)]).shell;
        assert!(
            stage.camera.to_screen(layouts[0].at(N2)).distance(Point::new(400.0, 200.0)) < 0.01
        );
    }

    #[test]
    fn a_line_or_a_loop_of_the_pen_separates_nodes() {
        let corners = [(0, 200.0, 100.0), (1, 600.0, 100.0), (2, 600.0, 300.0)];
        let placed = corners.map(|(node, x, y)| Move(NodeId(node), Point::new(x, y)));
        let sides = |points: &[(f64, f64)]| {
            let strokes = points.iter().map(|&(x, y)| Draw(Point::new(x, y)));
            let shell =
                after(&Vec::from_iter(placed.iter().cloned().chain([TogglePen]).chain(strokes)))
                    .shell;
            let Tool::Pen(line) = &shell.stage.tool else { panic!("the pen is in use") };
            let sides = partition::split(&shell.layouts[0], line)?;
            Some(partition::names(shell.layouts[0].names, &sides).join(" | "))
        };
        assert_eq!(sides(&[(400.0, 180.0), (400.0, 220.0)]).as_deref(), Some("n1 | n2 n3"));
        assert_eq!(sides(&[(100.0, 200.0), (150.0, 200.0)]).as_deref(), Some("n1 n2 | n3"));
        let around = [(550.0, 50.0), (650.0, 50.0), (650.0, 150.0), (550.0, 150.0), (550.0, 60.0)];
        assert_eq!(sides(&around).as_deref(), Some("n1 n3 | n2"));
        assert_eq!(sides(&[(400.0, 195.0), (400.0, 205.0)]), None, "a tap is no line");
        assert_eq!(sides(&[(20.0, 100.0), (20.0, 300.0)]), None, "all are on one side");
    }

    #[test]
    fn a_command_about_another_node_skips_its_own() {
        let lab = after(&[]);
        let (names, ask) = (lab.scene.names, &lab.scene.info.commands[0]);
        let first = PendingCommand::new(N2, ask, names).expect("it needs only a node");
        let peers =
            [first, first.cycled(true, names), first.cycled(false, names)].map(|it| it.peer.0);
        assert_eq!(peers, [2, 0, 0]);
        assert_eq!(first.with_peer(N2, names), None);
        assert_eq!(action_line(&first.action(names), names), "n2 ask n3");
    }
}
