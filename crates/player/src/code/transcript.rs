//! What the code prints in a run, and how that run ends.
//!
//! A copy of the run goes ahead of the stage. So a programmer sees an error at once, and need not wait
//! until playback has come to it. After a violation, a second copy looks for its cause.

use std::collections::VecDeque;

use crate::seek::Slice;
use crate::teller::Teller;
use interleave_analysis::fuzz::user_code::{Explanation, Inquiry};
use interleave_model::types::Time;
use interleave_model::view::Value;
use interleave_scenario::{Scenario, parse_full};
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
    /// Why, once that is known.
    pub explanation: Option<Explanation>,
}

/// The transcript of a run, as far as it is computed.
pub struct Transcript {
    scenario: Scenario,
    run: Box<dyn Session>,
    until: Time,
    /// The second copy, on its way to the violation.
    repetition: Option<(Box<dyn Session>, Inquiry)>,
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
        let lane = scenario.lanes().nth(lane)?;
        Some(Transcript {
            scenario: lane.clone(),
            run: lane.start_alone(Watch::ALL).ok()?,
            until: scenario.until,
            repetition: None,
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
            if self.repetition.is_some() {
                self.repeat_event();
                continue;
            }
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

    /// Why the run fails, once that is known.
    pub fn explanation(&self) -> Option<&Explanation> {
        self.violation.as_ref()?.explanation.as_ref()
    }

    /// Why the run so far is undecided, if it is, in words that follow "because".
    pub fn doubt(&self) -> Option<String> {
        let verdicts = self.run.full_verdicts();
        verdicts.iter().find_map(|it| it.doubts.serious().next()).map(ToString::to_string)
    }

    /// Returns true if the run so far has a fault.
    pub fn has_faults(&self) -> bool {
        self.run.truth().is_some_and(|truth| truth.quiet_since().is_some())
    }

    fn repeat_event(&mut self) {
        let (Some((run, inquiry)), Some(violation)) = (&mut self.repetition, &mut self.violation)
        else {
            return;
        };
        let goes_on =
            run.step_count() < violation.step && memory::has_room(&mut **run) && run.step();
        if !goes_on {
            violation.explanation = Some(inquiry.explanation(&**run));
            self.repetition = None;
        } else if let Some(event) = run.event(run.step_count()) {
            inquiry.note(&mut **run, &event);
        }
    }

    fn record(&mut self, event: &Event) {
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

        if self.violation.is_none() {
            let sentence = Teller::new(&*self.run).sentence(event);
            self.violation = Some(Violation { step, sentence, explanation: None });
            let copy = self.scenario.start_alone(Watch::ALL).ok();
            self.repetition = copy.map(|copy| (copy, Inquiry::new(&*self.run)));
        }
        let fields = self.run.node(node).view.fields;
        let field = |name| fields.iter().find(|field| field.name == name).map(|it| &it.value);
        if let (Some(Value::Int(line)), Some(why)) = (field("error_line"), field("error")) {
            self.error = Some((*line as u32, why.show(self.run.names())));
        }
    }
}
