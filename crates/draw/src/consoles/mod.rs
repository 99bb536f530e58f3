//! The consoles of a database, beside the waits, locks and versions that explain their answers.
//!
//! Each part is a list of blocks of one width. A still picture takes as many as fit, and the page
//! scrolls through all of them.

mod marks;
mod transcript;
mod waits;
mod locks;
mod versions;

use interleave_model::view::consoles::Consoles;
use interleave_scenario::staging::Staging;
use interleave_scenario::thing::Part;

use crate::{Colour, Drawing, Element, Point};
pub use marks::colour;
use marks::{LINE, SMALL, paragraph};

const MARGIN: f64 = 10.0;
const GAP: f64 = 10.0;

/// From this width on, the consoles stand beside the rest.
const WIDE: f64 = 640.0;

/// The words by which authors name the parts, the most urgent first.
const TOPICS: [&str; 3] = ["waits", "locks", "versions"];

/// Draws a whole stage.
pub fn stage(consoles: &Consoles, staging: &Staging, (width, height): (f64, f64)) -> Drawing {
    let mut drawing = Drawing::new(width, height, consoles.title.clone());
    let (corner, width, height) = (Point::new(MARGIN, 4.0), width - 2.0 * MARGIN, height - 8.0);
    let (left, right, at) = if drawing.width >= WIDE {
        let half = (width / 2.0 - GAP).floor();
        let right = fitted(consoles, staging, half, height);
        (transcript::draw(consoles, half, height), right, corner.moved(width - half, 0.0))
    } else {
        let below = fitted(consoles, staging, width, height * 0.6);
        let top = height - below.height;
        (transcript::draw(consoles, width, top - GAP), below, corner.moved(0.0, top))
    };
    drawing.elements.extend([left.placed(corner), right.placed(at)]);
    drawing
}

/// Draws everything but the consoles, as high as it needs to be.
pub fn inside(consoles: &Consoles, staging: &Staging, width: f64) -> Drawing {
    fitted(consoles, staging, width, f64::INFINITY)
}

/// The topics to show, in their order.
fn topics(consoles: &Consoles, staging: &Staging) -> Vec<&'static str> {
    let mut topics = TOPICS.to_vec();
    // Locks matter most while a session waits, or while all sessions see the same rows.
    if consoles.arrows.is_empty() && !consoles.rows.iter().all(|row| row.is_plain()) {
        topics.swap(1, 2);
    }
    let is_shown = |topic: &str| staging.shown().any(|thing| thing.part.word() == topic);
    let is_chosen = TOPICS.into_iter().any(is_shown);
    topics.retain(|topic| {
        (is_shown(topic) || !is_chosen) && !staging.hides(None, Part::Topic(topic))
    });
    topics
}

/// Stacks the blocks that fit, and names what is left out.
fn fitted(consoles: &Consoles, staging: &Staging, width: f64, height: f64) -> Drawing {
    let fits = |parts: &[Vec<Drawing>]| {
        parts.iter().flatten().map(|block| block.height + GAP).sum::<f64>() - GAP <= height
    };
    let topics = topics(consoles, staging);
    let mut parts = Vec::from_iter(topics.iter().map(|topic| match *topic {
        "waits" => waits::blocks(consoles, width),
        "locks" => locks::blocks(consoles, width),
        _ => versions::blocks(consoles, staging, width, false),
    }));
    if !fits(&parts)
        && let Some(place) = topics.iter().position(|topic| *topic == "versions")
    {
        parts[place] = versions::blocks(consoles, staging, width, true);
    }
    let room = if fits(&parts) { height } else { height - LINE };
    let all = topics
        .into_iter()
        .zip(parts)
        .flat_map(|(topic, blocks)| std::iter::repeat(topic).zip(blocks));
    let (mut drawing, mut left_out) =
        (Drawing::new(width, 0.0, "Waits, locks and versions"), Vec::new());
    for (topic, block) in all {
        let top = if drawing.elements.is_empty() { 0.0 } else { drawing.height + GAP };
        if top + block.height > room || left_out.contains(&topic) {
            left_out.push(topic);
            continue;
        }
        drawing.height = top + block.height;
        drawing.push(
            Element::group(Point::new(0.0, top)).of(topic).child(block.placed(Point::default())),
        );
    }
    left_out.dedup();
    if !left_out.is_empty() {
        paragraph(
            &mut drawing,
            &format!("+ more {}", left_out.join(", ")),
            SMALL,
            false,
            Colour::Ink3,
        );
    }
    drawing
}
