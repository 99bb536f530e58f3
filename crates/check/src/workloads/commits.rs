//! The committed offsets of logs: a listed offset was committed, and is not long out of date.
//!
//! A log may keep the greatest offset or the latest one. So an offset is out of date only after a commit
//! that is both greater and later.

use std::rc::Rc;

use super::shared_map::SharedMap;
use super::{Anomaly, Call};
use interleave_model::spec::workloads::{KafkaOp, Offsets};
use interleave_model::types::Time;

#[derive(Clone, Default)]
pub struct Commits(SharedMap<(Rc<str>, i64), Commit>);

/// The commits of one offset of one key.
#[derive(Clone, Copy, Default)]
struct Commit {
    /// How many have neither an answer nor a refusal.
    open: u32,
    /// When the first one with an answer began and ended.
    first: Option<[Time; 2]>,
    /// When the last one got its answer.
    last: Option<Time>,
}

impl Commits {
    pub fn begin(&mut self, offsets: &Offsets) {
        self.change(offsets, |commit| commit.open += 1);
    }

    pub fn refuse(&mut self, offsets: &Offsets) {
        self.change(offsets, |commit| commit.open -= 1);
    }

    pub fn acknowledge(&mut self, call: &Call<'_, KafkaOp>, offsets: &Offsets) {
        self.change(offsets, |commit| {
            commit.open -= 1;
            commit.first.get_or_insert([call.called_at, call.now]);
            commit.last = Some(call.now);
        });
    }

    /// Checks what an answer lists for a key. Without a commit, 0 and -1 are usual too.
    pub fn check(
        &self,
        call: &Call<'_, KafkaOp>,
        key: &Rc<str>,
        listed: Option<i64>,
    ) -> Result<(), Anomaly> {
        let own = listed.and_then(|offset| self.0.get(&(key.clone(), offset)));
        let own = own.filter(|commit| commit.open > 0 || commit.last.is_some());
        let lists = || match listed {
            Some(offset) => {
                format!("{} lists {offset} as the committed offset of key {key}", call.server)
            }
            None => format!("{} lists no committed offset of key {key}", call.server),
        };
        if own.is_none() && listed > Some(0) {
            return Err(Anomaly::Wrong(format!("{}, which no client has committed", lists())));
        }
        let replaces = |[began, ended]: [Time; 2]| {
            call.has_settled(ended) && own.is_none_or(|own| own.open == 0 && own.last < Some(began))
        };
        let greater = self.0.iter_from((key.clone(), listed.map_or(0, |it| it.saturating_add(1))));
        match greater.take_while(|it| it.0.0 == *key).find(|it| it.1.first.is_some_and(replaces)) {
            Some(((_, offset), _)) => Err(Anomaly::Lost(format!(
                "{}, {}after {offset} was committed",
                lists(),
                call.long()
            ))),
            None => Ok(()),
        }
    }

    fn change(&mut self, offsets: &Offsets, change: impl Fn(&mut Commit)) {
        for key in offsets.iter().filter_map(|(key, offset)| Some((key.clone(), (*offset)?))) {
            change(self.0.or_insert_with(key, Commit::default));
        }
    }
}
