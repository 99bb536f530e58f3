//! The grammar of expressions, from the weakest operator to the strongest.

use super::lexer::Kind;
use super::parser::{Parsed, Parser};
use super::tree::{Aggregate, Arithmetic, Comparison, Expr, Operator};
use crate::dialect::Dialect;
use crate::limits::{MAX_DEPTH, MAX_DIGITS};
use crate::value::{Value, parse_number};

impl Parser<'_> {
    pub fn expression(&mut self) -> Parsed<Expr> {
        self.nested(|it| it.chain("OR", Operator::Or, Self::conjunction))
    }

    fn conjunction(&mut self) -> Parsed<Expr> {
        self.chain("AND", Operator::And, Self::negation)
    }

    fn negation(&mut self) -> Parsed<Expr> {
        if self.eat("NOT") { self.nested(Self::negation).map(not) } else { self.predicate() }
    }

    fn predicate(&mut self) -> Parsed<Expr> {
        let mut operands = vec![self.concatenation()?];
        if let Some(sign) = self.peek(0).filter(|it| it.is_any("= <> != < <= > >=")) {
            self.place += 1;
            let sign = sign.text.replace("!=", "<>");
            let [less, equal, greater] = ['<', '=', '>'].map(|part| sign.contains(part));
            operands.push(self.concatenation()?);
            return Ok(Expr::Apply(
                Operator::Compare(Comparison { less, equal, greater }),
                operands,
            ));
        }
        let (has_is, is_negated) = (self.eat("IS"), self.eat("NOT"));
        let operator = if has_is {
            let (yes, no) = (Operator::Is(true), Operator::Is(false));
            self.choose(&[("NULL", Operator::IsNull), ("TRUE", yes), ("FALSE", no)])
                .ok_or_else(|| self.expected("`NULL`, `TRUE` or `FALSE`"))?
        } else if self.eat("IN") {
            operands.extend(self.tuple(Self::expression)?);
            Operator::In
        } else if self.eat("BETWEEN") {
            operands.push(self.concatenation()?);
            self.expect("AND")?;
            operands.push(self.concatenation()?);
            Operator::Between
        } else if self.eat("LIKE") {
            operands.push(self.concatenation()?);
            Operator::Like
        } else if is_negated {
            return Err(self.expected("`IN`, `BETWEEN` or `LIKE`"));
        } else {
            return Ok(operands.remove(0));
        };
        let test = Expr::Apply(operator, operands);
        Ok(if is_negated { not(test) } else { test })
    }

    fn concatenation(&mut self) -> Parsed<Expr> {
        let start = self.place;
        let first = self.sum()?;
        if !self.sees("||") {
            return Ok(first);
        }
        let (mut texts, mut operands) = (vec![self.respelled(start)], vec![first]);
        while self.eat("||") {
            let start = self.place;
            operands.push(self.sum()?);
            texts.push(self.respelled(start));
        }
        self.only(Dialect::Postgres, start, Some(&format!("CONCAT({})", texts.join(", "))))?;
        Ok(Expr::Apply(Operator::Concat, operands))
    }

    fn sum(&mut self) -> Parsed<Expr> {
        self.arithmetic(&[("+", Arithmetic::Add), ("-", Arithmetic::Subtract)], Self::product)
    }

    fn product(&mut self) -> Parsed<Expr> {
        use Arithmetic::{Divide, Multiply, Remainder};
        self.arithmetic(&[("*", Multiply), ("/", Divide), ("%", Remainder)], Self::operand)
    }

    pub fn operand(&mut self) -> Parsed<Expr> {
        let start = self.place;
        if let Some(sign) = self.choose(&[("+", Arithmetic::Add), ("-", Arithmetic::Subtract)]) {
            let operands = vec![Expr::Literal(Value::number(0)), self.nested(Self::operand)?];
            return Ok(Expr::Apply(Operator::Arithmetic(sign), operands));
        }
        if let Some(value) = self.literal()? {
            return Ok(Expr::Literal(value));
        }
        if self.eat("(") {
            let inner = self.expression()?;
            if self.sees(",") {
                return self.unsupported(start, "a row constructor such as `(a, b)`");
            }
            return self.expect(")").map(|()| inner);
        }
        if self.eat("CASE") {
            return self.case();
        }
        if self.upsert.is_some() && self.eat("VALUES (") {
            let column = self.column()?;
            let other = format!("excluded.{}", self.respelled(start + 2));
            self.expect(")")?;
            return self.only(Dialect::MySql, start, Some(&other)).map(|()| Expr::Proposed(column));
        }
        let is_clock = self.peek(0).is_some_and(|it| it.is_any("CURRENT_TIMESTAMP CURRENT_DATE"));
        if is_clock || self.sees_name() && self.peek(1).is_some_and(|next| next.is("(")) {
            return self.function();
        }
        self.column_reference()
    }

    fn literal(&mut self) -> Parsed<Option<Value>> {
        let truth = self.choose(&[("NULL", None), ("TRUE", Some(true)), ("FALSE", Some(false))]);
        if let Some(truth) = truth {
            return Ok(Some(Value::boolean(truth, self.dialect)));
        }
        let Some(token) = self.peek(0) else { return Ok(None) };
        let value = match &token.kind {
            Kind::Text(text) => Value::Text(text.as_str().into()),
            Kind::Number => match parse_number(token.text) {
                Some(number) => Value::Number(number),
                None => {
                    let number = format!("a number of up to {MAX_DIGITS} digits, such as `12.50`");
                    return Err(self.expected(&number));
                }
            },
            _ => return Ok(None),
        };
        self.place += 1;
        let other = value.literal(self.dialect.other());
        if other != token.text {
            self.respell(self.place - 1, &other);
        }
        Ok(Some(value))
    }

    fn column_reference(&mut self) -> Parsed<Expr> {
        let start = self.place;
        let first = self.name("a value or a column")?;
        if !self.sees(".") {
            if let Some((table, _)) = &self.upsert {
                self.respell(start, &format!("{table}.{}", self.respelled(start)));
            }
            return Ok(Expr::Column { table: None, name: first });
        }
        if self.upsert.as_ref().is_some_and(|(_, alias)| alias.as_ref() == Some(&first)) {
            self.respell(start, "excluded");
        }
        self.place += 1;
        Ok(Expr::Column { table: Some(first), name: self.column()? })
    }

    fn function(&mut self) -> Parsed<Expr> {
        use Aggregate::{Avg, Count, Max, Min, Sum};
        let start = self.place;
        if self.eat("COUNT ( * )") {
            return Ok(Expr::Aggregate(Count, Box::new(Expr::Literal(Value::number(1)))));
        }
        let aggregates = [("COUNT", Count), ("SUM", Sum), ("MIN", Min), ("MAX", Max), ("AVG", Avg)];
        if let Some(aggregate) = self.choose(&aggregates) {
            self.expect("(")?;
            let argument = Box::new(self.expression()?);
            return self.expect(")").map(|()| Expr::Aggregate(aggregate, argument));
        }
        if self.eat("COALESCE") || self.eat_only(Dialect::MySql, "IFNULL", Some("COALESCE"))? {
            return Ok(Expr::Apply(Operator::Coalesce, self.tuple(Self::expression)?));
        }
        if self.eat("CONCAT") {
            let mut operands = self.tuple(Self::expression)?;
            if self.dialect == Dialect::Postgres {
                operands = operands.into_iter().map(text_or_empty).collect();
            }
            return Ok(Expr::Apply(Operator::Concat, operands));
        }
        self.unsupported(start, &format!("the function `{}`", self.tokens[start].text))
    }

    fn case(&mut self) -> Parsed<Expr> {
        let subject = if self.sees("WHEN") { None } else { Some(self.column_reference()?) };
        let mut operands = Vec::new();
        while operands.is_empty() || self.sees("WHEN") {
            self.expect("WHEN")?;
            let mut condition = self.expression()?;
            if let Some(subject) = subject.clone() {
                condition =
                    Expr::Apply(Operator::Compare(Comparison::EQUAL), vec![subject, condition]);
            }
            self.expect("THEN")?;
            operands.extend([condition, self.expression()?]);
        }
        operands.push(if self.eat("ELSE") {
            self.expression()?
        } else {
            Expr::Literal(Value::Null)
        });
        self.expect("END").map(|()| Expr::Apply(Operator::Case, operands))
    }

    fn chain(&mut self, word: &str, operator: Operator, operand: Rule<Self>) -> Parsed<Expr> {
        let mut operands = vec![operand(self)?];
        while self.eat(word) {
            operands.push(operand(self)?);
        }
        Ok(if operands.len() == 1 { operands.remove(0) } else { Expr::Apply(operator, operands) })
    }

    fn arithmetic(&mut self, signs: &[(&str, Arithmetic)], operand: Rule<Self>) -> Parsed<Expr> {
        let mut left = operand(self)?;
        while let Some(sign) = self.choose(signs) {
            self.check_depth(height(&left))?;
            left = Expr::Apply(Operator::Arithmetic(sign), vec![left, operand(self)?]);
        }
        Ok(left)
    }

    fn nested(&mut self, rule: Rule<Self>) -> Parsed<Expr> {
        self.check_depth(0)?;
        self.depth += 1;
        let inner = rule(self)?;
        self.depth -= 1;
        Ok(inner)
    }

    fn check_depth(&self, more: usize) -> Parsed<()> {
        if self.depth + more <= MAX_DEPTH {
            return Ok(());
        }
        self.position(self.place).refuse(format!("an expression nests at most {MAX_DEPTH} deep"))
    }
}

type Rule<P> = fn(&mut P) -> Parsed<Expr>;

fn not(operand: Expr) -> Expr {
    Expr::Apply(Operator::Not, vec![operand])
}

/// PostgreSQL's `CONCAT` skips NULLs.
fn text_or_empty(operand: Expr) -> Expr {
    let text = Expr::Apply(Operator::Concat, vec![operand]);
    Expr::Apply(Operator::Coalesce, vec![text, Expr::Literal(Value::Text("".into()))])
}

fn height(expression: &Expr) -> usize {
    match expression {
        Expr::Apply(_, operands) => 1 + operands.iter().map(height).max().unwrap_or(0),
        Expr::Aggregate(_, argument) => 1 + height(argument),
        _ => 0,
    }
}
