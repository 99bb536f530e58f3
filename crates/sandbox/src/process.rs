//! Processes as values.

use std::cell::OnceCell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::history::{Life, Step};
use super::pool::POOL;
use super::program::{Program, Role};
use super::turn::{Boot, Clocks, Input, News, Shown, Turn};
use super::wire;

impl Program {
    /// Returns why the code cannot be compiled. None of it runs.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn syntax_error(&self) -> Option<super::turn::Fault> {
        POOL.with_borrow_mut(|pool| pool.compile(self)).err()
    }
}

/// One life of one node, or an observer. A clone takes constant time, and can be continued on its own.
#[derive(Clone)]
pub struct Process {
    life: Life,
    last: Rc<Step>,
    shown: OnceCell<Rc<[(String, Shown)]>>,
}

impl Process {
    /// Runs the top level of the code, and then its handler of `init`.
    pub fn start(program: &Program, boot: Boot) -> (Process, Rc<Turn>) {
        let nodes = if program.role == Role::Observer { 1 } else { boot.ids.len() };
        let life = Life { program: program.clone(), nodes };
        let event = wire::boot(boot);
        let last = POOL.with_borrow_mut(|pool| pool.advance(&life, None, &event));
        let turn = last.turn.clone();
        (Process { life, last, shown: OnceCell::new() }, turn)
    }

    /// Handles an event. A process that has stopped only repeats its fault.
    pub fn handle(&mut self, input: Input, clocks: Clocks) -> Rc<Turn> {
        self.advance(&wire::event(input, clocks))
    }

    /// The same for an observer.
    pub fn tell(&mut self, news: News) -> Rc<Turn> {
        self.advance(&wire::news(news))
    }

    fn advance(&mut self, event: &str) -> Rc<Turn> {
        if let Some(fault) = &self.last.turn.fault {
            return Rc::new(fault.clone().into());
        }
        self.last = self.last.remembered(event).unwrap_or_else(|| {
            POOL.with_borrow_mut(|pool| pool.advance(&self.life, Some(&self.last), event))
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
