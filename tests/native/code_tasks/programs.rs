//! Reads the programs in `tests/data/code/wrong`. The benchmark `wrong_programs` uses this file too.
//!
//! A folder `SET/PROTOCOL` has `right.js`, and a scenario for each mistake. Its pairs of comments `# - old`
//! and `# + new` edit the right program, and its actions prove the result wrong.

use std::fs;
use std::path::{Path, PathBuf};

use interleave::lesson::code::CodeTask;
use interleave::lesson::library;

pub struct Program {
    /// `first/raft/figure-8`
    pub name: String,
    pub code: String,
    /// The run that shows its mistake, without code. `None` for a right program.
    pub proof: Option<String>,
}

impl Program {
    /// The task that it claims to solve: the quorum register, or the last one of Raft.
    pub fn task(&self) -> CodeTask {
        let is_register = self.name.contains("/register/");
        let id = if is_register { "build-a-store" } else { "challenge-build-raft" };
        let lessons = library::all_full().expect("lessons");
        let lesson = lessons.iter().find(|lesson| lesson.id == id).expect(id);
        lesson.steps.iter().rev().find_map(CodeTask::of).expect("a task")
    }
}

/// A scenario in which only the clients judge the code.
pub fn without_invariants(text: &str) -> String {
    let lines = text.lines().filter(|line| !line.starts_with("invariant |"));
    String::from_iter(lines.flat_map(|line| [line, "\n"]))
}

/// All programs, each right one before its mistakes.
pub fn all() -> Vec<Program> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/code/wrong");
    let name = |file: &Path| {
        let name = file.strip_prefix(&root).expect("inside").with_extension("");
        name.to_string_lossy().replace('\\', "/")
    };
    let mut programs = Vec::new();
    for folder in entries(&root).iter().flat_map(|set| entries(set)) {
        let file = folder.join("right.js");
        let right = fs::read_to_string(&file).expect("a right program");
        programs.push(Program { name: name(&file), code: right.clone(), proof: None });
        for file in entries(&folder).iter().filter(|it| **it != file) {
            let proof = fs::read_to_string(file).expect("a scenario");
            let code = edited(&right, &proof);
            programs.push(Program { name: name(file), code, proof: Some(proof) });
        }
    }
    programs
}

fn edited(right: &str, proof: &str) -> String {
    let olds = proof.lines().filter_map(|line| line.strip_prefix("# - "));
    let news = proof.lines().filter_map(|line| line.strip_prefix("# +"));
    olds.zip(news).fold(right.to_string(), |code, (old, new)| {
        assert_eq!(code.matches(old).count(), 1, "{old}");
        code.replace(old, new.strip_prefix(' ').unwrap_or(new))
    })
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("a folder");
    let mut paths = Vec::from_iter(entries.map(|entry| entry.expect("an entry").path()));
    paths.sort();
    paths
}
