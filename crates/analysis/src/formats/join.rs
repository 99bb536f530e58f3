//! Joins the logs that the processes of one system have written, each into a file of its own.

use super::expression::{DELIMITER, Source};
use super::layout::is_delimiter;

/// Returns one log with the events of all files, which are given as names and texts. Executions are
/// joined by their places, because each process names them by its own clock.
pub fn join(files: &[(String, String)]) -> Result<String, String> {
    let sources = files.iter().map(|(name, text)| (name, Source::new(text)));
    // A process may end before its first event.
    let sources = Vec::from_iter(sources.filter(|(_, source)| !source.text.trim().is_empty()));
    let Some((first_name, first)) = sources.first() else { return Ok(String::new()) };
    let pattern = |source: &Source| source.expression.as_ref().map(|it| it.event.clone());

    let mut joined: Vec<String> = Vec::new();
    for (name, source) in &sources {
        if pattern(source) != pattern(first) {
            return Err(format!("{first_name} and {name} have different formats"));
        }
        if source.expression.as_ref().is_some_and(|it| !["", DELIMITER].contains(&&*it.delimiter)) {
            return Err(format!(
                "{name} has its own delimiter; `interleave import` reads such logs"
            ));
        }
        let parts = executions(&source.text);
        if joined.is_empty() {
            joined = parts.iter().map(|(heading, _)| heading.clone()).collect();
        } else if joined.len() != parts.len() {
            return Err(format!("{first_name} and {name} have different numbers of executions"));
        }
        joined.iter_mut().zip(parts).for_each(|(all, (_, events))| all.push_str(&events));
    }

    let header = first.expression.as_ref().filter(|_| first.format.is_none());
    let header = header.map(|it| format!("{}\n{}\n", it.event, it.delimiter));
    Ok(header.unwrap_or_default() + &joined.concat())
}

/// The delimiter, if there is one, and the other lines of each execution.
fn executions(text: &str) -> Vec<(String, String)> {
    let mut parts = vec![(String::new(), String::new())];
    for line in text.lines() {
        match parts.last_mut() {
            Some((_, events)) if !is_delimiter(line) => events.extend([line, "\n"]),
            _ => parts.push((format!("{line}\n"), String::new())),
        }
    }
    parts.retain(|(_, events)| !events.trim().is_empty());
    parts
}

#[cfg(test)]
mod tests {
    use super::super::expression::FORMATS;
    use super::super::{matcher, read};
    use super::*;

    const A: &str = "a {\"a\":1}\nsends\n";
    const B: &str = "b {\"b\":1}\nstarts\nb {\"a\":1, \"b\":2}\nreceives";

    /// The numbers of ordered and of concurrent pairs of events in each execution.
    fn pairs(texts: &[&str]) -> Result<Vec<(u64, u64)>, String> {
        let files =
            texts.iter().zip(1..).map(|(text, nth)| (format!("{nth}.log"), text.to_string()));
        let source = Source::new(&join(&Vec::from_iter(files))?);
        let found = matcher::find_at_most(&source, source.expression.as_ref().unwrap(), 100)?;
        Ok(found.iter().map(|it| read::pairs(&mut read::read("", it).unwrap())).collect())
    }

    #[test]
    fn the_events_of_all_files_form_one_execution() {
        // Both other events precede the receipt, and are concurrent with each other.
        assert_eq!(pairs(&[B, "", A]), Ok(vec![(2, 1)]));
        let [a, b] = [A, B].map(|log| format!("{}\n\n{log}", FORMATS[0].event));
        assert_eq!(pairs(&[&a, &b]), Ok(vec![(2, 1)]));
    }

    #[test]
    fn executions_are_joined_by_their_places() {
        let a = format!(" \n=== 10:00 ===\n{A}=== 10:05 ===\n{A}");
        let b = format!("=== 10:01 ===\n{B}\n=== 10:06 ===\nb {{\"b\":1}}\nstarts\n");
        assert_eq!(pairs(&[&a, &b]), Ok(vec![(2, 1), (0, 1)]));
        assert!(pairs(&[&a, B]).unwrap_err().contains("numbers of executions"));
    }

    #[test]
    fn files_of_different_formats_are_refused() {
        let why = pairs(&[A, "b {\"b\":1} starts\n"]).unwrap_err();
        assert_eq!(why, "1.log and 2.log have different formats");
    }
}
