//! The store in plain steps: requests, changes of the map, moves, and the global index.

use super::info::{Flaw, Note};
use super::messages::Timer;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When the router receives a request",
        source: "Kleppmann 2017, ch. 6, Request Routing",
        on: &[
            Trigger::Request,
            Trigger::Timer(Timer::Request.id()),
            Trigger::Message("CurrentMap"),
            Trigger::Message("Location"),
        ],
        rules: &[
            Rule::sends(
                "If the directory assigns keys individually, ask the directory which shard has the \
                 key.",
                "Locate",
            ),
            Rule::noted(
                "Send each operation to the shard that owns the operation's key.",
                &[Note::Routed.id()],
            ),
            Rule::noted(
                "Send a query to every shard that may have matching keys.",
                &[Note::Scattered.id()],
            ),
            Rule::noted(
                "With a global index, send a “find” request to the shard that indexes the value.",
                &[Note::IndexAsked.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a shard receives a request",
        source: "Bigtable, §5.1 and §5.2",
        on: &[Trigger::Message("Execute"), Trigger::Message("Search")],
        rules: &[
            Rule::noted("Refuse requests for keys that you do not own.", &[Note::WrongShard.id()]),
            Rule::sends("Perform each operation only once, and answer.", "Executed"),
            Rule::noted(
                "If you write a key while it is being moved, remember to send the key to the new \
                 owner again.",
                &[Note::WriteRemembered.id()],
            )
            .flaws(&[Flaw::NoCatchUp.id()]),
            Rule::sends(
                "With a global index, notify the shards that index the old value and the new \
                 value.",
                "Index",
            ),
        ],
    },
    RuleGroup {
        when: "When the router receives an answer",
        source: "Bigtable, §5.1",
        on: &[Trigger::Message("Matches"), Trigger::Message("WrongShard")],
        rules: &[
            Rule::noted("After a refusal, fetch the map again.", &[Note::MapDoubted.id()]),
            Rule::noted(
                "Answer a query once you have the results from every range that it covers.",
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
            Rule::noted(
                "Split a range in place, without moving any keys.",
                &[Note::RangeSplit.id()],
            ),
            Rule::noted(
                "Merge two neighbouring ranges on the same shard.",
                &[Note::RangesMerged.id()],
            ),
            Rule::noted(
                "To move a range, record the planned move. Keep reminding the old owner until the \
                 move is done.",
                &[Note::MoveOrdered.id()],
            ),
            Rule::noted(
                "When the move is done, record the new owner in the map.",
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
                "Copy the rows to the new owner while you continue to serve them. After a crash, \
                 restart the copy.",
                &[Note::CopyBegun.id()],
            ),
            Rule::noted(
                "Catch up: send the rows that were written during the copy.",
                &[Note::CatchingUp.id()],
            ),
            Rule::noted(
                "Stop serving the range. Only then hand it over, together with the last changes.",
                &[Note::HandedOver.id()],
            )
            .flaws(&[Flaw::TwoOwners.id()]),
            Rule::noted(
                "As the new owner, start serving the range at the handover.",
                &[Note::TookOver.id()],
            ),
            Rule::noted(
                "Delete the old rows once the new owner has confirmed the handover.",
                &[Note::RowsDropped.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When an update to the global index arrives",
        source: "Kleppmann 2017, ch. 6, Partitioning Secondary Indexes by Term",
        on: &[Trigger::Message("Index")],
        rules: &[
            Rule::noted(
                "Apply the update only if it has a newer version than the index entry.",
                &[Note::IndexAdded.id(), Note::IndexRemoved.id()],
            )
            .flaws(&[Flaw::IndexWithoutVersions.id()]),
            Rule::sends(
                "Acknowledge the update, so that the row's owner stops resending it.",
                "Indexed",
            ),
        ],
    },
];
