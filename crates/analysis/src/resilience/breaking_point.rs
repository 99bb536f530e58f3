//! The highest rate that keeps the goals: first an estimate, then its confirmation.

use serde::{Deserialize, Serialize};

use super::cause::AUTOSCALING;
use super::confirm::Confirmation;
use super::estimate::Estimate;
use super::limit::Limit;
use super::search::FIRST_RATE;
use super::study::Study;
use super::trial::Progress;

/// The answer for one run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BreakingPoint {
    /// The limit with all goals.
    pub limit: Limit,
    /// If that limit breaks only properties, which more machines would not cure: the limit without them.
    pub others: Option<Limit>,
    /// True if the runs begin with all replicas that autoscaling can start.
    pub is_scaled_up: bool,
}

impl BreakingPoint {
    /// Estimates the answer for one run of a study. A `required` rate is tried before all others, so the
    /// answer lies exactly on one side of it.
    pub async fn estimate(
        study: &Study,
        lane: usize,
        required: Option<u32>,
        report: &dyn Fn(Progress),
    ) -> Result<BreakingPoint, String> {
        let first = required.unwrap_or(FIRST_RATE);
        let found = BreakingPoint::of(study, lane, first, report).await?;
        // Further replicas count only if autoscaling starts them before a goal breaks.
        let may_grow = found.capacity().cause.as_ref().is_some_and(|it| it.kind != AUTOSCALING);
        let Some((study, sentence)) = study.scaled_up(lane)?.filter(|_| may_grow) else {
            return Ok(found);
        };
        let mut larger = BreakingPoint::of(&study, lane, first, report).await?;
        larger.limit.remarks.insert(0, sentence);
        let has_helped =
            larger.capacity().rate() >= found.capacity().breaks.as_ref().map(|it| it.rate);
        Ok(if has_helped { BreakingPoint { is_scaled_up: true, ..larger } } else { found })
    }

    /// The sustained answer for this estimate, which had the same arguments.
    pub async fn confirmed(
        &self,
        study: &Study,
        lane: usize,
        required: Option<u32>,
        report: &dyn Fn(Progress),
    ) -> Result<BreakingPoint, String> {
        let scaled_up = study.scaled_up(lane)?.filter(|_| self.is_scaled_up);
        let run = (scaled_up.as_ref().map_or(study, |(study, _)| study), lane);
        let mut limit = Confirmation::new(run, &[], required, report).of(&self.limit).await?;
        limit.remarks.splice(0..0, scaled_up.iter().map(|(_, sentence)| sentence.clone()));
        let others = match limit.properties() {
            Some(ignored) => {
                Some(Confirmation::new(run, &ignored, None, report).of(self.capacity()).await?)
            }
            None => None,
        };
        Ok(BreakingPoint { limit, others, is_scaled_up: self.is_scaled_up })
    }

    /// The limit that more machines can raise.
    fn capacity(&self) -> &Limit {
        self.others.as_ref().unwrap_or(&self.limit)
    }

    async fn of(
        study: &Study,
        lane: usize,
        first: u32,
        report: &dyn Fn(Progress),
    ) -> Result<BreakingPoint, String> {
        let limit = Estimate { study, lane, ignored: &[], report }.find(first).await?;
        let others = match &limit.properties() {
            Some(ignored) => {
                Some(Estimate { study, lane, ignored, report }.find(FIRST_RATE).await?)
            }
            None => None,
        };
        Ok(BreakingPoint { limit, others, is_scaled_up: false })
    }
}
