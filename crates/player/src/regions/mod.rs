//! The changes that the dialog *Regions* makes to a text, and what it measures.

pub mod survey;

use super::tuning::without_story;
use interleave_catalog as catalog;
use interleave_model::types::NodeId;
use interleave_scenario::lex::lex;
use interleave_scenario::regions::{add, place, remove, rename, set_delay, without_captions};
use interleave_scenario::revise::HeadPlace;
use interleave_scenario::{Diagnostic, Document, FullScenario, Scenario, parse_full};
use interleave_sim::region::{MAX_REGIONS, Region, named, same_name};

/// The names that new regions get.
const NAMES: [&str; 8] =
    ["Frankfurt", "Ireland", "Virginia", "Oregon", "Tokyo", "Mumbai", "Sydney", "Brazil"];

/// The delays between the first three, one way. They are examples of the usual size, and short enough
/// for timeouts of 150 ms.
const DELAYS: [(usize, usize, &str); 3] = [(0, 1, "12ms"), (0, 2, "45ms"), (1, 2, "35ms")];

/// The delay within each of these three regions.
const NEARBY: &str = "1ms";

/// A change of the regions. Numbers are indices of regions, and texts are what the user has typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Create three regions, spread the servers over them, and put the clients into the first.
    Three,
    /// Add a region without nodes.
    Add,
    /// Give a region another name.
    Rename(usize, String),
    /// Remove a region.
    Remove(usize),
    /// Put a node into a region, or into none.
    Place(NodeId, Option<usize>),
    /// Set the delay between two regions.
    Delay(usize, usize, String),
    /// Set the delay within a region.
    Nearby(String),
    /// Set `nodes` or `clients`.
    Count(&'static str, String),
}

/// A changed text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edited {
    /// The text, which is valid.
    pub text: String,
    /// What has changed, as the label of undo.
    pub what: String,
}

/// Changes a valid text. The error says why the change is not possible.
pub fn apply(text: &str, edit: &Edit) -> Result<Edited, String> {
    let full = parse_full(text).map_err(first_error)?;
    let (scenario, regions) = (&full.scenario, full.setup.regions());
    let name = |place: &usize| {
        regions.get(*place).map(|it| it.name.as_str()).ok_or("this region no longer exists")
    };
    let keeps_run = matches!(edit, Edit::Add | Edit::Rename(..));
    let old = if keeps_run { full.document.clone() } else { untold(&full.document, scenario) };

    let (new, what) = match edit {
        Edit::Three => (three(old, scenario), "three regions added".to_string()),
        Edit::Add => {
            let free = NAMES.into_iter().find(|name| is_free(scenario, &regions, name));
            let name = free.ok_or("a scenario has no room for more regions")?;
            (add(&old, name), format!("{name} added"))
        }
        Edit::Rename(place, new) => {
            let (name, new) = (name(place)?, one_word(new)?);
            if !same_name(name, new) && !is_free(scenario, &regions, new) {
                return Err("this name is already in use".to_string());
            }
            // A bad name has its own error, and not that of a line which uses it.
            if regions.len() < MAX_REGIONS {
                read(&add(&old, new))?;
            }
            (rename(&old, name, new), format!("{name} renamed to {new}"))
        }
        Edit::Remove(place) => {
            let (name, new) = (name(place)?, remove(&old, name(place)?));
            let lines = |it: &Scenario| it.lanes().map(count_lines).max().unwrap_or(0);
            let gone = lines(&*read(&old)?) - lines(&*read(&new)?);
            let also = if gone > 0 { ", with the actions and goals that name it" } else { "" };
            (new, format!("{name} removed{also}"))
        }
        Edit::Place(node, region) => {
            let region = region.as_ref().map(name).transpose()?;
            let node_name = scenario.setup.name_of(*node);
            let node_name = node_name.unwrap_or_else(|| scenario.names().name(*node));
            let what = format!("{node_name} moved to {}", region.unwrap_or("no region"));
            (place(&old, scenario, *node, region), what)
        }
        Edit::Delay(one, other, delay) => {
            let (one, other, delay) = (name(one)?, name(other)?, value(delay)?);
            let what = format!("delay between {one} and {other} set to {delay}");
            (set_delay(&old, one, other, &delay), what)
        }
        Edit::Nearby(delay) => {
            let delay = value(delay)?;
            (with_nearby(&old, &delay), format!("delay within a region set to {delay}"))
        }
        Edit::Count(name, count) => {
            let (place, count) = (HeadPlace { line: scenario.entry.info.id, name }, value(count)?);
            (old.with_head(place, Some(&count)), format!("{name} set to {count}"))
        }
    };
    read(&new)?;
    Ok(Edited { text: new.to_string(), what })
}

fn three(mut document: Document, scenario: &Scenario) -> Document {
    for name in &NAMES[..3] {
        document = add(&document, name);
    }
    for (one, other, delay) in DELAYS {
        document = set_delay(&document, NAMES[one], NAMES[other], delay);
    }
    if scenario.entry.is_composed() {
        return document;
    }

    let names = scenario.names();
    let is_peer = |node: &NodeId| scenario.entry.node_name(&scenario.setup.params, *node).is_none();
    let peers = Vec::from_iter(names.servers().filter(is_peer));
    for node in names.all() {
        let home = match peers.iter().position(|peer| *peer == node) {
            // Nodes with jobs take the regions in turn, which spreads those of each job.
            _ if peers.len() < 3 && !names.is_client(node) => node.index() % 3,
            // Neighbours by number stay together: 2, 2 and 1 of five servers.
            Some(rank) => rank * 3 / peers.len(),
            // A proxy or a router stays with the clients.
            None => 0,
        };
        document = place(&document, scenario, node, Some(NAMES[home]));
    }
    with_nearby(&document, NEARBY)
}

fn with_nearby(document: &Document, delay: &str) -> Document {
    document.with_head(HeadPlace { line: "network", name: "delay" }, Some(delay))
}

/// Turns a story into comments, because it is about another run. The `expect` lines of a text
/// without captions, or of a design, are goals, and stay.
fn untold(document: &Document, scenario: &Scenario) -> Document {
    match scenario.says.is_empty() || scenario.entry.is_composed() {
        true => without_captions(document, scenario.until),
        false => without_story(document),
    }
}

/// Returns true if no region, group or node has a name.
fn is_free(scenario: &Scenario, regions: &[Region], name: &str) -> bool {
    let is_taken = |lane: &Scenario| {
        let (setup, entry) = (&lane.setup, lane.entry);
        let nodes = lane.names().all();
        let mut names =
            nodes.flat_map(|it| [setup.name_of(it), entry.node_name(&setup.params, it)]);
        names.any(|it| it.is_some_and(|it| same_name(&it, name)))
            || setup.groups().any(|(group, _)| same_name(group, name))
    };
    named(regions, name).is_none() && !scenario.lanes().any(is_taken)
}

fn count_lines(scenario: &Scenario) -> usize {
    scenario.setup.script.len() + scenario.expects.len()
}

fn one_word(typed: &str) -> Result<&str, &'static str> {
    let name = typed.trim();
    let is_plain = |letter: char| letter.is_alphanumeric() || matches!(letter, '-' | '_');
    match !name.is_empty() && name.chars().all(is_plain) {
        true => Ok(name),
        false => Err("a name is one word of letters, digits, `-` and `_`, such as `New-York`"),
    }
}

/// A value as one word: `45ms` for `45 ms`.
fn value(typed: &str) -> Result<String, &'static str> {
    let setting = format!("network delay={}", typed.trim());
    let lexed = lex(&setting);
    match &lexed.tokens[..] {
        _ if typed.trim().is_empty() => Err("this field must not be empty"),
        [_, word] if lexed.comment.is_none() => Ok(word.text["delay=".len()..].to_string()),
        _ => Err("this field takes one value"),
    }
}

fn read(document: &Document) -> Result<FullScenario, String> {
    parse_full(&document.to_string()).map_err(|errors| {
        // An error in another line is a consequence, which the user must be able to find.
        let line = errors.first().and_then(|it| document.lines().get(it.line as usize - 1));
        let is_own = |line: &&String| {
            let first = lex(line).tokens.into_iter().next().map(|token| token.text.into_owned());
            first.is_some_and(|word| {
                ["region", "between", "network"].contains(&&*word)
                    || catalog::listing(&word).is_some()
            })
        };
        match line.filter(|line| !is_own(line)) {
            Some(line) => format!("in the line `{}`: {}", line.trim(), first_error(errors)),
            None => first_error(errors),
        }
    })
}

fn first_error(errors: Vec<Diagnostic>) -> String {
    errors.first().map(Diagnostic::text).unwrap_or_default()
}
