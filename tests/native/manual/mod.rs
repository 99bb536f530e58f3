//! The manual is true: its commands print what it shows, its scenarios pass, its pictures and its
//! reference are current, and its links and paths lead somewhere.
//!
//! Paths are relative to the project, which is the working directory of tests.

mod commands;
mod generated;
mod links;
mod maelstrom;
mod page;
mod scenarios;
mod shelves;

use page::{Page, pages};

const PROGRAM: &str = env!("CARGO_BIN_EXE_interleave");

/// Checks what `items` finds on every page, and that it finds at least `least` items in all.
#[track_caller]
fn check_all(
    least: usize,
    items: impl Fn(&Page) -> Vec<&str>,
    check: impl Fn(&Page, &str) -> Result<(), String>,
) {
    let (mut count, mut faults) = (0, Vec::new());
    for page in &pages() {
        for item in items(page) {
            count += 1;
            let fault = check(page, item).err();
            faults.extend(fault.map(|why| format!("{}: {item}: {why}", page.path.display())));
        }
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
    assert!(count >= least, "only {count} were found");
}

fn demand(holds: bool, fault: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(fault.to_string()) }
}
