//! The page on which hand-ins are graded. It reads them in the browser, and sends nothing.

mod assignment;
mod class;
mod replay;
mod results;
mod seed;
mod sources;
mod table;
mod work;

use std::rc::Rc;

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use self::assignment::{Assignment, Chooser};
use self::results::Results;
use self::seed::SeedField;
use self::sources::{Inlet, Source, count, watch};
use self::work::{Work, use_work};
use super::{mount, set_title};
use crate::on_demand::{Part, part};
use crate::ui::components::button::SmallButton;
use crate::ui::crash_screen;
use crate::ui::hooks::{browser, history};

/// The address of the page. The state of its entry in the history is the text of the assignment.
pub const ADDRESS: &str = "#/grade";

static PAGE: Part<fn()> = part!(grading, fn(), || spawn_local(start()));

/// Loads and opens the page.
pub async fn load_and_start() {
    PAGE.load().await;
    match PAGE.get() {
        Some(start) => start(),
        None => crash_screen::show("the part of the program that grades did not load"),
    }
}

async fn start() {
    let mut state = State::default();
    if let Some(text) = history::state().as_string() {
        state.assign(Assignment::open(text).await);
    }
    set_title("Grade hand-ins · Interleave");
    mount::<Grading>(GradingProps { state });
}

/// What the lecturer has given to the page.
#[derive(Clone, Default, PartialEq)]
struct State {
    assignment: Option<Rc<Assignment>>,
    /// Why the last assignment did not open.
    refusal: Option<String>,
    sources: Rc<Vec<Source>>,
}

enum Change {
    Assign(Result<Assignment, String>),
    Unassign,
    Add(Vec<Source>),
    RemoveAll,
}

impl State {
    fn assign(&mut self, opened: Result<Assignment, String>) {
        match opened {
            Ok(assignment) => (self.assignment, self.refusal) = (Some(Rc::new(assignment)), None),
            Err(why) => self.refusal = Some(why),
        }
    }
}

impl Reducible for State {
    type Action = Change;

    fn reduce(self: Rc<State>, change: Change) -> Rc<State> {
        let mut state = Rc::unwrap_or_clone(self);
        match change {
            Change::Assign(opened) => state.assign(opened),
            Change::Unassign => (state.assignment, state.refusal) = (None, None),
            Change::Add(sources) => Rc::make_mut(&mut state.sources).extend(sources),
            Change::RemoveAll => state.sources = Rc::default(),
        }
        Rc::new(state)
    }
}

/// Opens the assignment among some sources, and takes the others as hand-ins. `is_aimed` says that
/// they were put where the assignment belongs.
async fn take(state: UseReducerHandle<State>, mut sources: Vec<Source>, is_aimed: bool) {
    // Among many files, a link to the lesson is a student's mistake.
    let is_alone = sources.len() == 1;
    let candidate = sources.iter().position(|source| is_alone || source.name().ends_with(".md"));
    if let Some(place) = candidate.filter(|_| is_aimed || state.assignment.is_none())
        && let Some(opened) = Assignment::find(&sources[place], is_aimed).await
    {
        sources.remove(place);
        state.dispatch(Change::Assign(opened));
    }
    if !sources.is_empty() {
        state.dispatch(Change::Add(sources));
    }
}

#[derive(Properties, PartialEq)]
struct GradingProps {
    state: State,
}

#[component]
fn Grading(props: &GradingProps) -> Html {
    let state = use_reducer(|| props.state.clone());
    let seed = use_state_eq(|| None);
    let work = use_work(state.assignment.clone(), state.sources.clone(), *seed);
    let ontake = use_callback((state.clone(),), |(sources, is_aimed), (state,)| {
        spawn_local(take(state.clone(), sources, is_aimed));
    });
    use_effect_with(ontake.clone(), |ontake| {
        let listeners = watch("#assignment", ontake.clone());
        move || drop(listeners)
    });
    use_effect_with(state.assignment.clone(), |assignment| {
        let text = assignment.as_ref().map_or(JsValue::NULL, |it| it.text.as_str().into());
        browser::replace_entry(ADDRESS, &text);
    });

    let onassign = {
        let state = state.dispatcher();
        Callback::from(move |opened| state.dispatch(Change::Assign(opened)))
    };
    // Both buttons disappear when they are pressed.
    let on = |change: fn() -> Change, heading: &'static str| {
        let state = state.dispatcher();
        move |_| {
            state.dispatch(change());
            browser::focus(heading);
        }
    };
    let is_waiting = state.assignment.is_none() && !state.sources.is_empty();
    html! {
        <div class="grading">
            <style>{include_str!("grading.css")}</style>
            <header>
                <a class="brand needs-site" href="./">{"Interleave"}</a>
                <h1>{"Grade hand-ins"}</h1>
                <a class="link needs-site" href="docs/homework/" target="_blank">{"Manual"}</a>
            </header>
            <main>
                <p>
                    {"Your students’ answers and moves are replayed against the lesson that they saw. \
                      All of it happens in this browser: nothing is uploaded."}
                </p>
                <div class="inlets">
                    <section id="assignment" aria-labelledby="assignment-title">
                        <h2 id="assignment-title" tabindex="-1">{"1. The lesson or course"}</h2>
                        if let Some(assignment) = &state.assignment {
                            <p role="status"><b><bdi>{assignment.title.clone()}</bdi></b></p>
                            <div class="actions">
                                <SmallButton onclick={on(|| Change::Unassign, "assignment-title")}>
                                    {"Choose another"}
                                </SmallButton>
                                <span class="doc">{assignment.size()}</span>
                            </div>
                            if assignment.has_code_task() {
                                <SeedField {seed} />
                            }
                        } else {
                            <p class="doc">
                                {"Drop the one that you have set: its text, its link or its HTML file."}
                            </p>
                            <Inlet id="assignment" is_many={false} hint="Or paste it here"
                                ontake={ontake.reform(|sources| (sources, true))} />
                            <Chooser {onassign} />
                        }
                        if let Some(why) = &state.refusal {
                            <p class="faults" role="alert">{format!("Cannot grade with this: {why}.")}</p>
                        }
                    </section>
                    <section id="hand-ins" aria-labelledby="hand-ins-title">
                        <h2 id="hand-ins-title" tabindex="-1">{"2. The hand-ins"}</h2>
                        <p class="doc">
                            {"Drop what your platform or mail program has saved: zip, CSV, JSON, \
                              mails, HTML or text."}
                        </p>
                        <Inlet id="hand-ins" is_many={true} hint="Or paste links"
                            ontake={ontake.reform(|sources| (sources, false))} />
                        if !state.sources.is_empty() {
                            <div class="actions">
                                <SmallButton onclick={on(|| Change::RemoveAll, "hand-ins-title")}>
                                    {"Remove all"}
                                </SmallButton>
                                <span class="doc">{sources::describe(&state.sources)}</span>
                            </div>
                        }
                    </section>
                </div>
                <div class="actions" id="grading-status">
                    <span role="status">
                        {if is_waiting { "Now choose the lesson or course.".into() } else { status(&work) }}
                    </span>
                    if let Work::Reading { found } = work {
                        <progress aria-label="Reading" />
                        <span class="doc num">{count(found, "hand-in")}</span>
                    }
                    if let Work::Grading { done, all } = work {
                        <progress aria-label="Grading" value={done.to_string()} max={all.to_string()} />
                        <span class="doc num">{format!("{done} of {all}")}</span>
                    }
                </div>
                if let (Work::Done(book), Some(assignment)) = (&work, &state.assignment) {
                    <Results book={book.clone()} title={assignment.title.clone()} />
                }
            </main>
        </div>
    }
}

/// Says how far the work is. It changes seldom, because screen readers announce it.
fn status(work: &Work) -> String {
    let book = match work {
        Work::None => return String::new(),
        Work::Reading { .. } => return "Reading…".to_string(),
        Work::Grading { .. } => return "Grading…".to_string(),
        Work::Done(book) => book,
    };
    let (all, tasks) = (book.rows().len(), book.columns().len());
    let scores: Vec<usize> = book.rows().iter().filter_map(|row| row.score()).collect();
    let mut text = format!("{}: {} graded", count(all, "hand-in"), scores.len());
    if scores.len() < all {
        text += &format!(", {} not", all - scores.len());
    }
    let in_part = book.rows().iter().filter(|row| row.is_graded_in_part()).count();
    if in_part > 0 {
        // Their scores lack points, and so would a mean.
        let advice = "grade with the text that you have set";
        return format!("{text}. A lesson is in another version in {in_part} of them; {advice}.");
    }
    if book.rows().iter().any(|row| row.is_graded && row.tasks() != tasks) {
        return text + ". The students had editions with different numbers of tasks.";
    }
    if let Some(tenths) = (20 * scores.iter().sum::<usize>()).checked_div(scores.len()) {
        let tenths = tenths.div_ceil(2);
        text += &format!(". The mean score is {}.{} of {tasks}", tenths / 10, tenths % 10);
    }
    text + "."
}
