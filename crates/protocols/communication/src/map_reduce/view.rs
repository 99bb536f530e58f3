//! Cards, fields and panels.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::super::display::{durable, field, verbatim};
use super::coordinator::{Coordinator, Job};
use super::files::Files;
use super::info::{INPUT, SHUFFLE};
use super::message::{Pair, Task, show};
use super::worker::{Activity, Worker};
use super::{MapReduce, State};
use interleave_blocks::murmur::partition_of;
use interleave_blocks::phrases::counted;
use interleave_model::sort::SortShort;
use interleave_model::types::MILLISECOND;
use interleave_model::view::{
    Card, CardLine, Chip, Head, Icon, MatrixRow, NodeView, Panel, Spot, Tone, Unit, Value,
};

/// The most letters of a map task's words that fit at the head of its row.
const HEAD_MAX: usize = 16;
/// How many words or pairs a card shows.
const ITEMS_MAX: usize = 3;

pub(super) fn node(state: &State) -> NodeView {
    let view = |role, letter, tone, fields, panels| {
        let (headline, quorums) = Default::default();
        NodeView { role, letter, tone, generation: None, headline, fields, panels, quorums }
    };
    match state {
        State::Coordinator(Coordinator { job, .. }) => {
            let [(maps_done, _), (reduces_done, _)] = progress(job);
            let fields = vec![
                durable("job", job.number),
                durable("done", Value::Bool(job.is_done)),
                field("maps_done", maps_done),
                field("reduces_done", reduces_done),
                field("attempts", job.attempts),
                field("took", job.took.map_or(Value::None, Value::Duration)),
            ];
            view("master", 'M', Tone::Leading, fields, Vec::new())
        }
        State::Files(files) => {
            let fields = vec![
                durable("lines", files.lines().count() as u64),
                durable("total", files.lines().map(|(_, count)| count).sum::<u64>()),
                durable("unfinished_lines", files.unfinished().count() as u64),
            ];
            view("storage", 'S', Tone::Neutral, fields, vec![table("output", files.lines(), true)])
        }
        State::Worker(worker) => {
            let task = worker.attempt.filter(|_| is_busy(worker)).map(|it| it.task.into());
            let pairs = match &worker.activity {
                Activity::Reducing { groups, .. } => {
                    groups.iter().map(|it| it.1.len() as u64).sum()
                }
                _ => 0,
            };
            let fields = vec![
                field("task", task.unwrap_or(Value::None)),
                field("maps_held", worker.map_output.len() as u64),
                field("pairs", pairs),
            ];
            let output = table("map output", map_output(worker), false);
            view("worker", 'W', Tone::Following, fields, vec![output])
        }
    }
}

fn is_busy(worker: &Worker) -> bool {
    !matches!(worker.activity, Activity::Idle | Activity::Done)
}

fn map_output(worker: &Worker) -> impl Iterator<Item = &Pair> {
    worker.map_output.values().flat_map(|pairs| pairs.iter())
}

/// A row for each word. Several counts of one word stand side by side.
fn table<'a>(title: &'static str, pairs: impl Iterator<Item = &'a Pair>, durable: bool) -> Panel {
    let mut rows = BTreeMap::<String, Vec<String>>::new();
    pairs.for_each(|(word, count)| {
        rows.entry(word.to_string()).or_default().push(count.to_string())
    });
    let rows = rows.into_iter().map(|(word, counts)| (word, counts.join(", "))).collect();
    Panel::Table { title, rows, durable }
}

pub(super) fn card(state: &State) -> Card {
    match state {
        State::Coordinator(coordinator) => coordinator_card(coordinator),
        State::Files(files) => files_card(files),
        State::Worker(worker) => worker_card(worker),
    }
}

/// How many map tasks are finished and how many there are, and the same for the reduce tasks.
fn progress(job: &Job) -> [(u64, u64); 2] {
    [job.tasks.range(..Task::Reduce(0)), job.tasks.range(Task::Reduce(0)..)].map(|tasks| {
        let finished = tasks.clone().filter(|(_, worker)| worker.is_some());
        (finished.count() as u64, tasks.count() as u64)
    })
}

fn coordinator_card(coordinator: &Coordinator) -> Card {
    let job = &coordinator.job;
    let chip = match (*job.took, progress(job)) {
        (Some(us), _) => {
            let rounded = Unit::Time.show((us / MILLISECOND * MILLISECOND) as i64);
            Chip::new(format!("done in {rounded}"), Tone::Settled)
        }
        (_, [(done, all), _]) if done < all => Chip::tentative(format!("{done} of {all} mapped")),
        (_, [_, (done, all)]) => Chip::tentative(format!("{done} of {all} reduced")),
    };
    let [(done, all), _] = progress(job);
    let tone = if done < all { Tone::Trying } else { Tone::Settled };
    let maps = CardLine::Value(Chip::new(format!("{done} of {all} mapped"), tone));
    let backup = match job.tasks.keys().find(|task| coordinator.running(**task).count() > 1) {
        Some(task) => CardLine::Text(format!("{task} runs twice"), Tone::Trying),
        None => CardLine::Text("no backup runs".to_string(), Tone::Neutral),
    };
    let card = Card::new(Icon::Hub, "", Tone::Leading).about("progress").value(chip);
    card.on_request("maps", maps).on_request("backup", backup)
}

/// The first few items, and the number of the others.
fn first_few(items: impl Iterator<Item = String>) -> String {
    let items: Vec<String> = items.collect();
    let shown = items[..items.len().min(ITEMS_MAX)].join(", ");
    match items.len().saturating_sub(ITEMS_MAX) {
        0 => shown,
        others => format!("{shown} and {others}\u{a0}more"),
    }
}

/// A line break must not part a word from its count.
fn unbroken(pair: &Pair) -> String {
    show(pair).replace(' ', "\u{a0}")
}

/// The most frequent words come first.
fn files_card(files: &Files) -> Card {
    let mut lines: Vec<&Pair> = files.lines().collect();
    lines.sort_short_by_key(|(word, count)| (Reverse(*count), word));
    let card = Card::new(Icon::Store, counted(lines.len() as u64, "line"), Tone::Neutral);
    let sum: u64 = lines.iter().map(|pair| pair.1).sum();
    let sum = CardLine::Value(Chip::new(format!("sum: {sum}"), Tone::Neutral));
    let card = card.on_request("sum", sum).on_request("doubled", doubled(files));
    let card = card.on_request("private", private(files)).about("output");
    match lines.is_empty() {
        true => card.text("no output yet", Tone::Neutral),
        false => card.text(first_few(lines.into_iter().map(unbroken)), Tone::Settled),
    }
}

/// The lines of the files that are not yet renamed.
fn private(files: &Files) -> CardLine {
    let lines = first_few(files.unfinished().map(unbroken));
    match lines.is_empty() {
        true => CardLine::Text("no private file".to_string(), Tone::Neutral),
        false => CardLine::Text(format!("private: {lines}"), Tone::Trying),
    }
}

/// The words that have more than one line in the output.
fn doubled(files: &Files) -> CardLine {
    let mut lines = BTreeMap::<&str, u64>::new();
    for (word, _) in files.lines() {
        *lines.entry(&**word).or_default() += 1;
    }
    lines.retain(|_, count| *count > 1);
    if lines.is_empty() {
        return CardLine::Text("no word twice".to_string(), Tone::Neutral);
    }
    let words = first_few(lines.into_keys().map(verbatim));
    CardLine::Text(format!("twice: {words}"), Tone::Violated)
}

fn worker_card(worker: &Worker) -> Card {
    let card = match worker.attempt.filter(|_| is_busy(worker)) {
        Some(attempt) => Card::new(Icon::Server, attempt.task.to_string(), Tone::Trying),
        None => Card::new(Icon::Server, "idle", Tone::Following),
    };
    let text = match &worker.activity {
        Activity::Mapping(words) => first_few(words.iter().map(|word| verbatim(word))),
        Activity::Shuffling(sources) => {
            let fetched = sources.iter().filter(|source| source.pairs.is_some()).count();
            format!("fetched {fetched} of {}", sources.len())
        }
        Activity::Reducing { groups, written } => match groups.get(*written) {
            Some((word, counts)) => {
                format!("{}: {}", verbatim(word), counted(counts.len() as u64, "pair"))
            }
            None => "renames its file".to_string(),
        },
        Activity::Idle | Activity::Done if worker.map_output.is_empty() => "no pairs".to_string(),
        Activity::Idle | Activity::Done => first_few(map_output(worker).map(unbroken)),
    };
    card.about("work").text(text, Tone::Neutral)
}

impl MapReduce {
    pub(super) fn input_panel(&self, job: &Job) -> Panel {
        let row = |map| (Task::Map(map).to_string(), verbatim(&self.split(job, map).join(" ")));
        Panel::Table { title: INPUT, rows: (0..self.maps).map(row).collect(), durable: true }
    }

    /// A row for each map task with its pairs for each reduce task, and below them the output files.
    pub(super) fn shuffle_panel(&self, job: &Job, files: &Files) -> Panel {
        let row = |index: u32, head: String, pairs: &[Pair], tone| {
            let spots = (0..self.reduces).map(|reduce| {
                let share = pairs.iter().filter(|it| partition_of(&it.0, self.reduces) == reduce);
                let label = share.map(unbroken).collect::<Vec<_>>().join(", ");
                let id = (index * self.reduces + reduce).into();
                (!label.is_empty()).then(|| Spot::new(id, label).tone(tone))
            });
            MatrixRow { head: Head::new(head), spots: spots.collect(), marks: Vec::new() }
        };
        let maps = (0..self.maps).map(|map| {
            let (task, words) = (Task::Map(map), self.split(job, map));
            let text = words.join(" ");
            let fits = (1..=HEAD_MAX).contains(&text.chars().count());
            let is_done = matches!(job.tasks.get(&task), Some(Some(_)));
            let pairs = self.map(if is_done { words } else { &[] });
            row(
                map,
                if fits { format!("“{}”", verbatim(&text)) } else { task.to_string() },
                &pairs,
                Tone::Neutral,
            )
        });
        let lines: Vec<Pair> = files.lines().cloned().collect();
        let rows = maps.chain([row(self.maps, "output".to_string(), &lines, Tone::Settled)]);
        let columns = (0..self.reduces).map(|it| Head::new(Task::Reduce(it).to_string())).collect();
        Panel::Matrix { title: SHUFFLE, columns, rows: rows.collect(), durable: false }
    }
}
