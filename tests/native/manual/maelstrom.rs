//! The guide to Maelstrom programs, with its slow commands and its Go program.

#![cfg(unix)]

use std::fs;

use super::commands::run;
use super::page::Page;
use crate::maelstrom::nodes::{require_go, source};

const LIBRARY: &str = "github.com/jepsen-io/maelstrom/demo/go";

/// A stand-in replaces Maelstrom's library, so that the test needs no network.
#[test]
fn the_guide_finds_and_fixes_a_bug_in_go() {
    let Some(()) = require_go() else { return };
    let page = Page::read("docs/guides/maelstrom.md".into());
    let (name, program) = page.files().next().expect("a program");
    let (_, fix) = page.blocks.iter().find(|(fence, _)| fence == "go").expect("a fix");
    let faulty = program.lines().find(|line| line.contains("id := ")).expect("the faulty line");
    let fixed = program.replace(faulty, fix).replace("\"log\"", "\"log\"\n\"time\"");

    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join(name);
    fs::write(&file, program).expect("a file");
    let replace = format!("go mod edit -replace '{LIBRARY}={}'", source("go_library").display());
    let mut failures = 0;
    for (line, shown) in page.commands() {
        let line = line.replace("go mod tidy", &format!("{replace} && go mod tidy"));
        let line = format!("export GOPROXY=off GOFLAGS=-buildvcs=false CGO_ENABLED=0; {line}");
        run(folder.path(), &line, shown).unwrap_or_else(|why| panic!("{line}: {why}"));
        if line.ends_with("exit 1") {
            failures += 1;
            fs::write(&file, &fixed).expect("a file");
        }
    }
    assert_eq!(failures, 1);
}
