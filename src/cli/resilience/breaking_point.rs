//! `interleave breaking-point`: searches the highest rate that keeps the goals.

use clap::Args;
use serde_json::{Value, json};

use super::{Common, goals_as_json, link_of, title};
use crate::check::turns::finish;
use crate::cli::progress::Progress;
use crate::cli::{Out, Verdict, remark};
use crate::formats::csv;
use crate::parallel;
use crate::sim::load::MAX_RATE;
use crate::sim::quantity::{read_count, read_rate};
use interleave_analysis::resilience::{
    self, BreakingPoint, Limit, Question, Standing, Study, Tried, show_rate,
};

const EXAMPLES: &str = "\
The output also names the bottleneck. The exit code is 1 if the goals fail at every rate, or at the
rate of `--require`. The exit code is 3 if the runs cannot tell whether that rate holds: chance decides
there, or it is too high to simulate for long enough.

Examples:
  interleave breaking-point design-start-web-app --estimate
  interleave breaking-point design-start-payments --require 150 --json";

/// Find the highest request rate at which a scenario meets its goals
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[command(flatten)]
    common: Common,
    /// Fail unless the goals hold at this many requests per second
    #[arg(long, value_name = "RATE", value_parser = rate)]
    require: Option<u32>,
    /// Stop after a quick estimate from short runs with one seed
    #[arg(long)]
    estimate: bool,
}

/// The answer for one of the runs side by side.
struct Answer {
    estimate: Limit,
    found: BreakingPoint,
}

/// Searches the limit of each run, two side by side at the same time.
pub fn run(
    Options { common, require, estimate }: Options,
    out: &mut Out,
) -> Result<Verdict, String> {
    let study = common.study(Question::BreakingPoint)?;
    let lanes: Vec<usize> = (0..study.titles.len()).collect();
    let answers = parallel::map(&lanes, |lane| answer(&study, *lane, require, estimate));
    let answers = answers.into_iter().collect::<Result<Vec<_>, _>>()?;

    match (common.csv, common.json) {
        (true, _) => out.text(&as_csv(&study, &answers)),
        (_, true) => out.json(&as_json(&study, &answers, require)),
        _ => {
            lanes.iter().for_each(|lane| print(&study, *lane, &answers[*lane].found, require, out))
        }
    }
    let verdicts: Vec<_> = answers.iter().map(|it| it.found.limit.meets(require)).collect();
    Ok(match () {
        () if verdicts.contains(&Some(false)) => Verdict::Bad,
        () if verdicts.contains(&None) && require.is_some() => Verdict::Undecided,
        () => Verdict::Good,
    })
}

fn answer(
    study: &Study,
    lane: usize,
    require: Option<u32>,
    is_quick: bool,
) -> Result<Answer, String> {
    let progress = Progress::spinner();
    let report = |it: resilience::Progress| progress.describe(|| it.doing);
    let mut found = finish(BreakingPoint::estimate(study, lane, require, &report))?;
    let estimate = found.limit.clone();
    if !is_quick {
        let of = title(study, lane).map_or(String::new(), |it| format!(" for {it}"));
        let rate = estimate.rate().map_or("no rate keeps the goals".to_string(), show_rate);
        remark(&format!("note: First estimate{of}: {rate}. Longer runs now check it."));
        found = finish(found.confirmed(study, lane, require, &report))?;
    }
    Ok(Answer { estimate, found })
}

fn rate(word: &str) -> Result<u32, String> {
    let rate = read_count(word).or_else(|| read_rate(&word.to_ascii_lowercase()).ok());
    rate.and_then(|rate| u32::try_from(rate).ok())
        .filter(|rate| (1..=MAX_RATE).contains(rate))
        .ok_or_else(|| format!("expected 1 to {MAX_RATE} requests a second"))
}

fn print(study: &Study, lane: usize, answer: &BreakingPoint, require: Option<u32>, out: &mut Out) {
    if let Some(title) = title(study, lane) {
        out.line(format!("{}{title}:", if lane > 0 { "\n" } else { "" }));
    }
    print_limit(&answer.limit, "goals", out);
    if let Some(others) = &answer.others {
        out.line("");
        print_limit(others, "other goals", out);
    }
    if let Some(rate) = require.map(show_rate) {
        out.line(match answer.limit.meets(require) {
            Some(true) => format!("ok: the goals hold at the required {rate}"),
            Some(false) => format!("failed: the goals do not hold at the required {rate}"),
            None => format!("undecided: cannot tell whether the goals hold at the required {rate}"),
        });
    }
}

fn print_limit(limit: &Limit, goals: &str, out: &mut Out) {
    out.line(limit.headline(goals));
    out.line(limit.method());
    limit.cause.iter().map(|it| &it.words).chain(&limit.remarks).for_each(|it| out.line(it));
    for tried in limit.holds.iter().chain(&limit.breaks) {
        out.line(format!("At {}:", show_rate(tried.rate)));
        tried.goals.iter().for_each(|it| out.line(format!("  {} {}", it.sign(), it.words())));
        link_of(&tried.text).into_iter().for_each(|link| out.line(format!("  {link}")));
    }
}

fn as_json(study: &Study, answers: &[Answer], require: Option<u32>) -> Value {
    let tried = |it: &Tried| {
        let (goals, link) = (goals_as_json(&it.goals), link_of(&it.text));
        json!({ "rate": it.rate, "goals": goals, "fails_at_us": it.fails_at, "text": it.text, "link": link })
    };
    let limit = |it: &Limit| {
        let (holds, breaks) = (it.holds.as_ref().map(tried), it.breaks.as_ref().map(tried));
        json!({
            "holds": holds,
            "breaks": breaks,
            "range": it.range,
            "cause": it.cause,
            "remarks": it.remarks,
            "runs": it.runs,
            "measured": it.measured,
        })
    };
    let lanes = answers.iter().enumerate().map(|(lane, Answer { estimate, found: answer })| {
        let mut object = limit(&answer.limit);
        object["title"] = json!(title(study, lane));
        object["estimate"] = json!(estimate.rate());
        object["passed"] = json!(answer.limit.meets(require));
        object["other_goals"] = json!(answer.others.as_ref().map(limit));
        object
    });
    let (Study { notes, warnings, .. }, lanes) = (study, Vec::from_iter(lanes));
    json!({ "notes": notes, "warnings": warnings, "required": require, "lanes": lanes })
}

fn as_csv(study: &Study, answers: &[Answer]) -> String {
    let head = [
        "run",
        "holds_per_s",
        "breaks_per_s",
        "broken",
        "cause",
        "part",
        "explanation",
        "estimate_per_s",
        "margin_percent",
        "range_to_per_s",
    ];
    let rows = answers.iter().zip(&study.titles).map(|(Answer { estimate, found }, title)| {
        let limit = &found.limit;
        let rate = |it: &Option<Tried>| it.as_ref().map_or(String::new(), |it| it.rate.to_string());
        let broken = limit.breaks.iter().flat_map(|it| &it.goals).filter(|it| it.is_broken());
        let broken = Vec::from_iter(broken.map(Standing::words)).join("; ");
        let (kind, part, words) = match &limit.cause {
            Some(cause) => (&*cause.kind, cause.part.as_deref().unwrap_or(""), &*cause.words),
            None => ("", "", ""),
        };
        let mut row = vec![csv::text(title), rate(&limit.holds), rate(&limit.breaks)];
        row.extend([&*broken, kind, part, words].map(csv::text));
        row.push(rate(&estimate.holds));
        row.push(limit.measured.as_ref().map_or(String::new(), |it| it.margin_percent.to_string()));
        row.push(limit.range.and_then(|it| it.to).map_or(String::new(), |it| it.to_string()));
        row
    });
    csv::table(&Vec::from_iter([head.map(str::to_string).to_vec()].into_iter().chain(rows)))
}
