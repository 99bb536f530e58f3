//! Commands to servers.

use interleave::scenario::parse;
use interleave::sim::info::MarkKind;
use interleave::sim::trace::EventKind;

use super::*;

fn ask(whom: &str) -> Action {
    let words = vec!["ask".to_string(), whom.to_string()];
    Action::Command { target: node(N2), words }
}

#[test]
fn a_command_is_an_event_of_its_target() {
    let mut session = start(ping(vec![at(5, ask("n3"))]));
    session.run_to(5 * MS, 1);
    let event = session.event(1).expect("the command is an event");
    assert_eq!(event.node, Some(N2));
    assert_eq!((event.sent.len(), event.sent[0].to), (1, N3));
    assert_eq!(event.vector[..], [0, 1, 0], "its clock ticks");
    assert_eq!(session.marks()[0].kind, MarkKind::Client);
    session.run_to(60 * MS, 10);
    let snapshot = session.node(N2);
    let answered = snapshot.view.field("answered").map(|field| &field.value);
    assert_eq!(answered, Some(&interleave::view::Value::Int(1)));
}

#[test]
fn crashed_and_paused_nodes_ignore_commands_and_the_trace_says_so() {
    let pause = Action::Pause { target: node(N2), length: None };
    for (trouble, why) in [(Action::Crash(node(N2)), "n2 is down"), (pause, "n2 is paused")] {
        let mut session = start(ping(vec![at(5, trouble), at(6, ask("n3"))]));
        session.run_to(6 * MS, 2);
        let event = session.event(2).expect("it happened");
        let EventKind::Action { no_effect, .. } = &event.kind else { panic!("{event:?}") };
        assert_eq!(no_effect.as_deref(), Some(why));
        assert!(event.sent.is_empty());
    }
}

#[test]
fn a_wrong_command_is_refused_where_it_is_wrong() {
    let mut session = start(ping(Vec::new()));
    assert_eq!(session.act(ask("n2")).unwrap_err(), "`n2` is the node itself");
    for (line, column, says) in [
        ("n2 ask n9", 14, "there is no node `n9`"),
        ("n2 ask n2", 14, "the node itself"),
        ("n2 ask", 13, "expected `ask whom`"),
        ("n2 aks n3", 10, "did you mean `ask`?"),
        ("n9 ask n1", 7, "there is no node `n9`"),
        ("all ask n1 n2", 18, "expected `ask whom`"),
    ] {
        let text = format!("interleave 1\nping nodes=3\nat 1s {line}\n");
        let parsed = parse(&text);
        let fault = parsed.diagnostics.first().unwrap_or_else(|| panic!("{line} was taken"));
        assert_eq!((fault.line, fault.column), (3, column), "{line}: {fault}");
        assert!(fault.to_string().contains(says), "{line}: {fault}");
    }
}

#[test]
fn a_command_reaches_all_nodes_that_can_execute_it() {
    let text = "interleave 1\nping nodes=3\nclock off\nall ask n1\nanswerers ask n1\n";
    let parsed = parse(text);
    assert_eq!(parsed.diagnostics, []);
    let scenario = parsed.scenario.expect("a scenario");
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    session.run_to(10 * MS, 10);
    let event = session.event(1).expect("an event");
    assert_eq!(event.sent.len(), 2, "n1 does not ask itself");
    session.run_to(20 * MS, 10);
    assert_eq!(session.flights().len(), 4);
}
