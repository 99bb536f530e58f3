//! Reads the settings at the end of a line.

use super::problem::{Line, Problem};
use super::settings::{Form, LIMIT, Setting};
use interleave_model::types::{Span, Time};
use interleave_sim::quantity::{
    find_word, read_count, read_rate, read_share, read_time_unbounded, show_share,
};

/// The value of a setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// `off`, or no value.
    Off,
    /// A count, a time, a share, 1 for `on`, or the index of a word.
    Number(u64),
    /// `exp(TIME)`.
    Mean(Time),
    Names(Vec<String>),
}

/// The settings that a line gives, each with the index of its word.
pub struct Values<'a> {
    pub line: &'a Line,
    given: Vec<(&'static Setting, usize, Value)>,
}

impl<'a> Values<'a> {
    /// Reads the words from `first` on. `owner` says in messages whose settings they are.
    pub fn read(
        line: &'a Line,
        first: usize,
        known: &[&'static Setting],
        owner: &str,
    ) -> Result<Values<'a>, Problem> {
        let mut values = Values { line, given: Vec::new() };
        for (place, word) in line.words.iter().enumerate().skip(first) {
            let free = || known.iter().filter(|it| values.place(it).is_none()).map(|it| it.name);
            let Some((name, text)) = word.split_once('=') else {
                let problem =
                    line.problem(place, format!("`{word}` is not a setting `name=value`"));
                return Err(problem.offering(free().map(|name| format!("{name}="))));
            };
            let Some(setting) = known.iter().find(|it| it.name.eq_ignore_ascii_case(name)) else {
                let problem = line.problem(place, format!("{owner} has no setting `{name}`"));
                return Err(problem.offering(free().map(|name| format!("{name}="))));
            };
            if values.place(setting).is_some() {
                return Err(line.problem(place, format!("{owner} has `{name}` twice")));
            }
            let value = setting.read(text).map_err(|why| Problem {
                skip: name.len() + 1,
                ..line
                    .problem(place, format!("{owner} cannot have `{word}`: {why}"))
                    .expected(setting.expected())
                    .offering(setting.words())
            })?;
            values.given.push((setting, place, value));
        }
        Ok(values)
    }

    /// The index of the word that gives a setting.
    pub fn place(&self, setting: &Setting) -> Option<usize> {
        self.given.iter().find(|(it, ..)| it.name == setting.name).map(|(_, place, _)| *place)
    }

    /// A problem with the value of a setting, or with the line if it does not give one.
    pub fn problem(&self, setting: &Setting, message: String) -> Problem {
        match self.place(setting) {
            Some(word) => {
                Problem { skip: setting.name.len() + 1, ..self.line.problem(word, message) }
            }
            None => self.line.problem(1, message),
        }
    }

    /// The value of a setting, or its default.
    pub fn get(&self, setting: &Setting) -> Value {
        let given = self.given.iter().find(|(it, ..)| it.name == setting.name);
        given.map_or_else(|| setting.read(setting.default).unwrap_or(Value::Off), |it| it.2.clone())
    }

    /// A number or a time; `None` for `off`.
    pub fn optional(&self, setting: &Setting) -> Option<u64> {
        match self.get(setting) {
            Value::Number(number) => Some(number),
            _ => None,
        }
    }

    pub fn time(&self, setting: &Setting) -> Time {
        self.optional(setting).unwrap_or(0)
    }

    /// A count, a share, or the index of a word.
    pub fn count(&self, setting: &Setting) -> u32 {
        self.time(setting) as u32
    }

    /// Returns true if the line gives a setting another value than its default.
    pub fn is_changed(&self, setting: &Setting) -> bool {
        self.get(setting) != setting.read(setting.default).unwrap_or(Value::Off)
    }

    pub fn is_on(&self, setting: &Setting) -> bool {
        self.optional(setting).is_some()
    }

    pub fn names(&self, setting: &Setting) -> Vec<String> {
        match self.get(setting) {
            Value::Names(names) => names,
            _ => Vec::new(),
        }
    }
}

impl Setting {
    /// The values that are words, with `on` and `off`.
    pub fn words(&self) -> Vec<&'static str> {
        match self.form {
            Form::Flag => vec!["on", "off"],
            Form::Words(words) => words.to_vec(),
            _ => Vec::from_iter(self.can_be_off.then_some("off")),
        }
    }

    /// Describes its values: `a number from 1 to 100`.
    pub fn expected(&self) -> String {
        let form = match self.form {
            Form::Count(min, max) => format!("a number from {min} to {max}"),
            Form::Time(min, max) | Form::Work(min, max) => {
                format!("a time from {} to {}", Span(min), Span(max))
            }
            Form::Share(min) => format!("a share from {} to 100%", show_share(min)),
            Form::Flag | Form::Words(_) => format!("`{}`", self.words().join("` or `")),
            Form::Regions => "regions, separated by commas".to_string(),
            Form::Requests => "kinds of request, separated by commas".to_string(),
            Form::Cache => "the name of a cache".to_string(),
        };
        if self.can_be_off { format!("{form}, or `off`") } else { form }
    }

    /// Returns a count, a flag or a word as forms show it: `1000` for `1k`, `on` for `true`. Other
    /// values stay as they are.
    pub fn usual(&self, text: &str) -> String {
        match (self.read(text), self.form) {
            (Ok(Value::Off), _) => "off".to_string(),
            (Ok(Value::Number(count)), Form::Count(..)) => count.to_string(),
            (Ok(Value::Number(_)), Form::Flag) => "on".to_string(),
            (Ok(Value::Number(place)), Form::Words(words)) => words[place as usize].to_string(),
            _ => text.to_string(),
        }
    }

    fn read_count(&self, text: &str) -> Result<u64, String> {
        match read_count(text) {
            Some(count) => Ok(count),
            None if text.bytes().all(|byte| byte.is_ascii_digit()) => Ok(u64::MAX),
            None if self == LIMIT => read_rate(text),
            None => Err("this is not a whole number".to_string()),
        }
    }

    fn read(&self, text: &str) -> Result<Value, String> {
        let small = text.to_ascii_lowercase();
        let within = |number: u64, min: u64, max: u64| match (min..=max).contains(&number) {
            true => Ok(number),
            false => Err("this is out of range".to_string()),
        };
        let time = |text: &str, min, max| within(read_time_unbounded(text)?, min, max);
        let unknown = || "this word is not known here".to_string();
        let is_off = find_word(text, &["off"]).is_some();
        let number = match self.form {
            _ if text.is_empty() => return Err("the value is missing".to_string()),
            form if is_off && (self.can_be_off || form == Form::Flag) => {
                return Ok(Value::Off);
            }
            Form::Count(min, max) => within(self.read_count(&small)?, min.into(), max.into()),
            Form::Time(min, max) => time(&small, min, max),
            Form::Work(min, max) => {
                match small.strip_prefix("exp(").and_then(|rest| rest.strip_suffix(')')) {
                    Some(mean) => return time(mean, min, max).map(Value::Mean),
                    None => time(&small, min, max),
                }
            }
            Form::Share(min) => within(read_share(&small)?.into(), min.into(), u64::MAX),
            Form::Flag => find_word(text, &["on"]).map(|_| 1).ok_or_else(unknown),
            Form::Words(words) => find_word(text, words).map(|it| it as u64).ok_or_else(unknown),
            Form::Cache => return Ok(Value::Names(vec![text.to_string()])),
            Form::Regions | Form::Requests => {
                return Ok(Value::Names(text.split(',').map(str::to_string).collect()));
            }
        };
        number.map(Value::Number)
    }
}
