//! Runs a changed text in place of the present one, as an edit of a design does, and takes a design
//! beyond its end.

use super::Lab;
use crate::effect::Effect;
use crate::passage::{Passage, Sequel};
use crate::shell::{Notice, Offer};
use crate::source;
use interleave_model::types::{SECOND, Time};
use interleave_scenario::limits::MAX_TIME;
use interleave_scenario::{FullScenario, parse_full};

/// How long a design plays on after an action at its end.
const AFTERMATH: Time = 5 * SECOND;

impl Lab {
    /// Shows what follows from an action on a design that rests at its end. Its goals would otherwise
    /// seem to have survived it.
    pub(super) fn play_aftermath(&mut self) {
        let (now, scenario) = (self.player.session().now(), &self.player.source().scenario);
        let rests = now >= scenario.until && !self.player.playing() && !self.player.is_guided();
        if scenario.entry.is_composed() && rests {
            let end = MAX_TIME.min(now + AFTERMATH);
            match self.shell.reduced_motion {
                true => self.player.seek_time(end),
                false => self.player.play_to(end),
            }
        }
    }

    /// Lets a text last as long as the user has played its run, unless the edit has set its length.
    fn as_far_as_played(&self, text: &str) -> String {
        // An exercise has no length but that of its moves.
        let until = |text: &str| Some(parse_full(text).ok().filter(|it| !it.has_moves())?.until);
        let keeps_length = || until(text).is_some_and(|it| Some(it) == until(&self.player.text()));
        let ((now, plays), end) = (self.player.heading(), self.player.source().scenario.until);
        if now < end || self.player.is_guided() || !keeps_length() {
            return text.to_string();
        }
        let ahead = plays.then(|| self.player.stop_at.unwrap_or(now + AFTERMATH));
        source::lengthen(text, ahead.unwrap_or(now).min(MAX_TIME))
    }

    /// Replaces the text as one step of undo, and shows the effect: the new run goes to the present
    /// moment and plays if the old one did. A run that has not begun starts. An exercise rests
    /// after its last move.
    pub(super) fn revise(&mut self, text: &str, what: &str) -> Option<String> {
        let guard = self.player.passage().and_then(|passage| passage.guard.as_ref());
        if let Some(Err(why)) = guard.map(|guard| guard.check(&self.player.text(), text)) {
            return self.notify(Notice::new(why, true));
        }
        self.effects.push(Effect::ClaimAddress);
        let opened = match source::open_text(&self.as_far_as_played(text)) {
            Ok(opened) => opened,
            Err(broken) => return self.notify(Notice::new(broken.problems.join("\n"), true)),
        };

        let removes = text.lines().count() < self.player.text().lines().count();
        let (now, plays) = self.player.heading();
        let end = opened.source.scenario.until;
        let left = self.player.replace(opened.tree, opened.source, false);
        // Of a design and its new copy, the user edits the copy.
        if !self.shell.pair && self.player.session().beside().is_some() {
            self.player.switch_lane();
        }
        let closed = self.player.passage().filter(|passage| passage.sequel != Sequel::Free);
        let stop = closed.map_or(MAX_TIME, Passage::to);
        let is_still = now == 0 && self.shell.reduced_motion;
        if let Some(at) = outcome_time(&self.player.source().scenario) {
            self.player.seek_time(at);
        } else {
            self.player.seek_time(if is_still { stop.min(end) } else { now.min(end) });
            if (plays || now == 0) && now < end && !is_still {
                self.player.play_to(stop);
            }
        }

        self.remember_edit(what, left);
        // The editor of code has an undo of its own.
        if removes && !self.shell.has_header() && !self.shell.has_code {
            self.shell.notice = Some(Notice::offering("You can undo this change.", Offer::Undo));
        }
        self.adapt_to_run();
        self.update_undo_labels();
        self.effects.push(Effect::SaveAction);
        Some(format!("{what}."))
    }
}

/// The time at which all moves of an exercise have had their effect.
pub(super) fn outcome_time(scenario: &FullScenario) -> Option<Time> {
    if !scenario.has_moves() {
        return None;
    }
    let Some(last) = scenario.setup.script.last() else { return Some(0) };
    Some(if scenario.setup.manual { last.moment.at } else { scenario.until })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Command;

    const DESIGN: &str = "interleave 1\ndesign\nnetwork delay=1ms\nservice App\ncall Users > App\n\
                          at 0s load 10/s spacing=even\nuntil 3s\n";

    fn edit(lab: &mut Lab, old: &str, new: &str) {
        let text = lab.player.text().replace(old, new);
        lab.send(Command::Revise { text, what: String::new() });
        lab.settle();
    }

    #[test]
    fn by_hand_the_caption_tells_of_the_last_move() {
        let start = "interleave 1\nraft nodes=3 clients=1 reads=stale\nclock off\nexercise\n\
                     given n1 log 1\ngiven n2 log 1\n";
        for (lines, moves, words) in [
            ("", ["c1 get x", "deliver c1 > n3"], "which may be stale"),
            (
                "flaw any_message_resets_timer",
                ["fire n3 election", "deliver n3 > n2"],
                "restarts its election timer",
            ),
            (
                "flaw late_append_truncates\ngiven n3 log 1 2\ngiven n1 term 3\ngiven n1 role leader",
                ["deliver n1 > n2", "deliver n1 > n3"],
                "deletes its entries after 1",
            ),
        ] {
            let mut lab = Lab::of(&format!("{start}{lines}\n"), "autoplay=0");
            for action in moves {
                lab.take(action);
            }
            let caption = &lab.scene.caption.as_ref().expect(words).text;
            assert!(caption.contains(words), "{caption}");
        }
    }

    #[test]
    fn another_move_by_hand_replaces_those_that_were_taken_back() {
        let start = "interleave 1\nclocks spontaneous=off\nclock off\nexercise\nn1 send_all\n";
        let mut lab = Lab::of(start, "");
        edit(&mut lab, "send_all", "send_all\ndeliver n1 > n2");
        lab.take("n2 step");
        assert!(lab.player.text().ends_with("n2\nn2 step\n"), "{}", lab.player.text());
        for _ in 0..2 {
            lab.send(Command::Step(-1));
            lab.settle();
        }
        lab.take("deliver n1 > n3");
        assert_eq!(
            (lab.player.session().in_flight(), lab.player.session().setup().script.len()),
            (1, 2)
        );
    }

    #[test]
    fn a_fault_at_the_end_shows_its_effect_also_after_an_edit() {
        let mut lab = Lab::of(DESIGN, "autoplay=0");
        lab.seek_ms(3_000);
        lab.take("crash App");
        assert!(lab.caption().starts_with("App crashes"), "{}", lab.caption());
        lab.settle();
        assert_eq!((lab.ms(), lab.caption()), (8_000, ""));

        edit(&mut lab, "service App", "service App workers=8");
        assert_eq!(lab.ms(), 8_000);
        assert_eq!(lab.read().status().as_deref(), Some("All requests fail."));
        edit(&mut lab, "until 8s", "until 4s");
        assert_eq!(lab.ms(), 4_000);
    }

    #[test]
    fn a_comparison_names_the_change_and_its_effect() {
        let mut lab = Lab::of(DESIGN, "autoplay=0");
        let pair = "beside design\nfirst service App\nsecond service App time=20ms";
        edit(&mut lab, "service App", pair);
        assert_eq!(lab.read().status().as_deref(), Some("App time 5ms → 20ms: p99 7 ms → 22 ms."));
    }
}
