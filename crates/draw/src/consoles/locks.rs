//! An index as a line of keys and gaps, with a bar for each lock below it.

use std::ops::Range;

use interleave_model::sort::SortShort;
use interleave_model::view::consoles::{Consoles, LockSpan, LockedIndex};

use super::marks::{CHIP, SIZE, SMALL, centred, chip_width, colour, titled};
use crate::{Area, Colour, Drawing, Element, Point, text};

/// The least widths of a gap and of a key, which leave room for the name of a lock.
const GAP: f64 = 39.0;
const KEY: f64 = 55.0;
const WIDEST_KEY: f64 = 130.0;
const BAR: f64 = 19.0;

/// A long index continues in further blocks. Those in which no lock begins are left out.
pub fn blocks(consoles: &Consoles, width: f64) -> Vec<Drawing> {
    let mut blocks = Vec::new();
    for index in &consoles.indexes {
        let heads = index.locks.iter().map(|lock| text::width(&head(consoles, lock), SMALL, false));
        let head = (heads.fold(0.0, f64::max) + 6.0).min(width / 3.0);
        let least = |place: usize| match index.keys.get(place / 2).filter(|_| place % 2 == 1) {
            Some((key, _)) => chip_width(key).clamp(KEY, WIDEST_KEY),
            None if index.locks.iter().any(|lock| lock.places == [place; 2]) => GAP,
            None => GAP / 3.0,
        };
        let needs = |places: Range<usize>| places.map(least).sum::<f64>();
        let mut rest = 0..2 * index.keys.len() + 1;
        if head + needs(rest.clone()) > width {
            rest = locked_part(index);
        }
        let is_whole = rest.len() > 2 * index.keys.len();
        let mut title =
            format!("Locks on {}{}", index.title, if is_whole { "" } else { ", in part" });
        while !rest.is_empty() {
            // A line ends after a key, so that a next-key lock stays whole.
            let ends = (rest.start + 1..=rest.end).filter(|end| end % 2 == 0 || *end == rest.end);
            let end = ends.take_while(|end| head + needs(rest.start..*end) <= width).last();
            let places = rest.start..end.unwrap_or(rest.start + 1);
            let stretch = ((width - head - 1.0) / needs(places.clone())).min(1.6);
            let edge = |place: usize| {
                head + stretch * needs(places.start..place.clamp(places.start, places.end))
            };
            if index.locks.iter().any(|lock| places.contains(&lock.places[0])) {
                let mut block = titled(&std::mem::take(&mut title), width);
                keys(&mut block, index, places.clone(), &edge);
                bars(&mut block, consoles, index, &places, &edge);
                blocks.push(block);
            }
            rest.start = places.end;
        }
    }
    blocks
}

/// The places with locks, and the keys at the ends of their gaps.
fn locked_part(index: &LockedIndex) -> Range<usize> {
    let places = index.locks.iter().flat_map(|lock| lock.places);
    let (first, last) = (places.clone().min().unwrap_or(0), places.max().unwrap_or(0));
    (first + first % 2).saturating_sub(1)..(last | 1).min(2 * index.keys.len()) + 1
}

fn keys(
    block: &mut Drawing,
    index: &LockedIndex,
    places: Range<usize>,
    edge: &dyn Fn(usize) -> f64,
) {
    for place in places {
        let area = Area {
            at: Point::new(edge(place), block.height),
            width: edge(place + 1) - edge(place),
            height: CHIP,
        };
        let Some((key, is_deleted)) = index.keys.get(place / 2).filter(|_| place % 2 == 1) else {
            let from = area.at.moved(0.0, CHIP / 2.0);
            block.push(
                Element::line(from, from.moved(area.width, 0.0))
                    .stroke(Colour::Edge, 1.0)
                    .dashed(2.0, 3.0),
            );
            continue;
        };
        let (frame, name) = (
            Element::area(area).corner(4.0).stroke(Colour::Edge, 1.0),
            centred(area, key, SIZE, true),
        );
        if *is_deleted {
            let strike =
                Element::line(area.at.moved(2.0, CHIP - 2.0), area.at.moved(area.width - 2.0, 2.0));
            block.elements.extend([
                frame,
                strike.stroke(Colour::Edge, 1.0),
                name.label(format!("{key}, marked as deleted")),
            ]);
        } else {
            block.elements.extend([frame.fill(Colour::Ground), name]);
        }
    }
    block.height += CHIP + 1.0;
}

fn bars(
    block: &mut Drawing,
    consoles: &Consoles,
    index: &LockedIndex,
    places: &Range<usize>,
    edge: &dyn Fn(usize) -> f64,
) {
    let owner = |lock: &LockSpan| (lock.is_waiting, lock.session);
    let mut lanes: Vec<Vec<&LockSpan>> = Vec::new();
    for lock in index.locks.iter().filter(|lock| overlaps(lock, places)) {
        let span = lock.places[0]..lock.places[1] + 1;
        match lanes
            .iter_mut()
            .find(|lane| lane.iter().all(|it| owner(it) == owner(lock) && !overlaps(it, &span)))
        {
            Some(lane) => lane.push(lock),
            None => lanes.push(vec![lock]),
        }
    }
    lanes.sort_short_by_key(|lane| owner(lane[0]));
    for lane in lanes {
        let (top, head) = (block.height + 3.0, head(consoles, lane[0]));
        block.push(Element::text(
            Point::new(0.0, top + 14.0),
            SMALL,
            text::clip(&head, SMALL, false, edge(0) - 4.0),
        ));
        for lock in lane {
            let (left, right) = (edge(lock.places[0]) + 1.0, edge(lock.places[1] + 1) - 1.0);
            let area = Area { at: Point::new(left, top), width: right - left, height: BAR };
            let (bar, name) =
                (Element::area(area).corner(4.0), centred(area, &lock.label, SMALL, false));
            let (bar, name) = match lock.is_waiting {
                true => (bar.stroke(colour(lock.session), 2.0).dashed(4.0, 2.0), name),
                false => (bar.fill(colour(lock.session)), name.fill(Colour::OnGen)),
            };
            let words = format!("{head} {}{}", lock.label, position(index, lock));
            block.push(Element::group(Point::default()).label(words).child(bar).child(name));
        }
        block.height = top + BAR + 1.0;
    }
}

fn head(consoles: &Consoles, lock: &LockSpan) -> String {
    format!(
        "{} {}",
        consoles.sessions[lock.session].name,
        if lock.is_waiting { "wants" } else { "has" }
    )
}

fn position(index: &LockedIndex, LockSpan { places: [first, last], .. }: &LockSpan) -> String {
    match index.keys.get(last / 2) {
        _ if last - first > 1 => String::new(),
        Some((key, _)) if last % 2 == 1 => format!(" at {key}"),
        Some((key, _)) => format!(" before {key}"),
        None => " after the last key".to_string(),
    }
}

fn overlaps(lock: &LockSpan, places: &Range<usize>) -> bool {
    lock.places[0] < places.end && places.start <= lock.places[1]
}
