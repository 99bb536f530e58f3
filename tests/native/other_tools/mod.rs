//! `history` and `import` on files as other tools write them. The expected results are those of
//! Jepsen's, Knossos's and Elle's definitions, and model-labelled.

mod damaged;
mod explanations;
mod forms;
mod histories;
mod logs;
mod sizes;
mod workloads;

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

/// What the command line did.
struct Ran {
    code: i32,
    out: String,
    err: String,
}

impl Ran {
    /// Asserts the exit code, and that the output or the error contains each text.
    #[track_caller]
    fn is(&self, code: i32, texts: &[&str]) -> &Ran {
        let all = format!("{}{}", self.out, self.err);
        assert_eq!(self.code, code, "{all}");
        texts.iter().for_each(|text| assert!(all.contains(text), "no `{text}` in:\n{all}"));
        self
    }

    fn json(&self) -> serde_json::Value {
        serde_json::from_str(&self.out).unwrap_or_else(|error| panic!("{error}: {}", self.out))
    }
}

/// Returns a linearizable history that is too hard for the search: forty appends and two writes at
/// once, and a read that has all appends. `keyed` adds a key to a value.
fn hard_appends(keyed: fn(&str) -> String) -> String {
    let appends = (0..40).map(|n| ("append", format!("\"<{n}>\"")));
    let calls: Vec<_> =
        appends.chain([("write", "\"a\"".into()), ("write", "\"a\"".into())]).collect();
    let events = |kind: &str| {
        let event =
            |(p, (f, value)): (u32, &(_, String))| format!("{p} :{kind} :{f} {}\n", keyed(value));
        (100..).zip(&calls).map(event).collect::<String>()
    };
    let found: String = (0..40).rev().map(|n| format!("<{n}>")).collect();
    let (asked, found) = (keyed("nil"), keyed(&format!("\"a{found}\"")));
    events("invoke") + &events("ok") + &format!("99 :invoke :read {asked}\n99 :ok :read {found}\n")
}

/// Runs the command line in `tests/recordings`, with the words of `line` as its arguments.
fn run(line: &str, input: impl AsRef<[u8]>) -> Ran {
    run_with(&line.split(' ').collect::<Vec<_>>(), input)
}

fn run_with(arguments: &[&str], input: impl AsRef<[u8]>) -> Ran {
    let mut command = Command::new(env!("CARGO_BIN_EXE_interleave"));
    command.args(arguments);
    finish(command, input.as_ref())
}

fn finish(mut command: Command, input: &[u8]) -> Ran {
    command.current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/recordings"));
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the program starts");
    // The program may exit before it has read all input.
    let _ = child.stdin.take().expect("its input").write_all(input);
    let output = child.wait_with_output().expect("the program ends");
    let text = |bytes| String::from_utf8(bytes).expect("text");
    let code = output.status.code().expect("no signal has ended it");
    Ran { code, out: text(output.stdout), err: text(output.stderr) }
}
