//! What a generated caption says about the present. The caption goes when that stops being true.

use std::rc::Rc;

use interleave_model::types::NodeId;
use interleave_sim::action::Action;
use interleave_sim::info::{Importance, MarkKind};
use interleave_sim::session::{Outcome, Session};
use interleave_sim::trace::{Event, EventKind};
use interleave_sim::{Outlook, Prospect, explain};

/// A fact that a later event may end.
#[derive(Clone, Debug)]
pub enum Claim {
    /// The fault or the leadership that this event has begun goes on.
    Lasts(Rc<Event>),
    /// A node has this role in this term or ballot.
    Role(NodeId, Standing),
    /// Leadership or membership has not changed after this step.
    Era(u64),
    /// The system has this status.
    Status(Option<Outlook>),
    /// A client waits for the call that it made at this step, or for none.
    Waits(NodeId, Option<u64>),
    /// A client gets no answer from a server for this reason.
    Silent([NodeId; 2], Silence),
    /// The protocol works as designed.
    Works,
}

/// Whether a node is up, its role, and its term or ballot.
type Standing = (bool, &'static str, Option<u64>);

/// Why a server does not answer a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Silence {
    /// The server has crashed.
    Crashed,
    /// The server is paused.
    Paused,
    /// The link between them is cut.
    Cut,
    /// The server reaches only so many servers, including itself.
    Reaches(u32),
    /// Nothing is broken, so the server may just be busy, or waiting for a lock.
    Busy,
}

impl Claim {
    /// The claims of the sentence for an event that has just happened.
    pub fn of(event: &Rc<Event>, run: &dyn Session) -> Vec<Claim> {
        let mut claims = vec![Claim::Lasts(event.clone())];
        let is_noted = event.broke.is_empty() && !event.notes.is_empty();
        if let Some(node) = event.node.filter(|_| is_noted) {
            claims.extend([Claim::role(node, run), Claim::Era(run.step_count())]);
            // A turning point is a result. A mere step belongs to what the system is doing now.
            let told = explain::step(event, run.info(), run.names());
            if told.is_some_and(|(importance, _)| importance < Importance::Turn) {
                claims.push(Claim::Status(run.outlook()));
            }
        }
        claims
    }

    /// If an event is a request that waits for its turn, the claim that the earlier one is open.
    pub fn queued(event: &Event, run: &dyn Session) -> Option<Claim> {
        let EventKind::Action { action: Action::Request { client, .. }, no_effect: None } =
            event.kind
        else {
            return None;
        };
        let earlier = open_call(client, run).filter(|step| *step < event.step)?;
        Some(Claim::Waits(client, Some(earlier)))
    }

    /// The claim that a node has its present role.
    pub fn role(node: NodeId, run: &dyn Session) -> Claim {
        Claim::Role(node, standing(node, run))
    }

    /// Returns true if it is true at the present position of a run.
    pub fn holds(&self, run: &dyn Session) -> bool {
        match self {
            Claim::Lasts(event) => !explain::is_over(event, run),
            Claim::Role(node, then) => standing(*node, run) == *then,
            Claim::Era(step) => {
                let since = run.marks().iter().rev().take_while(|mark| mark.step > *step);
                let mut past = since.filter(|mark| mark.step <= run.step_count());
                !past.any(|mark| mark.kind == MarkKind::Leadership)
            }
            Claim::Status(then) => run.outlook() == *then,
            Claim::Waits(client, call) => open_call(*client, run) == *call,
            Claim::Silent(pair, why) => Silence::of(*pair, run) == *why,
            Claim::Works => {
                !run.setup().params.flaws.contains(&true)
                    && run.outlook().is_none_or(|it| it.prospect != Prospect::No)
                    && !run.verdicts().iter().any(|verdict| verdict.broken())
            }
        }
    }
}

impl Silence {
    /// The present reason.
    pub fn of([client, server]: [NodeId; 2], run: &dyn Session) -> Silence {
        let links = |other| [run.link(server, other), run.link(other, server)];
        let is_reached = |other: &NodeId| {
            let node = run.node(*other);
            let is_open = || links(*other).iter().all(|link| !link.cut && !link.held);
            node.up && !node.paused && (*other == server || is_open())
        };
        let (node, names) = (run.node(server), run.names());
        match names.servers().filter(is_reached).count() as u32 {
            _ if !node.up => Silence::Crashed,
            _ if node.paused => Silence::Paused,
            _ if links(client).iter().any(|link| link.cut) => Silence::Cut,
            reached if reached < names.servers => Silence::Reaches(reached),
            _ => Silence::Busy,
        }
    }
}

fn standing(node: NodeId, run: &dyn Session) -> Standing {
    let node = run.node(node);
    (node.up, node.view.role, node.view.generation)
}

/// The step of the call that a client waits for.
pub(super) fn open_call(client: NodeId, run: &dyn Session) -> Option<u64> {
    let mut calls = run.last_calls().1.into_iter();
    calls.find(|it| it.client == client && it.outcome == Outcome::Open).map(|it| it.called_step)
}
