//! The texts with which a WASI module runs in the page.

use std::fmt::Write;

use super::source::{NEEDS_MODULE, OpenError};
use interleave_catalog::Entry;
use interleave_scenario::{FullScenario, link, parse_full};
use interleave_sim::rng::Rng;

/// The number of requests in a new run.
const REQUESTS: u64 = 8;

/// A module that the user has opened.
#[derive(Debug, PartialEq)]
pub struct ModuleFile {
    /// The name of its file, as a word of a scenario.
    pub file: String,
    /// The name under which it is provided.
    pub hash: String,
}

impl ModuleFile {
    /// Returns a short run of a workload.
    pub fn run_of(&self, entry: &Entry) -> Option<String> {
        let (ModuleFile { file, hash }, workload, id) = (self, entry.workload?, entry.info.id);
        let has_keys = entry.info.params.iter().any(|param| param.name == "keys");
        let (name, keys) = (workload.name, if has_keys { " keys=numbers" } else { "" });
        let mut text = format!(
            "interleave 1\ntitle \"{name} with {file}\"\nprogram {file} {hash}\n\
             {id} nodes=4 clients=3 services=on settle=10s available=none inputs=maelstrom{keys}\n\
             clients timeout=5s\n"
        );
        let (params, rng) = (parse_full(&text).ok()?.scenario.setup.params, &mut Rng::new(0));
        for number in 1..=REQUESTS {
            let op = (workload.operation)(&params, number, rng);
            _ = writeln!(text, "at {}ms c{} {op}", 200 * number, number % 3 + 1);
        }
        Some(text)
    }

    /// Returns the text of a scenario with this in place of another module, and the file of that one. What
    /// the scenario expected of the other is left out.
    pub fn put_into(&self, scenario: &FullScenario) -> Option<(String, String)> {
        let old = scenario
            .missing_program()
            .or(scenario.setup.program())
            .filter(|it| it.hash != self.hash)?;
        let document = scenario.document.with_program(old.hash, &self.file, &self.hash);
        let is_kept = |number: &u32| scenario.expects.iter().all(|expect| expect.line != *number);
        let lines = (1..).zip(document.lines()).filter(|(number, _)| is_kept(number));
        Some((lines.flat_map(|(_, line)| [line, "\n"]).collect(), old.file.to_string()))
    }
}

/// Returns the scenario of an error, if it lacked only its module.
pub fn waiting(error: &OpenError) -> Option<FullScenario> {
    let text = (error.title == NEEDS_MODULE).then_some(&*error.text)?;
    parse_full(text).ok().or_else(|| Some(link::open_full(text).ok()?.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_short_run_of_a_store_writes_and_reads() {
        let module = ModuleFile { file: "a.wasm".into(), hash: format!("sha256:{:064}", 0) };
        let entry = parse_full("interleave 1\nown_kv\n| 1;").unwrap().scenario.entry;
        let text = module.run_of(entry).unwrap();
        assert!(
            text.split_once(" put 0 ").is_some_and(|(_, rest)| rest.contains(" get 0")),
            "{text}"
        );
    }
}
