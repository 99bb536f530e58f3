//! The library: scenarios that teach something, each a file of the folder `library`.
//!
//! The page contains only the first one. It loads the others together, when a link names one of them
//! or a person opens the library.

use crate::scenario::parse;
use crate::scenario::syntax::lex::lex;
use crate::scenario::syntax::parse::protocols_in;
use crate::scenario::{Diagnostic, Scenario};

/// A scenario of the library.
#[derive(Debug)]
pub struct LibraryEntry {
    /// Its name in links and on the command line: `raft-first-election`.
    pub id: &'static str,
    /// Its text.
    pub text: &'static str,
}

/// The entry of the file with that name.
macro_rules! entry {
    ($family:literal, $id:literal) => {
        LibraryEntry { id: $id, text: include_str!(concat!($family, "/", $id, ".scenario")) }
    };
}

/// A scenario as a list shows it.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Summary {
    /// The id of the scenario.
    pub id: &'static str,
    /// The id of its protocol.
    pub protocol: &'static str,
    /// Its title.
    pub title: String,
    /// Its first caption.
    pub about: String,
    /// True if the protocol runs with a flaw.
    pub flawed: bool,
}

impl LibraryEntry {
    /// Returns its summary. Unlike parsing, this works before the protocol is loaded.
    pub fn summary(&self) -> Option<Summary> {
        let protocol = protocols_in(self.text).first()?.id;
        let mut summary = Summary { id: self.id, protocol, ..Summary::default() };
        for line in self.text.lines().map(lex) {
            let words: Vec<&str> = line.tokens.iter().map(|token| &*token.text).collect();
            match words[..] {
                ["title", title] => summary.title = title.to_string(),
                ["say", _, text] if summary.about.is_empty() => summary.about = text.to_string(),
                ["flaw", _] | ["first", "flaw", _] => summary.flawed = true,
                _ => {}
            }
        }
        Some(summary)
    }

    /// Parses the scenario. Tests ensure that this succeeds for the whole library.
    pub fn scenario(&self) -> Result<Scenario, Diagnostic> {
        let parsed = parse(self.text);
        let fault = || *Diagnostic::new(1, 1, 0, "this is not a scenario");
        parsed.scenario.ok_or_else(|| parsed.diagnostics.into_iter().next().unwrap_or_else(fault))
    }
}

/// The scenario that the page opens with.
const FIRST: LibraryEntry = entry!("consensus", "raft-first-election");

const LIBRARY: &[LibraryEntry] = &[
    FIRST,
    entry!("consensus", "raft-split-vote"),
    entry!("consensus", "raft-leader-crash-before-commit"),
    entry!("consensus", "raft-leader-crash-after-commit"),
    entry!("consensus", "raft-minority-leader"),
    entry!("consensus", "raft-two-and-two"),
    entry!("consensus", "raft-rejoin"),
    entry!("consensus", "raft-figure-7"),
    entry!("consensus", "raft-follower-commit"),
    entry!("consensus", "raft-figure-8"),
    entry!("consensus", "raft-client-retry"),
    entry!("consensus", "raft-late-retry"),
    entry!("consensus", "raft-lossy-network"),
    entry!("consensus", "raft-duplicates-and-reordering"),
    entry!("consensus", "raft-slow-follower"),
    entry!("consensus", "raft-late-reply"),
    entry!("consensus", "raft-paused-leader"),
    entry!("consensus", "raft-two-timeouts"),
    entry!("consensus", "raft-beside-multi-paxos"),
    entry!("consensus", "raft-beside-multi-paxos-who-leads"),
    entry!("consensus", "raft-by-hand"),
    entry!("consensus", "raft-flaw-commit-old-term"),
    entry!("consensus", "raft-flaw-vote-not-persisted"),
    entry!("consensus", "raft-flaw-vote-without-log-check"),
    entry!("consensus", "raft-flaw-quorum-too-small"),
    entry!("consensus", "raft-flaw-no-truncation"),
    entry!("consensus", "raft-flaw-previous-term-ignored"),
    entry!("consensus", "raft-flaw-apply-twice"),
    entry!("consensus", "raft-flaw-entry-overwritten"),
    entry!("consensus", "paxos-plain"),
    entry!("consensus", "paxos-by-hand"),
    entry!("consensus", "paxos-chosen-unknown"),
    entry!("consensus", "paxos-dead-between-phases"),
    entry!("consensus", "paxos-adopted"),
    entry!("consensus", "paxos-minority"),
    entry!("consensus", "paxos-learner-asks"),
    entry!("consensus", "paxos-roles"),
    entry!("consensus", "paxos-duel"),
    entry!("consensus", "paxos-duel-ended"),
    entry!("consensus", "paxos-flaw-promise-forgotten"),
    entry!("consensus", "paxos-flaw-value-ignored"),
    entry!("consensus", "paxos-flaw-quorum-too-small"),
    entry!("consensus", "paxos-flaw-ballot-reused"),
    entry!("consensus", "paxos-flaw-value-invented"),
    entry!("consensus", "multi-paxos-stable-leader"),
    entry!("consensus", "multi-paxos-leader-crash"),
    entry!("consensus", "multi-paxos-gap"),
    entry!("consensus", "multi-paxos-late-acceptance"),
    entry!("consensus", "multi-paxos-pipelining"),
    entry!("consensus", "multi-paxos-catch-up"),
    entry!("consensus", "multi-paxos-minority-leader"),
    entry!("consensus", "multi-paxos-duel"),
    entry!("consensus", "multi-paxos-client-retry"),
    entry!("consensus", "multi-paxos-flaw-skip-phase-1"),
    entry!("consensus", "multi-paxos-flaw-accepted-value-ignored"),
    entry!("consensus", "multi-paxos-flaw-promise-forgotten"),
    entry!("consensus", "multi-paxos-flaw-quorum-too-small"),
    entry!("consensus", "multi-paxos-flaw-gap-skipped"),
    entry!("consensus", "multi-paxos-flaw-apply-twice"),
    entry!("consensus", "multi-paxos-flaw-proposal-changed"),
    entry!("time", "clocks-first"),
    entry!("time", "clocks-lamport-figure-1"),
    entry!("time", "clocks-smaller-not-earlier"),
    entry!("time", "clocks-unknown-offset"),
    entry!("time", "clocks-skew-and-drift"),
    entry!("time", "clocks-jump"),
    entry!("time", "clocks-playground"),
    entry!("time", "clocks-flaw-receive-without-max"),
    entry!("time", "clocks-flaw-timestamp-not-carried"),
    entry!("time", "clocks-flaw-physical-part-only"),
    entry!("time", "clocks-flaw-clock-forgotten"),
    entry!("time", "clocks-flaw-physical-time-ignored"),
    entry!("time", "clocks-flaw-counter-in-time"),
    entry!("time", "mutual-exclusion-turns"),
    entry!("time", "mutual-exclusion-tie"),
    entry!("time", "mutual-exclusion-silence"),
    entry!("time", "mutual-exclusion-flaw-answers-not-awaited"),
    entry!("time", "mutual-exclusion-flaw-released-early"),
    entry!("time", "mutual-exclusion-flaw-overtaking"),
    entry!("time", "mutual-exclusion-flaw-queue-forgotten"),
    entry!("time", "broadcast-answer-before-question"),
    entry!("time", "broadcast-fifo"),
    entry!("time", "broadcast-causal"),
    entry!("time", "broadcast-causal-is-not-total"),
    entry!("time", "broadcast-total"),
    entry!("time", "broadcast-bad-network"),
    entry!("time", "broadcast-flaw-causes-not-awaited"),
    entry!("time", "broadcast-flaw-order-not-awaited"),
    entry!("time", "broadcast-flaw-repeated-delivered"),
    entry!("partitioning", "consistent-hashing-join"),
    entry!("partitioning", "consistent-hashing-one-successor"),
    entry!("partitioning", "consistent-hashing-mod-n"),
    entry!("partitioning", "consistent-hashing-join-under-writes"),
    entry!("partitioning", "consistent-hashing-death"),
    entry!("partitioning", "consistent-hashing-interrupted"),
    entry!("partitioning", "consistent-hashing-few-tokens"),
    entry!("partitioning", "consistent-hashing-weights"),
    entry!("partitioning", "consistent-hashing-hot-key"),
    entry!("partitioning", "consistent-hashing-bounded"),
    entry!("partitioning", "consistent-hashing-jump"),
    entry!("partitioning", "consistent-hashing-large"),
    entry!("partitioning", "consistent-hashing-flaw-drop-early"),
    entry!("partitioning", "consistent-hashing-flaw-copies-on-one-server"),
    entry!("partitioning", "consistent-hashing-flaw-tokens-collide"),
    entry!("partitioning", "consistent-hashing-flaw-any-membership"),
    entry!("replication", "primary-replica-first"),
    entry!("replication", "primary-replica-lost-write"),
    entry!("replication", "primary-replica-own-comment"),
    entry!("replication", "primary-replica-back-in-time"),
    entry!("replication", "primary-replica-answer-without-question"),
    entry!("replication", "primary-replica-serializable"),
    entry!("replication", "primary-replica-synchronous"),
    entry!("replication", "primary-replica-one-confirmation"),
    entry!("replication", "primary-replica-manual"),
    entry!("replication", "primary-replica-beside-raft"),
    entry!("replication", "primary-replica-flaw-no-fencing"),
    entry!("replication", "primary-replica-flaw-lagging-promoted"),
    entry!("replication", "primary-replica-flaw-applied-out-of-order"),
    entry!("replication", "primary-replica-flaw-agreed-twice"),
    entry!("replication", "quorum-store-first"),
    entry!("replication", "quorum-store-siblings"),
    entry!("replication", "quorum-store-read-repair"),
    entry!("replication", "quorum-store-stale-read"),
    entry!("replication", "quorum-store-unequal"),
    entry!("replication", "quorum-store-not-linearizable"),
    entry!("replication", "quorum-store-sloppy"),
    entry!("replication", "quorum-store-sloppy-overlap"),
    entry!("replication", "quorum-store-cap"),
    entry!("replication", "quorum-store-hash-trees"),
    entry!("replication", "quorum-store-flaw-version-per-server"),
    entry!("replication", "quorum-store-flaw-hint-forgotten"),
    entry!("replication", "quorum-store-flaw-context-forgotten"),
    entry!("replication", "quorum-store-flaw-duplicate-accepted"),
    entry!("replication", "quorum-store-flaw-quorum-not-awaited"),
    entry!("replication", "quorum-store-flaw-counter-forgotten"),
    entry!("replication", "atomic-register-first"),
    entry!("replication", "atomic-register-two-writers"),
    entry!("replication", "atomic-register-majority-lost"),
    entry!("replication", "atomic-register-beside-quorum-store"),
    entry!("replication", "atomic-register-flaw-no-write-back"),
    entry!("replication", "atomic-register-flaw-version-not-asked"),
    entry!("replication", "crdt-first"),
    entry!("replication", "crdt-add-and-remove"),
    entry!("replication", "crdt-two-titles"),
    entry!("replication", "crdt-text"),
    entry!("replication", "crdt-causal-order"),
    entry!("replication", "crdt-lossy"),
    entry!("replication", "crdt-state-or-operations"),
    entry!("replication", "crdt-flaw-merged-twice"),
    entry!("replication", "crdt-flaw-removed-unseen"),
    entry!("replication", "multi-leader-four-ways"),
    entry!("replication", "multi-leader-transformation"),
    entry!("replication", "multi-leader-skewed-clock"),
    entry!("replication", "multi-leader-flaw-order-not-awaited"),
    entry!("transactions", "mvcc-lost-update"),
    entry!("transactions", "mvcc-lost-update-stopped"),
    entry!("transactions", "mvcc-for-update"),
    entry!("transactions", "mvcc-dirty-read"),
    entry!("transactions", "mvcc-read-skew"),
    entry!("transactions", "mvcc-phantom"),
    entry!("transactions", "mvcc-phantom-stopped"),
    entry!("transactions", "mvcc-no-phantom"),
    entry!("transactions", "mvcc-write-skew"),
    entry!("transactions", "mvcc-write-skew-stopped"),
    entry!("transactions", "mvcc-write-skew-beside"),
    entry!("transactions", "mvcc-read-only"),
    entry!("transactions", "mvcc-read-only-stopped"),
    entry!("transactions", "mvcc-deadlock"),
    entry!("transactions", "mvcc-upgrade-deadlock"),
    entry!("transactions", "mvcc-blocked-writer"),
    entry!("transactions", "mvcc-first-committer"),
    entry!("transactions", "mvcc-began-earlier"),
    entry!("transactions", "mvcc-long-reader"),
    entry!("transactions", "mvcc-crash"),
    entry!("transactions", "mvcc-many-sessions"),
    entry!("transactions", "mvcc-flaw-vacuum-ignores-snapshots"),
    entry!("transactions", "mvcc-flaw-second-writer-wins"),
    entry!("transactions", "mvcc-flaw-read-locks-released"),
    entry!("transactions", "mvcc-flaw-write-locks-released"),
    entry!("transactions", "mvcc-flaw-dirty-writes"),
    entry!("transactions", "mvcc-flaw-no-predicate-locks"),
    entry!("transactions", "mvcc-flaw-ssi-edge-missing"),
    entry!("transactions", "mvcc-flaw-snapshot-at-first-write"),
    entry!("transactions", "mvcc-flaw-own-writes-unseen"),
    entry!("transactions", "atomic-commit-two-phase"),
    entry!("transactions", "atomic-commit-no-vote"),
    entry!("transactions", "atomic-commit-deadlock"),
    entry!("transactions", "atomic-commit-coordinator-crash"),
    entry!("transactions", "atomic-commit-peer-knows"),
    entry!("transactions", "atomic-commit-presumed-abort"),
    entry!("transactions", "atomic-commit-three-phase"),
    entry!("transactions", "atomic-commit-three-phase-partition"),
    entry!("transactions", "atomic-commit-consensus"),
    entry!("transactions", "atomic-commit-flaw-decide-by-timeout"),
    entry!("transactions", "atomic-commit-flaw-vote-not-forced"),
    entry!("transactions", "atomic-commit-flaw-commit-not-forced"),
    entry!("transactions", "atomic-commit-flaw-forgotten-early"),
    entry!("transactions", "atomic-commit-or-saga"),
    entry!("transactions", "saga-order"),
    entry!("transactions", "saga-refused"),
    entry!("transactions", "saga-no-answer"),
    entry!("transactions", "saga-isolation"),
    entry!("transactions", "saga-last-book"),
    entry!("transactions", "saga-choreographed"),
    entry!("transactions", "saga-flaw-compensation-repeated"),
    entry!("transactions", "saga-flaw-unknown-step-undone"),
    entry!("transactions", "saga-flaw-log-in-memory"),
    entry!("transactions", "write-ahead-log-commit"),
    entry!("transactions", "write-ahead-log-undo"),
    entry!("transactions", "write-ahead-log-redo"),
    entry!("transactions", "write-ahead-log-three-passes"),
    entry!("transactions", "write-ahead-log-second-crash"),
    entry!("transactions", "write-ahead-log-group-commit"),
    entry!("transactions", "write-ahead-log-flaw-acknowledged-early"),
    entry!("transactions", "write-ahead-log-flaw-page-before-log"),
    entry!("transactions", "write-ahead-log-flaw-no-checksum"),
    entry!("transactions", "write-ahead-log-flaw-page-number-ignored"),
    entry!("transactions", "write-ahead-log-flaw-undo-not-logged"),
    entry!("transactions", "idempotence-no-key"),
    entry!("transactions", "idempotence-key"),
    entry!("transactions", "idempotence-outbox"),
    entry!("transactions", "idempotence-dual-write"),
    entry!("transactions", "idempotence-flaw-key-expires-early"),
    entry!("transactions", "idempotence-flaw-key-in-memory"),
    entry!("transactions", "idempotence-flaw-dual-write"),
    entry!("transactions", "idempotence-flaw-shipped-again"),
    entry!("membership", "detectors-crash"),
    entry!("membership", "detectors-slow-network"),
    entry!("membership", "detectors-threshold"),
    entry!("membership", "detectors-trade-off"),
    entry!("membership", "detectors-paused-monitor"),
    entry!("membership", "detectors-flaw-never-forgiven"),
    entry!("membership", "detectors-flaw-old-heartbeats-count"),
    entry!("membership", "detectors-flaw-sender-clock"),
    entry!("membership", "gossip-push"),
    entry!("membership", "gossip-push-pull"),
    entry!("membership", "gossip-partition"),
    entry!("membership", "gossip-rumour"),
    entry!("membership", "gossip-flaw-versions-ignored"),
    entry!("membership", "gossip-flaw-no-death-certificate"),
    entry!("membership", "swim-crash"),
    entry!("membership", "swim-broken-link"),
    entry!("membership", "swim-contradiction"),
    entry!("membership", "swim-partition"),
    entry!("membership", "swim-large"),
    entry!("membership", "swim-flaw-no-indirect-probes"),
    entry!("membership", "swim-flaw-no-suspicion"),
    entry!("membership", "swim-flaw-no-refutation"),
    entry!("membership", "swim-flaw-incarnations-ignored"),
    entry!("membership", "election-bully"),
    entry!("membership", "election-bully-cost"),
    entry!("membership", "election-slow-leader"),
    entry!("membership", "election-ring"),
    entry!("membership", "election-ring-cost"),
    entry!("membership", "election-partition"),
    entry!("membership", "election-flaw-answer-ignored"),
    entry!("membership", "election-flaw-answer-only"),
    entry!("membership", "election-flaw-lower-accepted"),
    entry!("membership", "election-flaw-smaller-passed-on"),
    entry!("membership", "locks-lease"),
    entry!("membership", "locks-pause"),
    entry!("membership", "locks-two-writers"),
    entry!("membership", "locks-old-token-first"),
    entry!("membership", "locks-clock-check"),
    entry!("membership", "locks-flaw-reads-unfenced"),
    entry!("membership", "locks-flaw-tokens-repeat"),
    entry!("membership", "locks-flaw-lease-forgotten"),
    entry!("membership", "split-brain-takeover"),
    entry!("membership", "split-brain-partition"),
    entry!("membership", "split-brain-quorum"),
    entry!("membership", "split-brain-stonith"),
    entry!("membership", "split-brain-both-off"),
    entry!("membership", "split-brain-github-2012"),
    entry!("membership", "split-brain-flaw-no-arbiter"),
    entry!("membership", "split-brain-flaw-restart-trusted"),
    entry!("membership", "coordination-queue"),
    entry!("membership", "coordination-herd"),
    entry!("membership", "coordination-paused-leader"),
    entry!("membership", "coordination-lock"),
    entry!("membership", "coordination-flaw-exists-ignored"),
    entry!("membership", "coordination-flaw-own-node-unknown"),
    entry!("membership", "coordination-flaw-nodes-stay"),
    entry!("membership", "coordination-flaw-event-trusted"),
    entry!("communication", "ping-first"),
    entry!("communication", "ping-no-answer"),
    entry!("communication", "ping-flaw-answer-unasked"),
];

/// Every scenario of the library, in the order in which people should meet them.
#[cfg(not(target_arch = "wasm32"))]
pub fn all() -> &'static [LibraryEntry] {
    LIBRARY
}

#[cfg(target_arch = "wasm32")]
pub use on_demand::{all, is_loaded, load};

#[cfg(target_arch = "wasm32")]
mod on_demand {
    use super::{FIRST, LIBRARY, LibraryEntry};
    use crate::on_demand::{Part, part};

    static PART: Part<&[LibraryEntry]> = part!(library, &'static [LibraryEntry], LIBRARY);

    /// Every scenario of the library, in the order in which people should meet them; only the first
    /// one while the others are not loaded.
    pub fn all() -> &'static [LibraryEntry] {
        const AT_FIRST: &[LibraryEntry] = &[FIRST];
        PART.get().unwrap_or(AT_FIRST)
    }

    /// Returns true if all scenarios are loaded.
    pub fn is_loaded() -> bool {
        PART.get().is_some()
    }

    /// Loads the scenarios. Returns false if that failed.
    pub async fn load() -> bool {
        PART.load().await
    }
}

/// Returns the scenario with the given id.
pub fn find(id: &str) -> Option<&'static LibraryEntry> {
    all().iter().find(|entry| entry.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn summaries_agree_with_the_parser() {
        for entry in all() {
            let scenario = entry.scenario().unwrap();
            let parsed = Summary {
                id: entry.id,
                protocol: scenario.entry.info.id,
                about: scenario.says[0].text.clone(),
                flawed: scenario.setup.params.flaws.contains(&true),
                title: scenario.title,
            };
            assert_eq!(entry.summary(), Some(parsed));
        }
    }
}
