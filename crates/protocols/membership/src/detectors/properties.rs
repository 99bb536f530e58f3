//! The guarantees of a failure detector, and the mistakes that it cannot avoid.

use super::info::Property;
use super::{Detectors, MONITOR};
use interleave_model::types::{NodeId, Span};
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The monitor's suspicions after its latest event.
#[derive(Clone, Default, Hash)]
pub struct Suspicions {
    /// For each server: whether it was suspected, and its latest heartbeat.
    before: Vec<(bool, (u32, u64))>,
}

impl Suspicions {
    /// Everything is measured by the monitor's own clock.
    pub(super) fn observe(
        &mut self,
        protocol: &Detectors,
        servers: &Servers<'_, Detectors>,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[MONITOR.index()];
        if state.watched.is_empty() {
            // The monitor has crashed and lost all its suspicions.
            return self.before.clear();
        }
        self.before.resize(state.watched.len(), (false, (0, 0)));
        let all = state.watched.iter().zip(&state.journal.trails).zip(&mut self.before).zip(0..);
        for (((watched, trail), before), server) in all.filter(|(_, server)| *server != MONITOR.0) {
            let (Some(heard), server) = (trail.back(), NodeId(server)) else { continue };
            let silence = state.journal.now.saturating_sub(heard.at);
            let patience = protocol.patience(&watched.arrivals);
            let name = || servers.names.name(server);
            let silent = || format!("{} has been silent for {}", name(), Span(silence));
            let (suspected, number) = std::mem::replace(before, (watched.suspected, heard.number));
            let has_news = number != heard.number;
            if watched.suspected && !suspected && !has_news && silence < patience {
                verdicts.report(Property::SuspectedAfterSilence, &[MONITOR, server], || {
                    format!(
                        "the monitor suspects {} after only {} of silence",
                        name(),
                        Span(silence)
                    )
                });
            }
            if watched.suspected && has_news {
                verdicts.report(Property::HeardIsTrusted, &[MONITOR, server], || {
                    format!("the monitor still suspects {} after a new heartbeat", name())
                });
            }
            if !watched.suspected && silence >= patience {
                verdicts.report(Property::SilenceNoticed, &[MONITOR, server], || {
                    format!(
                        "the monitor still trusts {} after {} of silence",
                        name(),
                        Span(silence)
                    )
                });
            }
            if watched.suspected {
                let truth = if servers.up[server.index()] {
                    Property::Mistaken
                } else {
                    Property::CrashNoticed
                };
                verdicts.report(truth, &[server], silent);
            }
        }
    }
}
