//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use crate::protocols::blocks::payments::PAID_ONCE;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables.
pub const INFO: &Info = &Info {
    id: "idempotence",
    title: "Idempotence and outbox",
    summary: "A payment that is sent again is paid once, and each paid order is shipped once.",
    reference: "Helland 2012; Richardson 2018",
    revision: 2,
    servers: Count { default: 2, min: 2, max: 2 },
    clients: Count { default: 1, min: 1, max: 8 },
    params: &[
        ParamInfo::duration(
            "keep",
            3_600 * SECOND,
            MILLISECOND..=3_600 * SECOND,
            "How long the server remembers the key of a request. It keeps the latest key of \
                  each client longer, because the client may still try again.",
        ),
        ParamInfo::duration(
            "relay",
            100 * MILLISECOND,
            MILLISECOND..=60 * SECOND,
            "How often messages in the outbox are sent until they are acknowledged.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "key_expires_early",
            doc: "The server forgets every key after `keep` or 250 ms, whichever is shorter, while \
                  clients may still try again.",
            source: "Stripe API reference: keys can be removed after they are at least 24 hours old",
            caught_by: &["paid_once"],
        },
        FlawInfo {
            id: "key_in_memory",
            doc: "The server keeps the keys in memory, and not in the database with the payment.",
            source: "Helland 2012: the request and its effect are remembered together",
            caught_by: &["paid_once"],
        },
        FlawInfo {
            id: "dual_write",
            doc: "The message to the shipping service is not stored with the payment, but sent in a \
                  separate step.",
            source: "Richardson 2018, §3.3.7: the transactional outbox",
            caught_by: &["nothing_forgotten"],
        },
        FlawInfo {
            id: "shipped_again",
            doc: "The shipping service does not remember which orders it has shipped.",
            source: "Richardson 2018, §3.3.6: duplicate messages",
            caught_by: &["shipped_once"],
        },
    ],
    roles: &[
        RoleInfo::new(
            "payment_service",
            "payment_services",
            Tone::Leading,
            "Accepts payments and stores them in its database.",
        ),
        RoleInfo::new(
            "shipping_service",
            "shipping_services",
            Tone::Following,
            "Ships the orders that are paid.",
        ),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[
        StagePart::Graph,
        StagePart::Picture("payments"),
        StagePart::Picture("balances after each payment"),
    ],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: NOTES,
};

const PROPERTIES: &[PropertyInfo] = &[
    PAID_ONCE,
    PropertyInfo::always(
        "nothing_forgotten",
        "Nothing forgotten",
        "Each paid order has been shipped, or the message about it is still to be sent.",
        "Richardson 2018, §3.3.7",
    ),
    PropertyInfo::always(
        "shipped_once",
        "Shipped once",
        "No order is shipped twice.",
        "Richardson 2018, §3.3.6",
    ),
    PropertyInfo::sometimes(
        "order_shipped",
        "Order shipped",
        "Some order is shipped.",
        "Richardson 2018, §3.3.7",
    ),
    PropertyInfo::sometimes(
        "retry_recognised",
        "Retry recognized",
        "The server recognizes a request that was sent again.",
        "Helland 2012",
    ),
];

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "paid",
        Turn,
        "A payment is in the database.",
        "payment {1} for {0}",
        "{node} moves the money that {0} has asked for, as payment {1}.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "declined",
        Step,
        "A payment is declined.",
        "declined for {0}",
        "There is not enough money, or no book left, so {node} declines the request of {0}.",
    ),
    NoteInfo::new(
        "request_repeated",
        Turn,
        "A request is recognized by its key.",
        "request {1} of {0} again",
        "{node} knows the key of this request, so it repeats the answer and moves no money.",
    ),
    NoteInfo::new(
        "shipped",
        Step,
        "An order is shipped.",
        "ships order {0}",
        "{node} does not remember order {0}, so it ships a book.",
    ),
    NoteInfo::new(
        "message_repeated",
        Detail,
        "A repeated message is recognized.",
        "order {0} again",
        "{node} has already handled this message, so it only acknowledges it again.",
    ),
    NoteInfo::new(
        "key_stored",
        Detail,
        "A key is on disk with its answer.",
        "key {1} of {0} is on disk",
        "{node} stores the key of the request and its answer in the same transaction as the payment.",
    ),
    NoteInfo::new(
        "outbox_stored",
        Detail,
        "A message is on disk with its payment.",
        "order {0} is in the outbox",
        "{node} stores the message about order {0} in the same transaction as the payment.",
    ),
];

/// The parameters beside the stage.
pub const KNOBS: &[Knob] = &[
    Knob {
        param: "relay",
        label: "Time between sends of the outbox",
        stops: &["10ms", "30ms", "100ms", "300ms", "1s"],
    },
    Knob { param: "keep", label: "Lifetime of a key", stops: &["100ms", "1s", "60s", "3600s"] },
];
