//! The settings without which a flaw has no effect.

use super::action::Action;
use super::info::{Info, ParamValue};
use super::setup::Setup;

/// A setting that switches on the feature to which a flaw belongs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Need {
    flaw: &'static str,
    param: &'static str,
    /// The values of which the parameter must have one; none for a number or a duration.
    words: &'static [&'static str],
    /// What a number or a duration must exceed.
    floor: u64,
    /// The command that changes the parameter during a run, if there is one.
    command: &'static str,
}

impl Need {
    /// The flaw needs a choice or a flag to be one of these words.
    pub const fn one_of(
        flaw: &'static str,
        param: &'static str,
        words: &'static [&'static str],
    ) -> Need {
        Need { flaw, param, words, floor: 0, command: "" }
    }

    /// The flaw needs a flag to be on.
    pub const fn on(flaw: &'static str, param: &'static str) -> Need {
        Need::one_of(flaw, param, &["on"])
    }

    /// The flaw needs a count or a duration above 0.
    pub const fn above_zero(flaw: &'static str, param: &'static str) -> Need {
        Need::one_of(flaw, param, &[])
    }

    /// The flaw needs a count above 1.
    pub const fn above_one(flaw: &'static str, param: &'static str) -> Need {
        Need { floor: 1, ..Need::above_zero(flaw, param) }
    }

    /// Lets any run with that command meet the need.
    pub const fn or_command(self, command: &'static str) -> Need {
        Need { command, ..self }
    }

    /// Returns the setting in words, such as `` `reads=lease` ``, if it is about that flaw and the
    /// run lacks it.
    pub fn unmet(&self, flaw: &str, info: &Info, setup: &Setup) -> Option<String> {
        let Need { param, words, floor, command, .. } = *self;
        let place = info.params.iter().position(|it| it.name == param && self.flaw == flaw)?;
        let is_command = |action: &Action| match action {
            Action::Command { words, .. } => words.first().is_some_and(|it| it == command),
            _ => false,
        };
        if setup.script.iter().any(|line| is_command(&line.action)) {
            return None;
        }
        let value = setup.params.values[place];
        if words.is_empty() {
            let is_low =
                matches!(value, ParamValue::Count(it) | ParamValue::Duration(it) if it <= floor);
            return is_low.then(|| format!("`{param}` above {floor}"));
        }
        let settings: Vec<String> = words.iter().map(|word| format!("`{param}={word}`")).collect();
        (!words.contains(&&*value.to_string())).then(|| settings.join(" or "))
    }
}
