//! `interleave grade`: replays the result links that students have handed in, and writes CSV.

use std::fs;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use clap::{Args, ValueEnum};

use super::progress::Progress;
use super::{Out, Verdict, course, input, lesson, remark};
use crate::lesson::gradebook::{Columns, Gradebook};
use crate::lesson::inbox::{self, Delivery, FILE_MAX};
use crate::lesson::{Step, hand_in};

const EXAMPLES: &str = "\
Examples:
  interleave grade who-is-in-charge homework/ > grades.csv
  interleave grade my-course.md submissions.zip > grades.csv
  interleave grade build-a-broadcast homework/ --first 7000 > grades.csv";

/// Grade students' result links for a lesson or a course, and print CSV
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// The lesson or the course: a file, a link, or the id of a built-in lesson
    lesson: String,
    /// A file with result links: text, mail, CSV, JSON or zip. You can also give a folder, a link,
    /// or `-` for standard input
    #[arg(value_name = "FILE|DIR", required = true)]
    files: Vec<String>,
    /// Test the students' code with seeds from SEED upwards, instead of each task's own seeds
    #[arg(long, value_name = "SEED")]
    first: Option<u64>,
    /// Which columns identify a student
    #[arg(long, value_name = "WHICH", default_value = "standard")]
    columns: ColumnsName,
}

#[derive(Clone, Copy, ValueEnum)]
enum ColumnsName {
    /// Never add `identity` or `platform_id`, and ignore the names in a learning platform's export.
    /// Version 0.1.0 printed this table
    Plain,
    /// Add the column `identity` if a learning platform's export names the students
    Standard,
    /// Always add `identity` and `platform_id`
    Ids,
}

/// Prints a row for each hand-in. One that cannot be graded gets a row that says why.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let lessons = match course::load(&options.lesson) {
        Some(course) => course?.lessons,
        None => vec![Rc::new(lesson::load(&options.lesson)?)],
    };
    let mut book = Gradebook::with_first_seed(&lessons, options.first)?;
    let has_code = lessons.iter().flat_map(|it| &it.steps).any(Step::has_code_task);
    if options.first.is_some() && !has_code {
        remark("warning: `--first` has no effect without a code task");
    }
    for lesson in &lessons {
        let name =
            if lessons.len() > 1 { &format!("“{}”", lesson.title) } else { "the lesson" };
        // Testing the lecturer's own code would take as long as two more hand-ins.
        let steps = (0..lesson.steps.len()).flat_map(|step| lesson.review_step(step));
        for problem in lesson.with_advice(steps.collect()).iter().filter(|problem| problem.is_error)
        {
            remark(&format!("warning: {name} has an error in {problem}"));
        }
    }
    let mut sources = Vec::new();
    for word in &options.files {
        sources.extend(sources_of(word)?);
    }

    let progress = Progress::bar("Grading", sources.len() as u64, "files");
    if has_code {
        progress.log_without_terminal();
    }
    for source in sources {
        source.deliver(|delivery| {
            book.receive(delivery);
            while book.step() {
                progress.describe(|| format!("Grading hand-in {}", book.rows().len() + 1));
            }
        });
        progress.advance();
    }
    drop(progress);

    out.text(&book.csv_with(match options.columns {
        ColumnsName::Plain => Columns::Plain,
        ColumnsName::Standard => Columns::Standard,
        ColumnsName::Ids => Columns::Ids,
    }));
    let ungraded = book.rows().iter().filter(|row| !row.is_graded).count();
    if ungraded > 0 {
        let all = book.rows().len();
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
    /// Passes on at least one delivery.
    fn deliver(self, mut receive: impl FnMut(Delivery)) {
        let file = match self {
            Source::Link(link) => {
                return receive(Delivery::of_link(link));
            }
            Source::File(path) => path.display().to_string(),
        };
        match input::read(&file, FILE_MAX, "a hand-in") {
            Ok(bytes) => inbox::open(&file, &bytes).for_each(receive),
            Err(why) => receive(Delivery::unreadable(file, why)),
        }
    }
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
    } else if hand_in::read_all(word).is_empty() {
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
