//! The tutorial `docs/contributing/adding-a-protocol.md` is true: its code compiles, its scenarios
//! pass, and it shows the real results.
//!
//! Its protocol is not in the catalog, so that readers can add it. The laws therefore do not see
//! it. After adding a law that demands more of every protocol, follow the tutorial once.

mod token_ring;

use std::fs;

use interleave::draw::still::Still;
use interleave::draw::{Theme, stage, svg};
use interleave::fuzz;
use interleave::protocols::Entry;
use interleave::scenario::{FullScenario, parse_full_with, run};
use interleave::sim::session::Watch;
use interleave::view::MILLISECOND;

use crate::expected;

static OWN: [Entry; 1] = [Entry::of::<token_ring::TokenRing>()];

fn page() -> String {
    fs::read_to_string("docs/contributing/adding-a-protocol.md").expect("the tutorial")
}

/// Returns the texts of the page's code blocks in a language.
fn blocks(language: &str) -> Vec<String> {
    let page = page();
    let all = page.split("```").skip(1).step_by(2).filter_map(|block| block.split_once('\n'));
    let found = all.filter(|(fence, _)| fence.split(' ').next() == Some(language));
    found.map(|(_, text)| text.to_string()).collect()
}

/// Returns the scenario without the flaw, and the one with it.
fn scenarios() -> [FullScenario; 2] {
    let texts: [String; 2] = blocks("text").try_into().expect("two scenarios");
    texts.map(|text| parse_full_with(&text, &OWN).unwrap_or_else(|errors| panic!("{errors:?}")))
}

#[track_caller]
fn assert_shown(output: &str) {
    assert!(page().contains(output), "the tutorial does not show\n{output}");
}

#[test]
fn the_rust_blocks_are_the_module() {
    assert_eq!(blocks("rust").join("\n"), include_str!("token_ring.rs"));
}

#[test]
fn the_diff_fits_its_family() {
    let family = fs::read_to_string("crates/protocols/membership/src/lib.rs").expect("the family");
    let diff = blocks("diff").concat();
    for line in diff.lines().filter_map(|line| line.strip_prefix(' ')) {
        assert!(family.lines().any(|it| it == line), "the family lacks `{line}`");
    }
}

#[test]
fn the_scenarios_pass() {
    let reports = scenarios().map(|it| run::run_lanes(&it).expect("it starts").remove(0));
    for report in &reports {
        assert!(report.passed(), "{:?}", report.failures());
    }
    assert_shown(&format!(
        "steps {}, time 1s, digest {:016x}",
        reports[0].steps, reports[0].digest
    ));
}

#[test]
fn fuzzing_finds_only_the_flaw() {
    let counterexample = |flaw| {
        (0..crate::seeds(300)).find_map(|seed| {
            let scenario = fuzz::scenario(&OWN[0], seed, flaw);
            let violation = fuzz::judge(&scenario).expect("it starts").violation?;
            let (small, violation) = fuzz::shrink::shrink(&scenario, &violation);
            Some(fuzz::as_counterexample(&small, &violation).to_text())
        })
    };
    assert_eq!(counterexample(None), None);

    let text = counterexample(Some(0)).expect("the flaw is caught");
    assert_shown(&text[text.find("token_ring").expect("the protocol's line")..]);
}

#[test]
fn the_golden_picture_is_unchanged() {
    let [_, scenario] = scenarios();
    let mut run = scenario.start(Watch::ALL).expect("it starts");
    let lanes = stage::lanes(&scenario, &*run);
    let mut still = Still::of(&scenario, &*run, &lanes);
    run.run_to(280 * MILLISECOND, u64::MAX);
    still.follow(&scenario, &*run);

    let caption = &scenario.caption_at(run.now()).expect("a caption").text;
    let picture = svg::write(&still.figure(&mut *run, caption, (720.0, 480.0)), Theme::Light);
    expected::file("../docs/pictures/token-ring.svg").assert_eq(&picture);
}
