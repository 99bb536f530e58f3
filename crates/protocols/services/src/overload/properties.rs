//! What the cures promise, judged by the attempts that are sent and the jobs that are started.

use std::collections::VecDeque;

use super::super::cures::BreakerRule;
use super::super::rpc::{Deed, Node};
use super::super::users::USERS;
use super::SERVER;
use super::info::Property;
use interleave_model::types::{SECOND, Span, Time};
use interleave_sim::verdict::Verdicts;

/// The retries that a full budget allows: half of its tokens.
const FIRST_RETRIES: u64 = 5;
/// So many successes earn a retry.
const SUCCESSES_PER_RETRY: u64 = 10;

/// What each side has done since its node started.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    pub(super) attempts: Attempts,
    pub(super) admissions: Admissions,
}

/// The users' attempts.
#[derive(Clone, Default, Hash)]
pub(super) struct Attempts {
    sent: u64,
    retries: u64,
    successes: u64,
    /// The value of `sent` at the last success.
    sent_at_success: u64,
    /// How many attempts have failed that were sent after it.
    failures: u64,
    /// The time and the value of `sent` when those failures had to open the breaker.
    tripped: Option<(Time, u64)>,
}

impl Attempts {
    /// Checks the latest event of the users.
    pub(super) fn observe(&mut self, users: &Node, verdicts: &mut Verdicts) {
        let policy = &users.service().policy;
        for deed in users.deeds() {
            match *deed {
                Deed::Sent { is_first } => {
                    self.sent += 1;
                    self.retries += u64::from(!is_first);
                }
                Deed::Ended { succeeded: true, .. } => {
                    self.successes += 1;
                    (self.sent_at_success, self.failures, self.tripped) = (self.sent, 0, None);
                }
                Deed::Ended { serial, .. } => {
                    self.failures += u64::from(serial >= self.sent_at_success)
                }
                _ => {}
            }
        }

        let Attempts { retries, successes, .. } = *self;
        if retries > FIRST_RETRIES + successes / SUCCESSES_PER_RETRY {
            verdicts.report(Property::RetriesBounded, &[USERS], || {
                format!("the users have sent {retries} retries, and only {successes} attempts have succeeded")
            });
        }
        if let Some(rule) = policy.breaker {
            self.check_breaker(rule, users.now(), verdicts);
        }
    }

    fn check_breaker(&mut self, rule: BreakerRule, now: Time, verdicts: &mut Verdicts) {
        // The first failures may be trials of a breaker that closes all the same.
        if self.failures < (rule.window + rule.trials).into() {
            return;
        }
        let (since, sent_then) = *self.tripped.get_or_insert((now, self.sent));
        let (further, failures) = (self.sent - sent_then, self.failures);
        if further > u64::from(rule.trials) * ((now - since) / rule.cooldown + 1) {
            verdicts.report(Property::FailingServerSpared, &[USERS, SERVER], || {
                format!("{failures} attempts in a row have failed, and the users still send more than trials")
            });
        }
    }
}

/// When a server with a rate limit has accepted the calls of the last second.
#[derive(Clone, Default, Hash)]
pub(super) struct Admissions(VecDeque<Time>);

impl Admissions {
    /// Checks the latest event of the server.
    pub(super) fn observe(&mut self, server: &Node, verdicts: &mut Verdicts) {
        let Some(limit) = server.service().policy.rate_limit else { return };
        if !server.deeds().iter().any(|deed| matches!(deed, Deed::Admitted)) {
            return;
        }
        self.0.push_back(server.now());
        self.0.drain(..self.0.partition_point(|at| at + SECOND < server.now()));

        let calls = self.0.len() as u32;
        if calls > limit + limit.div_ceil(2) {
            verdicts.report(Property::RateBounded, &[SERVER], || {
                format!("the server accepts {calls} calls in a second, and its limit is {limit}")
            });
        }
    }
}

/// Checks the server's queue, and the calls that it has started in its latest event.
pub(super) fn check_server(server: &Node, timeout: Time, verdicts: &mut Verdicts) {
    let (service, waiting) = (server.service(), server.waiting());
    let work = u64::from(waiting) * service.time / u64::from(service.workers);
    if work > timeout / 2 {
        verdicts.report(Property::QueueBounded, &[SERVER], || {
            let (work, timeout) = (Span(work), Span(timeout));
            format!("the queue holds {work} of work, and the timeout is {timeout}")
        });
    }

    let has_deadlines = service.policy.deadlines;
    for deed in server.deeds() {
        match *deed {
            Deed::Started { age } if age > timeout => {
                let because = || {
                    format!(
                        "the server starts a call that has waited {}, and the timeout is {}",
                        Span(age),
                        Span(timeout)
                    )
                };
                verdicts.report(Property::NoExpiredWork, &[SERVER], because);
                if !has_deadlines {
                    verdicts.report(Property::WorkWasted, &[SERVER], because);
                }
            }
            _ => {}
        }
    }
}
