//! Knobs and switches: changes of one parameter or flaw in the text of a run.

use super::run::Player;
use interleave_catalog as catalog;
use interleave_scenario::lex::lex;
use interleave_scenario::limits::MAX_TEXT;
use interleave_scenario::revise::HeadPlace;
use interleave_scenario::{Document, LANES, parse_full};
use interleave_sim::action::Action;
use interleave_sim::info::{Knob, ParamKind, ParamValue};

/// A change of the selected run.
#[derive(Clone, Debug, PartialEq)]
pub enum Setting {
    /// Give a parameter a value, as a scenario writes it.
    Param(&'static str, String),
    /// Switch a flaw on or off.
    Flaw(&'static str, bool),
}

/// A knob with the values that it can take in a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Dial {
    /// The parameter.
    pub param: &'static str,
    /// Its name for readers.
    pub label: &'static str,
    /// The values with which the scenario is valid, in rising order.
    pub stops: Vec<ParamValue>,
    /// The index of the present value.
    pub at: usize,
}

/// Returns the knobs of the selected run that have more than one valid value.
pub fn dials(player: &Player) -> Vec<Dial> {
    let knobs = catalog::find(player.session().info().id).map_or(&[][..], |entry| entry.knobs);
    let (document, omitted) = without_schedule(player);
    let document = without_story(&document);
    knobs.iter().filter_map(|knob| dial(player, (&document, omitted), knob)).collect()
}

/// Returns the text of a run without the timed lines that stay valid under any setting, and their
/// length in bytes. The text is parsed for every stop of every knob, and may have thousands of them.
///
/// An action depends on parameters only if it calls a node by the name that the protocol gives it.
fn without_schedule(player: &Player) -> (Document, usize) {
    let run = player.session();
    let is_separator = |letter: char| !letter.is_alphanumeric();
    let entry = catalog::find(run.info().id);
    let names = run.names().all().filter_map(|node| entry?.node_name(&run.setup().params, node));
    let names = names.filter_map(|name| Some(name.split(is_separator).next()?.to_lowercase()));
    let mut names: Vec<String> = names.collect();
    names.dedup();
    let has_name = |line: &str| {
        let is_name = |word: &str| names.iter().any(|name| name == word);
        !names.is_empty() && line.to_lowercase().split(is_separator).any(is_name)
    };

    let (mut text, mut omitted) = (String::new(), 0);
    for line in player.text().split_inclusive('\n') {
        match line.split_ascii_whitespace().find(|word| !LANES.contains(word)) {
            Some("at" | "from") if !has_name(line) => omitted += line.len(),
            // Their validity depends on the times of the actions.
            Some("poster" | "until") => omitted += line.len(),
            _ => text.push_str(line),
        }
    }
    (Document::parse(&text), omitted)
}

/// Returns the stops of the slider for the load, with the present rate among them. There are none
/// unless the protocol has an entrance or the scenario has load.
pub fn rates(player: &Player) -> Vec<u32> {
    let run = player.session();
    let has_load = run.setup().script.iter().any(|it| matches!(it.action, Action::Load(_)));
    let entry = catalog::find(run.info().id).filter(|it| has_load || it.entrance.is_some());
    let Some(entry) = entry.filter(|_| !run.setup().manual) else { return Vec::new() };

    let (mut rates, present) = (entry.rates.to_vec(), run.truth().map_or(0, |it| it.rate()));
    if let Err(place) = rates.binary_search(&present) {
        rates.insert(place, present);
    }
    rates
}

impl Player {
    /// Returns true if the selected run can have a load.
    pub fn takes_load(&self) -> bool {
        let run = self.session();
        !run.setup().manual
            && catalog::find(run.info().id).is_some_and(|it| it.takes_load(run.names()))
    }

    /// Says what limits the load of each run. It follows the user's actions, such as those of the slider.
    pub fn bottlenecks(&self) -> Vec<String> {
        // The load of a free play only keeps it moving.
        if self.source().free_play.is_some() {
            return Vec::new();
        }
        let (run, lanes) = (self.session(), &self.source().lanes);
        let told = lanes.iter().enumerate().filter_map(|(place, lane)| {
            let run = if place == self.lane() { run } else { run.beside()? };
            let limit = catalog::find(run.info().id)?.limit(run.setup())?;
            Some(if lanes.len() > 1 { format!("{}: {limit}", lane.name) } else { limit })
        });
        told.collect()
    }
}

fn dial(player: &Player, (document, omitted): (&Document, usize), knob: &Knob) -> Option<Dial> {
    let run = player.session();
    let index = run.info().params.iter().position(|param| param.name == knob.param)?;
    let present = run.setup().params.values[index];
    let offered = match run.info().params[index].kind {
        ParamKind::Flag { .. } => &["off", "on"],
        ParamKind::Choice { words } if knob.stops.is_empty() => words,
        _ => knob.stops,
    };

    let accepted = |stop: &&str| {
        let changed = apply(player, document, &Setting::Param(knob.param, stop.to_string()));
        let text = changed.to_string();
        let scenario = parse_full(&text).ok().filter(|_| text.len() + omitted <= MAX_TEXT)?;
        Some(scenario.lanes().nth(player.lane())?.setup.params.values[index])
    };
    let mut stops: Vec<ParamValue> = offered.iter().filter_map(accepted).collect();
    let at = stops.iter().position(|stop| *stop == present).unwrap_or_else(|| {
        let at = stops.partition_point(|stop| size(*stop) < size(present));
        stops.insert(at, present);
        at
    });
    (stops.len() > 1).then_some(Dial { param: knob.param, label: knob.label, stops, at })
}

/// The place of a value on a slider.
fn size(value: ParamValue) -> (u64, u64) {
    match value {
        ParamValue::Count(number) | ParamValue::Duration(number) => (number, number),
        ParamValue::Range(least, most) => (least, most),
        ParamValue::Flag(_) | ParamValue::Choice(_) => (0, 0),
    }
}

/// Returns the text of a run with a setting changed.
pub(super) fn apply(player: &Player, document: &Document, setting: &Setting) -> Document {
    let (run, lane) = (player.session(), player.lane());
    match setting {
        Setting::Param(name, value) => {
            let line = format!("{}{}", ["", "beside "][lane], run.info().id);
            document.with_head(HeadPlace { line: &line, name }, Some(value))
        }
        Setting::Flaw(name, on) if run.beside().is_some() => {
            let line = format!("{} flaw", LANES[lane]);
            document
                .with_flaws_apart()
                .with_head(HeadPlace { line: &line, name }, on.then_some(name))
        }
        Setting::Flaw(name, on) => {
            document.with_head(HeadPlace { line: "flaw", name }, on.then_some(name))
        }
    }
}

/// Turns the captions and expectations into comments, because they are about another run.
pub(super) fn without_story(document: &Document) -> Document {
    let is_story = |line: &str| {
        let tokens = lex(line).tokens;
        let first = tokens.iter().find(|token| !LANES.contains(&&*token.text));
        first.is_some_and(|token| matches!(&*token.text, "say" | "expect"))
    };
    let lines = document.lines().iter();
    let lines = lines.map(|line| format!("{}{line}\n", if is_story(line) { "# " } else { "" }));
    Document::parse(&lines.collect::<String>())
}
