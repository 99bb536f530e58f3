//! Marzullo's algorithm: the times on which most intervals agree.

use crate::physical::Interval;

/// The ends of an interval. At equal times starts come first, so intervals that touch overlap.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Edge {
    Start,
    End,
}

/// Sweeps over the edges, and returns each stretch between two of them with the number of intervals
/// that cover it.
fn stretches(intervals: &[Interval]) -> Vec<(Interval, u32)> {
    let ends = intervals.iter().flat_map(|it| [(it.earliest, Edge::Start), (it.latest, Edge::End)]);
    let mut edges: Vec<_> = ends.collect();
    edges.sort_unstable();

    let mut covering = 0;
    let stretches =
        edges.iter().zip(edges.iter().skip(1)).map(|(&(earliest, edge), &(latest, _))| {
            covering = if edge == Edge::Start { covering + 1 } else { covering - 1 };
            (Interval { earliest, latest }, covering)
        });
    stretches.collect()
}

/// Returns the narrowest stretch that the most intervals cover, and their number.
pub(super) fn best(intervals: &[Interval]) -> Option<(Interval, u32)> {
    stretches(intervals)
        .into_iter()
        .max_by_key(|(stretch, covering)| (*covering, -stretch.radius()))
}

/// Returns the smallest interval around all times that `needed` intervals cover.
///
/// If that many intervals are right, it contains the true time. [`best`] need not: a wrong interval
/// that overlaps the right ones can pull it aside.
pub(super) fn hull(intervals: &[Interval], needed: u32) -> Option<Interval> {
    let covered = stretches(intervals).into_iter().filter(|(_, covering)| *covering >= needed);
    covered
        .map(|(stretch, _)| stretch)
        .reduce(|hull, next| Interval { latest: next.latest, ..hull })
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_sim::rng::Rng;

    fn interval((earliest, latest): (i64, i64)) -> Interval {
        Interval { earliest, latest }
    }

    /// The cases are those of TigerBeetle's `src/vsr/marzullo.zig`.
    #[test]
    fn matches_the_vectors_of_tigerbeetle() {
        for (intervals, agreed, count) in [
            ([(8, 12), (11, 13), (10, 12)], (11, 12), 3),
            ([(8, 12), (11, 13), (14, 15)], (11, 12), 2),
            ([(8, 12), (10, 11), (8, 10)], (10, 10), 3),
        ] {
            assert_eq!(best(&intervals.map(interval)), Some((interval(agreed), count)));
        }
        assert_eq!(best(&[]), None);
    }

    #[test]
    fn a_wrong_interval_can_pull_the_best_stretch_off_the_true_time_but_not_the_hull() {
        let (intervals, true_time) = ([(0, 10), (0, 10), (9, 20)].map(interval), 2);
        assert_eq!(best(&intervals), Some((interval((9, 10)), 3)));
        assert!(hull(&intervals, 2).is_some_and(|hull| hull.contains(true_time)));
    }

    #[test]
    fn agrees_with_counting_at_every_time() {
        let mut rng = Rng::new(1);
        for _ in 0..500 {
            let mut draw = |_| Interval::around(rng.between(10, 30) as i64, rng.below(8) as i64);
            let intervals: [Interval; 5] = std::array::from_fn(&mut draw);
            let covering = |time| intervals.iter().filter(|it| it.contains(time)).count() as u32;

            let (agreed, count) = best(&intervals).expect("there are intervals");
            assert_eq!(Some(count), (0..40).map(covering).max());
            assert_eq!([agreed.earliest, agreed.latest].map(covering), [count; 2]);

            let covered: Vec<i64> = (0..40).filter(|&time| covering(time) >= 3).collect();
            let ends = covered.first().copied().zip(covered.last().copied());
            assert_eq!(hull(&intervals, 3), ends.map(interval));
        }
    }
}
