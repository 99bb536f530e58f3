//! Problems on MVCC: what a SELECT returns, and what becomes of an UPDATE.

use super::{Blank, Dice, Form, Item, Kind, Problem, Proof, mark};
use interleave_model::types::Time;
use interleave_scenario::limits::MANUAL_STEP;

pub const KINDS: &[Kind] = &[
    Kind { id: "mvcc-select", title: "Predict the SELECT", attempt: select },
    Kind { id: "mvcc-update", title: "Predict the UPDATE", attempt: update },
];

/// A phone has room for this many statements.
const STATEMENTS_MAX: usize = 8;

const READ: &str = "SELECT v FROM t";
const INCREMENT: &str = "UPDATE t SET v = v + 1";
const CONCURRENT_UPDATE: &str = "could not serialize access due to concurrent update";

/// Two sessions and a table with one row.
struct Script {
    is_mysql: bool,
    is_repeatable: bool,
    /// Each statement, and whether it is Alice's.
    statements: Vec<(bool, String)>,
    /// The value of the row at the start, and those that Bob writes.
    values: Vec<usize>,
    /// True while Bob has written the row and not ended his transaction.
    is_locked: bool,
}

impl Script {
    /// Alice begins and perhaps reads, somewhere between the writes of Bob.
    fn new(level: u8, dice: &mut Dice) -> Option<Script> {
        let count = if level == 1 { 1 } else { 2 };
        let values = Vec::from_iter(dice.draw(count + 1, 9).into_iter().map(|it| 10 * (it + 1)));
        let (mut statements, mut is_locked) = (Vec::new(), false);
        for (nth, value) in values.iter().enumerate().skip(1) {
            let write = update_to(*value);
            is_locked = nth == count && dice.chance(1, 3);
            let lines = match dice.below(4) {
                _ if is_locked => vec!["BEGIN", &write],
                0 => vec!["BEGIN", &write, "ROLLBACK"],
                1 => vec!["BEGIN", &write, "COMMIT"],
                _ => vec![&*write],
            };
            statements.extend(lines.into_iter().map(|line| (false, line.to_string())));
        }
        let begin = dice.below(statements.len());
        statements.insert(begin, (true, "BEGIN".to_string()));
        if level == 1 || dice.chance(3, 4) {
            let read = begin + 1 + dice.below(statements.len() - begin - 1);
            statements.insert(read, (true, READ.to_string()));
        }
        let (is_mysql, is_repeatable) =
            (level == 3 && dice.chance(2, 3), level == 3 || dice.chance(1, 2));
        Some(Script { is_mysql, is_repeatable, statements, values, is_locked })
    }

    /// The committed value at Alice's SELECT, if she has run one, and that at the end.
    fn committed(&self) -> (Option<usize>, usize) {
        let (mut snapshot, mut latest) = (None, self.values[0]);
        let (mut writes, mut is_open) = (0, false);
        for (is_alice, statement) in &self.statements {
            match &**statement {
                READ => snapshot = Some(latest),
                _ if *is_alice => {}
                "BEGIN" => is_open = true,
                "ROLLBACK" => is_open = false,
                "COMMIT" => (latest, is_open) = (self.values[writes], false),
                _ => {
                    writes += 1;
                    latest = if is_open { latest } else { self.values[writes] };
                }
            }
        }
        (snapshot, latest)
    }

    /// A mark on Alice's result, and on the statement of Bob that has written a value, if any.
    fn evidence(&self, words: &str, result: &str, value: usize) -> String {
        match value == self.values[0] {
            true => mark(words, &[result]),
            false => mark(words, &[result, update_to(value).as_str()]),
        }
    }

    /// Asks for the result of a further statement of Alice.
    fn problem(
        mut self,
        last: &str,
        question: &str,
        why: &str,
        items: Vec<Item>,
    ) -> Option<Problem> {
        self.statements.push((true, last.to_string()));
        if self.statements.len() > STATEMENTS_MAX {
            return None;
        }
        let (database, start) = (if self.is_mysql { "mysql" } else { "postgres" }, self.values[0]);
        let level = if self.is_repeatable { "repeatable_read" } else { "read_committed" };
        let mut scenario = format!(
            "interleave 1\nsql database={database} level={level}\nclock off\n\
             setup> CREATE TABLE t (id INT PRIMARY KEY, v INT);\n\
             setup> INSERT INTO t VALUES (1, {start});\n"
        );
        for (is_alice, statement) in &self.statements {
            scenario += &format!("{}> {statement};\n", if *is_alice { "Alice" } else { "Bob" });
        }
        let until = self.statements.len() as Time * MANUAL_STEP;
        let product = if self.is_mysql { "MySQL" } else { "PostgreSQL" };
        Some(Problem {
            scenario,
            shown: "",
            hidden: "versions locks waits",
            withheld: "",
            question: format!(
                "{product}, {}. The only row began with v = {start}. Now Alice runs `{last}`. {question}",
                level.replace('_', " ").to_uppercase(),
            ),
            why: why.to_string(),
            asked_at: until - MANUAL_STEP,
            until,
            blank: Blank::new(until, "result Alice", Form::One(items)),
            proof: Proof { from: until - MANUAL_STEP, trials: Vec::new() },
        })
    }
}

fn update_to(value: usize) -> String {
    format!("UPDATE t SET v = {value}")
}

fn select(dice: &mut Dice, level: u8) -> Option<Problem> {
    let mut script = Script::new(level, dice)?;
    let mut values = script.values.clone();
    // In PostgreSQL, this UPDATE may fail.
    let writes = script.is_mysql && !script.is_locked && dice.chance(2, 3);
    if writes {
        script.statements.push((true, INCREMENT.to_string()));
        values.extend(script.values.iter().map(|value| value + 1));
    }
    values.sort();
    let (snapshot, latest) = script.committed();
    let seen = if script.is_repeatable && !writes { snapshot.unwrap_or(latest) } else { latest };
    let result = seen + usize::from(writes);
    let gets = script.evidence(&format!("gets {result}"), &format!("{READ}; {result}"), seen);
    let why = match script.is_repeatable {
        _ if writes => format!(
            "In MySQL, an UPDATE works on the latest committed version, and not on the snapshot. \
             Alice adds 1 to {seen} and then sees her own write, so she {gets}."
        ),
        true => format!(
            "At REPEATABLE READ, Alice’s first SELECT takes the snapshot, and not her BEGIN. She \
             {gets}, which was the latest committed value at that time."
        ),
        false => format!(
            "At READ COMMITTED, every statement takes a new snapshot, which has no uncommitted \
             write. Alice {gets}, which is the latest committed value."
        ),
    };
    script.problem(READ, "What does she get?", &why, values.into_iter().map(Item::plain).collect())
}

fn update(dice: &mut Dice, level: u8) -> Option<Problem> {
    let script = Script::new(level, dice)?;
    let keeps_snapshot = script.is_repeatable && !script.is_mysql;
    let (snapshot, latest) = script.committed();
    let why = if keeps_snapshot && snapshot.is_some_and(|seen| seen != latest) {
        format!(
            "Bob has committed the value {latest} since Alice’s SELECT took her snapshot. At \
             REPEATABLE READ, PostgreSQL then {}.",
            script.evidence("refuses her UPDATE", CONCURRENT_UPDATE, latest),
        )
    } else if script.is_locked {
        let written = script.values[script.values.len() - 1];
        format!(
            "Bob has written {written} and not yet committed, so he holds the row’s lock. Alice’s \
             UPDATE therefore {}.",
            script.evidence("waits for him", "waits for Bob", written),
        )
    } else if keeps_snapshot {
        format!(
            "Alice’s first SELECT or UPDATE takes her snapshot. Bob has committed no change since \
             then, so {}. A write that he has rolled back does not count.",
            mark("her UPDATE succeeds", &[INCREMENT]),
        )
    } else {
        format!(
            "Bob holds no lock on the row. Here an UPDATE {}, which is {latest}, even if Alice has \
             read an older one.",
            script.evidence("works on the latest committed value", INCREMENT, latest),
        )
    };
    let items = vec![
        Item::new("It succeeds", "1 row"),
        Item::new("It waits", "waits"),
        Item::new("It fails", "error 40001"),
    ];
    script.problem(INCREMENT, "What happens?", &why, items)
}
