//! What the layouts of the stage depend on, besides the user's arrangement.

use super::scene::Scene;
use crate::draw::network::{Cluster, Needs};
use crate::sim::session::Session;
use crate::types::NodeNames;

/// The size of the stage, and the cluster of each of two runs. A single run is the first.
#[derive(Clone, Debug)]
pub struct Fitting {
    /// The size of a run's stage in pixels.
    pub size: (f64, f64),
    /// The clusters, as of the last scene.
    pub clusters: [Cluster; 2],
    needs: [Needs; 2],
}

impl Default for Fitting {
    fn default() -> Fitting {
        let clusters = [(); 2].map(|()| Cluster::plain(NodeNames { servers: 0, clients: 0 }));
        Fitting { size: (0.0, 0.0), clusters, needs: Default::default() }
    }
}

impl Fitting {
    /// Finds the room that the cards of a new run need.
    pub fn survey(&mut self, session: &dyn Session) {
        self.needs[session.lane()] = Needs::survey(session);
        self.needs[1 - session.lane()] = session.beside().map(Needs::survey).unwrap_or_default();
    }

    /// Returns the fitting for a scene, if it needs other layouts than the last one.
    pub fn after(&self, scene: &Scene) -> Option<Fitting> {
        let clusters = [0, 1].map(|lane| {
            let shown = if lane == scene.lane { Some(scene) } else { scene.beside.as_deref() };
            let empty = || Cluster::plain(NodeNames { servers: 0, clients: 0 });
            shown.map_or_else(empty, |shown| Cluster::new(shown, &self.needs[lane]))
        });
        (clusters != self.clusters).then(|| Fitting { clusters, ..self.clone() })
    }
}
