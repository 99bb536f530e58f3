//! Brings back what a reader has played in a step of a lesson.

use super::{Lab, Reader};
use crate::played::Played;
use crate::run::stored;
use crate::source;
use interleave_scenario::link::Position;
use interleave_scenario::parse_full;
use interleave_sim::session::Watch;
use interleave_sim::tree::Tree;

impl Reader<'_> {
    /// What the reader has played. `None` if that is still the step's own `scenario`, without a move.
    pub fn played(&mut self, scenario: &str) -> Option<Played> {
        let Lab { player, turns, .. } = &mut *self.0;
        let text = player.text();
        if !turns.has_moves() && text.trim() == scenario.trim() {
            return None;
        }
        let position = player.position().map(|it| (it.at, it.events));
        let base = player.source().scenario.document.to_string();
        Some(Played { text, base, position, turns: turns.clone() })
    }
}

impl Lab {
    /// Puts such a run in place of that of the present step. A turn that was under way goes on.
    pub(super) fn resume_played(&mut self, played: &Played) -> Option<()> {
        let passage = self.player.passage()?.clone();
        let opened = source::open_step(&played.base).ok()?;
        let mut scenario = parse_full(&played.text).ok()?;
        stored::mark_recorded(&mut scenario.scenario, &opened.source.scenario);
        self.player.replace(Tree::new(scenario.start(Watch::ALL).ok()?), opened.source, false);
        self.player.guide(passage);
        if let Some((at, events)) = played.position {
            self.player.seek_position(Position { at, events });
        }
        self.adapt_to_run();
        self.turns = played.turns.resumed();
        Some(())
    }
}
