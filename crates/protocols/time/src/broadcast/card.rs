//! What the stage shows: the cards of the processes, and the words on their messages.

use super::{Broadcast, Msg, Order, Payload, State, TOKEN_HOLDER};
use interleave_model::spec::Shortcut;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;

/// A card shows this many deliveries: the last ones.
const DELIVERED_MAX: u64 = 4;
/// A card names this many waiting messages.
const WAITING_MAX: usize = 2;
/// A vector with more entries does not fit on a card or a message.
const VECTOR_MAX: u32 = 4;

/// What a process has delivered, in order, and what it holds back.
pub(super) fn card(engine: &Broadcast, node: NodeId, servers: &Servers<'_, Broadcast>) -> Card {
    let state = &servers.states[node.index()];
    let mut card = match engine.order == Order::Total && node == TOKEN_HOLDER {
        true => Card::new(Icon::Hub, "token holder", Tone::Leading),
        false => Card::new(Icon::Server, "member", Tone::Following),
    };
    if shows_vectors(engine) {
        card = card.detail(state.vector.show());
    }

    let delivered = &state.log.delivered;
    let last = delivered.range(delivered.len().saturating_sub(DELIVERED_MAX), delivered.len());
    let card = card.about("delivered");
    let card = match delivered.is_empty() {
        true => card.text("nothing delivered", Tone::Neutral),
        false => card.sequence(last.map(|(_, word)| Chip::new(&**word, Tone::Settled))),
    };

    let early = state.waiting.firsts().filter_map(|(_, envelope)| match &envelope.what {
        Payload::Word(_, word) => Some(word),
        Payload::SetOrder(_) => None,
    });
    let words = early.chain(state.unordered.iter().map(|(_, word)| word)).take(WAITING_MAX);
    let words: Vec<String> = words.map(|word| format!("“{word}”")).collect();
    let chip = Chip::tentative(match state.waiting.len() + state.unordered.len() {
        0 => return card.on_request("held", held_earlier(state)),
        all if all == words.len() => format!("holds back {}", words.join(", ")),
        all => format!("{all} held back"),
    });
    card.about("held_back").value(chip.clone()).on_request("held", CardLine::Value(chip))
}

/// Unlike the line `held_back`, the line `held` stays when nothing waits any more.
fn held_earlier(state: &State) -> CardLine {
    match &*state.log.held {
        Some(word) => CardLine::Text(format!("held back “{word}”"), Tone::Trying),
        None => CardLine::Text("none held back".to_string(), Tone::Neutral),
    }
}

/// Vectors are part of the story only where they keep the causal order.
fn shows_vectors(engine: &Broadcast) -> bool {
    engine.order == Order::Causal && engine.processes <= VECTOR_MAX
}

pub(super) fn words(engine: &Broadcast, msg: &Msg, names: NodeNames) -> String {
    let Msg::Envelope(packet) = msg else { return "receipt".to_string() };
    match &packet.body.what {
        Payload::Word(_, word) if shows_vectors(engine) => {
            format!("says “{word}” {}", packet.body.vector.show())
        }
        Payload::Word(_, word) => format!("says “{word}”"),
        Payload::SetOrder(name) => format!("next: {}", name.show(names)),
    }
}

pub(super) fn shortcuts(state: &State) -> Vec<Shortcut> {
    let word = state.next_word();
    vec![Shortcut::new(&format!("Say “{word}”"), &format!("broadcast {word}"))]
}
