//! Things of the picture, and the words by which authors name them: `n1`, `log`, `n1.timer`.

use super::diagnostic::{nearest, quote};
use crate::Scenario;
use interleave_model::types::NodeId;
use interleave_sim::info::StagePart;
use interleave_sim::region::same_name;
use interleave_sim::session::Watch;

/// The name of the slider for the load.
#[doc(hidden)]
pub const LOAD: &str = "load";
/// What precedes the name of a slider.
const SLIDER: &str = "slider.";

/// Something that the stage can show.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Thing {
    /// The node that it belongs to; `None` for every node, or for what belongs to none.
    pub node: Option<NodeId>,
    /// What it is.
    pub part: Part,
    /// The words in it that are meant; empty for all of it.
    pub text: String,
}

/// The kind of a [`Thing`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Part {
    /// A node's card or, without a node, the stage.
    Whole,
    /// The lines of a topic on cards, or the stamps of a clock in the space-time diagram.
    Topic(&'static str),
    /// A field of servers, which becomes a line of their cards.
    Field(&'static str),
    /// The role with its detail.
    Role,
    /// The timer of a card.
    Timer,
    /// The answers that a node gathers.
    Quorum,
    /// The protocol's remark at the foot of the stage.
    Remark,
    /// The notice of a violation, and the marks on its nodes.
    Violation,
    /// The messages of a kind, or all of them.
    Messages(Option<&'static str>),
    /// The colours by which the space-time diagram shows what precedes the latest event.
    Past,
    /// A picture.
    Picture(StagePart),
    /// The slider of a parameter, or of the load.
    Slider(&'static str),
}

impl Part {
    /// The parts that every protocol has.
    const COMMON: [Part; 7] = [
        Part::Role,
        Part::Timer,
        Part::Quorum,
        Part::Remark,
        Part::Violation,
        Part::Messages(None),
        Part::Past,
    ];

    /// Its word, or the title of a picture. Drawings tag their elements with it.
    pub fn word(self) -> &'static str {
        match self {
            Part::Whole => "card",
            Part::Role => "role",
            Part::Timer => "timer",
            Part::Quorum => "quorum",
            Part::Remark => "remark",
            Part::Violation => "violation",
            Part::Past => "past",
            Part::Messages(kind) => kind.unwrap_or("messages"),
            Part::Topic(word) | Part::Field(word) | Part::Slider(word) => word,
            Part::Picture(StagePart::Rows(_)) => "rows",
            Part::Picture(StagePart::SpaceTime) => "spacetime",
            Part::Picture(part) => part.panel().unwrap_or("graph"),
        }
    }

    /// Returns true if each node has one of its own.
    pub(super) fn is_of_nodes(self) -> bool {
        use Part::{Field, Messages, Quorum, Role, Timer, Topic};
        matches!(self, Topic(_) | Field(_) | Role | Timer | Quorum | Messages(_))
    }

    fn spelled(self) -> String {
        match self {
            Part::Slider(name) => format!("{SLIDER}{name}"),
            Part::Picture(part) => part.name(),
            part => part.word().to_string(),
        }
    }
}

impl Thing {
    /// Returns true if it includes a part of a node, or of the stage.
    pub(crate) fn covers(&self, node: Option<NodeId>, part: Part) -> bool {
        let is_meant = match (self.part, part) {
            (Part::Messages(None), Part::Messages(_)) => true,
            // Capitals are not kept in a direction, so `Vote` cannot be told from the field `vote`.
            (Part::Field(name), Part::Messages(Some(kind))) => name.eq_ignore_ascii_case(kind),
            (own, other) => own == other,
        };
        is_meant && (self.node.is_none() || self.node == node)
    }
}

/// The things of one scenario.
pub struct Things<'a> {
    scenario: &'a Scenario,
    parts: Vec<Part>,
}

impl<'a> Things<'a> {
    /// Collects the things of a scenario. Of two with the same word, the first is meant.
    pub fn of(scenario: &'a Scenario) -> Things<'a> {
        let mut parts = Part::COMMON.to_vec();
        for Scenario { entry, setup, .. } in scenario.lanes() {
            let clocks = entry.info.clocks.iter().map(|clock| clock.id);
            let kinds = entry.info.messages.iter().map(|kind| kind.id).chain(["Request", "Reply"]);
            let load = entry.takes_load(scenario.names()).then_some(LOAD);
            parts.extend(entry.stage_parts().into_iter().map(Part::Picture));
            parts.extend(entry.topics.iter().copied().chain(clocks).map(Part::Topic));
            parts.extend(kinds.map(|kind| Part::Messages(Some(kind))));
            parts.extend(entry.knobs.iter().map(|knob| knob.param).chain(load).map(Part::Slider));
            let Ok(run) = entry.start(setup.clone(), Watch::RAW) else { continue };
            for field in run.names().servers().flat_map(|node| run.node(node).view.fields) {
                if parts.iter().all(|known| known.spelled() != field.name) {
                    parts.push(Part::Field(field.name));
                }
            }
        }
        Things { scenario, parts }
    }

    /// The words of all things but nodes.
    pub fn words(&self) -> Vec<String> {
        self.parts.iter().map(|part| part.spelled()).collect()
    }

    /// Reads a word, and the words that are meant in its thing. With these alone, it is the picture of
    /// that title, or else whatever on the stage says them.
    pub fn read(&self, word: &str, text: &str) -> Result<Thing, String> {
        let thing = |node, part| Thing { node, part, text: text.to_string() };
        if word.is_empty() {
            return match self.picture(text) {
                Ok(picture) => Ok(picture),
                Err(_) if text.is_empty() => Err("the mark names no thing".to_string()),
                Err(_) => Ok(thing(None, Part::Whole)),
            };
        }
        // A node may be called like a part, such as `Queue`. Then the spelling decides, and a
        // name that a design gives wins.
        let Scenario { entry, setup, .. } = self.scenario;
        let is_designed = entry.is_composed() && setup.groups().any(|(name, _)| name == word);
        match (self.part(word).filter(|_| !is_designed), self.node(word)) {
            (Some(part), node) if node.is_none() || part.spelled() == word => {
                return Ok(thing(None, part));
            }
            (_, Some(node)) => return Ok(thing(Some(node), Part::Whole)),
            _ => {}
        }
        let of_node = word.rsplit_once('.').and_then(|(name, rest)| Some((self.node(name)?, rest)));
        let (node, rest) = of_node.ok_or_else(|| self.unknown(word, &|_| true))?;
        let part = self.part(rest).filter(|part| part.is_of_nodes());
        Ok(thing(Some(node), part.ok_or_else(|| self.unknown(rest, &Part::is_of_nodes))?))
    }

    /// Reads a word after `show` or `hide`, or the title of a picture.
    pub fn order(&self, shown: bool, word: &str, is_title: bool) -> Result<Thing, String> {
        let thing = if is_title { self.picture(word) } else { self.read(word, "") }?;
        let is_client = |node: NodeId| self.scenario.names().is_client(node);
        match thing.part {
            Part::Whole if !shown && !thing.node.is_some_and(is_client) => {
                Err("a node cannot be hidden, only parts of its card".into())
            }
            _ => Ok(thing),
        }
    }

    fn picture(&self, title: &str) -> Result<Thing, String> {
        let word = format!("\"{title}\"");
        let is_picture = |part| matches!(part, Part::Picture(_));
        let part = self.part(&word).ok_or_else(|| self.unknown(&word, &is_picture))?;
        Ok(Thing { node: None, part, text: String::new() })
    }

    fn part(&self, word: &str) -> Option<Part> {
        self.parts.iter().copied().find(|part| part.spelled() == word).or_else(|| {
            self.parts.iter().copied().find(|part| part.spelled().eq_ignore_ascii_case(word))
        })
    }

    /// Finds a node by its id, or by its name without spaces. The name of a group means its first node.
    fn node(&self, word: &str) -> Option<NodeId> {
        let Scenario { entry, setup, .. } = self.scenario;
        let is_named = |node: &NodeId| {
            let name = setup.name_of(*node).or_else(|| entry.node_name(&setup.params, *node));
            name.is_some_and(|name| name.replace(' ', "").eq_ignore_ascii_case(word))
        };
        let names = self.scenario.names();
        let of_part =
            || setup.groups().find(|(part, _)| same_name(part, word)).map(|(_, node)| node);
        names.find(word).or_else(|| names.all().find(is_named)).or_else(of_part)
    }

    fn unknown(&self, word: &str, fits: &dyn Fn(Part) -> bool) -> String {
        let known: Vec<String> =
            self.parts.iter().filter(|part| fits(**part)).map(|part| part.spelled()).collect();
        let known: Vec<&str> = known.iter().map(String::as_str).collect();
        let help = match nearest(word, &known) {
            Some(near) => format!("did you mean `{near}`?"),
            None => format!("it has {}", known.join(", ")),
        };
        format!("the stage has no {}; {help}", quote(word))
    }
}
