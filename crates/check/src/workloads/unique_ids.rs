//! Unique ids: no two answers are equal.

use std::rc::Rc;

use super::shared_map::SharedMap;
use super::{Anomaly, Call, Checker};
use interleave_model::spec::Service;
use interleave_model::spec::workloads::UniqueIds;

/// The most characters of an id in a finding.
const QUOTED_MAX: usize = 100;

#[derive(Clone, Default)]
pub struct UniqueIdsChecker {
    /// The client that got each id.
    owners: SharedMap<Rc<str>, Rc<str>>,
}

impl Checker for UniqueIdsChecker {
    type Op = ();
    type Out = Rc<str>;

    fn answer(&mut self, call: &Call<'_, ()>, id: &Rc<str>) -> Result<(), Anomaly> {
        let Call { client, server, .. } = *call;
        let Some(owner) = self.owners.insert(id.clone(), client.into()) else { return Ok(()) };
        let mut id = UniqueIds::print_out(id);
        if let Some((end, _)) = id.char_indices().nth(QUOTED_MAX) {
            id.replace_range(end.., "…");
        }
        let gives = format!("{server} gives {client} the id {id}");
        Err(Anomaly::Wrong(match *owner == *client {
            true => format!("{gives} a second time"),
            false => format!("{gives}, which {owner} already has"),
        }))
    }
}
