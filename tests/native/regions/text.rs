//! The lines `region` and `between`.

use interleave::scenario::complete::complete;
use interleave::scenario::parse_full;
use interleave::view::NodeId;

use super::{THREE, read};

#[test]
fn lines_may_come_in_any_order_and_print_as_they_are_read() {
    let scenario = read(
        "interleave 1\nat 1s crash zürich\nBetween ZÜRICH us-east One_Way = 5 ms+exp(2ms)\n\
         given c1 name Alice\nregion Zürich N2\nregion us-east\nregion zürich n1 Alice\nraft\n",
    );
    let regions = scenario.setup.regions();
    let seen: Vec<_> = regions.iter().map(|it| (it.name.as_str(), it.nodes.clone())).collect();
    let client = NodeId(scenario.names().servers);
    assert_eq!(seen, [("Zürich", vec![NodeId(1), NodeId(0), client]), ("us-east", vec![])]);

    let text = scenario.to_text();
    let lines =
        "region Zürich n2 n1 c1\nregion us-east\nbetween Zürich us-east one_way=5ms+exp(2ms)\n";
    assert!(text.contains(lines) && text.contains("at 1s crash Zürich\n"), "{text}");
    assert_eq!(read(&text).setup, scenario.setup);
}

#[test]
fn a_wrong_line_has_an_error_at_its_cause() {
    for (line, column, cause) in [
        ("region", 7, "missing"),
        ("region Leader", 8, "already has a meaning"),
        ("region N1", 8, "already has a meaning"),
        ("region <b>", 8, "begins with a letter"),
        ("region Tokyo n6", 14, "there is no node"),
        ("region Tokyo n5", 14, "already in the region `Virginia`"),
        ("group ireland n1", 7, "a region has this name"),
        ("given n1 region Tokyo", 10, "a line of its own"),
        ("between Ireland Irland one_way=1ms", 17, "is not a region"),
        ("between Ireland ireland one_way=1ms", 17, "named twice"),
        ("between Ireland Virginia", 25, "in one direction"),
        ("between Ireland Virginia delay=1ms", 26, "one_way=45ms"),
        ("between Virginia Ireland one_way=1ms", 26, "an earlier line"),
        ("at 1s crash Frankfort", 13, "did you mean `Frankfurt`"),
        ("region A\nregion B\nregion C\nregion D\nregion E\nregion F", 1, "at most 8 regions"),
    ] {
        let errors = parse_full(&format!("{THREE}{line}\n")).err().expect(line);
        let [error] = &errors[..] else { panic!("{line}: {errors:?}") };
        assert!(error.column == column && error.text().contains(cause), "{line}: {error}");
    }
}

#[test]
fn a_region_of_a_design_lists_no_members() {
    let text =
        "interleave 1\ndesign\nusers Users\nservice App\ncall Users > App\nregion West App\n";
    let errors = parse_full(text).err().expect("it is refused");
    assert!(errors[0].column == 13 && errors[0].text().contains("`in=West`"), "{errors:?}");
}

#[test]
fn completion_offers_regions_and_the_nodes_that_are_in_none() {
    let offered = |line: &str| {
        let text = format!("{}{line}", THREE.replace("Ireland n3 n4", "Ireland n3"));
        let found = complete(&text, 10, line.len() as u32 + 1).candidates;
        found.into_iter().map(|candidate| candidate.word).collect::<Vec<_>>()
    };
    assert_eq!(offered("between Ireland "), ["Frankfurt", "Virginia"]);
    assert_eq!(offered("between Ireland Virginia "), ["one_way="]);
    assert_eq!(offered("region Tokyo "), ["n4"]);
    assert_eq!(offered("at 1s isolate vir"), ["Virginia"]);
}
