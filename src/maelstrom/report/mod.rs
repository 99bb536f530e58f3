//! The report of a test: one HTML file without scripts, with the verdict, the space-time diagram, the
//! clients' history and the logs.

mod diagram;
mod story;

use maud::{DOCTYPE, Markup, PreEscaped, html};

use super::driver::Tested;
use crate::draw::{Colour, Theme, svg};
use crate::protocols::blocks::phrases::counted;
use crate::sim::session::{Call, Outcome, Session};
use crate::types::Time;
pub use diagram::DOTS;
use story::seconds;
pub use story::{Echo, LOG_LINES, Story};

/// The rows of the history in one fold, and the most folds.
pub const ROWS: usize = 500;
pub const FOLDS: usize = 100;
/// A run with no more actions opens the sheets of all, and a log with no more lines is open.
const FEW_ACTIONS: usize = 12;
const FEW_LINES: usize = 30;

struct Report<'a> {
    tested: &'a Tested,
    story: Story,
    calls: Vec<Call>,
    /// The sheets of the diagram that are drawn, in their order.
    sheets: Vec<usize>,
}

/// Returns the file. It begins with the verdict, such as `Failed`, and the lines that explain it.
pub fn html(tested: &Tested, story: Story, verdict: &str, lines: &[String]) -> String {
    let mut calls = tested.run.calls();
    calls.retain(|it| it.attempts > 0 && story.failed_at.is_none_or(|step| it.called_step <= step));
    calls.sort_by_key(|call| call.called_step);
    let cause = story.cause().map(|cause| cause.step);
    let sheets = story.diagram.chosen(story.faults.iter().map(|(step, ..)| *step).chain(cause));
    let moments = [("The likely cause", cause), ("The failure", cause.and(story.failed_at))];
    let moments = moments.map(|(name, step)| Some((name, story.diagram.sheet_of(step?) + 1)));
    let mut report = Report { tested, story, calls, sheets };
    let title = format!("{verdict}: {}", tested.scenario.title);
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'";
                title { (title) }
                style { (PreEscaped(colours())) (PreEscaped(include_str!("report.css"))) }
            }
            body {
                header class=(verdict.to_lowercase()) {
                    h1 { (title) }
                    @for line in lines { p { (with_code(line)) } }
                    @if let Some(last) = tested.last_lines() {
                        p { (last.heading()) }
                        pre.rows tabindex="0" { (last.lines.join("\n")) }
                    }
                }
                nav {
                    @for (name, sheet) in moments.into_iter().flatten() { a href={ "#sheet-" (sheet) } { (name) } }
                    a href="#diagram" { "Diagram" } a href="#history" { "History" } a href="#logs" { "Logs" }
                }
                main { (report.diagram()) (report.history()) (report.logs()) }
            }
        }
    };
    page.into_string()
}

/// Marks what stands between backticks as code.
fn with_code(line: &str) -> Markup {
    html! {
        @for (place, piece) in line.split('`').enumerate() {
            @if place % 2 == 1 { code { (piece) } } @else { (piece) }
        }
    }
}

/// The colours of drawings as variables, for both themes.
fn colours() -> String {
    let [light, dark] = [Theme::Light, Theme::Dark].map(|theme| {
        String::from_iter(
            Colour::ALL.iter().map(|it| format!("--{}:{};", it.variable(), it.value(theme))),
        )
    });
    format!(":root{{{light}}}@media (prefers-color-scheme:dark){{:root{{{dark}}}}}")
}

impl Report<'_> {
    fn diagram(&mut self) -> Markup {
        let cause = self.story.cause().map(|cause| cause.step);
        let Story { diagram, faults, failed_at, .. } = &mut self.story;
        let actions =
            faults.iter().map(|it| it.0).chain(self.calls.iter().map(|it| it.called_step));
        let is_short = faults.len() + self.calls.len() <= FEW_ACTIONS;
        // The first open sheet is that of the cause.
        let shown = actions.filter(|step| is_short && Some(*step) > cause);
        let shown = shown.chain(cause).chain([failed_at.unwrap_or(0)]);
        let shown = Vec::from_iter(shown.map(|step| diagram.sheet_of(step)));
        let (open, folded): (Vec<usize>, _) = self.sheets.iter().partition(|it| shown.contains(it));
        let all = diagram.sheets();
        let mut figure = |sheet: usize| {
            let [from, to] = diagram.span(sheet).map(seconds);
            html! {
                figure id={ "sheet-" (sheet + 1) } {
                    @if all > 1 { figcaption { "Sheet " (sheet + 1) " of " (all) ": " (from) " to " (to) " s" } }
                    div tabindex="0" { (PreEscaped(svg::write(&diagram.draw(sheet), Theme::Page))) }
                }
            }
        };
        html! {
            h2 #diagram { "Space-time diagram" }
            p.hint { "Time runs to the right, one step for each event. An arrow is a message, and one that ends in a cross is lost." }
            @for sheet in open { (figure(sheet)) }
            @if !folded.is_empty() {
                details {
                    summary {
                        (counted(folded.len() as u64, "other sheet"))
                        @if self.sheets.len() < all { " of " (all) ": those nearest to the start, the faults and the end" }
                    }
                    @for sheet in folded { (figure(sheet)) }
                }
            }
        }
    }

    fn history(&self) -> Markup {
        let calls =
            self.calls.iter().map(|call| (call.called_step, call.called_at, self.call(call)));
        let faults = self.story.faults.iter().map(|(step, at, words)| {
            (*step, *at, html! { tr.fault { (self.time(*step, *at)) td colspan="5" { (words) } } })
        });
        let mut rows = Vec::from_iter(calls.chain(faults));
        rows.sort_by_key(|(step, ..)| *step);
        let (left_out, rows) = rows.split_at(rows.len().saturating_sub(ROWS * FOLDS));
        html! {
            h2 #history { "History of the clients" }
            @if rows.is_empty() { p.hint { "No request was sent." } }
            @if !left_out.is_empty() { p.hint { "The first " (left_out.len()) " rows are left out." } }
            @for (from_end, rows) in rows.rchunks(ROWS).enumerate().rev() {
                details open[from_end == 0] {
                    summary { (seconds(rows[0].1)) " to " (seconds(rows[rows.len() - 1].1)) " s" }
                    div.rows tabindex="0" { table {
                        tr { @for name in ["sent (s)", "client", "node", "request", "answer", "ended (s)"] { th { (name) } } }
                        @for (.., row) in rows { (row) }
                    } }
                }
            }
        }
    }

    fn call(&self, call: &Call) -> Markup {
        let (class, answer, end) = match &call.outcome {
            Outcome::Done { out, at, .. } => (None, out.clone(), Some(*at)),
            Outcome::Refused { why, at } => (Some("hint"), format!("refused: {why}"), Some(*at)),
            Outcome::Unknown { at } => (Some("hint"), "outcome unknown".to_string(), Some(*at)),
            Outcome::Open => (Some("hint"), "still waiting".to_string(), None),
        };
        // What only the whole history shows belongs to no single call.
        let violation = self.tested.violation.as_ref().filter(|_| self.story.failed_at.is_some());
        let is_wrong = violation.is_some_and(|it| Some(it.at) == end);
        html! {
            tr class=[is_wrong.then_some("wrong").or(class)] {
                (self.time(call.called_step, call.called_at))
                @for node in [call.client, self.tested.server_of(call.client)] { td { (self.story.cast.name(node)) } }
                td { (call.op) }
                td { (answer) @if is_wrong { " ← the failure" } }
                td { (end.map(seconds).unwrap_or_default()) }
            }
        }
    }

    /// A cell that leads to the sheet of its event.
    fn time(&self, step: u64, at: Time) -> Markup {
        let sheet = self.story.diagram.sheet_of(step);
        html! {
            td {
                @if self.sheets.binary_search(&sheet).is_ok() {
                    a href={ "#sheet-" (sheet + 1) } { (seconds(at)) }
                } @else {
                    (seconds(at))
                }
            }
        }
    }

    fn logs(&self) -> Markup {
        let mut logs = Vec::from_iter(self.tested.run.names().servers().zip(&self.story.logs));
        logs.rotate_right(1);
        html! {
            h2 #logs { "Logs" }
            p.hint { "What each node wrote to standard error, with the time of the run in seconds." }
            @for (node, log) in logs {
                @let kept = log.first.len() + log.last.len();
                details open[(1..=FEW_LINES).contains(&kept)] {
                    summary { (self.story.cast.name(node)) ": " (counted(kept as u64 + log.left_out, "line")) }
                    pre.rows tabindex="0" {
                        @for line in &log.first { (line) }
                        @if log.left_out > 0 { b { (log.left_out) " lines are left out; --log-stderr prints all.\n" } }
                        @for line in &log.last { (line) }
                    }
                }
            }
        }
    }
}
