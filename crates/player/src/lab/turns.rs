//! Plays what a lesson asks for: up to an exact time, and the actions and waits of its buttons.
//!
//! The run arrives at the same positions as [`interleave_lesson::attempt::Attempt::by_buttons`], however
//! quickly the reader presses and however long a frame takes.

use super::Lab;
use crate::command::Pressing;
use crate::passage::Sequel;
use crate::played::{Cue, Position, Target, Turns};
use crate::shell::Notice;
use crate::source;
use interleave_lesson::Suggestion;
use interleave_lesson::attempt::Move;
use interleave_model::types::Time;
use interleave_scenario::limits::MAX_TIME;

impl Lab {
    /// Plays up to a time, and rests after all its events.
    pub(super) fn play_until(&mut self, time: Time, is_binding: bool) {
        let time = time.min(MAX_TIME);
        self.turns.target = Some(Target { time, is_binding });
        self.player.clear_stop_time();
        self.player.play_to(time);
    }

    /// Plays the step of a lesson to its end, or again if it is there. Returns false if the reader has
    /// taken over the run.
    pub(super) fn play_passage(&mut self) -> bool {
        let Some(passage) = self.player.passage().cloned() else { return false };
        let is_over = self.player.session().now() >= passage.to();
        let is_free = passage.sequel == Sequel::Free && passage.beat.is_none();
        if source::acted(self.player.session()) || is_over && is_free {
            return false;
        }
        if is_over {
            self.player.seek_time(passage.repeats_from());
        }
        self.play_until(passage.to(), passage.sequel == Sequel::Turns);
        true
    }

    /// Presses buttons in order. The waits of earlier presses are completed at once.
    pub(super) fn press(&mut self, buttons: &[Suggestion], how: Pressing) -> Option<String> {
        let Turns { cues, target, .. } = &mut self.turns;
        for cue in cues.iter_mut() {
            if let Cue::Wait(length) = *cue {
                *cue = Cue::Skip(length);
            }
        }
        if let Some(target) = target.take().filter(|target| target.is_binding) {
            self.player.seek_time(target.time);
        }

        // After a move on the stage, only its effect stands out.
        if self.player.passage().is_some_and(|passage| !passage.taps.is_empty()) {
            self.shell.selection = None;
        }
        for button in buttons {
            let moves = match button.moves() {
                Ok(moves) => moves,
                Err(why) => return self.notify(Notice::new(why, true)),
            };
            self.turns.cues.push_back(Cue::Begin(button.text.clone()));
            self.turns.cues.extend(moves.into_iter().map(|part| match part {
                Move::Act(text) => Cue::Act(text.to_string()),
                Move::Wait(length) => Cue::Wait(length),
            }));
        }
        self.turns.cues.push_back(if how == Pressing::Free { Cue::PlayOn } else { Cue::Pause });
        None
    }

    /// Plays the cues that are due. Returns true if that has changed anything.
    pub(super) fn take_turns(&mut self) -> bool {
        let mut has_changed = false;
        while !self.player.seeking() {
            if let Some(Target { time, .. }) = self.turns.target {
                let run = self.player.session_mut();
                if run.now() < time && run.next_at().is_some() {
                    // An action on the stage has perhaps cleared the time at which playback stops.
                    self.player.stop_at = Some(time);
                    break;
                }
                // Playback ends at the first event of the last microsecond, or at the last event.
                self.turns.target = None;
                self.player.seek_time(time);
            } else if let Some(cue) = self.turns.cues.pop_front() {
                let announcement = self.play_cue(cue);
                self.announce(announcement);
            } else {
                break;
            }
            has_changed = true;
        }
        self.shell.stamp += u32::from(has_changed);
        has_changed
    }

    /// Notes an action that the reader has taken at a position.
    pub(super) fn note_move(&mut self, before: Position, words: &str) {
        if self.player.is_guided() {
            let Turns { made, target, .. } = &mut self.turns;
            *target = target.filter(|target| target.is_binding);
            made.retain(|(position, _)| *position < before);
            made.push((before, words.to_string()));
        }
    }

    /// The moves that have led to the present position: labels of buttons, and other actions in words.
    pub(super) fn moves(&self) -> Vec<String> {
        let (here, is_pending) = (self.here(), self.turns.is_pending());
        let made = self.turns.made.iter().filter(|(before, _)| is_pending || *before < here);
        made.map(|(_, words)| words.clone()).collect()
    }

    pub(super) fn here(&self) -> Position {
        (self.player.session().now(), self.player.session().step_count())
    }

    fn play_cue(&mut self, cue: Cue) -> Option<String> {
        let now = self.player.session().now();
        let after = |length: Time| now.saturating_add(length).min(MAX_TIME);
        match cue {
            Cue::Begin(label) => self.note_move(self.here(), &label),
            Cue::Act(text) => return self.act_for_button(&text),
            Cue::Wait(length) => {
                self.play_until(after(length), true);
                self.player.hurry();
            }
            Cue::Skip(length) => self.player.seek_time(after(length)),
            Cue::Reach(time) => self.player.seek_time(time),
            Cue::Pause => self.player.pause(),
            Cue::PlayOn => {
                self.player.clear_stop_time();
                self.player.play();
            }
        }
        None
    }

    /// Takes an action of a button. If it fails, the reader sees why, and nothing more is played.
    fn act_for_button(&mut self, text: &str) -> Option<String> {
        // The label stands for the action.
        let made = std::mem::take(&mut self.turns.made);
        let action = self.read().action(text);
        let announcement = match action {
            Ok(action) => self.act(vec![action]),
            Err(why) => self.notify(Notice::new(why, true)),
        };
        self.turns.made = made;
        if self.shell.notice.as_ref().is_some_and(|notice| notice.is_error) {
            self.turns.cancel();
        }
        announcement
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::{Command, Presentation};
    use crate::lab::testing::{SILENT, STORY};
    use crate::passage::Passage;
    use crate::played::Played;
    use interleave_lesson::attempt::Attempt;
    use interleave_lesson::{Exercise, Step, Task, library};
    use interleave_sim::session::Watch;

    fn present(text: &str, play_to: Time, by_turns: bool) -> Lab {
        let mut lab = Lab::of(SILENT, "");
        let scenario = text.into();
        let sequel = if by_turns { Sequel::Turns } else { Sequel::Free };
        lab.send(Command::Present(Presentation {
            scenario,
            at: 0,
            play_to: Some(play_to),
            passage: Passage { rests_at: play_to, ends_at: play_to, sequel, ..Passage::default() },
        }));
        lab
    }

    fn press(lab: &mut Lab, action: &str, how: Pressing) {
        let button = Suggestion { text: action.to_uppercase(), action: action.to_string() };
        lab.send(Command::Press(vec![button], how));
    }

    #[test]
    fn a_step_rests_after_all_events_of_its_time() {
        let idle = format!("{SILENT}at 150ms crash all\n");
        let crowded = format!("{SILENT}at 150ms cut n1 > n2\nat 150ms cut n1 > n3\n");
        for text in [SILENT, STORY, &idle, &crowded] {
            for time in [0, 150_000, 200_500, 900_000] {
                let mut lab = present(text, time, false);
                lab.settle();
                let scenario = interleave_scenario::parse(text).scenario.expect("a scenario");
                let mut run = scenario.start(Watch::ALL).expect("a run");
                run.run_to(time, u64::MAX);
                assert_eq!(lab.here(), (time, run.step_count()), "{text}");
                assert!(!lab.scene.playing);
            }
        }
    }

    fn exercises() -> Vec<(Step, Exercise)> {
        let steps = library::all().expect("lessons").into_iter().flat_map(|lesson| lesson.steps);
        let small = interleave_lesson::read::read("x", interleave_lesson::testing::LESSON);
        let exercises = steps.chain(small.expect("a lesson").steps).map(|step| match &step.task {
            Task::Exercise(it) if !it.moves.is_empty() && !it.is_challenge() => {
                Some((step.clone(), it.clone()))
            }
            _ => None,
        });
        exercises.flatten().collect()
    }

    #[test]
    fn quick_and_patient_readers_make_the_attempt_that_the_review_checks() {
        for (step, exercise) in exercises() {
            for frames in [0, 3, 200] {
                let mut lab = Lab::of(SILENT, "");
                let start = Presentation::of(&step, Default::default());
                lab.send(Command::Present(Presentation { play_to: step.play_to, ..start }));
                for button in exercise.solving_buttons() {
                    (0..frames).for_each(|_| _ = lab.advance(100.0));
                    lab.send(Command::Press(vec![button], Pressing::Turn));
                }
                lab.settle();
                let made = Attempt::of(lab.player.session());
                assert_eq!(Ok(made), Attempt::solution(&step, &exercise), "{}", step.title);
                assert_eq!(lab.moves(), exercise.moves, "{}", step.title);
            }
        }
    }

    #[test]
    fn a_reload_after_any_move_or_during_its_wait_changes_no_attempt() {
        for (step, exercise) in exercises() {
            let start =
                Presentation { at: step.rests_at(), ..Presentation::of(&step, Default::default()) };
            let mut lab = Lab::of(SILENT, "");
            lab.send(Command::Present(start.clone()));
            lab.settle();
            assert_eq!(lab.read().played(&step.scenario), None, "{}", step.title);
            for (nth, button) in exercise.solving_buttons().into_iter().enumerate() {
                lab.send(Command::Press(vec![button], Pressing::Turn));
                if nth % 2 == 0 {
                    _ = lab.advance(100.0)
                } else {
                    lab.settle()
                }
                let json = lab.read().played(&step.scenario).expect("a move").to_json();

                lab = Lab::of(SILENT, "");
                lab.send(Command::Present(start.clone()));
                lab.send(Command::Resume(Played::from_json(&json).expect("JSON").into()));
                lab.settle();
            }
            let made = Attempt::of(lab.player.session());
            assert_eq!(Ok(made), Attempt::solution(&step, &exercise), "{}", step.title);
            assert_eq!(lab.moves(), exercise.moves, "{}", step.title);
        }
    }

    #[test]
    fn a_long_wait_is_brisk_and_does_not_round_the_time() {
        let mut lab = present(SILENT, 0, true);
        press(&mut lab, "wait 30.0005s; crash n2", Pressing::Turn);
        lab.advance(100.0);
        assert!(lab.scene.playing && lab.ms() < 30_000);
        (0..30).for_each(|_| _ = lab.advance(100.0));
        assert!(!lab.scene.playing);
        assert_eq!(Attempt::of(lab.player.session()).until, 30_000_500);
    }

    #[test]
    fn an_action_on_the_stage_is_a_move_and_the_wait_still_ends() {
        let mut lab = present(SILENT, 0, true);
        press(&mut lab, "wait 300ms", Pressing::Turn);
        lab.advance(100.0);
        lab.take("crash n2");
        lab.settle();
        assert_eq!((lab.ms(), lab.moves().len()), (300, 2));
        lab.seek_ms(0);
        assert_eq!(lab.moves().len(), 0);
    }

    #[test]
    fn free_play_acts_at_once_and_plays_on() {
        let mut lab = present(SILENT, 400_000, false);
        press(&mut lab, "crash n2; wait 50ms; restart n2", Pressing::Free);
        (0..30).for_each(|_| _ = lab.advance(100.0));
        let actions = Attempt::of(lab.player.session()).actions;
        assert_eq!(actions, ["at 0s crash n2", "at 50ms restart n2"]);
        assert!(lab.scene.playing);
    }

    #[test]
    fn a_seek_ends_the_turn() {
        let mut lab = present(SILENT, 0, true);
        press(&mut lab, "wait 300ms; crash n2", Pressing::Turn);
        lab.seek_ms(100);
        lab.settle();
        assert_eq!((lab.ms(), lab.player.text().as_str()), (100, SILENT));
    }
}
