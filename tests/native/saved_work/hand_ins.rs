//! Every mark is earned, and every row says who has sent it.

use interleave::lesson::hand_in;

use super::{LESSON, lesson};
use crate::homework::perfect;
use crate::scenario_cli::{interleave_with, out};

/// Grades a file of `tests/data/homework`, or else a text. Returns score, remark and identity.
fn grade(lesson: &str, file: &str, text: impl AsRef<[u8]>) -> Vec<[String; 3]> {
    let path = |name: &str| match name.contains('.') {
        true => format!("{}/tests/data/homework/{name}", env!("CARGO_MANIFEST_DIR")),
        false => name.to_string(),
    };
    let table = out(&interleave_with(&["grade", &path(lesson), &path(file)], text.as_ref()));
    let mut reader = csv::Reader::from_reader(table.trim_start_matches('\u{feff}').as_bytes());
    let headers = reader.headers().expect("a header").clone();
    let columns =
        ["score", "remark", "identity"].map(|name| headers.iter().position(|it| it == name));
    let rows = reader.into_records().map(|row| row.expect("a row"));
    rows.map(|row| columns.map(|at| at.map_or("", |at| &row[at]).to_string())).collect()
}

fn link(name: &str) -> String {
    let lesson = lesson(LESSON);
    hand_in::of_lesson(&lesson, &perfect(&lesson, name)).expect("a link")
}

#[test]
fn an_older_revision_earns_no_mark_for_code_that_fails() {
    let [[score, remark, _]] = &grade("build-a-server", "handin-old-revision-code.txt", "")[..]
    else {
        panic!("expected one row");
    };
    assert_eq!(score, "0");
    assert_eq!(
        remark.matches("the link claims the point, but the code fails").count(),
        2,
        "{remark}"
    );
}

#[test]
fn a_table_with_a_column_for_each_student_says_that_each_needs_a_row() {
    let rows = grade("two-leaders.md", "handin-columns.csv", "");
    assert_eq!(rows.len(), 3);
    for [_, remark, identity] in rows {
        assert!(identity.is_empty() && remark.contains("each student needs a row"), "{remark}");
    }
}

#[test]
fn the_ids_of_canvas_have_any_length() {
    let rows = grade("two-leaders.md", "handin-canvas-short-id.zip", "");
    assert_eq!(Vec::from_iter(rows.iter().map(|row| &row[2])), ["onestudent_14", "twostudent_15"]);
}

#[test]
fn a_second_hand_in_and_another_name_get_remarks() {
    let mails = [
        ("Ada Lovelace <ada@example.org>", "Ada Lovelace"),
        ("ADA@example.org", "Ada"),
        ("Bob Stone <bob@example.org>", "Carol Reed"),
        ("Bob Stone <stone@example.org>", "Bob"),
    ];
    let mail = |(from, name)| {
        format!(
            "From a Tue Jan  5 10:00:00 2027\nFrom: {from}\nSubject: Sheet 1\n\n{}\n\n",
            link(name)
        )
    };
    let rows = grade("two-leaders.md", "-", mails.map(mail).concat());
    let (twice, other) =
        ("the same sender is in 2 rows", "the link is signed with another name, “Carol Reed”");
    assert_eq!(Vec::from_iter(rows.iter().map(|row| &row[1])), [twice, twice, other, ""]);
}

#[test]
fn the_name_of_a_sender_is_read_in_the_encoding_that_the_mail_declares() {
    // Encoded by Python's codecs.
    let senders = [
        ("李雷", "=?gb2312?B?wO7A1w==?="),
        ("王喆", "=?GBK?B?zfWGtA==?="),
        ("刘䶮", "=?gb18030?B?wfX+nw==?="),
        ("陳怡君", "=?big5?B?s6+pyadn?="),
        ("山田太郎", "=?Shift_JIS?B?jlKTY5G+mFk=?="),
        ("山田太郎", "=?ISO-2022-JP?B?GyRCOzNFREJATzobKEI=?="),
        ("山田太郎", "=?EUC-JP?B?u7PFxMLAz7o=?="),
        ("김민수", "=?EUC-KR?B?sei5zrz2?="),
        ("김민수", "=?ks_c_5601-1987?B?sei5zrz2?="),
        ("Иван", "=?KOI8-R?B?6dfBzg==?="),
    ];
    for (name, encoded) in senders {
        let mail =
            format!("From: {encoded} <s1@example.org>\nSubject: Sheet 1\n\n{}\n", link(name));
        let row = ["2".to_string(), String::new(), format!("{name}, s1@example.org")];
        assert_eq!(grade("two-leaders.md", "-", mail), [row], "{encoded}");
    }
}

#[test]
fn a_name_in_an_undeclared_or_unknown_encoding_gets_a_remark() {
    let unknown = "the sender’s name is in an unknown encoding";
    let guessed = "the identity is not in UTF-8, and is read as Windows-1252";
    let senders: [(&[u8], &str, &str); 9] = [
        (b"=?x-unknown?B?wO7A1w==?=", "", unknown),
        (b"=?iso-2022-kr?B?GyQpQw5ATDwtPywP?=", "", unknown),
        (b"\x1b$B;3EDB@O:\x1b(B", "", unknown),
        (b"\x1b$B<D\"<\x1b(B", "", unknown),
        (b"Zo\xeb", "Zoë, ", guessed),
        // The body of these mails is not UTF-8 either, which says nothing about the name.
        (b"Zo\xc3\xab", "Zoë, ", ""),
        (b"\n Zo\xc3\xab", "Zoë, ", ""),
        (b"=?iso-8859-1?Q?Zo=EB?=", "Zoë, ", ""),
        (b"Zoe", "Zoe, ", ""),
    ];
    for (encoded, name, remark) in senders {
        let rest = format!(" <s1@example.org>\nSubject: Sheet 1\n\n{}\n", link("Zoë"));
        let mail = [b"From: ", encoded, rest.as_bytes(), b"Gr\xfc\xdfe\n"].concat();
        let row = ["2".to_string(), remark.to_string(), format!("{name}s1@example.org")];
        assert_eq!(grade("two-leaders.md", "-", mail), [row], "{}", encoded.escape_ascii());
    }
    let mail = format!("From: s1@example.org (\x1b$B<B\x1b(B)\nSubject: 1\n\n{}\n", link("Zoë"));
    assert_eq!(grade("two-leaders.md", "-", mail), [["2", unknown, "s1@example.org"]]);
}

#[test]
fn each_sender_of_a_mailbox_has_their_own_encoding() {
    let mail = |name: &[u8], number: u8| {
        let rest = format!(" <s{number}@example.org>\nMIME-Version: 1.0\n\n{}\n", link("Zoë"));
        [b"Subject: \xdcbung\nFrom: ", name, rest.as_bytes(), b"Zo\xeb\n\n"].concat()
    };
    let forward = b"From: tutor@example.org\nContent-Type: message/rfc822\n\n";
    let forwarded = [forward, &mail(b"Zo\xeb", 3)[..]].concat();
    let mails = [mail("Zoë".as_bytes(), 1), mail(b"Zo\xeb", 2), forwarded];
    let mailbox = mails.map(|mail| [b"From - Mon Jan  4 2027\n", &mail[..]].concat()).concat();

    let rows = grade("two-leaders.md", "-", mailbox);
    let senders = rows.iter().map(|row| (&*row[2], row[1].contains("Windows-1252")));
    assert_eq!(
        Vec::from_iter(senders),
        [
            ("Zoë, s1@example.org", false),
            ("Zoë, s2@example.org", true),
            ("Zoë, s3@example.org", true)
        ]
    );
}

#[test]
fn joined_mails_get_their_own_rows_or_a_remark() {
    let mail = |name: &str| {
        format!("From: {name} <{name}@example.org>\nMIME-Version: 1.0\n\n{}\n", link(name))
    };
    let (ada, bob) = (mail("Ada"), mail("Bob"));
    let marked = format!("\u{feff}{ada}\u{feff}{bob}");
    let in_utf16 = Vec::from_iter(marked.encode_utf16().flat_map(u16::to_le_bytes));
    for joined in [marked.into_bytes(), in_utf16] {
        let rows = [["2", "", "Ada, Ada@example.org"], ["2", "", "Bob, Bob@example.org"]];
        assert_eq!(grade("two-leaders.md", "-", joined), rows);
    }
    let part = "Content-Type: image/png\nContent-Transfer-Encoding: base64\n\nAAAA";
    let multipart = ada.replace("\n\n", "\nContent-Type: multipart/mixed; boundary=B\n\n--B\n\n");
    for joined in [
        format!("{ada}Regards{bob}"),
        format!("From - Mon Jan  4 2027\n{ada}{bob}"),
        format!("{multipart}--B\n{part}\n--B--{bob}"),
    ] {
        let rows = grade("two-leaders.md", "-", joined);
        assert!(rows[0][1].contains("the header of another mail"), "{rows:?}");
    }
}

#[test]
fn a_row_without_a_sender_among_others_says_so() {
    let table = format!("Name,Link\nAda,{}\n,{}\n", link("Ada"), link("Bob"));
    let rows = grade("two-leaders.md", "-", table);
    assert_eq!(Vec::from_iter(rows.iter().map(|row| &row[1])), ["", "the sender is unknown"]);
}

#[test]
fn the_number_of_an_anonymous_response_is_no_identity() {
    let table = format!("ID;Email;Name;Your link\n1;anonymous;;{}\n", link("Ada"));
    let [[score, remark, identity]] = &grade("two-leaders.md", "-", table)[..] else {
        panic!("expected one row");
    };
    assert_eq!(
        [score, remark, identity],
        ["2", "the sender is unknown, as the form was anonymous", ""]
    );
}
