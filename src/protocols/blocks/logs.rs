//! A panel with replicated logs side by side, for all protocols with logs.

use crate::types::{NodeId, NodeNames};
use crate::view::{Cell, Head, MatrixRow, Panel, PanelMark, Pointer, Spot, Tone, show_generation};

/// The maximum number of columns. The panel shows the end of the longest log.
const COLUMNS_MAX: u64 = 40;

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
