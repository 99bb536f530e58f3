//! `interleave single-faults`: tries the loss of each node, part, region and link, and slow replicas.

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
use interleave_analysis::resilience::{self, Baseline, Fault, Outcome, Question, Standing, Study};

const EXAMPLES: &str = "\
The faults are crashes, slow replicas and cuts between regions. The exit code is 1 if a goal breaks
without a fault, or after a fault that `--allow` and `--allow-whole` do not cover. The exit code is
3 if a run exceeds a limit, or a goal is too close to call.

Example:
  interleave single-faults design-start-web-app --csv | cut -d, -f2,5";

/// Try one fault at a time, and list the faults that break a goal
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[command(flatten)]
    common: Common,
    /// Do not fail if a fault of this node, part or region breaks a goal. Naming a part also
    /// allows faults of its nodes. Can be repeated
    #[arg(long, value_name = "NAME")]
    allow: Vec<String>,
    /// Do not fail if losing all replicas of this part breaks a goal. The design must still survive
    /// the loss of one replica. Can be repeated
    #[arg(long, value_name = "PART")]
    allow_whole: Vec<String>,
}

/// One of the runs side by side, with its faults.
struct Answer {
    baseline: Baseline,
    outcomes: Vec<Outcome>,
    /// For each outcome, true if it may break a goal.
    allowed: Vec<bool>,
}

impl Answer {
    fn all(&self) -> impl Iterator<Item = (&Outcome, bool)> {
        self.outcomes.iter().zip(self.allowed.iter().copied())
    }
}

/// Tries the faults on all processors.
pub fn run(
    Options { common, allow, allow_whole }: Options,
    out: &mut Out,
) -> Result<Verdict, String> {
    let study = common.study(Question::SingleFaults)?;
    let lanes: Vec<usize> = (0..study.titles.len()).collect();
    let progress = Progress::spinner();
    progress.describe(|| "Running without a fault".to_string());
    let baselines = parallel::map(&lanes, |lane| finish(Baseline::of(&study, *lane, &|_| {})));
    let baselines = baselines.into_iter().collect::<Result<Vec<_>, _>>()?;
    drop(progress);
    let faults = || baselines.iter().flat_map(|it| &it.faults);
    if baselines.iter().all(|it| !it.faults.is_empty()) {
        let (names, parts) =
            (faults().flat_map(Fault::names), faults().filter_map(Fault::whole_part));
        check_names("--allow: no fault is about", &allow, names.collect())?;
        check_names("--allow-whole: no part is named", &allow_whole, parts.collect())?;
    }
    let is_allowed = |fault: &Fault| {
        let is_among = |names: &[String], name: &str| names.iter().any(|it| same_name(it, name));
        fault.names().any(|name| is_among(&allow, name))
            || fault.whole_part().is_some_and(|part| is_among(&allow_whole, part))
    };

    let total = baselines.iter().map(|it| it.faults.len() as u64).sum();
    let (progress, mut answers) = (Progress::bar("Trying", total, "faults"), Vec::new());
    for baseline in baselines {
        let outcomes = parallel::map(&baseline.faults, |fault| {
            let outcome = finish(baseline.try_fault(&study, fault, &|_| {}));
            progress.advance();
            outcome
        });
        let outcomes = outcomes.into_iter().collect::<Result<_, _>>()?;
        let allowed = baseline.faults.iter().map(is_allowed).collect();
        answers.push(Answer { baseline, outcomes, allowed });
    }
    drop(progress);

    match (common.csv, common.json) {
        (true, _) => out.text(&as_csv(&study, &answers)),
        (_, true) => out.json(&as_json(&study, &answers)),
        _ => lanes.iter().for_each(|it| print(&study, *it, &answers[*it], out)),
    }
    let has = |verdict| {
        let mut all = answers.iter().flat_map(Answer::all);
        all.any(|(it, is_allowed)| it.verdict == verdict && !is_allowed)
    };
    let is_broken = answers.iter().flat_map(|it| &it.baseline.goals).any(Standing::is_broken);
    let is_open = answers.iter().any(|it| it.baseline.doubt.is_some());
    if common.csv && (is_broken || is_open) {
        answers.iter().flat_map(|it| it.baseline.remarks()).for_each(|it| crate::cli::remark(&it));
    }
    Ok(match is_broken || has(resilience::Verdict::Breaks) {
        true => Verdict::Bad,
        false if is_open || has(resilience::Verdict::Undecided) => Verdict::Undecided,
        false => Verdict::Good,
    })
}

/// Refuses a name that no fault has, since a typing error would otherwise allow nothing in silence.
fn check_names(complaint: &str, allow: &[String], mut names: Vec<&str>) -> Result<(), String> {
    names.sort_unstable();
    names.dedup();
    let is_unknown = |word: &&String| !names.iter().any(|name| same_name(name, word));
    match allow.iter().find(is_unknown) {
        Some(word) => {
            let message = format!("{complaint} {}", quote(word));
            Err(values::with_nearest(message, word, &names, &one_of(&names)))
        }
        None => Ok(()),
    }
}

fn print(study: &Study, lane: usize, answer: &Answer, out: &mut Out) {
    if let Some(title) = title(study, lane) {
        out.line(format!("{}{title}:", if lane > 0 { "\n" } else { "" }));
    }
    out.line(Outcome::headline(&answer.outcomes));
    answer.baseline.remarks().iter().for_each(|remark| out.line(remark));
    let width = answer.outcomes.iter().map(|it| it.words.chars().count()).max().unwrap_or(0);
    for verdict in resilience::Verdict::ALL {
        for (outcome, is_allowed) in answer.all().filter(|(it, _)| it.verdict == verdict) {
            let is_survived = verdict == resilience::Verdict::Survived;
            let word = if is_allowed && !is_survived { "allowed" } else { verdict.word() };
            out.line(
                format!("{word:<9} {:<width$}  {}", outcome.words, outcome.details()).trim_end(),
            );
            if let Some(link) = (!is_survived).then(|| link_of(&outcome.text)).flatten() {
                out.line(format!("{:<9} {link}", ""));
            }
        }
    }
}

fn as_json(study: &Study, answers: &[Answer]) -> Value {
    let fault = |(it, is_allowed): (&Outcome, bool)| {
        json!({
            "name": it.name,
            "part": it.part,
            "kind": it.kind,
            "fault": it.words,
            "verdict": it.verdict.word(),
            "doubt": it.doubt,
            "allowed": is_allowed,
            "recovered": it.has_recovered,
            "aftermath": it.aftermath,
            "fails_at_us": it.fails_at,
            "remarks": it.remarks,
            "goals": goals_as_json(&it.goals),
            "text": it.text,
            "link": link_of(&it.text),
        })
    };
    let lanes = answers.iter().enumerate().map(|(lane, answer)| {
        json!({
            "title": title(study, lane),
            "at_us": answer.baseline.at,
            "doubt": answer.baseline.doubt,
            "without_fault": goals_as_json(&answer.baseline.goals),
            "faults": Vec::from_iter(answer.all().map(fault)),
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
