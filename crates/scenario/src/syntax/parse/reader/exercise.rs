//! The lines `exercise` and `ask …`, which say how a run is shown and never change it.

use super::{Reader, too_many};
use crate::limits::MAX_QUESTIONS;
use crate::syntax::action::ActionContext;
use crate::syntax::cursor::{Cursor, Read};
use crate::syntax::question::read_question;
use interleave_sim::session::Setup;

impl Reader {
    pub(super) fn exercise(&mut self, cursor: &mut Cursor<'_>, known: ActionContext) -> Read<()> {
        let first = cursor.word("`exercise` or `ask`")?;
        if !self.may_ask(known) {
            return Err(
                cursor.at(first, "an exercise needs a single run of a protocol with questions")
            );
        }
        let asked = self.asked.get_or_insert_default();
        if first.text == "ask" {
            if asked.len() == MAX_QUESTIONS {
                return Err(too_many(cursor, "`ask` lines", MAX_QUESTIONS));
            }
            asked.push(read_question(cursor, known.entry, &[])?);
        }
        cursor.finish()
    }

    pub(super) fn may_ask(&self, known: ActionContext) -> bool {
        !self.paired && !(known.entry.questions)().is_empty()
    }

    /// Returns true if a node has this name. Without a clock, its actions begin with that word.
    pub(super) fn is_name(&self, word: &str) -> bool {
        self.given.iter().any(|(.., words)| {
            matches!(&words[..], [first, name] if first == Setup::NAME && name.eq_ignore_ascii_case(word))
        })
    }
}
