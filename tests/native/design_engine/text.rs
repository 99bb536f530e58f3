//! The lines of a design: names, errors, warnings, and two designs side by side.

use interleave::scenario::{parse, parse_full};
use interleave::sim::session::Watch;

use super::{HEAD, check, read};
use crate::scenario_cli::{interleave_with, out};

const SHOP: &str = "region East\nregion West\nbalancer Front\nservice App replicas=2 in=East,West\n\
                    database Orders shards=2 replicas=1 in=east\ncache Cache\ncall Users > Front\n\
                    call Front > App\ncall App > Orders cache=Cache\nat 0s load 50/s\n";

fn names(lines: &str) -> Vec<String> {
    let session = read(lines).start(Watch::RAW).expect("it starts");
    session.names().servers().map(|node| session.cast().name(node).to_string()).collect()
}

#[test]
fn the_nodes_and_their_names_follow_from_the_parts() {
    assert_eq!(names(""), ["Users"]);
    assert_eq!(
        names(SHOP).join(" "),
        "Users Front App-1 App-2 Orders-A1 Orders-A2 Orders-B1 Orders-B2 Cache Control"
    );
}

#[test]
fn parts_replicas_and_regions_are_targets() {
    check(&format!(
        "{SHOP}at 1s crash West\nat 2s crash orders\nat 3s crash Cache-1\n\
         expect at 1s App-2 down\nexpect at 1s count down = 1\nexpect at 2s count down = 5\n\
         expect at 3s Cache down"
    ));
    // A part's name wins over the role of the same name.
    check("cache cache replicas=2\ncache Other\nat 1s crash cache\nexpect at 1s count down = 2");
}

#[test]
fn a_printed_design_gives_the_same_setup() {
    let beside = "beside design\nsecond queue Mails\nsecond call App > Mails\n";
    for lines in [SHOP.to_string(), format!("{SHOP}{beside}expect always read_your_writes")] {
        let scenario = read(&lines);
        let again = parse(&scenario.to_text()).scenario.expect("it parses");
        for (one, other) in scenario.lanes().zip(again.lanes()) {
            assert_eq!(one.setup, other.setup);
        }
    }
}

#[test]
fn a_pasted_design_is_read_as_it_was_meant() {
    let plain = read("service Käse replicas=2 time=1.5ms errors=1%\ncall Users > Käse");
    let pasted = read("> Service Käse Replicas = 2 TIME=1,5 ms errors=1 %\nCall users > käse");
    let digest = |scenario: &interleave::scenario::FullScenario| {
        scenario.start(Watch::RAW).expect("it starts").digest()
    };
    assert_eq!(digest(&plain), digest(&pasted));
}

#[test]
fn two_designs_share_the_nodes_of_parts_with_one_name() {
    let lines = "beside design\nfirst service App replicas=2\nsecond service App replicas=3\n\
                 second cache Cache\ncall Users > App\nat 1s crash App-2\nat 2s crash Cache\n";
    assert_eq!(names(lines), ["Users", "App-1", "App-2", "App-3", "Cache"]);
    check(&format!(
        "{lines}first expect at 1s count backend = 1\nsecond expect at 1s count backend = 2\n\
         first expect at 0s Users.machines = 2\nsecond expect at 0s Users.machines = 4"
    ));
}

#[test]
fn an_error_names_its_part_and_points_at_its_word() {
    for (lines, word, message) in [
        ("service A\nservice B\ncall A > B\ncall B > A", "A", "A would call itself: A > B > A"),
        ("service A\ncall A > A", "A", "A would call itself"),
        ("service A replicas=40\nservice B replicas=24", "A", "the design has 65 nodes"),
        ("database A replicas=62", "A", "with the 63 of A, the design has 65 nodes"),
        ("service A replicas=64", "64", "A cannot have `replicas=64`: this is out of range"),
        ("service A replicas=99999999999999999999", "99999999999999999999", "out of range"),
        ("service A replicas=3 max=2", "2", "A starts with 3 replicas"),
        ("service A time=9ms p99=8ms", "8ms", "of A is below its median"),
        ("service A time=exp(9ms) p99=80ms", "80ms", "follows from its exponential time"),
        ("service A time=5", "5", "this time has no unit"),
        ("service A wrokers=2", "wrokers=2", "A has no setting `wrokers`"),
        ("service A queue=1 queue=2", "queue=2", "A has `queue` twice"),
        ("service A\ncache a", "a", "there is already a part a"),
        ("service Ärger\ncache ärger", "ärger", "there is already a part ärger"),
        ("service A replicas=2\ncache A-2", "A-2", "the name of a region or a replica"),
        ("service A in=Mars", "Mars", "A cannot be in `Mars`"),
        ("service n2", "n2", "already has a meaning"),
        ("service replicas=2", "replicas=2", "the name comes first"),
        ("service @SUM", "@SUM", "does not begin with a letter"),
        ("service a<b>", "a<b>", "a character that a name cannot have"),
        ("users A\nusers B", "users", "only one part for its users"),
        ("service A\ncall A > B", "B", "there is no part `B`"),
        ("service A\ncall A B", "B", "an arrow is missing"),
        ("service A\ncall A > Users", "Users", "A cannot call Users"),
        ("service A\ndatabase D\ncall D > A", "A", "a database only answers"),
        ("service A\ndatabase D\ncall A > D cache=A", "A", "cannot use `A` as its cache"),
        ("service A\ncall Users > A for=buy", "buy", "no kind of request `buy`"),
        ("request a share=60%\nrequest b share=50%", "50%", "with b, the shares exceed 100%"),
        ("request a share=60%", "60%", "below 100%"),
        (
            "service A\nservice B\nservice C\ncall A > B times=40\ncall B > C times=40",
            "B",
            "a request to A would cause 1640 calls",
        ),
        ("given n1 name Bob", "given", "a design has no `given` lines"),
        ("beside microservices", "microservices", "only a design runs beside a design"),
    ] {
        let text = format!("{HEAD}{lines}\n");
        let errors = parse_full(&text).err().unwrap_or_else(|| panic!("{lines} is accepted"));
        let [error] = &errors[..] else { panic!("{lines}: {errors:#?}") };
        let line = text.lines().nth(error.line as usize - 1).expect("its line");
        let marked: String =
            line.chars().skip(error.column as usize - 1).take(error.length as usize).collect();
        assert!(marked == word && error.message.contains(message), "{lines}: {marked:?} {error}");
    }
}

#[test]
fn a_missing_connection_is_a_warning_and_the_design_runs() {
    let lines =
        "balancer Front\nservice App\ndatabase Store\ncall Users > Front\ncall App > Store\n";
    assert_eq!(
        read(lines).warnings(),
        [
            "Front calls nothing; connect it to a part.",
            "no request reaches App; connect a part to it.",
            "no request reaches Store; connect a part to it."
        ]
    );
    check(&format!(
        "{lines}at 0s load 10/s\nexpect at end load.answered = 0\nexpect at end load.refused > 0"
    ));
}

#[test]
fn a_part_outside_all_regions_is_a_warning_unless_it_is_global() {
    let warning = |part: &str| {
        format!(
            "{part} is in no region, so it is near all of them and outlives each; give it `in=East`"
        )
    };
    let warnings = ["Front", "Cache"].map(|part| warning(part) + ", or `global=on`.");
    assert_eq!(read(SHOP).warnings(), warnings);
    let placed = SHOP.replace("r Front", "r Front global=on").replace("e Cache", "e Cache in=West");
    assert_eq!(read(&placed).warnings(), [""; 0]);

    let text = format!("{HEAD}{}until 1s", placed.replace(" in=east", ""));
    for command in ["check", "single-faults"] {
        let output = interleave_with(&[command, "-"], text.as_bytes());
        let printed = out(&output) + &String::from_utf8_lossy(&output.stderr);
        assert!(printed.contains(&warning("Orders")), "{command}: {printed}");
    }
}

#[test]
fn a_near_miss_suggests_only_what_the_design_has() {
    for (line, suggestion) in [
        ("at 1s crash App1", Some("App-1")),
        ("at 1s crash Ordrs", Some("Orders")),
        ("expect at 1s App2.load_busy < 50", Some("App-2")),
        ("App -> Orders", None),
    ] {
        let error = parse(&format!("{HEAD}{SHOP}{line}\n")).diagnostics.remove(0);
        assert_eq!(error.suggestion.as_deref(), suggestion, "{error}");
        assert!(!error.text().contains("`n1`"), "{error}");
    }
}

#[test]
fn a_setting_without_an_effect_is_a_warning() {
    for (lines, warning) in [
        ("service A startup=1s", "`startup` of A has no effect without autoscaling (`max`)."),
        ("database A sync=on", "`sync` of A has no effect without replicas."),
        ("database A replicas=1 sync=on lag=1s", "`lag` of A has no effect without `sync=off`."),
        ("database A apply=1ms", "`apply` of A has no effect without replicas."),
        (
            "service A backoff=1s\nservice B\ncall A > B",
            "`backoff` of A has no effect without retries.",
        ),
        ("service A retries=3", "`retries` of A has no effect without a call of its own."),
        (
            "service A\nservice B\ncall A > B mode=async optional=on",
            "`optional` of the call from A to B has no effect without a `mode` that waits for it.",
        ),
        ("region X\nregion Y\nservice A in=X,Y", "A has no node in Y; give it more replicas."),
        (
            "service A time=3s",
            "the call from Users to A times out after 2s, but its work takes 3s.",
        ),
        (
            "balancer A\nservice B\ncall A > B weight=9",
            "`weight` of the call from A to B has no effect without `policy=weighted`.",
        ),
        (
            "balancer A\nservice B\ncall A > B for=read",
            "A has no call for `write`, so those requests fail.",
        ),
    ] {
        assert_eq!(read(&format!("{lines}\ncall Users > A")).warnings(), [warning]);
    }
}

#[test]
fn a_cache_that_is_too_far_away_is_a_warning() {
    let warnings = |cache: &str| {
        let lines = format!(
            "region X\nregion Y\nbetween X Y one_way=60ms\nservice A in=X\ndatabase B in=X
cache C time=1ms {cache}\ncall Users > A\ncall A > B cache=C"
        );
        read(&lines).warnings()
    };
    assert_eq!(
        warnings("in=Y"),
        ["A waits only 100ms for C, whose answer can take 121ms; a late one counts as a miss."]
    );
    for in_time in ["in=X", "replicas=2 in=Y,X", "in=Y coalesce=on"] {
        assert_eq!(warnings(in_time), [""; 0], "{in_time}");
    }
}

#[test]
fn shards_without_replicas_take_the_regions_in_turn() {
    check(
        "region East\nregion West\ndatabase Orders shards=2 in=East,West\nat 1s crash West\n\
         expect at 1s Orders-A1 up\nexpect at 1s Orders-B1 down",
    );
}

#[test]
fn the_command_line_names_nodes_as_the_text_does() {
    let text = format!("{HEAD}{SHOP}at 1s wipe Orders\nexpect always acknowledged_kept\nuntil 5s");
    for command in [&["run", "-", "--trace"][..], &["check", "-"]] {
        let printed = out(&interleave_with(command, text.as_bytes()));
        let mut words = printed.split(|it: char| !it.is_alphanumeric());
        let id = words.find(|it| it.strip_prefix('n').is_some_and(|it| it.parse::<u8>().is_ok()));
        assert!(id.is_none() && printed.contains("goes on without"), "{id:?}: {printed}");
    }
}
