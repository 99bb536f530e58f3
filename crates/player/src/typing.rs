//! Typing at a card: turns a change of a text field into the protocol's commands.

use interleave_model::types::NodeId;
use interleave_scenario::lex::is_hidden;
use interleave_sim::action::{Action, Target};
use interleave_sim::command::TextField;

/// Returns the commands that change a server's text into `new`. `caret` is the number of characters
/// before the caret after the change; it tells which of several equal letters was typed or erased.
///
/// # Errors
/// A sentence for the reader if the text cannot take the change.
pub fn commands(
    field: &TextField,
    node: NodeId,
    new: &str,
    caret: usize,
) -> Result<Vec<Action>, String> {
    let new: String = new.replace(' ', TextField::SPACE);
    let caret = new.char_indices().nth(caret).map_or(new.len(), |(offset, _)| offset);

    // A letter may have several characters, so the texts are compared letter by letter.
    let (mut old, mut tail) = (&field.letters[..], &new[caret..]);
    while let Some((last, before)) = old.split_last()
        && let Some(rest) = tail.strip_suffix(&**last)
    {
        (old, tail) = (before, rest);
    }
    let (mut typed, mut kept) = (&new[..caret + tail.len()], 0);
    while let Some(rest) = old.get(kept).and_then(|letter| typed.strip_prefix(&**letter)) {
        (typed, kept) = (rest, kept + 1);
    }

    if let Some(letter) = typed.chars().find(|&letter| is_hidden(letter)) {
        let code = u32::from(letter);
        return Err(format!("The text cannot take the invisible character U+{code:04X}."));
    }
    if typed.chars().count() > field.room {
        let room = field.room;
        return Err(format!(
            "The text has room for {room} more letters. Erased letters count too."
        ));
    }

    let command = |words: Vec<String>| Action::Command { target: Target::Node(node), words };
    let erased = (kept + 1..=old.len()).rev();
    let erased = erased.map(|place| command(vec![field.erase.to_string(), place.to_string()]));
    let inserted = (kept..).zip(typed.chars()).map(|(place, letter)| {
        command(vec![field.insert.to_string(), place.to_string(), letter.to_string()])
    });
    Ok(erased.chain(inserted).collect())
}

/// Returns where the caret belongs after another replica has changed the text from `old` to `new`.
/// Positions count characters.
pub fn moved_caret(old: &str, new: &str, caret: usize) -> usize {
    let same = old.chars().zip(new.chars()).take_while(|(one, other)| one == other).count();
    match caret <= same {
        true => caret,
        false => (caret + new.chars().count()).saturating_sub(old.chars().count()).max(same),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_caret_stays_with_its_letter() {
        assert_eq!([0, 1, 2, 3].map(|caret| moved_caret("abc", "aXYbc", caret)), [0, 1, 4, 5]);
        assert_eq!([1, 2, 3, 4].map(|caret| moved_caret("aXYb", "ab", caret)), [1, 1, 1, 2]);
    }
}
