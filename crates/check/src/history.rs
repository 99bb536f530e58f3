//! The history of clients: calls as intervals between request and answer.

use std::rc::Rc;

use super::key::KeyCall;
use super::search::{Model, Places, hash, numbers};
use interleave_model::spec::{Access, Service, Statement};

/// All calls of clients, in the order in which they were recorded.
///
/// Positions may be steps, times or line numbers: only their order counts. If an answer and a call
/// have the same position, the answer comes first, because a client may call again in the step of
/// its last answer.
#[derive(Clone, Debug)]
pub struct History<S: Service> {
    calls: Vec<Interval<S>>,
    key_call: AsKeyCall<S>,
}

/// Describes an operation and its answer, if the service is a store of keys.
type AsKeyCall<S> =
    for<'a> fn(&'a <S as Service>::Op, Option<&'a <S as Service>::Out>) -> Option<KeyCall<'a>>;

/// One call.
#[derive(Clone, Debug)]
pub struct Interval<S: Service> {
    /// The name of the client: `c1`.
    pub client: Rc<str>,
    /// The operation.
    pub op: S::Op,
    /// The position of the call.
    pub called_at: u64,
    /// Its outcome.
    pub outcome: Outcome<S::Out>,
}

/// The outcome of a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome<O> {
    /// It took effect at some moment between the call and position `at`, and gave this answer.
    Done {
        /// The answer.
        out: O,
        /// The position at which it came.
        at: u64,
    },
    /// Unknown: it may have taken effect after the call, may still do so, or never.
    Unknown,
    /// It did not happen and never will.
    Refused,
}

/// A call without the types of its service.
#[derive(Clone, Copy, Debug)]
pub struct UntypedCall {
    /// The position of the call.
    pub called_at: u64,
    /// The position of the answer, if one came.
    pub answered_at: Option<u64>,
    /// Whether it did not happen and never will.
    pub refused: bool,
}

/// A history without the types of its service, so that the checker is compiled once and not once
/// for each service. A call is identified by its place.
pub trait UntypedHistory {
    /// Every call.
    fn bare(&self) -> Vec<UntypedCall>;

    /// The part of the service that a call concerns, if it has parts.
    fn part(&self, call: usize) -> Option<&str>;

    /// The operation and its answer in one line: `c1 put x 1 → ok`.
    fn line(&self, call: usize) -> String;

    /// The operation and its client: ``put x 1` of c1`.
    fn asked(&self, call: usize) -> String;

    /// Returns the rows after these calls in this order, and the answer that one more call would
    /// get there.
    fn replay(&self, before: &[usize], call: usize) -> (Vec<(String, String)>, String);

    /// The service and the history for the search.
    fn model(&self) -> Box<dyn Model + '_>;

    /// The call in terms of values, if its part is a key of a store.
    #[doc(hidden)]
    fn key_call(&self, _call: usize) -> Option<KeyCall<'_>> {
        None
    }
}

impl<S: Service> Default for History<S> {
    fn default() -> History<S> {
        History { calls: Vec::new(), key_call: |op, out| KeyCall::of::<S>(op, out) }
    }
}

impl<S: Service> History<S> {
    /// A history without calls.
    pub fn new() -> History<S> {
        History::default()
    }

    /// Tells the checker that each part of the service is a key, and what the calls do to it.
    #[doc(hidden)]
    pub fn of_keys(self, key_call: AsKeyCall<S>) -> History<S> {
        History { key_call, ..self }
    }

    /// Records a call and returns its place. Its outcome is unknown until [`History::close`].
    pub fn call(&mut self, client: &str, op: S::Op, called_at: u64) -> usize {
        let outcome = Outcome::Unknown;
        self.calls.push(Interval { client: client.into(), op, called_at, outcome });
        self.calls.len() - 1
    }

    /// Records the outcome of the call at that place.
    ///
    /// # Panics
    /// If there is no such call, or the answer comes before the call: an error of the recorder.
    pub fn close(&mut self, call: usize, outcome: Outcome<S::Out>) {
        let interval = &mut self.calls[call];
        if let Outcome::Done { at, .. } = outcome {
            assert!(at >= interval.called_at, "an answer comes after its question");
        }
        interval.outcome = outcome;
    }

    /// All calls, in the order of recording. The checker identifies a call by its place here.
    pub fn calls(&self) -> &[Interval<S>] {
        &self.calls
    }
}

impl<S: Service> UntypedHistory for History<S> {
    fn bare(&self) -> Vec<UntypedCall> {
        let bare = |interval: &Interval<S>| UntypedCall {
            called_at: interval.called_at,
            answered_at: match interval.outcome {
                Outcome::Done { at, .. } => Some(at),
                Outcome::Unknown | Outcome::Refused => None,
            },
            refused: interval.outcome == Outcome::Refused,
        };
        self.calls.iter().map(bare).collect()
    }

    fn part(&self, call: usize) -> Option<&str> {
        S::part(&self.calls[call].op)
    }

    fn line(&self, call: usize) -> String {
        let Interval { client, op, outcome, .. } = &self.calls[call];
        let op = S::print_op(op);
        match outcome {
            Outcome::Done { out, .. } => format!("{client} {op} → {}", S::print_out(out)),
            Outcome::Unknown => format!("{client} {op} → no answer"),
            Outcome::Refused => format!("{client} {op} → refused"),
        }
    }

    fn asked(&self, call: usize) -> String {
        format!("`{}` of {}", S::print_op(&self.calls[call].op), self.calls[call].client)
    }

    fn replay(&self, before: &[usize], call: usize) -> (Vec<(String, String)>, String) {
        let mut state = S::default();
        for &call in before {
            state.apply(&self.calls[call].op);
        }
        (state.rows(), S::print_out(&state.apply(&self.calls[call].op)))
    }

    fn model(&self) -> Box<dyn Model + '_> {
        Box::new(States::new(&self.calls))
    }

    fn key_call(&self, call: usize) -> Option<KeyCall<'_>> {
        (self.key_call)(&self.calls[call].op, self.calls[call].answer())
    }
}

impl<S: Service> Interval<S> {
    fn answer(&self) -> Option<&S::Out> {
        match &self.outcome {
            Outcome::Done { out, .. } => Some(out),
            Outcome::Unknown | Outcome::Refused => None,
        }
    }
}

/// The states reached so far, each with a number, and the calls between them.
struct States<'a, S: Service> {
    calls: &'a [Interval<S>],
    /// For each call, a number for its operation, and one for that together with its answer.
    questions: Vec<u32>,
    exchanges: Vec<u32>,
    all: Vec<S>,
    places: Places,
}

impl<'a, S: Service> States<'a, S> {
    /// Starts with the initial state.
    fn new(calls: &'a [Interval<S>]) -> States<'a, S> {
        let (questions, _) = numbers(calls.iter().map(|call| &call.op));
        let (exchanges, _) = numbers(questions.iter().zip(calls.iter().map(Interval::answer)));
        let start = S::default();
        let mut places = Places::default();
        places.add(hash(&start));
        States { calls, questions, exchanges, all: vec![start], places }
    }
}

impl<S: Service> Model for States<'_, S> {
    fn question(&self, call: usize) -> u32 {
        self.questions[call]
    }

    fn exchange(&self, call: usize) -> Option<u32> {
        Some(self.exchanges[call])
    }

    fn only_reads(&self, call: usize) -> bool {
        let Interval { op, outcome: Outcome::Done { out, .. }, .. } = &self.calls[call] else {
            return false;
        };
        let statements = S::statements(op, Some(out));
        matches!(*statements, [Statement::Access(Access::Read { .. })])
    }

    fn after(&mut self, state: u32, call: usize, answered: bool) -> Option<u32> {
        let Interval { op, outcome, .. } = &self.calls[call];
        let mut next = self.all[state as usize].clone();
        let out = next.apply(op);
        match outcome {
            Outcome::Done { out: expected, .. } if answered && *expected != out => return None,
            _ => {}
        }
        if next == self.all[state as usize] {
            return Some(state);
        }
        let hash = hash(&next);
        let known = self.places.find(hash, |known| self.all[known] == next);
        Some(known.unwrap_or_else(|| {
            self.all.push(next);
            self.places.add(hash)
        }))
    }
}

/// Ranks calls and answers without ties. Returns the rank of each call and, if it was answered, of
/// its answer.
pub(super) fn ranks(calls: &[UntypedCall]) -> Vec<(usize, Option<usize>)> {
    // At one position: first answers to earlier calls, then calls that are answered at the same
    // position, one after the other, then all other calls.
    let mut events = Vec::with_capacity(2 * calls.len());
    for (call, bare) in calls.iter().enumerate() {
        let began = bare.called_at;
        match bare.answered_at {
            Some(at) if at == began => {
                events.push((began, 1, call, false));
                events.push((began, 1, call, true));
            }
            Some(at) => {
                events.push((began, 2, call, false));
                events.push((at, 0, call, true));
            }
            None => events.push((began, 2, call, false)),
        }
    }
    events.sort_by_key(|&(at, kind, call, end)| (at, kind, 2 * call as u64 + u64::from(end)));
    let mut ranks = vec![(0, None); calls.len()];
    for (rank, (_, _, call, end)) in events.into_iter().enumerate() {
        if end {
            ranks[call].1 = Some(rank);
        } else {
            ranks[call].0 = rank;
        }
    }
    ranks
}
