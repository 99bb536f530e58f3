//! What Maelstrom rejects in a message, although its meaning is clear. Here it only earns a warning.
//!
//! The rules are the schema `Message` of Maelstrom's `net.clj`, and those of `doc/workloads.md`. It has
//! none for errors, for `init_ok`, and for the bodies between nodes.

use std::collections::BTreeMap;

use serde_json::Value as Json;
use serde_json::value::RawValue;

use super::body::{Body, HEAD, shortened};
use super::exact::is_integer;

/// The most characters of a name or a value in a warning.
const QUOTED_MAX: usize = 30;

/// The kind of a lapse, and the sentence about this one.
pub type Lapse = (&'static str, String);

pub fn of_envelope(fields: &BTreeMap<String, &RawValue>) -> Vec<Lapse> {
    let mut lapses = Vec::new();
    if let Some(name) = fields.keys().find(|it| !["src", "dest", "body", "id"].contains(&&***it)) {
        let name = shortened(name, QUOTED_MAX);
        lapses.push(("envelope", format!("it has the further field `{name}` beside its `body`")));
    }
    if let Some(id) = fields.get("id").filter(|it| !is_integer(it.get())) {
        let id = shortened(id.get(), QUOTED_MAX);
        lapses.push(("id", format!("the `id` beside its `body` is {id}, and no whole number")));
    }
    lapses
}

/// Checks an answer in a workload. `request` is the type of its request, if the node has seen that.
pub fn of_answer(workload: &str, request: Option<&str>, body: &Body) -> Vec<Lapse> {
    let (kind, mut lapses) = (body.kind(), Vec::new());
    if kind == "error" || kind == "init_ok" {
        return lapses;
    }
    let own = field_of(workload, kind);
    if let Some(name) = body.names().find(|it| !HEAD.contains(it) && Some(*it) != own) {
        let name = shortened(name, QUOTED_MAX);
        lapses.push(("field", format!("`{kind}` has the further field `{name}`")));
    }
    if body.get("msg_id").is_some_and(|it| !it.is_i64()) {
        let id = body.exact().field("msg_id").to_string();
        if !is_integer(&id) {
            let id = shortened(&id, QUOTED_MAX);
            lapses.push(("msg_id", format!("`msg_id` in `{kind}` is {id}, and no whole number")));
        }
    }
    if let Some(request) = request.filter(|it| kind.strip_suffix("_ok") != Some(it)) {
        lapses.push(("type", format!("it answers `{request}` with `{kind}`")));
    }
    if let Some(name @ ("msgs" | "offsets")) = own {
        match body.get(name).and_then(Json::as_object) {
            None => lapses.push(("object", format!("`{name}` in `{kind}` is null or missing"))),
            Some(all) if name == "offsets" && all.values().any(Json::is_null) => {
                lapses.push(("offset", format!("an offset in `{kind}` is null")));
            }
            Some(_) => {}
        }
    }
    lapses
}

/// The one field that an answer of some type carries, if any.
fn field_of(workload: &str, kind: &str) -> Option<&'static str> {
    Some(match kind {
        "echo_ok" => "echo",
        "generate_ok" => "id",
        "read_ok" if workload == "broadcast" => "messages",
        "read_ok" => "value",
        "send_ok" => "offset",
        "poll_ok" => "msgs",
        "list_committed_offsets_ok" => "offsets",
        "txn_ok" => "txn",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::exact::raw_fields;

    fn kinds(lapses: Vec<Lapse>) -> String {
        Vec::from_iter(lapses.into_iter().map(|(kind, _)| kind)).join(" ")
    }

    #[test]
    fn an_answer_has_only_the_fields_of_its_schema() {
        const LIST: &str = "list_committed_offsets";
        for (workload, request, fields, wanted) in [
            ("broadcast", "read", r#""messages": null, "msg_id": 18446744073709551616"#, ""),
            ("broadcast", "read", r#""messages": [], "value": []"#, "field"),
            ("g-set", "read", r#""value": [], "msg_id": null"#, "msg_id"),
            ("broadcast", "topology", r#""topology": {}, "msg_id": "1""#, "field msg_id"),
            ("echo", "init", r#""node_id": "n0""#, ""),
            ("echo", "echo", r#""type": "error", "code": 11, "leader": "n1""#, ""),
            ("lin-kv", "write", r#""type": "cas_ok""#, "type"),
            ("kafka", "poll", r#""msgs": {"a": null}"#, ""),
            ("kafka", "poll", r#""msgs": null"#, "object"),
            ("kafka", LIST, r#""msg_id": 1"#, "object"),
            ("kafka", LIST, r#""offsets": {"a": null}"#, "offset"),
        ] {
            let json = format!(r#"{{"type": "{request}_ok", "in_reply_to": 1, {fields}}}"#);
            let lapses = of_answer(workload, Some(request), &Body::parse(&json));
            assert_eq!(kinds(lapses), wanted, "{json}");
        }
    }

    #[test]
    fn an_envelope_may_have_an_id_and_nothing_else() {
        for (field, wanted) in
            [(r#""id": 7"#, ""), (r#""id": null"#, "id"), (r#""to": 1"#, "envelope")]
        {
            let line = format!(r#"{{"src": "n0", "dest": "n1", "body": {{}}, {field}}}"#);
            assert_eq!(kinds(of_envelope(&raw_fields(&line).unwrap())), wanted);
        }
    }
}
