//! The units that every layer uses: virtual time, and the identities of nodes and messages.

use std::fmt;

/// Virtual time in microseconds since the start of the run.
pub type Time = u64;

/// One microsecond, the unit of [`Time`].
pub const MICROSECOND: Time = 1;
/// 1,000 microseconds.
pub const MILLISECOND: Time = 1_000;
/// 1,000,000 microseconds.
pub const SECOND: Time = 1_000_000;

/// A node of the cluster: servers come first (`n1` is 0), clients after them.
///
/// Its name depends on the number of servers, so [`NodeNames`] computes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u32);

impl NodeId {
    /// The position of the node in every table of nodes.
    #[inline(always)]
    pub fn index(self) -> usize {
        self.0 as usize
    }
}

/// The number of servers and clients, from which node names follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeNames {
    /// Number of servers: `n1` to `n<servers>`.
    pub servers: u32,
    /// Number of clients: `c1` to `c<clients>`.
    pub clients: u32,
}

impl NodeNames {
    /// All nodes, servers first.
    pub fn all(self) -> impl Iterator<Item = NodeId> {
        (0..self.servers + self.clients).map(NodeId)
    }

    /// The servers alone.
    pub fn servers(self) -> impl Iterator<Item = NodeId> {
        (0..self.servers).map(NodeId)
    }

    /// The clients alone.
    pub fn clients(self) -> impl Iterator<Item = NodeId> {
        (self.servers..self.servers + self.clients).map(NodeId)
    }

    /// Whether the node is a client.
    pub fn is_client(self, node: NodeId) -> bool {
        node.0 >= self.servers
    }

    /// Whether the id is that of a user under load. Servers take a user for a client, but it is no node.
    #[inline]
    pub fn is_user(self, id: NodeId) -> bool {
        self.clients > 0 && id.0 >= self.servers + self.clients
    }

    /// The client at which a user sends and receives. A node is its own host.
    #[inline]
    pub fn host(self, id: NodeId) -> NodeId {
        match self.is_user(id) {
            true => NodeId(self.servers + (id.0 - self.servers) % self.clients),
            false => id,
        }
    }

    /// `n3`, `c1` for a client, or `u1` for a user.
    pub fn name(self, node: NodeId) -> String {
        if self.is_user(node) {
            format!("u{}", node.0 - self.servers - self.clients + 1)
        } else if self.is_client(node) {
            format!("c{}", node.0 - self.servers + 1)
        } else {
            format!("n{}", node.0 + 1)
        }
    }

    /// Returns the node with the given name, if the cluster has one.
    pub fn find(self, name: &str) -> Option<NodeId> {
        let (letter, number) = name.split_at_checked(1)?;
        if number.starts_with(['0', '+']) {
            return None;
        }
        let number: u32 = number.parse().ok()?;
        match letter {
            "n" if (1..=self.servers).contains(&number) => Some(NodeId(number - 1)),
            "c" if (1..=self.clients).contains(&number) => Some(NodeId(self.servers + number - 1)),
            _ => None,
        }
    }
}

/// The name of a message that survives replay: the `number`th that `from` sent, and which copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageName {
    /// The sender.
    pub from: NodeId,
    /// Counted from 1 over everything that the sender ever sent.
    pub number: u32,
    /// 1 for the original, 2 and more for duplicates that the network made.
    pub copy: u32,
}

impl MessageName {
    /// `n1#17`, or `n1#17.2` for the first duplicate.
    pub fn text(self, names: NodeNames) -> String {
        let from = names.name(self.from);
        match self.copy {
            1 => format!("{from}#{}", self.number),
            copy => format!("{from}#{}.{copy}", self.number),
        }
    }

    /// Reads what [`MessageName::text`] wrote.
    pub fn parse(text: &str, names: NodeNames) -> Option<MessageName> {
        let (from, rest) = text.split_once('#')?;
        let (number, copy) = match rest.split_once('.') {
            Some((number, copy)) => (number.parse().ok()?, copy.parse().ok()?),
            None => (rest.parse().ok()?, 1),
        };
        let from = names.find(from)?;
        (number > 0 && copy > 0).then_some(MessageName { from, number, copy })
    }
}

/// Formats a length of time: `150ms`, `1.5s`, `20us`. The scenario parser reads the same form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span(pub Time);

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (unit, name) = match self.0 {
            0 => return f.write_str("0s"),
            us if us < MILLISECOND => (MICROSECOND, "us"),
            us if us < SECOND => (MILLISECOND, "ms"),
            _ => (SECOND, "s"),
        };
        let (whole, rest) = (self.0 / unit, self.0 % unit);
        if rest == 0 {
            return write!(f, "{whole}{name}");
        }
        let digits = unit.ilog10() as usize;
        let fraction = format!("{rest:0digits$}");
        write!(f, "{whole}.{}{name}", fraction.trim_end_matches('0'))
    }
}
