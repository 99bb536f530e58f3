//! The contexts of a client: for each key, the writes that its next write replaces.
//!
//! They travel in the client's token. Its first number is that of the request whose answer brought
//! the token. Then comes, for each key, the key's hash, the length of its context, and the context.

use interleave_blocks::placement::hash;
use interleave_blocks::siblings::Seen;

/// The hash of each key in a token, with the words of its context.
fn entries(token: &[u64]) -> impl Iterator<Item = (u64, &[u64])> {
    let mut rest = token.get(1..).unwrap_or_default();
    std::iter::from_fn(move || {
        let (&[key, length], words) = rest.split_first_chunk()?;
        let (context, others) = words.split_at_checked(length as usize)?;
        rest = others;
        Some((key, context))
    })
}

/// The number of the last request whose answer the client has received.
pub fn answered(token: &[u64]) -> Option<u64> {
    token.first().copied()
}

/// The context of a key; it is empty if the client has not used the key.
pub fn get(token: &[u64], key: &str) -> Seen {
    let key = hash(key.as_bytes(), 0);
    let found = entries(token).find(|(other, _)| *other == key);
    found.map_or_else(Seen::default, |(_, words)| Seen::from_words(words))
}

/// Returns the token for the answer to request `number`: `token` with a new context for one key.
pub fn set(token: &[u64], number: u64, key: &str, context: &Seen) -> Vec<u64> {
    let (key, context) = (hash(key.as_bytes(), 0), context.to_words());
    let before = entries(token).filter(|(other, _)| *other < key);
    let after = entries(token).filter(|(other, _)| *other > key);
    let mut words = vec![number];
    for (key, context) in before.chain([(key, &context[..])]).chain(after) {
        words.extend([key, context.len() as u64]);
        words.extend(context);
    }
    words
}
