//! Lost, repeated and reordered deliveries, counted from what producers and consumers saw.
//!
//! Messages are numbered without large gaps, and within a stream (a key, a topic, a partition) in
//! the order of their production. A producer keeps the [`Numbers`] that it was promised would
//! arrive, and each consumer what it has [`Consumed`]. These are records of the past, so `on_crash`
//! and `on_wipe` keep them and no handler acts on them. A [`Tally`] compares the two sides.

use crate::numbered::Numbered;
use interleave_model::view::{CardLine, Chip, Count, Field, Panel, Remark, Tone};
use interleave_sim::chunks::Chunks;
use interleave_sim::declare::Unhashed;

/// The title of [`Tally::panel`].
pub const DELIVERIES: &str = "deliveries";

/// How many deliveries a consumer's card can show.
const SHOWN_MAX: usize = 8;
const WORD_BITS: u64 = u64::BITS as u64;

/// A set of message numbers, one bit each. Copies share their contents.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Numbers {
    words: Chunks<u64>,
    len: u64,
}

/// How a delivery relates to the earlier ones of its consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Delivery {
    /// The first delivery of the message, and no later message of its stream came before it.
    InOrder,
    /// The first delivery of the message, after a later message of its stream.
    Reordered,
    /// The message was delivered before.
    Repeated,
}

/// What one consumer has got. A monitor can keep one for a whole group.
#[derive(Clone, Debug, Default, Hash)]
pub struct Consumed {
    seen: Numbers,
    /// The highest number of each stream.
    highest: Numbered<u64>,
    repeated: u64,
    reordered: u64,
    last: Option<(u64, Delivery)>,
    shown: Unhashed<Vec<(u64, Delivery)>>,
}

/// What a setting rules out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Promise {
    /// No message is lost.
    pub at_least_once: bool,
    /// No message is repeated.
    pub at_most_once: bool,
    /// No message overtakes an earlier one of its stream.
    pub in_order: bool,
}

/// What has become of the messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Messages that were delivered at least once.
    pub delivered: u64,
    /// Promised messages that were not delivered yet, but still can be.
    pub pending: u64,
    /// Promised messages that are neither delivered nor pending.
    pub lost: u64,
    /// Deliveries after the first of their message.
    pub repeated: u64,
    /// First deliveries to a consumer that already had a later message of the stream.
    pub reordered: u64,
}

impl Numbers {
    /// Adds a number. Returns true if it is new.
    pub fn insert(&mut self, number: u64) -> bool {
        if self.contains(number) {
            return false;
        }
        while self.words.len() <= number / WORD_BITS {
            self.words.push(0);
        }
        if let Some(word) = self.words.get_mut(number / WORD_BITS) {
            *word |= 1 << (number % WORD_BITS);
        }
        self.len += 1;
        true
    }

    /// Removes a number, if the set has it.
    #[doc(hidden)]
    pub fn remove(&mut self, number: u64) {
        if self.contains(number)
            && let Some(word) = self.words.get_mut(number / WORD_BITS)
        {
            *word &= !(1 << (number % WORD_BITS));
            self.len -= 1;
        }
    }

    /// Returns true if the set has the number.
    pub fn contains(&self, number: u64) -> bool {
        self.word(number / WORD_BITS) >> (number % WORD_BITS) & 1 == 1
    }

    /// The size of the set.
    pub fn len(&self) -> u64 {
        self.len
    }

    /// Returns true if the set has no numbers.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The numbers that are in either set. The time grows by a step for 64 numbers.
    pub fn union(&self, other: &Numbers) -> Numbers {
        let mut union = Numbers::default();
        for place in 0..self.words.len().max(other.words.len()) {
            let word = self.word(place) | other.word(place);
            union.words.push(word);
            union.len += u64::from(word.count_ones());
        }
        union
    }

    fn word(&self, place: u64) -> u64 {
        self.words.get(place).copied().unwrap_or(0)
    }
}

impl FromIterator<u64> for Numbers {
    fn from_iter<I: IntoIterator<Item = u64>>(numbers: I) -> Numbers {
        let mut set = Numbers::default();
        for number in numbers {
            set.insert(number);
        }
        set
    }
}

impl Consumed {
    /// Records a delivery in constant time. Streams are numbered without large gaps too.
    pub fn record(&mut self, stream: u64, number: u64) -> Delivery {
        let delivery = if !self.seen.insert(number) {
            self.repeated += 1;
            Delivery::Repeated
        } else if self.highest.get(stream).is_some_and(|&highest| number < highest) {
            self.reordered += 1;
            Delivery::Reordered
        } else {
            self.highest.insert(stream, number);
            Delivery::InOrder
        };

        if self.shown.len() == SHOWN_MAX {
            self.shown.remove(0);
        }
        self.shown.push((number, delivery));
        self.last = Some((number, delivery));
        delivery
    }

    /// The messages that were delivered at least once.
    pub fn seen(&self) -> &Numbers {
        &self.seen
    }

    /// The latest delivery.
    pub fn last(&self) -> Option<(u64, Delivery)> {
        self.last
    }

    /// The number of deliveries after the first of their message.
    pub fn repeated(&self) -> u64 {
        self.repeated
    }

    /// The number of first deliveries that came after a later message of their stream.
    pub fn reordered(&self) -> u64 {
        self.reordered
    }

    /// The latest deliveries, for a card: `3`, `3 again`, `2 late`.
    pub fn chips(&self) -> impl Iterator<Item = Chip> {
        self.shown.iter().map(|(number, delivery)| match delivery {
            Delivery::InOrder => Chip::new(number.to_string(), Tone::Settled),
            Delivery::Reordered => Chip::new(format!("{number} late"), Tone::Suspect),
            Delivery::Repeated => Chip::new(format!("{number} again"), Tone::Suspect),
        })
    }

    /// The latest deliveries with a verb before each: `got 3`, `got 3 again`. Without any, `none`.
    #[doc(hidden)]
    pub fn told(&self, verb: &str, none: &str) -> CardLine {
        let told = |chip: Chip| Chip::new(format!("{verb} {}", chip.text), chip.tone);
        match self.last {
            Some(_) => CardLine::Sequence(self.chips().map(told).collect()),
            None => CardLine::Text(none.to_string(), Tone::Neutral),
        }
    }

    /// The fields `delivered` (different messages), `repeated` and `reordered`.
    pub fn fields(&self) -> [Field; 3] {
        [("delivered", self.seen.len), ("repeated", self.repeated), ("reordered", self.reordered)]
            .map(|(name, count)| Field { name, paper: name, value: count.into(), durable: true })
    }
}

impl Tally {
    /// Counts for consumers that share the messages, so that one of them should get each. `held` are
    /// the messages that some node can still deliver. The time grows by a step for 64 messages,
    /// which suits pictures and the recovery check, but not every event.
    pub fn of(promised: &Numbers, held: &Numbers, consumers: &[&Consumed]) -> Tally {
        let lengths = consumers.iter().map(|consumer| consumer.seen.words.len());
        let mut tally = Tally::default();
        for place in 0..lengths.fold(promised.words.len(), u64::max) {
            let delivered = consumers.iter().fold(0, |all, it| all | it.seen.word(place));
            let missing = promised.word(place) & !delivered;
            tally.delivered += u64::from(delivered.count_ones());
            tally.pending += u64::from((missing & held.word(place)).count_ones());
            tally.lost += u64::from((missing & !held.word(place)).count_ones());
        }

        let deliveries: u64 = consumers.iter().map(|it| it.seen.len + it.repeated).sum();
        tally.repeated = deliveries - tally.delivered;
        tally.reordered = consumers.iter().map(|it| it.reordered).sum();
        tally
    }

    /// The sum of two tallies, for consumers that each get their own copy.
    pub fn plus(self, other: Tally) -> Tally {
        Tally {
            delivered: self.delivered + other.delivered,
            pending: self.pending + other.pending,
            lost: self.lost + other.lost,
            repeated: self.repeated + other.repeated,
            reordered: self.reordered + other.reordered,
        }
    }

    /// The counts that are not zero and the promise, in a line for the stage.
    pub fn remark(self, promise: Promise) -> Remark {
        self.remark_with(promise, "lost")
    }

    /// Like [`Tally::remark`], with another word for the lost messages.
    pub fn remark_with(self, promise: Promise, lost: &str) -> Remark {
        let counts = [
            (self.lost, lost, promise.at_least_once),
            (self.repeated, "repeated", promise.at_most_once),
            (self.reordered, "reordered", promise.in_order),
        ];
        let faults = counts.iter().filter(|(number, ..)| *number > 0);
        let words: Vec<String> = faults.clone().map(|(n, what, _)| format!("{n} {what}")).collect();

        let promised = match (promise.at_least_once, promise.at_most_once) {
            (true, true) => "exactly once",
            (true, false) => "at least once",
            (false, true) => "at most once",
            (false, false) => "best effort",
        };
        if words.is_empty() {
            let text = format!("0 {lost}, 0 repeated");
            Remark::new(text, format!("promise: {promised}"), Tone::Neutral)
        } else if faults.clone().any(|(.., is_ruled_out)| *is_ruled_out) {
            Remark::new(words.join(", "), "this breaks the promise", Tone::Violated)
        } else {
            Remark::new(words.join(", "), format!("allowed by “{promised}”"), Tone::Suspect)
        }
    }

    /// The lost, repeated and reordered deliveries, each judged against the promise.
    pub fn panel(self, promise: Promise) -> Panel {
        self.panel_with(promise, "lost")
    }

    /// Like [`Tally::panel`], with another word for the lost messages.
    pub fn panel_with(self, promise: Promise, lost: &str) -> Panel {
        let count = |number, label: &str, is_ruled_out| {
            let (detail, tone) = match (is_ruled_out, number) {
                (true, 0) => ("as promised", Tone::Settled),
                (true, _) => ("promise broken", Tone::Violated),
                (false, 0) => ("can happen", Tone::Neutral),
                (false, _) => ("can happen", Tone::Suspect),
            };
            Count { number, label: label.to_string(), detail: detail.to_string(), total: 0, tone }
        };
        let counts = vec![
            count(self.lost, lost, promise.at_least_once),
            count(self.repeated, "repeated", promise.at_most_once),
            count(self.reordered, "reordered", promise.in_order),
        ];
        Panel::Counts { title: DELIVERIES, counts }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn consumed(deliveries: &[(u64, u64)]) -> Consumed {
        let mut consumed = Consumed::default();
        for &(stream, number) in deliveries {
            consumed.record(stream, number);
        }
        consumed
    }

    #[test]
    fn a_union_counts_a_shared_number_once() {
        let set = |numbers: &[u64]| numbers.iter().copied().collect::<Numbers>();
        assert_eq!(set(&[1, 64]).union(&set(&[2, 64, 200])), set(&[1, 2, 64, 200]));
    }

    #[test]
    fn order_is_judged_within_a_stream() {
        let mut consumer = consumed(&[(0, 5)]);
        assert_eq!(consumer.record(1, 2), Delivery::InOrder);
        assert_eq!(consumer.record(0, 3), Delivery::Reordered);
        assert_eq!(consumer.record(0, 4), Delivery::Reordered);
        assert_eq!(consumer.record(0, 3), Delivery::Repeated);
    }

    #[test]
    fn a_group_repeats_a_message_that_two_members_get() {
        let (one, other) = (consumed(&[(0, 1), (0, 200), (0, 200)]), consumed(&[(0, 64), (0, 1)]));
        let promised = [1, 2, 63, 64, 500].into_iter().collect();
        let held = [1, 500, 501].into_iter().collect();
        let expected = Tally { delivered: 3, pending: 1, lost: 2, repeated: 2, reordered: 1 };
        assert_eq!(Tally::of(&promised, &held, &[&one, &other]), expected);
    }

    #[test]
    fn only_what_is_ruled_out_breaks_a_promise() {
        let promise = Promise { at_least_once: true, at_most_once: false, in_order: true };
        let tally = Tally { lost: 1, repeated: 1, ..Tally::default() };
        let Panel::Counts { counts, .. } = tally.panel(promise) else { panic!("counts") };
        let tones: Vec<Tone> = counts.iter().map(|count| count.tone).collect();
        assert_eq!(tones, [Tone::Violated, Tone::Suspect, Tone::Settled]);
        assert_eq!(tally.remark(promise).tone, Tone::Violated);
        let allowed = Tally { lost: 0, ..tally }.remark(promise);
        assert_eq!((allowed.text.as_str(), allowed.tone), ("1 repeated", Tone::Suspect));
    }
}
