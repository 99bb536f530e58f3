//! Finds the interpreter's binary, and compiles it once.
//!
//! A build in a checkout embeds it from `node_modules`. `cargo install` has no such folder, so that
//! program looks for the package when it runs.

use std::borrow::Cow;
use std::sync::LazyLock;

use xxhash_rust::xxh64::xxh64;

use crate::wasm::{self, Module};

/// Stored code replays with the fuel that this build uses, so another one needs a new `revision` of
/// every workload.
const PACKAGE: &str = "quickjs-wasi@3.11.1";
/// Tells versions apart. Safety does not rest on it: any module is metered and confined.
const HASH: u64 = 0x798f_7280_1d6e_874e;

/// This build hashes the numbers and objects in a `Map` or `Set` as `bits * 3163`, and takes the
/// low bits. Those are 0 in the float of any small integer, so all of them share a few buckets.
/// At these offsets, `bits % 7919` takes its place.
const WEAK_HASHES: [usize; 2] = [174_429, 174_529];
/// `i32.const 7919`, `i32.rem_u`
const BETTER_HASH: [u8; 4] = [0x41, 0xef, 0x3d, 0x70];

static EMBEDDED: Option<&[u8]> = include!(concat!(env!("OUT_DIR"), "/interpreter.rs"));

static BINARY: LazyLock<Result<Cow<[u8]>, String>> = LazyLock::new(|| match EMBEDDED {
    Some(binary) if is_pinned(binary) => Ok(binary.into()),
    _ => installed().map(Cow::from),
});

/// Says how to get the interpreter if it is missing.
pub fn availability() -> Result<(), String> {
    BINARY.as_ref().map(drop).map_err(String::clone)
}

/// Returns the metered interpreter.
pub fn module() -> Result<Module, String> {
    cfg_select! {
        target_arch = "wasm32" => {
            thread_local!(static MODULE: Result<Module, String> = compile());
            MODULE.with(Result::clone)
        }
        _ => {
            static MODULE: LazyLock<Result<Module, String>> = LazyLock::new(compile);
            MODULE.clone()
        }
    }
}

fn compile() -> Result<Module, String> {
    let mut binary = BINARY.clone()?.into_owned();
    for offset in WEAK_HASHES {
        let code = binary.get_mut(offset..offset + BETTER_HASH.len());
        code.ok_or("the JavaScript interpreter is damaged")?.copy_from_slice(&BETTER_HASH);
    }
    let module = wasm::meter(&binary).and_then(Module::new);
    module.map_err(|why| format!("the JavaScript interpreter cannot be loaded: {why}"))
}

fn is_pinned(binary: &[u8]) -> bool {
    xxh64(binary, 0) == HASH
}

/// Looks where Node.js would, and then in a folder of the user.
#[cfg(not(target_arch = "wasm32"))]
fn installed() -> Result<Vec<u8>, String> {
    use std::{env, fs};

    let here = env::current_dir().unwrap_or_default();
    let own = env::home_dir().unwrap_or_default().join(".interleave");
    let folders = here.ancestors().chain([own.as_path()]);
    let files = folders.map(|folder| folder.join("node_modules/quickjs-wasi/quickjs.wasm"));
    let mut binaries = files.filter(|file| file.is_file()).filter_map(|file| fs::read(file).ok());
    binaries.find(|binary| is_pinned(binary)).ok_or_else(|| {
        let command = format!("npm install --prefix \"{}\" {PACKAGE}", own.display());
        format!("the JavaScript interpreter is not installed; get it with `{command}`")
    })
}

#[cfg(target_arch = "wasm32")]
fn installed() -> Result<Vec<u8>, String> {
    Err(format!("this page was built without {PACKAGE}; build it with `cargo xtask build`"))
}
