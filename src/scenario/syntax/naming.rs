//! Names that a scenario gives to its nodes: `given c1 name Alice`.

use super::cursor::{Cursor, Read};
use crate::sim::session::Setup;
use crate::types::{NodeId, NodeNames};

/// The longest name, in letters. A card has no room for more.
const NAME_MAX: usize = 16;

/// Reads `name` and the words after it. `given` has the earlier `given` lines.
pub fn read_name<'a>(
    cursor: &mut Cursor<'_>,
    node: NodeId,
    ids: NodeNames,
    mut given: impl Iterator<Item = (NodeId, &'a [String])>,
) -> Read<Vec<String>> {
    cursor.take();
    let first = cursor.word("a name, such as `Alice`")?;
    let mut words = vec![Setup::NAME.to_string(), first.text.to_string()];
    words.extend(cursor.take_rest().iter().map(|token| token.text.to_string()));

    let name = words[1..].join(" ");
    let is_plain = |letter: char| letter.is_alphanumeric() || matches!(letter, '-' | '.');
    let (fault, expected) = if name.chars().count() > NAME_MAX {
        ("the name is too long", format!("at most {NAME_MAX} letters"))
    } else if words.iter().any(|word| word.is_empty() || !word.chars().all(is_plain)) {
        ("the name has other characters than letters, digits, `-` and `.`", "`Alice`".to_string())
    } else if ids.find(&name).is_some() || given.any(|(other, it)| other != node && it == words) {
        ("the name belongs to another node", "a name of its own".to_string())
    } else {
        return Ok(words);
    };
    Err(cursor.at(first, fault).expected(expected))
}
