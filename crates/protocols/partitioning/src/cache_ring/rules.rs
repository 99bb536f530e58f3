//! The application and its caches in plain steps.

use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When the application reads a key",
        source: "Karger et al. 1997, §4",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Hash the key to find its cache, and ask that cache. On a ring, a key belongs to \
                 the next cache clockwise.",
                &[Note::Hashed.id()],
            ),
            Rule::noted("If the cache has a copy, use it.", &[Note::Hit.id(), Note::Stale.id()]),
            Rule::noted("Otherwise ask the database.", &[Note::Miss.id()]),
            Rule::noted("Give the cache a copy of the database's answer.", &[Note::Filled.id()]),
        ],
    },
    RuleGroup {
        when: "When the database has stored a write",
        source: "Write-through caching",
        on: &[Trigger::Message("Stored")],
        rules: &[Rule::sends("Store the value in the key's cache as well.", "Set")
            .flaws(&[Flaw::WriteSkipsCache.id()])],
    },
    RuleGroup {
        when: "When caches come and go",
        source: "twemproxy: auto_eject_hosts and server_retry_timeout",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Update your own ring. Do not move any keys.",
                &[Note::Added.id(), Note::Removed.id()],
            ),
            Rule::noted("Take a cache off the ring if it does not answer.", &[Note::Ejected.id()]),
            Rule::noted("After a while, put that cache back on the ring.", &[Note::Rejoined.id()]),
        ],
    },
];
