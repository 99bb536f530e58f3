//! Users' text in any script: where its lines may end, its direction, and how long it takes to read.

use unicode_linebreak::{BreakClass, break_property, linebreaks};
use unicode_width::UnicodeWidthChar;

/// The reading time of one word: 200 words a minute.
const WORD_MS: u32 = 300;
/// The reading time of a Chinese, Japanese or Korean character: 300 a minute.
const WIDE_LETTER_MS: u32 = 200;
/// The reading time of a letter of Thai, Lao, Khmer or Burmese, where a word has about five.
const UNSPACED_LETTER_MS: u32 = 60;

/// The maximum number of characters that a title contributes to a file name. With four bytes each
/// and an extension, the name stays below the 255 bytes that file systems allow.
const FILE_STEM_MAX: usize = 60;

/// Returns a text in the form in which two texts are compared whatever their capitals.
// `str::to_lowercase` needs large tables to choose between the two sigmas, which count as one here.
#[doc(hidden)]
pub fn caseless(text: &str) -> String {
    let letters = text.chars().flat_map(char::to_lowercase);
    letters.map(|letter| if letter == 'ς' { 'σ' } else { letter }).collect()
}

/// Returns true for the square characters of Chinese, Japanese and Korean, and for emoji.
pub fn is_wide(letter: char) -> bool {
    letter.width() == Some(2)
}

/// Returns true for characters that a page or a terminal interprets instead of showing: control
/// characters, and those that change the direction of the text around them.
pub fn is_hidden(letter: char) -> bool {
    let turns = matches!(letter, '\u{61c}' | '\u{200e}'..='\u{200f}' | '\u{202a}'..='\u{202e}')
        || matches!(letter, '\u{2066}'..='\u{2069}');
    letter.is_control() || turns
}

/// Returns true for a character that takes no room of its own, such as a combining accent.
pub fn is_zero_width(letter: char) -> bool {
    letter.width() == Some(0)
}

/// Returns true if most letters of a text belong to a script that is written from right to left.
///
/// The first letter does not decide this, because a caption often begins with a node's name.
pub fn is_right_to_left(text: &str) -> bool {
    let vote = |letter: char| match letter {
        '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}' => 1,
        _ => -1,
    };
    text.chars().filter(|letter| letter.is_alphabetic()).map(vote).sum::<i32>() > 0
}

/// Returns how long a reader needs for a text, in milliseconds.
pub fn reading_ms(text: &str) -> u32 {
    let letter_ms = |letter: char| match break_property(letter.into()) {
        BreakClass::ComplexContext => UNSPACED_LETTER_MS,
        _ if is_wide(letter) => WIDE_LETTER_MS,
        _ => 0,
    };
    let word_ms =
        |word: &str| word.chars().map(letter_ms).fold(0, u32::saturating_add).max(WORD_MS);
    text.split_whitespace().map(word_ms).fold(0, u32::saturating_add)
}

/// Breaks a text into lines for which `fits` is true, at the places that Unicode allows (UAX #14).
/// A word that does not fit has a line of its own.
pub fn wrap(text: &str, fits: impl Fn(&str) -> bool) -> Vec<String> {
    let text = single_spaced(text);
    fill(words(&text), &fits)
}

/// Like [`wrap`], but breaks a word that does not fit between its letters. Thai needs this, because
/// only a dictionary can tell where its words end.
pub fn wrap_anywhere(text: &str, fits: impl Fn(&str) -> bool) -> Vec<String> {
    let text = single_spaced(text);
    let pieces = words(&text).into_iter().flat_map(|word| match fits(word.trim_end()) {
        true => vec![word],
        false => letters(word),
    });
    fill(pieces, &fits)
}

/// Replaces each run of white space by one space. No-break spaces stay.
fn single_spaced(text: &str) -> String {
    let is_space =
        |c: char| c.is_whitespace() && break_property(c.into()) != BreakClass::NonBreakingGlue;
    let words: Vec<&str> = text.split(is_space).filter(|word| !word.is_empty()).collect();
    words.join(" ")
}

/// Splits a text wherever a line may end. Each piece keeps the space that follows it.
///
/// Among ASCII characters, a line ends at a space and nowhere else: `two-phase`, `x=-1` and `n1/n2`
/// are names and values.
fn words(text: &str) -> Vec<&str> {
    let bytes = text.as_bytes();
    let mut allowed = linebreaks(text).map(|(end, _)| end).peekable();
    let ends = (1..text.len()).filter(|&end| {
        let by_unicode = allowed.next_if_eq(&end).is_some();
        match bytes[end - 1..=end].is_ascii() {
            true => bytes[end - 1] == b' ',
            false => by_unicode,
        }
    });
    split_at(text, ends)
}

/// Splits a word into letters, each with its accents and with the space after it.
fn letters(word: &str) -> Vec<&str> {
    let starts = word.char_indices().skip(1).filter(|&(_, c)| !is_zero_width(c) && c != ' ');
    split_at(word, starts.map(|(start, _)| start))
}

fn split_at(text: &str, ends: impl Iterator<Item = usize>) -> Vec<&str> {
    let mut start = 0;
    let pieces = ends.chain([text.len()]).map(|end| &text[std::mem::replace(&mut start, end)..end]);
    pieces.filter(|piece| !piece.is_empty()).collect()
}

/// Puts as many pieces into each line as fit.
fn fill<'a>(pieces: impl IntoIterator<Item = &'a str>, fits: &dyn Fn(&str) -> bool) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for piece in pieces {
        match lines.last_mut() {
            Some(line) if fits(format!("{line}{piece}").trim_end()) => line.push_str(piece),
            _ => lines.push(piece.to_string()),
        }
    }
    for line in &mut lines {
        line.truncate(line.trim_end().len());
    }
    lines
}

/// Returns the words of a title in lower case, joined by hyphens: `the-first-vote`. The result is
/// empty if the title has no letters or digits.
pub fn file_stem(title: &str) -> String {
    // The zero-width characters after this range are controls, such as those that reverse a text.
    let is_accent = |c: char| is_zero_width(c) && ('\u{300}'..'\u{2000}').contains(&c);
    let title: String = title.chars().flat_map(char::to_lowercase).take(FILE_STEM_MAX).collect();
    let words = title.split(|c: char| !c.is_alphanumeric() && !is_accent(c));
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join("-")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at_most(letters: usize) -> impl Fn(&str) -> bool {
        move |line| line.chars().filter(|&c| !is_zero_width(c)).count() <= letters
    }

    #[test]
    fn capitals_do_not_count_in_any_script() {
        for (one, other) in [("Zürich", "ZÜRICH"), ("οδος", "ΟΔΟΣ"), ("Київ", "КИЇВ")]
        {
            assert_eq!(caseless(one), caseless(other));
        }
        assert_ne!(caseless("Zürich"), caseless("Zurich"));
    }

    #[test]
    fn chinese_breaks_between_characters_but_not_before_punctuation() {
        assert_eq!(wrap("写入成功。节点崩溃", at_most(4)), ["写入成", "功。节点", "崩溃"]);
        assert_eq!(wrap("节点「n1」崩溃", at_most(4)), ["节点", "「n1」", "崩溃"]);
    }

    #[test]
    fn names_values_and_no_break_spaces_stay_together() {
        assert_eq!(wrap("a two-phase  x=-1\n", at_most(6)), ["a", "two-phase", "x=-1"]);
        assert_eq!(wrap("in 300\u{a0}ms", at_most(7)), ["in", "300\u{a0}ms"]);
        assert!(wrap(" ", at_most(7)).is_empty());
    }

    #[test]
    fn a_long_word_breaks_between_letters_and_keeps_its_accents() {
        assert_eq!(wrap_anywhere("abcdefg hi", at_most(4)), ["abcd", "efg", "hi"]);
        assert_eq!(wrap_anywhere("ผู้นำล้มเหลว", at_most(4)), ["ผู้นำล้", "มเหล", "ว"]);
    }

    #[test]
    fn reading_time_counts_characters_where_a_script_has_no_spaces() {
        assert_eq!(reading_ms("Запись сохранена на диске"), 1_200);
        assert_eq!(reading_ms(&"写入成功".repeat(10)), 8_000);
        assert_eq!(reading_ms(&"กา".repeat(25)), 3_000);
    }

    #[test]
    fn most_letters_decide_the_direction() {
        assert!(is_right_to_left("n1 هو القائد الآن."));
        assert!(is_right_to_left("המנהיג קרס"));
        assert!(!is_right_to_left("The key is سلام.") && !is_right_to_left("1 2"));
    }

    #[test]
    fn a_file_name_keeps_the_letters_of_any_script() {
        assert_eq!(file_stem("The first vote?"), "the-first-vote");
        assert_eq!(file_stem("Выборы лидера: 写入成功"), "выборы-лидера-写入成功");
        assert_eq!(file_stem("Bầu cử / नेता क्रैश"), "bầu-cử-नेता-क्रैश");
        assert_eq!(file_stem("../a\u{202e}gnp.exe"), "a-gnp-exe");
        assert_eq!(file_stem("?!"), "");
        assert!(file_stem(&"𠀀".repeat(200)).len() + ".scenario".len() <= 255);
    }
}
