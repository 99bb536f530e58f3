//! An exercise on paper: as a question with blanks, and as its solution.

use std::ops::Range;

use crate::answers::{self, Answer};
use crate::diagram::{self, Diagram, Look};
use crate::ring;
use crate::schedule::{self, Schedule};
use crate::sought::Sought;
use interleave_draw::still::Still;
use interleave_draw::{Anchor, Area, Colour, Drawing, Element, Point, Shape, stage, text};
use interleave_scenario::FullScenario;
use interleave_sim::explain;
use interleave_sim::session::Session;

const STAGE: (f64, f64) = (720.0, 420.0);
const MARGIN: f64 = 16.0;
const TYPE: f64 = 15.0;
const LINE: f64 = 21.0;
/// The least width of a blank that stands alone.
const NARROWEST_BLANK: f64 = 18.0;

/// The classes of the elements in which the stage says what a run means.
const COMMENTS: [&str; 2] = ["notices", "event-caption"];

/// One moment of an exercise. A *value* is a word or a vector in its picture, and is known by its index.
#[derive(Clone, PartialEq)]
pub struct Paper {
    /// The picture without anything that gives an answer away.
    plain: Drawing,
    solved: Drawing,
    answers: Vec<Answer>,
    /// For each value before the premises, whether a question usually asks for it.
    is_sought: Vec<bool>,
    sought: Sought,
}

impl Paper {
    pub fn of(scenario: &FullScenario, session: &dyn Session) -> Paper {
        let [mut plain, mut solved] = [false, true].map(|it| picture(scenario, session, it));
        let (sought, mut is_sought) = (Sought::of(scenario), Vec::new());
        remove_hints(&mut plain.elements, sought);
        find_sought(&plain.elements, sought, &mut is_sought);
        if let Some(premises) = ring::premises(scenario).or_else(|| diagram::premises(scenario)) {
            for drawing in [&mut plain, &mut solved] {
                append(drawing, &premises, false);
                drawing.height += MARGIN;
            }
        }
        let flaws = scenario.setup.params.active_flaws(scenario.entry.info);
        if let Some([off, _]) = explain::rules_off(&flaws) {
            append(&mut plain, &off, false);
            plain.height += MARGIN;
        }
        let answers =
            outcome(scenario).into_iter().chain(answers::all(scenario, session)).collect();
        Paper { plain, solved, answers, is_sought, sought }
    }

    /// Each value, with the area that it covers.
    pub fn values(&self) -> Vec<(String, Area)> {
        let mut all = Vec::new();
        for element in &self.plain.elements {
            element.visit_texts(Point::default(), &mut |element, area| {
                let Shape::Text { text, .. } = &element.shape else { return };
                for value in values_in(text) {
                    all.push((text[value.clone()].to_string(), part_of(element, area, value).1));
                }
            });
        }
        all
    }

    /// The values that questions usually leave blank, and what they are.
    pub fn usual_blanks(&self) -> (&'static str, Vec<usize>) {
        (self.sought.word(), (0..self.is_sought.len()).filter(|it| self.is_sought[*it]).collect())
    }

    /// The picture without the chosen values, and the questions with room for their answers.
    pub fn question(&self, blanks: &[usize]) -> Drawing {
        let mut drawing = Drawing { label: "Question".to_string(), ..self.plain.clone() };
        blank_out(&mut drawing.elements, blanks, &mut 0);
        for answer in &self.answers {
            append(&mut drawing, &answer.question, true);
            drawing.height += 1.5 * LINE;
        }
        drawing
    }

    /// The whole picture, and the questions with their answers.
    pub fn solution(&self) -> Drawing {
        let mut drawing = Drawing { label: "Solution".to_string(), ..self.solved.clone() };
        for answer in &self.answers {
            append(&mut drawing, &answer.question, true);
            append(&mut drawing, &answer.text, false);
            drawing.height += MARGIN;
        }
        drawing
    }
}

fn picture(scenario: &FullScenario, session: &dyn Session, is_solved: bool) -> Drawing {
    if let Some(diagram) = Diagram::of(scenario) {
        let look = Look { is_solved, ..Look::default() };
        return diagram.picture(scenario, session, diagram.grid(STAGE, 0), look);
    }
    if Schedule::of(scenario).is_some() {
        return schedule::picture(session, STAGE.0);
    }
    let lanes = stage::lanes(scenario, session);
    Still::of(scenario, session, &lanes).stage(&mut *session.fork(), STAGE)
}

/// What a schedule does at its level.
fn outcome(scenario: &FullScenario) -> Option<Answer> {
    let schedule = Schedule::of(scenario)?;
    let Schedule { steps, level, rows, .. } = &schedule;
    let level = level.replace('_', " ").replace("timestamp", "multiversion timestamp");
    let question = format!(
        "Starting with {rows}, what does {steps} do under {level}? Is the result serializable?"
    );
    Some(Answer { words: Vec::new(), question, text: schedule.summary().ok()? })
}

/// Removes comments, tooltips, and the colours of owners, terms and outcomes.
fn remove_hints(elements: &mut Vec<Element>, sought: Sought) {
    let neutral = |colour| match colour {
        Colour::Settled | Colour::Violated => Colour::Ink2,
        Colour::ViolatedFill => Colour::Plain,
        _ if (0..8).any(|it| Colour::generation(it) == colour) => Colour::Plain,
        _ => colour,
    };
    elements.retain(|element| !COMMENTS.contains(&&*element.class));
    for element in elements {
        (element.label, element.attributes, element.subject) = Default::default();
        (element.class, element.key) = Default::default();
        element.fill = element.fill.map(neutral);
        element.stroke = element.stroke.map(|(colour, width)| (neutral(colour), width));
        // The box of a step shows whether it waits or fails.
        if sought == Sought::Results && matches!(element.shape, Shape::Rect { .. }) {
            element.fill = element.fill.map(|_| Colour::Paper);
            element.stroke = element.stroke.map(|_| (Colour::Ink2, 1.0));
            element.dash = None;
        }
        remove_hints(&mut element.children, sought);
    }
}

/// Says for each value whether it is asked for. The lines in a box count as one text.
fn find_sought(elements: &[Element], sought: Sought, found: &mut Vec<bool>) {
    let is_box = elements.iter().any(|it| matches!(it.shape, Shape::Rect { .. }));
    let mut earlier = String::new();
    for element in elements {
        let Shape::Text { text, .. } = &element.shape else {
            find_sought(&element.children, sought, found);
            continue;
        };
        for value in values_in(text) {
            let before = format!("{earlier}{}", &text[..value.start]);
            found.push(sought.includes(&before, &text[value], is_box));
        }
        if is_box {
            earlier += &format!("{text} ");
        }
    }
}

/// The places of the values in a line of text.
fn values_in(line: &str) -> Vec<Range<usize>> {
    let (mut values, mut start) = (Vec::new(), 0);
    for word in line.split(|letter| !line.starts_with('[') && " ,:=()?".contains(letter)) {
        values.extend((!word.is_empty()).then_some(start..start + word.len()));
        start += word.len() + 1;
    }
    values
}

/// Returns some letters of a text that covers an area: as a text of their own, and their area.
fn part_of(whole: &Element, mut area: Area, letters: Range<usize>) -> (Element, Area) {
    let mut part = whole.clone().anchor(Anchor::Start);
    if let Shape::Text { at, text: line, size, bold, .. } = &mut part.shape {
        let start = letters.end - line[letters.clone()].trim_start().len();
        area.at.x += text::width(&line[..start], *size, *bold);
        *line = line[letters].trim().to_string();
        (at.x, area.width) = (area.at.x, text::width(line, *size, *bold));
    }
    (part, area)
}

/// Replaces the chosen values by boxes. `next` is the index of the first value in these elements.
fn blank_out(elements: &mut [Element], blanks: &[usize], next: &mut usize) {
    for element in elements {
        let Shape::Text { text, .. } = &element.shape else {
            blank_out(&mut element.children, blanks, next);
            continue;
        };
        let (mut group, mut start) = (Element::group(Point::default()), 0);
        element.visit_texts(Point::default(), &mut |whole, area| {
            for value in values_in(text) {
                if blanks.contains(next) {
                    group.push(part_of(whole, area, start..value.start).0);
                    group.push(blank(
                        part_of(whole, area, value.clone()).1,
                        value.len() == text.len(),
                    ));
                    start = value.end;
                }
                *next += 1;
            }
            group.push(part_of(whole, area, start..text.len()).0);
        });
        *element = group;
    }
}

fn blank(area: Area, is_alone: bool) -> Element {
    let width = if is_alone { area.width.max(NARROWEST_BLANK) } else { area.width + 2.0 };
    let area = Area::around(area.middle(), width, area.height + 4.0);
    Element::area(area).corner(3.0).fill(Colour::Paper).stroke(Colour::Ink, 1.0)
}

fn append(drawing: &mut Drawing, paragraph: &str, bold: bool) {
    for line in text::wrap_anywhere(paragraph, TYPE, bold, drawing.width - 2.0 * MARGIN) {
        drawing.height += LINE;
        let line = Element::text(Point::new(MARGIN, drawing.height), TYPE, line);
        drawing.push(if bold { line.bold() } else { line });
    }
}
