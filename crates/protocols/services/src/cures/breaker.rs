//! A circuit breaker with the rule of Resilience4j's count-based window.

use std::collections::VecDeque;

use interleave_model::types::Time;

/// The settings of a breaker. It opens when at least half of the attempts have failed.
#[derive(Clone, Copy, Debug, Hash)]
pub struct BreakerRule {
    /// How many of the latest outcomes a closed breaker judges. It never judges fewer.
    pub window: u32,
    /// How long it stays open.
    pub cooldown: Time,
    /// How many attempts it lets through and judges after that.
    pub trials: u32,
}

/// What a breaker does with attempts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    /// All pass.
    #[default]
    Closed,
    /// None passes before this time.
    Open(Time),
    /// So many trials may still pass.
    HalfOpen(u32),
}

/// The breaker of a caller for one server.
#[derive(Clone, Debug, Default, Hash)]
pub struct Breaker {
    phase: Phase,
    /// The number of the phase. An outcome counts only in the phase that let its attempt pass.
    epoch: u64,
    /// The latest outcomes of this phase: true for a success.
    outcomes: VecDeque<bool>,
}

impl Breaker {
    /// The phase as of the last attempt or outcome.
    pub fn phase(&self) -> Phase {
        self.phase
    }

    /// Returns true if an attempt would pass.
    pub fn would_admit(&self, now: Time) -> bool {
        !matches!(self.phase, Phase::HalfOpen(0))
            && !matches!(self.phase, Phase::Open(until) if now < until)
    }

    /// Returns the epoch under which an attempt passes, or `None` if it may not.
    pub fn admit(&mut self, rule: BreakerRule, now: Time) -> Option<u64> {
        if matches!(self.phase, Phase::Open(until) if until <= now) {
            self.enter(Phase::HalfOpen(rule.trials));
        }
        match &mut self.phase {
            Phase::Closed => {}
            Phase::Open(_) | Phase::HalfOpen(0) => return None,
            Phase::HalfOpen(left) => *left -= 1,
        }
        Some(self.epoch)
    }

    /// Counts an outcome. Returns the new phase, if there is one.
    pub fn record(
        &mut self,
        rule: BreakerRule,
        epoch: u64,
        succeeded: bool,
        now: Time,
    ) -> Option<Phase> {
        if epoch != self.epoch {
            return None;
        }
        let is_closed = self.phase == Phase::Closed;
        let judged = if is_closed { rule.window } else { rule.trials } as usize;
        if self.outcomes.len() == judged {
            self.outcomes.pop_front();
        }
        self.outcomes.push_back(succeeded);

        let failures = self.outcomes.iter().filter(|succeeded| !**succeeded).count();
        match (self.outcomes.len() == judged, 2 * failures >= judged) {
            (true, true) => self.enter(Phase::Open(now + rule.cooldown)),
            (true, false) if !is_closed => self.enter(Phase::Closed),
            _ => return None,
        }
        Some(self.phase)
    }

    /// Forgets an attempt that will have no outcome. If it was a trial, another takes its place.
    pub fn release(&mut self, epoch: u64) {
        if let (Phase::HalfOpen(left), true) = (&mut self.phase, epoch == self.epoch) {
            *left += 1;
        }
    }

    fn enter(&mut self, phase: Phase) {
        *self = Breaker { phase, epoch: self.epoch + 1, outcomes: VecDeque::new() };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_model::types::SECOND;

    /// The defaults of Resilience4j's `CircuitBreakerConfig`.
    const RULE: BreakerRule = BreakerRule { window: 100, cooldown: 60 * SECOND, trials: 10 };

    /// Makes attempts that succeed, then attempts that fail.
    fn call(breaker: &mut Breaker, successes: u32, failures: u32, now: Time) -> Phase {
        for nth in 0..successes + failures {
            let epoch = breaker.admit(RULE, now).expect("it passes");
            breaker.record(RULE, epoch, nth < successes, now);
        }
        breaker.phase()
    }

    #[test]
    fn opens_at_half_of_the_last_hundred_and_not_before_a_hundred() {
        assert_eq!(call(&mut Breaker::default(), 0, 99, 0), Phase::Closed);
        assert_eq!(call(&mut Breaker::default(), 0, 100, 0), Phase::Open(60 * SECOND));
        assert_eq!(call(&mut Breaker::default(), 500, 49, 0), Phase::Closed);
        assert_eq!(call(&mut Breaker::default(), 500, 50, 0), Phase::Open(60 * SECOND));
    }

    #[test]
    fn judges_ten_trials_after_a_minute() {
        let mut breaker = Breaker::default();
        call(&mut breaker, 0, 100, 0);
        assert_eq!(breaker.admit(RULE, 60 * SECOND - 1), None);
        assert_eq!(call(&mut breaker.clone(), 5, 5, 60 * SECOND), Phase::Open(120 * SECOND));
        assert_eq!(call(&mut breaker.clone(), 6, 4, 60 * SECOND), Phase::Closed);

        let trials: Vec<u64> = (0..20).filter_map(|_| breaker.admit(RULE, 60 * SECOND)).collect();
        assert_eq!(trials.len(), 10);
        breaker.release(trials[0]);
        assert_eq!(breaker.phase(), Phase::HalfOpen(1));
    }
}
