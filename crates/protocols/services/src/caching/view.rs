//! The cards, and the nodes in the inspector.

use std::rc::Rc;

use super::super::server::{field, millis};
use super::super::users::{self, USERS};
use super::app::{App, Step};
use super::cache::Cache;
use super::database::Database;
use super::messages::{Key, Version};
use super::{CACHE, Caching, DATABASE, FIRST_APP, State, info, stores};
use interleave_blocks::phrases::counted;
use interleave_model::types::Time;
use interleave_model::view::{
    Arrangement, Board, Card, CardLine, Chip, Icon, NodeView, Panel, Tone, Value,
};
use interleave_sim::info::RoleInfo;
use interleave_sim::load::Slowdown;
use interleave_sim::meter::Metric;
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;

/// A card shows at most so many keys: the lowest, which are the most popular.
const KEYS_SHOWN: usize = 4;

/// Puts the cards on the board.
pub fn fill(board: &mut Board, config: &Caching, servers: &Servers<'_, Caching>, truth: Truth<'_>) {
    let Some((_, database)) = stores(servers) else { return };
    let card = |state: &Rc<State>| match &**state {
        State::Users(_) if truth.rate() == 0 && truth.total(Metric::Arrived) == 0 => {
            users::card().about("rate").text("no load", Tone::Neutral)
        }
        State::Users(_) => users::with_load(users::card(), truth),
        State::Cache(cache) => {
            cache_card(cache, database).on_request("expiry", expiry(cache, truth))
        }
        State::Database(database) => database_card(config, database, truth),
        State::App(app) => app_card(app, database),
    };
    board.cards = servers.states.iter().map(card).collect();
    let apps = servers.names.servers().filter(|node| *node >= FIRST_APP).collect();
    board.arrangement = Arrangement::Tiers(vec![vec![USERS], apps, vec![CACHE, DATABASE]]);
}

/// Adds a line with the first keys and their values.
fn with_rows(card: Card, rows: impl Iterator<Item = (Key, Version, Tone)>, none: &str) -> Card {
    let rows: Vec<_> = rows.take(KEYS_SHOWN).collect();
    match rows[..] {
        [] => card.text(none, Tone::Neutral),
        [(key, version, tone)] => card.value(Chip::new(format!("{key} = {version}"), tone)),
        _ => card.set(
            rows.iter().map(|(key, version, tone)| Chip::new(format!("{key}={version}"), *tone)),
        ),
    }
}

fn freshness(database: &Database, key: Key, version: Version) -> Tone {
    if version == database.row(key) { Tone::Settled } else { Tone::Suspect }
}

fn cache_card(cache: &Cache, database: &Database) -> Card {
    let copies =
        || cache.copies().map(|(key, version)| (key, version, freshness(database, key, version)));
    let card = match copies().any(|(.., tone)| tone == Tone::Suspect) {
        true => Card::new(Icon::Store, "stale", Tone::Suspect),
        false => Card::new(Icon::Store, "", Tone::Following),
    };
    let mut card = with_rows(card.about("copies"), copies(), "empty");
    if let Some((key, version)) = *cache.refused {
        card.offer("refused", CardLine::Text(format!("refused {key} = {version}"), Tone::Suspect));
    }
    let hits = format!("{} hit, {} missed", cache.hits, cache.misses);
    match cache.tokens().next() {
        Some((key, token)) => card
            .about("lease")
            .value(Chip::tentative(format!("lease {token} for {key}")))
            .on_request("hits", CardLine::Text(hits, Tone::Neutral)),
        None => card
            .about("hits")
            .text(hits, Tone::Neutral)
            .on_request("lease", CardLine::Text("no valid lease".to_string(), Tone::Neutral)),
    }
}

/// How long the first copy has left to live.
fn expiry(cache: &Cache, truth: Truth<'_>) -> CardLine {
    let text = match cache.next_expiry() {
        None => "nothing to expire".to_string(),
        Some(Time::MAX) => "never expires".to_string(),
        Some(end) => format!("expires in {}", millis(end.saturating_sub(truth.monotonic(CACHE)))),
    };
    CardLine::Text(text, Tone::Neutral)
}

/// The database. Under load its work comes first, and otherwise its rows.
fn database_card(config: &Caching, database: &Database, truth: Truth<'_>) -> Card {
    let rows = database.rows.iter().map(|(key, version)| (*key, *version, Tone::Settled));
    let (card, reads) =
        (Card::new(Icon::Store, "", Tone::Following), counted(database.reads, "read"));
    if truth.total(Metric::Arrived) == 0 {
        return with_rows(card.about("data"), rows, "all rows at v1")
            .about("reads")
            .text(reads, Tone::Neutral);
    }

    // The queries beyond these wait for longer than the apps' timeout.
    let time = truth.slowdown(DATABASE).stretch(config.query, Slowdown::NONE);
    let in_time = (config.timeout / time).saturating_sub(1) * u64::from(config.workers);
    let waiting = database.queries.waiting().len() as u64;
    let late = waiting.saturating_sub(in_time);
    let card = card
        .about("reads")
        .value(Chip::new(reads, if late > 0 { Tone::Suspect } else { Tone::Neutral }));
    with_rows(
        card.about("queue").queue(waiting as u32, late as u32).about("data"),
        rows,
        "all rows at v1",
    )
}

fn app_card(app: &App, database: &Database) -> Card {
    let card = Card::new(Icon::Server, "", Tone::Following);
    let card = match (app.last_read, app.last_write) {
        (Some((key, version)), _) => card
            .about("last")
            .value(Chip::new(format!("read {key} = {version}"), freshness(database, key, version))),
        (None, Some((key, version))) => {
            card.about("last").value(Chip::new(format!("wrote {key} = {version}"), Tone::Settled))
        }
        (None, None) => card,
    };
    let doing = match (app.tasks.len(), app.tasks.values().next()) {
        (_, None) => "idle".to_string(),
        (1, Some(task)) if task.step == Step::Waiting => format!("waits for {}", task.key),
        (1, Some(task)) if task.writes => format!("writes {}", task.key),
        (1, Some(task)) => format!("reads {}", task.key),
        (tasks, _) => format!("{tasks} requests open"),
    };
    card.about("doing").text(doing, Tone::Neutral)
}

/// A node in the inspector.
pub fn node(state: &State) -> NodeView {
    let value =
        |row: Option<(Key, Version)>| row.map_or(Value::None, |(_, version)| version.into());
    let (role, letter, fields, panel) = match state {
        State::Users(users) => (0, 'U', vec![field("open", users.open())], None),
        State::Cache(cache) => {
            let leases = field("leases", cache.tokens().len() as u64);
            let fields = vec![field("hits", cache.hits), field("misses", cache.misses), leases];
            (1, 'C', fields, Some(table("copies", cache.copies(), false)))
        }
        State::Database(database) => {
            let waiting = field("waiting", database.queries.waiting().len() as u64);
            let rows = database.rows.iter().map(|(key, version)| (*key, *version));
            (2, 'D', vec![field("reads", database.reads), waiting], Some(table("rows", rows, true)))
        }
        State::App(app) => {
            let fields = vec![
                field("open", app.tasks.len() as u64),
                field("last_read", value(app.last_read)),
                field("last_write", value(app.last_write)),
            ];
            (3, 'A', fields, None)
        }
    };
    let RoleInfo { id: role, tone, .. } = info::INFO.roles[role];
    let (headline, panels) = (String::new(), Vec::from_iter(panel));
    NodeView { role, letter, tone, generation: None, headline, fields, panels, quorums: Vec::new() }
}

fn table(title: &'static str, rows: impl Iterator<Item = (Key, Version)>, durable: bool) -> Panel {
    let rows = rows.map(|(key, version)| (key.to_string(), version.to_string())).collect();
    Panel::Table { title, rows, durable }
}
