//! Exponential backoff, after Brooker, "Exponential Backoff And Jitter" (AWS, 2015).

use interleave_model::types::Time;
use interleave_sim::action::Delay;

/// How long a caller waits before a retry.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Backoff {
    /// The wait before the first retry. It doubles with each further one.
    pub base: Time,
    /// The longest wait.
    pub cap: Time,
    /// True for "full jitter": any wait from zero to the exponential one is equally likely.
    pub jitter: bool,
}

impl Backoff {
    /// The wait before a retry that follows so many earlier retries.
    pub fn wait(self, retries: u8) -> Delay {
        let hi = self.base.saturating_mul(2u64.saturating_pow(retries.into())).min(self.cap);
        Delay::Uniform { lo: if self.jitter { 0 } else { hi }, hi }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_sim::rng::Rng;

    /// Brooker's formulas with the base and cap of his simulator: min(cap, base · 2ⁿ), and a
    /// uniform draw below it.
    #[test]
    fn waits_follow_brookers_formulas() {
        let plain = Backoff { base: 5_000, cap: 2_000_000, jitter: false };
        let mut rng = Rng::new(1);
        for (retries, limit) in
            [(0, 5_000), (1, 10_000), (8, 1_280_000), (9, 2_000_000), (200, 2_000_000)]
        {
            assert_eq!(plain.wait(retries).sample(rng.next_u64()), limit);

            let wait = Backoff { jitter: true, ..plain }.wait(retries);
            let mut quarters = [0; 4];
            (0..4_000).for_each(|_| {
                quarters[(wait.sample(rng.next_u64()) * 4 / (limit + 1)) as usize] += 1
            });
            assert!(quarters.iter().all(|draws| (900..1_100).contains(draws)), "{quarters:?}");
        }
    }
}
