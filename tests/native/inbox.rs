//! Files with hand-ins, as platforms and mail programs write them. Every student gets a row.
//!
//! The files of `tests/data/hand_ins` are written by other programs' libraries; see its `make.py`.

use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Output};
use std::rc::Rc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use interleave::lesson::gradebook::Gradebook;
use interleave::lesson::inbox::{self, FILE_MAX};
use interleave::lesson::results::Results;
use interleave::lesson::{FullLesson, hand_in, own};
use interleave::sim::rng::Rng;
use miniz_oxide::deflate::compress_to_vec;
use rawzip::{CompressionMethod, DataDescriptorOutput, ZipArchiveWriter};
use serde_json::json;

use crate::scenario_cli::interleave_with;

/// A student's identity, and the score or some words of the reason why there is none.
type Expected<'a> = (&'a str, Result<usize, &'a str>);

const NO_LINK: Result<usize, &str> = Err("no result link");

#[derive(Debug)]
struct Row {
    file: String,
    identity: String,
    score: Option<usize>,
    remark: String,
}

fn data(path: &str) -> PathBuf {
    [env!("CARGO_MANIFEST_DIR"), "tests/data", path].iter().collect()
}

fn lesson() -> Rc<FullLesson> {
    let text = fs::read_to_string(data("lessons/lesson.md")).expect("a file");
    Rc::new(own::read_full(&text).expect("a lesson"))
}

/// Returns the links without a name that score 0 and 1.
fn links() -> [String; 2] {
    let lesson = lesson();
    [1, 0].map(|answer| {
        let mut results = Results { finished: true, ..Results::new(&lesson) };
        (results.records[0].answer, results.records[0].right) = (Some(answer), answer == 0);
        format!("https://lab.example/{}", hand_in::of_lesson(&lesson, &results).expect("a link"))
    })
}

fn grade(file: &str, bytes: impl AsRef<[u8]>) -> Vec<Row> {
    let mut book = Gradebook::new(&[lesson()]).expect("a task");
    inbox::open(file, bytes.as_ref()).for_each(|delivery| book.receive(delivery));
    while book.step() {}
    let rows = book.rows().iter().enumerate().map(|(place, row)| Row {
        file: row.file.clone(),
        identity: row.identity.clone(),
        score: row.score(),
        remark: book.remark(place),
    });
    rows.collect()
}

fn grade_sample(name: &str) -> Vec<Row> {
    grade(name, fs::read(data(&format!("hand_ins/{name}"))).expect("a file"))
}

/// Reads the table of the command line.
fn rows_of(output: Output) -> Vec<Row> {
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    let mut reader = csv::Reader::from_reader(&output.stdout[..]);
    let header = reader.headers().expect("a header").clone();
    let row = |record: csv::StringRecord| {
        let cell = |name| header.iter().zip(&record).find(|it| it.0 == name).map(|it| it.1.into());
        let [file, identity, score, remark]: [String; 4] =
            ["file", "identity", "score", "remark"].map(|name| cell(name).unwrap_or_default());
        Row { file, identity, score: score.parse().ok(), remark }
    };
    reader.records().map(|record| row(record.expect("a row"))).collect()
}

#[track_caller]
fn check(rows: &[Row], expected: &[Expected<'_>]) {
    let fits = |(row, (identity, result)): (&Row, &Expected<'_>)| {
        let is_explained = result.err().is_none_or(|why| row.remark.contains(why));
        row.identity == *identity && row.score == result.ok() && is_explained
    };
    let is_right = rows.len() == expected.len() && rows.iter().zip(expected).all(fits);
    assert!(is_right, "expected {expected:?}, found {rows:#?}");
}

fn zip<N: AsRef<str>, B: AsRef<[u8]>>(files: impl IntoIterator<Item = (N, B)>) -> Vec<u8> {
    zip_of_packed(files.into_iter().map(|(name, bytes)| {
        let bytes = bytes.as_ref();
        (name, compress_to_vec(bytes, 1), rawzip::crc32(bytes), bytes.len() as u64)
    }))
}

/// Writes an archive of files that are packed already, each with the checksum and size to declare.
fn zip_of_packed<N: AsRef<str>>(
    files: impl IntoIterator<Item = (N, Vec<u8>, u32, u64)>,
) -> Vec<u8> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, packed, checksum, size) in files {
        let file = archive.new_file(name.as_ref()).compression_method(CompressionMethod::DEFLATE);
        let (mut entry, _) = file.start().expect("memory");
        entry.write_all(&packed).expect("memory");
        entry.finish(DataDescriptorOutput::new(checksum, size)).expect("memory");
    }
    archive.finish().expect("memory")
}

fn wrapped(text: &str, width: usize, gap: &str) -> String {
    text.as_bytes().chunks(width).map(String::from_utf8_lossy).collect::<Vec<_>>().join(gap)
}

fn mail(sender: &str, body: &str) -> String {
    let header = "Subject: Homework\nMIME-Version: 1.0\nContent-Transfer-Encoding: base64";
    format!("From: {sender}\n{header}\n\n{}\n", wrapped(&STANDARD.encode(body), 76, "\n"))
}

fn mail_with_file(sender: &str, name: &str, bytes: &[u8]) -> String {
    format!(
        "From: {sender}\nContent-Type: multipart/mixed; boundary=\"b\"\n\n--b\n\nAttached.\n--b\n\
         Content-Type: application/octet-stream; name=\"{name}\"\n\
         Content-Transfer-Encoding: base64\n\n{}\n--b--\n",
        wrapped(&STANDARD.encode(bytes), 76, "\n")
    )
}

#[test]
fn the_command_grades_mails_exports_and_archives() {
    let run = |name: &str| {
        let [lesson, file] = ["lesson.md", name].map(|it| data("lessons").join(it));
        let paths = [&lesson, &file].map(|path| path.to_str().expect("UTF-8"));
        rows_of(interleave_with(&["grade", paths[0], paths[1]], b""))
    };
    check(&run("mails-one-base64.txt"), &[("a@example.org", Ok(1)), ("b@example.org", Ok(0))]);
    check(&run("mail-attachment.eml"), &[("a@example.org", Ok(1))]);
    check(&run("mail-wbr.html"), &[("", Ok(1))]);
    // The apostrophe keeps a number a text.
    check(&run("export-escaped.json"), &[("'101", Ok(1))]);

    let rows = run("export-no-names.csv");
    let students = ["Student A, 101", "Student B, 102", "Student C, 103"];
    check(&rows, &students.map(|student| (student, Ok(1))));
    assert!(rows.iter().all(|row| row.remark.contains("the same link is in 3 rows")), "{rows:?}");

    let rows = run("submissions.zip");
    check(&rows, &[("Student A_101", Ok(1)), ("Student B_102", Ok(0))]);
    assert!(rows[1].file.ends_with("submissions.zip/Student B_102"), "{rows:?}");
}

#[test]
fn the_archives_of_platforms_give_a_row_for_each_student() {
    check(
        &grade_sample("moodle.zip"),
        &[
            ("Jürgen Müller_101", Ok(1)),
            ("Bo Li_102", Ok(0)),
            ("Cy Ng_103", Err("scan.pdf: this is a PDF file")),
            ("Di Wu_104", Ok(1)),
            ("Ed Oz_105", Err("the folder is empty")),
            ("Flo Ek_106", Err("result.txt: the file is empty")),
            ("Gus Ay_107", Ok(0)),
            ("Hal Po_108", Ok(1)),
        ],
    );
    check(
        &grade_sample("ilias.zip"),
        &[
            ("", NO_LINK),
            ("Mueller_Juergen_jm12_101", Ok(1)),
            ("Li_Bo_bl3_102", Ok(0)),
            ("Ng_Cy_cn4_103", Err("foto.png: this is a picture")),
        ],
    );
    let rows = grade_sample("canvas.zip");
    check(&rows, &[("mullerjurgen_101", Ok(1)), ("libo_LATE_102", Ok(0)), ("ngcy_103", NO_LINK)]);
    assert!(!rows[0].remark.contains("times") && rows[1].remark.contains("picture"), "{rows:?}");
    check(&grade_sample("blackboard.zip"), &[("jm12", Ok(1)), ("bl3", Ok(0))]);
}

#[test]
fn a_file_of_an_unpacked_archive_keeps_its_student() {
    let [_, right] = links();
    check(&grade("hw/Ada L_7_assignsubmission_file_/a.txt", &right), &[("Ada L_7", Ok(1))]);
    check(&grade("hw\\Ada L_7\\onlinetext.html", &right), &[("Ada L_7", Ok(1))]);
    check(&grade("homework_7/ada.txt", &right), &[("", Ok(1))]);
}

#[test]
fn a_folder_of_several_students_is_not_taken_for_one() {
    let [wrong, right] = links();
    let rows = grade(
        "all.zip",
        zip([
            ("hw/monday/ada.txt", &*right),
            ("hw/monday/bob.txt", &right),
            ("hw/monday/cy.txt", "Sorry"),
            ("hw/di/result.txt", &wrong),
            ("hw/di/more/notes.txt", "It was hard."),
        ]),
    );
    check(&rows, &[("", Ok(1)), ("", Ok(1)), ("", NO_LINK), ("di", Ok(0))]);
    assert_eq!(rows[1].file, "all.zip/hw/monday/bob.txt");
    assert!(rows[3].remark.contains("more/notes.txt: there is no result link"), "{rows:?}");

    let class = zip([("ada/a.txt", &right), ("bob/b.txt", &right)]);
    let expected = [("ada", Ok(1)), ("bob", Ok(1))];
    check(&grade("all.zip", zip([("week 1/class.zip", &class)])), &expected);
    check(&grade("a.eml", mail_with_file("tutor@example.org", "class.zip", &class)), &expected);
}

#[test]
fn names_in_the_code_page_of_dos_are_read() {
    let [_, right] = links();
    let mut archive = zip([("M~ller_1/a.txt", &right), ("Li_2/a.txt", &right)]);
    for at in 0..archive.len() {
        if archive[at..].starts_with(b"M~ller_1/") {
            archive[at + 1..at + 9].copy_from_slice(b"\x81ller_1\\");
        }
    }
    check(&grade("a.zip", archive), &[("Müller_1", Ok(1)), ("Li_2", Ok(1))]);
}

#[test]
fn a_table_gives_the_same_rows_in_every_format() {
    let names = "class.csv class-latin1.csv class-utf16.txt class.xlsx class.ods class.html \
                 class.json class.jsonl";
    for name in names.split(' ') {
        println!("{name}");
        let expected = [
            ("Jürgen Müller, s1234567", Ok(1)),
            ("Bo Li, s7654321", Ok(0)),
            ("Cy Ng, s1111111", NO_LINK),
        ];
        check(&grade_sample(name), &expected);
    }
    assert_eq!(grade_sample("class.csv")[1].file, "class.csv, line 4");
    assert_eq!(grade_sample("class-latin1.csv")[1].file, "class-latin1.csv, line 5");
    assert_eq!(grade_sample("class.xlsx")[1].file, "class.xlsx, row 3");
}

#[test]
fn a_table_needs_neither_a_known_header_nor_a_name() {
    let [wrong, right] = links();
    let expected = [("Ada, 101", NO_LINK), ("Bob, 102", Ok(1)), ("Cy, 103", Ok(0))];
    let rows = format!("Ada;101;\nBob;102;{right}\n;;\nCy;103;{wrong}\n");
    for start in ["", "Nimi;Numero;Vastaus\n", "sep=;\nName;ID;Link\n", "Week 1;;\nName;ID;Link\n"]
    {
        for file in ["a.csv", "-"] {
            check(&grade(file, format!("{start}{rows}")), &expected);
            check(&grade(file, format!("{start}{rows}").replace('\n', "\r")), &expected);
        }
    }
    check(&grade("a.csv", format!("link\n{right}\n{right}\n")), &[("", Ok(1)), ("", Ok(1))]);
    check(&grade("a.csv", "name,link\n"), &[("", Err("no rows"))]);

    let rows = grade("a.csv", format!("name,link\nAda,\"{right}\nBob,{wrong}\n"));
    check(&rows, &[("Ada", Ok(1)), ("Bob", Ok(0))]);
    assert!(rows[0].remark.contains("quotation mark is not closed"), "{rows:?}");
}

#[test]
fn prose_and_forms_are_no_tables() {
    let [_, right] = links();
    for text in [
        format!("Hello, here it is: {right}\nRegards, Ada"),
        format!("Name, matriculation number\n{}", wrapped(&right, 60, "\n")),
        format!("[{right}]({right})"),
        format!("<table><tr><td>Name<td>Ada<tr><td>Link<td>{right}</table>"),
    ] {
        check(&grade("a.txt", text), &[("", Ok(1))]);
    }
}

#[test]
fn a_guessed_identity_says_so_and_never_replaces_that_of_a_platform() {
    let [wrong, right] = links();
    let is_guess = |row: &Row| row.remark.contains("the identity is a guess");
    for note in [
        format!("Hi, here it is, {wrong}\nSorry, wrong one, {right}"),
        format!("First try\t{wrong}\nSecond try\t{right}"),
        format!("<table><tr><td>Old<td>{wrong}<tr><td>New<td>{right}</table>"),
    ] {
        assert_eq!(Vec::from_iter(grade("a.txt", &note).iter().map(is_guess)), [true; 2], "{note}");
        let mailed = grade("a.eml", mail_with_file("ada@example.org", "a.txt", note.as_bytes()));
        assert!(mailed[1].remark.contains("handed in by ada@example.org"), "{mailed:?}");
        for (path, student) in [
            ("Ada L_101_assignsubmission_file_/a.txt", "Ada L_101"),
            ("Ada L_101/onlinetext.html", "Ada L_101"),
            ("lada_101_5001_a.txt", "lada_101"),
        ] {
            for rows in [grade(path, &note), grade("all.zip", zip([(path, &note)]))] {
                check(&rows, &[(student, Ok(0)), (student, Ok(1))]);
                assert!(!rows.iter().any(is_guess), "{rows:?}");
            }
        }
    }
    let class = format!("Ada,{wrong}\nBob,{right}");
    check(&grade("Tutor Group_2/a.csv", &class), &[("Ada", Ok(0)), ("Bob", Ok(1))]);
    assert!(!grade("a.csv", format!("Name,Link\n{class}")).iter().any(is_guess));
}

#[test]
fn a_file_that_names_others_still_names_its_sender() {
    let [wrong, right] = links();
    for text in [
        format!("Name,Link\nAda,{wrong}\nBob,{right}"),
        format!("1, {wrong}\n2, {right}"),
        json!({ "first": wrong, "second": right }).to_string(),
    ] {
        let moodle = "Cy N_7_assignsubmission_file_/a.txt";
        for (rows, sender) in [
            (grade(moodle, &text), "Cy N_7"),
            (grade("a.zip", zip([(moodle, &text)])), "Cy N_7"),
            (grade("a.zip", zip([("Sheet/N_Cy_cn_7/a.txt", &text)])), "N_Cy_cn_7"),
            (grade("a.eml", mail_with_file("cy@a.org", "a.txt", text.as_bytes())), "cy@a.org"),
        ] {
            assert!(rows[1].remark.contains(&format!("handed in by {sender}")), "{rows:?}");
        }
    }
}

#[test]
fn a_list_whose_names_are_not_read_gets_a_remark() {
    let [wrong, right] = links();
    let records = json!([{ "kto": "Ada", "co": wrong }, { "kto": "Bob", "co": right }]);
    for (text, remark) in [
        (format!("Ada: {wrong}\nBob: {right}"), "it stands after “Bob”"),
        (format!("{wrong},Ada\n{right},Bob"), "there is no identity"),
        (records.to_string(), "there is no identity"),
    ] {
        let rows = grade("a.txt", &text);
        assert!(rows[1].remark.contains(remark), "{rows:?}");
        let own = grade("Cy N_7/a.txt", &text);
        assert!(!own[1].remark.contains("no identity"), "{own:?}");
    }

    for line in ["Bob B: LINK", "Bob B,LINK", "Bob B;LINK", "[Bob B](LINK)"] {
        let body = format!("Ada: {wrong}\n{}", line.replace("LINK", &right));
        let remark = &grade("a.eml", mail("cy@a.org", &body))[1].remark;
        assert_eq!(remark, "it stands after “Bob B”; the same sender is in 2 rows");
    }
    let table = format!("Name,Link\nBob,{right}");
    let late = grade("a.eml", mail_with_file("cy@a.org", "a.csv", table.as_bytes()));
    assert_eq!(late[0].remark, "a file in it names Bob");
    let own = grade("a.eml", mail_with_file("Bob <b@a.org>", "a.csv", table.as_bytes()));
    assert_eq!(own[0].remark, "");
}

#[test]
fn the_list_of_students_is_found_in_any_json() {
    let [wrong, right] = links();
    let student = |name: &str, link: &str| json!({ "user": name, "files": [{ "name": "a", "content": link }] });
    let class = json!([student("ada", &right), student("bob", &wrong), student("cy", "")]);
    for value in [
        json!({ "data": { "course": { "id": 7, "name": "DS", "results": class } } }),
        json!({ "assignments": [{ "assignmentid": 3, "submissions": class }], "warnings": [] }),
        json!({ "author": "prof", "submissions": class }),
        json!([class]),
        json!({ "ada": right, "bob": wrong, "cy": null }),
        json!({ "submissions": { "ada": { "text": right }, "bob": { "text": wrong }, "cy": {} } }),
        json!([["name", "link"], ["ada", right], ["bob", wrong], ["cy", ""]]),
    ] {
        println!("{value}");
        check(&grade("-", value.to_string()), &[("ada", Ok(1)), ("bob", Ok(0)), ("cy", NO_LINK)]);
    }
    check(&grade("-", json!([right, right]).to_string()), &[("", Ok(1)), ("", Ok(1))]);
    check(&grade("-", student("ada", &right).to_string()), &[("ada", Ok(1))]);
}

#[test]
fn damaged_json_keeps_its_links() {
    let [wrong, right] = links().map(|link| link.replace('/', "\\/"));
    let records = [
        format!(r#"{{"user":"ada","a":"{right}"}}"#),
        format!(r#"{{"user":"bob","a":"{wrong}"}}"#),
    ];
    let lines = format!("{}\n{{\"user\":\n{}\n", records[0], records[1]);
    let expected = [("ada", Ok(1)), ("", Err("damaged at line 2, column 8")), ("bob", Ok(0))];
    check(&grade("a.jsonl", lines), &expected);

    let rows = grade("a.json", format!("[{},", records.join(",\n")));
    check(&rows, &[("", Ok(1)), ("", Ok(0))]);
    assert!(rows[0].remark.contains("the JSON is damaged at line 2"), "{rows:?}");
}

#[test]
fn a_mailbox_gives_a_row_for_each_sender() {
    let rows = grade_sample("class.mbox");
    check(
        &rows,
        &[
            ("Jürgen Müller, jm@example.org", Ok(1)),
            ("bo@example.org", Ok(0)),
            ("Cy Ng, cy@example.org", Err("Lösung.pdf: this is a PDF file")),
            ("Di Wu, di@example.org", Ok(0)),
            ("Ed Oz, ed@example.org", Ok(1)),
            ("Flo Ek, flo@example.org", Ok(1)),
            ("Gus Ay, gus@example.org", Ok(1)),
        ],
    );
    assert_eq!(rows[1].file, "class.mbox, mail 2");
    assert!(!rows[3].remark.contains("picture") && !rows[3].remark.contains("times"), "{rows:?}");
}

#[test]
fn mails_are_told_apart_however_they_are_joined() {
    let [wrong, right] = links();
    let expected = [("a@example.org", Ok(1)), ("b@example.org", Ok(0))];
    let (first, second) = (mail("a@example.org", &right), mail("b@example.org", &wrong));
    let quoting = format!(
        "From: a@example.org\nMessage-ID: <1@example.org>\n\nFrom what I see:\n{right}\n\n\
         From: Prof\nSent: Monday\nSubject: Homework\n\nPlease hand in.\n"
    );
    for text in [
        format!("{first}{second}"),
        format!("Week 1\n\n{first}\n{second}").replace('\n', "\r\n"),
        format!("{quoting}{second}"),
        format!("From - Thu Oct  1\n{quoting}\nFrom - Thu Oct  1\n{second}"),
        mail_with_file("a@example.org", "a.txt", right.as_bytes()) + &second,
        format!(
            "From: a@example.org\nSubject: {right}\n\nFrom:\tb@example.org\nSent:\tMonday\n{wrong}"
        ),
    ] {
        println!("{text}");
        check(&grade("mails.txt", text), &expected);
    }
}

#[test]
fn a_link_survives_markup_and_redirects() {
    let [_, link] = links();
    let escaped = link.replace('/', "%2F").replace('#', "%23");
    let proofpoint =
        link.replace('-', "-2D").replace('_', "-5F").replace('#', "-23").replace('/', "_");
    let gaps = [
        "<wbr>",
        "<WBR />",
        "<br>",
        "<br />\r\n",
        "&shy;",
        "&#8203;",
        "\u{ad}",
        "</span><span class=x>",
        "</p><p>",
        "<!-- -->",
    ];
    let mut texts: Vec<String> = gaps
        .iter()
        .flat_map(|gap| {
            [7, 21, 60].map(|width| format!("<p>{}</p>Ada", wrapped(&link, width, gap)))
        })
        .collect();
    texts.extend([
        link.replace('/', "&#x2F;").replace("&#x2F;#", "/&num;").replace('_', "&lowbar;"),
        link.replace('-', "\u{2011}"),
        format!("<a href='{link}'>my result</a>"),
        format!("a < b, <{link}> <b unclosed"),
        format!("<a href=\"https://example.com/url?q={escaped}&amp;sa=D\">{}…</a>", &link[..50]),
        format!("https://example.com/?url={}", escaped.replace('%', "%2525")),
        format!("https://urldefense.example/v2/url?u={proofpoint}&d=DwMF"),
        format!("https://urldefense.example/v3/__{}__;Iw!!ab$", link.replace('#', "*")),
        format!("%PDF-1.4\n<< /S /URI /URI ({link}) >>"),
    ]);
    for text in texts {
        let rows = grade("a.html", &text);
        assert!(
            matches!(&rows[..], [row] if row.score == Some(1) && row.remark.is_empty()),
            "{text}: {rows:?}"
        );
    }
}

#[test]
fn what_cannot_be_read_says_why() {
    let [_, right] = links();
    let archive = zip([("ada/a.txt", &right), ("bob/b.txt", &right)]);
    let encrypted = "From: a@example.org\nContent-Type: multipart/encrypted; boundary=b\n\n--b\n";
    check(&grade("a.eml", encrypted), &[("a@example.org", Err("encrypted"))]);
    check(&grade_sample("encrypted.zip"), &[("", Err("encrypted"))]);
    check(&grade_sample("bzip2.zip"), &[("ada", Err("packed with")), ("bob", Err("packed with"))]);
    for (bytes, why) in [
        (&b""[..], "the file is empty"),
        (b"\xef\xbb\xbf \r\n", "the file is empty"),
        (b"\xff\xd8\xff\xe0", "picture"),
        (b"\x1f\x8b\x08", "only zip archives"),
        (b"\x7fELF\x02\x01\x01", "not a text file"),
        (&archive[..archive.len() - 30], "cut off"),
        (&zip([("__MACOSX/._a", "")]), "the archive is empty"),
    ] {
        check(&grade("a", bytes), &[("", Err(why))]);
    }

    let mut damaged = archive;
    damaged[100] ^= 1;
    check(&grade("a.zip", damaged), &[("ada", Err("damaged")), ("bob", Ok(1))]);
}

#[test]
fn each_limit_is_a_reason() {
    let [_, right] = links();
    let nested =
        |depth| (0..depth).fold(right.clone().into_bytes(), |inner, _| zip([("a", inner)]));
    check(&grade("a.zip", nested(5)), &[("", Ok(1))]);
    check(&grade("a.zip", nested(6)), &[("", Err("nested more than 5 deep"))]);

    let forwards = "From: a@example.org\nContent-Type: message/rfc822\n\n".repeat(20_000);
    let rows = grade("a.eml", format!("From - Thu\n{forwards}"));
    check(&rows, &[("a@example.org", Err("nested more than 5 deep"))]);
    let parts = (0..100).map(|n| format!("Content-Type: multipart/mixed; boundary={n}\n\n--{n}\n"));
    check(&grade("a.eml", parts.collect::<String>()), &[("", Err("nested 20 deep"))]);
    check(&grade("a.json", "[".repeat(100_000)), &[("", Err("damaged"))]);

    let entries = (0..100_001).map(|n| (n.to_string(), Vec::new(), 0, 0));
    check(&grade("a.zip", zip_of_packed(entries)), &[("", Err("limit of 100000 files"))]);
    check(&grade("a.csv", "a,b\n".repeat(500_001)), &[("", Err("more than 1000000 values"))]);
    check(&grade("a.txt", vec![0; FILE_MAX + 1]), &[("", Err("at most 64 MiB"))]);
    let last = inbox::open("a.csv", "7\n".repeat(100_002).as_bytes()).last().expect("a delivery");
    assert_eq!(last.problems, ["only the first 100000 hand-ins are read"]);
}

/// Each of these archives unpacks to 1 GiB, and the command has 150 MiB of address space.
#[test]
#[cfg(target_os = "linux")]
fn an_archive_that_unpacks_past_the_limit_is_refused_under_a_cap_on_memory() {
    use miniz_oxide::deflate::core::CompressorOxide;
    use miniz_oxide::{DataFormat, MZFlush};

    // After a full flush, a block does not depend on those before it, so it can be repeated.
    let (mut compressor, mut block) = (Box::<CompressorOxide>::default(), vec![0; 1 << 16]);
    compressor.set_format_and_level(DataFormat::Raw, 6);
    let input = vec![b'a'; 1 << 20];
    let done =
        miniz_oxide::deflate::stream::deflate(&mut compressor, &input, &mut block, MZFlush::Full);
    let packed = |mebibytes| [block[..done.bytes_written].repeat(mebibytes), vec![3, 0]].concat();
    assert_eq!(
        miniz_oxide::inflate::decompress_to_vec(&packed(2)).expect("a stream").len(),
        2 << 20
    );

    let run = |archive: Vec<u8>| {
        let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("bomb.zip");
        fs::write(&path, archive).expect("a file");
        let mut shell = Command::new("sh");
        shell.args([
            "-c",
            "ulimit -v 153600; exec \"$0\" grade \"$@\"",
            env!("CARGO_BIN_EXE_interleave"),
        ]);
        // Otherwise the allocator reserves address space for each processor.
        shell.env("MALLOC_ARENA_MAX", "1").arg(data("lessons/lesson.md")).arg(path);
        rows_of(shell.output().expect("a shell"))
    };
    let refused = Err("unpacks past the limit of 256 MiB");
    let bomb = zip_of_packed([("a.txt", packed(1024), 0, 1 << 30)]);
    check(&run(bomb.clone()), &[("", refused)]);
    let many = (0..64).map(|n| (format!("{n}.txt"), packed(16), 0, 16 << 20));
    check(&run(zip_of_packed(many)), &[("", refused)]);
    check(&run(zip_of_packed([("lies.txt", packed(1024), 0, 1000)])), &[("", Err("damaged"))]);

    let [_, right] = links();
    let class = zip([("ada/a.zip", &bomb[..]), ("bob/b.txt", right.as_bytes())]);
    check(&run(class), &[("ada", refused), ("bob", Ok(1))]);
}

/// Writes the texts of a class in a random format.
fn export(rng: &mut Rng, class: &[(String, String)]) -> (&'static str, Vec<u8>) {
    let records = || class.iter().map(|(student, text)| json!({ "email": student, "text": text }));
    let (name, text) = match rng.below(6) {
        0 => {
            let files = class.iter().map(|(student, text)| match rng.below(3) {
                0 => (format!("{student}/onlinetext.html"), text.clone().into_bytes()),
                1 => (format!("{student}/a.zip"), zip([("a.txt", text)])),
                _ => (format!("{student}_assignsubmission_file_a.txt"), text.clone().into_bytes()),
            });
            return ("class.zip", zip(files));
        }
        1 => {
            let mails = class.iter().map(|(student, text)| match rng.below(3) {
                0 => mail(student, text),
                1 => mail_with_file(student, "a.txt", text.as_bytes()),
                _ => format!("From: {student}\nSubject: Homework\n\n{text}\n"),
            });
            ("class.mbox", mails.map(|mail| format!("From - Thu Oct  1\n{mail}\n")).collect())
        }
        2 => ("class.json", json!({ "submissions": Vec::from_iter(records()) }).to_string()),
        3 => ("class.jsonl", records().map(|record| format!("{record}\n")).collect()),
        _ => {
            let delimiter = b",;\t"[rng.below(3) as usize];
            let mut table = csv::WriterBuilder::new().delimiter(delimiter).from_writer(Vec::new());
            table.write_record(["Email address", "Online text"]).expect("memory");
            class.iter().for_each(|(one, other)| table.write_record([one, other]).expect("memory"));
            ("class.csv", String::from_utf8(table.into_inner().expect("memory")).expect("text"))
        }
    };
    let text = if rng.below(2) == 0 { text.replace('\n', "\r\n") } else { text };
    let marked = format!("\u{feff}{text}");
    match rng.below(4) {
        0 => (name, marked.encode_utf16().flat_map(u16::to_le_bytes).collect()),
        1 => (name, marked.into_bytes()),
        _ => (name, text.into_bytes()),
    }
}

#[test]
fn the_rows_are_the_hand_ins_each_graded_or_with_a_reason() {
    let links = links();
    for seed in 0..crate::seeds(300) {
        let mut rng = Rng::new(seed);
        let (mut class, mut results) = (Vec::new(), Vec::new());
        for student in 0..rng.between(2, 12) {
            let score = rng.below(2) as usize;
            let (link, width) = (&links[score], rng.between(5, 80) as usize);
            let (text, result) = match rng.below(8) {
                0 => (String::new(), Err(" ")),
                1 => ("Sorry; I was \"ill\",\nFrom Monday on.".to_string(), NO_LINK),
                2 => (link[..rng.between(60, 150) as usize].to_string(), Err("cut off")),
                3 => (format!("<p>{}</p>", wrapped(link, width, "<wbr>")), Ok(score)),
                4 => (format!("Grüße, \"Prof\";\n> {}", wrapped(link, width, "\n> ")), Ok(score)),
                5 => (format!("<a href=\"{link}\">{link}</a>"), Ok(score)),
                _ => (link.clone(), Ok(score)),
            };
            class.push((format!("s{student}@example.org"), text));
            results.push(result);
        }

        let (mut name, mut bytes) = export(&mut rng, &class);
        // Inside another file, a table without any link is no list of hand-ins.
        if rng.below(3) == 0 && results.iter().any(Result::is_ok) {
            (name, bytes) = ("outer.zip", zip([(name, bytes)]));
        }
        let students = class.iter().map(|(student, _)| student.as_str());
        println!("seed {seed}");
        check(&grade(name, bytes), &Vec::from_iter(students.zip(results)));
    }
}

#[test]
fn a_damaged_file_gives_a_delivery_and_no_panic() {
    let mut paths: Vec<PathBuf> = fs::read_dir(data("hand_ins"))
        .expect("a folder")
        .map(|it| it.expect("a file").path())
        .collect();
    paths.sort();
    let files: Vec<Vec<u8>> = paths.iter().map(|path| fs::read(path).expect("a file")).collect();
    for seed in 0..crate::seeds(300) * 10 {
        let mut rng = Rng::new(seed);
        let sample = rng.below(files.len() as u64) as usize;
        let mut bytes = files[sample].clone();
        for _ in 0..rng.between(1, 6) {
            let [at, other] = [(); 2].map(|()| rng.below(bytes.len() as u64) as usize);
            match rng.below(8) {
                0 => bytes.truncate(at + 1),
                1 => drop(bytes.drain(at.min(other)..at.max(other))),
                2..5 => bytes[at] = bytes[other],
                _ => bytes[at] = rng.below(256) as u8,
            }
        }
        assert!(inbox::open(&paths[sample].to_string_lossy(), &bytes).count() > 0, "seed {seed}");
    }
}
