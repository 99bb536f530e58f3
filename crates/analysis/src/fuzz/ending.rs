//! The end of a random scenario: a quiet phase, and a limit on the number of events.

use interleave_model::types::{MILLISECOND, Time};
use interleave_scenario::Scenario;
use interleave_scenario::limits::MAX_TIME;
use interleave_sim::Curve;
use interleave_sim::action::{Action, LinkChange, Moment, Rule, RuleEffect, Scheduled, Target};
use interleave_sim::load::{Load, Slowdown};
use interleave_sim::recovery::PROMPT;
use interleave_sim::session::{LinkConditions, Outcome, Session, Setup, Watch};

/// Ends every fault and the load at the current end of the scenario.
pub fn end_faults(scenario: &mut Scenario) {
    let LinkConditions { delay, loss_ppm, duplicate_ppm, .. } = LinkConditions::default();
    let calm = LinkChange {
        delay: Some(delay),
        loss_ppm: Some(loss_ppm),
        duplicate_ppm: Some(duplicate_ppm),
        fifo: None,
    };
    let (restart, resume) = (Action::Restart(Target::All), Action::Resume(Target::All));
    let moment = Moment { at: scenario.until, slot: 0 };
    let mut actions = vec![restart, resume, Action::Heal, Action::Network(calm)];
    let script = &mut scenario.setup.script;
    if script.iter().any(|it| matches!(it.action, Action::Slow(..))) {
        actions.push(Action::Slow(Target::All, Slowdown::NONE));
    }
    if script.iter().any(|it| matches!(it.action, Action::Load(_))) {
        actions.push(Action::Load(Load::at(0)));
    }
    script.extend(actions.into_iter().map(|action| Scheduled { moment, action, recorded: false }));
}

/// Lets the run continue until the cluster should have recovered.
pub fn await_recovery(scenario: &mut Scenario) {
    let Scenario { entry, setup, until, .. } = scenario;
    let arrived = (*until).max(last_disturbance(setup) + longest_delay(setup));
    let patience = setup.clients.patience(setup.params.servers);
    let recovery = setup.stretched(entry.recovery_time_of(setup), PROMPT);
    *until = MAX_TIME.min(arrived + recovery + patience);
}

/// Lets the run continue while the clients work through the requests that they have queued, for at
/// most `events` events in all.
pub fn await_answers(scenario: &mut Scenario, events: u64) {
    if scenario.names().clients == 0 {
        return;
    }
    let Ok(mut session) = scenario.start(Watch::RAW) else { return };
    let Setup { params, clients, .. } = &scenario.setup;
    let patience = scenario.entry.recovery_time(params) + clients.patience(params.servers);
    let mut open_before = usize::MAX;
    while reaches(&mut *session, scenario.until, events) {
        let open = session.calls().iter().filter(|call| call.outcome == Outcome::Open).count();
        if open == 0 || open == open_before || scenario.until + patience > MAX_TIME {
            return;
        }
        open_before = open;
        scenario.until += patience;
    }
}

/// Ends the scenario early if it has more than `events` events. Fast timers in a large cluster can
/// otherwise make a single seed take minutes.
pub fn limit_events(scenario: &mut Scenario, events: u64) {
    let Ok(mut session) = scenario.start(Watch::RAW) else { return };
    if !reaches(&mut *session, scenario.until, events) {
        scenario.until = session.now().max(1);
        cut_script(&mut scenario.setup.script, scenario.until);
    }
}

/// Runs up to a time. Returns false if the run has more than `events` events before it.
fn reaches(session: &mut dyn Session, until: Time, events: u64) -> bool {
    let left = events.saturating_sub(session.step_count());
    session.run_to(until, left) < left
}

/// Removes what happens from `until` on.
pub fn cut_script(script: &mut Vec<Scheduled>, until: Time) {
    script.retain(|scheduled| scheduled.moment.at < until);
    for scheduled in script {
        if let Action::Rule(rule) = &mut scheduled.action {
            rule.until = rule.until.min(until);
        }
    }
}

/// The time at which the last action ends, without the clients' requests.
pub fn last_disturbance(setup: &Setup) -> Time {
    let ends = setup.script.iter().map(|scheduled| match &scheduled.action {
        Action::Request { .. } => 0,
        Action::Rule(rule) => rule.until,
        _ => scheduled.moment.at,
    });
    let load_settles = Curve::all(&setup.script).last().map(|curve| curve.end().0);
    ends.chain(load_settles).max().unwrap_or(0)
}

/// How long after [`last_disturbance`] a late message can still arrive; 0 if no message is late.
pub fn longest_delay(setup: &Setup) -> Time {
    let (mut on_links, mut by_actions) = (setup.network.delay.longest(), 0);
    let mut rules = Vec::new();
    for Scheduled { moment, action, .. } in &setup.script {
        match action {
            Action::Link(.., change) | Action::Network(change) => {
                on_links = on_links.max(change.delay.map_or(0, |delay| delay.longest()));
            }
            Action::Delay(_, by) => by_actions += by,
            Action::Rule(rule @ Rule { effect: RuleEffect::Delay(by), .. }) => {
                rules.push((moment.at, rule, *by));
            }
            _ => {}
        }
    }

    // The delays of all rules that match a message add up.
    let arrivals = rules.iter().map(|&(_, rule, _)| {
        let active = rules.iter().filter(|(at, other, _)| {
            let same_link =
                may_overlap(&rule.from, &other.from) && may_overlap(&rule.to, &other.to);
            same_link && *at < rule.until && rule.until <= other.until
        });
        rule.until + active.map(|(.., by)| by).sum::<Time>()
    });
    let by_rules = arrivals.max().unwrap_or(0).saturating_sub(last_disturbance(setup));
    (by_rules + by_actions + on_links.saturating_sub(PROMPT)).next_multiple_of(MILLISECOND)
}

/// Returns false if two targets cannot include the same node.
fn may_overlap(one: &Target, other: &Target) -> bool {
    one == other || !matches!((one, other), (Target::Node(_), Target::Node(_)))
}
