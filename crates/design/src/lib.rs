//! A design as data: its parts, their calls and the kinds of request.
//!
//! `docs/reference/design-text.md` describes the lines. They reach this layer as lists of words, so that it
//! knows neither the lexer nor the engine: the parser has a [`Composer`] turn them into
//! entries of [`Setup::given`], and the engine and the page's forms get a [`Blueprint`] back from
//! these entries. So a design is an ordinary setup, which can be swept, fuzzed and printed.
//!
//! Each replica gets a node, a name, a group and a region. Generic code asks `Entry::is_composed`,
//! and never for the engine's name.
//!
//! - Two designs side by side both have the nodes of both, so that one action can affect both.
//! - A text refers to the nodes of a design by name, because their ids shift with every edit.

mod advice;
mod graph;
mod model;
mod nodes;
mod problem;
mod read;
mod settings;
mod summary;
mod values;

pub use advice::late_caches;
pub use graph::Uses;
pub use model::*;
pub use problem::{Line, Problem};
pub use settings::*;
pub use summary::{Figures, show_share};

use self::nodes::Composition;
use interleave_model::types::NodeId;
use interleave_sim::session::{Session, Setup};

/// The first word of an entry of [`Setup::given`] that makes a property a goal of the design.
pub const PROMISE: &str = "promise";

/// The lines of a small design with every kind of part, for benchmarks and for the list of fields.
pub const SAMPLE: &str = "\
balancer Balancer
service App replicas=2 max=3
cache Cache
queue Queue
service Worker
database Database replicas=1
call Users > Balancer
call Balancer > App
call App > Database cache=Cache
call App > Queue for=write
call Queue > Worker
";

/// What the parser and the stage need of this layer. The page gets these functions only with the engine.
#[derive(Clone, Copy)]
pub struct Composer {
    /// Takes the lines of each run, the index of one run, and the names of the regions.
    pub compose: fn(&[Vec<Line>], usize, &[String]) -> Composed,
    /// See [`Blueprint::warnings`].
    pub warnings: fn(&Setup) -> Vec<String>,
    /// The figures by which runs of designs are compared.
    pub figures: fn(&dyn Session) -> Figures,
    /// How a run is doing, in a few sentences.
    pub status: fn(&dyn Session) -> String,
}

type Composed = Result<Composition, Vec<Problem>>;

impl Composer {
    pub const NEW: Composer = Composer {
        compose: nodes::compose,
        figures: summary::figures,
        status: summary::status,
        warnings,
    };
}

/// The warnings of a design.
fn warnings(setup: &Setup) -> Vec<String> {
    let Ok(design) = Blueprint::of(setup) else { return Vec::new() };
    let mut warnings = design.warnings();
    warnings.extend(late_caches(&design, setup));
    warnings
}

impl Blueprint {
    /// The design of a text without parts: only the users.
    pub fn empty() -> Blueprint {
        let mut blueprint = read::read(&[]).expect("no lines have no problem");
        blueprint.parts[0].nodes.push(NodeId(0));
        blueprint
    }

    /// The design of a setup. Only a setup that no text has given can have a problem, whose line is
    /// then the place in [`Setup::given`].
    pub fn of(setup: &Setup) -> Result<Blueprint, Problem> {
        let lines = (0..).zip(&setup.given).filter(|(_, (_, words))| is_line(words));
        let lines = lines.map(|(number, (_, words))| Line { number, words: words.clone() });
        let mut blueprint = read::read(&Vec::from_iter(lines)).map_err(|mut all| all.remove(0))?;
        nodes::place(&mut blueprint, setup)?;
        Ok(blueprint)
    }

    /// Describes what is probably not meant, one sentence each.
    pub fn warnings(&self) -> Vec<String> {
        let sentence = |part: usize| {
            let name = &self.parts[part].name;
            Some(match self.gap(part)? {
                Gap::NotCalled => format!("no request reaches {name}; connect a part to it."),
                Gap::CallsNothing if self.parts[part].kind == Kind::Cache => {
                    format!("{name} has nothing to cache; connect it or its caller to a database.")
                }
                Gap::CallsNothing => format!("{name} calls nothing; connect it to a part."),
            })
        };
        (0..self.parts.len()).filter_map(sentence).chain(self.advice.clone()).collect()
    }
}

/// Returns true if these words of [`Setup::given`] are a line of a design.
pub fn is_line(words: &[String]) -> bool {
    words.first().is_some_and(|first| KEYWORDS.contains(&first.as_str()))
}
