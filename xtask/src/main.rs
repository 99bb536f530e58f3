//! `cargo xtask`: all commands to build, serve, test and publish the page from a fresh clone.
//!
//! It has no dependencies, so that the first command in a fresh clone starts within seconds.

mod arguments;
mod bench;
mod mutants;
mod package;
mod page;
mod release;
mod run;
mod setup;
mod test;
mod tools;

use arguments::Arguments;
use run::Failure;
use std::process::ExitCode;

/// A command. To add one, add a line to [`COMMANDS`].
struct Command {
    name: &'static str,
    usage: &'static str,
    summary: &'static str,
    run: fn(Arguments) -> Result<(), Stop>,
}

const COMMANDS: &[Command] = &[
    Command {
        name: "serve",
        usage: "serve [--port 8080] [--release]",
        summary: "set up what is missing, then serve the page on http://127.0.0.1:8080",
        run: page::serve,
    },
    Command {
        name: "test",
        usage: "test [--all | --only PARTS | --browser [NAME…]] [--no-build]",
        summary: "set up what is missing, then run the quick tests, all, or the named ones",
        run: test::test,
    },
    Command {
        name: "build",
        usage: "build [--dev] [--url URL] [--source URL]",
        summary: "set up what is missing, then leave the deployable page in dist/",
        run: page::build,
    },
    Command {
        name: "release",
        usage: "release FOLDER [--url URL] [--source URL] [--update]",
        summary: "build the page and publish it in a folder, beside all earlier versions",
        run: release::release,
    },
    Command {
        name: "package",
        usage: "package [--only site|program]",
        summary: "leave a release's downloads in target/package/: the site, and this machine's program",
        run: package::package,
    },
    Command {
        name: "bench",
        usage: "bench [--only PARTS] [--no-build]",
        summary: "set up what is missing, then measure everything beside its budget",
        run: bench::bench,
    },
    Command {
        name: "screenshots",
        usage: "screenshots [NAME…] [--no-build]",
        summary: "set up what is missing, then make the pictures of target/screenshots/",
        run: bench::screenshots,
    },
    Command {
        name: "pictures",
        usage: "pictures [--no-build]",
        summary: "set up what is missing, then draw the pictures of the manual again",
        run: bench::pictures,
    },
    Command {
        name: "mutants",
        usage: "mutants [ENGINE…] [--iterate]",
        summary: "put small bugs into the engines, and list those that no test catches",
        run: mutants::mutants,
    },
    Command {
        name: "help",
        usage: "help",
        summary: "this text",
        run: |arguments| {
            arguments.finish()?;
            print!("{}", help());
            Ok(())
        },
    },
];

/// Why a command failed.
#[derive(Debug)]
enum Stop {
    /// The command line is wrong: exit 2.
    Usage(String),
    /// A task failed: exit 1.
    Failed(Failure),
    /// Tests failed, and the line that counts them has been printed, which must be the last one:
    /// exit 1.
    Counted,
}

impl From<Failure> for Stop {
    fn from(failure: Failure) -> Self {
        Stop::Failed(failure)
    }
}

fn main() -> ExitCode {
    match dispatch(std::env::args().skip(1).collect()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(Stop::Usage(message)) => {
            eprintln!(
                "xtask: {message}\n  `cargo xtask help` lists the commands and their options."
            );
            ExitCode::from(2)
        }
        Err(Stop::Failed(failure)) => {
            eprintln!("xtask: {failure}");
            ExitCode::FAILURE
        }
        Err(Stop::Counted) => ExitCode::FAILURE,
    }
}

fn dispatch(mut words: Vec<String>) -> Result<(), Stop> {
    if words.is_empty() {
        return Err(Stop::Usage("a command is missing".to_owned()));
    }
    let is_command = |word: &String| COMMANDS.iter().any(|command| command.name == word);
    let is_about_command =
        matches!(&words[..], [help, topic] if help == "help" && is_command(topic));
    if is_about_command || words.iter().any(|word| word == "--help" || word == "-h") {
        words = vec!["help".to_owned()];
    }
    let word = words.remove(0);
    let Some(command) = COMMANDS.iter().find(|command| command.name == word) else {
        let names = COMMANDS.iter().map(|command| command.name);
        return Err(Stop::Usage(arguments::unknown("command", &word, names)));
    };
    (command.run)(Arguments::new(words))
}

fn help() -> String {
    let mut text = String::from("cargo xtask COMMAND\n\n");
    for command in COMMANDS {
        text.push_str(&format!("  {}\n      {}\n", command.usage, command.summary));
    }
    text.push_str(
        "\nThe quick tests have the parts lints, native and journeys. --all adds more-lints, release,\n\
         browsers and long. docs/contributing/contributing.md says what each part checks.\n\
         \nINTERLEAVE_BROWSER names the browser of the tests; without it, Chromium or Chrome is\n\
         looked for on the PATH.\n",
    );
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn usage_error(words: &[&str]) -> String {
        match dispatch(words.iter().map(|word| word.to_string()).collect()) {
            Err(Stop::Usage(message)) => message,
            other => panic!("expected a usage error, got {other:?}"),
        }
    }

    #[test]
    fn an_unknown_word_is_answered_with_the_nearest_command() {
        assert_eq!(usage_error(&["sevre"]), "unknown command `sevre`, did you mean `serve`?");
        assert_eq!(usage_error(&["xyzzyplugh"]), "unknown command `xyzzyplugh`");
        assert_eq!(usage_error(&[]), "a command is missing");
    }

    #[test]
    fn a_wrong_option_is_found_before_anything_is_set_up() {
        assert_eq!(
            usage_error(&["serve", "--prot", "80"]),
            "unknown option `--prot`, did you mean `--port`?"
        );
        assert_eq!(usage_error(&["serve", "--port"]), "--port needs a value");
        assert_eq!(
            usage_error(&["serve", "--port", "99999"]),
            "--port needs a number from 1 to 65535, not `99999`"
        );
        assert_eq!(usage_error(&["help", "me"]), "unexpected `me`");
    }

    #[test]
    fn help_is_given_wherever_it_is_asked_for() {
        for words in [["test", "--help"], ["serve", "-h"], ["help", "test"]] {
            assert!(dispatch(words.map(String::from).to_vec()).is_ok(), "{words:?}");
        }
    }

    #[test]
    fn the_help_names_every_command() {
        for command in COMMANDS {
            assert!(help().contains(command.usage));
            assert!(command.usage.starts_with(command.name));
        }
    }
}
