//! The marks above the scrubber: notable events, with a shape for each kind.
//!
//! Together they are one slider that stops at marks alone, so that keys and screen readers reach
//! them as the mouse and the finger do.

use web_sys::Element;
use yew::prelude::*;

use crate::player::analysis::Jump;
use crate::player::describe;
use crate::player::scene::Scene;
use crate::sim::action::{Action, Scheduled};
use crate::sim::info::MarkKind;
use crate::sim::session;
use crate::types::Time;
use crate::ui::state::store::{Command, Store, View, use_store};

/// More marks than this are thinned out, because they could not be told apart.
const MAX_MARKS: usize = 160;
/// The pointer reads a mark that is at most this far away, in pixels.
const REACH: f64 = 12.0;

/// The shape of a mark, in a field of 12 by 12 pixels.
#[derive(Clone, Copy, PartialEq)]
struct Shape {
    class: &'static str,
    name: &'static str,
    path: &'static str,
}

const fn shape(class: &'static str, name: &'static str, path: &'static str) -> Shape {
    Shape { class, name, path }
}

const FAULT: Shape = shape("fault", "Intervention", "M-4 2L4 10M4 2L-4 10");
const LEADERSHIP: Shape = shape("leadership", "Lead", "M0 0L6 6L0 12L-6 6Z");
const DECISION: Shape = shape("decision", "Decision", "M-2 12V8H2V12Z");
const VIOLATION: Shape = shape("violation", "Violation", "M-4 12V0H5L2 3.5L5 7H-2V12Z");
/// The moment at which a caption appears.
const CAPTION: Shape = shape("says", "Caption", "M-4 1H4V8H0L-3 11V8H-4Z");
/// The place where a branch leaves the run.
const FORK: Shape = shape("fork", "Branch", "M0 12V7L-4 1M0 7L4 1");

fn shape_of(kind: MarkKind) -> Shape {
    match kind {
        MarkKind::Fault => FAULT,
        MarkKind::Leadership => LEADERSHIP,
        MarkKind::Decision | MarkKind::Client => DECISION,
        MarkKind::Violation => VIOLATION,
    }
}

#[derive(Clone, PartialEq)]
struct Mark {
    at: Time,
    /// Its event, or the last one before it. `None` if the run has not been computed that far.
    step: Option<u64>,
    shape: Shape,
    /// The text, if it does not come from the event.
    text: Option<String>,
}

impl Mark {
    fn of(mark: &session::Mark) -> Mark {
        Mark { at: mark.at, step: Some(mark.step), shape: shape_of(mark.kind), text: None }
    }

    /// Returns how far along the scrubber it stands, from 0 to 1.
    fn share(&self, view: &Scene) -> f64 {
        let length = view.end.saturating_sub(view.begin()).max(1);
        (self.at.saturating_sub(view.begin()) as f64 / length as f64).min(1.0)
    }

    /// The command that goes there.
    fn seek(&self) -> Command {
        let step = self.step.filter(|_| self.shape != CAPTION);
        step.map_or(Command::SeekTime(self.at), Command::Seek)
    }
}

/// Returns the marks of the run: all but those of the clients' calls.
fn marks(view: &Scene) -> impl Iterator<Item = &session::Mark> {
    view.marks.iter().filter(|mark| mark.kind != MarkKind::Client)
}

/// Returns every mark: those of the run, the faults to come, captions, and where branches leave.
fn all(store: &Store, view: &Scene) -> Vec<Mark> {
    let every = marks(view).count() / MAX_MARKS + 1;
    let few_faults = marks(view).filter(|mark| mark.kind == MarkKind::Fault).count() <= MAX_MARKS;
    let of_run = marks(view).enumerate().filter_map(|(at, mark)| {
        let rare = mark.kind == MarkKind::Violation || (mark.kind == MarkKind::Fault && few_faults);
        (rare || (at + 1) % every == 0).then(|| Mark::of(mark))
    });

    let current = view.branches.iter().find(|row| row.current).map(|row| row.id);
    let forks = view.branches.iter().filter_map(|row| {
        let text = match () {
            () if row.parent == current => format!("the branch “{}” leaves", row.label),
            () if row.current => format!("this branch begins: {}", row.label),
            () => return None,
        };
        let step = row.from?;
        let at = if step == 0 { 0 } else { store.read(|run| run.event(step))?.at };
        Some(Mark { at, step: Some(step), shape: FORK, text: Some(text) })
    });

    let captions = view.captions.all.iter().take(view.captions.count).enumerate();
    let captions = captions.map(|(place, (at, text))| Mark {
        at: *at,
        step: view.captions.steps.get(place).copied(),
        shape: CAPTION,
        text: Some(text.to_string()),
    });
    let all = captions.chain(planned(store, view)).chain(of_run).chain(forks);
    // The scrubber of a lesson covers only its step.
    all.filter(|mark| view.passage.is_none() || (view.begin()..=view.end).contains(&mark.at))
        .collect()
}

/// Returns the faults of the scenario that the run has not reached yet.
fn planned(store: &Store, view: &Scene) -> Vec<Mark> {
    let known = view.marks.last().filter(|_| view.head > 0).map(|mark| mark.at);
    let is_fault = |action: &Action| match action {
        Action::Request { .. } | Action::Command { .. } => false,
        Action::Deliver(_) | Action::Fire { .. } => !view.manual,
        _ => true,
    };
    store.read(|run| {
        let ahead = run.session().setup().script.iter().filter(|done| {
            let at = done.moment.at;
            Some(at) > known && (view.now..=view.end).contains(&at) && is_fault(&done.action)
        });
        let mark = |done: &Scheduled| {
            let text = Some(view.teller.action(&done.action));
            Mark { at: done.moment.at, step: None, shape: FAULT, text }
        };
        ahead.take(MAX_MARKS).map(mark).collect()
    })
}

/// Properties of [`Marks`].
#[derive(Properties, PartialEq)]
pub struct MarksProps {
    /// The run.
    pub view: View,
}

/// The strip of marks.
#[component]
pub fn Marks(props: &MarksProps) -> Html {
    let MarksProps { view } = props;
    let store = use_store();
    // The mark under the pointer.
    let read = use_state_eq(|| None::<Mark>);
    let shown = all(&store, view);
    let count = marks(view).count();
    let passed = marks(view).filter(|mark| mark.step <= view.step);
    let (passed, last) = passed.fold((0, None), |(count, _), mark| (count + 1, Some(mark)));
    let text = match last {
        Some(mark) => describe(&store, view, &Mark::of(mark)),
        None if count == 0 => "No marks yet".to_string(),
        None => format!("Before the first of {count}"),
    };
    let nearest = {
        let (view, shown) = (view.clone(), shown.clone());
        move |event: &MouseEvent| {
            let strip: Element = event.target_dyn_into::<Element>()?.closest(".marks").ok()??;
            let bounds = strip.get_bounding_client_rect();
            let at = (f64::from(event.client_x()) - bounds.left()).clamp(0.0, bounds.width());
            let away = |mark: &Mark| (mark.share(&view) * bounds.width() - at).abs();
            // The topmost mark takes precedence.
            let near = shown.iter().rev().filter(|mark| away(mark) <= REACH);
            near.min_by(|one, other| away(one).total_cmp(&away(other))).cloned()
        }
    };
    let onmousemove = {
        let (read, nearest) = (read.setter(), nearest.clone());
        move |event: MouseEvent| read.set(nearest(&event))
    };
    let onclick = {
        let (store, read) = (store.clone(), read.setter());
        move |event: MouseEvent| {
            let mark = nearest(&event);
            if let Some(mark) = &mark {
                store.send(mark.seek());
            }
            read.set(mark);
        }
    };
    let onmouseleave = {
        let read = read.setter();
        move |_| read.set(None)
    };
    let tip = read.as_ref().filter(|mark| shown.contains(mark)).map(|mark| {
        let at = mark.share(view) * 100.0;
        html! {
            <p class="tip" role="tooltip" style={format!("--at:{at:.1}%")}>
                {describe(&store, view, mark)}
            </p>
        }
    });
    let onkeydown = move |event: KeyboardEvent| {
        let forward = match event.key().as_str() {
            _ if store.page().presenting => return,
            "ArrowRight" | "ArrowUp" => true,
            "ArrowLeft" | "ArrowDown" => false,
            _ => return,
        };
        event.prevent_default();
        store.send(Command::Jump(Jump::Mark, forward));
    };
    html! {
        <div class="strip-of-marks">
            <div class="marks" id="marks" role="slider" tabindex="0" aria-label="Marks"
                aria-valuemin="0" aria-valuemax={count.to_string()}
                aria-valuenow={passed.to_string()} aria-valuetext={text}
                aria-keyshortcuts="B Shift+B"
                {onkeydown} {onclick} {onmousemove} {onmouseleave}>
                <svg width="100%" height="12" aria-hidden="true">
                    for mark in &shown {
                        <svg style="overflow:visible" x={format!("{:.1}%", mark.share(view) * 100.0)}>
                            {draw(mark.shape)}
                        </svg>
                    }
                </svg>
            </div>
            {tip}
        </div>
    }
}

fn draw(shape: Shape) -> Html {
    html! { <path class={shape.class} d={shape.path} /> }
}

/// Returns what happened at a mark, in words.
fn describe(store: &Store, view: &Scene, mark: &Mark) -> String {
    let Mark { step, at, shape, text } = mark;
    let text = text.clone().or_else(|| {
        let event = store.read(|run| run.event((*step)?))?;
        Some(view.teller.sentence(&event))
    });
    let step = step.map_or(String::new(), |step| format!(", event {step}"));
    format!("{}{step}, {}: {}", shape.name, describe::clock(*at), text.unwrap_or_default())
}

/// The legend of the shapes.
pub fn legend() -> Html {
    html! {
        <dl class="legend marks-legend">
            for shape in [CAPTION, FAULT, LEADERSHIP, DECISION, VIOLATION, FORK] {
                <div>
                    <dt class="marks">
                        <svg viewBox="-7 0 14 13" width="14" height="13" aria-hidden="true">
                            {draw(shape)}
                        </svg>
                    </dt>
                    <dd>{shape.name}</dd>
                </div>
            }
        </dl>
    }
}
