//! The page of a lesson: its text, and its steps for the program on the page.

use std::collections::BTreeMap;

use maud::{Markup, PreEscaped, html};

use super::layout::header;
use super::pages::Page;
use super::scenario::THUMBNAIL;
use crate::draw::{Drawing, Theme, svg};
use crate::lesson::evidence::SCREENS;
use crate::lesson::moment::Moment;
use crate::lesson::{Answers, FullLesson, Prediction, Task};

/// Returns the address of the page, from the root of the site.
pub fn address(lesson: &FullLesson) -> String {
    format!("lessons/{}/", lesson.id)
}

/// Returns the page of a lesson, whose header shows its `place` in the course.
pub fn page(lesson: &FullLesson, place: Markup) -> Page {
    // Escaped, so that no text can end the script element.
    let json = lesson.to_json().replace('<', "\\u003c");
    let before = html! {
        (header("./", "", place))
        script #lesson type="application/json" { (PreEscaped(json)) }
    };
    let after = html! {
        article.lesson-text {
            p { (lesson.question) }
            h1 { (lesson.title) }
            @for (place, step) in lesson.steps.iter().enumerate() {
                section {
                    h2 { (step.title) }
                    (PreEscaped(&step.html))
                    @match &step.task {
                        Task::Predict(prediction) if step.blank().is_some() => {
                            (problem(lesson, place, prediction).unwrap_or_default())
                        }
                        Task::Predict(prediction) => {
                            p { strong { (PreEscaped(&prediction.question)) } }
                            @if let Answers::Choices(choices) = &prediction.answers {
                                ul { @for choice in choices { li { (choice.text) } } }
                            }
                            (answer(&prediction.why))
                        }
                        Task::Exercise(exercise) => {
                            p { strong { (PreEscaped(&exercise.goal)) } }
                            (answer(&exercise.why))
                        }
                        Task::Read | Task::Explore(_) => {}
                    }
                }
            }
            @if let Some(next) = &lesson.next {
                p { "Next: " a href={ "lessons/" (next.id) "/" } { (next.question) } }
            }
        }
    };
    let pictured = lesson.clone();
    Page {
        path: address(lesson),
        title: format!("{} · Interleave", lesson.question),
        description: lesson.description.clone(),
        live: true,
        before,
        after,
        picture: Some(Box::new(move || poster(&pictured, 1200.0, 630.0))),
        thumbnails: BTreeMap::new(),
        file: None,
    }
}

/// Returns a generated problem, with the picture that its question is about.
fn problem(lesson: &FullLesson, place: usize, prediction: &Prediction) -> Option<Markup> {
    let picture = Moment::of(lesson, place, false).ok()?.stage(SCREENS[0].stage, false);
    let options = prediction.options(&lesson.steps[place]).ok()?;
    let (right, _) = options.iter().find(|(_, is_right)| *is_right)?;
    Some(html! {
        figure { (PreEscaped(svg::write(&picture, Theme::Light))) }
        p { strong { (PreEscaped(&prediction.question)) } }
        (answer(&html! { (right) ". " (PreEscaped(&prediction.why)) }.into_string()))
    })
}

/// Returns an explanation that stays folded until the reader asks for it.
fn answer(why: &str) -> Markup {
    html! { details { summary { "Show the answer" } p { (PreEscaped(why)) } } }
}

/// Returns the picture of a lesson, with its question.
fn poster(lesson: &FullLesson, width: f64, height: f64) -> Option<Drawing> {
    Some(moment(lesson)?.figure(&lesson.question, (width, height)))
}

/// Returns the picture of a lesson without words around it.
pub fn thumbnail(lesson: &FullLesson) -> Option<Drawing> {
    Some(moment(lesson)?.thumbnail(THUMBNAIL))
}

/// Returns the moment that represents a lesson and gives no answer away: where its first task is set.
fn moment(lesson: &FullLesson) -> Option<Moment> {
    let place = lesson.tasks().next().or(lesson.steps.len().checked_sub(1))?;
    let mut moment = Moment::of(lesson, place, false).ok()?;
    // The picture stands without the text that its lights belong to.
    moment.staging.phrases.clear();
    Some(moment)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::read::read_full;
    use crate::lesson::testing::LESSON;

    #[test]
    fn the_poster_shows_the_moment_of_the_question() {
        let text = LESSON.replace("```predict", "```stage\nplay to: 0.1s\n```\n```predict");
        let lesson = read_full("x", &text).expect("a lesson");
        assert_eq!(moment(&lesson).map(|moment| moment.run.now()), Some(100_000));
    }
}
