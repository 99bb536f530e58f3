//! The kinds of message, and how each is shown.

use super::{Knowledge, Msg, Vote, verb};
use interleave_model::spec::{Bank, Service};
use interleave_model::view::{Field, MessageView, Value};

interleave_sim::messages! {
    /// The kinds of [`Msg`], those of two-phase commit first.
    pub enum Kind {
        /// Lock the accounts and compute the change.
        Work,
        /// The work is done, or cannot be done.
        Worked as reply,
        /// Can you commit?
        Prepare,
        /// Yes, no, or nothing to commit.
        Vote as reply,
        /// The transaction has committed.
        Commit,
        /// The transaction has aborted.
        Abort,
        /// The outcome is in my log.
        Ack as reply,
        /// Do you know the outcome?
        Inquiry,
        /// What I know of the outcome.
        Report as reply,
        /// All have voted yes.
        PreCommit,
        /// I know that all have voted yes.
        PreCommitted as reply,
        /// Promise to ignore lower ballots.
        Phase1a,
        /// I promise. This is what I accepted before.
        Phase1b as reply,
        /// Accept this decision.
        Phase2a,
        /// I have accepted it.
        Phase2b as reply,
    }
}

impl Kind {
    /// The kind of a message.
    pub fn of(msg: &Msg) -> Kind {
        match msg {
            Msg::Work(..) => Kind::Work,
            Msg::Worked(..) => Kind::Worked,
            Msg::Prepare(..) => Kind::Prepare,
            Msg::Vote(..) => Kind::Vote,
            Msg::Commit(..) => Kind::Commit,
            Msg::Abort(..) => Kind::Abort,
            Msg::Ack(..) => Kind::Ack,
            Msg::Inquiry(..) => Kind::Inquiry,
            Msg::Report(..) => Kind::Report,
            Msg::PreCommit(..) => Kind::PreCommit,
            Msg::PreCommitted(..) => Kind::PreCommitted,
            Msg::Phase1a(..) => Kind::Phase1a,
            Msg::Phase1b(..) => Kind::Phase1b,
            Msg::Phase2a(..) => Kind::Phase2a,
            Msg::Phase2b(..) => Kind::Phase2b,
        }
    }
}

/// What a message says on the stage.
pub fn words(msg: &Msg) -> String {
    match msg {
        Msg::Work(task) => format!("lock for T{}", task.id),
        Msg::Worked(_, Some(_)) => "locked".into(),
        Msg::Worked(_, None) => "not enough".into(),
        Msg::Prepare(..) => "can you commit?".into(),
        Msg::Vote(_, Vote::Yes) => "I vote yes".into(),
        Msg::Vote(_, Vote::No) => "I vote no".into(),
        Msg::Vote(_, Vote::Read) => "I only read".into(),
        Msg::PreCommit(_) => "all voted yes".into(),
        Msg::PreCommitted(_) => "ready to commit".into(),
        Msg::Commit(id) => format!("commit T{id}"),
        Msg::Abort(id) => format!("abort T{id}"),
        Msg::Ack(id) => format!("T{id} is done"),
        Msg::Inquiry(_) => "commit or abort?".into(),
        Msg::Report(_, Knowledge::Outcome(true)) => "it committed".into(),
        Msg::Report(_, Knowledge::Outcome(false)) => "it aborted".into(),
        Msg::Report(_, Knowledge::Uncertain | Knowledge::Recovered) => "I don’t know".into(),
        Msg::Report(_, Knowledge::PreCommitted) => "I pre-committed".into(),
        Msg::Phase1a(_, ballot) => format!("promise? ballot {ballot}"),
        Msg::Phase1b(_, _, None) => "I promise".into(),
        Msg::Phase1b(_, _, Some((_, commit))) => format!("promised; I accepted {}", verb(*commit)),
        Msg::Phase2a(_, _, commit) => format!("accept {}?", verb(*commit)),
        Msg::Phase2b(..) => "accepted".into(),
    }
}

/// A message for the inspector.
pub fn view(msg: &Msg) -> MessageView {
    let (id, what) = match msg {
        Msg::Work(task) => (task.id, Bank::print_op(&task.op)),
        Msg::Worked(id, Some(_)) => (*id, "done".to_string()),
        Msg::Worked(id, None) => (*id, "not enough money".to_string()),
        Msg::Vote(id, vote) => {
            let vote = match vote {
                Vote::Yes => "yes",
                Vote::No => "no",
                Vote::Read => "read only",
            };
            (*id, vote.to_string())
        }
        Msg::Report(id, knows) => {
            let knows = match knows {
                Knowledge::Outcome(true) => "committed",
                Knowledge::Outcome(false) => "aborted",
                Knowledge::Uncertain => "uncertain",
                Knowledge::PreCommitted => "pre-committed",
                Knowledge::Recovered => "uncertain after a crash",
            };
            (*id, knows.to_string())
        }
        Msg::Phase1a(id, ballot) | Msg::Phase2b(id, ballot) => (*id, format!("ballot {ballot}")),
        Msg::Phase1b(id, ballot, accepted) => {
            let accepted = accepted.map_or("nothing", |(_, commit)| verb(commit));
            (*id, format!("ballot {ballot}, accepted {accepted}"))
        }
        Msg::Phase2a(id, ballot, commit) => (*id, format!("ballot {ballot}, {}", verb(*commit))),
        Msg::Prepare(id, _)
        | Msg::Commit(id)
        | Msg::Abort(id)
        | Msg::Ack(id)
        | Msg::Inquiry(id)
        | Msg::PreCommit(id)
        | Msg::PreCommitted(id) => (*id, String::new()),
    };
    let refusal = matches!(msg, Msg::Worked(_, None) | Msg::Vote(_, Vote::No));
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let mut fields = vec![field("transaction", "transaction", Value::Int(id as i64))];
    if !what.is_empty() {
        fields.push(field("content", "content", Value::text(&what)));
    }
    let separator = if what.is_empty() { "" } else { ": " };
    let view = Kind::of(msg).info().view(format!("T{id}{separator}{what}"), fields);
    MessageView { refusal, generation: Some(id), ..view }
}
