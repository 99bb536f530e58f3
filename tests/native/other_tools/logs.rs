//! The forms of logs with vector clocks.

use std::fs;

use super::{run, run_with};

/// The texts of the events that `import --trace` lists.
fn texts(arguments: &str, input: &str) -> Vec<String> {
    let report = run(&format!("import {arguments} --trace --json"), input).is(0, &[]).json();
    let events = report["executions"][0]["events"].as_array().expect("events").iter();
    events.map(|event| event["text"].as_str().expect("a text").to_string()).collect()
}

#[test]
fn each_file_has_its_events() {
    for (file, expected) in [
        ("banner.log", ["opens", "sends order", "bakes"]),
        ("trailing-space.log", ["opens", "sends order", "bakes"]),
        ("begins-with-digit.log", ["3 workers opens", "sends order", "bakes"]),
        ("json-in-event.log", ["opens", "put {\"item\": \"rye\"}", "bakes"]),
    ] {
        assert_eq!(texts(file, ""), expected, "{file}");
    }
    let two = run_with(&["import", "delimiter.log", "--delimiter", "^--- (?<trace>.*)$"], "");
    assert_eq!(two.is(0, &["=== one ===\n3 events", "=== two ===\n3 events"]).err, "");
    run("import many-hosts.log", "").is(0, &["hosts (h0, h1"]);
}

#[test]
fn banners_spaces_and_json_leave_every_layout_readable() {
    let expected = ["put {\"n\": 1}", "a {\"item\": 2}", "7 done"];
    for layout in
        ["a CLOCK \nTEXT\t\n", "TEXT \na CLOCK \n", "a CLOCK TEXT \n", "\nTEXT\r\na CLOCK\r\n"]
    {
        let event = |(count, text): (u32, &str)| {
            layout.replace("CLOCK", &format!("{{\"a\":{count}}}")).replace("TEXT", text)
        };
        let events: String = (1..).zip(expected).map(event).collect();
        for banner in ["", "Started\n", "Version 2\nconfig {\"debug\": 1}\n\n"] {
            assert_eq!(texts("-", &format!("{banner}{events}")), expected, "{banner}{events}");
        }
    }
}

#[test]
fn a_line_that_is_left_out_is_reported() {
    let ran = run("import - --json", "Started\na {\"a\":1}\nopens\nlost\n");
    ran.is(0, &["line 1 belongs to no event", "2 lines are left out"]);
    assert_eq!(ran.json()["skipped_lines"], 2);
}

#[test]
fn the_files_of_several_processes_are_one_log() {
    let folder = std::env::temp_dir().join(format!("interleave-logs-{}", std::process::id()));
    fs::create_dir_all(&folder).unwrap();
    let write = |name: &str, text: &str| {
        fs::write(folder.join(name), text).unwrap();
        folder.join(name).to_string_lossy().into_owned()
    };
    let oven = write("oven", "=== Execution #2 ===\noven {\"oven\":1, \"till\":2}\nbakes\n");
    let till = write("till", "=== Execution #1 ===\ntill {\"till\":1}\na\ntill {\"till\":2}\nb\n");
    let again = write("again", "\ntill {\"till\":2}\nc\n");

    run_with(&["import", &oven, &till], "").is(0, &["3 events of 2 hosts", "3 ordered"]);
    let twice = format!(
        "line 2 of {again}: `till` gives this event the number 2, like the event on line 4 of {till}"
    );
    run_with(&["import", &oven, &till, &again], "").is(1, &[&twice]);
    fs::remove_dir_all(&folder).unwrap();
}

#[test]
fn json_is_printed_for_every_result() {
    let errors = &run("import gap.log --json", "").is(1, &[]).json()["errors"];
    assert_eq!((&errors[0]["line"], &errors[0]["file"]), (&3.into(), &"gap.log".into()));
    assert!(run("import - --json", "nothing").is(2, &[]).json()["error"].is_string());
}

#[test]
fn a_limit_is_not_a_verdict() {
    let hosts: String = (0..257).map(|host| format!("h{host} {{\"h{host}\":1}} up\n")).collect();
    run("import -", hosts).is(2, &["line 257: too many hosts; a log has at most 256"]);
}
