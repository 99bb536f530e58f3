//! What the adversary is allowed to do.

use crate::fuzz::user_code::Stage;

#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Means {
    /// Partitions, and the loss of single messages.
    Cut,
    Delay,
    Duplicate,
    Crash,
    Pause,
    Clock,
    Wipe,
}

impl Means {
    /// Those of a plan's other stages, or else of the usual ones.
    pub(super) fn of_plan(stages: &[Stage]) -> Vec<Means> {
        let stages = if stages.iter().all(|it| it.is_timed()) { Stage::USUAL } else { stages };
        let of_stage = |stage: &Stage| match stage {
            Stage::Messages => &[Means::Delay, Means::Duplicate][..],
            // TCP delivers after a partition what was sent before it.
            Stage::Partitions => &[Means::Cut, Means::Delay],
            Stage::Crashes => &[Means::Crash, Means::Pause],
            Stage::Clocks => &[Means::Clock],
            Stage::Disks => &[Means::Wipe],
            Stage::Calm | Stage::Timed | Stage::Five => &[],
        };
        stages.iter().flat_map(of_stage).copied().collect()
    }
}
