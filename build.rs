//! Embeds the manual for the site, and prepares a release build of the page for splitting.

use std::env;
use std::path::Path;

fn main() {
    embed_manual();
    keep_relocations();
}

/// Lists the Markdown files of `docs`, each with its path and its text.
fn embed_manual() {
    let files = interleave_embed::files(Path::new("docs"), "md");
    let elements = files.iter().map(|file| {
        let path = file.display().to_string().replace('\\', "/");
        format!(r#"({path:?}, include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/", {path:?})))"#)
    });
    interleave_embed::write("manual.rs", &interleave_embed::slice(elements));
}

/// `wasm-split-cli` needs them to move engines into files of their own. `crates/model/build.rs` marks
/// that code on the same condition.
fn keep_relocations() {
    let is_page = env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm");
    let is_release = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    if is_page && is_release && env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
}
