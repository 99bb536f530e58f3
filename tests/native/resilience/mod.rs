//! Goals, the breaking point, and single faults.

mod aftermath;
mod breaking_point;
mod chance;
mod goals;
mod single_faults;
mod sustained;

use std::process::Output;

use serde_json::Value;

use crate::scenario_cli::{interleave_with, out};

/// The head of a design whose network takes almost no time.
const DESIGN: &str = "design\nnetwork delay=50us\nusers Users";

/// Gives a command some lines of a scenario.
fn ask(command: &str, lines: &str, options: &[&str]) -> Output {
    let text = format!("interleave 1\n{lines}\n");
    interleave_with(&[&[command, "-"], options].concat(), text.as_bytes())
}

/// The answer of a command as JSON, and its exit code.
fn answer(command: &str, lines: &str, options: &[&str]) -> (Value, i32) {
    let output = ask(command, lines, &[options, &["--json"]].concat());
    let json: Value = serde_json::from_str(&out(&output)).expect("JSON");
    assert!(json["error"].is_null(), "{json}");
    (json, output.status.code().expect("an exit code"))
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("{value} is no text"))
}

fn rate(run: &Value) -> f64 {
    run["rate"].as_f64().unwrap_or_else(|| panic!("{run} has no rate"))
}

fn faults(json: &Value) -> &[Value] {
    json["lanes"][0]["faults"].as_array().expect("faults")
}

/// The first fault of a node, a part or a region.
fn about<'a>(json: &'a Value, name: &str) -> &'a Value {
    let fault = faults(json).iter().find(|fault| fault["name"] == name);
    fault.unwrap_or_else(|| panic!("no fault of {name}"))
}

/// The words of the broken goals of a run.
fn broken(goals: &Value) -> Vec<&str> {
    let goals = goals.as_array().expect("goals").iter();
    goals.filter(|goal| goal["holds"] == false).map(|goal| text(&goal["goal"])).collect()
}

/// The exit code of `check` for the link of a run.
fn checked(run: &Value) -> Option<i32> {
    interleave_with(&["check", text(&run["link"])], b"").status.code()
}
