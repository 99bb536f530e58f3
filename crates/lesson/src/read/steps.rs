//! Reads the body of a lesson into steps.

use std::mem::take;
use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Tag, TagEnd};

use super::blocks::Draft;
use super::code::{self, CodeBlocks};
use super::entries::hint;
use super::fence::{Fence, Kind, is_language, split_info};
use super::front::Front;
use super::text::{self, COMMENT, Piece, inner_text};
use super::{STEPS_MAX, beats, markup, read_words, scenario};
use crate::beat::Beat;
use crate::language::Language;
use crate::lines::{Intact, Part};
use crate::problem::Problem;
use crate::{Step, Task};
use interleave_catalog::Family;
use interleave_model::types::Time;
use interleave_scenario::diagnostic::quote;
use interleave_scenario::limits::MAX_DIAGNOSTICS;
use interleave_scenario::staging::SEE;

/// The maximum number of things of its picture that a step names.
const THINGS_MAX: usize = 60;

const NO_STEP: &str = "expected a step heading first: `## …`";

/// What a body has given.
#[derive(Default)]
pub struct Body {
    pub steps: Vec<Draft>,
    /// The errors that keep the lesson from opening.
    pub refusals: Vec<Problem>,
    /// Advice, and the errors in what earlier releases have taken for text.
    pub remarks: Vec<Problem>,
}

/// The scenario of the next step.
#[derive(Default)]
struct Scenario {
    text: String,
    /// The first line in its block; 0 before the first block.
    line: usize,
    /// True if its block has an error.
    is_lost: bool,
    /// True until a step has it.
    is_new: bool,
}

struct Reader<'a> {
    source: &'a str,
    /// The line at which the source begins, and the offsets at which its lines end.
    first: usize,
    ends: Vec<usize>,
    title: &'a str,
    family: Family,
    language: &'a mut Language,
    scenario: Scenario,
    code: CodeBlocks,
    step: Option<Draft>,
    /// The text of that step. The first one also gets the text before its heading.
    text: Vec<Piece<'a>>,
    /// False if an error may have changed the time at which the step begins.
    has_time: bool,
    body: Body,
}

/// Reads the body of the lesson with this title. Its `words` blocks go to `language`.
pub fn read(front: &Front<'_>, title: &str, family: Family, language: &mut Language) -> Body {
    let source = front.body;
    let mut reader = Reader {
        source,
        first: front.body_line,
        ends: source.match_indices('\n').map(|(offset, _)| offset).collect(),
        title,
        family,
        language,
        scenario: Scenario::default(),
        code: CodeBlocks::default(),
        step: None,
        text: Vec::new(),
        has_time: true,
        body: Body::default(),
    };
    let mut pieces = text::parse(source).into_iter();
    while let Some(piece) = pieces.next() {
        if reader.body.steps.len() == STEPS_MAX || reader.body.refusals.len() > MAX_DIAGNOSTICS {
            break;
        }
        reader.take(piece, &mut pieces);
    }
    reader.finish_step();
    reader.leave_scenario();
    reader.body
}

impl<'a> Reader<'a> {
    /// Reads a piece, and of the `rest` all that belongs to it.
    fn take(&mut self, piece: Piece<'a>, rest: &mut std::vec::IntoIter<Piece<'a>>) {
        let (event, range) = &piece;
        let line = self.line_of(range.start);
        let written = match (event, rest.as_slice()) {
            (Event::Start(Tag::HtmlBlock), [(Event::Html(html), _), ..]) => html.to_string(),
            (Event::Start(Tag::Paragraph), _) => {
                text::without_comments(&self.source[range.clone()])
            }
            _ => String::new(),
        };
        if let Some(kind) = Kind::unfenced(&written) {
            inner_text(rest);
            return self.leave_out_unfenced(kind, line);
        }

        match event {
            Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }) => {
                self.begin_step(inner_text(rest).trim().to_string(), line);
            }
            // The page shows the title anyway.
            Event::Start(Tag::Heading { level: HeadingLevel::H1, .. })
                if self.step.is_none()
                    && matches!(rest.as_slice(), [(Event::Text(text), _), (Event::End(_), _), ..]
                        if **text == *self.title) =>
            {
                inner_text(rest);
            }
            Event::Start(Tag::HtmlBlock) if written.ends_with(COMMENT) => {
                inner_text(rest);
                let message = "this comment has no end: `-->`";
                self.body.remarks.push(Problem::error(line, message));
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                self.fenced(info, inner_text(rest), range.clone());
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => {
                self.indented(inner_text(rest), range.clone());
            }
            _ => {
                if let Some(advice) = text::advice(&piece, self.source) {
                    self.advise(line, advice);
                }
                self.show(piece);
            }
        }
    }

    fn indented(&mut self, content: String, range: Range<usize>) {
        let line = self.line_of(range.start);
        if content.starts_with(COMMENT) && text::without_comments(&content).trim().is_empty() {
            return;
        }
        if let Some(kind) = Kind::unfenced(&content) {
            return self.leave_out_unfenced(kind, line);
        }
        if let Some(place) = content.lines().position(|line| line.starts_with("## ")) {
            self.advise(line + place, "this line is indented, so it is code and begins no step");
        }
        self.show_code(content, range);
    }

    fn fenced(&mut self, info: &str, content: String, range: Range<usize>) {
        let line = self.line_of(range.start);
        let (name, more) = split_info(info);
        let kind = Kind::named(name);
        // Earlier releases have shown every other block as code, so its lesson must still open.
        let refuses = kind.is_some_and(|kind| kind.name() == info);
        if let Some(next) = self.overrun(kind, &content, range.clone()) {
            let message =
                format!("this block has no end: add its fence before line {}", line + next);
            self.leave_out(
                kind,
                Problem::error(line, message),
                refuses && kind != Some(Kind::Scenario),
            );
            return;
        }

        if code::is_for_nodes(name, more, &self.scenario.text) {
            return self.code_block(more, content, line);
        }
        let Some(kind) = kind else { return self.other_block(name, content, range) };
        let is_named = kind == Kind::Scenario && content.trim().is_empty();
        if !more.is_empty() && !is_named {
            self.advise(line, format!("{} after the name of the block is not used", quote(more)));
        }
        let problems = match kind {
            Kind::Words => read_words(&content, line + 1, self.language),
            Kind::Scenario if is_named => return self.begin_scenario(more, line),
            Kind::Scenario => return self.begin_scenario(&content, line + 1),
            _ => self.step_block(kind, &content, line, refuses),
        };
        for problem in problems {
            self.report(problem, refuses && kind != Kind::Words);
        }
    }

    /// Returns the line of a block, from 1, that shows that it should have ended before: the fence of
    /// another block, or the heading of a step.
    fn overrun(&self, kind: Option<Kind>, content: &str, range: Range<usize>) -> Option<usize> {
        let mut fences = self.source[range].lines().map(|it| Fence::of(it.trim_start_matches('>')));
        let opening = fences.next()??;
        let is_closed = fences.next_back().flatten().is_some_and(|last| last.closes(opening));
        let has_keys = kind.is_some_and(|kind| !kind.keys().is_empty());
        let begins_block = |line: &str| {
            Fence::of(line)
                .is_some_and(|it| it.kind().is_some() && it.marks.starts_with(opening.marks))
        };
        // A scenario takes a fence for a comment.
        let is_comment =
            kind == Some(Kind::Scenario) && !content.lines().any(|line| line.starts_with("## "));
        if is_comment || is_closed && !content.lines().any(begins_block) {
            return None;
        }
        // In a scenario or in code that ends with the file, it may be a comment.
        let is_heading = |line: &str| line.starts_with("## ") && (is_closed || has_keys);
        Some(1 + content.lines().position(|line| begins_block(line) || is_heading(line))?)
    }

    fn code_block(&mut self, role: &str, code: String, line: usize) {
        let added = match self.scenario.is_new {
            true => Err(NO_STEP.to_string()),
            false => self.code.add(role, code, line),
        };
        if let Err(message) = added {
            self.leave_out(Some(Kind::Stage), Problem::error(line, message), true);
        }
    }

    /// Shows a block as code, unless it has the lines of a task.
    fn other_block(&mut self, name: &str, content: String, range: Range<usize>) {
        let line = self.line_of(range.start);
        let meant = Kind::meant_by(name, &content);
        let what = match name {
            "" => "this block has no name".to_string(),
            _ => format!("unknown block {}", quote(name)),
        };
        let guess = hint(meant.map(Kind::name));
        if Kind::is_task_in(name, &content) {
            let message = format!("{what}{guess} To show it as code, name it `text`");
            return self.leave_out(meant, Problem::error(line, message), false);
        }
        let is_closed = self.source[range.clone()]
            .lines()
            .skip(1)
            .any(|it| Fence::of(it.trim_start_matches('>')).is_some());
        if !is_closed {
            self.advise(line, "this block has no end, so readers see the rest of the file as code");
        } else if meant.is_some() {
            self.advise(
                line,
                format!("{what}{guess} Readers see it as code; if they should, name it `text`"),
            );
        } else if !is_language(name) {
            self.advise(
                line,
                format!("{what}: readers see it as code; if they should, name it `text`"),
            );
        }
        self.show_code(content, range);
    }

    fn leave_out_unfenced(&mut self, kind: Kind, line: usize) {
        let name = kind.name();
        let message =
            format!("these lines belong into a block: put ```{name} above and ``` below them");
        self.leave_out(Some(kind), Problem::error(line, message), false);
    }

    /// Reports a block that cannot be read. Readers never see it, because it may have the answers.
    fn leave_out(&mut self, kind: Option<Kind>, error: Problem, refuses: bool) {
        let is_scenario = kind == Some(Kind::Scenario);
        self.report(error, refuses || is_scenario && self.scenario.text.is_empty());
        match &mut self.step {
            _ if is_scenario => self.scenario.is_lost = true,
            Some(step) if kind == Some(Kind::Stage) => step.spoil(Intact::Scenario),
            Some(step) if kind != Some(Kind::Words) => step.spoil(Intact::Stage),
            _ => {}
        }
    }

    fn step_block(
        &mut self,
        kind: Kind,
        content: &str,
        line: usize,
        refuses: bool,
    ) -> Vec<Problem> {
        let Some(draft) = &mut self.step else {
            self.has_time = false;
            return vec![Problem::error(line, NO_STEP)];
        };
        let mut problems = draft.read(kind, content, line);
        if self.scenario.is_new {
            problems.push(misplaced(&self.scenario, &draft.step));
            draft.spoil(Intact::Nothing);
        }
        if !refuses && kind != Kind::Stage && problems.iter().any(|problem| problem.is_error) {
            draft.step.task = Task::Read;
        }
        problems
    }

    fn begin_scenario(&mut self, block: &str, line: usize) {
        self.leave_scenario();
        let read = scenario::read(block, line).map_err(|error| self.body.refusals.push(error));
        let (is_lost, text) = (read.is_err(), read.unwrap_or_default());
        self.scenario = Scenario { text, line, is_lost, is_new: true };
    }

    fn leave_scenario(&mut self) {
        let Scenario { line, is_new, .. } = self.scenario;
        if is_new && self.body.refusals.is_empty() {
            let advice = "no step has this scenario; put it above the heading of its first step";
            self.advise(line - 1, advice);
        }
    }

    fn begin_step(&mut self, title: String, line: usize) {
        self.finish_step();
        if self.body.steps.len() == STEPS_MAX {
            let message = format!("a lesson has at most {STEPS_MAX} steps");
            return self.body.refusals.push(Problem::error(line, message));
        }
        let is_new = take(&mut self.scenario.is_new);
        // A problem has a run of its own, after which the one before it goes on.
        let is_earlier = |it: &&Draft| it.step.scenario_line == self.scenario.line;
        let before = self.body.steps.iter().rfind(is_earlier).filter(|_| !is_new);
        if !self.body.steps.is_empty() {
            self.has_time = before.is_none_or(|before| before.lines.intact == Intact::All);
        }
        let step = Step {
            title,
            html: String::new(),
            scenario: self.scenario.text.clone(),
            at: before.map_or(0, |before| end_of(&before.step)),
            play_to: None,
            task: Task::Read,
            facts: Vec::new(),
            scenario_line: self.scenario.line,
            is_lenient: false,
            line,
        };
        let mut draft = Draft::new(step, self.family);
        if self.scenario.is_lost {
            draft.spoil(Intact::Nothing);
        }
        self.step = Some(draft);
    }

    fn finish_step(&mut self) {
        let Some(mut draft) = self.step.take() else { return };
        self.body.refusals.extend(self.code.finish(&mut draft.step, &mut draft.lines).err());
        let text = take(&mut self.text);
        if !draft.direction.is_told() {
            self.plain_text(&mut draft, text);
        } else {
            let line = text.first().map_or(0, |(_, range)| self.line_of(range.start));
            let mut lead = Beat { line, ..Beat::default() };
            let events = text.into_iter().map(|(event, _)| text::demoted(event));
            lead.html = markup::html(events, Some(self.family), Some(&mut lead.marks));
            if let Err(error) = beats::finish(&mut draft, lead) {
                self.body.refusals.push(error);
                draft.spoil(Intact::Nothing);
            }
        }

        let [at, play_to] =
            ["at", "play to"].map(|it| draft.lines.of(Part::Stage(it)).last().copied());
        if at.is_none() && !self.has_time {
            draft.spoil(Intact::Scenario);
        }
        let Draft { step, direction, .. } = &draft;
        let marked = direction.all_marks().map(|mark| mark.things.split(',').count());
        let ordered = direction.orders.len() + direction.withheld.len();
        let error = if ordered + marked.sum::<usize>() > THINGS_MAX {
            let message = format!("a step shows, hides and marks at most {THINGS_MAX} things");
            Some(Problem::error(step.line, message))
        } else if step.scenario.is_empty() && self.scenario.is_new {
            Some(misplaced(&self.scenario, step))
        } else if step.scenario.is_empty()
            && !self.scenario.is_lost
            && draft.lines.intact > Intact::Nothing
        {
            // One such error is enough.
            self.scenario.is_lost = true;
            Some(Problem::error(step.line, "there is no ```scenario block before this step"))
        } else {
            let line = play_to.filter(|_| step.rests_at() < step.at);
            line.map(|line| Problem::error(line, "the run cannot play to a time before it begins"))
        };
        if let Some(error) = error {
            self.body.refusals.push(error);
            draft.spoil(Intact::Nothing);
        }
        self.body.steps.push(draft);
    }

    /// Gives a step without beats its text.
    fn plain_text(&self, draft: &mut Draft, text: Vec<Piece<'a>>) {
        for (event, range) in &text {
            if matches!(event, Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with(SEE))
            {
                draft.lines.add(Part::Mark, self.line_of(range.start));
            }
        }
        let events = text.into_iter().map(|(event, _)| text::demoted(event));
        draft.step.html = markup::html(events, Some(self.family), Some(&mut draft.direction.marks));
    }

    fn show_code(&mut self, code: String, range: Range<usize>) {
        let start = Event::Start(Tag::CodeBlock(CodeBlockKind::Indented));
        for event in [start, Event::Text(code.into()), Event::End(TagEnd::CodeBlock)] {
            self.show((event, range.clone()));
        }
    }

    fn show(&mut self, piece: Piece<'a>) {
        let (event, range) = &piece;
        let follows_scenario = self.step.is_some()
            && self.scenario.is_new
            && matches!(event, Event::Start(_))
            && self
                .text
                .last()
                .is_none_or(|(_, last)| self.line_of(last.start) < self.scenario.line);
        if follows_scenario {
            let advice = "readers see this text in the step above, beside the earlier scenario; \
                          a scenario begins at the next heading";
            self.advise(self.line_of(range.start), advice);
        }
        self.text.push(piece);
    }

    fn report(&mut self, problem: Problem, refuses: bool) {
        let Body { refusals, remarks, .. } = &mut self.body;
        if refuses && problem.is_error { refusals } else { remarks }.push(problem);
    }

    fn advise(&mut self, line: usize, message: impl Into<String>) {
        self.body.remarks.push(Problem::advice(line, message));
    }

    fn line_of(&self, offset: usize) -> usize {
        self.first + self.ends.partition_point(|end| *end < offset)
    }
}

/// The error of a scenario that stands in the step which it is meant for.
fn misplaced(scenario: &Scenario, step: &Step) -> Problem {
    let heading = step.line;
    let message = format!(
        "a scenario stands between two steps; move it above the heading in line {heading}, \
         or begin a step after it"
    );
    Problem::error(scenario.line - 1, message)
}

/// The time of the run at the end of a step, where the next step continues.
fn end_of(step: &Step) -> Time {
    match &step.task {
        Task::Predict(prediction) => prediction.until,
        _ => step.rests_at(),
    }
}
