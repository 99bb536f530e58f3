//! A value for each key, in a form that keyframes can share.

use interleave_sim::chunks::Chunks;

/// A value for each small number. One that was never set is the default.
#[derive(Clone, Debug, Default, Hash)]
pub struct Table<T>(Chunks<T>);

impl<T: Copy + Default> Table<T> {
    pub fn get(&self, key: u64) -> T {
        self.0.get(key).copied().unwrap_or_default()
    }

    pub fn get_mut(&mut self, key: u64) -> &mut T {
        while self.0.len() <= key {
            self.0.push(T::default());
        }
        self.0.get_mut(key).expect("the table has just grown to hold it")
    }

    /// The values up to the highest key that was set.
    pub fn iter(&self) -> impl Iterator<Item = T> {
        self.0.iter().copied()
    }
}
