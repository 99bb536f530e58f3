//! What the author of a challenge leaves to the reader. Everything else is fixed.

use super::design::{self, Design, Head, Name};
use interleave_design::{Kind, Setting};
use interleave_model::types::Time;
use interleave_scenario::diagnostic::{one_of, quote};
use interleave_scenario::units::{TIME_FORM, read_share, read_time};
use interleave_sim::quantity::read_count;

const MACHINES: &str = "machines";
const MAY_CHANGE: &str = "may change";
const MAY_ADD: &str = "may add";
const SURVIVE: &str = "survive";

/// The keys of an `exercise` block that make it a challenge.
pub(crate) const RULE_KEYS: [&str; 4] = [MACHINES, MAY_CHANGE, MAY_ADD, SURVIVE];

/// The kinds of part that pass requests on, and so can stand before another one.
const ADDABLE: [Kind; 3] = [Kind::Balancer, Kind::Cache, Kind::Queue];

#[derive(Clone, Debug, Default)]
pub(crate) struct Rules {
    pub(super) machines: Option<u32>,
    pub(super) changes: Vec<Change>,
    pub(super) additions: Vec<Addition>,
    /// What crashes in each further run of a test, and when.
    pub(super) survive: Option<(Loss, Time)>,
}

/// The free settings of a part and its calls, or of a single call.
#[derive(Clone, Debug)]
pub(super) struct Change {
    pub of: Head,
    pub free: Vec<Free>,
}

/// A kind of part that the reader may put before a part of the task.
#[derive(Clone, Debug)]
pub(super) struct Addition {
    pub kind: Kind,
    pub before: Name,
    pub free: Vec<Free>,
}

/// A setting that the reader may change.
#[derive(Clone, Debug)]
pub(super) struct Free {
    pub setting: &'static Setting,
    /// Its least and its greatest value, as they are written.
    pub range: Option<(String, String)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Loss {
    Machine,
    Region,
}

impl Rules {
    /// Reads rules, each a key and its value, about the design with which the reader starts.
    pub fn read<'a>(
        lines: impl IntoIterator<Item = (&'a str, &'a str)>,
        start: &Design,
    ) -> Result<Rules, String> {
        let mut rules = Rules::default();
        for (key, value) in lines {
            let words = design::words(value);
            let words = words.iter().map(|word| word.trim_end_matches(','));
            let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
            match key {
                MACHINES => {
                    let most = words.join(" ").parse();
                    rules.machines = Some(most.map_err(|_| "`machines` needs a whole number")?);
                }
                MAY_CHANGE => rules.changes.push(Change::read(&words, start)?),
                MAY_ADD => rules.additions.push(Addition::read(&words, start)?),
                _ => rules.survive = Some(read_loss(&words)?),
            }
        }
        Ok(rules)
    }

    /// The rules for a new part of a kind.
    pub(super) fn additions(&self, kind: Kind) -> impl Iterator<Item = &Addition> {
        self.additions.iter().filter(move |addition| addition.kind == kind)
    }

    /// The settings that the lines about a part or a call leave free.
    pub(super) fn free(&self, head: &Head) -> Vec<&Free> {
        self.changes.iter().filter(|change| change.of == *head).flat_map(|it| &it.free).collect()
    }
}

impl Change {
    fn read(words: &[&str], start: &Design) -> Result<Change, String> {
        let (of, settings) = match words {
            [caller, ">", callee, settings @ ..] if !settings.is_empty() => {
                let head = Head::Call(part(caller, start)?.1, part(callee, start)?.1);
                if !start.lines.iter().any(|line| line.head == head) {
                    return Err(format!("the design has no `{head}`"));
                }
                (head, settings)
            }
            [name, settings @ ..] if !settings.is_empty() && !settings.contains(&">") => {
                let (kind, name) = part(name, start)?;
                (Head::Part(kind, name), settings)
            }
            _ => return Err("expected a part or a call, and its settings: `App replicas`".into()),
        };
        let free = settings.iter().map(|word| Free::read(word, &of)).collect::<Result<_, _>>()?;
        Ok(Change { of, free })
    }
}

impl Addition {
    fn read(words: &[&str], start: &Design) -> Result<Addition, String> {
        let (word, before, settings) = match words {
            [word, "before", before] => (word, before, &[][..]),
            [word, "before", before, "with", settings @ ..] => (word, before, settings),
            _ => return Err("expected a form such as `cache before Orders with replicas`".into()),
        };
        let kind = design::kind(word).filter(|kind| ADDABLE.contains(kind)).ok_or_else(|| {
            format!("cannot add {}; expected {}", quote(word), one_of(&ADDABLE.map(Kind::word)))
        })?;
        let before = part(before, start)?.1;
        let head = Head::Part(kind, before.clone());
        let free = settings.iter().map(|word| Free::read(word, &head)).collect::<Result<_, _>>()?;
        Ok(Addition { kind, before, free })
    }
}

impl Free {
    /// Reads `replicas` or `replicas=1..3`.
    fn read(word: &str, of: &Head) -> Result<Free, String> {
        let Some((name, range)) = word.split_once('=') else {
            return Ok(Free { setting: of.setting(word)?, range: None });
        };
        let is_range = |(least, most): &(&str, &str)| {
            amount(least).zip(amount(most)).is_some_and(|(least, most)| least <= most)
        };
        let (least, most) = range.split_once("..").filter(is_range).ok_or_else(|| {
            format!("{}: expected a range such as `1..3` or `50ms..1s`", quote(word))
        })?;
        let range = Some((least.to_string(), most.to_string()));
        Ok(Free { setting: of.setting(name)?, range })
    }

    pub fn allows(&self, value: &str) -> bool {
        self.range.as_ref().is_none_or(|(least, most)| {
            amount(value).is_some() && (amount(least)..=amount(most)).contains(&amount(value))
        })
    }
}

/// Reads a number, a time or a share.
pub(super) fn amount(value: &str) -> Option<u64> {
    let value = value.to_lowercase();
    let share = || read_share(&value).ok().map(u64::from);
    read_count(&value).or_else(|| read_time(&value).ok()).or_else(share)
}

fn read_loss(words: &[&str]) -> Result<(Loss, Time), String> {
    let (loss, time) = match words {
        ["any", "machine", "at", time] => (Loss::Machine, time),
        ["any", "region", "at", time] => (Loss::Region, time),
        _ => return Err("expected `any machine at TIME` or `any region at TIME`".into()),
    };
    Ok((loss, read_time(time).map_err(|why| format!("{why}; expected {TIME_FORM}"))?))
}

/// Finds a part, and returns its name as the design spells it.
fn part(name: &str, design: &Design) -> Result<(Kind, Name), String> {
    let found = design.part(&Name(name.to_string())).map(|(_, kind, name)| (kind, name.clone()));
    found.ok_or_else(|| {
        let names: Vec<&str> = design.parts().map(|(_, _, name)| name.0.as_str()).collect();
        format!("the design has no part {}; expected {}", quote(name), one_of(&names))
    })
}
