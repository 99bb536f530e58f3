//! Paints everything that moves: messages in flight, lost messages, and running timers. All of it
//! is on one canvas over the stage, which is painted once a frame and only while something moves.
//!
//! Positions, shapes and colours come from [`crate::draw::network`], and everything is a function
//! of the scene and the displayed virtual time. So the picture of a paused run does not depend on
//! how it got there, and it is the same as in a file.

use std::collections::BTreeMap;
use std::rc::Rc;

use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use crate::draw::lights::light;
use crate::draw::network::layout::point_on;
use crate::draw::network::message::{self, Waiting, place, travelled};
use crate::draw::network::pill::{self, Look, Pill};
use crate::draw::network::space::Space;
use crate::draw::network::{Annotations, Layout, stream, timers};
use crate::draw::scene::{WORDED_MAX, words};
use crate::draw::{Area, Colour, Element, Point, stage};
use crate::player::describe;
use crate::player::scene::{Scene, Selection};
use crate::player::stage::{Camera, WHOLE};
use crate::scenario::thing::Part;
use crate::sim::info::StagePart;
use crate::sim::session::{Flight, Loss, Session};
use crate::types::{MessageName, NodeId};
use crate::ui::components::canvas::Canvas;
use crate::ui::hooks::browser;
use crate::ui::state::store::Store;

/// How long a lost message fades, in milliseconds at the speed of the run.
const FADE_MS: f64 = 700.0;
/// The fade takes at most as long as at this speed, so that the picture does not fill with lost
/// messages.
const FADE_SPEED: f64 = 0.2;
/// With more messages than this, pictures are copied to whole pixels, which takes half the time.
const SMOOTH: usize = 200;
/// The opacity of messages in a racing run: too faint to count as a flash (WCAG 2.3.1).
const RACING_OPACITY: f64 = 0.2;
/// How near a click must be to a dot.
const HIT: f64 = 16.0;
/// How near it must be to a pill.
const PILL_HIT: f64 = 6.0;

/// Paints the canvas of a stage.
#[derive(Default)]
pub struct Painter {
    canvas: Option<Canvas>,
    layout: Option<Layout>,
    /// The dots of messages, each drawn once and then copied.
    sprites: Vec<(Look, HtmlCanvasElement)>,
    ways: BTreeMap<(NodeId, NodeId), [Point; 3]>,
    /// The scene that was painted last, and the room that its cards and labels leave.
    space: Option<(Rc<Scene>, Space)>,
    /// The labels of that scene.
    labels: Vec<Area>,
    /// The words of the messages of the last two scenes: a message that is arriving is no longer
    /// part of the run.
    said: [Vec<(MessageName, String)>; 2],
    /// The messages that were painted with words, and where.
    pills: Vec<(MessageName, Area)>,
    /// Pixels of the screen for each unit of the layout.
    scale: f64,
    camera: Option<Camera>,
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
        if self.space.as_ref().is_none_or(|(last, _)| !Rc::ptr_eq(last, shown)) {
            self.take_in(shown, shell.stage.parts(lane));
        }
        store.read(|player| {
            let (at, arriving) = (player.shown(), if active { player.arriving() } else { &[] });
            let selected = match selection {
                Some(Selection::Message(name)) if active => Some((name, player.session())),
                _ => None,
            };
            self.paint(shown, at, arriving, selected);
        });
    }

    /// Prepares the frames of a scene.
    fn take_in(&mut self, scene: &Rc<Scene>, parts: &[StagePart]) {
        let Some(layout) = self.layout.as_ref().filter(|layout| layout.names.servers > 0) else {
            return;
        };
        let Annotations { space, over, .. } =
            Annotations::new(&scene.staged, layout, stage::log_words(parts), 0.0);
        self.labels.clear();
        for label in &over {
            label.visit_texts(Point::default(), &mut |_, area| self.labels.push(area.grown(1.5)));
        }
        self.space = Some((scene.clone(), space));
        let said: Vec<_> =
            scene.staged.worded().map(|(it, words)| (it.name, words.to_string())).collect();
        if said != self.said[0] {
            self.said[1] = std::mem::replace(&mut self.said[0], said);
        }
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
        self.space = None;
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
        let ratio =
            canvas.fit(layout.width * layout.scale, layout.height * layout.scale) * layout.scale;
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
        selected: Option<(MessageName, &dyn Session)>,
    ) {
        write_clock(shown);
        self.pills.clear();
        let context = self.canvas.as_ref().map(|canvas| canvas.context().clone());
        let (Some(context), Some(layout)) = (context, self.layout.clone()) else { return };
        let _ = context.set_transform(self.scale, 0.0, 0.0, self.scale, 0.0, 0.0);
        context.clear_rect(0.0, 0.0, layout.width, layout.height);
        // A stage without nodes has nothing that moves.
        let Some((_, mut space)) = self.space.clone() else { return };
        self.apply_camera(&context);
        let staged = &scene.staged;
        stream::elements(staged, &layout, shown).iter().for_each(|element| self.draw(element));
        // While the run rests, a selected message that is lost stays at its cross, with its words.
        let lost = selected.filter(|_| !scene.playing).and_then(|(name, session)| {
            Some((staged.losses.iter().find(|loss| loss.flight.name == name)?, session))
        });
        for loss in pill::losses(staged) {
            if lost.is_none_or(|(lost, _)| lost.flight.name != loss.flight.name) {
                self.paint_loss(&layout, loss, scene, shown);
            }
        }
        if let Some((loss, session)) = lost {
            let mut pill = Pill::of_loss(loss, scene, &layout);
            space.take(pill.area());
            pill.say(&words(session, &loss.flight, &scene.cast), &mut space, true);
            self.draw(&pill::lost(loss, scene, &layout));
            pill.element().iter().for_each(|words| self.draw(words));
        }

        let sent = |it: &&Flight| {
            let is_hidden = scene.staging.hides(Some(it.name.from), Part::Messages(Some(it.kind)));
            it.sent_at as f64 <= shown + 0.5 && !is_hidden && staged.has_way(it)
        };
        let flights: Vec<&Flight> =
            arriving.iter().chain(scene.flights.iter()).filter(sent).collect();
        let mut pills = Vec::new();
        if scene.flights.len() > WORDED_MAX || arriving.len() > WORDED_MAX {
            self.paint_dots(&context, &layout, scene, shown, (&flights, space.clone()));
        } else if scene.racing {
            let waiting = Waiting::default();
            // A stream stands for them.
            for flight in flights.into_iter().filter(|_| staged.stream.is_empty()) {
                let trail = Pill::new(flight, scene, &layout, shown, &waiting).trail(self.reach());
                self.draw(&trail.opacity(RACING_OPACITY));
            }
        } else {
            let said = |name| self.said.iter().flatten().find(|(other, _)| *other == name);
            let worded = flights.iter().map(|it| (*it, said(it.name).map_or("", |said| &said.1)));
            pills = pill::place(worded, scene, &layout, shown, space.clone());
        }

        // The selected message has its words, however many there are.
        let selected = selected.and_then(|(name, session)| {
            let flight = scene.flights.iter().find(|flight| flight.name == name)?;
            let placed = pills.iter().position(|pill| pill.flight.name == name);
            let mut pill = placed.map(|nth| pills.remove(nth)).unwrap_or_else(|| {
                let waiting = Waiting::default();
                let earlier = scene.flights.iter().take_while(|other| other.name != name);
                earlier.for_each(|it| _ = message::progress(&layout, scene, it, shown, &waiting));
                Pill::new(flight, scene, &layout, shown, &waiting)
            });
            if !pill.has_words() {
                pills.iter().for_each(|other| space.take(other.area()));
                pill.say(&words(session, flight, &scene.cast), &mut space, true);
            }
            let area = pill.area();
            pills.push(pill);
            Some(Element::area(area.grown(3.0)).corner(14.0).stroke(Colour::Focus, 2.0))
        });
        let mut messages = pill::elements(&pills, &layout);
        light(&mut messages, None, &scene.staging.phrases);
        messages.iter().chain(&selected).for_each(|it| self.draw(it));
        // Cards and labels are elements under the canvas, and nothing may cover them.
        let cards = layout.drawn().filter(|_| !layout.crowded).map(|node| layout.rect(node));
        for Area { at, width, height } in cards.chain(self.labels.iter().copied()) {
            context.clear_rect(at.x, at.y, width, height);
        }
        let mut bars = timers(staged, &layout, shown);
        light(&mut bars, None, &scene.staging.phrases);
        bars.iter().for_each(|bar| self.draw(bar));
        self.pills
            .extend(pills.iter().filter(|it| it.has_words()).map(|it| (it.flight.name, it.area())));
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

    /// Paints messages as dots. A thousand of them must take only a few milliseconds: this code
    /// measures, formats and allocates nothing for a single message, and copies pictures pixel by
    /// pixel.
    fn paint_dots(
        &mut self,
        context: &CanvasRenderingContext2d,
        layout: &Layout,
        scene: &Scene,
        shown: f64,
        (flights, space): (&[&Flight], Space),
    ) {
        let waiting = Waiting::default();
        let Camera { k, x: off_x, y: off_y } = self.camera();
        let scale = self.scale * k;
        let (off_x, off_y) = (off_x * self.scale, off_y * self.scale);
        let reach = self.reach() * scale;
        let mut heaps = Vec::with_capacity(flights.len());
        for flight in flights {
            let at = match flight.due_at.filter(|_| !flight.held && !layout.has_stacks()) {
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
            let Some(sprite) = self.sprite(Look::of(heap.flight, scene)) else { return };
            let (x, y) = (heap.at.x * scale + off_x - reach, heap.at.y * scale + off_y - reach);
            let (x, y) = if whole { (x.round(), y.round()) } else { (x, y) };
            let picture = &self.sprites[sprite].1;
            let _ = context.draw_image_with_html_canvas_element(picture, x, y);
        }
        self.apply_camera(context);
        for count in message::free_counts(&heaps, layout.message(), space) {
            self.draw(&count);
        }
    }

    /// How far the dot of a message reaches from its middle, in units of the layout.
    fn reach(&self) -> f64 {
        self.layout.as_ref().map_or(0.0, |layout| layout.message())
    }

    /// The message that is painted nearest to a point of the stage, if one is near enough.
    fn hit(&self, scene: &Scene, shown: f64, point: Point) -> Option<MessageName> {
        let layout = self.layout.as_ref()?;
        let camera = self.camera();
        let under = camera.under(point);
        let is_under = |(_, area): &&(MessageName, Area)| area.grown(PILL_HIT).contains(under);
        let distance =
            |(_, area): &&(MessageName, Area)| area.nearest(under, 0.0).distance(under) as u32;
        let in_flight =
            |(name, _): &&(MessageName, Area)| scene.flights.iter().any(|it| it.name == *name);
        if let Some((name, _)) =
            self.pills.iter().filter(is_under).filter(in_flight).min_by_key(distance)
        {
            return Some(*name);
        }
        let waiting = Waiting::default();
        let mut best: Option<(f64, MessageName)> = None;
        for flight in scene.staged.flights.iter() {
            let at = place(layout, scene, flight, shown, &waiting);
            let distance = at.distance(under);
            if distance <= HIT.max(HIT / camera.k) && best.is_none_or(|(least, _)| distance < least)
            {
                best = Some((distance, flight.name));
            }
        }
        best.map(|(_, name)| name)
    }

    /// A lost message fades where it was lost, under a cross.
    fn paint_loss(&self, layout: &Layout, loss: &Loss, scene: &Scene, shown: f64) {
        let fade = FADE_MS * 1_000.0 * scene.speed.min(FADE_SPEED);
        let age = (shown - loss.lost_at as f64) / fade;
        let flight = &loss.flight;
        if age > 1.0 || flight.sent_at as f64 > shown {
            return;
        }
        self.draw(&match age < 0.0 {
            true => {
                Pill::new(flight, scene, layout, shown, &Waiting::default()).trail(self.reach())
            }
            false => pill::lost(loss, scene, layout).opacity((1.0 - age).max(0.15)),
        });
    }

    /// The index of a dot among the sprites.
    fn sprite(&mut self, look: Look) -> Option<usize> {
        if let Some(found) = self.sprites.iter().position(|(known, _)| *known == look) {
            return Some(found);
        }
        let (reach, scale) = (self.reach(), self.scale * self.camera().k);
        let picture =
            self.canvas.as_ref()?.sprite(&look.dot(Point::default(), reach), reach, scale)?;
        self.sprites.push((look, picture));
        Some(self.sprites.len() - 1)
    }
}

/// Updates the clock in the transport without rendering anything else.
fn write_clock(shown: f64) {
    let clock = browser::document().and_then(|document| document.get_element_by_id("clock"));
    // The text node stays, because Yew writes to it too.
    if let Some(text) = clock.and_then(|clock| clock.first_child()) {
        text.set_node_value(Some(&describe::clock(shown.max(0.0) as u64)));
    }
}
