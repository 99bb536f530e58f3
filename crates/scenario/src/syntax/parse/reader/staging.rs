//! The lines `show` and `hide`, and the marks in captions. Their words depend on the whole run, so they
//! are looked up after the last line.

use std::ops::Range;

use super::{Reader, too_many};
use crate::Scenario;
use crate::limits::MAX_REMARKS;
use crate::syntax::cursor::{Cursor, Read};
use crate::syntax::diagnostic::Diagnostic;
use crate::syntax::staging::{Cue, Marking, SEE, Staging};
use crate::syntax::thing::Things;
use interleave_model::types::Time;

/// A direction whose words have not been looked up, with its line, column and length.
pub(super) struct Written {
    place: (u32, u32, u32),
    during: Range<Time>,
    what: Wish,
}

enum Wish {
    Thing {
        shown: bool,
        word: String,
        is_title: bool,
    },
    /// It holds until the next caption.
    Mark(Marking),
}

impl Reader {
    /// `show log n1.timer "latency"`, `hide remark from 1s until 2s`.
    pub(super) fn direct(&mut self, cursor: &mut Cursor<'_>, shown: bool) -> Read<()> {
        cursor.take();
        let mut tokens = Vec::new();
        while !cursor.sees("from") && !cursor.sees("until") && cursor.peek().is_some() {
            tokens.extend(cursor.take());
        }
        if tokens.is_empty() {
            return Err(cursor.missing("a thing of the stage, such as `n1`, `role` or `graph`"));
        }
        let from = if cursor.take_if("from") { cursor.time()? } else { 0 };
        let end = cursor.peek();
        let until = if cursor.take_if("until") { cursor.time()? } else { Time::MAX };
        if let Some(end) = end.filter(|_| until <= from) {
            return Err(cursor.at(end, "this ends before it begins"));
        }
        for token in tokens {
            let what = Wish::Thing { shown, word: token.text.to_string(), is_title: token.quoted };
            self.wish(cursor, (token.column, token.length), from..until, what)?;
        }
        cursor.finish()
    }

    /// Reads the text of a caption, and returns it without its marks.
    pub(super) fn caption(&mut self, cursor: &mut Cursor<'_>, at: Time) -> Read<String> {
        let token = cursor.text("the caption in quotes")?;
        let (plain, marks) = Marking::split(&token.text);
        if plain.contains(&["](", SEE].concat()) {
            return Err(cursor.at(token, "a mark is incomplete; write it as [words](see:THING)"));
        }
        for mark in marks {
            self.wish(cursor, (token.column, token.length), at..Time::MAX, Wish::Mark(mark))?;
        }
        Ok(plain)
    }

    fn wish(
        &mut self,
        cursor: &Cursor<'_>,
        (column, length): (u32, u32),
        during: Range<Time>,
        what: Wish,
    ) -> Read<()> {
        if self.written.len() >= MAX_REMARKS {
            return Err(too_many(cursor, "things that it shows, hides or marks", MAX_REMARKS));
        }
        self.written.push(Written { place: (cursor.line(), column, length), during, what });
        Ok(())
    }
}

/// Looks up the words of all directions.
pub(super) fn cues(
    written: Vec<Written>,
    scenario: &Scenario,
    faults: &mut Vec<Diagnostic>,
) -> Vec<Cue> {
    if written.is_empty() {
        return Vec::new();
    }
    let (things, mut cues) = (Things::of(scenario), Vec::new());
    for Written { place: (line, column, length), mut during, what } in written {
        let mut staging = Staging::default();
        let found = match what {
            Wish::Thing { shown, word, is_title } => {
                let thing = things.order(shown, &word, is_title);
                thing.map(|thing| staging.orders.push((shown, thing)))
            }
            Wish::Mark(mark) => {
                let next = scenario.says.iter().find(|say| say.at > during.start);
                during.end = next.map_or(Time::MAX, |say| say.at);
                mark.read(&things).map(|phrase| staging.phrases.push(phrase))
            }
        };
        match found {
            Ok(()) => cues.push(Cue { during, staging }),
            Err(why) => {
                faults.push(*Diagnostic::new(line, column, length, why).offering(things.words()));
            }
        }
    }
    cues
}
