//! Which module imports which: no circles, and no feature of the page imports another one.
//!
//! The modules of a folder are compared with each other, each with everything in it: `state` is one
//! module beside `components`, and `player` is one beside `analysis`. A module and the files in its own
//! folder belong together and may know each other.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fs;
use std::path::Path;

use crate::tidy;

/// What several features of the page share. Everything else in `src/ui` is a feature, and `app`
/// composes them.
const SHARED: [&str; 12] = [
    "code",
    "components",
    "crash_screen",
    "expectations",
    "exports",
    "figure",
    "hooks",
    "host",
    "keys",
    "panel_view",
    "paste",
    "state",
];

/// A module by the source folder of its crate and its path there: `["src", "ui", "state"]`.
type Module = Vec<String>;

/// The modules of the program without their tests, with the text of each.
struct Program {
    texts: BTreeMap<Module, String>,
    /// Re-exports (`pub use`): the module, the name, and the path that it refers to.
    passed_on: BTreeMap<(Module, String), Module>,
}

/// An import, with the path as it is written.
struct Import {
    by: Module,
    of: Module,
    path: String,
}

impl Program {
    fn read() -> Program {
        let mut texts = BTreeMap::new();
        for folder in tidy::source_folders() {
            for path in tidy::files(&folder, "rs") {
                if path.ends_with("tests.rs") {
                    continue;
                }
                let place = path.strip_prefix(tidy::root().join(&folder)).expect("a path below it");
                let text = fs::read_to_string(&path).expect("a readable file");
                texts.insert([vec![folder.clone()], module(place)].concat(), live(&text));
            }
        }
        let mut program = Program { texts, passed_on: BTreeMap::new() };
        program.find_passed_on();
        program
    }

    fn find_passed_on(&mut self) {
        for (module, text) in &self.texts {
            for (public, tree) in uses(text) {
                for path in expand(&tree).into_iter().filter(|_| public) {
                    let name = path.last().cloned().unwrap_or_default();
                    if let Some(whole) = self.whole(module, &path) {
                        self.passed_on.insert((module.clone(), name), whole);
                    }
                }
            }
        }
    }

    /// Returns a path from the root of the program; `None` if it leads into another crate. Cargo
    /// allows no circle of crates.
    fn whole(&self, from: &Module, path: &[String]) -> Option<Module> {
        let mut base = from.clone();
        let mut rest = path;
        match path.first()?.as_str() {
            "crate" => (base, rest) = (vec![from[0].clone()], &path[1..]),
            "self" => rest = &path[1..],
            "super" => {
                while rest.first().is_some_and(|word| word == "super") {
                    base.pop()?;
                    rest = &rest[1..];
                }
            }
            child => {
                base.push(child.to_string());
                if !self.texts.contains_key(&base) {
                    return None;
                }
                rest = &path[1..];
            }
        }
        Some([&base[..], rest].concat())
    }

    /// Returns the module that defines an item, following re-exports.
    fn home(&self, mut path: Module) -> Module {
        loop {
            let known = (0..=path.len()).rev().find(|len| self.texts.contains_key(&path[..*len]));
            let (module, rest) = path.split_at(known.unwrap_or(0));
            let next = rest.first().and_then(|name| {
                self.passed_on.get(&(module.to_vec(), name.clone())).filter(|to| **to != path)
            });
            match next {
                Some(next) => path = [&next[..], &rest[1..]].concat(),
                None => return module.to_vec(),
            }
        }
    }

    fn imports(&self) -> Vec<Import> {
        let mut found = Vec::new();
        for (module, text) in &self.texts {
            let trees = uses(text).into_iter().flat_map(|(_, tree)| expand(&tree));
            for path in trees.chain(inline(text)) {
                let Some(whole) = self.whole(module, &path) else { continue };
                let of = self.home(whole);
                if of != *module {
                    found.push(Import { by: module.clone(), of, path: path.join("::") });
                }
            }
        }
        found
    }
}

/// The module of a file: `ui/state/mod.rs` is `ui::state`.
fn module(place: &Path) -> Module {
    let mut path: Module =
        place.with_extension("").iter().map(|part| part.to_string_lossy().into()).collect();
    if path.last().is_some_and(|last| last == "mod" || path == ["lib"]) {
        path.pop();
    }
    path
}

/// The text without comments, quoted texts and the tests at its end.
fn live(text: &str) -> String {
    let text = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let lines = text.lines().map(|line| line.split("//").next().unwrap_or_default());
    let lines = lines.map(|line| line.split('"').step_by(2).collect::<Vec<_>>().join("\"\""));
    lines.collect::<Vec<_>>().join("\n")
}

/// Every `use`, whether it passes on what it names, and its tree of paths.
fn uses(text: &str) -> Vec<(bool, String)> {
    let statements = text.split(';').filter_map(|statement| {
        let (before, tree) = statement.rsplit_once("use ")?;
        let start = before.rsplit(['\n', '}', '{', ']']).next()?.trim();
        (start.is_empty() || start.starts_with("pub"))
            .then(|| (!start.is_empty(), tree.to_string()))
    });
    statements.collect()
}

/// The paths of a tree: `a::{b, c::d}` are `a::b` and `a::c::d`.
fn expand(tree: &str) -> Vec<Module> {
    let tree = tree.trim();
    let Some((before, inner)) = tree.split_once('{') else {
        let path = tree.split(" as ").next().unwrap_or_default();
        return vec![path.split("::").map(|word| word.trim().to_string()).collect()];
    };
    let before: Module = before
        .split("::")
        .map(str::trim)
        .filter(|word| !word.is_empty())
        .map(str::to_string)
        .collect();
    let inner = inner.rsplit_once('}').map_or(inner, |(inner, _)| inner);
    let (mut depth, mut parts) = (0, vec![String::new()]);
    for letter in inner.chars() {
        match letter {
            ',' if depth == 0 => parts.push(String::new()),
            _ => {
                depth += i32::from(letter == '{') - i32::from(letter == '}');
                parts.last_mut().expect("there is always one").push(letter);
            }
        }
    }
    let parts = parts.iter().filter(|part| !part.trim().is_empty());
    parts.flat_map(|part| expand(part)).map(|path| [&before[..], &path[..]].concat()).collect()
}

/// Paths outside of `use` that begin with `crate` or `super`.
fn inline(text: &str) -> Vec<Module> {
    let is_part = |letter: char| letter.is_alphanumeric() || letter == '_' || letter == ':';
    let words = text.split(|letter| !is_part(letter));
    let paths = words.filter(|word| word.starts_with("crate::") || word.starts_with("super::"));
    paths
        .map(|path| path.split("::").filter(|word| !word.is_empty()).map(str::to_string).collect())
        .collect()
}

/// Returns the shortest import cycle through a module.
fn circle(graph: &BTreeMap<&str, BTreeMap<&str, &Import>>, start: &str) -> Option<Vec<String>> {
    let mut ways: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    let mut queue = VecDeque::from([start]);
    while let Some(here) = queue.pop_front() {
        let so_far = ways.get(here).cloned().unwrap_or_default();
        for (next, import) in graph.get(here).into_iter().flatten() {
            let line = format!("{} uses {}", import.by.join("::"), import.path);
            let way = [&so_far[..], &[line]].concat();
            if *next == start {
                return Some(way);
            }
            if !ways.contains_key(next) {
                ways.insert(next, way);
                queue.push_back(next);
            }
        }
    }
    None
}

#[test]
fn no_modules_import_each_other_in_a_circle() {
    let imports = Program::read().imports();
    assert!(imports.len() > 1_000, "only {} imports were found", imports.len());
    // For each folder, which of its modules uses which.
    let mut folders: BTreeMap<&[String], BTreeMap<&str, BTreeMap<&str, &Import>>> = BTreeMap::new();
    for import in &imports {
        let (by, of) = (&import.by, &import.of);
        let shared = by.iter().zip(of).take_while(|(one, other)| one == other).count();
        if let (Some(one), Some(other)) = (by.get(shared), of.get(shared)) {
            let graph = folders.entry(&by[..shared]).or_default();
            graph.entry(one).or_default().entry(other).or_insert(import);
        }
    }
    let mut circles = BTreeSet::new();
    for (folder, graph) in &folders {
        let found = graph.keys().filter_map(|module| circle(graph, module));
        if let Some(way) = found.min_by_key(Vec::len) {
            circles.insert(format!("in {}:\n    {}", folder.join("/"), way.join("\n    ")));
        }
    }
    let circles: Vec<String> = circles.into_iter().collect();
    assert!(circles.is_empty(), "modules import each other in a circle\n{}", circles.join("\n"));
}

#[test]
fn no_feature_of_the_page_imports_another() {
    let imports = Program::read().imports();
    let wrong = imports.iter().filter(|import| {
        let feature = |module: &Module| match &module[..] {
            [_, ui, part, ..] if ui == "ui" && !SHARED.contains(&part.as_str()) => {
                Some(part.clone())
            }
            _ => None,
        };
        let own = import.by.get(2);
        let shared = own.is_some_and(|part| part != "app") && import.by[1] == "ui";
        shared && feature(&import.of).is_some_and(|other| Some(&other) != own)
    });
    let wrong: Vec<String> =
        wrong.map(|import| format!("{} uses {}", import.by.join("::"), import.path)).collect();
    assert!(
        wrong.is_empty(),
        "only `app` composes features; what several need belongs into `state` or `components`:\n  {}",
        wrong.join("\n  ")
    );
}
