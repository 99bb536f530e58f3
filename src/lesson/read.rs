//! Reads a lesson from its Markdown file.
//!
//! Front matter between lines of `---` has `key: value` lines. Every heading of the second level
//! begins a step. Fenced blocks say what the stage does and what the reader is asked: `scenario`,
//! `stage`, `predict`, `exercise`, `explore`. Everything else is text.

use pulldown_cmark::{
    CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd, TextMergeStream, html,
};

use super::definitions::explain;
use super::{Answers, Choice, Exercise, Lesson, Next, Prediction, Step, Suggestion, Task};
use crate::protocols::{self, Family};
use crate::scenario::units::read_time;
use crate::types::Time;

/// Returns the lesson that a file holds. The error names the line, and what was expected there.
pub fn read(id: &str, text: &str) -> Result<Lesson, String> {
    let (head, body, first) = split_head(text)?;
    let about = head.iter().find(|(_, key, _)| *key == "about");
    let family = match about.map(|(line, _, id)| (line, protocols::find(id))) {
        Some((_, Some(entry))) => entry.family,
        Some((line, None)) => return Err(at(*line, "`about` needs the id of a protocol")),
        None => return Err(at(1, "the front matter has no `about`")),
    };
    let mut lesson = Lesson {
        id: id.to_string(),
        title: String::new(),
        question: String::new(),
        topic: String::new(),
        about: String::new(),
        minutes: 0,
        description: String::new(),
        search: Vec::new(),
        next: None,
        steps: read_steps(body, first, family)?,
    };
    for (line, key, value) in head {
        match key {
            "title" => lesson.title = value.to_string(),
            "question" => lesson.question = value.to_string(),
            "topic" => lesson.topic = value.to_string(),
            "about" => lesson.about = value.to_string(),
            "description" => lesson.description = value.to_string(),
            "minutes" => {
                lesson.minutes =
                    value.parse().map_err(|_| at(line, "minutes needs a whole number"))?
            }
            "search" => {
                lesson.search = value.split(',').map(|word| word.trim().to_string()).collect()
            }
            "next" => {
                // `library::all` knows the question.
                lesson.next = Some(Next { id: value.to_string(), question: String::new() })
            }
            _ => return Err(at(line, &unknown(key, HEAD))),
        }
    }
    let needed =
        [&lesson.title, &lesson.question, &lesson.topic, &lesson.about, &lesson.description];
    match needed.iter().position(|value| value.is_empty()) {
        Some(place) => Err(at(1, &format!("the front matter has no `{}`", HEAD[place]))),
        None if lesson.steps.is_empty() => {
            Err(at(first, "a lesson needs a step: a heading `## …`"))
        }
        None => Ok(lesson),
    }
}

const HEAD: &[&str] =
    &["title", "question", "topic", "about", "description", "minutes", "search", "next"];

fn at(line: usize, message: &str) -> String {
    format!("line {line}: {message}")
}

fn unknown(key: &str, known: &[&str]) -> String {
    format!("`{key}` is not known here; expected {}", known.join(", "))
}

/// A line `key: value` with its number.
type Entry<'a> = (usize, &'a str, &'a str);

/// Splits off the front matter, and returns the line at which the text begins.
fn split_head(text: &str) -> Result<(Vec<Entry<'_>>, &str, usize), String> {
    let rest =
        text.strip_prefix("---\n").ok_or_else(|| at(1, "expected `---` and the front matter"))?;
    let (head, body) =
        rest.split_once("\n---\n").ok_or_else(|| at(1, "the front matter has no end: `---`"))?;
    let lines = head.lines().count();
    Ok((entries(head, 2)?, body, lines + 3))
}

fn entries(block: &str, first: usize) -> Result<Vec<Entry<'_>>, String> {
    let lines = block.lines().enumerate().filter(|(_, line)| !line.trim().is_empty());
    let entries = lines.map(|(place, line)| {
        let (key, value) =
            line.split_once(':').ok_or_else(|| at(first + place, "expected `key: value`"))?;
        Ok((first + place, key.trim(), value.trim()))
    });
    entries.collect()
}

/// The step that is being parsed.
struct Draft {
    step: Step,
    line: usize,
}

fn read_steps(body: &str, first: usize, family: Family) -> Result<Vec<Step>, String> {
    let line_of = |offset: usize| first + body[..offset].matches('\n').count();
    let mut scenario = String::new();
    let mut steps: Vec<Step> = Vec::new();
    let mut draft: Option<Draft> = None;
    let mut begin = 0;
    let mut text: Vec<Event<'_>> = Vec::new();
    let mut events = Parser::new_ext(body, Options::empty()).into_offset_iter();
    while let Some((event, range)) = events.next() {
        match event {
            Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }) => {
                begin = finish(&mut steps, draft.take(), &mut text, &scenario, family)?
                    .unwrap_or(begin);
                let mut title = String::new();
                for (event, _) in events.by_ref() {
                    match event {
                        Event::End(TagEnd::Heading(_)) => break,
                        Event::Text(part) | Event::Code(part) => title.push_str(&part),
                        _ => {}
                    }
                }
                let step = Step {
                    title,
                    html: String::new(),
                    scenario: String::new(),
                    at: begin,
                    play_to: None,
                    task: Task::Read,
                };
                draft = Some(Draft { step, line: line_of(range.start) });
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(kind)))
                if KINDS.contains(&&*kind) =>
            {
                let mut block = String::new();
                for (event, _) in events.by_ref() {
                    match event {
                        Event::End(TagEnd::CodeBlock) => break,
                        Event::Text(part) => block.push_str(&part),
                        _ => {}
                    }
                }
                let line = line_of(range.start) + 1;
                if &*kind == "scenario" {
                    // It ends the step before it, and the next one begins at its start.
                    finish(&mut steps, draft.take(), &mut text, &scenario, family)?;
                    scenario = block;
                    begin = 0;
                    continue;
                }
                let draft = draft.as_mut();
                let draft =
                    draft.ok_or_else(|| at(line, "expected a step heading first: `## …`"))?;
                read_block(&mut draft.step, &kind, &block, line, family)?;
            }
            event if draft.is_some() => text.push(event),
            _ => {}
        }
    }
    finish(&mut steps, draft, &mut text, &scenario, family)?;
    Ok(steps)
}

const KINDS: &[&str] = &["scenario", "stage", "predict", "exercise", "explore"];

/// The time of the run at the end of a step, where the next step continues.
fn end_of(step: &Step) -> Time {
    match &step.task {
        Task::Predict(prediction) => prediction.until,
        _ => step.play_to.unwrap_or(step.at),
    }
}

/// Adds a finished step, and returns the time of the run after it.
fn finish(
    steps: &mut Vec<Step>,
    draft: Option<Draft>,
    text: &mut Vec<Event<'_>>,
    scenario: &str,
    family: Family,
) -> Result<Option<Time>, String> {
    let Some(Draft { mut step, line }) = draft else { return Ok(None) };
    html::push_html(&mut step.html, explain(TextMergeStream::new(text.drain(..)), family));
    if scenario.is_empty() {
        return Err(at(line, "there is no ```scenario block before the end of this step"));
    }
    step.scenario = scenario.to_string();
    if step.play_to.is_some_and(|to| to < step.at) {
        return Err(at(line, "the run cannot play to a time before it begins"));
    }
    let end = end_of(&step);
    steps.push(step);
    Ok(Some(end))
}

fn read_block(
    step: &mut Step,
    kind: &str,
    block: &str,
    line: usize,
    family: Family,
) -> Result<(), String> {
    let inline = |text| inline(text, family);
    let entries = entries(block, line)?;
    let time = |line, value| read_time(value).map_err(|error| at(line, &error.to_string()));
    match kind {
        "stage" => {
            for (line, key, value) in entries {
                match key {
                    "at" => step.at = time(line, value)?,
                    "play to" => step.play_to = Some(time(line, value)?),
                    _ => return Err(at(line, &unknown(key, &["at", "play to"]))),
                }
            }
        }
        "predict" => {
            let (mut question, mut why, mut until) = (String::new(), String::new(), None);
            let (mut choices, mut server) = (Vec::new(), None);
            for (line, key, value) in entries {
                match key {
                    "question" => question = inline(value),
                    "run to" => until = Some(time(line, value)?),
                    "choice" => {
                        let (text, when) = parts(line, value)?;
                        choices.push(Choice { text, when });
                    }
                    "server" => server = Some(value.to_string()),
                    "why" => why = inline(value),
                    _ => {
                        let known = ["question", "run to", "choice", "server", "why"];
                        return Err(at(line, &unknown(key, &known)));
                    }
                }
            }
            let until = until.ok_or_else(|| at(line, "`run to: TIME` is missing"))?;
            let answers = match (server, choices.len()) {
                (Some(condition), 0) => Answers::Server(condition),
                (None, 2..) => Answers::Choices(choices),
                _ => {
                    return Err(at(
                        line,
                        "expected at least two `choice` lines, or one `server` line",
                    ));
                }
            };
            step.task = Task::Predict(Prediction { question, until, answers, why });
        }
        "exercise" => {
            let mut exercise = Exercise {
                goal: String::new(),
                done_when: String::new(),
                why: String::new(),
                hints: Vec::new(),
                actions: Vec::new(),
                solution: Vec::new(),
            };
            for (line, key, value) in entries {
                match key {
                    "goal" => exercise.goal = inline(value),
                    "done when" => exercise.done_when = value.to_string(),
                    "why" => exercise.why = inline(value),
                    "hint" => exercise.hints.push(inline(value)),
                    "try" => exercise.actions.push(suggestion(line, value)?),
                    "solution" => exercise.solution.push(value.to_string()),
                    _ => {
                        let known = ["goal", "done when", "why", "hint", "try", "solution"];
                        return Err(at(line, &unknown(key, &known)));
                    }
                }
            }
            step.task = Task::Exercise(exercise);
        }
        _ => {
            let mut suggestions = Vec::new();
            for (line, key, value) in entries {
                if key != "try" {
                    return Err(at(line, &unknown(key, &["try"])));
                }
                suggestions.push(suggestion(line, value)?);
            }
            step.task = Task::Explore(suggestions);
        }
    }
    Ok(())
}

fn suggestion(line: usize, value: &str) -> Result<Suggestion, String> {
    let (text, action) = parts(line, value)?;
    Ok(Suggestion { text, action })
}

/// Splits `text | condition` at the first bar. A partition or a list of siblings has more of them.
fn parts(line: usize, value: &str) -> Result<(String, String), String> {
    let (text, rest) = value.split_once(" | ").ok_or_else(|| at(line, "expected `text | …`"))?;
    Ok((text.trim().to_string(), rest.trim().to_string()))
}

/// One line of Markdown as HTML, without the paragraph around it.
fn inline(text: &str, family: Family) -> String {
    let mut out = String::new();
    html::push_html(&mut out, explain(TextMergeStream::new(Parser::new(text)), family));
    let out = out.trim();
    out.strip_prefix("<p>").and_then(|rest| rest.strip_suffix("</p>")).unwrap_or(out).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEAD: &str =
        "---\ntitle: T\nquestion: Q?\ntopic: T\nabout: raft\ndescription: D.\nminutes: 5\n---\n";

    #[test]
    fn steps_have_texts_and_tasks_and_go_on_where_the_last_ended() {
        let text = format!(
            "{HEAD}\n```scenario\nraft nodes=3\n```\n\n## One\nSome *text*.\n\n```stage\nplay to: 0.2s\n```\n\
             ## Two\n\n```predict\nquestion: Who?\nrun to: 0.5s\nserver: it role leader\nwhy: `n1` did.\n```\n"
        );
        let lesson = read("x", &text).expect("a lesson");
        assert_eq!(lesson.minutes, 5);
        assert_eq!(lesson.steps[0].html.trim(), "<p>Some <em>text</em>.</p>");
        assert_eq!((lesson.steps[0].play_to, lesson.steps[1].at), (Some(200_000), 200_000));
        let Task::Predict(prediction) = &lesson.steps[1].task else { panic!("a prediction") };
        assert_eq!(prediction.why, "<code>n1</code> did.");
        let json = serde_json::to_string(&lesson).expect("JSON");
        assert_eq!(serde_json::from_str::<Lesson>(&json).expect("the same"), lesson);
    }

    #[test]
    fn errors_name_the_line_and_what_was_expected() {
        let cases = [
            ("## One\n", "line 9: there is no ```scenario"),
            (
                "```scenario\nraft\n```\n## One\n```stage\nto: 1s\n```\n",
                "line 14: `to` is not known here; expected at",
            ),
            (
                "```scenario\nraft\n```\n## One\n```predict\nrun to: 1s\nchoice: A | x\n```\n",
                "line 14: expected at least two",
            ),
        ];
        for (body, message) in cases {
            let error = read("x", &format!("{HEAD}{body}")).unwrap_err();
            assert!(error.starts_with(message), "{error}");
        }
        assert!(read("x", "no front matter").unwrap_err().starts_with("line 1"));
    }
}
