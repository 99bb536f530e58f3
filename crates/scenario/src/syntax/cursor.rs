//! A cursor over the words of one line. Every error has its position.

use std::fmt::Display;

use super::diagnostic::{Diagnostic, Fault, one_of, quote};
use super::lex::{Lexed, Token, is_quote};
use interleave_catalog as catalog;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_sim::action::Target;
use interleave_sim::info::Info;
use interleave_sim::quantity::{find_word, read_count};
use interleave_sim::region::same_name;

use super::units;

pub(crate) const UNKNOWN_TARGET: &str = "there is no node or role";

/// The result of parsing. An error ends the parsing of the line.
pub type Read<T> = Result<T, Fault>;

/// The words of a line that are not parsed yet.
pub struct Cursor<'a> {
    line: u32,
    all: &'a [Token<'a>],
    tokens: &'a [Token<'a>],
    end: u32,
    /// A keyword that was allowed at this position but is not there.
    untaken: Option<&'static str>,
    /// The names of the regions, and of the groups that earlier lines have defined.
    groups: &'a [String],
}

/// A part of a word, such as a node's name or the value of `name=value`, with its position.
#[derive(Clone, Copy, Debug)]
pub struct Part<'a> {
    /// The characters.
    pub text: &'a str,
    /// The column of the first character, from 1.
    pub column: u32,
}

impl<'a> Cursor<'a> {
    /// Returns a cursor before the first word of a line.
    pub fn new(line: u32, lexed: &'a Lexed<'a>) -> Cursor<'a> {
        let tokens = &lexed.tokens;
        Cursor { line, all: tokens, tokens, end: lexed.end, untaken: None, groups: &[] }
    }

    /// Accepts the names of groups where it accepts roles.
    pub(super) fn with_groups(self, groups: &'a [String]) -> Cursor<'a> {
        Cursor { groups, ..self }
    }

    /// Returns true for a group or a region, which has links among its own nodes.
    pub(super) fn is_group(&self, target: &Target) -> bool {
        matches!(target, Target::Role(name) if self.groups.contains(name))
    }

    /// The line's number.
    pub fn line(&self) -> u32 {
        self.line
    }

    /// The next word, without taking it.
    pub fn peek(&self) -> Option<&'a Token<'a>> {
        self.tokens.first()
    }

    /// Returns true if the next word is `word`.
    pub fn sees(&self, word: &str) -> bool {
        self.peek().is_some_and(|token| !token.quoted && token.text == word)
    }

    /// The next word, if there is one.
    pub fn take(&mut self) -> Option<&'a Token<'a>> {
        let (first, rest) = self.tokens.split_first()?;
        self.tokens = rest;
        self.untaken = None;
        Some(first)
    }

    /// Puts the last word back.
    pub fn back(&mut self) {
        self.tokens = &self.all[self.all.len() - self.tokens.len() - 1..];
    }

    /// Takes the next word if it is `word`.
    pub fn take_if(&mut self, word: &'static str) -> bool {
        let seen = self.sees(word);
        if seen {
            self.take();
        } else {
            self.untaken = Some(word);
        }
        seen
    }

    /// The words that are left.
    pub fn rest(&self) -> &'a [Token<'a>] {
        self.tokens
    }

    /// Takes all words that are left.
    pub fn take_rest(&mut self) -> &'a [Token<'a>] {
        std::mem::take(&mut self.tokens)
    }

    /// The next word, which must be there and must not be quoted.
    pub fn word(&mut self, expected: &str) -> Read<&'a Token<'a>> {
        match self.take() {
            Some(token) if token.quoted => {
                Err(self.at(token, "quoted text is not allowed here").expected(expected))
            }
            Some(token) => Ok(token),
            None => Err(self.missing(expected)),
        }
    }

    /// Takes the next word, which must be `word`.
    pub fn keyword(&mut self, word: &str) -> Read<()> {
        let expected = format!("`{word}`");
        let token = self.word(&expected)?;
        if token.text == word {
            return Ok(());
        }
        Err(self.unknown(token, "is not allowed here", &[word]))
    }

    /// Takes the next word, which must be one of `words`.
    pub fn choice(&mut self, words: &[&'static str]) -> Read<&'static str> {
        let token = self.word(&one_of(words))?;
        match spelled(&token.text, words) {
            Some(word) => Ok(word),
            None => Err(self.unknown(token, "is not known here", words)),
        }
    }

    /// Takes the next word, which must be a text in quotes.
    pub fn text(&mut self, expected: &str) -> Read<&'a Token<'a>> {
        match self.take() {
            Some(token) if token.quoted => Ok(token),
            Some(token) => {
                let why = match token.text.chars().next() {
                    Some('\'' | '‘' | '’' | '‚' | '`') => "text must be in double quotes",
                    Some(first) if is_quote(first) => "this text has no closing quote",
                    _ => "text must be in quotes",
                };
                Err(self.at(token, why).expected(expected))
            }
            None => Err(self.missing(expected)),
        }
    }

    /// Parses a time.
    pub fn time(&mut self) -> Read<Time> {
        let token = self.word(units::TIME_FORM)?;
        self.convert(token, units::TIME_FORM, units::read_time)
    }

    /// Parses a whole number within bounds.
    pub fn number(&mut self, what: &str, lo: u64, hi: u64) -> Read<u64> {
        let token = self.word(what)?;
        let part = Part { text: &token.text, column: token.column };
        self.number_in(part, what, lo, hi)
    }

    /// A whole number within bounds that is part of a word.
    pub fn number_in(&self, part: Part<'_>, what: &str, lo: u64, hi: u64) -> Read<u64> {
        let plain = !part.text.is_empty() && part.text.bytes().all(|b| b.is_ascii_digit());
        let expected =
            if hi == u64::MAX { what.to_string() } else { format!("{what} from {lo} to {hi}") };
        let why = match read_count(part.text) {
            Some(number) if (lo..=hi).contains(&number) => return Ok(number),
            number if plain || number.is_some() => "is out of range",
            _ => "is not a whole number",
        };
        Err(self.at_part(part, format_args!("{} {why}", quote(part.text))).expected(expected))
    }

    /// Reads a word by one of the functions of [`units`].
    pub fn convert<T>(
        &self,
        token: &Token<'_>,
        expected: &str,
        read: impl FnOnce(&str) -> Result<T, String>,
    ) -> Read<T> {
        let part = Part { text: &token.text, column: token.column };
        self.convert_part(part, expected, read)
    }

    /// The same for a part of a word.
    pub fn convert_part<T>(
        &self,
        part: Part<'_>,
        expected: &str,
        read: impl FnOnce(&str) -> Result<T, String>,
    ) -> Read<T> {
        read(part.text).map_err(|why| self.unread(part, expected, &why))
    }

    fn unread(&self, part: Part<'_>, expected: &str, why: &str) -> Fault {
        self.at_part(part, format_args!("{}: {why}", quote(part.text))).expected(expected)
    }

    /// Parses a setting `name=value` if one comes next. `names` are the known settings.
    pub fn setting(
        &mut self,
        expected: &str,
        names: &[&str],
    ) -> Read<Option<(Part<'a>, Part<'a>)>> {
        if self.tokens.is_empty() {
            return Ok(None);
        }
        let token = self.word(expected)?;
        let Some((name, value)) = token.text.split_once('=') else {
            let message = format_args!("{} is not a setting `name=value`", quote(&token.text));
            let mut free = Vec::new();
            for name in names {
                let name = format!("{name}=");
                if !self.all.iter().any(|token| token.text.starts_with(&name)) {
                    free.push(name);
                }
            }
            return Err(self.at(token, message).expected(expected).offering(free));
        };
        let column = token.column + name.chars().count() as u32 + 1;
        let name = Part { text: name, column: token.column };
        Ok(Some((name, Part { text: value, column })))
    }

    /// Parses a node name.
    pub fn node(&mut self, names: NodeNames) -> Read<NodeId> {
        let token = self.word("a node such as `n1`")?;
        self.node_of(token.into(), names)
    }

    /// A node that is part of a word.
    pub fn node_of(&self, part: Part<'_>, names: NodeNames) -> Read<NodeId> {
        names.find(part.text).ok_or_else(|| {
            let message = format_args!("there is no node {}", quote(part.text));
            self.at_part(part, message).expected(node_list(names)).offering(node_words(names))
        })
    }

    /// Parses a client name.
    pub fn client(&mut self, names: NodeNames) -> Read<NodeId> {
        let token = self.word("a client such as `c1`")?;
        let node = self.node_of(token.into(), names)?;
        if names.is_client(node) {
            return Ok(node);
        }
        Err(self
            .at(token, format_args!("{} is not a client", quote(&token.text)))
            .expected("a client"))
    }

    /// Parses a node name, `all`, or a role.
    pub fn target(&mut self, names: NodeNames, info: &Info) -> Read<Target> {
        let token = self.word(&target_list(names, info))?;
        self.target_of(token.into(), names, info)
    }

    /// A node, `all` or a role that is part of a word.
    pub fn target_of(&self, part: Part<'_>, names: NodeNames, info: &Info) -> Read<Target> {
        if let Some(node) = names.find(part.text) {
            return Ok(Target::Node(node));
        }
        if part.text == "all" {
            return Ok(Target::All);
        }
        let roles = role_words(info);
        // A part of a design may have the name of a role.
        if let Some(name) = self.groups.iter().find(|name| same_name(name, part.text)) {
            return Ok(Target::Role(name.clone()));
        }
        if find_role(info, part.text).is_some() {
            return Ok(Target::Role(part.text.replace('-', "_")));
        }
        let message = format_args!("{UNKNOWN_TARGET} {}", quote(part.text));
        let fault = self.at_part(part, message).expected(target_list(names, info));
        if looks_like_node(part.text) {
            return Err(fault);
        }
        let mut words = [&roles[..], &["all"]].concat();
        words.extend(self.groups.iter().map(String::as_str));
        let mut known = node_words(names);
        known.extend(words.iter().map(|word| word.to_string()));
        Err(fault.nearest(part.text, &words).offering(known))
    }

    /// Returns a fault if any word is left.
    pub fn finish(&self) -> Read<()> {
        match self.peek() {
            None => Ok(()),
            Some(token) => {
                let message = format_args!("{} is unexpected", quote(&token.text));
                let known = self.untaken.iter().map(|word| word.to_string()).collect();
                Err(self.at(token, message).expected("the end of the line").offering(known))
            }
        }
    }

    /// Returns a fault at a word.
    pub fn at(&self, token: &Token<'_>, message: impl Display) -> Fault {
        Diagnostic::new(self.line, token.column, token.length, message)
    }

    /// Returns a fault at a part of a word.
    pub fn at_part(&self, part: Part<'_>, message: impl Display) -> Fault {
        let length = part.text.chars().count() as u32;
        Diagnostic::new(self.line, part.column, length, message)
    }

    /// Returns the fault for a word that is missing at the end of the line.
    pub fn missing(&self, expected: &str) -> Fault {
        let column = self.peek().map_or(self.end, |token| token.column);
        Diagnostic::new(self.line, column, 0, "something is missing here").expected(expected)
    }

    /// Returns the place of a part of a word among the known words.
    pub(super) fn one_of(&self, part: Part<'_>, known: &[&str]) -> Read<usize> {
        find_word(part.text, known).ok_or_else(|| {
            let fault = self.at_part(part, format_args!("{} is not known here", quote(part.text)));
            fault.expected(one_of(known)).nearest(part.text, known)
        })
    }

    /// Returns the fault for a setting with an unknown name.
    pub(super) fn unknown_setting(&self, name: Part<'_>, known: &[&str]) -> Fault {
        self.at_part(name, format_args!("there is no setting {}", quote(name.text)))
            .expected(one_of(known))
            .nearest(name.text, known)
    }

    /// Returns the fault for a setting that the line gives twice.
    pub(super) fn second_setting(&self, name: Part<'_>) -> Fault {
        self.at_part(name, format_args!("{} is listed twice", quote(name.text)))
    }

    /// Returns the fault for an unknown word.
    pub fn unknown(&self, token: &Token<'_>, why: &str, known: &[&str]) -> Fault {
        self.at(token, format_args!("{} {why}", quote(&token.text)))
            .expected(one_of(known))
            .nearest(&token.text, known)
    }
}

impl<'a> From<&'a Token<'a>> for Part<'a> {
    fn from(token: &'a Token<'a>) -> Part<'a> {
        Part { text: &token.text, column: token.column }
    }
}

/// Returns the known word that `word` stands for; see [`find_word`].
pub(crate) fn spelled(word: &str, known: &[&'static str]) -> Option<&'static str> {
    find_word(word, known).map(|place| known[place])
}

/// Returns the index of the current or former role that a word names.
pub(crate) fn find_role(info: &Info, word: &str) -> Option<usize> {
    let word = word.replace('-', "_");
    catalog::roles(info).position(|role| role.is_named(&word))
}

/// The words for roles: singular and plural.
pub fn role_words(info: &Info) -> Vec<&'static str> {
    let mut words = Vec::with_capacity(2 * info.roles.len());
    for role in info.roles {
        words.extend([role.id, role.plural]);
    }
    words
}

/// The names of all nodes.
pub fn node_words(names: NodeNames) -> Vec<String> {
    names.all().map(|node| names.name(node)).collect()
}

/// Whether a word has the form of a node's name, whether or not there is such a node.
pub fn looks_like_node(word: &str) -> bool {
    word.len() > 1
        && word.starts_with(['n', 'c'])
        && word[1..].bytes().all(|digit| digit.is_ascii_digit())
}

/// The names of all nodes, as a list in a message.
pub fn node_list(names: NodeNames) -> String {
    let span = |letter: char, count: u32| match count {
        0 => String::new(),
        1 => format!("`{letter}1`"),
        _ => format!("`{letter}1` to `{letter}{count}`"),
    };
    let servers = span('n', names.servers);
    match span('c', names.clients) {
        clients if clients.is_empty() => servers,
        clients => format!("{servers} or {clients}"),
    }
}

fn target_list(names: NodeNames, info: &Info) -> String {
    let roles = one_of(&role_words(info));
    format!("{}, `all`, or a role ({roles})", node_list(names))
}
