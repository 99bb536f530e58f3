//! Resolves the names in an expression, and checks its types. PostgreSQL refuses to mix types, while
//! MySQL converts texts to numbers.

use super::term::{Rules, Term};
use crate::dialect::Dialect;
use crate::error::Error;
use crate::schema::Table;
use crate::syntax::tree::{Aggregate, Arithmetic, Expr, Operator};
use crate::value::{Type, Value, parse_number};

/// PostgreSQL's system columns. They follow the table's own in the row that a term reads.
const SYSTEM_COLUMNS: [(&str, Type); 3] =
    [("xmin", Type::BIGINT), ("xmax", Type::BIGINT), ("ctid", Type::Text(None))];

type Typed = (Term, Type);

/// What the names of an expression can mean.
pub struct Scope<'a> {
    pub table: &'a Table,
    /// The table's name or alias.
    pub name: &'a str,
    /// In an upsert, the name of the new row. Its values follow those of the old row.
    pub proposed: Option<&'a str>,
    pub has_system_columns: bool,
    /// In the output of a query with aggregates, those found so far. Their results form the row.
    pub aggregates: Option<Vec<(Aggregate, Term)>>,
    pub rules: Rules,
}

impl<'a> Scope<'a> {
    pub fn of(table: &'a Table) -> Scope<'a> {
        let rules = Rules { dialect: table.dialect, is_strict: true };
        let (proposed, has_system_columns, aggregates) = Default::default();
        Scope { table, name: &table.name, proposed, has_system_columns, aggregates, rules }
    }

    pub fn term(&mut self, expression: &Expr) -> Result<Term, Error> {
        Ok(self.typed(expression)?.0)
    }

    pub fn condition(&mut self, expression: &Expr) -> Result<Term, Error> {
        self.assigned(expression, Type::Boolean)
    }

    /// Resolves the value for a column of a type.
    pub fn assigned(&mut self, expression: &Expr, wanted: Type) -> Result<Term, Error> {
        let mut typed = self.typed(expression)?;
        if self.is_postgres() && !wanted.is_text() {
            self.convert(&mut typed, wanted)?;
        }
        Ok(typed.0)
    }

    fn is_postgres(&self) -> bool {
        self.rules.dialect == Dialect::Postgres
    }

    fn typed(&mut self, expression: &Expr) -> Result<Typed, Error> {
        match expression {
            Expr::Literal(value) => Ok((Term::Constant(value.clone()), type_of(value))),
            Expr::Column { table, name } => self.column(table.as_deref(), name),
            Expr::Proposed(name) => self.field(name, self.table.columns.len()),
            Expr::Aggregate(function, argument) => self.aggregate(*function, argument),
            Expr::Apply(operator, operands) => {
                let mut typed = Vec::new();
                for operand in operands {
                    typed.push(self.typed(operand)?);
                }
                let of = self.check(*operator, &mut typed)?;
                let term = Term::Apply(*operator, typed.into_iter().map(|it| it.0).collect(), of);
                // Indexes are searched only for constants.
                let constant = (!term.reads(&|_| true)).then(|| term.value(&[], self.rules));
                Ok((constant.and_then(Result::ok).map_or(term, Term::Constant), of))
            }
        }
    }

    fn column(&self, table: Option<&str>, name: &str) -> Result<Typed, Error> {
        let width = self.table.columns.len();
        let field = match (table, self.proposed) {
            (Some(table), Some(new)) if self.table.is_same(table, new) => {
                self.field(name, width)?
            }
            (Some(table), _) if !self.table.is_same(table, self.name) => {
                let (table, column) = (table.to_string(), format!("{table}.{name}"));
                return Err(self
                    .rules
                    .dialect
                    .pick(Error::NoTable(table), Error::NoColumn(column)));
            }
            (None, Some(_)) if self.table.column(name).is_ok() => {
                return Err(Error::AmbiguousColumn(name.to_string()));
            }
            _ => match SYSTEM_COLUMNS.iter().position(|it| self.has_system_columns && it.0 == name)
            {
                Some(place) => (Term::Field(width + place), SYSTEM_COLUMNS[place].1),
                None => self.field(name, 0)?,
            },
        };
        if self.aggregates.is_some() { Err(Error::Ungrouped(name.to_string())) } else { Ok(field) }
    }

    fn field(&self, name: &str, offset: usize) -> Result<Typed, Error> {
        let place = self.table.column(name)?;
        Ok((Term::Field(offset + place), self.table.columns[place].of))
    }

    /// Compares two terms, in which equal aggregates can have different fields.
    pub fn is_same_term(&self, first: &Term, second: &Term) -> bool {
        match (first, second, &self.aggregates) {
            (Term::Field(a), Term::Field(b), Some(found)) => found.get(*a) == found.get(*b),
            (Term::Apply(a, left, _), Term::Apply(b, right, _), _) => {
                a == b
                    && left.len() == right.len()
                    && left.iter().zip(right).all(|(a, b)| self.is_same_term(a, b))
            }
            _ => first == second,
        }
    }

    fn aggregate(&mut self, function: Aggregate, argument: &Expr) -> Result<Typed, Error> {
        let mut found = self.aggregates.take().ok_or(Error::MisplacedAggregate)?;
        let (term, of) = self.typed(argument)?;
        let result = match (function, of) {
            (Aggregate::Count, _) => Type::BIGINT,
            (Aggregate::Min | Aggregate::Max, _) if of != Type::Boolean => of,
            _ if !self.is_postgres() => Type::Decimal(None),
            (Aggregate::Sum, Type::Integer { bits: ..64, .. }) => Type::BIGINT,
            _ if of.is_number() => Type::Decimal(None),
            _ => return Err(Error::NoOperator(of.name().into())),
        };
        let field = Term::Field(found.len());
        found.push((function, term));
        self.aggregates = Some(found);
        Ok((field, result))
    }

    /// Converts the operands where needed, and returns the type of the result.
    fn check(&self, operator: Operator, operands: &mut [Typed]) -> Result<Type, Error> {
        let boolean = self.rules.dialect.pick(Type::Boolean, Type::BIGINT);
        match operator {
            Operator::IsNull => {}
            Operator::Concat => return Ok(Type::Text(None)),
            Operator::And | Operator::Or | Operator::Not | Operator::Is(_) => {
                operands.iter_mut().try_for_each(|operand| self.convert(operand, boolean))?;
            }
            Operator::Compare(_) | Operator::In | Operator::Between => {
                self.unify_operands(operands, |_| true)?;
            }
            Operator::Like if self.is_postgres() => {
                _ = self.unify_operands(operands, Type::is_text)?
            }
            Operator::Like => {}
            Operator::Arithmetic(sign) => {
                return Ok(match self.unify_operands(operands, Type::is_number)? {
                    of if self.is_postgres() => of,
                    Type::Integer { is_unsigned, .. } if sign != Arithmetic::Divide => {
                        Type::Integer { bits: 64, is_unsigned }
                    }
                    _ => Type::Decimal(None),
                });
            }
            Operator::Coalesce => return self.unify_results(operands.iter_mut().collect()),
            Operator::Case => {
                let mut results = Vec::new();
                for pair in operands.chunks_mut(2) {
                    if let [condition, _] = pair {
                        self.convert(condition, boolean)?;
                    }
                    results.extend(pair.last_mut());
                }
                return self.unify_results(results);
            }
        }
        Ok(boolean)
    }

    fn unify_operands(
        &self,
        operands: &mut [Typed],
        allows: fn(Type) -> bool,
    ) -> Result<Type, Error> {
        let common = operands.iter().map(|it| it.1).fold(Type::Unknown, wider);
        for operand in operands {
            let is_allowed =
                common == Type::Unknown || allows(common) && is_alike(operand.1, common);
            if self.is_postgres() && !is_allowed {
                return Err(Error::NoOperator(format!(
                    "{} and {}",
                    common.name(),
                    operand.1.name()
                )));
            }
            self.convert(operand, common)?;
        }
        Ok(common)
    }

    fn unify_results(&self, results: Vec<&mut Typed>) -> Result<Type, Error> {
        let common = results.iter().map(|it| it.1).fold(Type::Unknown, wider);
        if self.is_postgres() {
            results.into_iter().try_for_each(|result| self.convert(result, common))?;
        }
        Ok(if common == Type::Unknown { Type::Text(None) } else { common })
    }

    /// Reads a quoted literal as a value of a type.
    fn convert(&self, (term, of): &mut Typed, wanted: Type) -> Result<(), Error> {
        if self.is_postgres() && !is_alike(*of, wanted) {
            return Err(Error::TypeMismatch(wanted.name(), of.name()));
        }
        let Term::Constant(value @ Value::Text(_)) = term else { return Ok(()) };
        let text = value.to_string();
        let converted = match wanted {
            Type::Text(_) | Type::Unknown => return Ok(()),
            _ if !self.is_postgres() => {
                self.rules.check_number(value)?;
                value.as_number().map(Value::Number)
            }
            Type::Boolean => match text.trim().to_ascii_lowercase().as_str() {
                "t" | "true" | "y" | "yes" | "on" | "1" => Some(Value::Boolean(true)),
                "f" | "false" | "n" | "no" | "off" | "0" => Some(Value::Boolean(false)),
                _ => None,
            },
            Type::Integer { .. } if text.contains('.') => None,
            _ => parse_number(&text).map(Value::Number),
        };
        *value = converted.ok_or(Error::Malformed(wanted.name(), text))?;
        Ok(())
    }
}

fn type_of(value: &Value) -> Type {
    match value {
        Value::Null | Value::Text(_) => Type::Unknown,
        Value::Boolean(_) => Type::Boolean,
        Value::Number(number) => {
            let fits = |of: &Type| number.scale() == 0 && of.fit(*number).is_some();
            [Type::INT, Type::BIGINT].into_iter().find(fits).unwrap_or(Type::Decimal(None))
        }
    }
}

fn is_alike(of: Type, wanted: Type) -> bool {
    of == Type::Unknown || (of.is_number(), of.is_text()) == (wanted.is_number(), wanted.is_text())
}

fn wider(one: Type, other: Type) -> Type {
    match (one, other) {
        (Type::Integer { bits, is_unsigned }, Type::Integer { bits: more, is_unsigned: too }) => {
            Type::Integer { bits: bits.max(more), is_unsigned: is_unsigned || too }
        }
        (Type::Unknown | Type::Integer { .. }, Type::Decimal(_)) => Type::Decimal(None),
        (Type::Unknown, _) => other,
        _ => one,
    }
}
