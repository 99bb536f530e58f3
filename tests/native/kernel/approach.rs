//! A seek can be prepared one event at a time.

use interleave::scenario::library;
use interleave::sim::session::Watch;

#[test]
fn approach_keeps_the_position_and_leads_to_the_state_of_a_replay() {
    let scenario = library::find("paxos-duel").unwrap().scenario().unwrap();
    let start = || scenario.start(Watch::ALL).unwrap();
    let mut run = start();
    assert_eq!(run.run_to(u64::MAX, 3_000), 3_000);

    for step in [2_999, 700, 1_500, 1_503, 1] {
        let before = (run.step_count(), run.digest());
        assert!(!run.approach(step, &mut 0), "the state at {step} is not kept");
        let calls = (1..).find(|_| run.approach(step, &mut 1)).unwrap();
        assert!(calls < 128, "{calls} events, but keyframes are 128 apart");
        assert_eq!((run.step_count(), run.digest()), before);
        assert!(run.approach(step, &mut 0));

        run.seek(step);
        let mut replay = start();
        replay.run_to(u64::MAX, step);
        assert_eq!(run.digest(), replay.digest(), "at {step}");
    }
}
