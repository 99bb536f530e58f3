//! The cards of the engines for membership, locks and ordering say what their scenarios are about.

use interleave::scenario::library;
use interleave::sim::session::{Session, Watch};
use interleave::view::{CardLine, MILLISECOND, NodeId, Panel};

fn run(id: &str, milliseconds: u64) -> Box<dyn Session> {
    let scenario = library::find(id).expect(id).scenario().expect("a valid scenario");
    let mut session = scenario.start_alone(Watch::ALL).expect("it starts");
    session.run_to(milliseconds * MILLISECOND, 1_000_000);
    session
}

/// The name of server `number`, counted from 1, and the lines of its card.
fn card(session: &dyn Session, number: u32) -> String {
    let (node, cast, board) = (NodeId(number - 1), session.cast(), session.board());
    let lines = board.cards[node.index()].lines.iter().map(|line| match line {
        CardLine::Value(chip) => chip.text.clone(),
        CardLine::Sequence(chips) | CardLine::Set(chips) => {
            chips.iter().map(|chip| chip.text.as_str()).collect::<Vec<_>>().join(", ")
        }
        CardLine::Text(text, _) => text.clone(),
        other => panic!("{other:?}"),
    });
    format!("{}: {}", cast.name(node), cast.retell(&lines.collect::<Vec<_>>().join("; ")))
}

#[test]
fn cards_show_the_turning_point_of_each_story() {
    for (id, at, server, expected) in [
        ("detectors-crash", 810, 1, "Monitor: suspects n3; 0 known mistakes"),
        ("detectors-crash", 1_970, 2, "n2: wrongly suspected; may be silent 250ms"),
        ("gossip-flaw-versions-ignored", 1_220, 4, "n4: old version 1; heard from n2"),
        ("gossip-withdraw", 1_500, 1, "n1: withdrawn; its own news"),
        ("swim-crash", 700, 1, "n1: trusts all; no answer from n3"),
        ("election-ring", 700, 2, "n2: number 1; follows n3; sends to n4"),
        ("locks-pause", 390, 3, "Worker A: old token 1; has read 0"),
        ("locks-pause", 660, 2, "Storage: file = 1; has seen token 2; refused token 1"),
        ("locks-two-writers", 510, 2, "Storage: file = 1; ignores tokens; 1 update lost"),
        ("split-brain-partition", 1_010, 1, "n1: 5 writes finished; 3 unfinished; may lack writes"),
        ("coordination-paused-leader", 980, 2, "Client A: lost node 1"),
        ("mutual-exclusion-silence", 1_240, 1, "n1: no answer from n4; queue: n1; asked at time 7"),
        ("broadcast-causal", 720, 3, "Carol: nothing delivered; holds back “yes!”"),
    ] {
        assert_eq!(card(&*run(id, at), server), expected, "{id} at {at} ms");
    }
}

#[test]
fn remarks_point_out_two_leaders_and_two_active_servers() {
    let remark =
        |id, at| run(id, at).board().remark.map(|it| format!("{}: {}", it.text, it.detail));
    let split = remark("split-brain-flaw-no-arbiter", 1_200);
    assert_eq!(split.as_deref(), Some("Both are active: each accepts writes"));
    assert_eq!(remark("split-brain-partition", 1_010), None, "n1 has given way");
    let leaders = remark("election-slow-leader", 950);
    assert_eq!(leaders.as_deref(), Some("2 leaders: n3, n4 lead at once"));
    assert_eq!(remark("election-bully", 800), None, "a crashed leader does not count");
}

#[test]
fn deleted_news_leaves_the_card_the_table_and_the_count() {
    let session = run("gossip-flaw-no-death-certificate", 1_500);
    assert_eq!(card(&*session, 1), "n1: deleted it");
    let table = &session.node(NodeId(0)).view.panels[0];
    assert!(matches!(table, Panel::Table { rows, .. } if rows.is_empty()), "{table:?}");
    let count = &session.picture()[1];
    assert!(matches!(count, Panel::Counts { counts, .. } if counts[0].number == 3), "{count:?}");
}
