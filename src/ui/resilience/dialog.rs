//! The dialog of a question. It begins to answer when it opens, and again when the text changes.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use super::goals::Goals;
use super::results::{self, Lane};
use super::task::Update;
use crate::ui::components::button::SmallButton;
use crate::ui::components::code::with_code;
use crate::ui::components::warnings::warnings;
use crate::ui::hooks::worker::{self, Running};
use crate::ui::state::store::{View, use_store};
use interleave_analysis::resilience::{Progress, Question, Request};

thread_local! {
    /// The last complete answer to each question. It outlives the dialog, so that the user can open one
    /// of its runs after the other.
    static KEPT: RefCell<[Option<Answer>; 2]> = const { RefCell::new([None, None]) };
}

/// An answer so far.
#[derive(Clone)]
struct Answer {
    request: Request,
    notes: Vec<String>,
    has_options: bool,
    lanes: Vec<Lane>,
    progress: Progress,
    ended: Option<Result<(), String>>,
}

/// The answer in the dialog, and the work on it.
struct State {
    answer: Answer,
    running: Option<Running>,
}

impl Answer {
    fn new(request: Request) -> Answer {
        let progress = Progress { doing: "Starting.".to_string(), ..Progress::default() };
        let has_options = request.as_written;
        Answer { request, notes: Vec::new(), has_options, lanes: Vec::new(), progress, ended: None }
    }

    /// The kept answer, if it is about a text or has it among its runs.
    fn kept(question: Question, text: &str) -> Option<Answer> {
        let fits =
            |it: &Answer| it.request.text == text || it.lanes.iter().any(|it| it.has_run(text));
        KEPT.with_borrow(|kept| kept[question as usize].clone()).filter(fits)
    }

    fn update(&mut self, update: Update) {
        match (update, self.lanes.last_mut()) {
            (Update::Prepared(notes, has_options), _) => {
                // A task begins again in the page if its worker fails.
                (self.notes, self.has_options, self.lanes) = (notes, has_options, Vec::new());
            }
            (Update::Lane(title), _) => self.lanes.push(Lane { title, ..Lane::default() }),
            (Update::Progress(progress), _) => self.progress = progress,
            (Update::Found(lane, found), _) => self.lanes[lane].found = Some(*found),
            (Update::Baseline(remarks, at), Some(lane)) => lane.baseline = Some((remarks, at)),
            (Update::Tried(outcome), Some(lane)) => lane.outcomes.push(outcome),
            (Update::Ended(result), _) => self.ended = Some(result),
            (_, None) => {}
        }
    }
}

/// Properties of [`Asking`].
#[derive(Properties, PartialEq)]
pub struct AskingProps {
    /// The run.
    pub view: View,
    /// What is asked.
    pub question: Question,
}

/// The contents of the dialog. The work stops when they are removed.
#[component]
pub fn Asking(props: &AskingProps) -> Html {
    let (store, question, redraw) = (use_store(), props.question, use_force_update());
    let text = store.read(|run| run.parsed_script()).text.clone();
    let state = use_mut_ref(|| {
        let request = Request { text: text.to_string(), question, as_written: false };
        State { answer: Answer::new(request), running: None }
    });
    let ask = {
        let (state, redraw) = (state.clone(), redraw.clone());
        Callback::from(move |request| start(&state, request, &redraw))
    };
    use_effect_with(text, {
        let (state, ask, redraw) = (state.clone(), ask.clone(), redraw.clone());
        move |text: &Rc<str>| {
            let as_written = state.borrow().answer.request.as_written;
            match Answer::kept(question, text) {
                Some(answer) => state.borrow_mut().answer = answer,
                None => ask.emit(Request { text: text.to_string(), question, as_written }),
            }
            redraw.force_update();
            move || state.borrow_mut().running = None
        }
    });

    let State { answer, running } = &*state.borrow();
    let (is_running, is_complete) = (running.is_some(), answer.ended == Some(Ok(())));
    let Progress { doing, known, percent } = &answer.progress;
    let again = |as_written| Request { as_written, ..answer.request.clone() };
    let (same, other) = (again(answer.request.as_written), again(!answer.request.as_written));
    let toggle = ask.reform(move |_: Event| other.clone());
    let start_or_stop = {
        let state = state.clone();
        move |_: MouseEvent| {
            let stopped = state.borrow_mut().running.take();
            match stopped {
                Some(_) => redraw.force_update(),
                None => ask.emit(same.clone()),
            }
        }
    };
    let status = match &answer.ended {
        _ if is_running => Html::default(),
        Some(Ok(())) => html! { <span class="sr">{"The answer is complete."}</span> },
        Some(Err(why)) => with_code(&format!("No answer: {why}.")),
        None => html! { {format!("Stopped. {known}")} },
    };
    let cautions = store.read(|run| run.source().warnings());
    let option = match question {
        Question::BreakingPoint => "Keep the script's faults, changes of the load, and autoscaling",
        Question::SingleFaults => "Keep the script's faults",
    };
    html! {
        <div class="answer">
            <style>{include_str!("goals.css")}{include_str!("answer.css")}</style>
            if !is_complete {
                <div class="actions work">
                    <SmallButton id="answer-go" primary=true onclick={start_or_stop}>
                        {if is_running { "Stop" } else { "Start again" }}
                    </SmallButton>
                    if is_running {
                        <progress aria-label="Progress" max="100" value={percent.to_string()} />
                        <span class="doc" id="answer-progress">{format!("{doing} {known}")}</span>
                    }
                </div>
            }
            <p role="status" id="answer-status">{status}</p>
            {warnings("", "Warnings about the settings", &cautions)}
            <div class="lanes">
                for (place, lane) in answer.lanes.iter().enumerate() {
                    {results::lane(&store, place, lane, is_complete || place + 1 < answer.lanes.len())}
                }
            </div>
            <ul class="answer-notes doc">
                for note in &answer.notes {
                    <li>{with_code(note)}</li>
                }
            </ul>
            if answer.has_options {
                <label class="check">
                    <input type="checkbox" checked={answer.request.as_written} onchange={toggle} />
                    {option}
                </label>
            }
            if !props.view.locked {
                <details>
                    <summary>{"Change the goals"}</summary>
                    <Goals view={props.view.clone()} is_live=false />
                </details>
            }
        </div>
    }
}

fn start(state: &Rc<RefCell<State>>, request: Request, redraw: &UseForceUpdateHandle) {
    *state.borrow_mut() = State { answer: Answer::new(request.clone()), running: None };
    let (own, later) = (state.clone(), redraw.clone());
    let report = Callback::from(move |update| {
        {
            let State { answer, running } = &mut *own.borrow_mut();
            answer.update(update);
            if let Some(result) = &answer.ended {
                *running = None;
                let complete = result.is_ok().then(|| answer.clone());
                KEPT.with_borrow_mut(|kept| kept[answer.request.question as usize] = complete);
            }
        }
        later.force_update();
    });
    let running = worker::start(request, report);
    state.borrow_mut().running = Some(running);
    redraw.force_update();
}
