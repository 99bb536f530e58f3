//! Compares `overload`, `microservices` and `caching` with published figures, and tests the `given`
//! lines of a call graph.

use interleave::scenario::{parse, run};

/// Runs a scenario, whose `expect` lines must hold.
fn holds(lines: &str) {
    let parsed = parse(&format!("interleave 1\n{lines}\n"));
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics));
    let report = run::run(&scenario).expect("it starts");
    assert!(!report.outcomes.is_empty());
    assert_eq!(report.failures(), [""; 0], "{lines}");
}

/// The example of Bronson et al. (2021, §2.1): a capacity of 300 a second, one retry after 1 s, and
/// an outage of 10 s after which the delayed packets arrive.
fn metastable(settings: &str, rest: &str) {
    holds(&format!(
        "overload service=10ms workers=3 queue=10000 timeout=1s retries=1 {settings}\n\
         network delay=1ms\nat 5s hold n1 > n2\nat 15s heal\n{rest}"
    ));
}

#[test]
fn the_metastable_example_stays_down_at_560_a_second() {
    metastable(
        "",
        "at 0s load 280/s spacing=even\n\
         expect at 5s load.errors = 0\nexpect at 5s load.recent.answered >= 279\n\
         expect from 7s to 75s load.recent.answered = 0\n\
         expect at 30s load.recent.attempts >= 558\nexpect at 30s load.recent.attempts <= 562\n\
         expect at 75s load.recent.served = 300\nuntil 75s",
    );
}

#[test]
fn the_metastable_example_recovers_only_below_half_of_its_capacity() {
    let after_outage = "at 0s load 280/s spacing=even\nat 15s load";
    metastable(
        "",
        &format!(
            "{after_outage} 120/s\nat 110s load 280/s\n\
             expect at 115s load.recent.answered >= 279\nuntil 115s"
        ),
    );
    metastable(
        "",
        &format!(
            "{after_outage} 155/s\nexpect at 115s load.recent.answered = 0\n\
             expect at 115s Server.waiting > 6000\nuntil 115s"
        ),
    );
}

#[test]
fn shedding_deadlines_and_a_breaker_each_end_the_metastable_example() {
    for cure in ["shedding=on", "deadlines=on", "breaker=on"] {
        metastable(
            cure,
            "at 0s load 280/s spacing=even\nexpect at 45s load.recent.answered >= 279\nuntil 45s",
        );
    }
}

/// gRFC A6 with 10 tokens and a ratio of 0.1: the first four failures leave more than 5 tokens. From
/// zero, it takes 61 successes until a failure leaves more than 5 again.
#[test]
fn retries_follow_grpcs_tokens() {
    for (successes, retries) in [(60, 4), (61, 5)] {
        holds(&format!(
            "overload service=1ms budget=on\nnetwork delay=1ms\n\
             at 0s cut n1 > n2\nat 0s load 1/s spacing=even\nat 19.5s load off\n\
             expect at 25s Users.retries = 4\nexpect at 25s Users.token_tenths.n2 = 0\n\
             at 25s heal\nat 26s load 1/s\nat {}.5s cut n1 > n2\nat {}.5s load off\n\
             expect at 99s load.answered = {successes}\nexpect at 99s Users.retries = {retries}\n\
             until 99s",
            25 + successes,
            26 + successes,
        ));
    }
}

/// Dean and Barroso (2013): if 1 call in 100 is slow, 1 − 0.99ⁿ of the requests with n calls are,
/// which is 63 % for 100. Here a slow request is one that times out.
#[test]
fn fan_out_is_slow_as_often_as_dean_and_barroso_say() {
    for (calls, requests) in [(1, 10_000), (10, 2_000), (100, 1_000)] {
        let share = 1.0 - 0.99f64.powi(calls);
        let mean = share * f64::from(requests);
        let margin = 3.0 * (mean * (1.0 - share)).sqrt();
        let (least, most) = ((mean - margin) as u32, (mean + margin) as u32);
        holds(&format!(
            "microservices nodes=3 workers=10000 patience=900ms\nnetwork delay=1ms\n\
             given n2 calls n3*{calls}\ngiven n3 hiccup=1s one_in=100\n\
             at 0s load {}/s spacing=even\nat 9999.9ms load off\n\
             expect at 12s load.arrived = {requests}\n\
             expect at 12s load.timed_out >= {least}\nexpect at 12s load.timed_out <= {most}\n\
             until 12s",
            requests / 10
        ));
    }
}

/// The model of Jung, Berger and Balakrishnan, "Modeling TTL-based Internet Caches" (2003). With
/// Poisson arrivals, each miss is followed by λT hits on average. So 1 in 5 is a miss if λT is 4.
/// This is our derivation: only the abstract was available, which has the model but no formula.
#[test]
fn misses_follow_the_formula_for_a_time_to_live() {
    holds(
        "caching ttl=200ms query=100us\nnetwork delay=10us\nat 0s load 20/s keys=1\n\
         expect at 250s Cache.misses >= 970\nexpect at 250s Cache.misses <= 1030\n\
         expect at 250s Cache.hits >= 3800\nexpect at 250s Cache.hits <= 4200\nuntil 250s",
    );
}

/// Vattani, Chierichetti and Lowenstein, "Optimal Probabilistic Cache Stampede Prevention" (2015),
/// second-hand: 10 reads a second of an item that takes 3 s recompute it 30 times. The paper was
/// not available, so the example is from a quotation in a reader's notes.
#[test]
fn a_stampede_has_the_size_of_rate_times_query_time() {
    for (cure, reads) in [("", 30), ("coalescing=on", 2), ("leases=on", 1)] {
        holds(&format!(
            "caching query=2.99s workers=100 timeout=5s patience=5s {cure}\nnetwork delay=10us\n\
             at 0s load 10/s keys=1 spacing=even\n\
             expect at 9s Database.reads = {reads}\nexpect at 9s load.errors = 0\nuntil 9s"
        ));
    }
}

#[test]
fn a_given_graph_survives_a_crash_and_takes_the_time_of_its_slowest_path() {
    holds(
        "microservices nodes=5\nnetwork delay=1ms\n\
         given n2 time=500us calls n3 and n4 then n5\ngiven n3 time=0.02s\ngiven n4 time=7ms\n\
         given n5 time=2.5ms\nat 0.1s crash all\nat 0.2s restart all\nat 1s load 1/s spacing=even\n\
         expect at 3s load.mean = 29ms\nuntil 3s",
    );
}

/// The slowest path has 7 calls, each with 10 ms of work and 2 ms of travel.
#[test]
fn services_can_have_any_numbers() {
    holds(
        "microservices nodes=8\nnetwork delay=1ms\n\
         given n2 calls n8 then n7\ngiven n8 calls n3\ngiven n7 calls n5 and n4 then n6?\n\
         given n5 calls n3\ngiven n4 calls n3\nat 0s load 1/s spacing=even\n\
         expect at 3s load.errors = 0\nexpect at 3s load.mean = 84ms\nuntil 3s",
    );
}

#[test]
fn a_cycle_of_calls_fails_its_request_after_one_round() {
    holds(
        "microservices nodes=32\nnetwork delay=1ms\n\
         given n2 calls n32\ngiven n32 calls n3\ngiven n3 calls n32\n\
         at 0s load 1/s spacing=even\nat 0.5s load off\nexpect by 0.1s reached loop_detected\n\
         expect at 0.1s load.errors = 1\nexpect at 3s n3.received = 1\nuntil 3s",
    );
}

/// At a third of its speed, the server can do 3.3 calls a second.
#[test]
fn shedding_and_deadlines_keep_a_slow_server_useful() {
    for cure in ["shedding=on", "deadlines=on"] {
        holds(&format!(
            "overload {cure}\nnetwork delay=20ms\nat 0s load 8/s spacing=even\nat 1s slow n2 3x\n\
             expect from 8s to 20s load.recent.answered >= 3\nat 20s slow n2 50x\n\
             at 40s slow n2 1x\nexpect at 60s load.recent.answered >= 8\nuntil 60s"
        ));
    }
}

/// Brooker (2015): the waits are min(cap, base · 2ⁿ), here 0.5, 1, 2 and 2 s, each after a timeout of
/// 1 s.
#[test]
fn retries_leave_after_waits_that_double_up_to_their_cap() {
    let expects = [(1, 1_500), (2, 3_500), (3, 6_500), (4, 9_500)].map(|(retries, ms)| {
        format!(
            "expect at {}ms Users.retries = {}\nexpect at {}ms Users.retries = {retries}\n",
            ms - 1,
            retries - 1,
            ms + 1
        )
    });
    holds(&format!(
        "overload retries=4 backoff=exponential wait=500ms..2s\nat 0s crash n2\n\
         at 0s load 1/s spacing=even\nat 0.5s load off\n{}until 12s",
        expects.concat()
    ));
}

#[test]
fn a_bad_given_line_says_what_is_wrong() {
    for (lines, cause) in [
        ("n3 calls n1", "take no calls"),
        ("n3 calls n3", "cannot call itself"),
        ("n2 calls n9", "no service `n9`"),
        ("n2 calls", "expected a service"),
        ("n2 calls n3 then", "expected a service"),
        ("n2 calls n3 n4", "between `n3` and `n4`"),
        ("n2 calls n3 and n4 or n5", "cannot be mixed"),
        ("n2 calls n3 time=1ms", "before `calls`"),
        ("n2 calls n3*0", "from 1 to 200"),
        ("n2 calls n3*150 then n4*150", "at most 200"),
        ("n2 workers=0", "from 1 to 10000"),
        ("n2 time=5", "not a time"),
        ("n2 time=0s", "not a time"),
        ("n2 time=99999999999999999999s", "not a time"),
        ("n2 one_in=5", "hiccup=1s"),
        ("n2 speed=3", "no setting"),
        ("n1 workers=3", "stands for the users"),
    ] {
        let faults = parse(&format!("interleave 1\nmicroservices\ngiven {lines}\n")).diagnostics;
        assert!(faults.iter().any(|fault| fault.message.contains(cause)), "{lines}: {faults:?}");
    }
}
