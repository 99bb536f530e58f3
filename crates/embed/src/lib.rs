//! Writes the lists that the source tree implies, so that no second list has to follow it: the
//! catalog of protocols, the scenarios, the lessons, the course and the glossary. It embeds the
//! interpreter of JavaScript.
//!
//! It also prepares a release build of the page for `wasm-split-cli`, which moves engines into
//! files of their own. A development build stays one file, which saves time after every change.

use std::path::{Path, PathBuf};
use std::{env, fs};

/// The optional file that orders the entries of its folder.
const ORDER: &str = "order.txt";

fn main() {
    prepare_split();
    write("interpreter.rs", &interpreter());

    // Mutation testing builds the source from another folder.
    println!("cargo::rerun-if-env-changed=INTERLEAVE_SOURCE");
    let source = PathBuf::from(env::var_os("INTERLEAVE_SOURCE").unwrap_or("src".into()));
    let families = families(&source.join("protocols"));
    write("catalog.rs", &catalog(&source.join("protocols"), &families));
    write("glossary.rs", &glossary(&source.join("narration/glossary.txt"), &families));

    let scenario = |id: &str, text: &str| format!("LibraryEntry {{ id: {id:?}, text: {text} }}");
    let scenarios = files(&source.join("scenario/library"), "scenario");
    write("scenarios.rs", &texts(&scenarios, scenario));
    let shelves = scenarios.chunk_by(|one, other| one.parent() == other.parent()).map(|files| {
        let family = stem(files[0].parent().expect("a file has a folder"));
        let entries = texts(files, scenario);
        format!("({family:?}, {{ static PART: Shelf = part!(library_{family}, Entries, {entries}); &PART }})")
    });
    write("shelves.rs", &slice(shelves));

    let mut lessons = files(&source.join("lesson/lessons"), "md");
    let chapters = chapters(&source.join("lesson/course.txt"), &lessons);
    write("course.rs", &slice(chapters.iter().map(Chapter::code)));
    let course: Vec<&String> = chapters.iter().flat_map(|chapter| &chapter.lessons).collect();
    lessons.sort_by_key(|file| course.iter().take_while(|id| ***id != stem(file)).count());
    let lesson = |id: &str, text: &str| format!("({id:?}, {text})");
    write("lessons.rs", &texts(&lessons, lesson));
}

fn prepare_split() {
    println!("cargo::rustc-check-cfg=cfg(split)");
    let is_page = env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm");
    let is_release = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    if is_page && is_release && env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo::rustc-cfg=split");
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
}

/// Returns an expression for the interpreter of JavaScript, if npm has installed it.
fn interpreter() -> String {
    const FILE: &str = "node_modules/quickjs-wasi/quickjs.wasm";
    // To watch a missing file would rerun this script in every build. So `cargo xtask` touches the
    // lock file when it has installed the packages.
    for file in [FILE, "package-lock.json"].into_iter().filter(|file| Path::new(file).exists()) {
        println!("cargo::rerun-if-changed={file}");
    }
    if !Path::new(FILE).exists() {
        return "None".into();
    }
    format!(r#"Some(include_bytes!(concat!(env!("CARGO_MANIFEST_DIR"), "/{FILE}")))"#)
}

/// Returns the folders of the families, in the order of their `pub mod` lines.
fn families(protocols: &Path) -> Vec<String> {
    public_modules(protocols).into_iter().filter(|module| module != "blocks").collect()
}

/// Returns a call of `catalog!` with every public module of every family. The module `multi_paxos`
/// defines the protocol `MultiPaxos`.
fn catalog(protocols: &Path, families: &[String]) -> String {
    let mut lines = String::new();
    for family in families {
        for module in public_modules(&protocols.join(family)) {
            let (variant, protocol) = (camel_case(family), camel_case(&module));
            lines += &format!("    {variant}: {family}::{module}::{protocol},\n");
        }
    }
    format!("catalog! {{\n{lines}}}\n")
}

fn public_modules(folder: &Path) -> Vec<String> {
    let source = read(&folder.join("mod.rs"));
    let names = source.lines().filter_map(|line| line.strip_prefix("pub mod ")?.split_once(';'));
    names.map(|(name, _)| name.to_string()).collect()
}

/// Returns a slice with an element for each file. `element` gets the file's name without its
/// extension, and an expression for its text.
fn texts(files: &[PathBuf], element: impl Fn(&str, &str) -> String) -> String {
    slice(files.iter().map(|file| {
        let id = stem(file);
        let path = format!("/{}", file.display());
        element(&id, &format!(r#"include_str!(concat!(env!("CARGO_MANIFEST_DIR"), {path:?}))"#))
    }))
}

fn stem(file: &Path) -> String {
    file.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut files = Vec::new();
    collect(folder, extension, &mut files);
    files
}

/// Adds the files below a folder: first those that its `order.txt` names, each without extension
/// or by its folder; then the others by name, with the scenarios of flaws last.
fn collect(folder: &Path, extension: &str, files: &mut Vec<PathBuf>) {
    let order_file = folder.join(ORDER);
    let order = if order_file.exists() { read(&order_file) } else { String::new() };
    let named = content(&order).map(|(line, name)| {
        let found = [format!("{name}.{extension}"), name.to_string()].map(|name| folder.join(name));
        let found = found.into_iter().find(|path| path.exists());
        found.unwrap_or_else(|| fail(&order_file, line, &format!("there is no {name}.{extension}")))
    });

    let entries = fs::read_dir(folder).unwrap_or_else(|error| panic!("{folder:?}: {error}"));
    let mut names: Vec<String> = entries
        .map(|entry| entry.expect("a readable entry").file_name().to_string_lossy().into_owned())
        // Editors keep their lock files beside the file.
        .filter(|name| !name.starts_with('.'))
        .collect();
    names.sort_by_key(|name| (name.contains("-flaw-"), name.clone()));

    for path in named.chain(names.iter().map(|name| folder.join(name))) {
        if path.is_dir() {
            collect(&path, extension, files);
        } else if path.extension().is_some_and(|it| it == extension) && !files.contains(&path) {
            files.push(path);
        }
    }
}

#[derive(Default)]
struct Chapter {
    number: usize,
    title: String,
    about: String,
    needs: Vec<usize>,
    lessons: Vec<String>,
}

impl Chapter {
    fn code(&self) -> String {
        let Chapter { number, title, about, needs, lessons } = self;
        format!(
            "Chapter {{ number: {number}, title: {title:?}, about: {about:?}, needs: &{needs:?}, lessons: &{lessons:?} }}"
        )
    }
}

/// Returns the chapters of the course. The head of the file describes its format.
fn chapters(file: &Path, lessons: &[PathBuf]) -> Vec<Chapter> {
    let mut chapters: Vec<Chapter> = Vec::new();
    for (line, text) in content(&read(file)) {
        let (key, value) = text.split_once(": ").unwrap_or_default();
        let value = value.trim().to_string();
        match (key, chapters.split_last_mut()) {
            ("chapter", _) => {
                let number = chapters.len() + 1;
                chapters.push(Chapter { number, title: value, ..Chapter::default() });
            }
            ("about", Some((chapter, _))) => chapter.about = value,
            ("needs", Some((chapter, earlier))) => {
                let Some(needed) = earlier.iter().find(|it| it.title == value) else {
                    fail(file, line, &format!("no earlier chapter has the title `{value}`"));
                };
                chapter.needs.push(needed.number);
            }
            ("lesson", Some((chapter, _))) => {
                if !lessons.iter().any(|lesson| stem(lesson) == value) {
                    fail(file, line, &format!("there is no {value}.md"));
                }
                chapter.lessons.push(value);
            }
            _ => {
                fail(file, line, "expected `chapter: …`, then `about`, `needs` and `lesson` lines")
            }
        }
    }
    chapters
}

/// Returns a slice of `Term`s. The head of the file describes its format.
fn glossary(file: &Path, families: &[String]) -> String {
    let text = read(file);
    let mut lines = content(&text).peekable();
    let mut terms = Vec::new();
    while let Some((line, head)) = lines.next() {
        let mut definition = Vec::new();
        while let Some((_, part)) = lines.next_if(|(_, part)| part.starts_with(' ')) {
            definition.push(part.trim());
        }
        if head.starts_with(' ') || definition.is_empty() {
            fail(file, line, "expected a term, and its definition on indented lines below it");
        }

        let (words, only) = head.split_once('|').unwrap_or((head, ""));
        let words: Vec<&str> = words.split(',').map(str::trim).collect();
        let only = slice(only.split_whitespace().map(|family| {
            if !families.iter().any(|known| known == family) {
                fail(file, line, &format!("`{family}` is not one of {}", families.join(", ")));
            }
            format!("Family::{}", camel_case(family))
        }));
        let (name, forms, definition) = (words[0], &words[1..], definition.join(" "));
        terms.push(format!(
            "Term {{ name: {name:?}, forms: &{forms:?}, definition: {definition:?}, families: {only} }}"
        ));
    }
    slice(terms.into_iter())
}

/// Returns the lines that are neither empty nor comments, with their numbers.
fn content(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let lines = (1..).zip(text.lines().map(str::trim_end));
    lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
}

fn slice(elements: impl Iterator<Item = String>) -> String {
    format!("&[{}]", elements.collect::<Vec<_>>().join(",\n"))
}

fn camel_case(name: &str) -> String {
    let words = name.split('_').filter_map(|word| word.split_at_checked(1));
    words.map(|(first, rest)| first.to_uppercase() + rest).collect()
}

fn read(file: &Path) -> String {
    println!("cargo::rerun-if-changed={}", file.display());
    fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

fn write(name: &str, code: &str) {
    let folder = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    fs::write(folder.join(name), code).expect("OUT_DIR is writable");
}

fn fail(file: &Path, line: usize, message: &str) -> ! {
    panic!("{}:{line}: {message}", file.display())
}
