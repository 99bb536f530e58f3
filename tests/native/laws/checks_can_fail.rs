//! A check that no run can violate proves nothing. Each one needs a scenario, in the library or in
//! `tests/regressions`, that violates it.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use interleave::protocols::{CATALOG, Entry};
use interleave::scenario::run;
use interleave::sim::info::PropertyKind;
use interleave::sim::session::{Recovery, Watch};

/// The name of a protocol's own recovery check, beside the ids of its properties.
const UNRECOVERED: &str = "(unrecovered)";

/// Returns true if the engine has a recovery check of its own.
fn checks_recovery(entry: &Entry) -> bool {
    let module = format!("crates/protocols/{}/src/{}", entry.family.id(), entry.info.id);
    let module = Path::new(env!("CARGO_MANIFEST_DIR")).join(module);
    let file = if module.is_dir() { module.join("mod.rs") } else { module.with_extension("rs") };
    let source = fs::read_to_string(&file).expect("the engine's source");
    assert!(source.contains("impl Protocol for"), "{file:?} does not implement the protocol");
    source.contains("fn unrecovered")
}

/// The checks that fail in some scenario, as pairs of protocol and check.
fn violated() -> BTreeSet<(&'static str, &'static str)> {
    let library = super::library().map(|(_, scenario)| scenario);
    let regressions = crate::regressions::all().into_iter().map(|(_, scenario)| scenario);
    let mut violated = BTreeSet::new();
    for scenario in library.chain(regressions) {
        for lane in scenario.lanes() {
            let id = lane.entry.info.id;
            let mut session = lane.start_alone(Watch::PROPERTIES).expect("it starts");
            run::advance(&mut *session, lane.until).expect("it stays within the limits");
            let broken = session.verdicts().into_iter().filter(|verdict| verdict.broken());
            violated.extend(broken.map(|verdict| (id, verdict.property.id)));
            // An unanswered call is the kernel's finding, not the protocol's.
            if matches!(session.recovery(), Recovery::Failed(why) if !why.ends_with("has no answer"))
            {
                violated.insert((id, UNRECOVERED));
            }
        }
    }
    violated
}

#[test]
fn every_check_has_a_run_that_violates_it() {
    let violated = violated();
    let mut missing = Vec::new();
    for entry in CATALOG {
        let always = entry.info.properties.iter().filter(|it| it.kind == PropertyKind::Always);
        let checks = always.map(|it| it.id).chain(checks_recovery(entry).then_some(UNRECOVERED));
        let unviolated = checks.filter(|check| !violated.contains(&(entry.info.id, check)));
        missing.extend(unviolated.map(|check| format!("{}: {check}", entry.info.id)));
    }
    assert!(missing.is_empty(), "no scenario violates\n{}", missing.join("\n"));
}
