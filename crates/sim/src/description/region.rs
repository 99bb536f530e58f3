//! Regions: named sets of nodes, with a delay between each pair of them.
//!
//! [`Setup`] is released and gains no field, so regions are entries of [`Setup::given`]:
//!
//! | node | words | meaning |
//! |---|---|---|
//! | any | `regions Frankfurt` | the region exists, even without members |
//! | a member | `region Frankfurt` | the node is in the region |
//! | any | `between Frankfurt Virginia 40000 .. 50000` | the delay of a pair, in microseconds |

use super::action::{Delay, Target};
use super::setup::{LinkConditions, Setup};
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_model::view::writing::caseless;

/// The most regions of a scenario.
pub const MAX_REGIONS: usize = 8;

/// The delay between two regions for which the scenario states none: about that of the Atlantic.
pub const USUAL_DELAY: Delay = Delay::Uniform { lo: 40 * MILLISECOND, hi: 40 * MILLISECOND };

const DECLARED: &str = "regions";
const BETWEEN: &str = "between";

/// A place with its nodes. A node is in at most one region.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Region {
    /// The name, with its capitals.
    pub name: String,
    /// The servers and clients in it, in the order of the text.
    pub nodes: Vec<NodeId>,
    /// The delays that the scenario states, by the name of the other region. Only one region of a
    /// pair has it.
    #[doc(hidden)]
    pub delays: Vec<(String, Delay)>,
}

impl Region {
    /// Returns a region without nodes.
    #[doc(hidden)]
    pub fn new(name: &str) -> Region {
        Region { name: name.to_string(), nodes: Vec::new(), delays: Vec::new() }
    }

    /// The region as the target of an action.
    pub fn target(&self) -> Target {
        Target::Role(self.name.clone())
    }

    /// How long a message takes from this region to another one, and the same the other way.
    pub fn delay_to(&self, other: &Region) -> Delay {
        self.stated_delay(other).unwrap_or(USUAL_DELAY)
    }

    /// The delay to another region, if the scenario states it.
    #[doc(hidden)]
    pub fn stated_delay(&self, other: &Region) -> Option<Delay> {
        let own = self.delays.iter().find(|(name, _)| *name == other.name);
        own.or_else(|| other.delays.iter().find(|(name, _)| *name == self.name)).map(|it| it.1)
    }
}

/// Returns true if two names differ at most in their capitals.
pub fn same_name(one: &str, other: &str) -> bool {
    one.eq_ignore_ascii_case(other)
        || !one.is_ascii() && !other.is_ascii() && caseless(one) == caseless(other)
}

/// Returns the index of the region with a name.
pub fn named(regions: &[Region], name: &str) -> Option<usize> {
    regions.iter().position(|region| same_name(&region.name, name))
}

/// Returns the index of a node's region.
pub fn place_of(regions: &[Region], node: NodeId) -> Option<usize> {
    regions.iter().position(|region| region.nodes.contains(&node))
}

/// Returns the delay of a link, if its ends are in different regions.
pub fn delay_between(regions: &[Region], a: NodeId, b: NodeId) -> Option<Delay> {
    let (one, other) = (place_of(regions, a)?, place_of(regions, b)?);
    (one != other).then(|| regions[one].delay_to(&regions[other]))
}

/// Returns true for the words of an entry of [`Setup::given`] that is about regions.
#[doc(hidden)]
pub fn is_entry(words: &[String]) -> bool {
    match words {
        [first, _] => first == Setup::REGION || first == DECLARED,
        [first, _, _, _, _, _] => first == BETWEEN,
        _ => false,
    }
}

impl Setup {
    /// The first word of a `given` entry that puts its node into a region.
    pub const REGION: &str = "region";

    /// The regions in the order of the text, including those without nodes.
    pub fn regions(&self) -> Vec<Region> {
        let mut regions: Vec<Region> = Vec::new();
        for kind in [DECLARED, Setup::REGION, BETWEEN] {
            let entries = self.given.iter().filter(|(_, words)| is_entry(words));
            for (node, words) in entries.filter(|(_, words)| words[0] == kind) {
                let place = named(&regions, &words[1]).unwrap_or_else(|| {
                    regions.push(Region::new(&words[1]));
                    regions.len() - 1
                });
                if kind == Setup::REGION && place_of(&regions, *node).is_none() {
                    regions[place].nodes.push(*node);
                }
                if let [_, _, other, least, sign, more] = &words[..] {
                    let delay = read_delay(least, sign, more);
                    regions[place].delays.extend(delay.map(|delay| (other.clone(), delay)));
                }
            }
        }
        regions
    }

    /// Adds the entries for some regions.
    #[doc(hidden)]
    pub fn add_regions(&mut self, regions: &[Region]) {
        let mut add = |node, words: &[&str]| {
            self.given.push((node, words.iter().map(|word| word.to_string()).collect()));
        };
        for Region { name, nodes, delays } in regions {
            add(NodeId(0), &[DECLARED, name]);
            nodes.iter().for_each(|node| add(*node, &[Setup::REGION, name]));
            for (other, delay) in delays {
                let (least, sign, more) = match delay {
                    Delay::Uniform { lo, hi } => (lo, "..", hi),
                    Delay::Tail { base, mean } => (base, "+", mean),
                };
                let (least, more) = (least.to_string(), more.to_string());
                add(NodeId(0), &[BETWEEN, name, other, &least, sign, &more]);
            }
        }
    }

    /// The delay of the slowest link between two regions, if there is such a link.
    fn farthest(&self) -> Option<Delay> {
        let mut regions = self.regions();
        regions.retain(|region| !region.nodes.is_empty());
        let pairs = regions.iter().enumerate();
        let delays = pairs.flat_map(|(at, one)| regions[..at].iter().map(|it| one.delay_to(it)));
        delays.max_by_key(|&delay| LinkConditions { delay, ..self.network }.round_trip())
    }

    /// The conditions of the slowest link, on a network that has these conditions within a region.
    #[doc(hidden)]
    pub fn slowest_link(&self, network: LinkConditions) -> LinkConditions {
        let far = self.farthest().map(|delay| LinkConditions { delay, ..network });
        far.filter(|far| far.round_trip() > network.round_trip()).unwrap_or(network)
    }

    /// Returns how long something may take here that takes `time` if every link delivers `within`
    /// a delay. Links between regions can be slower than that without any fault.
    #[doc(hidden)]
    pub fn stretched(&self, time: Time, within: Time) -> Time {
        let factor = self.farthest().map_or(1, |delay| delay.longest().div_ceil(within));
        time.saturating_mul(factor.max(1))
    }
}

fn read_delay(least: &str, sign: &str, more: &str) -> Option<Delay> {
    let (least, more) = (least.parse().ok()?, more.parse().ok()?);
    Some(match sign {
        ".." => Delay::Uniform { lo: least, hi: more },
        _ => Delay::Tail { base: least, mean: more },
    })
}
