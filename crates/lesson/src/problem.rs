//! Errors and advice for the author of a lesson.

use std::fmt;

use interleave_scenario::Unsupported;

/// Something that is wrong with a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The line that is wrong or, if no single one is, that of its block or of the step's heading.
    pub line: usize,
    /// False if the step works, but could teach better.
    pub is_error: bool,
    /// True for advice about a check that has come to no result.
    pub is_undecided: bool,
    /// What is wrong.
    pub message: String,
}

impl Problem {
    #[doc(hidden)]
    pub fn error(line: usize, message: impl Into<String>) -> Problem {
        Problem { line, is_error: true, is_undecided: false, message: message.into() }
    }

    pub(super) fn advice(line: usize, message: impl Into<String>) -> Problem {
        Problem { line, is_error: false, is_undecided: false, message: message.into() }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = if self.is_error { "" } else { "advice: " };
        write!(f, "line {}: {kind}{}", self.line, self.message)
    }
}

/// Sorts problems by line, and keeps one of those that are equal. Steps share their scenario, and with
/// it its errors.
pub(super) fn by_line(mut problems: Vec<Problem>) -> Vec<Problem> {
    problems.sort_by_key(|problem| problem.line);
    let mut distinct: Vec<Problem> = Vec::new();
    for problem in problems {
        let mut in_line = distinct.iter().rev().take_while(|known| known.line == problem.line);
        if !in_line.any(|known| *known == problem) {
            distinct.push(problem);
        }
    }
    distinct
}

/// Returns the error of a released function. It names the `successor` that reads the file.
pub(super) fn refusal(unsupported: &Unsupported, successor: &str) -> Problem {
    let message = unsupported.refusal(successor).message;
    Problem::error(unsupported.line as usize, message)
}
