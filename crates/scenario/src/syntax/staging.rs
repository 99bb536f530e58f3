//! How an author directs the picture: what must be seen, what must not be seen yet, and which words
//! belong to which thing. None of it changes a run.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::thing::{Part, Thing, Things};
use interleave_model::types::{NodeId, Time};
use interleave_sim::info::StagePart;

/// What the address of a Markdown link begins with if it marks a thing.
#[doc(hidden)]
pub const SEE: &str = "see:";

/// The author's directions at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Staging {
    /// Things to show (`true`) and to hide. Of two orders about a thing, the later one holds.
    pub orders: Vec<(bool, Thing)>,
    /// The marked words of the present text.
    pub phrases: Vec<Phrase>,
    /// True in a lesson. Its text tells of a rule that is off, or asks the learner to find it.
    pub hides_flaws: bool,
}

/// Words of a text, and the things that light up with them.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Phrase {
    /// The words.
    pub words: String,
    /// The things.
    pub things: Vec<Thing>,
}

/// A mark as it is written: `[words](see:things "text")`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[doc(hidden)]
pub struct Marking {
    pub words: String,
    /// The words of things, with commas between them.
    pub things: String,
    pub text: String,
}

/// A direction of a scenario, and the time in which it holds.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Cue {
    pub during: Range<Time>,
    pub staging: Staging,
}

impl Marking {
    pub fn read(&self, things: &Things<'_>) -> Result<Phrase, String> {
        let read = |word| self.text.split('|').map(move |text| things.read(word, text.trim()));
        let named = self.things.split(',').flat_map(read);
        Ok(Phrase { words: self.words.clone(), things: named.collect::<Result<_, _>>()? })
    }

    /// Returns a caption without its marks, and these.
    pub fn split(caption: &str) -> (String, Vec<Marking>) {
        let (mut plain, mut marks, mut rest) = (String::new(), Vec::new(), caption);
        while let Some((before, mark, after)) = Marking::first(rest) {
            plain.extend([before, &mark.words]);
            marks.push(mark);
            rest = after;
        }
        (plain + rest, marks)
    }

    fn first(text: &str) -> Option<(&str, Marking, &str)> {
        let (front, back) = text.split_once(&["](", SEE].concat())?;
        let ((before, words), (target, after)) = (front.rsplit_once('[')?, back.split_once(')')?);
        let (things, text) = target.split_once(' ').unwrap_or((target, ""));
        let [words, things, text] =
            [words, things, text.trim_matches(['"', '\''])].map(String::from);
        Some((before, Marking { words, things, text }, after))
    }
}

impl Staging {
    /// Adds later directions.
    pub fn then(mut self, later: &Staging) -> Staging {
        self.orders.extend_from_slice(&later.orders);
        self.phrases.extend_from_slice(&later.phrases);
        self.hides_flaws |= later.hides_flaws;
        self
    }

    /// Says whether a part of a node, or of the stage, is to be shown or hidden, if the author has.
    pub fn wants(&self, node: Option<NodeId>, part: Part) -> Option<bool> {
        self.orders.iter().rfind(|(_, thing)| thing.covers(node, part)).map(|(shown, _)| *shown)
    }

    /// Returns true if a part is to be hidden.
    pub fn hides(&self, node: Option<NodeId>, part: Part) -> bool {
        self.wants(node, part) == Some(false)
    }

    /// The things that must be seen.
    pub fn shown(&self) -> impl Iterator<Item = &Thing> {
        let named = self.orders.iter().filter(|(shown, _)| *shown).map(|(_, thing)| thing);
        named.filter(|thing| !self.hides(thing.node, thing.part))
    }

    /// The names of the sliders to show.
    pub fn sliders(&self) -> impl Iterator<Item = &'static str> {
        self.shown().filter_map(|thing| match thing.part {
            Part::Slider(name) => Some(name),
            _ => None,
        })
    }

    /// Returns true if the author has named what the stage consists of.
    #[doc(hidden)]
    pub fn insists(&self) -> bool {
        self.shown().any(|thing| matches!(thing.part, Part::Picture(_)) || needs_network(thing))
    }

    /// Returns the pictures of a run: those that hold what must be seen or, if nothing is named, the
    /// `usual` ones that are not hidden. Nodes from `clients` on are clients.
    pub fn parts(&self, usual: &[StagePart], clients: NodeId) -> Vec<StagePart> {
        use StagePart::{Around, Graph, Picture, Rows, SpaceTime, Under};
        let is_allowed = |part: &StagePart| !self.hides(None, Part::Picture(*part));
        if !self.insists() {
            return usual.iter().copied().filter(is_allowed).collect();
        }
        let mut parts: Vec<StagePart> = Vec::new();
        for thing in self.shown() {
            match thing.part {
                Part::Picture(SpaceTime) => return vec![SpaceTime],
                Part::Picture(part) if !parts.contains(&part) => parts.push(part),
                _ => {}
            }
        }
        let needs_lines = self.shown().any(|thing| {
            matches!(thing.part, Part::Topic(_) | Part::Field(_) | Part::Timer)
                || thing.node.is_some_and(|node| node >= clients || !thing.text.is_empty())
        });
        let has_nodes = self.shown().any(needs_network);
        match parts[..] {
            [Under(_)] if !needs_lines => return parts,
            // No cards stand around it if they are hidden, or in the frames of regions.
            [Around(title)] if !is_allowed(&Graph) || usual.contains(&Picture(title)) => {}
            [_] if !has_nodes => return parts,
            _ => {}
        }
        for part in &mut parts {
            if let Around(title) | Under(title) = *part {
                *part = Picture(title);
            }
        }
        if has_nodes && !parts.iter().any(|part| matches!(part, Graph | Rows(_))) {
            let rows = usual.first().filter(|it| matches!(it, Rows(_)) && is_allowed(it));
            parts.insert(0, rows.copied().filter(|_| !needs_lines).unwrap_or(Graph));
        }
        parts
    }
}

fn needs_network(thing: &Thing) -> bool {
    thing.node.is_some() || thing.part.is_of_nodes()
}
