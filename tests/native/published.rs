//! Results of other programs, to compare with. `tests/data/README.md` names their sources.

use std::path::{Path, PathBuf};
use std::{env, fs};

use serde_json::Value;

/// Returns the text of a file in `tests/data`.
pub fn text(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data").join(name);
    fs::read_to_string(path).unwrap_or_else(|error| panic!("tests/data/{name}: {error}"))
}

/// Returns the value of a JSON file in `tests/data`.
pub fn json(name: &str) -> Value {
    serde_json::from_str(&text(name)).unwrap_or_else(|error| panic!("tests/data/{name}: {error}"))
}

/// Returns a folder with files of another project, which are not part of this one. `None` means
/// that the test is skipped, and has said so.
pub fn outside(name: &str) -> Option<PathBuf> {
    let Some(given) = env::var_os("INTERLEAVE_DATA") else {
        skip(name);
        return None;
    };
    let given = Path::new(env!("CARGO_MANIFEST_DIR")).join(given);
    assert!(given.is_dir(), "INTERLEAVE_DATA names {}, which is not a folder", given.display());
    let folder = given.join(name);
    if !folder.is_dir() {
        skip(name);
        return None;
    }
    Some(folder)
}

fn skip(missing: &str) {
    crate::skip(&format!("INTERLEAVE_DATA has no folder {missing}; see tests/data/README.md"));
}
