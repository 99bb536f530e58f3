//! The faults of a run so far, and which of them has hit a message. Several may be active at once.

use super::{Moment, seconds};
use interleave_model::types::{MessageName, NodeId, Time};
use interleave_sim::action::{Action, Direction, LinkChange, MessageRef, Rule, RuleEffect, Target};
use interleave_sim::session::LossReason;
use interleave_sim::trace::{Event, EventKind};

/// The sender and the receiver of a message.
pub type Route = [NodeId; 2];

/// The actions that have had an effect, but not the requests.
#[derive(Default)]
pub struct Faults(Vec<(Moment, Action)>);

impl Faults {
    pub fn note(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Action { action: Action::Request { .. }, .. } => {}
            EventKind::Action { action, no_effect: None } => {
                self.0.push((Moment::of(event), action.clone()));
            }
            _ => {}
        }
    }

    /// Says which fault has lost a message, in words that follow `is lost at 2 s`. An action on that
    /// one message needs none.
    pub fn behind_loss(&self, route: Route, lost: Moment, why: LossReason) -> String {
        let found = self.latest_before(lost.step).find_map(|(moment, action)| {
            let since = seconds(moment.at);
            Some(match (why, action) {
                (LossReason::Cut, Action::Partition(sides)) if separate(sides, route) => {
                    format!(", in the partition that began at {since}")
                }
                (LossReason::Cut, Action::Isolate(it)) if route.iter().any(|end| is(it, *end)) => {
                    format!(", in the partition that began at {since}")
                }
                (LossReason::Cut, Action::Cut(from, to, way)) if joins([from, to], *way, route) => {
                    format!(", on a link that was cut at {since}")
                }
                (LossReason::Down, Action::Crash(target)) if is(target, route[1]) => {
                    format!(", because its receiver crashed at {since}")
                }
                (LossReason::Dropped, Action::Drop(_)) if moment.step == lost.step => String::new(),
                (LossReason::Dropped, Action::Rule(rule))
                    if rule.effect == RuleEffect::Drop && applies(rule, route, lost.at) =>
                {
                    format!(
                        ", on a link that drops messages from {since} to {}",
                        seconds(rule.until)
                    )
                }
                (LossReason::Chance, _) if change_of(action, route)?.loss_ppm? > 0 => {
                    format!(", in the spell of loss that began at {since}")
                }
                _ => return None,
            })
        });
        let is_chance = why == LossReason::Chance;
        found.unwrap_or_else(|| if is_chance { ", on the lossy network" } else { "" }.to_string())
    }

    /// Says which fault has held up a message until some moment, if one has.
    pub fn behind_delay(
        &self,
        message: MessageName,
        to: NodeId,
        [sent, until]: [Moment; 2],
    ) -> Option<String> {
        if let Some(pause) = self.pause(to, until) {
            return Some(format!(", because its receiver paused at {}", seconds(pause.at)));
        }
        let route = [message.from, to];
        let mut is_released = false;
        self.latest_before(until.step).find_map(|(moment, action)| match action {
            Action::Delay(which, by) if moment.step > sent.step && selects(which, message, to) => {
                Some(format!(", because it is delayed by {}", seconds(*by)))
            }
            Action::Rule(rule @ Rule { effect: RuleEffect::Delay(by), .. })
                if moment.step < sent.step && applies(rule, route, sent.at) =>
            {
                Some(format!(", because its link delays messages by {}", seconds(*by)))
            }
            Action::Hold(from, to, way) if !is_released && joins([from, to], *way, route) => {
                Some(format!(", on a link that holds messages from {} on", seconds(moment.at)))
            }
            Action::Heal | Action::Release(..) => {
                is_released |= moment.step < sent.step;
                None
            }
            _ => None,
        })
    }

    /// Returns the beginning of the pause in which a node is at some moment.
    pub fn pause(&self, node: NodeId, now: Moment) -> Option<Moment> {
        for (moment, action) in self.latest_before(now.step) {
            match action {
                Action::Pause { target, length } if is(target, node) => {
                    return length.is_none_or(|it| now.at <= moment.at + it).then_some(*moment);
                }
                Action::Resume(target) | Action::Crash(target) if is(target, node) => return None,
                _ => {}
            }
        }
        None
    }

    /// The faults up to a step, the latest first.
    fn latest_before(&self, step: u64) -> impl Iterator<Item = &(Moment, Action)> {
        self.0.iter().rev().skip_while(move |(moment, _)| moment.step > step)
    }
}

/// The trace does not say who had a role, so that may be any node.
fn is(target: &Target, node: NodeId) -> bool {
    !matches!(target, Target::Node(other) if *other != node)
}

fn separate(sides: &[Vec<Target>], [from, to]: Route) -> bool {
    let sides_of =
        |node| (0..sides.len()).filter(move |it| sides[*it].iter().any(|it| is(it, node)));
    sides_of(from).any(|one| sides_of(to).any(|other| one != other))
}

fn joins([one, other]: [&Target; 2], way: Direction, [from, to]: Route) -> bool {
    is(one, from) && is(other, to) || way == Direction::BothWays && is(one, to) && is(other, from)
}

fn applies(rule: &Rule, route: Route, at: Time) -> bool {
    at <= rule.until && joins([&rule.from, &rule.to], Direction::OneWay, route)
}

fn change_of(action: &Action, route: Route) -> Option<&LinkChange> {
    match action {
        Action::Link(from, to, way, change) if joins([from, to], *way, route) => Some(change),
        Action::Network(change) => Some(change),
        _ => None,
    }
}

fn selects(which: &MessageRef, message: MessageName, receiver: NodeId) -> bool {
    match which {
        MessageRef::Named(name) => *name == message,
        MessageRef::Oldest { from, to, .. } => (*from, *to) == (message.from, receiver),
    }
}
