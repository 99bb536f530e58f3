//! The adversary's random choices.

use interleave_model::types::Time;
use interleave_sim::rng::Rng;

pub struct Dice(pub Rng);

impl Dice {
    pub fn chance(&mut self, percent: u64) -> bool {
        self.0.below(100) < percent
    }

    pub fn between(&mut self, least: u64, most: u64) -> u64 {
        self.0.between(least, most)
    }

    pub fn up_to(&mut self, most: Time) -> Time {
        self.0.between(0, most)
    }

    /// Takes one of some items, of which there must be one.
    pub fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.0.below(items.len() as u64) as usize]
    }

    pub fn shuffled<T>(&mut self, items: impl IntoIterator<Item = T>) -> Vec<T> {
        let mut shuffled = Vec::new();
        for item in items {
            shuffled.insert(self.0.between(0, shuffled.len() as u64) as usize, item);
        }
        shuffled
    }
}
