//! Checks the structure of the source: crates, vocabulary, headings and unused files.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use interleave::protocols::{CATALOG, Family};
use serde_json::Value;

/// Words that generic parts must not contain: protocols, and terms that only some protocols have.
const PROTOCOL_WORDS: [&str; 8] =
    ["raft", "paxos", "ballot", "term", "heartbeat", "election", "leader", "follower"];

pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

pub fn files(folder: &str, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut folders = vec![root().join(folder)];
    while let Some(folder) = folders.pop() {
        let Ok(entries) = fs::read_dir(&folder) else { continue };
        for path in entries.filter_map(|entry| Some(entry.ok()?.path())) {
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|found| found == extension) {
                found.push(path);
            }
        }
    }
    found.sort();
    found
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn shown(path: &Path) -> String {
    path.strip_prefix(root()).unwrap_or(path).display().to_string()
}

/// The code of a line: without its comment, and without the texts in quotes.
fn code(line: &str) -> String {
    let line = line.split("//").next().unwrap_or_default();
    line.split('"').step_by(2).collect::<Vec<_>>().join("\"\"")
}

fn words(text: &str) -> Vec<String> {
    let split = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    split.map(str::to_ascii_lowercase).collect()
}

fn none(kind: &str, found: Vec<String>) {
    assert!(found.is_empty(), "{kind}:\n  {}", found.join("\n  "));
}

/// The `src` folder of every crate of the product.
pub fn source_folders() -> Vec<String> {
    let roots = files("crates", "rs").into_iter().filter(|path| path.ends_with("src/lib.rs"));
    let mut folders = Vec::from_iter(roots.filter_map(|path| path.parent().map(shown)));
    folders.push("src".to_string());
    assert!(folders.len() > Family::ALL.len(), "{folders:?}");
    folders
}

/// A large crate is slow to compile again, and needs much memory.
#[test]
fn no_crate_has_more_than_50_000_lines() {
    for folder in source_folders() {
        let lines: usize = files(&folder, "rs").iter().map(|it| read(it).lines().count()).sum();
        assert!(lines <= 50_000, "{folder} has {lines} lines");
    }
}

/// So an edit in one engine compiles only its family for that family's tests.
#[test]
fn a_family_depends_only_on_the_kernel_and_what_all_families_share() {
    const SHARED: [&str; 7] = ["model", "check", "sql", "sim", "design", "blocks", "entry"];
    for family in Family::ALL.map(Family::id) {
        let manifest = read(&root().join(format!("crates/protocols/{family}/Cargo.toml")));
        for line in manifest.lines().filter_map(|line| line.strip_prefix("interleave-")) {
            let name = line.split(['.', ' ']).next().unwrap_or_default();
            assert!(SHARED.contains(&name), "{family} depends on {name}");
        }
    }
}

/// See "Hooks" in crates/sim/src/contract/protocol/mod.rs.
#[test]
fn the_trait_of_protocols_gains_no_method() {
    let source = read(&root().join("crates/sim/src/contract/protocol/mod.rs"));
    let lines = source.lines().skip_while(|line| !line.starts_with("pub trait Protocol"));
    let methods = lines.take_while(|line| *line != "}").filter(|line| line.starts_with("    fn "));
    assert_eq!(methods.count(), 55, "a further hook belongs into a grouped value");
}

#[test]
fn every_public_module_of_a_family_is_in_the_catalog() {
    let mut modules = Vec::new();
    for family in Family::ALL {
        let source = read(&root().join(format!("crates/protocols/{}/src/lib.rs", family.id())));
        for line in source.lines().filter_map(|line| line.strip_prefix("pub mod ")) {
            modules.push((family, line.split(';').next().unwrap_or_default().to_string()));
        }
    }
    let listed = Vec::from_iter(CATALOG.iter().map(|it| (it.family, it.info.id.to_string())));
    assert_eq!(listed, modules, "`family!` must list the engines in the order of their modules");
}

#[test]
fn the_kernel_and_the_generic_page_name_no_protocol() {
    let mut wrong = Vec::new();
    let folders = [
        "crates/model/src/view",
        "crates/model/src/spec",
        "crates/check/src",
        "crates/sim/src",
        "crates/draw/src",
        "crates/player/src",
        "src/raster",
        "src/site",
        "src/cli",
        "src/ui",
    ];
    for folder in folders {
        for path in files(folder, "rs") {
            let text = read(&path);
            let live = text.split("#[cfg(test)]").next().unwrap_or_default();
            for (number, line) in live.lines().enumerate() {
                let line = line.split("//").next().unwrap_or_default();
                let said = words(line).into_iter().find(|word| {
                    word.split('_').any(|part| PROTOCOL_WORDS.contains(&part.trim_end_matches('s')))
                });
                if let Some(word) = said {
                    wrong.push(format!("{}:{}: {word}", shown(&path), number + 1));
                }
            }
        }
    }
    none("words of a protocol in a generic part", wrong);
}

#[test]
fn every_file_is_reached_by_a_mod_line() {
    let mut wrong = Vec::new();
    for path in source_folders().iter().flat_map(|folder| files(folder, "rs")) {
        let name = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
        let folder = path.parent().unwrap_or(root());
        let (name, owners) = match name {
            "lib" | "main" => continue,
            "mod" => {
                let name = folder.file_name().and_then(|name| name.to_str()).unwrap_or_default();
                (name, folder.parent().unwrap_or(root()))
            }
            name => (name, folder),
        };
        let declared = ["mod.rs", "lib.rs", "main.rs"].iter().any(|owner| {
            let text = fs::read_to_string(owners.join(owner)).unwrap_or_default();
            text.lines().any(|line| {
                let line = line.trim_start_matches("pub ").trim_start_matches("pub(crate) ");
                line.trim_start_matches("pub(super) ") == format!("mod {name};")
            })
        });
        if !declared {
            wrong.push(shown(&path));
        }
    }
    none("files that no `mod` line reaches", wrong);
}

#[test]
fn nothing_is_left_lying_in_the_code() {
    let left =
        ["to".to_owned() + "do!(", "unimpl".to_owned() + "emented!(", "FIX".to_owned() + "ME"];
    let left = [&left[..], &["db".to_owned() + "g!(", "#[ign".to_owned() + "ore"]].concat();
    let mut wrong = Vec::new();
    for folder in ["crates", "src", "tests", "xtask", "benches"] {
        for path in files(folder, "rs") {
            for (number, line) in read(&path).lines().enumerate() {
                if left.iter().any(|word| line.contains(word.as_str())) {
                    wrong.push(format!("{}:{}: {line}", shown(&path), number + 1));
                }
            }
        }
    }
    none("unfinished code", wrong);
}

#[test]
fn the_engine_has_no_floating_point_but_where_it_is_said_to_be_the_same_everywhere() {
    let mut wrong = Vec::new();
    for folder in [
        "crates/sim/src",
        "crates/blocks",
        "crates/entry",
        "crates/protocols",
        "crates/user_code",
        "crates/model/src/spec",
    ] {
        for path in files(folder, "rs") {
            for (number, line) in read(&path).lines().enumerate() {
                let float = words(&code(line)).iter().any(|word| word == "f64" || word == "f32");
                // Random distributions and an estimate of one need it, with libm's functions.
                let exact = [
                    "machine/network.rs",
                    "machine/arrivals.rs",
                    "detectors/arrivals.rs",
                    "description/demand.rs",
                    "design/jobs.rs",
                ];
                if float && !exact.iter().any(|file| path.ends_with(file)) {
                    wrong.push(format!("{}:{}: {line}", shown(&path), number + 1));
                }
            }
        }
    }
    none("floating point in the engine", wrong);
}

/// Returns the places where the source of an engine names its own declarations by string or by
/// position, which the compiler cannot check.
fn untyped_ids(source: &str) -> Vec<&'static str> {
    const UNTYPED: &str = "cx.note( cx.stamp( verdicts.found( params.value params.count( \
        params.duration( params.range( params.flag( params.choice( params.flaw( params.flaws[ \
        INFO.params param:\" authority:Some((\"";
    const LISTS: [&str; 4] = ["Rule::noted(", "Rule::unless(", ".flaws(", "constNEEDS_KEYS"];

    let engine = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let lines = engine.lines().filter(|line| !line.trim_start().starts_with("//"));
    let text: String = lines.flat_map(str::split_whitespace).collect();
    let mut found: Vec<&str> = UNTYPED.split(' ').filter(|call| text.contains(call)).collect();
    for start in LISTS {
        let has_string = |rest: &str| {
            let group = rest.split("RuleGroup{").next().unwrap_or_default();
            let list = group.split_once("&[").and_then(|(_, list)| list.split_once(']'));
            list.is_some_and(|(list, _)| list.contains('"'))
        };
        if text.split(start).skip(1).any(has_string) {
            found.push(start);
        }
    }
    found
}

/// Code that several engines share does not know their keys. It names a constant instead.
#[test]
fn engines_use_typed_keys_for_their_own_declarations() {
    assert_eq!(untyped_ids("cx\n    .note(id, || [])"), ["cx.note("]);
    assert_eq!(untyped_ids(r#"Rule::noted("Go.", &[Note::A.id(), "b"])"#), ["Rule::noted("]);

    let mut wrong = Vec::new();
    for path in files("crates/protocols", "rs") {
        let name = shown(&path.with_extension(""));
        let parts: Vec<&str> = name.split('/').collect();
        let is_engine = CATALOG
            .iter()
            .any(|entry| parts[2..].starts_with(&[entry.family.id(), "src", entry.info.id]));
        if is_engine && !parts.contains(&"tests") {
            wrong.extend(untyped_ids(&read(&path)).iter().map(|call| format!("{name}: {call}")));
        }
    }
    none("ids that the compiler cannot check; use the macros of `sim::declare`", wrong);
}

#[test]
fn every_protocol_documents_itself_under_the_fixed_headings() {
    let headings = ["Problem", "Idea", "Messages", "Guarantees", "How to break it", "Reference"];
    let mut wrong = Vec::new();
    for entry in CATALOG {
        let id = entry.info.id;
        let folder = root().join("crates/protocols").join(entry.family.id()).join("src");
        let file = [folder.join(format!("{id}.rs")), folder.join(id).join("mod.rs")]
            .into_iter()
            .find(|path| path.exists());
        let Some(file) = file else {
            wrong.push(format!("{id}: no file of its name in crates/protocols"));
            continue;
        };
        let text = read(&file);
        let missing = headings.iter().filter(|h| !text.contains(&format!("//! ## {h}")));
        wrong.extend(missing.map(|heading| format!("{id}: no heading `## {heading}`")));
        if !text.contains("//! ## What is left out") {
            wrong.push(format!("{id}: no heading `## What is left out`"));
        }
    }
    none("protocols whose documentation lacks a part", wrong);
}

#[test]
fn every_protocol_has_a_scenario_and_a_golden_trace() {
    let mut wrong = Vec::new();
    for entry in CATALOG {
        let id = entry.info.id;
        let line = |text: &str| text.lines().any(|line| line.split(' ').next() == Some(id));
        if !files("crates/scenario/library", "scenario").iter().any(|path| line(&read(path))) {
            wrong.push(format!("{id}: no scenario in the library"));
        }
        if files(&format!("tests/golden/{id}"), "txt").is_empty() {
            wrong.push(format!(
                "{id}: no golden trace; UPDATE_EXPECT=1 cargo test golden writes it"
            ));
        }
    }
    none("protocols without a scenario or a golden trace", wrong);
}

#[test]
fn names_are_unique_and_in_snake_case() {
    let snake = |id: &str| {
        id.starts_with(|c: char| c.is_ascii_lowercase())
            && id.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_')
    };
    for entry in CATALOG {
        let info = entry.info;
        let lists = [
            info.params.iter().map(|param| param.name).collect::<Vec<_>>(),
            info.flaws.iter().map(|flaw| flaw.id).collect(),
            info.properties.iter().map(|property| property.id).collect(),
            info.notes.iter().map(|note| note.id).collect(),
            info.timers.iter().map(|timer| timer.id).collect(),
            info.roles.iter().flat_map(|role| [role.id, role.plural]).collect(),
        ];
        for list in lists {
            assert!(list.iter().all(|id| snake(id)), "{}: {list:?}", info.id);
            assert_eq!(list.iter().collect::<BTreeSet<_>>().len(), list.len(), "{list:?}");
        }
        for flaw in info.flaws {
            let known = |id: &&str| info.properties.iter().any(|property| property.id == *id);
            assert!(!flaw.caught_by.is_empty() && flaw.caught_by.iter().all(known), "{}", flaw.id);
        }
        assert!(info.notes.len() <= 128, "notes are counted in 128 bits");
        let taken = info.messages.iter().find(|kind| ["Request", "Reply"].contains(&kind.id));
        assert!(taken.is_none(), "{}: Request and Reply are the clients' kinds", info.id);
    }
    let ids: BTreeSet<_> = CATALOG.iter().map(|entry| entry.info.id).collect();
    assert_eq!(ids.len(), CATALOG.len());
}

/// A new script is linted and, unless it is a test, has its types checked.
#[test]
fn only_the_listed_old_scripts_are_exempt_from_checks() {
    let json =
        |name: &str| -> Value { serde_json::from_str(&read(&root().join(name))).expect(name) };
    let names =
        |list: &Value| -> Vec<String> { serde_json::from_value(list.clone()).expect("names") };
    let unlinted = names(&json("xtask/unlinted.json"));
    let gone = unlinted.iter().filter(|name| !root().join(name).is_file());
    none("exempt scripts that do not exist", gone.cloned().collect());

    let folders = ["**/dist", "**/node_modules", "**/target", "tests"].map(String::from);
    let old_sources = unlinted.into_iter().filter(|name| !name.starts_with("tests/"));
    let exempt: BTreeSet<String> = folders.into_iter().chain(old_sources).collect();
    assert_eq!(BTreeSet::from_iter(names(&json("jsconfig.json")["exclude"])), exempt);
}
