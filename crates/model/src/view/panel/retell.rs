//! Panels with the names of nodes in place of their ids.

use super::{Panel, Spot};
use crate::view::Cast;

impl Panel {
    /// Returns the panel with every id in its texts replaced by the node's name.
    pub fn retold(&self, cast: &Cast) -> Panel {
        let mut panel = self.clone();
        if cast.has_names() {
            panel.for_each_text(&mut |text| *text = cast.retell(text));
        }
        panel
    }

    fn for_each_text(&mut self, change: &mut dyn FnMut(&mut String)) {
        let mut spots: Vec<&mut Spot> = Vec::new();
        let mut texts: Vec<&mut String> = Vec::new();
        match self {
            Panel::Log { cells, .. } => {
                texts.extend(cells.iter_mut().flat_map(|it| [&mut it.label, &mut it.detail]));
            }
            Panel::Table { rows, .. } => texts.extend(rows.iter_mut().flat_map(|(a, b)| [a, b])),
            Panel::Ring { places, .. } | Panel::Overlay { places, .. } => {
                spots.extend(places.iter_mut().map(|it| &mut it.spot))
            }
            Panel::Chain { rows, .. } => {
                for row in rows {
                    texts.push(&mut row.head.label);
                    spots.extend(&mut row.spots);
                }
            }
            Panel::Tree { nodes, .. } => spots.extend(nodes.iter_mut().map(|it| &mut it.spot)),
            Panel::Matrix { columns, rows, .. } => {
                texts.extend(columns.iter_mut().map(|head| &mut head.label));
                for row in rows {
                    texts.push(&mut row.head.label);
                    spots.extend(row.spots.iter_mut().flatten());
                }
            }
            Panel::Graph { nodes, edges, .. } => {
                spots.extend(nodes);
                texts.extend(edges.iter_mut().flat_map(|it| [&mut it.label, &mut it.detail]));
            }
            Panel::Plot { series, levels, .. } => {
                texts.extend(series.iter_mut().map(|it| &mut it.label));
                texts.extend(levels.iter_mut().map(|it| &mut it.label));
            }
            Panel::Counts { counts, .. } => {
                texts.extend(counts.iter_mut().flat_map(|it| [&mut it.label, &mut it.detail]));
            }
        }
        texts.extend(spots.into_iter().flat_map(|it| [&mut it.label, &mut it.detail]));
        texts.into_iter().for_each(change);
    }
}
