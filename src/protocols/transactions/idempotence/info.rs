//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::protocols::blocks::payments::PAID_ONCE;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::{
    Count, FlawInfo, Info, MarkKind, MessageInfo, NoteInfo, ParamInfo, ParamKind, PropertyInfo,
    PropertyKind, RoleInfo, StagePart, TimerInfo,
};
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
        ParamInfo {
            name: "keep",
            doc: "How long the server remembers the key of a request. It keeps the latest key of \
                  each client longer, because the client may still try again.",
            kind: ParamKind::Duration {
                default: 3_600 * SECOND,
                min: MILLISECOND,
                max: 3_600 * SECOND,
            },
        },
        ParamInfo {
            name: "relay",
            doc: "How often messages in the outbox are sent until they are acknowledged.",
            kind: ParamKind::Duration {
                default: 100 * MILLISECOND,
                min: MILLISECOND,
                max: 60 * SECOND,
            },
        },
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
        RoleInfo {
            id: "payment_service",
            plural: "payment_services",
            tone: Tone::Leading,
            doc: "Accepts payments and stores them in its database.",
        },
        RoleInfo {
            id: "shipping_service",
            plural: "shipping_services",
            tone: Tone::Following,
            doc: "Ships the orders that are paid.",
        },
    ],
    messages: &[
        MessageInfo { id: "Ship", reply: false, doc: "This order is paid: ship it." },
        MessageInfo { id: "Shipped", reply: true, doc: "It is shipped." },
    ],
    timers: &[TimerInfo { id: "relay", doc: "Messages in the outbox are sent again." }],
    commands: &[],
    stage: &[
        StagePart::Picture("payments"),
        StagePart::Graph,
        StagePart::Picture("balances after each payment"),
    ],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: NOTES,
};

const PROPERTIES: &[PropertyInfo] = &[
    PAID_ONCE,
    PropertyInfo {
        id: "nothing_forgotten",
        title: "Nothing forgotten",
        statement: "Each paid order has been shipped, or the message about it is still to be sent.",
        source: "Richardson 2018, §3.3.7",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "shipped_once",
        title: "Shipped once",
        statement: "No order is shipped twice.",
        source: "Richardson 2018, §3.3.6",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "order_shipped",
        title: "Order shipped",
        statement: "Some order is shipped.",
        source: "Richardson 2018, §3.3.7",
        kind: PropertyKind::Sometimes,
    },
    PropertyInfo {
        id: "retry_recognised",
        title: "Retry recognized",
        statement: "The server recognizes a request that was sent again.",
        source: "Helland 2012",
        kind: PropertyKind::Sometimes,
    },
];

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "paid",
        Turn,
        "A payment is in the database.",
        "payment {1} for {0}",
        "{node} stores payment {1} of {0}, its key and its message in one transaction.",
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
        "{node} hears for the first time that order {0} is paid, and ships it.",
    ),
    NoteInfo::new(
        "message_repeated",
        Detail,
        "A repeated message is recognized.",
        "order {0} again",
        "{node} has already handled this message, so it only acknowledges it again.",
    ),
];
