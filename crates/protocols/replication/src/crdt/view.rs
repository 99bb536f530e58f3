//! Converts replicas, messages and documents for display.

use std::rc::Rc;

use super::{Crdt, Document, Msg, State, Update};
use interleave_blocks::siblings::Seen;
use interleave_model::view::{
    ChainRow, Field, Head, MatrixRow, MessageView, NodeView, Panel, Pointer, Spot, Tone, Value,
    dotted,
};
use interleave_sim::protocol::Servers;

/// Longer texts are not drawn letter by letter.
const LETTERS_MAX: usize = 16;

/// An update in a few words.
pub(super) fn says(update: &Update) -> String {
    match update {
        Update::Like(true) => "+1 like".to_string(),
        Update::Like(false) => "-1 like".to_string(),
        Update::Title(.., title) => format!("title {title}"),
        Update::Tag(_, tag) => format!("tag {tag}"),
        Update::Untag(_, tag) => format!("no tag {tag}"),
        Update::Type(letter) => format!("letter {}", letter.letter),
        Update::Erase(_) => "a letter erased".to_string(),
    }
}

/// The parts of a document by their names.
fn parts(document: &Document) -> [(&'static str, String); 5] {
    let absent = |text: String| if text.is_empty() { "–".to_string() } else { text };
    let mut titles: Vec<&str> = document.titles.values.iter().map(|(_, title)| &**title).collect();
    titles.sort_unstable();
    titles.dedup();
    let text: String = document.letters().map(|letter| &*letter.letter).collect();
    [
        ("likes", document.likes().to_string()),
        ("title", absent(document.title.1.to_string())),
        ("titles", absent(titles.join(" | "))),
        ("tags", absent(document.tags().join(" "))),
        ("text", absent(text)),
    ]
}

/// A replica.
pub(super) fn node(state: &State) -> NodeView {
    let field = |name, paper, value| Field { name, paper, value, durable: true };
    let document = &state.document;
    let updates: u64 = document.updates.iter().sum();
    let rows = parts(document).into_iter().map(|(name, value)| (name.to_string(), value));
    NodeView {
        role: "replica",
        letter: 'R',
        tone: Tone::Following,
        generation: None,
        headline: match updates {
            1 => "1 update".to_string(),
            updates => format!("{updates} updates"),
        },
        fields: vec![
            field("updates", "updates that it has", updates.into()),
            field("likes", "PN-counter", Value::Int(document.likes())),
            field("waiting", "waiting updates", (state.waiting.len() as u64).into()),
            field("unreceived", "updates sent and not received", state.channels.open().into()),
        ],
        panels: vec![Panel::Table { title: "document", rows: rows.collect(), durable: true }],
        quorums: Vec::new(),
    }
}

/// All copies of the document, part by part, and the letters with their stamps.
pub(super) fn picture(servers: &Servers<'_, Crdt>) -> Vec<Panel> {
    let documents: Vec<_> = servers.states.iter().map(|state| parts(&state.document)).collect();
    // Shows only the parts that were edited, or all parts before the first edit.
    let updates =
        |edited: fn(&Document) -> bool| servers.states.iter().any(|state| edited(&state.document));
    let edited = [
        updates(|document| document.likes.iter().any(|count| *count != (0, 0))),
        updates(|document| document.title.0.0 > 0),
        updates(|document| document.title.0.0 > 0),
        updates(|document| document.tags.seen != Seen::default()),
        updates(|document| !document.text.is_empty()),
    ];
    let columns = (0..edited.len()).filter(|place| edited[*place] || !edited.contains(&true));
    let columns: Vec<usize> = columns.collect();
    let row = |(state, parts): (&Rc<State>, &[(&'static str, String); 5])| {
        let spot = |place: &usize| {
            let (name, value) = &parts[*place];
            let same = documents.iter().all(|other| other[*place].1 == *value);
            let tone = if same { Tone::Neutral } else { Tone::Trying };
            let spot = Spot::new(u64::from(state.me.0) << 8 | *place as u64, value.clone());
            Some(spot.detail(format!("{name}: {value}")).tone(tone).of(Pointer::Node(state.me)))
        };
        MatrixRow {
            head: Head::node(servers.names.name(state.me), state.me),
            spots: columns.iter().map(spot).collect(),
            marks: Vec::new(),
        }
    };
    let matrix = Panel::Matrix {
        title: "documents",
        columns: columns.iter().map(|place| Head::new(documents[0][*place].0)).collect(),
        rows: servers.states.iter().zip(&documents).map(row).collect(),
        durable: true,
    };
    let letters = |state: &Rc<State>| {
        let text = &state.document.text;
        let spots = text.iter().take(LETTERS_MAX).map(|letter| {
            let (number, replica) = letter.id;
            let id = u64::from(state.me.0) << 48 | u64::from(replica) << 40 | number;
            let (label, tone, detail) = match letter.erased {
                true => ("×", Tone::Down, format!("{}, erased", letter.letter)),
                false => (&*letter.letter, Tone::Neutral, letter.letter.to_string()),
            };
            let spot = Spot::new(id, label).tone(tone).detail(detail);
            spot.tag(format!("{number}.{}", replica + 1))
                .generation(dotted(number, u64::from(replica) + 1))
        });
        let [.., (_, text)] = &documents[state.me.index()];
        ChainRow {
            head: Head::node(format!("{}: {text}", servers.names.name(state.me)), state.me),
            spots: spots.collect(),
            joint: "then",
        }
    };
    let rows: Vec<ChainRow> = servers.states.iter().map(letters).collect();
    vec![matrix, Panel::Chain { title: "letters", rows, durable: true }]
}

/// A message.
pub(super) fn message(msg: &Msg) -> MessageView {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let (summary, fields) = match msg {
        Msg::Copy(document) => {
            let updates: u64 = document.updates.iter().sum();
            let parts = parts(document).into_iter();
            let fields = parts.map(|(name, value)| field(name, "", value.into()));
            (format!("document, updates: {updates}"), fields.collect())
        }
        Msg::Update(packet) => {
            let update = says(&packet.body.update);
            let fields = vec![field("update", "update", update.clone().into())];
            (update, fields)
        }
        Msg::Receipt(heard) => {
            (format!("up to {heard}"), vec![field("heard", "", (*heard).into())])
        }
    };
    msg.info().view(summary, fields)
}
