//! `interleave link` and `interleave open`: convert a text to a link and back.

use std::path::Path;

use clap::Args;
use serde_json::json;

use super::{Out, Verdict, input, remark, values};
use crate::lesson;
use crate::scenario::diagnostic::{nearest, quote, words_of};
use crate::scenario::link::{self, Position, Target};
use crate::scenario::units;
use crate::types::{Span, Time};

const LINK_EXAMPLES: &str = "\
Example:
  interleave link ping-first --at 100ms";

/// Packs a scenario into a link
#[derive(Args)]
#[command(after_help = LINK_EXAMPLES)]
pub struct LinkOptions {
    #[arg(help = values::SCENARIO)]
    scenario: String,
    /// Open the run at this time, such as `1.5s`
    #[arg(long, value_name = "T", value_parser = units::read_time)]
    at: Option<Time>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

const OPEN_EXAMPLES: &str = "\
Example:
  interleave open 'https://example.org/lab/#/g/ping-first'";

/// Prints the scenario or the lesson that a link leads to
#[derive(Args)]
#[command(after_help = OPEN_EXAMPLES)]
pub struct OpenOptions {
    /// A link: also a file or a picture that contains one, or `-` for standard input
    link: String,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

/// Packs a scenario into a link.
pub fn link(options: LinkOptions, out: &mut Out) -> Result<Verdict, String> {
    let input = input::load(&options.scenario)?;
    let at = match options.at {
        Some(at) if at > input.scenario.until => {
            let (at, end) = (Span(at), Span(input.scenario.until));
            return Err(format!("--at {at}: this is after the end of the run, which is {end}"));
        }
        Some(at) => Some(Position { at, events: None }),
        None => input.position,
    };
    let link = link::encode(&input.scenario, &input.text, at).map_err(|error| error.to_string())?;
    // Checks that the link opens.
    link::open(&link).map_err(|error| error.to_string())?;
    match options.json {
        true => out.json(&json!({ "link": link, "characters": link.len() })),
        false => out.line(link),
    }
    Ok(Verdict::Good)
}

/// Prints the scenario or the lesson that a link leads to.
pub fn open(options: OpenOptions, out: &mut Out) -> Result<Verdict, String> {
    let word = options.link.as_str();
    if word != "-" && !Path::new(word).exists() {
        let link = link::decode(word).map_err(|error| error.to_string())?;
        if let Target::Lesson(id) = link.target {
            return open_lesson(&id, &options, out);
        }
    }
    let opened = input::load(word)?;
    let info = opened.scenario.entry.info;
    let text = opened.text;
    if options.json {
        out.json(&json!({
            "text": text,
            "protocol": info.id,
            "revision": opened.scenario.revision(),
            "made_with": opened.made_with.unwrap_or(opened.scenario.revision()),
            "at_us": opened.position.map(|position| position.at),
        }));
        return Ok(Verdict::Good);
    }
    if let Some(revision) = opened.made_with {
        remark(&opened.scenario.made_with(revision));
    }
    out.text(&text);
    Ok(Verdict::Good)
}

fn open_lesson(id: &str, options: &OpenOptions, out: &mut Out) -> Result<Verdict, String> {
    let lessons = lesson::library::TEXTS;
    let Some((_, text)) = lessons.iter().find(|(known, _)| *known == id) else {
        let nearest = nearest(id, &words_of(lessons, |(id, _)| id));
        let hint = nearest.map(|id| format!("; did you mean `{id}`?")).unwrap_or_default();
        return Err(format!("there is no lesson {}{hint}", quote(id)));
    };
    match options.json {
        true => out.json(&json!({ "lesson": id, "text": text })),
        false => out.text(text),
    }
    Ok(Verdict::Good)
}
