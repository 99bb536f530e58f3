//! The user's arrangement of the stage: the layout, moved nodes, the camera, and the tool in use.
//! It belongs to the view and not to the run: links and scenarios do not contain it, and a new
//! scenario starts without it.

use std::rc::Rc;

use interleave_draw::network::Cluster;
pub use interleave_draw::network::Plan;
use interleave_draw::network::layout::{Arrangement, EDGE, Layout};
use interleave_draw::stage::{self, Lane};
use interleave_draw::{Point, between, fixed};
use interleave_model::spec::title;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view;
use interleave_sim::action::{Action, Target};
use interleave_sim::info::{ArgKind, CommandInfo, StagePart};
use interleave_sim::session::Session;

/// The camera: a point of the layout appears at `k` times its coordinates, shifted by `x` and `y`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    /// The scale.
    pub k: f64,
    /// The shift to the right.
    pub x: f64,
    /// The shift down.
    pub y: f64,
}

/// The whole stage.
pub const WHOLE: Camera = Camera { k: 1.0, x: 0.0, y: 0.0 };
/// The smallest and the largest scale.
const ZOOM_RANGE: (f64, f64) = (0.5, 5.0);
/// The factor of one zoom step.
pub const ZOOM: f64 = 1.25;
/// The distance by which an arrow key moves a node, in pixels.
pub const NUDGE: f64 = 16.0;

impl Camera {
    /// The point of the layout at a point of the stage.
    pub fn under(self, at: Point) -> Point {
        Point { x: (at.x - self.x) / self.k, y: (at.y - self.y) / self.k }
    }

    /// The point of the stage at which a point of the layout appears.
    pub fn to_screen(self, at: Point) -> Point {
        Point { x: at.x * self.k + self.x, y: at.y * self.k + self.y }
    }

    /// The transformation for SVG.
    pub fn transform(self) -> String {
        let k = (self.k * 1_000.0).round() as u32;
        let (x, y) = (fixed(self.x), fixed(self.y));
        format!("translate({x} {y}) scale({}.{:03})", k / 1_000, k % 1_000)
    }

    /// Returns the camera with another scale. The point at `at` stays there.
    pub(super) fn zoomed(self, by: f64, at: Point) -> Camera {
        let k = between(self.k * by, ZOOM_RANGE.0, ZOOM_RANGE.1);
        // Zooming in and out again ends exactly at the original scale.
        let k = if (k - 1.0).abs() < 0.01 { 1.0 } else { k };
        let under = self.under(at);
        Camera { k, x: at.x - under.x * k, y: at.y - under.y * k }
    }

    /// Limits the shift, so that the picture stays visible.
    pub(super) fn clamped(self, (width, height): (f64, f64)) -> Camera {
        let keep = |off: f64, size: f64| {
            let rest = size * (1.0 - self.k);
            between(off, rest.min(0.0) - size / 4.0, rest.max(0.0) + size / 4.0)
        };
        Camera { x: keep(self.x, width), y: keep(self.y, height), ..self }
    }
}

/// The tool in use.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Tool {
    /// None: the pointer selects, drags and moves the picture.
    #[default]
    None,
    /// A node that is being moved, and its new position.
    Move(NodeId, Point),
    /// The pen that draws a partition, and the line so far.
    Pen(Vec<Point>),
    /// A command to a server that still needs another node.
    PickNode(PendingCommand),
}

/// `n1 send …`: a command to a server about another node, which the user clicks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingCommand {
    /// The server that executes the command.
    pub node: NodeId,
    /// The command.
    pub what: &'static str,
    /// The node that is currently chosen as the argument.
    pub peer: NodeId,
    /// Whether it may be the server itself.
    allows_self: bool,
}

impl PendingCommand {
    /// Returns the state for a command whose only argument is a node.
    pub fn new(node: NodeId, command: &CommandInfo, names: NodeNames) -> Option<PendingCommand> {
        let allows_self = match command.args {
            [arg] if arg.kind == ArgKind::Node => true,
            [arg] if arg.kind == ArgKind::Other && names.servers > 1 => false,
            _ => return None,
        };
        let peer = NodeId((node.0 + 1) % names.servers);
        Some(PendingCommand { node, what: command.id, peer, allows_self })
    }

    /// The same with another node, if the command accepts it.
    pub fn with_peer(self, peer: NodeId, names: NodeNames) -> Option<PendingCommand> {
        let can = !names.is_client(peer) && (self.allows_self || peer != self.node);
        can.then_some(PendingCommand { peer, ..self })
    }

    /// The same with the next or previous server.
    pub fn cycled(self, on: bool, names: NodeNames) -> PendingCommand {
        let step = if on { 1 } else { names.servers - 1 };
        let next = |node: NodeId| NodeId((node.0 + step) % names.servers);
        let next_but_one = || self.with_peer(next(next(self.peer)), names);
        self.with_peer(next(self.peer), names).or_else(next_but_one).unwrap_or(self)
    }

    /// The resulting action.
    pub fn action(self, names: NodeNames) -> Action {
        let words = vec![self.what.to_string(), names.name(self.peer)];
        Action::Command { target: Target::Node(self.node), words }
    }

    /// `Send from n1 to n2`.
    pub(super) fn text(self, names: NodeNames) -> String {
        format!("{} from {} to {}", title(self.what), names.name(self.node), names.name(self.peer))
    }
}

/// The arrangement of a stage.
#[derive(Clone, Debug, PartialEq)]
pub struct StageState {
    /// The layout that the user has chosen; `None` for the pictures of the scenario.
    pub plan: Option<Plan>,
    /// The runs, with the pictures of the scenario.
    pub lanes: Rc<[Lane]>,
    /// The moved nodes, and the ranks for the layout in tiers.
    pub nodes: Arrangement,
    /// The camera.
    pub camera: Camera,
    /// The tool in use.
    pub tool: Tool,
    /// Whether the tools are open on a small stage.
    pub open: bool,
}

/// A change of the arrangement.
#[derive(Clone, Debug)]
pub enum StageCommand {
    /// Choose a layout, or apply the current one again; `None` for the pictures of the scenario.
    Plan(Option<Plan>),
    /// Move a node to a point.
    Move(NodeId, Point),
    /// Move a node by a distance.
    Nudge(NodeId, f64, f64),
    /// Move a node back to its place in the layout.
    ResetPosition(NodeId),
    /// Start moving a node.
    StartMove(NodeId),
    /// Set the new position of the node that is being moved.
    PreviewAt(Point),
    /// Change that position by a distance.
    PreviewBy(f64, f64),
    /// Finish moving the node.
    FinishMove,
    /// Start a command to a server whose other node the user points at.
    PickNode(PendingCommand),
    /// Switch the pen for partitions on or off.
    TogglePen,
    /// Start the line at a point, or continue it to there.
    Draw(Point),
    /// Cancel the current tool.
    CancelTool,
    /// Change the scale by a factor, around a point of the stage.
    Zoom(f64, Option<Point>),
    /// Show the whole stage.
    Fit,
    /// Move the picture by a distance in pixels.
    Pan(f64, f64),
    /// Centre a node that is out of view; with `true`, also a visible one.
    Reveal(NodeId, bool),
    /// Open or close the tools.
    ToggleTools,
}

impl StageState {
    /// The arrangement for a run at its start, with the pictures of its scenario.
    pub fn new(plan: Option<Plan>, session: &dyn Session, lanes: &[Lane]) -> StageState {
        let nodes = Arrangement::new(Plan::Ring, session);
        StageState { lanes: lanes.into(), nodes, ..StageState::empty(plan) }
    }

    /// The arrangement before any run.
    pub fn empty(plan: Option<Plan>) -> StageState {
        let (lanes, nodes) = (Rc::default(), Arrangement::default());
        StageState { plan, lanes, nodes, camera: WHOLE, tool: Tool::None, open: false }
    }

    /// The state that the tools show: the layout, whether the pen is in use, whether the tools are
    /// open.
    pub fn shown(&self) -> (Option<Plan>, bool, bool) {
        (self.plan, matches!(self.tool, Tool::Pen(_)), self.open)
    }

    /// Returns true if the user has moved a node.
    pub fn moved(&self, node: NodeId) -> bool {
        self.nodes.moved.iter().any(|(other, ..)| *other == node)
    }

    /// The pictures of a run: those of the scenario, or the network in the chosen layout.
    pub fn parts(&self, lane: usize) -> &[StagePart] {
        match self.lanes.get(lane) {
            Some(lane) if self.plan.is_none() => &lane.parts,
            _ => &[StagePart::Graph],
        }
    }

    /// Returns true if the stage of a single run is the space-time diagram.
    pub fn is_diagram(&self) -> bool {
        self.parts(0).first() == Some(&StagePart::SpaceTime)
    }

    /// Lays out the cluster of a run on a stage of that size in pixels, magnified by `scale`.
    pub fn lay_out(&self, lane: usize, cluster: &Cluster, size: (f64, f64), scale: f64) -> Layout {
        let size = ((size.0 / scale).max(240.0), (size.1 / scale).max(160.0));
        let parts = self.parts(lane);
        let plan = self.plan.or(stage::plan(parts)).unwrap_or_default();
        let mut cluster = cluster.clone();
        if self.plan == Some(Plan::Ring) && cluster.shape != view::Arrangement::Ring {
            cluster.shape = view::Arrangement::Circle;
        }
        stage::arrange(&cluster, parts, &Arrangement { plan, ..self.nodes.clone() }, size, scale)
    }

    pub(super) fn put(&mut self, node: NodeId, at: Point, layout: &Layout) {
        let part = |at: f64, size: f64| between(at / size, EDGE, 1.0 - EDGE);
        let (x, y) = (part(at.x, layout.width), part(at.y, layout.height));
        self.nodes.moved.retain(|(other, ..)| *other != node);
        self.nodes.moved.push((node, x, y));
    }
}

/// Describes how to use the tool.
pub fn hint(tool: &Tool, names: NodeNames) -> String {
    match tool {
        Tool::None => String::new(),
        Tool::Move(node, _) => {
            let name = names.name(*node);
            format!("Click the new place of {name}, or use the arrow keys and Enter.")
        }
        Tool::Pen(_) => "Draw a line across the network, or around some nodes.".to_string(),
        Tool::PickNode(pending) => {
            format!(
                "{}: click on another node, or use the arrow keys and Enter.",
                pending.text(names)
            )
        }
    }
}
