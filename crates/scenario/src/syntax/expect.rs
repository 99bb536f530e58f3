//! Expectations about a run: the `expect` lines.

use super::action::ActionContext;
use super::cursor::{Cursor, Part, Read, find_role, role_words};
use super::diagnostic::{one_of, quote, words_of};
use super::question::{ANSWER, read_question};
use super::units;
use interleave_check::isolation::Kind;
use interleave_model::spec::Consistency;
use interleave_model::types::{NodeId, Time};
use interleave_model::view::read_generation;
use interleave_sim::action::Target;
use interleave_sim::info::PropertyKind;
use interleave_sim::meter::Metric;
use interleave_sim::quantity::{self, find_word};

/// An `expect` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expect {
    /// Its line, from 1.
    pub line: u32,
    /// The text after `expect`, with normalized spacing.
    pub text: String,
    /// The parsed expectation.
    pub what: Expectation,
}

/// What is expected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expectation {
    /// A fact, and when it must hold.
    Fact(When, Fact),
    /// An `always` property, by its place in `Info::properties`, is never broken.
    Holds(usize),
    /// An `always` property is broken.
    Violated(usize),
    /// The clients' history is consistent, or shows an anomaly.
    History(HistoryFact),
    /// At the end the cluster has recovered from its faults (`true`), or something has not recovered
    /// in time.
    Recovered(bool),
}

/// What is expected of the clients' history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryFact {
    /// The history satisfies this model.
    Is(Consistency),
    /// The history violates this model, as expected with a flaw or a weaker promise.
    IsNot(Consistency),
    /// It shows an anomaly between transactions.
    Shows(Kind),
}

/// When a fact is expected to hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// At some step at or before a time.
    By(Time),
    /// When everything up to a time has happened.
    At(Time),
    /// At every step between two times.
    During(Time, Time),
    /// At every step.
    Always,
    /// At no step.
    Never,
}

/// What the word `end` reads as, until the end of the run is known.
pub(super) const END: Time = Time::MAX;

impl Expectation {
    /// Replaces each [`END`] by the end of the run.
    pub(super) fn end_at(&mut self, until: Time) {
        if let Expectation::Fact(When::By(at) | When::At(at) | When::During(_, at), _) = self
            && *at == END
        {
            *at = until;
        }
    }
}

/// A statement about a run that is true or false.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    /// Every selected node runs and has that role (its index in `Info::roles`; former roles
    /// follow them).
    Role(Target, usize),
    /// Every selected node is in that condition.
    Condition(Target, Condition),
    /// The comparison holds for that field of every selected node.
    Field(FieldFact),
    /// The generations of the cells of the node's log, in order.
    Log(Target, Vec<u64>),
    /// A row of the node's table.
    Row {
        /// The nodes to check.
        target: Target,
        /// Its key.
        key: String,
        /// Its value, or `absent`.
        value: String,
    },
    /// The number of nodes that have a role or are in a condition.
    Count(Counted, Op, u64),
    /// The answer to a client's nth call.
    Answer {
        /// The client.
        client: NodeId,
        /// Which call, from 1.
        number: u64,
        /// As the service prints it.
        value: String,
    },
    /// The number of a client's calls in that state.
    Calls(NodeId, CallState, Op, u64),
    /// A note was reported; the number is its index in `Info::notes`.
    Note(usize),
    /// A `sometimes` property was reached, by its place in `Info::properties`.
    Reached(usize),
    /// The comparison holds for a metric of the load.
    Load(LoadFact),
}

/// `load.p99 < 100ms`, `load.recent.answered >= 200`, or `load.errors < 1%`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LoadFact {
    /// The metric.
    pub metric: Metric,
    /// True for the last second, false for the whole run.
    pub recent: bool,
    /// The comparison operator.
    pub op: Op,
    /// A count, a time in microseconds, or a share in parts per million.
    pub value: u64,
    /// True if the count is compared as a share of the requests; see [`Meter::share`].
    ///
    /// [`Meter::share`]: interleave_sim::meter::Meter::share
    pub is_share: bool,
}

impl LoadFact {
    /// The fact that a metric is less than a value.
    #[doc(hidden)]
    pub const fn below(metric: Metric, recent: bool, value: u64, is_share: bool) -> LoadFact {
        LoadFact { metric, recent, op: Op::Less, value, is_share }
    }
}

/// `n3.commit_index >= 1`, or `leader.match_index.n2 >= 4`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldFact {
    /// The nodes to check.
    pub target: Target,
    /// One of the fields that the protocol shows.
    pub name: String,
    /// Which entry, of a field that has one for each node.
    pub of: Option<NodeId>,
    /// The comparison operator.
    pub op: Op,
    /// The value to compare with.
    pub value: String,
}

impl FieldFact {
    /// Returns the words of the question, if this is a fact about an answer.
    ///
    /// [`Fact`] cannot gain a variant. So such a fact is a field of all servers, in whose name each
    /// word follows a line break. No text can spell that name.
    #[doc(hidden)]
    pub fn question(&self) -> Option<Vec<&str>> {
        Some(self.name.strip_prefix('\n')?.split('\n').collect())
    }
}

/// What is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    /// Nodes that run and have a role, by its place in `Info::roles`.
    Role(usize),
    /// Nodes in a condition.
    Condition(Condition),
}

/// Whether a node runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// It is not crashed.
    Up,
    /// It is crashed.
    Down,
    /// It is paused.
    Paused,
}

/// The state of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallState {
    /// Any state.
    Any,
    /// The call is still open.
    Open,
    /// An answer.
    Done,
    /// A refusal.
    Refused,
    /// The client gave up.
    Unknown,
}

/// A comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Op {
    /// `=`
    Equal,
    /// `!=`
    NotEqual,
    /// `<`
    Less,
    /// `<=`
    AtMost,
    /// `>`
    More,
    /// `>=`
    AtLeast,
}

const OPS: &[(&str, Op)] = &[
    ("=", Op::Equal),
    ("!=", Op::NotEqual),
    ("<", Op::Less),
    ("<=", Op::AtMost),
    (">", Op::More),
    (">=", Op::AtLeast),
];
const CONDITIONS: &[(&str, Condition)] =
    &[("up", Condition::Up), ("down", Condition::Down), ("paused", Condition::Paused)];
const CALL_STATES: &[(&str, CallState)] = &[
    ("calls", CallState::Any),
    ("open", CallState::Open),
    ("done", CallState::Done),
    ("refused", CallState::Refused),
    ("unknown", CallState::Unknown),
];

impl Op {
    /// Returns true if the comparison holds for two values.
    pub fn compare<T: Ord>(self, left: T, right: T) -> bool {
        match self {
            Op::Equal => left == right,
            Op::NotEqual => left != right,
            Op::Less => left < right,
            Op::AtMost => left <= right,
            Op::More => left > right,
            Op::AtLeast => left >= right,
        }
    }

    /// Returns its sign.
    #[doc(hidden)]
    pub fn word(self) -> &'static str {
        OPS.iter().find(|(_, op)| *op == self).map_or("", |(word, _)| word)
    }

    /// Returns true for comparisons that need an order.
    pub fn is_order(self) -> bool {
        !matches!(self, Op::Equal | Op::NotEqual)
    }
}

/// Parses the rest of a line after `expect`.
pub fn read_expectation(cursor: &mut Cursor<'_>, known: ActionContext) -> Read<Expectation> {
    let words = ["by", "at", "from", "always", "never", "violated", "history", "recovered", "not"];
    let expectation = match cursor.choice(&words)? {
        "by" => {
            let time = read_time_or_end(cursor)?;
            Expectation::Fact(When::By(time), read_fact(cursor, known)?)
        }
        "at" => {
            let time = read_time_or_end(cursor)?;
            Expectation::Fact(When::At(time), read_fact(cursor, known)?)
        }
        "from" => {
            let from = cursor.time()?;
            cursor.keyword("to")?;
            let token = cursor.peek();
            let to = read_time_or_end(cursor)?;
            if let (Some(token), true) = (token, to < from) {
                return Err(cursor.at(token, "the end is before the start"));
            }
            Expectation::Fact(When::During(from, to), read_fact(cursor, known)?)
        }
        "always" => match cursor.rest() {
            [only] if !only.quoted => Expectation::Holds(read_property(cursor, known)?),
            _ => Expectation::Fact(When::Always, read_fact(cursor, known)?),
        },
        "never" => Expectation::Fact(When::Never, read_fact(cursor, known)?),
        "violated" => Expectation::Violated(read_property(cursor, known)?),
        "recovered" => Expectation::Recovered(true),
        "not" => {
            cursor.keyword("recovered")?;
            Expectation::Recovered(false)
        }
        _ => Expectation::History(read_history(cursor, known)?),
    };
    cursor.finish()?;
    Ok(expectation)
}

fn read_time_or_end(cursor: &mut Cursor<'_>) -> Read<Time> {
    match cursor.take_if("end") {
        true => Ok(END),
        false => cursor.time().map_err(|fault| fault.offering(vec!["end".to_string()])),
    }
}

/// Parses an expectation about the history. The allowed words depend on the protocol's promise.
fn read_history(cursor: &mut Cursor<'_>, known: ActionContext) -> Read<HistoryFact> {
    let transactions = known.entry.service.promise.info().transactions;
    let has_both = known.entry.workload.is_some_and(|workload| workload.has_transactions);
    let models = Consistency::ALL.iter().filter(|it| has_both || it.transactions == transactions);
    let models: Vec<(&str, Consistency)> = models.map(|info| (info.id, info.what)).collect();
    let own: &[&str] = if transactions || has_both { &["not", "shows"] } else { &["not"] };
    let words = [&words_of(&models, |(id, _)| id)[..], own].concat();
    if cursor.peek().is_none() {
        return Err(cursor.missing(&format!("a consistency model: {}", one_of(&words))));
    }
    let word = cursor.choice(&words)?;
    let model = models.iter().find(|(id, _)| *id == word);
    Ok(match (model, word) {
        (Some((_, model)), _) => HistoryFact::Is(*model),
        (None, "not") => HistoryFact::IsNot(read_named(cursor, &models, "a consistency model")?),
        (None, _) => {
            let kinds = Kind::ALL.map(|kind| (kind.id(), kind));
            HistoryFact::Shows(read_named(cursor, &kinds, "an anomaly")?)
        }
    })
}

fn read_property(cursor: &mut Cursor<'_>, known: ActionContext) -> Read<usize> {
    let properties = known.info().properties;
    let always: Vec<&str> = properties
        .iter()
        .filter(|property| property.kind == PropertyKind::Always)
        .map(|property| property.id)
        .collect();
    let token = cursor.word("a property")?;
    let place = find_word(&token.text, &words_of(properties, |property| property.id));
    match place {
        Some(place) if properties[place].kind == PropertyKind::Always => Ok(place),
        Some(_) => {
            let message =
                format_args!("{} is not a property that always holds", quote(&token.text));
            Err(cursor.at(token, message).expected(one_of(&always)))
        }
        None => Err(cursor.unknown(token, "is not a property of this protocol", &always)),
    }
}

fn read_fact(cursor: &mut Cursor<'_>, known: ActionContext) -> Read<Fact> {
    let form = "a fact such as `n3 role leader`, `n3.term >= 1`, `count leader = 1`, \
                `c1 answer 1 = ok` or `reached …`";
    let token = cursor.word(form)?;
    if token.text == "count" {
        return read_count(cursor, known);
    }
    if token.text == "reached" {
        return read_reached(cursor, known);
    }
    let words = ["role", "log", "key", "answer", "up", "down", "paused"];
    let has_questions = !(known.entry.questions)().is_empty();
    // Before one of those words, `answer` is the name of a node or a group.
    if token.text == ANSWER && has_questions && !words.iter().any(|word| cursor.sees(word)) {
        let question = read_question(cursor, known.entry, &words_of(OPS, |(sign, _)| sign))?;
        let (name, (op, value)) = (format!("\n{}", question.join("\n")), read_comparison(cursor)?);
        return Ok(Fact::Field(FieldFact { target: Target::All, name, of: None, op, value }));
    }
    if token.text.strip_prefix('p').and_then(read_percentile).is_some()
        && cursor.peek().is_some_and(|next| next.text.starts_with(['<', '>']))
    {
        let expected = format!("`load.{}`", token.text);
        return Err(cursor.at(token, "a percentile belongs to the load").expected(expected));
    }
    if let Some((target, field)) = token.text.split_once('.') {
        let column = token.column + target.chars().count() as u32 + 1;
        if target == "load" {
            return read_metric(cursor, known, Part { text: field, column });
        }
        let target = Part { text: target, column: token.column };
        return read_field(cursor, known, target, Part { text: field, column });
    }
    let target = cursor.target_of(token.into(), known.names, known.info());
    let target = target.map_err(|mut fault| {
        fault.known.extend(["count", "reached"].map(str::to_string));
        fault.known.extend(has_questions.then(|| ANSWER.to_string()));
        fault
    })?;
    let client = match target {
        Target::Node(node) if known.names.is_client(node) => Some(node),
        _ => None,
    };
    let own = |word: &str| match word {
        "role" | "log" | "key" => client.is_none(),
        "answer" => client.is_some(),
        _ => true,
    };
    match (cursor.choice(&words).map_err(|fault| fault.fitting(own))?, client) {
        ("answer", Some(client)) => read_answer(cursor, client),
        ("answer", None) => Err(cursor.at(token, "only clients get answers").expected("a client")),
        ("role" | "log" | "key", Some(_)) => {
            Err(cursor.at(token, "a client has no role, log or keys").expected("a server"))
        }
        ("role", None) => Ok(Fact::Role(target, read_role(cursor, known)?)),
        ("log", None) => read_log(cursor, target),
        ("key", None) => {
            let key = cursor.word("a key")?.text.to_string();
            cursor.keyword("=")?;
            Ok(Fact::Row { target, key, value: read_value(cursor, "a value, or `absent`")? })
        }
        (word, _) => {
            let condition = CONDITIONS.iter().find(|(name, _)| *name == word);
            let (_, condition) = condition.expect("the other words are conditions");
            Ok(Fact::Condition(target, *condition))
        }
    }
}

/// Reads what follows `load.`.
fn read_metric(cursor: &mut Cursor<'_>, known: ActionContext, word: Part<'_>) -> Read<Fact> {
    const RECENT: &str = "recent.";
    if !known.entry.takes_load(known.names) {
        return Err(cursor.at_part(word, "this run takes no load"));
    }
    let name = word.text.strip_prefix(RECENT);
    let name = name.map(|text| Part { text, column: word.column + RECENT.len() as u32 });
    let (recent, name) = (name.is_some(), name.unwrap_or(word));
    let metric = match name.text.strip_prefix('p').and_then(read_percentile) {
        Some(ppm) => Metric::of_quantile(ppm),
        None => Metric::NAMED[cursor.one_of(name, &Metric::NAMED.map(|(name, _)| name))?].1,
    };

    let op = read_named(cursor, OPS, "a comparison")?;
    let share = cursor.peek().filter(|token| token.text.ends_with('%'));
    let value = match share {
        _ if metric.is_latency() => cursor.time()?,
        Some(token) if !metric.is_fate() => {
            let message = format_args!("{} is not a share of the requests", quote(name.text));
            let expected =
                "a number; `answered`, `errors`, `refused` and `timed_out` can be shares";
            return Err(cursor.at(token, message).expected(expected));
        }
        Some(_) => {
            let form = "a share such as `0.5%`";
            let token = cursor.word(form)?;
            cursor.convert(token, form, units::read_share)?.into()
        }
        None if metric.is_fate() => {
            cursor.number("a number, or a share such as `1%`", 0, u64::MAX)?
        }
        None => cursor.number("a number", 0, u64::MAX)?,
    };
    Ok(Fact::Load(LoadFact { metric, recent, op, value, is_share: share.is_some() }))
}

/// Reads the `99`, `99.9` or `999` of a percentile as parts per million.
fn read_percentile(number: &str) -> Option<u32> {
    let percent = match number.strip_prefix("99") {
        Some(nines) if nines.starts_with('9') => format!("99.{nines}%"),
        _ => format!("{number}%"),
    };
    // `p05` could mean 5 or 0.5.
    let is_padded = number.starts_with('0') && !number.starts_with("0.");
    units::read_share(&percent).ok().filter(|ppm| *ppm > 0 && !is_padded)
}

fn read_role(cursor: &mut Cursor<'_>, known: ActionContext) -> Read<usize> {
    let roles = known.info().roles;
    let token = cursor.word("a role")?;
    let place = find_role(known.info(), &token.text);
    let ids = || words_of(roles, |role| role.id);
    place.ok_or_else(|| cursor.unknown(token, "is not a role of this protocol", &ids()))
}

fn read_log(cursor: &mut Cursor<'_>, target: Target) -> Read<Fact> {
    let mut generations = Vec::new();
    while cursor.peek().is_some() {
        let form = "the generation of each entry, `2` or `2.1`";
        let token = cursor.word(form)?;
        generations.push(match read_generation(&token.text) {
            Some(generation) => generation,
            None => {
                let message = format_args!("{} is not a generation", quote(&token.text));
                return Err(cursor.at(token, message).expected(form));
            }
        });
    }
    Ok(Fact::Log(target, generations))
}

fn read_count(cursor: &mut Cursor<'_>, known: ActionContext) -> Read<Fact> {
    let token = cursor.word("a role, `up`, `down` or `paused`")?;
    let word = &*token.text;
    let role = find_role(known.info(), word);
    let condition = CONDITIONS.iter().find(|(name, _)| *name == word);
    let counted = match (role, condition) {
        (Some(role), _) => Counted::Role(role),
        (None, Some((_, condition))) => Counted::Condition(*condition),
        (None, None) => {
            let mut words = role_words(known.info());
            words.extend(words_of(CONDITIONS, |(name, _)| name));
            return Err(cursor.unknown(token, "cannot be counted", &words));
        }
    };
    let op = read_named(cursor, OPS, "a comparison")?;
    Ok(Fact::Count(counted, op, cursor.number("a number", 0, u64::MAX)?))
}

fn read_reached(cursor: &mut Cursor<'_>, known: ActionContext) -> Read<Fact> {
    let info = known.info();
    let token = cursor.word("a note or a `sometimes` property")?;
    let word = token.text.replace('-', "_");
    if let Some(note) = info.notes.iter().position(|note| note.id == word) {
        return Ok(Fact::Note(note));
    }
    let sometimes = |place: &usize| info.properties[*place].kind == PropertyKind::Sometimes;
    let places = (0..info.properties.len()).filter(sometimes);
    if let Some(place) = places.clone().find(|&place| info.properties[place].id == word) {
        return Ok(Fact::Reached(place));
    }
    let mut words = words_of(info.notes, |note| note.id);
    words.extend(places.map(|place| info.properties[place].id));
    Err(cursor.unknown(token, "is not a note or milestone of this protocol", &words))
}

fn read_answer(cursor: &mut Cursor<'_>, client: NodeId) -> Read<Fact> {
    let number = cursor.number("the number of a call", 1, u64::from(u32::MAX))?;
    cursor.keyword("=")?;
    Ok(Fact::Answer { client, number, value: read_value(cursor, "an answer")? })
}

fn read_field(
    cursor: &mut Cursor<'_>,
    known: ActionContext,
    target: Part<'_>,
    field: Part<'_>,
) -> Read<Fact> {
    let place = target;
    let target = cursor.target_of(target, known.names, known.info())?;
    if let Target::Node(client) = target
        && known.names.is_client(client)
    {
        let state = CALL_STATES.iter().find(|(name, _)| *name == field.text);
        let Some((_, state)) = state else {
            let words = words_of(CALL_STATES, |(name, _)| name);
            return Err(cursor
                .at_part(field, format_args!("clients have no field {}", quote(field.text)))
                .expected(one_of(&words))
                .nearest(field.text, &words));
        };
        let op = read_named(cursor, OPS, "a comparison")?;
        let number = cursor.number("a number", 0, u64::MAX)?;
        return Ok(Fact::Calls(client, *state, op, number));
    }
    let (name, of) = match field.text.split_once('.') {
        None => (field.text, None),
        Some((name, node)) => {
            let column = field.column + name.chars().count() as u32 + 1;
            (name, Some(cursor.node_of(Part { text: node, column }, known.names)?))
        }
    };
    if name.is_empty() {
        return Err(cursor.at_part(place, "a field name must follow"));
    }
    let (op, value) = read_comparison(cursor)?;
    Ok(Fact::Field(FieldFact { target, name: name.replace('-', "_"), of, op, value }))
}

fn read_comparison(cursor: &mut Cursor<'_>) -> Read<(Op, String)> {
    let op = read_named(cursor, OPS, "a comparison")?;
    let token = cursor.peek();
    let value = read_value(cursor, "a value")?;
    if let (Some(token), true, None) = (token, op.is_order(), as_number(&value)) {
        let message = format_args!("{} is not a number", quote(&token.text));
        return Err(cursor.at(token, message).expected("a number or a time"));
    }
    Ok((op, value))
}

/// The rest of the line as a value: several words if it is a list of nodes.
fn read_value(cursor: &mut Cursor<'_>, expected: &str) -> Read<String> {
    let missing = cursor.missing(expected);
    let words: Vec<&str> = cursor.take_rest().iter().map(|token| &*token.text).collect();
    if words.is_empty() { Err(missing) } else { Ok(words.join(" ")) }
}

/// A value as a number: times in microseconds.
pub fn as_number(value: &str) -> Option<i64> {
    let time = || units::read_time(value).ok().map(|us| us as i64);
    let count = || quantity::read_count(value)?.try_into().ok();
    value.parse().ok().or_else(time).or_else(count)
}

fn read_named<T: Copy>(
    cursor: &mut Cursor<'_>,
    table: &[(&'static str, T)],
    what: &str,
) -> Read<T> {
    let words = words_of(table, |(name, _)| name);
    if cursor.peek().is_none() {
        return Err(cursor.missing(&format!("{what}: {}", one_of(&words))));
    }
    let word = cursor.choice(&words)?;
    let found = table.iter().find(|(name, _)| *name == word);
    Ok(found.expect("the choice is one of these").1)
}
