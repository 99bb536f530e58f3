//! What the editor shows of a run: the console, and the error that has stopped a node.

use interleave::player::code::transcript::Transcript;
use interleave::player::seek::Slice;

use super::text;

fn transcript(code: &str) -> Transcript {
    let text = text("own_echo nodes=1; at 0s c1 random 50; until 5s", code);
    let mut transcript = Transcript::new(&text, 0).expect(&text);
    assert!(!transcript.advance(0, &Slice::begin(|| 0.0)));
    assert!(transcript.is_complete);
    transcript
}

#[test]
fn the_console_keeps_the_latest_200_lines_and_counts_all() {
    let transcript = transcript(
        "let count = 0;
         node.on('echo', (req) => {
           for (let line = 0; line < 5; line += 1) console.log(++count);
           node.reply(req, { type: 'echo_ok', echo: req.body.echo });
         });",
    );
    let kept = transcript.lines.iter().map(|line| line.text.parse::<u32>().expect("a number"));
    assert_eq!(Vec::from_iter(kept), Vec::from_iter(51..=250));
    assert_eq!(transcript.line_count, 250);
    assert!(transcript.violation.is_none());
}

#[test]
fn an_exception_comes_with_its_line() {
    let transcript = transcript("node.on('echo', (req) => {\n  answer(req);\n});");
    let (line, why) = transcript.error.expect("an error");
    assert_eq!(line, 2);
    assert!(why.contains("answer is not defined"), "{why}");
    assert!(transcript.violation.is_some());
}
