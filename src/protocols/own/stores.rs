//! Maelstrom's key-value services. The weak ones really give the answers that their models allow.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::body::{Body, FAILED_PRECONDITION, MALFORMED, MISSING_KEY, NOT_SUPPORTED};
use crate::sim::chunks::Chunks;
use crate::types::NodeId;

/// The number of copies in `lww-kv`.
const COPIES: u32 = 3;

/// Returns a random number below its argument.
type Choose<'a> = &'a mut dyn FnMut(u32) -> u32;
/// A value and the number of its write.
type Version = (u32, Rc<Json>);

/// One of the services.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Store {
    /// Every request sees the latest write.
    Linearizable,
    /// A request that writes nothing sees any state since the last one that its node saw.
    Sequential,
    /// Each request goes to any copy. Copies meet now and then, and the later write wins.
    LastWriteWins,
}

impl Store {
    pub fn find(name: &str) -> Option<Store> {
        let all = [Store::Linearizable, Store::Sequential, Store::LastWriteWins];
        all.into_iter().find(|store| store.name() == name)
    }

    pub fn name(self) -> &'static str {
        match self {
            Store::Linearizable => "lin-kv",
            Store::Sequential => "seq-kv",
            Store::LastWriteWins => "lww-kv",
        }
    }
}

/// The contents of all services, by their keys as JSON.
#[derive(Clone, Default)]
pub struct Stores {
    linearizable: BTreeMap<Rc<str>, Rc<Json>>,
    sequential: BTreeMap<Rc<str>, Chunks<Version>>,
    /// The last write that each node has seen in `seq-kv`.
    seen: BTreeMap<NodeId, u32>,
    copies: BTreeMap<Rc<str>, [Option<Version>; COPIES as usize]>,
    writes: u32,
}

impl Stores {
    /// Performs a request, and returns the body of its answer.
    pub fn handle(&mut self, store: Store, from: NodeId, request: &Body, choose: Choose) -> Json {
        let key: Rc<str> = request.get("key").unwrap_or_default().to_string().into();
        let mut answer = match store {
            Store::Linearizable => {
                let (answer, new) = perform(request, self.linearizable.get(&key));
                self.linearizable.extend(new.map(|value| (key, value)));
                answer
            }
            Store::Sequential => self.sequential(key, from, request, choose),
            Store::LastWriteWins => self.last_write_wins(key, request, choose),
        };
        if let Some(id) = request.get("msg_id") {
            answer["in_reply_to"] = id.clone();
        }
        answer
    }

    fn sequential(&mut self, key: Rc<str>, from: NodeId, request: &Body, choose: Choose) -> Json {
        let versions = self.sequential.entry(key).or_default();
        let after = |write: u32| {
            let count = versions.partition_point(|(number, _)| *number <= write);
            Some(&versions.get(count.checked_sub(1)?)?.1)
        };
        let seen = self.seen.entry(from).or_default();
        *seen += choose(self.writes - *seen + 1);
        if let (answer, None) = perform(request, after(*seen)) {
            return answer;
        }
        // Nothing can be written into the past.
        let (answer, new) = perform(request, after(self.writes));
        if let Some(value) = new {
            self.writes += 1;
            versions.push((self.writes, value));
        }
        *seen = self.writes;
        answer
    }

    fn last_write_wins(&mut self, key: Rc<str>, request: &Body, choose: Choose) -> Json {
        let copies = self.copies.entry(key).or_default();
        let [from, to, asked] = [(); 3].map(|()| choose(COPIES) as usize);
        copies[to] = latest([&copies[from], &copies[to]]).cloned();
        let (answer, new) = perform(request, copies[asked].as_ref().map(|(_, value)| value));
        if let Some(value) = new {
            self.writes += 1;
            copies[asked] = Some((self.writes, value));
        }
        answer
    }

    /// Every key with its latest value.
    pub fn entries(&self) -> impl Iterator<Item = (&str, &Json)> {
        let sequential = self.sequential.iter().filter_map(|(key, it)| Some((key, &it.last()?.1)));
        let copies = self.copies.iter().filter_map(|(key, it)| Some((key, &latest(it)?.1)));
        self.linearizable.iter().chain(sequential).chain(copies).map(|(key, it)| (&**key, &**it))
    }
}

fn latest<'a>(copies: impl IntoIterator<Item = &'a Option<Version>>) -> Option<&'a Version> {
    copies.into_iter().flatten().max_by_key(|(write, _)| *write)
}

/// Returns the answer to a request that finds some value, and the value that it writes.
fn perform(request: &Body, found: Option<&Rc<Json>>) -> (Json, Option<Rc<Json>>) {
    let error =
        |code: i64, text: &str| (json!({ "type": "error", "code": code, "text": text }), None);
    let needed: &[&str] = match request.kind() {
        "read" => &["key"],
        "write" => &["key", "value"],
        "cas" => &["key", "from", "to"],
        _ => return error(NOT_SUPPORTED, "a store takes `read`, `write` and `cas`"),
    };
    if let Some(name) = needed.iter().find(|name| request.get(name).is_none()) {
        return error(MALFORMED, &format!("`{}` needs `{name}`", request.kind()));
    }

    let writes =
        |kind: &str, name| (json!({ "type": kind }), request.get(name).cloned().map(Rc::new));
    let may_create = request.get("create_if_not_exists") == Some(&Json::Bool(true));
    match (request.kind(), found.map(Rc::as_ref)) {
        ("write", _) => writes("write_ok", "value"),
        ("cas", None) if may_create => writes("cas_ok", "to"),
        (_, None) => error(MISSING_KEY, "there is no such key"),
        ("read", Some(value)) => (json!({ "type": "read_ok", "value": value }), None),
        (_, value) if value == request.get("from") => writes("cas_ok", "to"),
        _ => error(FAILED_PRECONDITION, "the key has another value"),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::sim::rng::Rng;

    /// All sequences of values and error codes that these nodes can get for their requests on one key.
    fn outcomes(store: Store, requests: &[(u32, &str)]) -> Vec<String> {
        let outcome = |seed| {
            let (mut stores, mut rng) = (Stores::default(), Rng::new(seed));
            let answers = requests.iter().filter_map(|(node, fields)| {
                let request = Body::parse(&format!(r#"{{"key": 0, "type": {fields}}}"#));
                let choose = &mut |bound: u32| rng.below(bound.into()) as u32;
                let answer = stores.handle(store, NodeId(*node), &request, choose);
                answer.get("value").or(answer.get("code")).map(Json::to_string)
            });
            Vec::from_iter(answers).join(" ")
        };
        Vec::from_iter(BTreeSet::from_iter((0..300).map(outcome)))
    }

    const READ: &str = r#""read""#;
    const WRITE: &str = r#""write", "value": 1"#;
    const CAS: &str = r#""cas", "from": 1, "to": 2"#;

    #[test]
    fn each_store_gives_all_answers_of_its_model_and_no_other() {
        let others = [(0, WRITE), (1, READ), (1, READ)];
        assert_eq!(outcomes(Store::Linearizable, &others), ["1 1"]);
        assert_eq!(outcomes(Store::Sequential, &others), ["1 1", "20 1", "20 20"]);
        assert_eq!(outcomes(Store::LastWriteWins, &others), ["1 1", "1 20", "20 1", "20 20"]);

        let own = [(0, WRITE), (0, READ)];
        assert_eq!(outcomes(Store::Sequential, &own), ["1"]);
        assert_eq!(outcomes(Store::LastWriteWins, &own), ["1", "20"]);
        assert_eq!(outcomes(Store::Sequential, &[(0, WRITE), (0, CAS), (1, CAS)]), ["20", "22"]);
    }

    #[test]
    fn errors_have_the_codes_of_maelstrom() {
        let create = r#""cas", "from": 0, "to": 1, "create_if_not_exists": true"#;
        let requests =
            [CAS, create, create, CAS, READ, r#""write""#, r#""scan""#].map(|it| (0, it));
        assert_eq!(outcomes(Store::Linearizable, &requests), ["20 22 2 12 10"]);
    }
}
