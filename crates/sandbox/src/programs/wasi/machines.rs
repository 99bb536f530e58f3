//! The instances of a thread, which all its lives of modules share.
//!
//! An instance that waits has a stack, which no runtime can copy. A rewound run does not need one, because
//! its steps are remembered. Only when it takes another way does a new instance repeat the life so far.

use std::cell::RefCell;
use std::iter::successors;
use std::mem;
use std::pin::Pin;
use std::rc::Rc;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::task::{Context, Poll, Waker};

use super::runtime::{Module, Shared};
use super::system::System;
use crate::history::Step;
use crate::limits::{MIB, MODULE_MIB, MODULES_MIB};
use crate::programs::executable::{Executable, Launch, WAKE};
use crate::turn::{Clocks, Effect, Turn};

/// The instances that are kept beside those of one cluster: of other branches, and of earlier lives.
const SPARE_MACHINES: usize = 6;

static MEMORY_BYTES: AtomicUsize = AtomicUsize::new(0);

thread_local! {
    /// The most recently used one is last.
    static IDLE: RefCell<Vec<Idle>> = RefCell::default();
}

/// The most that the memories of all instances take from the allocator. Each is a vector that doubles.
pub fn memory_bytes() -> usize {
    MEMORY_BYTES.load(Relaxed).saturating_mul(2)
}

pub struct Wasi {
    pub module: Module,
    pub is_go: bool,
}

struct Idle {
    launch: Rc<Launch>,
    first: Rc<Step>,
    last: Rc<Step>,
    machine: Machine,
}

struct Machine {
    system: Shared,
    /// `None` once it has stopped.
    task: Option<Pin<Box<dyn Future<Output = String>>>>,
    /// Its share of [`MEMORY_BYTES`].
    counted: usize,
}

impl Executable for Wasi {
    fn advance(
        &self,
        launch: &Rc<Launch>,
        previous: Option<&Rc<Step>>,
        input: &str,
        Clocks { wall, monotonic }: Clocks,
    ) -> Rc<Step> {
        let event = &format!("{wall} {monotonic} {input}");
        IDLE.with_borrow_mut(|idle| {
            let is_twin = |it: &&Idle| it.launch == *launch && *it.first.event == **event;
            let remembered = match previous {
                Some(step) => step.remembered(event),
                None => idle.iter().rfind(is_twin).map(|twin| twin.first.clone()),
            };
            remembered.unwrap_or_else(|| {
                let (mut machine, first) = self.machine_after(idle, launch, previous);
                let last = Step::new(previous, event, machine.handle(event));
                let first = first.unwrap_or_else(|| last.clone());
                idle.push(Idle { launch: launch.clone(), first, last: last.clone(), machine });
                last
            })
        })
    }
}

impl Wasi {
    /// Returns a machine in the state after a step, and the first step of that life.
    fn machine_after(
        &self,
        idle: &mut Vec<Idle>,
        launch: &Launch,
        last: Option<&Rc<Step>>,
    ) -> (Machine, Option<Rc<Step>>) {
        let is_there = |it: &Idle| last.is_some_and(|last| Rc::ptr_eq(&it.last, last));
        if let Some(place) = idle.iter().rposition(is_there) {
            let Idle { machine, first, .. } = idle.remove(place);
            return (machine, Some(first));
        }
        idle.drain(..(idle.len() + 1).saturating_sub(launch.nodes + SPARE_MACHINES));

        let system = Shared::new(System::new(launch, self.is_go));
        let memory_bytes = (MODULES_MIB / launch.nodes).clamp(32, MODULE_MIB) * MIB;
        let task = Box::pin(self.module.clone().run(system.clone(), memory_bytes));
        let mut machine = Machine { system, task: Some(task), counted: 0 };
        let mut past = Vec::from_iter(successors(last, |step| step.previous.as_ref()));
        for step in past.iter().rev() {
            machine.handle(&step.event);
        }
        (machine, past.pop().cloned())
    }
}

impl Machine {
    fn handle(&mut self, event: &str) -> Turn {
        let (clocks, input) = parse(event).expect("`advance` has written it");
        self.system.lock().receive(input, clocks);
        let context = &mut Context::from_waker(Waker::noop());
        match self.task.as_mut().map(|task| task.as_mut().poll(context)) {
            Some(Poll::Pending) => {}
            Some(Poll::Ready(reason)) => self.system.lock().streams.end(&reason),
            None => self.system.lock().streams.end("it did not repeat what it had done before"),
        }

        let mut system = self.system.lock();
        let mut turn =
            Turn { fuel: system.fuel, ..system.streams.take().unwrap_or_default().turn() };
        turn.effects.push(match system.sleep(clocks) {
            Some(after) => Effect::SetTimer { id: WAKE, after },
            None => Effect::ClearTimer(WAKE),
        });
        let grown = system.memory_bytes - mem::replace(&mut self.counted, system.memory_bytes);
        MEMORY_BYTES.fetch_add(grown, Relaxed);
        self.task.take_if(|_| turn.fault.is_some());
        turn
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        MEMORY_BYTES.fetch_sub(self.counted, Relaxed);
    }
}

fn parse(event: &str) -> Option<(Clocks, &str)> {
    let mut parts = event.splitn(3, ' ');
    let clocks =
        Clocks { wall: parts.next()?.parse().ok()?, monotonic: parts.next()?.parse().ok()? };
    Some((clocks, parts.next()?))
}
