//! `interleave grade`: replays the result links that students have handed in, and writes CSV.

use std::fs;
use std::path::{Path, PathBuf};

use clap::Args;

use super::progress::Progress;
use super::{Out, Verdict, input, lesson, remark};
use crate::exchange::csv;
use crate::lesson::grade::{Grade, grade};
use crate::lesson::results::Results;
use crate::lesson::{FullLesson, hand_in};
use crate::scenario::{encoding, link};

const EXAMPLES: &str = "\
Example:
  interleave grade who-is-in-charge homework/ > grades.csv";

/// The maximum size of a file. One file may hold the mails of a whole class.
const MAX_FILE: usize = 64 << 20;

/// Replays the result links of students against a lesson, and prints their scores as CSV
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// The lesson: a file, a link, or the id of a lesson of the course
    lesson: String,
    /// A text file with result links, a folder of such files, a link, or `-` for standard input
    #[arg(value_name = "FILE|DIR", required = true)]
    files: Vec<String>,
}

/// Prints a row for each hand-in. One that cannot be graded gets a row that says why.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let lesson = lesson::load(&options.lesson)?;
    if lesson.tasks().next().is_none() {
        return Err("the lesson has no prediction and no exercise to grade".to_string());
    }
    for problem in lesson.review().iter().filter(|problem| problem.is_error) {
        remark(&format!("warning: the lesson has an error in {problem}"));
    }
    let mut sources = Vec::new();
    for word in &options.files {
        sources.extend(sources_of(word)?);
    }

    let mut rows = vec![header(&lesson)];
    let mut ungraded = 0;
    let progress = Progress::bar("Grading", sources.len() as u64, "files");
    for source in &sources {
        for results in source.hand_ins() {
            let name = results.as_ref().map(|results| results.name.clone()).unwrap_or_default();
            let graded = results.and_then(|results| grade(&lesson, &results));
            ungraded += usize::from(graded.is_err());
            rows.push(row(&lesson, &source.name(), &name, graded));
        }
        progress.advance();
    }
    drop(progress);

    out.text(&csv::table(&rows));
    if ungraded > 0 {
        let all = rows.len() - 1;
        remark(&format!("{ungraded} of {all} hand-ins are not graded; their remarks say why"));
    }
    Ok(Verdict::Good)
}

/// Where hand-ins come from.
enum Source {
    /// A file, or `-`.
    File(PathBuf),
    /// A link that is itself an argument.
    Link(String),
}

impl Source {
    fn name(&self) -> String {
        match self {
            Source::File(path) => path.display().to_string(),
            Source::Link(_) => String::new(),
        }
    }

    /// Returns at least one hand-in, or the reason why there is none.
    fn hand_ins(&self) -> Vec<Result<Results, String>> {
        let text = match self {
            Source::Link(link) => link.clone(),
            Source::File(_) => match input::read(&self.name(), MAX_FILE, "a hand-in") {
                Ok(bytes) => text_of(&bytes),
                Err(why) => return vec![Err(why)],
            },
        };
        let found = hand_in::find_all(&text);
        if !found.is_empty() {
            return found;
        }
        let why = if text.starts_with("PK\u{3}") || text.starts_with("%PDF") {
            "this is a document or an archive; unpack it, or save its link as plain text"
        } else if link::is_link(&text) || crate::lesson::link::find(&text).is_some() {
            "this is a link to a scenario or a lesson, and not a result link"
        } else {
            "there is no result link in this file"
        };
        vec![Err(why.to_string())]
    }
}

/// Decodes a file. A link is ASCII, so without its zero bytes, UTF-16 that lacks its mark will do.
fn text_of(bytes: &[u8]) -> String {
    encoding::decode_lossy(bytes).replace('\0', "")
}

/// Returns what an argument names. A wrong name is an error, so that no student is left out by it.
fn sources_of(word: &str) -> Result<Vec<Source>, String> {
    let path = Path::new(word);
    if path.is_dir() {
        let files = files_in(path)?;
        return match files.is_empty() {
            true => Err(format!("{word}: there is no file in this folder")),
            false => Ok(files.into_iter().map(Source::File).collect()),
        };
    }
    if word == "-" || path.exists() {
        Ok(vec![Source::File(path.to_path_buf())])
    } else if hand_in::find_all(word).is_empty() {
        Err(format!("{word}: there is no such file or folder"))
    } else {
        Ok(vec![Source::Link(word.to_string())])
    }
}

/// Returns the files of a folder and its subfolders in order of their names, without hidden ones.
fn files_in(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let paths = fs::read_dir(folder).and_then(|all| all.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<PathBuf> = paths.map_err(|why| format!("{}: {why}", folder.display()))?;
    paths.retain(|path| !path.file_name().unwrap_or_default().as_encoded_bytes().starts_with(b"."));
    paths.sort();

    let mut files = Vec::new();
    for path in paths {
        if path.is_file() {
            files.push(path);
        } else if path.is_dir() && !path.is_symlink() {
            files.extend(files_in(&path)?);
        }
    }
    Ok(files)
}

fn header(lesson: &FullLesson) -> Vec<String> {
    let tasks = lesson.tasks().map(|at| format!("{} (step {})", lesson.steps[at].title, at + 1));
    let first = ["file", "name"].map(String::from).into_iter();
    let names = first.chain(tasks).chain(["score", "tasks", "remark"].map(String::from));
    names.map(|name| csv::text(&name)).collect()
}

fn row(lesson: &FullLesson, file: &str, name: &str, graded: Result<Grade, String>) -> Vec<String> {
    let tasks = lesson.tasks().count();
    let (marks, score, remark) = match graded {
        Ok(grade) => (grade.marks.clone(), grade.score().to_string(), grade.remarks.join("; ")),
        Err(why) => (vec![None; tasks], String::new(), why),
    };
    let point = |mark: Option<bool>| mark.map(|it| u8::from(it).to_string()).unwrap_or_default();

    let mut cells = vec![csv::text(file), csv::text(name)];
    cells.extend(marks.into_iter().map(point));
    cells.extend([score, tasks.to_string(), csv::text(&remark)]);
    cells
}
