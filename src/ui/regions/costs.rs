//! The table that says what a write costs in each region, and which region may fail.

use std::rc::Rc;

use yew::prelude::*;

use crate::player::describe;
use crate::player::regions::survey::{PATIENCE, Row, Write, survey};
use crate::player::script::ParsedScript;
use crate::protocols;
use crate::types::{MILLISECOND, SECOND, Span};
use crate::ui::state::store::use_store;

/// Properties of [`Costs`].
#[derive(Properties, PartialEq)]
pub struct CostsProps {
    /// The text of the run. It is measured again when this changes.
    pub script: Rc<ParsedScript>,
    /// The index of the selected run.
    pub lane: usize,
}

/// The table, if the run has clients that write.
#[component]
pub fn Costs(props: &CostsProps) -> Html {
    let store = use_store();
    let rows = use_memo((props.script.clone(), props.lane), |_| {
        store.read(|run| {
            let run = run.session();
            protocols::find(run.info().id).map_or(Vec::new(), |entry| survey(entry, run.setup()))
        })
    });
    html! {
        if !rows.is_empty() {
            <section>
                <h3 id="regions-costs">{"What does a write cost, and which region may fail?"}</h3>
                <table aria-labelledby="regions-costs">
                    <thead>
                        <tr>
                            for name in ["region", "a write from there", "if it crashes"] {
                                <th scope="col">{name}</th>
                            }
                        </tr>
                    </thead>
                    <tbody>{for rows.iter().map(row)}</tbody>
                </table>
                <p class="doc">
                    {"Measured in runs with these settings and this seed, but without your actions. \
                      The write after a crash comes from another region, at that moment."}
                </p>
            </section>
        }
    }
}

fn row(Row { region, leads, from, without }: &Row) -> Html {
    let cell = |write: Write, before: &str| match write {
        Write::Took(time @ MILLISECOND..) => {
            html! { <td>{format!("{before}{} ms", (time + MILLISECOND / 2) / MILLISECOND)}</td> }
        }
        Write::Took(time) => html! { <td>{format!("{before}{}", Span(time))}</td> },
        Write::Failed => {
            html! { <td class="fails">{format!("✗ no write within {} s", PATIENCE / SECOND)}</td> }
        }
        Write::Undecided => html! { <td>{"too many events to measure"}</td> },
    };
    html! {
        <tr>
            <th scope="row">
                {region}
                if let Some(role) = leads {
                    <span class="doc">{format!(" ({})", describe::words(role))}</span>
                }
            </th>
            {cell(*from, "")}
            if let Some(write) = without {
                {cell(*write, "✓ writes go on; the first takes ")}
            } else {
                <td>{"it has no servers"}</td>
            }
        </tr>
    }
}
