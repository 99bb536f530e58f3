//! The inputs of a run.

use super::action::{Action, Delay, LinkChange, Scheduled};
use super::info::Params;
use interleave_model::spec::Consistency;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::Cast;

/// All inputs of a run. The same setup gives the same run on every machine.
#[derive(Clone, Debug, PartialEq)]
pub struct Setup {
    /// The protocol's parameters, number of nodes and flaws.
    pub params: Params,
    /// The seed of all random streams.
    pub seed: u64,
    /// The initial network conditions.
    pub network: LinkConditions,
    /// How clients behave.
    pub clients: ClientRules,
    /// True for a run without a clock: messages are delivered and timers are fired only by actions.
    pub manual: bool,
    /// The given initial states of nodes: the node and the words. The words `name Alice` name the
    /// node, and `group east` put it into a group; it may be a client. These and the word `absent`
    /// do not reach the protocol, nor do the entries of [regions](crate::region).
    pub given: Vec<(NodeId, Vec<String>)>,
    /// The actions, in order of time.
    pub script: Vec<Scheduled>,
}

/// What a scenario says about its program.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct NamedProgram<'a> {
    /// The name of its file, without a folder.
    pub file: &'a str,
    pub hash: &'a str,
    pub arguments: &'a [String],
}

impl NamedProgram<'_> {
    /// Returns its entries of [`Setup::given`] if that many nodes run it.
    pub fn entries(self, peers: u32) -> [(NodeId, Vec<String>); 2] {
        let head = [Setup::PROGRAM, self.file, self.hash].map(String::from);
        let name = [Setup::NAME, Cast::NODE_ZERO].map(String::from);
        [(NodeId(0), [&head, self.arguments].concat()), (NodeId(peers - 1), name.into())]
    }
}

/// The network conditions of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinkConditions {
    /// How long messages take.
    pub delay: Delay,
    /// The loss rate, in parts per million.
    pub loss_ppm: u32,
    /// The duplication rate, in parts per million.
    pub duplicate_ppm: u32,
    /// Whether messages arrive in the order in which they were sent.
    pub fifo: bool,
}

impl Default for LinkConditions {
    fn default() -> LinkConditions {
        let delay = Delay::Uniform { lo: 5_000, hi: 20_000 };
        LinkConditions { delay, loss_ppm: 0, duplicate_ppm: 0, fifo: false }
    }
}

impl LinkConditions {
    /// The conditions after a change. Settings that it does not contain stay.
    pub(crate) fn changed(self, change: &LinkChange) -> LinkConditions {
        LinkConditions {
            delay: change.delay.unwrap_or(self.delay),
            loss_ppm: change.loss_ppm.unwrap_or(self.loss_ppm),
            duplicate_ppm: change.duplicate_ppm.unwrap_or(self.duplicate_ppm),
            fifo: change.fifo.unwrap_or(self.fifo),
        }
    }

    /// The time within which a message and its answer arrive. Of delays with a long tail, 95 % are
    /// at most half as long.
    pub fn round_trip(self) -> Time {
        match self.delay {
            Delay::Uniform { hi, .. } => 2 * hi,
            Delay::Tail { base, mean } => 2 * (base + 3 * mean),
        }
    }
}

/// How clients behave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientRules {
    /// How long they wait for an answer before they ask the next server.
    pub timeout: Time,
    /// How long they wait before they retry if a server knows no leader.
    pub backoff: Time,
    /// Whether they retry. If not, the outcome of a call without an answer is unknown.
    pub retry: bool,
    /// Whether a retry repeats its serial number, so that servers can recognize it.
    pub key: bool,
}

impl Default for ClientRules {
    fn default() -> ClientRules {
        ClientRules { timeout: 300_000, backoff: 50_000, retry: true, key: true }
    }
}

impl ClientRules {
    /// The maximum duration of a call after the servers have recovered: the current attempt times
    /// out, and the client may have to ask every server.
    pub fn patience(self, servers: u32) -> Time {
        2 * self.timeout + Time::from(servers) * self.backoff
    }

    /// The default behaviour of clients, by their service's promise. A statement of a transaction
    /// may have to wait for another transaction, so these clients have a long timeout.
    pub fn of(promise: Consistency) -> ClientRules {
        let rules = ClientRules::default();
        match promise.info().transactions {
            true => ClientRules { timeout: 2_000_000, ..rules },
            false => rules,
        }
    }
}

/// What a run records and checks. Interactive runs need everything; the kernel's raw speed is
/// measured with nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Watch {
    /// Keep the trace: events with their causes, Lamport and vector time, marks, keyframes.
    pub trace: bool,
    /// Check every property after every event.
    pub properties: bool,
}

impl Watch {
    /// Keeps the trace and checks the properties.
    pub const ALL: Watch = Watch { trace: true, properties: true };
    /// Properties, but no trace: fuzzing.
    pub const PROPERTIES: Watch = Watch { trace: false, properties: true };
    /// Neither keeps a trace nor checks properties.
    pub const RAW: Watch = Watch { trace: false, properties: false };
}

impl Setup {
    /// The first word of a `given` line that names its node.
    pub const NAME: &str = "name";

    /// The first word of a `given` line that puts its node into a group.
    pub const GROUP: &str = "group";

    /// The only word of a `given` line whose server does not start with the others.
    pub const ABSENT: &str = "absent";

    /// The first word of the entry whose second word is the user's code. No `given` line can spell it.
    #[doc(hidden)]
    pub const CODE: &str = "code\n";

    /// The code of the nodes, if they run the user's code. Each line ends with `\n`.
    pub fn code(&self) -> Option<&str> {
        self.javascript(Setup::CODE)
    }

    /// The first word of the entry with the invariants that a scenario gives apart from the code.
    #[doc(hidden)]
    pub const INVARIANTS: &str = "invariants\n";

    /// Those invariants, as JavaScript. Each line ends with `\n`.
    #[doc(hidden)]
    pub fn invariants(&self) -> Option<&str> {
        self.javascript(Setup::INVARIANTS)
    }

    fn javascript(&self, key: &str) -> Option<&str> {
        self.given.iter().find_map(|(_, words)| match &words[..] {
            [first, code] if first == key => Some(code.as_str()),
            _ => None,
        })
    }

    /// The first word of the entry with the words of a `program` line.
    #[doc(hidden)]
    pub const PROGRAM: &str = "program\n";

    /// The program that the nodes run in place of code.
    #[doc(hidden)]
    pub fn program(&self) -> Option<NamedProgram<'_>> {
        self.given.iter().find_map(|(_, words)| match &words[..] {
            [first, file, hash, arguments @ ..] if first == Setup::PROGRAM => {
                Some(NamedProgram { file, hash, arguments })
            }
            _ => None,
        })
    }

    /// Returns true if an action sets a load or one of its limits.
    #[doc(hidden)]
    pub fn has_load(&self) -> bool {
        self.script.iter().any(|scheduled| {
            use Action::{Bandwidth, Load, Serve, Slow};
            matches!(scheduled.action, Load(_) | Serve(..) | Slow(..) | Bandwidth(..))
        })
    }

    /// The members of all groups, each with the name of its group.
    pub fn groups(&self) -> impl Iterator<Item = (&str, NodeId)> {
        self.given.iter().filter_map(|(node, words)| match &words[..] {
            [first, name] if first == Setup::GROUP => Some((name.as_str(), *node)),
            _ => None,
        })
    }

    /// Returns a word with a server's id in place of its name: `n3?` for `Orders?`.
    pub(crate) fn with_id(&self, word: &str, names: NodeNames) -> String {
        let is_sign = |letter: char| !letter.is_alphanumeric() && !matches!(letter, '-' | '.');
        let (name, rest) = word.split_at(word.find(is_sign).unwrap_or(word.len()));
        let named = self
            .given
            .iter()
            .find(|(node, words)| !names.is_client(*node) && words[..] == [Setup::NAME, name]);
        named.map_or(word.to_string(), |(node, _)| names.name(*node) + rest)
    }

    /// The name that the scenario gives to a node.
    pub fn name_of(&self, node: NodeId) -> Option<String> {
        let lines = self.given.iter().rev().filter(|(given, _)| *given == node);
        lines
            .filter_map(|(_, words)| words.split_first())
            .find_map(|(first, rest)| (first == Setup::NAME).then(|| rest.join(" ")))
    }
}
