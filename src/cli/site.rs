//! `interleave site`: writes the static pages around the laboratory.

use std::path::PathBuf;

use clap::Args;

use super::progress::Progress;
use super::{Out, Verdict};
use crate::site;

const EXAMPLES: &str = "\
Example:
  interleave site dist --url https://example.org/lab/";

/// Writes the static pages into a built page; the build runs this
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// The folder of the built page
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// The address at which it will be served, for link previews and the site map
    #[arg(long)]
    url: Option<String>,
}

/// Writes the static pages into a folder that the build has made.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let progress = Progress::spinner();
    progress.describe(|| "Writing the pages".to_string());
    let pages = site::generate(&options.folder, options.url.as_deref())?;
    out.line(format!("{pages} pages"));
    Ok(Verdict::Good)
}
