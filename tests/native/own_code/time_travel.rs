//! Variables and pending `await`s survive seeking and branching.

use interleave::scenario::run;
use interleave::sim::action::{Action, Target};
use interleave::sim::rng::Rng;
use interleave::sim::session::{Session, Watch};
use interleave::types::NodeId;

use super::{files, read};

const EVERY_FAULT: &str = include_str!("../../data/code/runs/every-fault.scenario");

fn seen(run: &dyn Session) -> String {
    format!("{} {:?}", run.digest(), run.board().cards)
}

/// Plays a text straight to a step, in a new thread, which has nothing cached.
fn replayed(text: String, step: u64) -> String {
    let replay = move || {
        let mut run = read(&text).start(Watch::RAW).unwrap();
        while run.step_count() < step && run.step() {}
        seen(&*run)
    };
    std::thread::spawn(replay).join().unwrap()
}

#[test]
fn the_sample_runs_meet_their_expectations() {
    for (name, text) in files("runs") {
        assert_eq!(run::run_full(&read(&text)).unwrap().failures(), [""; 0], "{name}");
    }
}

#[test]
fn seeking_and_branching_equal_a_replay() {
    let scenario = read(EVERY_FAULT);
    let (mut run, mut rng, mut awaiting) = (scenario.start(Watch::ALL).unwrap(), Rng::new(1), 0);
    run.run_to(scenario.until, u64::MAX);
    for _ in 0..8 {
        run.seek(rng.between(10, run.head()));
        assert_eq!(seen(&*run), replayed(EVERY_FAULT.into(), run.step_count()));
        awaiting += u32::from(run.board().cards[0].lines[1].words() != "waiting 0");

        let mut branch = run.fork();
        branch.act(Action::Wipe(Target::Node(NodeId(2)))).unwrap();
        branch.run_to(scenario.until, 150);
        let text = scenario.document.with_script(&scenario, &branch.setup().script).to_string();
        assert_eq!(seen(&*branch), replayed(text, branch.step_count()));
    }
    assert!(awaiting >= 4, "{awaiting}");
}
