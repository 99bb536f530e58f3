//! No setting misleads: what a run gives up or leaves idle, it says.

use std::collections::BTreeSet;

use interleave::protocols::CATALOG;
use interleave::scenario::{Scenario, fuzz, parse, run};
use interleave::sim::info::{ParamKind, ParamValue, Params};
use interleave::sim::session::Watch;

use super::library;

/// The defaults, and then the same with each other value of a flag or a choice, and each count at 1.
fn variants(info: &'static interleave::sim::info::Info) -> Vec<Params> {
    let mut all = vec![Params::defaults(info)];
    for (place, param) in info.params.iter().enumerate() {
        let values = match param.kind {
            ParamKind::Flag { default } => vec![ParamValue::Flag(!default)],
            ParamKind::Choice { words } => {
                words[1..].iter().map(|it| ParamValue::Choice(it)).collect()
            }
            ParamKind::Count { min: ..=1, .. } => vec![ParamValue::Count(1)],
            _ => Vec::new(),
        };
        for value in values {
            let mut params = Params::defaults(info);
            params.values[place] = value;
            all.push(params);
        }
    }
    all
}

/// What can be seen of a run. Its digest would also differ by the flaw that a state only stores.
fn course(scenario: &Scenario) -> impl PartialEq + use<> {
    let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
    session.run_to(scenario.until, 3_000);
    let findings: Vec<_> = session.verdicts().into_iter().map(|it| it.finding).collect();
    (session.step_count(), session.notes_reached(), session.calls(), findings)
}

#[test]
fn a_flaw_that_is_said_to_have_no_effect_has_none() {
    let (mut warned, mut effective) = (0, Vec::new());
    for entry in CATALOG {
        for (params, seed) in variants(entry.info).into_iter().zip((1..).step_by(2)) {
            let sound = fuzz::scenario_with(entry, seed, params);
            for (place, flaw) in entry.info.flaws.iter().enumerate() {
                let Some(need) = entry.unmet_need(flaw.id, &sound.setup) else { continue };
                let mut flawed = sound.clone();
                flawed.setup.params.flaws[place] = true;
                let warning = format!("the flaw `{}` has no effect without {need}.", flaw.id);
                assert!(flawed.warnings().contains(&warning), "{warning}");
                for setting in need.split('`').filter(|it| it.contains('=')) {
                    let text = format!("interleave 1\n{} {setting}\n", entry.info.id);
                    assert!(parse(&text).scenario.is_some(), "{warning}");
                }
                if course(&flawed) != course(&sound) {
                    effective.push(format!("{}, seed {seed}: {warning}", entry.info.id));
                }
                warned += 1;
            }
        }
    }
    assert_eq!(effective, [""; 0]);
    assert!(warned > 100, "{warned}");
}

/// Values of a parameter that are far from its default.
fn other_values(kind: ParamKind) -> Vec<ParamValue> {
    let far =
        |default: u64, min: u64, max: u64| [(default / 4).max(min), (default * 4 + 1).min(max)];
    let mut values = match kind {
        ParamKind::Flag { default } => vec![ParamValue::Flag(!default)],
        ParamKind::Choice { words } => words.iter().map(|it| ParamValue::Choice(it)).collect(),
        ParamKind::Count { default, min, max } => {
            far(default, min, max).map(ParamValue::Count).into()
        }
        ParamKind::Duration { default, min, max } => {
            far(default, min, max).map(ParamValue::Duration).into()
        }
        ParamKind::Range { default: (low, _), min, max } => {
            far(low, min, max).map(|it| ParamValue::Range(it, it)).into()
        }
    };
    values.retain(|value| *value != kind.default_value());
    values
}

#[test]
fn a_parameter_that_is_said_to_have_no_effect_has_none() {
    let (mut warned, mut effective) = (0, Vec::new());
    for entry in CATALOG {
        for (params, seed) in variants(entry.info).into_iter().zip((1..).step_by(2)) {
            let usual = fuzz::scenario_with(entry, seed, params);
            for (place, param) in entry.info.params.iter().enumerate() {
                let Some(need) = entry.unmet_need(param.name, &usual.setup) else { continue };
                let warning = format!("`{}` has no effect without {need}.", param.name);
                for value in other_values(param.kind) {
                    let mut changed = usual.clone();
                    changed.setup.params.values[place] = value;
                    assert!(changed.warnings().contains(&warning), "{warning}");
                    if course(&changed) != course(&usual) {
                        effective.push(format!("{}, seed {seed}: {warning}", entry.info.id));
                    }
                    warned += 1;
                }
            }
        }
    }
    assert_eq!(effective, [""; 0]);
    assert!(warned > 300, "{warned}");
}

#[test]
fn no_line_of_the_library_is_idle() {
    for (entry, scenario) in library() {
        let idle = scenario.warnings().into_iter().find(|it| it.contains("has no effect"));
        assert_eq!(idle, None, "{}", entry.id);
        let full = entry.full_scenario().expect("a valid text");
        for report in run::run_lanes(&full).expect("it starts") {
            assert_eq!(report.idle_actions, [], "{}", entry.id);
        }
    }
}

#[test]
fn a_property_with_a_condition_is_not_promised_without_it() {
    // These conditions are part of what is checked, or their breach shows as a violation.
    let checked = [
        "raft log_matching",
        "raft leader_completeness",
        "raft state_machine_safety",
        "paxos chosen_for_ever",
        "multi_paxos chosen_stays_chosen",
        "clocks clock_condition",
        "clocks hybrid_condition",
        "rpc returned_ran",
    ];
    let mut silent = Vec::new();
    for entry in CATALOG {
        let mut waived = BTreeSet::new();
        let fuzzed = (0..40).map(|seed| fuzz::params(entry, seed));
        for params in variants(entry.info).into_iter().chain(fuzzed) {
            let mut scenario = fuzz::scenario_with(entry, 1, params);
            scenario.setup.clients = entry.client_rules();
            let verdicts = scenario.start(Watch::PROPERTIES).expect("it starts").full_verdicts();
            waived.extend(verdicts.iter().filter(|it| !it.is_promised).map(|it| it.property.id));
        }
        let conditional = entry.info.properties.iter().filter(|property| {
            let words = ["With ", "If ", "Unless ", "Under ", "At level"];
            words.iter().any(|word| property.statement.starts_with(word))
        });
        let always =
            conditional.filter(|it| it.kind == interleave::sim::info::PropertyKind::Always);
        let names = always.filter(|it| !waived.contains(it.id));
        silent.extend(names.map(|it| format!("{} {}", entry.info.id, it.id)));
    }
    silent.retain(|name| !checked.contains(&name.as_str()));
    assert_eq!(silent, [""; 0]);
}
