//! The neighbours that the broadcast workload suggests to each node.

/// The shape of the suggested links.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topology {
    /// Rows of the smallest square that holds all nodes.
    Grid,
    Line,
    /// A tree with so many children for each node, level by level.
    Tree(usize),
    Total,
}

impl Topology {
    pub const WORDS: &[&str] = &["grid", "line", "tree", "tree2", "tree3", "tree4", "total"];
    pub const ALL: [Topology; 7] = [
        Topology::Grid,
        Topology::Line,
        Topology::Tree(2),
        Topology::Tree(2),
        Topology::Tree(3),
        Topology::Tree(4),
        Topology::Total,
    ];

    /// The neighbours of one of `count` nodes, by their indices.
    pub fn neighbours(self, node: usize, count: usize) -> impl Iterator<Item = usize> {
        let side = side(count);
        (0..count).filter(move |&other| {
            let (low, high) = (node.min(other), node.max(other));
            match self {
                _ if low == high => false,
                Topology::Grid => high == low + side || high == low + 1 && high % side != 0,
                Topology::Line => high == low + 1,
                Topology::Tree(children) => low == (high - 1) / children,
                Topology::Total => true,
            }
        })
    }

    /// The same in Maelstrom's order, which in a grid is: below, above, right, left.
    pub fn in_order_of_maelstrom(self, node: usize, count: usize) -> Vec<usize> {
        let mut all = Vec::from_iter(self.neighbours(node, count));
        if self == Topology::Grid {
            all.sort_by_key(|other| (other.abs_diff(node) != side(count), *other < node));
        }
        all
    }
}

/// The side of the smallest square with so many places.
fn side(count: usize) -> usize {
    (count - 1).isqrt() + 1
}

#[cfg(test)]
mod tests {
    use super::*;

    /// As `grid-topology` of Maelstrom's `broadcast.clj`.
    #[test]
    fn maelstrom_lists_the_column_of_a_grid_before_its_row() {
        assert_eq!(Topology::Grid.in_order_of_maelstrom(4, 9), [7, 1, 5, 3]);
        assert_eq!(Topology::Grid.in_order_of_maelstrom(1, 5), [4, 2, 0]);
    }

    #[test]
    fn five_nodes_have_these_neighbours() {
        let all = Topology::ALL.map(|shape| {
            let of = |node| String::from_iter(shape.neighbours(node, 5).map(|it| it.to_string()));
            [0, 1, 2, 3, 4].map(of).join(" ")
        });
        let (binary, total) = ("12 034 0 1 1", "1234 0234 0134 0124 0123");
        assert_eq!(
            all,
            [
                "13 024 1 04 13",
                "1 02 13 24 3",
                binary,
                binary,
                "123 04 0 0 1",
                "1234 0 0 0 0",
                total
            ]
        );
    }
}
