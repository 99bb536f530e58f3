//! Random given states for the engines in which any valid values can be combined.

use interleave::protocols::Entry;
use interleave::sim::info::Params;
use interleave::sim::rng::Rng;

use super::{distinct, spaced};

type Lines = Option<Vec<String>>;

/// A line for most servers from `first` on.
fn most(first: u32, params: &Params, rng: &mut Rng, line: impl Fn(&mut Rng) -> String) -> Lines {
    let own = |node| rng.chance(750_000).then(|| format!("n{node} {}", line(rng)));
    Some((first..=params.servers).filter_map(own).collect())
}

/// A number up to `max`. Small ones are common, and so are ties and the bounds.
fn number(max: u64, rng: &mut Rng) -> u64 {
    match rng.below(8) {
        0 => max,
        1..4 => rng.between(0, max),
        _ => rng.below(4),
    }
}

fn some_of(words: &[&str], most: u64, rng: &mut Rng) -> String {
    spaced((0..rng.between(1, most)).map(|_| words[rng.below(words.len() as u64) as usize]))
}

pub fn weights(_: &Entry, params: &Params, rng: &mut Rng) -> Lines {
    Some(vec![format!("n2 weights {}", spaced((2..params.servers).map(|_| number(100, rng))))])
}

pub fn inputs(_: &Entry, params: &Params, rng: &mut Rng) -> Lines {
    most(1, params, rng, |rng| format!("input {}", rng.below(2)))
}

pub fn balances(_: &Entry, params: &Params, rng: &mut Rng) -> Lines {
    most(1, params, rng, |rng| format!("balance {}", number(1_000_000, rng)))
}

pub fn numbers(_: &Entry, params: &Params, rng: &mut Rng) -> Lines {
    most(1, params, rng, |rng| format!("number {}", number(1_000, rng)))
}

pub fn token(_: &Entry, _: &Params, rng: &mut Rng) -> Lines {
    Some(vec![format!("n1 token {}", number(1_000_000, rng))])
}

pub fn text(_: &Entry, _: &Params, rng: &mut Rng) -> Lines {
    Some(vec![format!("n1 text {}", some_of(&["to", "be", "or", "Not", "be,", "42"], 40, rng))])
}

pub fn topics(_: &Entry, params: &Params, rng: &mut Rng) -> Lines {
    let filters = ["news", "home/+", "\"#\"", "\"home/#\"", "+", "+/+", "sport"];
    most(3, params, rng, |rng| format!("topics {}", some_of(&filters, 3, rng)))
}

pub fn identifiers(entry: &Entry, params: &Params, rng: &mut Rng) -> Lines {
    let ids = distinct(params.servers.into(), 1 << params.count(entry.info, "bits"), rng)?;
    let own = |(node, id)| rng.chance(750_000).then(|| format!("n{node} id {id}"));
    Some((1..).zip(ids).filter_map(own).collect())
}

pub fn positions(entry: &Entry, params: &Params, rng: &mut Rng) -> Lines {
    let size = Some(params.count(entry.info, "size")).filter(|size| *size > 0).unwrap_or(360);
    let places = distinct(2 * u64::from(params.servers), size, rng)?;
    let keys = spaced(["x", "y", "z", "k1"].map(|key| format!("{key}={}", rng.below(size))));
    let mut lines = Vec::from_iter(rng.chance(500_000).then(|| format!("n1 keys {keys}")));
    let first = if entry.info.id == "cache_ring" { 2 } else { 0 };
    for (node, own) in (1..).zip(places.chunks(2)).skip(first) {
        let own = &own[..rng.below(3) as usize];
        lines.extend((!own.is_empty()).then(|| format!("n{node} place {}", spaced(own))));
    }
    Some(lines)
}

pub fn clocks(_: &Entry, params: &Params, rng: &mut Rng) -> Lines {
    let counts = Vec::from_iter((0..params.servers).map(|_| rng.below(5)));
    let mut lines = most(1, params, rng, |rng| format!("lamport {}", number(1_000_000, rng)))?;
    lines.extend(most(1, params, rng, |rng| {
        format!("{} {}", some_of(&["increment", "rate"], 1, rng), rng.between(1, 9))
    })?);
    for node in 0..counts.len() {
        let known = |(other, count): (usize, &u64)| match other == node {
            true => *count,
            false => rng.between(0, *count),
        };
        lines.push(format!(
            "n{} vector {}",
            node + 1,
            spaced(counts.iter().enumerate().map(known))
        ));
    }
    Some(lines)
}

pub fn rows(entry: &Entry, params: &Params, rng: &mut Rng) -> Lines {
    let row = |key| rng.chance(600_000).then(|| format!("n1 {key}={}", rng.below(3)));
    let mut lines = Vec::from_iter(["x", "y", "z", "w"].into_iter().filter_map(row));
    let word = if entry.info.id == "mvcc" { "numbers" } else { "timestamps" };
    let numbers = distinct(params.clients.into(), 20, rng)?.into_iter().map(|it| it + 1);
    lines.extend(rng.chance(500_000).then(|| format!("n1 {word} {}", spaced(numbers))));
    Some(lines)
}
