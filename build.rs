//! Keeps the relocations in a release build of the page, which `wasm-split-cli` needs to move
//! engines into files of their own. `crates/model/build.rs` marks that code on the same condition.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is_page = env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm");
    let is_release = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    if is_page && is_release && env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
}
