//! The controls of two designs side by side: which one is edited, what the first one is, and which
//! one stays.

use yew::prelude::*;

use super::button::Buttons;
use super::editor::Editor;
use crate::player::design::{Edit, Outline};
use crate::scenario::Document;
use crate::ui::components::lanes::titles;
use crate::ui::state::store::Command;

/// The id of its heading.
pub const COMPARISON: &str = "design-comparison";
/// The most earlier versions that are offered.
const VERSIONS: usize = 8;

/// The section.
pub fn comparison(editor: &Editor) -> Html {
    let titles = titles(&editor.store);
    let keep = |lane: usize| (format!("“{}”", titles[lane]), Edit::Keep(lane));
    let versions = earlier_versions(editor);
    html! {
        <section>
            <h3 id={COMPARISON} tabindex="-1">{"Comparison"}</h3>
            <p class="doc">
                if !editor.outline.differs {
                    {"The two designs are still the same. "}
                }
                {"Both get the same load and faults."}
            </p>
            <div class="actions design-toggles">
                <span aria-hidden="true">{"Edit"}</span>
                for (lane, title) in titles.iter().enumerate() {
                    <button type="button" class="small" aria-label={format!("Edit “{title}”")}
                        aria-pressed={(lane == editor.lane).to_string()}
                        onclick={editor.store.on(Command::SelectLane(lane))}>
                        {format!("“{title}”")}
                    </button>
                }
            </div>
            <Buttons editor={editor.clone()} lead="Keep only" edits={vec![keep(0), keep(1)]} />
            if !versions.is_empty() {
                <details class="design-versions" open={!editor.outline.differs}>
                    <summary>{"Compare with an earlier version"}</summary>
                    <Buttons editor={editor.clone()} edits={versions} />
                </details>
            }
        </section>
    }
}

/// The design before each of its last edits, the latest first.
fn earlier_versions(editor: &Editor) -> Vec<(String, Edit)> {
    let mut versions = Vec::new();
    let mut later = editor.outline.clone();
    for (what, text) in editor.store.read(|run| run.earlier_designs()) {
        let document = Document::parse(&text);
        let outline = Outline::of(&document, editor.lane);
        if (&outline.parts, &outline.requests) != (&later.parts, &later.requests) {
            let text = format!("{}. Before “{what}”", versions.len() + 1);
            versions.push((text, Edit::Compare(Some(document))));
        }
        if versions.len() == VERSIONS {
            break;
        }
        later = outline;
    }
    versions
}
