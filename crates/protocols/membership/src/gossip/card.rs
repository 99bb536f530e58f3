//! What the stage shows: the cards of the servers, and the words on their messages.

use super::{Gossip, Msg, News, State, view};
use interleave_model::spec::Shortcut;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Card, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;

/// A card names the news of this many servers.
const NEWS_MAX: usize = 4;

pub(super) fn card(protocol: &Gossip, node: NodeId, servers: &Servers<'_, Gossip>) -> Card {
    let (state, names) = (&servers.states[node.index()], servers.names);
    let (role, _, tone) = view::role(protocol, state);
    let card = Card::new(Icon::Server, role, tone).about("news");
    let latest = |of: NodeId| servers.states[of.index()].published;
    let tone_of = |of, news: News| match news.withdrawn {
        _ if news.version < latest(of) => Tone::Suspect,
        true => Tone::Neutral,
        false => Tone::Settled,
    };

    let Some((of, news)) = state.digest().next() else {
        return card
            .text(if state.published > 0 { "deleted it" } else { "no news" }, Tone::Neutral);
    };
    if state.known.len() > 1 {
        let chip = |(of, news)| Chip::new(piece(of, news, names), tone_of(of, news));
        return card.set(state.digest().take(NEWS_MAX).map(chip));
    }

    let text = match news.version {
        _ if news.withdrawn => "withdrawn".to_string(),
        version if version < latest(of) => format!("old version {version}"),
        1 => "has news".to_string(),
        version => format!("version {version}"),
    };
    let source = match state.heard(of).map(|heard| heard.from).filter(|from| *from != node) {
        Some(from) => format!("heard from {}", names.name(from)),
        None => "its own news".to_string(),
    };
    card.value(Chip::new(text, tone_of(of, news))).about("source").text(source, Tone::Neutral)
}

pub(super) fn words(msg: &Msg, names: NodeNames) -> String {
    let told = |digest: &[(NodeId, News)]| match *digest {
        [] => "no news".to_string(),
        [(of, news)] => piece(of, news, names),
        _ => format!("news of {} servers", digest.len()),
    };
    match msg {
        Msg::Push(news) => told(news),
        Msg::Pull(_) => "any news?".to_string(),
        Msg::Exchange(news) => format!("{}, and you?", told(news)),
        Msg::Answer(news) => format!("answer: {}", told(news)),
        Msg::Rumour(news) => format!("rumour: {}", told(news)),
        Msg::Feedback(known) if known.iter().all(|(_, known)| *known) => "I knew that".to_string(),
        Msg::Feedback(_) => "new to me".to_string(),
    }
}

/// The words for one piece of news.
fn piece(of: NodeId, news: News, names: NodeNames) -> String {
    match news.version {
        _ if news.withdrawn => format!("{} withdrew", names.name(of)),
        1 => format!("news of {}", names.name(of)),
        version => format!("version {version} of {}", names.name(of)),
    }
}

pub(super) fn shortcuts(state: &State) -> Vec<Shortcut> {
    match state.known.get(&state.me).is_some_and(|news| !news.withdrawn) {
        true => vec![
            Shortcut::new("Publish a new version", "publish"),
            Shortcut::new("Withdraw the news", "withdraw"),
        ],
        false => vec![Shortcut::new("Publish news", "publish")],
    }
}
