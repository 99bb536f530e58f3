//! What the address may ask for: one table for the parser and its complaints.

use interleave::player::query::{Controls, Query, language};

/// What the address means, if nothing in it is wrong.
fn fine(query: &str) -> Query {
    let (asked, wrong) = Query::parse(query);
    assert!(wrong.is_empty(), "{query}: {wrong:?}");
    asked
}

/// What is wrong with the address, and what it means all the same.
fn wrong(query: &str) -> (Query, Vec<String>) {
    let (asked, wrong) = Query::parse(query);
    assert!(!wrong.is_empty(), "{query}");
    (asked, wrong)
}

#[test]
fn nothing_asked_is_the_whole_page() {
    let asked = fine("");
    assert_eq!(asked, fine("?"));
    assert_eq!((asked.embed, asked.theme, asked.controls), (false, "auto", Controls::Full));
    assert!(asked.edit && asked.links && asked.keys && !asked.api && !asked.looped);
    assert!(asked.shows("state", true) && !asked.shows("state", false));
    assert_eq!(asked.lang, "en");
}

#[test]
fn a_frame_has_less_of_everything_unless_it_asks() {
    assert_eq!(fine("?embed=1").controls, Controls::Min);
    assert_eq!(fine("?embed").controls, Controls::Min);
    assert_eq!(fine("?embed=1&controls=full").controls, Controls::Full);
    assert_eq!(fine("?embed=1&controls=none").controls, Controls::None);
    let asked = fine("?embed=1&panels=log%2Cstate,,nonsense");
    assert!(asked.shows("log", false) && asked.shows("state", false));
    assert!(!asked.shows("timeline", true));
}

#[test]
fn an_author_chooses_what_to_try() {
    let tries = |query| fine(query).tries;
    let pair = |name: &str, action: &str| (name.to_string(), action.to_string());
    assert_eq!(tries("?try=heal"), [pair("heal", "heal")]);
    assert_eq!(
        tries("?try=Crash+the+leader:+crash+leader%3B+c1+put+x+1;;restart%20all"),
        [pair("Crash the leader", "crash leader"), pair("c1 put x 1", "c1 put x 1")]
    );
    assert_eq!(tries("?try=;"), []);
    assert_eq!(
        tries("?try=Bob's: B> SELECT 'a; b'; A> SELECT ': ;';"),
        [pair("Bob's", "B> SELECT 'a; b'"), pair("A> SELECT ': ;'", "A> SELECT ': ;'")]
    );
    for sql in [r"A> SELECT 'it\'s; ok'", r"A> SELECT 'C:\'"] {
        let both = fine(&format!("?try=One: {sql}; Bob's turn: B> END")).tries;
        assert_eq!(both, [pair("One", sql), pair("Bob's turn", "B> END")]);
    }
    assert_eq!(fine("?poster=1.2s").poster.as_deref(), Some("1.2s"));
}

#[test]
fn autoplay_keeps_a_pause_control() {
    for query in ["?controls=none", "?embed=1&controls=none&autoplay=1"] {
        let (asked, said) = wrong(query);
        assert_eq!(asked.controls, Controls::Min);
        assert!(said[0].contains("autoplay=0"), "{said:?}");
    }
    assert_eq!(fine("?controls=none&autoplay=0").controls, Controls::None);
}

#[test]
fn a_bad_value_is_reported_and_the_default_applies() {
    let (asked, said) = wrong("?theme=blue&speed=9999&embed=yes&keys=on");
    assert_eq!(asked, fine(""));
    assert_eq!(said.len(), 4);
    assert!(said[0].contains("`theme=blue`") && said[0].contains("auto, light, dark"));
    assert!(said[0].ends_with("Using the default: auto."), "{}", said[0]);
    for query in ["?speed=-1", "?speed=1e3", "?speed=0", "?speed=NaN", "?loop=2", "?motion=%zz"] {
        wrong(query);
    }
    let (_, said) = wrong(&format!("?theme={}", "%F0%9F%90%9B".repeat(1_000)));
    assert!(said[0].chars().count() < 200, "{}", said[0]);
}

#[test]
fn unknown_parameters_are_ignored() {
    let odd = "?&&=&=1&utm_source=x&bare&fbclid=%&theme=dark&a=b=c&%=%&theme&speed=&EMBED=7";
    let asked = fine(odd);
    assert_eq!((asked.theme, asked.speed, asked.embed), ("dark", None, false));
    assert_eq!(fine("?speed=0.25").speed, Some(0.25));
    assert_eq!(fine("?theme=light&theme=dark").theme, "dark");
}

#[test]
fn an_unknown_language_silently_falls_back_to_english() {
    for (asked, spoken) in [
        ("en-GB", "en-GB"),
        ("EN", "EN"),
        ("de-CH", "en"),
        ("", "en"),
        ("en-", "en"),
        ("en\"><script>", "en"),
        ("english", "en"),
    ] {
        assert_eq!(language(asked), spoken);
    }
    assert_eq!(fine("?lang=de").lang, "en");
    assert_eq!(fine("?lang=en-US").lang, "en-US");
}
