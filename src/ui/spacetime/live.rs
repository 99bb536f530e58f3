//! A space-time diagram that follows the run: the part of the time axis in view, and the canvas.

use std::cell::{Cell, RefCell};

use web_sys::HtmlCanvasElement;

use super::blank;
use crate::diagram::camera::{Axis, Camera};
use crate::diagram::run::Recorded;
use crate::diagram::trace::InFlight;
use crate::draw::lights::light;
use crate::draw::spacetime::{Diagram, Lanes, View};
use crate::draw::{Point, between};
use crate::player::lab::Reader;
use crate::player::passage::Sequel;
use crate::player::scene::Selection;
use crate::player::spacetime::{DiagramState, details};
use crate::types::NodeId;
use crate::ui::components::canvas::Canvas;
use crate::ui::hooks::browser;
use crate::ui::state::store::Store;

/// A run that has only begun leaves room for this number of events.
const FIRST_ROOM: u64 = 24;
/// The present stays this far from the end of the view, in pixels.
const END: f64 = 8.0;
/// The same in a run by hand, where the labels of waiting messages follow it.
const END_BY_HAND: f64 = 90.0;
/// The duration of a camera transition, in milliseconds.
const TRANSITION_MS: f64 = 400.0;
/// A press this near to a lane or to the line of a message is on it, in pixels.
const REACH: f64 = 22.0;
/// A press this near to the head of a message is on it, even where an event is.
const HEAD: f64 = 10.0;

/// The distance of events in a free play, in pixels. It leaves room for their timestamps.
const FREE_SCALE: f64 = 30.0;

/// A diagram on the page.
pub struct LiveDiagram {
    store: Store,
    canvas: RefCell<Option<Canvas>>,
    diagram: RefCell<Diagram>,
    lanes: RefCell<Lanes>,
    /// The pixels for each unit of the lanes.
    scale: Cell<f64>,
    /// The trace and the axis that the camera was fitted to.
    fitted: Cell<Option<Fitted>>,
    /// The position of the run in the last frame.
    position: Cell<u64>,
    /// False once the reader has moved away from the present.
    follows: Cell<bool>,
    /// Whether the run played in the last frame. The camera is one frame behind it.
    was_playing: Cell<bool>,
    /// False once the reader has moved or zoomed.
    fits: Cell<bool>,
    /// The old camera, the new camera, and the start time of the transition.
    transition: Cell<Option<(Camera, Camera, f64)>>,
    /// The event under the pointer.
    hovered: Cell<Option<u64>>,
}

/// What a camera was fitted to: the run, or the log by its address; the axis and its length.
#[derive(Clone, Copy, PartialEq)]
struct Fitted {
    run: (u32, u32),
    log: Option<usize>,
    axis: Axis,
    length: f64,
}

impl PartialEq for LiveDiagram {
    fn eq(&self, other: &LiveDiagram) -> bool {
        std::ptr::eq(self, other)
    }
}

impl LiveDiagram {
    /// A diagram without a canvas.
    pub fn new(store: Store) -> LiveDiagram {
        LiveDiagram {
            store,
            canvas: RefCell::default(),
            diagram: RefCell::default(),
            lanes: RefCell::default(),
            scale: Cell::new(1.0),
            fitted: Cell::new(None),
            position: Cell::new(0),
            follows: Cell::new(true),
            was_playing: Cell::new(false),
            fits: Cell::new(true),
            transition: Cell::new(None),
            hovered: Cell::new(None),
        }
    }

    /// Sets the canvas, or removes it.
    pub fn attach(&self, canvas: Option<HtmlCanvasElement>) {
        *self.canvas.borrow_mut() = canvas.and_then(Canvas::new);
        self.store.schedule_frame();
    }

    /// The magnification: the pixels for each unit of the diagram.
    pub fn scale(&self) -> f64 {
        self.scale.get()
    }

    /// Sets the places of the lanes, and the magnification.
    pub fn lay_out(&self, lanes: Lanes, scale: f64) {
        self.scale.set(scale);
        *self.lanes.borrow_mut() = lanes;
        self.store.schedule_frame();
    }

    /// Draws a frame.
    pub fn paint(&self) {
        let mut canvas = self.canvas.borrow_mut();
        let (Some(canvas), lanes) = (canvas.as_mut(), self.lanes.borrow()) else { return };
        if lanes.length() <= 0.0 {
            return;
        }
        let state = self.store.page().diagram.clone();
        let staging = self.store.scene().staging.clone();
        let elements = self.store.read(|player| {
            let mut diagram = self.diagram.borrow_mut();
            self.fit(&mut diagram, &lanes, &state, player);
            let view = self.view(&state, player);
            self.follow(&mut diagram, &lanes, &view, player);
            self.transition(&mut diagram);
            player.trace(|trace| {
                let mut elements = diagram.draw(trace, &lanes, &view);
                light(&mut elements, None, &staging.phrases);
                for number in blank::chosen(trace) {
                    elements.extend(diagram.ring(&lanes, number));
                }
                if let Some(number) = self.hovered.get() {
                    let [what, _] = trace.describe(number);
                    elements.extend(diagram.tooltip(&lanes, number, &what));
                }
                elements
            })
        });
        canvas.paint(&[], self.store.colours());
        let _ = canvas.context().scale(self.scale(), self.scale());
        elements.iter().for_each(|element| canvas.draw(element));
    }

    /// The visible part of the trace at this moment.
    fn view(&self, state: &DiagramState, player: &mut Reader) -> View {
        let plays = player.playing() && state.log.is_none();
        let selected = state.selected.filter(|_| !plays);
        let compared = state.compared.filter(|_| selected.is_some());
        match &state.log {
            Some(_) => {
                let position = player.trace(|trace| trace.count());
                View { position, now: None, selected, compared }
            }
            None => {
                let position = player.session().step_count();
                View { position, now: Some(player.shown() as u64), selected, compared }
            }
        }
    }

    /// Fits the camera to a trace that was not shown before.
    fn fit(&self, diagram: &mut Diagram, lanes: &Lanes, state: &DiagramState, player: &mut Reader) {
        let log = state.log.as_ref().map(|log| log.as_ptr() as usize);
        let run = if log.is_some() { (0, 0) } else { player.run() };
        let fitted = Fitted { run, log, axis: state.axis, length: lanes.length() };
        let before = self.fitted.replace(Some(fitted));
        let same =
            before.is_some_and(|before| Fitted { length: fitted.length, ..before } == fitted);
        if before == Some(fitted) || (same && !self.fits.get()) {
            return;
        }
        self.follows.set(true);
        self.fits.set(true);
        self.transition.set(None);
        diagram.camera.axis = state.axis;
        if log.is_some() {
            player.trace(|trace| diagram.fit(trace, 0, lanes));
        } else {
            self.fit_run(diagram, lanes, player, FIRST_ROOM);
        }
    }

    /// Fits the camera to the run and leaves room for events to come, up to event `count`.
    fn fit_run(&self, diagram: &mut Diagram, lanes: &Lanes, player: &mut Reader, count: u64) {
        let (position, head) = (player.session().step_count(), player.session().head());
        // A step of a lesson needs no room for what follows it.
        let closed = player.passage().filter(|passage| passage.sequel == Sequel::None);
        let until = closed.map(|it| it.ends_at).or(player.source().until).unwrap_or(u64::MAX);
        let mut ahead = player.session().fork();
        if head < count {
            ahead.seek(head);
            ahead.run_to(until, count - head);
        }
        diagram.fit(&mut Recorded { run: &mut *ahead, describe: details }, position, lanes);

        // A free play never fits, so it keeps one scale and moves along.
        if player.source().free_play.is_some() && diagram.camera.axis == Axis::Events {
            let x = (FREE_SCALE * (position + 1) as f64).min(lanes.length() - FREE_SCALE - END);
            diagram.camera =
                Camera { anchor: position.max(1), x, scale: FREE_SCALE, ..diagram.camera };
            self.fits.set(false);
        }
    }

    /// Keeps the present in view. When it reaches the end of the view, the diagram makes room as long
    /// as all events are legible, and moves along after that.
    fn follow(&self, diagram: &mut Diagram, lanes: &Lanes, view: &View, player: &mut Reader) {
        // A run that moves and stops during a transition is followed after it.
        if self.transition.get().is_some() {
            return;
        }
        let moved = self.position.replace(view.position) != view.position;
        let was_playing = self.was_playing.replace(player.playing());
        let Some(now) = view.now.filter(|_| moved || was_playing || player.playing()) else {
            return;
        };
        if moved && !player.playing() {
            self.follows.set(true);
        }
        let (x, length) = (diagram.moment(view.position, now), lanes.length());
        let end = length - if player.is_by_hand() { END_BY_HAND } else { END };
        let end = end - if player.source().free_play.is_some() { FREE_SCALE } else { 0.0 };
        if !self.follows.get() || (0.0..=end).contains(&x) {
            return;
        }
        let head = player.session().head();
        if self.fits.get() && head < Camera::capacity(length) {
            let before = diagram.camera;
            self.fit_run(diagram, lanes, player, head + head / 2);
            let start = if self.store.page().reduced_motion { 0.0 } else { browser::now_ms() };
            self.transition.set(Some((before, diagram.camera, start)));
        } else if player.playing() || !moved {
            diagram.camera.x -= x - end;
        } else {
            (diagram.camera.anchor, diagram.camera.x) = (view.position.max(1), length * 0.6);
        }
    }

    /// Advances the camera's transition.
    fn transition(&self, diagram: &mut Diagram) {
        let Some((from, to, start)) = self.transition.get() else { return };
        let part = between((browser::now_ms() - start) / TRANSITION_MS, 0.0, 1.0);
        // Ease in and out.
        diagram.camera = from.towards(&to, part * part * (3.0 - 2.0 * part));
        if part >= 1.0 {
            self.transition.set(None);
        }
        self.store.schedule_frame();
    }

    /// Enlarges the time axis by a factor. What stands at `at` stays there; without it the present
    /// event, if it is in view, or else the middle.
    pub fn zoom(&self, by: f64, at: Option<Point>) {
        let mut diagram = self.diagram.borrow_mut();
        let Diagram { camera, columns, .. } = &mut *diagram;
        let at = at.map(|at| self.lanes.borrow().split(at).0);
        let present = columns.at(self.position.get());
        let present = present.filter(|x| (0.0..columns.length).contains(x));
        camera.zoom(by, at.or(present).unwrap_or(columns.length / 2.0), columns);
        self.fits.set(false);
        self.store.schedule_frame();
    }

    /// Moves along the time axis by a distance in pixels.
    pub fn pan(&self, by: f64) {
        let mut diagram = self.diagram.borrow_mut();
        let Diagram { camera, columns, .. } = &mut *diagram;
        camera.pan(by, columns);
        self.follows.set(false);
        self.fits.set(false);
        self.store.schedule_frame();
    }

    /// The place of a point along the time axis.
    pub fn along(&self, at: Point) -> f64 {
        self.lanes.borrow().split(at).0
    }

    /// The event at a point of the canvas.
    pub fn event_at(&self, at: Point) -> Option<u64> {
        self.diagram.borrow().event_at(&self.lanes.borrow(), at)
    }

    /// The message in flight or the node at a point of the canvas, unless an event is there.
    pub fn item_at(&self, at: Point) -> Option<Selection> {
        let (scene, lanes, diagram) =
            (self.store.scene(), self.lanes.borrow(), self.diagram.borrow());
        let now = Some(self.store.read(|run| run.shown()) as u64);
        let view = View { position: scene.step, now, ..View::default() };
        let on_event = diagram.event_at(&lanes, at).is_some();
        if let Some(labelled) = diagram.labelled_at(at) {
            let flight = scene.flights.iter().find(|it| InFlight::from(*it) == *labelled)?;
            return Some(Selection::Message(flight.name));
        }
        let near = scene.flights.iter().filter_map(|flight| {
            let (head, line) = diagram.distance(&lanes, &view, &InFlight::from(flight), at)?;
            (head <= HEAD || !on_event && line <= REACH).then_some((flight.name, head + line))
        });
        if let Some((name, _)) = near.min_by(|one, other| one.1.total_cmp(&other.1)) {
            return Some(Selection::Message(name));
        }
        let (along, across) = lanes.split(at);
        let host = lanes.hosts_at(across).next().filter(|_| !on_event)?;
        (lanes.at(along, host).distance(at) <= REACH).then_some(Selection::Node(NodeId(host)))
    }

    /// Sets the event under the pointer.
    pub fn hover(&self, event: Option<u64>) {
        if self.hovered.replace(event) != event {
            self.store.schedule_frame();
        }
    }
}
