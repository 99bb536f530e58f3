//! A running design in a few figures and sentences. Under load, no single event says how it is doing.

use super::is_line;
use super::model::Kind;
use super::settings::{REQUEST_SETTINGS, call_settings};
use interleave_model::types::NodeId;
use interleave_model::view::{Icon, Stack, Tone, Value};
use interleave_sim::meter::Metric;
use interleave_sim::quantity;
use interleave_sim::request::duration;
use interleave_sim::session::{Session, Setup};

/// The most names or changes that a sentence lists.
const LISTED: usize = 3;

/// The name and the value of each figure by which designs are compared.
pub type Figures = [(&'static str, String); 4];

/// The figures of the run so far.
pub fn figures(run: &dyn Session) -> Figures {
    let meter = run.truth().and_then(|truth| truth.meter());
    let failed = meter.map(|it| show_share(it.share(Metric::Errors, false, run.now())));
    let p99 = meter.and_then(|it| it.total(Metric::Percentile(99))).map(duration);
    let [stale, machines] =
        ["stale_reads", "machines"].map(|it| Some(of_users(run, it).to_string()));
    [("failed", failed), ("p99", p99), ("stale reads", stale), ("machines", machines)]
        .map(|(name, value)| (name, value.unwrap_or_else(|| "–".to_string())))
}

/// Writes parts per million as `0.41 %`. It cuts off after three digits, so a share below a goal's bound
/// does not read as that bound.
pub fn show_share(ppm: u64) -> String {
    let unit = 10u64.pow(ppm.checked_ilog10().unwrap_or(0).saturating_sub(2));
    quantity::show_share((ppm / unit * unit) as u32).replace('%', " %")
}

/// Says how a design is doing now or, of two side by side, how they differ.
pub fn status(run: &dyn Session) -> String {
    match run.beside() {
        Some(other) if run.lane() == 0 => comparison(run, other),
        Some(other) => comparison(other, run),
        None => health(run),
    }
}

fn health(run: &dyn Session) -> String {
    let (stacks, mut sentences) = (run.board().stacks, Vec::new());
    let mut tell = |words: &str, applies: &dyn Fn(&Stack) -> bool| {
        // The first stack is that of the users.
        let parts = stacks.iter().skip(1).filter(|stack| applies(stack));
        let mut names = Vec::from_iter(parts.map(|stack| stack.name.clone()));
        names.dedup();
        sentences.extend((!names.is_empty()).then(|| format!("{words} {}.", list(names))));
    };
    let has_queue =
        |node: &NodeId| run.truth().and_then(|it| it.usage(*node)).is_some_and(|it| it.queue > 0);
    tell("Requests pile up at", &|it| it.card.tone == Tone::Violated);
    tell("Messages pile up at", &|it| {
        (it.card.icon, it.card.tone) == (Icon::Queue, Tone::Trying)
            && it.nodes.iter().any(has_queue)
    });
    let recent = run.truth().map(|truth| truth.recent());
    sentences.extend(recent.and_then(|recent| match (recent.answered, recent.errors) {
        (0, 0) => None,
        (_, 0) => Some("No request has failed in the last second.".to_string()),
        (0, _) => Some("All requests fail.".to_string()),
        (answered, errors) if errors > answered => Some("Most requests fail.".to_string()),
        _ => Some("Some requests fail.".to_string()),
    }));
    if of_users(run, "stale_reads") > 0 {
        sentences.push("Some reads were stale: they missed their user's own write.".to_string());
    }
    sentences.join(" ")
}

fn comparison(first: &dyn Session, second: &dyn Session) -> String {
    let changes = changes(first.setup(), second.setup());
    let pairs = figures(first).into_iter().zip(figures(second)).filter(|(old, new)| old != new);
    let effects =
        Vec::from_iter(pairs.map(|((name, old), (_, new))| format!("{name} {old} → {new}")));
    match (changes.is_empty(), effects.is_empty()) {
        (true, true) => {
            "Both designs are the same so far. An edit changes only the selected one.".into()
        }
        (true, false) => format!("The same parts: {}.", effects.join(", ")),
        (false, true) => format!("{}: no effect so far.", list(changes)),
        (false, false) => format!("{}: {}.", list(changes), effects.join(", ")),
    }
}

/// What the second design has instead of the first: `App replicas 3 → 4`, `Cache added`.
fn changes(first: &Setup, second: &Setup) -> Vec<String> {
    let [mut old, new] = [first, second].map(|setup| {
        Vec::from_iter(setup.given.iter().map(|(_, words)| &words[..]).filter(|it| is_line(it)))
    });
    let subject = |line: &[String]| match line {
        [first, caller, _, callee, ..] if first == "call" => format!("{caller}'s call to {callee}"),
        _ => line[1].clone(),
    };
    let mut changes = Vec::new();
    for line in new {
        let name = subject(line);
        let Some(place) = old.iter().position(|it| it[0] == line[0] && subject(it) == name) else {
            changes.push(format!("{name} added"));
            continue;
        };
        let before = old.remove(place);
        let settings = match Kind::ALL.into_iter().find(|kind| kind.word() == line[0]) {
            Some(kind) => kind.settings(),
            None if line[0] == "request" => REQUEST_SETTINGS.to_vec(),
            None => call_settings(),
        };
        for setting in settings {
            let [was, is] = [before, line].map(|words| {
                let mut given = words.iter().filter_map(|word| word.split_once('='));
                let own = given.find(|(name, _)| name.eq_ignore_ascii_case(setting.name));
                Some(own.map_or(setting.default, |it| it.1))
                    .filter(|it| !it.is_empty())
                    .map_or("–".to_string(), |it| setting.usual(it))
            });
            changes.extend((was != is).then(|| format!("{name} {} {was} → {is}", setting.name)));
        }
    }
    changes.extend(old.into_iter().map(|line| format!("{} removed", subject(line))));
    changes
}

fn list(mut items: Vec<String>) -> String {
    let more = items.split_off(items.len().min(LISTED)).len();
    items.extend((more > 0).then(|| format!("and {more} more")));
    items.join(", ")
}

fn of_users(run: &dyn Session, field: &str) -> i64 {
    match run.node(NodeId(0)).view.field(field).map(|it| &it.value) {
        Some(Value::Int(count)) => *count,
        _ => 0,
    }
}
