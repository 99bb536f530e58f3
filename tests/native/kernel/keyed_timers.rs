//! Timers with keys, and work.

use interleave::protocols::Entry;
use interleave::scenario::parse_with;
use interleave::sim::info::{Count, Info, Params, RoleInfo};
use interleave::sim::protocol::{Cx, Protocol, TimerTag};
use interleave::sim::run::Run;
use interleave::sim::session::{Session, Watch};
use interleave::sim::testing::{Lab, params};
use interleave::spec::Nothing;
use interleave::view::{MessageView, NodeId, NodeNames, NodeView, Time, Tone};

use super::MS;

interleave::timers! {
    enum Timer {
        /// A wait is over.
        Wait = "wait",
        /// Some work is done.
        Work = "work",
    }
}

/// At each start it waits for keys 1 to 3 and works on key 9. It records when each timer fires.
#[derive(Clone)]
struct Waiter;

impl Protocol for Waiter {
    const INFO: &'static Info = &Info {
        id: "waiter",
        title: "Waiter",
        summary: "",
        reference: "",
        revision: 1,
        servers: Count { default: 1, min: 1, max: 1 },
        clients: Count { default: 0, min: 0, max: 0 },
        params: &[],
        flaws: &[],
        roles: &[RoleInfo::new("server", "servers", Tone::Neutral, "")],
        messages: &[],
        timers: Timer::INFOS,
        commands: &[],
        stage: &[],
        clocks: &[],
        properties: &[],
        authority: None,
        notes: &[],
    };
    const HAS_SERVICE_TIME: bool = true;
    type State = Vec<(u64, Time)>;
    type Msg = ();
    type Service = Nothing;
    type Monitor = ();

    fn new(_: &Params) -> Waiter {
        Waiter
    }

    fn init(&self, _: NodeId) -> Self::State {
        Vec::new()
    }

    fn on_start(&self, _: &mut Self::State, cx: &mut Cx<'_, Self>) {
        for (key, ms) in [(1, 10), (2, 200), (3, 200), (4, 5), (1, 300)] {
            cx.set_timer_for(Timer::Wait, key, ms * MS);
        }
        cx.cancel_timer_for(Timer::Wait, 4);
        cx.work(Timer::Work, 9, 250 * MS);
    }

    fn on_timer_for(&self, fired: &mut Self::State, _: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        fired.push((key, cx.true_time() / MS));
    }

    fn on_message(&self, _: &mut Self::State, _: NodeId, (): (), _: &mut Cx<'_, Self>) {}

    fn kind((): &()) -> usize {
        0
    }

    fn view(&self, _: &Self::State, _: NodeNames) -> NodeView {
        NodeView {
            role: "server",
            letter: 'S',
            tone: Tone::Neutral,
            generation: None,
            headline: String::new(),
            fields: Vec::new(),
            panels: Vec::new(),
            quorums: Vec::new(),
        }
    }

    fn message_view(&self, (): &(), _: NodeNames) -> MessageView {
        unreachable!("it sends nothing")
    }
}

/// The keys in the order of their firing, each with its time in milliseconds.
fn fired(actions: &str) -> Vec<(u64, Time)> {
    static OWN: [Entry; 1] = [Entry::of::<Waiter>()];
    let scenario = parse_with(&format!("interleave 1\nwaiter\n{actions}\n"), &OWN).scenario;
    let mut run =
        Run::new::<Waiter>(scenario.expect("a scenario").setup, Watch::ALL).expect("a run");
    run.run_to(5_000 * MS, 100);
    run.states::<Waiter>().expect("its states")[0].to_vec()
}

#[test]
fn each_key_fires_once_at_its_last_setting() {
    assert_eq!(fired(""), [(2, 200), (3, 200), (9, 250), (1, 300)]);
}

#[test]
fn the_lab_fires_the_timer_of_a_key() {
    let mut lab = Lab::<Waiter>::new(&params::<Waiter>(1, &[], &[]), NodeId(0));
    lab.clock = 7 * MS;
    lab.timer_for(Timer::Wait, 3);
    assert_eq!(lab.state, [(3, 7)]);
}

#[test]
fn a_slow_node_stretches_only_the_work_that_is_left() {
    assert_eq!(fired("at 150ms slow n1 4x"), [(2, 200), (3, 200), (1, 300), (9, 550)]);
    assert_eq!(fired("at 150ms slow n1 4x\nat 350ms slow n1 1x")[3], (9, 400));
}

#[test]
fn a_drift_changes_only_the_waits() {
    assert_eq!(fired("at 100ms clock n1 drift=-50%"), [(9, 250), (2, 300), (3, 300), (1, 500)]);
}

#[test]
fn the_action_fires_the_earliest_key() {
    assert_eq!(fired("at 50ms fire n1 wait"), [(2, 50), (3, 200), (9, 250), (1, 300)]);
}

#[test]
fn a_pause_holds_all_keys_and_a_crash_loses_them() {
    let mut paused = fired("at 100ms pause n1 for 900ms");
    paused.sort_unstable();
    assert_eq!(paused, [1, 2, 3, 9].map(|key| (key, 1_000)));
    let again = [(2, 1_200), (3, 1_200), (9, 1_250), (1, 1_300)];
    assert_eq!(fired("at 100ms crash n1\nat 1s restart n1"), again);
}

#[test]
fn an_overdue_key_survives_a_change_of_speed_during_a_pause() {
    for change in ["slow n1 2x", "clock n1 drift=+1%"] {
        let mut keys = fired(&format!("at 100ms pause n1 for 900ms\nat 500ms {change}"));
        keys.sort_unstable();
        assert_eq!(keys, [1, 2, 3, 9].map(|key| (key, 1_000)), "{change}");
    }
}
