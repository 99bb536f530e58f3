//! Sets `cfg(page)` when the kernel is built for our own page. `src/contract/linked.rs` says why.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(page)");
    let is_wasm = env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm");
    if is_wasm && env::var_os("CARGO_FEATURE_PAGE").is_some() {
        println!("cargo::rustc-cfg=page");
    }
}
