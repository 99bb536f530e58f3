//! Headings that have moved. `pages.js` leads a reader from the old address to the new one.

use std::collections::BTreeMap;

const REDIRECTS: &str = include_str!("../../../docs/redirects.txt");

/// Returns each old address with its new one. Both have the form `page#heading`.
pub fn all() -> Result<Vec<(&'static str, &'static str)>, String> {
    let mut pairs = Vec::new();
    for (number, line) in (1..).zip(REDIRECTS.lines()) {
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let malformed = || format!("docs/redirects.txt:{number}: expected `page#heading page`");
        pairs.push(line.split_once(' ').filter(|it| it.0.contains('#')).ok_or_else(malformed)?);
    }
    Ok(pairs)
}

/// Returns the former headings of a page as JSON, each with a link from there to its content.
pub fn of(page: &str) -> Result<Option<String>, String> {
    let mut moved = BTreeMap::new();
    for (old, new) in all()? {
        let Some(fragment) = old.strip_prefix(page).filter(|rest| rest.starts_with('#')) else {
            continue;
        };
        let (name, heading) = new.split_at(new.find('#').unwrap_or(new.len()));
        moved.insert(fragment, format!("../{name}/{heading}"));
    }
    if moved.is_empty() {
        return Ok(None);
    }
    serde_json::to_string(&moved).map(Some).map_err(|error| error.to_string())
}
