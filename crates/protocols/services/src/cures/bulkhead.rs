//! A bulkhead that does not wait for a permit, like Resilience4j's `SemaphoreBulkhead`.

/// The permits that a caller's open calls to one server hold.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Bulkhead {
    taken: u32,
}

impl Bulkhead {
    /// Returns true if fewer than `limit` permits are taken.
    pub fn has_room(self, limit: Option<u32>) -> bool {
        limit.is_none_or(|limit| self.taken < limit)
    }

    /// Takes a permit. Returns false if `limit` of them are taken.
    pub fn acquire(&mut self, limit: Option<u32>) -> bool {
        let is_free = self.has_room(limit);
        self.taken += u32::from(is_free);
        is_free
    }

    /// Returns a permit.
    pub fn release(&mut self) {
        self.taken -= 1;
    }

    /// How many permits are taken.
    pub fn taken(self) -> u32 {
        self.taken
    }
}
