//! A generated problem: its question, the controls of its blank, and the verdict.

use std::rc::Rc;

use gloo_events::EventListener;
use web_sys::Element;
use yew::prelude::*;

use super::raw;
use super::result::{RESULT, verdict};
use super::speech::{label, say};
use super::visit::Visit;
use crate::lesson::Prediction;
use crate::lesson::attempt::Verdict;
use crate::lesson::language::words;
use crate::lesson::practice::Form;
use crate::ui::hooks::browser;

pub fn view(visit: &Rc<Visit>, prediction: &Prediction, form: &Form) -> Html {
    let progress = visit.progress();
    let (task, language) = (progress.task(), &progress.full_lesson().language);
    let decided = task.answer.zip(task.right.as_ref().and_then(|right| right.first().copied()));
    html! {
        <div class={classes!("task", "predict", decided.is_some().then_some("decided"))}
            role="group" aria-label={label(language, words::PREDICT)}>
            <p class="question">{raw(&prediction.question)}</p>
            if decided.is_none() {
                <div class="blank" role="group" aria-label={label(language, words::ANSWERS)}>
                    {controls(visit, form)}
                </div>
            }
            <div id={RESULT} role="status" tabindex="-1">
                if let Some((answer, right)) = decided {
                    if answer == right {
                        {verdict("right", html! { <>{say(language, words::CORRECT)}{" "}{form.words(right)}</> })}
                    } else {
                        {verdict("wrong", say(language, words::NOT_QUITE))}
                        <p class="why-not">
                            {say(language, words::YOUR_ANSWER)}{": "}{form.words(answer)}{". "}
                            {say(language, words::RIGHT_ANSWER)}{" "}<b>{form.words(right)}</b>{"."}
                        </p>
                    }
                    <p class="why" lang="en">
                        if let Some(story) = visit.story.borrow().as_ref() {
                            {story}{" "}
                        }
                        {raw(&prediction.why)}
                    </p>
                } else if let Verdict::Failed(why) = &task.verdict {
                    <p class="wrong">{why.clone()}</p>
                }
            </div>
        </div>
    }
}

/// A single choice is the answer at once. Other forms wait for *Check*.
fn controls(visit: &Rc<Visit>, form: &Form) -> Html {
    let (entered, disabled) = (visit.entered.get(), !visit.is_ready());
    match form {
        Form::One(items) => html! {
            for (nth, item) in items.iter().enumerate() {
                <button type="button" class="choice" {disabled}
                    onclick={visit.on(move |visit| visit.answer(nth))}>{&item.label}</button>
            }
        },
        Form::Some(items) => html! {
            for (nth, item) in items.iter().enumerate() {
                <button type="button" class="choice" {disabled} data-item={item.words.clone()}
                    aria-pressed={(form.part(entered, nth) == 1).to_string()}
                    onclick={visit.on(move |visit| visit.toggle(nth))}>{&item.label}</button>
            }
        },
        Form::Numbers { names, bound } => {
            let field = |(nth, name): (usize, &String)| {
                let visit = visit.clone();
                let onchange = move |event: Event| {
                    visit.enter_part(nth, browser::event_value(&event).parse().unwrap_or(0));
                };
                html! {
                    <label>
                        {name}
                        <select {disabled} {onchange}>
                            for value in 0..*bound {
                                <option selected={value == form.part(entered, nth)}>{value}</option>
                            }
                        </select>
                    </label>
                }
            };
            names.iter().enumerate().map(field).collect()
        }
    }
}

/// Lets a tap on a key of the ring choose its item, and outlines the keys that are chosen.
#[hook]
pub fn use_keys(visit: &Rc<Visit>) -> Html {
    let listener = visit.clone();
    use_effect_with(Rc::as_ptr(visit), move |_| {
        let on_click = move |event: &Event| {
            let key =
                event.target_dyn_into::<Element>().and_then(|it| it.closest("[data-key]").ok()?);
            let name = key.and_then(|key| key.get_attribute("data-key"));
            let nth = listener.open_items().iter().position(|it| Some(&it.words) == name.as_ref());
            nth.into_iter().for_each(|nth| listener.toggle(nth));
        };
        let listener = browser::document().map(|it| EventListener::new(&it, "click", on_click));
        move || drop(listener)
    });
    let items = visit.open_items().into_iter().enumerate();
    let chosen = items.filter(|(nth, _)| visit.entered.get() >> nth & 1 == 1);
    let rules = String::from_iter(chosen.map(|(_, item)| {
        format!("[data-key='{}'] rect{{stroke:var(--focus);stroke-width:4px}}", item.words)
    }));
    html! {
        if !rules.is_empty() {
            <style>{rules}</style>
        }
    }
}
