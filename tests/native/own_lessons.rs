//! A lecturer's own lesson: its link, its files, its limits, and the command line.

use std::fs;

use interleave::lesson::export::{self, Source};
use interleave::lesson::own::{self, TEMPLATE};
use interleave::lesson::read::{BYTES_MAX, STEPS_MAX, is_lesson};
use interleave::lesson::review::review;
use interleave::lesson::{library, link};
use interleave::scenario::limits::MAX_TEXT;
use miniz_oxide::inflate::decompress_to_vec;
use serde_json::Value;

use crate::scenario_cli::{interleave_with, out};

const FALSE_CLAIM: (&str, &str) = ("fact: count leader = 1", "fact: count leader = 3");

fn line_of(text: &str, start: &str) -> usize {
    1 + text.lines().position(|line| line.starts_with(start)).expect("such a line")
}

#[test]
fn the_template_is_the_example_of_the_manual_and_has_no_problem() {
    assert!(include_str!("../../docs/guides/lessons.md").contains(TEMPLATE));
    assert_eq!(review(&own::read(TEMPLATE).expect("a lesson")), []);
}

#[test]
fn a_copy_of_every_lesson_fits_into_a_link_and_has_an_id_of_its_own() {
    for (id, text) in library::TEXTS {
        assert!(is_lesson(text) && !id.contains('.'), "{id}");
        assert_eq!(link::decode(&link::encode(text).expect(id)), Some(Ok(text.to_string())));
        assert!(own::read(text).expect(id).id.starts_with("own."));
    }
}

#[test]
fn a_published_link_still_opens() {
    let text = link::decode(include_str!("../links/lesson-1.txt"));
    let lesson = own::read(&text.expect("a link").expect("a whole one")).expect("a lesson");
    assert_eq!((&*lesson.title, lesson.steps.len()), ("Two leaders", 2));
}

#[test]
fn a_link_survives_mail_and_chats() {
    let link = format!("https://example.org/lab/{}", link::encode(TEMPLATE).expect("short"));
    let wrapped = |between: &str| {
        let lines = link.as_bytes().chunks(70).map(String::from_utf8_lossy);
        lines.collect::<Vec<_>>().join(between)
    };
    let escaped = link.replace('#', "%23").replace('/', "%2F");
    for delivered in [
        format!("Homework (see <{link}>), due on Monday."),
        format!("[the lesson]({})", link.replace('_', "\\_")),
        format!("https://example.org/out?url={escaped}&from=mail"),
        format!("{link}?utm_source=chat"),
        link.replace("--", "–").replace('A', "A\u{200b}"),
        wrapped("\r\n> > "),
        wrapped("=\r\n"),
        wrapped("%20"),
    ] {
        assert_eq!(link::decode(&delivered), Some(Ok(TEMPLATE.to_string())), "{delivered}");
    }
}

#[test]
fn a_damaged_link_says_how() {
    let link = link::encode(TEMPLATE).expect("short");
    let why = |link: &str| link::decode(link).expect("a link").expect_err("damaged");
    assert!(why(&link[..link.len() - 9]).contains("cut off"));
    assert!(why(&link.replacen("/1.", "/2.", 1)).contains("newer version"));
    let (start, end) = link.split_at(100);
    assert!(why(&format!("{start}{}", end.replacen('a', "b", 1))).contains("garbled"));

    let noise: String = (0..6_000u32)
        .map(|n| {
            format!(
                "{:08x}",
                crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(n.to_string().as_bytes())
            )
        })
        .collect();
    assert!(link::encode(&noise).expect_err("too long").contains("share it as a file"));
    for mention in [format!("{TEMPLATE}[More]({link})"), format!("interleave 1\nraft\n# {link}\n")]
    {
        assert_eq!(link::decode(&mention), None);
    }
}

#[test]
fn a_text_beyond_a_limit_is_refused_at_its_line() {
    let end = TEMPLATE.lines().count();
    let facts = format!("## A\n```stage\n{}```\n", "fact: count leader = 1\n".repeat(61));
    for (more, line, message) in [
        ("a".repeat(BYTES_MAX), 1, "at most 1 MiB"),
        (format!("```scenario\n{}\n```", "#".repeat(MAX_TEXT)), end + 2, "at most 64 KiB"),
        ("## A\n".repeat(STEPS_MAX), end + STEPS_MAX - 1, "at most 500 steps"),
        (facts, end + 3, "at most 60 lines"),
        (
            format!("## A\n```explore\ntry: A | {}heal\n```", "heal;".repeat(30)),
            end + 3,
            "30 parts",
        ),
    ] {
        let problem = own::read(&format!("{TEMPLATE}{more}")).expect_err(message);
        assert!(problem.line == line && problem.message.contains(message), "{problem}");
    }
}

#[test]
fn in_a_package_text_stays_text() {
    const TITLE: &str = "</title></script><script>x</script> & <!-- \"ü\"";
    let source = Source { markdown: TEMPLATE.replace("Two leaders", TITLE), id: None };
    let lesson = own::read(&source.markdown).expect("a lesson");
    let laboratory = r#"<head><meta charset="utf-8" /><script type="importmap"></script>"#;
    assert!(export::scorm("<h1>Not found</h1>", &lesson, &source).is_err());

    let zip = export::scorm(laboratory, &lesson, &source).expect("a package");
    let archive = rawzip::ZipArchive::from_slice(&zip).expect("a zip file");
    let files = archive.entries().map(|entry| {
        let entry = entry.expect("an entry");
        let packed = archive.get_entry(entry.wayfinder()).expect("its data");
        let bytes = decompress_to_vec(packed.data()).expect("deflate");
        assert_eq!(crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(&bytes), entry.crc32());
        String::from_utf8(bytes).expect("text")
    });
    let [manifest, page, _] = &files.collect::<Vec<_>>()[..] else { panic!("three files") };

    let manifest = resvg::usvg::roxmltree::Document::parse(manifest).expect("XML");
    let titles = manifest.descendants().filter(|node| node.has_tag_name("title"));
    assert_eq!(titles.map(|node| node.text()).collect::<Vec<_>>(), [Some(TITLE); 2]);
    assert_eq!((page.matches("<script").count(), page.matches("<!--").count()), (3, 0));
    let json = page.split("application/json\">").nth(1).and_then(|rest| rest.split('<').next());
    assert_eq!(serde_json::from_str(json.expect("the lesson")).ok(), Some(source));
}

#[test]
fn check_fails_for_errors_and_not_for_advice() {
    let check = |text: &str| {
        let output = interleave_with(&["check", "-"], text.as_bytes());
        (output.status.code(), out(&output))
    };
    let passed = "-: passed; a lesson of 2 steps\n";
    assert_eq!(check(TEMPLATE), (Some(0), passed.to_string()));

    let line = line_of(TEMPLATE, "```exercise");
    let advice = format!("-: line {line}: advice: give the exercise a `hint`\n{passed}");
    assert_eq!(check(&TEMPLATE.replace("hint:", "# hint:")), (Some(0), advice));

    for (change, start) in
        [(FALSE_CLAIM, "fact"), (("run to", "runs"), "run to"), (("seed 1", "sed 1"), "seed")]
    {
        let (code, text) = check(&TEMPLATE.replace(change.0, change.1));
        assert_eq!(code, Some(1));
        assert!(text.starts_with(&format!("-: line {}: ", line_of(TEMPLATE, start))), "{text}");
    }
}

#[test]
fn check_finds_the_lessons_of_a_folder() {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/own-lessons");
    fs::create_dir_all(folder).expect("a folder");
    for (name, text) in [
        ("README.md", TEMPLATE),
        ("notes.md", "---\ntitle: Notes\n---\nNo lesson.\n"),
        ("one.md", TEMPLATE),
        ("two.md", &TEMPLATE.replace(FALSE_CLAIM.0, FALSE_CLAIM.1)),
    ] {
        fs::write(format!("{folder}/{name}"), text).expect("a file");
    }
    assert!(
        out(&interleave_with(&["check", folder], b"")).ends_with("2 lessons, 1 with failures\n")
    );
    let json = out(&interleave_with(&["check", folder, "--json"], b""));
    let reports: Vec<Value> = serde_json::from_str(&json).expect("JSON");
    assert_eq!(reports.iter().map(|report| &report["passed"]).collect::<Vec<_>>(), [true, false]);
    assert!(reports[1]["failures"][0].as_str().is_some_and(|it| it.contains("count leader = 3")));
}

#[test]
fn link_packs_a_lesson_and_unpacks_it() {
    let link = out(&interleave_with(&["link", "-"], TEMPLATE.as_bytes()));
    assert!(link.starts_with("#/l/1."), "{link}");
    for command in ["link", "open"] {
        assert_eq!(out(&interleave_with(&[command, link.trim()], b"")), TEMPLATE);
    }
    let wrong = TEMPLATE.replace(FALSE_CLAIM.0, FALSE_CLAIM.1);
    let refused = interleave_with(&["link", "-"], wrong.as_bytes());
    assert_eq!((refused.status.code(), out(&refused)), (Some(2), String::new()));
}
