//! `given` lines that depend on each other.

use crate::raft::Raft;
use interleave_blocks::faults::setup;
use interleave_model::types::NodeNames;
use interleave_sim::protocol::Protocol;
use interleave_sim::run::Run;
use interleave_sim::session::{Session, Watch};

/// Starts three servers with lines such as `n1 log 1, n2 term 2`.
pub fn start(lines: &str) -> Result<Run, String> {
    let mut setup = setup(Raft::INFO, 3, 1, &[]);
    for line in lines.split(", ") {
        let mut words: Vec<String> = line.split(' ').map(String::from).collect();
        let node = NodeNames { servers: 3, clients: 1 }.find(&words.remove(0)).expect(line);
        setup.given.push((node, words));
    }
    Run::new::<Raft>(setup, Watch::PROPERTIES).map_err(|why| format!("{why:?}"))
}

fn reversed(lines: &str) -> String {
    lines.rsplit(", ").collect::<Vec<_>>().join(", ")
}

#[test]
fn a_leader_with_contradictory_lines_is_refused_in_any_order() {
    for (lines, reason) in [
        ("n1 next_index 5", "between 1 and 1"),
        ("n1 next_index 0 1, n1 log 1", "between 1 and 2"),
        ("n1 next_index 1 1 1", "one for each"),
        ("n1 role candidate", "expected `role leader`"),
        ("n1 role leader, n1 term 0", "term 1 or later"),
        ("n1 role leader, n1 voted_for n2", "voted for itself"),
        ("n1 role leader, n1 absent", "cannot be absent"),
        ("n1 next_index 1, n1 role follower", "or a follower"),
        ("n1 next_index 3, n1 log 1 x", "`x` is not"),
        ("n2 readers c1", "needs `reads=follower`"),
    ] {
        for lines in [lines, &reversed(lines)] {
            let why = start(lines).err().expect(lines);
            assert!(why.contains(reason), "{lines}: {why}");
        }
    }
}

#[test]
fn the_order_of_lines_does_not_change_a_run() {
    let lines = "n1 role leader, n1 next_index 1 2, n1 log 1, n2 role leader, n2 term 3, n2 log 1";
    let digest = |lines: &str| start(lines).expect(lines).digest();
    assert_eq!(digest(lines), digest(&reversed(lines)));
}
