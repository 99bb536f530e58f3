//! Branches: a run, and the runs that began when the user went back and acted differently.

use std::rc::Rc;

use crate::contract::session::Session;
use crate::description::action::Action;

/// A run with all its branches. There is always a current one.
pub struct Tree {
    branches: Vec<Branch>,
    current: BranchId,
    next: u32,
}

/// The id of a branch, which is never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BranchId(pub u32);

/// One branch.
#[derive(Clone)]
pub struct Branch {
    /// Its name.
    pub id: BranchId,
    /// The branch from which it forked, and the last common step.
    pub parent: Option<(BranchId, u64)>,
    /// The last common step of the other run, if two run side by side.
    beside: u64,
    /// The run. Kept trees share it until one of them changes it.
    pub session: Rc<dyn Session>,
}

impl Tree {
    /// A tree of one branch.
    pub fn new(session: Box<dyn Session>) -> Tree {
        let root = Branch { id: BranchId(0), parent: None, beside: 0, session: session.into() };
        Tree { branches: vec![root], current: BranchId(0), next: 1 }
    }

    /// Adds a run that was stored as a branch, and returns its id. The current branch stays.
    #[doc(hidden)]
    pub fn graft(&mut self, parent: BranchId, step: u64, session: Box<dyn Session>) -> BranchId {
        let (id, parent) = (BranchId(self.next), Some((parent, step)));
        self.next += 1;
        self.branches.push(Branch { id, parent, beside: step, session: session.into() });
        id
    }

    /// Every branch, oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// The current branch.
    pub fn current(&self) -> BranchId {
        self.current
    }

    /// The run of the current branch.
    pub fn session(&self) -> &dyn Session {
        &*self.branches[self.place()].session
    }

    /// The run of the current branch, mutable.
    pub fn session_mut(&mut self) -> &mut dyn Session {
        let place = self.place();
        let session = &mut self.branches[place].session;
        if Rc::get_mut(session).is_none() {
            *session = session.fork().into();
        }
        Rc::get_mut(session).expect("a new fork is not shared")
    }

    /// Returns a snapshot of the tree: position, time and actions of every branch. Data that can be
    /// computed again is stored only once.
    pub fn keep(&self) -> Tree {
        let mut branches = self.branches.clone();
        let mut here = self.session().fork();
        here.thin();
        branches[self.place()].session = here.into();
        Tree { branches, current: self.current, next: self.next }
    }

    /// Restores a snapshot and returns the current tree. Later branches are added to it, so that
    /// users can still find them.
    pub fn restore(&mut self, mut kept: Tree) -> Tree {
        let later = self.branches.iter().filter(|branch| !kept.has(branch.id));
        let later: Vec<Branch> = later.cloned().collect();
        kept.branches.extend(later);
        kept.next = kept.next.max(self.next);
        std::mem::replace(self, kept)
    }

    /// Lets every branch forget a small part of what it can compute again. Returns false if nothing
    /// is left to forget.
    pub fn forget_one(&mut self) -> bool {
        let mut forgot = false;
        for branch in &mut self.branches {
            if let Some(session) = Rc::get_mut(&mut branch.session) {
                forgot |= session.forget_one();
            }
        }
        forgot
    }

    /// Selects the other of two runs in every branch.
    pub fn switch_lane(&mut self) {
        for branch in &mut self.branches {
            if Rc::get_mut(&mut branch.session).is_none() {
                branch.session = branch.session.fork().into();
            }
            let session = Rc::get_mut(&mut branch.session).expect("a new fork is not shared");
            session.switch_lane();
            let pair = session.beside().is_some();
            if let Some((_, step)) = branch.parent.as_mut().filter(|_| pair) {
                std::mem::swap(step, &mut branch.beside);
            }
        }
    }

    fn has(&self, id: BranchId) -> bool {
        self.branches.iter().any(|branch| branch.id == id)
    }

    /// Switches to another branch, at its last position. Returns false if it does not exist.
    pub fn switch(&mut self, id: BranchId) -> bool {
        if !self.has(id) {
            return false;
        }
        if id != self.current {
            self.session_mut().thin();
            self.current = id;
        }
        true
    }

    /// Takes an action at the current position. If the run has a known future, that future stays as
    /// a branch, and the action starts a new one. Returns true if it did. If the action is invalid,
    /// nothing changes.
    pub fn act(&mut self, action: Action) -> Result<bool, String> {
        self.session().check_action(&action)?;
        if !has_future(self.session()) {
            self.session_mut().act(action)?;
            return Ok(false);
        }
        let mut session = self.session().fork();
        session.act(action)?;
        let step = self.session().step_count();
        let beside = self.session().beside().map_or(0, |run| run.step_count());
        self.session_mut().thin();
        let id = BranchId(self.next);
        self.next += 1;
        let parent = Some((self.current, step));
        self.branches.push(Branch { id, parent, beside, session: session.into() });
        self.current = id;
        Ok(true)
    }

    fn place(&self) -> usize {
        let found = self.branches.iter().position(|branch| branch.id == self.current);
        found.expect("the current branch exists")
    }
}

/// Returns true if an action would discard later events, or later actions of the user. A run that
/// was just opened again has such actions before it has computed their events.
fn has_future(run: &dyn Session) -> bool {
    let has_later_action = |run: &dyn Session| {
        run.setup().script.iter().any(|it| it.recorded && it.moment.at > run.now())
    };
    run.ahead() || has_later_action(run) || run.beside().is_some_and(has_later_action)
}
