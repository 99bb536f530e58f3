//! The list of events, with a filter. Only the visible rows are elements of the page, so the list
//! may be as long as the run.

mod filter;
mod input;

use std::cmp::Ordering;
use std::ops::Range;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::player::analysis::{Filter, Request};
use crate::player::code::arrival;
use crate::player::describe;
use crate::player::scene::Scene;
use crate::player::teller::Teller;
use crate::sim::navigate::Kind;
use crate::sim::trace::{self, EventKind};
use crate::types::NodeNames;
use crate::ui::components::button::SmallButton;
use crate::ui::components::source_line::source_line;
use crate::ui::state::store::{Command, Store, View, use_store};
use filter::FilterBar;

/// The height of a row, as in the style sheet.
const ROW: f64 = 40.0;
/// The number of rows that are rendered beyond either edge.
const OVERSCAN: usize = 4;
/// The greatest height of the list. Browsers place elements wrongly far beyond it, so a longer list
/// scrolls in larger steps.
const MAX_HEIGHT: f64 = 12_000_000.0;

/// Properties of [`Events`].
#[derive(Properties, PartialEq)]
pub struct EventsProps {
    /// The run.
    pub view: View,
    /// Which events are shown.
    pub filter: Filter,
    /// The number of matches so far.
    pub found: usize,
    /// The number of events searched so far.
    pub searched: u64,
}

/// The filter and the list.
#[component]
pub fn Events(props: &EventsProps) -> Html {
    let EventsProps { view, filter, searched, .. } = props;
    let store = use_store();
    let list = use_node_ref();
    let in_sight = use_state_eq(|| Viewport { top: 0.0, height: 600.0 });
    let onscroll = use_callback((list.clone(), in_sight.setter()), |_: Event, (list, in_sight)| {
        in_sight.set(Viewport::of(list));
    });
    let rows = Rows::new(&store, view, filter);
    let (scrolled, setter) = (list.clone(), in_sight.setter());
    use_effect_with((view.step, filter.clone()), move |_| {
        rows.show_present(&scrolled);
        setter.set(Viewport::of(&scrolled));
    });
    let (range, shift) = rows.rendered(*in_sight);
    let height = (rows.count as f64 * ROW).min(MAX_HEIGHT);
    html! {
        <>
            <FilterBar view={view.clone()} filter={filter.clone()} found={rows.count}
                searched={*searched} />
            <div class="events" tabindex="0" role="region" ref={list} {onscroll}
                aria-label={format!("Events, {} in all", rows.count)}>
                if rows.count == 0 {
                    {empty(&store, view, filter, *searched)}
                }
                <ol start={(range.start + 1).to_string()} style={format!("height:{height:.1}px")}>
                    for (place, event) in events(&store, filter, range) {
                        <Row key={event.step} event={event.clone()} teller={view.teller.clone()}
                            names={view.names} top={place as f64 * ROW + shift}
                            present={event.step.cmp(&view.step)} />
                    }
                </ol>
            </div>
        </>
    }
}

/// The events of some rows, each with the place of its row.
fn events(store: &Store, filter: &Filter, rows: Range<usize>) -> Vec<(usize, Rc<trace::Event>)> {
    store.read(|run| {
        let event = |place: usize| {
            let step = if filter.on() { *run.found().get(place)? } else { place as u64 + 1 };
            Some((place, run.event(step)?))
        };
        rows.filter_map(event).collect()
    })
}

/// The visible part of the list, in pixels of its scroll bar.
#[derive(Clone, Copy, PartialEq)]
struct Viewport {
    top: f64,
    height: f64,
}

impl Viewport {
    fn of(list: &NodeRef) -> Viewport {
        let list = list.cast::<Element>();
        let sizes = list.map(|list| (list.scroll_top(), list.client_height()));
        let (top, height) = sizes.unwrap_or_default();
        Viewport { top: f64::from(top), height: f64::from(height) }
    }
}

/// All rows of the list.
#[derive(Clone, Copy)]
struct Rows {
    count: usize,
    /// The row of the present event, or of the last one before it.
    present: usize,
    /// The number of pixels of the list for each pixel of its scroll bar.
    scale: f64,
}

impl Rows {
    fn new(store: &Store, view: &Scene, filter: &Filter) -> Rows {
        let (count, passed) = match filter.on() {
            true => store.read(|run| {
                (run.found().len(), run.found().partition_point(|step| *step <= view.step))
            }),
            false => (view.head as usize, view.step as usize),
        };
        let scale = (count as f64 * ROW / MAX_HEIGHT).max(1.0);
        Rows { count, present: passed.saturating_sub(1), scale }
    }

    /// Returns which rows to render for the viewport, and how far to move them.
    fn rendered(self, Viewport { top, height }: Viewport) -> (Range<usize>, f64) {
        let above = top * self.scale;
        let first = ((above / ROW) as usize).saturating_sub(OVERSCAN);
        let last = ((above + height) / ROW) as usize + OVERSCAN;
        (first.min(self.count)..last.min(self.count), top - above)
    }

    /// Scrolls to the present row, unless it is visible.
    fn show_present(self, list: &NodeRef) {
        let Viewport { top, height } = Viewport::of(list);
        let (above, row) = (top * self.scale, self.present as f64 * ROW);
        if let Some(list) = list.cast::<Element>()
            && (row < above || row + ROW > above + height)
        {
            list.set_scroll_top(((row - height / 2.0).max(0.0) / self.scale) as i32);
        }
    }
}

/// What an empty list says: why it is empty, and what will fill it.
fn empty(store: &Store, view: &Scene, filter: &Filter, searched: u64) -> Html {
    if view.head == 0 {
        return html! { <p class="empty">{"No events yet. Press Play, or step with →."}</p> };
    }
    if searched < view.head {
        return html! { <p class="empty">{"Searching…"}</p> };
    }
    let mut text = "No event".to_string();
    if filter.kind != Kind::Any {
        text += &format!(" of the kind “{}”", describe::kind(filter.kind, view.info));
    }
    if let Some(node) = filter.node {
        text += &format!(" at {}", view.teller.name(node));
    }
    if !filter.text.trim().is_empty() {
        text += &format!(" with “{}”", filter.text.trim());
    }
    html! {
            <div class="empty">
                <p>{format!("{text} among the first {}. New matches appear here.", view.head)}</p>
                <SmallButton onclick={store.on(Command::Toggle)}>
    {if view.playing { "Pause" } else { "Continue the run" }}
    </SmallButton>
            </div>
        }
}

#[derive(Properties)]
struct RowProps {
    event: Rc<trace::Event>,
    teller: Rc<Teller>,
    names: NodeNames,
    /// The distance from the top of the list, in pixels.
    top: f64,
    /// Whether it lies before the present event, is that, or lies after it.
    present: Ordering,
}

impl PartialEq for RowProps {
    /// An event never changes, and its run has one protocol and the same nodes all along.
    fn eq(&self, other: &RowProps) -> bool {
        Rc::ptr_eq(&self.event, &other.event)
            && Rc::ptr_eq(&self.teller, &other.teller)
            && self.top == other.top
            && self.present == other.present
    }
}

/// An event. A click goes there; the present one can be explained.
#[component]
fn Row(props: &RowProps) -> Html {
    let RowProps { event, teller, names, top, present } = props;
    let store = use_store();
    let step = event.step;
    let kind = match &event.kind {
        EventKind::Receive { .. } => "receive",
        EventKind::Missed { .. } => "missed",
        EventKind::Timer(_) => "timer",
        EventKind::Wake => "start",
        EventKind::Action { .. } => "action",
    };
    let when = match present {
        Ordering::Less => None,
        Ordering::Equal => Some("now"),
        Ordering::Greater => Some("future"),
    };
    let present = present.is_eq();
    let broke = (!event.broke.is_empty()).then_some("broke");
    html! {
        <li class={classes!("event", kind, when, broke)} value={step.to_string()}
            style={format!("top:{:.1}px", *top)}
            data-lights={describe::highlight_targets(event, *names)}>
            <button type="button" aria-current={present.then_some("step")}
                title={format!("Event {step}, {}", describe::exact(event.at))}
                onclick={store.on(Command::Seek(step))}>
                <span class="at">{describe::clock(event.at)}</span>
                <span class="what">{teller.short(event)}</span>
                <span class="notes">{teller.details(event)}</span>
            </button>
            if present {
                {arrival(event).and_then(|message| source_line(&store, message, "small why code-line"))}
                <button type="button" class="small why" aria-keyshortcuts="Q"
                    aria-label={format!("Why did event {step} happen?")}
                    onclick={store.on(Command::Analysis(Request::Why(Some(step))))}>
                    {"Why?"}
                </button>
            }
        </li>
    }
}
