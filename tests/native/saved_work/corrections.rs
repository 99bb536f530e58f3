//! A lecturer corrects a lesson that students already have.

use std::rc::Rc;

use interleave::check::turns::finish;
use interleave::lesson::course::{self, Course};
use interleave::lesson::gradebook::Gradebook;
use interleave::lesson::inbox::Delivery;
use interleave::lesson::sharing::{self, StudentCopy};
use interleave::lesson::suspend::State;
use interleave::lesson::{FullLesson, hand_in, library, own};
use interleave::player::storage::Document;

use super::{Browser, LESSON, edited, lesson};
use crate::homework::{perfect, rewritten};

const CHOICES: &str = "choice: They keep their leader | all.current_term = 1
choice: They start an election | all.current_term > 1
why not: Their timeouts are longer than the pause.
";

/// Edits that leave both tasks as they are.
const WORDING: [(&str, &str); 13] = [
    ("have elected", "have chosen"),
    ("minutes: 3", "minutes: 4"),
    ("title: Two leaders", "title: Split brain"),
    ("## One leader", "## A pause"),
    ("## A second one", "## Between\nText.\n\n## Another one"),
    ("the followers do", "the other servers do"),
    ("keep their leader", "keep the leader"),
    (
        CHOICES,
        "choice: They start an election | all.current_term > 1\nchoice: They wait | all.current_term = 1\n",
    ),
    ("Get two leaders", "Make two leaders"),
    ("try: Wait a second |", "try: wait a second |"),
    ("seed 1", "seed 1 # a calm run\ntitle \"A pause\"\nsay 1s \"It pauses.\""),
    ("done when: count leader = 2", "done when:  count leader = 2  # at once"),
    ("hint: The old", "hint: Think.\nhint: The old"),
];

/// Edits that change a task, each with the steps that open again.
const SUBSTANCE: [(&str, &str, &[usize]); 9] = [
    ("seed 1", "seed 2", &[0, 1]),
    ("done when: count leader = 2", "done when: count leader > 1", &[1]),
    ("hint: The old", "without: pause\nhint: The old", &[1]),
    ("wait 1s", "wait 2s", &[1]),
    ("all.current_term = 1", "all.current_term < 2", &[0]),
    (
        CHOICES,
        "choice: They keep their leader | all.current_term > 1\n\
         choice: They start an election | all.current_term = 1\n",
        &[0],
    ),
    // The same, and one or both labels are corrected too.
    (
        CHOICES,
        "choice: They keep it | all.current_term > 1\nchoice: They start an election | all.current_term = 1\n",
        &[0],
    ),
    (
        CHOICES,
        "choice: They start an election | all.current_term = 1\nchoice: They keep it | all.current_term > 1\n",
        &[0],
    ),
    (
        CHOICES,
        "choice: They keep it | all.current_term > 1\nchoice: They elect | all.current_term = 1\n",
        &[0],
    ),
];

/// What the author keeps and what students get when the editor shares a draft.
fn share(draft: &mut Document) -> (String, StudentCopy) {
    let copy = StudentCopy::of(&draft.identified());
    *draft = draft.shared();
    (draft.identified(), copy)
}

fn grade(lessons: &[Rc<FullLesson>], links: &[String]) -> Vec<(Option<usize>, String)> {
    let mut book = Gradebook::new(lessons).expect("tasks");
    links.iter().for_each(|link| book.receive(Delivery::of_link(link.clone())));
    while book.step() {}
    (0..links.len()).map(|row| (book.rows()[row].score(), book.remark(row))).collect()
}

fn link(lesson: &FullLesson, name: &str) -> String {
    hand_in::of_lesson(lesson, &perfect(lesson, name)).expect("a link")
}

/// The two versions as students get them and the newest file, by the editor and by the command line.
fn both_ways(old: &str, new: &str) -> [(StudentCopy, StudentCopy, String); 2] {
    let (mut draft, corrected) = (Document::copied(LESSON, 7), edited(LESSON, old, new));
    let (_, first) = share(&mut draft);
    let (file, second) = share(&mut draft.edited(&corrected));
    [(first, second, file), (StudentCopy::of(LESSON), StudentCopy::of(&corrected), corrected)]
}

#[test]
fn a_correction_of_wording_keeps_saved_results_and_hand_ins() {
    for (old, new) in WORDING {
        for (first, second, file) in both_ways(old, new) {
            assert_eq!(second.warnings(), [""; 0], "{new}");
            let (browser, first, second) =
                (Browser::default(), lesson(&first.text), lesson(&second.text));
            browser.solve(&first);
            let (results, reopened) = browser.visit(&second);
            assert_eq!((results.score(), results.finished, reopened), (2, true, vec![]), "{new}");

            let carried = hand_in::of_lesson(&second, &results).expect("a link");
            let rows = grade(&[lesson(&file)], &[link(&first, "Bo"), link(&second, "Cy"), carried]);
            assert_eq!(rows, vec![(Some(2), String::new()); 3], "{new}");
        }
    }
}

#[test]
fn a_file_without_an_id_can_be_corrected_outside_the_editor() {
    let unrelated =
        Document::opened(&LESSON.replace("Two leaders", "B").replace("seed 1", "seed 3"), 1);
    let mut draft = Document::opened(LESSON, 2).after(std::slice::from_ref(&unrelated));
    let first = lesson(&share(&mut draft).1.text);
    let corrected = edited(&edited(LESSON, "the followers do", "they do"), "wait 1s", "wait 2s");

    let (blank, drafts) = (Document::blank(false, 3), [unrelated.clone(), draft.clone()]);
    for (mut opened, changed) in [
        (Document::opened(&corrected, 4).after(&drafts), vec!["A second one"]),
        // Another computer knows nothing of the first version.
        (Document::opened(&corrected, 4).after(&[]), vec![]),
    ] {
        let (file, second) = share(&mut opened);
        assert_eq!(second.changed, changed);
        let browser = Browser::default();
        browser.solve(&first);
        let (results, reopened) = browser.visit(&lesson(&second.text));
        assert_eq!((results.score(), reopened), (1, vec![1]));
        assert_eq!(grade(&[lesson(&file)], &[link(&first, "")])[0].0, Some(1));
    }

    let reworded = [WORDING[2], WORDING[5], WORDING[6]];
    let reworded =
        reworded.iter().fold(LESSON.into(), |text: String, it| edited(&text, it.0, it.1));
    let pasted = [&draft, &unrelated, &blank].map(|present| present.pasted(&reworded, &drafts, 4));
    for opened in pasted.into_iter().chain([Document::opened(&reworded, 4).after(&drafts)]) {
        let (file, _) = share(&mut opened.clone());
        assert_eq!(lesson(&file).id, first.id);
        assert_eq!(grade(&[lesson(&file)], &[link(&first, "")])[0].0, Some(2));

        // A task is changed in the editor before the opened file is shared.
        let (file, copy) = share(&mut opened.edited(&edited(&reworded, "wait 1s", "wait 2s")));
        assert_eq!(copy.changed, ["A second one"]);
        assert_eq!(grade(&[lesson(&file)], &[link(&first, "")])[0].0, Some(1));
    }
}

/// Shares a draft as the editor does, and returns the tasks that it names. `drafts` has the latest first.
fn share_among(drafts: &mut Vec<Document>, draft: Document) -> Vec<String> {
    let now = drafts.iter().map(|it| it.synced_at + 1).max().unwrap_or(1);
    let mut draft = draft.synced(drafts, now);
    let (_, copy) = share(&mut draft);
    drafts.retain(|it| it.begun != draft.begun);
    drafts.insert(0, draft);
    copy.changed
}

#[test]
fn a_task_is_compared_with_the_version_that_any_draft_has_shared_last() {
    let (harder, renamed) =
        (edited(LESSON, "wait 1s", "wait 2s"), edited(LESSON, WORDING[2].0, WORDING[2].1));
    let mut drafts = Vec::new();
    assert_eq!(share_among(&mut drafts, Document::opened(LESSON, 1)), [""; 0]);
    let (first, second) = (drafts[0].clone(), Document::opened(&harder, 2).after(&drafts));
    assert_eq!(share_among(&mut drafts, second), ["A second one"]);

    let ways_back = [
        Document::opened(&renamed, 3).after(&drafts),
        Document::blank(false, 3).pasted(&renamed, &drafts, 3),
        drafts[0].pasted(LESSON, &drafts, 3),
        // The first draft is chosen from the list, or is still open in another tab.
        first.edited(&renamed),
        first,
    ];
    for back in ways_back {
        let mut drafts = drafts.clone();
        assert_eq!(share_among(&mut drafts, back), ["A second one"]);
        // The next correction of wording opens nothing, whichever draft was opened last.
        let reworded = drafts[0].edited(&edited(&drafts[0].text, WORDING[5].0, WORDING[5].1));
        drafts.reverse();
        assert_eq!(share_among(&mut drafts, reworded), [""; 0]);
        let rows = grade(&[lesson(&drafts[0].identified())], &[link(&lesson(&harder), "")]);
        assert_eq!(rows[0].0, Some(1));
    }
}

#[test]
fn an_older_version_with_a_new_title_continues_its_lesson_in_whichever_way_it_arrives() {
    type Way = fn(&str, &[Document], u64) -> Document;
    let opened: Way = |text, drafts, now| Document::opened(text, now).after(drafts);
    let pasted: Way = |text, drafts, now| drafts[0].pasted(text, drafts, now);
    let typed: Way = |text, drafts, _| drafts[0].edited(text);
    let in_course = format!("---\ncourse: Term\n---\n\n````lesson\n{LESSON}````\n");
    let with_id = share(&mut Document::copied(LESSON, 1)).0;

    for text in [LESSON, &in_course, &with_id] {
        let harder = edited(text, "wait 1s", "wait 2s");
        let renamed = edited(text, WORDING[2].0, WORDING[2].1);
        for (second, third) in
            [opened, pasted, typed].iter().flat_map(|it| [(it, opened), (it, pasted), (it, typed)])
        {
            let mut drafts = Vec::new();
            share_among(&mut drafts, Document::opened(text, 1));
            let ids = sharing::ids_in(&drafts[0].identified());
            for (way, text, now) in [(*second, &harder, 2), (third, &renamed, 3)] {
                let draft = way(text, &drafts, now);
                assert_eq!(share_among(&mut drafts, draft), ["A second one"], "{text}");
                assert_eq!(sharing::ids_in(&drafts[0].identified()), ids, "{text}");
            }
        }
    }
}

#[test]
fn a_draft_that_two_tabs_share_in_turn_names_the_task_that_differs() {
    let (draft, mut drafts) = (Document::copied(LESSON, 1), Vec::new());
    assert_eq!(share_among(&mut drafts, draft.clone()), [""; 0]);
    let other_tab = draft.edited(&edited(LESSON, "wait 1s", "wait 2s"));
    assert_eq!(share_among(&mut drafts, other_tab), ["A second one"]);
}

#[test]
fn a_pasted_text_corrects_the_draft_that_has_its_title() {
    let twin = edited(LESSON, "Two leaders", "Group B");
    let mut drafts = [Document::copied(&twin, 2), Document::opened(LESSON, 1)];
    let [_, id] = drafts.each_mut().map(|draft| lesson(&share(draft).0).id.clone());
    let pasted = drafts[0].pasted(&edited(LESSON, WORDING[5].0, WORDING[5].1), &drafts, 3);
    assert_eq!((&lesson(&pasted.identified()).id, pasted.former()), (&id, None));
}

#[test]
fn tasks_keep_their_results_in_another_order() {
    let timed = edited(LESSON, "```exercise", "```stage\nat: 1.2s\n```\n\n```exercise");
    let (head, steps) = timed.split_once("## One leader").expect("a step");
    let (first, second) = steps.split_once("## A second one").expect("a step");
    let swapped = lesson(&format!("{head}## A second one{second}\n## One leader{first}"));
    let browser = Browser::default();
    browser.solve(&lesson(LESSON));
    assert_eq!(browser.visit(&swapped).0.score(), 2);
    assert_eq!(grade(&[swapped], &[link(&lesson(LESSON), "")]), [(Some(2), String::new())]);
}

#[test]
fn only_a_changed_task_opens_again_and_the_editor_names_it() {
    for (old, new, steps) in SUBSTANCE {
        let [(first, second, file), _] = both_ways(old, new);
        let titles = Vec::from_iter(steps.iter().map(|step| ["One leader", "A second one"][*step]));
        assert_eq!(second.changed, titles, "{new}");

        let (browser, first, second) =
            (Browser::default(), lesson(&first.text), lesson(&second.text));
        browser.solve(&first);
        let (results, reopened) = browser.visit(&second);
        assert_eq!((results.answered(), &*reopened), (2 - steps.len(), steps), "{new}");
        assert_eq!(browser.visit(&first).0.score(), 2, "{new}");

        let (score, remark) = grade(&[lesson(&file)], &[link(&first, "")]).remove(0);
        assert_eq!(score, Some(2 - steps.len()), "{new}");
        assert!(
            titles.iter().all(|it| remark.contains(&format!("“{it}” has changed"))),
            "{remark}"
        );
    }
}

#[test]
fn a_wrong_answer_stays_wrong_when_the_choices_are_reworded_and_reordered() {
    let (old, new) = WORDING[7];
    let (first, second) = (lesson(LESSON), lesson(&edited(LESSON, old, new)));
    let mut results = perfect(&first, "");
    results.records[0].answer = Some(1);
    let handed_in = hand_in::of_lesson(&first, &results).expect("a link");
    assert_eq!(grade(&[second], &[handed_in])[0].0, Some(1));
}

#[test]
fn results_of_a_release_follow_a_correction_in_the_editor() {
    let text = include_str!("../../releases/homework/lesson.md");
    let corrected =
        WORDING[2..7].iter().fold(text.to_string(), |text, (old, new)| edited(&text, old, new));

    // The lecturer's browser has the draft, or she opens the file.
    let stored = Browser::released("homework/storage.json").tab().all_documents().remove(0);
    for draft in [stored, Document::opened(text, 1)] {
        let (file, copy) = share(&mut draft.edited(&corrected));
        let (results, reopened) =
            Browser::released("homework/storage.json").visit(&lesson(&copy.text));
        assert_eq!((results.score(), results.answered(), reopened), (1, 2, vec![]));

        let handed_in = include_str!("../../releases/homework/hand-ins.txt").to_string();
        let handed_in = [handed_in];
        assert_eq!(grade(&[lesson(&file)], &handed_in), grade(&[lesson(text)], &handed_in));
    }
}

fn course(text: &str) -> Course {
    course::read(text, library::TEXTS).unwrap_or_else(|errors| panic!("{}", errors[0]))
}

#[test]
fn a_course_keeps_its_results_through_new_titles_and_corrections() {
    let other = LESSON.replace("Two leaders", "Again").replace("seed 1", "seed 3");
    let text =
        format!("---\ncourse: Term\n---\n\n````lesson\n{LESSON}````\n\n````lesson\n{other}````\n");
    let corrected = [("course: Term", "course: Spring"), WORDING[2], WORDING[5], WORDING[7]];
    let corrected = corrected.iter().fold(text.clone(), |text, (old, new)| edited(&text, old, new));

    let (file, copy) = share(&mut Document::opened(&text, 1).edited(&corrected));
    for (file, students, is_released) in
        [(&file, &copy.text, true), (&corrected, &corrected, false)]
    {
        let (browser, first, second) = (Browser::default(), course(&text), course(students));
        let results = Vec::from_iter(first.lessons.iter().map(|lesson| browser.solve(lesson)));
        let carried = Vec::from_iter(second.lessons.iter().map(|lesson| browser.visit(lesson).0));
        assert!(carried.iter().all(|results| results.finished && results.score() == 2));

        let mut early = hand_in::of_course(&first, "Bo", &results).expect("a link");
        if is_released {
            // Its records had seven fields.
            early = rewritten(&early, |json| {
                let lessons = json["lessons"].as_array_mut().expect("lessons").iter_mut();
                let records = lessons.flat_map(|it| it[3].as_array_mut().expect("records"));
                records.for_each(|record| record.as_array_mut().expect("fields").truncate(7));
            });
        }
        let late = hand_in::of_course(&second, "Cy", &carried).expect("a link");
        assert_eq!(grade(&course(file).lessons, &[early, late]), vec![(Some(4), String::new()); 2]);
    }
}

#[test]
fn a_scorm_attempt_follows_a_corrected_package() {
    let (mut draft, mut text) = (Document::copied(LESSON, 1), LESSON.to_string());
    let first = lesson(&share(&mut draft).1.text);
    let mut attempt = State::new(std::slice::from_ref(&first));
    attempt.update(0, &perfect(&first, ""));
    let (data, _) = attempt.suspend().expect("room");

    for (old, new) in &WORDING[2..7] {
        text = edited(&text, old, new);
        draft = draft.edited(&text);
        let next = lesson(&share(&mut draft).1.text);
        let (mut resumed, lost) = State::resume(&[next], &data).expect("an attempt");
        finish(resumed.lessons[0].replay());
        assert_eq!((resumed.score(), lost), (Some(100), 0), "{new}");
    }
}

#[test]
fn new_lessons_and_rewritten_files_are_not_taken_for_corrections() {
    let (file, first) = share(&mut Document::copied(LESSON, 1));
    let twin = share(&mut Document::copied(&LESSON.replace("Two leaders", "Twin"), 2)).1;
    let rewritten = file.replace("Two leaders", "Next week").replace("seed 1", "seed 3");
    let rewritten = share(&mut Document::opened(&file, 3).edited(&rewritten)).1;

    let browser = Browser::default();
    let first = lesson(&first.text);
    browser.solve(&first);
    for other in [&twin, &rewritten] {
        let (results, reopened) = browser.visit(&lesson(&other.text));
        assert_eq!((results.answered(), results.finished, reopened), (0, false, vec![]));
    }
    let (score, remark) = grade(&[lesson(&rewritten.text)], &[link(&first, "")]).remove(0);
    assert!(score.is_none() && remark.contains("another lesson"), "{remark}");
}

#[test]
fn two_lessons_that_repeat_one_task_and_their_headings_stay_apart() {
    let other = edited(&edited(LESSON, "Two leaders", "Friday"), "wait 1s", "wait 2s");
    let mut draft = Document::opened(LESSON, 1);
    let first = share(&mut draft).1.text;
    let apart = share(&mut Document::opened(&other, 1)).1;
    let after = share(&mut Document::opened(&other, 2).after(std::slice::from_ref(&draft))).1;
    assert_eq!(after.warnings(), [""; 0]);

    for (first, second) in [(LESSON, &other), (&first, &apart.text), (&first, &after.text)] {
        let (browser, first, second) = (Browser::default(), lesson(first), lesson(second));
        browser.solve(&first);
        let (results, reopened) = browser.visit(&second);
        assert_eq!((results.answered(), reopened), (0, vec![]));
        browser.tab().delete_work(&second);
        assert_eq!(browser.visit(&first).0.score(), 2);
        let (score, remark) = grade(&[second], &[link(&first, "")]).remove(0);
        assert!(score.is_none() && remark.contains("another lesson"), "{remark}");
    }
}

#[test]
fn a_file_does_not_take_the_id_of_a_lesson_that_was_begun_in_the_editor() {
    let first = lesson(&share(&mut Document::copied(LESSON, 1)).1.text);
    let mut twin = Document::copied(&edited(LESSON, "Two leaders", "Twin"), 2);
    share(&mut twin);
    let mut corrected =
        Document::opened(&edited(LESSON, "Two leaders", "Split brain"), 3).after(&[twin]);

    let browser = Browser::default();
    browser.solve(&first);
    assert_eq!(browser.visit(&lesson(&share(&mut corrected).1.text)).0.score(), 2);
}

#[test]
fn a_renamed_lesson_can_become_a_separate_one() {
    for mut draft in [Document::copied(LESSON, 1), Document::opened(LESSON, 1)] {
        let (file, first) = share(&mut draft);
        let renamed = draft.edited(&edited(&file, "Two leaders", "Next week"));
        let former = renamed.former().expect("another title");
        assert_eq!((former.identified(), &*former.text), (file, LESSON));
        let mut separate = renamed.separated();
        assert_eq!(separate.former(), None);

        let browser = Browser::default();
        browser.solve(&lesson(&first.text));
        assert_eq!(browser.visit(&lesson(&share(&mut separate).1.text)).0.answered(), 0);

        let mut changed = separate.edited(&edited(&separate.text, "wait 1s", "wait 2s"));
        let handed_in = link(&lesson(&share(&mut changed).1.text), "");
        assert_eq!(grade(&[lesson(&first.text)], &[handed_in])[0].0, None);
    }
}

#[test]
fn a_course_names_a_changed_task_and_keeps_the_comments_of_its_head_back() {
    let head = "---\n# Not for students\ncourse: Term\n<!-- Nor this -->\n---";
    let text = format!("{head}\n\n````lesson\n{LESSON}````\n");
    let copy = StudentCopy::of(&text).text;
    assert!(copy.starts_with("---\ncourse: Term\n---\n"), "{copy}");

    let first = course(&copy);
    let handed_in = hand_in::of_course(&first, "", &[perfect(&first.lessons[0], "")]);
    let changed = course(&edited(&text, "wait 1s", "wait 2s"));
    let (score, remark) = grade(&changed.lessons, &[handed_in.expect("a link")]).remove(0);
    assert!(score == Some(1) && remark.starts_with("“A second one” has changed"), "{remark}");
}

/// Files and results store these, so they must never change.
#[test]
fn the_keys_of_tasks_stay_the_same() {
    let version = lesson(LESSON).version();
    assert_eq!(version.to_string(), "16a8fd6003b4ac7d 0:cec493c617:7f104038:39f8751b 1:6c366d04bd");
    assert_eq!(version.to_string().parse(), Ok(version));
    for line in ["shared: 2", "id: week 1", "id: a.b"] {
        let error = own::read_full(&edited(LESSON, "minutes: 3", line)).expect_err(line);
        assert_eq!(error.line, 7);
    }
}
