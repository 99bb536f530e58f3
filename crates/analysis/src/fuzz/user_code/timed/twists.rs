//! The faults that follow single events, whatever the story is waiting for.

use super::director::{Director, Sight, Weather};
use super::recipe::Twist;
use interleave_entry::{Cause, Dispatch};
use interleave_model::types::Time;

impl Director<'_> {
    pub fn meddle(&mut self, sight: &Sight) {
        self.prevent_flood();
        let is_idle = sight.is_routine && !sight.sent.is_empty();
        if !is_idle && self.answer_with_old_replies(sight) {
            return;
        }
        if !sight.is_notable() && (sight.sent.is_empty() || !self.dice.chance(20)) {
            return;
        }
        let needed = self.helpers();
        for (place, message) in self.dice.shuffled(&sight.sent).into_iter().enumerate() {
            self.meddle_with(*message, sight, place >= needed);
        }

        let percent = match self.weather {
            Weather::Forgetful(node) if node == sight.node => 35,
            _ if !self.has(Twist::Amnesia) => 0,
            Weather::Stormy { .. } => 15,
            _ => 30,
        };
        // The restart of the node that does the work would only stop it.
        let helps = sight.sent.len() < 2 && self.leader != Some(sight.node);
        let is_due = helps && (sight.wrote || sight.is_notable()) && self.ration.restarts > 0;
        if is_due && self.dice.chance(percent) {
            self.ration.restarts -= 1;
            self.bounce(&[sight.node]);
        }
    }

    /// Keeps a message of an event for later.
    pub fn shelve_from(&mut self, sight: &Sight, message: Dispatch) {
        match sight.cause {
            Cause::Message { from, shape } if from == message.to => {
                self.shelve(message, Some(shape.kind));
            }
            _ => self.shelve(message, None),
        }
    }

    /// A message `is_spare` if a majority can do without it.
    fn meddle_with(&mut self, message: Dispatch, sight: &Sight, is_spare: bool) {
        if self.ration.messages == 0 {
            return;
        }
        if self.weather == Weather::Narrow && is_spare {
            return self.lose(message);
        }
        let may_copy = self.ration.duplicates > 0;
        let doubles = self.weather == Weather::Doubling && sight.reply().is_some();
        if may_copy && (doubles || self.strikes(Twist::Duplicates, 50)) {
            self.duplicate(message);
        }
        let echoes = self.weather == Weather::Echoing && self.dice.chance(70);
        if may_copy && (echoes || self.strikes(Twist::Copies, 30)) {
            self.duplicate(message);
            self.shelve_from(sight, message);
        } else if self.strikes(Twist::Delays, 15) {
            self.put_off(message, sight, 4 * self.hop());
        } else if let Weather::Stormy { hit, lost, delay, is_narrow } = self.weather {
            let is_left_out = is_narrow && is_spare;
            if !is_left_out && !self.dice.chance(hit) {
                return;
            }
            if (is_left_out || !is_narrow) && self.dice.chance(lost) {
                self.lose(message);
            } else if is_left_out {
                self.put_off(message, sight, 2 * delay + self.hop());
            } else {
                self.delay(message, delay);
            }
        }
    }

    /// Delays a message by up to some time, or shelves it.
    fn put_off(&mut self, message: Dispatch, sight: &Sight, most: Time) {
        if self.dice.chance(50) {
            self.shelve_from(sight, message);
        } else {
            self.delay(message, most);
        }
    }

    /// When a node asks something again, it may get the replies to an earlier question, and in place of
    /// the new ones. Returns true in that case.
    fn answer_with_old_replies(&mut self, sight: &Sight) -> bool {
        let asks = |kind| sight.asked.contains(&kind);
        let is_fitting = |to, answers: Option<u64>| to == sight.node && answers.is_some_and(asks);
        let has_some = self.shelf.iter().any(|it| is_fitting(it.message.to, it.answers));
        if !has_some || !self.dice.chance(40) {
            return false;
        }
        let mut senders = Vec::new();
        for shelved in self.dice.shuffled(std::mem::take(&mut self.shelf)) {
            let sender = shelved.message.name.from;
            if !is_fitting(shelved.message.to, shelved.answers) || senders.contains(&sender) {
                self.shelf.push(shelved);
            } else if self.deliver(shelved.message) {
                senders.push(sender);
            }
        }
        if senders.is_empty() || !self.dice.chance(60) {
            return false;
        }
        let missing = self.helpers().saturating_sub(senders.len());
        let (known, others): (Vec<&Dispatch>, Vec<_>) =
            self.dice.shuffled(&sight.sent).into_iter().partition(|it| senders.contains(&it.to));
        for message in others.into_iter().chain(known).skip(missing) {
            self.lose(*message);
        }
        true
    }
}
