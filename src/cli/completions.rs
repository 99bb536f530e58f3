//! `interleave completions`: writes the script with which a shell completes commands and options.

use clap::builder::PossibleValuesParser;
use clap::{Args, Command, ValueHint};
use clap_complete::Shell;

use super::{Out, Verdict, fuzz, values};
use crate::formats::jepsen::judge::SERVICES;
use crate::scenario::diagnostic::words_of;
use crate::spec::Consistency;

const EXAMPLES: &str = "\
Examples:
  interleave completions bash > interleave.bash
  interleave completions zsh > _interleave
  interleave completions fish > interleave.fish";

/// Print a completion script for a shell
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// A shell
    shell: Shell,
}

/// Prints the script for a shell.
pub fn run(options: Options, grammar: Command, out: &mut Out) -> Result<Verdict, String> {
    let mut script = Vec::new();
    let mut grammar = grammar.mut_subcommands(with_offers);
    clap_complete::generate(options.shell, &mut grammar, "interleave", &mut script);
    out.text(&String::from_utf8_lossy(&script));
    Ok(Verdict::Good)
}

/// Adds the words that a shell offers. The commands check these values themselves, because they
/// accept more spellings.
fn with_offers(command: Command) -> Command {
    let all = (command.get_name() == "fuzz").then_some(fuzz::ALL);
    command.mut_args(|arg| {
        let words = match arg.get_id().as_str() {
            "protocol" => values::protocol_ids().into_iter().chain(all).collect(),
            "promise" => words_of(Consistency::ALL, |info| info.id),
            "service" => words_of(SERVICES, |judge| judge.info.id),
            _ if arg.is_positional() && arg.get_possible_values().is_empty() => {
                return arg.value_hint(ValueHint::AnyPath);
            }
            _ => return arg,
        };
        arg.value_parser(PossibleValuesParser::new(words))
    })
}
