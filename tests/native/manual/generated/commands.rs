//! The reference of commands, from the grammar that also gives the program its help.

use clap::{Arg, Command};

/// The width at which a usage line is wrapped.
const WIDTH: usize = 96;

pub fn all() -> String {
    let grammar = interleave::cli::grammar();
    let mut text = String::new();
    for command in grammar.get_subcommands() {
        text += &format!("- [`{0}`](#{0}): {1}\n", command.get_name(), about(command));
    }
    for command in grammar.get_subcommands() {
        text += &section(command);
    }
    text
}

fn about(command: &Command) -> String {
    format!("{}.", command.get_about().expect("a description"))
}

fn section(command: &Command) -> String {
    let after = command.get_after_help().expect("examples").to_string();
    let (notes, examples) = after.split_once("Example").expect("examples");
    let mut text = format!("\n## {}\n\n{}\n", command.get_name(), about(command));
    if !notes.is_empty() {
        text += &format!("{}\n", notes.trim_end());
    }
    text += &format!("\n```text\n{}\n```\n", usage(command));

    let mut args: Vec<&Arg> = command.get_arguments().filter(|arg| !arg.is_hide_set()).collect();
    args.sort_by_key(|arg| (!arg.is_positional(), arg.get_help_heading().is_some()));
    for group in args.chunk_by(|a, b| heading(a) == heading(b)) {
        text += &format!("\n{}:\n\n", heading(group[0]));
        text.extend(group.iter().map(|arg| item(arg)));
    }

    // A block with the fence `sh` would be run. `every_command_has_examples_that_work` runs these.
    let (plural, examples) = examples.split_once('\n').expect("an example");
    let examples: Vec<&str> = examples.lines().map(str::trim).collect();
    text + &format!("\nExample{plural}\n\n```shell\n{}\n```\n", examples.join("\n"))
}

/// Returns the usage line, wrapped before options.
fn usage(command: &Command) -> String {
    let usage = command.get_overridden_usage().expect("a usage line").to_string();
    let mut parts = usage.split(" [--");
    let mut text = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let line = text.lines().last().unwrap_or_default();
        if line.chars().count() + part.chars().count() > WIDTH {
            text += "\n   ";
        }
        text += &format!(" [--{part}");
    }
    text
}

fn heading(arg: &Arg) -> &str {
    if arg.is_positional() {
        return "Arguments";
    }
    arg.get_help_heading().unwrap_or("Options")
}

/// Returns the item of a list that describes an argument or an option.
fn item(arg: &Arg) -> String {
    let help = arg.get_help().expect("a description").to_string();
    let (help, default) = match help.split_once(" [default: ") {
        Some((help, default)) => (help, Some(default.trim_end_matches(']').to_string())),
        None => {
            let value = arg.get_default_values().first();
            (help.as_str(), value.map(|value| format!("`{}`", value.display())))
        }
    };
    let mut text = format!("- {}\\\n  {help}.", name(arg));

    let mut values = Vec::new();
    if arg.get_action().takes_values() && !arg.is_hide_possible_values_set() {
        values = arg.get_possible_values();
    }
    if values.first().is_some_and(|value| value.get_help().is_none()) {
        let names: Vec<&str> = values.iter().map(|value| value.get_name()).collect();
        text += &format!(" Values: `{}`.", names.join("`, `"));
    }
    if let Some(default) = default {
        text += &format!(" Default: {default}.");
    }
    for value in &values {
        if let Some(help) = value.get_help() {
            text += &format!("\n  - `{}`: {help}.", value.get_name());
        }
    }
    text + "\n"
}

/// Returns `SCENARIO`, `--json` or `-w`, `--workload NAME`, as code.
fn name(arg: &Arg) -> String {
    let value = arg.get_value_names().map(|names| names.join(" ")).unwrap_or_default();
    let Some(long) = arg.get_long() else { return format!("`{value}`") };
    let short = arg.get_short().map(|short| format!("`-{short}`, ")).unwrap_or_default();
    if arg.get_action().takes_values() {
        return format!("{short}`--{long} {value}`");
    }
    format!("{short}`--{long}`")
}
