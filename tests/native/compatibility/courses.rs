//! Courses of the releases keep working: their files, links, translations, result links and SCORM
//! attempts.

use interleave::lesson::course::{self, Course, Section, link};
use interleave::lesson::language::words;
use interleave::lesson::read::read_full;
use interleave::lesson::results::Record;
use interleave::lesson::suspend::State;
use interleave::lesson::{export, hand_in, library};
use serde_json::Value;

use super::lessons::{LABORATORY, files, manifest, source};
use super::{links, none, printed, read};

/// Returns a file of `tests/releases/course`.
fn stored(name: &str) -> String {
    read(&format!("tests/releases/course/{name}"))
}

fn open(text: &str) -> Course {
    course::read(text, library::TEXTS).unwrap_or_else(|errors| panic!("{}", errors[0]))
}

fn text_of(link: &str) -> String {
    link::decode(link).expect("a course's link").expect("a whole one")
}

#[test]
fn a_course_file_is_read_with_all_its_parts() {
    let course = open(&stored("course.md"));
    assert_eq!(
        [&course.title, &course.author, course.language.tag()],
        ["Verteilte Systeme", "Lehrstuhl für Betriebssysteme", "de"]
    );
    let contents = course.sections.iter().map(|section| match section {
        Section::Chapter(title) => title.clone(),
        Section::Text(html) => html.trim().to_string(),
        other => {
            let it = &course.lessons[other.lesson().expect("a lesson")];
            format!("{}: {} steps, {}", it.title, it.steps.len(), it.language.tag())
        }
    });
    assert_eq!(
        Vec::from_iter(contents),
        [
            "<p>Bearbeiten Sie jede Woche <em>ein</em> Kapitel.</p>",
            "Einigung",
            "Zwei Anführer: 5 steps, de",
            "Bauen",
            "Too many users: 2 steps, en",
            "Ticket numbers: 2 steps, en",
        ]
    );
    assert_eq!(course.lessons[1].author, "Ada Lovelace");
}

#[test]
fn a_course_passes_check_and_its_links_hold_its_file() {
    let checked = printed(["check", "course/course.md", "--json"]);
    let checked: Value = serde_json::from_str(&checked).expect("JSON");
    assert!(checked[0]["passed"] == true && checked[0]["course_lessons"] == 3, "{checked}");
    let file = stored("course.md");
    assert_eq!(text_of(&stored("course.link")), file);

    // A new link leaves out the solution of the code task.
    let (before, rest) = file.split_once("```js solution").expect("a solution");
    let (_, after) = rest.split_once("```").expect("its end");
    assert_eq!(text_of(&printed(["link", "course/course.md"])), format!("{before}{after}"));
}

/// Checks `tests/links/courses.txt`. Its courses name lessons of the site, by id or by address.
#[test]
fn a_course_link_opens_every_lesson_that_it_names() {
    let links = links("courses");
    assert!(!links.is_empty());
    for (name, link) in links {
        let text = text_of(&link);
        let named = text.lines().filter_map(|line| line.strip_prefix("lesson: "));
        let ids =
            Vec::from_iter(named.filter_map(|it| it.trim_end_matches('/').rsplit('/').next()));
        assert!(!ids.is_empty(), "{name}");
        assert_eq!(Vec::from_iter(open(&text).lessons.iter().map(|it| &it.id)), ids, "{name}");
    }
}

/// A published edition never changes, so a course that names it keeps the tasks of its release.
#[test]
fn edition_6_has_the_tasks_of_its_release() {
    let links = links("courses");
    let (_, link) = links.iter().find(|(name, _)| name.ends_with("4de98575")).expect("a course");
    let (course, released) = (open(&text_of(link)), files("4de98575"));
    assert_eq!(course.lessons.len(), released.len());
    for (shown, (id, text)) in course.lessons.iter().zip(&released) {
        assert_eq!(shown.fingerprint(), read_full(id, text).expect(id).fingerprint(), "{id}");
    }
}

/// The last block of the course translates every word of its release.
#[test]
fn every_released_word_of_the_frame_is_translated() {
    let text = stored("course.md");
    let course = open(&text);
    let say = |english: &str| {
        let word = words::ALL.iter().find(|word| word.english() == english)?;
        Some([course.language.say(*word), course.lessons[0].language.say(*word)])
    };
    let (_, block) = text.rsplit_once("```words\n").expect("a block");
    let lines = Vec::from_iter(block.lines().filter_map(|line| line.split_once(" = ")));
    assert_eq!(lines.len(), 89);

    let mut wrong = Vec::new();
    for (english, german) in lines {
        // The first lesson has a block of its own.
        let in_lesson = if english == "Correct." { "Stimmt." } else { german };
        if say(english) != Some([german, in_lesson]) {
            wrong.push(english.to_string());
        }
    }
    none("words of the frame that have lost their translation", &wrong);
}

#[test]
fn grade_prints_the_released_table_of_a_course() {
    // Engines of the course were corrected since then. That adds remarks, and changes no mark.
    let remark = r"the link is from an older revision of [^:]+: \d+, graded with \d+";
    let revised = regex::Regex::new(&format!("; {remark}|{remark}; ")).expect("a valid expression");

    for course in ["course/course.md", stored("course.link").trim()] {
        let table = printed(["grade", course, "course/class.csv"]);
        assert_eq!(revised.replace_all(&table, ""), stored("grades.csv"));
    }
}

#[test]
fn the_package_of_a_course_is_made_again_with_the_same_manifest() {
    let source = source(&stored("head.html"));
    let package = export::course_scorm(LABORATORY, &open(&source.markdown), &source);
    assert_eq!(manifest(&package.expect("a package")), stored("imsmanifest.xml"));
}

/// Checks `attempts.txt`, whose lines are what an attempt has room for, the step in each lesson, its
/// `suspend_data`, and the result link that the package showed when it had resumed that.
#[test]
fn every_released_attempt_is_resumed_whole() {
    let course = open(&stored("course.md"));
    let attempts = stored("attempts.txt");
    assert!(attempts.lines().count() >= 3);
    for line in attempts.lines() {
        let [name, steps, data, link] = line.split(' ').collect::<Vec<_>>()[..] else {
            panic!("expected four words: {line}");
        };
        let (state, lost) = State::resume(&course.lessons, data).expect(name);
        let shown = hand_in::read_all(link).pop().expect(name).expect(name);
        let resumed_steps = Vec::from_iter(state.lessons.iter().map(|it| it.step.to_string()));
        assert_eq!((lost, &*resumed_steps.join(",")), (0, steps), "{name}");
        assert_eq!(
            (&state.name, state.lessons.len()),
            (&shown.name, shown.lessons.len()),
            "{name}"
        );

        for (resumed, shown) in state.lessons.iter().zip(&shown.lessons) {
            // The link of a course has no titles and no words, and only the tasks that were tried.
            let records = resumed.results.records.iter();
            let tried = records.filter(|it| it.is_answered() || it.attempts > 0);
            let bare =
                |it: &Record| Record { title: String::new(), words: Vec::new(), ..it.clone() };
            assert_eq!(Vec::from_iter(tried.map(bare)), shown.records, "{name}");
            assert_eq!(resumed.results.finished, shown.finished, "{name}");
        }
    }
}
