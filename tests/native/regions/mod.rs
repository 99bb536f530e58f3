//! Regions: their delays, a region as a target, their lines, and the edits of the dialog.

mod edits;
mod runs;
mod text;

use interleave::scenario::{Scenario, parse_full};

/// Five Raft servers and a client, in regions that are 12, 35 and 45 ms apart.
const THREE: &str = "\
interleave 1
raft nodes=5 clients=1
network delay=1ms
region Frankfurt n1 n2 c1
region Ireland n3 n4
region Virginia n5
between Frankfurt Ireland one_way=12ms
between Frankfurt Virginia one_way=45ms
between Ireland Virginia one_way=35ms
";

fn read(text: &str) -> Scenario {
    parse_full(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}")).scenario
}
