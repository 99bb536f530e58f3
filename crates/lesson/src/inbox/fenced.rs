//! Finds an export that a chat or a wiki has put into a block of code.

use super::text::{has_link, mend};
use super::{delimited, json, mail};
use crate::read::Fence;

/// Returns the content of a text's blocks, with its line numbers, and the prose around them. `None`
/// unless that content is JSON or a table, and has links.
pub fn data_in(text: &str) -> Option<(String, String)> {
    if !text.contains("```") && !text.contains("~~~") {
        return None;
    }
    let (mut inside, mut outside, mut opening) = (String::new(), String::new(), None);
    for line in text.lines() {
        match (opening, Fence::of(line)) {
            (None, None) => outside.extend([line, "\n"]),
            (None, fence) => opening = fence,
            (Some(open), Some(fence)) if fence.closes(open) => opening = None,
            (Some(_), _) => inside.push_str(line),
        }
        inside.push('\n');
    }
    let is_data = |text: &str| json::is_json(text) || delimited::dialect("", text).is_some();
    let is_wrapped = is_data(&inside) && !is_data(&outside) && !mail::has_mail(outside.as_bytes());
    (is_wrapped && has_link(&mend(inside.clone()))).then_some((inside, outside))
}
