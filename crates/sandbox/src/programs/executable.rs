//! The programs that are at hand, and their lives as values.

use std::hash::{Hash, Hasher};
use std::rc::Rc;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::history::Step;
use crate::turn::{Clocks, Turn};

/// The id of a program's only timer.
pub const WAKE: u64 = 0;

type Provided = Vec<(String, Arc<dyn Executable>)>;

static PROVIDED: Mutex<Provided> = Mutex::new(Vec::new());

/// Something that can be a node.
pub trait Executable: Send + Sync {
    /// Goes on after a step, or starts, until it has to wait. The input is empty if only time has passed.
    fn advance(
        &self,
        launch: &Rc<Launch>,
        previous: Option<&Rc<Step>>,
        input: &str,
        clocks: Clocks,
    ) -> Rc<Step>;
}

/// What stays the same throughout a life.
#[derive(PartialEq)]
pub struct Launch {
    /// The name under which the program is provided.
    pub program: String,
    pub arguments: Vec<String>,
    /// The index of the node, and the number of nodes.
    pub node: usize,
    pub nodes: usize,
    pub seed: u64,
}

/// Lets scenarios run a program by that name.
pub fn provide(name: &str, executable: Arc<dyn Executable>) {
    let mut provided = provided();
    provided.retain(|(known, _)| known != name);
    provided.push((name.to_string(), executable));
}

pub fn find(name: &str) -> Option<Arc<dyn Executable>> {
    provided().iter().find(|(known, _)| known == name).map(|(_, executable)| executable.clone())
}

/// Returns true if a text has the name of a provided program.
#[cfg(target_arch = "wasm32")]
pub fn is_named_in(text: &str) -> bool {
    provided().iter().any(|(name, _)| text.contains(name))
}

fn provided() -> MutexGuard<'static, Provided> {
    PROVIDED.lock().unwrap_or_else(PoisonError::into_inner)
}

/// One life of one node. A clone takes constant time, and can be continued on its own.
#[derive(Clone)]
pub struct Running {
    executable: Arc<dyn Executable>,
    launch: Rc<Launch>,
    last: Option<Rc<Step>>,
}

impl Running {
    /// Returns a life that begins with its first input, if the program is provided.
    pub fn new(launch: Launch) -> Option<Running> {
        Some(Running { executable: find(&launch.program)?, launch: launch.into(), last: None })
    }

    /// See `Executable::advance`.
    pub fn advance(&mut self, input: &str, clocks: Clocks) -> Rc<Turn> {
        let step = self.executable.advance(&self.launch, self.last.as_ref(), input, clocks);
        self.last.insert(step).turn.clone()
    }
}

impl Hash for Running {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.last.as_ref().map_or(0, |step| step.hash));
    }
}
