//! The command line: a file for each command.
//!
//! Exit code 0: success; 1: a check failed, with a reason on each line; 2: the input is wrong, with
//! a line on standard error for each error; 3: undecided.

mod anomalies;
mod bench;
mod check;
mod draw;
mod explore;
mod export;
mod fuzz;
mod history;
mod import;
mod input;
mod link;
mod list;
mod placement;
mod run;
mod site;
mod watch;

use std::ffi::OsString;
use std::io::Write;
use std::process::ExitCode;

use lexopt::{Arg, Parser};

use crate::scenario::diagnostic::{nearest, one_of, quote, words_of};
use crate::scenario::lex::visible;

#[doc(hidden)]
#[deprecated = "moved to `exchange::jepsen`"]
pub use crate::exchange::jepsen::recording;

/// A command: its name, its arguments, its description and its function.
struct Command {
    name: &'static str,
    usage: &'static str,
    doc: &'static str,
    run: fn(Options, &mut Out) -> Result<Verdict, String>,
}

const COMMANDS: &[Command] = &[
    Command {
        name: "list",
        usage: "[--json]",
        doc: "Lists the protocols with their flaws and properties, and the library.",
        run: list::run,
    },
    Command {
        name: "run",
        usage: "SCENARIO [--trace] [--until T] [--json] | --shiviz|--jsonl|--mermaid [--from T]",
        doc: "Runs a scenario and prints its steps, virtual time and digest. Can also export the \
              run as a ShiViz log, JSON lines or a Mermaid sequence diagram.",
        run: run::run,
    },
    Command {
        name: "draw",
        usage: "SCENARIO [--at T] [--width W] [--height H] [--theme light|dark|print] \
                [--only PICTURE] [--from T] [--url URL] [--output FILE.svg|.png|.gif]",
        doc: "Draws a moment of a scenario, or a span of time as an animation. PICTURE is `graph`, `rows`, `spacetime` \
              or the title of a picture.",
        run: draw::run,
    },
    Command {
        name: "import",
        usage: "LOG… [--expression E] [--delimiter D] [--trace] [--json]",
        doc: "Reads a log with vector clocks, in ShiViz or GoVector format, and checks it. The \
              log may have a file for each process.",
        run: import::run,
    },
    Command {
        name: "check",
        usage: "SCENARIO|DIR… [--json]",
        doc: "Runs scenarios and checks properties and expectations.",
        run: check::run,
    },
    Command {
        name: "fuzz",
        usage: "PROTOCOL|all [--seeds N] [--first S] [--flaw F] [--long] [--json]",
        doc: "Injects random faults. Prints a violation as a minimal scenario. With `--long`, each run has \
              1,000 requests or more, and a node is away for most of them.",
        run: fuzz::run,
    },
    Command {
        name: "explore",
        usage: "SCENARIO [--depth N] [--states N] [--timeouts N] [--retries N] [--crashes N] \
                [--losses N] [--duplicates N] [--progress] [--json]",
        doc: "Searches every order of requests, deliveries, timeouts and faults within bounds. The shortest \
              violation is printed as a scenario.",
        run: explore::run,
    },
    Command {
        name: "anomalies",
        usage: "PROTOCOL [--seeds N] [--json]",
        doc: "Runs a protocol to find the anomalies that each isolation level allows.",
        run: anomalies::run,
    },
    Command {
        name: "link",
        usage: "SCENARIO [--at T] [--json]",
        doc: "Packs a scenario into a link.",
        run: link::link,
    },
    Command {
        name: "open",
        usage: "LINK [--json]",
        doc: "Prints the scenario or the lesson that a link leads to. LINK may also be a file or `-`.",
        run: link::open,
    },
    Command {
        name: "history",
        usage: "FILE [--promise LEVEL] [--initial [KEY=]VALUE]… [--failed-cas no-effect|mismatch] \
                [--service SERVICE] [--timeout T] [--json]",
        doc: "Checks histories recorded by Jepsen, Elle or Porcupine against an isolation level \
              or a consistency model.",
        run: history::run,
    },
    Command {
        name: "bench",
        usage: "[PROTOCOL] [--events N] [--growth] [--json]",
        doc: "Measures events per second, with and without property checks. With `--growth`, compares \
              the time and memory of 10,000 requests with those of 1,000.",
        run: bench::run,
    },
    Command {
        name: "placement",
        usage: "[--keys N] [--servers N] [--json]",
        doc: "Compares consistent hashing with its alternatives: keys moved, balance and cost.",
        run: placement::run,
    },
    Command {
        name: "site",
        usage: "DIR [--url URL]",
        doc: "Writes the home page and a page for each lesson and scenario into a built page.",
        run: site::run,
    },
];

const FLAGS: &[&str] = &[
    "--json",
    "--trace",
    "--until",
    "--from",
    "--shiviz",
    "--jsonl",
    "--mermaid",
    "--expression",
    "--delimiter",
    "--seeds",
    "--first",
    "--flaw",
    "--long",
    "--growth",
    "--depth",
    "--states",
    "--timeouts",
    "--retries",
    "--crashes",
    "--losses",
    "--duplicates",
    "--progress",
    "--at",
    "--events",
    "--promise",
    "--service",
    "--initial",
    "--failed-cas",
    "--timeout",
    "--keys",
    "--servers",
    "--width",
    "--height",
    "--theme",
    "--only",
    "--output",
];

const NOTES: &str = "\
SCENARIO is a file, `-` for standard input, the name of a scenario of the library, or a link.
Exit: 0 success; 1 a check failed (one reason per line); 2 invalid input (see standard error);
3 undecided.
";

/// The result of a check.
enum Verdict {
    Good,
    Bad,
    /// Undecided within the limits.
    Undecided,
    /// Some input is invalid, and its errors have been printed.
    Invalid,
}

/// The arguments of a command.
#[derive(Default)]
struct Options {
    /// The arguments that are not options.
    words: Vec<String>,
    json: bool,
    trace: bool,
    from: Option<String>,
    until: Option<String>,
    format: Option<export::Format>,
    expression: Option<String>,
    delimiter: Option<String>,
    at: Option<String>,
    seeds: Option<u64>,
    first: Option<u64>,
    events: Option<u64>,
    keys: Option<u64>,
    servers: Option<u64>,
    depth: Option<u64>,
    states: Option<u64>,
    timeouts: Option<u64>,
    retries: Option<u64>,
    crashes: Option<u64>,
    losses: Option<u64>,
    duplicates: Option<u64>,
    progress: bool,
    long: bool,
    growth: bool,
    flaw: Option<String>,
    promise: Option<String>,
    service: Option<String>,
    initial: Vec<String>,
    failed_cas: Option<String>,
    timeout: Option<String>,
    url: Option<String>,
    width: Option<u64>,
    height: Option<u64>,
    theme: Option<String>,
    only: Option<String>,
    output: Option<String>,
}

/// Standard output. A closed pipe is not an error, but a full disk is. Control characters, such as
/// an escape sequence in a log, are escaped, so that the terminal does not interpret them.
struct Out {
    to: std::io::BufWriter<std::io::StdoutLock<'static>>,
    failure: Option<std::io::Error>,
    /// True if anything was written.
    is_used: bool,
}

impl Out {
    /// Writes a line.
    fn line(&mut self, text: impl AsRef<str>) {
        let done = writeln!(self.to, "{}", visible(text.as_ref()));
        self.note(done);
    }

    /// Writes without a line break at the end.
    fn text(&mut self, text: &str) {
        let done = write!(self.to, "{}", visible(text));
        self.note(done);
    }

    fn note(&mut self, done: std::io::Result<()>) {
        self.is_used = true;
        if let Err(error) = done
            && error.kind() != std::io::ErrorKind::BrokenPipe
        {
            self.failure.get_or_insert(error);
        }
    }

    /// Shows what was written so far.
    fn flush(&mut self) {
        if self.is_used {
            let done = self.to.flush();
            self.note(done);
        }
    }

    /// Flushes the output. The error says why some of it could not be written.
    fn finish(&mut self) -> Result<(), String> {
        self.flush();
        match &self.failure {
            Some(error) => Err(format!("standard output: {error}")),
            None => Ok(()),
        }
    }

    /// Writes a JSON value.
    fn json(&mut self, value: &serde_json::Value) {
        let text = serde_json::to_string_pretty(value).unwrap_or_default();
        self.line(text);
    }
}

/// The command line as a program.
pub fn main() -> ExitCode {
    let to = std::io::BufWriter::new(std::io::stdout().lock());
    let mut out = Out { to, failure: None, is_used: false };
    let result = dispatch(std::env::args_os().skip(1).collect(), &mut out);
    let written = out.finish();
    match result.and_then(|verdict| written.map(|()| verdict)) {
        Ok(Verdict::Good) => ExitCode::SUCCESS,
        Ok(Verdict::Bad) => ExitCode::FAILURE,
        Ok(Verdict::Invalid) => ExitCode::from(2),
        Ok(Verdict::Undecided) => ExitCode::from(3),
        Err(message) => {
            remark(&message.replace('\n', " "));
            ExitCode::from(2)
        }
    }
}

/// Prints a remark to standard error.
fn remark(text: &str) {
    let _ = writeln!(std::io::stderr(), "interleave: {}", visible(text));
}

fn dispatch(mut args: Vec<OsString>, out: &mut Out) -> Result<Verdict, String> {
    let names = words_of(COMMANDS, |command| command.name);
    if args.is_empty() {
        return Err(format!("a command is missing; expected {} or `help`", one_of(&names)));
    }
    let word = args.remove(0).to_string_lossy().into_owned();
    match word.as_str() {
        "help" | "--help" | "-h" => {
            help(out);
            return Ok(Verdict::Good);
        }
        "--version" | "-V" => {
            out.line(format!("interleave {}", env!("CARGO_PKG_VERSION")));
            return Ok(Verdict::Good);
        }
        _ => {}
    }
    let Some(command) = COMMANDS.iter().find(|command| command.name == word) else {
        let message = format!("there is no command {}", quote(&word));
        return Err(with_nearest(message, &word, &names, &one_of(&names)));
    };
    let Some(options) = read_options(args)? else {
        out.line(format!("interleave {} {}\n{}\n", command.name, command.usage, command.doc));
        out.text(NOTES);
        return Ok(Verdict::Good);
    };
    options.check(command)?;
    let wants_json = options.json;
    (command.run)(options, out).inspect_err(|message| {
        if wants_json && !out.is_used {
            out.json(&serde_json::json!({ "error": message }));
        }
    })
}

fn help(out: &mut Out) {
    out.line("Interleave: a laboratory for distributed systems.\n");
    for command in COMMANDS {
        out.line(format!("interleave {} {}", command.name, command.usage));
        out.line(format!("    {}", command.doc));
    }
    out.text("\n");
    out.text(NOTES);
}

/// Parses the arguments after the command; `None` for a request for help.
fn read_options(args: Vec<OsString>) -> Result<Option<Options>, String> {
    let mut options = Options::default();
    let mut parser = Parser::from_args(args);
    while let Some(arg) = parser.next().map_err(|error| error.to_string())? {
        let flag = match arg {
            Arg::Value(word) => {
                options.words.push(plain(word)?);
                continue;
            }
            Arg::Short('h') => return Ok(None),
            Arg::Short(letter) => {
                return Err(format!("there is no option `-{letter}`; expected {}", flags()));
            }
            Arg::Long(flag) => flag.to_string(),
        };
        match flag.as_str() {
            "help" => return Ok(None),
            "json" => options.json = true,
            "trace" => options.trace = true,
            "progress" => options.progress = true,
            "long" => options.long = true,
            "growth" => options.growth = true,
            "from" => options.from = Some(text(&mut parser, &flag)?),
            "until" => options.until = Some(text(&mut parser, &flag)?),
            "expression" => options.expression = Some(text(&mut parser, &flag)?),
            "delimiter" => options.delimiter = Some(text(&mut parser, &flag)?),
            "at" => options.at = Some(text(&mut parser, &flag)?),
            "flaw" => options.flaw = Some(text(&mut parser, &flag)?),
            "promise" => options.promise = Some(text(&mut parser, &flag)?),
            "service" => options.service = Some(text(&mut parser, &flag)?),
            "initial" => options.initial.push(text(&mut parser, &flag)?),
            "failed-cas" => options.failed_cas = Some(text(&mut parser, &flag)?),
            "timeout" => options.timeout = Some(text(&mut parser, &flag)?),
            "url" => options.url = Some(text(&mut parser, &flag)?),
            "seeds" => options.seeds = Some(some(&mut parser, &flag)?),
            "first" => options.first = Some(number(&mut parser, &flag)?),
            "events" => options.events = Some(some(&mut parser, &flag)?),
            "keys" => options.keys = Some(some(&mut parser, &flag)?),
            "servers" => options.servers = Some(some(&mut parser, &flag)?),
            "depth" => options.depth = Some(some(&mut parser, &flag)?),
            "states" => options.states = Some(some(&mut parser, &flag)?),
            "timeouts" => options.timeouts = Some(number(&mut parser, &flag)?),
            "retries" => options.retries = Some(number(&mut parser, &flag)?),
            "crashes" => options.crashes = Some(number(&mut parser, &flag)?),
            "losses" => options.losses = Some(number(&mut parser, &flag)?),
            "duplicates" => options.duplicates = Some(number(&mut parser, &flag)?),
            "width" => options.width = Some(some(&mut parser, &flag)?),
            "height" => options.height = Some(some(&mut parser, &flag)?),
            "theme" => options.theme = Some(text(&mut parser, &flag)?),
            "only" => options.only = Some(text(&mut parser, &flag)?),
            "output" => options.output = Some(text(&mut parser, &flag)?),
            _ => {
                let word = format!("--{flag}");
                if let Some((_, format)) = export::Format::ALL.iter().find(|(own, _)| *own == word)
                {
                    if options.format.replace(*format).is_some() {
                        return Err("a run is written in one format at a time".to_string());
                    }
                    continue;
                }
                let message = format!("there is no option {}", quote(&word));
                return Err(with_nearest(message, &word, FLAGS, &flags()));
            }
        }
    }
    Ok(Some(options))
}

fn flags() -> String {
    one_of(FLAGS)
}

fn plain(word: OsString) -> Result<String, String> {
    word.into_string().map_err(|word| format!("{word:?} is not UTF-8 text"))
}

fn text(parser: &mut Parser, flag: &str) -> Result<String, String> {
    plain(parser.value().map_err(|_| format!("a value is missing after `--{flag}`"))?)
}

/// Parses a number that must not be zero: an empty search would report success without checking
/// anything.
fn some(parser: &mut Parser, flag: &str) -> Result<u64, String> {
    match number(parser, flag)? {
        0 => Err(format!("`--{flag}` needs at least 1")),
        number => Ok(number),
    }
}

fn number(parser: &mut Parser, flag: &str) -> Result<u64, String> {
    let word = text(parser, flag)?;
    let wrong = || format!("{} after `--{flag}` is not a whole number", quote(&word));
    word.parse().map_err(|_| wrong())
}

fn with_nearest(message: String, word: &str, known: &[&str], expected: &str) -> String {
    match nearest(word, known) {
        Some(word) => format!("{message}; did you mean `{word}`?"),
        None => format!("{message}; expected {expected}"),
    }
}

impl Options {
    /// The single argument of a command.
    fn only(&self, what: &str) -> Result<&str, String> {
        match self.words.as_slice() {
            [only] => Ok(only),
            [] => Err(format!("{what} is missing")),
            [_, second, ..] => Err(format!("{} is unexpected; expected {what}", quote(second))),
        }
    }

    /// Rejects options that belong to other commands.
    fn check(&self, command: &Command) -> Result<(), String> {
        let given = [
            ("--json", self.json),
            ("--trace", self.trace),
            ("--from", self.from.is_some()),
            ("--until", self.until.is_some()),
            ("--shiviz", self.format.is_some()),
            ("--expression", self.expression.is_some()),
            ("--delimiter", self.delimiter.is_some()),
            ("--at", self.at.is_some()),
            ("--seeds", self.seeds.is_some()),
            ("--first", self.first.is_some()),
            ("--events", self.events.is_some()),
            ("--keys", self.keys.is_some()),
            ("--servers", self.servers.is_some()),
            ("--depth", self.depth.is_some()),
            ("--states", self.states.is_some()),
            ("--timeouts", self.timeouts.is_some()),
            ("--retries", self.retries.is_some()),
            ("--crashes", self.crashes.is_some()),
            ("--losses", self.losses.is_some()),
            ("--duplicates", self.duplicates.is_some()),
            ("--progress", self.progress),
            ("--long", self.long),
            ("--growth", self.growth),
            ("--flaw", self.flaw.is_some()),
            ("--promise", self.promise.is_some()),
            ("--service", self.service.is_some()),
            ("--initial", !self.initial.is_empty()),
            ("--failed-cas", self.failed_cas.is_some()),
            ("--timeout", self.timeout.is_some()),
            ("--url", self.url.is_some()),
            ("--width", self.width.is_some()),
            ("--height", self.height.is_some()),
            ("--theme", self.theme.is_some()),
            ("--only", self.only.is_some()),
            ("--output", self.output.is_some()),
        ];
        let is_own =
            |flag: &str| command.usage.split([' ', '[', ']', '|']).any(|word| word == flag);
        let stray = given.iter().find(|(flag, given)| *given && !is_own(flag));
        match stray {
            None => Ok(()),
            Some((flag, _)) => {
                let (name, usage) = (command.name, command.usage);
                Err(format!("`{name}` has no option `{flag}`; expected `{name} {usage}`"))
            }
        }
    }
}
