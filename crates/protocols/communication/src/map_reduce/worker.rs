//! A worker: it runs one map or reduce task at a time, and serves the output of its map tasks.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::info::Note;
use super::message::{Attempt, Input, Msg, Pair, Route, Stage, Status, Task, Timer};
use super::text::Word;
use super::{COORDINATOR, FILES, MapReduce};
use interleave_blocks::murmur::partition_of;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

/// A worker. A crash loses its task and its map output.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Worker {
    boot: u64,
    pub attempt: Option<Attempt>,
    pub activity: Activity,
    /// The pairs of its map tasks in the job of its attempt.
    pub map_output: BTreeMap<u32, Rc<[Pair]>>,
}

/// What a worker is doing.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub enum Activity {
    #[default]
    Idle,
    Mapping(Rc<[Word]>),
    /// It fetches the pairs of each map task.
    Shuffling(Vec<Source>),
    /// It adds up the counts of each word, in the order of the words, and writes a line for it.
    Reducing {
        groups: Vec<(Word, Vec<u64>)>,
        written: usize,
    },
    Done,
}

/// A map task as a reduce task sees it.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Source {
    worker: Option<NodeId>,
    pub pairs: Option<Rc<[Pair]>>,
}

impl Worker {
    pub(super) fn restarted(&self) -> Worker {
        Worker { boot: self.boot + 1, ..Worker::default() }
    }

    fn number(&self) -> u64 {
        self.attempt.map_or(0, |attempt| attempt.number)
    }

    fn stop(&mut self, cx: &mut Cx<'_, MapReduce>) {
        self.activity = Activity::Idle;
        cx.cancel_timer(Timer::Work);
        cx.cancel_timer(Timer::Retry);
    }
}

/// The reduce function.
fn reduce((word, counts): &(Word, Vec<u64>)) -> Pair {
    (word.clone(), counts.iter().sum())
}

/// Sorts pairs by their words.
fn group<'a>(pairs: impl Iterator<Item = &'a Pair>) -> Vec<(Word, Vec<u64>)> {
    let mut groups: BTreeMap<Word, Vec<u64>> = BTreeMap::new();
    pairs.for_each(|(word, count)| groups.entry(word.clone()).or_default().push(*count));
    groups.into_iter().collect()
}

impl MapReduce {
    /// The map function, followed by the combiner if there is one.
    pub(super) fn map(&self, words: &[Word]) -> Rc<[Pair]> {
        let pairs: Rc<[Pair]> = words.iter().map(|word| (word.clone(), 1)).collect();
        if self.combiner { group(pairs.iter()).iter().map(reduce).collect() } else { pairs }
    }

    pub(super) fn report(&self, worker: &Worker, cx: &mut Cx<'_, Self>) {
        let stage = match worker.activity {
            Activity::Idle => Stage::Idle,
            Activity::Shuffling(_) => Stage::Shuffling,
            Activity::Mapping(_) | Activity::Reducing { .. } => Stage::Working,
            Activity::Done => Stage::Done,
        };
        let status = Status { boot: worker.boot, attempt: worker.number(), stage };
        cx.send(COORDINATOR, Msg::Status(status));
        cx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
    }

    pub(super) fn at_worker(
        &self,
        worker: &mut Worker,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        let is_own_job = |route: Route| worker.attempt.is_some_and(|it| it.job == route.job);
        match msg {
            Msg::Assign { boot, attempt, input } if boot == worker.boot => {
                self.on_assign(worker, attempt, input, cx);
            }
            Msg::Stop { attempt } if attempt == worker.number() => worker.stop(cx),
            Msg::Fetch(route) if is_own_job(route) => {
                if let Some(pairs) = self.share(&worker.map_output, route) {
                    cx.send(from, Msg::Pairs { route, pairs });
                }
            }
            Msg::Pairs { route, pairs } if is_own_job(route) => {
                let is_own = worker.attempt.is_some_and(|it| it.task == Task::Reduce(route.reduce));
                if let (true, Activity::Shuffling(sources)) = (is_own, &mut worker.activity) {
                    sources[route.map as usize].pairs = Some(pairs);
                    self.reduce_if_ready(worker, cx);
                }
            }
            Msg::Renamed { attempt } if attempt == worker.number() => {
                if let Activity::Reducing { .. } = worker.activity {
                    self.finish(worker, cx);
                }
            }
            _ => {}
        }
    }

    fn on_assign(
        &self,
        worker: &mut Worker,
        attempt: Attempt,
        input: Input,
        cx: &mut Cx<'_, Self>,
    ) {
        if attempt.number > worker.number() {
            worker.stop(cx);
            if worker.attempt.replace(attempt).is_some_and(|old| old.job != attempt.job) {
                worker.map_output.clear();
            }
            worker.activity = match &input {
                Input::Words(words) => {
                    cx.work(Timer::Work, 0, (words.len() as u64).max(1) * self.work_us);
                    Activity::Mapping(words.clone())
                }
                Input::Sources(places) => {
                    cx.set_timer(Timer::Retry, self.timeout_us, self.timeout_us);
                    Activity::Shuffling(vec![Source::default(); places.len()])
                }
            };
        }
        if let (true, Input::Sources(places)) = (attempt.number == worker.number(), input) {
            self.shuffle(worker, Some(&places), cx);
        }
    }

    /// Asks for the missing pairs: at the places that are new or, without any news, at all of them.
    fn shuffle(&self, worker: &mut Worker, news: Option<&[Option<NodeId>]>, cx: &mut Cx<'_, Self>) {
        let Worker { attempt: Some(attempt), activity, map_output, .. } = worker else { return };
        let (Task::Reduce(reduce), Activity::Shuffling(sources)) = (attempt.task, activity) else {
            return;
        };
        for (source, map) in sources.iter_mut().zip(0..).filter(|(it, _)| it.pairs.is_none()) {
            let place = news.map_or(source.worker, |places| places[map as usize]);
            let is_due = std::mem::replace(&mut source.worker, place) != place || news.is_none();
            let route = Route { job: attempt.job, map, reduce };
            match place {
                Some(node) if node == cx.me() => source.pairs = self.share(map_output, route),
                Some(node) if is_due => cx.send(node, Msg::Fetch(route)),
                None if self.lost_maps_skipped => source.pairs = Some(Rc::new([])),
                _ => {}
            }
        }
        self.reduce_if_ready(worker, cx);
    }

    /// The pairs of a map task whose words belong to a reduce task.
    fn share(&self, output: &BTreeMap<u32, Rc<[Pair]>>, route: Route) -> Option<Rc<[Pair]>> {
        let belongs = |(word, _): &&Pair| partition_of(word, self.reduces) == route.reduce;
        Some(output.get(&route.map)?.iter().filter(belongs).cloned().collect())
    }

    fn reduce_if_ready(&self, worker: &mut Worker, cx: &mut Cx<'_, Self>) {
        let Activity::Shuffling(sources) = &worker.activity else { return };
        if sources.iter().any(|source| source.pairs.is_none()) {
            return;
        }
        let pairs = || sources.iter().flat_map(|it| it.pairs.as_deref().unwrap_or_default());
        cx.report(Note::Shuffled, || [(pairs().count() as u64).into()]);
        cx.cancel_timer(Timer::Retry);
        worker.activity = Activity::Reducing { groups: group(pairs()), written: 0 };
        self.next_word(worker, cx);
    }

    fn next_word(&self, worker: &Worker, cx: &mut Cx<'_, Self>) {
        let (Some(attempt), Activity::Reducing { groups, written }) =
            (worker.attempt, &worker.activity)
        else {
            return;
        };
        if let Some((_, counts)) = groups.get(*written) {
            return cx.work(Timer::Work, 0, counts.len() as u64 * self.work_us);
        }
        cx.send(FILES, Msg::Rename { attempt, lines: groups.len() as u32 });
        cx.set_timer(Timer::Retry, self.timeout_us, self.timeout_us);
    }

    pub(super) fn on_work_done(&self, worker: &mut Worker, cx: &mut Cx<'_, Self>) {
        let Some(attempt) = worker.attempt else { return };
        match (&mut worker.activity, attempt.task) {
            (Activity::Mapping(words), Task::Map(map)) => {
                cx.report(Note::Mapped, || [attempt.task.into()]);
                worker.map_output.insert(map, self.map(words));
                self.finish(worker, cx);
            }
            (Activity::Reducing { groups, written }, _) if *written < groups.len() => {
                let (line, pair) = (*written as u32, reduce(&groups[*written]));
                cx.send(FILES, Msg::Write { attempt, line, pair });
                *written += 1;
                self.next_word(worker, cx);
            }
            _ => {}
        }
    }

    pub(super) fn on_retry_due(&self, worker: &mut Worker, cx: &mut Cx<'_, Self>) {
        if let (Some(attempt), Activity::Reducing { groups, .. }) =
            (worker.attempt, &worker.activity)
        {
            for (pair, line) in groups.iter().map(reduce).zip(0..) {
                cx.send(FILES, Msg::Write { attempt, line, pair });
            }
            return self.next_word(worker, cx);
        }
        cx.set_timer(Timer::Retry, self.timeout_us, self.timeout_us);
        self.shuffle(worker, None, cx);
    }

    fn finish(&self, worker: &mut Worker, cx: &mut Cx<'_, Self>) {
        cx.cancel_timer(Timer::Retry);
        worker.activity = Activity::Done;
        self.report(worker, cx);
    }
}
