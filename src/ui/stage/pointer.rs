//! Pointer, wheel and keyboard input of the stage: selecting, dragging nodes or the picture,
//! zooming, drawing a partition. This module adds its own listeners, because those of the framework
//! are passive and cannot prevent the browser's default.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Math;
use wasm_bindgen::JsCast;
use web_sys::{
    Element, Event, EventTarget, KeyboardEvent, MouseEvent, PointerEvent, TouchEvent, WheelEvent,
};

use super::painter::Painter;
use super::selected_by;
use crate::draw::network::partition;
use crate::draw::scale::FINGER;
use crate::draw::{Area, Point, between};
use crate::player::panes::MenuStyle;
use crate::player::query::Controls;
use crate::player::scene::Selection;
use crate::player::stage::{NUDGE, PendingCommand, StageCommand, Tool};
use crate::sim::action::{Action, Target};
use crate::types::NodeId;
use crate::ui::components::menu;
use crate::ui::hooks::browser;
use crate::ui::panel_view::press;
use crate::ui::state::store::{Command, Store};

/// The events that the stage handles.
const EVENTS: &[&str] = &[
    "pointerdown",
    "pointermove",
    "pointerup",
    "pointercancel",
    "click",
    "contextmenu",
    "wheel",
    "touchstart",
    "touchmove",
    "touchend",
    "keydown",
    "focusin",
];
/// A pointer that moves at most this many pixels (mouse, finger) has clicked.
const SLOP: (f64, f64) = (4.0, 9.0);
/// After this many milliseconds without movement, a finger opens the menu and can then drag.
const LONG_PRESS_MS: f64 = 500.0;
/// Elements on the stage that handle their own clicks.
const OWN: &str = ".heal, .context, .pills, .roster, .typing, .stage-tools, .in-hand, .design-layer, .region-switch";

/// The target of a drag.
#[derive(Clone, Copy, PartialEq)]
enum Grab {
    Nothing,
    /// A node, and where it was grabbed.
    Node(NodeId, Point),
    Ground,
    /// Ground on which a drag takes up the pen.
    Paper,
    Pen,
}

/// The state of a gesture.
struct Gestures {
    store: Store,
    painter: Rc<RefCell<Painter>>,
    /// The index of the stage, if there are two.
    lane: usize,
    stage: Element,
    fingers: RefCell<Vec<(i32, Point)>>,
    grab: Cell<Grab>,
    from: Cell<Point>,
    /// Whether the pointer moved farther than a click does.
    moved: Cell<bool>,
    /// Whether the gesture has already used the click that ends it.
    used: Cell<bool>,
    /// The number of presses, which identifies the current one after a delay.
    press: Cell<u32>,
    /// The node that the pointer came down on. It may glide away before the click arrives.
    pressed_node: Cell<Option<Element>>,
}

/// Listens until dropped.
pub fn listen(
    stage: Element,
    store: &Store,
    painter: &Rc<RefCell<Painter>>,
    lane: usize,
) -> Vec<EventListener> {
    let gestures = Rc::new(Gestures {
        store: store.clone(),
        painter: painter.clone(),
        lane,
        stage: stage.clone(),
        fingers: RefCell::default(),
        grab: Cell::new(Grab::Nothing),
        from: Cell::default(),
        moved: Cell::new(false),
        used: Cell::new(false),
        press: Cell::new(0),
        pressed_node: Cell::new(None),
    });
    let hear = |name: &&'static str| {
        let gestures = gestures.clone();
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&stage, *name, options, move |event| {
            gestures.clone().on(event)
        })
    };
    EVENTS.iter().map(hear).collect()
}

impl Gestures {
    fn on(self: Rc<Gestures>, event: &Event) {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let Some(target) = target else { return };
        // A control may have been removed by its own handler.
        let is_own = target.closest(OWN).ok().flatten().is_some() || !target.is_connected();
        if is_own && self.grab.get() == Grab::Nothing {
            return;
        }
        let key = event.dyn_ref::<KeyboardEvent>();
        if key.is_some() || event.type_() == "focusin" {
            return match (self.focused(&target), key) {
                (Some(node), Some(key)) => on_arrow_key(&self.store, key, node),
                (Some(node), None) => self.store.send(Command::TabStop(node)),
                (None, Some(key)) if matches!(&*key.key(), "Enter" | " ") => {
                    if self.press_by_key(event, &target) {
                        event.prevent_default();
                    }
                }
                (None, _) => {}
            };
        }
        // A gesture on the other of two stages selects its run first.
        if self.lane != self.store.lane() {
            match &*event.type_() {
                "pointermove" | "touchmove" => return,
                _ => self.store.send(Command::SelectLane(self.lane)),
            }
        }
        if let Some(event) = event.dyn_ref::<WheelEvent>() {
            return self.wheel(event);
        }
        if let Some(event) = event.dyn_ref::<TouchEvent>() {
            return self.touch(event);
        }
        let kind = event.type_();
        let Some(mouse) = event.dyn_ref::<MouseEvent>() else { return };
        let at = self.place(mouse);
        match (&*kind, event.dyn_ref::<PointerEvent>()) {
            ("click", _) => self.click(mouse, &target, at),
            ("contextmenu", _) => self.menu(mouse, &target, at),
            ("pointerdown", Some(pointer)) => self.down(pointer, &target, at),
            ("pointermove", Some(pointer)) => self.drag(pointer, at),
            (_, Some(pointer)) => self.up(pointer, kind == "pointerup"),
            _ => {}
        }
    }

    /// Opens the menu of the focused element, or goes to its event. Returns false if it has neither.
    fn press_by_key(&self, event: &Event, target: &Element) -> bool {
        match selected_by(&self.store, target) {
            Some(what) => menu::open_at(&self.store, what, target, true),
            None => return press(&self.store, event),
        }
        true
    }

    /// The node whose ring has the focus.
    fn focused(&self, target: &Element) -> Option<NodeId> {
        let ring = target.closest(".halo").ok().flatten()?;
        match selected_by(&self.store, &ring)? {
            Selection::Node(node) => Some(node),
            _ => None,
        }
    }

    /// Handles touch events. Two fingers zoom, and a finger that drags an item moves it; otherwise
    /// a single finger scrolls the page. Lifting the finger that opened a menu does not select an
    /// entry.
    fn touch(&self, event: &TouchEvent) {
        let drags = !matches!(self.grab.get(), Grab::Nothing);
        let taken = match &*event.type_() {
            "touchmove" => drags || event.touches().length() > 1,
            "touchstart" => event.touches().length() > 1,
            _ => self.used.get(),
        };
        if taken && event.cancelable() {
            event.prevent_default();
        }
    }

    /// The position of an event on the stage, in the units of the layout.
    fn place(&self, event: &MouseEvent) -> Point {
        let bounds = self.stage.get_bounding_client_rect();
        let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
        let scale = self.store.page().layouts[self.lane].scale;
        Point { x: (x - bounds.left()) / scale, y: (y - bounds.top()) / scale }
    }

    fn send(&self, change: StageCommand) {
        self.store.send(Command::Stage(change));
    }

    fn tool(&self) -> Tool {
        self.store.model().shell.stage.tool.clone()
    }

    fn under(&self, at: Point) -> Point {
        self.store.model().shell.stage.camera.under(at)
    }

    /// Without *Details* the pen has no button, so a drag across a graph that fits draws a partition.
    fn is_paper(&self) -> bool {
        let model = self.store.model();
        let (shell, query) = (&model.shell, &model.shell.query);
        let may_act =
            query.edit && query.controls != Controls::None && model.scene.passage.is_none();
        may_act
            && !shell.details
            && !shell.composed
            && shell.has_graph(self.lane)
            && shell.stage.camera.k <= 1.0
    }

    fn down(self: Rc<Gestures>, event: &PointerEvent, target: &Element, at: Point) {
        if event.button() > 0 {
            return;
        }
        self.used.set(false);
        self.moved.set(false);
        self.from.set(at);
        self.press.set(self.press.get().wrapping_add(1));
        let mut fingers = self.fingers.borrow_mut();
        fingers.retain(|(id, _)| *id != event.pointer_id());
        if event.is_primary() {
            fingers.clear();
        }
        fingers.push((event.pointer_id(), at));
        if fingers.len() > 1 {
            // A second finger turns any gesture into a zoom.
            if self.grab.get() == Grab::Pen {
                drop(fingers);
                self.send(StageCommand::CancelTool);
                self.send(StageCommand::TogglePen);
            }
            self.grab.set(Grab::Nothing);
            self.used.set(true);
            return;
        }
        drop(fingers);
        let node = match selected_by(&self.store, target) {
            Some(Selection::Node(node)) => Some(node),
            _ => None,
        };
        self.pressed_node.set(node.map(|_| target.clone()));
        let shell = self.store.model().shell;
        let (layout, camera) = (&shell.layouts[self.lane], shell.stage.camera);
        let finger = event.pointer_type() == "touch";
        let grab = match (self.tool(), node) {
            (Tool::Pen(_), _) => Grab::Pen,
            (Tool::Move(..) | Tool::PickNode(_), _) => Grab::Nothing,
            (Tool::None, Some(node)) => {
                let (stands, under) = (layout.at(node), self.under(at));
                Grab::Node(node, Point { x: stands.x - under.x, y: stands.y - under.y })
            }
            (Tool::None, None) if self.is_paper() => Grab::Paper,
            (Tool::None, None) if finger && camera.k <= 1.0 => Grab::Nothing,
            (Tool::None, None) => Grab::Ground,
        };
        if grab == Grab::Pen {
            let _ = self.stage.set_pointer_capture(event.pointer_id());
            self.send(StageCommand::Draw(self.under(at)));
        } else if finger {
            // Before the delay has passed, a finger scrolls the page, if that can scroll.
            let draws = grab != Grab::Nothing
                && self.is_paper()
                && !browser::is_framed()
                && !browser::scrolls();
            self.grab.set(if draws { Grab::Paper } else { Grab::Nothing });
            let (gestures, press, target) = (self.clone(), self.press.get(), target.clone());
            let anchor = menu::pressed_at(event, &target);
            return browser::later(LONG_PRESS_MS, move || {
                gestures.long_press(press, &target, (at, anchor), grab)
            });
        }
        self.grab.set(grab);
    }

    /// Opens the menu after a finger has rested. From now on it drags the item under it.
    fn long_press(&self, press: u32, target: &Element, (at, anchor): (Point, Point), grab: Grab) {
        let resting = self.press.get() == press && self.fingers.borrow().len() == 1;
        if !resting || self.tool() != Tool::None || self.moved.get() {
            return;
        }
        self.grab.set(grab);
        if self.open_menu(target, at, anchor) {
            self.used.set(true);
        }
    }

    fn drag(&self, event: &PointerEvent, at: Point) {
        let id = event.pointer_id();
        let mut fingers = self.fingers.borrow_mut();
        let Some(own) = fingers.iter().position(|(finger, _)| *finger == id) else {
            drop(fingers);
            match self.tool() {
                Tool::Move(..) => self.send(StageCommand::PreviewAt(self.under(at))),
                Tool::PickNode(pending) => {
                    let pointed = self.pointed(pending, event.target());
                    if let Some(pointed) = pointed.filter(|pointed| *pointed != pending) {
                        self.send(StageCommand::PickNode(pointed));
                    }
                }
                _ => {}
            }
            return;
        };
        let was = std::mem::replace(&mut fingers[own].1, at);
        if fingers.len() == 2 {
            let other = fingers[1 - own].1;
            drop(fingers);
            return self.pinch(was, at, other);
        }
        drop(fingers);
        let slop = if event.pointer_type() == "touch" { SLOP.1 } else { SLOP.0 };
        let begins = !self.moved.get();
        if begins && self.from.get().distance(at) <= slop {
            return;
        }
        self.moved.set(true);
        if begins && self.grab.get() != Grab::Nothing {
            self.used.set(true);
            let _ = self.stage.set_pointer_capture(id);
            self.store.send(Command::Context(None));
            let _ = self.stage.set_attribute("data-drag", "1");
        }
        // The movement before the drag was recognized belongs to it.
        let was = if begins { self.from.get() } else { was };
        match self.grab.get() {
            Grab::Node(node, off) => {
                self.send(StageCommand::Move(node, self.under(at).moved(off.x, off.y)));
            }
            Grab::Ground => self.send(StageCommand::Pan(at.x - was.x, at.y - was.y)),
            Grab::Paper => {
                self.grab.set(Grab::Pen);
                self.send(StageCommand::TogglePen);
                for point in [was, at] {
                    self.send(StageCommand::Draw(self.under(point)));
                }
            }
            Grab::Pen => self.send(StageCommand::Draw(self.under(at))),
            Grab::Nothing => {}
        }
    }

    fn pinch(&self, was: Point, at: Point, other: Point) {
        let (before, after) = (was.distance(other).max(8.0), at.distance(other).max(8.0));
        self.send(StageCommand::Zoom(after / before, Some(was.towards(other, 0.5))));
        self.send(StageCommand::Pan((at.x - was.x) / 2.0, (at.y - was.y) / 2.0));
    }

    fn up(&self, event: &PointerEvent, done: bool) {
        self.fingers.borrow_mut().retain(|(id, _)| *id != event.pointer_id());
        let _ = self.stage.remove_attribute("data-drag");
        if !done || self.moved.get() || self.used.get() {
            self.pressed_node.set(None);
        }
        if self.grab.replace(Grab::Nothing) != Grab::Pen {
            return;
        }
        self.used.set(true);
        let model = self.store.model();
        let Tool::Pen(line) = &model.shell.stage.tool else { return };
        let sides = partition::split(&model.shell.layouts[self.lane], line).filter(|_| done);
        self.send(StageCommand::CancelTool);
        let Some(sides) = sides else {
            // The line separates no nodes: it was too short, or did not pass between any.
            if !self.is_paper() {
                self.send(StageCommand::TogglePen);
            }
            return;
        };
        let targets = |nodes: Vec<NodeId>| nodes.into_iter().map(Target::Node).collect();
        let sides = partition::members(&sides).into_iter().map(targets).collect();
        self.store.send(Command::Act(Action::Partition(sides)));
    }

    fn click(&self, event: &MouseEvent, target: &Element, at: Point) {
        if self.used.replace(false) {
            return;
        }
        let pressed_node = self.pressed_node.take();
        let target = pressed_node.as_ref().unwrap_or(target);
        match self.tool() {
            Tool::Move(..) => {
                self.send(StageCommand::PreviewAt(self.under(at)));
                self.send(StageCommand::FinishMove);
            }
            Tool::PickNode(pending) => {
                if let Some(pointed) = self.pointed(pending, Some(target.clone().into())) {
                    submit_command(&self.store, pointed);
                }
            }
            Tool::Pen(_) => {}
            Tool::None if target.closest("[data-select^='step:']").ok().flatten().is_some() => {
                press(&self.store, event);
            }
            Tool::None => match self.what(target, at) {
                Some(what) => {
                    let style = MenuStyle::pills(menu::takes_focus(event));
                    menu::open(
                        &self.store,
                        what,
                        &self.stage,
                        menu::pressed_at(event, target),
                        style,
                    );
                }
                None => menu::close_with(&self.store, Command::Select(None)),
            },
        }
    }

    /// The command with the node under the pointer, if it accepts that node.
    fn pointed(
        &self,
        pending: PendingCommand,
        target: Option<EventTarget>,
    ) -> Option<PendingCommand> {
        let element = target?.dyn_into::<Element>().ok()?;
        match selected_by(&self.store, &element)? {
            Selection::Node(node) => pending.with_peer(node, self.store.model().scene.names),
            _ => None,
        }
    }

    /// The message under the pointer, or else the subject of the element there.
    fn what(&self, target: &Element, at: Point) -> Option<Selection> {
        let named = selected_by(&self.store, target);
        let is_solid = matches!(named, Some(Selection::Node(_) | Selection::Region(_)));
        if is_solid {
            return named;
        }
        let message = || self.painter.borrow().message_at(&self.store, at).map(Selection::Message);
        self.small_node(at).or_else(message).or(named)
    }

    /// In a lesson, a node that is drawn smaller than a finger is a target of that size all the same.
    fn small_node(&self, at: Point) -> Option<Selection> {
        self.store.scene().passage.as_ref()?;
        let (stage, scale) =
            (self.stage.get_bounding_client_rect(), self.store.page().layouts[self.lane].scale);
        let at = Point::new(stage.left() + at.x * scale, stage.top() + at.y * scale);
        let nodes = self.stage.query_selector_all("[data-select^='node:']").ok()?;
        let mut nearest: Option<(f64, Element)> = None;
        for node in (0..nodes.length()).filter_map(|nth| nodes.get(nth)?.dyn_into::<Element>().ok())
        {
            let rect = node.get_bounding_client_rect();
            let (width, height) = (rect.width(), rect.height());
            let middle = Point::new(rect.left() + width / 2.0, rect.top() + height / 2.0);
            let target = Area::around(middle, width.max(FINGER), height.max(FINGER));
            let is_nearer = nearest.as_ref().is_none_or(|(least, _)| middle.distance(at) < *least);
            if width.min(height) < FINGER && target.contains(at) && is_nearer {
                nearest = Some((middle.distance(at), node));
            }
        }
        selected_by(&self.store, &nearest?.1)
    }

    fn menu(&self, event: &MouseEvent, target: &Element, at: Point) {
        if self.tool() != Tool::None || self.open_menu(target, at, menu::pressed_at(event, target))
        {
            event.prevent_default();
        }
    }

    /// Opens the list of all actions. Returns false if nothing is there.
    fn open_menu(&self, target: &Element, at: Point, anchor: Point) -> bool {
        let Some(what) = self.what(target, at) else { return false };
        menu::open(&self.store, what, &self.stage, anchor, MenuStyle::LIST);
        true
    }

    /// With Ctrl the wheel zooms; a pinch on a touchpad sends the same event. Without Ctrl it zooms
    /// only if the page cannot scroll.
    fn wheel(&self, event: &WheelEvent) {
        if !event.ctrl_key() && (browser::is_framed() || browser::scrolls()) {
            return;
        }
        event.prevent_default();
        let lines = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { 24.0 };
        let way = between(event.delta_y() * lines, -120.0, 120.0);
        let by = Math::pow(if event.ctrl_key() { 0.99 } else { 0.998 }, way);
        self.send(StageCommand::Zoom(by, Some(self.place(event))));
    }
}

/// Sends a command to a server, with the other node as its argument.
fn submit_command(store: &Store, pending: PendingCommand) {
    let action = pending.action(store.model().scene.names);
    store.send(Command::Stage(StageCommand::CancelTool));
    store.send(Command::Act(action));
}

/// Enter opens the menu of a node. The arrow keys move the focus from node to node; with Alt they move the node itself. While a
/// tool is in use, they control the tool.
fn on_arrow_key(store: &Store, event: &KeyboardEvent, node: NodeId) {
    let shell = store.model().shell;
    let other = event.ctrl_key() || event.meta_key() || event.shift_key();
    if other || shell.stage.tool != Tool::None {
        return;
    }
    let layout = &shell.layouts[store.lane()];
    let focus = |node| browser::focus(&format!("focus-{}", layout.names.name(node)));
    let key = event.key();
    match arrow(&key) {
        Some((x, y)) if event.alt_key() => {
            store.send(Command::Stage(StageCommand::Nudge(node, x * NUDGE, y * NUDGE)));
        }
        Some((x, y)) => {
            if let Some(next) = layout.neighbour(node, x, y) {
                focus(next);
            }
        }
        None if key == "Enter" && !event.alt_key() => {
            if let Some(card) = event.target().and_then(|it| it.dyn_into::<Element>().ok()) {
                menu::open_at(store, Selection::Node(node), &card, true);
            }
        }
        None => return,
    }
    event.prevent_default();
    event.stop_propagation();
}

/// The direction of an arrow key.
pub fn arrow(key: &str) -> Option<(f64, f64)> {
    Some(match key {
        "ArrowLeft" => (-1.0, 0.0),
        "ArrowRight" => (1.0, 0.0),
        "ArrowUp" => (0.0, -1.0),
        "ArrowDown" => (0.0, 1.0),
        _ => return None,
    })
}

/// Passes a key to the tool in use. Returns false if the tool does not use it.
pub fn key(store: &Store, event: &KeyboardEvent, on_button: bool) -> bool {
    let tool = store.model().shell.stage.tool.clone();
    let taken = match &tool {
        Tool::Move(node, _) | Tool::PickNode(PendingCommand { node, .. }) => Some(*node),
        _ => None,
    };
    let mut submitted = None;
    let change = match (tool, &*event.key()) {
        (Tool::None, _) => return false,
        (_, "Escape") => StageCommand::CancelTool,
        (Tool::Move(..), "Enter") if !on_button => StageCommand::FinishMove,
        (Tool::PickNode(pending), "Enter") if !on_button => {
            submitted = Some(pending);
            StageCommand::CancelTool
        }
        (Tool::PickNode(pending), key) => {
            let Some((x, y)) = arrow(key) else { return false };
            StageCommand::PickNode(pending.cycled(x + y > 0.0, store.model().scene.names))
        }
        (Tool::Move(..), key) => {
            let Some((x, y)) = arrow(key) else { return false };
            let by = if event.shift_key() { NUDGE * 4.0 } else { NUDGE };
            StageCommand::PreviewBy(x * by, y * by)
        }
        _ => return false,
    };
    let done = matches!(change, StageCommand::CancelTool | StageCommand::FinishMove);
    match submitted {
        Some(pending) => submit_command(store, pending),
        None => store.send(Command::Stage(change)),
    }
    if let Some(node) = taken.filter(|_| done) {
        let names = store.model().scene.names;
        browser::focus(&format!("focus-{}", names.name(node)));
    }
    true
}
