//! Real processes: their report, their pauses, and their end.

use std::process::Stdio;
use std::time::Duration;
use std::{fs, thread};

use rustix::process::{Pid, Signal, kill_process, test_kill_process};

use super::nodes::{Form, go, python, rust, source};
use super::{Desk, says};

const ID: &str = r#"reply "\"type\":\"generate_ok\",\"id\":\"$src $id\"""#;

fn listed(desk: &Desk) -> Vec<Pid> {
    let text = fs::read_to_string(desk.path("pids")).unwrap_or_default();
    text.split_whitespace().filter_map(|word| Pid::from_raw(word.parse().ok()?)).collect()
}

#[track_caller]
fn all_have_ended(desk: &Desk, least: usize) {
    let pids = listed(desk);
    assert!(pids.len() >= least, "{pids:?}");
    assert!(pids.iter().all(|pid| test_kill_process(*pid).is_err()), "{pids:?}");
}

/// The diagram comes from a playback, which must arrive at the same violation.
#[test]
fn the_report_shows_the_run_that_does_not_repeat() {
    let Some(program) = rust(Form::Process) else { return };
    let desk = Desk::new();
    let flags = "-w unique-ids --rate 500 --nemesis crash,pause,partition --nemesis-interval 1 --time-limit 30 unique-ids wrong";
    let printed = String::from_utf8(desk.tester(program, flags).output().unwrap().stdout).unwrap();
    says(
        &printed,
        "Failed: unique-ids*a second time*does not repeat*Report: store/unique-ids.html",
    );
    says(
        &desk.read(&"store/unique-ids.html".into()),
        "does not repeat*<svg*>the failure<*</svg>*← the failure*Logs",
    );
    assert_eq!(fs::read_dir(desk.path("store")).unwrap().count(), 1);
}

/// The first partition loses a number. Which one depends on the machine, and later faults come too late.
#[test]
fn the_report_of_a_lost_number_opens_at_the_fault_that_has_lost_it() {
    let Some(_) = python() else { return };
    let desk = Desk::new();
    let flags = "-w broadcast --node-count 2 --time-limit 5 --rate 100 --nemesis partition --nemesis-interval 1 --settle 3";
    let output = desk.tester(&source("python/lossy_broadcast.py"), flags).output().unwrap();
    let printed = String::from_utf8(output.stdout).unwrap();
    says(
        &printed,
        "Before that: *acknowledges *“copy * is lost at *, in the partition that began at ",
    );
    says(&printed, "2 nodes, * partitions");

    let report = desk.read(&"store/broadcast.html".into());
    let after = |text: &str, start: &str| text.split_once(start).expect(start).1.to_string();
    let began = after(&printed, "that began at ");
    let first_fault = after(&after(&after(&report, "<tr class=\"fault\">"), "<a "), ">");
    let number = |text: &str| text.split([' ', '<']).next().unwrap().parse::<f64>().unwrap();
    assert!((number(&began) - number(&first_fault)).abs() < 0.002, "{printed}");
    let first_sheet = after(&report, "<figure");
    says(first_sheet.split_once("</figure>").unwrap().0, ">likely cause");
    says(&report, ">The likely cause</a>*>The failure</a>");
}

#[test]
fn a_pause_stops_the_process() {
    let desk = Desk::new();
    let node = desk.script(&format!("trap 'exit 7' CONT; {ID}"));
    says(
        &desk.test(
            &node,
            "-w unique-ids --node-count 1 --nemesis pause --nemesis-interval 1 --time-limit 30",
        )["because"],
        "code 7",
    );
}

#[test]
fn stubborn_processes_and_their_children_end_with_the_command() {
    let Some(program) = python() else { return };
    for signal in [None, Some(Signal::INT), Some(Signal::TERM), Some(Signal::HUP)] {
        let (desk, seconds) = (Desk::new(), if signal.is_some() { 100 } else { 1 });
        let flags = format!(
            "-w echo --time-limit {seconds} --nemesis pause,crash --nemesis-interval 0.5 stubborn"
        );
        let mut tester = desk
            .tester(&program, &flags)
            .arg(desk.path("pids"))
            .stdout(Stdio::null())
            .spawn()
            .unwrap();
        while listed(&desk).len() < 6 && tester.try_wait().unwrap().is_none() {
            thread::sleep(Duration::from_millis(20));
        }
        signal.inspect(|signal| kill_process(Pid::from_child(&tester), *signal).unwrap());
        assert_eq!(tester.wait().unwrap().code() == Some(130), signal.is_some());
        all_have_ended(&desk, 6);
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_daemon_ends_too() {
    let desk = Desk::new();
    let node = desk.script(r#"setsid sleep 100 & echo $! >> "${0%/*}/pids"; sleep 1; exit 1"#);
    says(&desk.test(&node, "-w echo")["because"], "exited with code 1");
    all_have_ended(&desk, 1);
}

#[test]
fn a_failure_names_the_weak_service() {
    let Some(program) = go(Form::Process) else { return };
    let desk = Desk::new();
    let result = desk.test(program, "-w lin-kv --time-limit 20 lin-kv wrong");
    says(&desk.read(&result["report"]), "The nodes use seq-kv");
}
