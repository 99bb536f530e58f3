//! The lines `id` and `shared` of the front matter, by which a corrected lesson stays the same lesson.

use super::front::Front;
use super::tidy::{is_margin, tidy};
use super::{ID, KEYS, SHARED, normalized};
use crate::version::Version;

/// Returns a lesson's file with this id, if there is one, and these versions in place of its own.
pub fn with_identity(text: &str, id: Option<&str>, shared: &[Version]) -> String {
    let tidied = tidy(text, &mut Vec::new());
    let Some(front) = Front::split(&tidied, KEYS, &mut Vec::new()) else { return text.into() };
    let is_old = |number: usize| {
        front.entries.iter().any(|it| it.line == number && [ID, SHARED].contains(&it.key))
    };
    let id = id.map(|id| format!("{ID}: {}", crate::id::write(id)));
    let new =
        Vec::from_iter(id.into_iter().chain(shared.iter().map(|it| format!("{SHARED}: {it}"))));

    let mut file = String::new();
    for (number, line) in (1..).zip(normalized(text).split_inclusive('\n')) {
        if number + 1 == front.body_line {
            let margin = &line[..line.len() - line.trim_start_matches(is_margin).len()];
            file.extend(new.iter().flat_map(|entry| [margin, entry, "\n"]));
        }
        if !is_old(number) {
            file.push_str(line);
        }
    }
    file
}
