//! Each setting of each part, with times and counts that follow from the text by hand. A message
//! takes 1 ms, so a call takes 2 ms more than its callee.

use super::{assert_near, check, count, run_to};
use interleave::types::SECOND;

/// Ten requests, at 0 s, 0.1 s and so on.
const TEN: &str = "at 0s load 10/s spacing=even\nat 0.95s load off";

#[test]
fn calls_run_in_sequence_in_parallel_or_without_waiting() {
    for (mode, latency) in [("sequence", 61), ("parallel", 39), ("async", 29)] {
        check(&format!(
            "service App\nservice A time=20ms\nservice B time=30ms\n\
             call Users > App\ncall App > A\ncall App > B mode={mode}\n{TEN}\n\
             expect at end load.max = {latency}ms\nexpect at end B.received = 10"
        ));
    }
}

#[test]
fn kinds_of_request_and_chances_have_their_shares() {
    let session = run_to(
        "request browse\nrequest search\nrequest buy share=20% does=write\n\
         service App workers=100\nservice Index\nservice Ads\nservice Feeds workers=100\ndatabase Orders\n\
         call Users > App\ncall App > Index for=search\ncall App > Ads chance=25%\n\
         call App > Orders for=buy\ncall App > Feeds for=buy,search times=3\n\
         network delay=1ms\nat 0s load 1000/s spacing=even",
        20 * SECOND,
    );
    for (node, field, share) in [
        ("Index", "received", 0.4),
        ("Ads", "received", 0.25),
        ("Orders", "writes", 0.2),
        ("Feeds", "received", 1.8),
    ] {
        assert_near(node, count(&*session, node, field) / 20_000.0, share, 0.04);
    }
}

#[test]
fn a_blocking_worker_waits_for_its_calls() {
    for (blocking, slowest) in [("on", 1_072), ("off", 199)] {
        check(&format!(
            "service App workers=1 blocking={blocking}\nservice Slow time=190ms\n\
             call Users > App\ncall App > Slow\n{TEN}\nexpect at end load.max = {slowest}ms"
        ));
    }
}

#[test]
fn guards_limit_the_attempts_at_a_failing_service() {
    for (guards, attempts) in [
        ("retries=2", 30),
        // The fifth failure leaves 5 tokens: three attempts, two, and then one for each request.
        ("retries=2 budget=on", 13),
        ("retries=2 breaker=5s", 10),
    ] {
        check(&format!(
            "service App {guards}\nservice Bad errors=100%\ncall Users > App\ncall App > Bad\n{TEN}\n\
             expect at end Bad.received = {attempts}\nexpect at end load.refused = 10"
        ));
    }
}

#[test]
fn backoff_doubles_and_an_optional_call_may_fail() {
    check(&format!(
        "service App\nservice Bad errors=100%\ncall Users > App\n\
         call App > Bad retries=2 backoff=100ms jitter=off optional=on\n{TEN}\n\
         expect at end load.max = {}ms\nexpect at end load.errors = 0",
        7 + 3 * 7 + 100 + 200
    ));
}

#[test]
fn a_bulkhead_limits_the_open_calls() {
    check(&format!(
        "service App timeout=5s\nservice Slow time=1500ms\ncall Users > App\n\
         call App > Slow bulkhead=3\n{TEN}\nexpect at end load.answered = 3\nexpect at end App.refused = 7"
    ));
}

#[test]
fn users_give_up_and_retry() {
    check(&format!(
        "users Users patience=50ms retries=3\nservice App time=60ms\ncall Users > App\n{TEN}\n\
         expect at end load.timed_out = 10\nexpect at end load.attempts = 40\n\
         expect at end load.served = 40"
    ));
}

#[test]
fn a_balancer_follows_its_weights_and_its_rate_limit() {
    check(
        "balancer Front policy=weighted limit=100\nservice Old\nservice New\ncall Users > Front\n\
         call Front > Old weight=9\ncall Front > New\nat 0s load 1000/s spacing=even\n\
         at 9.5005s load off\nexpect at end Old.received = 900\nexpect at end New.received = 100",
    );
}

#[test]
fn health_checks_take_a_crashed_server_out_and_back_in() {
    let design = |check: &str| {
        format!(
            "balancer Front check={check}\nservice App replicas=2\ncall Users > Front\n\
             call Front > App\nat 0s load 100/s spacing=even\nat 1s crash App-2\nat 5s restart App-2\n"
        )
    };
    check(
        &(design("200ms")
            + "expect at 4s load.recent.errors = 0\nexpect at 6s App-2.received > 30"),
    );
    check(&(design("off") + "expect at 4s load.recent.errors = 50"));
}

#[test]
fn a_dead_cache_is_skipped_and_comes_back_empty() {
    check(
        "request view\nservice App\ncache Cache\ndatabase Store\ncall Users > App\n\
         call App > Store cache=Cache\nat 0s load 100/s spacing=even keys=1\n\
         at 2s crash Cache\nat 4s restart Cache\nuntil 7s\n\
         expect at 1.9s Store.received <= 2\nexpect at 3.9s load.recent.max = 14ms\n\
         expect at end load.errors = 0\nexpect at end load.recent.max < 10ms\nexpect at end Cache.misses <= 2",
    );
}

#[test]
fn coalescing_turns_a_stampede_into_one_query() {
    for calls in ["call App > Store cache=Cache", "call App > Cache\ncall Cache > Store"] {
        for (coalesce, queries) in [("off", 5), ("on", 1)] {
            check(&format!(
                "request view\nservice App\ncache Cache coalesce={coalesce}\ndatabase Store time=450ms\n\
                 call Users > App\n{calls}\nat 0s load 10/s spacing=even keys=1\nat 0.95s load off\n\
                 expect at end Store.received = {queries}\nexpect at end load.answered = 10"
            ));
        }
    }
}

#[test]
fn a_value_expires_after_its_time_to_live() {
    check(
        "request view\ncache Edge ttl=1s\nservice App\ncall Users > Edge\ncall Edge > App\n\
         at 0s load 10/s spacing=even keys=1\nuntil 5s\nexpect at end App.received = 5",
    );
}

#[test]
fn one_cache_keeps_the_keys_of_two_callees_apart() {
    check(
        "request view\nservice App\ncache Cache\ndatabase A\ndatabase B\ncall Users > App\n\
         call App > A cache=Cache\ncall App > B cache=Cache\nat 0s load 10/s spacing=even keys=1\n\
         expect at end A.received = 1\nexpect at end B.received = 1\nexpect at end Cache.keys = 2",
    );
}

const HOT_KEYS: &str = "request view\nrequest edit does=write share=30%\nservice App workers=100\n\
                        call Users > App\nat 0s load 500/s keys=10\n";

#[test]
fn stale_reads_come_from_lagging_replicas() {
    for (settings, verdict) in
        [("lag=100ms", "violated"), ("lag=100ms reads=primary", "always"), ("sync=on", "always")]
    {
        check(&format!(
            "{HOT_KEYS}database Store replicas=2 {settings}\ncall App > Store\n\
             expect {verdict} read_your_writes"
        ));
    }
}

/// The stale set of Nishtala et al. (2013), §3.2.1.
#[test]
fn leases_keep_a_slow_reader_from_filling_in_an_old_value() {
    let verdicts = [("off", "violated read_your_writes"), ("on", "at end Users.stale_reads = 0")];
    for (coalesce, verdict) in verdicts {
        check(&format!(
            "{HOT_KEYS}cache Cache coalesce={coalesce}\ndatabase Store\ncall App > Store cache=Cache\n\
             at 0s network delay=1ms..20ms\nexpect {verdict}"
        ));
    }
}

#[test]
fn a_write_through_a_queue_is_acknowledged_before_it_can_be_read() {
    check(&format!(
        "{HOT_KEYS}queue Edits\nservice Writer time=50ms\ndatabase Store\ncall App > Store for=view\n\
         call App > Edits for=edit\ncall Edits > Writer\ncall Writer > Store\n\
         expect violated read_your_writes\nexpect always acknowledged_kept"
    ));
}

#[test]
fn failover_loses_acknowledged_writes_unless_they_are_synchronous() {
    for (sync, verdict) in [("off", "violated"), ("on", "always")] {
        check(&format!(
            "{HOT_KEYS}database Store replicas=1 sync={sync}\ncall App > Store\n\
             at 2s crash Store-1\nat 7s restart Store-1\nuntil 9s\nexpect {verdict} acknowledged_kept\n\
             expect at 3.9s Store-2 role replica\nexpect at 4.6s Store-2 role primary\n\
             expect at 6.9s load.recent.errors = 0\nexpect at end Store-1 role replica\n\
             expect at end Store-1.epoch = 2"
        ));
    }
}

#[test]
fn synchronous_writes_wait_for_a_dead_replica_unless_failover_drops_it() {
    for (failover, errors) in [("off", "> 100"), ("2s", "= 0")] {
        check(&format!(
            "{HOT_KEYS}database Store replicas=1 sync=on failover={failover}\ncall App > Store\n\
             at 1s crash Store-2\nuntil 7s\nexpect at end load.recent.errors {errors}"
        ));
    }
}

#[test]
fn a_replica_that_is_cut_only_from_its_primary_is_dropped_and_rejoins() {
    for link in ["Store-1 > Store-2", "Store-2 > Store-1", "Store-1 <> Store-2"] {
        let cut = format!(
            "{HOT_KEYS}database Store replicas=1 sync=on failover=1s\ncall App > Store\n\
             at 1s cut {link}\nexpect at 6s load.recent.errors = 0\n\
             at 8s crash Store-1\nuntil 11s\nexpect always acknowledged_kept\n"
        );
        check(&format!("{cut}expect at end Store-2 role replica"));
        check(&format!("{cut}at 6s heal\nexpect at end Store-2 role primary"));
    }
}

#[test]
fn a_synchronous_write_costs_the_round_trip_to_the_other_region() {
    // The replica needs a tenth of a query's 5 ms to apply the write.
    for (sync, latency) in [("off", 14.0), ("on", 104.5)] {
        check(&format!(
            "region Frankfurt\nregion Virginia\nbetween Frankfurt Virginia one_way=45ms\n\
             request edit does=write\nservice App in=Frankfurt\n\
             database Store replicas=1 sync={sync} in=Frankfurt,Virginia\n\
             call Users > App\ncall App > Store\n{TEN}\nexpect at end load.max = {latency}ms"
        ));
    }
}

#[test]
fn shards_divide_the_keys() {
    let session = run_to(
        "request edit does=write\ndatabase Store shards=4\ncall Users > Store\n\
         at 0s load 1000/s keys=10000",
        10 * SECOND,
    );
    for shard in ["A", "B", "C", "D"] {
        assert_near(shard, count(&*session, &format!("Store-{shard}1"), "writes"), 2_500.0, 0.1);
    }
}

#[test]
fn a_queue_keeps_its_messages_across_crashes_and_shows_their_age() {
    check(&format!(
        "queue Jobs redelivery=1s\nservice Worker\ncall Users > Jobs\ncall Jobs > Worker\n\
         at 0s crash Worker\n{TEN}\nat 3s crash Jobs\nat 4s restart all\nuntil 6s\n\
         expect at 2.001s Jobs.oldest = 2s\nexpect at end load.answered = 10\n\
         expect at end Jobs.handled = 10\nexpect at end Jobs.messages = 0"
    ));
}

#[test]
fn each_consumer_gets_each_message_until_it_is_a_dead_letter() {
    check(&format!(
        "queue Jobs deliveries=4\nservice Good\nservice Bad errors=100%\ncall Users > Jobs\n\
         call Jobs > Good\ncall Jobs > Bad\n{TEN}\nexpect at end Good.received = 10\n\
         expect at end Bad.received = 40\nexpect at end Jobs.dead_letters = 10"
    ));
}

#[test]
fn autoscaling_replaces_a_crashed_replica() {
    check(
        "service App replicas=2 max=3 startup=1s\ncall Users > App\nat 0s load 10/s\n\
         at 1s crash App-1\nuntil 6s\nexpect at 2s App-3 role absent\nexpect at 5s App-3 role backend\n\
         expect at end App-3.received > 0",
    );
}
