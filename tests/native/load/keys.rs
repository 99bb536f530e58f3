//! The keys of a load have an effect, or the scenario gets a warning.

use interleave::protocols::CATALOG;
use interleave::scenario::parse;
use interleave::sim::session::Watch;

use super::played_with;

/// Engines that pass the key on, but use it only with these settings.
const SETTINGS: [(&str, &str); 1] = [("balancing", "policy=hash")];

#[test]
fn an_engine_uses_the_keys_or_says_that_it_does_not() {
    let (mut tried, mut unseen) = (0, Vec::new());
    for entry in CATALOG.iter().filter(|entry| !entry.is_composed()) {
        let id = entry.info.id;
        let settings = SETTINGS.iter().find(|(own, _)| *own == id).map_or("", |it| it.1);
        let lines = |keys| format!("{id} {settings}\nat 1s load 10/s keys={keys}\nuntil 3s");
        let Some(scenario) = parse(&format!("interleave 1\n{}", lines(1))).scenario else {
            continue;
        };
        let end = |keys| {
            let run = played_with(&lines(keys), Watch::RAW);
            let views = Vec::from_iter(run.names().servers().map(|node| run.node(node).view));
            format!("{views:?}")
        };
        let warns = scenario.warnings().iter().any(|it| it.starts_with("`keys` of the load"));
        let differs = end(1) != end(1_000);
        assert!(!(warns && differs), "{id} uses its keys");
        unseen.extend((!warns && !differs).then_some(id));
        tried += 1;
    }
    // Its keys are in its records and decide their order, but no node shows them.
    assert_eq!(unseen, ["in_sync_replicas"]);
    assert!(tried > 25, "only {tried} engines take a load");
}

#[test]
fn a_setting_that_leaves_the_keys_unused_gets_a_warning() {
    let warnings = |head: &str| {
        let text = format!("interleave 1\n{head}\nat 1s load 10/s skew=2\nuntil 3s");
        parse(&text).scenario.expect("a valid text").warnings()
    };
    let without = |need| [format!("`skew` of the load has no effect without {need}.")];
    assert_eq!(warnings("balancing"), without("`policy=hash`"));
    assert_eq!(warnings("balancing policy=hash"), [""; 0]);
    assert_eq!(
        warnings("sharding traffic=growing"),
        without("`traffic=spread` or `traffic=queries`")
    );
}
