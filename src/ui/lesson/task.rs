//! The task of a step: a prediction, an exercise, or suggestions.

use std::rc::Rc;

use yew::prelude::*;

use super::result::{RESULT, verdict};
use super::speech::{fill, label, say};
use super::visit::Visit;
use super::{blank, raw};
use crate::lesson::attempt::Verdict;
use crate::lesson::challenge::Challenge;
use crate::lesson::code::CodeTask;
use crate::lesson::language::{Language, words};
use crate::lesson::progress::Progress;
use crate::lesson::{Answers, Exercise, Prediction, Suggestion, Task};
use crate::ui::hooks::browser;
use crate::ui::hooks::scroll::{self, Edge};

/// The task of the present step.
pub fn view(visit: &Rc<Visit>) -> Html {
    let progress = visit.progress();
    let language = &progress.full_lesson().language;
    match &progress.step().task {
        Task::Read => Html::default(),
        _ if visit.awaits_play() => html! {
            <p class="task later">{say(language, words::PLAY_FIRST)}</p>
        },
        Task::Predict(it) if let Some(blank) = it.answers.blank() => {
            blank::view(visit, it, &blank.form)
        }
        Task::Predict(prediction) => predict(visit, prediction),
        Task::Exercise(it) if let Some(task) = CodeTask::of(progress.step()) => {
            code_task(visit, it, &task)
        }
        Task::Exercise(it) => exercise(visit, it),
        Task::Explore(suggestions) => html! {
            <div class="task" role="group" aria-label={label(language, words::TRY_IT)}>
                {buttons(visit, suggestions)}
                {own_tools(visit)}
            </div>
        },
    }
}

/// The buttons that repeat the present task or help with it.
pub fn tools(visit: &Rc<Visit>) -> Html {
    let progress = visit.progress();
    let (task, step) = (progress.task(), progress.step());
    match &step.task {
        Task::Read => Html::default(),
        Task::Predict(_) if task.answer.is_none() => Html::default(),
        Task::Predict(_) => {
            let (word, from) = match task.right {
                None => (words::RESULT_NOW, step.ends_at()),
                Some(_) if visit.is_told() => (words::WATCH_AGAIN, visit.result_begins_at()),
                Some(_) => (words::WATCH_AGAIN, step.at),
            };
            html! {
                <button type="button" class="small"
                    onclick={visit.on(move |visit| visit.play_to_result(from))}>
                    {say(&progress.full_lesson().language, word)}
                </button>
            }
        }
        Task::Exercise(exercise) => html! {
            <>
                {restart(visit, has_failed(visit) && visit.challenge().is_none())}
                if !matches!(task.verdict, Verdict::Solved(_)) && !task.is_demonstration {
                    {help(visit, exercise)}
                }
            </>
        },
        Task::Explore(_) => restart(visit, false),
    }
}

/// The same under a task. A step with beats has them at the foot of the pane.
fn own_tools(visit: &Rc<Visit>) -> Html {
    html! {
        if !visit.is_told() {
            <p class="more">{tools(visit)}</p>
        }
    }
}

fn has_failed(visit: &Visit) -> bool {
    mistake(visit).is_some() || matches!(visit.progress().task().verdict, Verdict::Failed(_))
}

/// Returns the explanation of a listed wrong attempt, once its last wait is over.
pub fn mistake(visit: &Visit) -> Option<String> {
    if visit.challenge().is_some() {
        return visit.progress().failed_design().map(|wrong| wrong.why.clone());
    }
    let moves = visit.store.read(|run| (!run.is_in_turn()).then(|| run.moves()))?;
    visit.progress().mistake(&moves).map(|wrong| wrong.why.clone())
}

/// A question, the answers to choose from, and the result once the run has decided.
fn predict(visit: &Rc<Visit>, prediction: &Prediction) -> Html {
    let (progress, scene) = (visit.progress(), visit.store.scene());
    let (task, language) = (progress.task(), &progress.full_lesson().language);
    let (kind, answers): (_, Vec<(usize, String)>) = match &prediction.answers {
        Answers::Choices(choices) => {
            let order = progress.order().into_iter();
            ("choices", order.map(|place| (place, choices[place].text.clone())).collect())
        }
        Answers::Server(_) => {
            let servers = scene.names.servers();
            ("servers", servers.map(|node| (node.index(), scene.teller.name(node))).collect())
        }
    };

    let is_right = |place: &usize| task.right.as_ref().is_some_and(|right| right.contains(place));
    let result = match (task.answer.filter(|_| task.right.is_some()), &prediction.answers) {
        (None, _) => None,
        (Some(answer), _) if is_right(&answer) => {
            Some(verdict("right", say(language, words::CORRECT)))
        }
        (Some(answer), Answers::Choices(choices)) => Some(html! {
            <>
                {verdict("wrong", say(language, words::NOT_QUITE))}
                {paragraph("why-not", &choices[answer].why_not)}
            </>
        }),
        (Some(_), Answers::Server(_)) => {
            let right = answers.iter().filter(|(place, _)| is_right(place));
            let names: Vec<&str> = right.map(|(_, name)| name.as_str()).collect();
            Some(verdict("wrong", fill(language, words::IT_WAS, &[&names.join(", ")])))
        }
    };
    let mark = |place: usize| match task.answer == Some(place) {
        _ if is_right(&place) => Some("right"),
        is_chosen => (is_chosen && task.right.is_some()).then_some("wrong"),
    };

    let is_closed = task.answer.is_some() || !visit.is_ready();
    let is_repeated =
        progress.record().is_some_and(|it| it.answer.is_some() && it.answer != task.answer);
    html! {
        <div class={classes!("task", "predict", task.right.is_some().then_some("decided"))}
            role="group" aria-label={label(language, words::PREDICT)}>
            <p class="kind">{say(language, words::PREDICT)}</p>
            <p class="question">{raw(&prediction.question)}</p>
            <div class={kind} role="group" aria-label={label(language, words::ANSWERS)}>
                for (place, text) in answers {
                    <button type="button" class={classes!("choice", mark(place))}
                        aria-pressed={(task.answer == Some(place)).to_string()}
                        data-verdict={is_right(&place).then(|| label(language, words::RIGHT_ANSWER))}
                        disabled={is_closed} onclick={visit.on(move |visit| visit.answer(place))}>
                        {language.with_ids_isolated(&text)}
                    </button>
                }
            </div>
            if is_repeated {
                <p class="aside">{say(language, words::REPEATED)}</p>
            }
            <div id={RESULT} role="status" tabindex="-1">
                if let Some(result) = result {
                    {result}
                    {paragraph("why", &prediction.why)}
                } else if let Verdict::Failed(why) = &task.verdict {
                    <p class="wrong">{why.clone()}</p>
                } else if task.answer.is_some() {
                    <p>{say(language, words::WATCH)}</p>
                }
            </div>
            if task.answer.is_some() {
                {own_tools(visit)}
            }
        </div>
    }
}

/// A goal, the buttons to reach it, the moves so far, and help on request.
fn exercise(visit: &Rc<Visit>, exercise: &Exercise) -> Html {
    let progress = visit.progress();
    let (task, language) = (progress.task(), &progress.full_lesson().language);
    let challenge = visit.challenge();
    let (moves, moves_label) = match challenge {
        Some(_) => (visit.draft().map(|it| it.changes.clone()).unwrap_or_default(), words::CHANGES),
        None => (visit.store.read(|run| run.moves()), words::MOVES),
    };
    let is_solved = matches!(task.verdict, Verdict::Solved(_));

    let (mistake, has_failed) = (mistake(visit), has_failed(visit));
    let own_buttons = progress.direction().buttons(exercise);
    let result = match &task.verdict {
        Verdict::Solved(_) if progress.is_shown() => verdict("shown", say(language, words::SHOWN)),
        Verdict::Solved(_) => verdict("right", say(language, words::DONE)),
        Verdict::Failed(why) => verdict("wrong", language.with_ids_isolated(why).into()),
        Verdict::Open if has_failed => verdict("wrong", say(language, words::NOT_REACHED)),
        Verdict::Open if task.is_demonstration => {
            html! { <p>{say(language, words::WATCH_SOLUTION)}</p> }
        }
        Verdict::Open => Html::default(),
    };
    // A design that has failed is changed, and not begun anew.
    let may_act = !task.is_demonstration
        && if challenge.is_some() { !is_solved } else { task.verdict == Verdict::Open };
    let why = if is_solved { &exercise.why } else { mistake.as_deref().unwrap_or_default() };

    html! {
        <div class={classes!("task", "exercise", has_failed.then_some("failed"))}
            role="group" aria-label={label(language, words::EXERCISE)}>
            <p class="kind">{say(language, words::TRY_IT)}</p>
            <p class="question">{raw(&exercise.goal)}</p>
            if let Some(challenge) = &challenge {
                {rules(visit, challenge)}
            }
            if may_act {
                {buttons(visit, own_buttons)}
            }
            if !moves.is_empty() {
                <ol class="moves" aria-label={label(language, moves_label)}>
                    for made in moves {
                        <li>{language.with_ids_isolated(&made)}</li>
                    }
                </ol>
            }
            if may_act && challenge.is_some() {
                <p class="test">
                    <button type="button" id="lesson-test" class="small primary"
                        disabled={!visit.is_ready()} onclick={visit.on(Visit::test)}>
                        {say(language, words::TEST)}
                    </button>
                </p>
            }
            <div id={RESULT} role="status" tabindex="-1">
                {result}
                {paragraph("why", why)}
                if !is_solved {
                    {hints(language, exercise, task.hints)}
                }
            </div>
            {own_tools(visit)}
        </div>
    }
}

/// A goal for the code, the faults that it must survive, and help on request.
fn code_task(visit: &Rc<Visit>, exercise: &Exercise, task: &CodeTask) -> Html {
    let progress = visit.progress();
    let (state, language) = (progress.task(), &progress.full_lesson().language);
    let is_solved = matches!(state.verdict, Verdict::Solved(_));
    let (class, word) =
        if progress.is_shown() { ("shown", words::SHOWN) } else { ("right", words::DONE) };
    let kinds = Vec::from_iter(task.plan.stages.iter().map(|stage| stage.title()));
    let to_editor = |_| browser::first(".code-side").map_or((), |it| scroll::align(&it, Edge::Top));
    html! {
        <div class="task exercise" role="group" aria-label={label(language, words::EXERCISE)}>
            <p class="kind">{say(language, words::TRY_IT)}</p>
            <p class="question">{raw(&exercise.goal)}</p>
            <p class="aside">
                {fill(language, words::SURVIVE, &[&task.plan.runs.to_string()])}{" "}
                <bdi lang="en">{kinds.join(" · ")}</bdi>
            </p>
            <div id={RESULT} role="status" tabindex="-1">
                if is_solved {
                    {verdict(class, say(language, word))}
                    {paragraph("why", &exercise.why)}
                } else {
                    {hints(language, exercise, state.hints)}
                }
            </div>
            <p class="more">
                <button type="button" class="small to-editor" onclick={to_editor}>
                    {say(language, words::TO_EDITOR)}
                </button>
                if state.is_demonstration {
                    {restart(visit, false)}
                } else if !is_solved {
                    {help(visit, exercise)}
                }
            </p>
        </div>
    }
}

/// The limit on machines with their present number, and what the reader may change.
fn rules(visit: &Visit, challenge: &Challenge) -> Html {
    let progress = visit.progress();
    let language = &progress.full_lesson().language;
    let count = visit.draft().map(|draft| draft.machines);
    html! {
        <>
            if let Some((count, most)) = count.zip(challenge.machines_max()) {
                <p id="lesson-machines" class={classes!((count > most).then_some("wrong"))}
                    aria-live="polite">
                    {fill(language, words::MACHINES, &[&count.to_string(), &most.to_string()])}
                </p>
            }
            <details class="lesson-before">
                <summary>{say(language, words::FREEDOMS)}</summary>
                for sentence in challenge.freedoms() {
                    <p class="aside">{sentence}</p>
                }
            </details>
        </>
    }
}

/// The first hints. After those of the author comes one that names the moves.
fn hints(language: &Language, exercise: &Exercise, count: usize) -> Html {
    html! {
        <>
            for hint in exercise.hints.iter().take(count) {
                {paragraph("hint", hint)}
            }
            if count > exercise.hints.len() {
                <p class="hint">
                    {fill(language, words::PRESS, &[&language.sequence(&exercise.moves)])}
                </p>
            }
        </>
    }
}

/// The button for the next hint, or after the last one for the solution.
fn help(visit: &Rc<Visit>, exercise: &Exercise) -> Html {
    let (id, word, onclick) = if visit.progress().has_hint() {
        ("lesson-hint", words::HINT, visit.on(|visit| visit.change(Progress::hint)))
    } else if exercise.moves.is_empty() && exercise.solution.is_empty() {
        return Html::default();
    } else {
        let exercise = exercise.clone();
        ("lesson-solution", words::SHOW_ME, visit.on(move |visit| visit.demonstrate(&exercise)))
    };
    let text = say(&visit.progress().full_lesson().language, word);
    html! { <button type="button" class="small" {id} {onclick}>{text}</button> }
}

fn buttons<'a>(visit: &Rc<Visit>, suggestions: impl IntoIterator<Item = &'a Suggestion>) -> Html {
    let disabled = !visit.is_ready();
    let buttons = suggestions.into_iter().cloned().map(|button| {
        let text = visit.progress().full_lesson().language.with_ids_isolated(&button.text);
        let onclick = visit.on(move |visit| visit.press(&button));
        html! { <button type="button" class="choice act" {disabled} {onclick}>{text}</button> }
    });
    html! { <div class="acts">{for buttons}</div> }
}

/// The button that begins another attempt. Before the first move, it brings an earlier one back.
fn restart(visit: &Rc<Visit>, is_advised: bool) -> Html {
    let (word, act): (_, fn(&Visit)) = match visit.offered_attempts() {
        0 => (words::START_AGAIN, Visit::restart),
        1 => (words::LAST_ATTEMPT, |visit| visit.resume_attempt(0)),
        count => return earlier_attempts(visit, count),
    };
    let text = say(&visit.progress().full_lesson().language, word);
    html! {
        <button type="button" class={classes!("small", is_advised.then_some("primary"))}
            onclick={visit.on_press(true, act)}>{text}</button>
    }
}

fn earlier_attempts(visit: &Rc<Visit>, count: usize) -> Html {
    let (language, chooser) = (visit.progress().full_lesson().language.clone(), visit.clone());
    let onchange = move |event: Event| {
        browser::event_value(&event).parse().into_iter().for_each(|it| chooser.resume_attempt(it));
    };
    let label = language.say(words::EARLIER_ATTEMPTS).to_string();
    html! {
        <select class="small" aria-label={label.clone()} {onchange}>
            <option selected=true value="">{label}</option>
            for index in 0..count {
                <option value={index.to_string()}>
                    {language.fill(words::ATTEMPT, &[&(count - index).to_string()])}
                </option>
            }
        </select>
    }
}

fn paragraph(class: &'static str, html: &str) -> Html {
    html! {
        if !html.is_empty() {
            <p {class}>{raw(html)}</p>
        }
    }
}
