//! Parser for EDN, the notation of Clojure, and for JSON, which is similar.

use std::rc::Rc;

/// The maximum nesting depth of lists and maps.
const DEPTH_MAX: usize = 64;

/// A value. Strings, keywords, symbols and numbers are all words, because tools differ in which of
/// them they write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edn {
    /// `nil` or `null`.
    Nil,
    /// `:read`, `"a text"`, `17`, `true`.
    Word(Rc<str>),
    /// A vector, list, set or array.
    List(Vec<Edn>),
    /// A map or object.
    Map(Vec<(Rc<str>, Edn)>),
}

impl Edn {
    /// The value of a key of a map.
    pub fn get(&self, key: &str) -> Option<&Edn> {
        let Edn::Map(entries) = self else { return None };
        entries.iter().find(|(known, _)| **known == *key).map(|(_, value)| value)
    }

    /// The value as a word.
    pub fn word(&self) -> Option<&Rc<str>> {
        match self {
            Edn::Word(word) => Some(word),
            _ => None,
        }
    }

    /// The value as a register holds it: a word or nothing. `None` for lists and maps.
    pub fn scalar(&self) -> Option<Option<Rc<str>>> {
        matches!(self, Edn::Nil | Edn::Word(_)).then(|| self.word().cloned())
    }

    /// The elements of a list.
    pub fn list(&self) -> Option<&[Edn]> {
        match self {
            Edn::List(list) => Some(list),
            _ => None,
        }
    }
}

/// A parser that returns one value after the other.
pub struct Reader<'a> {
    text: &'a str,
    at: usize,
    /// A position and its line, from which lines are counted on.
    counted: (usize, usize),
}

impl<'a> Reader<'a> {
    /// Creates a parser for a text whose first line has this number.
    pub fn new(text: &'a str, line: usize) -> Reader<'a> {
        Reader { text, at: 0, counted: (line, 0) }
    }

    /// The rest of the text.
    pub fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// The line at which the rest begins.
    pub fn line(&mut self) -> usize {
        let (line, from) = self.counted;
        let line = line + self.text[from..self.at].matches('\n').count();
        self.counted = (line, self.at);
        line
    }

    /// Skips space, commas and comments, then any of `letters` with space around them.
    pub fn skip(&mut self, letters: &[char]) {
        loop {
            let space = |c: char| c.is_whitespace() || c == ',' || letters.contains(&c);
            self.at = self.text.len() - self.rest().trim_start_matches(space).len();
            if !self.rest().starts_with(';') {
                return;
            }
            self.at += self.rest().find('\n').unwrap_or(self.rest().len());
        }
    }

    /// Reads a value. The error says where the text cannot be read.
    pub fn value(&mut self) -> Result<Edn, String> {
        self.value_at(0)
    }

    fn value_at(&mut self, depth: usize) -> Result<Edn, String> {
        self.skip(&[]);
        if depth > DEPTH_MAX {
            return Err(self.fault("too many brackets are open"));
        }
        let letter = self.rest().chars().next();
        match letter {
            None => Err(self.fault("a value is missing")),
            Some('"') => Ok(Edn::Word(self.string()?.into())),
            Some('[') => Ok(Edn::List(self.items(']', depth)?)),
            Some('(') => Ok(Edn::List(self.items(')', depth)?)),
            Some('{') => self.map(depth),
            // `##Inf` and `##NaN` are numbers.
            Some('#') if !self.rest().starts_with("##") => self.tagged(depth),
            Some(')' | ']' | '}') => Err(self.fault("a value is missing")),
            Some(letter) => {
                // A keyword is represented by its name.
                self.at += usize::from(letter == ':');
                let word = self.symbol();
                match word {
                    "" => Err(self.fault("a value is missing")),
                    "nil" | "null" if letter != ':' => Ok(Edn::Nil),
                    word => Ok(Edn::Word(word.into())),
                }
            }
        }
    }

    fn symbol(&mut self) -> &'a str {
        let rest = self.rest();
        let ends = |c: char| c.is_whitespace() || ",;\"()[]{}".contains(c);
        let word = &rest[..rest.find(ends).unwrap_or(rest.len())];
        self.at += word.len();
        word
    }

    /// The values up to a closing bracket.
    fn items(&mut self, close: char, depth: usize) -> Result<Vec<Edn>, String> {
        self.at += 1;
        let mut items = Vec::new();
        loop {
            self.skip(&[]);
            if self.rest().starts_with(close) {
                self.at += 1;
                return Ok(items);
            }
            items.push(self.value_at(depth + 1)?);
        }
    }

    fn map(&mut self, depth: usize) -> Result<Edn, String> {
        self.at += 1;
        let mut entries = Vec::new();
        loop {
            self.skip(&[]);
            if self.rest().starts_with('}') {
                self.at += 1;
                return Ok(Edn::Map(entries));
            }
            let quoted = self.rest().starts_with('"');
            let Edn::Word(key) = self.value_at(depth + 1)? else {
                return Err(self.fault("a key is not a word"));
            };
            // JSON has a colon between key and value, and its keys have quotes.
            self.skip(&[]);
            self.at += usize::from(quoted && self.rest().starts_with(':'));
            entries.push((key, self.value_at(depth + 1)?));
        }
    }

    /// `#{a set}`, `#_ignored`, or a value with a tag, which says nothing that is needed here.
    fn tagged(&mut self, depth: usize) -> Result<Edn, String> {
        self.at += 1;
        if self.rest().starts_with('{') {
            return Ok(Edn::List(self.items('}', depth)?));
        }
        if self.rest().starts_with('_') {
            self.at += 1;
            self.value_at(depth + 1)?;
        } else {
            self.symbol();
        }
        self.value_at(depth + 1)
    }

    fn string(&mut self) -> Result<String, String> {
        let start = self.at;
        let mut letters = self.rest()[1..].char_indices();
        while let Some((at, letter)) = letters.next() {
            match letter {
                '\\' => {
                    letters.next();
                }
                '"' => {
                    let end = start + 1 + at + 1;
                    // A string of EDN is one of JSON.
                    let word = serde_json::from_str(&self.text[start..end]);
                    let word = word.map_err(|_| self.fault("a text in quotes cannot be read"))?;
                    self.at = end;
                    return Ok(word);
                }
                _ => {}
            }
        }
        Err(self.fault("a quote is not closed"))
    }

    fn fault(&mut self, what: &str) -> String {
        let line = self.line();
        let column = self.text[..self.at].chars().rev().take_while(|&c| c != '\n').count() + 1;
        format!("line {line}, column {column}: {what}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Edn, String> {
        Reader::new(text, 1).value()
    }

    #[test]
    fn edn_and_json_say_the_same() {
        let edn = "#jepsen.history.Op{:index 0, :type :ok, ; a comment\n :value [[:append 3 -1] [:r \"a \\\"b\\\"\" nil]]}";
        let json = r#"{"index":0,"type":"ok" , "value":[["append",3,-1],["r","a \"b\"",null]]}"#;
        assert_eq!(read(edn), read(json));
        assert_eq!(read(edn).unwrap().get("value").and_then(Edn::list).map(<[Edn]>::len), Some(2));
        assert_eq!(read("#{1 #_2 :x}"), read("(1 x)"));
        assert_eq!(read("{:a nil :b :nil}"), read("{\"a\":null,\"b\":\"nil\"}"));
        assert_eq!(read("\"\\u00e9\\n\"").unwrap().word().map(|word| &**word), Some("é\n"));
    }

    #[test]
    fn syntax_errors_have_a_position() {
        for (text, why) in [
            ("", "line 1, column 1: a value is missing"),
            ("[1\n 2", "line 2, column 3: a value is missing"),
            ("[1}", "line 1, column 3: a value is missing"),
            ("{[1] 2}", "a key is not a word"),
            ("{\"a\":}", "line 1, column 6: a value is missing"),
            ("\"abc", "line 1, column 1: a quote is not closed"),
            ("\"\\q\"", "a text in quotes cannot be read"),
            (&"[".repeat(100_000), "too many brackets"),
        ] {
            let said = read(text).unwrap_err();
            assert!(said.contains(why), "{said}");
        }
    }
}
