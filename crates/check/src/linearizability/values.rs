//! The values of one key as numbers, and which of them can grow into which by appends.

use super::calls::Call;
use crate::key::KeyCall;
use crate::search::numbers;

/// The calls to a key, with a number for each value.
pub(super) struct Values<'a> {
    /// The calls of the part, in its order.
    pub calls: Vec<KeyCall<'a, usize>>,
    /// All values that the calls name. With appends they are sorted, so that each is followed by
    /// those that begin with it.
    pub texts: Vec<Option<&'a str>>,
    /// Whether any call appends.
    pub has_appends: bool,
    /// For each value, the longest other one that can grow into it.
    parents: Vec<Option<usize>>,
    /// For each value, the end of those into which it can grow.
    ends: Vec<usize>,
}

impl<'a> Values<'a> {
    pub fn new(calls: &[KeyCall<'a>]) -> Values<'a> {
        let has_appends = calls.iter().any(KeyCall::appends);
        let mut named = Vec::new();
        for call in calls {
            call.map(&mut |value| named.push(value));
        }
        let (numbers, distinct) = numbers(named.into_iter());
        let mut order: Vec<usize> = (0..distinct.len()).collect();
        if has_appends {
            order.sort_by_key(|&value| distinct[value]);
        }
        let mut places = vec![0; order.len()];
        order.iter().enumerate().for_each(|(place, &value)| places[value] = place);
        let texts: Vec<Option<&str>> = order.iter().map(|&value| distinct[value]).collect();

        let mut numbers = numbers.into_iter().map(|number| places[number as usize]);
        let mut next = |_| numbers.next().expect("a number for each value");
        let calls = calls.iter().map(|call| call.map(&mut next)).collect();

        let (mut parents, mut ends) = (Vec::new(), vec![0; texts.len()]);
        let mut path: Vec<usize> = Vec::new();
        for (value, text) in texts.iter().enumerate() {
            let begins = |start: &mut usize| {
                has_appends && text.unwrap_or("").starts_with(texts[*start].unwrap_or(""))
            };
            while path.pop_if(|start| !begins(start)).is_some() {}
            parents.push(path.last().copied());
            path.push(value);
            path.iter().for_each(|&start| ends[start] = value + 1);
        }
        Values { calls, texts, has_appends, parents, ends }
    }

    /// The value before the first call.
    pub fn initial(&self) -> usize {
        self.calls[0].initial
    }

    /// The value itself, and all that can grow into it, the longest first.
    pub fn starts(&self, value: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(value), |&value| self.parents[value])
    }

    /// The end of the values into which this one can grow. They follow it.
    pub fn end(&self, value: usize) -> usize {
        self.ends[value]
    }

    /// Returns true if `start` is the value, or can grow into it.
    pub fn leads_to(&self, start: usize, value: usize) -> bool {
        (start..self.ends[start]).contains(&value)
    }

    /// A value as the text to which an append adds.
    pub fn text(&self, value: usize) -> &'a str {
        self.texts[value].unwrap_or("")
    }
}

/// The calls that store each value, in a pass through the history. It keeps the two that end last.
pub(super) struct Sources<'a> {
    values: &'a Values<'a>,
    by_value: Vec<[Option<Call>; 2]>,
}

impl<'a> Sources<'a> {
    pub fn new(values: &'a Values<'a>) -> Sources<'a> {
        Sources { values, by_value: vec![[None; 2]; values.texts.len()] }
    }

    /// Notes a call that stores a value.
    pub fn add(&mut self, value: usize, call: Call) {
        keep_last(&mut self.by_value[value], call);
    }

    /// Returns true if some call stores exactly this value.
    pub fn has(&self, value: usize) -> bool {
        self.by_value[value][0].is_some()
    }

    /// Returns the two calls that end last, of those that store a value or a start of it.
    pub fn last(&self, value: usize) -> [Option<Call>; 2] {
        let mut last = [None; 2];
        let all = self.values.starts(value).flat_map(|start| self.by_value[start]);
        all.flatten().for_each(|call| keep_last(&mut last, call));
        last
    }
}

fn keep_last(last: &mut [Option<Call>; 2], call: Call) {
    let is_later = |known: Option<Call>| known.is_none_or(|known| known.returned < call.returned);
    if is_later(last[0]) {
        *last = [Some(call), last[0]];
    } else if is_later(last[1]) {
        last[1] = Some(call);
    }
}
