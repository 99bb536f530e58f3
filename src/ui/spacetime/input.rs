//! Pointer, wheel and keyboard input of the space-time diagram. Moving along the time axis repaints
//! the canvas and nothing else; only the selection of an event, a node or a message goes through the store.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Math;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent, MouseEvent, PointerEvent, WheelEvent};

use super::blank;
use super::live::LiveDiagram;
use super::text::{self, Direction};
use crate::draw::{Point, between};
use crate::player::panes::MenuStyle;
use crate::player::passage::Sequel;
use crate::player::spacetime::Command;
use crate::ui::components::menu;
use crate::ui::state::store::{self, Store};

/// The factor between two steps of the zoom.
pub const ZOOM: f64 = 1.6;

const EVENTS: [&str; 8] = [
    "click",
    "pointerdown",
    "pointermove",
    "pointerup",
    "pointercancel",
    "pointerleave",
    "wheel",
    "keydown",
];
/// A pointer that moves less than this many pixels has pressed, not dragged.
const SLOP: f64 = 6.0;
/// The distance by which a key moves the diagram, in pixels.
const STRIDE: f64 = 120.0;

/// A gesture on a diagram.
struct Input {
    store: Store,
    live: Rc<LiveDiagram>,
    /// The element with the focus: the canvas and the names of the lanes.
    field: Element,
    canvas: Element,
    /// The pointers that are down, each with its place along the time axis.
    pointers: RefCell<Vec<(i32, f64)>>,
    /// The place where the gesture began.
    start: Cell<f64>,
    dragged: Cell<bool>,
}

/// Listens until dropped. The framework's own listeners could not prevent scrolling by the wheel.
pub fn listen(
    store: &Store,
    live: &Rc<LiveDiagram>,
    field: Element,
    canvas: Element,
) -> Vec<EventListener> {
    let input = Rc::new(Input {
        store: store.clone(),
        live: live.clone(),
        field: field.clone(),
        canvas,
        pointers: RefCell::default(),
        start: Cell::new(0.0),
        dragged: Cell::new(false),
    });
    let listen = |name: &'static str| {
        let input = input.clone();
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&field, name, options, move |event| input.on_event(event))
    };
    EVENTS.into_iter().map(listen).collect()
}

impl Input {
    fn on_event(&self, event: &Event) {
        if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
            if self.on_key(event) {
                event.prevent_default();
            }
            return;
        }
        let Some(mouse) = event.dyn_ref::<MouseEvent>() else { return };
        let bounds = self.canvas.get_bounding_client_rect();
        let at = Point::new(
            (f64::from(mouse.client_x()) - bounds.left()) / self.live.scale(),
            (f64::from(mouse.client_y()) - bounds.top()) / self.live.scale(),
        );
        if let Some(event) = event.dyn_ref::<WheelEvent>() {
            return self.on_wheel(event, at);
        }
        let inside = at.x >= 0.0 && at.y >= 0.0;
        if event.type_() == "click" {
            let on_canvas = event.target().is_some_and(|target| *target == ***self.canvas);
            if on_canvas && !self.dragged.get() {
                self.on_click(mouse, at);
            }
            return;
        }
        let Some(pointer) = event.dyn_ref::<PointerEvent>() else { return };
        match &*event.type_() {
            "pointerdown" if pointer.button() == 0 && inside => self.on_down(pointer, at),
            "pointermove" => self.on_move(pointer, at, inside),
            "pointerup" => self.pointers.borrow_mut().retain(|(id, _)| *id != pointer.pointer_id()),
            "pointerleave" if self.pointers.borrow().is_empty() => self.live.hover(None),
            "pointercancel" => self.pointers.borrow_mut().clear(),
            _ => {}
        }
    }

    fn on_down(&self, event: &PointerEvent, at: Point) {
        let mut pointers = self.pointers.borrow_mut();
        let along = self.live.along(at);
        if event.is_primary() {
            pointers.clear();
            self.start.set(along);
            self.dragged.set(false);
        }
        pointers.push((event.pointer_id(), along));
        if pointers.len() > 1 {
            self.dragged.set(true);
        }
    }

    fn on_move(&self, event: &PointerEvent, at: Point, inside: bool) {
        let mut pointers = self.pointers.borrow_mut();
        let along = self.live.along(at);
        let own = pointers.iter().position(|(pointer, _)| *pointer == event.pointer_id());
        let Some(own) = own else {
            let event = if inside { self.live.event_at(at) } else { None };
            return self.live.hover(event);
        };
        if !self.dragged.get() && (along - self.start.get()).abs() <= SLOP {
            return;
        }
        if !self.dragged.replace(true) {
            let _ = self.canvas.set_pointer_capture(event.pointer_id());
        }
        let before = std::mem::replace(&mut pointers[own].1, along);
        let other = pointers.get(1 - own.min(1)).filter(|_| pointers.len() == 2);
        match other.map(|(_, other)| *other) {
            Some(other) => {
                let by = (along - other).abs().max(16.0) / (before - other).abs().max(16.0);
                let middle = (along + other) / 2.0;
                self.live.zoom(by, Some(Point::new(middle, middle)));
                self.live.pan((along - before) / 2.0);
            }
            None => self.live.pan(along - before),
        }
    }

    /// Opens the menu of a message in flight or of a lane's node, or selects an event.
    fn on_click(&self, event: &MouseEvent, at: Point) {
        let passage = self.store.scene().passage.clone();
        // Selecting an event would rewind the step, and colour the answer to its question.
        if passage.is_some_and(|it| it.is_told() && it.sequel == Sequel::None) {
            let Some(number) = self.live.event_at(at) else { return };
            let button =
                self.store.read(|player| player.trace(|trace| blank::button(trace, number)));
            return button.iter().for_each(HtmlElement::click);
        }
        let acts = self.store.page().diagram.log.is_none() && menu::is_offered(&self.store.query());
        if let Some(what) = self.live.item_at(at).filter(|_| acts && !event.shift_key()) {
            self.send(Command::Select(None));
            let (at, focus) = (menu::pressed_at(event, &self.canvas), menu::takes_focus(event));
            return menu::open(&self.store, what, &self.canvas, at, MenuStyle::pills(focus));
        }
        menu::close_with(&self.store, store::Command::Context(None));
        let selected = self.store.page().diagram.selected;
        match self.live.event_at(at) {
            Some(number) if event.shift_key() && selected.is_some() => {
                self.send(Command::Compare(Some(number)));
            }
            Some(number) => text::select(&self.store, number),
            None if event.shift_key() => {}
            None => self.send(Command::Select(None)),
        }
    }

    /// The wheel moves along the time axis, and zooms with Ctrl. Turned up or down it scrolls the
    /// page as everywhere.
    fn on_wheel(&self, event: &WheelEvent, at: Point) {
        let lines = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { 24.0 };
        let (dx, dy) = (event.delta_x() * lines, event.delta_y() * lines);
        if event.ctrl_key() {
            self.live.zoom(Math::pow(0.995, between(dy, -120.0, 120.0)), Some(at));
        } else if event.shift_key() || dx.abs() > dy.abs() {
            self.live.pan(if dx.abs() > dy.abs() { -dx } else { -dy });
        } else {
            return;
        }
        event.prevent_default();
    }

    /// Keys while the diagram has the focus. Returns false for keys without a meaning here.
    fn on_key(&self, event: &KeyboardEvent) -> bool {
        let here = event.target().is_some_and(|target| *target == ***self.field);
        let modified = event.ctrl_key() || event.meta_key() || event.alt_key();
        if !here || modified || event.is_composing() {
            return false;
        }
        let key = event.key();
        if key.chars().count() == 1 && !self.store.page().keys {
            return false;
        }
        let diagram = &self.store.page().diagram;
        let (selected, compared) = (diagram.selected, diagram.compared);
        match &*key.to_ascii_lowercase() {
            "w" | "+" | "=" => self.live.zoom(ZOOM, None),
            "s" | "-" => self.live.zoom(1.0 / ZOOM, None),
            "a" => self.live.pan(STRIDE),
            "d" => self.live.pan(-STRIDE),
            "enter" => {
                let ends = compared == selected;
                self.send(Command::Compare(if ends { None } else { selected }));
            }
            "escape" if compared.is_some() => self.send(Command::Compare(None)),
            "escape" if selected.is_some() => self.send(Command::Select(None)),
            "arrowup" if event.shift_key() => self.step(Direction::LaneAbove),
            "arrowdown" if event.shift_key() => self.step(Direction::LaneBelow),
            "arrowleft" => self.step(Direction::Earlier),
            "arrowright" => self.step(Direction::Later),
            "arrowup" => self.step(Direction::Sender),
            "arrowdown" => self.step(Direction::Receiver),
            _ => return false,
        }
        true
    }

    /// Selects the event next to the selected one.
    fn step(&self, direction: Direction) {
        match text::neighbour(&self.store, direction) {
            Ok(number) => text::select(&self.store, number),
            Err(why) => self.store.send(store::Command::Notify(why.to_string(), false)),
        }
    }

    fn send(&self, command: Command) {
        self.store.send(store::Command::Diagram(command));
    }
}
