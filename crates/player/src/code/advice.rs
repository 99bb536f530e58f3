//! Finds a slip that no run reports, because it only makes the cards wrong.

/// Says what to write if the top level shows a variable's value, and later assigns another one.
pub fn advice(code: &str) -> Option<String> {
    let lists = code.lines().filter_map(|line| line.strip_prefix("node.show({")?.split_once('}'));
    let mut names = lists.flat_map(|(list, _)| list.split(',')).map(str::trim);
    let is_shown_again = code.contains(" node.show(");
    let name = names.find(|name| !name.is_empty() && !is_shown_again && changes(code, name))?;
    Some(format!("The card keeps the first `{name}`. Write `node.show(() => ({{ {name} }}))`."))
}

/// Returns true if a variable is assigned to after its declaration.
fn changes(code: &str, name: &str) -> bool {
    let is_of_name = |letter: char| letter.is_alphanumeric() || "_$.".contains(letter);
    let assignments = code.match_indices(name).filter(|(at, _)| {
        let (before, after) = (&code[..*at], code[at + name.len()..].trim_start());
        let is_assigned = ["= ", "+=", "-=", "++", "--"].iter().any(|it| after.starts_with(it));
        is_assigned && !before.ends_with(is_of_name)
            || before.ends_with("++") && !after.starts_with(is_of_name)
    });
    assignments.count() > 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_value_that_goes_stale_gets_advice() {
        for (rest, is_stale) in [
            ("node.show({ seen, n });\nn += 1;", true),
            ("node.show({n});\nf(++n);", true),
            ("node.show(() => ({ n }));\nn += 1;", false),
            ("node.show({ n });\nn++; node.show({ n });", false),
            ("node.show({ n });\nif (n === 1) seen = a.n = ++next;", false),
        ] {
            assert_eq!(advice(&format!("let n = 0;\n{rest}")).is_some(), is_stale, "{rest}");
        }
    }
}
