//! The table that says what a write costs in each region, and which region may fail.

use std::rc::Rc;

use yew::prelude::*;

use crate::player::describe;
use crate::player::regions::survey::{KEYS, PATIENCE, Row, Writes, survey};
use crate::player::script::ParsedScript;
use crate::protocols;
use crate::types::{MILLISECOND, SECOND, Span, Time};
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
                    {format!("Measured with {} keys, these settings and this seed, but without your actions. \
                      The writes after a crash come from another region, from that moment on.", KEYS.len())}
                </p>
            </section>
        }
    }
}

fn row(Row { region, leads, from, without }: &Row) -> Html {
    html! {
        <tr>
            <th scope="row">
                {region}
                if let Some(role) = leads {
                    <span class="doc">{format!(" ({})", describe::words(role))}</span>
                }
            </th>
            {cell(from, range)}
            if let Some(writes) = without {
                {cell(writes, |times| format!("✓ writes go on; the first takes {}", show(times[0])))}
            } else {
                <td>{"it has no servers"}</td>
            }
        </tr>
    }
}

/// Says how many writes fail, or else tells their times.
fn cell(writes: &Writes, tell: fn(&[Time]) -> String) -> Html {
    let fails = |words: String| html! { <td class="fails">{words}</td> };
    let all = KEYS.len();
    match writes {
        Writes::Took(times) if times.len() == all => html! { <td>{tell(times)}</td> },
        Writes::Took(times) => fails(format!("✗ {} of {all} writes failed", all - times.len())),
        Writes::Stuck => fails(format!("✗ a write has no answer within {} s", PATIENCE / SECOND)),
        Writes::Undecided => html! { <td>{"too many events to measure"}</td> },
    }
}

fn range(times: &[Time]) -> String {
    let mut ends =
        Vec::from_iter(times.iter().min().into_iter().chain(times.iter().max()).copied().map(show));
    ends.dedup();
    ends.join(" to ")
}

fn show(time: Time) -> String {
    match time {
        MILLISECOND.. => format!("{} ms", (time + MILLISECOND / 2) / MILLISECOND),
        _ => Span(time).to_string(),
    }
}
