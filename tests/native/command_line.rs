//! What all commands have in common: help, completions, progress and pipes; and `list`.

use interleave::protocols::CATALOG;
use interleave::scenario::parse;
use interleave::sim::session::Watch;
use interleave::types::NodeId;
use serde_json::Value;

use crate::scenario_cli::{interleave_with, out, remarks};

fn printed(args: &[&str]) -> String {
    let output = interleave_with(args, b"");
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    assert_eq!(output.stderr, b"", "{args:?}");
    out(&output)
}

/// The commands that the help lists.
fn commands() -> Vec<String> {
    let help = printed(&["--help"]);
    let lines = help.lines().skip_while(|line| *line != "Commands:").skip(1);
    let names = lines.take_while(|line| !line.is_empty()).filter_map(|line| {
        let name = line.strip_prefix("  ")?.split(' ').next()?;
        (!name.is_empty() && name != "help").then(|| name.to_string())
    });
    let names: Vec<String> = names.collect();
    assert!(names.len() >= 15, "{help}");
    names
}

#[test]
fn both_ways_to_ask_give_the_same_help() {
    for command in commands() {
        assert_eq!(printed(&["help", &command]), printed(&[&command, "--help"]));
    }
}

#[test]
fn options_may_repeat_and_their_values_may_begin_with_a_hyphen() {
    let repeated = printed(&["run", "--until", "1s", "ping-first", "--until=200ms"]);
    assert!(repeated.contains("time 200ms"), "{repeated}");
    let history = b"{:process 0 :type :invoke :f :read :value nil}\n\
                    {:process 0 :type :ok :f :read :value -1}\n";
    for (initial, code) in [("-1", 0), ("-2", 1)] {
        let output = interleave_with(&["history", "-", "--initial", initial], history);
        assert_eq!(output.status.code(), Some(code), "{}", out(&output));
    }
}

#[test]
fn errors_are_json_for_a_command_that_was_asked_for_json() {
    for args in [&["run", "--json"][..], &["run", "ping-first", "--until", "soon", "--json"]] {
        let output = interleave_with(args, b"");
        let answer: Value = serde_json::from_slice(&output.stdout).expect("JSON");
        let error = answer["error"].as_str().expect("an error");
        assert_eq!(String::from_utf8_lossy(&output.stderr), format!("interleave: {error}\n"));
        assert_eq!(output.status.code(), Some(2));
    }
}

#[test]
fn completions_offer_commands_and_options_in_every_shell() {
    for shell in ["bash", "zsh", "fish", "elvish", "powershell"] {
        let script = printed(&["completions", shell]);
        for word in commands().iter().map(String::as_str).chain(["failed-cas", "mermaid"]) {
            assert!(script.contains(word), "{shell}: {word}");
        }
    }
}

fn listed() -> Vec<Value> {
    let list: Value = serde_json::from_str(&printed(&["list", "--json"])).expect("JSON");
    all(&list["protocols"]).to_vec()
}

fn all(list: &Value) -> &[Value] {
    list.as_array().expect("a list")
}

/// A value as a scenario writes it.
fn word(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_string)
}

#[test]
fn listed_defaults_and_bounds_are_those_of_the_parser() {
    let parsed = |line: String| parse(&format!("interleave 1\n{line}\n")).scenario;
    for (protocol, entry) in listed().iter().zip(CATALOG) {
        let id = entry.info.id;
        let defaults = parsed(id.to_string()).expect("the defaults").setup.params;
        let parameters = all(&protocol["parameters"]);
        assert_eq!(parameters.len() > entry.info.params.len(), !entry.is_composed(), "{id}");
        for parameter in parameters {
            let name = word(&parameter["name"]);
            let with = |value: String| parsed(format!("{id} {name}={value}"));
            let default = with(word(&parameter["default"])).expect("a valid default");
            assert_eq!(default.setup.params, defaults, "{id} {name}");
            let values = match parameter["values"].as_array() {
                Some(values) => values.clone(),
                None => vec![parameter["min"].clone(), parameter["max"].clone()],
            };
            // Clients count towards the maximum of nodes.
            let few = format!(" clients={}", entry.info.clients.min);
            let rest = if name == "nodes" && entry.info.clients.max > 0 { &*few } else { "" };
            let with = |value: String| with(value + rest);
            assert!(values.iter().all(|value| with(word(value)).is_some()), "{id}: {parameter}");
            if let Some(max) = parameter["max"].as_u64() {
                assert!(with((max + 1).to_string()).is_none(), "{id}: {parameter}");
            }
        }
    }
}

#[test]
fn every_field_of_every_scenario_is_listed() {
    let listed = listed();
    for known in interleave::scenario::library::all() {
        let scenario = known.scenario().expect("a valid scenario");
        let protocol = listed.iter().find(|it| it["id"] == scenario.entry.info.id).expect("listed");
        let session = scenario.start_alone(Watch::RAW).expect("it starts");
        for node in (0..scenario.names().servers).map(NodeId) {
            for field in session.node(node).view.fields {
                let is_listed = all(&protocol["fields"]).iter().any(|it| it["name"] == field.name);
                assert!(is_listed, "{}: {}", known.id, field.name);
            }
        }
    }
}

#[test]
fn the_tables_of_a_protocol_have_every_word_of_its_json() {
    let protocols = listed();
    for protocol in protocols.iter().filter(|it| ["raft", "ping"].contains(&&*word(&it["id"]))) {
        let id = word(&protocol["id"]);
        let alone: Value = serde_json::from_str(&printed(&["list", &id, "--json"])).expect("JSON");
        assert_eq!(alone, *protocol);
        let text = printed(&["list", &id]);
        let heads: Vec<&str> = text.lines().filter_map(|it| it.split_whitespace().next()).collect();
        let tables = protocol.as_object().expect("an object").values().filter_map(Value::as_array);
        for row in tables.flatten().filter(|row| row.is_object()) {
            let name = word(row.get("id").unwrap_or(&row["name"]));
            assert!(heads.contains(&name.as_str()), "{id}: {name}");
        }
    }

    let raft = printed(&["list", "raft"]);
    let row = |name: &str| {
        let line = raft.lines().find(|line| line.starts_with(&format!("  {name} "))).expect(name);
        line.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    assert!(row("election").starts_with("election 150ms..300ms a range within "), "{raft}");
    assert_eq!(row("voted_for"), "voted_for votedFor on disk");
    assert_eq!(row("commit_index"), "commit_index commitIndex in memory");
}

#[cfg(unix)]
mod in_a_shell {
    use std::fs;
    use std::io::{BufRead, BufReader, Read, Write};
    use std::path::{Path, PathBuf};
    use std::process::{Child, Command, Stdio};
    use std::time::Duration;

    use super::*;

    const PROGRAM: &str = env!("CARGO_BIN_EXE_interleave");

    /// Work that would take hours, and the words of its progress.
    const ENDLESS: [(&str, &str); 3] = [
        ("fuzz ping --seeds 1000000000", "Fuzzing ping"),
        ("anomalies mvcc --seeds 1000000000", "Finding anomalies"),
        ("explore raft-first-election --states 1000000000 --timeouts 9", "Exploring depth"),
    ];

    /// Runs a line of `bash` with the program on the PATH.
    fn shell(line: &str) -> Command {
        let folder = Path::new(PROGRAM).parent().expect("a folder").display();
        let mut shell = Command::new("bash");
        shell.env("PATH", format!("{folder}:{}", std::env::var("PATH").unwrap_or_default()));
        shell.args(["-c", line]);
        shell
    }

    fn start(command: &mut Command) -> Child {
        let piped = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        piped.spawn().expect("it starts")
    }

    /// Returns the exit code and standard error. Only a failing test waits for the whole minute.
    fn end_of(mut child: Child) -> (Option<i32>, String) {
        for _ in 0..600 {
            if child.try_wait().expect("a status").is_none() {
                std::thread::sleep(Duration::from_millis(100));
            }
        }
        let _ = child.kill();
        let output = child.wait_with_output().expect("it ends");
        (output.status.code(), remarks(&output))
    }

    fn project(path: &str) -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
    }

    fn empty_folder(name: &str) -> PathBuf {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("a folder");
        folder
    }

    #[test]
    fn every_command_has_examples_that_work() {
        let folder = empty_folder("examples");
        fs::create_dir(folder.join("homework")).expect("a folder");
        fs::write(folder.join("homework/a.scenario"), "interleave 1\nping\n").expect("a file");
        fs::write(folder.join("my-lesson.md"), interleave::lesson::own::TEMPLATE).expect("a file");
        let course = interleave::lesson::course::TEMPLATE;
        fs::write(folder.join("my-course.md"), course).expect("a file");
        fs::copy(project("examples/deadlock.sql"), folder.join("sessions.sql")).expect("a file");
        let hand_ins = project("tests/data/lessons/submissions.zip");
        fs::copy(hand_ins, folder.join("submissions.zip")).expect("a file");
        let history = project("tests/recordings/failed-cas.edn");
        fs::copy(history, folder.join("history.edn")).expect("a file");

        for command in commands() {
            let help = printed(&[&command, "--help"]);
            let lines = help.lines().skip_while(|line| !line.starts_with("Example")).skip(1);
            let examples: Vec<&str> = lines.map(str::trim).collect();
            let own = format!("interleave {command}");
            assert!(examples.iter().any(|line| line.starts_with(&own)), "{help}");
            for example in examples {
                let output = shell(example).current_dir(&folder).output().expect("it runs");
                let error = String::from_utf8_lossy(&output.stderr);
                if command == "site" {
                    // The build of the page runs this command on a real folder.
                    assert!(error.contains("dist/index.html"), "{error}");
                } else if command == "test" {
                    // The options are understood. The tests in `maelstrom` bring programs.
                    assert!(error.contains("node") && error.contains("No such file"), "{error}");
                } else if example.contains("--growth") {
                    // Its verdict depends on how busy the machine is.
                    assert!(matches!(output.status.code(), Some(0 | 1)), "{example}: {error}");
                } else {
                    let code = i32::from(example.contains("--flaw"));
                    assert_eq!(output.status.code(), Some(code), "{example}: {error}");
                }
            }
        }
    }

    #[test]
    fn bash_completes_commands_options_and_protocols() {
        for (typed, offered) in [
            ("ano", "anomalies"),
            ("run --mer", "--mermaid"),
            ("fuzz multi_p", "multi_paxos"),
            ("draw --theme d", "dark"),
            ("history --promise snap", "snapshot_isolation"),
        ] {
            let line = format!(
                r#"eval "$(interleave completions bash)"
                COMP_WORDS=(interleave {typed}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1))
                _interleave interleave "${{COMP_WORDS[COMP_CWORD]}}" "${{COMP_WORDS[COMP_CWORD - 1]}}"
                echo "${{COMPREPLY[@]}}""#
            );
            assert_eq!(out(&shell(&line).output().expect("it runs")).trim(), offered);
        }
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn a_check_that_nobody_reads_ends_quietly_and_does_not_pass() {
        for (line, _) in ENDLESS {
            let mut child = start(Command::new(PROGRAM).args(line.split(' ')));
            drop(child.stdout.take());
            assert_eq!(end_of(child), (Some(141), String::new()), "{line}");
        }
    }

    #[test]
    fn results_come_one_by_one_until_the_reader_has_enough() {
        let cases = [
            ("fuzz all --seeds 200", "raft: 200 seeds", 141),
            ("run raft-first-election --trace --until 3000s", "", 0),
        ];
        for (line, first, code) in cases {
            let mut child = start(Command::new(PROGRAM).args(line.split(' ')));
            let output = BufReader::new(child.stdout.take().expect("its output"));
            let read = output.lines().next().expect("a line").expect("text");
            assert!(read.starts_with(first), "{read}");
            assert_eq!(end_of(child), (Some(code), String::new()), "{line}");
        }
    }

    #[test]
    fn a_file_is_written_although_nobody_reads_the_output() {
        let folder = empty_folder("unread");
        let line = "draw ping-first --from 100ms --at 130ms --output a.gif";
        let mut child = start(Command::new(PROGRAM).args(line.split(' ')).current_dir(&folder));
        drop(child.stdout.take());
        assert_eq!(end_of(child), (Some(0), String::new()));
        assert!(fs::read(folder.join("a.gif")).expect("a file").starts_with(b"GIF"));
    }

    /// `script` gives a command a terminal.
    #[test]
    #[cfg(target_os = "linux")]
    fn long_work_shows_its_progress_on_a_terminal() {
        const CONTROL_C: &[u8] = b"\x03";
        for (line, words) in ENDLESS {
            let line = format!("exec timeout 60 script -qc 'exec interleave {line}' /dev/null");
            let mut child = start(shell(&line).env("TERM", "xterm").env_remove("NO_COLOR"));
            let mut shown = Vec::new();
            let has_bar = |shown: &[u8]| String::from_utf8_lossy(shown).contains(",000,000,000 ");
            for byte in BufReader::new(child.stdout.as_mut().expect("its output")).bytes() {
                shown.push(byte.expect("a byte"));
                if has_bar(&shown) {
                    break;
                }
            }
            let _ = child.stdin.as_mut().expect("its input").write_all(CONTROL_C);
            end_of(child);
            let text = String::from_utf8_lossy(&shown);
            assert!(has_bar(&shown) && text.contains(words), "{line}: {text}");
        }
    }
}
