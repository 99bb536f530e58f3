//! For each task, what the class has chosen or achieved.

use std::ops::Range;

use yew::prelude::*;

use super::work::Book;
use crate::lesson::Task;
use crate::lesson::gradebook::{Column, Share};

/// Properties of [`Class`].
#[derive(Properties, PartialEq)]
pub struct ClassProps {
    /// The grades.
    pub book: Book,
    /// The tasks to show.
    pub columns: Range<usize>,
}

/// A bar for each answer.
#[component]
pub fn Class(props: &ClassProps) -> Html {
    let ClassProps { book, columns } = props;
    let task = |column: usize| {
        let (step, shares) = (book.task(column), book.shares(column));
        let all = shares.iter().map(|share| share.count).sum();
        // The reader of lessons has escaped this HTML.
        let question = match &step.task {
            Task::Predict(prediction) => prediction.question.clone(),
            Task::Exercise(exercise) => exercise.goal.clone(),
            Task::Read | Task::Explore(_) => String::new(),
        };
        html! {
            <article>
                <h3><bdi>{step.title.clone()}</bdi><small>{place(book, column)}</small></h3>
                <div dir="auto">{Html::from_html_unchecked(question.into())}</div>
                <ul>{for shares.iter().map(|share| bar(share, all, step.blank().is_none()))}</ul>
            </article>
        }
    };
    html! {
        <section aria-labelledby="class-title">
            <h2 id="class-title">{"What the class chose"}</h2>
            <div class="shares">{for columns.clone().map(task)}</div>
        </section>
    }
}

/// Only choices have letters. The answers to a blank are too many.
fn bar(share: &Share, all: usize, has_letter: bool) -> Html {
    let Share { text, answer, is_right, count, .. } = share;
    let percent = (100 * count + all / 2) / all.max(1);
    html! {
        <li class={classes!(is_right.then_some("right"))}>
            <span>
                if let Some(answer) = answer && has_letter {
                    <b>{letter(*answer)}{" "}</b>
                }
                <bdi>{text.clone()}</bdi>
                if *is_right {
                    <span role="img" aria-label="right">{" ✓"}</span>
                }
            </span>
            <span class="num">{format!("{count} · {percent} %")}</span>
            <progress aria-hidden="true" value={count.to_string()} max={all.to_string()} />
        </li>
    }
}

/// The name of an answer, by its place in the lesson's file. Students see another order.
pub fn letter(answer: usize) -> String {
    ('A'..='Z').nth(answer).map_or_else(|| (answer + 1).to_string(), String::from)
}

/// Says where a task is.
fn place(book: &Book, column: usize) -> String {
    let Column { lesson, step, .. } = book.columns()[column];
    match book.lessons().nth(lesson).filter(|_| book.lessons().len() > 1) {
        Some(lesson) => format!("Step {} of “{}”", step + 1, lesson.title),
        None => format!("Step {}", step + 1),
    }
}
