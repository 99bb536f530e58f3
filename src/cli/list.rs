//! `interleave list`: lists the protocols and the library, or describes one protocol.

use clap::Args;
use serde_json::{Value, json};
use unicode_width::UnicodeWidthStr;

use super::{Out, Verdict, values};
use crate::protocols::{CATALOG, Entry, Listing, WORKLOADS};
use crate::reference::{self, Allowed, FieldInfo, Parameter, Table};
use crate::scenario::library;
use crate::sim::info::{ArgInfo, ArgKind, CommandInfo, ParamKind, ParamValue};
use crate::sim::load::LOAD_REVISION;

const EXAMPLES: &str = "\
Examples:
  interleave list
  interleave list ping
  interleave list --json";

/// List the protocols and built-in scenarios, or describe one protocol
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// The protocol to describe. Prints its parameters, commands, operations, roles, fields,
    /// messages, timers, properties, flaws and scenarios
    protocol: Option<String>,
    /// Print JSON. Without PROTOCOL, the output describes every protocol in full
    #[arg(long)]
    json: bool,
}

/// Lists the protocols and the library, or describes one protocol.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let entry = options.protocol.map(|word| values::protocol(&word, &[])).transpose()?;
    let scenarios = scenarios();
    match (entry, options.json) {
        (None, false) => print_all(&scenarios, out),
        (Some(entry), false) => print_one(entry, &scenarios, out),
        (None, true) => {
            let library = scenarios.iter().map(|it| json!({ "id": it.id, "title": it.title }));
            out.json(&json!({
                "protocols": each(CATALOG, |entry| to_json(entry, &scenarios)),
                "workloads": Value::from_iter(workloads().map(|entry| to_json(entry, &[]))),
                "library": library.collect::<Value>(),
            }));
        }
        (Some(entry), true) => out.json(&to_json(entry, &scenarios)),
    }
    Ok(Verdict::Good)
}

fn workloads() -> impl Iterator<Item = &'static Entry> {
    WORKLOADS.iter().filter_map(Listing::entry)
}

/// A scenario of the library.
struct Listed {
    id: &'static str,
    title: String,
    protocol: &'static str,
}

fn scenarios() -> Vec<Listed> {
    let listed = library::all().iter().filter_map(|known| {
        let scenario = known.full_scenario().ok()?;
        Some(Listed {
            id: known.id,
            protocol: scenario.entry.info.id,
            title: scenario.scenario.title,
        })
    });
    listed.collect()
}

fn family(entry: &Entry) -> &'static str {
    if entry.runs_code() { "Your own code" } else { entry.family.title() }
}

fn print_head(entry: &Entry, out: &mut Out) {
    out.line(format!("{}  {} ({})", entry.info.id, entry.info.title, family(entry)));
    out.line(format!("  {}", entry.info.summary));
}

fn print_all(scenarios: &[Listed], out: &mut Out) {
    for entry in CATALOG.iter().chain(workloads()) {
        print_head(entry, out);
        for property in entry.info.properties {
            let kind = reference::holds(property.kind);
            out.line(format!("  {kind} {}: {}", property.id, property.statement));
        }
        for flaw in entry.info.flaws {
            out.line(format!("  flaw {}: {}", flaw.id, flaw.doc));
        }
    }
    out.line("library");
    for Listed { id, title, .. } in scenarios {
        out.line(format!("  {id}: {title}"));
    }
}

fn print_one(entry: &Entry, scenarios: &[Listed], out: &mut Out) {
    print_head(entry, out);
    out.line(format!("  {}", entry.info.reference));
    for table in reference::tables(entry) {
        print_table(&table, out);
    }
    if let Some(workload) = entry.workload {
        out.line("\nRequests to the code, and their answers");
        workload
            .bodies
            .iter()
            .for_each(|[request, answer]| out.line(format!("  {request} → {answer}")));
        return out.text(&format!("\nExample\n{}", workload.example));
    }
    out.line("\nScenarios");
    for Listed { id, title, .. } in scenarios.iter().filter(|it| it.protocol == entry.info.id) {
        out.line(format!("  {id}: {title}"));
    }
}

/// Prints the cells in columns. A sentence would not fit beside them, so it stands below.
fn print_table(table: &Table, out: &mut Out) {
    let head: Vec<String> = table.columns.iter().map(|name| name.to_uppercase()).collect();
    let lines = || table.rows.iter().map(|row| &row.cells).chain([&head]);
    let aligned = |cells: &[String]| {
        let padded = cells.iter().enumerate().map(|(column, cell)| {
            let width = lines().map(|cells| cells[column].width()).max().unwrap_or(0);
            format!("  {cell}{}", " ".repeat(width - cell.width()))
        });
        padded.collect::<String>().trim_end().to_string()
    };

    out.line(format!("\n{}, as in `{}`", table.title, table.usage));
    if head.len() > 1 {
        out.line(aligned(&head));
    }
    for row in &table.rows {
        out.line(aligned(&row.cells));
        if !row.doc.is_empty() {
            out.line(format!("      {}", row.doc));
        }
    }
}

fn each<T>(items: &[T], to_json: impl Fn(&T) -> Value) -> Value {
    items.iter().map(to_json).collect()
}

fn to_json(entry: &Entry, scenarios: &[Listed]) -> Value {
    let info = entry.info;
    let scenarios = scenarios.iter().filter(|it| it.protocol == info.id).map(|it| it.id);
    json!({
        "id": info.id,
        "title": info.title,
        "family": family(entry),
        "summary": info.summary,
        "reference": info.reference,
        "revision": info.revision,
        "revision_under_load": info.revision + LOAD_REVISION,
        "parameters": each(&reference::parameters(entry), parameter_to_json),
        "lines": each(&reference::design_lines(entry), |line| json!({
            "usage": line.usage,
            "settings": each(&line.settings, |it| json!({
                "name": it.name,
                "default": it.default,
                "values": it.expected(),
                "doc": it.doc,
            })),
        })),
        "commands": each(info.commands, command_to_json),
        "operations": each(entry.service.ops, |op| {
            json!({ "id": op.name, "arguments": op.args, "doc": op.doc })
        }),
        "roles": each(info.roles, |it| json!({ "id": it.id, "plural": it.plural, "doc": it.doc })),
        "fields": each(&reference::fields(entry), field_to_json),
        "messages": each(info.messages, |it| {
            json!({ "id": it.id, "reply": it.reply, "doc": it.doc })
        }),
        "timers": each(info.timers, |it| json!({ "id": it.id, "doc": it.doc })),
        "properties": each(info.properties, |property| json!({
            "id": property.id,
            "title": property.title,
            "statement": property.statement,
            "source": property.source,
            "kind": reference::holds(property.kind),
        })),
        "flaws": each(info.flaws, |flaw| json!({
            "id": flaw.id,
            "doc": flaw.doc,
            "source": flaw.source,
            "caught_by": flaw.caught_by,
        })),
        "scenarios": scenarios.collect::<Value>(),
    })
}

/// Counts are numbers, and other values are texts as a scenario writes them.
fn parameter_to_json(parameter: &Parameter) -> Value {
    let value = |value: ParamValue| match value {
        ParamValue::Count(number) => json!(number),
        other => json!(other.to_string()),
    };
    let kind = match parameter.kind {
        ParamKind::Count { .. } => "count",
        ParamKind::Duration { .. } => "duration",
        ParamKind::Range { .. } => "range",
        ParamKind::Flag { .. } => "flag",
        ParamKind::Choice { .. } => "choice",
    };
    let default = value(parameter.kind.default_value());
    let mut object =
        json!({ "name": parameter.name, "kind": kind, "default": default, "doc": parameter.doc });
    match parameter.allowed() {
        Allowed::Between(min, max) => (object["min"], object["max"]) = (value(min), value(max)),
        Allowed::Words(words) => object["values"] = json!(words),
    }
    object
}

fn command_to_json(command: &CommandInfo) -> Value {
    let argument = |&ArgInfo { name, kind }: &ArgInfo| match kind {
        ArgKind::Node => json!({ "name": name, "kind": "server" }),
        ArgKind::Other => json!({ "name": name, "kind": "other_server" }),
        ArgKind::Word => json!({ "name": name, "kind": "word" }),
        ArgKind::Number { min, max } => {
            json!({ "name": name, "kind": "number", "min": min, "max": max })
        }
    };
    json!({ "id": command.id, "arguments": each(command.args, argument), "doc": command.doc })
}

fn field_to_json(field: &FieldInfo) -> Value {
    json!({
        "name": field.name,
        "paper": field.paper,
        "durable": field.durable,
        "only_at": field.nodes,
        "only_with": field.settings,
    })
}
