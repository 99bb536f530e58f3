//! The order of all keys, spans of it, and the map from spans to shards.
//!
//! The three schemes differ only in the [`Place`] that they give a key. Ownership, moves and scans
//! work on places, and are the same for all.

use std::rc::Rc;

use super::slots::{SLOTS, slot};
use interleave_model::types::NodeId;

/// The first ranges divide the alphabet.
const LETTERS: u32 = 26;

/// How keys are assigned to shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    Range,
    Hash,
    Directory,
}

/// A position in the order in which shards keep their rows.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Place {
    /// 0 for key ranges, the hash slot, or the number that the directory has given the key.
    pub bucket: u32,
    pub key: Rc<str>,
}

/// The places from `from` up to, but without, `to`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Span {
    pub from: Place,
    pub to: Place,
}

/// A set of places, as sorted spans that do not touch.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Spans(Vec<Span>);

/// The shard of every place.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Map {
    /// Rises with every change.
    pub version: u64,
    /// The start of each range with its shard, in order. The first starts at the lowest place.
    starts: Rc<Vec<(Place, NodeId)>>,
}

impl Scheme {
    /// The place of a key. `None` if only the directory knows it.
    pub fn place(self, key: &str) -> Option<Place> {
        match self {
            Scheme::Range => Some(Place::new(0, key)),
            Scheme::Hash => Some(Place::new(slot(key), key)),
            Scheme::Directory => None,
        }
    }

    /// The map at the start, with one range of about equal size for each shard.
    pub fn first_map(self, shards: &[NodeId]) -> Map {
        let count = shards.len() as u32;
        let start = |nth: u32| match self {
            _ if nth == 0 => Place::default(),
            Scheme::Range => {
                let letter = char::from(b'a' + (nth * LETTERS / count) as u8);
                Place::new(0, &letter.to_string())
            }
            // Rounded as `redis-cli --cluster create` does: 0, 5461 and 10923 for three shards.
            Scheme::Hash => Place::new((nth * SLOTS + count / 2) / count, ""),
            Scheme::Directory => Place::new(nth, ""),
        };
        let starts = (0..count).map(start).zip(shards.iter().copied()).collect();
        Map { version: 1, starts: Rc::new(starts) }
    }
}

impl Place {
    pub fn new(bucket: u32, key: &str) -> Place {
        Place { bucket, key: key.into() }
    }

    /// The place after those of all keys.
    pub fn end() -> Place {
        Place::new(SLOTS, "")
    }
}

impl Span {
    pub fn all() -> Span {
        Span { from: Place::default(), to: Place::end() }
    }

    /// The span of one key.
    pub fn single(place: &Place) -> Span {
        Span { from: place.clone(), to: Place::new(place.bucket, &format!("{}\0", place.key)) }
    }

    pub fn contains(&self, place: &Place) -> bool {
        (&self.from..&self.to).contains(&place)
    }

    /// The places that both spans contain, if there are any.
    pub fn meet(&self, other: &Span) -> Option<Span> {
        let (from, to) = ((&self.from).max(&other.from), (&self.to).min(&other.to));
        (from < to).then(|| Span { from: from.clone(), to: to.clone() })
    }
}

impl Spans {
    pub fn of(spans: impl IntoIterator<Item = Span>) -> Spans {
        let mut set = Spans::default();
        spans.into_iter().for_each(|span| set.add(span));
        set
    }

    pub fn iter(&self) -> impl Iterator<Item = &Span> {
        self.0.iter()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn contains(&self, place: &Place) -> bool {
        self.iter().any(|span| span.contains(place))
    }

    pub fn covers(&self, span: &Span) -> bool {
        self.iter().any(|own| own.from <= span.from && span.to <= own.to)
    }

    pub fn add(&mut self, mut span: Span) {
        if span.from >= span.to {
            return;
        }
        let first = self.0.partition_point(|own| own.to < span.from);
        let end = self.0.partition_point(|own| own.from <= span.to);
        for own in self.0.drain(first..end) {
            span = Span { from: span.from.min(own.from), to: span.to.max(own.to) };
        }
        self.0.insert(first, span);
    }

    pub fn remove(&mut self, span: &Span) {
        let below = Span { from: Place::default(), to: span.from.clone() };
        let above = Span { from: span.to.clone(), to: Place::end() };
        self.0 =
            self.iter().flat_map(|own| [own.meet(&below), own.meet(&above)]).flatten().collect();
    }
}

impl Map {
    /// All ranges with their shards, in order.
    pub fn ranges(&self) -> impl Iterator<Item = (Span, NodeId)> {
        (0..self.starts.len()).map(|nth| self.range(nth))
    }

    /// The range that contains a place, and its shard.
    pub fn range_of(&self, place: &Place) -> (Span, NodeId) {
        self.range(self.position(place))
    }

    pub fn owner(&self, place: &Place) -> NodeId {
        self.starts[self.position(place)].1
    }

    /// All places of a shard.
    pub fn spans_of(&self, shard: NodeId) -> Spans {
        Spans::of(self.ranges().filter(|(_, owner)| *owner == shard).map(|(span, _)| span))
    }

    /// Lets a new range begin at a place.
    pub fn split(&mut self, at: &Place) -> Result<(), &'static str> {
        if !self.cut(at) {
            return Err("a range begins there already");
        }
        self.version += 1;
        Ok(())
    }

    /// Joins the range of a place to the range before it.
    pub fn merge(&mut self, place: &Place) -> Result<(), &'static str> {
        let nth = self.position(place);
        match nth.checked_sub(1) {
            None => return Err("no range comes before that one"),
            Some(before) if self.starts[before].1 != self.starts[nth].1 => {
                return Err("the two ranges are on different shards");
            }
            Some(_) => Rc::make_mut(&mut self.starts).remove(nth),
        };
        self.version += 1;
        Ok(())
    }

    /// Gives a span to a shard. The span lies within one range.
    pub fn assign(&mut self, span: &Span, shard: NodeId) {
        self.cut(&span.from);
        self.cut(&span.to);
        let nth = self.position(&span.from);
        Rc::make_mut(&mut self.starts)[nth].1 = shard;
        self.version += 1;
    }

    /// Returns false if there was a boundary at that place already.
    fn cut(&mut self, at: &Place) -> bool {
        let nth = self.position(at);
        let (start, owner) = &self.starts[nth];
        let (is_new, owner) = (start != at && *at < Place::end(), *owner);
        if is_new {
            Rc::make_mut(&mut self.starts).insert(nth + 1, (at.clone(), owner));
        }
        is_new
    }

    fn position(&self, place: &Place) -> usize {
        self.starts.partition_point(|(start, _)| start <= place) - 1
    }

    fn range(&self, nth: usize) -> (Span, NodeId) {
        let (from, owner) = self.starts[nth].clone();
        let to = self.starts.get(nth + 1).map_or_else(Place::end, |(start, _)| start.clone());
        (Span { from, to }, owner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_sim::rng::Rng;

    #[test]
    fn spans_behave_like_a_set_of_places() {
        let (mut spans, mut model, mut rng) = (Spans::default(), [false; 12], Rng::new(1));
        for _ in 0..1_000 {
            let from = rng.below(12) as u32;
            let to = rng.between(u64::from(from) + 1, 12) as u32;
            let span = Span { from: Place::new(from, ""), to: Place::new(to, "") };
            let part = &mut model[from as usize..to as usize];
            assert_eq!(spans.covers(&span), part.iter().all(|is_in| *is_in));

            let adds = rng.chance(500_000);
            part.fill(adds);
            if adds {
                spans.add(span)
            } else {
                spans.remove(&span)
            }
            assert!((0..12).map(|bucket| spans.contains(&Place::new(bucket, "x"))).eq(model));
        }
    }

    #[test]
    fn only_ranges_of_one_shard_merge() {
        let mut map = Scheme::Range.first_map(&[NodeId(2), NodeId(3)]);
        let (first, place) = (map.clone(), Place::new(0, "f"));
        assert_eq!(map.split(&place), Ok(()));
        assert!(map.split(&place).is_err());
        assert!(map.merge(&Place::new(0, "a")).is_err() && map.merge(&Place::new(0, "z")).is_err());
        assert_eq!(map.merge(&place), Ok(()));
        assert!(map.ranges().eq(first.ranges()) && map.version == 3);
    }
}
