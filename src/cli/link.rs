//! `interleave link` and `interleave open`: convert a text to a link and back.

use std::path::Path;

use clap::Args;
use serde_json::json;

use super::input::{self, Input, Loaded};
use super::{Out, Verdict, course, lesson, remark};
use crate::player::site_address;
use crate::scenario::link::{self, Position, Target};
use crate::scenario::units;
use crate::types::{Span, Time};

const LINK_EXAMPLES: &str = "\
Without `--url`, the link starts with `#`. Append it to the address of your site.
If SCENARIO is a link that contains a lesson or a course, and `--url` is missing, the command prints
the text of that lesson or course.
The link of a lesson or a course leaves out your comments and the solutions of code tasks.
The command does not test the code tasks of a lesson. Use `interleave check` for that.

Examples:
  interleave link ping-first --at 100ms
  interleave link my-lesson.md --url https://example.org/lab/";

/// Pack a scenario, a lesson or a course into a link
#[derive(Args)]
#[command(after_help = LINK_EXAMPLES)]
pub struct LinkOptions {
    /// A scenario, a lesson or a course: a file, `-` for standard input, a link, or a name from
    /// `interleave list`
    scenario: String,
    /// Make the link open the run at this time, such as `1.5s`
    #[arg(long, value_name = "T", value_parser = units::read_time)]
    at: Option<Time>,
    /// The address of your site, which becomes the start of the link
    #[arg(long, value_parser = read_url)]
    url: Option<String>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

const OPEN_EXAMPLES: &str = "\
Example:
  interleave open 'https://example.org/lab/#/g/ping-first'";

/// Print the scenario, lesson or course that a link leads to
#[derive(Args)]
#[command(after_help = OPEN_EXAMPLES)]
pub struct OpenOptions {
    /// A link: the link itself, a file or picture that contains it, or `-` for standard input
    link: String,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// Packs a scenario or a lesson into a link. Given the link of a lesson, prints its file.
pub fn link(options: LinkOptions, out: &mut Out) -> Result<Verdict, String> {
    let word = options.scenario.as_str();
    let link = match input::load_any(word).map_err(input::last_of)? {
        Loaded::Scenario(input) => scenario_link(&input, options.at)?,
        Loaded::Lesson(_) | Loaded::Course(_) if options.at.is_some() => {
            return Err("--at: a lesson opens at its first step".to_string());
        }
        Loaded::Lesson(text) | Loaded::Course(text)
            if lesson::is_packed(word) && options.url.is_none() =>
        {
            return Ok(print_lesson(None, &text, options.json, out));
        }
        Loaded::Lesson(text) => lesson::link(word, &text)?,
        Loaded::Course(text) => course::link(word, &text)?,
    };
    if let Some(place) = options.url.as_deref().and_then(site_address::private_place) {
        remark(&format!("warning: this link leads to {place}, so others cannot open it"));
    }
    let link = options.url.unwrap_or_default() + &link;
    match options.json {
        true => out.json(&json!({ "link": link, "characters": link.len() })),
        false => out.line(link),
    }
    Ok(Verdict::Good)
}

/// Keeps parameters such as `?embed=1`.
fn read_url(typed: &str) -> Result<String, String> {
    let address = typed.trim().split('#').next().unwrap_or_default();
    Ok(site_address::read(address)? + address.find('?').map_or("", |at| &address[at..]))
}

fn scenario_link(input: &Input, at: Option<Time>) -> Result<String, String> {
    let at = match at {
        Some(at) if at > input.scenario.until => {
            let (at, end) = (Span(at), Span(input.scenario.until));
            return Err(format!("--at {at}: this is after the end of the run, which is {end}"));
        }
        Some(at) => Some(Position { at, events: None }),
        None => input.position,
    };
    let link = link::encode_full(&input.scenario, at).map_err(|error| error.to_string())?;
    // Checks that the link opens.
    link::open_full(&link).map_err(|error| error.to_string())?;
    input.warn();
    Ok(link)
}

/// Prints the scenario or the lesson that a link leads to.
pub fn open(options: OpenOptions, out: &mut Out) -> Result<Verdict, String> {
    let word = options.link.as_str();
    if word != "-" && !Path::new(word).exists() && !lesson::is_packed(word) {
        let link = link::decode(word).map_err(|error| error.to_string())?;
        if let Target::Lesson(id) = link.target {
            return Ok(print_lesson(Some(&id), lesson::of_course(&id)?, options.json, out));
        }
    }
    let opened = match input::load_any(word).map_err(input::last_of)? {
        Loaded::Scenario(input) => *input,
        Loaded::Lesson(text) | Loaded::Course(text) => {
            return Ok(print_lesson(None, &text, options.json, out));
        }
    };
    let info = opened.scenario.entry.info;
    let text = opened.scenario.document.to_string();
    if options.json {
        out.json(&json!({
            "text": text,
            "protocol": info.id,
            "revision": opened.scenario.revision(),
            "made_with": opened.scenario.link_revision.unwrap_or(opened.scenario.revision()),
            "warning": opened.warning.as_ref().map(|warning| &warning.text),
            "at_us": opened.position.map(|position| position.at),
        }));
        return Ok(Verdict::Good);
    }
    opened.warn();
    out.text(&text);
    Ok(Verdict::Good)
}

/// Prints a lesson's file. Only a lesson of the course has an id.
fn print_lesson(id: Option<&str>, text: &str, as_json: bool, out: &mut Out) -> Verdict {
    match as_json {
        true => out.json(&json!({ "lesson": id, "text": text })),
        false => out.text(text),
    }
    Verdict::Good
}
