//! The words that a scenario can use with a protocol, as tables. `interleave list` prints them, and
//! the page of a system shows them.

use crate::protocols::Entry;
use crate::scenario::limits::MAX_NODES;
use crate::scenario::parse;
use crate::sim::info::{
    ArgInfo, ArgKind, CommandInfo, Count, ParamInfo, ParamKind, ParamValue, PropertyKind,
};
use crate::sim::session::Watch;
use crate::types::NodeId;
use interleave_design::{Kind, REQUEST_SETTINGS, SAMPLE, Setting, call_settings};

/// The words of one kind.
pub struct Table {
    /// `Parameters`.
    pub title: &'static str,
    /// A scenario's line with such a word.
    pub usage: String,
    /// The headings of a row's cells.
    pub columns: &'static [&'static str],
    /// The words.
    pub rows: Vec<Row>,
}

/// One word.
pub struct Row {
    /// The word, and short facts about it.
    pub cells: Vec<String>,
    /// What it means; empty if the cells say all.
    pub doc: String,
}

/// A word of the protocol's line in a scenario: a number of nodes, or a parameter.
pub struct Parameter {
    /// The word before the `=`.
    pub name: &'static str,
    /// Its meaning.
    pub doc: &'static str,
    /// Its form and its default.
    pub kind: ParamKind,
}

/// A kind of line of a design: a part, a kind of request or a call.
pub struct DesignLine {
    /// `Service`.
    pub title: &'static str,
    /// Its form.
    pub usage: String,
    /// The settings that it can have.
    pub settings: Vec<&'static Setting>,
}

/// The values that a parameter can have.
pub enum Allowed {
    /// Those from the first to the second; of a range, both ends.
    Between(ParamValue, ParamValue),
    /// One of these words.
    Words(&'static [&'static str]),
}

/// A fact that servers show and that `expect` lines can test.
pub struct FieldInfo {
    /// `commit_index`.
    pub name: &'static str,
    /// The paper's name for it.
    pub paper: &'static str,
    /// True if it survives a crash.
    pub durable: bool,
    /// The servers that have it, or in a design their roles; empty if all have.
    pub nodes: Vec<String>,
    /// The settings with which it exists; empty if it exists by default.
    pub settings: Vec<String>,
}

/// Returns the tables of a protocol, without the empty ones.
pub fn tables(entry: &Entry) -> Vec<Table> {
    let info = entry.info;
    let parameters = parameters(entry).into_iter().map(|parameter| {
        let default = parameter.kind.default_value().to_string();
        row([parameter.name, &default, &parameter.allowed_in_words()], parameter.doc)
    });
    let commands = info.commands.iter().map(|it| row([&command_form(it)], it.doc));
    let is_refused = |name: &str| entry.workload.is_some_and(|it| it.refused.contains(&name));
    let operations = entry.service.ops.iter().filter(|op| !is_refused(op.name)).map(|op| {
        row([format!("{} {}", op.name, op.args.join(" ").to_uppercase()).trim_end()], op.doc)
    });
    let roles = info.roles.iter().map(|role| row([role.id, role.plural], role.doc));
    let fields = fields(entry).into_iter().map(|field| {
        let kept = if field.durable { "on disk" } else { "in memory" };
        let other = if field.paper == field.name { "" } else { field.paper };
        row([field.name, other, kept], &field.restriction())
    });
    let messages = info.messages.iter().map(|message| row([message.id], message.doc));
    let timers = info.timers.iter().map(|timer| row([timer.id], timer.doc));
    let properties = info.properties.iter().map(|it| row([it.id, holds(it.kind)], it.statement));
    let flaws = info.flaws.iter().map(|flaw| row([flaw.id, &flaw.caught_by.join(", ")], flaw.doc));

    let setting = format!("{} NAME=VALUE", info.id);
    let all = [
        table("Parameters", &setting, &["name", "default", "values"], parameters),
        table("Commands", "at 1s n1 COMMAND", &["command"], commands),
        table("Operations", "at 1s c1 OPERATION", &["operation"], operations),
        table("Roles", "at 1s crash ROLE", &["role", "plural"], roles),
        table("Fields", "expect by 1s n1.FIELD = VALUE", &["field", "also called", "kept"], fields),
        table("Messages", "from 1s to 2s drop n1 > all MESSAGE", &["message"], messages),
        table("Timers", "at 1s fire n1 TIMER", &["timer"], timers),
        table("Properties", "expect always PROPERTY", &["property", "holds"], properties),
        table("Flaws", "flaw FLAW", &["flaw", "caught by"], flaws),
    ];
    let lines = design_lines(entry).into_iter().map(|DesignLine { title, usage, settings }| {
        let rows = settings
            .iter()
            .map(|it| row([it.name, it.default, &it.expected().replace('`', "")], it.doc));
        table(title, &usage, &["name", "default", "values"], rows)
    });
    lines.chain(all).filter(|table| !table.rows.is_empty()).collect()
}

/// Returns the kinds of line of a design; none for a protocol that is not composed of parts.
pub fn design_lines(entry: &Entry) -> Vec<DesignLine> {
    if !entry.is_composed() {
        return Vec::new();
    }
    let line = |title, start: &str, settings| DesignLine {
        title,
        usage: format!("{start} SETTING=VALUE"),
        settings,
    };
    let parts = Kind::ALL.map(|it| line(it.title(), &format!("{} NAME", it.word()), it.settings()));
    let request = line("Request", "request NAME", REQUEST_SETTINGS.to_vec());
    parts
        .into_iter()
        .chain([request, line("Call", "call CALLER > CALLEE", call_settings())])
        .collect()
}

fn table(
    title: &'static str,
    usage: &str,
    columns: &'static [&'static str],
    rows: impl Iterator<Item = Row>,
) -> Table {
    Table { title, usage: usage.to_string(), columns, rows: rows.collect() }
}

fn row<const N: usize>(cells: [&str; N], doc: &str) -> Row {
    Row { cells: cells.map(str::to_string).to_vec(), doc: doc.to_string() }
}

/// `always` or `sometimes`.
pub fn holds(kind: PropertyKind) -> &'static str {
    match kind {
        PropertyKind::Always => "always",
        PropertyKind::Sometimes => "sometimes",
    }
}

/// A command with its arguments: `ask TO`.
fn command_form(command: &CommandInfo) -> String {
    let shown = |arg: &ArgInfo| match arg.kind {
        ArgKind::Number { min, max } => format!(" {}({min}..{max})", arg.name.to_uppercase()),
        _ => format!(" {}", arg.name.to_uppercase()),
    };
    command.id.to_string() + &command.args.iter().map(shown).collect::<String>()
}

/// Returns the numbers of servers and clients, and the protocol's own parameters. A design has none.
pub fn parameters(entry: &Entry) -> Vec<Parameter> {
    if entry.is_composed() {
        return Vec::new();
    }
    let info = entry.info;
    let count = |name, doc, Count { default, min, max }| {
        let kind = ParamKind::Count { default: default.into(), min: min.into(), max: max.into() };
        Parameter { name, doc, kind }
    };
    let servers = match info.servers.max + info.clients.max > MAX_NODES {
        true => "The number of servers. Servers and clients together can be at most 64.",
        false => "The number of servers.",
    };
    let mut all = vec![count("nodes", servers, info.servers)];
    if info.clients.max > 0 {
        all.push(count("clients", "The number of clients.", info.clients));
    }
    let own = |&ParamInfo { name, doc, kind }| Parameter { name, doc, kind };
    all.extend(info.params.iter().map(own));
    all
}

impl Parameter {
    /// The values that it can have.
    pub fn allowed(&self) -> Allowed {
        match self.kind {
            ParamKind::Count { min, max, .. } => {
                Allowed::Between(ParamValue::Count(min), ParamValue::Count(max))
            }
            ParamKind::Duration { min, max, .. } | ParamKind::Range { min, max, .. } => {
                Allowed::Between(ParamValue::Duration(min), ParamValue::Duration(max))
            }
            ParamKind::Flag { .. } => Allowed::Words(&["on", "off"]),
            ParamKind::Choice { words } => Allowed::Words(words),
        }
    }

    fn allowed_in_words(&self) -> String {
        match (self.allowed(), self.kind) {
            (Allowed::Between(min, max), ParamKind::Range { .. }) => {
                format!("a range within {min} to {max}")
            }
            (Allowed::Between(min, max), _) if min == max => min.to_string(),
            (Allowed::Between(min, max), _) => format!("{min} to {max}"),
            (Allowed::Words(words), _) => words.join(", "),
        }
    }
}

/// Returns the fields of a protocol's servers. They are not declared, so this looks at the servers
/// at the start of a run: with the defaults, and with each of the `switches` of each parameter.
pub fn fields(entry: &Entry) -> Vec<FieldInfo> {
    let mut all = fields_with(entry, "");
    // Any line about load adds the metrics of the servers.
    let load = ("load".to_string(), "\nat 0s slow all 1x".to_string());
    for (setting, example) in parameters(entry).iter().flat_map(switches).chain([load]) {
        for field in fields_with(entry, &example) {
            match all.iter_mut().find(|known| known.name == field.name) {
                Some(known) if known.settings.is_empty() => {}
                Some(known) => known.settings.push(setting.clone()),
                None => all.push(FieldInfo { settings: vec![setting.clone()], ..field }),
            }
        }
    }
    all
}

/// Returns the settings of a parameter that may switch fields on, each with an example to try:
/// the words of a flag or choice, and any higher value of a count whose default is its minimum.
fn switches(parameter: &Parameter) -> Vec<(String, String)> {
    let name = parameter.name;
    let counts_nodes = matches!(name, "nodes" | "clients");
    match (parameter.allowed(), parameter.kind) {
        (Allowed::Words(words), _) => {
            words.iter().map(|word| (format!("{name}={word}"), format!("{name}={word}"))).collect()
        }
        (_, ParamKind::Count { default, min, .. }) if default == min && !counts_nodes => {
            vec![(format!("{name}>{min}"), format!("{name}={}", min + 1))]
        }
        _ => Vec::new(),
    }
}

/// Returns the fields with one setting; none if the other defaults do not allow it.
fn fields_with(entry: &Entry, setting: &str) -> Vec<FieldInfo> {
    let parts = if entry.is_composed() { SAMPLE } else { "" };
    let scenario = parse(&format!("interleave 1\n{} {setting}\n{parts}", entry.info.id)).scenario;
    let Some(session) = scenario.and_then(|scenario| scenario.start(Watch::RAW).ok()) else {
        return Vec::new();
    };

    let names = session.names();
    let mut all: Vec<FieldInfo> = Vec::new();
    for node in (0..names.servers).map(NodeId) {
        let view = session.node(node).view;
        // The nodes of a design depend on its text, so their roles stand for them.
        let place = if entry.is_composed() { view.role.to_string() } else { names.name(node) };
        for field in view.fields {
            match all.iter_mut().find(|known| known.name == field.name) {
                Some(known) if known.nodes.contains(&place) => {}
                Some(known) => known.nodes.push(place.clone()),
                None => all.push(FieldInfo {
                    name: field.name,
                    paper: field.paper,
                    durable: field.durable,
                    nodes: vec![place.clone()],
                    settings: Vec::new(),
                }),
            }
        }
    }

    for field in all.iter_mut().filter(|field| field.nodes.len() == names.servers as usize) {
        field.nodes.clear();
    }
    all
}

impl FieldInfo {
    /// Says where the field exists, unless it does so everywhere.
    fn restriction(&self) -> String {
        let (nodes, settings) = (self.nodes.join(", "), self.settings.join("` or `"));
        match (nodes.is_empty(), settings.is_empty()) {
            (true, true) => String::new(),
            (false, true) => format!("Only at {nodes}."),
            (true, false) => format!("Only with `{settings}`."),
            (false, false) => format!("Only at {nodes}, with `{settings}`."),
        }
    }
}
