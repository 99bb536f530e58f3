//! The machines of a thread, which all its processes share.
//!
//! Usually a machine is still in the state that a process needs. Otherwise one starts from the
//! nearest earlier state that is at hand, and handles the events since then again.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use super::history::{Life, Step};
use super::limits;
use super::machine::{Machine, Snapshot};
use super::program::{Program, Role};
use super::snapshots::Snapshots;
use super::turn::{Fault, Shown};

/// Enough for two small clusters side by side, with their observers.
const MACHINES_MIN: usize = 12;
/// Chromium has address space for about 100 memories, in a page and its workers together.
const MACHINES_MAX: usize = if cfg!(target_arch = "wasm32") { 27 } else { 66 };
const PROGRAMS_MAX: usize = 6;

thread_local! {
    pub static POOL: RefCell<Pool> = RefCell::default();
}

#[derive(Default)]
pub struct Pool {
    /// Each idle machine with the step that it has reached, the most recently used last.
    machines: Vec<(Weak<Step>, Box<Machine>)>,
    /// How many machines there were when the runtime refused another. Asking again would be slow.
    granted: Option<usize>,
    snapshots: Snapshots,
    /// The state before any code.
    prelude: Option<Rc<Snapshot>>,
    /// The states of the latest programs before their first event.
    programs: Vec<(Program, Rc<Snapshot>)>,
}

impl Pool {
    /// Handles the event that follows `previous`, or the first one.
    pub fn advance(&mut self, life: &Life, previous: Option<&Rc<Step>>, event: &str) -> Rc<Step> {
        let mut machine = match self.machine_after(life, previous) {
            Ok(machine) => machine,
            Err(fault) => return Step::new(previous, event, fault.into()),
        };
        let mut turn = machine.handle(event, limits::memory_bytes(life.nodes));
        if life.program.role != Role::Observer {
            turn.fault = turn.fault.map(|fault| fault.explained(&life.program.code));
        }
        let step = Step::new(previous, event, turn);
        if step.turn.fault.is_some() {
            self.machines.push((Weak::new(), machine));
        } else {
            self.snapshots.pass(&step, &mut machine);
            self.machines.push((Rc::downgrade(&step), machine));
        }
        step
    }

    /// Returns the values of `node.show` after a step without a fault.
    pub fn look(&mut self, life: &Life, step: &Rc<Step>) -> Result<Vec<(String, Shown)>, Fault> {
        let mut machine = self.machine_after(life, Some(step))?;
        let shown =
            machine.look(limits::fuel_per_look(life.nodes), limits::memory_bytes(life.nodes))?;
        self.machines.push((Rc::downgrade(step), machine));
        Ok(shown)
    }

    /// Returns the state in which every process of this code begins.
    pub fn compile(&mut self, program: &Program) -> Result<Rc<Snapshot>, Fault> {
        if let Some((_, start)) = self.programs.iter().find(|(known, _)| known == program) {
            return Ok(start.clone());
        }
        let start = Rc::new(self.load(program).map_err(|fault| self.explained(fault, program))?);
        self.programs.insert(0, (program.clone(), start.clone()));
        self.programs.truncate(PROGRAMS_MAX);
        Ok(start)
    }

    fn load(&mut self, program: &Program) -> Result<Snapshot, Fault> {
        let prelude = self.prelude()?;
        let mut machine = self.machine_from(&prelude, 1)?;
        let start = machine.load_code(program);
        self.machines.push((Weak::new(), machine));
        start
    }

    /// The interpreter reports an `await` in a plain function as missing punctuation. That is the cause
    /// if the line compiles without the word.
    fn explained(&mut self, fault: Fault, program: &Program) -> Fault {
        let plain = Program { code: program.code.replace("await ", "\t").into(), ..*program };
        if plain == *program
            || fault.line.is_none()
            || self.load(&plain).is_err_and(|it| it.line <= fault.line)
        {
            return fault.explained_syntax(&program.code);
        }
        let message = "SyntaxError: `await` needs `async` before its function: `async (req) => …`";
        Fault { message: message.to_string(), ..fault }
    }

    fn prelude(&mut self) -> Result<Rc<Snapshot>, Fault> {
        if let Some(prelude) = &self.prelude {
            return Ok(prelude.clone());
        }
        let mut machine = Box::new(Machine::new()?);
        let prelude = Rc::new(machine.load_prelude()?);
        self.machines.push((Weak::new(), machine));
        Ok(self.prelude.insert(prelude).clone())
    }

    /// Takes a machine out of the pool, in the state after a step or before the first.
    fn machine_after(
        &mut self,
        life: &Life,
        mut last: Option<&Rc<Step>>,
    ) -> Result<Box<Machine>, Fault> {
        let mut missing = Vec::new();
        let mut machine = loop {
            let Some(step) = last else {
                self.snapshots.trim();
                let start = self.compile(&life.program)?;
                break self.machine_from(&start, life.nodes)?;
            };
            if let Some(machine) = self.take(|reached| reached.as_ptr() == Rc::as_ptr(step)) {
                break machine;
            }
            if let Some(snapshot) = self.snapshots.resume(step) {
                break self.machine_from(&snapshot, life.nodes)?;
            }
            missing.push(step);
            last = step.previous.as_ref();
        };
        for step in missing.into_iter().rev() {
            if machine.handle(&step.event, limits::memory_bytes(life.nodes)) != *step.turn {
                return Err("it did not repeat what it had done before".to_string().into());
            }
            self.snapshots.pass(step, &mut machine);
        }
        Ok(machine)
    }

    fn machine_from(&mut self, snapshot: &Snapshot, nodes: usize) -> Result<Box<Machine>, Fault> {
        let mut machine = self.spare_machine(nodes)?;
        machine.restore(snapshot).map(|()| machine)
    }

    /// Takes a machine whose process is gone, or a new one, or the one that was idle longest.
    fn spare_machine(&mut self, nodes: usize) -> Result<Box<Machine>, Fault> {
        if let Some(machine) = self.take(|reached| reached.strong_count() == 0) {
            return Ok(machine);
        }
        let wanted = (nodes + 2).clamp(MACHINES_MIN, MACHINES_MAX);
        if self.machines.len() < self.granted.unwrap_or(wanted) {
            match Machine::new() {
                Err(_) if !self.machines.is_empty() => self.granted = Some(self.machines.len()),
                machine => return machine.map(Box::new),
            }
        }
        let (reached, mut machine) = self.machines.remove(0);
        self.snapshots.park(&reached.upgrade().expect("its process is not gone"), &mut machine);
        Ok(machine)
    }

    fn take(&mut self, fits: impl Fn(&Weak<Step>) -> bool) -> Option<Box<Machine>> {
        let place = self.machines.iter().rposition(|(reached, _)| fits(reached))?;
        Some(self.machines.remove(place).1)
    }
}
