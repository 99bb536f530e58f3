//! The parts of a code task: the lines of its plan, and the blocks `js start` and `js solution`.

use super::entries::{Entry, unknown};
use crate::code::plan::{self, RUNS_MAX};
use crate::code::{code_in, with_code};
use crate::lines::{Intact, Lines, Part};
use crate::problem::Problem;
use crate::{Step, Task};
use interleave_analysis::fuzz::user_code::{Plan, Stage};
use interleave_scenario::diagnostic::words_of;
use interleave_scenario::limits::MAX_TEXT;
use interleave_scenario::parse::protocols_in;

/// The keys that make an exercise a code task.
pub const PLAN_KEYS: [&str; 3] = ["fault kinds", "runs", "first seed"];

/// The words after `js` for a solution that students get.
pub const SHOWN_SOLUTION: &str = "solution shown";

/// Takes a line of a code task's plan.
pub fn set(plan: &mut Plan, entry: &Entry) -> Result<(), String> {
    let words = entry.words();
    match entry.key {
        "fault kinds" => plan.stages = stages(&words)?,
        "runs" => {
            let runs = plan::runs(&words);
            plan.runs = runs.ok_or(format!("`runs` needs a whole number from 1 to {RUNS_MAX}"))?;
        }
        "first seed" => {
            plan.first_seed = words.parse().map_err(|_| "`first seed` needs a whole number")?;
        }
        "solution" => {
            return Err("put the solution of a code task into a ```js solution block".into());
        }
        key => return Err(format!("a code task has no `{key}`: random runs judge the code")),
    }
    Ok(())
}

fn stages(words: &str) -> Result<Vec<Stage>, String> {
    let (known, mut stages) = (words_of(Stage::ALL, |stage| stage.id()), Vec::new());
    for word in words.split([',', ';', ' ']).filter(|word| !word.is_empty()) {
        let stage = plan::stage(word).ok_or_else(|| unknown(word, &known))?;
        if stages.contains(&stage) {
            return Err(format!("`{word}` is listed twice"));
        }
        stages.push(stage);
    }
    if stages.is_empty() {
        Err(format!("expected some of {}", known.join(", ")))
    } else {
        Ok(stages)
    }
}

/// Returns true for a block that is code for the nodes, given the words after its fence. Beside any
/// other protocol it is text, as in earlier releases.
pub fn is_for_nodes(name: &str, role: &str, scenario: &str) -> bool {
    let is_javascript = ["js", "javascript"].iter().any(|it| it.eq_ignore_ascii_case(name));
    is_javascript && !role.is_empty() && runs_code(scenario)
}

fn runs_code(scenario: &str) -> bool {
    protocols_in(scenario).iter().any(|protocol| protocol.runs_code)
}

struct Block {
    /// The line of its fence.
    line: usize,
    code: String,
}

/// The blocks of code in the step that is being read, and the last one of the steps before.
#[derive(Default)]
pub struct CodeBlocks {
    start: Option<Block>,
    solution: Option<Block>,
    earlier: Option<Block>,
}

impl CodeBlocks {
    /// Takes a block whose fence is at `line`.
    pub fn add(&mut self, role: &str, code: String, line: usize) -> Result<(), String> {
        let block = match &*role.to_ascii_lowercase() {
            "start" => &mut self.start,
            "solution" | SHOWN_SOLUTION => &mut self.solution,
            _ => return Err(unknown(role, &["start", "solution", SHOWN_SOLUTION])),
        };
        if code.len() > MAX_TEXT {
            return Err(format!("a scenario with its code has at most {} KiB", MAX_TEXT >> 10));
        }
        match block.replace(Block { line, code }) {
            Some(first) => Err(format!("this step has its `js {role}` in line {}", first.line)),
            None => Ok(()),
        }
    }

    /// Gives a finished step its code and its solution.
    pub(super) fn finish(&mut self, step: &mut Step, lines: &mut Lines) -> Result<(), Problem> {
        let lacks_code =
            |_: &&Block| runs_code(&step.scenario) && code_in(&step.scenario).is_empty();
        if let Some(block) = self.start.as_ref().or(self.earlier.as_ref().filter(lacks_code)) {
            step.scenario = with_code(&step.scenario, &block.code);
            lines.add(Part::Code, block.line);
        }
        self.earlier = self.start.take().or(self.earlier.take());

        let Some(block) = self.solution.take() else { return Ok(()) };
        match &mut step.task {
            Task::Exercise(it) if it.is_code_task() => it.solution = vec![block.code.clone()],
            _ if lines.intact < Intact::All => {}
            _ => {
                let message = "a solution needs an `exercise` with `fault kinds` in its step";
                return Err(Problem::error(block.line, message));
            }
        }
        lines.add(Part::Task("solution"), block.line);
        self.earlier = Some(block);
        Ok(())
    }
}
