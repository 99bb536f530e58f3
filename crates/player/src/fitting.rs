//! What the layouts of the stage depend on, besides the user's arrangement.

use std::rc::Rc;

use super::scene::Scene;
use interleave_draw::network::{Cluster, Needs};
use interleave_model::types::NodeNames;
use interleave_scenario::Scenario;
use interleave_scenario::expect::Expectation;
use interleave_scenario::staging::Staging;
use interleave_sim::session::Session;

/// The size of the stage, and the cluster of each of two runs. A single run is the first.
#[derive(Clone, Debug)]
pub struct Fitting {
    /// The size of a run's stage in pixels.
    pub size: (f64, f64),
    /// The clusters, as of the last scene.
    pub clusters: [Cluster; 2],
    needs: [Needs; 2],
    /// The directions for which the needs are known.
    surveyed: Option<Rc<Staging>>,
}

impl Default for Fitting {
    fn default() -> Fitting {
        let clusters = [(); 2].map(|()| Cluster::plain(NodeNames { servers: 0, clients: 0 }));
        Fitting { size: (0.0, 0.0), clusters, needs: Default::default(), surveyed: None }
    }
}

impl Fitting {
    /// Makes room for the needs of another run.
    pub fn forget(&mut self) {
        (self.needs, self.surveyed) = Default::default();
    }

    /// Returns true if the needs are those of a scene's run and directions.
    pub fn knows(&self, scene: &Scene) -> bool {
        self.surveyed.as_ref().is_some_and(|staging| staging.orders == scene.staging.orders)
    }

    /// Finds the room that the cards of a run need: in the step of a lesson that directs its picture,
    /// or else in all of it.
    pub fn survey(&mut self, session: &dyn Session, scene: &Scene) {
        let passage = scene
            .passage
            .as_ref()
            .filter(|passage| !passage.direction.is_empty() && !passage.is_open_to_code(session));
        let start = passage.filter(|passage| passage.from < scene.now).map(|passage| {
            let mut start = session.fork();
            start.seek(start.step_before(passage.from));
            start.run_to(passage.from, u64::MAX);
            start
        });
        let run = start.as_deref().unwrap_or(session);
        for (lane, run) in [(run.lane(), Some(run)), (1 - run.lane(), run.beside())] {
            let survey = |run| Needs::staged(run, &scene.staging, passage.map(|it| it.ends_at));
            self.needs[lane] = run.map(survey).unwrap_or_default();
        }
        self.surveyed = Some(scene.staging.clone());
    }

    /// Keeps a line free for the violation that a design expects. Its survey plays no events.
    pub fn expect(&mut self, scenario: &Scenario) {
        for (needs, lane) in self.needs.iter_mut().zip(scenario.lanes()) {
            let is_expected =
                lane.expects.iter().any(|it| matches!(it.what, Expectation::Violated(_)));
            if is_expected && lane.entry.is_composed() && !needs.insists {
                needs.notices.violation = "…".to_string();
            }
        }
    }

    /// Returns the fitting for a scene, if it needs other layouts than the last one.
    pub fn after(&self, scene: &Scene) -> Option<Fitting> {
        let clusters = [0, 1].map(|lane| {
            let shown = if lane == scene.lane { Some(scene) } else { scene.beside.as_deref() };
            let empty = || Cluster::plain(NodeNames { servers: 0, clients: 0 });
            shown.map_or_else(empty, |shown| Cluster::new(&shown.staged, &self.needs[lane]))
        });
        if clusters == self.clusters {
            return None;
        }
        // What an author has named keeps the room that it has once needed, so the cards come to rest.
        let kept = |lane: usize| match &clusters[lane].needs {
            needs if needs.insists => needs.clone(),
            _ => self.needs[lane].clone(),
        };
        Some(Fitting { needs: [0, 1].map(kept), clusters, ..self.clone() })
    }
}
