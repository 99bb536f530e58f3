//! Result links, which students hand in: `#/result/1.<payload>`.
//!
//! The payload is that of a scenario's link ([`crate::scenario::link`]), with the [`Results`] in
//! JSON as its text. Its checksum detects damage, and not forgery.

use super::results::Results;
use crate::scenario::link::packed;

/// The beginning of such a link.
pub const PREFIX: &str = "#/result/";

/// The number of characters in which two links differ: the version, the length and the checksum.
const HEAD: usize = 10;

/// Writes a result link: the fragment from its `#`.
pub fn encode(results: &Results) -> Result<String, String> {
    let json = serde_json::to_string(results).map_err(|error| error.to_string())?;
    packed::encode(PREFIX, &json).map_err(|_| "the results are too long for a link".to_string())
}

/// Returns the results of every result link in a text, or why the link is damaged. A link that is
/// repeated, also as a shortened label, is returned once.
pub fn find_all(text: &str) -> Vec<Result<Results, String>> {
    // No link has a `=`, so one at the end of a line is a soft line break of a mail.
    let text = text.replace("=\r\n", "").replace("=\n", "");
    let text = text.replace("%2523", "#").replace("%23", "#");
    let rests = text.split('#').filter_map(|piece| packed::find(&format!("#{piece}"), PREFIX));

    let mut found: Vec<(String, Result<Results, String>)> = Vec::new();
    for rest in rests {
        let head = rest.chars().filter(|letter| !letter.is_whitespace()).take(HEAD).collect();
        match found.iter_mut().find(|(known, _)| *known == head) {
            Some((_, known @ Err(_))) => *known = decode(&rest),
            Some(_) => {}
            None => found.push((head, decode(&rest))),
        }
    }
    found.into_iter().map(|(_, results)| results).collect()
}

fn decode(rest: &str) -> Result<Results, String> {
    let json = packed::decode(rest).map_err(|error| error.to_string())?;
    serde_json::from_str(&json).map_err(|_| "the link does not hold results".to_string())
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
