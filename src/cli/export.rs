//! `run --shiviz`, `--jsonl`, `--mermaid`, `--csv`: a run in the formats of other tools.

use super::{Out, Verdict, remark};
use crate::formats::walk::Window;
use crate::formats::{json_lines, mermaid, metrics, shiviz};
use crate::narration::pacing;
use crate::scenario::run::advance;
use crate::scenario::{FullScenario, collapse};
use crate::sim::session::{Session, Watch};
use crate::types::Span;

/// An export format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// A ShiViz log.
    Shiviz,
    /// JSON lines.
    JsonLines,
    /// A Mermaid sequence diagram.
    Mermaid,
    /// The metrics of each second.
    Csv,
}

/// Runs a scenario to its end and writes the events in the requested window.
pub fn run(
    scenario: &FullScenario,
    window: Window,
    format: Format,
    out: &mut Out,
) -> Result<Verdict, String> {
    let until = window.until;
    if window.from > window.until {
        return Err(format!("`--from` is {}, after the end {}", Span(window.from), Span(until)));
    }
    let mut runs =
        scenario.start_lanes(if format == Format::Csv { Watch::RAW } else { Watch::ALL })?;
    let mut stopped = None;
    for run in &mut runs {
        stopped = stopped.or(advance(&mut **run, until).err());
    }
    for warning in collapse::warnings(scenario, &runs) {
        remark(&format!("warning: {warning}"));
    }
    let titles = scenario.lane_titles();
    let named: Vec<(&str, &dyn Session)> =
        titles.iter().zip(&runs).map(|(title, run)| (title.as_str(), &**run)).collect();
    match format {
        Format::Shiviz => shiviz::write(&named, window, &mut |line| out.line(line)),
        Format::JsonLines => json_lines::write(&named, window, &mut |line| out.line(line)),
        Format::Csv => {
            let missing =
                "`--csv` writes the metrics of a load, and no request has arrived in this run";
            out.text(&metrics::table(&named).ok_or(missing)?);
        }
        Format::Mermaid => {
            let captions = pacing::captions(&scenario.says);
            let diagram = mermaid::draw(&scenario.title, &captions, &named, window);
            out.text(&diagram.text);
            if let Some(at) = diagram.cut_at {
                remark(&format!(
                    "Mermaid draws at most {} characters, so the diagram ends at {}; `--from` and \
                     `--until` choose a part",
                    mermaid::MAX_TEXT,
                    Span(at)
                ));
            }
        }
    }
    if let Some(why) = stopped {
        remark(&format!("the run was ended early: {why}"));
    }
    Ok(if stopped.is_none() { Verdict::Good } else { Verdict::Bad })
}
