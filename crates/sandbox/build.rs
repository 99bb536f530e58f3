//! Embeds the interpreter of JavaScript, if npm has installed it.

use std::path::{Path, PathBuf};
use std::{env, fs};

const INTERPRETER: &str = "../../node_modules/quickjs-wasi/quickjs.wasm";
const LOCK: &str = "../../package-lock.json";

fn main() {
    // To watch a missing file would rerun this script in every build. So `cargo xtask` touches the
    // lock file when it has installed the packages.
    for file in [INTERPRETER, LOCK].into_iter().filter(|file| Path::new(file).exists()) {
        println!("cargo::rerun-if-changed={file}");
    }
    let code = if Path::new(INTERPRETER).exists() {
        format!(r#"Some(include_bytes!(concat!(env!("CARGO_MANIFEST_DIR"), "/{INTERPRETER}")))"#)
    } else {
        "None".to_string()
    };
    let folder = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    fs::write(folder.join("interpreter.rs"), code).expect("OUT_DIR is writable");
}
