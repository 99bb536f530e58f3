//! EDN and JSON without the types of scalars, for outside programs. Histories need the types, and
//! are read by the parser underneath.

use std::rc::Rc;

use super::syntax::{Parser, Value};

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
pub struct Reader<'a>(Parser<'a>);

impl<'a> Reader<'a> {
    /// Creates a parser for a text whose first line has this number.
    pub fn new(text: &'a str, line: usize) -> Reader<'a> {
        Reader(Parser::new(text, line))
    }

    /// The rest of the text.
    pub fn rest(&self) -> &'a str {
        self.0.rest()
    }

    /// The line at which the rest begins.
    pub fn line(&mut self) -> usize {
        self.0.line()
    }

    /// Skips space, commas and comments, then any of `letters` with space around them.
    pub fn skip(&mut self, letters: &[char]) {
        self.0.skip_space();
        while let Some(letter) = self.rest().chars().next().filter(|it| letters.contains(it)) {
            self.0.advance(letter.len_utf8());
            self.0.skip_space();
        }
    }

    /// Reads a value. The error says where the text cannot be read.
    pub fn value(&mut self) -> Result<Edn, String> {
        let value = self.0.value()?;
        untyped(&value).ok_or_else(|| self.0.fault("a key is not a word"))
    }
}

fn untyped(value: &Value<'_>) -> Option<Edn> {
    let entry = |(key, value): &(Value<'_>, Value<'_>)| Some((key.word()?.into(), untyped(value)?));
    Some(match value {
        Value::Nil => Edn::Nil,
        Value::Word(_, word) => Edn::Word((**word).into()),
        Value::List(items) => Edn::List(items.iter().map(untyped).collect::<Option<_>>()?),
        Value::Map(entries) => Edn::Map(entries.iter().map(entry).collect::<Option<_>>()?),
    })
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
        assert!(read("{[1] 2}").unwrap_err().contains("a key is not a word"));
    }
}
