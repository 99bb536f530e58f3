//! Every word and id of a release is still understood.

use interleave::lesson;
use interleave::player::query::Query;
use interleave::protocols;
use interleave::scenario::lex::lex;
use interleave::scenario::link::{self, Target};
use interleave::scenario::parse;
use interleave::scenario::{action, lex::quoted};

use super::{none, printed, read};

/// Checks every word of `words.txt`, whose lines are an owner, a kind, and words.
#[test]
fn every_released_word_is_understood() {
    let mut wrong = Vec::new();
    for line in read("tests/releases/words.txt").lines() {
        let (owner, rest) = line.split_once(' ').expect("an owner");
        let (kind, words) = rest.split_once(' ').expect("a kind");
        let words: Vec<String> = match kind {
            "picture" | "phrase" => with_quotes(words),
            _ => words.split(' ').map(str::to_string).collect(),
        };
        let understands = |word: &str| match owner {
            "all" => is_general_word(kind, word),
            "page" if kind == "query" => Query::parse(word).1.is_empty(),
            "page" => is_in_page(kind, word),
            protocol => is_word_of(protocol, kind, word),
        };
        let lost = words.iter().filter(|word| !understands(word));
        wrong.extend(lost.map(|word| format!("{owner} {kind} {word}")));
    }
    none("words that are lost and need an alias", &wrong);
}

/// Checks `lines.txt`, which has the words that need a context, and the bounds of numbers. Each line
/// is a scenario, with ` ; ` for its line breaks.
#[test]
fn every_released_line_is_understood() {
    let text = read("tests/releases/lines.txt");
    let refused = text.lines().filter(|line| !parses(&line.replace(" ; ", "\n")));
    none("lines that are refused", &refused.map(str::to_string).collect::<Vec<_>>());
}

#[test]
fn a_scenario_may_be_as_large_as_in_the_releases() {
    let counts =
        [("at 1s heal\n", 2_000), ("say 1s \"a\"\n", 500), ("expect never n1 down\n", 500)];
    let mut text = format!("interleave 1\nraft\ntitle \"{}\"\n", "a".repeat(200));
    text.extend(counts.map(|(line, count)| line.repeat(count)));
    text += &"\n".repeat(64 * 1024 - text.len());
    let parsed = parse(&text);
    assert!(parsed.scenario.is_some(), "{:?}", parsed.diagnostics);
}

/// Splits words at spaces, except within quotes, and keeps the quotes.
fn with_quotes(words: &str) -> Vec<String> {
    let tokens = lex(words).tokens.into_iter();
    tokens.map(|it| if it.quoted { quoted(&it.text) } else { it.text.to_string() }).collect()
}

fn parses(lines: &str) -> bool {
    parse(&format!("interleave 1\n{lines}\n")).scenario.is_some()
}

fn is_word_of(protocol: &str, kind: &str, word: &str) -> bool {
    let Some(entry) = protocols::find(protocol) else { return false };
    let lines = match kind {
        "setting" => return parses(&format!("{protocol} {word}")),
        "command" => return entry.info.commands.iter().any(|command| command.id == word),
        "operation" => return entry.service.ops.iter().any(|op| op.name == word),
        "clock" => return entry.info.clocks.iter().any(|clock| clock.id == word),
        "question" => return (entry.questions)().iter().any(|question| question.id == word),
        "flaw" => format!("flaw {word}"),
        "role" => format!(
            "at 1s crash {word}\nexpect never n1 role {word}\nexpect never count {word} = 0"
        ),
        "message" => format!("from 1s to 2s drop n1 > all {word}"),
        "timer" => format!("at 1s fire n1 {word}"),
        "property" => format!("expect always {word}"),
        "milestone" | "note" => format!("expect by 1s reached {word}"),
        "field" => format!("expect never n1.{word} = 0"),
        "picture" => format!("stage {word}"),
        "thing" => format!("show {word}\nhide {word}"),
        _ => panic!("`{kind}` is not a kind of word"),
    };
    parses(&format!("{protocol}\n{lines}"))
}

fn is_general_word(kind: &str, word: &str) -> bool {
    let of_history = |protocol| parses(&format!("{protocol} clients=1\nexpect history {word}"));
    match kind {
        "keyword" => parse::KEYWORDS.contains(&word),
        "action" => action::VERBS.contains(&word),
        "model" => of_history("raft") || of_history("mvcc"),
        "anomaly" => parses(&format!("mvcc clients=1\nexpect history shows {word}")),
        "lesson" => lesson::library::TEXTS.iter().any(|(id, _)| *id == word),
        "phrase" => lesson::language::words::ALL.iter().any(|it| quoted(it.english()) == word),
        "shell" => !printed(["completions", word]).is_empty(),
        "route" => match link::decode(word).map(|link| link.target) {
            Ok(Target::Lesson(id)) => is_general_word("lesson", &id),
            _ => link::open(word).is_ok(),
        },
        _ => panic!("`{kind}` is not a kind of word"),
    }
}

/// The page is not compiled natively, so this looks for the word in its source. The browser tests
/// check what the words do.
fn is_in_page(kind: &str, word: &str) -> bool {
    let files: &[&str] = match kind {
        "parameter" => &["../crates/player/src/query.rs"],
        "message" => {
            &["ui/host/message.rs", "ui/host/mod.rs", "ui/host/requests.rs", "ui/host/updates.rs"]
        }
        _ => panic!("`{kind}` is not a kind of word"),
    };
    files.iter().any(|file| read(&format!("src/{file}")).contains(&quoted(word)))
}
