//! The code of a process, and what it is for.

use std::rc::Rc;

/// It is compiled when it is first needed, once for all equal programs.
#[derive(Clone, PartialEq, Eq)]
pub struct Program {
    pub(crate) code: Rc<str>,
    pub(crate) role: Role,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Node {
        /// Whether it stops at slips that JavaScript lets pass, and reports false assertions.
        is_strict: bool,
        /// Whether it reports its shown values after each event.
        is_watched: bool,
    },
    /// Checks invariants: those of its own code, and those that the nodes register.
    Observer,
}

impl Program {
    /// The code of a strict node without invariants from elsewhere.
    pub fn new(code: &str) -> Program {
        Program::of_node(code, true, false)
    }

    pub fn of_node(code: &str, is_strict: bool, has_given_invariants: bool) -> Program {
        // A node has to report its values even if only another one comes to that call.
        let is_watched = has_given_invariants || code.contains(".invariant(");
        Program { code: code.into(), role: Role::Node { is_strict, is_watched } }
    }

    /// The code of an observer: calls of `node.invariant`.
    pub fn of_observer(code: &str) -> Program {
        Program { code: code.into(), role: Role::Observer }
    }

    pub fn code(&self) -> &str {
        &self.code
    }
}
