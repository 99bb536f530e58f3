//! Trees that grow to the right: a column for each generation of children.

use super::notes::Notes;
use super::{Room, boxes};
use crate::{Colour, Drawing, Element, Point, text};
use interleave_model::view::TreeNode;

/// The distance between columns, in which the lines run.
const LINES: f64 = 28.0;
const GAP: f64 = 8.0;

/// The position of a node.
#[derive(Clone, Copy)]
struct Place {
    depth: usize,
    /// The row, counted in leaves; half rows are possible. `None` if there is no room for it.
    row: Option<f64>,
}

/// Draws a tree.
pub(super) fn tree(nodes: &[TreeNode], room: &Room) -> Drawing {
    let lay = |size: f64| {
        let width = |node: &TreeNode| branch_width(node, size) + boxes::width(&node.spot, size);
        let depths = depths(nodes);
        let mut widths: Vec<f64> = Vec::new();
        for (node, depth) in nodes.iter().zip(&depths) {
            widths.resize(widths.len().max(depth + 1), 0.0);
            widths[*depth] = width(node).min(room.width).max(widths[*depth]);
        }
        // Columns that do not fit are left out.
        let mut used = -LINES;
        let fits = |width: &&f64| {
            used += **width + LINES;
            used <= room.width
        };
        let columns = widths.iter().take_while(fits).count();
        widths.truncate(columns);
        let step = boxes::height(1, size) + GAP;
        let mut notes = Notes::new(size, room);
        let mut rows = room.height / step;
        let mut places = place(nodes, &depths, columns, rows);
        let hidden = |places: &[Place]| places.iter().filter(|place| place.row.is_none()).count();
        if hidden(&places) > 0 {
            rows = ((room.height - notes.line() - GAP) / step).max(1.0);
            places = place(nodes, &depths, columns, rows);
            notes.say(format!("{} more are not shown", hidden(&places)));
        }
        let whole = hidden(&places) == 0;
        ((size, widths, places, notes), whole)
    };
    let ((size, widths, places, notes), _) = room.fit(lay);
    let (height, mut left) = (boxes::height(1, size), 0.0);
    let lefts = widths.iter().map(|width| {
        left += width + LINES;
        left - width - LINES
    });
    let lefts: Vec<f64> = lefts.collect();
    let mut drawing = Drawing::new(0.0, 0.0, "");
    let top = |row: f64| row * (height + GAP);
    for (node, place) in nodes.iter().zip(&places) {
        let Some(row) = place.row else { continue };
        let (x, y) = (lefts[place.depth], top(row));
        let branch = branch_width(node, size);
        let middle = y + height / 2.0;
        if let Some((parent, above)) = node
            .parent
            .and_then(|parent| Some((nodes.get(parent as usize)?, places.get(parent as usize)?)))
        {
            let from = lefts[above.depth] + branch_width(parent, size);
            let from = from + boxes::width(&parent.spot, size).min(room.width);
            let (start, bend) = (top(above.row.unwrap_or(row)) + height / 2.0, x - LINES / 2.0);
            let line = format!(
                "M{}L{}L{}L{}",
                Point::new(from, start),
                Point::new(bend, start),
                Point::new(bend, middle),
                Point::new(x, middle),
            );
            drawing.push(Element::path(line).stroke(Colour::Edge, 1.0));
        }
        if branch > 0.0 {
            let label = text::clip(&node.branch, size, false, branch - 6.0);
            let at = Point::new(x + 2.0, middle + size * 0.36);
            drawing.push(Element::text(at, size, label).fill(Colour::Ink2));
        }
        let width = boxes::width(&node.spot, size).min(room.width - branch);
        let at = Point::new(x + branch, y);
        drawing.push(boxes::draw(&node.spot, room, at, (width, height), size));
        drawing.width = drawing.width.max(at.x + width);
        drawing.height = drawing.height.max(y + height);
    }
    notes.draw(&mut drawing);
    drawing
}

fn branch_width(node: &TreeNode, size: f64) -> f64 {
    match node.branch.is_empty() {
        true => 0.0,
        false => text::width(&node.branch, size, false).min(size * 8.0).ceil() + 8.0,
    }
}

/// Returns the depth of each node.
fn depths(nodes: &[TreeNode]) -> Vec<usize> {
    let mut depths: Vec<usize> = Vec::with_capacity(nodes.len());
    for node in nodes {
        let parent = node.parent.and_then(|parent| depths.get(parent as usize));
        depths.push(parent.map_or(0, |depth| depth + 1));
    }
    depths
}

/// Gives each leaf a row, and each parent the middle of its children.
fn place(nodes: &[TreeNode], depths: &[usize], columns: usize, rows: f64) -> Vec<Place> {
    let mut children: Vec<Vec<usize>> = vec![Vec::new(); nodes.len()];
    let mut open: Vec<usize> = Vec::new();
    for (at, node) in nodes.iter().enumerate() {
        match node.parent.map(|parent| parent as usize).filter(|parent| *parent < at) {
            Some(parent) => children[parent].push(at),
            None => open.push(at),
        }
    }
    open.reverse();
    let mut places: Vec<Place> =
        depths.iter().map(|depth| Place { depth: *depth, row: None }).collect();
    let mut next = 0.0;
    while let Some(at) = open.pop() {
        if depths[at] >= columns || next + 1.0 > rows.max(1.0) {
            continue;
        }
        places[at].row = Some(next);
        if children[at].is_empty() || depths[at] + 1 >= columns {
            next += 1.0;
        }
        open.extend(children[at].iter().rev());
    }
    // Children follow their parents in the list, so going backwards assigns their rows first.
    for at in (0..nodes.len()).rev() {
        let rows = || children[at].iter().filter_map(|child| places[*child].row);
        if let (Some(first), Some(last)) = (rows().next(), rows().next_back()) {
            places[at].row = Some((first + last) / 2.0);
        }
    }
    places
}
