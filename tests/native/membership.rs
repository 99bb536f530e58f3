//! Failure detectors, gossip and elections against numbers that others have published.
//!
//! The figures of Das et al. and Demers et al. are unconfirmed: they were not compared with the
//! papers' text.
#![expect(clippy::disallowed_methods, reason = "expected values are computed natively only")]

use interleave::protocols::membership::detectors::arrivals::{Arrivals, PHI, phi};
use interleave::protocols::membership::gossip::{self, Gossip};
use interleave::protocols::membership::swim::timeouts::{duration, suspicion, transmissions};
use interleave::protocols::membership::swim::{self, PERIOD, Swim};
use interleave::scenario::{Scenario, parse};
use interleave::sim::command;
use interleave::sim::info::{ParamValue, Params};
use interleave::sim::protocol::{Cx, Effect, Protocol, TimerTag};
use interleave::sim::rng::Rng;
use interleave::sim::session::{Recovery, Session, Watch};
use interleave::view::{MILLISECOND, NodeId, NodeNames, SECOND, Value as Field};
use serde_json::Value;

use crate::published;

fn list(value: &Value) -> &[Value] {
    let list = value.as_array().map_or(&[][..], Vec::as_slice);
    assert!(!list.is_empty(), "{value} has no cases");
    list
}

fn real(value: &Value) -> f64 {
    value.as_f64().unwrap_or_else(|| panic!("{value} is not a number"))
}

fn whole(value: &Value) -> u64 {
    value.as_u64().unwrap_or_else(|| panic!("{value} is not a whole number"))
}

/// φ at a time, for gaps of that mean and standard deviation, in any unit.
fn phi_at(time: f64, mean: f64, deviation: f64) -> f64 {
    let late = ((time - mean) * 1_000.0) as i64;
    phi(late, (deviation * 1_000.0) as u64) as f64 / PHI as f64
}

fn near(found: f64, expected: f64, tolerance: f64, what: &str) {
    assert!((found - expected).abs() <= tolerance, "{what}: {found}, expected {expected}");
}

#[test]
fn phi_agrees_with_akka() {
    let file = published::json("phi_accrual.json");
    let table = &file["phi_table"];
    let (mean, deviation) = (real(&table["mean_ms"]), real(&table["stddev_ms"]));
    for case in list(&table["values"]) {
        let found = phi_at(real(&case[0]), mean, deviation);
        near(found, real(&case[1]), real(&table["tolerance"]), &case.to_string());
    }
    for case in list(&file["cdf_table"]["values"]) {
        let found = phi_at(real(&case[0]), real(&case[1]), real(&case[2]));
        near(1.0 - 10_f64.powf(-found), real(&case[3]), real(&case[4]), &case.to_string());
    }
    for case in list(&file["extremes"]) {
        let found = phi_at(real(&case["t"]), real(&case["mean"]), real(&case["sd"]));
        let tolerance = case["tol"].as_f64().unwrap_or_default();
        near(found, real(&case["phi"]), tolerance, &case.to_string());
    }
}

#[test]
fn the_window_of_arrivals_agrees_with_akka() {
    let file = published::json("phi_accrual.json");
    for case in list(&file["stats"]) {
        let samples = case["samples"].as_array().or(case["push"].as_array()).expect("samples");
        let window = case["max_samples"].as_u64().unwrap_or(1_000);
        let mut arrivals = Arrivals::default();
        samples.iter().for_each(|gap| arrivals.learn(whole(gap) * MILLISECOND, window));
        let mean = arrivals.spread(0).mean as f64 / 1e3;
        near(mean, real(&case["mean"]), 0.001, &case.to_string());
        near(arrivals.variance() as f64 / 1e6, real(&case["variance"]), 0.001, &case.to_string());
    }
    let first = Arrivals::expected(SECOND, 0);
    let level = |arrivals: &Arrivals, now: u64, least: u64| {
        let (spread, latest) = (arrivals.spread(least), arrivals.latest.expect("a heartbeat"));
        phi(now as i64 - latest as i64 - spread.mean as i64, spread.deviation) as f64 / PHI as f64
    };
    let mut checked = 0;
    for case in list(&file["scenarios"]) {
        for (time, expected) in case["phi_at"].as_object().into_iter().flatten() {
            let now = time.parse::<u64>().expect("a time") * MILLISECOND;
            let (found, expected) = (level(&first, now, 0), expected.as_str().expect("a text"));
            let number = |text: &str| text.trim().parse::<f64>().expect("a number");
            match expected.split_once("+-") {
                Some((middle, by)) => near(found, number(middle), number(by), time),
                None => {
                    assert!(found > number(expected.trim_start_matches('>')), "{time}: {found}")
                }
            }
            checked += 1;
        }
        let Some(states) = case["available_at"].as_object() else { continue };
        let mut arrivals = first.clone();
        for beat in list(&case["heartbeats_at"]).iter().skip(1) {
            arrivals.heartbeat(whole(beat) * MILLISECOND, 1_000);
        }
        for (time, available) in states {
            let now = time.parse::<u64>().expect("a time") * MILLISECOND;
            let found = level(&arrivals, now, whole(&case["min_sd_ms"]) * MILLISECOND);
            assert_eq!(found < real(&case["threshold"]), *available, "at {time} φ is {found}");
            checked += 1;
        }
    }
    assert!(checked >= 5, "only {checked} cases");
}

#[test]
fn swim_has_the_timeouts_of_memberlist() {
    let file = published::json("memberlist.json");
    for case in list(&file["remaining_suspicion"]["cases"]) {
        let [confirmed, enough, elapsed, shortest, longest] =
            [0, 1, 2, 3, 4].map(|place| whole(&case[place]));
        let (shortest, longest) = (shortest * SECOND, longest * SECOND);
        let lasts = duration(confirmed as u32, enough as u32, shortest, longest);
        let left = lasts as i64 / 1_000 - elapsed as i64 * 1_000;
        assert_eq!(Some(left), case[5].as_i64(), "{case}");
    }
    let timeout = &file["suspicion_timeout"];
    let period = whole(&timeout["interval_ms"]) * MILLISECOND;
    for (members, expected) in timeout["expect_ms_per_mult_unit"].as_object().expect("cases") {
        let found = suspicion(1, members.parse().expect("a number"), period) / MILLISECOND;
        assert_eq!(found, whole(expected), "{members} members");
    }
    for case in list(&file["retransmit_limit"]["cases"]) {
        let found = transmissions(whole(&case[0]), whole(&case[1]) as u32);
        assert_eq!(found, whole(&case[2]), "{case}");
    }
}

/// Handlers of single nodes, without a network.
struct Handlers<P: Protocol> {
    protocol: P,
    names: NodeNames,
    states: Vec<P::State>,
    rng: Rng,
}

impl<P: Protocol> Handlers<P> {
    fn new(servers: u32, values: &[(&str, ParamValue)], seed: u64) -> Handlers<P> {
        let mut params = Params { servers, ..Params::defaults(P::INFO) };
        for (name, value) in values {
            let place = P::INFO.params.iter().position(|param| param.name == *name);
            params.values[place.expect("a parameter")] = *value;
        }
        let names = NodeNames { servers, clients: 0 };
        let protocol = P::new(&params);
        let states = names.servers().map(|node| protocol.init(node)).collect();
        let mut handlers = Handlers { protocol, names, states, rng: Rng::new(seed) };
        for node in names.servers() {
            handlers.run(node, |protocol, state, cx| protocol.on_start(state, cx));
        }
        handlers
    }

    /// Runs a handler of a node, and returns what it sends.
    fn run(
        &mut self,
        node: NodeId,
        handler: impl FnOnce(&P, &mut P::State, &mut Cx<'_, P>),
    ) -> Vec<(NodeId, P::Msg)> {
        let mut effects = Vec::new();
        let mut cx = Cx::new(node, self.names, 0, &mut self.rng, false, &mut effects);
        handler(&self.protocol, &mut self.states[node.index()], &mut cx);
        let sent = effects.into_iter().filter_map(|effect| match effect {
            Effect::Send(to, msg) => Some((to, msg)),
            _ => None,
        });
        sent.collect()
    }
}

/// Das et al. 2002: with n members, the expected time until some member probes a
/// crashed one is 1 / (1 − (1 − 1/(n−1))ⁿ⁻¹) periods, which tends to e / (e − 1).
#[test]
fn a_crashed_member_is_probed_after_e_over_e_minus_one_periods() {
    const RUNS: u32 = 10_000;
    let random = ("order", ParamValue::Choice("random"));
    let mut group = Handlers::<Swim>::new(64, &[random], 1);
    let mut periods = 0;
    for run in 0..RUNS {
        let crashed = NodeId(run % 64);
        loop {
            periods += 1;
            let mut probed = false;
            for node in group.names.servers().filter(|node| *node != crashed) {
                group.run(node, |swim, state, cx| swim.on_timer(state, PERIOD, cx));
                let probe = group.states[node.index()].probe().expect("a probe");
                probed |= probe.target == crashed;
            }
            if probed {
                break;
            }
        }
    }
    let mean = f64::from(periods) / f64::from(RUNS);
    let expected = std::f64::consts::E / (std::f64::consts::E - 1.0);
    near(mean / expected, 1.0, 0.02, "periods");
}

/// Das et al. 2002: members that are probed in turn are each probed within 2n − 1
/// periods.
#[test]
fn members_probed_in_turn_wait_for_less_than_two_rounds() {
    let mut group = Handlers::<Swim>::new(16, &[], 2);
    let (mut last, mut longest) = ([0; 16], 0);
    for period in 1..2_000 {
        group.run(NodeId(0), |swim, state, cx| swim.on_timer(state, PERIOD, cx));
        let target = group.states[0].probe().expect("a probe").target;
        longest = longest.max(period - std::mem::replace(&mut last[target.index()], period));
    }
    assert!((16..=2 * 16 - 1).contains(&longest), "{longest} periods");
}

#[test]
fn a_member_relays_every_answer_until_its_asker_has_long_given_up() {
    let (helper, target) = (NodeId(0), NodeId(1));
    let mut group = Handlers::<Swim>::new(64, &[], 3);
    let receive = |group: &mut Handlers<Swim>, from, msg| {
        group.run(helper, |swim, state, cx| swim.on_message(state, from, msg, cx))
    };
    // The helper numbers its probes from 1. Each of 62 members asks twice.
    for asker in (2..64).chain(2..64) {
        receive(&mut group, NodeId(asker), swim::Msg::PingReq(7, target, Vec::new()));
    }
    let relayed = receive(&mut group, target, swim::Msg::Ack(1, Vec::new()));
    assert!(matches!(relayed[..], [(NodeId(2), swim::Msg::Ack(7, _))]), "{relayed:?}");

    for _ in 0..10 {
        group.run(helper, |swim, state, cx| swim.on_timer(state, PERIOD, cx));
    }
    assert!(receive(&mut group, target, swim::Msg::Ack(2, Vec::new())).is_empty());
}

#[test]
fn only_mutual_deaths_are_beyond_the_repair_of_swim() {
    for (lines, expected) in [
        ("at 1s partition n1 n2 | n3 n4\nat 5s heal", (false, true)),
        ("flaw no_refutation\nat 0.5s pause n3 for 700ms", (false, false)),
        ("at 0.5s pause n3 for 700ms", (true, false)),
    ] {
        let scenario = scenario(&format!("interleave 1\nswim nodes=4\n{lines}\nuntil 30s\n"));
        let mut session = scenario.start(Watch::RAW).expect("it starts");
        session.run_to(scenario.until, 100_000);
        let found = (session.recovery() == Recovery::Complete, session.is_beyond_repair());
        assert_eq!(found, expected, "{lines}");
    }
}

#[test]
fn settings_that_cannot_work_have_a_warning() {
    for (line, parameter) in [
        ("detectors interval=300ms", Some("timeout")),
        ("detectors interval=300ms detector=phi", None),
        ("swim period=30ms", Some("period")),
        ("election alive=400ms", Some("silence")),
        ("election answer=10ms", Some("answer")),
        // Its only warning is that the ring has no use for it.
        ("election answer=10ms algorithm=ring", Some("answer")),
        ("locks work=400ms..500ms", Some("lease")),
        ("coordination session=30ms", Some("session")),
        ("coordination session=90ms", Some("session")),
        ("split_brain beat=300ms write=300ms", Some("silence")),
        ("split_brain beat=300ms", None),
    ] {
        let warnings = scenario(&format!("interleave 1\n{line}\n")).warnings();
        let named = warnings.iter().filter_map(|warning| warning.split('`').nth(1));
        assert_eq!(Vec::from_iter(named), Vec::from_iter(parameter), "{line}");
    }
}

/// Demers et al. 1987: a rumour among 1,000 sites, with feedback and counters. The share
/// of sites that never hear it, and the messages for each site.
#[test]
fn rumours_leave_out_as_many_as_in_the_paper() {
    const SITES: u32 = 1_000;
    const RUNS: u32 = 20;
    let names = NodeNames { servers: SITES, clients: 0 };
    let publish = command::read(Gossip::INFO, names, Some(NodeId(0)), &["publish"]);
    let publish = publish.expect("a command");
    for (k, residue, traffic) in [(1, 0.18, 1.7), (2, 0.037, 3.3), (3, 0.011, 4.5)] {
        let (mut missed, mut sent) = (0, 0);
        for run in 0..RUNS {
            let style = ("style", ParamValue::Choice("rumour"));
            let k = ("lose_interest", ParamValue::Count(k));
            let mut sites = Handlers::<Gossip>::new(SITES, &[style, k], run.into());
            sites.run(NodeId(0), |gossip, state, cx| gossip.on_command(state, &publish, cx));
            loop {
                let rumours = rumour_cycle(&mut sites);
                sent += rumours;
                if rumours == 0 {
                    break;
                }
            }
            missed += names.servers().filter(|site| !knows(&sites, *site)).count();
        }
        let all = f64::from(SITES * RUNS);
        near(missed as f64 / all, residue, residue * 0.2, &format!("residue with k = {k}"));
        near(f64::from(sent) / all, traffic, traffic * 0.05, &format!("traffic with k = {k}"));
    }
}

fn knows(sites: &Handlers<Gossip>, site: NodeId) -> bool {
    sites.protocol.view(&sites.states[site.index()], sites.names).role != "uninformed"
}

/// Runs one cycle as the paper simulates it: all sites send at once, and a rumour was new to a site
/// if it was new at the start of the cycle. Returns the number of messages.
fn rumour_cycle(sites: &mut Handlers<Gossip>) -> u32 {
    const ROUND: TimerTag = TimerTag(0);
    let knew: Vec<bool> = sites.names.servers().map(|site| knows(sites, site)).collect();
    let mut rumours = Vec::new();
    for site in sites.names.servers() {
        let sent = sites.run(site, |gossip, state, cx| gossip.on_timer(state, ROUND, cx));
        rumours.extend(sent.into_iter().map(|(to, rumour)| (site, to, rumour)));
    }
    let count = rumours.len() as u32;
    for (from, to, rumour) in rumours {
        sites.run(to, |gossip, state, cx| gossip.on_message(state, from, rumour, cx));
        let feedback = gossip::Msg::Feedback(vec![(NodeId(0), knew[to.index()])]);
        sites.run(from, |gossip, state, cx| gossip.on_message(state, to, feedback, cx));
    }
    count
}

fn scenario(text: &str) -> Scenario {
    let parsed = parse(text);
    parsed.scenario.unwrap_or_else(|| panic!("{:?}\n{text}", parsed.diagnostics))
}

/// Pittel 1987: push gossip takes log₂ n + ln n + O(1) rounds.
#[test]
fn push_gossip_takes_as_many_rounds_as_pittel_says() {
    const RUNS: u32 = 150;
    for servers in [8, 16, 32, 64] {
        let mut rounds = 0;
        for seed in 0..RUNS {
            let scenario = scenario(&format!(
                "interleave 1\ngossip nodes={servers} style=push interval=1s\nseed {seed}\n\
                 network delay=1ms\nat 0.5s n1 publish\nuntil 60s\n"
            ));
            let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
            let everyone = |session: &dyn Session| {
                let known = session.verdicts().into_iter();
                let mut known = known.filter(|it| it.property.id == "everyone_knows");
                known.next().is_some_and(|verdict| verdict.finding.is_some())
            };
            let mut round = 0;
            while !everyone(&*session) {
                round += 1;
                assert!(round < 60, "{servers} servers, seed {seed}");
                session.run_to(round * SECOND + SECOND / 2, 1_000_000);
            }
            rounds += round as u32;
        }
        let (mean, n) = (f64::from(rounds) / f64::from(RUNS), f64::from(servers));
        near(mean, n.log2() + n.ln(), 1.5, &format!("{servers} servers"));
    }
}

/// Runs one ring election in which all servers take part, and counts its messages and those that
/// announce the winner.
fn ring_election(numbers: &[u32]) -> (i64, i64) {
    let given =
        numbers.iter().zip(1..).map(|(number, node)| format!("given n{node} number {number}\n"));
    let scenario = scenario(&format!(
        "interleave 1\nelection nodes={} algorithm=ring silence=100ms alive=1s\n\
         network delay=1ms\n{}until 1s\n",
        numbers.len(),
        given.collect::<String>(),
    ));
    let mut session = scenario.start(Watch::RAW).expect("it starts");
    session.run_to(190 * MILLISECOND, 100_000);
    let sum = |name: &str| {
        let nodes = session.names().servers().map(|node| session.node(node).view);
        let counts = nodes.map(|view| match view.field(name).map(|field| &field.value) {
            Some(Field::Int(count)) => *count,
            other => panic!("{name} is {other:?}"),
        });
        counts.sum()
    };
    (sum("elections_sent"), sum("announcements_sent"))
}

/// Chang and Roberts 1979: 2n − 1 messages at best, n(n + 1)/2 at worst, n·Hₙ on average.
#[test]
fn ring_elections_cost_what_chang_and_roberts_say() {
    for n in 2..=16_u32 {
        let rising: Vec<u32> = (1..=n).collect();
        let falling: Vec<u32> = (1..=n).rev().collect();
        let n = i64::from(n);
        assert_eq!(ring_election(&rising), (2 * n - 1, n));
        assert_eq!(ring_election(&falling), (n * (n + 1) / 2, n));
    }
    // Over all n! orders, the average n·Hₙ is exact.
    for n in 2..=6_u32 {
        let orders = orders(n);
        let count = orders.len() as i64;
        let sum: i64 = orders.iter().map(|order| ring_election(order).0).sum();
        let n = i64::from(n);
        assert_eq!(sum, n * (1..=n).map(|place| count / place).sum::<i64>(), "{n} servers");
    }
}

/// Returns every order of the numbers from 1 to `n`.
fn orders(n: u32) -> Vec<Vec<u32>> {
    if n == 0 {
        return vec![Vec::new()];
    }
    let with_last = |shorter: Vec<u32>| {
        (0..=shorter.len()).map(move |place| {
            let mut order = shorter.clone();
            order.insert(place, n);
            order
        })
    };
    orders(n - 1).into_iter().flat_map(with_last).collect()
}
