//! Drafts, code, designs and long scenarios.

use interleave::player::storage::{Document, Keeper, Kind, Place, Setting, is_rewrite};

use super::{Browser, LESSON, edited};

fn texts(browser: &Browser, kind: &Kind) -> Vec<String> {
    browser.tab().documents(kind).into_iter().map(|document| document.text).collect()
}

#[test]
fn reloading_an_old_tab_keeps_the_newer_text_of_another() {
    let (browser, old) = (Browser::default(), Document::opened(LESSON, 1));
    browser.tab().save(&old, None);
    let new = old.edited(&edited(LESSON, "Three servers", "Three machines"));
    browser.tab().save(&new, Some(&old));
    assert_eq!(texts(&browser, &Kind::Lesson), [&*new.text]);

    browser.tab().restore(&old);
    assert_eq!(texts(&browser, &Kind::Lesson), [&*new.text, LESSON]);
}

#[test]
fn no_number_of_documents_removes_an_older_one() {
    let (browser, code) = (Browser::default(), Kind::Code("own_echo".into()));
    let mut tab = browser.tab();
    for number in 0..70 {
        let text = format!("text {number}");
        tab.save(&Document::opened(&text, number), None);
        tab.save(&Document::new(code.clone(), "Echo", &text), None);
        tab.save_design("Shop", &text, "");
        tab.save_script(&format!("#/{number}"), Some(&text), None);
        assert_eq!(u64::from(tab.save_scenario("Long", &text, None)), number + 1);
    }
    for kind in [Kind::Lesson, code, Kind::Design, Kind::Script, Kind::Scenario] {
        assert_eq!(texts(&browser, &kind).len(), 70, "{kind:?}");
    }
    assert_eq!(
        browser.tab().text_at(&Kind::Scenario, &Place::Number(1)).as_deref(),
        Some("text 0")
    );
}

#[test]
fn two_tabs_that_edit_one_long_scenario_get_two_numbers() {
    let browser = Browser::default();
    assert_eq!(browser.tab().save_scenario("Long", "a", None), 1);
    assert_eq!(browser.tab().save_scenario("Long", "ab", Some("a")), 1);
    assert_eq!(browser.tab().save_scenario("Long", "ac", Some("a")), 2);
    assert_eq!(texts(&browser, &Kind::Scenario), ["ac", "ab"]);
}

#[test]
fn a_refused_edit_is_offered_as_a_file_until_there_is_room() {
    let (browser, saved) = (Browser::default(), Document::opened(LESSON, 1));
    let (mut tab, other) = (browser.tab(), Document::new(Kind::Design, "Shop", "design"));
    tab.save(&saved, None);
    tab.save(&other, None);

    browser.fill(true);
    let first = saved.edited(&format!("{LESSON}More."));
    let second = first.edited(&format!("{LESSON}More text."));
    tab.save(&first, Some(&saved));
    tab.save(&second, Some(&first));
    let [file] = &tab.unsaved()[..] else { panic!("{:?}", tab.unsaved()) };
    assert!(file.name == "two-leaders.md" && file.text.ends_with("More text."), "{file:?}");
    assert_eq!(tab.documents(&Kind::Lesson).len(), 1);
    assert_eq!(texts(&browser, &Kind::Lesson), [LESSON]);

    browser.fill(false);
    tab.delete(&other);
    assert_eq!(tab.unsaved(), []);
    assert_eq!(texts(&browser, &Kind::Lesson), [&*second.text]);
}

#[test]
fn only_work_asks_for_persistent_storage_or_gets_a_notice() {
    let browser = Browser::default();
    let mut tab = browser.tab();
    tab.set(Setting::Theme, "dark");
    assert_eq!(browser.0.requests_to_persist.get(), 0);
    (0..2).for_each(|begun| tab.save(&Document::opened(LESSON, begun), None));
    assert_eq!(browser.0.requests_to_persist.get(), 1);

    browser.fill(true);
    tab.set(Setting::Details, "1");
    assert_eq!((tab.setting(Setting::Details).as_deref(), tab.unsaved()), (Some("1"), vec![]));
}

#[test]
fn students_of_a_platform_have_their_own_code() {
    let browser = Browser::released("course/platform-storage.json");
    let code = Kind::Code("own_unique_ids".into());
    let of = |learner: &str| Keeper::new(Box::new(browser.clone()), Some(learner.into()));
    of("b.smith").save(&Document::new(code.clone(), "Count on", "// Bob"), None);
    for (keeper, expected) in [
        (of("alice"), &["// An idea of Alice"][..]),
        (of("b.smith"), &["// Bob"]),
        (browser.tab(), &[]),
    ] {
        let found = keeper.documents(&code);
        assert_eq!(Vec::from_iter(found.iter().map(|it| &it.text)), expected);
    }
}

#[test]
fn a_released_draft_opens_from_a_full_storage_and_an_edit_replaces_it_alone() {
    let (browser, code) =
        (Browser::released("code/storage.json"), Kind::Code("own_unique_ids".into()));
    browser.fill(true);
    assert_eq!(texts(&browser, &code), ["// A draft beside the failure", "// An earlier draft"]);

    browser.fill(false);
    let old = browser.tab().documents(&code).remove(0);
    browser.tab().save(&Document { text: "// Edited".into(), ..old.clone() }, Some(&old));
    assert_eq!(texts(&browser, &code), ["// Edited", "// An earlier draft"]);
}

#[test]
fn typing_is_no_rewrite_but_pasting_another_text_is() {
    assert!(is_rewrite(LESSON, "x") && is_rewrite("a\nb\nc\n", "d\ne\nf\n"));
    assert!(!is_rewrite("a", "ab") && !is_rewrite("a\nb", "ab"));
    assert!(!is_rewrite(LESSON, &LESSON.replace("hint:", "tip:")));
}
