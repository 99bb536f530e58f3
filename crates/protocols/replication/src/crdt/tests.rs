//! Tests the data types without a cluster, with loss, duplicates and reordering.

use super::types::{Document, Letter, Update};
use interleave_model::types::NodeId;
use interleave_sim::rng::Rng;

const REPLICAS: u32 = 3;

/// The kinds of [`edit`] for the counter, both registers, the set, the text, and all of them together.
const TYPES: [&[u8]; 5] = [&[0], &[1], &[2, 3], &[4, 5, 5], &[0, 1, 2, 3, 4, 5, 5]];

/// 100,000 seeds for each data type. Edits of a single type conflict much more often than mixed ones.
fn runs() -> impl Iterator<Item = (u64, &'static [u8])> {
    (0..100_000 * TYPES.len() as u64).zip(TYPES.into_iter().cycle())
}

/// A random edit of a replica, of one of the given kinds.
fn edit(kinds: &[u8], document: &Document, me: NodeId, rng: &mut Rng) -> Update {
    let word = |rng: &mut Rng| ["a", "b", "c"][rng.below(3) as usize].into();
    let letters: Vec<_> = document.letters().map(|letter| letter.id).collect();
    match kinds[rng.below(kinds.len() as u64) as usize] {
        0 => Update::Like(rng.below(3) > 0),
        1 => {
            let seen = document.titles.seen.clone();
            Update::Title(document.stamp(me), (me, seen.next(me)), seen, word(rng))
        }
        2 => Update::Tag((me, document.tags.seen.next(me)), word(rng)),
        3 => {
            let tag = word(rng);
            Update::Untag(document.additions(&tag), tag)
        }
        4 if !letters.is_empty() => {
            Update::Erase(letters[rng.below(letters.len() as u64) as usize])
        }
        _ => {
            let place = rng.below(letters.len() as u64 + 1) as usize;
            let after = place.checked_sub(1).map(|place| letters[place]);
            Update::Type(Letter { id: document.stamp(me), after, letter: word(rng), erased: false })
        }
    }
}

/// Copies are merged after loss, repetition and reordering: old copies arrive late and more than once.
#[test]
fn states_converge_whatever_the_network_does() {
    for (seed, kinds) in runs() {
        let mut rng = Rng::new(seed);
        let mut replicas = vec![Document::new(REPLICAS); REPLICAS as usize];
        let mut sent: Vec<Document> = Vec::new();
        for _ in 0..12 {
            let at = rng.below(REPLICAS.into()) as usize;
            match rng.below(3) {
                0 => {
                    let update = edit(kinds, &replicas[at], NodeId(at as u32), &mut rng);
                    replicas[at].apply(NodeId(at as u32), &update, false);
                }
                1 => sent.push(replicas[at].clone()),
                _ if sent.is_empty() => {}
                _ => {
                    let copy = sent[rng.below(sent.len() as u64) as usize].clone();
                    replicas[at].merge(&copy, false);
                }
            }
        }
        let all = replicas.clone();
        for (place, replica) in replicas.iter_mut().enumerate() {
            // Each replica applies them in another order, and the first one twice.
            for step in 0..=all.len() {
                replica.merge(&all[(place + step) % all.len()], false);
            }
        }
        assert!(replicas.windows(2).all(|pair| pair[0] == pair[1]), "seed {seed}: {replicas:#?}");
    }
}

/// Updates arrive once, after those that their replica had seen. Then states and updates give the
/// same result.
#[test]
fn updates_in_causal_order_give_what_merged_states_give() {
    for (seed, kinds) in runs() {
        let mut rng = Rng::new(seed);
        let mut replicas = vec![Document::new(REPLICAS); REPLICAS as usize];
        let mut made: Vec<(NodeId, Vec<u64>, Update)> = Vec::new();
        let mut missing: Vec<Vec<usize>> = vec![Vec::new(); REPLICAS as usize];
        let mut steps = 0;
        while steps < 16 || missing.iter().any(|missing| !missing.is_empty()) {
            steps += 1;
            let at = rng.below(REPLICAS.into()) as usize;
            if steps < 16 && rng.below(2) == 0 {
                let me = NodeId(at as u32);
                let update = edit(kinds, &replicas[at], me, &mut rng);
                made.push((me, replicas[at].updates.clone(), update.clone()));
                replicas[at].apply(me, &update, false);
                let others = missing.iter_mut().enumerate().filter(|(other, _)| *other != at);
                others.for_each(|(_, missing)| missing.push(made.len() - 1));
                continue;
            }
            let updates = &replicas[at].updates;
            let ready = |place: &usize| made[*place].1.iter().zip(updates).all(|(a, b)| a <= b);
            let ready: Vec<usize> = missing[at].iter().copied().filter(ready).collect();
            if !ready.is_empty() {
                let place = ready[rng.below(ready.len() as u64) as usize];
                missing[at].retain(|other| *other != place);
                let (from, _, update) = &made[place];
                replicas[at].apply(*from, update, false);
            }
        }
        assert!(replicas.windows(2).all(|pair| pair[0] == pair[1]), "seed {seed}: {replicas:#?}");
    }
}
