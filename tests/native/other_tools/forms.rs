//! Histories in unusual forms are read, or refused with their real cause.

use super::run;

const LOGGER: &str = "2030-01-02 08:00:00,100\tINFO\t[worker 0] jepsen.util: ";

/// A write of process 0, and a read of a value that nobody wrote.
fn wrong_read(prefix: &str, reader: &str, gap: &str) -> String {
    let events = [["0", ":invoke", ":write", "1"], ["0", ":ok", ":write", "1"]].into_iter();
    let events = events.chain([[reader, ":invoke", ":read", "nil"], [reader, ":ok", ":read", "9"]]);
    events.map(|columns| format!("{prefix}{}\n", columns.join(gap))).collect()
}

#[test]
fn a_process_may_be_written_in_any_way() {
    let names = ":c1|\"c 1\"|\"{c\"|client 1|my nemesis|-1|+1|1.5|n1:7000|c#1|a/b|c@n1|<0.81.0>|[1 2]|{:id 1}|\
                 (a 1)|#c|'c'|клиент|p0|0x1f|w[3]|:ok|nil|99999999999999999999999";
    for name in names.split('|') {
        for (prefix, gap) in [("", "\t"), ("", " "), (LOGGER, "\t"), ("INFO jepsen.util - ", " ")] {
            let text = wrong_read(prefix, name, gap);
            let (first, second) = text.split_at(text.match_indices('\n').nth(1).unwrap().0 + 1);
            for text in [text.clone(), format!("{second}{first}")] {
                run("history -", text).is(1, &["get register → 9", "Read 4 events, ignored 0."]);
            }
        }
    }
    for name in ["[1 2]", "{:id 1}", "\"c 1\"", ":c1"] {
        let event =
            |kind, value| format!("{{:process {name} :type :{kind} :f :read :value {value}}}\n");
        run("history -", event("invoke", "nil") + &event("ok", "9")).is(1, &["Read 2 events"]);
    }
}

#[test]
fn processes_with_similar_names_stay_apart() {
    for (writer, reader) in [("1", "p1"), ("p1", "1"), ("writer 1", "reader 1")] {
        let text = format!(
            "{writer} :invoke :write 1\n{writer} :ok :write 1\n\
             {reader} :invoke :read nil\n{reader} :ok :read nil\n"
        );
        let logged: String = text.lines().map(|line| format!("{LOGGER}{line}\n")).collect();
        for text in [text, logged] {
            run("history - --promise read-your-writes", text).is(0, &["As promised"]);
        }
    }
}

#[test]
fn a_log_skips_only_the_events_that_it_repeats() {
    let log = wrong_read(LOGGER, "1", "\t").replace('9', "1");
    let read =
        |process, value| format!("{process} :invoke :read nil\n{process} :ok :read {value}\n");
    run("history -", format!("{log}Prefix was:\n{}", read(1, 1))).is(0, &["skipped 3 other lines"]);
    run("history -", format!("{log}{}", read(1, 9))).is(1, &["Read 6 events"]);
    run("history -", format!("{log}Later:\n{}", read(2, 9))).is(1, &["Read 6 events"]);
    run("history -", format!("{log}Later:\n{}", read(1, 9))).is(2, &["line 7: p1 has an answer"]);
}

#[test]
fn a_line_that_is_nearly_an_event_is_an_error() {
    for (line, why) in [
        (":invoke :read nil", "an event lacks its `process`"),
        ("c2 invoke read nil", "this is not an event"),
        ("c1\t:o", "this is not an event"),
        ("c1 :okay :read 9", "this is not an event"),
        ("{:process 2 :type :invoke :f :read}", "this is not an event"),
    ] {
        let text = wrong_read("", "c1", " ").replace('9', "1") + line;
        run("history -", text).is(2, &[&format!("line 5: {why}")]);
    }
}

#[test]
fn a_printed_generator_is_no_history() {
    let ran = run("history aborted-run.log", "");
    assert!(!ran.is(2, &["the history contains no events"]).err.contains("remove"), "{}", ran.err);
}

#[test]
fn gzip_is_read_and_other_containers_are_named() {
    run("history compressed.txt.gz", "").is(0, &["Linearizable: 2 operations"]);
    for (start, what) in [
        (&b"\x28\xb5\x2f\xfd"[..], "compressed with zstd"),
        (b"\xfd7zXZ\0", "compressed with xz"),
        (b"BZh91AY&SY", "compressed with bzip2"),
        (b"\x04\x22\x4d\x18", "compressed with lz4"),
        (b"PK\x03\x04", "a zip archive"),
        (b"\x1f\x8b\x08\0", "damaged or cut off"),
    ] {
        run("history -", [start, b"\x01\x02\n0 :invoke :read nil\n"].concat()).is(2, &[what]);
    }
}

#[test]
fn porcupines_page_is_read() {
    run("history porcupine-page.html", "").is(1, &["p0 put k a → ok", "p1 get k → absent"]);

    let page = |calls: &[(u32, u32, &str)]| {
        let call = |&(start, end, text): &(u32, u32, &str)| serde_json::json!({"ClientId": 0, "Start": start, "End": end, "Description": text});
        let data = serde_json::json!([{"History": calls.iter().map(call).collect::<Vec<_>>()}]);
        run("history -", format!("<html>\n<script>\nconst data = {data}\nrender(data)</script>"))
    };
    let (write, failed) = ((0, 1, "write(1)"), (2, 3, "cas(2, 3) -> fail"));
    page(&[write, failed, (4, 5, "cas(1, 2) -> unknown"), (6, 7, "read() -> 2")]).is(0, &[]);
    page(&[write, (1, 2, "read() -> null")]).is(0, &[]);
    page(&[write, (2, 3, "read() -> null")]).is(1, &[]);
    page(&[(0, 1, "append('k', 'a, b')"), (2, 3, "get('k') -> 'a, b'")]).is(0, &[]);
    page(&[(0, 1, "enqueue(1)")]).is(2, &["line 3: `enqueue(1)` on Porcupine's HTML page is not"]);
}

#[test]
fn a_read_of_a_collection_names_its_workload() {
    let why = "reads of lists or maps are not supported in a bank workload";
    run("history only-set-reads.txt", "").is(3, &["no read began after an addition"]);
    for (asked, found) in [("nil", "#{1 2}"), ("nil", "{0 5, 1 5}"), ("[1 nil]", "[1 [2 3 4]]")] {
        run("history -", format!("0 :invoke :read {asked}\n0 :ok :read {found}\n")).is(2, &[why]);
    }
}
