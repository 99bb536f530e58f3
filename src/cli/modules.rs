//! Reads WASI modules from files. Nothing here starts an executable.

use std::fs;
use std::path::Path;

use super::remark;
use crate::scenario::Scenario;
use interleave_sandbox::programs::{self, MODULE_BYTES};

/// Provides the module in a file. Returns its hash and its bytes.
pub fn load(path: &Path) -> Result<(String, Vec<u8>), String> {
    let load = || {
        let file = fs::metadata(path).map_err(|error| error.to_string())?;
        if !file.is_file() || file.len() > MODULE_BYTES as u64 {
            return Err(format!("a module is a file of at most {} MiB", MODULE_BYTES >> 20));
        }
        let bytes = fs::read(path).map_err(|error| error.to_string())?;
        Ok((programs::load(&bytes)?, bytes))
    };
    load().map_err(|why| format!("{}: {why}", path.display()))
}

/// Looks for the modules of a scenario beside the file that it came from, and in the current folder.
pub fn provide_for(scenario: &Scenario, origin: &str) {
    for wanted in scenario.lanes().filter_map(|lane| lane.setup.program()) {
        let mut paths = vec![Path::new(origin).with_file_name(wanted.file), wanted.file.into()];
        paths.dedup();
        for path in paths.iter().filter(|it| it.exists() && programs::find(wanted.hash).is_none()) {
            match load(path) {
                Ok((hash, _)) if hash == wanted.hash => {}
                Ok(_) => remark(&format!(
                    "{0} is another build than the scenario names; `test --bin {0} --replay SCENARIO` runs it",
                    path.display()
                )),
                Err(why) => remark(&why),
            }
        }
    }
}
