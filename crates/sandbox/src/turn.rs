//! What goes into a process, and what comes out.

use std::rc::Rc;

/// The readings of a node's clocks, in microseconds.
#[derive(Clone, Copy, Debug, Default)]
pub struct Clocks {
    pub wall: i64,
    pub monotonic: u64,
}

/// What a node knows when a life begins.
pub struct Boot<'a> {
    pub id: &'a str,
    pub ids: &'a [String],
    /// Keys and values, both as JSON.
    pub disk: &'a mut dyn Iterator<Item = (&'a str, &'a str)>,
    pub seed: u64,
    /// Above the ids of earlier lives, so that their answers match nothing, and well below 2⁵³.
    pub first_msg_id: u64,
    pub clocks: Clocks,
}

/// An event at a node. A body is JSON.
#[derive(Clone, Copy, Debug)]
pub enum Input<'a> {
    Message { src: &'a str, body: &'a str },
    Timer(u64),
}

/// An event at an observer.
#[derive(Clone, Copy, Debug)]
pub enum News<'a> {
    /// Its function begins in that line, which should be behind the observer's own code.
    Invariant { name: &'a str, source: &'a str, line: usize },
    /// The changes of an [`Observation::Values`]. They make it check all invariants.
    Values { id: &'a str, changes: &'a str },
    /// A node has crashed. That has the same effect.
    Gone { id: &'a str },
}

/// All that a node did in one event. With a fault, only its logs and assertions remain of the effects.
#[derive(Debug, PartialEq, Eq)]
pub struct Turn {
    pub effects: Vec<Effect>,
    pub fuel: u64,
    pub fault: Option<Fault>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// The body should be a JSON object with a `type`. Whoever parses it has to check that.
    Send {
        dest: Rc<str>,
        body: Rc<str>,
        line: Option<u32>,
    },
    /// Fires once, `after` microseconds. An interval sets the same id again when it has fired.
    SetTimer {
        id: u64,
        after: u64,
    },
    ClearTimer(u64),
    /// Both are JSON. Without a value, the key is deleted.
    Store {
        key: Rc<str>,
        value: Option<Rc<str>>,
    },
    /// A line on the standard output of a program, with its number. It should be a message.
    Output {
        text: Rc<str>,
        line: u32,
    },
    Log {
        text: Rc<str>,
        line: Option<u32>,
    },
    Observed(Observation),
}

/// What only the properties of a run get to know. It changes nothing in that run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Observation {
    /// The first false assertion of an event. In an observer it has the name of its invariant.
    Assertion { invariant: Rc<str>, text: Rc<str>, line: Option<u32> },
    /// A call of `node.invariant`, with the source of its function.
    Invariant { name: Rc<str>, source: Rc<str>, line: Option<u32> },
    /// How the shown values have changed, and which part of the turn's fuel it took to find out.
    Values { changes: Option<Rc<str>>, fuel: u64 },
    /// What an observer has learned about the invariant or the field with this name.
    Evidence(Evidence, Rc<str>),
}

/// Whether invariants check anything. An observer reports each fact once, except `Lacked`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// The invariant exists.
    Declared,
    /// It has returned a boolean or asserted something, given at least one node.
    Decided,
    /// It has returned 0, NaN, null or an empty text.
    Vague,
    /// It has overlooked a part of what it checks.
    Slip(Slip),
    /// An invariant has read a field that is missing: of a node, or within its values.
    Missed { is_within: bool },
    /// A node has shown that field.
    Shown { is_within: bool },
    /// The invariant that fails next has read this field, which no node has shown so far.
    Lacked { is_within: bool },
}

/// A mistake in an invariant that JavaScript accepts silently.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slip {
    /// It has read a `Map` or `Set` like a plain object, which finds no items.
    OverlookedItems,
    /// It has tested the items of a list with a callback that has no `return`.
    NoReturn,
    /// A callback of `forEach` has returned `false`, which nothing receives.
    LostFalse,
}

/// Why a process has stopped for good. Lines and columns count from 1.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fault {
    /// Completes "n1 stopped at line 4: ", without a full stop.
    pub message: String,
    pub line: Option<u32>,
    pub column: Option<u32>,
}

/// A value of `node.show`. `len` counts all items, of which only some are given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shown {
    Text(String),
    List { last: Vec<String>, len: u64 },
    Map { first: Vec<(String, String)>, len: u64 },
}

impl From<String> for Fault {
    fn from(message: String) -> Fault {
        Fault { message, line: None, column: None }
    }
}

impl From<Fault> for Turn {
    fn from(fault: Fault) -> Turn {
        Turn { effects: Vec::new(), fuel: 0, fault: Some(fault) }
    }
}
