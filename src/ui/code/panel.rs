//! The editor with its buttons, and the results.

use std::rc::Rc;

use yew::prelude::*;

use super::assignment::Mode;
use super::editor::Editor;
use super::output::{self, use_transcript};
use super::trial::Trial;
use super::workbench::Workbench;
use super::{report, versions};
use crate::player::code::advice::advice;
use crate::player::code::transcript::Transcript;
use crate::player::code::{StagedCode, arrival};
use crate::player::scene::Selection;
use crate::ui::components::code::with_code;
use crate::ui::components::lanes::titles;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, View, use_store};

const KEYS: &str = "Ctrl+Enter runs the code. Escape and then Tab leaves the editor.";

/// Properties of [`Panel`].
#[derive(Properties, PartialEq)]
pub struct PanelProps {
    pub view: View,
    pub selection: Option<Selection>,
    pub mode: Mode,
}

/// The panel. Empty while the run has no code.
#[component]
pub fn Panel(props: &PanelProps) -> Html {
    let PanelProps { view, selection, mode } = props;
    let (bench, is_editable) = (use_workbench(mode), *mode != Mode::Read);
    let editable = bench.clone().filter(|_| is_editable);
    let transcript = use_transcript(view, editable.as_ref().map(|bench| bench.staged().lane));
    // These two read the storage, which is too slow for every scene.
    let run = use_store().read(|run| run.run());
    let shows_failure = use_memo((editable.clone(), run), |(bench, _)| {
        bench.as_ref().is_some_and(|bench| bench.origin().is_some())
    });
    let others = use_memo((editable, bench.as_ref().map(|it| it.code()), run), |(bench, ..)| {
        bench.as_deref().map(versions::others).unwrap_or_default()
    });
    let cause =
        (*transcript).as_ref().and_then(|it| Some(it.borrow().explanation()?.cause.as_ref()?.step));
    use_effect_with((bench.clone(), cause), |(bench, cause)| {
        bench.iter().zip(cause).for_each(|(bench, step)| bench.on_cause(*step));
    });
    let Some(bench) = bench else { return Html::default() };

    // The run's numbers of lines do not fit an edited text.
    let is_staged = bench.is_staged();
    let transcript = (*transcript).as_ref().map(|it| it.borrow());
    let stop = transcript.as_ref().and_then(|it| it.error.clone()).filter(|_| is_staged);
    let sender = match transcript.as_ref().and_then(|it| suspect(it, view, *selection)) {
        Some(line) => Some((line, "the message named above")),
        None => sender(&bench, view, *selection).map(|line| match selection {
            Some(Selection::Message(_)) => (line, "this message"),
            _ => (line, "what has just arrived"),
        }),
    };
    let sender = sender.filter(|_| is_staged);
    let state = if is_staged { bench.is_used().then_some("fresh") } else { Some("outdated") };
    html! {
        <div class="code-panel" lang="en" dir="ltr">
            {lanes(&bench)}
            <Editor bench={bench.clone()} code={bench.code()} sender={sender.map(|(line, _)| line)}
                error={bench.syntax_error().or(stop)} />
            <div class="code-buttons">
                if is_editable {
                    {buttons(&bench)}
                }
                <span id="code-status" role="status">{status(&bench, sender)}</span>
                if let Some(trial) = bench.trial().as_ref().filter(|trial| trial.is_running()) {
                    {report::bar(trial)}
                } else if is_editable {
                    <span id="code-keys">{KEYS}</span>
                }
            </div>
            if is_editable {
                <div class={classes!("code-results", state)}>
                    {versions::notice(&bench, &others).unwrap_or_default()}
                    {results(&bench, view, transcript.as_deref(), *shows_failure)}
                    <div class="code-more">
                        {versions::menu(&bench, &others)}
                        {scenario_buttons(&bench, view, *shows_failure)}
                        {help(&bench)}
                    </div>
                </div>
            }
        </div>
    }
}

/// What the editor has marked, or that its text has not run.
fn status(bench: &Workbench, sender: Option<(u32, &str)>) -> Html {
    match (bench.syntax_error(), sender) {
        (Some((line, why)), _) => html! {
            <span class="wrong">{format!("syntax error in line {line}")}<span class="sr">{": "}{why}</span></span>
        },
        (None, Some((line, what))) => {
            html! { <span class="sender">{format!("line {line} sent {what}")}</span> }
        }
        (None, None) => html! { if !bench.is_staged() { {"edited since the last run"} } },
    }
}

/// Returns the workbench for the code on the stage.
#[hook]
fn use_workbench(mode: &Mode) -> Option<Rc<Workbench>> {
    let (store, redraw) = (use_store(), use_force_update());
    let last = use_mut_ref(|| None::<Rc<Workbench>>);
    let bench = store.read(|run| StagedCode::of(run)).map(|staged| {
        let kept = last.borrow().clone().filter(|bench| bench.is_for(mode, &staged));
        kept.unwrap_or_else(|| Rc::new(Workbench::new(store, mode.clone(), staged, redraw)))
    });
    last.replace(bench.clone());
    // Its trial must not put a failure on the stage of other code.
    use_effect_with(bench.clone(), |bench| {
        let bench = bench.clone();
        move || bench.iter().for_each(|bench| bench.abandon_trial())
    });
    bench
}

/// At a violation and at its cause, the line of the message that a fault has hit. The answer that has just
/// arrived only shows the damage.
fn suspect(transcript: &Transcript, view: &View, selection: Option<Selection>) -> Option<u32> {
    let violation = transcript.violation.as_ref().filter(|_| selection.is_none())?;
    let cause = transcript.explanation()?.cause.as_ref()?;
    cause.line.filter(|_| {
        view.event.as_ref().is_some_and(|it| [cause.step, violation.step].contains(&it.step))
    })
}

/// The line that has sent the selected message. Once that has left the stage, the message at whose
/// arrival the run rests comes first.
fn sender(bench: &Workbench, view: &View, selection: Option<Selection>) -> Option<u32> {
    let rests = !view.playing && !view.seeking;
    let arrived = view.event.as_deref().filter(|it| rests && it.at == view.now).and_then(arrival);
    let mut visible = view.flights.iter().chain(view.losses.iter().map(|loss| &loss.flight));
    let message = match selection {
        Some(Selection::Message(name)) if visible.any(|flight| flight.name == name) => name,
        Some(Selection::Message(name)) => arrived.unwrap_or(name),
        _ => arrived?,
    };
    bench.store.read(|run| run.session().source_line(message))
}

/// Chooses between two versions side by side.
fn lanes(bench: &Workbench) -> Html {
    let staged = bench.staged();
    html! {
        if staged.other.is_some() {
            <div class="code-lanes" role="group" aria-label="The version in the editor">
                for (lane, title) in titles(&bench.store).into_iter().enumerate() {
                    <button type="button" class="small" aria-pressed={(lane == staged.lane).to_string()}
                        onclick={bench.store.on(Command::SelectLane(lane))}>{title}</button>
                }
            </div>
        }
    }
}

fn buttons(bench: &Rc<Workbench>) -> Html {
    let run = bench.on(|bench| {
        if bench.run() {
            output::show_stage();
        }
    });
    let (label, onclick) = match bench.trial().as_ref().is_some_and(Trial::is_running) {
        true => ("Stop", bench.on(|bench| bench.stop_trial())),
        false => ("Try to break it", bench.on(Workbench::start_trial)),
    };
    html! {
        <>
            <button type="button" id="code-run" class="small" onclick={run}
                title="Play the actions on the stage with this code (Ctrl+Enter)">{"Run"}</button>
            <button type="button" id="code-break" class="small primary" {onclick}>{label}</button>
        </>
    }
}

fn results(
    bench: &Rc<Workbench>,
    view: &View,
    transcript: Option<&Transcript>,
    shows_failure: bool,
) -> Html {
    let trial = bench.trial();
    // Below a restored draft, the results of other code would mislead.
    let transcript = transcript.filter(|_| bench.is_used() || bench.is_staged());
    let failure = transcript.filter(|_| shows_failure);
    let verdict = match &*trial {
        Some(trial) if trial.is_running() => None,
        Some(trial) if let Some(result) = report::result(bench, trial, failure) => Some(result),
        _ => transcript.and_then(|it| output::verdict(bench, it)),
    };
    html! {
        <>
            if let Some(advice) = advice(&bench.code()) {
                <p class="code-note code-notice">{with_code(&advice)}</p>
            }
            if !bench.is_staged() && verdict.is_some() {
                <p class="code-note code-before">{"Before your edit:"}</p>
            }
            <div id="code-verdict" role="status">{verdict}</div>
            {trial.as_ref().map(report::stages).unwrap_or_default()}
            {transcript.map(|it| output::console(bench, view, it)).unwrap_or_default()}
            {trial.as_ref().map(report::cost).unwrap_or_default()}
        </>
    }
}

/// The buttons that change the scenario around the code. Each is gone once it is pressed.
fn scenario_buttons(bench: &Rc<Workbench>, view: &View, shows_failure: bool) -> Html {
    let button = |label: &'static str, act: fn(&Workbench)| {
        let onclick = bench.on(move |bench| {
            act(bench);
            browser::focus_in_place("code-run");
        });
        html! { <button type="button" class="link" {onclick}>{label}</button> }
    };
    html! {
        <>
            if bench.old_code().is_some() && view.beside.is_none() && view.passage.is_none() && !view.manual {
                {button("Run beside the old code", Workbench::compare)}
            }
            if shows_failure {
                {button("Back to the first scenario", Workbench::return_to_origin)}
            }
        </>
    }
}

/// The messages of the workload, the keys, and the way to the manual.
fn help(bench: &Workbench) -> Html {
    let bodies = bench.opened.entry.workload.map_or(&[][..], |workload| workload.bodies);
    html! {
        <details class="code-help">
            <summary>{"Requests, answers and help"}</summary>
            for [request, answer] in bodies {
                <p><code>{*request}{" → "}{with_code(answer)}</code></p>
            }
            <p>{with_code("Every node runs this code. Type `node.` to see what it can do. \
                           `console.log` prints below the editor.")}</p>
            <p class="code-keys">{KEYS}</p>
            if bench.store.page().query.links {
                <p class="needs-site">
                    <a class="link" href="docs/own-code/" target="_blank">{"Your own code"}</a>{" · "}
                    <a class="link" href="docs/node-interface/" target="_blank">{"The node’s interface"}</a>
                </p>
            }
        </details>
    }
}
