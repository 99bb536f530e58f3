//! Files that are cut or altered give an error, or a result that accounts for every line.

use interleave::check::Limits;
use interleave::check::turns::finish;
use interleave::formats::expression::Source;
use interleave::formats::jepsen::judge::judge;
use interleave::formats::jepsen::recording;
use interleave::formats::{matcher, read};
use interleave::scenario::encoding::decode_lossy;
use proptest::prelude::*;
use proptest::sample::{Index, select};

/// Process, type, function and value, in EDN. The last read is stale.
const OPERATIONS: [[&str; 4]; 6] = [
    ["0", "invoke", "write", "[1 5]"],
    ["0", "ok", "write", "[1 5]"],
    ["1", "invoke", "cas", "[1 [5 6]]"],
    ["1", "ok", "cas", "[1 [5 6]]"],
    ["2", "invoke", "read", "[1 nil]"],
    ["2", "ok", "read", "[1 5]"],
];

const TRANSACTIONS: [[&str; 4]; 4] = [
    ["0", "invoke", "txn", "[[\"r\" 1 nil] [\"append\" 2 7]]"],
    ["1", "invoke", "txn", "[[\"r\" 2 nil] [\"w\" 3 8]]"],
    ["0", "ok", "txn", "[[\"r\" 1 []] [\"append\" 2 7]]"],
    ["1", "ok", "txn", "[[\"r\" 2 [7]] [\"w\" 3 8]]"],
];

/// Each history in each format, with one event in a line.
fn histories() -> Vec<String> {
    let formats: [fn([&str; 4]) -> String; 4] = [
        |[p, kind, f, value]| {
            let value = value.replace("[\"", "[:").replace('"', "");
            format!("{{:process {p}, :type :{kind}, :f :{f}, :value {value}}}\n")
        },
        |[p, kind, f, value]| {
            let value = value.replace(' ', ",").replace("nil", "null");
            format!("{{\"process\":{p},\"type\":\"{kind}\",\"f\":\"{f}\",\"value\":{value}}}\n")
        },
        |[p, kind, f, value]| format!("{p}\t:{kind}\t:{f}\t{value}\n"),
        |[p, kind, f, value]| format!("INFO jepsen.util - {p}\t:{kind}\t:{f}\t{value}\n"),
    ];
    let each = |format: fn([&str; 4]) -> String| {
        [&OPERATIONS[..], &TRANSACTIONS].map(|events| events.iter().copied().map(format).collect())
    };
    formats.into_iter().flat_map(each).collect()
}

const LOGS: [&str; 3] = [
    "a {\"a\":1}\nsends\nb {\"b\":1, \"a\":1}\ngets\na {\"a\":2}\nends\n",
    "sends\na {\"a\":1}\ngets\nb {\"b\":1, \"a\":1}\nends\na {\"a\":2}\n",
    "1 a {\"a\":1} sends\n2 b {\"b\":1, \"a\":1} gets\n3 a {\"a\":2} ends\n",
];

/// One of the texts, cut off, or with bytes replaced, inserted or removed.
fn damaged(texts: Vec<String>) -> impl Strategy<Value = String> {
    let byte = select(b"{}[]()\"\\#:,; \t\n019az\xff\xc3".to_vec());
    let changes = prop::collection::vec((any::<Index>(), 0..7, byte), 1..4);
    (select(texts), changes).prop_map(|(text, changes)| {
        let mut bytes = text.into_bytes();
        for (at, change, byte) in changes {
            let at = at.index(bytes.len());
            match change {
                0 => bytes.truncate(at + 1),
                1 | 2 => bytes[at] = byte,
                3 | 4 => bytes.insert(at, byte),
                _ if bytes.len() > 1 => drop(bytes.remove(at)),
                _ => {}
            }
        }
        decode_lossy(&bytes).into_owned()
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 20_000, failure_persistence: None, ..Default::default() })]

    #[test]
    fn a_damaged_history_loses_no_event_silently(text in damaged(histories())) {
        let recordings = match recording::read(&text) {
            Ok(recordings) => recordings,
            Err(why) => {
                prop_assert!(why.starts_with("line ") || why.ends_with("no events"), "{why}");
                return Ok(());
            }
        };
        let counts = recordings[0].counts();
        // In EDN, a comment or a text may hold whole events.
        let is_edn = text.contains(":type");
        let outside_texts: String = text.split('"').step_by(if is_edn { 2 } else { 1 }).collect();
        let code = outside_texts.lines().map(|line| line.split(';').next().unwrap_or_default());
        let events = match text.contains("type") {
            true => code.map(|line| line.matches("type").count()).sum(),
            false => text.lines().filter(|line| !line.trim().is_empty()).count(),
        };
        let counted = counts.read + counts.ignored + counts.ignored_lines;
        prop_assert!(counted >= events, "{counts:?} of {events}");

        match judge(&recordings[0], None, None, Limits::default()) {
            Ok(work) => prop_assert!(!finish(work).0.explanation.is_empty()),
            Err(why) => prop_assert!(why.starts_with("line "), "{why}"),
        }
    }

    #[test]
    fn a_damaged_log_loses_no_line_silently(text in damaged(LOGS.map(String::from).to_vec())) {
        let source = Source::new(&text);
        let Some(expression) = &source.expression else { return Ok(()) };
        let executions = matcher::find(&source, expression).expect("a known format");
        executions.iter().for_each(|execution| drop(read::read("", execution)));

        // Every letter is in an event, in a line that is reported, or in a comment.
        let letters = |text: &str| text.chars().filter(|letter| !letter.is_whitespace()).count();
        let events = executions.iter().flat_map(|execution| &execution.events);
        let fields = events.flat_map(|it| [&it.timestamp, &it.host, &it.clock, &it.event]);
        let unread = source.unread_lines(&executions).map(|(_, line)| line);
        let kept: usize = fields.map(String::as_str).chain(unread).map(letters).sum();
        let comments: usize = text.lines().filter(|line| line.starts_with('#')).map(letters).sum();
        prop_assert!((letters(&text) - comments..=letters(&text)).contains(&kept), "{executions:?}");
    }
}

#[test]
fn an_event_that_swallows_the_next_ones_is_an_error() {
    let [edn, _, json, ..] = &*histories() else { panic!("too few formats") };
    let last = |text: &str, old: &str, new: &str| {
        text.rsplit_once(old).map(|(before, after)| format!("{before}{new}{after}")).expect(old)
    };
    for text in [
        last(&json.replacen("\"process\"", "\"process", 1), "{\"", "{{"),
        last(&edn.replacen(":read", ":rea{", 1), ":ok,", ":ok}"),
        json.replacen("\"f\":\"read", "\"\"\":\"read", 1)
            .replace("]}\n{\"process\":2,\"type\":\"ok", "]}{\"process\":2,\"type\\:\"ok"),
    ] {
        let why = recording::read(&text).expect_err(&text);
        assert!(why.ends_with("a quote or a bracket may be missing"), "{why}");
    }
}

#[test]
fn the_undamaged_histories_have_their_verdicts() {
    for (place, text) in histories().iter().enumerate() {
        let work = judge(&recording::read(text).expect(text)[0], None, None, Limits::default());
        assert_eq!(finish(work.expect(text)).0.kept, Some(place % 2 == 1), "{text}");
    }
}
