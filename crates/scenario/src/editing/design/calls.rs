//! Connects parts, and changes, orders and removes their calls.

use super::text::{Step, Text};
use super::value;
use crate::editing::line::{Line, same};
use interleave_design::Kind;

impl Text {
    /// Lets one part call another. A cache takes its usual place: beside the database of a service,
    /// or before the one that it calls itself.
    pub fn connect(&mut self, from: &str, to: &str) -> Step {
        self.part(from).and(self.part(to))?;
        let uses = |line: &Line| line.get("cache").is_some_and(|cache| same(cache, to));
        if self.call(from, |line| same(line.word(3), to) || uses(line)).is_some() {
            return Err(format!("{from} already calls {to}"));
        }

        let is_service = self.kind_of(from) == Some(Kind::Service);
        let is_database = |name: &str| self.kind_of(name) == Some(Kind::Database);
        let uncached = self.calls(from).into_iter().filter(|at| {
            is_database(self.lines[*at].word(3)) && self.lines[*at].get("cache").is_none()
        });
        let uncached: Vec<usize> = uncached.collect();
        let to_cache = self.call(from, |line| self.is_plain_cache(line.word(3)));

        match (uncached.first(), to_cache) {
            (Some(&first), _) if is_service && self.is_plain_cache(to) => {
                // Every call to that database needs the cache, or a write would leave it stale.
                let database = self.lines[first].word(3).to_string();
                for &at in uncached.iter().rev() {
                    if same(self.lines[at].word(3), &database) {
                        self.change(at).set("cache", Some(to));
                    }
                }
            }
            (_, Some(at)) if is_service && is_database(to) => {
                let line = self.change(at);
                let cache = line.word(3).to_string();
                line.replace(3, to);
                line.set("cache", Some(&cache));
            }
            _ => {
                self.add_call(&format!("call {from} > {to}"));
                self.read_through(from, to);
                self.remove_shortcuts(from, to);
            }
        }
        Ok(())
    }

    /// The place of the first call of a part for which `fits` returns true.
    fn call(&self, caller: &str, fits: impl Fn(&Line) -> bool) -> Option<usize> {
        self.calls(caller).into_iter().find(|at| fits(&self.lines[*at]))
    }

    fn nth_call(&self, caller: &str, nth: usize) -> Step<usize> {
        self.calls(caller).get(nth).copied().ok_or_else(|| format!("{caller} has no such call"))
    }

    /// Returns true for a cache that makes no calls itself.
    fn is_plain_cache(&self, name: &str) -> bool {
        self.kind_of(name) == Some(Kind::Cache) && self.calls(name).is_empty()
    }

    fn add_call(&mut self, call: &str) {
        let at = self.after(|line| line.is(&["call"])).unwrap_or_else(|| {
            let parts = self.after(|line| line.kind().is_some() || line.is(&["request"]));
            let at = parts.unwrap_or(self.lines.len());
            self.lines.insert(at, Line::new(""));
            at + 1
        });
        self.insert(at, call);
    }

    /// Sends the calls to `store` that have a cache beside them through that cache.
    fn read_through(&mut self, cache: &str, store: &str) {
        let has_it = |line: &Line| line.get("cache").is_some_and(|own| same(own, cache));
        for at in self.find(|line| has_it(line) && same(line.word(3), store)).into_iter().rev() {
            let line = self.change(at);
            line.replace(3, cache);
            line.set("cache", None);
        }
    }

    /// If a new call puts a balancer between two parts, removes their direct call.
    fn remove_shortcuts(&mut self, from: &str, to: &str) {
        let is_balancer = |name| self.kind_of(name) == Some(Kind::Balancer);
        let calls = |caller: &str, callee: &str| {
            self.call(caller, |line| same(line.word(3), callee)).is_some()
        };
        let shortcuts = self.find(|line| {
            let (caller, callee) = (line.word(1), line.word(3));
            let before = is_balancer(to) && same(caller, from) && calls(to, callee);
            let behind = is_balancer(from) && same(callee, to) && calls(caller, from);
            // A balancer chooses among its calls, so none of them is a shortcut.
            let chooses = self.kind_of(caller) == Some(Kind::Balancer);
            line.is(&["call"]) && (before || behind) && !chooses
        });
        for at in shortcuts.into_iter().rev() {
            self.report(at);
            self.remove(at);
        }
    }

    /// Removes a call, and returns its callee.
    pub fn disconnect(&mut self, caller: &str, nth: usize) -> Step<String> {
        let at = self.nth_call(caller, nth)?;
        let callee = self.lines[at].word(3).to_string();
        self.remove(at);
        Ok(callee)
    }

    /// Adds a copy of a call after it.
    pub fn repeat_call(&mut self, caller: &str, nth: usize) -> Step {
        let at = self.nth_call(caller, nth)?;
        self.insert(at + 1, &self.lines[at].quote());
        Ok(())
    }

    /// Exchanges a call with the next one of its caller.
    pub fn swap_calls(&mut self, caller: &str, nth: usize) -> Step {
        for nth in [nth, nth + 1] {
            self.own(self.nth_call(caller, nth)?);
        }
        let (one, other) = (self.nth_call(caller, nth)?, self.nth_call(caller, nth + 1)?);
        self.lines.swap(one, other);
        Ok(())
    }

    /// Changes a setting of a call, whose default may stand on the line of the caller. Returns the
    /// callee.
    pub fn set_call(&mut self, caller: &str, nth: usize, name: &str, typed: &str) -> Step<String> {
        let (at, part) = (self.nth_call(caller, nth)?, &self.lines[self.part(caller)?]);
        let settings = part.kind().map(Kind::call_settings).unwrap_or_default();
        let value = value::of_setting(&settings, name, typed, part.get(name))?;
        let line = self.change(at);
        line.set(name, value.as_deref());
        Ok(line.word(3).to_string())
    }
}
