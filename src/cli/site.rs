//! `interleave site`: writes the static pages around the laboratory.

use std::path::Path;

use super::{Options, Out, Verdict};
use crate::site;

/// Writes the static pages into a folder that the build has made.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let folder = Path::new(options.only("the folder of the built page")?);
    let pages = site::generate(folder, options.url.as_deref())?;
    out.line(format!("{pages} pages"));
    Ok(Verdict::Good)
}
