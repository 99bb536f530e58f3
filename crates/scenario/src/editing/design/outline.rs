//! A design as its text says it, for forms: parts, calls, kinds of request and load, each with the
//! settings that its line has.

use super::text::Text;
use crate::Document;
use crate::editing::line::{Line, same};
use interleave_design::{KEYWORDS, Kind, call_settings, usual_access};

/// The kinds of request of a design that declares none.
pub(super) const USUAL_REQUESTS: [&str; 2] = ["request read", "request write share=10% does=write"];

/// The lines of one design.
#[derive(Clone, Debug, PartialEq)]
pub struct Outline {
    /// The parts, in the order of their lines.
    pub parts: Vec<PartLine>,
    /// The kinds of request, also if the text leaves them out.
    pub requests: Vec<Item>,
    /// The `load` lines. Each has no name, and the settings `at` and `rate` besides its own.
    pub loads: Vec<Item>,
    /// The names of the regions.
    pub regions: Vec<String>,
    /// True if another design runs beside it.
    pub is_paired: bool,
    /// True if that one has other parts, calls or settings.
    pub differs: bool,
}

/// A part with its calls.
#[derive(Clone, Debug, PartialEq)]
pub struct PartLine {
    /// Its kind.
    pub kind: Kind,
    /// Its name and settings.
    pub item: Item,
    /// Its calls in order, each with the name of the callee.
    pub calls: Vec<Item>,
}

/// A name with settings. Counts, flags and words have their usual spelling.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    /// The name.
    pub name: String,
    settings: Vec<(String, String)>,
}

impl Item {
    fn new(name: &str, line: &Line) -> Item {
        let known = match line.kind() {
            Some(kind) => kind.settings(),
            None if line.is(&["call"]) => call_settings(),
            None => Vec::new(),
        };
        let usual = |(name, value): (&str, &str)| {
            let setting = known.iter().find(|it| same(it.name, name));
            (name.to_string(), setting.map_or(value.to_string(), |it| it.usual(value)))
        };
        let mut item =
            Item { name: name.to_string(), settings: line.settings().map(usual).collect() };
        if line.is(&["request"]) && item.get("does").is_none() && usual_access(name) == "write" {
            item.settings.push(("does".to_string(), "write".to_string()));
        }
        item
    }

    /// Returns the value of a setting, if the line has one.
    pub fn get(&self, setting: &str) -> Option<&str> {
        self.settings.iter().find(|(name, _)| same(name, setting)).map(|(_, value)| &**value)
    }

    /// Returns true if a setting is this word, or a list that has it.
    pub fn has(&self, setting: &str, word: &str) -> bool {
        self.get(setting).is_some_and(|list| list.split(',').any(|own| same(own, word)))
    }
}

impl PartLine {
    /// The index of its first call to a part, or with that part as its cache.
    pub fn call_to(&self, name: &str) -> Option<usize> {
        self.calls.iter().position(|call| same(&call.name, name) || call.has("cache", name))
    }
}

impl Outline {
    /// Reads the design of a run from a valid text.
    pub fn of(document: &Document, lane: usize) -> Outline {
        let text = Text::new(document, lane);
        let lines = |fits: fn(&Line) -> bool| text.find(fits).into_iter().map(|at| &text.lines[at]);
        let named = |line: &Line| Item::new(line.word(1), line);
        let part = |line: &Line| {
            let calls = text.calls(line.word(1)).into_iter().map(|at| &text.lines[at]);
            let calls = calls.map(|call| Item::new(call.word(3), call)).collect();
            Some(PartLine { kind: line.kind()?, item: named(line), calls })
        };
        let load = |line: &Line| {
            let mut item = Item::new("", line);
            let fixed = [("at", line.word(1)), ("rate", line.word(3))];
            item.settings.extend(fixed.map(|(name, value)| (name.into(), value.into())));
            item
        };

        let mut requests: Vec<Item> = lines(|line| line.is(&["request"])).map(named).collect();
        if requests.is_empty() {
            requests.extend(USUAL_REQUESTS.map(|line| named(&Line::new(line))));
        }
        let is_own = |line: &Line| line.lane.is_some() && line.is(KEYWORDS);
        Outline {
            parts: lines(|_| true).filter_map(part).collect(),
            requests,
            loads: lines(is_load).map(load).collect(),
            regions: lines(|line| line.is(&["region"])).map(|line| line.word(1).into()).collect(),
            is_paired: text.is_paired(),
            differs: text.lines.iter().any(is_own),
        }
    }

    /// Finds a part by its name.
    pub fn part(&self, name: &str) -> Option<&PartLine> {
        self.parts.iter().find(|part| same(&part.item.name, name))
    }

    /// Describes a call of a part: `read Cache; on a miss, read Orders`.
    pub fn describe(&self, caller: &PartLine, call: &Item) -> String {
        let name = &call.name;
        let (reads, writes) = (call.has("does", "read"), call.has("does", "write"));
        let callee = self.part(name).map(|part| part.kind);
        let step = match (caller.kind, callee, call.get("cache")) {
            (.., Some(cache)) if writes => format!("write {name}; remove the key from {cache}"),
            (.., Some(cache)) => format!("read {cache}; on a miss, read {name}"),
            (Kind::Queue, ..) => format!("deliver to {name}"),
            (Kind::Cache, ..) => format!("pass misses and writes to {name}"),
            (_, Some(Kind::Queue), _) => format!("send to {name}"),
            _ if reads => format!("read {name}"),
            _ if writes => format!("write {name}"),
            (Kind::Balancer, ..) => format!("pass to {name}"),
            (_, Some(Kind::Database | Kind::Cache), _) => format!("read or write {name}"),
            _ => format!("call {name}"),
        };

        let conditions = [
            call.has("mode", "parallel").then(|| "at the same time".to_string()),
            call.get("for").map(|kinds| format!("for {}", kinds.replace(',', " and "))),
            call.get("chance").map(|chance| format!("in {}", chance.replace('%', " %"))),
        ];
        let manners = [
            Some(step),
            call.get("times").map(|times| format!("{times} times")),
            call.get("weight").map(|weight| format!("with weight {weight}")),
            call.has("optional", "on").then(|| "which may fail".to_string()),
            call.has("mode", "async").then(|| "and do not wait".to_string()),
        ];
        let list =
            |all: &[Option<String>]| Vec::from_iter(all.iter().flatten().cloned()).join(", ");
        match list(&conditions) {
            when if when.is_empty() => list(&manners),
            when => format!("{when}: {}", list(&manners)),
        }
    }
}

pub(super) fn is_load(line: &Line) -> bool {
    line.is(&["at"]) && same(line.word(2), "load")
}
