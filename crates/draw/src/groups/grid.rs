//! A grid of cards: lines in blocks, and blocks in groups.
//!
//! Calls run *along* the stage, which is from left to right or from top to bottom. The cards of a line
//! and the blocks of a group stand side by side *across* it. A pair of lengths is `[along, across]`.

use super::frames::PADDING;
use crate::{Area, Point};

pub const ALONG: usize = 0;
pub const ACROSS: usize = 1;

/// The cards of one region, or of those outside of all.
pub struct Block {
    /// Its lines, in the order of the calls.
    pub lines: Vec<Vec<usize>>,
    /// The most lines of a strip. Further lines run back in the next strip, as a snake does.
    pub strip: usize,
    /// The least width of its frame, if it has one.
    pub frame: Option<f64>,
    /// Where its lines stand in a longer frame: from -1 at its start to 1 at its end.
    pub lean: f64,
    /// The number of cards along and across it.
    cells: [usize; 2],
}

impl Block {
    pub fn leaning(self, lean: f64) -> Block {
        Block { lean, ..self }
    }

    pub fn new(lines: Vec<Vec<usize>>, strip: usize, frame: Option<f64>) -> Block {
        let cells = [lines.len().min(strip), lines.chunks(strip).map(widest).sum()];
        Block { lines, strip, frame, lean: 0.0, cells }
    }
}

/// The number of cards in the longest of some lines.
pub fn widest(lines: &[Vec<usize>]) -> usize {
    lines.iter().map(Vec::len).max().unwrap_or(0)
}

/// A line of cards at its place.
#[derive(Clone)]
pub struct Line {
    pub cards: Vec<usize>,
    /// Its place along the stage.
    pub at: f64,
    /// The first place across it that a card can have.
    pub first: f64,
    /// The number of such places.
    pub places: usize,
    /// The distance from one of them to the next.
    pub pitch: f64,
}

/// One way to arrange all blocks.
pub struct Grid<'a> {
    pub blocks: &'a [Block],
    /// The indices of the blocks of each group.
    pub groups: &'a [Vec<usize>],
    /// True if calls run from left to right.
    pub is_level: bool,
    /// The width and the height of a card.
    pub card: [f64; 2],
    /// The width and the height that the words of a delay need between two frames.
    pub between: [f64; 2],
}

impl Grid<'_> {
    /// Turns a width and a height into lengths along and across, or the other way round.
    pub fn turned(&self, [one, other]: [f64; 2]) -> [f64; 2] {
        if self.is_level { [one, other] } else { [other, one] }
    }

    /// The length of the whole grid on an axis, with a gap between its cards.
    pub fn length(&self, axis: usize, gap: f64) -> f64 {
        let lengths = self.groups.iter().map(|group| self.group_length(group, axis, gap));
        match axis {
            ALONG => {
                let gaps = self.groups.windows(2).map(|it| self.apart(&it[0], &it[1], axis, gap));
                lengths.chain(gaps).sum()
            }
            _ => lengths.fold(0.0, f64::max),
        }
    }

    fn group_length(&self, group: &[usize], axis: usize, gap: f64) -> f64 {
        let lengths = group.iter().map(|block| self.block_length(*block, axis, gap));
        match axis {
            ALONG => lengths.fold(0.0, f64::max),
            _ => {
                let gaps = group.windows(2).map(|it| self.apart(&it[..1], &it[1..], axis, gap));
                lengths.chain(gaps).sum()
            }
        }
    }

    fn block_length(&self, block: usize, axis: usize, gap: f64) -> f64 {
        let Block { cells, frame, .. } = &self.blocks[block];
        let cards = cells[axis] as f64 * (self.turned(self.card)[axis] + gap) - gap;
        let Some(width) = *frame else { return cards };
        let [left, top, right, bottom] = PADDING;
        let padding = self.turned([left + right, top + bottom])[axis];
        (cards + padding).max(self.turned([width, top + bottom + 14.0])[axis])
    }

    /// The distance between neighbouring blocks, or groups of them.
    fn apart(&self, one: &[usize], other: &[usize], axis: usize, gap: f64) -> f64 {
        let is_framed = |blocks: &[usize]| blocks.iter().any(|it| self.blocks[*it].frame.is_some());
        match (is_framed(one), is_framed(other)) {
            (true, true) => self.turned(self.between)[axis].max(gap * 0.6),
            (false, false) => gap,
            _ => (gap - PADDING[0]).max(PADDING[0]),
        }
    }

    /// Places the grid in the middle of an area. Returns the area of each block, and all lines.
    pub fn place(&self, area: Area, gaps: [f64; 2]) -> (Vec<Area>, Vec<Line>) {
        let whole = [ALONG, ACROSS].map(|axis| self.length(axis, gaps[axis]));
        let middle = self.turned([area.middle().x, area.middle().y]);
        let (mut areas, mut lines) = (vec![Area::default(); self.blocks.len()], Vec::new());
        let mut along = middle[ALONG] - whole[ALONG] / 2.0;
        for (nth, group) in self.groups.iter().enumerate() {
            let length = self.group_length(group, ALONG, gaps[ALONG]);
            let spare = whole[ACROSS] - self.group_length(group, ACROSS, gaps[ACROSS]);
            let mut across = middle[ACROSS] - whole[ACROSS] / 2.0;
            for (place, &block) in group.iter().enumerate() {
                let breadth =
                    self.block_length(block, ACROSS, gaps[ACROSS]) + spare / group.len() as f64;
                let ([x, y], [width, height]) =
                    (self.turned([along, across]), self.turned([length, breadth]));
                areas[block] = Area { at: Point::new(x, y), width, height };
                lines.extend(self.lines(&self.blocks[block], areas[block], gaps));
                across += breadth + self.apart(&[block], &group[place + 1..], ACROSS, gaps[ACROSS]);
            }
            let next = self.groups.get(nth + 1).map_or(&[][..], Vec::as_slice);
            along += length + self.apart(group, next, ALONG, gaps[ALONG]);
        }
        (areas, lines)
    }

    fn lines(&self, block: &Block, area: Area, gaps: [f64; 2]) -> Vec<Line> {
        let (card, padded) = (self.turned(self.card), area.inset(PADDING));
        let has_frames = self.blocks.iter().any(|block| block.frame.is_some());
        let inner = match block.frame {
            Some(_) => padded,
            // Its cards are level with those in the frames beside it.
            None if has_frames && self.is_level && padded.height >= self.breadth(block, gaps) => {
                area.inset([0.0, PADDING[1], 0.0, PADDING[3]])
            }
            None => area,
        };
        let (middle, room) = (inner.middle(), self.turned([inner.width, inner.height]));
        let (middle, pitch) = (self.turned([middle.x, middle.y]), card[ACROSS] + gaps[ACROSS]);
        let is_folded = block.lines.len() > block.strip;
        let fitting = ((room[ACROSS] + gaps[ACROSS] + 0.5) / pitch) as usize;
        let places = if is_folded { block.cells[ACROSS] } else { fitting.max(block.cells[ACROSS]) };

        let spare =
            room[ALONG] + gaps[ALONG] - block.cells[ALONG] as f64 * (card[ALONG] + gaps[ALONG]);
        let centre = middle[ALONG] + block.lean * spare.max(0.0) / 2.0;
        let mut first = middle[ACROSS] - (places as f64 - 1.0) * pitch / 2.0;
        let mut lines = Vec::new();
        for (nth, strip) in block.lines.chunks(block.strip).enumerate() {
            let places = if is_folded { widest(strip) } else { places };
            let step = (card[ALONG] + gaps[ALONG]) * if nth % 2 == 0 { 1.0 } else { -1.0 };
            for (place, cards) in strip.iter().enumerate() {
                let at = centre + step * (place as f64 - (block.cells[ALONG] - 1) as f64 / 2.0);
                lines.push(Line { cards: cards.clone(), at, first, places, pitch });
            }
            first += places as f64 * pitch;
        }
        lines
    }

    /// The length across the cards of a block.
    fn breadth(&self, block: &Block, gaps: [f64; 2]) -> f64 {
        block.cells[ACROSS] as f64 * (self.turned(self.card)[ACROSS] + gaps[ACROSS]) - gaps[ACROSS]
    }
}
