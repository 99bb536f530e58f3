//! A store of rows that clients access in transactions.
//!
//! Each client has a session. Its statements between `begin` and `commit` are one transaction. The
//! isolation level promises what transactions may see of each other, which the isolation checker
//! judges from [`Service::statements`]. [`Service::apply`] defines the answers without concurrent
//! clients: every serial order of transactions is a sequence of such calls.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::{
    Access, Consistency, Found, OpError, OpInfo, Predicate, Service, ServiceInfo, Shortcut,
    Statement,
};

/// The rows, if clients run one after the other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Transactions {
    rows: BTreeMap<Rc<str>, Rc<str>>,
    /// The rows when the open transaction began.
    before: Option<BTreeMap<Rc<str>, Rc<str>>>,
    /// Whether the open transaction has failed.
    failed: bool,
}

/// A statement of a session.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum TransactionsOp {
    /// A transaction begins. Any other statement begins one as well if none is open.
    Begin,
    /// Read rows.
    Read(Rows),
    /// Read rows and keep others from changing them: `SELECT … FOR UPDATE`.
    Lock(Rows),
    /// Set the value of existing rows.
    Write(Rows, Rc<str>),
    /// Add a number to the value of rows.
    Add(Rows, i64),
    /// Add a row.
    Insert(Rc<str>, Rc<str>),
    /// Remove rows.
    Delete(Rows),
    /// End the transaction and keep its changes.
    Commit,
    /// End the transaction and undo its changes.
    Abort,
}

/// The rows that a statement selects.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Rows {
    /// The row with that key.
    Key(Rc<str>),
    /// All rows whose value the predicate selects.
    Where(Predicate),
}

/// The answer to a statement, with details for the checker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TransactionsOut {
    /// The answer.
    pub response: Response,
    /// Each version that the store read or wrote for it. Clients do not see this; the checker does.
    pub accesses: Rc<[Access]>,
}

/// The answer to a statement.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Response {
    /// Done.
    Ok,
    /// The value of a row, if there is one.
    Value(Option<Rc<str>>),
    /// Rows, in the order of their keys.
    Rows(Vec<(Rc<str>, Rc<str>)>),
    /// The number of rows that were changed.
    Count(u32),
    /// The transaction has failed for this reason, and has no effect.
    Failed(&'static str),
}

/// The failure reason for inserting a key that already exists.
pub const DUPLICATE_KEY: &str = "duplicate key";
/// The failure reason for adding a number to a text.
pub const NO_NUMBER: &str = "the value is not a number";
/// The answer to all statements of a failed transaction until the client ends it.
pub const HAS_FAILED: &str = "the transaction has failed";

/// Ignores the accesses, which follow from the answer and the earlier calls.
impl Hash for TransactionsOut {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.response.hash(hasher);
    }
}

impl From<Response> for TransactionsOut {
    fn from(response: Response) -> TransactionsOut {
        TransactionsOut { response, accesses: Rc::new([]) }
    }
}

impl Rows {
    /// Parses a word: a key, or a predicate.
    pub fn parse(word: &str) -> Result<Rows, String> {
        if let Some(predicate) = Predicate::parse(word) {
            return Ok(Rows::Where(predicate));
        }
        if word.starts_with(['=', '<', '>', '%', '!']) {
            return Err("expected a predicate such as `=30`, `>=100`, `%3` or `all`".to_string());
        }
        key(word).map(Rows::Key)
    }

    /// Writes them as [`Rows::parse`] reads them.
    pub fn print(&self) -> String {
        match self {
            Rows::Key(key) => key.to_string(),
            Rows::Where(predicate) => predicate.print(),
        }
    }

    /// Whether it selects a row with that key and value.
    pub fn select(&self, key: &str, value: Option<&str>) -> bool {
        match self {
            Rows::Key(wanted) => **wanted == *key && value.is_some(),
            Rows::Where(predicate) => predicate.selects(value),
        }
    }
}

fn key(word: &str) -> Result<Rc<str>, String> {
    let good = word.starts_with(|c: char| c.is_alphanumeric()) && Predicate::parse(word).is_none();
    match good {
        true => Ok(word.into()),
        false => Err("expected a key, which begins with a letter or a digit".to_string()),
    }
}

/// The sum of a row's value and a number, if the value is a number.
pub fn sum(value: &str, more: i64) -> Result<Rc<str>, &'static str> {
    let sum = value.parse::<i64>().ok().and_then(|number| number.checked_add(more));
    sum.map(|sum| sum.to_string().into()).ok_or(NO_NUMBER)
}

impl Default for Transactions {
    /// Two rows with the value 0, so that clients can read and write at once.
    fn default() -> Transactions {
        Transactions::with([("x", "0"), ("y", "0")])
    }
}

impl Transactions {
    /// The store with these rows.
    pub fn with<'a>(rows: impl IntoIterator<Item = (&'a str, &'a str)>) -> Transactions {
        let mut map = BTreeMap::default();
        for (key, value) in rows {
            map.insert(key.into(), value.into());
        }
        Transactions { rows: map, before: None, failed: false }
    }

    fn end(&mut self, commit: bool) -> Response {
        let before = self.before.take();
        let failed = std::mem::take(&mut self.failed);
        if let (true, Some(before)) = (failed || !commit, before) {
            self.rows = before;
        }
        if failed && commit { Response::Failed(HAS_FAILED) } else { Response::Ok }
    }

    fn selected(&self, rows: &Rows) -> Vec<(Rc<str>, Rc<str>)> {
        let all = self.rows.iter();
        let selected = all.filter(|(key, value)| rows.select(key, Some(value)));
        selected.map(|(key, value)| (key.clone(), value.clone())).collect()
    }

    fn change(
        &mut self,
        rows: &Rows,
        new: impl Fn(&str) -> Result<Option<Rc<str>>, &'static str>,
    ) -> Result<Response, &'static str> {
        let selected = self.selected(rows);
        for (key, value) in &selected {
            match new(value)? {
                Some(value) => drop(self.rows.insert(key.clone(), value)),
                None => drop(self.rows.remove(key)),
            }
        }
        Ok(Response::Count(selected.len() as u32))
    }

    fn perform(&mut self, op: &TransactionsOp) -> Result<Response, &'static str> {
        match op {
            TransactionsOp::Begin | TransactionsOp::Commit | TransactionsOp::Abort => {
                Ok(Response::Ok)
            }
            TransactionsOp::Read(rows) | TransactionsOp::Lock(rows) => {
                Ok(Response::read(rows, self.selected(rows)))
            }
            TransactionsOp::Write(rows, value) => self.change(rows, |_| Ok(Some(value.clone()))),
            TransactionsOp::Add(rows, more) => self.change(rows, |old| sum(old, *more).map(Some)),
            TransactionsOp::Delete(rows) => self.change(rows, |_| Ok(None)),
            TransactionsOp::Insert(key, value) => {
                if self.rows.contains_key(key) {
                    return Err(DUPLICATE_KEY);
                }
                self.rows.insert(key.clone(), value.clone());
                Ok(Response::Count(1))
            }
        }
    }
}

impl Response {
    /// The answer to a read that found these rows.
    pub fn read(rows: &Rows, found: Vec<(Rc<str>, Rc<str>)>) -> Response {
        match rows {
            Rows::Key(_) => Response::Value(found.into_iter().next().map(|(_, value)| value)),
            Rows::Where(_) => Response::Rows(found),
        }
    }
}

impl Service for Transactions {
    const INFO: ServiceInfo = ServiceInfo {
        id: "transactions",
        title: "Transactions",
        promise: Consistency::Serializable,
        ops: &[
            OpInfo { name: "begin", args: &[], doc: "Begins a transaction." },
            OpInfo {
                name: "read",
                args: &["rows"],
                doc: "Reads the row with that key, or all rows that a predicate selects: \
                      `all`, `=30`, `>=100`, `%3`.",
            },
            OpInfo {
                name: "lock",
                args: &["rows"],
                doc: "Reads rows and locks them, as SELECT … FOR UPDATE does.",
            },
            OpInfo { name: "write", args: &["rows", "value"], doc: "Sets the value of rows." },
            OpInfo { name: "add", args: &["rows", "number"], doc: "Adds to the value of rows." },
            OpInfo { name: "insert", args: &["key", "value"], doc: "Adds a row." },
            OpInfo { name: "delete", args: &["rows"], doc: "Removes rows." },
            OpInfo {
                name: "commit",
                args: &[],
                doc: "Commits the transaction: its changes are final.",
            },
            OpInfo {
                name: "abort",
                args: &[],
                doc: "Rolls the transaction back: none of its changes remain.",
            },
        ],
    };
    type Op = TransactionsOp;
    type Out = TransactionsOut;

    fn apply(&mut self, op: &TransactionsOp) -> TransactionsOut {
        let response = match op {
            TransactionsOp::Commit => self.end(true),
            TransactionsOp::Abort => self.end(false),
            _ if self.failed => Response::Failed(HAS_FAILED),
            _ => {
                if self.before.is_none() {
                    self.before = Some(self.rows.clone());
                }
                self.perform(op).unwrap_or_else(|why| {
                    self.failed = true;
                    Response::Failed(why)
                })
            }
        };
        response.into()
    }

    fn parse(words: &[&str]) -> Result<TransactionsOp, OpError> {
        let place = Self::INFO.find(words)?;
        let at = |word: usize| move |message: String| OpError { word, message };
        let rows = || Rows::parse(words[1]).map_err(at(1));
        let number = || words[2].parse().map_err(|_| at(2)("expected a whole number".to_string()));
        Ok(match place {
            0 => TransactionsOp::Begin,
            1 => TransactionsOp::Read(rows()?),
            2 => TransactionsOp::Lock(rows()?),
            3 => TransactionsOp::Write(rows()?, words[2].into()),
            4 => TransactionsOp::Add(rows()?, number()?),
            5 => TransactionsOp::Insert(key(words[1]).map_err(at(1))?, words[2].into()),
            6 => TransactionsOp::Delete(rows()?),
            7 => TransactionsOp::Commit,
            _ => TransactionsOp::Abort,
        })
    }

    fn print_op(op: &TransactionsOp) -> String {
        match op {
            TransactionsOp::Begin => "begin".to_string(),
            TransactionsOp::Read(rows) => format!("read {}", rows.print()),
            TransactionsOp::Lock(rows) => format!("lock {}", rows.print()),
            TransactionsOp::Write(rows, value) => format!("write {} {value}", rows.print()),
            TransactionsOp::Add(rows, more) => format!("add {} {more}", rows.print()),
            TransactionsOp::Insert(key, value) => format!("insert {key} {value}"),
            TransactionsOp::Delete(rows) => format!("delete {}", rows.print()),
            TransactionsOp::Commit => "commit".to_string(),
            TransactionsOp::Abort => "abort".to_string(),
        }
    }

    fn rows_in(out: &TransactionsOut) -> usize {
        if let Response::Rows(rows) = &out.response { rows.len() } else { 0 }
    }

    fn is_error(out: &TransactionsOut) -> bool {
        matches!(out.response, Response::Failed(_))
    }

    fn print_out(out: &TransactionsOut) -> String {
        match &out.response {
            Response::Ok => "ok".to_string(),
            Response::Value(Some(value)) => value.to_string(),
            Response::Value(None) => "absent".to_string(),
            Response::Rows(rows) if rows.is_empty() => "no rows".to_string(),
            Response::Rows(rows) => {
                let rows = rows.iter().map(|(key, value)| format!("{key}={value}"));
                rows.collect::<Vec<_>>().join(" ")
            }
            Response::Count(1) => "1 row".to_string(),
            Response::Count(count) => format!("{count} rows"),
            Response::Failed(why) => format!("failed: {why}"),
        }
    }

    fn rows(&self) -> Vec<(String, String)> {
        let rows = self.rows.iter();
        rows.map(|(key, value)| (key.to_string(), value.to_string())).collect()
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> TransactionsOp {
        let mut one_of =
            |words: &[&str]| Rc::<str>::from(words[choose(words.len() as u32) as usize]);
        let key = one_of(&["x", "x", "y", "y", "z"]);
        let value = one_of(&["1", "2", "3", "4", "5", "6"]);
        let predicate = one_of(&["all", "%2", "%3", ">=3", "=0"]);
        let rows = match choose(5) {
            0 => Predicate::parse(&predicate).map_or(Rows::Key(key.clone()), Rows::Where),
            _ => Rows::Key(key.clone()),
        };
        match choose(24) {
            0..=8 => TransactionsOp::Read(rows),
            9..=12 => TransactionsOp::Write(Rows::Key(key), value),
            13..=14 => TransactionsOp::Add(rows, 1),
            15 => TransactionsOp::Lock(rows),
            16 => TransactionsOp::Insert(key, value),
            17 => TransactionsOp::Delete(Rows::Key(key)),
            18 => TransactionsOp::Abort,
            _ => TransactionsOp::Commit,
        }
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        // A scenario may select rows by a predicate, which makes no label.
        let key = if self::key(key).is_ok() { key } else { "x" };
        let patterns = [
            ("Read {key}", "read {key}"),
            ("Write {key} = {value}", "write {key} {value}"),
            ("Commit", "commit"),
            ("Begin", "begin"),
            ("Abort", "abort"),
            ("Lock {key}", "lock {key}"),
            ("Add 1 to {key}", "add {key} 1"),
            ("Insert row{value}", "insert row{value} {value}"),
            ("Delete {key}", "delete {key}"),
        ];
        super::fill(&patterns, key, value)
    }

    fn part(_op: &TransactionsOp) -> Option<&str> {
        None
    }

    fn statements(op: &TransactionsOp, out: Option<&TransactionsOut>) -> Vec<Statement> {
        if let Some(TransactionsOut { response: Response::Failed(_), .. }) = out {
            return vec![Statement::Abort];
        }
        match op {
            TransactionsOp::Begin => return vec![Statement::Begin],
            TransactionsOp::Commit => return vec![Statement::Commit],
            TransactionsOp::Abort => return vec![Statement::Abort],
            _ => {}
        }
        let accesses = match out {
            Some(out) => out.accesses.to_vec(),
            None => unanswered(op),
        };
        // An access outside of a transaction begins one.
        let accesses = accesses.into_iter().map(Statement::Access);
        std::iter::once(Statement::Begin).chain(accesses).collect()
    }
}

/// What a statement without an answer may have done.
fn unanswered(op: &TransactionsOp) -> Vec<Access> {
    let write = |key: &Rc<str>, value: Option<&Rc<str>>| Access::Write {
        key: key.clone(),
        value: value.cloned(),
        version: None,
    };
    match op {
        TransactionsOp::Write(Rows::Key(key), value) | TransactionsOp::Insert(key, value) => {
            vec![write(key, Some(value))]
        }
        TransactionsOp::Delete(Rows::Key(key)) => vec![write(key, None)],
        TransactionsOp::Read(Rows::Key(key)) | TransactionsOp::Lock(Rows::Key(key)) => {
            vec![Access::Read { key: key.clone(), found: Found::Unknown }]
        }
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(store: &mut Transactions, text: &str) -> String {
        let words: Vec<&str> = text.split(' ').collect();
        let op = Transactions::parse(&words).expect(text);
        assert_eq!(Transactions::print_op(&op), text);
        Transactions::print_out(&store.apply(&op))
    }

    #[test]
    fn statement_errors_name_the_expected_syntax() {
        for (text, word, message) in [
            ("commit now", 1, "expected `commit`"),
            ("write x", 2, "expected `write rows value`"),
            ("read <3", 1, "expected a predicate such as `=30`, `>=100`, `%3` or `all`"),
            ("insert all 4", 1, "expected a key, which begins with a letter or a digit"),
        ] {
            let words: Vec<&str> = text.split(' ').collect();
            let error = Transactions::parse(&words).expect_err(text);
            assert_eq!((error.word, &*error.message), (word, message), "{text}");
        }
    }

    #[test]
    fn alone_every_statement_does_what_it_says() {
        let mut store = Transactions::default();
        for (text, answer) in [
            ("begin", "ok"),
            ("read x", "0"),
            ("write x 7", "1 row"),
            ("add all 5", "2 rows"),
            ("read all", "x=12 y=5"),
            ("lock %3", "x=12"),
            ("insert z 1", "1 row"),
            ("delete =5", "1 row"),
            ("read y", "absent"),
            ("commit", "ok"),
            ("write x 1", "1 row"),
            ("insert x 2", "failed: duplicate key"),
            ("read x", "failed: the transaction has failed"),
            ("commit", "failed: the transaction has failed"),
            ("read x", "12"),
            ("write q 1", "0 rows"),
            ("write x on", "1 row"),
            ("add x 1", "failed: the value is not a number"),
            ("abort", "ok"),
            ("read >=1", "x=12 z=1"),
            ("read =7", "no rows"),
        ] {
            assert_eq!(run(&mut store, text), answer, "{text}");
        }
    }

    #[test]
    fn a_wrong_statement_says_which_word_is_wrong() {
        for (words, word) in [
            (&["put", "x"][..], 0),
            (&["read"], 1),
            (&["read", "%0"], 1),
            (&["insert", "all", "1"], 1),
            (&["add", "x", "one"], 2),
        ] {
            assert_eq!(Transactions::parse(words).unwrap_err().word, word, "{words:?}");
        }
    }
}
