//! The lessons, each a file of the folder `lessons`, by family.
//!
//! `build.rs` finds the files, and `lessons/order.txt` orders them.

use super::Lesson;
use super::read::read;

/// The id and the text of every lesson, in the order in which newcomers should meet them.
pub const TEXTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// Reads every lesson. The error names the file and the line.
pub fn all() -> Result<Vec<Lesson>, String> {
    let lessons =
        TEXTS.iter().map(|(id, text)| read(id, text).map_err(|error| format!("{id}.md: {error}")));
    let mut lessons: Vec<Lesson> = lessons.collect::<Result<_, _>>()?;
    let questions: Vec<(String, String)> =
        lessons.iter().map(|lesson| (lesson.id.clone(), lesson.question.clone())).collect();
    for lesson in &mut lessons {
        let Some(next) = &mut lesson.next else { continue };
        let known = questions.iter().find(|(id, _)| *id == next.id);
        let known = known.ok_or_else(|| format!("{}.md: no lesson `{}`", lesson.id, next.id))?;
        next.question = known.1.clone();
    }
    Ok(lessons)
}
