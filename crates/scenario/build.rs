//! Embeds the scenarios of `library`: all in one list, and each family's as a part of the page.

use std::path::Path;

use interleave_embed::{files, slice, stem, texts, write};

fn main() {
    let scenario = |id: &str, text: &str| format!("LibraryEntry {{ id: {id:?}, text: {text} }}");
    let scenarios = files(Path::new("library"), "scenario");
    write("scenarios.rs", &texts(&scenarios, scenario));
    let shelves = scenarios.chunk_by(|one, other| one.parent() == other.parent()).map(|files| {
        let family = stem(files[0].parent().expect("a file has a folder"));
        let entries = texts(files, scenario);
        format!("({family:?}, {{ static PART: Shelf = part!(library_{family}, Entries, {entries}); &PART }})")
    });
    write("shelves.rs", &slice(shelves));
}
