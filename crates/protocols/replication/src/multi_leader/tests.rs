//! The four strategies on the same edits.

use super::MultiLeader;
use interleave_blocks::faults::{at, broken, setup};
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_model::view::Panel;
use interleave_sim::action::{Action, Scheduled, Target};
use interleave_sim::protocol::Protocol;
use interleave_sim::run::Run;
use interleave_sim::session::{Session, Watch};

fn edit(time: Time, site: u32, words: &str) -> Scheduled {
    let words = words.split(' ').map(str::to_string).collect();
    at(time, Action::Command { target: Target::Node(NodeId(site)), words })
}

/// The lists of a site: last writer wins, siblings, merge function, transformation.
fn lists(run: &Run, site: u32) -> Vec<String> {
    match &run.node(NodeId(site)).view.panels[0] {
        Panel::Table { rows, .. } => rows.iter().map(|(_, list)| list.clone()).collect(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn the_same_conflict_ends_in_four_ways() {
    let mut setup = setup(MultiLeader::INFO, 2, 0, &[]);
    setup.script = vec![
        edit(10 * MILLISECOND, 0, "add milk"),
        edit(20 * MILLISECOND, 0, "add eggs"),
        // Each site makes its edit before it receives that of the other.
        edit(2 * SECOND, 0, "remove eggs"),
        edit(2 * SECOND + 1, 1, "add bread"),
    ];
    let mut run = Run::new::<MultiLeader>(setup, Watch::PROPERTIES).expect("a good setup");
    run.run_to(5 * SECOND, 1_000_000);
    assert_eq!(broken(&run), [""; 0]);
    let expected = ["milk eggs bread", "milk | milk eggs bread", "milk eggs bread", "milk bread"];
    assert_eq!(lists(&run, 0), expected);
    assert_eq!(lists(&run, 1), expected);
}
