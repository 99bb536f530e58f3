//! Splits JavaScript into tokens, and pairs its brackets. It takes linear time on any text.

/// After these words, a `/` begins a regular expression, and a `(` no call.
pub const KEYWORDS: [&str; 24] = [
    "async",
    "await",
    "case",
    "catch",
    "const",
    "delete",
    "do",
    "else",
    "for",
    "function",
    "if",
    "in",
    "instanceof",
    "let",
    "new",
    "of",
    "return",
    "switch",
    "throw",
    "typeof",
    "var",
    "void",
    "while",
    "yield",
];
/// The signs of several characters that matter here.
const LONG_SIGNS: [&str; 9] = ["...", "===", "!==", "=>", "==", "!=", "?.", "??", "++"];

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// A name, a keyword or a number.
    Word,
    /// A string, a regular expression, or a part of a template.
    Text,
    Sign,
    Open,
    Close,
}

pub struct Token<'a> {
    pub kind: Kind,
    pub text: &'a str,
    /// Its offset in bytes.
    pub at: usize,
    pub line: u32,
    /// The place of the innermost open bracket before it. That of a closing one is its partner.
    pub parent: Option<usize>,
    /// The place of the bracket that closes this one.
    pub end: Option<usize>,
}

/// What ends the tokens early.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Obstacle {
    Quote,
    Template,
    Comment,
    EndOfComment,
    Expression,
    Character,
}

pub struct Source<'a> {
    pub code: &'a str,
    pub tokens: Vec<Token<'a>>,
    /// With its offset.
    pub obstacle: Option<(Obstacle, usize)>,
}

impl<'a> Source<'a> {
    /// Only in the line of the error does a character count as odd: the interpreter knows more letters.
    pub fn read(code: &'a str, line_of_error: u32) -> Source<'a> {
        let mut source = Source { code, tokens: Vec::new(), obstacle: None };
        let (mut at, mut line, mut open) = (0, 1, Vec::new());
        while at < code.len() {
            let parent: Option<usize> = open.last().copied();
            let is_in_template = parent.is_some_and(|it| source.text(it).ends_with("${"));
            let (kind, length) = match source.next(at, is_in_template, line == line_of_error) {
                Ok(next) => next,
                Err(obstacle) => return Source { obstacle: Some((obstacle, at)), ..source },
            };
            let (text, place) = (&code[at..at + length], source.tokens.len());
            if let Some(kind) = kind {
                if kind == Kind::Close || kind == Kind::Text && text.starts_with('}') {
                    open.pop().into_iter().for_each(|it| source.tokens[it].end = Some(place));
                }
                if kind == Kind::Open || kind == Kind::Text && text.ends_with("${") {
                    open.push(place);
                }
                source.tokens.push(Token { kind, text, at, line, parent, end: None });
            }
            at += length;
            line += text.matches('\n').count() as u32;
        }
        source
    }

    /// Returns the kind and the length of what begins at an offset. Spaces and comments have no kind.
    fn next(
        &self,
        at: usize,
        is_in_template: bool,
        is_suspect: bool,
    ) -> Result<(Option<Kind>, usize), Obstacle> {
        let rest = &self.code[at..];
        let first = rest.chars().next().unwrap_or_default();
        let until = |is_end: fn(char) -> bool| rest.find(is_end).unwrap_or(rest.len());
        if rest.starts_with("//") || at == 0 && rest.starts_with("#!") {
            return Ok((None, until(|it| it == '\n')));
        }
        if let Some(inside) = rest.strip_prefix("/*") {
            return Ok((None, inside.find("*/").ok_or(Obstacle::Comment)? + 4));
        }
        let (kind, length) = match first {
            _ if first.is_whitespace() || first == '\u{feff}' => {
                return Ok((None, first.len_utf8()));
            }
            _ if is_letter(first) => (Kind::Word, until(|it| !is_letter(it))),
            '#' if rest[1..].starts_with(is_letter) => (Kind::Sign, 1),
            '\'' | '"' => (Kind::Text, text_length(rest, first).ok_or(Obstacle::Quote)?),
            '`' | '}' if first == '`' || is_in_template => {
                (Kind::Text, text_length(rest, '`').ok_or(Obstacle::Template)?)
            }
            '/' if self.expects_value() => {
                (Kind::Text, text_length(rest, '/').ok_or(Obstacle::Expression)?)
            }
            '*' if rest.starts_with("*/") && !rest.starts_with("*/*") && is_suspect => {
                return Err(Obstacle::EndOfComment);
            }
            '(' | '[' | '{' => (Kind::Open, 1),
            ')' | ']' | '}' => (Kind::Close, 1),
            _ if is_suspect && (!first.is_ascii_punctuation() || "#@\\".contains(first)) => {
                return Err(Obstacle::Character);
            }
            _ => {
                let long = LONG_SIGNS.iter().find(|sign| rest.starts_with(**sign));
                (Kind::Sign, long.map_or(first.len_utf8(), |sign| sign.len()))
            }
        };
        Ok((Some(kind), length))
    }

    fn expects_value(&self) -> bool {
        let Some(last) = self.tokens.last() else { return true };
        match last.kind {
            Kind::Word => KEYWORDS.contains(&last.text),
            Kind::Text => last.text.ends_with("${"),
            Kind::Close => last.text == "}",
            Kind::Sign | Kind::Open => last.text != "++",
        }
    }

    /// The text of a token, which is empty beyond the last one.
    pub fn text(&self, place: usize) -> &'a str {
        self.tokens.get(place).map_or("", |token| token.text)
    }

    /// The text of the token before that one.
    pub fn before(&self, place: usize) -> &'a str {
        place.checked_sub(1).map_or("", |place| self.text(place))
    }

    /// Returns true for a word that is no keyword, or that follows a dot.
    pub fn is_name(&self, place: usize) -> bool {
        self.tokens.get(place).is_some_and(|token| token.kind == Kind::Word)
            && (!KEYWORDS.contains(&self.text(place)) || self.before(place).ends_with('.'))
    }

    /// The places of the tokens that begin in a line.
    pub fn in_line(&self, line: u32) -> std::ops::Range<usize> {
        let first_of = |line| self.tokens.partition_point(|token| token.line < line);
        first_of(line)..first_of(line.saturating_add(1))
    }

    /// The line and the column of an offset, both from 1.
    pub fn place(&self, at: usize) -> (u32, u32) {
        let lines = self.code[..at].split('\n');
        let column = lines.clone().next_back().unwrap_or_default().chars().count() + 1;
        (lines.count() as u32, column as u32)
    }
}

fn is_letter(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_' || letter == '$'
}

/// Returns the length of a text up to its closing sign, or up to the next `${` of a template.
fn text_length(rest: &str, closing: char) -> Option<usize> {
    let (mut letters, mut is_in_class) = (rest.char_indices().skip(1), false);
    while let Some((at, letter)) = letters.next() {
        match letter {
            '\\' => drop(letters.next()),
            '\n' if closing != '`' => return None,
            '$' if closing == '`' && rest[at..].starts_with("${") => return Some(at + 2),
            '[' | ']' if closing == '/' => is_in_class = letter == '[',
            _ if letter == closing && !is_in_class => return Some(at + 1),
            _ => {}
        }
    }
    None
}
