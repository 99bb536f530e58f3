//! The versions of each row as a chain of cards, with the sessions that see them.

use interleave_model::sort::SortShort;
use interleave_model::view::consoles::{Console, Consoles, RowVersion, VersionedRow};
use interleave_scenario::staging::Staging;
use interleave_scenario::thing::Part;

use super::marks::{CHIP, LINE, SIZE, SMALL, arrow, chip, chip_width, colour, paragraph, titled};
use crate::{Colour, Drawing, Element, Point, text};

/// The least and the greatest width of a card.
const CARD: (f64, f64) = (140.0, 220.0);
const JOINT: f64 = 20.0;
const PADDING: f64 = 6.0;

/// With `is_brief`, each row gets only one line of cards. The note on the horizon is the stage's remark.
pub fn blocks(consoles: &Consoles, staging: &Staging, width: f64, is_brief: bool) -> Vec<Drawing> {
    let (mut blocks, mut plain_rows) = (Vec::new(), Vec::new());
    for row in &consoles.rows {
        // A few rows have room for their cards in any case.
        if row.is_plain() && (is_brief || consoles.rows.len() > 2) {
            plain_rows.push(plain(row, width));
        } else {
            blocks.extend(chain(consoles, row, width, is_brief));
        }
    }
    if let Some(horizon) = consoles.horizon.as_ref().filter(|_| !staging.hides(None, Part::Remark))
    {
        let mut block = Drawing::new(width, 0.0, "");
        paragraph(&mut block, horizon, SMALL, false, Colour::Ink2);
        blocks.push(block);
    }
    blocks.extend(plain_rows);
    blocks
}

fn plain(VersionedRow { title, versions, .. }: &VersionedRow, width: f64) -> Drawing {
    let RowVersion { values, writer, stamps, .. } = &versions[0];
    let mut block = Drawing::new(
        width,
        CHIP,
        format!("{title}: {values}, {}. All sessions see it.", stamps[0]),
    );
    let title = text::clip(title, SIZE, true, width / 2.0);
    let left = text::width(&title, SIZE, true).ceil() + 8.0;
    block.push(Element::text(Point::new(0.0, 16.0), SIZE, title).bold().fill(Colour::Ink2));
    let room = chip_width(values).min(width - left);
    block.elements.extend(chip(
        Point::new(left, 0.0),
        room,
        values,
        writer.map_or(Colour::Plain, colour),
    ));
    block
}

/// Returns a block for each line of cards.
fn chain(consoles: &Consoles, row: &VersionedRow, width: f64, is_brief: bool) -> Vec<Drawing> {
    let across =
        (((width + JOINT) / (CARD.0 + JOINT)) as usize).clamp(1, row.versions.len().max(2));
    let pitch = ((width - 2.0 + JOINT) / across as f64).min(CARD.1 + JOINT).floor();
    let mut blocks = Vec::new();
    let count = row.versions.len();
    let shown = most_telling(row, if is_brief { across } else { count });
    for line in shown.chunks(across) {
        let mut title = row.title.clone();
        if shown.len() < count {
            title += &format!(": {} of {count} versions", shown.len());
        } else if !blocks.is_empty() {
            title += ", continued";
        }
        let mut block = titled(&title, width);
        let top = block.height;
        for (column, &place) in line.iter().enumerate() {
            let (version, at) =
                (&row.versions[place], Point::new(1.0 + pitch * column as f64, top));
            let card = card(consoles, version, pitch - JOINT);
            if column > 0 && !version.is_rolled_back {
                let joint = arrow(at.moved(-JOINT, 18.0), JOINT - 1.0, Colour::Ink2);
                block.push(if line[column - 1] + 1 < place {
                    joint.dashed(2.0, 2.0)
                } else {
                    joint
                });
            }
            block.height = block.height.max(top + card.height);
            block.push(card.placed(at));
        }
        blocks.push(block);
    }
    if let Some(last) = blocks.last_mut() {
        for (session, why) in &row.hidden_from {
            let words =
                format!("{} does not see this row: {why}.", consoles.sessions[*session].name);
            paragraph(last, &words, SMALL, false, Colour::Ink);
        }
    }
    blocks
}

/// Returns the places of up to `count` versions: the newest, those that sessions see, and recent ones.
fn most_telling(VersionedRow { versions, .. }: &VersionedRow, count: usize) -> Vec<usize> {
    let newest = versions.iter().rposition(|version| !version.is_rolled_back);
    let mut places = Vec::from_iter((0..versions.len()).rev());
    places.sort_short_by_key(|&place| {
        (Some(place) != newest, versions[place].readers.is_empty(), versions[place].is_rolled_back)
    });
    places.truncate(count);
    places.sort_short_by_key(|&place| place);
    places
}

fn card(consoles: &Consoles, version: &RowVersion, width: f64) -> Drawing {
    let RowVersion { values, writer, stamps, status, is_rolled_back, readers } = version;
    let mut card = Drawing::new(width, PADDING, "");
    tag(&mut card, values, "", writer.map_or(Colour::Plain, colour), PADDING);
    if *is_rolled_back {
        let (from, to) = (Point::new(PADDING, card.height), Point::new(width - PADDING, PADDING));
        card.push(Element::line(from, to).stroke(Colour::OnGen, 1.5));
    }
    let y = card.height + LINE - 2.0;
    card.push(Element::text(Point::new(PADDING, y), SMALL, &stamps[0]));
    card.push(Element::text(Point::new(width - PADDING, y), SMALL, &stamps[1]).end());
    card.push(Element::text(Point::new(PADDING, y + 15.0), SMALL, *status).fill(Colour::Ink3));
    card.height = y + 15.0 + PADDING;
    card.elements.insert(
        0,
        Element::rect(Point::default(), width, card.height).corner(8.0).stroke(Colour::Edge, 1.0),
    );
    for (session, why) in readers {
        let stem = Point::new(width / 2.0, card.height);
        card.push(Element::line(stem, stem.moved(0.0, 5.0)).stroke(colour(*session), 3.0));
        card.height += 5.0;
        let Console { name, has_failed, .. } = &consoles.sessions[*session];
        let verb = if *has_failed { "saw" } else { "sees" };
        tag(&mut card, &format!("{name} {verb} this"), why, colour(*session), 0.0);
    }
    card.height += 2.0;
    card
}

/// Adds bold words and a remark on a colour.
fn tag(card: &mut Drawing, words: &str, remark: &str, fill: Colour, inset: f64) {
    let (top, width, first) = (card.height, card.width - 2.0 * inset, card.elements.len());
    for (words, size, is_bold) in [(words, SIZE, true), (remark, SMALL, false)] {
        for line in text::wrap_anywhere(words, size, is_bold, width - 6.0) {
            card.height += 15.0;
            let line = Element::text(Point::new(card.width / 2.0, card.height), size, line)
                .middle()
                .fill(Colour::OnGen);
            card.push(if is_bold { line.bold() } else { line });
        }
    }
    card.height += 6.0;
    card.elements.insert(
        first,
        Element::rect(Point::new(inset, top), width, card.height - top).corner(6.0).fill(fill),
    );
}
