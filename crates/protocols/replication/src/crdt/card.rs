//! What the stage shows and offers: the cards of the devices, and the words of their messages.

use std::rc::Rc;

use super::{Change, Crdt, Document, Letter, Msg, State, Update};
use interleave_blocks::siblings::Seen;
use interleave_model::spec::Shortcut;
use interleave_model::types::NodeId;
use interleave_model::view::{Card, CardLine, Chip, Icon, Remark, Tone};
use interleave_sim::command::TextField;
use interleave_sim::protocol::Servers;

/// A card has the end of a text, up to this many letters.
const LETTERS_SHOWN: usize = 24;
/// The tags and titles that devices offer. They take turns, so that their edits conflict.
const TAGS: [&str; 3] = ["food", "music", "games"];
const TITLES: [&str; 3] = ["Party", "Picnic", "Feast"];

/// A device with the parts of the document that anyone has edited. What some other device lacks has
/// another tone.
pub(super) fn card(node: NodeId, servers: &Servers<'_, Crdt>) -> Card {
    let state = &servers.states[node.index()];
    let own = &*state.document;
    let documents = || servers.states.iter().map(|state| &*state.document);
    let chip = |text: String, same: &dyn Fn(&Document) -> bool| {
        Chip::new(text, if documents().all(same) { Tone::Neutral } else { Tone::Trying })
    };
    let mut card = Card::new(Icon::Person, "own copy", Tone::Following).about("text");
    card = with_insides(card, own);

    if documents().any(|document| !document.text.is_empty()) {
        let letters: Vec<&Letter> = own.letters().collect();
        let shown = letters[letters.len().saturating_sub(LETTERS_SHOWN)..].iter().map(|letter| {
            let text = letter.letter.replace(TextField::SPACE, "\u{a0}");
            chip(text, &|other| other.text.iter().rev().any(|known| known == *letter))
        });
        card = match letters.is_empty() {
            true => card.text("no text", Tone::Neutral),
            false => card.sequence(shown),
        };
    }
    if documents().any(has_likes) {
        card = card.about("total").value(chip(likes(own), &|other| other.likes == own.likes));
    }
    if documents().any(|document| document.tags.seen != Seen::default()) {
        card = card.about("tags");
        let tags = own.tags();
        let tag = |tag: &Rc<str>| chip(format!("#{tag}"), &|other| other.tags().contains(tag));
        card = match tags.is_empty() {
            true => card.text("no tags", Tone::Neutral),
            false => card.set(tags.iter().map(tag)),
        };
    }
    card = card.about("title");
    if !own.title.1.is_empty() {
        card = card.value(chip(format!("title: {}", own.title.1), &|it| it.title == own.title));
    } else if documents().any(|document| !document.title.1.is_empty()) {
        card = card.text("no title", Tone::Neutral);
    }
    if let [(_, first), (_, second), ..] = &own.titles.values[..] {
        card = card.about("kept").text(format!("kept: {first}, {second}"), Tone::Neutral);
    }

    card = card.about("waiting");
    card = match state.waiting.len() {
        0 if card.lines.is_empty() => card.about("text").text("empty document", Tone::Neutral),
        0 => card,
        1 => card.text("1 edit must wait", Tone::Trying),
        count => card.text(format!("{count} edits must wait"), Tone::Trying),
    };
    card.lines.truncate(Card::LINES_MAX);
    card
}

/// Offers what the merge works with: the likes of each device, and the additions of tags in force.
fn with_insides(card: Card, document: &Document) -> Card {
    let net = |(more, less): &(u64, u64)| (i128::from(*more) - i128::from(*less)).to_string();
    // A row must not end between a name and its count.
    let count =
        |(device, likes): (usize, &(u64, u64))| format!("n{}:\u{a0}{}", device + 1, net(likes));
    let counts: Vec<String> = document.likes.iter().enumerate().map(count).collect();
    let makers = document.tags.values.iter().map(|((device, _), _)| format!("n{}", device.0 + 1));
    let makers: Vec<String> = makers.collect();
    let additions = match makers.is_empty() {
        true => "no additions".to_string(),
        false => format!("added by {}", makers.join(", ")),
    };
    card.on_request("counts", CardLine::Text(counts.join(", "), Tone::Neutral))
        .on_request("additions", CardLine::Text(additions, Tone::Neutral))
}

/// Says whether the copies agree, once there has been an edit.
pub(super) fn remark(servers: &Servers<'_, Crdt>) -> Option<Remark> {
    let first = &servers.states.first()?.document;
    if servers.states.iter().any(|state| state.document.updates != first.updates) {
        Some(Remark::new("The copies differ", "some edits have not arrived", Tone::Trying))
    } else if servers.states.iter().any(|state| state.document != *first) {
        Some(Remark::new("The copies differ", "although all edits have arrived", Tone::Violated))
    } else {
        let is_edited = first.updates.iter().any(|count| *count > 0);
        is_edited
            .then(|| Remark::new("The copies are equal", "all edits have arrived", Tone::Settled))
    }
}

/// What a message says.
pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Copy(document) if has_likes(document) => format!("my copy: {}", likes(document)),
        Msg::Copy(document) => match document.updates.iter().sum::<u64>() {
            1 => "my copy: 1 edit".to_string(),
            count => format!("my copy: {count} edits"),
        },
        Msg::Update(packet) => change(&packet.body),
        Msg::Receipt(_) => "received".to_string(),
    }
}

fn change(Change { update, neighbour, .. }: &Change) -> String {
    let quoted = |letter: &str| format!("“{}”", letter.replace(TextField::SPACE, " "));
    let neighbour = neighbour.as_deref().map(quoted);
    match (update, neighbour) {
        (Update::Like(true), _) => "one more like".to_string(),
        (Update::Like(false), _) => "one like less".to_string(),
        (Update::Title(.., title), _) => format!("title: {title}"),
        (Update::Tag(_, tag), _) => format!("add #{tag}"),
        (Update::Untag(_, tag), _) => format!("remove #{tag}"),
        (Update::Type(new), Some(before)) => format!("{} after {before}", quoted(&new.letter)),
        (Update::Type(new), None) => format!("{} at the start", quoted(&new.letter)),
        (Update::Erase(_), letter) => format!("erase {}", letter.unwrap_or_default()),
    }
}

/// The edits that a device offers, beginning with a part of the document that has been edited.
pub(super) fn shortcuts(state: &State) -> Vec<Shortcut> {
    let (document, turn) = (&state.document, state.me.index() % TAGS.len());
    let tag = match document.tags().first() {
        Some(tag) => Shortcut::new(&format!("Remove #{tag}"), &format!("untag {tag}")),
        None => Shortcut::new(&format!("Add #{}", TAGS[turn]), &format!("tag {}", TAGS[turn])),
    };
    let title = TITLES[turn];
    let title = Shortcut::new(&format!("Call it “{title}”"), &format!("title {title}"));
    let mut list = vec![Shortcut::new("Like", "like"), tag, title];
    if !has_likes(document) && document.tags.seen != Seen::default() {
        list.rotate_left(1);
    } else if !has_likes(document) && !document.title.1.is_empty() {
        list.rotate_right(1);
    }

    let length = document.letters().count();
    if length > 0 && document.has_room() {
        list.insert(0, Shortcut::new("Type “?”", &format!("type {length} ?")));
    }
    list.push(Shortcut::new("Remove a like", "unlike"));
    list
}

fn has_likes(document: &Document) -> bool {
    document.likes.iter().any(|count| *count != (0, 0))
}

fn likes(document: &Document) -> String {
    match document.likes() {
        1 => "1 like".to_string(),
        count => format!("{count} likes"),
    }
}
