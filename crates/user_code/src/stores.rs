//! Maelstrom's services. The weak ones really give the answers that their models allow.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::body::{FAILED_PRECONDITION, MISSING_KEY, NOT_SUPPORTED, shortened};
use super::exact::Exact;
use interleave_model::types::NodeId;
use interleave_sim::chunks::Chunks;

/// The number of copies in `lww-kv`, with simple inputs and with Maelstrom's.
const COPIES: u32 = 3;
const MAELSTROM_COPIES: u32 = 2;
/// The number of the latest states that Maelstrom's `seq-kv` keeps.
const MAELSTROM_STATES: u32 = 32;
/// The most characters of a value in the text of an error.
const QUOTED_MAX: usize = 200;

/// Returns a random number below its argument.
type Choose<'a> = &'a mut dyn FnMut(u32) -> u32;
/// A value and the logical time of its write.
type Version = (u32, Rc<Exact>);
/// The fields of an answer.
type Answer = Vec<(&'static str, Exact)>;

/// One of the services.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Store {
    /// Every request sees the latest write.
    Linearizable,
    /// A request that changes nothing sees any state since the last one that its node saw.
    Sequential,
    /// Each request goes to any copy. Copies meet now and then, and the write with the greater
    /// Lamport time wins, which need not be the later one.
    LastWriteWins,
    /// Every request gets the next number.
    Timestamps,
}

impl Store {
    pub fn find(name: &str) -> Option<Store> {
        let all = [Store::Linearizable, Store::Sequential, Store::LastWriteWins, Store::Timestamps];
        all.into_iter().find(|store| store.name() == name)
    }

    pub fn name(self) -> &'static str {
        match self {
            Store::Linearizable => "lin-kv",
            Store::Sequential => "seq-kv",
            Store::LastWriteWins => "lww-kv",
            Store::Timestamps => "lin-tso",
        }
    }
}

/// The contents of all services, by their keys as JSON.
#[derive(Clone, Default)]
pub struct Stores {
    is_like_maelstrom: bool,
    linearizable: BTreeMap<Rc<str>, Rc<Exact>>,
    sequential: BTreeMap<Rc<str>, Chunks<Version>>,
    /// The number of writes in `seq-kv`, and the last one that each node has seen.
    writes: u32,
    seen: BTreeMap<NodeId, u32>,
    copies: BTreeMap<Rc<str>, [Option<Version>; COPIES as usize]>,
    timestamps: u64,
}

#[derive(Clone, Copy)]
struct Request<'a> {
    body: &'a Exact,
    /// Whether a `cas` creates a missing key.
    creates: bool,
}

impl Stores {
    pub fn new(is_like_maelstrom: bool) -> Stores {
        Stores { is_like_maelstrom, ..Stores::default() }
    }

    /// Performs a request, and returns the body of its answer.
    pub fn handle(&mut self, store: Store, from: NodeId, body: &str, choose: Choose) -> Exact {
        let body = &Exact::parse(body);
        let request = Request { body, creates: self.creates(store, body) };
        let key: Rc<str> = body.field("key").to_string().into();
        let mut answer = match store {
            Store::Linearizable => {
                let (answer, new) = perform(request, self.linearizable.get(&key));
                self.linearizable.extend(new.map(|value| (key, value)));
                answer
            }
            Store::Sequential => self.sequential(key, from, request, choose),
            Store::LastWriteWins => self.last_write_wins(key, request, choose),
            Store::Timestamps if body.field("type").as_str() == Some("ts") => {
                self.timestamps += 1;
                vec![kind("ts_ok"), ("ts", Exact::Literal((self.timestamps - 1).to_string()))]
            }
            Store::Timestamps => error(NOT_SUPPORTED, "`lin-tso` takes only `ts`"),
        };
        if let Exact::Object(fields) = body {
            answer.extend(fields.get("msg_id").map(|id| ("in_reply_to", id.clone())));
        }
        Exact::Object(answer.into_iter().map(|(name, value)| (name.to_string(), value)).collect())
    }

    /// Maelstrom's `lww-kv` does not know `create_if_not_exists`, and its others take any true value.
    fn creates(&self, store: Store, body: &Exact) -> bool {
        let flag = body.field("create_if_not_exists").to_string();
        match self.is_like_maelstrom {
            true => store != Store::LastWriteWins && flag != "null" && flag != "false",
            false => flag == "true",
        }
    }

    fn sequential(
        &mut self,
        key: Rc<str>,
        from: NodeId,
        request: Request,
        choose: Choose,
    ) -> Answer {
        let versions = self.sequential.entry(key).or_default();
        let after = |write: u32| {
            let count = versions.partition_point(|(number, _)| *number <= write);
            Some(&versions.get(count.checked_sub(1)?)?.1)
        };
        let seen = self.seen.entry(from).or_default();
        if self.is_like_maelstrom {
            *seen = (self.writes + 1).saturating_sub(MAELSTROM_STATES).max(*seen);
        }
        *seen += choose(self.writes - *seen + 1);
        let (answer, new) = perform(request, after(*seen));
        if new.is_none() || new.as_ref() == after(*seen) {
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

    fn last_write_wins(&mut self, key: Rc<str>, request: Request, choose: Choose) -> Answer {
        let count = if self.is_like_maelstrom { MAELSTROM_COPIES } else { COPIES };
        let copies = self.copies.entry(key).or_default();
        let [from, to, asked] = [(); 3].map(|()| choose(count) as usize);
        copies[to] = latest([&copies[from], &copies[to]]).cloned();
        let (answer, new) = perform(request, copies[asked].as_ref().map(|(_, value)| value));
        if let Some(value) = new {
            // The number of the copy breaks ties.
            let round = copies[asked].as_ref().map_or(0, |(time, _)| time / COPIES + 1);
            copies[asked] = Some((round * COPIES + asked as u32, value));
        }
        answer
    }

    /// Every key with its latest value.
    pub fn entries(&self) -> impl Iterator<Item = (&str, &Exact)> {
        let sequential = self.sequential.iter().filter_map(|(key, it)| Some((key, &it.last()?.1)));
        let copies = self.copies.iter().filter_map(|(key, it)| Some((key, &latest(it)?.1)));
        self.linearizable.iter().chain(sequential).chain(copies).map(|(key, it)| (&**key, &**it))
    }
}

fn latest<'a>(copies: impl IntoIterator<Item = &'a Option<Version>>) -> Option<&'a Version> {
    copies.into_iter().flatten().max_by_key(|(write, _)| *write)
}

/// Returns the answer to a request that finds some value, and the value that it writes.
///
/// As in Maelstrom, a missing field is null. The errors have its texts, because programs read them.
fn perform(request: Request, found: Option<&Rc<Exact>>) -> (Answer, Option<Rc<Exact>>) {
    let field = |name| request.body.field(name);
    let writes = |answer, name| (vec![kind(answer)], Some(Rc::new(field(name).clone())));
    match (field("type").as_str().unwrap_or_default(), found.map(Rc::as_ref)) {
        ("write", _) => writes("write_ok", "value"),
        ("cas", None) if request.creates => writes("cas_ok", "to"),
        ("read" | "cas", None) => (error(MISSING_KEY, "key does not exist"), None),
        ("read", Some(value)) => (vec![kind("read_ok"), ("value", value.clone())], None),
        ("cas", Some(value)) if value == field("from") => writes("cas_ok", "to"),
        ("cas", Some(value)) => {
            let [value, from] = [value, field("from")].map(|it| shortened(&edn(it), QUOTED_MAX));
            (error(FAILED_PRECONDITION, &format!("current value {value} is not {from}")), None)
        }
        _ => (error(NOT_SUPPORTED, "a store takes `read`, `write` and `cas`"), None),
    }
}

fn kind(name: &str) -> (&'static str, Exact) {
    ("type", Exact::Text(name.into()))
}

fn error(code: i64, text: &str) -> Answer {
    vec![
        kind("error"),
        ("code", Exact::Literal(code.to_string())),
        ("text", Exact::Text(text.into())),
    ]
}

/// A value as Clojure prints it.
fn edn(value: &Exact) -> String {
    match value {
        Exact::Null => "nil".to_string(),
        Exact::Array(items) => format!("[{}]", Vec::from_iter(items.iter().map(edn)).join(" ")),
        Exact::Object(fields) => {
            let fields = fields.iter().map(|(name, value)| format!("{name:?} {}", edn(value)));
            format!("{{{}}}", Vec::from_iter(fields).join(", "))
        }
        Exact::Text(_) | Exact::Literal(_) => value.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use interleave_sim::rng::Rng;

    fn outcomes(store: Store, requests: &[(u32, &str)]) -> Vec<String> {
        outcomes_in(&Stores::default(), store, requests)
    }

    /// All sequences of values and error codes that these nodes can get for their requests on one key.
    fn outcomes_in(stores: &Stores, store: Store, requests: &[(u32, &str)]) -> Vec<String> {
        let outcome = |seed| {
            let (mut stores, mut rng) = (stores.clone(), Rng::new(seed));
            let answers = requests.iter().filter_map(|(node, fields)| {
                let request = format!(r#"{{"key": 0, "type": {fields}}}"#);
                let choose = &mut |bound: u32| rng.below(bound.into()) as u32;
                let answer = stores.handle(store, NodeId(*node), &request, choose);
                let Exact::Object(fields) = answer else { panic!("{answer}") };
                ["value", "code", "ts"].iter().find_map(|it| fields.get(*it)).map(Exact::to_string)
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
    fn only_a_change_brings_a_node_up_to_date_in_the_sequential_store() {
        let after =
            |request| outcomes(Store::Sequential, &[(0, WRITE), (0, CAS), (1, request), (1, READ)]);
        let same = r#""cas", "from": 1, "to": 1"#;
        assert_eq!(after(same), ["1", "2", "20 1", "20 2", "20 20", "22 2"]);
        assert_eq!(after(WRITE), ["1", "2"]);
        assert_eq!(after(r#""write", "value": 3"#), ["3"]);
    }

    #[test]
    fn copies_agree_in_the_end_but_not_always_on_the_later_write() {
        let requests =
            [&[(0, WRITE), (0, r#""write", "value": 2"#)][..], &[(0, READ); 100]].concat();
        let all = outcomes(Store::LastWriteWins, &requests);
        let ends = BTreeSet::from_iter(all.iter().map(|it| &it[it.len() - 9..]));
        assert_eq!(Vec::from_iter(ends), ["1 1 1 1 1", "2 2 2 2 2"]);
    }

    #[test]
    fn timestamps_count_from_zero() {
        let ts = r#""ts""#;
        assert_eq!(
            outcomes(Store::Timestamps, &[(0, ts), (1, ts), (0, READ), (0, ts)]),
            ["0 1 10 2"]
        );
    }

    #[test]
    fn values_are_compared_and_quoted_as_in_clojure() {
        for (value, from, text) in [
            ("1", "1.0", Some("current value 1 is not 1.0")),
            (r#"[1, "a"]"#, "null", Some(r#"current value [1 "a"] is not nil"#)),
            (r#"{"a": 1, "b": 2}"#, r#"{"b": 2, "a": 1}"#, None),
            ("", "1", Some("key does not exist")),
        ] {
            let mut stores = Stores::default();
            let mut ask =
                |body: String| stores.handle(Store::Linearizable, NodeId(0), &body, &mut |_| 0);
            if !value.is_empty() {
                ask(format!(r#"{{"type": "write", "value": {value}}}"#));
            }
            let answer = ask(format!(r#"{{"type": "cas", "from": {from}}}"#));
            assert_eq!(answer.field("text").as_str(), text);
        }
    }

    #[test]
    fn large_integers_stay_apart_as_values_and_as_keys() {
        let requests = [
            r#""write", "value": 18446744073709551617"#,
            r#""cas", "from": 18446744073709551616, "to": 0"#,
            READ,
            r#""write", "key": 18446744073709551617, "value": 1"#,
            r#""read", "key": 18446744073709551616"#,
        ];
        assert_eq!(
            outcomes(Store::Linearizable, &requests.map(|it| (0, it))),
            ["22 18446744073709551617 20"]
        );
    }

    /// As `sequential` and `LWWKV` of Maelstrom's `service.clj`.
    #[test]
    fn with_its_inputs_the_weak_stores_have_the_limits_of_maelstrom() {
        let stores = &Stores::new(true);
        let writes = Vec::from_iter((10..50).map(|it| format!(r#""write", "value": {it}"#)));
        let requests = Vec::from_iter(writes.iter().map(|it| (0, &**it)).chain([(1, READ)]));
        let last_32 = Vec::from_iter((18..50).map(|it| it.to_string()));
        assert_eq!(outcomes_in(stores, Store::Sequential, &requests), last_32);

        let create = [(0, r#""cas", "to": 1, "create_if_not_exists": true"#), (0, READ)];
        assert_eq!(outcomes_in(stores, Store::LastWriteWins, &create), ["20 20"]);
        assert_eq!(outcomes_in(stores, Store::Sequential, &create), ["1"]);
    }

    #[test]
    fn errors_have_the_codes_of_maelstrom() {
        let create = r#""cas", "from": 0, "to": 1, "create_if_not_exists": true"#;
        let requests =
            [CAS, create, create, CAS, READ, r#""write""#, READ, r#""scan""#].map(|it| (0, it));
        assert_eq!(outcomes(Store::Linearizable, &requests), ["20 22 2 null 10"]);
    }
}
