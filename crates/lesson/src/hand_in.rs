//! Result links, which students hand in: `#/result/1.<payload>`.
//!
//! The payload is that of a scenario's link ([`interleave_scenario::link`]), with JSON as its text: the
//! [`Results`] of a lesson, or shorter ones for each lesson of a course. Beside them stand the
//! revisions of the engines, which links of release 1a277cc6 lack. The checksum detects damage, and
//! not forgery.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::FullLesson;
use super::attempt::Attempt;
use super::course::Course;
use super::results::{Record, Results};
use super::revisions::Revisions;
use super::version::ChoiceId;
use interleave_model::types::Time;
use interleave_scenario::link::packed;

/// The beginning of such a link.
pub const PREFIX: &str = "#/result/";

/// The number of characters in which two links differ: the version, the length and the checksum.
const HEAD: usize = 10;

/// The number of introductions of a repeated link that a remark can name.
const INTRODUCTIONS_MAX: usize = 100;

/// What a result link says.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct HandIn {
    /// The name that the student has entered.
    pub name: String,
    /// The title of the course, if the link covers one. Then the records have no words, those
    /// in our lessons have no titles, and a task that was not tried has no record.
    pub course: Option<String>,
    /// The results in each lesson.
    pub lessons: Vec<Results>,
    pub(super) revisions: Option<Revisions>,
}

/// The JSON of a course, and the keys that the JSON of a lesson has beside its [`Results`].
#[derive(Serialize, Deserialize)]
struct Payload {
    name: String,
    course: Option<String>,
    #[serde(default)]
    lessons: Vec<ShortResults>,
    revisions: Option<Revisions>,
}

/// The title, the fingerprint, `finished`, the records and the id. Without the names of fields, long
/// courses fit a link.
#[derive(Serialize, Deserialize)]
struct ShortResults(
    String,
    String,
    bool,
    Vec<ShortRecord>,
    #[serde(default, skip_serializing_if = "String::is_empty")] String,
);

/// The step, the answer, the solution, `right`, the attempts, the hints, `shown`, and in an own
/// lesson the task's key, title and choices.
#[derive(Serialize, Deserialize)]
struct ShortRecord(
    usize,
    Option<usize>,
    Option<(Vec<String>, Time)>,
    bool,
    usize,
    usize,
    bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    Option<(String, String, Vec<ChoiceId>)>,
);

impl From<Results> for ShortResults {
    fn from(Results { title, fingerprint, finished, records, id, .. }: Results) -> ShortResults {
        let tried = records.into_iter().filter(|it| it.is_answered() || it.attempts > 0);
        let records = tried.map(|it| {
            let Record { step, answer, right, attempts, hints, shown, .. } = it;
            let task = (!it.task.is_empty()).then_some((it.task, it.title, it.choices));
            let solution = it.solution.map(|Attempt { actions, until }| (actions, until));
            ShortRecord(step, answer, solution, right, attempts, hints, shown, task)
        });
        ShortResults(title, fingerprint, finished, records.collect(), id)
    }
}

impl From<ShortResults> for Results {
    fn from(ShortResults(title, fingerprint, finished, records, id): ShortResults) -> Results {
        let records = records.into_iter().map(|it| {
            let ShortRecord(step, answer, solution, right, attempts, hints, shown, task) = it;
            let solution = solution.map(|(actions, until)| Attempt { actions, until });
            let ((task, title, choices), words) = (task.unwrap_or_default(), Vec::new());
            Record {
                step,
                title,
                answer,
                solution,
                words,
                right,
                attempts,
                hints,
                shown,
                task,
                choices,
            }
        });
        Results {
            title,
            fingerprint,
            name: String::new(),
            finished,
            records: records.collect(),
            id,
        }
    }
}

/// Writes the result link of a lesson: the fragment from its `#`.
pub fn of_lesson(lesson: &FullLesson, results: &Results) -> Result<String, String> {
    with_revisions(&results.clone().identified(lesson), &Revisions::of([&lesson.lesson]))
}

/// Writes the result link of a course, given the results in each of its lessons.
pub fn of_course(course: &Course, name: &str, results: &[Results]) -> Result<String, String> {
    let lessons = results.iter().zip(&course.lessons);
    pack(&json(&Payload {
        name: name.to_string(),
        course: Some(course.title.clone()),
        lessons: lessons.map(|(it, lesson)| it.clone().identified(lesson).into()).collect(),
        revisions: Some(Revisions::of(course.lessons.iter().map(|full| &full.lesson))),
    })?)
}

/// Like [`of_lesson`], for a link that names no engine.
pub fn encode(results: &Results) -> Result<String, String> {
    with_revisions(results, &Revisions::default())
}

fn with_revisions(results: &Results, revisions: &Revisions) -> Result<String, String> {
    let mut object = json(results)?;
    object.pop();
    pack(&format!("{object},\"revisions\":{}}}", json(revisions)?))
}

fn json(value: &impl Serialize) -> Result<String, String> {
    serde_json::to_string(value).map_err(|error| error.to_string())
}

fn pack(json: &str) -> Result<String, String> {
    packed::encode(PREFIX, json).map_err(|_| "the results are too long for a link".to_string())
}

/// Returns what each result link in a text says, or why it is damaged. A link that is repeated,
/// also as a shortened label, is returned once.
pub fn read_all(text: &str) -> Vec<Result<HandIn, String>> {
    find(&[text]).iter().map(|found| read(&found.json()?)).collect()
}

/// Like [`read_all`], for links of single lessons. The link of a course gives an error.
pub fn find_all(text: &str) -> Vec<Result<Results, String>> {
    let of_lesson = |mut hand_in: HandIn| {
        let results = hand_in.lessons.pop().filter(|_| hand_in.course.is_none());
        results.ok_or_else(|| "the link covers a course; call `read_all`".to_string())
    };
    read_all(text).into_iter().map(|found| of_lesson(found?)).collect()
}

/// Reads the text of a link.
pub(super) fn read(json: &str) -> Result<HandIn, String> {
    let wrong = |_| "the link does not hold results".to_string();
    let Payload { name, course, lessons, revisions } = serde_json::from_str(json).map_err(wrong)?;
    let lessons = match course {
        Some(_) => lessons.into_iter().map(Results::from).collect(),
        None => vec![serde_json::from_str(json).map_err(wrong)?],
    };
    Ok(HandIn { name, course, lessons, revisions })
}

/// A link that is found, but not yet unpacked.
#[derive(Clone, Default)]
pub(super) struct Found {
    /// What follows the prefix in each of its copies. Some may be damaged.
    copies: Vec<String>,
    /// The number of repeats that it stands for.
    pub times: usize,
    /// The different words that introduce it, such as `Ada` in `Ada: LINK`.
    pub introductions: Vec<String>,
}

impl Found {
    /// One of its repeats.
    pub fn single(&self) -> Found {
        let intact = self.copies.iter().find(|rest| packed::decode(rest).is_ok());
        let copies = Vec::from_iter(intact.or(self.copies.first()).cloned());
        Found { copies, times: 1, introductions: Vec::new() }
    }

    /// Returns the text of an intact copy, or why the first one is damaged.
    pub fn json(&self) -> Result<String, String> {
        let mut copies = self.copies.iter().map(|rest| packed::decode(rest));
        let first = copies.next().ok_or("there is no link")?;
        first.or_else(|why| copies.find_map(Result::ok).ok_or(why.to_string()))
    }
}

/// Finds the links in some texts, each once, in order. A link in a further text is a copy, as in the second
/// form of a mail, and no repeat.
pub(super) fn find(texts: &[impl AsRef<str>]) -> Vec<Found> {
    let mut found: Vec<Found> = Vec::new();
    // For each head, its place in `found`.
    let mut places: BTreeMap<String, usize> = BTreeMap::new();
    for text in texts {
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for (head, copies, words) in mentions(text.as_ref()) {
            let count = counts.entry(head.clone()).or_default();
            *count += 1;
            let place = *places.entry(head).or_insert(found.len());
            if place == found.len() {
                found.push(Found::default());
            }
            let link = &mut found[place];
            link.copies.extend(copies);
            if !words.is_empty()
                && link.introductions.len() < INTRODUCTIONS_MAX
                && !link.introductions.contains(&words)
            {
                link.introductions.push(words);
            }
            link.times = link.times.max(*count);
        }
    }

    // A label may end before its head does, and its address may be in another text.
    for (short, place) in places.iter().filter(|(head, _)| head.len() < HEAD) {
        let is_label = |rest: &String| {
            rest.strip_prefix(short).is_some_and(|it| it.starts_with('…') || it.starts_with(".."))
        };
        let next = places.range::<String, _>(short..).nth(1);
        if next.is_some_and(|(head, _)| head.starts_with(short)) {
            found[*place].copies.retain(|rest| !is_label(rest));
        }
    }
    found.retain(|link| !link.copies.is_empty());
    found
}

/// Returns the head, the copies and the introduction of each link in a text. An address and its label
/// are one link.
fn mentions(text: &str) -> Vec<(String, Vec<String>, String)> {
    // No link has a `=`, so one at the end of a line is a soft line break of a mail.
    let text = text.replace("=\r\n", "").replace("=\n", "");
    let text = text.replace("%2523", "#").replace("%23", "#");

    let mut mentions: Vec<(String, Vec<String>, String)> = Vec::new();
    let mut is_paired = false;
    for (before, piece) in std::iter::once("").chain(text.split('#')).zip(text.split('#')) {
        let Some(rest) = packed::find(&format!("#{piece}"), PREFIX) else { continue };
        let letters = rest.chars().filter(|letter| !letter.is_whitespace());
        let in_link = |letter: &char| letter.is_ascii_alphanumeric() || "-_.".contains(*letter);
        let head: String = letters.take(HEAD).take_while(in_link).collect();
        let head = head.split("..").next().unwrap_or_default().trim_end_matches('.').to_string();
        match mentions.last_mut() {
            Some((known, copies, _))
                if is_paired && (known.starts_with(&head) || head.starts_with(&**known)) =>
            {
                *known = head.max(known.clone());
                copies.push(rest);
                is_paired = false;
            }
            _ => {
                mentions.push((head, vec![rest], introduction(before)));
                is_paired = leads_to_label(piece);
            }
        }
    }
    mentions
}

/// Returns the words before a link, in its line or above it, if they are as short as a name.
fn introduction(before: &str) -> String {
    const NAME_MAX: usize = 60;

    let in_address = |letter: char| !letter.is_whitespace() && !",;|(".contains(letter);
    let lines = before.trim_end_matches(in_address).rsplit('\n');
    let mut lines = lines.map(|line| line.trim_matches(|letter: char| !letter.is_alphanumeric()));
    let is_telling =
        |words: &&str| !["", "link", "url"].iter().any(|it| words.eq_ignore_ascii_case(it));
    let words = lines.find(is_telling).unwrap_or_default();
    if words.len() <= NAME_MAX { words.to_string() } else { String::new() }
}

/// Returns true if the text from one `#` to the next joins an address and its label, as in
/// `href="A">B`, `[A](B)` and `A <B>`.
fn leads_to_label(piece: &str) -> bool {
    let in_address = |letter: char| !letter.is_whitespace() && !"<>([".contains(letter);
    let before = piece.trim_end_matches(in_address);
    !piece.contains('\n') && !before.contains("</") && before.ends_with(['<', '>', '(', '['])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn link(name: &str) -> String {
        let results = Results { name: name.to_string(), ..Results::default() };
        format!("https://example.org/{}", encode(&results).expect("a link"))
    }

    fn names(text: &str) -> Vec<Result<String, String>> {
        find_all(text).into_iter().map(|found| found.map(|results| results.name)).collect()
    }

    #[test]
    fn a_link_is_found_once_however_it_is_delivered() {
        let link = link("Alice");
        let wrapped = |width: usize, gap: &str| {
            let lines = link.as_bytes().chunks(width).map(String::from_utf8_lossy);
            lines.collect::<Vec<_>>().join(gap)
        };
        let mut texts = vec![
            format!("Homework #3, 100%:\n<{link}>.\nThanks"),
            format!("<a href=\"{link}\">{link}</a>"),
            format!("[{}…]({link})", &link[..60]),
            format!(
                "https://example.com/?url={}&a=1",
                link.replace('#', "%23").replace('/', "%2F")
            ),
            format!("charset=utf-8\n\n{}", wrapped(23, "=\r\n")),
        ];
        texts.extend((5..40).map(|width| format!("> {}\n> Regards", wrapped(width, "\r\n> "))));
        for text in texts {
            assert_eq!(names(&text), [Ok("Alice".to_string())], "{text}");
        }
    }

    #[test]
    fn a_damaged_link_does_not_hide_the_others() {
        let (alice, bob, carol) = (link("Alice"), link("Bob"), link("Carol"));
        let found = names(&format!("{alice}\n{}\n{carol} #/g/ping-first", &bob[..bob.len() - 40]));
        assert!(matches!(&found[..], [Ok(_), Err(_), Ok(last)] if last == "Carol"), "{found:?}");
    }
}
