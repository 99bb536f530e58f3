//! A trace without the clocks, messages and violations that an author has hidden.

use interleave_diagram::trace::{Entry, Host, InFlight, Reading, Trace};
use interleave_model::types::NodeId;
use interleave_scenario::staging::Staging;
use interleave_scenario::thing::Part;
use interleave_sim::info::{Info, MarkKind};
use interleave_sim::status::Condition;

/// The trace of a run of a protocol, under an author's directions.
#[doc(hidden)]
pub struct Staged<'a> {
    pub trace: &'a mut dyn Trace,
    pub staging: &'a Staging,
    pub info: &'static Info,
}

impl Staged<'_> {
    /// Returns true if a host's messages of a kind are hidden, or all of them.
    fn hides(&self, from: u32, kind: Option<&'static str>) -> bool {
        self.staging.hides(Some(NodeId(from)), Part::Messages(kind))
    }

    fn hides_mark(&self, mark: MarkKind) -> bool {
        mark == MarkKind::Violation && self.staging.hides(None, Part::Violation)
    }
}

impl Trace for Staged<'_> {
    fn stamps(&mut self, number: u64) -> Vec<Reading> {
        let mut stamps = self.trace.stamps(number);
        let hidden =
            self.info.clocks.iter().filter(|it| self.staging.hides(None, Part::Topic(it.id)));
        hidden.for_each(|clock| stamps.retain(|stamp| stamp.clock != clock.title));
        // Complete stamps colour the past of the latest event. Without a legend, the text has to say so.
        if !self.staging.wants(None, Part::Past).unwrap_or(!self.staging.insists()) {
            stamps.iter_mut().for_each(|stamp| stamp.complete = false);
        }
        stamps
    }

    fn hosts(&self) -> Vec<Host> {
        self.trace.hosts()
    }

    fn count(&self) -> u64 {
        self.trace.count()
    }

    fn timed(&self) -> bool {
        self.trace.timed()
    }

    fn entry(&mut self, number: u64) -> Option<Entry> {
        let mut entry = self.trace.entry(number)?;
        entry.messages.retain(|it| !self.hides(it.from, Some(it.kind)));
        entry.mark.take_if(|mark| self.hides_mark(*mark));
        Some(entry)
    }

    fn describe(&mut self, number: u64) -> [String; 2] {
        self.trace.describe(number)
    }

    fn captions(&mut self, number: u64) -> Vec<String> {
        let mut captions = self.trace.captions(number);
        let mark = self.trace.entry(number).and_then(|entry| entry.mark);
        // The first caption of a violation says what is broken.
        if mark.is_some_and(|mark| self.hides_mark(mark)) && !captions.is_empty() {
            captions.remove(0);
        }
        captions
    }

    fn says(&mut self, number: u64) -> String {
        let messages = self.trace.entry(number).map(|entry| entry.messages).unwrap_or_default();
        match messages.iter().any(|it| self.hides(it.from, Some(it.kind))) {
            true => String::new(),
            false => self.trace.says(number),
        }
    }

    fn is_chart(&self) -> bool {
        self.trace.is_chart()
    }

    fn contents(&mut self, sent: u64, to: u32, end: Option<u64>) -> Option<[String; 2]> {
        let from = self.trace.entry(sent).and_then(|entry| entry.host);
        let contents = self.trace.contents(sent, to, end)?;
        let kind = self.info.messages.iter().map(|it| it.id).find(|id| *id == contents[0]);
        (!from.is_some_and(|from| self.hides(from, kind))).then_some(contents)
    }

    fn readings(&mut self, number: u64) -> Vec<Reading> {
        self.trace.readings(number)
    }

    fn conditions(&mut self, number: u64) -> Box<[Condition]> {
        self.trace.conditions(number)
    }

    fn cut(&mut self, number: u64) -> Option<u64> {
        self.trace.cut(number)
    }

    fn authorities(&mut self, number: u64) -> Vec<u32> {
        self.trace.authorities(number)
    }

    fn in_flight(&mut self) -> Vec<InFlight> {
        let mut all = self.trace.in_flight();
        all.retain(|it| !self.hides(it.from, None));
        all
    }
}
