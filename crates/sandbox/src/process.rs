//! Programs and processes as values.

use std::cell::OnceCell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::history::{Life, Step};
use super::pool::POOL;
use super::turn::{Boot, Clocks, Input, Shown, Turn};
use super::wire;

/// The code of a node. It is compiled when it is first needed, once for all equal programs.
#[derive(Clone)]
pub struct Program {
    code: Rc<str>,
}

impl Program {
    pub fn new(code: &str) -> Program {
        Program { code: code.into() }
    }

    /// Returns why the code cannot be compiled. None of it runs.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn syntax_error(&self) -> Option<super::turn::Fault> {
        POOL.with_borrow_mut(|pool| pool.compile(&self.code)).err()
    }
}

/// One life of one node. A clone takes constant time, and can be continued on its own.
#[derive(Clone)]
pub struct Process {
    life: Life,
    last: Rc<Step>,
    shown: OnceCell<Rc<[(String, Shown)]>>,
}

impl Process {
    /// Runs the top level of the code, and then its handler of `init`.
    pub fn start(program: &Program, boot: Boot) -> (Process, Rc<Turn>) {
        let life = Life { code: program.code.clone(), nodes: boot.ids.len() };
        let event = wire::boot(boot);
        let last = POOL.with_borrow_mut(|pool| pool.advance(&life, None, &event));
        let turn = last.turn.clone();
        (Process { life, last, shown: OnceCell::new() }, turn)
    }

    /// Handles an event. A process that has stopped only repeats its fault.
    pub fn handle(&mut self, input: Input, clocks: Clocks) -> Rc<Turn> {
        if let Some(fault) = &self.last.turn.fault {
            return Rc::new(fault.clone().into());
        }
        let event = wire::event(input, clocks);
        self.last = self.last.remembered(&event).unwrap_or_else(|| {
            POOL.with_borrow_mut(|pool| pool.advance(&self.life, Some(&self.last), &event))
        });
        self.shown.take();
        self.last.turn.clone()
    }

    /// Returns the values of `node.show`: the current ones, or the last before a fault.
    pub fn shown(&self) -> Rc<[(String, Shown)]> {
        let look = || {
            let has_stopped = self.last.turn.fault.is_some();
            let step = if has_stopped { self.last.previous.as_ref()? } else { &self.last };
            POOL.with_borrow_mut(|pool| pool.look(&self.life, step)).ok()
        };
        self.shown.get_or_init(|| look().unwrap_or_default().into()).clone()
    }
}

impl Hash for Process {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.last.hash);
    }
}
