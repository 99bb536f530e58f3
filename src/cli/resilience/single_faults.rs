//! `interleave single-faults`: tries the loss of each node, part and region.

use clap::Args;
use serde_json::{Value, json};

use super::{Common, goals_as_json, link_of, title};
use crate::check::turns::finish;
use crate::cli::progress::Progress;
use crate::cli::{Out, Verdict, values};
use crate::formats::csv;
use crate::parallel;
use crate::scenario::diagnostic::{one_of, quote};
use crate::sim::region::same_name;
use interleave_analysis::resilience::{self, Baseline, Outcome, Question, Standing, Study};

const EXAMPLES: &str = "\
Exit: 1 if a goal breaks without a fault, or by one that is not allowed; 3 if a run is too large.

Examples:
  interleave single-faults design-start-web-app --csv | cut -d, -f2,5";

/// Crashes each node, part and region of a scenario in turn, and lists the losses that break a goal
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[command(flatten)]
    common: Common,
    /// A node, part or region whose loss may break a goal; can be repeated. A part includes its nodes
    #[arg(long, value_name = "NAME")]
    allow: Vec<String>,
}

/// One of the runs side by side, with its faults.
struct Answer {
    baseline: Baseline,
    outcomes: Vec<Outcome>,
}

/// Tries the faults on all processors.
pub fn run(Options { common, allow }: Options, out: &mut Out) -> Result<Verdict, String> {
    let study = common.study(Question::SingleFaults)?;
    let lanes: Vec<usize> = (0..study.titles.len()).collect();
    let progress = Progress::spinner();
    progress.describe(|| "Running without a fault".to_string());
    let baselines = parallel::map(&lanes, |lane| finish(Baseline::of(&study, *lane, &|_| {})));
    let baselines = baselines.into_iter().collect::<Result<Vec<_>, _>>()?;
    drop(progress);
    check_names(&allow, &baselines)?;

    let total = baselines.iter().map(|it| it.faults.len() as u64).sum();
    let (progress, mut answers) = (Progress::bar("Trying", total, "faults"), Vec::new());
    for baseline in baselines {
        let outcomes = parallel::map(&baseline.faults, |fault| {
            let outcome = finish(baseline.try_fault(&study, fault, &|_| {}));
            progress.advance();
            outcome
        });
        answers
            .push(Answer { baseline, outcomes: outcomes.into_iter().collect::<Result<_, _>>()? });
    }
    drop(progress);

    let is_allowed = |it: &Outcome| {
        let mut names = [&it.name].into_iter().chain(&it.part);
        names.any(|name| allow.iter().any(|allowed| same_name(allowed, name)))
    };
    match (common.csv, common.json) {
        (true, _) => out.text(&as_csv(&study, &answers)),
        (_, true) => out.json(&as_json(&study, &answers, &is_allowed)),
        _ => lanes.iter().for_each(|it| print(&study, *it, &answers[*it], &is_allowed, out)),
    }
    let has = |verdict| {
        answers
            .iter()
            .flat_map(|it| &it.outcomes)
            .any(|it| it.verdict == verdict && !is_allowed(it))
    };
    let is_broken = answers.iter().flat_map(|it| &it.baseline.goals).any(Standing::is_broken);
    if common.csv && is_broken {
        answers.iter().flat_map(|it| it.baseline.remarks()).for_each(|it| crate::cli::remark(&it));
    }
    Ok(match is_broken || has(resilience::Verdict::Breaks) {
        true => Verdict::Bad,
        false if has(resilience::Verdict::Undecided) => Verdict::Undecided,
        false => Verdict::Good,
    })
}

/// Refuses a name that no fault has, since a typing error would otherwise allow nothing in silence.
fn check_names(allow: &[String], baselines: &[Baseline]) -> Result<(), String> {
    let mut names: Vec<&str> =
        baselines.iter().flat_map(|it| &it.faults).flat_map(|it| it.names()).collect();
    names.sort_unstable();
    names.dedup();
    let is_unknown = |word: &&String| !names.iter().any(|name| same_name(name, word));
    match allow.iter().find(is_unknown).filter(|_| baselines.iter().all(|it| !it.faults.is_empty()))
    {
        Some(word) => {
            let message = format!("--allow: no fault is about {}", quote(word));
            Err(values::with_nearest(message, word, &names, &one_of(&names)))
        }
        None => Ok(()),
    }
}

type Allowed<'a> = &'a dyn Fn(&Outcome) -> bool;

fn print(study: &Study, lane: usize, answer: &Answer, is_allowed: Allowed<'_>, out: &mut Out) {
    if let Some(title) = title(study, lane) {
        out.line(format!("{}{title}:", if lane > 0 { "\n" } else { "" }));
    }
    out.line(Outcome::headline(&answer.outcomes));
    answer.baseline.remarks().iter().for_each(|remark| out.line(remark));
    let width = answer.outcomes.iter().map(|it| it.words.chars().count()).max().unwrap_or(0);
    for verdict in resilience::Verdict::ALL {
        for outcome in answer.outcomes.iter().filter(|it| it.verdict == verdict) {
            let is_survived = verdict == resilience::Verdict::Survived;
            let word = if is_allowed(outcome) && !is_survived { "allowed" } else { verdict.word() };
            out.line(
                format!("{word:<9} {:<width$}  {}", outcome.words, outcome.details()).trim_end(),
            );
            if let Some(link) = (!is_survived).then(|| link_of(&outcome.text)).flatten() {
                out.line(format!("{:<9} {link}", ""));
            }
        }
    }
}

fn as_json(study: &Study, answers: &[Answer], is_allowed: Allowed<'_>) -> Value {
    let fault = |it: &Outcome| {
        json!({
            "name": it.name,
            "part": it.part,
            "kind": it.kind,
            "fault": it.words,
            "verdict": it.verdict.word(),
            "allowed": is_allowed(it),
            "recovered": it.has_recovered,
            "remarks": it.remarks,
            "goals": goals_as_json(&it.goals),
            "text": it.text,
            "link": link_of(&it.text),
        })
    };
    let lanes = answers.iter().enumerate().map(|(lane, Answer { baseline, outcomes })| {
        json!({
            "title": title(study, lane),
            "at_us": baseline.at,
            "without_fault": goals_as_json(&baseline.goals),
            "faults": Vec::from_iter(outcomes.iter().map(fault)),
        })
    });
    json!({ "notes": study.notes, "warnings": study.warnings, "lanes": Vec::from_iter(lanes) })
}

fn as_csv(study: &Study, answers: &[Answer]) -> String {
    let head = ["run", "name", "kind", "fault", "verdict", "details", "link"];
    let rows = answers.iter().zip(&study.titles).flat_map(|(answer, title)| {
        answer.outcomes.iter().map(move |it| {
            let (details, link) = (it.details(), link_of(&it.text).unwrap_or_default());
            let cells =
                [&**title, &it.name, &it.kind, &it.words, it.verdict.word(), &details, &link];
            cells.map(csv::text).to_vec()
        })
    });
    csv::table(&Vec::from_iter([head.map(str::to_string).to_vec()].into_iter().chain(rows)))
}
