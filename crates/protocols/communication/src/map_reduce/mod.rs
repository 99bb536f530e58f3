//! # MapReduce: counting words on many machines
//!
//! ## Problem
//! A job is too large for one machine, and among many machines some are always slow or broken.
//!
//! ## Idea
//! The input is split among map tasks, which emit a pair for each word. The hash of the word chooses
//! the reduce task that fetches the pair (the shuffle) and adds up its counts. Tasks are
//! deterministic, so the coordinator (the paper's master) can run any of them again: after a failure,
//! or as a backup for a straggler. A reduce task writes a private file and renames it at the end, so
//! it does not matter how often it has run.
//!
//! ## Messages
//! `Assign`, `Stop` and `Status` between the coordinator and the workers. `Fetch` and `Pairs` among
//! workers. `Write`, `Rename` and `Renamed` between workers and the file system.
//!
//! ## Guarantees
//! From the end of a job on, its output equals that of a sequential count (`counts_exact`, §3.3).
//!
//! ## How to break it
//! With `write_in_place`, a reduce task that runs twice leaves its lines twice. With
//! `lost_maps_skipped`, the words of a dead worker are missing. A straggler without `backups`, or
//! one very frequent word, makes the whole job slow.
//!
//! ## What is left out
//! - The file system is one node that stands for a replicated one. It and the coordinator, which
//!   also holds the input, keep their data even after `wipe`. A map task gets its words with its
//!   assignment, so there is no scheduling by locality.
//! - Workers send heartbeats, where the paper's master pings them. A worker runs one task at a time,
//!   and loses its map output when it restarts. Reduce tasks start when all map tasks are done.
//! - A backup starts when a task has run for `patience` and a worker is idle.
//! - A coordinator that restarts begins the job again, as the paper's clients do.
//! - Other map and reduce functions, counters, and skipping bad records.
//!
//! ## Reference
//! Dean and Ghemawat, "MapReduce: Simplified Data Processing on Large Clusters", OSDI 2004: §2.1,
//! §3.1 to §3.3, §3.6 (backup tasks), §4.1 (partitioning) and §4.3 (combiners).

mod coordinator;
mod files;
mod info;
mod message;
mod text;
mod view;
mod worker;

use self::coordinator::Coordinator;
use self::files::Files;
use self::message::{Msg, Stage, Timer};
#[doc(hidden)]
pub use self::text::LETTERS_MAX;
use self::text::Text;
use self::worker::Worker;
use info::{Flaw, Note, Param, Property};
use interleave_blocks::warnings::unless_longer;
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel};
use interleave_sim::Need;
use interleave_sim::command::{Command, TextField};
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

const COORDINATOR: NodeId = NodeId(0);
const FILES: NodeId = NodeId(1);
/// All nodes from here on are workers.
const FIRST_WORKER: u32 = 2;

/// A new job starts this long after the last change of the text.
const TYPING_PAUSE: Time = 500 * MILLISECOND;

/// The parameters.
#[derive(Clone, Debug)]
pub struct MapReduce {
    servers: u32,
    maps: u32,
    reduces: u32,
    backups: bool,
    combiner: bool,
    work_us: Time,
    patience_us: Time,
    heartbeat_us: Time,
    timeout_us: Time,
    write_in_place: bool,
    lost_maps_skipped: bool,
}

/// One node.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum State {
    /// The coordinator.
    Coordinator(Coordinator),
    /// The file system.
    Files(Files),
    /// A worker.
    Worker(Worker),
}

impl MapReduce {
    fn workers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (FIRST_WORKER..self.servers).map(NodeId)
    }
}

fn coordinator_and_files<'a>(servers: &Servers<'a, MapReduce>) -> (&'a Coordinator, &'a Files) {
    match [COORDINATOR, FILES].map(|node| &*servers.states[node.index()]) {
        [State::Coordinator(coordinator), State::Files(files)] => (coordinator, files),
        _ => unreachable!(),
    }
}

impl Protocol for MapReduce {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const COUNTS_LOST_DISKS: bool = true;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] =
        &["progress", "maps", "backup", "output", "private", "sum", "doubled", "work"];
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] = &[Note::WorkerFailed.id()];
    const NEEDS: &'static [Need] = &[Need::on(Param::PATIENCE.name, Param::BACKUPS.name)];
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    /// The job and the version of the output that were compared last.
    type Monitor = (u64, u64);

    fn new(params: &Params) -> MapReduce {
        MapReduce {
            servers: params.servers,
            maps: Param::MAPS.get(params) as u32,
            reduces: Param::REDUCES.get(params) as u32,
            backups: Param::BACKUPS.get(params),
            combiner: Param::COMBINER.get(params),
            work_us: Param::WORK.get(params),
            patience_us: Param::PATIENCE.get(params),
            heartbeat_us: Param::HEARTBEAT.get(params),
            timeout_us: Param::TIMEOUT.get(params),
            write_in_place: Flaw::WriteInPlace.is_on(params),
            lost_maps_skipped: Flaw::LostMapsSkipped.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        match me {
            COORDINATOR => State::Coordinator(Coordinator::new(self.workers())),
            FILES => State::Files(Files::default()),
            _ => State::Worker(Worker::default()),
        }
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        let (State::Coordinator(coordinator), ["text", words @ ..]) = (state, words) else {
            return Err("expected `given n1 text WORD …`".to_string());
        };
        coordinator.text = Text::new(&words.join(" "))
            .ok_or_else(|| format!("the text has room for {LETTERS_MAX} letters"))?;
        Ok(())
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match state {
            State::Coordinator(coordinator) => self.start_coordinator(coordinator, cx),
            State::Files(_) => {}
            State::Worker(worker) => self.report(worker, cx),
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        match old {
            State::Coordinator(coordinator) => State::Coordinator(coordinator.restarted()),
            State::Files(_) => old.clone(),
            State::Worker(worker) => State::Worker(worker.restarted()),
        }
    }

    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        self.on_crash(old, me)
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match (state, msg) {
            (State::Coordinator(it), Msg::Status(status)) => self.on_status(it, from, status, cx),
            (State::Coordinator(_), _) => {}
            (State::Files(files), msg) => self.at_files(files, from, msg, cx),
            (State::Worker(worker), msg) => self.at_worker(worker, from, msg, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match (state, Timer::from(timer)) {
            (State::Coordinator(coordinator), Timer::Typing) => self.start_job(coordinator, cx),
            (State::Worker(worker), Timer::Heartbeat) => self.report(worker, cx),
            (State::Worker(worker), Timer::Retry) => self.on_retry_due(worker, cx),
            _ => {}
        }
    }

    fn on_timer_for(&self, state: &mut State, timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        let node = NodeId(key as u32);
        match (state, Timer::from(timer)) {
            (State::Coordinator(it), Timer::Timeout) => self.on_timeout(it, node, cx),
            (State::Coordinator(it), Timer::Patience) => self.on_patience_over(it, node, cx),
            (State::Worker(worker), Timer::Work) => self.on_work_done(worker, cx),
            _ => {}
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        let State::Coordinator(coordinator) = state else {
            return cx.report(Note::WrongNode, || [command.id.into(), COORDINATOR.into()]);
        };
        let is_changed = match command.id {
            "type" => coordinator.text.insert(command.number(0) as usize, command.word(1)),
            "erase" => coordinator.text.erase(command.number(0) as usize),
            _ => return self.start_job(coordinator, cx),
        };
        match is_changed {
            true => cx.set_timer(Timer::Typing, TYPING_PAUSE, TYPING_PAUSE),
            false => cx.report(Note::EditRefused, || [(LETTERS_MAX as u64).into()]),
        }
    }

    fn size(msg: &Msg) -> u64 {
        msg.size()
    }

    fn works(&self, server: NodeId) -> bool {
        server > FILES
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Status(status) if status.stage != Stage::Done)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        msg.view()
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        msg.words()
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        Some(match node {
            COORDINATOR => "Coordinator".to_string(),
            FILES => "Output".to_string(),
            _ => format!("Worker {}", node.0 - FIRST_WORKER + 1),
        })
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(&servers.states[node.index()])
    }

    fn arrangement(&self, _names: NodeNames) -> Arrangement {
        Arrangement::Tiers(vec![vec![COORDINATOR, FILES], self.workers().collect()])
    }

    fn shortcuts(&self, _state: &State, me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        (me == COORDINATOR).then(|| Shortcut::new("Count again", "count")).into_iter().collect()
    }

    fn text_field(&self, state: &State) -> Option<TextField> {
        match state {
            State::Coordinator(coordinator) => Some(coordinator.text.field()),
            State::Files(_) | State::Worker(_) => None,
        }
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        let (Coordinator { job, .. }, files) = coordinator_and_files(servers);
        vec![self.shuffle_panel(job, files), self.input_panel(job)]
    }

    fn observe(
        &self,
        compared: &mut (u64, u64),
        servers: &Servers<'_, Self>,
        _node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let (Coordinator { job, .. }, files) = coordinator_and_files(servers);
        let now = (job.number, files.version);
        if !job.is_done || std::mem::replace(compared, now) == now {
            return;
        }
        verdicts.report(Property::JobFinished, &[COORDINATOR], || {
            format!("job {} is done", job.number)
        });
        if let Some(error) = files.error(job) {
            verdicts.report(Property::CountsExact, &[FILES], || error);
        }
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        for param in [Param::MAPS, Param::REDUCES] {
            if rng.chance(300_000) {
                param.set(params, rng.between(2, 6));
            }
        }
    }

    /// A random text, and a crash of a worker while its job runs. At times the text changes, and
    /// messages of the old job reach the new one.
    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        let words = ["a", "A", "be", "cat,", "dog", "é", "7", "-"];
        let mut word = |_| words[rng.below(words.len() as u64) as usize];
        let text: Vec<&str> = (0..30).map(&mut word).collect();
        let text = text[..rng.below(30) as usize].join(" ");
        let worker = 1 + rng.between(FIRST_WORKER.into(), (params.servers - 1).into());
        let at = rng.below(900);
        let mut lines = vec![
            format!("given n1 text {text}"),
            format!("at {at}ms crash n{worker}"),
            format!("at {}ms restart n{worker}", at + rng.below(900)),
        ];
        if rng.chance(300_000) {
            let kind = ["Pairs", "Write", "Rename", "Status"][rng.below(4) as usize];
            let (edit, delay) = (rng.between(300, 900), rng.between(400, 1_200));
            lines.extend([
                format!("from 0s to 2s delay n{worker} > all {kind} {delay}ms"),
                format!("at {edit}ms n1 type 0 dog␣cat␣"),
                format!("at {edit}ms n1 count"),
            ]);
        }
        lines
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let it = MapReduce::new(params);
        let warning = unless_longer(
            (Param::TIMEOUT.name, it.timeout_us),
            ("two heartbeats and a round trip", 2 * it.heartbeat_us + round_trip),
            "the coordinator may give up workers before they finish a task",
        );
        warning.into_iter().collect()
    }

    /// One worker may have to map and reduce the longest text alone.
    fn recovery_time(params: &Params) -> Time {
        let it = MapReduce::new(params);
        let (tasks, words) = (Time::from(it.maps + it.reduces), LETTERS_MAX as Time / 2);
        let work = (2 * words + tasks) * it.work_us + tasks * 6 * PROMPT;
        TYPING_PAUSE + 4 * it.timeout_us + work
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let coordinator = coordinator_and_files(servers).0;
        (!coordinator.has_counted_text()).then(|| "the text is not counted".to_string())
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["worker"]
    }
}
