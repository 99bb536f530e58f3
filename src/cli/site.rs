//! `interleave site`: writes the static pages around the laboratory.

use std::fs;
use std::path::PathBuf;

use clap::Args;

use super::progress::Progress;
use super::{Out, Verdict};
use crate::site::{self, Folder};

const EXAMPLES: &str = "\
Example:
  interleave site dist --url https://example.org/lab/";

/// Add the static pages to a built site (used by the build)
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// The folder of the built site
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// The public address of the site, for link previews and the site map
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

impl Folder for PathBuf {
    fn read(&self, name: &str) -> Result<String, String> {
        let path = self.join(name);
        fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))
    }

    fn write(&self, name: &str, bytes: &[u8]) -> Result<(), String> {
        let path = self.join(name);
        let folder = path.parent().unwrap_or(self);
        let written = fs::create_dir_all(folder).and_then(|()| fs::write(&path, bytes));
        written.map_err(|error| format!("{}: {error}", path.display()))
    }
}
