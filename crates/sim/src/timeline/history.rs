//! The past of a run: events in segments, keyframes, marks. Forgotten events are computed again.
//!
//! A million events must fit into bounded memory, and determinism makes them cheap to compute
//! again. Only the setup, which contains all actions, has to be stored.
//!
//! - A *keyframe* is a clone of the cluster. States are shared until they change, so it costs
//!   reference counts and the machine's tables. When there are too many, every second one is
//!   deleted and their distance doubles.
//! - The least recently used *segments* of events are deleted, and computed again from the keyframe
//!   before them. So a run of an hour needs no more memory than a run of a minute.
//! - The latest *marked* events outlast their segments. A caption compares dozens of them, and would
//!   otherwise compute a segment again for each.

use std::rc::Rc;

use crate::contract::session::Mark;
use crate::description::info::MarkKind;
use crate::machine::trace::Event;
use interleave_model::types::Time;

/// The number of events per segment. Segments are kept or discarded as a whole.
pub const SEGMENT: u64 = 256;
/// At most this many segments are kept. The least recently used one is removed first.
const SEGMENTS_KEPT: usize = 512;
/// This many segments, those used last, are forgotten only after all clusters. The page reads them
/// for every scene, and would compute them again at once.
const SEGMENTS_IN_USE: usize = 2;
/// The number of steps between the first keyframes.
const FIRST_STRIDE: u64 = 128;
/// With more keyframes than this, every second one is removed.
const KEYFRAMES_KEPT: usize = 192;
/// The approximate memory limit for all keyframes together, in bytes.
const KEYFRAME_BYTES: usize = 64 << 20;
/// An event takes about as long as copying this many bytes, so large keyframes are spaced farther
/// apart.
const BYTES_PER_EVENT: usize = 4 << 10;
/// The distance up to which keyframes move apart while memory is short.
const CROWDED_STRIDE: u64 = 8_192;
/// The maximum number of keyframes after thinning.
const THINNED: usize = 8;
/// How many clusters from recent seeks are kept.
const VISITED_KEPT: usize = 12;
/// With more marks than this, every second one of the older half is removed.
const MARKS_KEPT: usize = 20_000;
/// With more marked events than this, the older half is removed.
const MARKED_KEPT: usize = 1_024;

/// The past of a run over clusters of type `C`. Cloning shares everything.
#[derive(Clone)]
pub struct History<C> {
    keyframes: Vec<(u64, Rc<C>)>,
    stride: u64,
    /// Clusters at positions of recent seeks, and on the way there. The latest is last.
    visited: Vec<(u64, Rc<C>)>,
    /// The segments that are remembered, in order.
    segments: Vec<Segment>,
    clock: u64,
    /// The time of the first event of every segment.
    times: Vec<Time>,
    marks: Vec<Mark>,
    /// The latest events with marks other than those of clients, in order.
    marked: Vec<Rc<Event>>,
}

/// Consecutive events.
#[derive(Clone)]
struct Segment {
    place: u64,
    used: u64,
    events: Rc<Vec<Rc<Event>>>,
}

/// The segment of an event.
fn place_of(step: u64) -> u64 {
    step.saturating_sub(1) / SEGMENT
}

impl<C: Clone> History<C> {
    /// Returns a past that contains only the start.
    pub fn new(start: C) -> History<C> {
        History {
            keyframes: vec![(0, Rc::new(start))],
            stride: FIRST_STRIDE,
            visited: Vec::new(),
            segments: Vec::new(),
            clock: 0,
            times: Vec::new(),
            marks: Vec::new(),
            marked: Vec::new(),
        }
    }

    /// The last position at or before `step` whose cluster is kept.
    pub fn nearest(&self, step: u64) -> u64 {
        let after = self.keyframes.partition_point(|(at, _)| *at <= step);
        let visited = self.visited.iter().map(|(at, _)| *at).filter(|at| *at <= step);
        visited.max().unwrap_or(0).max(self.keyframes[after - 1].0)
    }

    /// Returns the cluster at that position. The one that was visited last is moved out, not copied.
    pub fn cluster(&mut self, step: u64) -> C {
        let at = self.nearest(step);
        if let Some((_, cluster)) = self.visited.pop_if(|(last, _)| *last == at) {
            return Rc::unwrap_or_clone(cluster);
        }
        let mut all = self.visited.iter().chain(&self.keyframes);
        let found = all.find(|(place, _)| *place == at);
        (*found.expect("the nearest is remembered").1).clone()
    }

    /// The keyframes, from the start on.
    pub fn keyframes(&self) -> impl Iterator<Item = &C> {
        self.keyframes.iter().map(|(_, cluster)| &**cluster)
    }

    /// Keeps a cluster at a position that will probably be sought again.
    pub fn visit(&mut self, step: u64, cluster: C) {
        if self.visited.len() == VISITED_KEPT {
            self.visited.remove(0);
        }
        self.visited.push((step, Rc::new(cluster)));
    }

    /// Returns true if a keyframe is needed at this step, which is the head.
    pub fn wants_keyframe(&self, step: u64) -> bool {
        step.is_multiple_of(self.stride)
            && self.keyframes.last().is_some_and(|(last, _)| *last < step)
    }

    /// Adds a keyframe. If there are too many, the distance between them doubles. So memory stays
    /// bounded, and the events to replay before a step grow only with the run's length.
    ///
    /// `bytes` is the keyframe's size: fewer large ones are kept.
    pub fn push_keyframe(&mut self, step: u64, cluster: C, bytes: usize) {
        self.keyframes.push((step, Rc::new(cluster)));
        while self.stride < (bytes / BYTES_PER_EVENT) as u64 {
            self.stride *= 2;
        }
        let most = (KEYFRAME_BYTES / bytes.max(1)).clamp(4, KEYFRAMES_KEPT);
        while self.keyframes.len() > most {
            self.widen();
        }
    }

    fn widen(&mut self) {
        self.stride *= 2;
        let stride = self.stride;
        self.keyframes.retain(|(step, _)| step.is_multiple_of(stride));
    }

    /// Adds the event at the head, after its marks.
    pub fn push_event(&mut self, event: Event) {
        let event = Rc::new(event);
        let mut marks = self.marks.iter().rev().take_while(|mark| mark.step == event.step);
        if marks.any(|mark| mark.kind != MarkKind::Client) {
            if self.marked.len() == MARKED_KEPT {
                self.marked.drain(..MARKED_KEPT / 2);
            }
            self.marked.push(event.clone());
        }

        let (place, within) = (place_of(event.step), (event.step - 1) % SEGMENT);
        if within == 0 {
            self.times.push(event.at);
            self.put_segment(place, Vec::with_capacity(SEGMENT as usize));
        }
        // A segment with a gap before this event was forgotten: it is computed again on demand.
        let last = self.segments.last_mut();
        if let Some(segment) = last.filter(|segment| segment.place == place)
            && segment.events.len() as u64 == within
        {
            Rc::make_mut(&mut segment.events).push(event);
        }
    }

    /// Returns an event if it is kept.
    pub fn event(&mut self, step: u64) -> Option<Rc<Event>> {
        self.event_in_segment(step).or_else(|| {
            let found = self.marked.binary_search_by_key(&step, |event| event.step).ok()?;
            Some(self.marked[found].clone())
        })
    }

    fn event_in_segment(&mut self, step: u64) -> Option<Rc<Event>> {
        let place = place_of(step);
        let found = self.segments.binary_search_by_key(&place, |segment| segment.place).ok()?;
        let segment = &mut self.segments[found];
        let event = segment.events.get((step.checked_sub(1)? % SEGMENT) as usize)?.clone();
        self.clock += 1;
        segment.used = self.clock;
        Some(event)
    }

    /// Remembers a segment.
    pub fn put_segment(&mut self, place: u64, events: Vec<Rc<Event>>) {
        self.clock += 1;
        let segment = Segment { place, used: self.clock, events: Rc::new(events) };
        match self.segments.binary_search_by_key(&place, |segment| segment.place) {
            Ok(found) => self.segments[found] = segment,
            Err(found) => self.segments.insert(found, segment),
        }
        if self.segments.len() > SEGMENTS_KEPT {
            self.forget_segment();
        }
    }

    /// Returns a step that has happened by that time. The last one that has is in the next segment.
    pub fn step_before(&self, time: Time) -> u64 {
        let begun = self.times.partition_point(|at| *at <= time) as u64;
        begun.saturating_sub(1) * SEGMENT
    }

    /// Marks an event of the head.
    pub fn push_mark(&mut self, mark: Mark) {
        if self.marks.last().is_some_and(|last| (last.step, last.kind) == (mark.step, mark.kind)) {
            return;
        }
        self.marks.push(mark);
        if self.marks.len() > MARKS_KEPT {
            let mut place = 0;
            self.marks.retain(|mark| {
                place += 1;
                let rare = matches!(mark.kind, MarkKind::Fault | MarkKind::Violation);
                rare || place % 2 == 0 || place > MARKS_KEPT / 2
            });
        }
    }

    /// The marks in order: all recent ones, fewer of the older ones.
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// Forgets everything after a step.
    pub fn truncate(&mut self, step: u64) {
        self.keyframes.retain(|(at, _)| *at <= step);
        self.visited.retain(|(at, _)| *at <= step);
        self.marks.retain(|mark| mark.step <= step);
        self.marked.retain(|event| event.step <= step);
        let segments = step.div_ceil(SEGMENT);
        self.times.truncate(segments as usize);
        self.segments.retain(|segment| segment.place < segments);
        let rest = step - place_of(step) * SEGMENT;
        if let Some(last) = self.segments.last_mut().filter(|last| last.place + 1 == segments)
            && last.events.len() as u64 > rest
        {
            Rc::make_mut(&mut last.events).truncate(rest as usize);
        }
    }

    /// Forgets every event and most keyframes.
    pub fn thin(&mut self) {
        self.segments.clear();
        self.marked.clear();
        self.visited.clear();
        while self.keyframes.len() > THINNED {
            let mut place = 0;
            self.keyframes.retain(|_| {
                place += 1;
                place % 2 == 1
            });
        }
    }

    /// Forgets one segment of events, one cluster, or at last the marked events. Takes little time,
    /// however long the past is. Returns false if only the start is left.
    pub fn forget_one(&mut self) -> bool {
        self.forget_unused()
            || self.forget_segment()
            || !std::mem::take(&mut self.marked).is_empty()
    }

    /// Forgets one segment that is not in use, or if there is none, one cluster. Returns false if
    /// there is neither.
    pub(crate) fn forget_unused(&mut self) -> bool {
        if self.segments.len() > SEGMENTS_IN_USE {
            return self.forget_segment();
        }
        if !self.visited.is_empty() {
            self.visited.remove(0);
            return true;
        }
        // The keyframe whose neighbours are closest together is the cheapest to lose.
        let closest = (1..self.keyframes.len()).min_by_key(|&at| {
            let next = self.keyframes.get(at + 1).map_or(u64::MAX, |(step, _)| *step);
            next - self.keyframes[at - 1].0
        });
        // States can be far larger than estimated. Copying them often, only to forget them, would
        // take longer than the events do.
        if closest.is_some() && self.stride < CROWDED_STRIDE {
            self.stride *= 2;
        }
        closest.map(|at| self.keyframes.remove(at)).is_some()
    }

    /// Forgets the least recently used segment.
    fn forget_segment(&mut self) -> bool {
        let oldest = (0..self.segments.len()).min_by_key(|&at| self.segments[at].used);
        oldest.map(|at| self.segments.remove(at)).is_some()
    }

    /// How many events and clusters are kept.
    pub fn remembered(&self) -> (usize, usize) {
        let events = self.segments.iter().map(|segment| segment.events.len()).sum();
        (events, self.keyframes.len() + self.visited.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A past of that many steps. The cluster at each step is the step's number.
    fn past(steps: u64) -> History<u64> {
        let mut history = History::new(0);
        for step in 1..=steps {
            if history.wants_keyframe(step) {
                history.push_keyframe(step, step, 1_000);
            }
        }
        history
    }

    #[test]
    fn a_long_past_has_few_keyframes_that_are_evenly_spaced() {
        let mut history = past(1_000_000);
        assert!(history.keyframes.len() <= KEYFRAMES_KEPT);
        for step in [0, 1, 500_000, 999_999] {
            let near = history.nearest(step);
            assert!(near <= step && step - near < history.stride);
            assert_eq!(history.cluster(step), near);
        }
    }

    #[test]
    fn a_visited_position_is_a_keyframe_until_thinning() {
        let mut history = past(1_000_000);
        history.visit(700_001, 700_001);
        assert_eq!(history.nearest(700_005), 700_001);
        history.thin();
        assert!(history.keyframes.len() <= THINNED);
        assert!(history.nearest(700_005) < 700_001);
    }

    #[test]
    fn a_past_that_is_forgotten_piece_by_piece_stays_evenly_spaced() {
        let mut history = past(1_000_000);
        let mut left = history.keyframes.len();
        while history.forget_one() {
            left -= 1;
            assert_eq!(history.keyframes.len(), left);
            let gaps = history.keyframes.windows(2).map(|pair| pair[1].0 - pair[0].0);
            let widest = gaps.max().unwrap_or(0);
            assert!(widest <= 4 * 1_000_000 / left as u64, "{widest} between {left} keyframes");
        }
        assert_eq!((left, history.cluster(700_005)), (1, 0));
    }

    #[test]
    fn the_segments_in_use_outlast_the_keyframes() {
        let mut history = past(1_000);
        (0..4).for_each(|place| history.put_segment(place, Vec::new()));
        while history.forget_unused() {}
        let places: Vec<u64> = history.segments.iter().map(|segment| segment.place).collect();
        assert_eq!((places, history.keyframes.len()), (vec![2, 3], 1));

        while history.forget_one() {}
        assert!(history.segments.is_empty());
    }

    #[test]
    fn the_latest_marks_are_all_there_and_faults_are_never_forgotten() {
        let mut history = past(0);
        for step in 1..=100_000 {
            let kind = if step == 7 { MarkKind::Fault } else { MarkKind::Decision };
            history.push_mark(Mark { step, at: step, kind });
        }
        let marks = history.marks();
        assert!(marks.len() <= MARKS_KEPT);
        assert!(marks.is_sorted_by_key(|mark| mark.step));
        let latest = marks.iter().rev().take(MARKS_KEPT / 2 - 1).map(|mark| mark.step);
        assert!(latest.eq((1..=100_000).rev().take(MARKS_KEPT / 2 - 1)));
        assert!(marks.iter().any(|mark| mark.step == 7));
    }
}
