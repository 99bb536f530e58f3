//! Students get no more than the page shows them.

use interleave::lesson::sharing::StudentCopy;
use interleave::lesson::{FullLesson, Step, Task, course, library, link};
use interleave::player::storage::Document;

use super::{LESSON, WITH_CODE, edited, lesson};
use crate::scenario_cli::{interleave_with, out};

/// What a reader sees of each step, and the keys of the tasks.
fn shown(lesson: &FullLesson) -> impl PartialEq + std::fmt::Debug + use<> {
    let of_step = |(place, step): (usize, &Step)| {
        let beats =
            Vec::from_iter(lesson.directions[place].beats().iter().map(|it| it.html.clone()));
        let task = match &step.task {
            Task::Predict(it) => vec![it.question.clone(), it.why.clone()],
            Task::Exercise(it) => [&[it.goal.clone(), it.why.clone()][..], &it.hints].concat(),
            Task::Read | Task::Explore(_) => Vec::new(),
        };
        (step.title.clone(), step.html.clone(), step.at, step.ends_at(), beats, task)
    };
    let steps = Vec::from_iter(lesson.steps.iter().enumerate().map(of_step));
    (lesson.title.clone(), steps, lesson.version().tasks)
}

#[test]
fn a_link_has_neither_the_solution_nor_the_comment() {
    let linked = out(&interleave_with(&["link", "-"], WITH_CODE.as_bytes()));
    let text = link::decode(&linked).expect("a link").expect("a whole one");
    assert!(!text.contains("lecturer") && !text.contains("echo_ok"), "{text}");
    assert_eq!(shown(&lesson(&text)), shown(&lesson(WITH_CODE)));

    let file = Document::opened(WITH_CODE, 1).shared().identified();
    assert!(file.contains("the lecturer's solution") && file.contains("a private note"));
}

#[test]
fn no_kind_of_comment_or_unused_solution_reaches_students() {
    for (old, new) in [
        ("minutes: 3", "minutes: 3 # SECRET\n# SECRET\n<!-- SECRET\nSECRET -->"),
        ("seed 1", "# SECRET\nseed 1 # SECRET"),
        ("Now it pauses", "Now <!-- SECRET --> it pauses"),
        ("## A second one", "<!--\nSECRET\n\n## SECRET\n-->\n## A second one"),
        ("## A second one", "    <!-- SECRET -->\n\n[//]: # (SECRET)\n\n## A second one"),
        ("replaced it.", "replaced it.\n\n- a\n  <!-- SECRET -->\n- b\n\n<!-- SECRET -->\n\n- c"),
        ("replaced it.", "replaced it.\n\n> Quoted.\n> <!-- SECRET\n> SECRET -->"),
        ("replaced it.", "replaced it.\n\n```words\n# SECRET\nNext = Weiter\n```"),
        ("at: 0.9s", "at: 0.9s # SECRET\n# SECRET"),
        ("all.current_term = 1", "all.current_term = 1 # SECRET\n<!-- SECRET -->"),
        ("isolate leader", "isolate leader  # SECRET"),
        ("hint: The old", "solution: at 1.3s isolate leader SECRET\nhint: The old"),
        (
            "```exercise",
            "```predict\nquestion: SECRET\nrun to: 1.2s\nserver: it role leader\n```\n\n```exercise",
        ),
    ] {
        let text = edited(LESSON, old, new);
        let quoted = String::from_iter(text.lines().flat_map(|line| ["> ", line, "\r\n"]));
        let in_course = format!(
            "---\ncourse: Term\n---\n<!-- SECRET -->\nText. <!-- SECRET -->\n\n`````lesson\n{text}`````\n"
        );
        for text in [&text, &quoted] {
            let copy = StudentCopy::of(text).text;
            assert!(!copy.contains("SECRET"), "{copy}");
            assert_eq!(shown(&lesson(&copy)), shown(&lesson(text)), "{new}");
        }
        let copy = StudentCopy::of(&in_course).text;
        assert!(!copy.contains("SECRET") && copy.contains("Text."), "{copy}");
        let course = course::read(&copy, library::TEXTS).expect(new);
        assert_eq!(shown(&course.lessons[0]), shown(&lesson(&text)), "{new}");
    }
}

#[test]
fn what_only_looks_like_a_comment_stays() {
    for (old, new) in [
        (
            "replaced it.",
            "replaced it. See [Raft][r].\n\n[r]: https://example.org/\n\n```html\n<!-- code -->\n```",
        ),
        ("replaced it.", "replaced it: `<!-- code -->`.\n\n```sh\n# a shell's comment\n```"),
        ("hint: The old", "hint: Rule #1 # 2.\nhint: The old"),
        ("choice: They keep", "choice: # 1: they keep"),
    ] {
        let text = edited(LESSON, old, new);
        assert_eq!(StudentCopy::of(&text).text, text);
    }
}

#[test]
fn a_solution_stays_if_its_author_shows_it_or_a_later_step_runs_it() {
    let shown = StudentCopy::of(&edited(WITH_CODE, "js solution", "js solution shown"));
    assert!(shown.text.contains("echo_ok") && shown.warnings().is_empty());
    assert!(
        matches!(&lesson(&shown.text).steps[0].task, Task::Exercise(it) if it.solution.len() == 1)
    );

    let played = StudentCopy::of(&format!("{WITH_CODE}\n```stage\nplay to: 1s\n```\n"));
    assert!(played.text.contains("echo_ok") && played.solved == ["Echo"]);
}

#[test]
fn the_copy_of_each_of_our_lessons_shows_the_same() {
    for (id, text) in library::TEXTS {
        let copy = StudentCopy::of(text).text;
        assert_eq!(shown(&lesson(&copy)), shown(&lesson(text)), "{id}");
        assert_eq!(StudentCopy::of(&copy).text, copy, "{id}");
    }
}
