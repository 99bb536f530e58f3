//! Tests the code that students hand in: in turns, and each text only once.

use std::collections::BTreeMap;
use std::task::Poll;

use super::{CodeTask, Refutation};
use interleave_check::turns::{Work, turn};

/// The result of [`CodeTask::refute_result`].
pub type Trial = Result<Option<Refutation>, String>;

/// The tests for one task.
pub struct Trials {
    task: CodeTask,
    /// Both by their code.
    done: BTreeMap<String, Trial>,
    running: BTreeMap<String, Work<Trial>>,
}

impl Trials {
    /// With a `first_seed`, the runs are others than those of the task.
    pub fn new(mut task: CodeTask, first_seed: Option<u64>) -> Trials {
        task.plan.first_seed = first_seed.unwrap_or(task.plan.first_seed);
        Trials { task, done: BTreeMap::new(), running: BTreeMap::new() }
    }

    /// Returns the result for some code, if its test has ended.
    pub fn get(&self, code: &str) -> Option<&Trial> {
        self.done.get(code)
    }

    /// Like [`Trials::get`], after one more turn of the test.
    pub fn advance(&mut self, code: &str) -> Option<&Trial> {
        if !self.done.contains_key(code) {
            let work = self.running.entry(code.to_string()).or_insert_with(|| {
                let (task, code) = (self.task.clone(), code.to_string());
                Box::pin(async move { task.refute_result(&code).await })
            });
            let Poll::Ready(trial) = turn(work.as_mut()) else { return None };
            self.running.remove(code);
            self.done.insert(code.to_string(), trial);
        }
        self.get(code)
    }
}
