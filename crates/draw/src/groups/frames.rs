//! Regions as frames with their names.

use super::graph::Bond;
use super::route::Route;
use crate::scale::SMALLEST;
use crate::scene::Scene;
use crate::{Area, Colour, Element, Point, text};
use interleave_sim::region::Region;

/// The margins inside a frame: left, top, right and bottom. The name is in the upper one.
pub const PADDING: [f64; 4] = [11.0, 31.0, 11.0, 7.0];
/// The font size of a name.
const SIZE: f64 = 13.0;
/// The height of the place of a name.
const HEAD: f64 = 24.0;
/// The width of two switches.
const SWITCHES: f64 = 2.0 * HEAD;

/// The width of a frame that holds only its name.
pub fn least_width(region: &Region) -> f64 {
    text::width(&region.name, SIZE, true).max(56.0) + PADDING[0] + PADDING[2]
}

/// A region at its place.
#[derive(Debug)]
pub struct Framed {
    pub region: Region,
    pub area: Area,
    /// The place of its name.
    pub head: Area,
    /// The width that its name and its state may have.
    room: f64,
}

impl Framed {
    /// A frame whose name may be `room` wide.
    pub fn new(region: &Region, area: Area, room: f64) -> Framed {
        let width = (text::width(&region.name, SIZE, true) + 2.0 * PADDING[0]).min(room);
        Framed { region: region.clone(), area, head: Area { width, height: HEAD, ..area }, room }
    }

    /// Moves the name to the right until no call runs through it, if there is such a place.
    pub fn clear_of(mut self, routes: &[Route]) -> Framed {
        let shifts = (0..).map(|step| f64::from(step) * PADDING[0]);
        let is_clear = |shift: &f64| {
            let name = Area { at: self.head.at.moved(*shift, 0.0), ..self.head }.grown(-4.0);
            routes.iter().all(|route| route.edge.bond == Bond::Standby || !route.meets(name))
        };
        let spare = self.room - self.head.width;
        let shift = shifts.take_while(|shift| *shift <= spare).find(is_clear).unwrap_or(0.0);
        (self.head.at.x, self.room) = (self.head.at.x + shift, self.room - shift);
        self
    }

    /// The place at which the page puts two square switches, if the name leaves one.
    pub fn switches(&self) -> Option<Area> {
        let at =
            |x| Area { at: Point::new(x, self.head.at.y + 1.0), width: SWITCHES, height: HEAD };
        let fits_right = self.head.width - PADDING[0] + SWITCHES + 2.0 <= self.room;
        let fits_left = self.area.at.x + SWITCHES <= self.head.at.x;
        let right = fits_right.then(|| at(self.head.at.x + self.room - SWITCHES - 2.0));
        right.or(fits_left.then(|| at(self.area.at.x + 2.0)))
    }

    /// What is wrong with the whole region, if anything is.
    pub fn trouble(&self, scene: &Scene) -> Option<&'static str> {
        let is_drawn = |node| scene.board.stacks.is_empty() || scene.board.stack_of(node).is_some();
        let nodes = self.region.nodes.iter().filter_map(|node| scene.node(*node));
        let mut servers =
            nodes.filter(|it| !it.client && !it.is_absent() && is_drawn(it.id)).peekable();
        match servers.peek().is_some() && servers.all(|server| !server.up) {
            true => Some("down"),
            false => scene.is_cut_off(&self.region).then_some("cut off"),
        }
    }

    /// The ground of the frame, and its words.
    pub fn elements(&self, scene: &Scene) -> (Element, Element) {
        let Framed { region, area, head, room } = self;
        let trouble = self.trouble(scene);
        let ground = Element::area(*area).corner(12.0).class("region");
        let ground = match trouble {
            Some(_) => {
                ground.fill(Colour::ViolatedFill).stroke(Colour::Violated, 2.0).dashed(3.0, 5.0)
            }
            None => ground.fill(Colour::Ground).stroke(Colour::Link, 1.0).dashed(6.0, 4.0),
        };

        let at = head.at.moved(PADDING[0], 17.0);
        let name = text::clip(&region.name, SIZE, true, head.width - PADDING[0]);
        let ink = if trouble.is_some() { Colour::Violated } else { Colour::Ink2 };
        let mut words = Element::group(Point::default()).class("region-name");
        words.push(Element::text(at, SIZE, name).bold().fill(ink));
        if let Some(trouble) = trouble {
            // It stands beside the name, or else on the lower edge.
            let room = room - self.switches().map_or(0.0, |it| it.width);
            let at = match head.width + text::width(trouble, SMALLEST, true) + 3.0 <= room {
                true => Point::new(head.right() - 3.0, at.y),
                false => Point::new(area.at.x + PADDING[0], area.bottom() + 3.0),
            };
            let trouble = Element::text(at, SMALLEST, trouble).bold().fill(Colour::Violated);
            words.push(trouble.stroke(Colour::ViolatedFill, 4.0));
        } else if region.nodes.is_empty() && area.height > 2.0 * HEAD {
            let at = area.inset(PADDING).middle().moved(0.0, 4.0);
            words.push(Element::text(at, SMALLEST, "empty").middle().fill(Colour::Ink3));
        }
        (ground, words)
    }
}
