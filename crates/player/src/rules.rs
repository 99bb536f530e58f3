//! Which of the protocol's rules a server has just followed.

use std::rc::Rc;

use interleave_model::types::NodeId;
use interleave_sim::rules::{self, Fired, Trigger};
use interleave_sim::session::Session;
use interleave_sim::trace::Event;

/// The number of recent events among which an occasion is searched.
const RECENT: u64 = 200;

/// An event in which a server has followed rules.
#[derive(Clone, Debug, PartialEq)]
pub struct Occasion {
    /// The event.
    pub event: Rc<Event>,
    /// The indices of the groups whose rules have fired, or else of those that it has triggered.
    pub groups: Vec<usize>,
    /// The rules that have fired. A rule that a flaw switches off never does.
    pub fired: Vec<Fired>,
}

/// Returns the latest occasion up to the present position: at one server, or at any.
pub fn latest(run: &mut dyn Session, server: Option<NodeId>) -> Option<Occasion> {
    let (step, names) = (run.step_count(), run.names());
    (step.saturating_sub(RECENT) + 1..=step).rev().find_map(|step| {
        let event = run.event(step)?;
        let at_client = event.node.is_some_and(|node| names.is_client(node));
        let is_wanted = !at_client && (server.is_none() || event.node == server);
        is_wanted.then(|| occasion(run, event))?
    })
}

fn occasion(run: &dyn Session, event: Rc<Event>) -> Option<Occasion> {
    let all = run.rules();
    let flaws = run.setup().params.active_flaws(run.info());
    let mut fired = rules::fired(all, &event);
    fired.retain(|it| {
        flaws.iter().all(|flaw| !all[it.group].rules[it.rule].flaws.contains(&flaw.id))
    });

    let mut groups: Vec<usize> = fired.iter().map(|it| it.group).collect();
    groups.dedup();
    if groups.is_empty() {
        // The server has found no rule to apply.
        let matches = |trigger: &Trigger| *trigger != Trigger::Any && trigger.matches(&event);
        groups.extend((0..all.len()).filter(|group| all[*group].on.iter().any(matches)));
    }
    (!groups.is_empty()).then_some(Occasion { event, groups, fired })
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_sim::session::Watch;

    #[test]
    fn the_work_of_a_service_is_no_occasion_for_caches_or_databases() {
        let text =
            "interleave 1\ndesign\nusers Users\nservice Api\ncall Users > Api\nat 0s load 20/s";
        let scenario = interleave_scenario::parse(text).scenario.expect("a valid text");
        let mut run = scenario.start(Watch::ALL).expect("it starts");
        run.run_to(1_000_000, u64::MAX);
        let mut headings = String::new();
        for step in 1..=run.step_count() {
            let event = run.event(step).expect("a trace");
            let groups = occasion(&*run, event).into_iter().flat_map(|it| it.groups);
            headings.extend(groups.map(|group| run.rules()[group].when));
        }
        let shown = ["a call arrives", "cache", "primary"].map(|words| headings.contains(words));
        assert_eq!(shown, [true, false, false]);
    }
}
