//! The commands of the manual run, and print and draw what it shows.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{self, Command};

use super::page::{DRAWING, Page, pages};
use super::{PROGRAM, check_all, demand};

/// The programs besides ours whose commands are run. The others install or compile something.
const TOOLS: [&str; 8] = ["cat", "cp", "echo", "head", "ls", "mkdir", "printf", "sed"];

/// Returns the words after `interleave`, if a text is a command and not the head of a scenario.
fn arguments(text: &str) -> Option<&str> {
    text.strip_prefix("interleave ").filter(|rest| !rest.starts_with(char::is_numeric))
}

/// Checks that the program has a command, and that the command has the options.
fn is_understood(arguments: &str) -> Result<(), String> {
    let mut words = arguments.split_whitespace().take_while(|word| !["#", "|"].contains(word));
    let command = words.next().unwrap_or_default();
    let output = Command::new(PROGRAM).args([command, "--help"]).output().expect("it runs");
    demand(output.status.success(), "no such command")?;

    let help = String::from_utf8_lossy(&output.stdout);
    let known: BTreeSet<&str> = help.split(|c: char| !c.is_alphanumeric() && c != '-').collect();
    let mut options = words.filter(|word| word.starts_with("--"));
    options.try_for_each(|option| demand(known.contains(option), &format!("no option {option}")))
}

/// Returns true if `text` is `shown`, in which `…` stands for anything.
fn matches(shown: &str, text: &str) -> bool {
    let Some((start, rest)) = shown.split_once('…') else { return shown == text };
    let Some(text) = text.strip_prefix(start) else { return false };
    let places = text.char_indices().map(|(place, _)| place).chain([text.len()]);
    places.into_iter().any(|place| matches(rest, &text[place..]))
}

fn without_trailing_spaces(text: &str) -> String {
    text.trim_end().lines().map(str::trim_end).collect::<Vec<_>>().join("\n")
}

/// Runs a command. Its comment names any exit code but 0.
pub fn run(folder: &Path, line: &str, shown: Option<&str>) -> Result<(), String> {
    let comment = line.split_once(" # ").map_or("", |(_, comment)| comment);
    let code = comment.split_once("exit ").map_or(Ok(0), |(_, code)| code[..1].parse());
    let script = format!("exec 2>&1\ninterleave() {{ \"$PROGRAM\" \"$@\"; }}\n{line}");
    let mut shell = Command::new("sh");
    shell.args(["-c", &script]).env("PROGRAM", PROGRAM);
    // A command that writes into the user's home stays in the folder.
    let output = shell.env("HOME", folder).current_dir(folder).output().expect("a shell");
    let printed = without_trailing_spaces(&String::from_utf8_lossy(&output.stdout));
    demand(output.status.code() == code.ok(), &format!("{}:\n{printed}", output.status))?;
    let is_shown = shown.is_none_or(|shown| matches(&without_trailing_spaces(shown), &printed));
    demand(is_shown, &format!("it prints something else:\n{printed}"))
}

/// Compares the picture that a command has drawn with the one in `docs/pictures`.
fn compare_picture(folder: &Path, line: &str) -> Result<(), String> {
    let name = line.rsplit(' ').next().unwrap_or_default();
    let drawn = fs::read(folder.join(name)).map_err(|_| "its last word must name the picture")?;
    let kept = Path::new("docs/pictures").join(name);
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        return fs::write(kept, drawn).map_err(|error| error.to_string());
    }
    demand(fs::read(kept).is_ok_and(|kept| kept == drawn), "stale; run `cargo xtask pictures`")
}

/// Returns a new folder with the files that the manual shows. Those of this page take precedence.
fn folder_for(page: &Page, all: &[Page], scratch: &Path) -> PathBuf {
    let folder = scratch.join(&page.path);
    for (name, text) in all.iter().flat_map(Page::files).chain(page.files()) {
        let file = folder.join(name);
        fs::create_dir_all(file.parent().expect("a folder")).expect("a writable folder");
        fs::write(file, text).expect("a file");
    }
    folder
}

/// A page's commands run in their order. Of one that is `# slow`, only the options are checked.
#[cfg(unix)]
#[test]
fn commands_print_and_draw_what_the_manual_shows() {
    let scratch = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("manual-{}", process::id()));
    let is_run = |line: &str| {
        arguments(line).is_some() || line.split_once(' ').is_some_and(|it| TOOLS.contains(&it.0))
    };
    let all = pages();
    let (mut count, mut faults) = (0, Vec::new());
    for page in &all {
        let folder = folder_for(page, &all, &scratch);
        for (line, shown) in page.commands().into_iter().filter(|(line, _)| is_run(line)) {
            count += 1;
            let mut result = match line.contains(" # slow") {
                true => is_understood(arguments(line).unwrap_or_default()),
                false => run(&folder, line, shown),
            };
            if page.blocks.iter().any(|(fence, text)| fence == DRAWING && text == line) {
                result = result.and_then(|()| compare_picture(&folder, line));
            }
            let fault = result.err();
            faults.extend(fault.map(|why| format!("{}: {line}: {why}", page.path.display())));
        }
    }
    fs::remove_dir_all(scratch).expect("a writable folder");
    assert!(faults.is_empty(), "\n{}", faults.join("\n\n"));
    assert!(count >= 50, "only {count} were found");
}

#[test]
fn an_ellipsis_stands_for_any_text() {
    assert!(matches("a…c\n…", "abc\nd\ne"));
    assert!(!matches("a…c", "abcd"));
    assert!(!matches("a", "ab"));
}

#[test]
fn commands_within_sentences_exist() {
    check_all(
        30,
        |page| page.spans.iter().filter_map(|span| arguments(span)).collect(),
        |_, arguments| is_understood(arguments),
    );
}

#[test]
fn cargo_has_the_tasks_and_tests() {
    let xtask = fs::read_to_string("xtask/src/main.rs").expect("the tasks");
    let exists = |path: String| Path::new(&path).is_dir() || Path::new(&(path + ".rs")).is_file();
    check_all(
        25,
        |page| {
            let lines = page.commands().into_iter().map(|(line, _)| line);
            let code = lines.chain(page.spans.iter().map(String::as_str));
            code.filter_map(|line| Some(line.split_once("cargo ")?.1)).collect()
        },
        |_, line| match line.split([' ', ':']).collect::<Vec<_>>()[..] {
            ["xtask", task, ..] => demand(xtask.contains(&format!("name: {task:?}")), "no task"),
            ["test", "--test", "native", filter, ..] if !filter.starts_with('-') => {
                let modules = include_str!("../main.rs");
                demand(modules.contains(&format!("mod {filter}")), "no such module")
            }
            ["test", "--test", target, ..] => demand(exists(format!("tests/{target}")), "no test"),
            _ => Ok(()),
        },
    );
}
