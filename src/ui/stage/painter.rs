//! Paints everything that moves: messages in flight, lost messages, and running timers. All of it
//! is on one canvas over the stage, which is painted once a frame and only while something moves.
//!
//! Positions, shapes and colours come from [`crate::draw::network`], and everything is a function
//! of the scene and the displayed virtual time. So the picture of a paused run does not depend on
//! how it got there, and it is the same as in a file.

use std::collections::BTreeMap;
use std::f64::consts::{FRAC_PI_2, TAU};

use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use crate::draw::network::Layout;
use crate::draw::network::layout::{REACH, point_on};
use crate::draw::network::message::{self, Letters, Waiting, place, travelled};
use crate::draw::network::node::timer;
use crate::draw::{Colour, Element, Point};
use crate::sim::session::{Flight, Loss};
use crate::types::{MessageName, NodeId};
use crate::ui::components::canvas::Canvas;
use crate::ui::hooks::browser;
use crate::ui::state::describe;
use crate::ui::state::scene::{Scene, Selection};
use crate::ui::state::stage::{Camera, WHOLE};
use crate::ui::state::store::Store;

/// How long a lost message fades, in milliseconds at the speed of the run.
const FADE_MS: f64 = 700.0;
/// The fade takes at most as long as at this speed, so that the picture does not fill with lost
/// messages.
const FADE_SPEED: f64 = 0.2;
/// With more messages than this, pictures are copied to whole pixels, which takes half the time.
const SMOOTH: usize = 200;
/// How near a click must be to a message.
const HIT: f64 = 14.0;

/// Paints the canvas of a stage.
#[derive(Default)]
pub struct Painter {
    canvas: Option<Canvas>,
    layout: Option<Layout>,
    sprites: Vec<(Sprite, HtmlCanvasElement)>,
    ways: BTreeMap<(NodeId, NodeId), [Point; 3]>,
    letters: Option<(usize, Letters)>,
    /// Pixels of the screen for each of the page.
    scale: f64,
    camera: Option<Camera>,
}

/// Everything on which the picture of a message depends. It is drawn once and then copied.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Sprite {
    /// The address of the kind's name, which all messages of a kind share.
    kind: usize,
    reply: bool,
    refusal: bool,
    colour: Colour,
}

impl Painter {
    /// Sets or removes the canvas.
    pub fn attach(&mut self, canvas: Option<HtmlCanvasElement>) {
        self.canvas = canvas.and_then(Canvas::new);
        self.resize();
    }

    /// Paints the present frame of the run in that lane.
    pub fn follow(&mut self, store: &Store, lane: usize) {
        let scene = store.scene();
        let active = scene.lane == lane;
        let Some(shown) = (if active { Some(&scene.0) } else { scene.beside.as_ref() }) else {
            return;
        };
        let shell = store.page();
        let (layout, camera, selection) =
            (shell.layouts[lane].clone(), shell.stage.camera, shell.selection);
        self.lay_out(layout, camera);
        if self.canvas.as_mut().is_some_and(|canvas| canvas.follow_colours(store.colours())) {
            self.sprites.clear();
        }
        store.read(|player| {
            let (at, arriving) = (player.shown(), if active { player.arriving() } else { &[] });
            self.paint(shown, at, arriving, selection.filter(|_| active));
        });
    }

    /// Returns the message at a place of the stage, if one is drawn there now.
    pub fn message_at(&self, store: &Store, at: Point) -> Option<MessageName> {
        store.read(|player| self.hit(&store.scene(), player.shown(), at))
    }

    /// Changes the layout and the camera.
    fn lay_out(&mut self, layout: Layout, camera: Camera) {
        if self.layout.as_ref() == Some(&layout) && self.camera == Some(camera) {
            return;
        }
        let reach = self.reach();
        self.layout = Some(layout);
        self.ways.clear();
        // Pictures are made for one size.
        if (self.reach() - reach).abs() > 1e-9 || (self.camera().k - camera.k).abs() > 1e-9 {
            self.sprites.clear();
        }
        self.camera = Some(camera);
        self.resize();
    }

    fn camera(&self) -> Camera {
        self.camera.unwrap_or(WHOLE)
    }

    fn resize(&mut self) {
        let (Some(canvas), Some(layout)) = (&self.canvas, &self.layout) else { return };
        let ratio = canvas.fit(layout.width, layout.height);
        if (self.scale - ratio).abs() > 1e-9 {
            self.scale = ratio;
            self.sprites.clear();
        }
    }

    fn paint(
        &mut self,
        scene: &Scene,
        shown: f64,
        arriving: &[Flight],
        selection: Option<Selection>,
    ) {
        write_clock(shown);
        let context = self.canvas.as_ref().map(|canvas| canvas.context().clone());
        let (Some(context), Some(layout)) = (context, self.layout.clone()) else { return };
        let id = std::ptr::from_ref(scene.info) as usize;
        if self.letters.as_ref().is_none_or(|(of, _)| *of != id) {
            self.letters = Some((id, Letters::new(scene.info)));
            self.sprites.clear();
        }
        let _ = context.set_transform(self.scale, 0.0, 0.0, self.scale, 0.0, 0.0);
        context.clear_rect(0.0, 0.0, layout.width, layout.height);
        if layout.names.servers == 0 {
            // A stage without nodes has nothing that moves.
            return;
        }
        self.apply_camera(&context);
        self.paint_timers(&context, &layout, scene, shown);
        for loss in scene.losses.iter() {
            self.paint_loss(&context, &layout, loss, scene, shown);
        }
        self.paint_flights(&context, &layout, scene, shown, arriving);
        if let Some(Selection::Message(name)) = selection {
            let waiting = Waiting::default();
            for flight in scene.flights.iter() {
                let at = place(&layout, scene, flight, shown, &waiting);
                if flight.name == name {
                    let ring = Element::circle(at, self.reach() + 4.0).stroke(Colour::Focus, 2.0);
                    self.draw(&ring);
                }
            }
        }
    }

    fn draw(&self, element: &Element) {
        if let Some(canvas) = &self.canvas {
            canvas.draw(element);
        }
    }

    /// Applies the camera, so that the context takes positions of the layout.
    fn apply_camera(&self, context: &CanvasRenderingContext2d) {
        let (scale, Camera { k, x, y }) = (self.scale, self.camera());
        let _ = context.set_transform(scale * k, 0.0, 0.0, scale * k, scale * x, scale * y);
    }

    /// Paints the messages. A thousand of them must take only a few milliseconds: this code
    /// measures, formats and allocates nothing for a single message, and copies pictures pixel by
    /// pixel.
    fn paint_flights(
        &mut self,
        context: &CanvasRenderingContext2d,
        layout: &Layout,
        scene: &Scene,
        shown: f64,
        arriving: &[Flight],
    ) {
        let waiting = Waiting::default();
        let Camera { k, x: off_x, y: off_y } = self.camera();
        let scale = self.scale * k;
        let (off_x, off_y) = (off_x * self.scale, off_y * self.scale);
        let reach = self.reach() * scale;
        let mut heaps = Vec::with_capacity(arriving.len() + scene.flights.len());
        for flight in arriving.iter().chain(scene.flights.iter()) {
            if flight.sent_at as f64 > shown + 0.5 {
                continue;
            }
            let at = match flight.due_at.filter(|_| !flight.held) {
                None => place(layout, scene, flight, shown, &waiting),
                Some(due) => {
                    let ends = (flight.name.from, flight.to);
                    let way = self.ways.entry(ends).or_insert_with(|| layout.way(ends.0, ends.1));
                    point_on(way, travelled(flight.sent_at, due, shown))
                }
            };
            message::heap(&mut heaps, flight, at, layout.message());
        }
        let _ = context.set_transform(1.0, 0.0, 0.0, 1.0, 0.0, 0.0);
        let whole = heaps.len() > SMOOTH;
        for heap in &heaps {
            let Some(sprite) = self.sprite(heap.flight) else { return };
            let (x, y) = (heap.at.x * scale + off_x - reach, heap.at.y * scale + off_y - reach);
            let (x, y) = if whole { (x.round(), y.round()) } else { (x, y) };
            let picture = &self.sprites[sprite].1;
            let _ = context.draw_image_with_html_canvas_element(picture, x, y);
        }
        self.apply_camera(context);
        for count in message::counts(&heaps, layout.message()) {
            self.draw(&count);
        }
    }

    /// How far the picture of a message reaches from its middle, in CSS pixels.
    fn reach(&self) -> f64 {
        self.layout.as_ref().map_or(REACH, |layout| layout.message()) + 2.0
    }

    /// The message that is painted nearest to a point of the stage, if one is near enough.
    fn hit(&self, scene: &Scene, shown: f64, point: Point) -> Option<MessageName> {
        let layout = self.layout.as_ref()?;
        let camera = self.camera();
        let under = camera.under(point);
        let waiting = Waiting::default();
        let mut best: Option<(f64, MessageName)> = None;
        for flight in scene.flights.iter() {
            let at = place(layout, scene, flight, shown, &waiting);
            let distance = at.distance(under);
            if distance <= HIT.max(HIT / camera.k) && best.is_none_or(|(least, _)| distance < least)
            {
                best = Some((distance, flight.name));
            }
        }
        best.map(|(_, name)| name)
    }

    fn paint_timers(
        &self,
        context: &CanvasRenderingContext2d,
        layout: &Layout,
        scene: &Scene,
        shown: f64,
    ) {
        let Some(canvas) = &self.canvas else { return };
        context.set_line_width(2.5);
        for node in scene.nodes.iter().filter(|node| node.up) {
            let at = layout.at(node.id);
            for (nth, running) in node.timers.iter().take(layout.timers()).enumerate() {
                let (radius, left, colour) = timer(layout, node.id, nth, running, shown);
                let end = left * TAU - FRAC_PI_2;
                // With many nodes, the full circles behind the arcs only add noise and painting
                // time.
                let track = (!layout.crowded).then_some((Colour::Line, TAU - FRAC_PI_2));
                for (colour, end) in track.into_iter().chain([(colour, end)]) {
                    context.set_stroke_style_str(canvas.colour(colour));
                    context.begin_path();
                    let _ = context.arc(at.x, at.y, radius, -FRAC_PI_2, end);
                    context.stroke();
                }
            }
        }
    }

    /// A lost message fades where it was lost, under a cross.
    fn paint_loss(
        &mut self,
        context: &CanvasRenderingContext2d,
        layout: &Layout,
        loss: &Loss,
        scene: &Scene,
        shown: f64,
    ) {
        let fade = FADE_MS * 1_000.0 * scene.speed.min(FADE_SPEED);
        let age = (shown - loss.lost_at as f64) / fade;
        let flight = &loss.flight;
        if age > 1.0 || flight.sent_at as f64 > shown {
            return;
        }
        let at = match age < 0.0 {
            true => place(layout, scene, flight, shown, &Waiting::default()),
            false => layout.along(flight.name.from, flight.to, message::lost_at(loss)),
        };
        let reach = self.reach();
        let Some(sprite) = self.sprite(flight) else { return };
        context.set_global_alpha(if age < 0.0 { 1.0 } else { (1.0 - age).max(0.15) });
        let picture = &self.sprites[sprite].1;
        let (x, y, size) = (at.x - reach, at.y - reach, reach * 2.0);
        let _ =
            context.draw_image_with_html_canvas_element_and_dw_and_dh(picture, x, y, size, size);
        if age >= 0.0 {
            self.draw(&Element::group(at).child(message::cross()));
        }
        context.set_global_alpha(1.0);
    }

    /// The index of a message's picture among the sprites.
    fn sprite(&mut self, flight: &Flight) -> Option<usize> {
        let key = Sprite {
            kind: flight.kind.as_ptr() as usize,
            reply: flight.reply,
            refusal: flight.refusal,
            colour: message::colour(flight),
        };
        if let Some(found) = self.sprites.iter().position(|(known, _)| *known == key) {
            return Some(found);
        }
        let letter = self.letters.as_ref()?.1.letter(flight.kind);
        let reach = self.reach();
        let element = message::picture(flight, letter, reach - 2.0);
        let scale = self.scale * self.camera().k;
        let picture = self.canvas.as_ref()?.sprite(&element, reach, scale)?;
        self.sprites.push((key, picture));
        Some(self.sprites.len() - 1)
    }
}

/// Updates the clock in the transport without rendering anything else.
fn write_clock(shown: f64) {
    let clock = browser::document().and_then(|document| document.get_element_by_id("clock"));
    if let Some(clock) = clock {
        clock.set_text_content(Some(&describe::clock(shown.max(0.0) as u64)));
    }
}
