//! Counts the tests in the output of test runners.

use std::ops::AddAssign;

/// How many tests passed, failed and were skipped.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    pub passed: i64,
    pub failed: i64,
    pub skipped: i64,
}

impl AddAssign for Tally {
    fn add_assign(&mut self, other: Tally) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
    }
}

/// Counts the tests in a line of `cargo test`: `test result: ok. 5 passed; 0 failed; 0 ignored; …`.
/// A test that does not find its data prints a line `skipped: …`, which `cargo test` counts as
/// passed.
pub fn native_tally(line: &str) -> Tally {
    // On a single processor, `test NAME ... ` precedes it.
    if line.contains("skipped: ") {
        return Tally { passed: -1, failed: 0, skipped: 1 };
    }
    let Some(rest) = line.strip_prefix("test result: ") else { return Tally::default() };
    let Some((_, counts)) = rest.split_once(". ") else { return Tally::default() };
    let count = |word: &str| {
        let part = counts.split(';').find_map(|part| part.trim().strip_suffix(word));
        part.and_then(|number| number.trim().parse().ok()).unwrap_or(0)
    };
    Tally { passed: count("passed"), failed: count("failed"), skipped: count("ignored") }
}

/// Counts the tests in a line of Node's test runner. Its summary has `ℹ pass 5`, `ℹ fail 0`, `ℹ
/// cancelled 0` and `ℹ skipped 0` on separate lines.
pub fn node_tally(line: &str) -> Tally {
    let rest = line.strip_prefix("ℹ ").or_else(|| line.strip_prefix("# "));
    let Some((word, number)) = rest.and_then(|rest| rest.split_once(' ')) else {
        return Tally::default();
    };
    let Ok(number) = number.trim().parse() else { return Tally::default() };
    match word {
        "pass" => Tally { passed: number, ..Tally::default() },
        "fail" | "cancelled" => Tally { failed: number, ..Tally::default() },
        "skipped" => Tally { skipped: number, ..Tally::default() },
        _ => Tally::default(),
    }
}

/// Removes colour codes from a line.
pub fn plain(line: &str) -> String {
    let mut text = String::with_capacity(line.len());
    let mut rest = line;
    while let Some(start) = rest.find('\u{1b}') {
        text.push_str(&rest[..start]);
        let code = &rest[start + 1..];
        rest = code.find('m').map_or("", |end| &code[end + 1..]);
    }
    text.push_str(rest);
    text.trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sum(output: &str, tally: fn(&str) -> Tally) -> Tally {
        let mut total = Tally::default();
        output.lines().for_each(|line| total += tally(&plain(line)));
        total
    }

    #[test]
    fn the_counts_of_cargo_test_are_added_up() {
        let output = "running 3 tests\n\
            test a ... ok\n\
            skipped: b, because there is no c\n\
            test result: ok. 3 passed; 0 failed; 0 ignored; 0 measured; 0 filtered out\n\
            test result: \u{1b}[31mFAILED\u{1b}(B\u{1b}[m. 12 passed; 2 failed; 1 ignored\n\
            test result: ok. 0 passed; 0 failed; 0 ignored\n\
            a test printed: 99 passed; 99 failed\n";
        assert_eq!(sum(output, native_tally), Tally { passed: 14, failed: 2, skipped: 2 });
    }

    #[test]
    fn the_counts_of_node_are_added_up_and_a_cancelled_test_failed() {
        let output = "✔ opens (12ms)\n\u{1b}[34mℹ tests 9\u{1b}[39m\n\u{1b}[34mℹ pass 6\u{1b}[39m\n\
            ℹ fail 2\nℹ cancelled 1\nℹ skipped 4\nℹ duration_ms 1234.5\n# pass the salt\n";
        assert_eq!(sum(output, node_tally), Tally { passed: 6, failed: 3, skipped: 4 });
    }
}
