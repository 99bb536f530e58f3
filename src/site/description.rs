//! The reference part of a system's page: its rules as pseudocode, and the words of its scenarios.

use maud::{Markup, html};

use super::scenario::run_address;
use crate::protocols::Entry;
use crate::reference::{self, Table};
use crate::scenario::FullScenario;
use crate::scenario::library::LibraryEntry;

/// Returns the rules, with each flaw at its rule. `scenarios` are those of the system.
pub fn rules(entry: &Entry, scenarios: &[(&LibraryEntry, FullScenario)]) -> Markup {
    html! {
        @if !entry.rules.is_empty() { h2 #rules { "The rules" } }
        @for group in entry.rules {
            section.pseudocode {
                h3 { (group.when) " " cite { (group.source) } }
                ol {
                    @for rule in group.rules {
                        li {
                            (with_code(rule.text))
                            @for id in rule.flaws { (flaw(entry, id, scenarios)) }
                        }
                    }
                }
            }
        }
    }
}

/// Describes a flaw, with a link to a scenario that has it.
fn flaw(entry: &Entry, id: &str, scenarios: &[(&LibraryEntry, FullScenario)]) -> Markup {
    let info = entry.info;
    let shown = scenarios.iter().find(|(_, scenario)| scenario.setup.params.flaw(info, id));
    html! {
        @if let Some(flaw) = info.flaws.iter().find(|flaw| flaw.id == id) {
            p.left-out {
                code { "flaw " (id) } ": " (with_code(flaw.doc))
                @if let Some((known, scenario)) = shown {
                    " See " a href=(run_address("../../", known)) { (scenario.title) } "."
                }
            }
        }
    }
}

/// Returns the tables that `interleave list` prints.
pub fn tables(entry: &Entry) -> Markup {
    html! {
        h2 #words { "Write your own scenario" }
        p {
            "The " a href="../../docs/scenario-format/" { "scenario format" }
            " is the same for all systems. These words belong to this one."
            @if entry.statements.is_some() {
                " The " a href="../../docs/sql-reference/" { "SQL reference" } " lists the supported SQL."
            }
        }
        @for words in reference::tables(entry) { (table(&words)) }
    }
}

fn table(table: &Table) -> Markup {
    let has_docs = table.rows.iter().any(|row| !row.doc.is_empty());
    html! {
        h3 { (table.title) }
        p { code { (table.usage) } }
        table.vocabulary {
            thead {
                tr {
                    @for column in table.columns { th scope="col" { (column) } }
                    @if has_docs { th scope="col" { "description" } }
                }
            }
            tbody {
                @for row in &table.rows {
                    tr {
                        th scope="row" { code { (row.cells[0]) } }
                        @for (cell, column) in row.cells.iter().zip(table.columns).skip(1) {
                            td data-column=(column) { (cell) }
                        }
                        @if has_docs { td { (with_code(&row.doc)) } }
                    }
                }
            }
        }
    }
}

/// Shows the parts of a sentence between backticks as code.
fn with_code(sentence: &str) -> Markup {
    html! {
        @for (place, part) in sentence.split('`').enumerate() {
            @if place % 2 == 1 { code { (part) } } @else { (part) }
        }
    }
}
