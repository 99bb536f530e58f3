//! Sets `cfg(split)`, with which `part!` marks code for `wasm-split-cli`. Trunk enables the feature
//! for every build of the page, but a development build stays one file, which saves time after every
//! change.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(split)");
    let is_page = env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm");
    let is_release = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    if is_page && is_release && env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo::rustc-cfg=split");
    }
}
