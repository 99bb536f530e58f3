//! The body of a message, and Maelstrom's error codes.

use std::cell::LazyCell;
use std::fmt;

use serde::de::{Deserializer, MapAccess, Visitor};
use serde_json::Value as Json;

use super::exact::{Exact, raw_fields};
use interleave_entry::Shape;
use interleave_model::view::writing::is_hidden;
use interleave_sim::digest::Digest;

pub const NOT_SUPPORTED: i64 = 10;
pub const MALFORMED: i64 = 12;
pub const MISSING_KEY: i64 = 20;
pub const FAILED_PRECONDITION: i64 = 22;
pub const CONFLICT: i64 = 30;

/// The fields that say what a body is, and not what it carries.
pub const HEAD: [&str; 3] = ["type", "msg_id", "in_reply_to"];
/// The most characters of a message on the stage, and of a value in an error.
const WORDS_MAX: usize = 26;
const NO_TYPE: &str = "it sent a message without a `type`";
const NULL_HINT: &str = "; in JSON, null also stands for NaN and undefined";

/// A JSON object.
#[derive(Default)]
pub struct Body {
    /// In the order in which the code wrote them.
    fields: Vec<(String, Json)>,
    json: Box<str>,
}

impl Body {
    /// Parses what the code has sent. The error says why it is no body.
    pub fn checked(json: &str) -> Result<Body, &'static str> {
        let body = match serde_json::Deserializer::from_str(json).deserialize_map(Fields) {
            Ok(fields) => Body { fields, json: json.into() },
            Err(error) if error.is_syntax() && json.contains("\\ud") => {
                return Err(
                    "a message has half of a Unicode character; was a text cut in an emoji?",
                );
            }
            Err(error) if error.is_syntax() => return Err("a message is nested too deeply"),
            Err(_) => return Err(NO_TYPE),
        };
        if body.get("type").is_some_and(Json::is_string) { Ok(body) } else { Err(NO_TYPE) }
    }

    /// The same for a program, whose messages to other nodes need no `type`, and may hold any JSON. A value
    /// that is too large or too deep for [`Json`] is its text there.
    pub fn of_any_type(json: &str) -> Result<Body, &'static str> {
        let whole = serde_json::Deserializer::from_str(json).deserialize_map(Fields);
        let fields = whole.or_else(|_| {
            let value =
                |json: &str| serde_json::from_str(json).unwrap_or_else(|_| Json::from(json));
            raw_fields(json)
                .map(|all| all.into_iter().map(|(name, it)| (name, value(it.get()))).collect())
        });
        Ok(Body { fields: fields.or(Err(NO_TYPE))?, json: json.into() })
    }

    /// Parses a body that has passed that check.
    pub fn parse(json: &str) -> Body {
        Body::of_any_type(json).unwrap_or_default()
    }

    /// Of two fields with the same name, the last one counts, as in Maelstrom.
    pub fn get(&self, name: &str) -> Option<&Json> {
        self.fields.iter().rfind(|(known, _)| known == name).map(|(_, value)| value)
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.fields.iter().map(|(name, _)| name.as_str())
    }

    pub fn exact(&self) -> Exact {
        Exact::parse(&self.json)
    }

    pub fn kind(&self) -> &str {
        self.get("type").and_then(Json::as_str).unwrap_or("untyped")
    }

    pub fn shape(&self) -> Shape {
        let mut form = Digest::default();
        for (_, value) in &self.fields {
            match value {
                Json::Bool(flag) => form.word(u64::from(*flag)),
                Json::Array(items) => form.word(2 + u64::from(items.is_empty())),
                _ => {}
            }
        }
        Shape { kind: Digest::of(&self.kind()), form: form.value() }
    }

    /// Reads a field. The error says that it should be `wanted`.
    pub fn read<'a, T>(
        &'a self,
        name: &str,
        wanted: &str,
        read: impl Fn(&'a Json) -> Option<T>,
    ) -> Result<T, String> {
        let kind = shortened(self.kind(), WORDS_MAX);
        let value = self.get(name).ok_or_else(|| {
            format!("`{kind}` needs `{name}`: {wanted}; it is missing or undefined")
        })?;
        read(value).ok_or_else(|| {
            let value = shortened(&value.to_string(), WORDS_MAX);
            let hint = if value.contains("null") { NULL_HINT } else { "" };
            format!("`{name}` in `{kind}` must be {wanted}, not {value}{hint}")
        })
    }

    /// The error for an answer whose type is none of `wanted`.
    pub fn unexpected(&self, wanted: &str) -> String {
        format!("a client expects {wanted}, not `{}`", shortened(self.kind(), WORDS_MAX))
    }

    /// The type, and as many of the first fields as fit on the stage: `gossip 7`, `vote term 2`.
    pub fn words(&self) -> String {
        let mut words = self.kind().to_string();
        for (place, part) in self.contents().iter().enumerate() {
            let longer = format!("{words}{}{part}", if place == 0 { " " } else { ", " });
            if place > 0 && longer.chars().count() > WORDS_MAX {
                break;
            }
            words = longer;
        }
        shortened(&words, WORDS_MAX)
    }

    /// Each field that it carries, in words. A single value needs no name, unless it is a flag.
    pub fn contents(&self) -> Vec<String> {
        let exact = LazyCell::new(|| self.exact());
        let shown = |name: &str, value: &Json| match value.is_f64() {
            true => exact.field(name).plain(),
            false => plain(value),
        };
        let carried = self.fields.iter().filter(|(name, _)| !HEAD.contains(&name.as_str()));
        match Vec::from_iter(carried)[..] {
            [(name, value)] if !value.is_boolean() => vec![shown(name, value)],
            ref all => all.iter().map(|(name, it)| format!("{name} {}", shown(name, it))).collect(),
        }
    }
}

struct Fields;

impl<'de> Visitor<'de> for Fields {
    type Value = Vec<(String, Json)>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        std::iter::from_fn(|| map.next_entry().transpose()).collect()
    }
}

/// The meaning of an error code that promises that the request has no effect.
pub fn definite(code: i64) -> Option<&'static str> {
    Some(match code {
        1 => "no such node",
        NOT_SUPPORTED => "not supported",
        11 => "unavailable for now",
        MALFORMED => "malformed request",
        14 => "aborted",
        MISSING_KEY => "no such key",
        21 => "the key exists",
        FAILED_PRECONDITION => "precondition failed",
        CONFLICT => "conflict",
        _ => return None,
    })
}

/// Returns true for the reason of a refusal that even a sound store gives: it lacks the key or the value.
#[cfg(not(target_arch = "wasm32"))]
pub fn is_miss(why: &str) -> bool {
    [MISSING_KEY, FAILED_PRECONDITION].map(definite).contains(&Some(why))
}

/// A value as JSON, but a string without its quotes.
pub fn plain(value: &Json) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_string)
}

/// Makes a text of the code fit to be shown: one line of at most that many characters.
pub fn shortened(text: &str, most: usize) -> String {
    let is_long = text.chars().nth(most).is_some();
    let shown = text.chars().take(most - usize::from(is_long));
    shown.map(|it| if is_hidden(it) { ' ' } else { it }).chain(is_long.then_some('…')).collect()
}
