//! States a second of the project's search and of Stateright's breadth-first search: the same models, in one
//! run, on one processor. `cargo run --release` in this folder, on Linux.

mod commit;
mod paxos;

use std::hash::Hash;

use interleave::explore::{End, Limits, Search};
use interleave::sim::digest::Digest;
use stateright::{Checker, Expectation, Model, Property};

/// The budget: how many times as fast as Stateright the search must be.
const RATIO_MIN: f64 = 2.0;

fn main() {
    println!(
        "| model | states | different | Interleave | Stateright | ratio | at least {RATIO_MIN} × |"
    );
    println!("|---|---|---|---|---|---|---|");
    compare("2pc, 8 resource managers", commit::TwoPhase { rms: 8 });
    compare("paxos, 3 clients", paxos::model(3));
}

/// Searches a model with both and prints how many states a second each finds.
fn compare<M>(name: &str, model: M)
where
    M: Model + Clone + Send + Sync + 'static,
    M::State: Clone + Hash + PartialEq + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let start = worked();
    let mut search = Search::new(Shared::new(model.clone()), Limits::default());
    assert_eq!(search.run(), End::Exhausted);
    let own = search.generated() as f64 / (worked() - start);
    let (states, different) = (search.generated(), search.distinct());

    let start = worked();
    let checker = model.checker().threads(1).spawn_bfs().join();
    let other = checker.state_count() as f64 / (worked() - start);
    assert_eq!(checker.unique_state_count(), different as usize);
    assert_eq!(checker.state_count() as u64, states);
    let (ratio, own, other) = (own / other, own / 1e6, other / 1e6);
    let rates = format!("{own:.3} M/s | {other:.3} M/s | {ratio:.2} ×");
    let result = if ratio >= RATIO_MIN { "kept" } else { "**missed**" };
    println!("| {name} | {states} | {different} | {rates} | {result} |");
}

/// How long processors have worked for this program, in seconds: on a machine that others use as well, that
/// says more than a clock. The system counts in hundredths.
fn worked() -> f64 {
    let stat = std::fs::read_to_string("/proc/self/stat").expect("a system with /proc");
    let fields = stat.rsplit(')').next().expect("fields behind the name").split(' ');
    let ticks = fields.skip(12).take(2).map(|field| field.parse::<f64>().expect("a number"));
    ticks.sum::<f64>() / 100.0
}

/// A model of Stateright for the project's search. Both call the same functions.
struct Shared<M: Model> {
    model: M,
    invariants: Vec<Property<M>>,
}

impl<M: Model> Shared<M> {
    fn new(model: M) -> Shared<M> {
        let properties = model.properties().into_iter();
        let invariants = properties.filter(|it| it.expectation == Expectation::Always).collect();
        Shared { model, invariants }
    }
}

impl<M: Model> interleave::explore::Model for Shared<M>
where
    M::State: Hash,
    M::Action: Clone,
{
    type State = M::State;
    type Action = M::Action;

    fn initial(&self) -> Vec<M::State> {
        self.model.init_states()
    }

    fn actions(&self, state: &M::State, actions: &mut Vec<M::Action>) {
        self.model.actions(state, actions);
    }

    fn next(&self, state: &M::State, action: &M::Action) -> Option<M::State> {
        self.model.next_state(state, action.clone())
    }

    fn fingerprint(&self, state: &M::State) -> u64 {
        Digest::of(state)
    }

    fn violated(&self, state: &M::State) -> Option<usize> {
        self.invariants.iter().position(|invariant| !(invariant.condition)(&self.model, state))
    }

    fn is_within(&self, state: &M::State) -> bool {
        self.model.within_boundary(state)
    }
}
