//! Keeps the kernel's time at that of the wall clock, and connects its nodes to processes.

#![expect(clippy::disallowed_types, reason = "processes live in real time")]

use std::io;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, SyncSender};
use std::time::{Duration, Instant};

use super::children::{Child, Chunk, Nursery};
use super::driver::{Clock, Stop, Tested, drive};
use super::plan::Plan;
use crate::sim::run::Run;
use crate::sim::session::Session;
use crate::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sandbox::programs::{Order, Streams, Tape, provide};
use interleave_user_code::Timer;

/// How often exits and signals are looked for. An exit counts one round later, when its last words are read.
const ROUND: Time = 50 * MILLISECOND;
/// With this many chunks of output unread, processes have to wait.
const CHUNKS: usize = 512;
/// A test that is this late ends. Its nodes repeat their messages by now, which only adds to the work.
const LAG_MAX: Time = 5 * SECOND;

struct RealTime<'a> {
    binary: &'a Path,
    arguments: &'a [String],
    nursery: &'a Nursery,
    nodes: Vec<Option<Node>>,
    tape: Arc<Tape>,
    orders: Receiver<Order>,
    chunks: (SyncSender<Chunk>, Receiver<Chunk>),
    origin: Instant,
    next_round: Time,
    /// The most by which the kernel was late, once the nodes had started.
    lag: Time,
}

struct Node {
    child: Child,
    streams: Streams,
    is_paused: bool,
    exit: Option<String>,
}

/// Tests an executable. Also returns the most by which a message or a request was late.
pub fn in_real_time(
    plan: &Plan,
    binary: &Path,
    seed: u64,
    progress: &dyn Fn(Time),
) -> Result<(Tested, Time), String> {
    let nursery = &Nursery::new().map_err(|why| format!("the nodes get no folders: {why}"))?;
    let (sender, orders) = mpsc::channel();
    let tape = Arc::new(Tape::new(plan.nodes as usize, sender));
    provide(&plan.program.hash, tape.clone());
    let mut clock = RealTime {
        binary,
        arguments: &plan.program.arguments,
        nursery,
        nodes: plan.peers().map(|_| None).collect(),
        tape,
        orders,
        chunks: mpsc::sync_channel(CHUNKS),
        origin: Instant::now(),
        next_round: 0,
        lag: 0,
    };
    Ok((drive(plan, seed, &mut clock, progress)?, clock.lag))
}

impl Clock for RealTime<'_> {
    fn run_to(&mut self, run: &mut Run, at: Time) -> Result<(), Stop> {
        while self.step(run, at)? {}
        Ok(())
    }

    fn step(&mut self, run: &mut Run, at: Time) -> Result<bool, Stop> {
        if run.now() >= at {
            return Ok(false);
        }
        if self.nursery.is_interrupted() {
            return Err(Stop::Error("the test was interrupted".to_string()));
        } else if self.lag > LAG_MAX {
            return Err(Stop::Overload);
        }
        let due = run.next_at().map_or(at, |next| next.min(at));
        self.listen(due.min(self.next_round));
        let now = self.now();
        if run.setup().script.last().is_some_and(|line| line.recorded) {
            self.lag = self.lag.max(now.saturating_sub(due));
        }
        if now >= self.next_round {
            self.next_round = now + ROUND;
            self.nodes.iter_mut().flatten().for_each(Node::look_for_exit);
        }
        run.run_to(now.clamp(run.now(), at), u64::MAX);
        self.pass_output(run);
        self.obey().map_err(|why| Stop::Error(self.cannot_start(&why)))?;
        Ok(true)
    }

    fn after_fault(&mut self, run: &Run) {
        for (id, slot) in (0..).zip(&mut self.nodes) {
            let wanted = run.node(NodeId(id));
            slot.take_if(|_| !wanted.up);
            if let Some(node) = slot.as_mut().filter(|node| node.is_paused != wanted.paused) {
                node.is_paused = wanted.paused;
                node.child.set_paused(wanted.paused);
            }
        }
    }
}

impl RealTime<'_> {
    fn now(&self) -> Time {
        self.origin.elapsed().as_micros() as Time
    }

    /// Waits for output, at most until some time.
    fn listen(&mut self, until: Time) {
        let (_, chunks) = &self.chunks;
        let first = chunks.recv_timeout(Duration::from_micros(until.saturating_sub(self.now())));
        for (id, stream, bytes) in first.into_iter().chain(chunks.try_iter().take(CHUNKS)) {
            if let Some(node) = self.nodes.iter_mut().flatten().find(|it| it.child.id() == id) {
                node.streams.write(stream, &bytes);
            }
        }
    }

    fn pass_output(&mut self, run: &mut Run) {
        for (id, node) in (0..).map(NodeId).zip(&mut self.nodes) {
            let running = node.as_mut().filter(|node| !node.is_paused);
            let Some(batch) = running.and_then(|node| node.streams.take()) else { continue };
            // In a microsecond of its own, the batch has the same place among the events of a playback.
            while run.run_to(run.now() + 1, u64::MAX) > 0 {}
            self.tape.record(id.index(), run.now(), batch);
            run.wake(id, Timer::Wake);
            run.run_to(run.now(), u64::MAX);
        }
    }

    fn obey(&mut self) -> io::Result<()> {
        for order in self.orders.try_iter() {
            match order {
                Order::Start(node) => {
                    let child = self.start(node)?;
                    let streams = Streams::default();
                    self.nodes[node] = Some(Node { child, streams, is_paused: false, exit: None });
                }
                Order::Input(node, line) => {
                    if let Some(node) = &self.nodes[node] {
                        node.child.write(line);
                    }
                }
            }
        }
        Ok(())
    }

    /// Like Java, and so Maelstrom, it leaves a script without a `#!` line to the shell.
    fn start(&self, node: usize) -> io::Result<Child> {
        let spawn = |mut command: Command| {
            command.args(self.arguments);
            self.nursery.spawn(command, node, &self.chunks.0)
        };
        match spawn(Command::new(self.binary)) {
            #[cfg(unix)]
            Err(error) if is_bare_script(self.binary, &error) => {
                let mut shell = Command::new("/bin/sh");
                shell.arg(self.binary);
                spawn(shell)
            }
            started => started,
        }
    }

    fn cannot_start(&self, error: &io::Error) -> String {
        let hint = match error.kind() {
            io::ErrorKind::PermissionDenied => {
                "compile it, or make a script executable with `chmod +x`"
            }
            io::ErrorKind::NotFound => {
                "check the interpreter in its `#!` line, and that line's ending"
            }
            _ => "it must be a script, or compiled for this machine",
        };
        format!("{} cannot start: {error}; {hint}", self.binary.display())
    }
}

/// Returns true if the system knows no way to run a file, and it is a text.
#[cfg(unix)]
fn is_bare_script(path: &Path, error: &io::Error) -> bool {
    rustix::io::Errno::from_io_error(error) == Some(rustix::io::Errno::NOEXEC)
        && std::fs::read(path).is_ok_and(|bytes| !bytes.iter().take(256).any(|byte| *byte == 0))
}

impl Node {
    fn look_for_exit(&mut self) {
        match &self.exit {
            Some(reason) => self.streams.end(reason),
            None => self.exit = self.child.exit(),
        }
    }
}
