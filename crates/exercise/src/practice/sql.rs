//! Problems on MVCC: what a SELECT returns, and what becomes of an UPDATE.

use super::{Blank, Dice, Form, Item, Kind, Problem, Proof};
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
            let write = format!("UPDATE t SET v = {value}");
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

    fn has_commit_after_snapshot(&self) -> bool {
        let (mut has_snapshot, mut is_open) = (false, false);
        for (is_alice, statement) in &self.statements {
            match &**statement {
                _ if *is_alice => has_snapshot |= statement == READ,
                "BEGIN" => is_open = true,
                "ROLLBACK" => is_open = false,
                _ if is_open && statement != "COMMIT" => {}
                _ if has_snapshot => return true,
                _ => is_open = false,
            }
        }
        false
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
    let why = match script.is_repeatable {
        _ if writes => {
            "In MySQL, an UPDATE works on the latest committed version, and not on the snapshot. \
             Afterwards Alice sees her own write."
        }
        true => {
            "At REPEATABLE READ, Alice’s first SELECT takes the snapshot, and not her BEGIN. She \
             sees only what was committed by then."
        }
        false => {
            "At READ COMMITTED, every statement takes a new snapshot. It sees all that is committed \
             by then, and no uncommitted write."
        }
    };
    script.problem(READ, "What does she get?", why, values.into_iter().map(Item::plain).collect())
}

fn update(dice: &mut Dice, level: u8) -> Option<Problem> {
    let script = Script::new(level, dice)?;
    let keeps_snapshot = script.is_repeatable && !script.is_mysql;
    let why = if keeps_snapshot && script.has_commit_after_snapshot() {
        "Bob has committed a change to the row since Alice’s SELECT took her snapshot. At \
         REPEATABLE READ, PostgreSQL then refuses her UPDATE."
    } else if script.is_locked {
        "Bob has written the row and not yet committed, so he holds its lock. A writer waits for \
         another writer."
    } else if keeps_snapshot {
        "Alice’s first SELECT or UPDATE takes her snapshot, and Bob has committed no change since \
         then. A write that he has rolled back does not count."
    } else {
        "Bob holds no lock on the row. Here an UPDATE works on the latest committed version, even \
         if Alice has read an older one."
    };
    let items = vec![
        Item::new("It succeeds", "1 row"),
        Item::new("It waits", "waits"),
        Item::new("It fails", "error 40001"),
    ];
    script.problem(INCREMENT, "What happens?", why, items)
}
