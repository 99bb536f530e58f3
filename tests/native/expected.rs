//! Files of expected output. `UPDATE_EXPECT=1` writes them instead of comparing with them.

use std::fs;
use std::path::Path;

use expect_test::{ExpectFile, expect_file};

/// Returns the file with this path in `tests`. It need not exist yet.
pub fn file(name: &str) -> ExpectFile {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(name);
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        fs::create_dir_all(path.parent().expect("a folder")).expect("a writable folder");
    }
    expect_file![path]
}
