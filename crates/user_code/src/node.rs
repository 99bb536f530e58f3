//! The state of a node, and the messages between nodes.

use std::collections::{BTreeMap, btree_map};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::budget::Budget;
use super::stores::{Store, Stores};
use interleave_entry::{Deed, Shape};
use interleave_model::types::NodeId;
use interleave_sandbox::programs::Running;
use interleave_sandbox::{Fault, Observation, Process};
use interleave_sim::chunks::Chunks;
use interleave_sim::declare::Unhashed;

/// The size of a disk, in bytes of JSON.
pub const DISK_BYTES: u64 = 256 << 10;

/// One node. What is not hashed follows from the messages, which the processes hash.
#[derive(Clone, Default, Hash)]
pub struct State {
    /// `None` until the code has started.
    pub process: Option<Life>,
    pub disk: Disk,
    /// How often the code has started.
    pub lives: u64,
    /// The services, if the node runs them in place of the code.
    pub stores: Unhashed<Option<Stores>>,
    /// Why the node has ended the run.
    pub fault: Unhashed<Option<Fault>>,
    pub budget: Unhashed<Budget>,
    /// The line of the code for each message that the node has sent, in their order.
    pub lines: Unhashed<Chunks<Option<u32>>>,
    /// What its latest event has for the properties.
    pub reports: Unhashed<Vec<Report>>,
    pub deed: Unhashed<Deed>,
    /// What its program has written to standard error.
    pub log: Unhashed<Chunks<Rc<str>>>,
    /// The number of messages that its program has got, in all lives.
    pub inputs: Unhashed<u64>,
    /// The first of each kind of [lapse](super::lapses) in the messages of its program.
    pub lapses: Unhashed<BTreeMap<&'static str, String>>,
}

/// Something that no client sees.
#[derive(Clone)]
pub enum Report {
    Observed(Observation),
    /// It has answered a client's request of that number with an error that counts as no answer.
    Indefinite {
        client: NodeId,
        number: u64,
        error: String,
    },
}

/// What a node runs from a start to the next crash.
#[derive(Clone)]
pub enum Life {
    Code(Process),
    Program(Box<Hosted>),
}

/// A program, and how far its conversation with the run has come.
#[derive(Clone)]
pub struct Hosted {
    pub running: Running,
    /// The number and the type of the latest request of each client.
    pub asked: BTreeMap<String, (Option<u64>, String)>,
    /// The type of the request that it must answer before it is ready.
    pub owes: Option<&'static str>,
    /// The senders and bodies of the messages that wait for that.
    pub held: Vec<(String, String)>,
    /// Its latest answer to a client, in words.
    pub answered: Option<String>,
}

impl Hash for Life {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Life::Code(process) => process.hash(state),
            Life::Program(hosted) => hosted.running.hash(state),
        }
    }
}

#[derive(Clone, Hash)]
pub struct Msg {
    /// A JSON object.
    pub body: Rc<str>,
    /// The service that it goes to or comes from.
    pub store: Option<Store>,
    /// The `src` that a program has written, if it is not its own. So nodes pass a client's request on.
    pub on_behalf_of: Option<NodeId>,
    pub shape: Unhashed<Shape>,
}

/// Keys and values as JSON.
#[derive(Clone, Default, Hash)]
pub struct Disk {
    entries: Rc<BTreeMap<Rc<str>, Rc<str>>>,
    bytes: u64,
}

impl Disk {
    pub fn entries(&self) -> btree_map::Iter<'_, Rc<str>, Rc<str>> {
        self.entries.iter()
    }

    /// Sets or deletes a key.
    pub fn store(&mut self, key: &Rc<str>, value: Option<&Rc<str>>) -> Result<(), String> {
        let size = |value: Option<&Rc<str>>| value.map_or(0, |it| (key.len() + it.len()) as u64);
        let bytes = self.bytes + size(value) - size(self.entries.get(key));
        if bytes > DISK_BYTES {
            return Err(format!("its disk is full at {} KiB", DISK_BYTES >> 10));
        }
        self.bytes = bytes;
        let entries = Rc::make_mut(&mut self.entries);
        match value {
            Some(value) => entries.insert(key.clone(), value.clone()),
            None => entries.remove(key),
        };
        Ok(())
    }
}
