//! Free play: for each of the five subjects, a run that starts by itself and has no end.
//!
//! Each is an ordinary scenario, whose `until` ends only its opening caption. The page knows it by its
//! title, so that it stays a free play in a link and with other settings.

use interleave_model::types::{MILLISECOND, Time};

/// The time of the home page's first picture. The cluster has its leader by then.
pub const HOME_START: Time = 360 * MILLISECOND;

/// The subjects in a sentence.
pub const SUBJECTS: &str = "Raft, Paxos, logical clocks, consistent hashing and MVCC";

/// The free play of a subject.
pub struct FreePlay {
    /// The name of its tab on the home page.
    pub subject: &'static str,
    /// The scenario.
    pub text: &'static str,
}

/// All of them. The laboratory and the home page open with the first.
pub const ALL: [FreePlay; 5] = [
    FreePlay { subject: "Raft", text: include_str!("../free_play/raft.scenario") },
    FreePlay { subject: "Paxos", text: include_str!("../free_play/paxos.scenario") },
    FreePlay { subject: "Clocks", text: include_str!("../free_play/clocks.scenario") },
    FreePlay { subject: "Hashing", text: include_str!("../free_play/hashing.scenario") },
    FreePlay { subject: "MVCC", text: include_str!("../free_play/mvcc.scenario") },
];

/// Returns the index of the free play with that title.
pub fn find(title: &str) -> Option<usize> {
    let line = format!("title \"{title}\"");
    ALL.iter().position(|play| play.text.lines().any(|known| known == line))
}
