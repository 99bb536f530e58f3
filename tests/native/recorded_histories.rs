//! Client histories in every format that other tools write. Each verdict is known, because the
//! history comes from a correct store, or ends with an answer that no such store gives.

use interleave::check::Limits;
use interleave::check::turns::finish;
use interleave::formats::jepsen::judge::judge;
use interleave::formats::jepsen::recording;
use interleave::sim::rng::{Rng, Stream};
use serde_json::{Value, json};

const HISTORIES: u64 = 200;

/// An event of a history, before it is written in some format.
struct Event {
    process: u64,
    /// `invoke`, `ok`, `fail`, `info`.
    kind: &'static str,
    function: &'static str,
    key: Option<&'static str>,
    value: Value,
}

fn below(rng: &mut Rng, bound: usize) -> usize {
    rng.below(bound as u64) as usize
}

/// A store with its requests, and its answers when they take effect.
trait Store {
    fn request(&mut self, rng: &mut Rng) -> (&'static str, Option<&'static str>, Value);
    /// The type and the value of the event that ends the call.
    fn apply(&mut self, function: &str, key: Option<&str>, value: &Value) -> (&'static str, Value);
    /// Calls one after the other, of which the last is wrong.
    fn wrong(&mut self) -> Vec<[(&'static str, Option<&'static str>, Value); 2]>;
}

/// Three clients call at the same time. Each request takes effect between call and answer. Some are
/// never answered, and then the client goes on as another process.
fn history(store: &mut dyn Store, rng: &mut Rng, right: bool) -> Vec<Event> {
    let mut events = Vec::new();
    let mut open = vec![None; 3];
    let mut processes = [0, 1, 2];
    for step in 0..40 {
        let client = below(rng, 3);
        let process = processes[client];
        open[client] = match open[client].take() {
            None if step >= 34 => None,
            None => {
                let (function, key, value) = store.request(rng);
                let asked = value.clone();
                events.push(Event { process, kind: "invoke", function, key, value });
                Some((function, key, asked, None))
            }
            Some((function, key, asked, None)) => {
                let answer = store.apply(function, key, &asked);
                Some((function, key, asked, Some(answer)))
            }
            Some((function, key, asked, Some((kind, value)))) => {
                if below(rng, 10) == 0 {
                    processes[client] += 3;
                    events.push(Event { process, kind: "info", function, key, value: asked });
                } else {
                    events.push(Event { process, kind, function, key, value });
                }
                None
            }
        };
    }
    for (place, pair) in store.wrong().into_iter().enumerate().filter(|_| !right) {
        for ((function, key, value), kind) in pair.into_iter().zip(["invoke", "ok"]) {
            events.push(Event { process: 100 + place as u64, kind, function, key, value });
        }
    }
    events
}

/// One register that holds numbers, texts with spaces, or nothing.
#[derive(Default)]
struct Register(Value);

impl Store for Register {
    fn request(&mut self, rng: &mut Rng) -> (&'static str, Option<&'static str>, Value) {
        let mut value = || [json!(1), json!(2), json!("two words")][below(rng, 3)].clone();
        let (one, other) = (value(), value());
        match below(rng, 4) {
            0 | 1 => ("read", None, Value::Null),
            2 => ("write", None, one),
            _ => ("cas", None, json!([one, other])),
        }
    }

    fn apply(&mut self, function: &str, _: Option<&str>, value: &Value) -> (&'static str, Value) {
        match function {
            "read" => return ("ok", self.0.clone()),
            "cas" if value[0] != self.0 => return ("fail", value.clone()),
            "cas" => self.0 = value[1].clone(),
            _ => self.0 = value.clone(),
        }
        ("ok", value.clone())
    }

    fn wrong(&mut self) -> Vec<[(&'static str, Option<&'static str>, Value); 2]> {
        let write = |value: Value| [("write", None, value.clone()), ("write", None, value)];
        let stale = [("read", None, Value::Null), ("read", None, json!("the first"))];
        vec![write(json!("the first")), write(json!(2)), stale]
    }
}

/// Texts that are appended to, empty at first.
#[derive(Default)]
struct Texts([String; 2]);

const KEYS: [&str; 2] = ["0", "1"];

impl Store for Texts {
    fn request(&mut self, rng: &mut Rng) -> (&'static str, Option<&'static str>, Value) {
        let key = Some(KEYS[below(rng, 2)]);
        let text = json!(format!("x {} y", below(rng, 3)));
        match below(rng, 5) {
            0 | 1 => ("get", key, Value::Null),
            2 => ("put", key, text),
            _ => ("append", key, text),
        }
    }

    fn apply(&mut self, function: &str, key: Option<&str>, value: &Value) -> (&'static str, Value) {
        let text = &mut self.0[usize::from(key == Some(KEYS[1]))];
        match (function, value.as_str()) {
            ("put", Some(new)) => *text = new.to_string(),
            ("append", Some(more)) => text.push_str(more),
            _ => return ("ok", json!(text)),
        }
        ("ok", value.clone())
    }

    fn wrong(&mut self) -> Vec<[(&'static str, Option<&'static str>, Value); 2]> {
        let key = Some(KEYS[0]);
        let put = ("put", key, json!("a b"));
        vec![[put.clone(), put], [("get", key, Value::Null), ("get", key, json!(""))]]
    }
}

/// Lists whose clients append and read in transactions.
#[derive(Default)]
struct Lists {
    lists: [Vec<u64>; 2],
    appended: u64,
}

impl Lists {
    fn append(&mut self, key: usize) -> Value {
        self.appended += 1;
        json!(["append", key, self.appended])
    }
}

impl Store for Lists {
    fn request(&mut self, rng: &mut Rng) -> (&'static str, Option<&'static str>, Value) {
        let steps = (0..=below(rng, 3)).map(|_| match below(rng, 2) {
            0 => json!(["r", below(rng, 2), null]),
            _ => self.append(below(rng, 2)),
        });
        ("txn", None, steps.collect())
    }

    fn apply(&mut self, _: &str, _: Option<&str>, value: &Value) -> (&'static str, Value) {
        let steps = value.as_array().expect("steps").iter().map(|step| {
            let list = &mut self.lists[step[1].as_u64().expect("a key") as usize];
            match step[2].as_u64() {
                Some(element) => {
                    list.push(element);
                    step.clone()
                }
                None => json!(["r", step[1], list]),
            }
        });
        ("ok", steps.collect())
    }

    /// Two transactions of which neither sees the other.
    fn wrong(&mut self) -> Vec<[(&'static str, Option<&'static str>, Value); 2]> {
        let before = self.lists.clone();
        let [one, other] = [self.append(0), self.append(1)];
        let pair = |append: &Value, key: usize| {
            let read = |found: Value| json!([append, ["r", key, found]]);
            [("txn", None, read(Value::Null)), ("txn", None, read(json!(before[key])))]
        };
        vec![pair(&one, 1), pair(&other, 0)]
    }
}

/// As Clojure prints it.
fn edn(value: &Value) -> String {
    match value {
        Value::Null => "nil".to_string(),
        Value::Array(items) => {
            let items: Vec<String> = items.iter().map(edn).collect();
            format!("[{}]", items.join(" "))
        }
        Value::String(word) if ["append", "r"].contains(&&**word) => format!(":{word}"),
        other => other.to_string(),
    }
}

fn history_edn(events: &[Event]) -> String {
    let lines = events.iter().enumerate().map(|(index, event)| {
        let Event { process, kind, function, value, .. } = event;
        format!(
            "{{:type :{kind}, :f :{function}, :value {}, :time {}, :process {process}, :index {index}}}\n",
            edn(value),
            1_000 * index
        )
    });
    "{:type :info, :f :start, :process :nemesis, :value nil}\n".to_string()
        + &lines.collect::<String>()
}

fn tagged_edn(events: &[Event]) -> String {
    let text = history_edn(events);
    let lines = text.lines().map(|line| format!("#jepsen.history.Op{line}\n"));
    format!("[{}]", lines.collect::<String>())
}

fn history_txt(events: &[Event]) -> String {
    let lines = events.iter().map(|Event { process, kind, function, value, .. }| {
        let error = if *kind == "info" { "\ttimed out" } else { "" };
        format!("{process}\t:{kind}\t:{function}\t{}{error}\n", edn(value))
    });
    ":nemesis\t:info\t:start\tnil\n".to_string() + &lines.collect::<String>()
}

/// The log of Jepsen's run against etcd that Porcupine has for its tests.
fn porcupine_log(events: &[Event]) -> String {
    let lines = events.iter().map(|Event { process, kind, function, value, .. }| {
        let value = if *kind == "info" { ":timed-out".to_string() } else { edn(value) };
        format!("INFO  jepsen.util - {process}\t:{kind}\t:{function}\t{value}\n")
    });
    lines.collect()
}

/// The histories of a key-value store that it has.
fn porcupine_maps(events: &[Event]) -> String {
    let lines = events.iter().map(|Event { process, kind, function, key, value }| {
        let key = key.expect("a key");
        let value = edn(value);
        format!("{{:process {process}, :type :{kind}, :f :{function}, :key \"{key}\", :value {value}}}\n")
    });
    lines.collect()
}

fn objects(events: &[Event]) -> impl Iterator<Item = Value> {
    events.iter().enumerate().map(|(index, Event { process, kind, function, value, .. })| {
        json!({"index": index, "type": kind, "process": process, "f": function, "value": value})
    })
}

fn json_lines(events: &[Event]) -> String {
    objects(events).map(|event| format!("{event}\n")).collect()
}

fn json_array(events: &[Event]) -> String {
    serde_json::to_string_pretty(&objects(events).collect::<Value>()).expect("JSON")
}

/// Checks the verdicts on 200 histories in one format, half of which are wrong.
fn judged<S: Store + Default>(format: fn(&[Event]) -> String) {
    for seed in 0..HISTORIES {
        let mut rng = Rng::stream(seed, Stream::Workload);
        let right = seed % 2 == 0;
        let text = format(&history(&mut S::default(), &mut rng, right));
        let recordings = recording::read(&text).unwrap_or_else(|why| panic!("{why}\n{text}"));
        assert_eq!(recordings.len(), 1);
        let work = judge(&recordings[0], None, None, Limits::default());
        let (judgement, _) = finish(work.unwrap_or_else(|why| panic!("{why}\n{text}")));
        assert_eq!(judgement.kept, Some(right), "{seed}: {:?}\n{text}", judgement.explanation);
    }
}

#[test]
fn jepsen() {
    judged::<Register>(history_edn);
    judged::<Register>(history_txt);
    judged::<Lists>(tagged_edn);
    judged::<Lists>(history_txt);
}

#[test]
fn json() {
    judged::<Register>(json_lines);
    judged::<Lists>(json_lines);
    judged::<Lists>(json_array);
}

#[test]
fn porcupine() {
    judged::<Register>(porcupine_log);
    judged::<Texts>(porcupine_maps);
}

fn verdict(text: &str) -> Result<Option<bool>, String> {
    let recordings = recording::read(text)?;
    Ok(finish(judge(&recordings[0], None, None, Limits::default())?).0.kept)
}

#[test]
fn values_that_would_be_misread_are_refused() {
    for (call, end, why) in [
        (":txn [[:w :x {:a 1}]]", ":txn [[:w :x {:a 1}]]", "numbers or texts"),
        (":txn [[:r :x nil]]", ":txn [[:r :x {:a 2}]]", "numbers or texts"),
        (":write {:a 1}", ":write {:a 1}", "a number, a text or nil"),
        (":read nil", ":read [7 8 9]", "a number, a text or nil"),
        (":read [5 nil]", ":read [9 nil]", "the key of its read"),
        (":write 1", ":read 7", "differs from the call of line 1"),
        (":write 1", ":write 1\n0 :invoke :read [1 nil]", "has a key"),
    ] {
        let error = verdict(&format!("0 :invoke {call}\n0 :ok {end}\n")).expect_err(call);
        assert!(error.starts_with("line ") && error.contains(why), "{error}");
    }
}

#[test]
fn other_fields_and_a_byte_order_mark_hide_no_event() {
    let text = "\u{feff}{:type :invoke :f :read :process 0 :meta 1 :latency ##Inf}\n\
                {:type :ok :f :read :value 2 :process 0 :meta 1}";
    assert_eq!(verdict(text), Ok(Some(false)));
}
