//! Code as a part of the text and of the link.

use interleave::scenario::{Document, link, parse_full};

use super::{read, text};

/// Code that looks like everything else that a scenario can hold.
const AWKWARD: &str =
    "const a = `\nuntil 1s\n# no comment\n  > “x”  \n\n```\n| raft\n\tsay \"\u{200b}\n";

#[test]
fn code_stays_as_written_in_every_form_of_the_text() {
    let code = format!("{AWKWARD}{}\n", "x".repeat(500));
    let text = text("own_echo; until 2s", &code);
    let scenario = read(&text);
    let opened = link::open(&link::encode(&scenario, &text, None).unwrap()).unwrap();
    let forms = [
        scenario.to_text(),
        scenario.document.tidy().to_string(),
        opened.document.to_string(),
        text.replace('\n', "\r\n"),
        text.lines().map(|line| format!(">   {line}\n")).collect(),
    ];
    for form in forms {
        assert_eq!(read(&form).setup.code(), Some(&*code), "{form}");
        assert_eq!(read(&form).until, 2_000_000);
    }
}

#[test]
fn two_versions_share_lines_and_can_be_replaced_one_by_one() {
    let codes = |text: &str| {
        Vec::from_iter(read(text).lanes().map(|it| it.setup.code().unwrap().replace('\n', "")))
    };
    let text = "interleave 1\nown_echo\nbeside own_echo\n| a\nfirst | b\nsecond | c\n| d\n";
    assert_eq!(codes(text), ["abd", "acd"]);
    assert_eq!(codes(&read(text).to_text()), ["abd", "acd"]);
    let replaced = |lane| codes(&Document::parse(text).with_code("x\ny", lane).to_string());
    assert_eq!(
        [Some(0), Some(1), None].map(replaced),
        [["xy", "acd"], ["abd", "xy"], ["xy", "xy"]]
    );
}

#[test]
fn code_that_nothing_would_run_is_an_error() {
    for (lines, expected) in [
        ("raft\n| a", "line 3, column 1: `raft` runs no code; expected `own_echo`"),
        ("own_kv\nbeside raft\nsecond | a", "line 4, column 1: `raft` runs no code"),
        ("own_echo\nfirst | a", "line 3, column 1: `first` refers to one of two runs"),
        ("own_echo\nconst a = 1;", "a line of code begins with `|`"),
        ("own_echo\n| a\u{202e}", "line 3, column 4: an invisible character"),
    ] {
        let errors = parse_full(&format!("interleave 1\n{lines}\n")).err().expect(lines);
        assert!(errors[0].to_string().contains(expected), "{}", errors[0]);
    }
}

#[test]
fn an_action_on_a_type_that_the_code_lacks_has_a_warning() {
    let warnings = |kind: &str| {
        let lines = format!("own_echo; from 0s to 1s drop n1 > n2 {kind}");
        read(&text(&lines, "node.on('gossip', () => {});")).warnings()
    };
    assert_eq!(warnings("gosip"), ["the code has no type of message `gosip`."]);
    assert_eq!(["gossip", "gossip_ok", "message"].map(warnings).concat(), [""; 0]);
}
