//! `interleave sweep`: runs a scenario over values and seeds, and compares what users get.

use std::fs;

use clap::Args;
use serde_json::{Map, Value, json};

use super::progress::Progress;
use super::{Out, Verdict, input, remark, values};
use crate::check::turns::finish;
use crate::draw::{Theme, svg};
use crate::scenario::diagnostic::{one_of, quote};
use crate::{parallel, raster};
use interleave_analysis::sweep::{FIGURES, Plan, Report, Request, measure};

const EXAMPLES: &str = "\
Examples:
  interleave sweep balancing-hot-key --over rate=50..250:100 --over nodes=5,7 --plot p99.svg
  interleave sweep balancing-first --over policy=random,two_choices --figure mean --csv";

/// Run a scenario with different rates or parameters, and compare the results
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[arg(help = values::SCENARIO)]
    scenario: String,
    /// A setting and its values, such as `nodes=3,5` or `rate=100..500:100` (from 100 to 500 in
    /// steps of 100). The setting is `rate`, `nodes`, `clients`, a parameter of the protocol, or a
    /// setting of a design such as `App.replicas`. Can be repeated
    #[arg(long, value_name = "SETTING=VALUES")]
    over: Vec<String>,
    /// The number of runs for each combination of values, each with a different seed
    #[arg(long, value_name = "N", value_parser = values::positive, default_value_t = 5)]
    seeds: u64,
    /// The metric to plot: `answered` (requests per second), `errors` (per cent), a latency
    /// (`mean`, `p50`, `p99` or `max`), `busy` (utilization of the busiest server), `lost`
    /// (messages dropped at full queues per second) or `backlog` (longest wait for bandwidth)
    #[arg(long, value_name = "NAME", default_value = "p99")]
    figure: String,
    /// Also write a plot of the metric. The first `--over` setting is the horizontal axis
    #[arg(long, value_name = "FILE.svg|.png")]
    pub plot: Option<String>,
    /// Print CSV, with a row for each run
    #[arg(long)]
    csv: bool,
    /// Print JSON with the result of each run
    #[arg(long)]
    json: bool,
}

/// Runs a sweep on all processors. It fails if a run was ended early or has violated a property.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let figure = figure(&options.figure)?;
    if options.csv && options.json {
        return Err("a sweep is written in one format; leave out `--csv` or `--json`".to_string());
    }
    if let Some(path) =
        options.plot.as_ref().filter(|it| !it.ends_with(".svg") && !it.ends_with(".png"))
    {
        return Err(format!("{path}: expected a name that ends with .svg or .png"));
    }
    let text = input::load(&options.scenario)?.scenario.document.to_string();
    let plan = Plan::new(&Request { text, over: options.over, seeds: options.seeds })?;
    plan.warnings.iter().for_each(|warning| remark(&format!("warning: {warning}")));

    let texts = plan.texts();
    let progress = Progress::bar("Sweeping", texts.len() as u64, "runs");
    let runs = parallel::map(&texts, |text| {
        let figures = finish(measure(text));
        progress.advance();
        figures
    });
    drop(progress);

    let report = Report { plan: &plan, runs: &runs };
    match (options.csv, options.json) {
        (true, _) => out.text(&report.csv()),
        (_, true) => out.json(&as_json(report)),
        _ => print_table(&report.table(figure), out),
    }
    let problems = report.problems();
    problems.iter().for_each(|problem| remark(problem));
    if let Some(path) = &options.plot {
        let drawing = report.drawing(figure);
        let file = match path.ends_with(".png") {
            true => raster::png(&drawing, Theme::Light, 2.0)?,
            false => svg::write(&drawing, Theme::Light).into_bytes(),
        };
        fs::write(path, file).map_err(|why| format!("{path}: {why}"))?;
    }
    Ok(if problems.is_empty() { Verdict::Good } else { Verdict::Bad })
}

/// The place of a figure in [`FIGURES`].
fn figure(word: &str) -> Result<usize, String> {
    let names = FIGURES.map(|figure| figure.name);
    names.iter().position(|name| *name == word).ok_or_else(|| {
        let message = format!("there is no figure {}", quote(word));
        values::with_nearest(message, word, &names, &one_of(&names))
    })
}

fn print_table(rows: &[Vec<String>], out: &mut Out) {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max();
    let widths: Vec<usize> = (0..rows[0].len()).filter_map(width).collect();
    for row in rows {
        let cells = row.iter().zip(&widths).map(|(cell, width)| format!("{cell:>width$}"));
        out.line(cells.collect::<Vec<_>>().join("  "));
    }
}

fn as_json(report: Report<'_>) -> Value {
    let runs = report.each_run().map(|(point, seed, run)| {
        let settings = report.plan.settings.iter().zip(&point.values);
        let settings: Map<_, _> =
            settings.map(|(name, value)| (name.to_string(), json!(value))).collect();
        let mut object = json!({
            "settings": settings,
            "seed": seed,
            "open": run.open,
            "busiest": run.busiest,
            "problem": run.problem,
        });
        for (figure, value) in FIGURES.iter().zip(&run.values) {
            object[format!("{}{}", figure.name, figure.suffix)] =
                json!(value.map(|it| it as f64 / 1e3));
        }
        object
    });
    json!({ "runs": runs.collect::<Vec<Value>>() })
}
