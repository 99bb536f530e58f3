//! Where keys go, against vectors that others published, and against the bounds of the papers.

use interleave::protocols::blocks::placement::jump::{bucket, scaled};
use interleave::protocols::blocks::placement::maglev::{Permutation, populate};
use interleave::protocols::blocks::placement::measure::{Rival, Trial};
use interleave::protocols::blocks::placement::modulo::Modulo;
use interleave::protocols::blocks::placement::ring::Ring;
use interleave::protocols::blocks::placement::{Placement, Scheme, Server, hash, ketama};
use interleave::sim::rng::Rng;
use serde_json::Value;

use crate::published;

fn list(value: &Value) -> &[Value] {
    let list = value.as_array().map_or(&[][..], Vec::as_slice);
    assert!(!list.is_empty(), "{value} has no cases");
    list
}

fn number(value: &Value) -> u64 {
    let text = value.as_str().map(|text| text.parse().expect("a number"));
    text.or(value.as_u64()).unwrap_or_else(|| panic!("{value} is not a number"))
}

fn numbers(value: &Value) -> Vec<u32> {
    list(value).iter().map(|value| number(value) as u32).collect()
}

fn equal(count: u32) -> Vec<Server> {
    (0..count).map(|id| Server { id, weight: 1 }).collect()
}

#[test]
fn jump_hash_agrees_with_its_reference() {
    let file = published::json("jump_hash.json");
    for sequence in list(&file["bucket_sequences"]) {
        let key = number(&sequence["key"]);
        for (buckets, expected) in (1..).zip(numbers(&sequence["buckets_1_to_n"])) {
            assert_eq!(bucket(key, buckets), expected, "{key} in {buckets}");
        }
    }
    let golden = &file["guava_golden100"];
    for (key, expected) in (0..).zip(numbers(&golden["values"])) {
        assert_eq!(bucket(key, number(&golden["num_buckets"]) as u32), expected, "{key}");
    }
    for case in list(&file["misc"]) {
        let (key, buckets) = (number(&case["key"]), number(&case["buckets"]) as u32);
        assert_eq!(u64::from(bucket(key, buckets)), number(&case["expect"]), "{case}");
    }
}

/// The five lines of the paper, in the floating point that they are written in.
fn jump_as_published(mut key: u64, buckets: i64) -> i64 {
    let (mut bucket, mut next) = (-1, 0);
    while next < buckets {
        bucket = next;
        key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        next = ((bucket + 1) as f64 * ((1_i64 << 31) as f64 / ((key >> 33) + 1) as f64)) as i64;
    }
    bucket
}

#[test]
fn jump_hash_in_integers_rounds_as_floating_point_does() {
    let mut rng = Rng::new(3);
    for _ in 0..300_000 {
        let key = rng.below(u64::MAX);
        let digits = 1 + rng.below(31);
        let buckets = 1 + rng.below(1 << digits) as u32;
        let expected = jump_as_published(key, i64::from(buckets));
        assert_eq!(i64::from(bucket(key, buckets)), expected, "{key} in {buckets}");
    }
    // Where the divisor divides the bucket's number, the exact result is whole, and what rounding
    // makes of it decides: 49 · (2³¹ / 49) is less than 2³¹.
    let mut less = 0;
    for divisor in 1..3_000_u64 {
        for factor in (1..40).map(|times| times * divisor) {
            for divisor in [divisor, divisor << 7, divisor << 19] {
                let expected = factor as f64 * ((1_u64 << 31) as f64 / divisor as f64);
                assert_eq!(scaled(factor, divisor), expected as u64, "{factor}, {divisor}");
                less += u64::from((factor << 31) / divisor != expected as u64);
            }
        }
    }
    assert!(less > 1_000, "rounding was not put to the test");
}

#[test]
fn the_ketama_ring_agrees_with_its_reference() {
    let file = published::json("ketama.json");
    let test = &file["distribution_test"];
    let names: Vec<&str> = list(&test["servers"]).iter().filter_map(Value::as_str).collect();
    let weight = number(&test["weight_each"]) as u32;
    let servers: Vec<(&str, u32)> = names.iter().map(|name| (*name, weight)).collect();
    let ring = ketama::ring(&servers);
    assert_eq!(ring.tokens().len() as u64, number(&test["ring_points"]));
    let keys = test["keys"].as_str().expect("a range of keys");
    let (first, last) = keys.split_once(" .. ").expect("from .. to");
    let prefix = first.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let end = |key: &str| key[prefix.len()..].parse::<u64>().expect("a number");
    let mut counts = vec![0; names.len()];
    for key in end(first)..=end(last) {
        counts[ring.owner(ketama::key(&format!("{prefix}{key}"))) as usize] += 1;
    }
    for (name, count) in names.iter().zip(counts) {
        assert_eq!(number(&test["expected_counts"][name]), count, "{name}");
    }
}

#[test]
fn the_maglev_table_is_filled_as_in_the_paper() {
    let file = published::json("maglev.json");
    for case in list(&file["cases"]) {
        let size = number(&case["M"]) as u32;
        let wishes = list(&case["permutations"]).iter().map(numbers).map(|wishes| {
            let skip = (wishes[1] + size - wishes[0]) % size;
            let permutation = Permutation { offset: wishes[0], skip };
            let all: Vec<u32> = (0..size).map(|which| permutation.nth(which, size)).collect();
            assert_eq!(all, wishes);
            (permutation, 1)
        });
        let mut wishes: Vec<(Permutation, u32)> = wishes.collect();
        assert_eq!(populate(size, &wishes), numbers(&case["lookup_all"]), "{case}");
        let gone = number(&case["remove"]) as usize;
        wishes.remove(gone);
        let after = populate(size, &wishes).into_iter();
        let after: Vec<u32> = after.map(|it| it + u32::from(it as usize >= gone)).collect();
        assert_eq!(after, numbers(&case["lookup_after"]), "{case}");
    }
}

#[test]
fn as_many_keys_move_as_arithmetic_says() {
    // With `hash mod N`, a key stays only if both remainders are equal.
    for (from, to, (over, under)) in
        [(3, 4, (3, 4)), (4, 5, (4, 5)), (10, 11, (10, 11)), (3, 6, (1, 2))]
    {
        let (before, after) = (Modulo::new(&equal(from)), Modulo::new(&equal(to)));
        // Enough keys for every pair of remainders to occur equally often.
        let keys = u64::from(from * to);
        let moved = (0..keys).filter(|key| before.owner(*key) != after.owner(*key)).count();
        assert_eq!(moved as u64 * under, keys * over, "from {from} to {to} servers");
    }
    // "1/(n+1) of the keys move when a node is added to n equal nodes, all of them to the new
    // node".
    for scheme in [Scheme::Ring, Scheme::Rendezvous, Scheme::Jump] {
        let (before, after) = (scheme.place(&equal(9), 500), scheme.place(&equal(10), 500));
        let mut moved = 0;
        for key in (0..50_000_u64).map(|key| hash(&key.to_le_bytes(), 5)) {
            if before.owner(key) != after.owner(key) {
                assert_eq!(after.owner(key), 9, "{}", scheme.word());
                moved += 1;
            }
        }
        assert!((4_300..5_700).contains(&moved), "{}: {moved}", scheme.word());
    }
}

#[test]
fn every_rival_keeps_the_bounds_of_its_paper() {
    for servers in [3, 10, 50] {
        let trial = Trial { keys: 60_000, servers };
        for rival in Rival::ALL {
            let (figures, word) = (rival.measure(trial), rival.word());
            let (joined, fullest) = (rival.joined_at_most(trial), rival.fullest_at_most(trial));
            assert!(figures.joined <= joined.most, "{word} on {servers}: {figures:?} {joined:?}");
            assert!(
                figures.fullest <= fullest.most,
                "{word} on {servers}: {figures:?} {fullest:?}"
            );
            // Apart from chance, at least the newcomer's share of the keys moves.
            let least = 1_000_000 / u64::from(servers + 1);
            assert!(figures.joined > least * 7 / 10, "{word} on {servers}: {figures:?}");
        }
    }
}

#[test]
fn a_heavier_server_has_more_in_every_scheme() {
    let servers = [1, 1, 3, 1].iter().zip(0..).map(|(&weight, id)| Server { id, weight });
    let servers: Vec<Server> = servers.collect();
    for scheme in Scheme::ALL {
        let placement = scheme.place(&servers, 200);
        let keys = (0..20_000_u64).map(|key| hash(&key.to_le_bytes(), 11));
        let heavy = keys.filter(|key| placement.owner(*key) == 2).count();
        assert!((8_500..11_500).contains(&heavy), "{}: {heavy} of 20000", scheme.word());
    }
}

#[test]
fn every_scheme_finds_as_many_different_owners_as_there_are() {
    for scheme in Scheme::ALL {
        for servers in 1..6 {
            let placement = scheme.place(&equal(servers), 8);
            for key in (0..200_u64).map(|key| hash(&key.to_le_bytes(), 2)) {
                let mut owners = placement.owners(key, 3);
                assert_eq!(owners[0], placement.owner(key));
                owners.sort_unstable();
                owners.dedup();
                assert_eq!(owners.len() as u32, servers.min(3), "{}", scheme.word());
            }
        }
    }
}

#[test]
fn the_ring_does_not_depend_on_the_order_of_servers() {
    let (mut one, ring) = (equal(7), Ring::of(&equal(7), 16));
    one.reverse();
    assert_eq!(Ring::of(&one, 16), ring);
}
