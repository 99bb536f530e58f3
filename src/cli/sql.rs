//! `interleave sql`: runs concurrent SQL sessions as PostgreSQL or MySQL would.

use clap::Args;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use interleave_exercise::sql;
use interleave_sql::answers::{self, Ending, Search};
use interleave_sql::limits::MAX_TEXT;
use interleave_sql::{Dialect, Level, Pasted, Refusal, Script};

use super::output::remark;
use super::progress::Progress;
use super::{Out, Verdict, input};
use crate::scenario::encoding;

const EXAMPLES: &str = "\
A comment such as `-- T1` names the session of a statement. Put it at the end of a line or above a
block. The statements before the first such comment set up the tables.

Examples:
  interleave sql sessions.sql --database mysql
  interleave sql sessions.sql --database postgres --level serializable --json
  interleave sql sessions.sql --database mysql --elsewhere";

/// Run concurrent SQL sessions as PostgreSQL or MySQL would
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// A file: the SQL statements of all sessions, or `-` for standard input
    file: String,
    /// The database to simulate
    #[arg(long, value_name = "NAME", value_parser = one_of(&Dialect::ALL, Dialect::id))]
    database: Dialect,
    /// The isolation level of transactions that do not set their own. Without this option, the
    /// database's default applies
    #[arg(long, value_name = "LEVEL", value_parser = one_of(&Level::ALL, Level::id))]
    level: Option<Level>,
    /// Print the result as JSON
    #[arg(long, group = "output")]
    json: bool,
    /// Compare the outcomes for all databases and isolation levels
    #[arg(long, group = "output")]
    elsewhere: bool,
    /// Try every interleaving of the sessions, and fail on a deadlock or an anomaly
    #[arg(long, group = "output")]
    pub every_order: bool,
    /// Print a Bash script that repeats the run on a real server
    #[arg(long, group = "output")]
    export: bool,
    /// Print the run as a scenario, for `interleave link` and `interleave draw`
    #[arg(long, group = "output")]
    scenario: bool,
}

pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let name = if options.file == "-" { "standard input" } else { &options.file };
    let bytes = input::read(&options.file, MAX_TEXT, "a file of SQL")?;
    let text = encoding::decode(&bytes).map_err(|error| format!("{name}: {error}"))?;
    answer(&options, &text, out)
        .map_err(|Refusal { at, message }| format!("{name}:{}:{}: {message}", at.line, at.column))
}

fn answer(options: &Options, text: &str, out: &mut Out) -> Result<Verdict, Refusal> {
    let Pasted { mut script, notes } = Pasted::read(text, options.database)?;
    script.level = options.level;
    let db = script.run()?;
    notes.iter().for_each(|note| remark(note));
    if options.every_order {
        return every_order(&script, out);
    }
    if options.json {
        out.line(db.json());
    } else if options.elsewhere {
        elsewhere(&script, out);
    } else if options.export {
        out.text(&script.shell_script()?);
    } else if options.scenario {
        out.text(&sql::text(&script, sql::TITLE));
    } else {
        out.text(&db.transcript());
        answers::caveats(&script).iter().for_each(|caveat| out.line(format!("\n-- {caveat}")));
    }
    Ok(Verdict::Good)
}

fn elsewhere(script: &Script, out: &mut Out) {
    let endings = Vec::from_iter(
        answers::settings().map(|(dialect, level)| Ending::of(script, dialect, level)),
    );
    for ending in &endings {
        out.line(format!("{:29} {}", ending.title(), ending.summary_among(&endings).text));
    }
}

fn every_order(script: &Script, out: &mut Out) -> Result<Verdict, Refusal> {
    let (mut search, progress) = (Search::new(script)?, Progress::spinner());
    while search.advance() {
        progress.describe(|| search.status());
    }
    drop(progress);
    for (title, order) in search.findings() {
        out.line(format!("-- {title}\n{}", order.run()?.transcript()));
    }
    out.line(format!("-- {}", search.status()));
    Ok(match search.findings().is_empty() {
        true if search.is_undecided() => Verdict::Undecided,
        true => Verdict::Good,
        false => Verdict::Bad,
    })
}

fn one_of<T>(all: &'static [T], id: fn(T) -> &'static str) -> impl TypedValueParser<Value = T>
where
    T: Copy + Send + Sync,
{
    let words = PossibleValuesParser::new(all.iter().map(|it| id(*it)));
    words.try_map(move |word| all.iter().copied().find(|it| id(*it) == word).ok_or("unknown word"))
}
