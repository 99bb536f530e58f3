//! Questions about the run. Their answers fill caches, so they need more than a shared reference.

use std::ops::Deref;
use std::rc::Rc;

use super::Lab;
use crate::analysis::CheckedHistory;
use crate::rules::{self, Occasion};
use crate::run::Player;
use crate::script::ParsedScript;
use crate::source::Shared;
use crate::verbs::{Verb, verbs};
use interleave_design::Figures;
use interleave_diagram::trace::Trace;
use interleave_draw::Drawing;
use interleave_draw::spacetime::Staged;
use interleave_draw::still::Still;
use interleave_model::types::{NodeId, Time};
use interleave_scenario::Scenario;
use interleave_scenario::action::parse_action_in;
use interleave_scenario::expect::{Expectation, When};
use interleave_scenario::fact;
use interleave_scenario::staging::Staging;
use interleave_scenario::thing::Part;
use interleave_sim::Outlook;
use interleave_sim::action::Action;
use interleave_sim::session::Session;
use interleave_sim::tally::Tally;
use interleave_sim::trace::Event;

/// Access to a run that can change neither the run nor its position.
pub struct Reader<'a>(pub(super) &'a mut Lab);

impl Deref for Reader<'_> {
    type Target = Player;

    fn deref(&self) -> &Player {
        &self.0.player
    }
}

impl Reader<'_> {
    /// The event of a step. `None` if it is unknown, or must be computed again first.
    pub fn event(&mut self, step: u64) -> Option<Rc<Event>> {
        self.0.player.session_mut().event(step)
    }

    /// The latest event in which a server has followed rules: this server, or any.
    pub fn occasion(&mut self, server: Option<NodeId>) -> Option<Occasion> {
        rules::latest(self.0.player.session_mut(), server)
    }

    /// A link to the run, to its start or to its current position.
    pub fn share(&mut self, here: bool) -> Result<Shared, String> {
        self.0.player.share(here)
    }

    /// The costs of both runs up to now, in their order.
    pub fn tallies(&mut self) -> [Tally; 2] {
        self.0.player.tallies()
    }

    /// The text that runs.
    pub fn parsed_script(&mut self) -> Rc<ParsedScript> {
        self.0.player.parsed_script()
    }

    /// The text that the editor shows: the user's draft, or else the text that runs.
    pub fn edited_script(&mut self) -> Rc<ParsedScript> {
        self.0.edited_script()
    }

    /// The figures of two designs side by side, in their order.
    pub fn figures(&self) -> Option<[Figures; 2]> {
        let (run, composer) = (self.session(), self.source().scenario.entry.composer?);
        let mut figures = [run, run.beside()?].map(composer.figures);
        figures.swap(0, run.lane());
        Some(figures)
    }

    /// How a design is doing, for a moment that has no caption. A lesson has its own text.
    pub fn status(&self) -> Option<String> {
        let composer =
            self.source().scenario.entry.composer.filter(|_| self.passage().is_none())?;
        Some((composer.status)(self.session())).filter(|text| !text.is_empty())
    }

    /// The buttons under the stage.
    pub fn verbs(&self) -> Vec<Verb> {
        let Lab { scene, shell, .. } = &*self.0;
        verbs(
            scene,
            self.session(),
            shell.has_graph(scene.lane).then_some(&shell.layouts[scene.lane]),
        )
    }

    /// The status line of each run, in their order. In a lesson it would give answers away.
    pub fn outlooks(&self) -> Vec<Outlook> {
        if self.is_guided() || self.0.scene.staging.hides(None, Part::Remark) {
            return Vec::new();
        }
        let mut runs = [Some(self.session()), self.session().beside()];
        runs.swap(0, self.lane());
        let retold = |run: &dyn Session| {
            let Outlook { prospect, text } = run.outlook()?;
            Some(prospect.says(run.cast().retell(&text)))
        };
        runs.into_iter().flatten().map(retold).collect::<Option<_>>().unwrap_or_default()
    }

    /// The time of the author's caption, if what it claims is no longer true. Its
    /// claims are the `expect at` lines of that time.
    pub fn outdated_caption(&self) -> Option<Time> {
        let (run, now) = (self.session(), self.session().now());
        let text = &self.0.scene.caption.as_ref().filter(|caption| caption.written)?.text;
        let (at, _) = self.says().iter().rfind(|(at, said)| *at <= now && said == text)?;
        let is_outdated = self.source().scenario.lanes().enumerate().any(|(lane, scenario)| {
            let run = if lane == run.lane() { Some(run) } else { run.beside() };
            run.is_some_and(|run| has_changed(scenario, run, *at))
        });
        (is_outdated && *at < now).then_some(*at)
    }

    /// Returns true if the user has changed the scenario since opening it.
    pub fn is_changed(&self) -> bool {
        self.0.undo.has_change()
    }

    /// Returns true if the run holds something that the user has made.
    pub fn has_work(&self) -> bool {
        self.0.has_work()
    }

    /// The run with its branches and its position, for [`crate::run::stored::open`].
    pub fn stored(&mut self) -> Vec<String> {
        self.0.player.stored()
    }

    /// Each change since the design was opened, with the text before it; the latest first.
    pub fn earlier_designs(&self) -> Vec<(Rc<str>, String)> {
        self.0.undo.earlier_designs()
    }

    /// The clients' history, with a verdict unless the run plays.
    pub fn history(&mut self) -> Rc<CheckedHistory> {
        let Lab { analyzer, player, shell, .. } = &mut *self.0;
        analyzer.history(player, &shell.analysis)
    }

    /// The steps of the events that the filter has found so far, in order.
    pub fn found(&self) -> &[u64] {
        &self.0.analyzer.found
    }

    /// Returns true if the filter has not seen all known events yet.
    pub fn needs_search(&self) -> bool {
        self.0.analyzer.needs_search(&self.0.shell.analysis, self.session().head())
    }

    /// Reads the trace that the space-time diagram shows: an imported log, or the run.
    pub fn trace<T>(&mut self, read: impl FnOnce(&mut dyn Trace) -> T) -> T {
        let Lab { player, shell, scene, .. } = &mut *self.0;
        shell.diagram.read(player, |trace| match shell.diagram.log {
            Some(_) => read(trace),
            None => read(&mut Staged { trace, staging: &scene.staging, info: scene.info }),
        })
    }

    /// Draws the stage with title, time and caption.
    pub fn figure(&mut self, size: (f64, f64)) -> Drawing {
        let Lab { player, scene, .. } = &mut *self.0;
        let caption = scene.caption.as_ref().map_or("", |caption| &*caption.text);
        let (lanes, staging) = (player.source().lanes.clone(), Staging::clone(&scene.staging));
        let still = Still::staged(&scene.title, player.session(), &lanes, staging, None);
        still.figure(player.session_mut(), caption, size)
    }

    /// The moves in a lesson that have led to the present position.
    pub fn moves(&self) -> Vec<String> {
        self.0.moves()
    }

    /// Returns true until the run has played all that a lesson's step or button asks for.
    pub fn is_in_turn(&self) -> bool {
        self.0.turns.is_pending()
    }

    /// Parses an action in the format of a scenario: `crash n1`.
    pub fn action(&self, text: &str) -> Result<Action, String> {
        let context = self.0.action_context().ok_or("unknown protocol")?;
        parse_action_in(text, context, self.session().setup()).map_err(|error| error.text())
    }
}

/// Returns true if a node or a partition has come or gone since a time, or a fact of that time has ended.
fn has_changed(scenario: &Scenario, run: &dyn Session, at: Time) -> bool {
    use Action::{Crash, Heal, Isolate, Partition, Restart};

    let mut since =
        run.setup().script.iter().filter(|it| (at + 1..=run.now()).contains(&it.moment.at));
    if since.any(|it| matches!(it.action, Crash(_) | Restart(_) | Isolate(_) | Partition(_) | Heal))
    {
        return true;
    }
    let facts = fact::Scene::new(run);
    scenario.expects.iter().any(|expect| match &expect.what {
        Expectation::Fact(When::At(time), fact) => *time == at && facts.judge(fact).is_err(),
        _ => false,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::testing::SILENT;

    #[test]
    fn the_rules_of_the_latest_event_are_lit_unless_they_are_off() {
        let lit = |text: &str, ms, server| {
            let mut lab = Lab::of(text, "");
            lab.seek_ms(ms);
            let Occasion { groups, fired, .. } = lab.read().occasion(server)?;
            Some((groups, fired.into_iter().map(|it| it.values).collect::<Vec<_>>()))
        };
        assert_eq!(lit(SILENT, 50, None), None);
        assert_eq!(lit(SILENT, 125, None), Some((vec![2], vec!["answer to question 1".into()])));
        assert_eq!(lit(SILENT, 125, Some(NodeId(1))), Some((vec![1], vec![String::new()])));
        assert_eq!(
            lit(&format!("{SILENT}flaw answer_unasked\n"), 115, None),
            Some((vec![1], vec![]))
        );
    }
}
