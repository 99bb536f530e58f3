//! Converts servers, messages and the spread of news for display.

use super::{Gossip, Msg, News, State, Style};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{
    Axis, Count, Field, Form, Level, MessageView, NodeView, Panel, Series, Tone, Unit, Value,
};
use interleave_sim::protocol::Servers;

/// The role of a server, with its letter and tone.
pub(super) fn role(protocol: &Gossip, state: &State) -> (&'static str, char, Tone) {
    let spreads = protocol.style != Style::Rumour || !state.rumours.is_empty();
    match known(state).next() {
        Some(_) if spreads => ("spreader", 'S', Tone::Trying),
        Some(_) => ("informed", 'I', Tone::Settled),
        None => ("uninformed", 'U', Tone::Following),
    }
}

pub(super) fn node(protocol: &Gossip, state: &State, names: NodeNames) -> NodeView {
    let valid: Vec<NodeId> = known(state).collect();
    let (role, letter, tone) = role(protocol, state);
    let field = |name, paper, value, durable| Field { name, paper, value, durable };
    let rumours = state.rumours.keys().copied();
    let rows = state.known.keys().filter_map(|server| {
        let heard = state.heard(*server)?;
        let from = match heard.from == state.me {
            true => String::new(),
            false => format!(", from {}", names.name(heard.from)),
        };
        Some((names.name(*server), format!("{}{from}", show(heard.news))))
    });
    NodeView {
        role,
        letter,
        tone,
        generation: None,
        headline: match valid.len() {
            0 => "no news".to_string(),
            1 => {
                let version = state.known.get(&valid[0]).map_or(0, |news| news.version);
                format!("version {version} of {}", names.name(valid[0]))
            }
            count => format!("news of {count} servers"),
        },
        fields: vec![
            field("knows", "database", Value::Nodes(valid), true),
            field("spreads", "infective", Value::Nodes(rumours.collect()), false),
            field("published", "", Value::Int(state.published.into()), true),
            field("sent", "traffic", Value::Int(state.journal.sent as i64), false),
            field(
                "useless",
                "unnecessary contacts",
                Value::Int(state.journal.useless as i64),
                false,
            ),
        ],
        panels: vec![Panel::Table { title: "news", rows: rows.collect(), durable: true }],
        quorums: Vec::new(),
    }
}

/// The servers whose news is valid.
fn known(state: &State) -> impl Iterator<Item = NodeId> {
    state.digest().filter(|(_, news)| !news.withdrawn).map(|(server, _)| server)
}

fn show(news: News) -> String {
    let state = if news.withdrawn { ", withdrawn" } else { "" };
    format!("version {}{state}", news.version)
}

pub(super) fn message(msg: &Msg, names: NodeNames) -> MessageView {
    let news = match msg {
        Msg::Push(news)
        | Msg::Pull(news)
        | Msg::Exchange(news)
        | Msg::Answer(news)
        | Msg::Rumour(news) => news,
        Msg::Feedback(known) => return feedback(msg, known, names),
    };
    let all = news.iter().map(|(server, news)| format!("{} {}", names.name(*server), show(*news)));
    let all: Vec<String> = all.collect();
    let servers = Value::Nodes(news.iter().map(|(server, _)| *server).collect());
    let summary = if all.is_empty() { "no news".to_string() } else { all.join("; ") };
    msg.info()
        .view(summary, vec![Field { name: "news", paper: "", value: servers, durable: false }])
}

fn feedback(msg: &Msg, known: &[(NodeId, bool)], names: NodeNames) -> MessageView {
    let show = |(server, known): &(NodeId, bool)| {
        format!("{} {}", names.name(*server), if *known { "known" } else { "new" })
    };
    let all: Vec<String> = known.iter().map(show).collect();
    let old = known.iter().filter(|(_, known)| *known).map(|(server, _)| *server).collect();
    let field = Field { name: "known", paper: "", value: Value::Nodes(old), durable: false };
    msg.info().view(all.join("; "), vec![field])
}

/// The number of servers that know the latest news, over time.
pub(super) fn picture(servers: &Servers<'_, Gossip>) -> Vec<Panel> {
    let states = || servers.states.iter();
    // Only the server that published the news knows the time of publication.
    let own = states().filter_map(|state| Some((state.me, *state.journal.heard.get(&state.me)?)));
    let latest = own.max_by_key(|(_, heard)| heard.at);
    let is_withdrawn = latest.is_some_and(|(_, heard)| heard.news.withdrawn);
    let what = if is_withdrawn { "death certificate" } else { "news" };
    let mut points = Vec::new();
    let mut since = 0;
    let mut label = "none yet".to_string();
    if let Some((server, published)) = latest {
        since = published.at;
        label = format!("{what} of {}", servers.names.name(server));
        let heard = states().filter_map(|state| state.heard(server));
        let heard = heard.filter(|heard| heard.news == published.news);
        let mut times: Vec<Time> = heard.map(|heard| heard.at.max(since)).collect();
        times.sort_unstable();
        points.extend(times.into_iter().zip(1..).map(|(at, count)| (at as i64, count)));
        // If several servers receive it at the same time, the last one counts.
        points.reverse();
        points.dedup_by_key(|(at, _)| *at);
        points.reverse();
    }
    let all = i64::from(servers.names.servers);
    let know = points.last().map_or(0, |(_, count)| *count as u64);
    let series =
        vec![Series { label, form: Form::Steps, generation: None, tone: Tone::Settled, points }];
    let end = since as i64 + 2_000_000;
    let plot = Panel::Plot {
        title: "servers that know the news",
        x: Axis::from("time", Unit::Time, since as i64, end),
        y: Axis::from("servers", Unit::Number, 0, all),
        series,
        levels: vec![Level { label: "all".to_string(), at: all, tone: Tone::Neutral }],
    };
    let count = Count {
        number: know,
        label: format!("servers know the {what}"),
        detail: String::new(),
        total: all as u64,
        tone: Tone::Settled,
    };
    vec![plot, Panel::Counts { title: "how many know the news", counts: vec![count] }]
}
