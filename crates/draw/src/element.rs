//! The tree of elements in a drawing, and short ways to create them.

use std::borrow::Cow;

use super::point::{Area, Point};
use super::text;
use crate::Colour;
use interleave_model::types::{MessageName, NodeId};

/// A picture of a single moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    /// The width of the drawing.
    pub width: f64,
    /// The height of the drawing.
    pub height: f64,
    /// What it shows, in one sentence: its accessible name.
    pub label: String,
    /// The elements, from back to front.
    pub elements: Vec<Element>,
}

/// What an element stands for. A press on it selects this.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// A node.
    Node(NodeId),
    /// The link between two nodes, the lower number first.
    Link(NodeId, NodeId),
    /// A message on its way.
    Message(MessageName),
    /// A position of the run.
    Step(u64),
}

/// The geometry of an element.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// An invisible group of elements with an offset.
    Group(Point),
    /// A line or an area, in the syntax of SVG paths.
    Path(String),
    /// A rectangle by its upper left corner, with rounded corners.
    Rect {
        /// The upper left corner.
        at: Point,
        /// The width.
        width: f64,
        /// The height.
        height: f64,
        /// The radius of the corners.
        corner: f64,
    },
    /// A circle.
    Circle {
        /// The centre.
        at: Point,
        /// The radius.
        radius: f64,
    },
    /// One line of text.
    Text {
        /// A point on the baseline.
        at: Point,
        /// The text.
        text: String,
        /// The font size.
        size: f64,
        /// True for weight 600, false for 400.
        bold: bool,
        /// Where on the line `at` is.
        anchor: Anchor,
    },
}

/// The alignment of a text relative to its point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// The text begins there.
    Start,
    /// The text is centred there.
    Middle,
    /// The text ends there.
    End,
}

/// A shape with its style, its meaning and its children.
#[derive(Clone, Debug, PartialEq)]
pub struct Element {
    /// The geometry.
    pub shape: Shape,
    /// The colour inside; `None` leaves it empty.
    pub fill: Option<Colour>,
    /// The colour and the width of the outline.
    pub stroke: Option<(Colour, f64)>,
    /// The lengths of a dash and of the gap after it; `None` for a solid line.
    pub dash: Option<(f64, f64)>,
    /// From 0 (invisible) to 1.
    pub opacity: f64,
    /// CSS classes for the page: hover, transitions, animations. Files ignore them.
    pub class: Cow<'static, str>,
    /// The accessible name, and the tooltip; empty if the texts inside say it all.
    pub label: String,
    /// What it stands for.
    pub subject: Option<Subject>,
    /// Distinguishes the element from its siblings, so that it keeps its identity between drawings
    /// and can move smoothly to its new place.
    pub key: Option<String>,
    /// Further attributes of the page's element: `data-role`, `id`.
    pub attributes: Vec<(&'static str, String)>,
    /// The elements in front of it, from back to front. Only groups have any.
    pub children: Vec<Element>,
}

impl Drawing {
    /// An empty drawing.
    pub fn new(width: f64, height: f64, label: impl Into<String>) -> Drawing {
        Drawing { width, height, label: label.into(), elements: Vec::new() }
    }

    /// Adds an element in front of all others.
    pub fn push(&mut self, element: Element) {
        self.elements.push(element);
    }

    /// The drawing as one element, at a place of another drawing.
    pub fn placed(self, at: Point) -> Element {
        let mut group = Element::group(at).label(self.label);
        group.children = self.elements;
        group
    }
}

impl Element {
    fn new(shape: Shape) -> Element {
        Element {
            shape,
            fill: None,
            stroke: None,
            dash: None,
            opacity: 1.0,
            class: Cow::Borrowed(""),
            label: String::new(),
            subject: None,
            key: None,
            attributes: Vec::new(),
            children: Vec::new(),
        }
    }

    /// A group whose children have `at` as their origin.
    pub fn group(at: Point) -> Element {
        Element::new(Shape::Group(at))
    }

    /// A path in the syntax of SVG.
    pub fn path(path: impl Into<String>) -> Element {
        Element::new(Shape::Path(path.into()))
    }

    /// A straight line.
    pub fn line(from: Point, to: Point) -> Element {
        Element::path(format!("M{from}L{to}"))
    }

    /// A rectangle by its upper left corner.
    pub fn rect(at: Point, width: f64, height: f64) -> Element {
        Element::new(Shape::Rect { at, width, height, corner: 0.0 })
    }

    /// The rectangle of an area.
    pub fn area(area: Area) -> Element {
        Element::rect(area.at, area.width, area.height)
    }

    /// A circle.
    pub fn circle(at: Point, radius: f64) -> Element {
        Element::new(Shape::Circle { at, radius })
    }

    /// A line of text that begins at a point of the baseline, in ink.
    pub fn text(at: Point, size: f64, text: impl Into<String>) -> Element {
        let (text, anchor) = (text.into(), Anchor::Start);
        Element::new(Shape::Text { at, text, size, bold: false, anchor }).fill(Colour::Ink)
    }

    /// Rows of text of one size, `step` apart, with a point as their middle.
    pub fn rows(
        rows: Vec<String>,
        at: Point,
        (size, step): (f64, f64),
        bold: bool,
    ) -> Vec<Element> {
        let first = size * 0.36 - (rows.len() as f64 - 1.0) * step / 2.0;
        let row = |(nth, row): (usize, String)| {
            let row = Element::text(at.moved(0.0, first + step * nth as f64), size, row).middle();
            if bold { row.bold() } else { row }
        };
        rows.into_iter().enumerate().map(row).collect()
    }

    /// Centres a text at its point.
    pub fn middle(self) -> Element {
        self.anchor(Anchor::Middle)
    }

    /// Ends a text at its point.
    pub fn end(self) -> Element {
        self.anchor(Anchor::End)
    }

    /// Sets the alignment of a text.
    pub fn anchor(mut self, to: Anchor) -> Element {
        if let Shape::Text { anchor, .. } = &mut self.shape {
            *anchor = to;
        }
        self
    }

    /// Sets a text in weight 600.
    pub fn bold(mut self) -> Element {
        if let Shape::Text { bold, .. } = &mut self.shape {
            *bold = true;
        }
        self
    }

    /// Rounds the corners of a rectangle.
    pub fn corner(mut self, radius: f64) -> Element {
        if let Shape::Rect { corner, .. } = &mut self.shape {
            *corner = radius;
        }
        self
    }

    /// Sets the colour inside.
    pub fn fill(self, colour: Colour) -> Element {
        Element { fill: Some(colour), ..self }
    }

    /// Sets the colour and the width of the outline.
    pub fn stroke(self, colour: Colour, width: f64) -> Element {
        Element { stroke: Some((colour, width)), ..self }
    }

    /// Dashes the outline.
    pub fn dashed(self, dash: f64, gap: f64) -> Element {
        Element { dash: Some((dash, gap)), ..self }
    }

    /// Sets the opacity, from 0 to 1.
    pub fn opacity(self, opacity: f64) -> Element {
        Element { opacity, ..self }
    }

    /// Adds classes for the page.
    pub fn class(mut self, class: impl Into<Cow<'static, str>>) -> Element {
        let class = class.into();
        if self.class.is_empty() {
            self.class = class;
        } else if !class.is_empty() {
            self.class = format!("{} {class}", self.class).into();
        }
        self
    }

    /// Sets the accessible name, which is the tooltip too.
    pub fn label(self, label: impl Into<String>) -> Element {
        Element { label: label.into(), ..self }
    }

    /// Sets what it stands for.
    pub fn subject(self, subject: Subject) -> Element {
        Element { subject: Some(subject), ..self }
    }

    /// Sets the key that distinguishes it from its siblings.
    pub fn key(self, key: impl ToString) -> Element {
        Element { key: Some(key.to_string()), ..self }
    }

    /// Adds an attribute of the page's element.
    pub fn attribute(mut self, name: &'static str, value: impl ToString) -> Element {
        self.attributes.push((name, value.to_string()));
        self
    }

    /// Adds a child in front of the others.
    pub fn child(mut self, child: Element) -> Element {
        self.children.push(child);
        self
    }

    /// Adds a child in front of the others.
    pub fn push(&mut self, child: Element) {
        self.children.push(child);
    }

    /// Calls `visit` with each text in the element and the area of its letters, from the top of
    /// capitals to the end of descenders. `origin` is that of the element's parent.
    pub fn visit_texts(&self, origin: Point, visit: &mut dyn FnMut(&Element, Area)) {
        match &self.shape {
            Shape::Group(at) => {
                let origin = origin.moved(at.x, at.y);
                self.children.iter().for_each(|child| child.visit_texts(origin, visit));
            }
            Shape::Text { at, text: line, size, bold, anchor } if !line.is_empty() => {
                let width = text::width(line, *size, *bold);
                let before = match anchor {
                    Anchor::Start => 0.0,
                    Anchor::Middle => width / 2.0,
                    Anchor::End => width,
                };
                let at = origin.moved(at.x - before, at.y - size * 0.73);
                visit(self, Area { at, width, height: size * 0.93 });
            }
            _ => {}
        }
    }
}
