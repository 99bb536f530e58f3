//! What readers are promised, judged by when reads begin and writes are acknowledged.

use std::collections::BTreeMap;

use super::app::{App, Deed};
use super::cache::Cache;
use super::info::Property;
use super::messages::{Key, Version};
use super::{CACHE, Caching};
use interleave_model::types::{NodeId, NodeNames, Span};
use interleave_sim::verdict::Verdicts;

/// The acknowledged writes.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    /// The highest one of each key.
    acknowledged: BTreeMap<Key, Version>,
    /// For the open tasks of each app, the highest one at their beginning.
    floors: BTreeMap<(NodeId, u64), Version>,
}

impl Monitor {
    /// Drops the tasks of a node that has crashed.
    pub(super) fn forget(&mut self, node: NodeId) {
        self.floors.retain(|(app, _), _| *app != node);
    }

    /// Checks the latest event of an app.
    pub(super) fn observe(
        &mut self,
        config: &Caching,
        node: NodeId,
        app: &App,
        names: NodeNames,
        verdicts: &mut Verdicts,
    ) {
        for deed in &app.deeds {
            match *deed {
                Deed::Began { task, key } => {
                    self.floors
                        .extend(self.acknowledged.get(&key).map(|floor| ((node, task), *floor)));
                }
                Deed::Ended { task, key, writes, result } => {
                    match (result, self.floors.remove(&(node, task))) {
                        (Some(version), _) if writes => {
                            let highest = self.acknowledged.entry(key).or_insert(version);
                            *highest = version.max(*highest);
                        }
                        (Some(version), Some(floor)) if version < floor => {
                            let because = || {
                                let app = names.name(node);
                                format!(
                                    "{app} reads {key} = {version}, but {floor} was acknowledged before that read began"
                                )
                            };
                            verdicts.report(Property::FreshReads, &[node], because);
                            if !config.leases {
                                verdicts.report(Property::StaleRead, &[node], because);
                            }
                        }
                        _ => {}
                    }
                }
            }
        }
    }
}

/// Checks the copy that the cache has served last.
pub(super) fn check_cache(config: &Caching, cache: &Cache, verdicts: &mut Verdicts) {
    let Some((key, age)) = cache.served else { return };
    verdicts.report(Property::CacheHit, &[CACHE], || format!("the cache serves {key}"));
    if let Some(ttl) = config.ttl.filter(|ttl| age > *ttl) {
        verdicts.report(Property::TtlRespected, &[CACHE], || {
            format!(
                "the cache serves {key} after {}, and its time to live is {}",
                Span(age),
                Span(ttl)
            )
        });
    }
}
