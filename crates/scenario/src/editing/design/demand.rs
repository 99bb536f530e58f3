//! Edits what the users ask for: the kinds of request, the load and the length of the run. Two designs
//! side by side get the same requests, so these edits split no line.

use super::outline::{USUAL_REQUESTS, is_load};
use super::text::{Step, Text};
use super::value;
use crate::editing::line::{Line, same};
use crate::syntax::load::read_rate;
use crate::syntax::units::{read_moment, read_time};
use interleave_design::{KEYWORDS, Kind, REQUEST_DOES, REQUEST_SETTINGS, usual_access};
use interleave_model::types::{MILLISECOND, Span, Time};
use interleave_sim::load::MAX_RATE;

/// A change of the load.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Surge {
    /// The rate rises gradually, and stays.
    Ramp,
    /// The rate jumps, and returns.
    Spike,
}

/// The rate of a design that has had no load.
const FIRST_RATE: u32 = 200;
/// The factor by which a new ramp or spike raises the rate.
const SURGE: u32 = 4;

impl Text {
    /// Returns the places of the kinds of request, after writing the usual ones if there are none.
    fn requests(&mut self) -> Vec<usize> {
        if self.find(|line| line.is(&["request"])).is_empty() {
            let is_alone = self.lines.iter().any(|line| line.is(&["request"]));
            let lines =
                USUAL_REQUESTS.map(|it| Line::new(it).for_lane(is_alone.then_some(self.lane)));
            let users = self.after(|line| line.kind() == Some(Kind::Users));
            let at = users.unwrap_or(self.lines.len());
            self.lines.splice(at..at, lines);
        }
        self.find(|line| line.is(&["request"]))
    }

    fn request(&mut self, name: &str) -> Step<usize> {
        let found = self.requests().into_iter().find(|at| same(self.lines[*at].word(1), name));
        found.ok_or_else(|| format!("the design has no kind of request `{name}`"))
    }

    /// Lets the first kind take the rest of the requests, unless another one does.
    fn leave_rest(&mut self) {
        let all = self.requests();
        if all.iter().all(|at| self.lines[*at].get("share").is_some()) {
            self.lines[all[0]].set("share", None);
        }
    }

    /// Adds a kind of request, and returns its name.
    pub fn add_request(&mut self) -> String {
        self.leave_rest();
        let last = self.requests().pop().unwrap_or_default();
        let name = self.free_name("other");
        let line = Line::new(format!("request {name} share=5%")).for_lane(self.lines[last].lane);
        self.lines.insert(last + 1, line);
        name
    }

    pub fn set_request(&mut self, request: &str, setting: &str, typed: &str) -> Step {
        let usual = (setting == REQUEST_DOES.name).then(|| usual_access(request));
        let value = value::of_setting(REQUEST_SETTINGS, setting, typed, usual)?;
        let at = self.request(request)?;
        self.lines[at].set(setting, value.as_deref());
        Ok(())
    }

    pub fn rename_request(&mut self, old: &str, new: &str) -> Step {
        let at = self.request(old)?;
        self.lines[at].replace(1, new);
        if usual_access(old) != usual_access(new) && self.lines[at].get("does").is_none() {
            self.lines[at].set("does", Some(usual_access(old)));
        }
        self.replace_in_calls(self.lines[at].lane, old, Some(new));
        Ok(())
    }

    /// Removes a kind of request, and the calls that are made only for it.
    pub fn remove_request(&mut self, name: &str) -> Step {
        let at = self.request(name)?;
        if self.requests().len() == 1 {
            return Err("a design needs at least one kind of request".to_string());
        }
        let lane = self.lines[at].lane;
        self.delete(at);
        self.leave_rest();
        self.replace_in_calls(lane, name, None);
        Ok(())
    }

    /// Replaces or removes a kind of request after `for=`, in one run or in all.
    fn replace_in_calls(&mut self, lane: Option<usize>, old: &str, new: Option<&str>) {
        for at in (0..self.lines.len()).rev() {
            let line = &self.lines[at];
            let is_meant = line.is(&["call"]) && lane.is_none_or(|lane| line.applies_to(lane));
            let kinds = line.get("for").unwrap_or_default().split(',');
            if !is_meant || !kinds.clone().any(|kind| same(kind, old)) {
                continue;
            }
            let kinds = kinds.filter_map(|kind| if same(kind, old) { new } else { Some(kind) });
            let kinds = kinds.collect::<Vec<_>>().join(",");
            let at = if lane.is_some() { self.own(at) } else { at };
            if kinds.is_empty() {
                self.report(at);
                self.delete(at);
            } else {
                self.lines[at].set("for", Some(&kinds));
            }
        }
    }

    fn load(&self, nth: usize) -> Step<usize> {
        self.find(is_load).get(nth).copied().ok_or_else(|| "the design has no such load".into())
    }

    /// Changes a `load` line: its time `at`, its `rate`, or one of its settings.
    pub fn set_load(&mut self, nth: usize, setting: &str, typed: &str) -> Step {
        let at = self.load(nth)?;
        let word = value::word(typed, if setting == "rate" { "/s" } else { "" })?;
        let word = if setting == "rate" && word.ends_with('k') { word + "/s" } else { word };
        match (setting, &*word) {
            ("at", "") => return Err("a load needs a time, such as `5s`".to_string()),
            ("rate", "") => return Err("a load needs a rate, such as `200/s`".to_string()),
            ("at", _) => self.lines[at].replace(1, &word),
            ("rate", _) => self.lines[at].replace(3, &word),
            (_, "") => self.lines[at].set(setting, None),
            _ => self.lines[at].set(setting, Some(&word)),
        }
        Ok(())
    }

    /// Adds a ramp or a spike between the last change of the load and the `end` of the run. A design
    /// without load gets a steady one.
    pub fn add_load(&mut self, surge: Surge, end: Time) {
        let loads = self.find(is_load);
        let (Some(&first), Some(&last)) = (loads.first(), loads.last()) else {
            let at = self.after(|line| line.is(KEYWORDS));
            let line = Line::new(format!("at 0s load {FIRST_RATE}/s"));
            return self.lines.insert(at.unwrap_or(self.lines.len()), line);
        };
        let rate = read_rate(&self.lines[first].word(3).to_lowercase()).ok();
        let rate = rate.filter(|rate| *rate > 0).unwrap_or(FIRST_RATE);
        let rate = (rate * SURGE).min(MAX_RATE);
        let since = read_moment(self.lines[last].word(1)).map_or(0, |moment| moment.at);
        let quarter = (end.saturating_sub(since) / 4 / MILLISECOND * MILLISECOND).max(MILLISECOND);
        let (from, shape) = match surge {
            Surge::Ramp => (since + quarter, format!("over={}", Span(2 * quarter))),
            Surge::Spike => (since + 2 * quarter, format!("for={}", Span(quarter))),
        };
        let line = format!("at {} load {rate}/s {shape}", Span(from.min(end)));
        self.lines.insert(last + 1, Line::new(line));
    }

    pub fn remove_load(&mut self, nth: usize) -> Step {
        self.delete(self.load(nth)?);
        Ok(())
    }

    /// Moves the `end` of the run, and the expectations that are checked then.
    pub fn set_length(&mut self, typed: &str, end: Time) -> Step {
        let length = value::word(typed, "s")?;
        if length.is_empty() {
            return Err("a run needs a length, such as `20s`".to_string());
        }
        for line in &mut self.lines {
            let is_at_end = same(line.word(1), "at") && read_time(line.word(2)) == Ok(end);
            if line.is(&["expect"]) && is_at_end {
                line.replace(2, "end");
            }
        }
        match self.lines.iter_mut().find(|line| line.is(&["until"])) {
            Some(line) => line.replace(1, &length),
            None => self.lines.push(Line::new(format!("until {length}"))),
        }
        Ok(())
    }
}
