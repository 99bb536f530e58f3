//! The errors of statements, with the codes and messages of each database.

use crate::dialect::Dialect;
use crate::limits::{MAX_CHANGES, MAX_DIGITS, MAX_LENGTH};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Error {
    Deadlock,
    /// With the table.
    LockNotAvailable(String),
    /// With the cause, in PostgreSQL's words.
    Serialization(&'static str),
    TransactionFailed,
    ReadOnly(&'static str),
    LevelTooLate,
    VacuumInTransaction,
    ConnectionLost,
    Duplicate {
        table: String,
        index: String,
        key: String,
    },
    NotNull {
        table: String,
        column: String,
    },
    NoDefault(String),
    Check {
        table: String,
        name: String,
    },
    GeneratedAlways(String),
    UpsertTwice,
    /// With the type, and the column if the value was to be stored.
    OutOfRange(&'static str, Option<String>),
    TooLong(usize, String),
    /// With the type and the text.
    Malformed(&'static str, String),
    DivisionByZero,
    /// A write of MySQL has used this text as a number.
    Truncated(String),
    /// The run is beyond the limits of this engine.
    TooLarge,
    NoTable(String),
    NoColumn(String),
    NoIndex(String),
    NoArbiter,
    AmbiguousColumn(String),
    AmbiguousOrder(String),
    NoPosition(String),
    ConstantOrder,
    ColumnTwice(String),
    AssignedTwice(String),
    ValueCount,
    NoOperator(String),
    /// With the expected type and the actual one.
    TypeMismatch(&'static str, &'static str),
    Ungrouped(String),
    MisplacedAggregate,
    LockedAggregate,
}

impl Error {
    /// Returns PostgreSQL's SQLSTATE, or MySQL's error number.
    pub fn code(&self, dialect: Dialect) -> &'static str {
        self.describe(dialect).0
    }

    /// Returns true if the statement does not fit the tables, whatever rows they hold.
    pub(crate) fn is_misfit(&self) -> bool {
        matches!(
            self,
            Error::NoTable(_)
                | Error::NoColumn(_)
                | Error::NoIndex(_)
                | Error::NoArbiter
                | Error::AmbiguousColumn(_)
                | Error::AmbiguousOrder(_)
                | Error::NoPosition(_)
                | Error::ConstantOrder
                | Error::ColumnTwice(_)
                | Error::AssignedTwice(_)
                | Error::ValueCount
                | Error::NoOperator(_)
                | Error::TypeMismatch(..)
                | Error::Ungrouped(_)
                | Error::MisplacedAggregate
                | Error::LockedAggregate
        )
    }

    pub fn message(&self, dialect: Dialect) -> String {
        self.describe(dialect).1
    }

    /// `ERROR 40P01: deadlock detected`.
    pub fn line(&self, dialect: Dialect) -> String {
        let (code, message) = self.describe(dialect);
        format!("ERROR {code}: {message}")
    }

    fn describe(&self, dialect: Dialect) -> (&'static str, String) {
        match dialect {
            Dialect::Postgres => self.in_postgres(),
            Dialect::MySql => self.in_mysql(),
        }
    }

    #[rustfmt::skip]
    fn in_postgres(&self) -> (&'static str, String) {
        use Error::*;
        match self {
            Deadlock => ("40P01", "deadlock detected".into()),
            LockNotAvailable(table) => ("55P03", format!("could not obtain lock on row in relation \"{table}\"")),
            Serialization(cause) => ("40001", format!("could not serialize access due to {cause}")),
            TransactionFailed => ("25P02", "current transaction is aborted, commands ignored until end of transaction block".into()),
            ReadOnly(verb) => ("25006", format!("cannot execute {verb} in a read-only transaction")),
            LevelTooLate => ("25001", "SET TRANSACTION must be called before any query".into()),
            VacuumInTransaction => ("25001", "VACUUM cannot run inside a transaction block".into()),
            ConnectionLost => ("08006", "server closed the connection unexpectedly".into()),
            Duplicate { index, .. } => ("23505", format!("duplicate key value violates unique constraint \"{index}\"")),
            NotNull { table, column } => ("23502", format!("null value in column \"{column}\" of relation \"{table}\" violates not-null constraint")),
            Check { table, name } => ("23514", format!("new row for relation \"{table}\" violates check constraint \"{name}\"")),
            GeneratedAlways(column) => ("428C9", format!("column \"{column}\" is an identity column defined as GENERATED ALWAYS")),
            UpsertTwice => ("21000", "ON CONFLICT DO UPDATE command cannot affect row a second time".into()),
            OutOfRange("numeric", _) => ("22003", "numeric field overflow".into()),
            OutOfRange(name, _) => ("22003", format!("{name} out of range")),
            TooLong(length, _) => ("22001", format!("value too long for type character varying({length})")),
            Malformed(name, text) => ("22P02", format!("invalid input syntax for type {name}: \"{text}\"")),
            DivisionByZero => ("22012", "division by zero".into()),
            TooLarge => ("54000", format!("Interleave is limited to {MAX_CHANGES} changes of rows, texts of {MAX_LENGTH} characters and numbers of {MAX_DIGITS} digits")),
            NoTable(table) => ("42P01", format!("relation \"{table}\" does not exist")),
            NoColumn(column) => ("42703", format!("column \"{column}\" does not exist")),
            NoIndex(name) => ("42704", format!("constraint \"{name}\" does not exist")),
            NoArbiter => ("42P10", "there is no unique or exclusion constraint matching the ON CONFLICT specification".into()),
            AmbiguousColumn(column) => ("42702", format!("column reference \"{column}\" is ambiguous")),
            AmbiguousOrder(name) => ("42702", format!("ORDER BY \"{name}\" is ambiguous")),
            NoPosition(number) => ("42P10", format!("ORDER BY position {number} is not in select list")),
            ConstantOrder => ("42601", "non-integer constant in ORDER BY".into()),
            ColumnTwice(column) => ("42701", format!("column \"{column}\" specified more than once")),
            AssignedTwice(column) => ("42601", format!("multiple assignments to same column \"{column}\"")),
            ValueCount => ("42601", "INSERT has different numbers of expressions and target columns".into()),
            NoOperator(types) => ("42883", format!("operator does not exist for {types}")),
            TypeMismatch(wanted, found) => ("42804", format!("expected type {wanted}, but expression is of type {found}")),
            Ungrouped(column) => ("42803", format!("column \"{column}\" must appear in the GROUP BY clause or be used in an aggregate function")),
            MisplacedAggregate => ("42803", "aggregate functions are not allowed here".into()),
            LockedAggregate => ("0A000", "FOR UPDATE is not allowed with aggregate functions".into()),
            NoDefault(_) | Truncated(_) => self.in_mysql(),
        }
    }

    #[rustfmt::skip]
    fn in_mysql(&self) -> (&'static str, String) {
        use Error::*;
        match self {
            Deadlock => ("1213", "Deadlock found when trying to get lock; try restarting transaction".into()),
            LockNotAvailable(_) => ("3572", "Statement aborted because lock(s) could not be acquired immediately and NOWAIT is set.".into()),
            ReadOnly(_) => ("1792", "Cannot execute statement in a READ ONLY transaction.".into()),
            LevelTooLate => ("1568", "Transaction characteristics can't be changed while a transaction is in progress".into()),
            ConnectionLost => ("2013", "Lost connection to MySQL server during query".into()),
            Duplicate { table, index, key } => ("1062", format!("Duplicate entry '{key}' for key '{table}.{index}'")),
            NotNull { column, .. } => ("1048", format!("Column '{column}' cannot be null")),
            NoDefault(column) => ("1364", format!("Field '{column}' doesn't have a default value")),
            Check { name, .. } => ("3819", format!("Check constraint '{name}' is violated.")),
            OutOfRange(_, Some(column)) => ("1264", format!("Out of range value for column '{column}'")),
            OutOfRange(_, None) => ("1690", "BIGINT value is out of range".into()),
            TooLong(_, column) => ("1406", format!("Data too long for column '{column}'")),
            Malformed(name, text) => ("1366", format!("Incorrect {name} value: '{text}'")),
            Truncated(text) => ("1292", format!("Truncated incorrect DOUBLE value: '{text}'")),
            DivisionByZero => ("1365", "Division by 0".into()),
            NoTable(table) => ("1146", format!("Table '{table}' doesn't exist")),
            NoColumn(column) | NoPosition(column) => ("1054", format!("Unknown column '{column}'")),
            NoIndex(name) => ("1176", format!("Key '{name}' doesn't exist")),
            AmbiguousColumn(column) => ("1052", format!("Column '{column}' in field list is ambiguous")),
            AmbiguousOrder(name) => ("1052", format!("Column '{name}' in order clause is ambiguous")),
            ColumnTwice(column) => ("1110", format!("Column '{column}' specified twice")),
            ValueCount => ("1136", "Column count doesn't match value count".into()),
            Ungrouped(column) => ("1140", format!("In aggregated query without GROUP BY, the SELECT list contains nonaggregated column '{column}'")),
            MisplacedAggregate => ("1111", "Invalid use of group function".into()),
            _ => self.in_postgres(),
        }
    }
}
