//! The commands that ask about the goals of a scenario, and what they share.

pub mod breaking_point;
pub mod single_faults;

use clap::Args;
use serde_json::{Value, json};

use super::{input, remark, values};
use crate::scenario::{link, parse_full};
use interleave_analysis::resilience::{Question, Request, Standing, Study};

#[derive(Args)]
struct Common {
    #[arg(help = values::SCENARIO)]
    scenario: String,
    /// Keep the scenario's own faults and changes of load, and do not warm up caches or autoscaling
    #[arg(long)]
    as_written: bool,
    /// Print the result as CSV
    #[arg(long)]
    csv: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

impl Common {
    /// Prepares the scenario, and says on standard error how its runs differ from its text.
    fn study(&self, question: Question) -> Result<Study, String> {
        if self.csv && self.json {
            return Err(
                "an answer is written in one format; leave out `--csv` or `--json`".to_string()
            );
        }
        let input = input::load(&self.scenario)?;
        input.warn();
        let text = input.scenario.document.to_string();
        let study = Study::new(&Request { text, question, as_written: self.as_written })?;
        study.warnings.iter().for_each(|warning| remark(&format!("warning: {warning}")));
        study.notes.iter().for_each(|note| remark(&format!("note: {note}")));
        if study.has_options && !self.as_written {
            remark("note: `--as-written` keeps the script as it is.");
        }
        Ok(study)
    }
}

/// The link of a run, unless its text is too long for one.
fn link_of(text: &str) -> Option<String> {
    link::encode_full(&parse_full(text).ok()?, None).ok()
}

/// The title of one of two runs.
fn title(study: &Study, lane: usize) -> Option<&str> {
    Some(&*study.titles[lane]).filter(|title| !title.is_empty())
}

fn goals_as_json(goals: &[Standing]) -> Value {
    let goal = |it: &Standing| {
        json!({
            "goal": it.goal,
            "expect": it.expect,
            "holds": it.holds,
            "value": it.value,
            "number": it.number,
            "not_guaranteed": it.not_guaranteed,
        })
    };
    goals.iter().map(goal).collect()
}
