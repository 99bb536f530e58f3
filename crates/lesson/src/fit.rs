//! Says whether the pages of a step with beats fit a phone of 390×664 without scrolling.
//!
//! The sizes are those of `static/css/beats.css`. A browser test measures the lessons of the course.

use super::direction::Direction;
use super::language::{Language, words};
use super::results::plain;
use super::{Answers, Exercise, Prediction, Step, Suggestion, Task};
use interleave_draw::scale::FINGER;
use interleave_draw::text;

/// The room between the stage and the row of *Back* and *Continue*.
const WIDTH: f64 = 358.0;
const HEIGHT: f64 = 252.0;

/// The gap between any two things.
const GAP: f64 = 6.0;
/// What a button adds to the width and the height of its label.
const PADDING: (f64, f64) = (22.0, 6.0);

/// The rows under the stage that take from that room.
const CAPTION: f64 = 44.0;
const CONTROLS: f64 = 48.0;
const SLIDER: f64 = 52.0;

const HEAD: f64 = 30.0;

const BEAT_LINES_MAX: usize = 5;

/// A size of type, the height of its lines, and whether it is bold.
#[derive(Clone, Copy)]
struct Type(f64, f64, bool);

const BEAT: Type = Type(18.0, 25.0, false);
const QUESTION: Type = Type(16.0, 21.0, true);
const PROSE: Type = Type(15.0, 19.0, false);
const ANSWER: Type = Type(15.0, 19.0, true);
const LABEL: Type = Type(14.0, 17.0, false);

impl Type {
    fn lines(self, words: &str, width: f64) -> usize {
        // Marks and terms are a little wider than their letters.
        text::wrap_anywhere(words, self.0, self.2, width - 6.0).len()
    }

    /// The height of a paragraph with the gap below it.
    fn paragraph(self, words: &str) -> f64 {
        self.lines(words, WIDTH) as f64 * self.1 + GAP
    }

    /// The height of a button with the gap below it.
    fn button(self, label: &str, width: f64) -> f64 {
        (self.lines(label, width - PADDING.0) as f64 * self.1 + PADDING.1).max(FINGER) + GAP
    }
}

/// Returns true if the sentence of a beat is too long.
pub(super) fn overflows(html: &str) -> bool {
    BEAT.lines(&plain(html), WIDTH) > BEAT_LINES_MAX
}

/// Returns advice on each page of a task that is too high.
pub(super) fn review(step: &Step, direction: &Direction, language: &Language) -> Vec<String> {
    let pages = match &step.task {
        Task::Read => Vec::new(),
        Task::Predict(prediction) => prediction_pages(prediction, language),
        Task::Exercise(exercise) => exercise_pages(exercise, direction, language),
        Task::Explore(buttons) => {
            let sliders = direction.orders.iter().filter(|it| it.word.starts_with("slider."));
            let rows = CAPTION + CONTROLS + SLIDER * sliders.count() as f64;
            vec![("the buttons", rows + grid(&Vec::from_iter(buttons)))]
        }
    };
    let too_high = pages.into_iter().filter(|(_, height)| *height > HEIGHT);
    let advice = |(what, height): (&str, f64)| {
        let lines = ((height - HEIGHT) / PROSE.1).ceil() as u64;
        let lines = interleave_blocks::phrases::counted(lines, "line");
        format!("on a phone, the reader has to scroll to see {what}; save {lines}")
    };
    too_high.map(advice).collect()
}

fn prediction_pages(prediction: &Prediction, language: &Language) -> Vec<(&'static str, f64)> {
    let (answers, verdict) = match &prediction.answers {
        Answers::Choices(choices) => {
            let right = choices.iter().find(|choice| choice.why_not.is_empty());
            let label = language.say(words::RIGHT_ANSWER);
            let right = right.map_or(0.0, |it| ANSWER.paragraph(&format!("{label} {}", it.text)));
            let not_quite = language.say(words::NOT_QUITE);
            let why_not = choices.iter().map(|it| format!("{not_quite}  {}", plain(&it.why_not)));
            (
                choices.iter().map(|choice| PROSE.button(&choice.text, WIDTH)).sum(),
                right + why_not.map(|words| PROSE.paragraph(&words)).fold(0.0, f64::max),
            )
        }
        // A problem keeps the head of its lesson. Its verdict has both answers, and a story.
        answers if answers.blank().is_some() => {
            (HEAD + 2.0 * (FINGER + GAP), HEAD + 5.0 * PROSE.1 + GAP)
        }
        Answers::Server(_) => (2.0 * (FINGER + GAP), PROSE.1 + GAP),
    };
    vec![
        (
            "the question and its choices",
            QUESTION.paragraph(&plain(&prediction.question)) + answers,
        ),
        (
            "the verdict, a `why not` and the `why`",
            verdict + PROSE.paragraph(&plain(&prediction.why)),
        ),
    ]
}

fn exercise_pages(
    exercise: &Exercise,
    direction: &Direction,
    language: &Language,
) -> Vec<(&'static str, f64)> {
    let goal = CAPTION + QUESTION.paragraph(&plain(&exercise.goal));
    let verdict =
        |word, why: &str| PROSE.paragraph(language.say(word)) + PROSE.paragraph(&plain(why));
    let mistakes = exercise.wrong.iter().map(|wrong| verdict(words::NOT_REACHED, &wrong.why));
    vec![
        ("the goal and its buttons", goal + grid(&direction.buttons(exercise))),
        ("the goal and a `wrong` attempt", goal + mistakes.fold(0.0, f64::max)),
        ("the `why`", CAPTION + verdict(words::SHOWN, &exercise.why)),
    ]
}

/// The height of buttons in two columns.
fn grid(buttons: &[&Suggestion]) -> f64 {
    let height = |button: &&Suggestion| LABEL.button(&button.text, (WIDTH - GAP) / 2.0);
    buttons.chunks(2).map(|row| row.iter().map(height).fold(0.0, f64::max)).sum()
}
