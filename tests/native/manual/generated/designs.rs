//! The settings of the lines of a design, from the tables that the parser reads.

use interleave::types::Span;
use interleave_design::{Form, GUARDS, Kind, REQUEST_SETTINGS, Setting, call_settings, show_share};

use super::{table_head, table_row};

pub fn requests() -> String {
    table(REQUEST_SETTINGS)
}

pub fn parts() -> String {
    let mut text = String::new();
    for kind in Kind::ALL {
        let (guards, own): (Vec<&Setting>, Vec<&Setting>) =
            kind.settings().into_iter().partition(|setting| GUARDS.contains(setting));
        text += &format!("\n### {}\n\n{}", kind.title(), table(&own));
        if !guards.is_empty() {
            let names: Vec<&str> = guards.iter().map(|setting| setting.name).collect();
            text += &format!(
                "\nA `{}` line can also set these defaults for its calls: `{}`.\n",
                kind.word(),
                names.join("`, `")
            );
        }
    }
    text
}

pub fn calls() -> String {
    table(&call_settings())
}

fn table(settings: &[&Setting]) -> String {
    let mut text = table_head(&["setting", "values", "default", "meaning"]);
    for setting in settings {
        let mut default = String::new();
        if !setting.default.is_empty() {
            default = format!("`{}`", setting.default);
        }
        text +=
            &table_row(&[&format!("`{}`", setting.name), &values(setting), &default, setting.doc]);
    }
    text
}

/// Returns a shorter form of [`Setting::expected`], for a cell.
fn values(setting: &Setting) -> String {
    let values = match setting.form {
        Form::Count(min, max) => format!("{min} to {max}"),
        Form::Time(min, max) | Form::Work(min, max) => format!("{} to {}", Span(min), Span(max)),
        Form::Share(min) => {
            format!("{} to 100%", show_share(min.into()).replace(char::is_whitespace, ""))
        }
        Form::Flag | Form::Words(_) => format!("`{}`", setting.words().join("`, `")),
        Form::Regions | Form::Requests | Form::Cache => return setting.expected(),
    };
    if setting.can_be_off {
        return format!("{values}, or `off`");
    }
    values
}
