//! What the code prints in a run, and how that run ends.
//!
//! A copy of the run goes ahead of the stage. So a programmer sees an error at once, and need not wait
//! until playback has come to it.

use std::collections::VecDeque;

use crate::seek::Slice;
use crate::teller::Teller;
use interleave_analysis::fuzz::user_code::{Mishap, Mishaps};
use interleave_model::types::Time;
use interleave_model::view::Value;
use interleave_scenario::parse_full;
use interleave_sim::memory;
use interleave_sim::session::{Session, Watch};
use interleave_sim::trace::Event;

/// The number of lines that are kept: the latest ones.
const LINES_MAX: usize = 200;
/// After this effort, about two seconds, the copy only keeps up with the stage.
const EFFORT_AHEAD: u64 = 2_000_000;

/// A call of `console.log`.
pub struct Line {
    /// The number of its event.
    pub step: u64,
    /// Its time.
    pub at: Time,
    /// The name of its node.
    pub node: String,
    /// What it has printed.
    pub text: String,
}

/// A violation in the run.
pub struct Violation {
    /// The number of its event.
    pub step: u64,
    /// What has gone wrong.
    pub sentence: String,
    /// What the faults have done before it.
    pub mishaps: Vec<Mishap>,
}

/// The transcript of a run, as far as it is computed.
pub struct Transcript {
    run: Box<dyn Session>,
    until: Time,
    mishaps: Mishaps,
    /// The latest output.
    pub lines: VecDeque<Line>,
    /// The number of all lines so far.
    pub line_count: usize,
    /// The first violation.
    pub violation: Option<Violation>,
    /// The line of the code at which a node has stopped, and why.
    pub error: Option<(u32, String)>,
    /// True once it covers the whole scenario.
    pub is_complete: bool,
}

impl Transcript {
    /// Begins the transcript of one run of a scenario.
    pub fn new(text: &str, lane: usize) -> Option<Transcript> {
        let scenario = parse_full(text).ok()?;
        Some(Transcript {
            run: scenario.lanes().nth(lane)?.start_alone(Watch::ALL).ok()?,
            until: scenario.until,
            mishaps: Mishaps::default(),
            lines: VecDeque::new(),
            line_count: 0,
            violation: None,
            error: None,
            is_complete: false,
        })
    }

    /// Continues for a slice, given the time on the stage. Returns true if work is left.
    pub fn advance(&mut self, now: Time, slice: &Slice) -> bool {
        while !slice.over() {
            let may_lead = self.run.truth().is_some_and(|truth| truth.effort() < EFFORT_AHEAD);
            let end = if may_lead { self.until.max(now) } else { now };
            let next = self.run.next_at();
            self.is_complete = next.is_none_or(|at| at > self.until);
            if next.is_none_or(|at| at > end) || !memory::has_room(&mut *self.run) {
                return false;
            }
            self.run.step();
            if let Some(event) = self.run.event(self.run.step_count()) {
                self.record(&event);
            }
        }
        true
    }

    /// Returns true if the run so far has a fault.
    pub fn has_faults(&self) -> bool {
        self.run.truth().is_some_and(|truth| truth.quiet_since().is_some())
    }

    fn record(&mut self, event: &Event) {
        self.mishaps.note(&mut *self.run, event);
        let Event { step, at, node: Some(node), .. } = *event else { return };
        for text in event.notes.iter().filter_map(|note| note.text.strip_prefix("log: ")) {
            if self.lines.len() == LINES_MAX {
                self.lines.pop_front();
            }
            let (node, text) = (self.run.names().name(node), text.to_string());
            self.lines.push_back(Line { step, at, node, text });
            self.line_count += 1;
        }
        if event.broke.is_empty() {
            return;
        }

        let sentence = Teller::new(&*self.run).sentence(event);
        let mishaps = self.mishaps.told(&*self.run);
        self.violation.get_or_insert(Violation { step, sentence, mishaps });
        let fields = self.run.node(node).view.fields;
        let field = |name| fields.iter().find(|field| field.name == name).map(|it| &it.value);
        if let (Some(Value::Int(line)), Some(why)) = (field("error_line"), field("error")) {
            self.error = Some((*line as u32, why.show(self.run.names())));
        }
    }
}
