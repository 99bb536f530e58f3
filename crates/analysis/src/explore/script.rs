//! What becomes of each action of a scenario in a search: it is tried, the search's own events
//! cover it, or it is a gap.

use interleave_sim::action::{Action, LinkChange, Rule, RuleEffect, Target};
use interleave_sim::region::{self, Region};
use interleave_sim::session::Setup;

/// The actions of a scenario, sorted by what a search needs to cover them. A fault that lasts, such
/// as a cut link, counts once.
#[derive(Default)]
pub(super) struct Script {
    /// The actions that the search takes itself, each once and at any time.
    pub tried: Vec<Action>,
    pub timeouts: u32,
    pub retries: u32,
    pub crashes: u32,
    pub losses: u32,
    pub duplicates: u32,
    pub has_load: bool,
    /// True if an action lets messages overtake each other.
    pub reorders: bool,
}

impl Script {
    pub fn of(setup: &Setup) -> Script {
        let mut script = Script {
            losses: u32::from(setup.network.loss_ppm > 0),
            duplicates: u32::from(setup.network.duplicate_ppm > 0),
            ..Script::default()
        };
        let regions = setup.regions();
        for scheduled in &setup.script {
            script.add(&scheduled.action, setup.params.servers, &regions);
        }
        script
    }

    fn add(&mut self, action: &Action, servers: u32, regions: &[Region]) {
        let count = |target: &Target| match target {
            Target::All => servers,
            Target::Role(name) if let Some(place) = region::named(regions, name) => {
                regions[place].nodes.iter().filter(|node| node.0 < servers).count() as u32
            }
            _ => 1,
        };
        match action {
            Action::Request { .. }
            | Action::Command { .. }
            | Action::Start(_)
            | Action::Wipe(_) => {
                self.tried.push(action.clone());
            }
            Action::Crash(target) => self.crashes += count(target),
            Action::Fire { target: Target::Node(node), .. } if node.0 >= servers => {
                self.retries += 1
            }
            Action::Fire { target, .. } => self.timeouts += count(target),
            Action::Drop(_)
            | Action::Partition(_)
            | Action::Isolate(_)
            | Action::Cut(..)
            | Action::Serve(..)
            | Action::Rule(Rule { effect: RuleEffect::Drop, .. }) => self.losses += 1,
            Action::Duplicate(_) | Action::Rule(Rule { effect: RuleEffect::Duplicate, .. }) => {
                self.duplicates += 1;
            }
            Action::Link(.., change) | Action::Network(change) => self.change(change),
            Action::Delay(..)
            | Action::Deliver(_)
            | Action::Rule(Rule { effect: RuleEffect::Delay(_), .. }) => self.reorders = true,
            Action::Load(load) => self.has_load |= load.rate > 0,
            // These only change when events happen, and the search tries every order. A handler that
            // reads its clock is a gap in any case.
            Action::Restart(_)
            | Action::Pause { .. }
            | Action::Resume(_)
            | Action::Hold(..)
            | Action::Release(..)
            | Action::Heal
            | Action::Clock { .. }
            | Action::Slow(..)
            | Action::Bandwidth(..) => {}
        }
    }

    fn change(&mut self, change: &LinkChange) {
        self.losses += u32::from(change.loss_ppm.is_some_and(|ppm| ppm > 0));
        self.duplicates += u32::from(change.duplicate_ppm.is_some_and(|ppm| ppm > 0));
        self.reorders |= change.fifo == Some(false);
    }
}
