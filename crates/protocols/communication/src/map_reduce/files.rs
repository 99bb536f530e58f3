//! The file system: the private files of attempts, and the output.

use std::collections::BTreeMap;

use super::super::display::verbatim;
use super::MapReduce;
use super::coordinator::Job;
use super::info::Note;
use super::message::{Attempt, Msg, Pair, Task};
use super::text::Word;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

/// The files of the latest job that has written any. All of them are on stable storage.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Files {
    job: u64,
    /// One file for each reduce task.
    output: BTreeMap<Task, Vec<Pair>>,
    /// The files of attempts, by their numbers.
    private: BTreeMap<u64, PrivateFile>,
    /// Grows with every change of the output. Only the properties read it.
    pub version: u64,
}

#[derive(Clone, Debug, Default, Hash)]
struct PrivateFile {
    lines: BTreeMap<u32, Pair>,
    /// Its length, once its worker has asked to rename it.
    length: Option<u32>,
}

impl Files {
    /// The lines of all output files.
    pub(super) fn lines(&self) -> impl Iterator<Item = &Pair> {
        self.output.values().flatten()
    }

    /// The lines that are written and not yet renamed.
    pub(super) fn unfinished(&self) -> impl Iterator<Item = &Pair> {
        let open = self.private.values().filter(|file| !file.is_complete());
        open.flat_map(|file| file.lines.values())
    }

    /// Compares the output with a sequential count of the job's words.
    pub(super) fn error(&self, job: &Job) -> Option<String> {
        let mut expected: BTreeMap<&Word, u64> = BTreeMap::new();
        job.words.iter().for_each(|word| *expected.entry(word).or_default() += 1);
        for (word, count) in self.lines() {
            let (right, word) = (expected.remove(word), verbatim(word));
            match right {
                Some(right) if right == *count => {}
                Some(right) => {
                    return Some(format!("the output counts {count} of “{word}”, not {right}"));
                }
                None => return Some(format!("the output has a line too many for “{word}”")),
            }
        }
        expected.keys().next().map(|word| format!("the output lacks “{}”", verbatim(word)))
    }

    /// Opens the file of an attempt. A newer job replaces all files, and an older one gets none.
    fn open(&mut self, attempt: Attempt) -> Option<&mut PrivateFile> {
        if attempt.job > self.job {
            *self = Files { job: attempt.job, version: self.version + 1, ..Files::default() };
        }
        (attempt.job == self.job).then(|| self.private.entry(attempt.number).or_default())
    }
}

impl PrivateFile {
    fn is_complete(&self) -> bool {
        self.length == Some(self.lines.len() as u32)
    }
}

impl MapReduce {
    pub(super) fn at_files(
        &self,
        files: &mut Files,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        let (Msg::Write { attempt, .. } | Msg::Rename { attempt, .. }) = msg else { return };
        let Some(file) = files.open(attempt) else { return };
        let was_complete = file.is_complete();
        let mut new_line = None;
        match msg {
            Msg::Write { line, pair, .. } if file.lines.insert(line, pair.clone()).is_none() => {
                new_line = Some(pair);
            }
            Msg::Rename { lines, .. } => file.length = Some(lines),
            _ => return,
        }

        let whole: Option<Vec<Pair>> =
            file.is_complete().then(|| file.lines.values().cloned().collect());
        if whole.is_some() {
            cx.send(from, Msg::Renamed { attempt: attempt.number });
        }
        if self.write_in_place {
            files.output.entry(attempt.task).or_default().extend(new_line);
            files.version += 1;
        } else if let Some(lines) = whole.filter(|_| !was_complete) {
            cx.report(Note::Renamed, || [from.into(), attempt.task.into()]);
            files.output.insert(attempt.task, lines);
            files.version += 1;
        }
    }
}
