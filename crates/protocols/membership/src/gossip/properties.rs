//! The guarantees of gossip, and the properties that hold only with some probability.

use std::collections::BTreeMap;

use super::info::Property;
use super::{Gossip, News, Style};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The news that each server has known.
#[derive(Clone, Default, Hash)]
pub struct Seen {
    /// By the server that knows the news and the server that published it.
    known: BTreeMap<(NodeId, NodeId), Past>,
}

/// The news of one server that another one has known.
#[derive(Clone, Copy, Default, Hash)]
struct Past {
    newest: Option<News>,
    /// What it knows now, if it has not deleted it.
    present: Option<News>,
}

impl Seen {
    pub(super) fn observe(
        &mut self,
        protocol: &Gossip,
        servers: &Servers<'_, Gossip>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        for (of, news) in state.digest() {
            let past = self.known.entry((node, of)).or_default();
            let name = |node| servers.names.name(node);
            let told = || format!("{} knows the news of {}", name(node), name(of));
            match past.present {
                Some(before) if news < before => {
                    verdicts.report(Property::NeverOlder, &[node], || {
                        let (new, old) = (before.version, news.version);
                        format!("{} replaces version {new} by the older version {old}", name(node))
                    })
                }
                None if past.newest >= Some(news) => {
                    verdicts.report(Property::StaysWithdrawn, &[node], || {
                        format!("the news that {} has withdrawn is back", name(of))
                    });
                }
                _ => {}
            }
            let changed = past.present.replace(news) != Some(news);
            past.newest = past.newest.max(Some(news));
            let mut others = servers.states.iter();
            if changed && others.all(|other| other.known.get(&of) == Some(&news)) {
                verdicts.report(Property::EveryoneKnows, &[node], told);
            }
            let spread = |state: &super::State| state.rumours.contains_key(&of);
            if protocol.style == Style::Rumour
                && !spread(state)
                && !servers.states.iter().any(|other| spread(other))
                && servers.states.iter().any(|other| !other.known.contains_key(&of))
            {
                verdicts.report(Property::RumourDied, &[node], told);
            }
        }
        // `published` grows with every change of a server's own news, and nothing else is deleted.
        if !state.known.contains_key(&node)
            && let Some(past) = self.known.get(&(node, node)).copied()
        {
            self.known.insert((node, node), Past { present: None, ..past });
        }
    }
}
