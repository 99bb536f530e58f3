//! The course: its chapters, and the way from each lesson to the next.

use interleave::lesson::library::{self, CHAPTERS, TEXTS};
use interleave::lesson::read::read;
use interleave::lesson::{Lesson, Task};

fn lessons() -> Vec<Lesson> {
    library::all().expect("every lesson can be read")
}

#[test]
fn every_lesson_is_in_one_chapter() {
    let course = Vec::from_iter(CHAPTERS.iter().flat_map(|chapter| chapter.lessons).copied());
    assert_eq!(course, Vec::from_iter(TEXTS.iter().map(|(id, _)| *id)));
}

#[test]
fn every_chapter_but_the_first_builds_on_earlier_ones() {
    for (number, chapter) in (1..).zip(CHAPTERS) {
        assert_eq!(chapter.number, number);
        assert!(chapter.about.ends_with('.'), "{}", chapter.title);
        assert_eq!(chapter.needs.is_empty(), number == 1, "{}", chapter.title);
        assert_eq!(chapter.prerequisites().count(), chapter.needs.len(), "{}", chapter.title);
        assert!(chapter.prerequisites().all(|it| it.number < number), "{}", chapter.title);
    }
}

#[test]
fn every_chapter_ends_with_a_challenge_of_several_moves() {
    for lesson in lessons() {
        let (chapter, number) = library::place(&lesson.id).expect(&lesson.id);
        let is_last = number == chapter.lessons.len();
        assert_eq!(lesson.topic == "Challenge", is_last, "{}", lesson.id);

        let is_long = |task: &Task| matches!(task, Task::Exercise(it) if it.moves.len() >= 3 || it.is_code_task());
        assert!(!is_last || lesson.steps.iter().any(|step| is_long(&step.task)), "{}", lesson.id);
    }
}

#[test]
fn the_course_alone_says_which_lesson_is_next() {
    let lessons = lessons();
    for (index, lesson) in lessons.iter().enumerate() {
        let next = lesson.next.as_ref().map(|next| (&next.id, &next.question));
        assert_eq!(next, lessons.get(index + 1).map(|next| (&next.id, &next.question)));
    }
    for (id, text) in TEXTS {
        assert_eq!(read(id, text).expect("a lesson").next, None, "{id} has a line `next`");
    }
}
