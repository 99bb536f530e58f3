//! The settings without which a flaw or a parameter has no effect.

use super::action::Action;
use super::info::{Info, ParamValue};
use super::setup::Setup;

/// A setting that switches on the feature to which a flaw or a parameter belongs. That one is the
/// *subject*, named by its id or its name. A subject may have several needs, and needs them all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Need {
    subject: &'static str,
    /// The parameter that switches the feature on; empty if a load does.
    param: &'static str,
    /// The values of which the parameter must have one; none for a number or a duration.
    words: &'static [&'static str],
    /// What a number or a duration must exceed.
    floor: u64,
    /// The command that changes the parameter during a run, if there is one.
    command: &'static str,
    /// A flag or a flaw that meets the need as well, if there is one.
    switch: &'static str,
}

impl Need {
    /// The subject that stands for `keys` and `skew` of a load.
    pub const KEYS: &'static str = "load keys";

    /// The subject needs a choice or a flag to be one of these words.
    pub const fn one_of(
        subject: &'static str,
        param: &'static str,
        words: &'static [&'static str],
    ) -> Need {
        Need { subject, param, words, floor: 0, command: "", switch: "" }
    }

    /// The subject needs a flag to be on.
    pub const fn on(subject: &'static str, param: &'static str) -> Need {
        Need::one_of(subject, param, &["on"])
    }

    /// The subject needs a count or a duration above 0.
    pub const fn above_zero(subject: &'static str, param: &'static str) -> Need {
        Need::one_of(subject, param, &[])
    }

    /// The subject needs a count above 1.
    pub const fn above_one(subject: &'static str, param: &'static str) -> Need {
        Need { floor: 1, ..Need::above_zero(subject, param) }
    }

    /// The subject needs the action `load`.
    pub const fn load(subject: &'static str) -> Need {
        Need::one_of(subject, "", &[])
    }

    /// Lets any run with that command meet the need.
    pub const fn or_command(self, command: &'static str) -> Need {
        Need { command, ..self }
    }

    /// Lets any run meet the need in which that flag or flaw is on.
    pub const fn or_on(self, switch: &'static str) -> Need {
        Need { switch, ..self }
    }

    /// Returns the setting in words, such as `` `reads=lease` ``, if it is about that subject and
    /// the run lacks it. A `given` line that sets the parameter for one node meets the need.
    pub fn unmet(&self, subject: &str, info: &Info, setup: &Setup) -> Option<String> {
        let Need { param, words, floor, .. } = *self;
        if self.subject != subject || self.is_met_otherwise(info, setup) {
            return None;
        }
        if param.is_empty() {
            let has_load = setup.script.iter().any(|line| matches!(line.action, Action::Load(_)));
            return (!has_load).then(|| "a `load`".to_string());
        }

        let value = value_of(param, info, setup)?;
        if words.is_empty() {
            let is_low =
                matches!(value, ParamValue::Count(it) | ParamValue::Duration(it) if it <= floor);
            return is_low.then(|| format!("`{param}` above {floor}"));
        }
        let settings: Vec<String> = words.iter().map(|word| format!("`{param}={word}`")).collect();
        (!words.contains(&&*value.to_string())).then(|| settings.join(" or "))
    }

    fn is_met_otherwise(&self, info: &Info, setup: &Setup) -> bool {
        let is_command = |action: &Action| match action {
            Action::Command { words, .. } => words.first().is_some_and(|it| it == self.command),
            _ => false,
        };
        let sets_param =
            |word: &String| word.split_once('=').is_some_and(|(name, _)| name == self.param);
        let mut flaws = info.flaws.iter().zip(&setup.params.flaws);
        setup.script.iter().any(|line| is_command(&line.action))
            || setup.given.iter().any(|(_, words)| words.iter().any(sets_param))
            || value_of(self.switch, info, setup) == Some(ParamValue::Flag(true))
            || flaws.any(|(flaw, on)| *on && flaw.id == self.switch)
    }
}

fn value_of(param: &str, info: &Info, setup: &Setup) -> Option<ParamValue> {
    let place = info.params.iter().position(|it| it.name == param)?;
    Some(setup.params.values[place])
}
