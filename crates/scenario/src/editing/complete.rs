//! Completion: the words that could stand at a position of a text.
//!
//! There is no separate grammar or word list. `complete` inserts a word that is never valid at the
//! caret, and the parser's error lists the words that it knows there. So completion covers
//! everything that the parser reads, and offers nothing that the parser rejects.

use crate::parse_full;
use crate::syntax::diagnostic::Diagnostic;
use crate::syntax::lex::lex;
use crate::{Document, LANES};
use interleave_catalog::{self as catalog, Entry};
use interleave_check::isolation::Kind;
use interleave_design::{self as design, Setting};
use interleave_model::spec::Consistency;

/// A word that the parser always rejects.
const STRANGER: &str = "¿";

/// A completion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// The word.
    pub word: String,
    /// What the word means, in a clause or a sentence; empty if it is obvious.
    pub what: &'static str,
}

/// The completions at a position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    /// The column at which the word to replace begins, from 1.
    pub from: u32,
    /// The words. Those that begin with the typed characters come first.
    pub candidates: Vec<Candidate>,
}

/// Returns the words that could replace the word before the caret. `line` and `column` count from
/// 1, and the caret stands before `column`. The text after the caret is ignored.
pub fn complete(text: &str, line: u32, column: u32) -> Completion {
    let none = Completion { from: column, candidates: Vec::new() };
    let document = Document::parse(text);
    let place = line.saturating_sub(1) as usize;
    let current = document.lines().get(place).map_or("", String::as_str);
    let before: String = current.chars().take(column.saturating_sub(1) as usize).collect();
    let lexed = lex(&before);
    if lexed.comment.is_some() || lexed.fault.is_some() {
        return none;
    }
    let start = part_start(&before);
    let (head, typed) = before.split_at(start);
    let Some(mut fault) = refusal(&document, place, head) else { return none };
    // A line about two runs must be understood by both protocols.
    if !head.trim().is_empty()
        && let Some(other) = refusal(&document, place, &format!("second {head}"))
    {
        fault.known.retain(|word| other.known.contains(word));
    }
    // `5ms..20` ends with another number.
    let digits = typed.trim_end_matches(|last: char| last.is_ascii_digit() || last == '.').len();
    let number = typed[digits..].split("..").last().unwrap_or_default();
    let begun = typed.starts_with(|first: char| first.is_ascii_digit() || "+-".contains(first));
    if begun && plain(number) {
        let from = column - number.chars().count() as u32;
        return Completion { from, candidates: units(&fault, number) };
    }
    // The first protocol, or the second one if the line is about that.
    let begins = |word: &str| head.trim_start().starts_with(word);
    let nth = usize::from(begins("beside") || begins("second"));
    let entry = document.lines().iter().find_map(|line| {
        let lexed = lex(line);
        let named = lexed.tokens.get(nth).filter(|_| nth == 0 || lexed.tokens[0].text == "beside");
        catalog::find(&named?.text)
    });
    let wanted = typed.to_ascii_lowercase();
    let mut candidates = Vec::new();
    for begins in [true, false] {
        for word in &fault.known {
            let lower = word.to_ascii_lowercase();
            let fits = lower.contains(&wanted);
            if fits && lower.starts_with(&wanted) == begins {
                let what = describe(word, head, entry);
                candidates.push(Candidate { word: word.clone(), what });
            }
        }
    }
    Completion { from: head.chars().count() as u32 + 1, candidates }
}

/// Returns where the part of the last word begins that is completed: the value of a setting, the
/// field of a node, or the whole word.
fn part_start(before: &str) -> usize {
    let word = before.trim_end_matches(|last: char| !last.is_whitespace()).len();
    if let Some(at) = before[word..].rfind('=') {
        return word + at + 1;
    }
    let named = before[word..].starts_with(|first: char| first.is_ascii_alphabetic());
    let dot = before[word..].rfind('.').filter(|_| named);
    dot.map_or(word, |at| word + at + 1)
}

/// Returns the parser's error for an invalid word after `head`. The other lines are put before it,
/// so that a line that may occur only once is not offered again.
fn refusal(document: &Document, place: usize, head: &str) -> Option<Diagnostic> {
    let silent = |line: &String| lex(line).tokens.is_empty();
    let lines = document.lines();
    let opens = lines.iter().take(place).all(silent);
    let mut others: Vec<&str> = lines.iter().map(String::as_str).collect();
    if place < others.len() {
        others.remove(place);
    }
    let fact = if head.ends_with('.') { " = 0" } else { "" };
    let asked = format!("{head}{STRANGER}{fact}");
    let at = if opens { 0 } else { others.len() };
    others.insert(at, &asked);
    let column = head.chars().count() as u32 + 1;
    let faults = parse_full(&others.join("\n")).err()?;
    let here = |fault: &Diagnostic| fault.line as usize == at + 1 && fault.column == column;
    faults.into_iter().find(here)
}

fn plain(number: &str) -> bool {
    let whole = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    number.split('.').count() <= 2 && number.split('.').all(whole)
}

/// Completes a number with each unit of the expected form.
fn units(fault: &Diagnostic, number: &str) -> Vec<Candidate> {
    const TIMES: &[(&str, &str)] =
        &[("s", "seconds"), ("ms", "milliseconds"), ("us", "microseconds")];
    const SHARES: &[(&str, &str)] = &[("%", "percent"), ("ppm", "parts per million")];
    let list = match &fault.expected {
        form if form.contains("ppm`") => SHARES,
        form if form.contains("ms`") => TIMES,
        _ => &[],
    };
    let with =
        |(unit, what): &(&str, &'static str)| Candidate { word: format!("{number}{unit}"), what };
    list.iter().map(with).collect()
}

/// Describes a word.
fn describe(word: &str, head: &str, entry: Option<&Entry>) -> &'static str {
    let (first, field) = (head.trim().is_empty(), head.ends_with('.'));
    let beside = head.trim() == "beside";
    let in_table = |table: &[(&str, &'static str)]| {
        table.iter().find(|(known, _)| *known == word).map(|(_, what)| *what)
    };
    if let Some(what) = in_table(LINES).filter(|_| first) {
        return what;
    }
    if let Some(listing) = catalog::listing(word).filter(|_| first || beside) {
        return listing.title;
    }
    if let Some(setting) = design_setting(word, head) {
        return setting.doc;
    }
    let own = entry.and_then(|entry| {
        let info = entry.info;
        if let Some(name) = word.strip_suffix('=') {
            return info.params.iter().find(|it| it.name == name).map(|it| it.doc);
        }
        let ids = info.flaws.iter().map(|it| (it.id, it.doc));
        let ids = ids.chain(info.properties.iter().map(|it| (it.id, it.title)));
        let ids = ids.chain(info.messages.iter().map(|it| (it.id, it.doc)));
        let ids = ids.chain(info.timers.iter().map(|it| (it.id, it.doc)));
        let ids = ids.chain(info.roles.iter().map(|it| (it.id, it.doc)));
        let ids = ids.chain(info.roles.iter().map(|it| (it.plural, "all nodes with that role")));
        let ids = ids.chain(info.notes.iter().map(|it| (it.id, it.doc)));
        let ids = ids.chain(info.commands.iter().map(|it| (it.id, it.doc)));
        let mut ids = ids.chain(entry.service.ops.iter().map(|it| (it.name, it.doc)));
        ids.find(|(id, _)| *id == word).map(|(_, doc)| doc)
    });
    let digits = |rest: &str| !rest.is_empty() && rest.bytes().all(|byte| byte.is_ascii_digit());
    let model = || Consistency::ALL.iter().find(|info| info.id == word).map(|info| info.doc);
    let anomaly = || Kind::ALL.iter().find(|kind| kind.id() == word).map(|kind| kind.title());
    match own.or_else(|| in_table(WORDS)).or_else(model).or_else(anomaly) {
        Some(what) => what,
        None if field => "a field that nodes show",
        None if word.strip_prefix('n').is_some_and(digits) => "a server",
        None if word.strip_prefix('c').is_some_and(digits) => "a client",
        None => "",
    }
}

/// Returns the setting that a word such as `workers=` is after the `head` of a line of a design.
fn design_setting(word: &str, head: &str) -> Option<&'static Setting> {
    let tokens = lex(head).tokens;
    let first = &*tokens.iter().find(|token| !LANES.contains(&&*token.text))?.text;
    let mut kinds = design::Kind::ALL.into_iter();
    let settings = match first {
        "request" => design::REQUEST_SETTINGS.to_vec(),
        "call" => design::call_settings(),
        _ => kinds.find(|kind| kind.word() == first)?.settings(),
    };
    settings.into_iter().find(|setting| word.strip_suffix('=') == Some(setting.name))
}

/// The meaning of each line, by its first word. Actions without a time are looked up below.
const LINES: &[(&str, &str)] = &[
    ("interleave 1", "the version of this format"),
    ("title", "the title, in quotes"),
    ("beside", "a second protocol of the same service, side by side"),
    ("first", "a line only for the first of two runs"),
    ("second", "a line only for the second of two runs"),
    ("seed", "the seed of all random choices"),
    ("network", "network conditions at the start"),
    ("clients", "how clients behave"),
    ("stage", "the pictures in the middle of the page"),
    ("poster", "the time of the preview picture"),
    ("flaw", "leaves out a rule of the protocol"),
    ("given", "the initial state or the name of a node"),
    ("group", "a name for several nodes"),
    ("region", "a place with its nodes, such as `region Frankfurt n1 n2`"),
    ("between", "the delay between two regions"),
    ("clock off", "nothing happens by itself"),
    ("at", "an action at a time"),
    ("from", "what happens to messages during a time"),
    ("say", "a caption, in quotes"),
    ("expect", "a fact that the run must show"),
    ("until", "the end of the run"),
    ("users", "the users of a design"),
    ("request", "a kind of request, with its share"),
    ("balancer", "a part that passes each request to one server"),
    ("service", "a part with workers, which may call others"),
    ("cache", "a part that keeps recently used keys"),
    ("database", "a part that stores the keys, with replicas and shards"),
    ("queue", "a part that holds messages for its consumers"),
    ("call", "one part calls another"),
];

/// The meaning of words that do not belong to a protocol.
const WORDS: &[(&str, &str)] = &[
    ("graph", "nodes and the links between them"),
    ("rows", "servers in rows, each with its log"),
    ("spacetime", "a line for each node, an arrow for each message"),
    ("crash", "a node loses what is not on stable storage"),
    ("restart", "a node starts from its stable storage"),
    ("pause", "a node stops; timers and messages wait"),
    ("resume", "a paused node continues"),
    ("partition", "messages reach only nodes on the same side"),
    ("isolate", "a node is cut off from all others"),
    ("cut", "a link loses all messages"),
    ("hold", "messages wait on a link"),
    ("release", "a link works again"),
    ("heal", "all links work again"),
    ("link", "changes the conditions of a link"),
    ("network", "changes the conditions of all links"),
    ("drop", "a message is lost"),
    ("duplicate", "a message arrives twice"),
    ("delay", "a message takes longer"),
    ("deliver", "a message arrives now"),
    ("fire", "a timer fires now"),
    ("clock", "makes the clock of a node wrong"),
    ("start", "an absent server starts"),
    ("wipe", "a server restarts with an empty disk"),
    ("slow", "a server needs more time for its work"),
    ("serve", "gives a server a service time and a queue"),
    ("bandwidth", "limits the bytes a second on links"),
    ("load", "requests arrive at a rate, in a ramp or in a spike"),
    ("all", "every server"),
    (">", "one way"),
    ("<>", "both ways"),
    ("|", "the other side"),
    ("for", "for how long"),
    ("nodes=", "how many servers"),
    ("clients=", "how many clients"),
    ("delay=", "how long messages take"),
    ("one_way=", "how long a message takes; a round trip takes twice as long"),
    ("loss=", "the share of lost messages"),
    ("duplicate=", "the share of messages that arrive twice"),
    ("order=", "whether messages can overtake each other"),
    ("fifo", "messages arrive in the order in which they were sent"),
    ("any", "messages can overtake each other"),
    ("drift=", "how much too fast a clock runs"),
    ("offset=", "the difference from true time"),
    ("timeout=", "how long a client waits for an answer"),
    ("backoff=", "how long a client waits if no server can answer"),
    ("retry=", "whether a client repeats a request"),
    ("key=", "whether a retry has the same serial number"),
    ("by", "at some moment up to this time"),
    ("always", "after every event"),
    ("never", "at no moment"),
    ("violated", "a property is violated"),
    ("history", "the answers that clients received"),
    ("recovered", "at the end all faults are over and repaired"),
    ("not", "the opposite"),
    ("shows", "an anomaly between transactions"),
    ("role", "the role of a node"),
    ("log", "the entries of a log, by their terms or ballots"),
    ("key", "the value of a key"),
    ("answer", "the answer to a call"),
    ("count", "how many nodes"),
    ("reached", "a note or milestone"),
    ("up", "a node is running"),
    ("down", "a node has crashed"),
    ("paused", "a node is paused"),
    ("Request", "a request of a client"),
    ("Reply", "an answer to a client"),
];
