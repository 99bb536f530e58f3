//! The lexer: splits a line into words.
//!
//! Spaces of any kind separate words. A `#` at the start of a word begins a comment; in `n1#17` it
//! does not. A text in quotes is one word, in which `\"` and `\\` are escapes. A `|` at the start
//! of a line, or after `first` or `second`, makes the rest of the line one word: a line of code. So does
//! one after `invariant`, and a prompt such as `Alice> ` in the place of an action.
//!
//! Texts arrive through chats, mail and word processors. So typographic quotes are quotes,
//! characters without width are skipped outside of quotes, the `>` of a quoted mail is indentation,
//! and the line of a code fence is a comment.

use std::borrow::Cow;

use super::spelling::{respell, respell_design};
pub use super::token::Token;
use crate::LANES;
use crate::limits::MAX_STRING;
pub use interleave_model::view::writing::is_hidden;
use interleave_sim::statement;

/// The word before the `|` of a line of an invariant.
pub(crate) const INVARIANT: &str = "invariant";

/// A line split into words and a comment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lexed<'a> {
    /// The words in order.
    pub tokens: Vec<Token<'a>>,
    /// The comment, from its `#` to the end of the line, without spaces at its end.
    pub comment: Option<&'a str>,
    /// The column behind the last character that is not a comment or a space.
    pub end: u32,
    /// The first lexical error of the line.
    pub fault: Option<LexFault>,
}

impl Lexed<'_> {
    /// The code, if this is a line of code: what follows the `|` and one space.
    pub fn code(&self) -> Option<&str> {
        self.behind_bar(may_precede_code)
    }

    /// The same for a line that begins with `invariant |`.
    #[doc(hidden)]
    pub fn invariant(&self) -> Option<&str> {
        self.behind_bar(may_precede_invariant)
    }

    fn behind_bar(&self, may_precede: fn(&[Token<'_>]) -> bool) -> Option<&str> {
        let (last, before) = self.tokens.split_last()?;
        let code = last.text.strip_prefix('|').filter(|_| !last.quoted && may_precede(before))?;
        Some(code.strip_prefix(is_space).unwrap_or(code))
    }
}

/// Writes a line of code as the lexer reads it.
pub(crate) fn code_line(code: &str) -> String {
    if code.is_empty() { "|".to_string() } else { format!("| {code}") }
}

fn may_precede_code(words: &[Token<'_>]) -> bool {
    match words {
        [] => true,
        [word] => !word.quoted && LANES.iter().any(|lane| word.text.eq_ignore_ascii_case(lane)),
        _ => false,
    }
}

fn may_precede_invariant(words: &[Token<'_>]) -> bool {
    let [lane @ .., word] = words else { return false };
    !word.quoted && word.text.eq_ignore_ascii_case(INVARIANT) && may_precede_code(lane)
}

fn begins_statement(words: &[Token<'_>], rest: &str) -> bool {
    // At most a lane, `at`, a number and its unit precede it. Testing that first keeps lexing linear.
    if words.len() > 4 || statement::split(rest.trim_end()).is_none() {
        return false;
    }
    match &respell(words.to_vec())[..] {
        [lane @ .., at, _] if at.text == "at" => may_precede_code(lane),
        lane => may_precede_code(lane),
    }
}

/// A lexical error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LexFault {
    /// The column, from 1.
    pub column: u32,
    /// The length, in characters.
    pub length: u32,
    /// The error message.
    pub message: &'static str,
}

/// Splits a line into words. Accepts any input and takes linear time.
pub fn lex(line: &str) -> Lexed<'_> {
    split(line, respell)
}

/// Like [`lex`] for a part, call or kind of request of a design, whose names keep their capitals.
#[doc(hidden)]
pub fn as_written(line: &str) -> Lexed<'_> {
    split(line, respell_design)
}

fn split<'a>(line: &'a str, respell: fn(Vec<Token<'a>>) -> Vec<Token<'a>>) -> Lexed<'a> {
    let rest = line.char_indices().peekable();
    let mut lexer = Lexer { line, rest, column: 1, fault: None, has_open_quote: false };
    lexer.skip(|letter| is_gap(letter) || letter == '>');
    let is_fence = ["```", "~~~"].iter().any(|fence| line[lexer.offset()..].starts_with(fence));

    let mut tokens: Vec<Token<'_>> = Vec::new();
    let (mut comment, mut code) = (None, None);
    while let Some(first) = lexer.peek() {
        if first == '#' || is_fence {
            comment = Some(line[lexer.offset()..].trim_end());
            lexer.skip(|_| true);
        } else if first == '|' && (may_precede_code(&tokens) || may_precede_invariant(&tokens))
            || begins_statement(&tokens, &line[lexer.offset()..])
        {
            code = Some(lexer.rest_of_line());
        } else {
            tokens.push(if is_quote(first) { lexer.text(first) } else { lexer.word() });
            lexer.skip(is_gap);
        }
    }
    let end = code.as_ref().or(tokens.last()).map_or(1, |token| token.column + token.length);
    let mut tokens = respell(tokens);
    tokens.extend(code);
    Lexed { tokens, comment, end, fault: lexer.fault }
}

/// Returns a text with its hidden characters escaped as in JSON. Line breaks and tabs stay.
pub fn visible(text: &str) -> Cow<'_, str> {
    let hidden = |letter: char| is_hidden(letter) && !matches!(letter, '\n' | '\t');
    if !text.contains(hidden) {
        return Cow::Borrowed(text);
    }
    let shown = |letter: char| match hidden(letter) {
        true => format!("\\u{:04x}", u32::from(letter)),
        false => letter.to_string(),
    };
    Cow::Owned(text.chars().map(shown).collect())
}

/// Writes a text as the lexer reads it: in quotes.
pub fn quoted(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 2);
    out.push('"');
    for letter in text.chars() {
        if matches!(letter, '"' | '\\') {
            out.push('\\');
        }
        out.push(letter);
    }
    out.push('"');
    out
}

/// Writes a word as the lexer reads it, with quotes only if it needs them.
pub fn bare_or_quoted(word: &str) -> Cow<'_, str> {
    let begins_otherwise = word.starts_with(|first| first == '#' || is_quote(first));
    let needs = word.is_empty() || begins_otherwise || word.contains(is_gap);
    if needs { Cow::Owned(quoted(word)) } else { Cow::Borrowed(word) }
}

/// Returns true for straight and typographic double quotes.
pub(crate) fn is_quote(letter: char) -> bool {
    matches!(letter, '"' | '“' | '”' | '„' | '‟' | '«' | '»' | '＂')
}

/// Returns true for characters that only guide the layout: the soft hyphen, the zero-width space,
/// joiners and the byte order mark.
#[doc(hidden)]
pub fn is_zero_width(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{180e}' | '\u{200b}'..='\u{200d}' | '\u{2060}' | '\u{feff}')
}

fn is_space(letter: char) -> bool {
    letter == '\t' || (letter.is_whitespace() && !letter.is_control())
}

fn is_gap(letter: char) -> bool {
    is_space(letter) || is_zero_width(letter)
}

/// Removes the characters without width from a word. Joiners stay after a letter that is not ASCII,
/// because they are part of Persian and Indic spelling and of emoji.
fn without_zero_width(word: &str) -> Cow<'_, str> {
    if !word.contains(is_zero_width) {
        return Cow::Borrowed(word);
    }
    let mut kept = String::with_capacity(word.len());
    for letter in word.chars() {
        let is_joiner = matches!(letter, '\u{200c}' | '\u{200d}');
        if !is_zero_width(letter) || (is_joiner && kept.ends_with(|last: char| !last.is_ascii())) {
            kept.push(letter);
        }
    }
    Cow::Owned(kept)
}

#[derive(Clone)]
struct Lexer<'a> {
    line: &'a str,
    rest: std::iter::Peekable<std::str::CharIndices<'a>>,
    column: u32,
    fault: Option<LexFault>,
    /// True once a quote was not closed. The line is then not searched again, to stay linear.
    has_open_quote: bool,
}

impl<'a> Lexer<'a> {
    fn peek(&mut self) -> Option<char> {
        self.rest.peek().map(|&(_, letter)| letter)
    }

    fn offset(&mut self) -> usize {
        self.rest.peek().map_or(self.line.len(), |&(offset, _)| offset)
    }

    fn take(&mut self) -> Option<char> {
        let (_, letter) = self.rest.next()?;
        if letter.is_control() && letter != '\t' {
            self.blame(self.column, 1, "a scenario must not contain control characters");
        } else if is_hidden(letter) && letter != '\t' {
            let message =
                "an invisible character here changes the direction of the text; remove it";
            self.blame(self.column, 1, message);
        }
        self.column += 1;
        Some(letter)
    }

    fn blame(&mut self, column: u32, length: u32, message: &'static str) {
        self.fault.get_or_insert(LexFault { column, length, message });
    }

    fn skip(&mut self, skips: fn(char) -> bool) {
        while self.peek().is_some_and(skips) {
            self.take();
        }
    }

    fn rest_of_line(&mut self) -> Token<'a> {
        let (text, column) = (Cow::Borrowed(&self.line[self.offset()..]), self.column);
        self.skip(|_| true);
        Token { text, quoted: false, column, length: self.column - column }
    }

    fn word(&mut self) -> Token<'a> {
        let (start, column) = (self.offset(), self.column);
        self.skip(|letter| !is_space(letter));
        let end = self.offset();
        let length = self.column - column;
        if length > MAX_STRING {
            self.blame(column, length, "this word has more than 200 characters");
        }
        Token { text: without_zero_width(&self.line[start..end]), quoted: false, column, length }
    }

    /// Reads a text that begins with a quote. Between two straight quotes, typographic ones are
    /// ordinary characters. A typographic quote that is never closed begins an ordinary word.
    fn text(&mut self, first: char) -> Token<'a> {
        let start = self.clone();
        if first == '"' {
            if let Some(token) = self.quoted(|letter| letter == '"') {
                return token;
            }
            *self = start.clone();
        }
        if !self.has_open_quote
            && let Some(token) = self.quoted(is_quote)
        {
            return token;
        }

        *self = Lexer { has_open_quote: true, ..start };
        if first != '"' {
            return self.word();
        }
        let (offset, column) = (self.offset() + 1, self.column);
        self.skip(|_| true);
        let length = self.column - column;
        self.blame(column, length, "this text has no closing `\"`");
        Token { text: Cow::Borrowed(&self.line[offset..]), quoted: true, column, length }
    }

    /// Reads up to the closing quote, or returns `None` at the end of the line. Pairs of
    /// typographic quotes may nest.
    fn quoted(&mut self, is_quote: fn(char) -> bool) -> Option<Token<'a>> {
        let column = self.column;
        let is_straight = self.take() == Some('"');
        let mut text = String::new();
        let mut depth = 0;
        loop {
            let letter = self.take()?;
            match (letter, self.peek()) {
                ('\\', Some(escaped)) if escaped == '\\' || is_quote(escaped) => {
                    self.take();
                    text.push(if escaped == '\\' { escaped } else { '"' });
                }
                ('\\', _) => {
                    let message = "in quotes, `\\` must be followed by `\"` or `\\`";
                    self.blame(self.column - 1, 1, message);
                }
                (_, next) if is_quote(letter) => {
                    let opens = !is_straight
                        && (text.is_empty() || text.ends_with([' ', '(']))
                        && next.is_some_and(|next| !is_gap(next));
                    if !opens && depth == 0 {
                        break;
                    }
                    depth += if opens { 1 } else { -1 };
                    text.push(letter);
                }
                _ => text.push(letter),
            }
        }

        let length = self.column - column;
        self.skip(is_zero_width);
        if self.peek().is_some_and(|letter| !is_space(letter)) {
            let message = match text.contains("](see:") {
                true => "this `\"` ends the caption; write the words of a mark in single quotes",
                false => "a space must follow the closing `\"`",
            };
            self.blame(self.column, 1, message);
        }
        if !is_straight {
            // French typography puts no-break spaces inside the quotes.
            text = text.trim_matches(['\u{a0}', '\u{202f}']).to_string();
        }
        if text.chars().count() > MAX_STRING as usize {
            self.blame(column, length, "this text has more than 200 characters");
        }
        Some(Token { text: Cow::Owned(text), quoted: true, column, length })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<String> {
        lex(line).tokens.iter().map(|token| token.text.to_string()).collect()
    }

    #[test]
    fn words_texts_and_comments_are_told_apart() {
        assert_eq!(words("  drop\tn1#17  # the vote"), ["drop", "n1#17"]);
        assert_eq!(words(r#"say 1s "a \"b\" \\ # c" # d"#), ["say", "1s", r#"a "b" \ # c"#]);
        assert_eq!(lex("a # b ").comment, Some("# b"));
        assert_eq!(lex("   ").end, 1);
        assert_eq!(lex(" ab  c  # d").end, 7);
    }

    #[test]
    fn columns_count_characters() {
        let lexed = lex("say \"äö\" x");
        assert_eq!((lexed.tokens[1].column, lexed.tokens[1].length), (5, 4));
        assert_eq!(lexed.tokens[2].column, 10);
    }

    #[test]
    fn faults_have_a_place() {
        let fault = |line: &str| lex(line).fault.map(|fault| (fault.column, fault.length));
        assert_eq!(fault("say \"open"), Some((5, 5)));
        assert_eq!(fault("say \"a\"b"), Some((8, 1)));
        assert_eq!(fault("say \"a\\n\""), Some((7, 1)));
        assert_eq!(fault("a\u{7}b"), Some((2, 1)));
        assert_eq!(fault("a # \u{7}"), Some((5, 1)));
        assert_eq!(fault("say \"a\u{202e}b\""), Some((7, 1)));
        assert_eq!(fault(&"x".repeat(201)), Some((1, 201)));
        assert_eq!(fault(&"x".repeat(200)), None);
    }

    #[test]
    fn hidden_characters_become_visible() {
        assert_eq!(visible("a\tb\n"), "a\tb\n");
        assert_eq!(visible("\u{1b}[2J\u{9b}1m \u{2066}ä"), "\\u001b[2J\\u009b1m \\u2066ä");
    }

    #[test]
    fn quoted_text_round_trips() {
        for text in ["", "a b", "\"", "\\", "#x", "\\\"", "plain"] {
            let line = quoted(text);
            assert_eq!(words(&line), [text]);
            assert_eq!(words(&bare_or_quoted(text)), [text]);
        }
    }
}
