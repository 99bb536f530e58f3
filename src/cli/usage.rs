//! What all commands have in common: the form of their help, and one line for a wrong argument.

use std::error::Error as _;
use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, ArgAction, Command, Error};

use super::values::with_nearest;
use crate::scenario::diagnostic::{one_of, quote};

const HELP: &str = "{usage}\n\n{about-with-newline}\n{all-args}{after-help}";

/// Gives a command the common form of help, and lets the values of its options begin with a hyphen,
/// as in `--initial -1`.
pub fn with_conventions(command: Command) -> Command {
    let usage = format!("interleave {}", synopsis(&command));
    command.override_usage(usage).help_template(HELP).mut_args(|arg| {
        let has_value = !arg.is_positional() && arg.get_action().takes_values();
        arg.allow_hyphen_values(has_value)
    })
}

/// Repairs the options whose hyphens a web page has turned into a dash: `–-nemesis`, `—rate`.
pub fn with_plain_dashes(grammar: &Command, args: Vec<OsString>) -> Vec<OsString> {
    let command = named(grammar, &args);
    let repaired = |arg: &OsString| {
        let name = arg.to_str()?.strip_prefix(['–', '—'])?.trim_start_matches(['-', '–']);
        let is_known = command?.get_arguments().any(|arg| arg.get_long() == Some(name));
        is_known.then(|| format!("--{name}").into())
    };
    args.into_iter().map(|arg| repaired(&arg).unwrap_or(arg)).collect()
}

/// Returns true if the arguments ask a command for JSON. Then its errors are JSON, too.
pub fn wants_json(grammar: &Command, args: &[OsString]) -> bool {
    let has_json = |command: &Command| command.get_arguments().any(|arg| arg.get_id() == "json");
    named(grammar, args).is_some_and(has_json) && args.iter().any(|arg| arg == "--json")
}

/// Answers arguments that run no command: with the help or the version if they ask for it, otherwise
/// with an error of one line.
pub fn answer(mut grammar: Command, args: &[OsString], error: &Error) -> Result<String, String> {
    if !error.use_stderr() {
        return Ok(error.to_string());
    }
    grammar.build();
    if let [_, help, option, ..] = args
        && help == "help"
        && option.as_encoded_bytes().starts_with(b"-")
    {
        return Ok(grammar.render_help().to_string());
    }
    let Some(command) = named(&grammar, args) else {
        return Err(wrong_command(&grammar, args, error));
    };
    // `--help` shows the help even if the rest of the line is wrong.
    if args.iter().any(|arg| arg == "--help" || arg == "-h") {
        return Ok(command.clone().render_help().to_string());
    }
    Err(wrong_argument(command, error).unwrap_or_else(|| error.kind().to_string()))
}

/// The command that the arguments name.
fn named<'a>(grammar: &'a Command, args: &[OsString]) -> Option<&'a Command> {
    grammar.find_subcommand(args.get(1).filter(|word| *word != "help")?)
}

fn wrong_command(grammar: &Command, args: &[OsString], error: &Error) -> String {
    let names: Vec<&str> = grammar.get_subcommands().map(Command::get_name).collect();
    let Some(first) = args.get(1) else {
        return format!("a command is missing; expected {}", one_of(&names));
    };
    let word = error.get(ContextKind::InvalidSubcommand).filter(|_| first == "help");
    let word = word.map_or_else(|| first.to_string_lossy().into_owned(), ToString::to_string);
    with_nearest(format!("there is no command {}", quote(&word)), &word, &names, &one_of(&names))
}

fn wrong_argument(command: &Command, error: &Error) -> Option<String> {
    let expected = format!("`{}`", synopsis(command));
    let culprit = match error.get(ContextKind::InvalidArg)? {
        ContextValue::Strings(missing) => missing.first()?.clone(),
        other => other.to_string(),
    };
    if error.kind() == ErrorKind::UnknownArgument {
        return Some(unknown_argument(command, &culprit, &expected));
    }

    let arg = command.get_arguments().find(|arg| arg.to_string() == culprit)?;
    if error.kind() == ErrorKind::MissingRequiredArgument {
        if let Some(long) = arg.get_long() {
            return Some(format!("`--{long}` is missing; expected {expected}"));
        }
        // The help of an argument begins with what it is: `A scenario: a file, …`.
        let help = arg.get_help()?.to_string().to_lowercase();
        return Some(format!("{} is missing; expected {expected}", help.split(':').next()?));
    }

    let name = arg.get_long().map_or(command.get_name().to_string(), |long| format!("--{long}"));
    if error.kind() == ErrorKind::ArgumentConflict {
        // Clap lists the other options with their values, as in `--at <T>, --from <T>`.
        let others = error.get(ContextKind::PriorArg)?.to_string();
        let other = others.split([' ', ',']).next()?;
        return Some(format!("`{name}` cannot be used with `{other}`"));
    }
    let value = error.get(ContextKind::InvalidValue)?.to_string();
    Some(match error.kind() {
        ErrorKind::ValueValidation => format!("{name} {value}: {}", error.source()?),
        ErrorKind::InvalidValue if value.is_empty() => format!("a value is missing after `{name}`"),
        ErrorKind::InvalidValue => {
            let known = arg.get_possible_values();
            let known: Vec<&str> = known.iter().map(|value| value.get_name()).collect();
            let message = format!("{} is not a value of `{name}`", quote(&value));
            with_nearest(message, &value, &known, &one_of(&known))
        }
        _ => format!("`{name}` takes no value; {} is unexpected", quote(&value)),
    })
}

fn unknown_argument(command: &Command, word: &str, expected: &str) -> String {
    if word == "-" || !word.starts_with('-') {
        return format!("{} is unexpected; expected {expected}", quote(word));
    }
    let flags = command.get_arguments().filter_map(|arg| Some(format!("--{}", arg.get_long()?)));
    let flags: Vec<String> = flags.collect();
    let flags: Vec<&str> = flags.iter().map(String::as_str).collect();
    let message = format!("`{}` has no option {}", command.get_name(), quote(word));
    with_nearest(message, word, &flags, expected)
}

/// A command with all its arguments: `link SCENARIO [--at T] [--json]`.
fn synopsis(command: &Command) -> String {
    let args = command
        .get_arguments()
        .filter(|arg| arg.get_id() != "help" && !arg.is_hide_set())
        .map(shown);
    [command.get_name().to_string()].into_iter().chain(args).collect::<Vec<_>>().join(" ")
}

fn shown(arg: &Arg) -> String {
    let flag = arg.get_long().map(|long| format!("--{long}"));
    let value = arg.get_value_names().filter(|_| arg.get_action().takes_values());
    let words: Vec<String> = flag.into_iter().chain(value.map(|names| names.join(" "))).collect();
    let more = if matches!(arg.get_action(), ArgAction::Append) { "…" } else { "" };
    match arg.is_required_set() {
        true => format!("{}{more}", words.join(" ")),
        false => format!("[{}]{more}", words.join(" ")),
    }
}
