//! Vector clocks as logs write them: `{"n1": 3, "n2": 1}`.

/// Parses a clock: a JSON object whose values are integers. The error says what is wrong.
pub fn read(text: &str) -> Result<Vec<(String, u32)>, String> {
    let text = text.trim();
    let quote = text.find('"');
    // TLC prints it as a text, with a backslash before each quote: `"{\"n1\":1}"`.
    if quote.is_some_and(|at| at == 0 || text[..at].ends_with('\\')) {
        let printed = if quote == Some(0) { text.to_string() } else { format!("\"{text}\"") };
        return match quoted(&printed)? {
            (clock, "") if !clock.contains('\\') => read(&clock),
            _ => Err("there is text after the last quote".to_string()),
        };
    }
    let mut rest = text.strip_prefix('{').ok_or("it does not begin with `{`")?.trim_start();
    let mut clock = Vec::new();
    while !rest.starts_with('}') {
        if !clock.is_empty() {
            rest = rest.strip_prefix(',').ok_or("a `,` or the `}` is missing")?.trim_start();
        }
        let (host, after) = quoted(rest)?;
        rest = after.trim_start().strip_prefix(':').ok_or("a `:` is missing")?.trim_start();
        let end = rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len());
        let number = &rest[..end];
        let number = number.parse().map_err(|_| match number {
            "" => format!("`{host}` has no whole number"),
            _ => format!("the number of `{host}` is too large"),
        })?;
        clock.push((host, number));
        rest = rest[end..].trim_start();
    }
    match rest[1..].trim() {
        "" => Ok(clock),
        _ => Err("there is text after the `}`".to_string()),
    }
}

/// Splits `text` after the quoted string with which it begins.
fn quoted(text: &str) -> Result<(String, &str), String> {
    let inside = text.strip_prefix('"').ok_or("a name in quotes is missing")?;
    let (mut word, mut letters) = (String::new(), inside.char_indices());
    while let Some((at, letter)) = letters.next() {
        match letter {
            '"' => return Ok((word, &inside[at + 1..])),
            '\\' => {
                let Some((at, escaped)) = letters.next() else { break };
                word.push(match escaped {
                    'n' => '\n',
                    't' => '\t',
                    'r' => '\r',
                    'b' => '\u{8}',
                    'f' => '\u{c}',
                    'u' => {
                        let digits = inside.get(at + 1..at + 5).unwrap_or_default();
                        letters.nth(3);
                        let code = u32::from_str_radix(digits, 16).ok();
                        code.and_then(char::from_u32).unwrap_or('\u{fffd}')
                    }
                    other => other,
                });
            }
            letter => word.push(letter),
        }
    }
    Err("a quote is not closed".to_string())
}

/// Writes a clock as logs have it, without zeros.
pub fn write(names: &[String], clock: &[u32]) -> String {
    let mut text = "{".to_string();
    for (name, count) in names.iter().zip(clock).filter(|(_, count)| **count > 0) {
        text.push_str(if text.len() > 1 { ", \"" } else { "\"" });
        text.push_str(&format!("{name}\":{count}"));
    }
    text.push('}');
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_reads_as_it_was_written() {
        let names = ["n1", "n2", "c1"].map(str::to_string);
        assert_eq!(write(&names, &[3, 0, 1]), r#"{"n1":3, "c1":1}"#);
        let read_back = read(&write(&names, &[3, 0, 1]));
        assert_eq!(read_back, Ok(vec![("n1".to_string(), 3), ("c1".to_string(), 1)]));
        assert_eq!(read(" { } "), Ok(vec![]));
        assert_eq!(read(r#"{"a\"\u00e9\n" : 1}"#), Ok(vec![("a\"é\n".to_string(), 1)]));
        let clock = Ok(vec![("a".to_string(), 1), ("b".to_string(), 2)]);
        assert_eq!(read(r#""{\"a\":1, \"b\":2}""#), clock);
        assert_eq!(read(r#"{\"a\":1, \"b\":2}"#), clock);
    }

    #[test]
    fn invalid_clocks_have_distinct_errors() {
        for (text, why) in [
            ("", "does not begin"),
            ("{", "name in quotes"),
            ("{a:1}", "name in quotes"),
            (r#"{"a"}"#, "`:`"),
            (r#"{"a":}"#, "no whole number"),
            (r#"{"a":-1}"#, "no whole number"),
            (r#"{"a":1.5}"#, "`,` or the `}`"),
            (r#"{"a":99999999999}"#, "too large"),
            (r#"{"a":1 "b":2}"#, "`,` or the `}`"),
            (r#"{"a":1,}"#, "name in quotes"),
            (r#"{"a":1} x"#, "text after"),
            (r#"{"a"#, "not closed"),
            (r#""{\"a\":1}"b"#, "after the last quote"),
            (r#""{\"a\":1"#, "not closed"),
            (r#"\""#, "not closed"),
            (r#"{"a\"#, "not closed"),
            (r#"{"\u12"#, "not closed"),
            ("{\"\\u\u{e9}\u{e9}\u{e9}", "not closed"),
        ] {
            let said = read(text).expect_err(text);
            assert!(said.contains(why), "{text}: {said}");
        }
    }
}
