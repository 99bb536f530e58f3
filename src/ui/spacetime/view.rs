//! The components of the space-time diagram.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, HtmlCanvasElement, ResizeObserver};
use yew::prelude::*;

use super::input::{self, ZOOM};
use super::live::LiveDiagram;
use super::read;
use super::text::{EventDetails, EventTable, Search, describe_event};
use crate::diagram::camera::Axis;
use crate::diagram::trace::Host;
use crate::draw::lights::light;
use crate::draw::notices::Notices;
use crate::draw::scale;
use crate::draw::spacetime::{self, LEAST_PITCH, Lanes, MARGIN};
use crate::draw::{Area, Drawing, between, fixed};
use crate::player::panes::Dialog;
use crate::player::scene::Selection;
use crate::player::shell::Shell;
use crate::player::spacetime::{Command, DiagramState};
use crate::types::NodeId;
use crate::ui::components::button::{IconButton, SmallButton};
use crate::ui::components::icons::icon;
use crate::ui::components::menu::{self, Menu};
use crate::ui::figure::Figure;
use crate::ui::hooks::browser;
use crate::ui::state::store::{self, Paint, Store, View, use_store};

/// The largest distance of two lanes in the diagram under the stage.
const PITCH: f64 = 64.0;
/// The height of the window that the rest of the page needs.
const RESERVED_HEIGHT: f64 = 212.0;

/// Properties of [`SpaceTime`].
#[derive(Properties, PartialEq)]
pub struct SpaceTimeProps {
    /// The run.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
    /// True if it fills its container, as on the stage: without a toolbar, and with its explanation
    /// below the drawing. Otherwise it is the panel under the stage.
    #[prop_or_default]
    pub fill: bool,
}

/// The space-time diagram. It follows the run while that plays. A press or the arrow keys select an
/// event; Shift with a press, or Enter, compares two. A press on a lane, its name or a message in
/// flight opens its menu.
#[component]
pub fn SpaceTime(props: &SpaceTimeProps) -> Html {
    let SpaceTimeProps { view, shell, fill } = props;
    let store = use_store();
    let live = use_memo(store.clone(), |store| LiveDiagram::new(store.clone()));
    let state = &shell.diagram;
    let is_static = !view.playing || state.log.is_some();
    let selected = state.selected.filter(|_| is_static);
    let field = html! {
        <Field live={live.clone()} view={view.clone()} shell={shell.clone()} fill={*fill} />
    };
    if *fill {
        return html! {
            <div class="spacetime fill">
                {field}
                <Explanation view={view.clone()} shell={shell.clone()} {selected} />
                <Menu view={view.clone()} shell={shell.clone()} />
            </div>
        };
    }
    html! {
        <section class="spacetime" id="spacetime" aria-label="Space-time diagram">
            {toolbar(&store, state, &live)}
            <div class="both">
                if state.text {
                    <EventTable selected={state.selected} view={view.clone()} />
                } else {
                    {field}
                }
                if let Some(number) = selected {
                    <EventDetails {number} compared={state.compared} view={view.clone()} />
                }
            </div>
            <Menu view={view.clone()} shell={shell.clone()} in_diagram={true} />
        </section>
    }
}

fn toolbar(store: &Store, state: &DiagramState, live: &Rc<LiveDiagram>) -> Html {
    let send = |command| store.on(store::Command::Diagram(command));
    let zoom = |by: f64| {
        let live = live.clone();
        move |_: MouseEvent| live.zoom(by, None)
    };
    let choice = |label: &'static str, on: bool, command| {
        html! {
            <button type="button" class="choice" aria-pressed={on.to_string()}
                onclick={send(command)}>
                {label}
            </button>
        }
    };
    let title = state.log.as_ref().map(|log| log.borrow().title.to_string());
    let (source, onclick) = match title {
        Some(_) => ("Back to the run", send(Command::Show(None))),
        None => ("Open a log…", store.on(store::Command::Dialog(Some(Dialog::Import)))),
    };
    // Without times, the axis can only show the order.
    let timed = read(store, |trace| trace.timed());
    html! {
        <header>
            <h2>{title.unwrap_or_else(|| "Space-time".to_string())}</h2>
            <IconButton icon="out" label="See more events" keys="S" onclick={zoom(1.0 / ZOOM)} />
            <IconButton icon="in" label="See fewer events, enlarged" keys="W" onclick={zoom(ZOOM)} />
            if timed {
                {choice("Time to scale", state.axis == Axis::Time, Command::ToggleAxis)}
            }
            {choice("As text", state.text, Command::ToggleText)}
            <Search />
            <button type="button" class="choice" {onclick}>{source}</button>
            <IconButton icon="close" label="Close the diagram" keys="G"
                onclick={send(Command::Toggle)} />
        </header>
    }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    live: Rc<LiveDiagram>,
    view: View,
    shell: Rc<Shell>,
    fill: bool,
}

/// The names of the lanes, and the canvas.
#[component]
fn Field(props: &FieldProps) -> Html {
    let FieldProps { live, view, shell, fill } = props;
    let store = use_store();
    let (field, canvas) = (use_node_ref(), use_node_ref());
    let size = use_size(&store, live, &field, &canvas);
    let state = &shell.diagram;
    let (hosts, here) = read(&store, |trace| {
        let present = if state.log.is_some() { 1 } else { view.step };
        let here = state.selected.or(Some(present).filter(|step| *step > 0));
        let here = here.map(|number| describe_event(trace, number));
        (trace.hosts(), here.unwrap_or_else(|| "Nothing has happened yet".to_string()))
    });
    let stage = canvas.cast::<Element>().and_then(|it| it.closest(".stage").ok().flatten());
    let scale = stage.as_ref().map_or(1.0, |stage| {
        let size = (f64::from(stage.client_width()), f64::from(stage.client_height()));
        scale::of_stage(size, shell.presenting, view.staging.insists())
    });
    let foot = stage.as_ref().filter(|_| state.log.is_none()).map(Element::client_width);
    let foot = foot.map(|width| notices(view, f64::from(width) / scale));
    let mut lanes = Lanes::new(hosts.len(), &state.folded, (size.0 / scale, size.1 / scale));
    // The names take room from the canvas on the side that the direction chooses. So a canvas that is
    // almost square would turn back and forth. So would a stage whose height follows a caption or
    // the step of a lesson.
    if let Some(field) = field.cast::<Element>().filter(|_| *fill) {
        lanes.down = view.passage.is_none() && field.client_height() > field.client_width() * 6 / 5;
    }
    use_effect_with((live.clone(), lanes.clone(), scale), |(live, lanes, scale)| {
        live.lay_out(lanes.clone(), *scale);
        if let Some(diagram) = stage.and_then(|stage| stage.first_element_child()) {
            let _ = diagram.set_attribute("style", &format!("--scale:{}", fixed(*scale)));
        }
    });

    let style = (!fill).then(|| {
        let rows = hosts.len() - state.folded.len() + usize::from(!state.folded.is_empty());
        let room = browser::window().and_then(|window| window.inner_height().ok()?.as_f64());
        let room = (room.unwrap_or_default() / 2.0 - RESERVED_HEIGHT - MARGIN) / rows as f64;
        let height = MARGIN + rows as f64 * between(room, LEAST_PITCH, PITCH);
        format!("height:{}px", fixed(height))
    });
    let item = match lanes.down {
        true => format!("width:{}px", fixed(lanes.pitch() * scale)),
        false => format!("height:{}px", fixed(lanes.pitch() * scale)),
    };
    let margin = match lanes.down {
        true => format!("padding-left:{}px", fixed(lanes.margin() * scale)),
        false => format!("padding-top:{}px", fixed(lanes.margin() * scale)),
    };
    let fold = |label: String, text: Html, command: Command, lights: Option<String>| {
        html! {
            <li key={label.clone()} style={item.clone()}>
                <button type="button" title={label.clone()} aria-label={label} data-lights={lights}
                    onclick={store.on(store::Command::Diagram(command))}>
                    {text}
                </button>
            </li>
        }
    };
    let name = |host: &Host| match host.role {
        "" => html! { &host.name },
        role => html! { <span>{&host.name}<br />{role}</span> },
    };
    let acts = state.log.is_none() && menu::is_offered(&shell.query);
    let actions = |lane: u32, host: &Host| {
        let (store, id) = (store.clone(), view.name(NodeId(lane)));
        let onclick = move |event: MouseEvent| {
            let (what, pressed) = (Selection::Node(NodeId(lane)), event.target_unchecked_into());
            menu::open_at(&store, what, &pressed, menu::takes_focus(&event));
        };
        html! {
            <li key={id.clone()} style={item.clone()}>
                <button type="button" class="acts" id={fill.then(|| format!("focus-{id}"))}
                    aria-haspopup="menu" aria-label={format!("{}: actions", host.name)}
                    data-lights={format!("node:{id}")} {onclick}>
                    {name(host)}
                </button>
            </li>
        }
    };
    let shown = (0..).zip(&hosts).filter(|(lane, _)| !state.folded.contains(lane));
    let names: Vec<&str> =
        state.folded.iter().filter_map(|lane| Some(&*hosts.get(*lane as usize)?.name)).collect();
    let field = html! {
        <div ref={field} class={classes!("field", lanes.down.then_some("down"))} tabindex="0"
            role="application" id={if *fill { "stage-lanes" } else { "lanes" }}
            aria-roledescription="space-time diagram"
            aria-label={format!("Events of {} lanes. {here}", hosts.len())}
            aria-keyshortcuts="ArrowLeft ArrowRight ArrowUp ArrowDown Enter W A S D">
            <ul class="lanes" aria-label="Lanes" style={margin}>
                for (lane, host) in shown {
                    {match acts {
                        true => actions(lane, host),
                        false => fold(format!("Fold the lane of {}", host.name), name(host),
                            Command::Fold(lane),
                            state.log.is_none().then(|| format!("node:{}", view.name(NodeId(lane))))),
                    }}
                }
                if !names.is_empty() {
                    {fold(format!("Unfold {}", names.join(", ")),
                        html! { <>{format!("+{}", names.len())}{icon("up")}</> },
                        Command::Unfold, None)}
                }
            </ul>
            <canvas ref={canvas} aria-hidden="true" {style} />
        </div>
    };
    html! { <>{field}{foot.unwrap_or_default()}</> }
}

/// The rules that are off. If an author directs the picture, also the remark and the notice of a
/// violation, which marks may mean.
fn notices(view: &View, width: f64) -> Html {
    let notices = Notices::of(&view.staged);
    let notices = if view.staging.insists() { notices } else { notices.essential() };
    let mut drawing = Drawing::new(width, notices.height(width), "Notices");
    drawing.push(notices.element(Area::new(width, drawing.height)));
    light(&mut drawing.elements, None, &view.staging.phrases);
    html! {
        if notices != Notices::default() {
            <Figure {drawing} names={view.names} class="foot" />
        }
    }
}

/// Connects a diagram with its elements for as long as they are on the page. Returns the size of the
/// canvas.
#[hook]
fn use_size(
    store: &Store,
    live: &Rc<LiveDiagram>,
    field: &NodeRef,
    canvas: &NodeRef,
) -> (f64, f64) {
    let size = use_state_eq(|| (0.0, 0.0));
    let elements = (field.clone(), canvas.clone());
    let setter = size.setter();
    use_effect_with((store.clone(), live.clone()), move |(store, live)| {
        let (field, canvas) = elements;
        let parts = field.cast::<Element>().zip(canvas.cast::<HtmlCanvasElement>());
        let connected = parts.map(|(field, canvas)| {
            live.attach(Some(canvas.clone()));
            let listeners = input::listen(store, live, field, canvas.clone().into());
            let painter: Rc<Paint> = {
                let live = live.clone();
                Rc::new(move |_| live.paint())
            };
            store.on_frame(&painter);
            let measured = canvas.clone();
            let on_resize = Closure::<dyn FnMut()>::new(move || {
                let (width, height) = (measured.client_width(), measured.client_height());
                setter.set((f64::from(width), f64::from(height)));
            });
            let observer = ResizeObserver::new(on_resize.as_ref().unchecked_ref()).ok();
            if let Some(observer) = &observer {
                observer.observe(&canvas);
            }
            (listeners, painter, observer, on_resize)
        });
        let live = live.clone();
        move || {
            live.attach(None);
            if let Some((_, _, Some(observer), _)) = &connected {
                observer.disconnect();
            }
        }
    });
    *size
}

#[derive(Properties, PartialEq)]
struct ExplanationProps {
    view: View,
    shell: Rc<Shell>,
    selected: Option<u64>,
}

/// How to read the diagram, and how the compared events are related.
#[component]
fn Explanation(props: &ExplanationProps) -> Html {
    let ExplanationProps { view, shell, selected } = props;
    let store = use_store();
    let compared = shell.diagram.compared.filter(|_| selected.is_some());
    let now = shell.diagram.log.is_none().then_some(view.now);
    let shown = spacetime::View { position: view.step, now, selected: *selected, compared };
    // An author who has named the diagram explains it too.
    if view.staging.insists() && selected.is_none() {
        return Html::default();
    }
    let lines = read(&store, |trace| spacetime::explain(trace, &shown));
    let button = |text: &'static str, command| {
        let onclick = store.on(store::Command::Diagram(command));
        html! { <SmallButton {onclick}>{text}</SmallButton> }
    };
    html! {
        <div class="explanation">
            <p>
                for line in lines {
                    <span>{line}</span>
                }
            </p>
            {match (*selected, compared) {
                (Some(one), Some(other)) if one == other => html! {
                    <span role="status">{"Now select another event."}</span>
                },
                (Some(_), Some(_)) => button("End the comparison", Command::Compare(None)),
                (Some(one), None) => button("Compare with…", Command::Compare(Some(one))),
                (None, _) => Html::default(),
            }}
        </div>
    }
}
