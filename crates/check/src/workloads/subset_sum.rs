//! Whether some of a list of numbers add up to a sum.
//!
//! The problem is NP-complete, but the sums of small numbers soon form a few ranges without gaps.

/// The most ranges of sums that are kept.
pub const RANGES_MAX: usize = 100_000;

/// The least and the greatest of some consecutive numbers.
pub type Range = [i64; 2];

/// Returns whether some of the numbers add up to `sum`, or `None` if they have too many sums to tell.
///
/// `bounds` has the total of the negative numbers and that of the positive ones, and none is further
/// from 0 than `largest`. So the answer often needs only the first few numbers.
pub fn is_sum(
    sum: i64,
    mut numbers: impl Iterator<Item = i64>,
    bounds: Range,
    largest: i64,
) -> Option<bool> {
    // The sums of the numbers so far, and the bounds of the sums of the rest.
    let (mut sums, [mut least, mut greatest]) = (vec![[0, 0]], bounds);
    loop {
        sums.retain(|[from, to]| (from + least..=to + greatest).contains(&sum));
        // Adding a number to a range that is as wide as that number leaves no gap.
        let reaches = |&[from, to]: &Range| (from..=to).contains(&sum) || to - from + 1 >= largest;
        if sums.is_empty() || sums.iter().any(reaches) {
            return Some(!sums.is_empty());
        } else if sums.len() > RANGES_MAX {
            return None;
        }
        let Some(number) = numbers.next() else { return Some(false) };
        (least, greatest) = (least - number.min(0), greatest - number.max(0));
        sums.extend(sums.clone().into_iter().map(|range| range.map(|it| it + number)));
        sums.sort();
        sums.dedup_by(|[from, to], [_, end]| {
            let touches = *from <= *end + 1;
            *end = if touches { *to.max(end) } else { *end };
            touches
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;

    fn decide(sum: i64, numbers: &[i64]) -> Option<bool> {
        let total = |part: fn(i64, i64) -> i64| numbers.iter().map(|it| part(*it, 0)).sum();
        let largest = numbers.iter().map(|it| it.abs()).max().unwrap_or(1);
        is_sum(sum, numbers.iter().copied(), [total(i64::min), total(i64::max)], largest)
    }

    #[test]
    fn agrees_with_trying_every_subset() {
        let mut rng = Rng(1);
        for _ in 0..300 {
            let (count, width) = (rng.below(9), 1 + rng.below(30) as i64);
            let shift = width / 2 * rng.below(2) as i64;
            let numbers = Vec::from_iter((0..count).map(|_| rng.below(width as _) as i64 - shift));
            let chosen = |subset: u32| (0..numbers.len()).filter(move |it| subset >> it & 1 == 1);
            let sums = (0..1 << count).map(|subset| chosen(subset).map(|it| numbers[it]).sum());
            let sums: Vec<i64> = sums.collect();
            for sum in -130..250 {
                assert_eq!(decide(sum, &numbers), Some(sums.contains(&sum)), "{sum} {numbers:?}");
            }
        }
    }

    #[test]
    fn gives_up_on_many_large_numbers() {
        let mut rng = Rng(1);
        let numbers = Vec::from_iter((0..40).map(|_| 1_000_000 * (1 + rng.below(999_999) as i64)));
        assert_eq!(decide(numbers.iter().sum::<i64>() / 2 + 1, &numbers), None);
    }
}
