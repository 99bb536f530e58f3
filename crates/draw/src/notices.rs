//! The foot of a stage: what concerns the whole run. It shows the protocol's remark, the first
//! violation, the rules that are off, and the faults that no picture above it shows.

use super::faults::Fault;
use super::scale::SMALLEST;
use super::scene::Scene;
use super::{Area, Colour, Element, Point, text};
use interleave_model::view::{Cast, Remark};
use interleave_scenario::thing::Part;
use interleave_sim::explain;
use interleave_sim::verdict::Verdict;

/// The height of the line of faults.
pub const FAULTS: f64 = 28.0;

const SIZE: f64 = 13.0;
const REMARK_SIZE: f64 = 16.0;
const LINE: f64 = 17.0;
const REMARK_LINE: f64 = 21.0;
/// The distance of texts from the sides, and from each other.
const MARGIN: f64 = 10.0;
/// The height that a violation's box adds to its lines.
const BOX: f64 = 12.0;

/// The sentences at the foot of a stage.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Notices {
    /// The protocol's remark.
    pub remark: Option<Remark>,
    /// What happened at the first violation; empty if there is none.
    pub violation: String,
    /// The rules that are off, in full and in brief.
    pub rules_off: Option<[String; 2]>,
}

impl Notices {
    /// The notices of a scene.
    pub fn of(scene: &Scene) -> Notices {
        let notices = Notices::new(scene.board.remark.as_ref(), &scene.verdicts, &scene.cast);
        Notices { rules_off: explain::rules_off(&scene.flaws), ..notices }
    }

    /// The notices of a moment.
    pub fn new(remark: Option<&Remark>, verdicts: &[Verdict], cast: &Cast) -> Notices {
        let broken = verdicts.iter().filter(|verdict| verdict.broken());
        let first = broken.filter_map(|it| it.finding.as_ref()).min_by_key(|found| found.step);
        Notices {
            remark: remark
                .map(|it| Remark::new(cast.retell(&it.text), cast.retell(&it.detail), it.tone)),
            violation: first.map(|found| cast.sentence(&found.because)).unwrap_or_default(),
            rules_off: None,
        }
    }

    /// Leaves out all but the rules that are off, which every picture names.
    pub fn essential(self) -> Notices {
        Notices { rules_off: self.rules_off, ..Notices::default() }
    }

    /// Keeps the longer of each kind of notice, so that a foot with room for them holds both.
    pub fn widen(&mut self, other: Notices) {
        let width = |remark: &Option<Remark>| remark.as_ref().map_or(0.0, remark_width);
        if width(&other.remark) > width(&self.remark) {
            self.remark = other.remark;
        }
        if text::width(&other.violation, SIZE, true) > text::width(&self.violation, SIZE, true) {
            self.violation = other.violation;
        }
        self.rules_off = other.rules_off;
    }

    /// The height that they need.
    pub fn height(&self, width: f64) -> f64 {
        self.draw(width).1
    }

    /// Draws them at the bottom of an area.
    pub fn element(&self, area: Area) -> Element {
        let (children, height) = self.draw(area.width);
        let at = Point::new(area.at.x, area.bottom() - height);
        Element { children, ..Element::group(at).class("notices") }
    }

    fn draw(&self, width: f64) -> (Vec<Element>, f64) {
        let (mut out, mut y) = (Vec::new(), 0.0);
        let (middle, room) = (width / 2.0, width - 4.0 * MARGIN);
        let paragraph = |words: &str, (size, bold), colour, y: &mut f64| {
            let lines = text::wrap_anywhere(words, size, bold, room).into_iter().map(|line| {
                *y += if size > SIZE { REMARK_LINE } else { LINE };
                let line = Element::text(Point::new(middle, *y - 5.0), size, line);
                if bold { line.bold() } else { line }.middle().fill(colour)
            });
            Element { children: lines.collect(), ..Element::group(Point::default()) }
        };
        let frame = |words: &str, top: f64, bottom: f64| {
            let wide = text::width(words, SIZE, true).min(room) + 2.0 * MARGIN;
            let at = Point::new(middle - wide / 2.0, top);
            Element::rect(at, wide, bottom - top + BOX / 3.0 - 1.0).corner(6.0)
        };

        if let Some(remark) = &self.remark {
            let (colour, wide) = (remark.tone.ink(), remark_width(remark));
            if wide <= room {
                y += REMARK_LINE;
                let at = |x: f64| Point::new(middle + x, y - 5.0);
                let fact = Element::text(at(-wide / 2.0), REMARK_SIZE, &*remark.text);
                out.push(fact.bold().fill(colour).class("remark"));
                let detail = Element::text(at(wide / 2.0), SIZE, &*remark.detail);
                out.push(detail.end().fill(Colour::Ink2));
            } else {
                out.push(
                    paragraph(&remark.text, (REMARK_SIZE, true), colour, &mut y).class("remark"),
                );
                out.push(paragraph(&remark.detail, (SIZE, false), Colour::Ink2, &mut y));
            }
            out = vec![Element {
                children: out,
                ..Element::group(Point::default()).of(Part::Remark.word())
            }];
            y += 5.0;
        }

        if !self.violation.is_empty() {
            let top = y;
            y += BOX / 3.0;
            let lines = paragraph(&self.violation, (SIZE, true), Colour::Violated, &mut y);
            out.extend([
                frame(&self.violation, top, y).fill(Colour::ViolatedFill),
                lines.class("flag").of(Part::Violation.word()),
            ]);
            y += BOX * 2.0 / 3.0;
        }

        // This notice never changes in a run. At the very bottom, the others do not move it.
        if let Some([full, brief]) = &self.rules_off {
            let fits = text::width(full, SIZE, true) <= room;
            let words = if fits { full } else { &text::clip(brief, SIZE, false, 1.6 * room) };
            let top = y;
            y += BOX / 3.0;
            let lines = paragraph(words, (SIZE, false), Colour::Ink, &mut y);
            let frame = frame(words, top, y).fill(Colour::Paper);
            let frame = frame.stroke(Colour::Violated, 1.25).dashed(4.0, 3.0);
            out.extend([frame, lines.class("rules-off")]);
            y += BOX * 2.0 / 3.0;
        }
        (out, y)
    }
}

fn remark_width(remark: &Remark) -> f64 {
    text::width(&remark.text, REMARK_SIZE, true) + MARGIN + text::width(&remark.detail, SIZE, false)
}

/// Draws faults in a line at the top of an area: as many as fit, and the number of the others.
pub fn faults(faults: &[Fault], area: Area) -> Element {
    let width = |words: &str| text::width(words, SMALLEST, true) + 2.0 * MARGIN;
    let mut line = Element::group(area.at.moved(MARGIN, 2.0)).class("fault-line");
    let (mut x, room) = (0.0, area.width - 2.0 * MARGIN);
    for (nth, fault) in faults.iter().enumerate() {
        let left = faults.len() - nth;
        let reserve = if left > 1 { width("9999 more") } else { 0.0 };
        let fits = x + width(&fault.text) + reserve <= room;
        let words = match nth {
            _ if fits => fault.text.clone(),
            0 if left == 1 => "1 fault".to_string(),
            0 => format!("{left} faults"),
            _ => format!("{left} more"),
        };
        let wide = width(&words);
        let ground = Element::rect(Point::default(), wide - 4.0, FAULTS - 4.0).corner(12.0);
        let ground = ground.fill(Colour::Paper).stroke(Colour::Violated, 1.25).dashed(4.0, 3.0);
        let words = Element::text(Point::new(MARGIN - 2.0, 16.5), SMALLEST, words).bold();
        let chip = Element::group(Point::new(x, 0.0)).child(ground).label(&*fault.text);
        line.push(Element { subject: fault.subject, ..chip.child(words.fill(Colour::Violated)) });
        x += wide;
        if !fits {
            break;
        }
    }
    line
}
