//! The fields of messages, and posting them.

use js_sys::{JsString, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use crate::player::limits::SHORT_FIELD;
use crate::ui::hooks::browser;

/// Why a message is refused: a stable code, and a sentence.
pub type Refusal = (&'static str, String);

/// Posts a message with these fields to the embedding page.
pub fn post_to(origin: &str, kind: &str, fields: &[(&str, JsValue)]) {
    let Some(parent) = browser::window().and_then(|window| window.parent().ok().flatten()) else {
        return;
    };
    let message = object(fields);
    for (name, value) in [("ns", JsValue::from("interleave")), ("v", 1.into())] {
        let _ = Reflect::set(&message, &name.into(), &value);
    }
    let _ = Reflect::set(&message, &"type".into(), &kind.into());
    let _ = parent.post_message(&message, origin);
}

/// Returns an object with these fields, without those that are undefined.
pub fn object(fields: &[(&str, JsValue)]) -> Object {
    let object = Object::new();
    for (name, value) in fields.iter().filter(|(_, value)| !value.is_undefined()) {
        let _ = Reflect::set(&object, &(*name).into(), value);
    }
    object
}

/// The refusal of a field.
pub fn bad(field: &str, expected: &str) -> Refusal {
    ("bad-value", format!("`{field}`: expected {expected}"))
}

/// Returns a field.
pub fn get(data: &JsValue, name: &str) -> JsValue {
    Reflect::get(data, &name.into()).unwrap_or(JsValue::UNDEFINED)
}

/// Returns a text of at most `most` characters. Longer ones are not even copied.
pub fn limited(value: &JsValue, most: u32) -> Option<String> {
    let text = value.dyn_ref::<JsString>()?;
    if text.length() > most { None } else { value.as_string() }
}

/// Returns a text of at most [`SHORT_FIELD`] characters.
pub fn short(value: &JsValue) -> Option<String> {
    limited(value, SHORT_FIELD)
}

/// Returns a whole number within bounds.
pub fn whole(value: &JsValue, least: f64, most: f64) -> Option<f64> {
    value.as_f64().filter(|number| *number >= least && *number <= most && number.trunc() == *number)
}
