//! The result of checking a history of transactions.

use super::anomaly::Anomaly;
use interleave_model::spec::Consistency;

/// The result of checking a history of transactions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// One example of each anomaly that it shows, the smallest first.
    pub anomalies: Vec<Anomaly>,
    /// A serial order of the transactions that explains everything, if possible in real time.
    pub order: Option<Vec<usize>>,
    /// Which transactions committed, as far as the history shows.
    pub committed: Vec<bool>,
    /// Levels that the history may violate although no anomaly was found: the values do not
    /// determine which writes were read, or the work ran out.
    pub undecided: Vec<Consistency>,
}

impl Report {
    /// The report of a check that has decided no level.
    pub fn undecided() -> Report {
        let levels = Consistency::ALL.iter().filter(|info| info.transactions);
        let undecided = levels.map(|info| info.what).collect();
        Report { anomalies: Vec::new(), order: None, committed: Vec::new(), undecided }
    }

    /// Returns an anomaly that the level forbids.
    pub fn against(&self, level: Consistency) -> Option<&Anomaly> {
        self.anomalies.iter().find(|anomaly| anomaly.forbidden_by(level))
    }

    /// Whether a store that promises this level could produce the history; `None` if that is
    /// unknown.
    pub fn allows(&self, level: Consistency) -> Option<bool> {
        match self.against(level) {
            Some(_) => Some(false),
            None => (!self.undecided.contains(&level)).then_some(true),
        }
    }

    /// The strongest levels that explain the history: none of them includes another.
    pub fn levels(&self) -> Vec<Consistency> {
        let levels = Consistency::ALL.iter().filter(|info| info.transactions);
        let levels = levels.map(|info| info.what).filter(|&level| self.allows(level) == Some(true));
        let all: Vec<Consistency> = levels.collect();
        let strongest =
            |level: &Consistency| !all.iter().any(|other| other != level && other.includes(*level));
        all.iter().copied().filter(strongest).collect()
    }
}
