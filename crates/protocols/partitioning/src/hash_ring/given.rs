//! The lines `given n1 place 30 200` and `given n1 keys k1=10 k2=77`.

use super::scale::Scale;
use super::{Key, find};
use interleave_blocks::placement::ring::Token;
use interleave_model::types::NodeId;
use interleave_sim::session::Setup;

const PLACE: &str = "place";
const KEYS: &str = "keys";
const USAGE: &str = "expected `place 30 200` or `keys k1=10 k2=77`";

/// The most positions of a line.
pub const POSITIONS_MAX: usize = 64;

/// What a scenario says about its ring.
#[derive(Debug, Default)]
pub(super) struct Given {
    /// Clockwise.
    pub tokens: Vec<Token>,
    /// In the order of the text.
    pub keys: Vec<Key>,
    /// The node and the first word of the first wrong line, and what is wrong with it.
    fault: Option<(NodeId, String, String)>,
}

impl Given {
    /// Reads all lines about the ring, if there are any. With a negative position, the numbers lie on
    /// both sides of 0, as Cassandra's tokens do.
    pub fn read(setup: &Setup, size: u64) -> Option<(Scale, Given)> {
        let mut lines: Vec<(NodeId, &str, Vec<String>)> = Vec::new();
        for (node, words) in &setup.given {
            if let [first, rest @ ..] = &words[..]
                && (first == PLACE || first == KEYS)
            {
                lines.push((*node, first, split(rest)));
            }
        }
        if lines.is_empty() {
            return None;
        }
        let mut items = lines.iter().flat_map(|(_, _, items)| items);
        let is_signed = items.any(|item| name_and_number(item).1.starts_with('-'));
        let scale = Scale { size, lowest: if is_signed { -(size as i64 / 2) } else { 0 } };

        let mut given = Given::default();
        for (node, word, items) in lines {
            let added = if items.is_empty() {
                Err(USAGE.to_string())
            } else if items.len() > POSITIONS_MAX {
                Err(format!("a line can give at most {POSITIONS_MAX} positions"))
            } else if word == PLACE {
                given.add_tokens(node.0, &items, scale, setup)
            } else {
                given.add_keys(&items, scale)
            };
            if let Err(why) = added {
                given.fault = Some((node, word.to_string(), why));
                break;
            }
        }
        Some((scale, given))
    }

    pub fn check(&self, node: NodeId, words: &[&str]) -> Result<(), String> {
        let [first @ (PLACE | KEYS), ..] = words else { return Err(USAGE.to_string()) };
        match &self.fault {
            Some((at, word, why)) if *at == node && word == first => Err(why.clone()),
            _ => Ok(()),
        }
    }

    /// Returns true if a server has given tokens.
    pub fn places(&self, server: u32) -> bool {
        self.tokens.iter().any(|token| token.server == server)
    }

    fn add_tokens(
        &mut self,
        server: u32,
        items: &[String],
        scale: Scale,
        setup: &Setup,
    ) -> Result<(), String> {
        if self.places(server) {
            return Err("all places of a server belong on one line".to_string());
        }
        for item in items {
            let at = scale.read(item)?;
            match find(&self.tokens, at) {
                Err(index) => self.tokens.insert(index, Token { at, server }),
                Ok(index) => {
                    let other = self.tokens[index].server;
                    let name = setup.name_of(NodeId(other));
                    let name = name.unwrap_or_else(|| format!("n{}", other + 1));
                    return Err(format!(
                        "{name} is at {item} already, and a position has one owner"
                    ));
                }
            }
        }
        Ok(())
    }

    fn add_keys(&mut self, items: &[String], scale: Scale) -> Result<(), String> {
        if !self.keys.is_empty() {
            return Err("all keys of the ring belong on one line".to_string());
        }
        for item in items {
            let (name, number) = name_and_number(item);
            if name.is_empty() {
                return Err("a key needs a name, as in `k1=10`".to_string());
            }
            if self.keys.iter().any(|key| &*key.name == name) {
                return Err(format!("the key `{name}` is given twice"));
            }
            self.keys.push(Key::new(name).moved_to(scale.read(number)?));
        }
        Ok(())
    }
}

/// Splits a list as exercises write it: `{5, 8}`, `a = 1, b = 2`.
fn split(words: &[String]) -> Vec<String> {
    let line = words.join(" ").replace(" =", "=").replace("= ", "=");
    let items = line.split([' ', ',', '{', '}', '[', ']']);
    items.filter(|item| !item.is_empty()).map(String::from).collect()
}

/// Splits `k1=10`. A bare number is its own name.
fn name_and_number(item: &str) -> (&str, &str) {
    item.rsplit_once('=').unwrap_or((item, item))
}
