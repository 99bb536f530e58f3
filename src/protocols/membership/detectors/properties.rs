//! The guarantees of a failure detector, and the mistakes that it cannot avoid.

use super::{Detectors, MONITOR};
use crate::sim::protocol::Servers;
use crate::sim::verdict::Verdicts;
use crate::types::{NodeId, Span};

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
                verdicts.found("suspected_after_silence", &[MONITOR, server], || {
                    format!(
                        "the monitor suspects {} after only {} of silence",
                        name(),
                        Span(silence)
                    )
                });
            }
            if watched.suspected && has_news {
                verdicts.found("heard_is_trusted", &[MONITOR, server], || {
                    format!("the monitor still suspects {} after a new heartbeat", name())
                });
            }
            if !watched.suspected && silence >= patience {
                verdicts.found("silence_noticed", &[MONITOR, server], || {
                    format!(
                        "the monitor still trusts {} after {} of silence",
                        name(),
                        Span(silence)
                    )
                });
            }
            if watched.suspected {
                let truth = if servers.up[server.index()] { "mistaken" } else { "crash_noticed" };
                verdicts.found(truth, &[server], silent);
            }
        }
    }
}
