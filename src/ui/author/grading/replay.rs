//! The dialog in which the laboratory plays a student's moves.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::sources::count;
use super::work::Book;
use crate::lesson::attempt::Verdict;
use crate::lesson::gradebook::Replay;
use crate::ui::components::button::IconButton;
use crate::ui::hooks::browser;

/// Properties of [`ReplayDialog`].
#[derive(Properties, PartialEq)]
pub struct ReplayDialogProps {
    /// The grades.
    pub book: Book,
    /// The student's row.
    pub row: usize,
    /// The column of the exercise.
    pub column: usize,
    /// Called when the dialog has closed.
    pub onclose: Callback<Event>,
}

/// The dialog. The moves are in the fragment of its frame, which no server gets.
#[component]
pub fn ReplayDialog(props: &ReplayDialogProps) -> Html {
    let ReplayDialogProps { book, row, column, onclose } = props;
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        dialog.cast::<HtmlDialogElement>().map(|dialog| dialog.show_modal());
    });
    // Closed by its own method, a dialog gives the focus back.
    let close = {
        let dialog = dialog.clone();
        move |_| dialog.cast::<HtmlDialogElement>().into_iter().for_each(|dialog| dialog.close())
    };

    let replay = book.replay(*row, *column);
    let (row, step) = (&book.rows()[*row], book.task(*column));
    let Some(record) = row.marks[*column].as_ref().map(|mark| &mark.record) else { return html!() };
    let Some(attempt) = &record.solution else { return html!() };
    let is_code = step.has_code_task();
    let run = match replay {
        Ok(Replay { fragment, verdict, .. }) => {
            let theme = Some(browser::root_attribute("data-theme")).filter(|it| !it.is_empty());
            let theme = theme.as_deref().unwrap_or("auto");
            let src = format!("{}?embed=1&autoplay=1&theme={theme}{fragment}", browser::base());
            let verdict = match verdict {
                Verdict::Solved(_) if is_code => "The code survives.".to_string(),
                Verdict::Failed(why) if is_code => format!("The code fails: {why}"),
                Verdict::Solved(_) => "The moves reach the goal.".to_string(),
                Verdict::Open => "The moves do not reach the goal.".to_string(),
                Verdict::Failed(why) => format!("The moves fail: {why}"),
            };
            html! { <><p>{verdict}</p><iframe title="The student’s run" {src} /></> }
        }
        Err(why) => {
            html! { <p class="faults">{format!("The attempt cannot be replayed: {why}.")}</p> }
        }
    };
    html! {
        <dialog ref={dialog} class="modal wide" aria-labelledby="dialog-title" onclose={onclose.clone()}>
            <header>
                <h2 id="dialog-title"><bdi>{row.student()}</bdi>{": "}<bdi>{step.title.clone()}</bdi></h2>
                <IconButton icon="close" label="Close" onclick={close} />
            </header>
            <div class="body">
                {run}
                <p class="doc">
                    {format!("The link counts {} and {}.", count(record.attempts, "attempt"), count(record.hints, "hint"))}
                </p>
                if !attempt.actions.is_empty() {
                    <pre role="group" tabindex="0" aria-label={if is_code { "The code" } else { "The moves" }}>
                        {attempt.actions.join("\n")}
                    </pre>
                }
            </div>
        </dialog>
    }
}
