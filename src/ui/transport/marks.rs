//! The marks above the scrubber: notable events, with a shape for each kind.
//!
//! Together they are one slider that stops at marks alone, so that keys and screen readers reach
//! them as the mouse and the finger do.

use web_sys::Element;
use yew::prelude::*;

use crate::player::analysis::{Jump, marks};
use crate::player::describe;
use crate::player::scene::Scene;
use crate::sim::info::MarkKind;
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
    step: u64,
    /// The time, if it is not that of the event.
    at: Option<Time>,
    shape: Shape,
    /// The text, if it does not come from the event.
    text: Option<String>,
}

/// Returns every mark: captions, those of the run, and the places where branches left it.
fn all(view: &Scene) -> Vec<Mark> {
    let every = marks(view).count() / MAX_MARKS + 1;
    let of_run = marks(view).enumerate().filter_map(|(at, (step, kind))| {
        let kept = (at + 1) % every == 0 || matches!(kind, MarkKind::Fault | MarkKind::Violation);
        kept.then(|| Mark { step, at: None, shape: shape_of(kind), text: None })
    });
    let current = view.branches.iter().find(|row| row.current).map(|row| row.id);
    let forks = view.branches.iter().filter_map(|row| {
        let text = match () {
            () if row.parent == current => format!("the branch “{}” leaves", row.label),
            () if row.current => format!("this branch begins: {}", row.label),
            () => return None,
        };
        Some(Mark { step: row.from?, at: None, shape: FORK, text: Some(text) })
    });
    let captions = view.captions.all.iter().zip(&*view.captions.steps);
    let captions = captions.map(|((at, text), step)| Mark {
        step: *step,
        at: Some(*at),
        shape: CAPTION,
        text: Some(text.to_string()),
    });
    captions.chain(of_run).chain(forks).collect()
}

/// Returns how far along the scrubber an event stands, from 0 to 1.
fn share(step: u64, view: &Scene) -> f64 {
    step as f64 / view.head.max(1) as f64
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
    let shown = all(view);
    let count = marks(view).count();
    let passed = marks(view).filter(|(step, _)| *step <= view.step);
    let (passed, last) = passed.fold((0, None), |(count, _), mark| (count + 1, Some(mark)));
    let text = match last {
        Some((step, kind)) => {
            describe(&store, view, &Mark { step, at: None, shape: shape_of(kind), text: None })
        }
        None if count == 0 => "No marks yet".to_string(),
        None => format!("Before the first of {count}"),
    };
    let nearest = {
        let (view, shown) = (view.clone(), shown.clone());
        move |event: &MouseEvent| {
            let strip: Element = event.target_dyn_into::<Element>()?.closest(".marks").ok()??;
            let bounds = strip.get_bounding_client_rect();
            let at = (f64::from(event.client_x()) - bounds.left()).clamp(0.0, bounds.width());
            let away = |mark: &Mark| (share(mark.step, &view) * bounds.width() - at).abs();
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
                store.send(mark.at.map_or(Command::Seek(mark.step), Command::SeekTime));
            }
            read.set(mark);
        }
    };
    let onmouseleave = {
        let read = read.setter();
        move |_| read.set(None)
    };
    let tip = read.as_ref().filter(|mark| shown.contains(mark)).map(|mark| {
        let at = share(mark.step, view) * 100.0;
        html! {
            <p class="tip" role="tooltip" style={format!("--at:{at:.1}%")}>
                {describe(&store, view, mark)}
            </p>
        }
    });
    let onkeydown = move |event: KeyboardEvent| {
        let forward = match event.key().as_str() {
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
                        <svg style="overflow:visible" x={format!("{:.1}%", share(mark.step, view) * 100.0)}>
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
    let event = store.read(|player| player.event(*step));
    let at = at.or_else(|| Some(event.as_ref()?.at));
    let at = at.map_or(String::new(), |at| format!(", {}", describe::clock(at)));
    let text =
        text.clone().or_else(|| Some(describe::sentence(event.as_ref()?, view.info, view.names)));
    format!("{}, event {step}{at}: {}", shape.name, text.unwrap_or_default())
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
