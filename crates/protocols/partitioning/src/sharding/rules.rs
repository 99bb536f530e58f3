//! The store in plain steps: requests, changes of the map, moves, and the global index.

use super::info::{Flaw, Note};
use super::messages::Timer;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When the router has a request",
        source: "Kleppmann 2017, ch. 6, Request Routing",
        on: &[
            Trigger::Request,
            Trigger::Timer(Timer::Request.id()),
            Trigger::Message("CurrentMap"),
            Trigger::Message("Location"),
        ],
        rules: &[
            Rule::sends("If the directory assigns single keys, ask it for the shard.", "Locate"),
            Rule::noted("Send an operation to the shard of its key.", &[Note::Routed.id()]),
            Rule::noted(
                "Send a query to every shard that may have matching keys.",
                &[Note::Scattered.id()],
            ),
            Rule::noted(
                "With a global index, send a find to the value's shard.",
                &[Note::IndexAsked.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a shard gets a request",
        source: "Bigtable, §5.1 and §5.2",
        on: &[Trigger::Message("Execute"), Trigger::Message("Search")],
        rules: &[
            Rule::noted("Refuse keys that you do not own.", &[Note::WrongShard.id()]),
            Rule::sends("Perform an operation once, and answer.", "Executed"),
            Rule::noted(
                "If the key is moving, note that it must be sent again.",
                &[Note::WriteRemembered.id()],
            )
            .flaws(&[Flaw::NoCatchUp.id()]),
            Rule::sends("With a global index, tell the shards of the old and new value.", "Index"),
        ],
    },
    RuleGroup {
        when: "When the router gets an answer",
        source: "Bigtable, §5.1",
        on: &[Trigger::Message("Matches"), Trigger::Message("WrongShard")],
        rules: &[
            Rule::noted("After a refusal, fetch the map again.", &[Note::MapDoubted.id()]),
            Rule::noted(
                "Answer a query when all its ranges have been read.",
                &[Note::Gathered.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When the directory changes the map",
        source: "Kleppmann 2017, ch. 6, Rebalancing Partitions",
        on: &[
            Trigger::Command("split"),
            Trigger::Command("merge"),
            Trigger::Command("move"),
            Trigger::Message("Migrated"),
        ],
        rules: &[
            Rule::noted("Split a range in place. No key moves.", &[Note::RangeSplit.id()]),
            Rule::noted("Merge two neighbouring ranges of one shard.", &[Note::RangesMerged.id()]),
            Rule::noted("Store a move, and order it until it is done.", &[Note::MoveOrdered.id()]),
            Rule::noted(
                "When it is done, enter the new owner in the map.",
                &[Note::MoveRecorded.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a range moves",
        source: "MongoDB, range migration procedure",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Copy the rows while serving them. After a crash, begin again.",
                &[Note::CopyBegun.id()],
            ),
            Rule::noted(
                "Catch up: send the rows that were written meanwhile.",
                &[Note::CatchingUp.id()],
            ),
            Rule::noted(
                "Stop serving, and only then hand over the range with its last changes.",
                &[Note::HandedOver.id()],
            )
            .flaws(&[Flaw::TwoOwners.id()]),
            Rule::noted(
                "As the new owner, serve the range from the handover on.",
                &[Note::TookOver.id()],
            ),
            Rule::noted(
                "Delete the old rows when the new owner has confirmed.",
                &[Note::RowsDropped.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a change of the global index arrives",
        source: "Kleppmann 2017, ch. 6, Partitioning Secondary Indexes by Term",
        on: &[Trigger::Message("Index")],
        rules: &[
            Rule::noted(
                "Apply it only if its version is newer than the entry's.",
                &[Note::IndexAdded.id(), Note::IndexRemoved.id()],
            )
            .flaws(&[Flaw::IndexWithoutVersions.id()]),
            Rule::sends("Confirm it, so that the row's owner stops repeating it.", "Indexed"),
        ],
    },
];
