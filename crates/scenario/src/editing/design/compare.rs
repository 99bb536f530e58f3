//! Puts two designs side by side in one text.

use super::text::Text;
use crate::editing::line::{Line, same};
use interleave_catalog as catalog;
use interleave_design::KEYWORDS;

impl Text {
    /// Returns the text of the edited run, without the one beside it.
    pub fn alone(&self) -> Text {
        let lane = if self.is_paired() { self.lane } else { 0 };
        Text::new(&self.document().alone(lane), 0)
    }

    /// Runs a single design as the second, beside an `earlier` one as the first. Only the lines of the
    /// designs may differ: load, faults and goals are the present ones in both runs.
    pub fn put_beside(&mut self, earlier: &Text) {
        let mut old = earlier.lines.iter().filter(|line| line.is(KEYWORDS)).peekable();
        let last = self.after(|line| line.is(KEYWORDS));
        let mut lines = Vec::new();
        for (at, line) in self.lines.iter().enumerate() {
            if !line.is(KEYWORDS) {
                lines.push(line.clone());
                if catalog::listing(&line.word(0).to_lowercase()).is_some() {
                    let beside = format!("beside {}", line.quote());
                    let names = ["first title \"Before\"", "second title \"After\""];
                    lines.extend([&*beside, names[0], names[1]].map(Line::new));
                }
                continue;
            }

            // Both designs keep the order of their lines, on which that of calls depends.
            let skipped = old.clone().position(|other| has_subject_of(other, line));
            let passed = old.by_ref().take(skipped.unwrap_or(0));
            lines.extend(passed.map(|other| other.for_lane(Some(0))));
            match old.next_if(|_| skipped.is_some()) {
                Some(twin) if twin.quote() == line.quote() => lines.push(line.clone()),
                twin => {
                    lines.extend(twin.map(|twin| twin.for_lane(Some(0))));
                    lines.push(line.for_lane(Some(1)));
                }
            }
            if Some(at + 1) == last {
                lines.extend(old.by_ref().map(|other| other.for_lane(Some(0))));
            }
        }
        self.lines = lines;
    }
}

/// Returns true if two lines are about the same part, call or kind of request.
fn has_subject_of(one: &Line, other: &Line) -> bool {
    let words = if one.is(&["call"]) { 4 } else { 2 };
    (0..words).all(|nth| same(one.word(nth), other.word(nth)))
}
