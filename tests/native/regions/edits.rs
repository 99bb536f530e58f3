//! The changes that the dialog *Regions* makes to a text.

use interleave::player::regions::{Edit, apply};
use interleave::protocols::LISTINGS;
use interleave::view::NodeId;

use super::{THREE, read};

fn edited(text: &str, edit: Edit) -> String {
    apply(text, &edit).unwrap_or_else(|why| panic!("{edit:?}: {why}\n{text}")).text
}

#[test]
fn one_edit_spreads_five_servers_over_three_regions() {
    assert_eq!(edited("interleave 1\nraft nodes=5 clients=1\n", Edit::Three), THREE);
}

#[test]
fn every_protocol_can_be_spread() {
    for listing in LISTINGS {
        let is_composed = listing.entry().is_some_and(|entry| entry.is_composed());
        let parts = if is_composed { "users Users\n" } else { "" };
        let text = edited(&format!("interleave 1\n{}\n{parts}", listing.id), Edit::Three);
        assert_eq!(read(&text).setup.regions().len(), 3, "{text}");
    }
}

#[test]
fn a_new_name_reaches_all_uses_but_no_value_or_comment() {
    let text = |name: &str| {
        let head = THREE.replace("Ireland", name);
        format!(
            "{head}at 1s c1 put city Ireland  # Ireland\nat 2s  partition {name} | Virginia\n\
             from 1s to 2s drop n1 > {name}\nexpect at 3s {name}.current_term >= 1\n\
             expect at 3s {name} up\n"
        )
    };
    for name in ["Dublin", "Ireland-2", "IRELAND"] {
        let renamed = edited(&text("Ireland"), Edit::Rename(1, name.to_string()));
        assert_eq!(read(&renamed).setup, read(&text(name)).setup);
        assert!(name == "IRELAND" || renamed == text(name), "{renamed}");
    }
}

#[test]
fn a_removed_region_takes_its_delays_and_actions_along_and_says_so() {
    let kept = "at 1s c1 put city Ireland\nat 3s crash Virginia\n";
    let text =
        format!("{THREE}{kept}{}expect at 2s Ireland down\n", "at 2s crash Ireland\n".repeat(60));
    let removed = apply(&text, &Edit::Remove(1)).expect("it can go");
    let head = THREE.lines().filter(|line| !line.contains("Ireland"));
    assert_eq!(removed.text, head.map(|line| format!("{line}\n")).collect::<String>() + kept);
    assert_eq!(removed.what, "Ireland removed, with the actions and goals that name it");
}

#[test]
fn the_parts_of_a_design_follow_their_regions() {
    let text = "interleave 1\ndesign\nbeside design\nregion West\nregion East\nusers Users\n\
                service App replicas=2 in=West,east workers=4\nsecond database Orders in=East # far\n\
                call Users > App\nsecond call App > Orders\n";
    let struck = format!("{text}first at 1s crash East\n");
    let renamed = struck.replace("east", "East").replace("East", "Asia");
    assert_eq!(edited(&struck, Edit::Rename(1, "Asia".into())), renamed);
    let removed = text.replace("region East\n", "").replace(",east", "").replace(" in=East", "");
    assert_eq!(edited(&struck, Edit::Remove(1)), removed);
    assert!(apply(text, &Edit::Rename(1, "orders".into())).is_err_and(|it| it.contains("in use")));
}

#[test]
fn a_node_moves_under_any_of_its_names() {
    let text =
        "interleave 1\nraft\ngiven c1 name Alice\nregion A n1 Alice # west\nregion B # east\n";
    let client = NodeId(read(text).names().servers);
    let moved = edited(text, Edit::Place(client, Some(1)));
    assert!(moved.ends_with("region A n1 # west\nregion B c1 # east\n"), "{moved}");
    let homeless = edited(&moved, Edit::Place(NodeId(0), None));
    assert!(homeless.ends_with("region A # west\nregion B c1 # east\n"), "{homeless}");
}

#[test]
fn regions_follow_the_number_of_nodes() {
    let homes = |edit| {
        let text = edited(THREE, edit);
        text.lines().filter(|line| line.starts_with("region")).collect::<Vec<_>>().join(", ")
    };
    assert_eq!(
        homes(Edit::Count("nodes", "3".into())),
        "region Frankfurt n1 n2 c1, region Ireland n3, region Virginia"
    );
    assert_eq!(
        homes(Edit::Count("nodes", "7".into())),
        "region Frankfurt n1 n2 c1 n7, region Ireland n3 n4, region Virginia n5 n6"
    );
    assert_eq!(
        homes(Edit::Count("clients", "2".into())),
        "region Frankfurt n1 n2 c1, region Ireland n3 n4 c2, region Virginia n5"
    );
}

#[test]
fn a_delay_changes_its_line_in_either_order() {
    let changed = edited(THREE, Edit::Delay(2, 0, "50 ms .. 60 ms".into()));
    assert_eq!(changed, THREE.replace("45ms", "50ms..60ms"));
}

#[test]
fn bad_input_is_refused_with_its_cause() {
    for (edit, cause) in [
        (Edit::Rename(0, "virginia".into()), "already in use"),
        (Edit::Rename(0, "New York".into()), "one word"),
        (Edit::Rename(0, "Leader".into()), "already has a meaning"),
        (Edit::Rename(0, "Frankfurt-am-Main".into()), "at most 16"),
        (Edit::Delay(0, 1, "45".into()), "unit"),
        (Edit::Delay(0, 1, "45ms # or so".into()), "one value"),
        (Edit::Nearby("1ms loss=50%".into()), "one value"),
        (Edit::Count("nodes", "99999".into()), "out of range"),
    ] {
        let why = apply(&format!("{THREE}at 1s crash Frankfurt\n"), &edit).expect_err(cause);
        assert!(why.contains(cause), "{edit:?}: {why}");
    }
}

#[test]
fn a_story_becomes_comments_and_goals_stay() {
    let goal = "expect always election_safety\n";
    let closer = || Edit::Nearby("2ms".into());
    assert_eq!(read(&edited(&format!("{THREE}{goal}"), closer())).expects.len(), 1);
    let story = format!("{THREE}say 0s \"Hello.\"\n{goal}");
    assert!(edited(&story, closer()).ends_with(&format!("# say 0s \"Hello.\"\n# {goal}")));
    assert_eq!(read(&edited(&story, Edit::Add)).says.len(), 1);
}

#[test]
fn three_brokers_get_a_region_each() {
    let text = edited("interleave 1\nin_sync_replicas nodes=6\n", Edit::Three);
    let lines = "region Frankfurt n1 n4\nregion Ireland n2 n5\nregion Virginia n3 n6\n";
    assert!(text.contains(lines), "{text}");
}

#[test]
fn a_proxy_stays_with_its_clients() {
    let text = edited("interleave 1\npbft nodes=5 clients=1\n", Edit::Three);
    let lines = "region Frankfurt n1 n2 n5 c1\nregion Ireland n3\nregion Virginia n4\n";
    assert!(text.contains(lines), "{text}");
}
