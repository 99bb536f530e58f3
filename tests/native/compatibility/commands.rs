//! Every command, flag, exit code, JSON field and CSV column of a release stays.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use serde_json::Value;
use tempfile::TempDir;

use super::{none, path, printed, read};

/// A copy of `tests/releases`, because some commands write files.
struct Folder(TempDir);

impl Folder {
    fn new() -> Folder {
        let folder = TempDir::new_in(env!("CARGO_TARGET_TMPDIR")).expect("a writable folder");
        copy(&path("tests/releases"), folder.path());
        Folder(folder)
    }

    fn run(&self, args: &str) -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_interleave"));
        command.args(args.split(' ')).current_dir(&self.0).output().expect("it runs")
    }

    fn printed(&self, args: &str) -> String {
        String::from_utf8(self.run(args).stdout).expect("text")
    }
}

fn copy(from: &Path, to: &Path) {
    if from.is_file() {
        fs::copy(from, to).expect("a copy");
        return;
    }
    fs::create_dir_all(to).expect("a writable folder");
    for entry in fs::read_dir(from).expect("a folder") {
        let name = entry.expect("an entry").file_name();
        copy(&from.join(&name), &to.join(&name));
    }
}

/// Checks `commands.txt`, whose lines are a command and its flags. A command accepts the flags that
/// its usage names.
#[test]
fn every_released_command_takes_its_flags() {
    let mut wrong = Vec::new();
    for line in read("tests/releases/commands.txt").lines() {
        let mut words = line.split(' ');
        let command = words.next().expect("a command");
        for flag in words.chain([command]) {
            let help = printed([command, flag, "1", "--help"]);
            let usage = help.lines().next().unwrap_or_default();
            if !usage.split([' ', '[', ']', '|']).any(|word| word == flag) {
                wrong.push(format!("{command} {flag}"));
            }
        }
    }
    none("commands and flags that are lost", &wrong);
}

/// Checks `fields.txt`, whose lines are arguments, a colon, and the JSON fields of their output.
#[test]
fn every_released_json_field_is_written() {
    let (folder, mut wrong) = (Folder::new(), Vec::new());
    for line in read("tests/releases/fields.txt").lines() {
        let (args, fields) = line.split_once(": ").expect("arguments and fields");
        let output = folder.printed(args);
        let values = serde_json::Deserializer::from_str(&output).into_iter::<Value>();
        let values = Value::Array(values.map(|value| value.expect(args)).collect());
        let lost = fields.split(' ').filter(|field| !has_field(&values, field));
        wrong.extend(lost.map(|field| format!("{args}: {field}")));
    }
    none("JSON fields that are lost", &wrong);
}

/// Returns true if a value, or an element of a list, has a field such as `events.sent.to`. With
/// `verdict=failed`, the field must have that text.
fn has_field(value: &Value, field: &str) -> bool {
    match (value, field.split_once('.')) {
        (Value::Array(all), _) => all.iter().any(|value| has_field(value, field)),
        (_, Some((name, rest))) => value.get(name).is_some_and(|value| has_field(value, rest)),
        (_, None) => match field.split_once('=') {
            Some((name, text)) => value[name] == text,
            None => value.get(field).is_some(),
        },
    }
}

/// Checks `columns.txt`, whose lines are arguments, a colon, and the first row of their CSV.
#[test]
fn every_released_csv_column_keeps_its_place() {
    let mut wrong = Vec::new();
    for line in read("tests/releases/columns.txt").lines() {
        let (args, released) = line.split_once(": ").expect("arguments and columns");
        let output = printed(args.split(' '));
        let head = output.lines().next().unwrap_or_default();
        if !format!("{head},").starts_with(&format!("{released},")) {
            wrong.push(format!("{args}: {head}"));
        }
    }
    none("tables that do not begin with their released columns", &wrong);
}

/// Checks `exits.txt`, whose lines are an exit code and arguments. They also have the words that
/// flags take, and the short forms of flags: an unknown one gives 2.
#[test]
fn every_released_command_line_keeps_its_exit_code() {
    let (folder, mut wrong) = (Folder::new(), Vec::new());
    for line in read("tests/releases/exits.txt").lines() {
        let (code, args) = line.split_once(' ').expect("a code and arguments");
        let output = folder.run(args);
        if output.status.code() != Some(code.parse().expect("a code")) {
            let errors = String::from_utf8_lossy(&output.stderr);
            wrong.push(format!("{line}: {}, {errors}", output.status));
        }
    }
    none("command lines that end differently", &wrong);
}
