//! The line that names a WASI module: `program node.wasm sha256:… ARGUMENT…`.

use super::cursor::{Cursor, Read};
use super::lex::Lexed;
use crate::LANES;
use interleave_model::types::NodeId;
use interleave_sim::session::NamedProgram;

pub const PROGRAM: &str = "program";

const FILE_CHARS: usize = 100;
const FILE: &str = "the name of a `.wasm` file, without its folder";
const HASH: &str = "`sha256:` and the 64 digits that `sha256sum` prints";

/// Returns the index of the word `program`, if this is such a line.
pub fn place_in(lexed: &Lexed<'_>) -> Option<usize> {
    let place = usize::from(LANES.contains(&&*lexed.tokens.first()?.text));
    lexed.tokens.get(place).filter(|it| !it.quoted && it.text == PROGRAM).map(|_| place)
}

/// Returns the entries that such a line adds to the setup of that many nodes.
pub fn read(line: u32, lexed: &Lexed<'_>, peers: u32) -> Read<[(NodeId, Vec<String>); 2]> {
    let cursor = &mut Cursor::new(line, lexed);
    while cursor.take().is_some_and(|token| token.text != PROGRAM) {}

    let file = cursor.take().ok_or_else(|| cursor.missing(FILE))?;
    if file.text.is_empty() || file.text.contains(['/', '\\', ':']) {
        return Err(cursor.at(file, "this is not the name of a file").expected(FILE));
    }
    let token = cursor.word(HASH)?;
    let hash = &token.text.to_ascii_lowercase();
    let is_digest = |it: &str| it.len() == 64 && it.bytes().all(|it| it.is_ascii_hexdigit());
    if !hash.strip_prefix("sha256:").is_some_and(is_digest) {
        return Err(cursor.at(token, "this is not the hash of a module").expected(HASH));
    }
    let arguments = &Vec::from_iter(cursor.rest().iter().map(|token| token.text.to_string()));
    Ok(NamedProgram { file: &file.text, hash, arguments }.entries(peers))
}

/// Returns the name of a file as a word that such a line accepts.
pub fn file_word(name: &str) -> String {
    let plain = |it: char| if it.is_alphanumeric() || matches!(it, '.' | '_') { it } else { '-' };
    name.chars().take(FILE_CHARS).map(plain).collect()
}
