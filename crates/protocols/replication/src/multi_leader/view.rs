//! Converts sites, messages and the four lists for display.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Items, Msg, MultiLeader, State, union};
use interleave_blocks::siblings::Siblings;
use interleave_model::types::NodeNames;
use interleave_model::view::{
    Field, Head, MatrixRow, MessageView, NodeView, Panel, Pointer, Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// The strategies, as rows of the picture.
const STRATEGIES: [&str; 4] = ["last writer wins", "siblings", "merge function", "transformation"];
/// The index of the strategy that keeps several lists.
const SIBLINGS: usize = 1;

pub(super) fn text(items: &Items) -> String {
    if items.is_empty() { "–".to_string() } else { items.join(" ") }
}

fn all(siblings: &Siblings<Items>) -> String {
    match siblings.values.len() {
        0 => "–".to_string(),
        _ => siblings.values.iter().map(|(_, items)| text(items)).collect::<Vec<_>>().join(" | "),
    }
}

/// The list of a site under each strategy.
fn shown(state: &State) -> [String; 4] {
    let lists = &state.lists;
    [
        text(&lists.latest.1),
        all(&lists.siblings),
        text(&union(&lists.merged)),
        text(&state.shared.items),
    ]
}

/// A site.
pub(super) fn node(state: &State) -> NodeView {
    let field = |name, paper, value| Field { name, paper, value, durable: true };
    let keys = ["latest", "siblings", "merged", "transformed"];
    let rows = keys.into_iter().map(str::to_string).zip(shown(state));
    let open = state.shared.open.len() as u64;
    NodeView {
        role: "site",
        letter: 'L',
        tone: Tone::Leading,
        generation: None,
        headline: if open == 0 { String::new() } else { format!("{open} open") },
        fields: vec![
            field("siblings", "unmerged lists", (state.lists.siblings.values.len() as u64).into()),
            field("ordered", "ordered edits that it knows", state.shared.known.into()),
            field("open", "own edits that are not ordered yet", open.into()),
        ],
        panels: vec![Panel::Table { title: "lists", rows: rows.collect(), durable: true }],
        quorums: Vec::new(),
    }
}

/// Compares the final list with the edits, once all sites agree. `known`: for each item, the number
/// of additions minus that of removals.
fn result(state: &State, strategy: usize, known: &BTreeMap<Rc<str>, i64>) -> (String, Tone) {
    let lists = &state.lists;
    let items = match strategy {
        0 => &lists.latest.1,
        SIBLINGS if lists.siblings.values.len() > 1 => {
            return (format!("{} lists kept", lists.siblings.values.len()), Tone::Trying);
        }
        SIBLINGS => &union(&lists.siblings),
        2 => &union(&lists.merged),
        _ => &state.shared.items,
    };
    let wrong = known.iter().filter_map(|(item, count)| match (*count > 0, items.contains(item)) {
        (true, false) => Some(format!("{item} lost")),
        (false, true) => Some(format!("{item} back")),
        _ => None,
    });
    let wrong: Vec<String> = wrong.collect();
    match wrong.is_empty() {
        true => ("every edit kept".to_string(), Tone::Settled),
        false => (wrong.join(", "), Tone::Violated),
    }
}

/// The same edits under four strategies, and their result.
pub(super) fn lists(servers: &Servers<'_, MultiLeader>) -> Panel {
    let lists: Vec<[String; 4]> = servers.states.iter().map(|state| shown(state)).collect();
    let mut known: BTreeMap<Rc<str>, i64> = BTreeMap::new();
    for (added, item) in servers.states.iter().flat_map(|state| state.journal.edits.iter()) {
        *known.entry(item.clone()).or_default() += if *added { 1 } else { -1 };
    }
    // Each sibling has a row of its own.
    let siblings = servers.states.iter().map(|state| state.lists.siblings.values.len());
    let siblings = siblings.fold(1, usize::max);
    let count = |strategy| if strategy == SIBLINGS { siblings } else { 1 };
    let rows = (0..STRATEGIES.len()).flat_map(|it| (0..count(it)).map(move |nth| (it, nth)));
    let row = |(strategy, nth): (usize, usize)| {
        let id = (nth as u64) << 16 | (strategy as u64) << 8;
        let agreed = lists.windows(2).all(|pair| pair[0][strategy] == pair[1][strategy]);
        let spot = |(site, lists): (usize, &[String; 4])| {
            let list = match servers.states[site].lists.siblings.values.get(nth) {
                Some((_, items)) if strategy == SIBLINGS => text(items),
                _ if nth == 0 => lists[strategy].clone(),
                _ => return None,
            };
            let tone = if agreed { Tone::Neutral } else { Tone::Trying };
            let node = servers.states[site].me;
            let spot = Spot::new(id | site as u64, list.clone()).tone(tone);
            Some(
                spot.detail(format!("{}: {list}", servers.names.name(node)))
                    .of(Pointer::Node(node)),
            )
        };
        let result = (agreed && nth == 0 && !known.is_empty()).then(|| {
            let (result, tone) = result(&servers.states[0], strategy, &known);
            Spot::new(id | 0xff, result).tone(tone)
        });
        MatrixRow {
            head: match count(strategy) {
                1 => Head::new(STRATEGIES[strategy]),
                _ => Head::new(format!("sibling {}", nth + 1)),
            },
            spots: lists.iter().enumerate().map(spot).chain([result]).collect(),
            marks: Vec::new(),
        }
    };
    let head = |state: &Rc<State>| Head::node(servers.names.name(state.me), state.me);
    Panel::Matrix {
        title: "the same edits",
        columns: servers.states.iter().map(head).chain([Head::new("result")]).collect(),
        rows: rows.map(row).collect(),
        durable: true,
    }
}

/// A message.
pub(super) fn message(msg: &Msg, names: NodeNames) -> MessageView {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let (summary, fields) = match msg {
        Msg::Lists(lists) => {
            let latest = text(&lists.latest.1);
            let fields = vec![
                field("latest", "last writer wins", latest.clone().into()),
                field("siblings", "siblings", all(&lists.siblings).into()),
                field("merged", "merge function", text(&union(&lists.merged)).into()),
            ];
            (latest, fields)
        }
        Msg::Edit(packet) => {
            let edit = match packet.body.backlog.len() {
                0 => packet.body.edit.text(),
                more => format!("{} and {more} more", packet.body.edit.text()),
            };
            let fields = vec![
                field("edit", "edit", edit.clone().into()),
                field("by", "site that made it", Value::Node(packet.body.by)),
                field(
                    "number",
                    "number in the order, or edits before it",
                    packet.body.number.into(),
                ),
            ];
            (format!("{edit}, by {}", names.name(packet.body.by)), fields)
        }
        Msg::Receipt(heard) => {
            (format!("up to {heard}"), vec![field("heard", "", (*heard).into())])
        }
    };
    msg.info().view(summary, fields)
}
