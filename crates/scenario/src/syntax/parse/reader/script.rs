//! The lines about moments of a run: actions, captions and expectations.

use super::{Reader, too_many};
use crate::Say;
use crate::limits::{MANUAL_STEP, MAX_ACTIONS, MAX_REMARKS};
use crate::syntax::action::{ActionContext, read_action, read_rule};
use crate::syntax::cursor::{Cursor, Read};
use crate::syntax::diagnostic::{Diagnostic, quote};
use crate::syntax::expect::{Expect, Expectation, Fact, read_expectation};
use crate::syntax::lex::quoted;
use crate::syntax::units;
use interleave_sim::action::{Action, Moment, Scheduled};

impl Reader {
    pub(super) fn at(&mut self, cursor: &mut Cursor<'_>, known: ActionContext) -> Read<()> {
        cursor.take();
        let token = cursor.word(units::TIME_FORM)?;
        let moment = cursor.convert(token, units::TIME_FORM, units::read_moment)?;
        let action = read_action(cursor, known)?;
        self.schedule(cursor, moment, action)
    }

    pub(super) fn rule(&mut self, cursor: &mut Cursor<'_>, known: ActionContext) -> Read<()> {
        cursor.take();
        let token = cursor.word(units::TIME_FORM)?;
        let moment = cursor.convert(token, units::TIME_FORM, units::read_moment)?;
        cursor.keyword("to")?;
        let end = cursor.peek();
        let until = cursor.time()?;
        if let (Some(end), true) = (end, until <= moment.at) {
            return Err(cursor.at(end, "the end is not after the start").expected("a later time"));
        }
        let action = read_rule(cursor, known, until)?;
        self.schedule(cursor, moment, action)
    }

    pub(super) fn bare_action(
        &mut self,
        cursor: &mut Cursor<'_>,
        known: ActionContext,
    ) -> Read<()> {
        if !self.manual {
            let Some(token) = cursor.peek() else { return Ok(()) };
            let message = format_args!("{} has no time", quote(&token.text));
            let expected = "`at 1s …`; the time is optional only with `clock off`";
            return Err(cursor.at(token, message).expected(expected));
        }
        let moment = Moment { at: self.last_at + MANUAL_STEP, slot: 0 };
        let action = read_action(cursor, known)?;
        self.schedule(cursor, moment, action)
    }

    fn schedule(&mut self, cursor: &Cursor<'_>, moment: Moment, action: Action) -> Read<()> {
        if self.script.len() >= MAX_ACTIONS {
            return Err(too_many(cursor, "actions", MAX_ACTIONS));
        }
        if self.manual && matches!(action, Action::Load(_)) {
            let fault = Diagnostic::new(cursor.line(), 1, 0, "a rate needs a clock");
            return Err(fault.expected("no line `clock off`"));
        }
        self.last_at = moment.at;
        self.script.push((cursor.line(), Scheduled { moment, action, recorded: false }));
        Ok(())
    }

    pub(super) fn say(&mut self, cursor: &mut Cursor<'_>) -> Read<()> {
        cursor.take();
        let at = cursor.time()?;
        let text = self.caption(cursor, at)?;
        if self.says.len() >= MAX_REMARKS {
            return Err(too_many(cursor, "`say` lines", MAX_REMARKS));
        }
        self.says.push((cursor.line(), Say { at, text }));
        cursor.finish()
    }

    pub(super) fn expect(&mut self, cursor: &mut Cursor<'_>, known: ActionContext) -> Read<()> {
        cursor.take();
        if self.expects.len() >= MAX_REMARKS {
            return Err(too_many(cursor, "`expect` lines", MAX_REMARKS));
        }
        let words = cursor.rest().iter().map(|token| match token.quoted {
            true => quoted(&token.text),
            false => token.text.to_string(),
        });
        let text = words.collect::<Vec<_>>().join(" ");
        let what = read_expectation(cursor, known)?;
        let history = matches!(what, Expectation::History(_))
            || matches!(what, Expectation::Fact(_, Fact::Answer { .. }));
        if history && known.names.clients == 0 {
            let fault = Diagnostic::new(cursor.line(), 1, 6, "this run has no clients");
            return Err(fault.expected("`clients=1` or more on the protocol line"));
        }
        self.expects.push(Expect { line: cursor.line(), text, what });
        Ok(())
    }
}
