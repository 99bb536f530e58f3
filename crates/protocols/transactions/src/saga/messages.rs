//! How messages are shown.

use super::state::{Id, Task};
use super::{Msg, Ordered};
use crate::bank_words::{self, owner};
use interleave_blocks::accounts::is_person;
use interleave_model::view::{Field, MessageView, Value};

/// What a message says on the stage.
pub fn words(msg: &Msg, servers: u32) -> String {
    match msg {
        Msg::Do(task, step) => instructions(task, *step, servers).0,
        Msg::Undo(task, step) => instructions(task, *step, servers).1,
        Msg::Finished(_, true) => "all steps done".into(),
        Msg::Finished(_, false) => "all steps undone".into(),
        Msg::Done(ordered, ok) => match **ordered {
            Ordered::Do(_, step) if *ok => format!("step {} done", step + 1),
            Ordered::Do(_, step) => format!("step {} refused", step + 1),
            Ordered::Undo(_, step) => format!("step {} undone", step + 1),
            Ordered::Finished(_) => "noted".into(),
        },
        Msg::Ask(_) => "how much money?".into(),
        Msg::Tell(_, sum) => format!("I hold {sum}"),
    }
}

/// What a step does and what undoes it, by its first change: `charge Alice 30`, `refund Alice 30`.
fn instructions(task: &Task, step: u32, servers: u32) -> (String, String) {
    let server = task.steps.get(step as usize);
    let Some((account, change)) =
        server.and_then(|server| task.changes(*server, servers).first().copied())
    else {
        return (format!("step {}", step + 1), format!("undo step {}", step + 1));
    };
    let money = |verb| format!("{verb} {} {}", owner(account), change.abs());
    match (is_person(account), change < 0) {
        (true, true) => (money("charge"), money("refund")),
        (true, false) => (money("pay"), format!("take back {change}")),
        (false, true) => (bank_words::change(account, change), "put the book back".into()),
        (false, false) => (bank_words::change(account, change), "cancel the parcel".into()),
    }
}

/// A message for the inspector.
pub fn view(msg: &Msg) -> MessageView {
    let outcome = |ok: bool| if ok { "done" } else { "refused" };
    let (id, what): (Id, String) = match msg {
        Msg::Do(task, step) | Msg::Undo(task, step) => (task.id, format!("step {}", step + 1)),
        Msg::Finished(task, true) => (task.id, "completed".to_string()),
        Msg::Finished(task, false) => (task.id, "compensated".to_string()),
        Msg::Done(ordered, ok) => match **ordered {
            Ordered::Do(id, step) => (id, format!("step {} {}", step + 1, outcome(*ok))),
            Ordered::Undo(id, step) => (id, format!("step {} undone", step + 1)),
            Ordered::Finished(id) => (id, "noted".to_string()),
        },
        Msg::Ask(id) => (*id, "how much money?".to_string()),
        Msg::Tell(id, sum) => (*id, sum.to_string()),
    };
    let field = |name, value| Field { name, paper: name, value, durable: false };
    let fields = vec![field("saga", Value::Int(id as i64)), field("content", Value::text(&what))];
    let view = msg.info().view(format!("T{id}: {what}"), fields);
    MessageView { refusal: matches!(msg, Msg::Done(_, false)), generation: Some(id), ..view }
}
