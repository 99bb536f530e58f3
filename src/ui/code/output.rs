//! What the code does in the run on the stage: its verdict, and its console.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::workbench::Workbench;
use crate::fuzz::user_code::{Explanation, Mishap};
use crate::player::code::transcript::Transcript;
use crate::player::describe;
use crate::player::scene::Selection;
use crate::player::seek::Slice;
use crate::ui::components::code::with_code;
use crate::ui::components::lanes::titles;
use crate::ui::hooks::{browser, scroll};
use crate::ui::state::store::{Command, View, use_store};

/// The pause between two slices of a transcript, in milliseconds. It leaves most time to the stage.
const PAUSE_MS: u32 = 16;

/// Returns the transcript of a run, and computes it in the background.
#[hook]
pub fn use_transcript(view: &View, lane: Option<usize>) -> Rc<Option<RefCell<Transcript>>> {
    let store = use_store();
    let version = store.read(|run| (run.run(), run.session().setup().script.len(), lane));
    let transcript = use_memo(version, |_| {
        Transcript::new(&store.read(|run| run.text()), lane?).map(RefCell::new)
    });

    // Each slice renders the component. One that leaves work also counts, which starts the next.
    let (slices, shared) = (use_state(|| 0_u32), transcript.clone());
    use_effect_with((version, view.now, *slices), move |&(_, now, count)| {
        let timeout = Timeout::new(PAUSE_MS, move || {
            if let Some(transcript) = &*shared {
                let has_more = transcript.borrow_mut().advance(now, &Slice::begin(browser::now_ms));
                slices.set(count + u32::from(has_more));
            }
        });
        move || drop(timeout)
    });
    transcript
}

/// Says how the run on the stage ends, once that is known.
pub fn verdict(bench: &Rc<Workbench>, transcript: &Transcript) -> Option<Html> {
    Some(match &transcript.violation {
        Some(violation) => html! {
            <div class="code-card failed">
                <strong>{with_code(&violation.sentence)}</strong>
                {mishaps(bench, transcript)}
                <button type="button" class="link" onclick={go_to(bench, violation.step)}>
                    {"Go to the failure"}
                </button>
            </div>
        },
        None if transcript.is_complete && bench.is_used() => {
            let run = match bench.store.page().pair {
                true => &titles(&bench.store)[bench.staged().lane],
                false => "The run on the stage",
            };
            if let Some(doubt) = transcript.doubt() {
                let words = format!("{run} is undecided, because {doubt}.");
                return Some(html! { <p class="code-note">{with_code(&words)}</p> });
            }
            html! {
                <p class="code-note">
                    {run}{" violates no property. "}
                    if transcript.has_faults() {
                        {"During a fault and soon after it, a missing value does not count. "}
                    }
                    {"Other runs may differ."}
                </p>
            }
        }
        None => return None,
    })
}

/// The cause of the violation, and what else the faults have done. Each leads to its moment, and to its
/// line.
pub fn mishaps(bench: &Rc<Workbench>, transcript: &Transcript) -> Html {
    let Some(Explanation { cause, others, .. }) = transcript.explanation() else {
        return Html::default();
    };
    let row = |&Mishap { step, message, ref sentence, .. }| {
        let onclick = bench.on(move |bench| {
            show_step(bench, step);
            bench.store.send(Command::Select(message.map(Selection::Message)));
        });
        html! {
            <p class="code-mishap">
                {sentence}{" "}<button type="button" class="link" {onclick}>{"Show"}</button>
            </p>
        }
    };
    cause.iter().chain(others).map(row).collect()
}

/// The output of `console.log`. A line leads to its event.
pub fn console(bench: &Rc<Workbench>, view: &View, transcript: &Transcript) -> Html {
    let title = match (transcript.lines.len(), transcript.line_count) {
        (0, _) => return Html::default(),
        (kept, all) if kept < all => format!("Console: the last {kept} of {all} lines"),
        _ => "Console".to_string(),
    };
    html! {
        <details class="code-console" open=true>
            <summary>{title}</summary>
            <ol>
                for line in &transcript.lines {
                    <li class={classes!((line.at > view.now).then_some("future"))}>
                        <button type="button" class="link" onclick={go_to(bench, line.step)}>
                            {format!("{} {}", describe::clock(line.at), line.node)}
                        </button>
                        <samp>{&line.text}</samp>
                    </li>
                }
            </ol>
        </details>
    }
}

/// On a narrow screen, scrolls up to the stage.
pub fn show_stage() {
    browser::first(".scene").iter().for_each(scroll::back_to);
}

fn go_to(bench: &Rc<Workbench>, step: u64) -> Callback<MouseEvent> {
    bench.on(move |bench| show_step(bench, step))
}

fn show_step(bench: &Workbench, step: u64) {
    bench.go_to(step);
    show_stage();
}
