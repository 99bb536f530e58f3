//! JSON values without loss, for ids and for the services.
//!
//! `serde_json` rounds integers beyond 64 bits, and may miss the last digit of a fraction. Here two values
//! are equal if Maelstrom's Clojure takes them to be: `1`, `1.0` and `"1"` differ, `1.0` and `1e0` do not.

use std::collections::BTreeMap;
use std::fmt;

use serde_json::Value as Json;
use serde_json::value::RawValue;

/// What is nested more deeply stays as it was written.
const DEPTH_MAX: usize = 128;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Exact {
    Null,
    Text(String),
    /// A number or a flag, in the one spelling that it has here.
    Literal(String),
    Array(Vec<Exact>),
    Object(BTreeMap<String, Exact>),
}

impl Exact {
    /// Reads a text that is known to be JSON.
    pub fn parse(json: &str) -> Exact {
        Exact::at_depth(json.trim(), 0)
    }

    /// Returns a field of an object. A missing one is null.
    pub fn field(&self, name: &str) -> &Exact {
        match self {
            Exact::Object(fields) => fields.get(name).unwrap_or(&Exact::Null),
            _ => &Exact::Null,
        }
    }

    pub fn as_str(&self) -> Option<&str> {
        match self {
            Exact::Text(text) => Some(text),
            _ => None,
        }
    }

    /// The value as JSON, but a string without its quotes.
    pub fn plain(&self) -> String {
        self.as_str().map_or_else(|| self.to_string(), str::to_string)
    }

    fn at_depth(json: &str, depth: usize) -> Exact {
        let inner = |raw: &RawValue| Exact::at_depth(raw.get(), depth + 1);
        let read = match json.bytes().next() {
            _ if depth > DEPTH_MAX => None,
            Some(b'n') => Some(Exact::Null),
            Some(b'"') => serde_json::from_str(json).ok().map(Exact::Text),
            Some(b'[') => serde_json::from_str::<Vec<&RawValue>>(json)
                .ok()
                .map(|items| Exact::Array(items.into_iter().map(inner).collect())),
            Some(b'{') => raw_fields(json).ok().map(|fields| {
                Exact::Object(fields.into_iter().map(|(name, it)| (name, inner(it))).collect())
            }),
            Some(b'-' | b'0'..=b'9') => number(json).map(Exact::Literal),
            _ => None,
        };
        read.unwrap_or_else(|| Exact::Literal(json.to_string()))
    }
}

impl fmt::Display for Exact {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let comma = |place: usize| if place == 0 { "" } else { "," };
        match self {
            Exact::Null => out.write_str("null"),
            Exact::Text(text) => write!(out, "{}", Json::from(&**text)),
            Exact::Literal(literal) => out.write_str(literal),
            Exact::Array(items) => {
                out.write_str("[")?;
                for (place, item) in items.iter().enumerate() {
                    write!(out, "{}{item}", comma(place))?;
                }
                out.write_str("]")
            }
            Exact::Object(fields) => {
                out.write_str("{")?;
                for (place, (name, value)) in fields.iter().enumerate() {
                    write!(out, "{}{}:{value}", comma(place), Json::from(&**name))?;
                }
                out.write_str("}")
            }
        }
    }
}

/// Splits an object into its fields. Of two with the same name, the last one counts.
pub fn raw_fields(json: &str) -> serde_json::Result<BTreeMap<String, &RawValue>> {
    serde_json::from_str(json)
}

/// Returns true if a JSON value is an integer, of any size.
pub fn is_integer(json: &str) -> bool {
    json.trim_start_matches('-').bytes().all(|it| it.is_ascii_digit())
}

/// The spelling of a number, unless it is beyond the range of fractions.
fn number(json: &str) -> Option<String> {
    if is_integer(json) {
        return Some(if json == "-0" { "0" } else { json }.to_string());
    }
    Some(serde_json::Number::from_f64(json.parse().ok()?)?.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_keeps_every_digit() {
        let (huge, deep) = ("7".repeat(700), "[".repeat(5_000) + &"]".repeat(5_000));
        for json in [
            "18446744073709551617",
            r#"[-340282366920938463463374607431768211457,{"a":null,"b":"\u0000"}]"#,
            "0.9856906946328695",
            "1767225600.1234567",
            "1e999",
            r#""\ud800""#,
            &huge,
            &deep,
        ] {
            assert_eq!(Exact::parse(json).to_string(), json);
        }
    }

    #[test]
    fn spellings_are_equal_and_types_are_not() {
        for (one, other, are_equal) in [
            (r#"{"a": 1, "b": [2 , 3]}"#, r#"{"b":[2,3],"a":1}"#, true),
            (r#"{"a": 1, "a": 2}"#, r#"{"a":2}"#, true),
            (r#""\u0041\/""#, r#""A/""#, true),
            ("1.50", "15e-1", true),
            ("-0", "0", true),
            ("1", "1.0", false),
            ("1", r#""1""#, false),
            ("true", r#""true""#, false),
            ("18446744073709551616", "18446744073709551617", false),
            ("18446744073709551616", "1.8446744073709552e19", false),
        ] {
            assert_eq!(Exact::parse(one) == Exact::parse(other), are_equal, "{one} and {other}");
        }
    }
}
