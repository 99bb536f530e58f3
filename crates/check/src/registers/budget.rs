//! The work that the check of one model may do.

use crate::Limits;
use crate::turns::end_turn;

/// The number of steps that take as long as one configuration of [`Limits::states`].
const STEPS_PER_STATE: u64 = 64;
/// A model that is only mentioned beside the promise gets this fraction of the promise's steps.
const REMARK_DIVISOR: u64 = 16;
/// The most steps for such a model, whatever the limits.
const REMARK_STEPS_MAX: u64 = 4_000_000;
/// The number of steps in a turn.
const TURN: u64 = 16_384;

/// The steps that are left. A step visits one call or one edge.
pub(super) struct Budget {
    left: u64,
    in_turn: u64,
}

impl Budget {
    /// The budget for the model that was promised.
    pub fn for_promise(limits: &Limits) -> Budget {
        Budget { left: limits.states.saturating_mul(STEPS_PER_STATE), in_turn: 0 }
    }

    /// The budget for any other model.
    pub fn for_remark(limits: &Limits) -> Budget {
        let steps = Budget::for_promise(limits).left / REMARK_DIVISOR;
        Budget { left: steps.min(REMARK_STEPS_MAX), in_turn: 0 }
    }

    /// Moves half of the steps into a budget of their own.
    pub fn split(&mut self) -> Budget {
        self.left /= 2;
        Budget { left: self.left, in_turn: 0 }
    }

    /// Takes steps from the budget, and ends the turn if it is time. Returns `None` if too few are
    /// left.
    pub async fn spend(&mut self, steps: usize) -> Option<()> {
        self.left = self.left.checked_sub(steps as u64)?;
        self.in_turn += steps as u64;
        if self.in_turn >= TURN {
            self.in_turn = 0;
            end_turn().await;
        }
        Some(())
    }
}
