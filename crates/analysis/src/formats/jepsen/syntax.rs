//! Parser for EDN as Clojure prints it, and for JSON, which is similar.

use std::borrow::Cow;

/// The maximum nesting depth of lists and maps.
const DEPTH_MAX: usize = 200;
/// The maximum number of values in one outermost list or map, which is in memory as a whole.
pub const VALUES_MAX: usize = 4_000_000;

/// The number of bytes that are read in one turn.
pub(super) const TURN: usize = 1 << 16;
/// The line before and after a block of code in Markdown begins with this.
pub(super) const FENCE: &str = "```";

/// A value. It borrows its words from the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Value<'a> {
    /// `nil` or `null`.
    Nil,
    /// A scalar other than nil, without its quotes or its colon.
    Word(Sort, Cow<'a, str>),
    /// A vector, list, set or array.
    List(Vec<Value<'a>>),
    /// A map or object.
    Map(Vec<(Value<'a>, Value<'a>)>),
}

/// The type of a scalar. `6` and `"6"` are different values, and so are `:a` and `"a"`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sort {
    /// A number, a boolean, a symbol or a character.
    Plain,
    /// `:read`.
    Keyword,
    /// A text in quotes.
    Text,
}

impl<'a> Value<'a> {
    /// The value of a key of a map. The key may be a keyword or a text.
    pub fn get(&self, key: &str) -> Option<&Value<'a>> {
        let Value::Map(entries) = self else { return None };
        entries.iter().find(|(known, _)| known.word() == Some(key)).map(|(_, value)| value)
    }

    /// The letters of a scalar.
    pub fn word(&self) -> Option<&str> {
        match self {
            Value::Word(_, word) => Some(word),
            _ => None,
        }
    }

    /// The value in EDN, without quotes and colons.
    pub fn name(&self) -> Cow<'_, str> {
        let names: Vec<Cow<'_, str>> = match self {
            Value::Nil => return "nil".into(),
            Value::Word(_, word) => return (**word).into(),
            Value::List(items) => items.iter().map(Value::name).collect(),
            Value::Map(pairs) => pairs.iter().flat_map(|(a, b)| [a.name(), b.name()]).collect(),
        };
        format!("[{}]", names.join(" ")).into()
    }
}

/// A parser that returns one value after the other.
pub(super) struct Parser<'a> {
    text: &'a str,
    at: usize,
    /// A line and a position in it, from which lines are counted on.
    counted: (usize, usize),
    /// The number of values read of the outermost one, and whether it has shown itself to be JSON.
    values: usize,
    is_json: bool,
}

impl<'a> Parser<'a> {
    /// Creates a parser for a text whose first line has this number.
    pub fn new(text: &'a str, line: usize) -> Parser<'a> {
        Parser { text, at: 0, counted: (line, 0), values: 0, is_json: false }
    }

    /// The rest of the text.
    pub fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// The line at which the rest begins.
    pub fn line(&mut self) -> usize {
        let (line, from) = self.counted;
        let line = line + self.text[from..self.at].bytes().filter(|&byte| byte == b'\n').count();
        self.counted = (line, self.at);
        line
    }

    /// Passes over that many bytes.
    pub fn advance(&mut self, bytes: usize) {
        self.at += bytes;
    }

    /// Passes over the rest of the line.
    pub fn skip_line(&mut self) {
        self.at += self.rest().find('\n').unwrap_or(self.rest().len());
    }

    /// Passes over space, commas and comments.
    pub fn skip_space(&mut self) {
        loop {
            match self.rest().chars().next() {
                Some(';') => self.skip_line(),
                Some(letter) if letter.is_whitespace() || letter == ',' => {
                    self.at += letter.len_utf8();
                }
                _ => return,
            }
        }
    }

    /// Reads a value. The error says where the text cannot be read.
    pub fn value(&mut self) -> Result<Value<'a>, String> {
        (self.values, self.is_json) = (0, false);
        self.value_at(0)
    }

    /// Returns an error at the present position.
    pub fn fault(&mut self, what: &str) -> String {
        let line = self.line();
        let column = self.text[..self.at].chars().rev().take_while(|&c| c != '\n').count() + 1;
        format!("line {line}, column {column}: {what}")
    }

    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    /// Passes over space, and over the values that `#_` discards.
    fn skip_ignored(&mut self, depth: usize) -> Result<(), String> {
        if depth > DEPTH_MAX {
            return Err(self.fault("too many brackets are open"));
        }
        self.skip_space();
        while self.rest().starts_with("#_") {
            self.at += 2;
            self.value_at(depth + 1)?;
            self.skip_space();
        }
        Ok(())
    }

    fn value_at(&mut self, depth: usize) -> Result<Value<'a>, String> {
        self.skip_ignored(depth)?;
        self.values += 1;
        if self.values > VALUES_MAX {
            let why = format!("a list or map holds more than {VALUES_MAX} values");
            return Err(self.fault(&format!("{why}; write each event by itself")));
        }
        match self.peek() {
            None | Some(b')' | b']' | b'}') => Err(self.fault("a value is missing")),
            Some(b'"') => Ok(Value::Word(Sort::Text, self.string()?)),
            Some(b'[') => Ok(Value::List(self.items(b']', depth)?)),
            Some(b'(') => Ok(Value::List(self.items(b')', depth)?)),
            Some(b'{') => self.map(depth),
            // `##Inf` and `##NaN` are numbers.
            Some(b'#') if !self.rest().starts_with("##") => self.tagged(depth),
            // Metadata, and then its value.
            Some(b'^') => {
                self.at += 1;
                self.value_at(depth + 1)?;
                self.value_at(depth + 1)
            }
            Some(b':') => {
                self.at += 1;
                match self.symbol() {
                    "" => Err(self.fault("a value is missing")),
                    name => Ok(Value::Word(Sort::Keyword, name.into())),
                }
            }
            Some(_) => Ok(match self.symbol() {
                "nil" | "null" => Value::Nil,
                // Clojure marks large integers, and `6N` equals `6`.
                word => {
                    let number = word.strip_suffix('N').filter(|n| n.parse::<i128>().is_ok());
                    Value::Word(Sort::Plain, number.unwrap_or(word).into())
                }
            }),
        }
    }

    fn symbol(&mut self) -> &'a str {
        let rest = self.rest();
        // A character such as `\(` may be one that ends other words.
        let first = rest.strip_prefix('\\').and_then(|after| after.chars().next());
        let start = first.map_or(0, |letter| 1 + letter.len_utf8());
        let ends = |c: char| {
            c.is_whitespace() || matches!(c, ',' | ';' | '"' | '(' | ')' | '[' | ']' | '{' | '}')
        };
        let end = rest[start..].find(ends).map_or(rest.len(), |end| start + end);
        self.at += end;
        &rest[..end]
    }

    /// The values up to a closing bracket.
    fn items(&mut self, close: u8, depth: usize) -> Result<Vec<Value<'a>>, String> {
        self.at += 1;
        let mut items = Vec::new();
        while !self.closes(close, depth)? {
            items.push(self.value_at(depth + 1)?);
        }
        Ok(items)
    }

    fn closes(&mut self, close: u8, depth: usize) -> Result<bool, String> {
        self.skip_ignored(depth)?;
        let closes = self.peek() == Some(close);
        self.at += usize::from(closes);
        Ok(closes)
    }

    fn map(&mut self, depth: usize) -> Result<Value<'a>, String> {
        /// Events have about this many fields.
        const FIELDS: usize = 8;

        self.at += 1;
        let mut entries = Vec::with_capacity(if depth == 0 { FIELDS } else { 0 });
        while !self.closes(b'}', depth)? {
            let key = self.value_at(depth + 1)?;
            if matches!(key, Value::Word(Sort::Text, _)) {
                self.skip_colon();
            }
            entries.push((key, self.value_at(depth + 1)?));
        }
        Ok(Value::Map(entries))
    }

    /// Passes over the colon after a key of JSON. In EDN, `{"n1" :up}` has a keyword there.
    fn skip_colon(&mut self) {
        let is_attached = self.peek() == Some(b':');
        self.is_json |= is_attached;
        self.skip_space();
        let Some(after) = self.rest().strip_prefix(':') else { return };
        let word = after.split(|c: char| c.is_whitespace() || c == ',' || c == '}').next();
        let is_keyword = after.starts_with(char::is_alphabetic)
            && !matches!(word, Some("true" | "false" | "null"));
        self.at += usize::from(is_attached || !is_keyword);
    }

    /// Reads what begins with `#`: a set, a form that only Clojure has, or a value with a tag. The
    /// tag says nothing that is needed here.
    fn tagged(&mut self, depth: usize) -> Result<Value<'a>, String> {
        let start = self.at;
        self.at += 1;
        match self.peek() {
            Some(b'{') => return Ok(Value::List(self.items(b'}', depth)?)),
            // A regular expression, a variable, and an object without a notation.
            Some(b'"') => drop(self.quoted()?),
            Some(b'\'') => drop(self.symbol()),
            Some(b'<') => {
                let mut open = 0;
                let end = self.rest().find(|letter| {
                    open += i32::from(letter == '<') - i32::from(letter == '>');
                    open == 0
                });
                self.at += end.ok_or_else(|| self.fault("a `<` is not closed"))? + 1;
            }
            _ => {
                self.symbol();
                return self.value_at(depth + 1);
            }
        }
        Ok(Value::Word(Sort::Plain, self.text[start..self.at].into()))
    }

    /// Returns what stands between two quotes, with its backslashes.
    fn quoted(&mut self) -> Result<&'a str, String> {
        let inside = &self.rest()[1..];
        let mut is_escaped = false;
        let end = inside.bytes().position(|byte| {
            let is_end = byte == b'"' && !is_escaped;
            is_escaped = byte == b'\\' && !is_escaped;
            is_end
        });
        // In JSON a text ends in its line. Otherwise a lost quote would swallow the next events.
        let end = end.filter(|&end| !(self.is_json && inside[..end].contains('\n')));
        let end = end.ok_or_else(|| self.fault("a quote is not closed"))?;
        self.at += end + 2;
        Ok(&inside[..end])
    }

    fn string(&mut self) -> Result<Cow<'a, str>, String> {
        let start = self.at;
        let raw = self.quoted()?;
        if !raw.contains('\\') {
            return Ok(raw.into());
        }
        // The escapes are those of JSON, but EDN also allows line breaks and tabs as they are.
        let escaped = raw.replace('\n', "\\n").replace('\r', "\\r").replace('\t', "\\t");
        serde_json::from_str::<String>(&format!("\"{escaped}\"")).map(Cow::Owned).map_err(|_| {
            self.at = start;
            self.fault("a text in quotes cannot be read")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Value<'_>, String> {
        Parser::new(text, 1).value()
    }

    #[test]
    fn scalars_keep_their_type() {
        let all = ["6", "\"6\"", ":6", "6.0", "nil", ":nil", "\"nil\""].map(read);
        assert!(all.iter().enumerate().all(|(at, value)| !all[..at].contains(value)));
        assert_eq!(read("6N"), read("6"));
        assert_eq!(read("\"\\u00e9\n\\ud83d\\ude42\"").unwrap().word(), Some("é\n🙂"));
    }

    #[test]
    fn a_colon_after_a_text_belongs_to_json_or_to_a_keyword() {
        let json = read(r#"{"a":1, "b" : "x", "c" :null, "d" :true}"#);
        assert_eq!(json, read(r#"{"a" 1 "b" "x" "c" nil "d" true}"#));
        assert_eq!(read(r#"{"n1" :up}"#).unwrap().get("n1"), read(":up").ok().as_ref());
    }

    /// The forms of the EDN specification, and those that Clojure's printer adds.
    #[test]
    fn every_form_is_one_value() {
        for form in [
            r#"{["a" "b"] :cut, nil 1, {:a 1} #{2}}"#,
            r#"[\a \newline \( \" \, \] \é]"#,
            r#"#inst "1985-04-12T23:20:50.52Z""#,
            r#"#object[java.lang.Object 0x1f "x"]"#,
            r#"#error {:cause "a \"b\"" :trace [[a.b$c invoke "c.clj" 1]]}"#,
            r#"#:db{:id 1}"#,
            r#"#"\d+\"""#,
            "#'jepsen.core/run!",
            "#<Future<T> pending>",
            "^{:a 1} [1]",
            "(1/2 -1.5e3 2M ##NaN a/b #_ 3 #_ #_ 4 5)",
            "{:a 1 #_ :b ; a comment\n}",
        ] {
            let text = format!("[{form} :end]");
            let Ok(Value::List(items)) = read(&text) else { panic!("{form}: {:?}", read(&text)) };
            assert_eq!((items.len(), items[1].word()), (2, Some("end")), "{form}");
        }
    }

    #[test]
    fn syntax_errors_have_a_position() {
        for (text, why) in [
            ("", "line 1, column 1: a value is missing"),
            ("[1\n 2", "line 2, column 3: a value is missing"),
            ("[1}", "line 1, column 3: a value is missing"),
            ("{\"a\":}", "line 1, column 6: a value is missing"),
            ("\"abc", "line 1, column 1: a quote is not closed"),
            ("\"\\q\"", "line 1, column 1: a text in quotes cannot be read"),
            (&"[".repeat(100_000), "too many brackets"),
            (&"#_".repeat(100_000), "too many brackets"),
        ] {
            let said = read(text).unwrap_err();
            assert!(said.contains(why), "{said}");
        }
    }
}
