//! Cards: what the stage shows of each node, and how the nodes are arranged.

use super::Tone;
use crate::types::{MessageName, NodeId, NodeNames};

/// What a node shows on the stage: its kind, its role, and the values that the story is about.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Card {
    /// The kind of node.
    pub icon: Icon,
    /// The role in a word or two: `leader`, `blocked`. Empty if the node's name says it all.
    pub role: String,
    /// What follows the role where there is room: `term 2`.
    pub detail: String,
    /// The meaning of the role, which colours the card's border.
    pub tone: Tone,
    /// At most [`Card::LINES_MAX`] lines, the most important first. A small card has only the first.
    pub lines: Vec<CardLine>,
    /// The id of the timer that matters in this state. No other timer is drawn.
    pub timer: Option<&'static str>,
    /// Each topic with the index of its first line.
    topics: Vec<(usize, &'static str)>,
    /// The order of the topics that an author shows, if it is not that of the lines. A card whose most
    /// important line changes needs one, so that its lines do not swap places on the author's stage.
    #[doc(hidden)]
    pub order: &'static [&'static str],
    /// Lines that are drawn only if an author asks for their topic.
    #[doc(hidden)]
    pub extras: Vec<(&'static str, CardLine)>,
    #[doc(hidden)]
    pub pins: Pins,
    /// The generation whose colour the node wears, such as its term or its arc of a ring.
    #[doc(hidden)]
    pub hue: Option<u64>,
}

/// The parts of a card that stay at every size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[doc(hidden)]
pub struct Pins {
    /// The number of its first lines that stay.
    pub lines: usize,
    pub role: bool,
    pub detail: bool,
    /// True if the timer says in numbers how much of it is left.
    pub timer: bool,
}

impl Card {
    /// The number of lines of a full card.
    pub const LINES_MAX: usize = 3;

    /// Creates a card without lines.
    pub fn new(icon: Icon, role: impl Into<String>, tone: Tone) -> Card {
        let (role, detail) = (role.into(), String::new());
        let (lines, timer, topics, order, extras, pins, hue) = Default::default();
        Card { icon, role, detail, tone, lines, timer, topics, order, extras, pins, hue }
    }

    /// Names the topic of the lines that follow, by which authors show, hide and mark them. It is one
    /// of the protocol's `TOPICS`.
    pub fn about(mut self, topic: &'static str) -> Card {
        self.topics.push((self.lines.len(), topic));
        self
    }

    /// Offers a line that is drawn only if an author asks for its topic.
    pub fn on_request(mut self, topic: &'static str, line: CardLine) -> Card {
        self.offer(topic, line);
        self
    }

    /// Keeps the role, its detail and the lines so far at every size, unless an author chooses others.
    pub fn essential(mut self) -> Card {
        self.pins = Pins { lines: self.lines.len(), role: true, detail: true, timer: false };
        self
    }

    /// The topic of a line; empty if it has none.
    pub fn topic(&self, line: usize) -> &'static str {
        self.topics.iter().rfind(|(first, _)| *first <= line).map_or("", |(_, topic)| topic)
    }

    /// The topics of all lines, with those that are drawn only on request.
    pub fn topics(&self) -> impl Iterator<Item = &'static str> {
        let own = (0..self.lines.len()).map(|line| self.topic(line));
        own.chain(self.extras.iter().map(|(topic, _)| *topic))
    }

    /// Adds a line after the others.
    pub fn push(&mut self, topic: &'static str, line: CardLine) {
        self.topics.push((self.lines.len(), topic));
        self.lines.push(line);
    }

    /// Adds a line before the others.
    pub fn push_front(&mut self, topic: &'static str, line: CardLine) {
        self.topics.iter_mut().for_each(|(first, _)| *first += 1);
        self.topics.insert(0, (0, topic));
        self.lines.insert(0, line);
        self.pins.lines += usize::from(self.pins.lines > 0);
    }

    /// Offers a line like [`Card::on_request`], after the others that are offered.
    pub fn offer(&mut self, topic: &'static str, line: CardLine) {
        self.extras.push((topic, line));
    }

    /// Offers a line like [`Card::on_request`], before the others that are offered.
    pub fn offer_front(&mut self, topic: &'static str, line: CardLine) {
        self.extras.insert(0, (topic, line));
    }

    /// Removes all lines, and returns them with their topics.
    #[doc(hidden)]
    pub fn take_lines(&mut self) -> Vec<(&'static str, CardLine)> {
        let topics: Vec<&str> = (0..self.lines.len()).map(|line| self.topic(line)).collect();
        self.topics.clear();
        topics.into_iter().zip(std::mem::take(&mut self.lines)).collect()
    }

    /// Gives the node the colour of a generation.
    #[doc(hidden)]
    pub fn wearing(self, hue: u64) -> Card {
        Card { hue: Some(hue), ..self }
    }

    /// Sets what follows the role.
    pub fn detail(mut self, detail: impl Into<String>) -> Card {
        self.detail = detail.into();
        self
    }

    /// Adds a [`CardLine::Value`].
    pub fn value(mut self, chip: Chip) -> Card {
        self.lines.push(CardLine::Value(chip));
        self
    }

    /// Adds a [`CardLine::Sequence`].
    pub fn sequence(mut self, chips: impl IntoIterator<Item = Chip>) -> Card {
        self.lines.push(CardLine::Sequence(chips.into_iter().collect()));
        self
    }

    /// Adds a [`CardLine::Set`].
    pub fn set(mut self, chips: impl IntoIterator<Item = Chip>) -> Card {
        self.lines.push(CardLine::Set(chips.into_iter().collect()));
        self
    }

    /// Adds a [`CardLine::Queue`].
    pub fn queue(mut self, waiting: u32, late: u32) -> Card {
        self.lines.push(CardLine::Queue { waiting, late: late.min(waiting) });
        self
    }

    /// Adds a [`CardLine::Marked`]. The mark follows the first `after` chips.
    pub fn marked(
        mut self,
        chips: impl IntoIterator<Item = Chip>,
        after: usize,
        mark: &str,
    ) -> Card {
        let chips: Vec<Chip> = chips.into_iter().collect();
        let (after, mark) = (after.min(chips.len()), mark.to_string());
        self.lines.push(CardLine::Marked { chips, after, mark });
        self
    }

    /// Adds a [`CardLine::Text`].
    pub fn text(mut self, text: impl Into<String>, tone: Tone) -> Card {
        self.lines.push(CardLine::Text(text.into(), tone));
        self
    }

    /// Shows a timer while it runs.
    pub fn timer(mut self, id: &'static str) -> Card {
        self.timer = Some(id);
        self
    }

    /// Returns the card with every id in its texts replaced by the node's name.
    pub fn retold(mut self, cast: &Cast) -> Card {
        let retell = |text: &mut String| *text = cast.retell(text);
        [&mut self.role, &mut self.detail].into_iter().for_each(retell);
        for line in &mut self.lines {
            match line {
                CardLine::Value(Chip { text, .. }) | CardLine::Text(text, _) => retell(text),
                CardLine::Sequence(chips)
                | CardLine::Set(chips)
                | CardLine::Named(_, chips)
                | CardLine::Marked { chips, .. } => {
                    chips.iter_mut().for_each(|chip| retell(&mut chip.text));
                }
                CardLine::Queue { .. } => {}
            }
        }
        self
    }
}

/// A line of a card. A full card has room for about 22 letters, and a small one for about 12.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CardLine {
    /// One prominent value: `x = 1`, `voted yes`.
    Value(Chip),
    /// Short values in their order, such as log entries. The last ones stay if room is short.
    Sequence(Vec<Chip>),
    /// Short values, the most important first. The first ones stay if room is short.
    Set(Vec<Chip>),
    /// A few words without a box: `no decision in its log`.
    Text(String, Tone),
    /// A queue: a dot for each job, and their number.
    Queue {
        /// How many jobs wait.
        waiting: u32,
        /// How many of them will be served too late to be of use.
        late: u32,
    },
    /// A sequence with a bar in it, such as a log with a saved offset. The chips near the bar stay if
    /// room is short.
    Marked {
        /// The values in their order.
        chips: Vec<Chip>,
        /// How many of them precede the bar.
        after: usize,
        /// What the bar means, in a word or two: `saved offset`.
        mark: String,
    },
    /// A sequence after its name.
    Named(String, Vec<Chip>),
}

impl CardLine {
    /// The line as text, for readers who do not see the picture.
    pub fn words(&self) -> String {
        let chip = Chip::words;
        match self {
            CardLine::Value(value) => chip(value),
            CardLine::Sequence(chips) | CardLine::Set(chips) => {
                chips.iter().map(chip).collect::<Vec<_>>().join(" ")
            }
            CardLine::Named(name, chips) => {
                chips.iter().fold(name.clone(), |words, it| format!("{words} {}", chip(it)))
            }
            CardLine::Text(text, _) => text.clone(),
            CardLine::Queue { waiting, late: 0 } => format!("{waiting} waiting"),
            CardLine::Queue { waiting, late } => format!("{waiting} waiting, {late} too late"),
            CardLine::Marked { chips, after, mark } => {
                let mut words: Vec<String> = chips.iter().map(chip).collect();
                words.insert((*after).min(words.len()), format!("({mark} up to here)"));
                words.join(" ")
            }
        }
    }
}

/// A value in a box.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Chip {
    /// The value, in words that make sense without its colour.
    pub text: String,
    /// Its meaning.
    pub tone: Tone,
    /// True if the value may still be undone, such as an entry that is not committed. Drawn dashed.
    pub tentative: bool,
    /// The generation whose colour it has in place of its tone's.
    #[doc(hidden)]
    pub hue: Option<u64>,
    /// A number before the value, with its meaning: `("term", "2")`.
    #[doc(hidden)]
    pub stamp: Option<(&'static str, String)>,
}

impl Chip {
    /// Creates a chip.
    pub fn new(text: impl Into<String>, tone: Tone) -> Chip {
        Chip { text: text.into(), tone, tentative: false, hue: None, stamp: None }
    }

    /// Creates a chip for a value that may still be undone.
    pub fn tentative(text: impl Into<String>) -> Chip {
        Chip { tentative: true, ..Chip::new(text, Tone::Neutral) }
    }

    /// Gives the chip the colour of a generation.
    #[doc(hidden)]
    pub fn wearing(self, hue: u64) -> Chip {
        Chip { hue: Some(hue), ..self }
    }

    /// Puts a number before the value, such as the term of an entry.
    #[doc(hidden)]
    pub fn stamped(self, meaning: &'static str, number: String) -> Chip {
        Chip { stamp: Some((meaning, number)), ..self }
    }

    fn words(&self) -> String {
        let mut words = self.text.clone();
        if let Some((meaning, number)) = &self.stamp {
            words += &format!(" in {meaning} {number}");
        }
        if self.tentative {
            words += " (not final)";
        }
        words
    }
}

/// The kind of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Icon {
    /// A process or a service.
    Server,
    /// A node that stores data: a replica, a database.
    Store,
    /// A user or a client.
    Person,
    /// A node that directs others: a coordinator, an orchestrator.
    Hub,
    /// A service that grants locks or leases.
    Lock,
    /// A node that watches others: a failure detector, an arbiter.
    Watcher,
    /// A node that spreads requests: a load balancer, a gateway, a router.
    Balancer,
    /// A node that holds messages for others: a queue, a broker.
    Queue,
    /// A source of time.
    Clock,
}

/// Where the servers stand. The drawing places the clients.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Arrangement {
    /// Peers on a circle, each linked to all others.
    Circle,
    /// Peers on a circle, each linked to its two neighbours.
    Ring,
    /// Rows from top to bottom, which together hold each server once. Links join adjacent rows.
    Tiers(Vec<Vec<NodeId>>),
}

impl Arrangement {
    /// One server above all others.
    pub fn star(hub: NodeId, names: NodeNames) -> Arrangement {
        let others: Vec<NodeId> = names.servers().filter(|&node| node != hub).collect();
        Arrangement::Tiers([vec![hub], others].into_iter().filter(|row| !row.is_empty()).collect())
    }
}

/// A fact about the whole cluster that no card can show: `R + W = 2`, `is not more than N = 3`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Remark {
    /// The fact, in a few words.
    pub text: String,
    /// What it means, in a short line below it.
    pub detail: String,
    /// Its tone.
    pub tone: Tone,
}

impl Remark {
    /// Creates a remark.
    pub fn new(text: impl Into<String>, detail: impl Into<String>, tone: Tone) -> Remark {
        Remark { text: text.into(), detail: detail.into(), tone }
    }
}

/// The names under which readers know the nodes: `Coordinator`, `Alice`, or else `n2`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cast {
    ids: NodeNames,
    names: Vec<String>,
    /// The ids in users' texts, each with the characters before and after it. A space stands for any.
    kept: Vec<(char, NodeId, char)>,
}

impl Cast {
    /// The id of the first node in Maelstrom. Here it is the name of the last node with a program, so that
    /// all others have the same id in both.
    /// Exports use the id and not this name: with three program nodes, they show `n0` as `n3`.
    #[doc(hidden)]
    pub const NODE_ZERO: &str = "n0";

    /// Creates a cast. A node without a name is called by its id.
    pub fn new(ids: NodeNames, name: impl Fn(NodeId) -> Option<String>) -> Cast {
        let names = ids.all().map(|node| name(node).unwrap_or_else(|| ids.name(node))).collect();
        Cast { ids, names, kept: Vec::new() }
    }

    /// Keeps [`Cast::retell`] from changing a user's text, such as `plant/n1/temp`.
    ///
    /// Sentences do not mark such texts, so an id is recognized by the signs that join it to the rest.
    /// Where it stands alone, it cannot be told from the node, and then both keep the id.
    #[doc(hidden)]
    pub fn keep(&mut self, text: &str) {
        let joint = |sign| if matches!(sign, '/' | '-' | '@' | '`') { sign } else { ' ' };
        for (before, word, after) in words(text) {
            let mention = self.ids.find(word).map(|node| (joint(before), node, joint(after)));
            self.kept.extend(mention.filter(|it| !self.kept.contains(it)));
        }
    }

    /// The name of a node.
    pub fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("", String::as_str)
    }

    /// The id of a node for readers: [`Cast::NODE_ZERO`] if that is its name.
    #[doc(hidden)]
    pub fn id(&self, node: NodeId) -> String {
        if self.name(node) == Cast::NODE_ZERO {
            Cast::NODE_ZERO.into()
        } else {
            self.ids.name(node)
        }
    }

    /// The name of a message with that id of its sender.
    #[doc(hidden)]
    pub fn message(&self, name: MessageName) -> String {
        name.text(self.ids).replacen(&self.ids.name(name.from), &self.id(name.from), 1)
    }

    /// Returns true if the node has a name other than its id.
    pub fn is_named(&self, node: NodeId) -> bool {
        self.ids.find(self.name(node)) != Some(node)
    }

    /// Returns true if any node has a name other than its id.
    pub fn has_names(&self) -> bool {
        self.ids.all().any(|node| self.is_named(node))
    }

    /// Replaces the ids in a sentence of an engine by names. Names of messages (`n1#7`) keep an id, and so
    /// do the users' texts in the run.
    pub fn retell(&self, sentence: &str) -> String {
        // An engine may have shortened a text.
        let fits = |kept, found| kept == ' ' || kept == found || found == '…';
        let mut told = String::new();
        for (before, word, after) in words(sentence) {
            let is_kept = |node| {
                self.kept.iter().any(|it| it.1 == node && fits(it.0, before) && fits(it.2, after))
            };
            let node = self.ids.find(word).filter(|node| !is_kept(*node));
            match MessageName::parse(word, self.ids) {
                Some(name) if self.name(name.from) == Cast::NODE_ZERO => {
                    told += &self.message(name)
                }
                _ => told += node.map_or(word, |node| self.name(node)),
            }
            told.push(after);
        }
        told.pop();
        told
    }

    /// Retells a clause so that it can stand alone: a word at its start gets a capital, and an id or
    /// a key of one letter does not.
    pub fn sentence(&self, clause: &str) -> String {
        let mut told = self.retell(clause);
        let first = told.split(' ').next().unwrap_or_default();
        if first == "a" || first.len() > 1 && first.bytes().all(|byte| byte.is_ascii_lowercase()) {
            told[..1].make_ascii_uppercase();
        }
        told
    }
}

/// Splits a text at each character that no id or name of a message contains. Each word comes with the
/// characters before and after it, which are spaces at the ends of the text.
fn words(text: &str) -> impl Iterator<Item = (char, &str, char)> {
    let is_gap = |letter: char| !letter.is_alphanumeric() && !matches!(letter, '_' | '#');
    let (mut rest, mut before) = (text.chars(), ' ');
    text.split(is_gap).map(move |word| {
        let after = rest.nth(word.chars().count()).unwrap_or(' ');
        (std::mem::replace(&mut before, after), word, after)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_ids_are_replaced_by_names() {
        let ids = NodeNames { servers: 12, clients: 1 };
        let cast = Cast::new(ids, |node| match node.0 {
            0 => Some("Payment".to_string()),
            12 => Some("Zoë".to_string()),
            _ => None,
        });
        assert_eq!(
            cast.retell("c1 asks n1, not n12 or turn1. n1’s reply is n1#7: n1"),
            "Zoë asks Payment, not n12 or turn1. Payment’s reply is n1#7: Payment"
        );
        assert!(cast.is_named(NodeId(0)) && !cast.is_named(NodeId(1)));
    }

    #[test]
    fn a_users_text_keeps_its_ids() {
        let ids = NodeNames { servers: 3, clients: 0 };
        let mut cast = Cast::new(ids, |node| Some(["A", "B", "C"][node.index()].to_string()));
        cast.keep("plant/n1/temp");
        cast.keep("x=n2");
        assert_eq!(
            cast.retell("n1 has “plant/n1/temp”, plant/n1… and x = n2 for n1/n3."),
            "A has “plant/n1/temp”, plant/n1… and x = n2 for A/C."
        );
        assert_eq!(cast.retell(""), "");
    }
}
