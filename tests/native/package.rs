//! The npm package.

use std::fs;

use serde_json::Value;

use crate::tidy::root;

#[test]
fn the_npm_package_has_the_version_of_the_crate() {
    let text = fs::read_to_string(root().join("package.json")).expect("package.json");
    let package: Value = serde_json::from_str(&text).expect("JSON");
    assert_eq!(package["version"], env!("CARGO_PKG_VERSION"));
}
