//! What a host has to withstand.

use std::hash::{BuildHasher, RandomState};
use std::hint::{black_box, spin_loop};
use std::time::UNIX_EPOCH;
use std::{env, fs, process};

pub fn exit() {
    eprintln!("giving up");
    process::exit(3);
}

pub fn endless_line() {
    let chunk = "x".repeat(4096);
    loop {
        print!("{chunk}");
    }
}

pub fn endless_log() {
    loop {
        eprintln!("still working on the request");
    }
}

pub fn endless_loop() {
    loop {
        spin_loop();
    }
}

/// Touches 1 GiB, in pieces of 1 MiB.
pub fn fill_memory() {
    black_box(vec![vec![1_u8; 1 << 20]; 1 << 10]);
}

pub fn recurse(depth: u64) {
    if black_box(true) {
        recurse(depth + 1);
    }
    // Work after the call keeps the compiler from turning it into a loop.
    black_box(depth);
}

/// Logs what a sandbox should hide or make repeatable.
pub fn log_surroundings() {
    eprintln!("can read Cargo.toml: {}", fs::read("Cargo.toml").is_ok());
    eprintln!("environment variables: {}", env::vars_os().count());
    eprintln!("time: {:?}", UNIX_EPOCH.elapsed().unwrap_or_default());
    eprintln!("random hash: {:016x}", RandomState::new().hash_one(()));
}
