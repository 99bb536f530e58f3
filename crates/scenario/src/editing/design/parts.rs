//! Adds, changes, renames and removes parts.

use super::text::{Step, Text};
use super::value;
use crate::editing::line::{Line, same};
use interleave_design::Kind;

impl Text {
    /// Adds a part that nothing calls yet, and returns its name.
    pub fn add_part(&mut self, kind: Kind) -> String {
        let name = self.free_name(kind.title());
        let at = self.after(|line| line.kind().is_some() || line.is(&["request"]));
        self.insert(at.unwrap_or(self.lines.len()), &format!("{} {name}", kind.word()));
        name
    }

    pub fn set_part(&mut self, part: &str, setting: &str, typed: &str) -> Step {
        let at = self.part(part)?;
        let settings = self.lines[at].kind().map(Kind::settings).unwrap_or_default();
        let value = value::of_setting(&settings, setting, typed, None)?;
        self.change(at).set(setting, value.as_deref());
        Ok(())
    }

    /// Renames a part in the lines of the design. Two designs side by side share the nodes of their
    /// parts by name, so it is renamed in both.
    pub fn rename_part(&mut self, old: &str, new: &str) -> Step {
        self.part(old)?;
        let is_taken = |line: &Line| line.kind().is_some() && same(line.word(1), new);
        if !same(old, new) && self.lines.iter().any(is_taken) {
            return Err(format!("another part is called `{new}`; choose another name"));
        }
        for line in &mut self.lines {
            let places: &[usize] = match line.is(&["call"]) {
                true => &[1, 3],
                false if line.kind().is_some() => &[1],
                false => continue,
            };
            for &nth in places {
                if same(line.word(nth), old) {
                    line.replace(nth, new);
                }
            }
            if line.get("cache").is_some_and(|cache| same(cache, old)) {
                line.set("cache", Some(new));
            }
        }
        Ok(())
    }

    /// Removes a part, its calls and the calls to it.
    pub fn remove_part(&mut self, name: &str) -> Step {
        if self.kind_of(name) == Some(Kind::Users) {
            return Err("a design needs its users".to_string());
        }
        self.remove(self.part(name)?);
        let is_end = |line: &Line| same(line.word(1), name) || same(line.word(3), name);
        while let Some(&at) = self.find(|line| line.is(&["call"]) && is_end(line)).first() {
            self.report(at);
            self.remove(at);
        }
        let is_beside = |line: &Line| line.get("cache").is_some_and(|cache| same(cache, name));
        while let Some(&at) = self.find(is_beside).first() {
            let line = self.change(at);
            line.set("cache", None);
            let call = line.quote();
            self.removed.push(format!("the cache of `{call}`"));
        }
        Ok(())
    }
}
