//! The space-time diagram in words: an event and the knowledge of its node, a comparison of two
//! events by every clock, and a table of events as a text alternative.

use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::read;
use crate::diagram::cone::{Focus, Relation, compare, contradicts, explain};
use crate::diagram::trace::{Delivery, Entry, Reading, Trace};
use crate::player::describe;
use crate::player::spacetime::Command;
use crate::ui::components::button::{IconButton, SmallButton};
use crate::ui::state::store::{self, Store, View, use_store};

/// The number of events that are searched for the next one.
const WITHIN: u64 = 50_000;
/// The numbers of events in the table before and after the present one.
const LISTED: (u64, u64) = (60, 20);

/// Describes an event in a line, with its number and time.
pub fn describe_event(trace: &mut dyn Trace, number: u64) -> String {
    let [what, _] = trace.describe(number);
    match trace.entry(number).filter(|_| trace.timed()) {
        Some(entry) => format!("Event {number}, {}: {what}", describe::clock(entry.at)),
        None => format!("Event {number}: {what}"),
    }
}

/// Selects an event. A run also goes to its position.
pub fn select(store: &Store, number: u64) {
    let of_run = store.page().diagram.log.is_none();
    store.send(store::Command::Diagram(Command::Select(Some(number))));
    if of_run {
        store.send(store::Command::Seek(number));
    }
}

/// The event from which others are searched.
fn origin(store: &Store, back: bool) -> u64 {
    let page = store.page();
    store.read(|player| page.diagram.origin(player, back))
}

/// The direction from an event to a related one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// The previous event of the lane.
    Earlier,
    /// The next event of the lane.
    Later,
    /// The event that sent the message which arrived here.
    Sender,
    /// The event at which a message from here arrived.
    Receiver,
    /// The nearest event of the lane above.
    LaneAbove,
    /// The nearest event of the lane below.
    LaneBelow,
}

/// Returns the event in a direction from the selected one, or the reason why there is none.
pub fn neighbour(store: &Store, direction: Direction) -> Result<u64, &'static str> {
    let here = origin(store, false).max(1);
    read(store, |trace| {
        let Some(entry) = trace.entry(here) else { return Err("Nothing has happened yet.") };
        let (first, last) = (here.saturating_sub(WITHIN).max(1), trace.count().min(here + WITHIN));
        let mut on = |host: Option<u32>, number: u64| {
            trace.entry(number).is_some_and(|other| other.host == host)
        };
        match direction {
            Direction::Earlier => (first..here)
                .rev()
                .find(|number| on(entry.host, *number))
                .ok_or("This is the first event of its lane."),
            Direction::Later => (here + 1..=last)
                .find(|number| on(entry.host, *number))
                .ok_or("This is the last known event of its lane."),
            Direction::Sender => {
                let mut messages = entry.messages.iter();
                let sent = messages.find(|message| message.sent > 0 && message.sent < here);
                sent.map(|message| message.sent).ok_or("No message arrived at this event.")
            }
            Direction::Receiver => {
                let arrives = |entry: &Entry| {
                    let mut messages = entry.messages.iter();
                    messages
                        .any(|message| message.sent == here && message.delivery != Delivery::Lost)
                };
                (here + 1..=last)
                    .find(|number| trace.entry(*number).is_some_and(|entry| arrives(&entry)))
                    .ok_or("No message from this event has arrived.")
            }
            Direction::LaneAbove | Direction::LaneBelow => {
                let own = entry.host.unwrap_or(0);
                let lanes = trace.hosts().len() as u32;
                let beyond: Vec<u32> = match direction {
                    Direction::LaneAbove => (0..own).rev().collect(),
                    _ => (own + 1..lanes).collect(),
                };
                let mut on = |host: u32, number: u64| {
                    trace.entry(number).is_some_and(|other| other.host == Some(host))
                };
                let nearest = |lane: &u32| {
                    let before = (first..here).rev().find(|number| on(*lane, *number));
                    before.or_else(|| (here + 1..=last).find(|number| on(*lane, *number)))
                };
                beyond.iter().find_map(nearest).ok_or("There is no further lane with an event.")
            }
        }
    })
}

/// A field that finds events: Enter goes to the next one with the text, Shift+Enter to the previous.
#[component]
pub fn Search() -> Html {
    let store = use_store();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() != "Enter" {
            return;
        }
        event.prevent_default();
        let wanted = event.target_unchecked_into::<HtmlInputElement>().value();
        let wanted = wanted.trim().to_ascii_lowercase();
        if wanted.is_empty() {
            return;
        }
        let back = event.shift_key();
        let here = origin(&store, back);
        let found = read(&store, |trace| {
            let last = trace.count().min(here + WITHIN);
            let fits = |number: &u64| {
                trace
                    .describe(*number)
                    .iter()
                    .any(|text| text.to_ascii_lowercase().contains(&wanted))
            };
            match back {
                true => (here.saturating_sub(WITHIN).max(1)..here).rev().find(fits),
                false => (here + 1..=last).find(fits),
            }
        });
        match found {
            Some(number) => select(&store, number),
            None => {
                let way = if back { "earlier" } else { "later" };
                let text = format!("No {way} event contains “{wanted}”.");
                store.send(store::Command::Notify(text, false));
            }
        }
    };
    html! {
        <input type="search" id="seek-event" aria-label="Find an event" placeholder="Find"
            {onkeydown} />
    }
}

/// Properties of [`EventDetails`].
#[derive(Properties, PartialEq)]
pub struct EventDetailsProps {
    /// The event.
    pub number: u64,
    /// The event that it is compared with.
    pub compared: Option<u64>,
    /// The run: its details change with it.
    pub view: View,
}

/// The selected event and the knowledge of its node, or a comparison with another event.
#[component]
pub fn EventDetails(props: &EventDetailsProps) -> Html {
    let EventDetailsProps { number, compared, .. } = *props;
    let store = use_store();
    let [what, details] = read(&store, |trace| trace.describe(number));
    let send = |command| store.on(store::Command::Diagram(command));
    html! {
        <aside class="about" aria-label="Selected event">
            <header>
                <h3>{format!("Event {number}")}</h3>
                <IconButton icon="close" label="Clear the selection"
                    onclick={send(Command::Select(None))} />
            </header>
            <p>{what}</p>
            if !details.is_empty() {
                <p class="told">{details}</p>
            }
            <p class="cones">
                <span class="past">{"before"}</span>
                <span class="future">{"after"}</span>
                <span class="apart">{"concurrent"}</span>
            </p>
            {match compared {
                Some(other) if other != number => html! {
                    <>
                        {comparison(&store, other, number)}
                        <SmallButton onclick={send(Command::Compare(None))}>
                            {"End the comparison"}
                        </SmallButton>
                    </>
                },
                Some(_) => html! {
                    <>
                        <p>{"Now select another event."}</p>
                        <SmallButton onclick={send(Command::Compare(None))}>{"Cancel"}</SmallButton>
                    </>
                },
                None => html! {
                    <>
                        {knowledge(&store, number)}
                        <SmallButton title="Compare with another event (Enter)"
                            onclick={send(Command::Compare(Some(number)))}>
                            {"Compare…"}
                        </SmallButton>
                    </>
                },
            }}
        </aside>
    }
}

/// What the event's host knew of every other host.
fn knowledge(store: &Store, number: u64) -> Html {
    let found = read(store, |trace| {
        let focus = Focus::new(trace, number)?;
        let known = focus.knowledge(trace);
        Some((trace.hosts(), trace.timed(), focus, known))
    });
    let Some((hosts, timed, focus, known)) = found else {
        return html! { <p class="empty">{"This event is outside the causal order."}</p> };
    };
    let name = |host: u32| hosts.get(host as usize).map_or("", |host| &*host.name).to_string();
    let item = |host: u32, last: Option<(u64, u64)>, newer: u32| {
        let link = last.map(|(event, at)| {
            let ago = describe::millis(focus.at.saturating_sub(at));
            let text = match timed {
                true => format!("up to event {event}, {ago} ago"),
                false => format!("up to event {event}"),
            };
            event_link(store, event, text)
        });
        html! {
            <li>
                <b>{name(host)}</b>
                {link.unwrap_or_else(|| html! { <span>{"nothing"}</span> })}
                if newer > 0 {
                    <span class="newer">{format!("{newer} newer events unknown")}</span>
                }
            </li>
        }
    };
    let known = known.iter().filter(|known| known.last.is_some() || known.newer > 0);
    html! {
        <>
            <h4>{format!("What {} could know by now", name(focus.host))}</h4>
            <ul class="known">
                {for known.map(|known| item(known.host, known.last, known.newer))}
            </ul>
        </>
    }
}

/// A button that selects an event.
fn event_link(store: &Store, number: u64, text: String) -> Html {
    let store = store.clone();
    let onclick = move |_: MouseEvent| select(&store, number);
    html! { <button type="button" class="link" {onclick}>{text}</button> }
}

/// Two events by every clock that stamped both.
fn comparison(store: &Store, one: u64, other: u64) -> Html {
    let [first, second] = [one, other].map(|number| read(store, |trace| trace.readings(number)));
    let names = [format!("event {one}"), format!("event {other}")];
    let title = html! { <h4>{format!("Compared with {}", names[0])}</h4> };
    let (Some(a), Some(b)) = (first.first(), second.first()) else {
        return html! {
            <>
                {title}
                <p class="empty">{"One of the events is outside the causal order."}</p>
            </>
        };
    };
    let truth = compare(a, b);
    let row = |reading: &Reading, other_reading: &Reading| {
        let show = |reading: &Reading| reading.form.show(&reading.value);
        let both = format!("{one}: {}, {other}: {}", show(reading), show(other_reading));
        let order = compare(reading, other_reading);
        let differs = contradicts(truth, order, reading.form.is_total());
        let wrong = differs && reading.complete;
        let verdict = explain(reading, other_reading, [&names[0], &names[1]]);
        html! {
            <>
                <dt>{reading.clock}</dt>
                <dd class="num">{both}</dd>
                <dd class={if wrong { "wrong" } else { "said" }}>
                    {verdict}
                    if wrong {
                        <b>{". This is wrong."}</b>
                    } else if differs {
                        {" (this clock does not count every event)"}
                    }
                </dd>
            </>
        }
    };
    let rows = first.iter().filter_map(|reading| {
        let same = second.iter().find(|other| other.clock == reading.clock)?;
        Some(row(reading, same))
    });
    html! { <>{title}<dl class="clocks">{for rows}</dl></> }
}

/// Properties of [`EventTable`].
#[derive(Properties, PartialEq)]
pub struct EventTableProps {
    /// The selected event.
    pub selected: Option<u64>,
    /// The run.
    pub view: View,
}

/// The events around the present one as text, with the events whose messages they received.
#[component]
pub fn EventTable(props: &EventTableProps) -> Html {
    let store = use_store();
    let here = props.selected.unwrap_or(props.view.step).max(1);
    let (table, row) = (use_node_ref(), use_node_ref());
    {
        let (table, row) = (table.clone(), row.clone());
        use_effect_with(here, move |_| {
            let (table, row) = (table.cast::<HtmlElement>(), row.cast::<HtmlElement>());
            if let (Some(table), Some(row)) = (table, row) {
                table.set_scroll_top(row.offset_top() - table.client_height() / 2);
            }
        });
    }
    let (before, after) = LISTED;
    let rows = read(&store, |trace| {
        let focus = props.selected.and_then(|selected| Focus::new(trace, selected));
        let numbers = here.saturating_sub(before).max(1)..=here + after;
        numbers.map_while(|number| Row::new(trace, focus.as_ref(), number)).collect::<Vec<_>>()
    });
    let view = |entry: Row| {
        let current = entry.number == here;
        html! {
            <tr key={entry.number} ref={if current { row.clone() } else { NodeRef::default() }}
                aria-current={current.then_some("true")}>
                <th scope="row">
                    {event_link(&store, entry.number, entry.number.to_string())}
                </th>
                <td class="num">{entry.time}</td>
                <td>{entry.what}</td>
                <td>{entry.received}</td>
                <td>{entry.relation}</td>
            </tr>
        }
    };
    html! {
        <div class="twin" tabindex="0" role="region" aria-label="Events as text" ref={table}>
            <table>
                <thead>
                    <tr>
                        for title in ["Event", "Time", "What happened", "Message from", "Relation"] {
                            <th scope="col">{title}</th>
                        }
                    </tr>
                </thead>
                <tbody>{for rows.into_iter().map(view)}</tbody>
            </table>
        </div>
    }
}

/// A row of the table.
struct Row {
    number: u64,
    time: String,
    what: String,
    /// The events that sent the messages which ended here.
    received: String,
    /// The relation to the selected event.
    relation: &'static str,
}

impl Row {
    fn new(trace: &mut dyn Trace, focus: Option<&Focus>, number: u64) -> Option<Row> {
        let entry = trace.entry(number)?;
        let received = entry.messages.iter().map(|message| match message.delivery {
            Delivery::Lost if message.sent == number => format!("its {} was lost", message.kind),
            Delivery::Lost => format!("a message of event {} was lost", message.sent),
            _ => format!("event {}", message.sent),
        });
        let received = received.collect::<Vec<_>>().join(", ");
        let relation = match focus.map(|focus| focus.relation_to(&entry, number)) {
            None | Some(Relation::Outside) => "",
            Some(Relation::Same) => "selected",
            Some(Relation::Before) => "before",
            Some(Relation::After) => "after",
            Some(Relation::Concurrent) => "concurrent",
        };
        let time = if trace.timed() { describe::clock(entry.at) } else { String::new() };
        let [what, _] = trace.describe(number);
        Some(Row { number, time, what, received, relation })
    }
}
