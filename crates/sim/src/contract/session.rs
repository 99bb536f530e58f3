//! The interface of a run for the rest of the program, without type parameters.
//!
//! The page, the command line, the scenario runner and the fuzzer use a `Box<dyn Session>`. Its
//! implementations are [`crate::timeline::run::Run`] for a single run and [`crate::timeline::pair::Pair`] for two.

use std::rc::Rc;

use super::linked::{HistoryChecker, RecoveryChecker};
use super::rules::RuleGroup;
use crate::description::action::{Action, MessageRef};
use crate::description::command::{TextField, Verb};
use crate::description::full_verdict::FullVerdict;
use crate::description::idle_action::IdleAction;
use crate::description::info::{Info, MarkKind};
use crate::description::outlook::Outlook;
use crate::description::question::Solution;
#[doc(hidden)]
pub use crate::description::setup::NamedProgram;
pub use crate::description::setup::{ClientRules, LinkConditions, Setup, Watch};
use crate::description::verdict::Verdict;
pub use crate::machine::network::LossReason;
use crate::machine::trace::Event;
use crate::machine::truth::Truth;
use interleave_check::turns::Work;
use interleave_check::{Judgement, Limits};
use interleave_model::spec::{Consistency, Shortcut};
use interleave_model::types::{MessageName, NodeId, NodeNames, Time};
use interleave_model::view::consoles::Consoles;
use interleave_model::view::{Board, Cast, Chip, MessageView, NodeView, Panel};

pub(crate) const NO_QUESTION: &str = "the protocol answers no such question";

/// A run of some protocol.
pub trait Session {
    /// The protocol.
    fn info(&self) -> &'static Info;

    /// The setup of the run, with the actions taken since.
    fn setup(&self) -> &Setup;

    /// Node names.
    fn names(&self) -> NodeNames;

    /// The number of events up to the current position.
    fn step_count(&self) -> u64;

    /// The number of known events: the furthest position that the run has reached. At least
    /// [`step_count`].
    ///
    /// [`step_count`]: Session::step_count
    fn head(&self) -> u64;

    /// The current virtual time: that of the last event, or later if time has passed since.
    fn now(&self) -> Time;

    /// The time of the next event, if there will be one.
    fn next_at(&mut self) -> Option<Time>;

    /// Executes the next event. Returns false if there is none.
    fn step(&mut self) -> bool;

    /// Executes every event up to and including `time`, and then advances to `time`. Stops early
    /// after `limit` events. Returns the number of events.
    fn run_to(&mut self, time: Time, limit: u64) -> u64;

    /// Moves to the position after event `step` (0: the start), forward or back, but not past the
    /// head. This may take long, unless [`recall`](Session::recall) has prepared it.
    fn seek(&mut self, step: u64);

    /// Computes again what is needed to seek a known position quickly and to read the events around
    /// it. Does at most `limit` events and subtracts them. Returns true when it is complete;
    /// otherwise the next call continues.
    fn recall(&mut self, step: u64, limit: &mut u64) -> bool;

    /// Computes the state at a known position, so that a seek to it executes no event. After
    /// [`recall`](Session::recall) alone it may execute hundreds, and a single one can take
    /// milliseconds. `limit` and the result are as for `recall`.
    fn approach(&mut self, _step: u64, _limit: &mut u64) -> bool {
        true
    }

    /// The last requested event that is missing and must be recalled first.
    fn missing(&self) -> Option<u64>;

    /// Returns a step that has happened by that time, close to the last such step.
    fn step_before(&self, time: Time) -> u64;

    /// Goes back by that many events.
    fn back(&mut self, count: u64) {
        self.seek(self.step_count().saturating_sub(count));
    }

    /// Returns true if later events than the current position are known.
    fn ahead(&self) -> bool {
        self.step_count() < self.head()
    }

    /// Takes an action at the current position, and discards the recorded future.
    /// [`crate::timeline::tree::Tree`] forks the run first to keep it. The error says what is wrong with the
    /// action.
    fn act(&mut self, action: Action) -> Result<(), String> {
        self.act_behind(action, 0)
    }

    /// The same, recorded as if at least `slot` events of this microsecond had come first.
    fn act_behind(&mut self, action: Action, slot: u32) -> Result<(), String>;

    /// Discards the recorded future, including the actions in it.
    fn leave_future(&mut self);

    /// The number of events so far in the current microsecond.
    fn slot(&self) -> u32;

    /// Checks an action without taking it.
    fn check_action(&self, action: &Action) -> Result<(), String>;

    /// Returns a copy that has the same past and a future of its own.
    fn fork(&self) -> Box<dyn Session>;

    /// Returns a copy without a past, at a position before a request of the load arrives. It records what
    /// the engine reports about that request, for a [`crate::request::Tracer`], and nothing else.
    fn following(&self, _request: u64) -> Option<Box<dyn Session>> {
        None
    }

    /// Forgets most of what can be computed again.
    fn thin(&mut self);

    /// Forgets a small part of what can be computed again, in little time. Returns false if nothing is
    /// left to forget.
    fn forget_one(&mut self) -> bool;

    /// The state of a node.
    fn node(&self, node: NodeId) -> NodeSnapshot;

    /// Pictures that compare all servers.
    fn picture(&self) -> Vec<Panel>;

    /// What no node knows, such as the measurements of the load.
    fn truth(&self) -> Option<Truth<'_>> {
        None
    }

    /// The names under which readers know the nodes.
    fn cast(&self) -> Cast {
        Cast::new(self.names(), |_| None)
    }

    /// The servers as the stage shows them.
    fn board(&self) -> Board {
        Board::new(self.names().servers().map(|node| self.node(node).view.card()).collect())
    }

    /// What a message that is in flight, or was lost lately, says on the stage.
    fn message_words(&self, name: MessageName) -> Option<String> {
        Some(self.message(name)?.kind.to_string())
    }

    /// The line of the user's code, from 1, that has sent a message by the current position.
    fn source_line(&self, _name: MessageName) -> Option<u32> {
        None
    }

    /// Returns true for a message in flight that the protocol calls background, such as a heartbeat.
    fn is_background(&self, _name: MessageName) -> bool {
        false
    }

    /// The value that a message in flight carries, as a card shows it.
    #[doc(hidden)]
    fn message_token(&self, _name: MessageName) -> Option<Chip> {
        None
    }

    /// The consoles of a database, which take the place of the stage.
    #[doc(hidden)]
    fn consoles(&self) -> Option<Consoles> {
        None
    }

    /// The verbs that the protocol names.
    #[doc(hidden)]
    fn verbs(&self) -> &'static [Verb] {
        &[]
    }

    /// What the system can do now, and why.
    #[doc(hidden)]
    fn outlook(&self) -> Option<Outlook> {
        None
    }

    /// Answers a question of the protocol, given its id and its arguments. The error says which word
    /// names nothing at this position.
    #[doc(hidden)]
    fn answer(&self, _words: &[&str]) -> Result<Solution, String> {
        Err(NO_QUESTION.to_string())
    }

    /// The protocol's algorithm in plain steps.
    fn rules(&self) -> &'static [RuleGroup] {
        &[]
    }

    /// The commands that make sense for a server now, the most instructive first.
    fn commands(&self, _server: NodeId) -> Vec<Shortcut> {
        Vec::new()
    }

    /// An example of each request of clients; see [`interleave_model::spec::Service::shortcuts`].
    fn requests(&self, _key: &str, _value: u64) -> Vec<Shortcut> {
        Vec::new()
    }

    /// The text in which readers can type at a node's card, if it has one.
    fn text_field(&self, _node: NodeId) -> Option<TextField> {
        None
    }

    /// All messages in flight, oldest first.
    fn flights(&self) -> Vec<Flight> {
        self.oldest_flights(usize::MAX)
    }

    /// The oldest messages in flight, at most `most`.
    fn oldest_flights(&self, most: usize) -> Vec<Flight>;

    /// The number of messages in flight.
    fn in_flight(&self) -> usize;

    /// The messages that were lost lately.
    fn losses(&self) -> Vec<Loss>;

    /// A message in flight, or lost lately.
    fn message(&self, name: MessageName) -> Option<MessageView>;

    /// Returns the selected message if it is in flight.
    fn find_message(&self, message: &MessageRef) -> Option<MessageName>;

    /// The state of a directed link.
    fn link(&self, from: NodeId, to: NodeId) -> LinkSnapshot;

    /// Every property with its state at the current position.
    fn verdicts(&self) -> Vec<Verdict>;

    /// The same with everything else that is known about each property.
    fn full_verdicts(&self) -> Vec<FullVerdict> {
        self.verdicts().into_iter().map(FullVerdict::new).collect()
    }

    /// The clients' calls up to the current position.
    fn calls(&self) -> Vec<Call>;

    /// How long each answered call took, from the moment at which its user wanted to send it.
    fn latencies(&self) -> Vec<Time> {
        let latency = |call: Call| match call.outcome {
            Outcome::Done { at, .. } => Some(at - call.called_at),
            _ => None,
        };
        self.calls().into_iter().filter_map(latency).collect()
    }

    /// The number of calls, and for each client the call that it waits for, or else its last one.
    fn last_calls(&self) -> (usize, Vec<Call>);

    /// The consistency that clients are promised.
    fn promise(&self) -> Consistency;

    /// Checks the calls against `promise`: that of this run, or another one about the same kind of
    /// calls, which are single operations or transactions.
    #[cfg(not(page))]
    fn judge(&self, promise: Consistency, limits: &Limits) -> Judgement {
        interleave_check::turns::finish(self.judge_in_turns(promise, *limits))
    }

    /// The same as an async task. The run may continue meanwhile.
    #[cfg(not(page))]
    fn judge_in_turns(&self, promise: Consistency, limits: Limits) -> Work<Judgement>;

    /// Whether the cluster has recovered from its faults.
    #[cfg(not(page))]
    fn recovery(&self) -> Recovery;

    // The same two for code that the page contains. See `linked`.
    cfg_select! {
        page => {
            fn judge_with(&self, _: HistoryChecker, _: Consistency, _: Limits) -> Work<Judgement>;
            fn recovery_with(&self, _: RecoveryChecker) -> Recovery;
        }
        _ => {
            #[doc(hidden)]
            fn judge_with(
                &self,
                _: HistoryChecker,
                promise: Consistency,
                limits: Limits,
            ) -> Work<Judgement> {
                self.judge_in_turns(promise, limits)
            }

            #[doc(hidden)]
            fn recovery_with(&self, _: RecoveryChecker) -> Recovery {
                self.recovery()
            }
        }
    }

    /// Returns true if the algorithm does not claim to repair what has not recovered.
    fn is_beyond_repair(&self) -> bool {
        false
    }

    /// See [`Protocol::unrecovered`](super::protocol::Protocol::unrecovered).
    fn unrecovered(&self) -> Option<String> {
        None
    }

    /// See [`Protocol::position`](super::protocol::Protocol::position).
    fn position(&self, _server: NodeId) -> Option<u64> {
        None
    }

    /// Event number `step`, from 1 to the head. `None` if the run keeps no trace, or if the event
    /// was forgotten and is expensive to compute again: then [`missing`] returns it.
    ///
    /// [`missing`]: Session::missing
    fn event(&mut self, step: u64) -> Option<Rc<Event>>;

    /// The marks of the scrubber, from the start to the head.
    fn marks(&self) -> &[Mark];

    /// The notes that were reached up to the head, as a bit set of indices in [`Info::notes`].
    fn notes_reached(&self) -> u128;

    /// Lets [`notes_reached`](Session::notes_reached) count from the current position on, and begins
    /// to look for [`repeated`](Session::repeated) messages of these kinds.
    fn listen(&mut self, _kinds: &'static [&'static str]) {}

    /// Begins to collect the [`idle_actions`](Session::idle_actions) of a run that only moves forward.
    #[doc(hidden)]
    fn watch_actions(&mut self) {}

    /// The actions that have changed nothing since then, in the order of the script.
    #[doc(hidden)]
    fn idle_actions(&self) -> Vec<IdleAction> {
        Vec::new()
    }

    /// The kind of a message that has crossed one link twice with the same contents since then.
    fn repeated(&self) -> Option<&'static str> {
        None
    }

    /// The digest of all events up to the current position and of every state.
    fn digest(&self) -> u64;

    /// The approximate size of the trace and the keyframes, in bytes.
    fn memory(&self) -> usize;

    /// The other of two runs side by side ([`crate::timeline::pair`]). All other methods are about the
    /// selected run.
    fn beside(&self) -> Option<&dyn Session> {
        None
    }

    /// The other run, mutable.
    fn beside_mut(&mut self) -> Option<&mut dyn Session> {
        None
    }

    /// The index of the selected run, if there are two: 0 for the first.
    fn lane(&self) -> usize {
        0
    }

    /// Selects the other run.
    fn switch_lane(&mut self) {}

    #[doc(hidden)]
    #[deprecated = "renamed to `switch_lane`"]
    fn turn(&mut self) {
        self.switch_lane();
    }
}

impl dyn Session + '_ {
    /// The part of the [`Truth::effort`] that the user's code has taken, in both runs if there are two.
    #[doc(hidden)]
    pub fn effort_of_code(&self) -> u64 {
        let truths = [self.truth(), self.beside().and_then(|beside| beside.truth())];
        truths.into_iter().flatten().map(|truth| truth.core().effort).sum()
    }
}

/// The state of a node at the current position.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeSnapshot {
    /// The node's id.
    pub id: NodeId,
    /// `n1`, `c1`.
    pub name: String,
    /// Whether it is a client.
    pub client: bool,
    /// False after a crash, and before a late start. A paused node is up.
    pub up: bool,
    /// Whether it is paused.
    pub paused: bool,
    /// The protocol's view of the node.
    pub view: NodeView,
    /// Its running timers, in the order of [`Info::timers`].
    pub timers: Vec<TimerSnapshot>,
    /// The time on its own clock, in microseconds.
    pub clock: Time,
    /// The offset of its clock, in microseconds.
    pub offset_us: i64,
    /// The drift of its clock, in millionths.
    pub drift_ppm: i32,
    /// How many times it has crashed.
    pub crashes: u32,
    /// Its Lamport time; 0 if the run keeps no trace.
    pub lamport: u64,
    /// Its vector time, one entry for each node; empty if the run keeps no trace.
    pub vector: Vec<u32>,
}

impl NodeSnapshot {
    /// Returns true for a server that has never started.
    pub fn is_absent(&self) -> bool {
        !self.up && self.crashes == 0
    }

    /// Says why it does not run, if it is not up: `crashed`, `not started`.
    pub fn downtime(&self) -> Option<&'static str> {
        (!self.up).then_some(if self.is_absent() { "not started" } else { "crashed" })
    }
}

/// A running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerSnapshot {
    /// One of [`Info::timers`], or a client's `timeout`, `backoff`.
    pub name: &'static str,
    /// When it was set.
    pub set_at: Time,
    /// When it fires, in true time, unless it is reset.
    pub due_at: Time,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight {
    /// Its name.
    pub name: MessageName,
    /// The receiver.
    pub to: NodeId,
    /// One of [`Info::messages`], or `Request`, `Reply`.
    pub kind: &'static str,
    /// Whether it answers another message.
    pub reply: bool,
    /// Whether the answer is a refusal.
    pub refusal: bool,
    /// Its epoch, such as a term.
    pub generation: Option<u64>,
    /// When it was sent.
    pub sent_at: Time,
    /// When it arrives; `None` if it waits for manual delivery.
    pub due_at: Option<Time>,
    /// True if it waits at a held link or a paused node.
    pub held: bool,
    /// The event that sent it.
    pub sent_step: u64,
}

impl Flight {
    /// Returns true if it arrived before `now`, and waits for its receiver to handle it.
    #[doc(hidden)]
    pub fn is_queued(&self, now: Time) -> bool {
        !self.held && self.due_at.is_some_and(|due| due < now)
    }
}

/// A message that was lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    /// The message.
    pub flight: Flight,
    /// When it was lost.
    pub lost_at: Time,
    /// The cause of the loss.
    pub why: LossReason,
}

/// The state of a directed link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinkSnapshot {
    /// The network conditions of the link.
    pub conditions: LinkConditions,
    /// Whether it is cut.
    pub cut: bool,
    /// Whether it holds its messages.
    pub held: bool,
    /// The number of messages in flight on the link.
    pub in_flight: u32,
    /// Messages sent over it.
    pub sent: u64,
    /// Messages lost on it.
    pub lost: u64,
}

/// A client's call and its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// The client.
    pub client: NodeId,
    /// The operation, as a scenario writes it.
    pub op: String,
    /// When the client sent it.
    pub called_at: Time,
    /// The step of the call.
    pub called_step: u64,
    /// How often it was sent.
    pub attempts: u32,
    /// The outcome.
    pub outcome: Outcome,
}

/// The outcome of a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Open: it waits behind earlier calls or for an answer.
    Open,
    /// The answer, and when it came.
    Done {
        /// As the service prints it.
        out: String,
        /// The time of the answer.
        at: Time,
        /// The step of the return.
        step: u64,
    },
    /// The server refused: the operation has no effect.
    Refused {
        /// The reason.
        why: &'static str,
        /// The time of the refusal.
        at: Time,
    },
    /// The client gave up. The operation may have taken effect, or may still do so.
    Unknown {
        /// When it gave up.
        at: Time,
    },
}

/// Whether a cluster has recovered from its faults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Recovery {
    /// A fault is still present, or the time allowed for recovery is not over.
    Pending,
    /// Every call has its answer, the servers have recovered, and a fresh request would complete.
    Complete,
    /// The time is over. The text says what has not recovered.
    Failed(String),
}

/// A mark on the scrubber.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The event.
    pub step: u64,
    /// Its time.
    pub at: Time,
    /// The kind of mark.
    pub kind: MarkKind,
}

#[doc(hidden)]
#[deprecated = "renamed to `LinkConditions`"]
pub type Weather = LinkConditions;

#[doc(hidden)]
#[deprecated = "renamed to `NodeSnapshot`"]
pub type NodeShot = NodeSnapshot;

#[doc(hidden)]
#[deprecated = "renamed to `TimerSnapshot`"]
pub type TimerShot = TimerSnapshot;

#[doc(hidden)]
#[deprecated = "renamed to `LinkSnapshot`"]
pub type LinkShot = LinkSnapshot;
