//! Helpers for the build scripts that turn folders and text files into constants, so that no second
//! list has to follow them: the scenarios, the lessons, the course and the glossary.
//!
//! Paths are relative to the crate that is built. A mistake in a file stops the build with its line.

use std::path::{Path, PathBuf};
use std::{env, fs};

/// The optional file that orders the entries of its folder.
const ORDER: &str = "order.txt";

/// Returns a slice with an element for each file. `element` gets the file's name without its
/// extension, and an expression for its text.
pub fn texts(files: &[PathBuf], element: impl Fn(&str, &str) -> String) -> String {
    slice(files.iter().map(|file| {
        let id = stem(file);
        let path = format!("/{}", file.display());
        element(&id, &format!(r#"include_str!(concat!(env!("CARGO_MANIFEST_DIR"), {path:?}))"#))
    }))
}

/// Returns the name of a file without its extension.
pub fn stem(file: &Path) -> String {
    file.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

/// Returns the files with an extension below a folder, in the order in which readers meet them.
pub fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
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

/// Returns the lines that are neither empty nor comments, with their numbers.
pub fn content(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let lines = (1..).zip(text.lines().map(str::trim_end));
    lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
}

/// Returns the code of a slice with these elements.
pub fn slice(elements: impl Iterator<Item = String>) -> String {
    format!("&[{}]", elements.collect::<Vec<_>>().join(",\n"))
}

/// Reads a file, and has Cargo run the script again when it changes.
pub fn read(file: &Path) -> String {
    println!("cargo::rerun-if-changed={}", file.display());
    fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

/// Writes code that the crate includes from `OUT_DIR`.
pub fn write(name: &str, code: &str) {
    let folder = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    fs::write(folder.join(name), code).expect("OUT_DIR is writable");
}

/// Stops the build because of a line of a file.
pub fn fail(file: &Path, line: usize, message: &str) -> ! {
    panic!("{}:{line}: {message}", file.display())
}
