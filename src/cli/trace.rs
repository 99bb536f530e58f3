//! `interleave trace`: shows one request of a design with all its waits.

use std::fs;

use clap::Args;

use super::draw::{self, ThemeName};
use super::{Out, Verdict, input, progress, values};
use crate::draw::request::figure;
use crate::formats;
use crate::scenario::run::advance;
use crate::scenario::units;
use crate::sim::request::{Pick, Tracer};
use crate::sim::session::Watch;
use crate::types::Time;

const EXAMPLES: &str = "\
Examples:
  interleave trace design-start-web-app
  interleave trace design-start-web-app --request typical --at 2s --json
  interleave trace design-start-web-app --request 120 --output request.svg";

/// Show the path of one request through a design, and where it waited
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[arg(help = values::SCENARIO)]
    scenario: String,
    /// The request to show: `slowest`, `typical` (median latency), a percentile such as `p99`,
    /// `failed` (the last failure), `stale` (the last stale read), `latest`, or the number of a
    /// request
    #[arg(long, value_name = "WHICH", value_parser = read_pick, default_value = "slowest")]
    request: Pick,
    /// Consider only the requests up to this time [default: the time in the link, or else the end
    /// of the run]
    #[arg(long, value_name = "T", value_parser = units::read_time)]
    at: Option<Time>,
    /// If the scenario compares two runs, apply `--request` to the second run instead of the first.
    /// The output shows the chosen request in both runs
    #[arg(long)]
    second: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
    /// Also write a picture of the trace to this file
    #[arg(long, value_name = "FILE.svg|.png")]
    pub output: Option<String>,
    /// The width of the picture in pixels
    #[arg(long, value_name = "W", value_parser = values::positive, default_value_t = 720, requires = "output")]
    width: u64,
    /// The colour theme of the picture
    #[arg(
        long,
        value_name = "light|dark|print",
        default_value = "light",
        hide_possible_values = true,
        requires = "output"
    )]
    theme: ThemeName,
}

fn read_pick(word: &str) -> Result<Pick, &'static str> {
    let percent = word.strip_prefix('p').and_then(|it| it.parse().ok());
    Ok(match (word, percent) {
        ("slowest", _) => Pick::SLOWEST,
        ("typical", _) => Pick::TYPICAL,
        ("failed", _) => Pick::Failed,
        ("stale", _) => Pick::Stale,
        ("latest", _) => Pick::Latest,
        (_, Some(percent @ 1..=100)) => Pick::Percentile(percent),
        _ => Pick::Number(values::positive(word).map_err(|_| {
            "expected `slowest`, `typical`, `p1` to `p100`, `failed`, `stale`, `latest` or a number from 1"
        })?),
    })
}

/// Runs the scenario to choose the request, and again to follow it.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let width = draw::side("width", options.width)?;
    let input = input::load(&options.scenario)?;
    input.warn();
    let scenario = &input.scenario;
    if let Some(other) = scenario.lanes().find(|lane| !lane.entry.is_composed()) {
        let id = other.entry.info.id;
        return Err(format!(
            "only the requests of a design have traces, and this is a run of `{id}`"
        ));
    }
    if options.second && scenario.beside.is_none() {
        return Err("`--second` needs two runs, and the scenario has no `beside` line".to_string());
    }

    let progress = progress::Progress::spinner();
    let at = options.at.or(input.position.map(|it| it.at).filter(|at| *at > 0));
    let at = at.unwrap_or(scenario.until);
    let mut chooser = scenario.start_lane(options.second.into(), Watch::RAW)?;
    if !matches!(options.request, Pick::Number(_)) {
        progress.describe(|| "Choosing the request".to_string());
        advance(&mut *chooser, at).map_err(|why| format!("the run was ended early: {why}"))?;
    }
    let number = options.request.number(&*chooser)?;

    progress.describe(|| format!("Following request {number}"));
    let mut traces = Vec::new();
    for (run, title) in scenario.start_lanes(Watch::RAW)?.iter().zip(scenario.lane_titles()) {
        let title = if scenario.beside.is_some() { title } else { String::new() };
        traces.push((title, Tracer::new(&**run, number, at.max(scenario.until))?.finish()?));
    }
    drop(progress);

    if let Some(path) = &options.output {
        let (drawing, theme) = (figure(&traces, width), options.theme.into());
        let file = match path.rsplit_once('.') {
            Some((_, "svg")) => crate::draw::svg::write(&drawing, theme).into_bytes(),
            Some((_, "png")) => {
                draw::warn_of_missing_letters([&drawing]);
                crate::raster::png(&drawing, theme, 2.0)?
            }
            _ => return Err(format!("{path}: expected a name that ends with .svg or .png")),
        };
        fs::write(path, file).map_err(|why| format!("{path}: {why}"))?;
    }
    match options.json {
        true => out.json(&formats::request::json(&traces)),
        false => out.text(&formats::request::text(&traces)),
    }
    Ok(Verdict::Good)
}
