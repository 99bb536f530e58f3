//! Pictures of replicated logs and their leaders, for all protocols with logs.
//!
//! An entry looks settled once its own server knows that it is, on cards and panels alike.

use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Card, Cell, Chip, Head, MatrixRow, Panel, PanelMark, Pointer, Remark, Spot, Tone,
    show_generation,
};

/// The maximum number of columns. The panel shows the end of the longest log.
const COLUMNS_MAX: u64 = 40;

/// The maximum number of entries on a card: the last ones.
const CHIPS_MAX: u64 = 8;

/// A server's log.
pub struct LogRow<'a> {
    /// The server.
    pub node: NodeId,
    /// False if the server has crashed.
    pub up: bool,
    /// The index of its last cell; 0 if it is empty.
    pub last: u64,
    /// The cell at an index, if there is one.
    pub cell: Box<dyn Fn(u64) -> Option<Cell> + 'a>,
}

/// Aligns all logs, with a column for each index. In each row the mark `settled` stands behind the
/// last cell up to which all are settled.
pub fn aligned(rows: &[LogRow<'_>], settled: &'static str, names: NodeNames) -> Panel {
    let last = rows.iter().map(|row| row.last).max().unwrap_or(0);
    let before = last.saturating_sub(COLUMNS_MAX);
    let spot = |row: &LogRow<'_>, index: u64| {
        let Cell { label, detail, generation, tone, .. } = (row.cell)(index)?;
        let spot = Spot::new(u64::from(row.node.0) << 32 | index, label).detail(detail);
        let spot = spot.tag(show_generation(generation)).generation(generation).tone(tone);
        Some(spot.of(Pointer::Node(row.node)))
    };
    let line = |row: &LogRow<'_>| {
        let spots: Vec<Option<Spot>> = (before + 1..=last).map(|index| spot(row, index)).collect();
        let safe = |spot: &&Option<Spot>| spot.as_ref().is_some_and(|it| it.tone == Tone::Settled);
        let index = spots.iter().take_while(safe).count() as u64;
        let name = names.name(row.node);
        MatrixRow {
            head: Head::node(if row.up { name } else { format!("{name} crashed") }, row.node),
            spots,
            marks: vec![PanelMark { index, name: settled }],
        }
    };
    Panel::Matrix {
        title: "all logs",
        columns: (before + 1..=last).map(|index| Head::new(index.to_string())).collect(),
        rows: rows.iter().map(line).collect(),
        durable: true,
    }
}

/// Adds the end of a log to a card. `entry` returns the command at an index, and whether it is settled.
pub fn with_tail(card: Card, last: u64, entry: &dyn Fn(u64) -> (String, bool)) -> Card {
    with_chips(card, last, &|index| match entry(index) {
        (command, true) => Chip::new(command, Tone::Settled),
        (command, false) => Chip::tentative(command),
    })
}

/// The same with any chip for each entry.
#[doc(hidden)]
pub fn with_chips(card: Card, last: u64, chip: &dyn Fn(u64) -> Chip) -> Card {
    if last == 0 {
        return card.text("empty log", Tone::Neutral);
    }
    card.sequence((last.saturating_sub(CHIPS_MAX) + 1..=last).map(chip))
}

/// The remark for servers that act as `leaders` at the same time. `generations` has the `period` of
/// each, such as its term.
pub fn rivals(leaders: &str, period: &str, generations: &[u64]) -> Option<Remark> {
    let newest = *generations.iter().max().filter(|_| generations.len() > 1)?;
    let text = format!("{} {leaders}", generations.len());
    let shared = generations.iter().enumerate().find(|&(at, it)| generations[..at].contains(it));
    let (detail, tone) = match shared {
        Some((_, &it)) => {
            (format!("in the same {period}, {}", show_generation(it)), Tone::Violated)
        }
        None => (format!("{period} {} is the newest", show_generation(newest)), Tone::Trying),
    };
    Some(Remark::new(text, detail, tone))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn several_leaders_are_a_violation_only_in_one_term() {
        let remark = |terms: &[u64]| rivals("leaders", "term", terms);
        assert_eq!((remark(&[]), remark(&[4])), (None, None));
        let stale = Remark::new("2 leaders", "term 4 is the newest", Tone::Trying);
        assert_eq!(remark(&[4, 1]), Some(stale));
        let split = Remark::new("3 leaders", "in the same term, 1", Tone::Violated);
        assert_eq!(remark(&[1, 4, 1]), Some(split));
    }
}
