//! From what a user asks for to the texts of the runs.

use serde::{Deserialize, Serialize};

use interleave_design::{Blueprint, Kind};
use interleave_model::types::{NodeId, SECOND, Span, Time};
use interleave_scenario::diagnostic::{nearest, one_of, quote};
use interleave_scenario::revise::HeadPlace;
use interleave_scenario::{Document, Scenario, parse};
use interleave_sim::Curve;
use interleave_sim::action::{Action, Moment, Scheduled};
use interleave_sim::load::{Load, MAX_RATE};
use interleave_sim::quantity;
use interleave_sim::region::same_name;

/// The most runs of a sweep.
pub const MAX_RUNS: u64 = 1_000;
/// The most requests that may be expected in all its runs together.
pub const MAX_REQUESTS: u64 = 10_000_000;

/// The setting that changes the `load` lines.
pub(super) const RATE: &str = "rate";

/// The first words of the lines that do not change a run.
const COMMENTARY: [&str; 5] = ["expect", "say", "show", "hide", "poster"];

/// What a user asks for.
#[derive(Clone, Serialize, Deserialize)]
pub struct Request {
    /// The text of the scenario.
    pub text: String,
    /// Each is a setting with its values: `nodes=3,5`, `App.replicas=2,4`, or `rate=100..500:100`.
    pub over: Vec<String>,
    /// How many seeds each combination of values gets, from the scenario's own on.
    pub seeds: u64,
}

/// The runs of a sweep.
pub struct Plan {
    /// The settings that vary. The first is the horizontal axis of the plot.
    pub settings: Vec<String>,
    /// The name of the first without its part, for that axis.
    pub axis: Option<&'static str>,
    /// The seeds.
    pub seeds: Vec<u64>,
    /// Every combination of values. The first setting changes fastest.
    pub points: Vec<Point>,
    /// The settings of some run that cannot work or that limit its load.
    pub warnings: Vec<String>,
}

/// A combination of values.
pub struct Point {
    /// One for each setting.
    pub values: Vec<String>,
    /// The scenario with these values.
    document: Document,
}

/// The settings over which a scenario can be swept.
pub fn settings(scenario: &Scenario) -> Vec<String> {
    if scenario.entry.is_composed() {
        return [RATE.to_string()].into_iter().chain(part_settings(scenario)).collect();
    }
    let info = scenario.entry.info;
    let counts = [("nodes", info.servers), ("clients", info.clients)];
    let counts =
        counts.into_iter().filter(|(_, count)| count.min < count.max).map(|(name, _)| name);
    let params = info.params.iter().map(|param| param.name);
    [RATE].into_iter().chain(counts).chain(params).map(str::to_string).collect()
}

/// The settings of all parts of a design: `App.replicas`.
fn part_settings(scenario: &Scenario) -> impl Iterator<Item = String> {
    let parts = Blueprint::of(&scenario.setup).map(|design| design.parts).unwrap_or_default();
    parts.into_iter().flat_map(|part| {
        part.kind.settings().into_iter().map(move |it| format!("{}.{}", part.name, it.name))
    })
}

/// The name of a setting without its part.
fn own_name(scenario: &Scenario, setting: &str) -> Option<&'static str> {
    let params = scenario.entry.info.params.iter().map(|param| param.name);
    let of_parts = Kind::ALL.into_iter().flat_map(Kind::settings).map(|it| it.name);
    let mut names = [RATE, "nodes", "clients"].into_iter().chain(params).chain(of_parts);
    names.find(|name| setting.rsplit('.').next() == Some(name))
}

/// Gives a setting of a part a value. Only the text of the result is valid, not its nodes.
fn set_part(scenario: &mut Scenario, (part, setting): (&str, &str), value: &str) {
    let given = &mut scenario.setup.given;
    let is_part =
        |words: &[String]| Kind::ALL.iter().any(|it| it.word() == words[0]) && words[1] == part;
    let place = given.iter().position(|(_, words)| is_part(words)).unwrap_or_else(|| {
        // Only the users need no line.
        given.push((NodeId(0), vec![Kind::Users.word().to_string(), part.to_string()]));
        given.len() - 1
    });
    let words = &mut given[place].1;
    words.retain(|word| word.split_once('=').is_none_or(|(it, _)| !same_name(it, setting)));
    words.push(format!("{setting}={value}"));
}

/// Blanks the lines that only describe a run, because they may name nodes that a point lacks.
fn without_commentary(text: &str, until: Time) -> Result<Document, String> {
    let mut bare = String::new();
    for line in Document::parse(text).lines() {
        let first = line.split_whitespace().next().unwrap_or_default();
        if !COMMENTARY.iter().any(|word| first.eq_ignore_ascii_case(word)) {
            bare.push_str(line);
        }
        bare.push('\n');
    }
    // Without an `until` line, the last of those lines may have set the length of the run.
    if read(&bare)?.until != until {
        bare.push_str(&format!("until {}\n", Span(until)));
    }
    Ok(Document::parse(&bare))
}

/// Rates around that of the scenario's first load, or else the upper stops of its slider.
#[cfg(target_arch = "wasm32")]
pub fn proposed_rates(scenario: &Scenario) -> String {
    let stops = scenario.entry.rates;
    let mut proposed: Vec<u32> = match first_rate(scenario) {
        Some(rate) => (1..=6).map(|quarters| (rate * quarters).div_ceil(4).min(MAX_RATE)).collect(),
        None => stops[stops.len().saturating_sub(5)..].to_vec(),
    };
    proposed.dedup();
    let proposed = proposed.iter().filter(|rate| **rate > 0).map(u32::to_string);
    proposed.collect::<Vec<_>>().join(", ")
}

impl Plan {
    /// Checks a request, without running anything. The error says what is wrong with it.
    pub fn new(request: &Request) -> Result<Plan, String> {
        let scenario = read(&request.text)?;
        if scenario.beside.is_some() {
            return Err("a sweep takes a single run; remove the `beside` line".to_string());
        }
        if !scenario.entry.takes_load(scenario.names()) || scenario.setup.manual {
            return Err("a sweep measures a load, and this run takes none".to_string());
        }
        let mut axes: Vec<(String, Vec<String>)> = Vec::new();
        for word in &request.over {
            if scenario.entry.is_composed() && word.starts_with("nodes=") {
                let example = "`App.replicas=2,4,8`";
                return Err(format!(
                    "the nodes of a design follow from its parts; sweep over a setting of one, such as {example}"
                ));
            }
            let (setting, values) = read_axis(word, &settings(&scenario))?;
            if axes.iter().any(|(other, _)| *other == setting) {
                return Err(format!("`{setting}` is swept twice"));
            }
            axes.push((setting, values));
        }
        let runs =
            axes.iter().fold(request.seeds, |runs, it| runs.saturating_mul(it.1.len() as u64));
        if !(1..=MAX_RUNS).contains(&runs) {
            return Err(format!("this sweep has {runs} runs; it can have 1 to {MAX_RUNS}"));
        }

        let document = without_commentary(&request.text, scenario.until)?;
        let mut points = vec![Point { values: Vec::new(), document }];
        for (setting, values) in &axes {
            let pairs = values.iter().flat_map(|value| points.iter().map(move |it| (it, value)));
            points = pairs.map(|(it, value)| it.with(setting, value)).collect::<Result<_, _>>()?;
        }
        let scenarios = points.iter().map(|point| read(&point.document.to_string()));
        let scenarios = scenarios.collect::<Result<Vec<_>, _>>()?;
        check_requests(&scenarios, request.seeds)?;
        let mut warnings: Vec<String> = scenarios.iter().flat_map(Scenario::warnings).collect();
        let mut given = rates(&scenario).filter(|rate| *rate > 0);
        let first = given.next();
        if axes.iter().any(|it| it.0 == RATE) && given.any(|rate| Some(rate) != first) {
            warnings.push(
                "`rate` is that of the first `load` line; later lines keep their ratio to it"
                    .to_string(),
            );
        }
        warnings.sort_unstable();
        warnings.dedup();

        let seeds = (0..request.seeds).map(|nth| scenario.setup.seed.wrapping_add(nth)).collect();
        Ok(Plan {
            axis: axes.first().and_then(|(setting, _)| own_name(&scenario, setting)),
            settings: axes.into_iter().map(|(setting, _)| setting).collect(),
            seeds,
            points,
            warnings,
        })
    }

    /// The text of each run: all seeds of the first point, then of the second, and so on.
    pub fn texts(&self) -> Vec<String> {
        let place = HeadPlace { line: "seed", name: "" };
        let with_seed = |point: &Point, seed: &u64| {
            point.document.with_head(place, Some(&seed.to_string())).to_string()
        };
        let runs = self.points.iter().flat_map(|it| self.seeds.iter().map(move |seed| (it, seed)));
        runs.map(|(point, seed)| with_seed(point, seed)).collect()
    }
}

impl Point {
    fn with(&self, setting: &str, value: &str) -> Result<Point, String> {
        let in_context =
            |why: String| format!("with {}: {why}", quote(&format!("{setting}={value}")));
        let mut scenario = read(&self.document.to_string())?;
        let (document, value) = match setting {
            RATE => {
                let rate = read_rate(value).map_err(in_context)?;
                set_rate(&mut scenario, rate).map_err(in_context)?;
                (Document::parse(&scenario.to_text()), rate.to_string())
            }
            _ if let Some(place) = setting.split_once('.') => {
                set_part(&mut scenario, place, value);
                (Document::parse(&scenario.to_text()), value.to_string())
            }
            name => {
                let place = HeadPlace { line: scenario.entry.info.id, name };
                (self.document.with_head(place, Some(value)), value.to_string())
            }
        };
        read(&document.to_string()).map_err(in_context)?;
        Ok(Point { values: [&self.values[..], &[value]].concat(), document })
    }
}

fn read(text: &str) -> Result<Scenario, String> {
    let parsed = parse(text);
    let fault = || parsed.diagnostics.first().map(ToString::to_string).unwrap_or_default();
    parsed.scenario.ok_or_else(fault)
}

/// Reads `nodes=3,5` or `rate=100..500:100`.
fn read_axis(word: &str, known: &[String]) -> Result<(String, Vec<String>), String> {
    let known = &Vec::from_iter(known.iter().map(String::as_str));
    let (name, list) = word.split_once('=').ok_or_else(|| {
        format!("{} has no values; expected a setting such as `rate=100,200,400`", quote(word))
    })?;
    let setting = known
        .iter()
        .find(|it| **it == name.trim() || it.contains('.') && same_name(it, name.trim()))
        .ok_or_else(|| {
            let hint = nearest(name, known).map(|near| format!("did you mean `{near}`?"));
            let hint = hint.unwrap_or_else(|| format!("expected {}", one_of(known)));
            format!("{} is not a setting of this scenario; {hint}", quote(name))
        })?;

    let mut values: Vec<String> = Vec::new();
    for item in list.split(',').map(str::trim) {
        // Anything else could add further settings, a comment or a line to the text.
        let is_word = item.chars().all(|it| it.is_alphanumeric() || "._:/%-".contains(it));
        if item.is_empty() || !is_word {
            return Err(format!(
                "{} is not a value of `{setting}`; separate values by commas",
                quote(item)
            ));
        }
        if *setting == RATE && item.contains("..") {
            read_range(item)?;
        }
        for value in if item.contains(':') { read_range(item)? } else { vec![item.to_string()] } {
            if values.contains(&value) {
                return Err(format!("`{setting}` has the value {} twice", quote(&value)));
            }
            values.push(value);
        }
        if values.len() as u64 > MAX_RUNS {
            return Err(format!("`{setting}` has more than {MAX_RUNS} values"));
        }
    }
    Ok((setting.to_string(), values))
}

/// Reads `100..500:100`.
fn read_range(item: &str) -> Result<Vec<String>, String> {
    let numbers = || {
        let (range, step) = item.split_once(':')?;
        let (from, to) = range.split_once("..")?;
        Some((from.parse::<u64>().ok()?, to.parse::<u64>().ok()?, step.parse::<usize>().ok()?))
    };
    let (from, to, step) =
        numbers().filter(|(from, to, step)| from <= to && *step > 0).ok_or_else(|| {
            format!(
                "{} is not a range of whole numbers with a step, such as `100..500:100`",
                quote(item)
            )
        })?;
    Ok((from..=to).step_by(step).take(MAX_RUNS as usize + 1).map(|it| it.to_string()).collect())
}

fn read_rate(value: &str) -> Result<u32, String> {
    let rate = quantity::read_count(value).or_else(|| quantity::read_rate(value).ok());
    let rate = rate.and_then(|rate| u32::try_from(rate).ok());
    rate.filter(|rate| (1..=MAX_RATE).contains(rate))
        .ok_or_else(|| format!("expected 1 to {MAX_RATE} requests a second"))
}

/// Gives the first `load` line that rate, and scales the others with it. Without one, it adds one, late
/// enough for an election.
fn set_rate(scenario: &mut Scenario, rate: u32) -> Result<(), String> {
    let Some(first) = first_rate(scenario) else {
        let (moment, script) = (Moment { at: SECOND, slot: 0 }, &mut scenario.setup.script);
        let load = Scheduled { moment, action: Action::Load(Load::at(rate)), recorded: false };
        script.insert(script.partition_point(|it| it.moment <= moment), load);
        return Ok(());
    };
    for scheduled in &mut scenario.setup.script {
        if let Action::Load(load) = &mut scheduled.action {
            let scaled = (load.rate * rate).div_ceil(first);
            if scaled > MAX_RATE {
                return Err(format!(
                    "a later `load` would be {scaled}/s; the most is {MAX_RATE}/s"
                ));
            }
            load.rate = scaled;
        }
    }
    Ok(())
}

fn first_rate(scenario: &Scenario) -> Option<u32> {
    rates(scenario).find(|rate| *rate > 0)
}

/// The rate of each `load` line.
fn rates(scenario: &Scenario) -> impl Iterator<Item = u32> {
    scenario.setup.script.iter().filter_map(|scheduled| match scheduled.action {
        Action::Load(load) => Some(load.rate),
        _ => None,
    })
}

/// Checks that every run has requests, and that all together do not have too many.
fn check_requests(scenarios: &[Scenario], seeds: u64) -> Result<(), String> {
    let mut requests = 0;
    for scenario in scenarios {
        match Curve::expected_requests(&scenario.setup.script, scenario.until) {
            0 => {
                return Err(
                    "no request arrives before the end; add a `load` line, or sweep over `rate`"
                        .to_string(),
                );
            }
            expected => requests += expected * seeds,
        }
    }
    match requests {
        0..=MAX_REQUESTS => Ok(()),
        _ => Err(format!(
            "this sweep has about {requests} requests, and the most is {MAX_REQUESTS}; use fewer values or seeds, or an earlier `until`"
        )),
    }
}
