//! A message: its way from the sender to the receiver, and its content.

use yew::prelude::*;

use super::{Header, actions, fields, node_button, table};
use crate::player::analysis::Request;
use crate::player::choices::choices;
use crate::player::describe;
use crate::player::panes::Dialog;
use crate::player::scene::Selection;
use crate::sim::kinds;
use crate::sim::request::Pick;
use crate::sim::session::Flight;
use crate::types::MessageName;
use crate::ui::components::button::SmallButton;
use crate::ui::components::source_line::source_line;
use crate::ui::state::store::{Command, Store, View, use_store};
use crate::view::{Field, Value};

/// Properties of [`MessageDetails`].
#[derive(Properties, PartialEq)]
pub struct MessageDetailsProps {
    /// The run.
    pub view: View,
    /// The message.
    pub name: MessageName,
}

/// The details of a message that is in flight or was lost lately.
#[component]
pub fn MessageDetails(props: &MessageDetailsProps) -> Html {
    let MessageDetailsProps { view, name } = props;
    let store = use_store();
    let content = store.read(|player| player.session().message(*name));
    let flight = view.flights.iter().find(|flight| flight.name == *name);
    let loss = view.losses.iter().find(|loss| loss.flight.name == *name);
    let text = view.cast.message(*name);
    let (Some(content), Some(flight)) = (content, flight.or(loss.map(|loss| &loss.flight))) else {
        return html! {
            <article class="inspect">
                <Header kind="message">{text}</Header>
                <p class="empty">
                    {"This message is no longer in flight. Step back to see it again."}
                </p>
            </article>
        };
    };
    let (kind, summary) = kinds::named(content.kind, &content.summary);
    let doc = view.info.messages.iter().find(|message| message.id == content.kind);
    let state = match (loss, flight.due_at) {
        (Some(loss), _) => format!("{} at {}", loss.why.text(), describe::clock(loss.lost_at)),
        _ if flight.held => "held".to_string(),
        (_, Some(due)) if flight.is_queued(view.now) => {
            format!("in the receiver's queue since {}", describe::clock(due))
        }
        (_, Some(due)) => format!("arrives at {}", describe::clock(due)),
        _ => "waits for manual delivery".to_string(),
    };
    let mut rows = vec![("sent", sent(&store, flight)), ("state", html! { state })];
    rows.extend(source_line(&store, *name, "link").map(|button| ("code", button)));
    if name.copy > 1 {
        rows.push(("copy", html! { format!("number {}", name.copy) }));
    }
    html! {
        <article class="inspect" data-inspect={text.clone()}>
            <Header kind={text}>{kind}</Header>
            <p class="state">
                {node_button(&store, view, name.from)}{" → "}
                {node_button(&store, view, flight.to)}{format!(" · {}", view.teller.retell(summary))}
            </p>
            if let Some(doc) = doc {
                <p class="doc">{doc.doc}</p>
            }
            {actions(&store, choices(view, Selection::Message(*name)))}
            {trace_button(&store, &content.fields)}
            <h3>{"Delivery"}</h3>
            {table(rows)}
            <h3>{"Content"}</h3>
            {fields(&content.fields, &[], None, view)}
        </article>
    }
}

/// The button that opens the trace of the request for which a design has sent a message.
fn trace_button(store: &Store, fields: &[Field]) -> Option<Html> {
    let Value::Int(number) = fields.iter().find(|field| field.name == "request")?.value else {
        return None;
    };
    let open = Command::Dialog(Some(Dialog::Request(Pick::Number(number as u64))));
    store.page().composed.then(|| html! {
        <div class="actions">
            <SmallButton onclick={store.on(open)}>{format!("Trace request {number}")}</SmallButton>
        </div>
    })
}

/// When a message was sent, with links to that event and to its causes.
fn sent(store: &Store, flight: &Flight) -> Html {
    let step = flight.sent_step;
    html! {
        <>
            {describe::clock(flight.sent_at)}{" "}
            <button type="button" class="link" onclick={store.on(Command::Seek(step))}>
                {format!("event {step}")}
            </button>{" "}
            <button type="button" class="link"
                onclick={store.on(Command::Analysis(Request::Why(Some(step))))}>
                {"Why?"}
            </button>
        </>
    }
}
