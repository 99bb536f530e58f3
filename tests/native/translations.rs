//! Lessons and courses in another language.

use std::rc::Rc;

use interleave::lesson::attempt::Verdict;
use interleave::lesson::language::{self, Language, words};
use interleave::lesson::library::TEXTS;
use interleave::lesson::own::{self, TEMPLATE};
use interleave::lesson::progress::Progress;
use interleave::lesson::{FullLesson, Task, course};

fn language(tag: &str, lines: &str) -> Language {
    let mut language = Language::default();
    language.set_tag(tag).expect("a tag");
    lines.lines().for_each(|line| language.translate(line).expect(line));
    language
}

fn lesson_in(tag: &str, lines: &str) -> String {
    let text = TEMPLATE.replace("minutes: 3", &format!("lang: {tag}\nauthor: A chair"));
    format!("{text}\n```words\n{lines}\n```\n")
}

#[test]
fn the_german_template_translates_every_word() {
    let german = language("de", &language::template("de-AT"));
    for word in words::ALL {
        assert_eq!(german.tag_of(*word), "de", "{}", word.english());
    }
    assert_eq!(language("fr", &language::template("fr")), language("fr", ""));
}

#[test]
fn values_go_where_the_translation_puts_them() {
    let japanese = language("ja", "{step} of {count} = {count}中の{step}\nnext. = 次へ");
    assert_eq!(japanese.fill(words::PLACE, &["2", "{step}"]), "{step}中の2");
    assert_eq!((japanese.say(words::NEXT), japanese.say(words::BACK)), ("次へ", "Back"));
    assert_eq!((japanese.tag_of(words::NEXT), japanese.tag_of(words::BACK)), ("ja", "en"));
}

#[test]
fn a_wrong_translation_says_why() {
    for (line, message) in [
        ("Next", "expected the English words"),
        ("Back =", "expected the English words"),
        ("Weiter = Next", "not among the words"),
        ("Start agian = Neu", "did you mean `Start again`?"),
        ("{step} of {count} = {step}", "needs `{count}`"),
        ("Back = {step}", "no value `{step}`"),
        ("NEXT = Vor", "translated twice"),
    ] {
        let why = language("de", "Next = Weiter").translate(line).expect_err(line);
        assert!(why.contains(message), "{line}: {why}");
    }
    for tag in ["", "Deutsch", "d", "de--AT", "de\"><b"] {
        assert!(Language::default().set_tag(tag).is_err(), "{tag}");
    }
}

#[test]
fn the_direction_follows_the_language_or_its_script() {
    for tag in ["ar", "AR-eg", "he", "fa_IR", "ur", "az-Arab", "ckb"] {
        assert_eq!(language(tag, "").direction(), "rtl", "{tag}");
    }
    for tag in ["en", "de-1996", "az", "ar-Latn", "zh-Hant-TW", "arn"] {
        assert_eq!(language(tag, "").direction(), "ltr", "{tag}");
    }
    let isolated = language("he", "").with_ids_isolated("מ-c1, n2 אל Raft");
    assert_eq!(isolated, "מ-\u{2068}c1\u{2069}, \u{2068}n2\u{2069} אל Raft");
    assert_eq!(language("de", "").with_ids_isolated("c1, n2"), "c1, n2");
}

#[test]
fn a_course_lends_its_words_to_every_lesson_and_its_language_to_its_own() {
    let french = lesson_in("fr", "Next = Suivant").replace("Two leaders", "Deux chefs");
    let text = format!(
        "course: K\nlang: de\n\nlesson: slow-or-crashed\n````lesson\n{TEMPLATE}````\n\
         ````lesson\n{french}````\n```words\nNext = Weiter\nBack = Zurück\n```\n"
    );
    let course = course::read(&text, TEXTS).expect("a course");
    let said = course.lessons.iter().map(|lesson| {
        let it = &lesson.language;
        (it.tag(), it.say(words::NEXT), it.tag_of(words::NEXT), it.tag_of(words::BACK))
    });
    let expected =
        [("en", "Weiter", "de", "de"), ("de", "Weiter", "de", "de"), ("fr", "Suivant", "fr", "de")];
    assert_eq!(said.collect::<Vec<_>>(), expected);
}

#[test]
fn language_and_author_survive_as_json() {
    let lesson = own::read_full(&lesson_in("de", "Next = Weiter")).expect("a lesson");
    let again = FullLesson::from_json(&lesson.to_json()).expect("a lesson");
    assert_eq!((&*again.author, again.language.say(words::NEXT)), ("A chair", "Weiter"));
}

#[test]
fn the_verdict_on_a_broken_rule_is_translated() {
    let text = lesson_in("de", &language::template("de")).replace("hint:", "without: crash\nhint:");
    let lesson = Rc::new(own::read_full(&text).expect("a lesson"));
    let step = &lesson.steps[1];
    let Task::Exercise(exercise) = &step.task else { panic!("an exercise") };
    let crash = ["Crash the leader".to_string()];
    let attempt = interleave::lesson::attempt::Attempt::by_buttons(step, exercise, &crash);
    let mut lenient = exercise.clone();
    lenient.without.clear();
    let (_, run) = lenient.replay(step, &attempt.expect("an attempt")).expect("a run");

    let mut progress = Progress::of(lesson.clone(), 1, None, 1);
    progress.observe(&*run, &crash);
    let expected = "Die Aktion „crash“ ist in dieser Aufgabe nicht erlaubt.";
    assert_eq!(progress.task().verdict, Verdict::Failed(expected.into()));
}
