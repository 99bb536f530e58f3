//! Compares a value of a run with the text of a fact.

use crate::syntax::expect::{Op, as_number};
use interleave_model::view::Value;
use interleave_sim::session::Session;

/// Returns true if `value op wanted` holds, where `shown` is the value's text. With `is_set`, the order
/// of the words does not matter.
pub(super) fn holds(
    session: &dyn Session,
    (value, shown, is_set): (&Value, &str, bool),
    op: Op,
    wanted: &str,
) -> bool {
    if let (Some(left), Some(right)) = (number_of(value), as_number(wanted)) {
        return op.compare(left, right);
    }
    if op.is_order() {
        return false;
    }
    let same = |shown: &str| if is_set { same_words(shown, wanted) } else { shown == wanted };
    let is_equal = same(shown)
        || match value {
            Value::Bool(flag) => wanted == flag.to_string(),
            Value::PerNode(entries) if wanted.starts_with(['[', '(']) => {
                let numbers = wanted.split(['[', '(', ',', ' ', ')', ']']);
                let numbers = numbers.filter(|it| !it.is_empty()).map(|it| it.parse().ok());
                numbers.eq(entries.iter().map(|(_, number)| Some(*number)))
            }
            Value::Node(_) | Value::Nodes(_) | Value::PerNode(_) => {
                same(&session.cast().retell(shown))
            }
            _ => false,
        };
    is_equal == (op == Op::Equal)
}

/// Returns true if two texts differ, but only in case or in what separates their words.
pub(super) fn look_alike(one: &str, other: &str) -> bool {
    one != other && joined(one).eq(joined(other))
}

/// A text in lower case, without the separators after letters. Those between numbers have a meaning.
fn joined(text: &str) -> impl Iterator<Item = u8> {
    let mut follows_letter = false;
    text.bytes().filter_map(move |byte| {
        if follows_letter && matches!(byte, b' ' | b'_' | b'-') {
            return None;
        }
        follows_letter = byte.is_ascii_alphabetic();
        Some(byte.to_ascii_lowercase())
    })
}

fn same_words(one: &str, other: &str) -> bool {
    let covers = |a: &str, b: &str| b.split(' ').all(|word| a.split(' ').any(|it| it == word));
    covers(one, other) && covers(other, one)
}

fn number_of(value: &Value) -> Option<i64> {
    match value {
        Value::Int(number) => Some(*number),
        Value::Duration(us) => i64::try_from(*us).ok(),
        _ => None,
    }
}
