//! The consistency models by the names of Elle's `consistency_model.clj`, which Maelstrom takes.

use super::Workload;
use interleave_check::workloads::IsolationModel;
use interleave_model::spec::workloads::RwRegister;

/// Other names, each with the usual one.
const ALIASES: [[&str; 2]; 21] = [
    ["PL-1", "read-uncommitted"],
    ["PL-2", "read-committed"],
    ["PL-2L", "monotonic-view"],
    ["PL-2+", "consistent-view"],
    ["PL-2.99", "repeatable-read"],
    ["PL-3", "serializable"],
    ["PL-3U", "update-serializable"],
    ["PL-CS", "cursor-stability"],
    ["PL-FCV", "forward-consistent-view"],
    ["PL-MSR", "monotonic-snapshot-read"],
    ["PL-SI", "snapshot-isolation"],
    ["PL-SS", "strict-serializable"],
    ["strong-PL-1", "strong-read-uncommitted"],
    ["strong-PL-2", "strong-read-committed"],
    ["strong-session-PL-1", "strong-session-read-uncommitted"],
    ["strong-session-PL-2", "strong-session-read-committed"],
    ["strong-serializable", "strict-serializable"],
    ["conflict-serializable", "serializable"],
    // Elle forbids nothing in these three. They ask for a serial order that explains all reads.
    ["view-serializable", "serializable"],
    ["1SR", "serializable"],
    ["session-serializable", "strong-session-serializable"],
];

/// Models that are checked in part: the name, the model that is checked, and what else is forbidden.
const PARTLY_CHECKED: [[&str; 3]; 6] = [
    ["update-serializable", "consistent_view", "G-update"],
    ["forward-consistent-view", "consistent_view", "G-SIb"],
    ["monotonic-snapshot-read", "read_committed", "G-MSR"],
    ["monotonic-view", "read_committed", "G-monotonic"],
    ["prefix", "read_atomic", "long forks and effects without their causes"],
    ["causal-cerone", "read_atomic", "effects without their causes"],
];

/// Models of single operations. Elle knows no anomaly of transactions that they forbid.
const OF_OPERATIONS: [&str; 8] = [
    "linearizable",
    "sequential",
    "causal",
    "pram",
    "writes-follow-reads",
    "monotonic-reads",
    "monotonic-writes",
    "read-your-writes",
];

/// The model that is checked for those of single operations.
const NONE: &str = "none";

/// A model that a user asks for.
#[derive(Clone, Debug)]
pub struct ElleModel {
    name: String,
    checked: IsolationModel,
    /// What it forbids beyond that.
    rest: Option<&'static str>,
}

/// How a test checks the models that a user asks for.
pub struct ElleChoice {
    /// The word of the setting `consistency` that checks the strongest of them.
    pub word: &'static str,
    /// What that leaves unchecked.
    pub unchecked: Vec<String>,
    /// False if a kind of anomaly is left out, which Elle could find or a model's name promises.
    pub is_complete: bool,
}

impl ElleModel {
    /// Finds a model. Capitals, underscores and the colon of a keyword make no difference.
    pub fn named(word: &str) -> Result<ElleModel, String> {
        let name = word.trim().trim_start_matches(':').to_lowercase().replace('_', "-");
        let alias = ALIASES.iter().find(|[alias, _]| alias.eq_ignore_ascii_case(&name));
        let name = alias.map_or(name, |[_, usual]| usual.to_string());
        let (id, rest) = match PARTLY_CHECKED.iter().find(|[known, ..]| *known == name) {
            Some([_, id, rest]) => (id.to_string(), Some(*rest)),
            None if OF_OPERATIONS.contains(&&*name) => (NONE.to_string(), None),
            None => (name.replace('-', "_"), None),
        };
        let Some(checked) = IsolationModel::find(&id) else {
            let ids = IsolationModel::ALL.iter().map(|model| model.id);
            let all = ids.chain(PARTLY_CHECKED.map(|[name, ..]| name)).chain(OF_OPERATIONS);
            let all = Vec::from_iter(all).join(", ").replace('_', "-");
            return Err(format!("there is no such consistency model; expected one of {all}"));
        };
        Ok(ElleModel { name, checked, rest })
    }

    /// Chooses how to check some models in a workload.
    pub fn choose(asked: &[ElleModel], workload: &str) -> Option<ElleChoice> {
        let is_asked = |model: &IsolationModel| asked.iter().any(|it| it.checked == *model);
        let chosen = IsolationModel::ALL.into_iter().find(is_asked)?;
        let mut unchecked = Vec::from_iter(asked.iter().filter_map(|it| it.left_out_by(chosen)));
        let is_complete = unchecked.is_empty();
        // Lists show the order of their writes.
        if let Some(level) = chosen.level().map(|level| level.info().id)
            && level != chosen.id
            && workload == RwRegister::NAME
        {
            let [model, level] = [chosen.id, level].map(|id| id.replace('_', "-"));
            unchecked.push(format!(
                "what {model} forbids beyond {level}, among writes whose order no answer shows"
            ));
        }
        Some(ElleChoice { word: chosen.id, unchecked, is_complete })
    }

    fn left_out_by(&self, chosen: IsolationModel) -> Option<String> {
        let (name, checked) = (&self.name, chosen.id.replace('_', "-"));
        let implies = |id| IsolationModel::find(id).is_some_and(|other| chosen.implies(other));
        if !chosen.implies(self.checked) {
            Some(format!("{name}, which does not follow from {checked}; test it by itself"))
        } else if self.checked.id == NONE && name != NONE && !implies("strict_serializable") {
            Some(format!("{name}, a model of single operations, which Maelstrom ignores here too"))
        } else {
            let rest = self.rest.filter(|_| !implies("serializable"))?;
            Some(format!("{rest}, which {name} forbids beyond {checked}"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn choose(names: &str, workload: &str) -> (&'static str, String) {
        let asked = Vec::from_iter(names.split(',').map(|it| ElleModel::named(it).unwrap()));
        let ElleChoice { word, unchecked, .. } = ElleModel::choose(&asked, workload).unwrap();
        (word, unchecked.join(" | "))
    }

    /// The vertices of Elle's `models`, and both sides of its `canonical-model-names`.
    #[test]
    fn every_model_of_elle_is_checked_in_full_or_with_a_remark() {
        let full = "consistent-view PL-2+ conflict-serializable PL-3 cursor-stability PL-CS \
            read-committed PL-2 read-uncommitted PL-1 repeatable-read PL-2.99 serializable \
            snapshot-isolation PL-SI strict-serializable strong-serializable PL-SS \
            strong-session-read-uncommitted strong-session-PL-1 strong-session-read-committed \
            strong-session-PL-2 strong-read-uncommitted strong-PL-1 strong-read-committed strong-PL-2 \
            read-atomic view-serializable monotonic-atomic-view parallel-snapshot-isolation ROLA \
            session-serializable 1SR strong-snapshot-isolation strong-session-serializable \
            strong-session-snapshot-isolation";
        let partly = "forward-consistent-view PL-FCV monotonic-snapshot-read PL-MSR monotonic-view \
            PL-2L update-serializable PL-3U causal-cerone prefix linearizable sequential causal \
            writes-follow-reads PRAM monotonic-reads monotonic-writes read-your-writes";
        for name in full.split(' ') {
            assert_eq!(choose(name, "txn-list-append").1, "", "{name}");
        }
        for name in partly.split(' ') {
            assert_ne!(choose(name, "txn-list-append").1, "", "{name}");
            let with_strict = choose(&format!("{name},:PL-SS"), "txn-rw-register");
            assert_eq!(with_strict, ("strict_serializable", String::new()));
        }
        assert!(ElleModel::named("PL-4").unwrap_err().contains("cursor-stability"));
    }

    #[test]
    fn of_several_models_the_strongest_is_checked_and_the_rest_is_named() {
        let lists = |names| choose(names, "txn-list-append");
        assert_eq!(lists("PL-2,read_atomic,PL-1"), ("read_atomic", String::new()));
        assert_eq!(lists("PL-SI,PL-2.99"), ("repeatable_read", String::new()));
        let (word, unchecked) = lists("strong-session-PL-2,serializable");
        assert_eq!(word, "serializable");
        assert!(unchecked.starts_with("strong-session-read-committed, which does not follow"));
        let (_, unchecked) = choose("strong-session-serializable", "txn-rw-register");
        assert!(unchecked.contains("beyond serializable"));
    }
}
