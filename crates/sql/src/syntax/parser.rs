//! A cursor over the tokens of one statement.
//!
//! Wherever the databases differ in spelling, the grammar calls [`Parser::only`]. That refuses the
//! other database's words, and records how to translate this one's.

use std::ops::Range;

use super::lexer::{Kind, Position, Refusal, Token};
use crate::dialect::Dialect;

pub type Parsed<T> = Result<T, Refusal>;

/// Stands in a translation for the columns of a unique index, which only the schema knows. The lexer
/// lets no such character through.
pub const UNIQUE_COLUMNS: &str = "\0";

/// The words that are no names without quotes.
const RESERVED: &str = "ALL AND AS BETWEEN CASE CHECK CONSTRAINT CREATE CROSS DEFAULT DELETE DISTINCT \
    ELSE EXCEPT EXISTS FETCH FOR FORCE FOREIGN FROM FULL GROUP HAVING IGNORE IN INNER INSERT INTERSECT \
    INTO IS JOIN LEFT LIKE LIMIT LOCK NATURAL NOT NULL OFFSET ON OR ORDER PRIMARY REFERENCES RETURNING \
    RIGHT SELECT SET TABLE THEN UNION UNIQUE UPDATE USE USING VALUES WHEN WHERE WINDOW WITH";

/// Words that begin something outside the subset, and its name.
const UNSUPPORTED: &[(&str, &str)] = &[
    ("JOIN INNER LEFT RIGHT CROSS FULL NATURAL STRAIGHT_JOIN", "a JOIN"),
    ("GROUP", "GROUP BY"),
    ("OVER WINDOW", "a window function (OVER)"),
    ("FOREIGN REFERENCES", "a foreign key (REFERENCES)"),
    ("SAVEPOINT RELEASE", "a SAVEPOINT"),
    ("|", "`|`, as an operator or between sessions that stand side by side,"),
    ("::", "a cast with `::`"),
];

/// Words that are their own name.
const UNSUPPORTED_WORDS: &str = "DISTINCT HAVING UNION INTERSECT EXCEPT WITH EXISTS FETCH FILTER USING \
    ILIKE REGEXP ESCAPE COLLATE DEFERRABLE PARTITION INCLUDE ZEROFILL DIV XOR IGNORE <=>";

pub struct Parser<'a> {
    pub dialect: Dialect,
    pub tokens: &'a [Token<'a>],
    /// The index of the next token.
    pub place: usize,
    pub depth: usize,
    /// The table that a translation puts before the bare columns of an upsert, and its name for the
    /// new row.
    pub upsert: Option<(String, Option<String>)>,
    /// The replacements that turn the statement into the other database's.
    respellings: Vec<(Range<usize>, String)>,
    /// What that database needs after the statement's last word.
    pub suffix: String,
    /// The first thing that it cannot express.
    untranslatable: Option<String>,
}

impl<'a> Parser<'a> {
    pub fn new(tokens: &'a [Token<'a>], dialect: Dialect) -> Parser<'a> {
        let (place, depth, upsert, respellings, suffix, untranslatable) = Default::default();
        Parser { dialect, tokens, place, depth, upsert, respellings, suffix, untranslatable }
    }

    pub fn peek(&self, ahead: usize) -> Option<&'a Token<'a>> {
        self.tokens.get(self.place + ahead)
    }

    /// Returns true if these keywords or signs come next. Spaces separate them.
    pub fn sees(&self, words: &str) -> bool {
        let mut words = words.split(' ').enumerate();
        words.all(|(ahead, word)| self.peek(ahead).is_some_and(|token| token.is(word)))
    }

    pub fn eat(&mut self, words: &str) -> bool {
        let is_next = self.sees(words);
        if is_next {
            self.place += words.split(' ').count();
        }
        is_next
    }

    pub fn eat_any(&mut self, choices: &[&str]) -> bool {
        choices.iter().any(|words| self.eat(words))
    }

    /// Takes the first of some phrases that comes next, and returns its meaning.
    pub fn choose<T: Copy>(&mut self, choices: &[(&str, T)]) -> Option<T> {
        choices.iter().find(|(words, _)| self.eat(words)).map(|(_, meaning)| *meaning)
    }

    pub fn expect(&mut self, words: &str) -> Parsed<()> {
        if self.eat(words) { Ok(()) } else { Err(self.expected(&format!("`{words}`"))) }
    }

    pub fn sees_name(&self) -> bool {
        self.peek(0).is_some_and(|token| match &token.kind {
            Kind::Word => !token.is_any(RESERVED) && !token.text.starts_with(['@', '$']),
            Kind::Name(name) => !name.is_empty(),
            _ => false,
        })
    }

    pub fn name(&mut self, what: &str) -> Parsed<String> {
        let token = self.peek(0).filter(|_| self.sees_name()).ok_or_else(|| self.expected(what))?;
        self.place += 1;
        let Kind::Name(name) = &token.kind else {
            return Ok(self.dialect.pick(token.text.to_ascii_lowercase(), token.text.to_string()));
        };
        let (dialect, other) = match token.text.starts_with('`') {
            true => (Dialect::MySql, quoted_name(&name.to_ascii_lowercase(), Dialect::Postgres)),
            false => (Dialect::Postgres, quoted_name(name, Dialect::MySql)),
        };
        self.only(dialect, self.place - 1, Some(&other))?;
        Ok(name.clone())
    }

    pub fn table(&mut self) -> Parsed<String> {
        self.eat_only(Dialect::Postgres, "public .", Some(""))?;
        let name = self.name("the name of a table")?;
        if self.sees(".") {
            return self.unsupported(self.place - 1, &format!("the schema `{name}`"));
        }
        Ok(name)
    }

    pub fn column(&mut self) -> Parsed<String> {
        self.name("the name of a column")
    }

    pub fn count(&mut self) -> Parsed<u64> {
        let count = self.peek(0).and_then(|token| token.text.parse().ok());
        let count = count.ok_or_else(|| self.expected("a whole number"))?;
        self.place += 1;
        Ok(count)
    }

    /// Reads one or more items with commas between them.
    pub fn list<T>(&mut self, item: fn(&mut Self) -> Parsed<T>) -> Parsed<Vec<T>> {
        let mut items = vec![item(self)?];
        while self.eat(",") {
            items.push(item(self)?);
        }
        Ok(items)
    }

    /// The same in parentheses.
    pub fn tuple<T>(&mut self, item: fn(&mut Self) -> Parsed<T>) -> Parsed<Vec<T>> {
        self.expect("(")?;
        let items = self.list(item)?;
        self.expect(")")?;
        Ok(items)
    }

    /// States that only one database knows the tokens since `start`. The other one writes `other`, if
    /// it has an equivalent.
    pub fn only(&mut self, dialect: Dialect, start: usize, other: Option<&str>) -> Parsed<()> {
        let words = self.written(start);
        let mut message = format!("{words} is {}'s syntax", dialect.title());
        if dialect != self.dialect {
            message += &match other.filter(|other| !other.is_empty()) {
                Some(other) => format!("; {} writes {other}", self.dialect.title()),
                None => format!(", and the database is {}", self.dialect.title()),
            };
            return self.position(start).refuse(message.replace(UNIQUE_COLUMNS, "…"));
        }
        match other {
            Some(other) => self.respell(start, other),
            None => self.cannot_translate(message),
        }
        Ok(())
    }

    /// Combines [`Parser::eat`] and [`Parser::only`].
    pub fn eat_only(&mut self, dialect: Dialect, words: &str, other: Option<&str>) -> Parsed<bool> {
        let start = self.place;
        if !self.eat(words) {
            return Ok(false);
        }
        self.only(dialect, start, other).map(|()| true)
    }

    /// Replaces the tokens since `start` in the translation.
    pub fn respell(&mut self, start: usize, other: &str) {
        self.respellings.retain(|(range, _)| range.start < start);
        self.respellings.push((start..self.place, other.to_string()));
    }

    pub fn cannot_translate(&mut self, why: String) {
        self.untranslatable.get_or_insert(why);
    }

    /// Returns the tokens since `start` on one line.
    pub fn written(&self, start: usize) -> String {
        self.print(start, &[])
    }

    /// The same for the other database.
    pub fn respelled(&self, start: usize) -> String {
        self.print(start, &self.respellings)
    }

    pub fn translation(&self) -> Result<String, String> {
        self.untranslatable.clone().map_or_else(|| Ok(self.respelled(0) + &self.suffix), Err)
    }

    fn print(&self, mut place: usize, respellings: &[(Range<usize>, String)]) -> String {
        let (mut text, mut has_space) = (String::new(), false);
        while place < self.place {
            let token = &self.tokens[place];
            let respelled = respellings.iter().find(|(range, _)| range.contains(&place));
            let (words, end) = respelled.map_or((token.text, place + 1), |it| (&it.1, it.0.end));
            let would_merge =
                text.ends_with(char::is_alphanumeric) && words.starts_with(char::is_alphanumeric);
            has_space |= token.follows_space || would_merge;
            if !words.is_empty() {
                let is_tight = text.is_empty() || text.ends_with('(') || matches!(words, ")" | ",");
                text += if has_space && !is_tight { " " } else { "" };
                text += words;
                has_space = false;
            }
            place = end;
        }
        text
    }

    pub fn position(&self, place: usize) -> Position {
        match (self.tokens.get(place), self.tokens.last()) {
            (Some(token), _) => token.at,
            (None, last) => last.map_or(Position::START, |last| last.at.after(last.text)),
        }
    }

    pub fn unsupported<T>(&self, place: usize, what: &str) -> Parsed<T> {
        self.position(place).refuse(format!("{what} is not supported"))
    }

    /// Refuses the next token: by its name if it begins something outside the subset.
    pub fn expected(&self, what: &str) -> Refusal {
        let at = self.position(self.place);
        let Some(token) = self.peek(0) else {
            return Refusal {
                at,
                message: format!("expected {what}, but the statement ends here"),
            };
        };
        let in_parentheses = self.place > 0 && self.tokens[self.place - 1].is("(");
        let name = match UNSUPPORTED.iter().find(|(words, _)| token.is_any(words)) {
            Some((_, name)) => name.to_string(),
            None if token.is_any(UNSUPPORTED_WORDS) => token.text.to_ascii_uppercase(),
            None if self.sees("( SELECT") || token.is("SELECT") && in_parentheses => {
                "a subquery".to_string()
            }
            None if token.text.starts_with(['@', '$', '?', ':']) => {
                format!("the variable or parameter `{}`", token.text)
            }
            None => {
                return Refusal { at, message: format!("expected {what}, found `{}`", token.text) };
            }
        };
        Refusal { at, message: format!("{name} is not supported") }
    }
}

pub fn quoted_name(name: &str, dialect: Dialect) -> String {
    let quote = dialect.pick("\"", "`");
    format!("{quote}{}{quote}", name.replace(quote, &quote.repeat(2)))
}

/// Writes a name as in a statement, with quotes if it needs them.
pub fn spell_name(name: &str, dialect: Dialect) -> String {
    let is_plain = name.starts_with(|first: char| first.is_ascii_lowercase())
        && name.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || it == b'_')
        && !RESERVED.split(' ').any(|word| word.eq_ignore_ascii_case(name));
    if is_plain { name.to_string() } else { quoted_name(name, dialect) }
}
