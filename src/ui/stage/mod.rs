//! The stage: the pictures of a run, with all interaction.
//!
//! [`crate::draw`] creates the drawings. This module makes nodes, links and messages elements that
//! can be pressed, focused and read aloud. Each is a component that is rendered again only if it
//! has changed. Moving parts are painted on a canvas above them by the [`painter`].

mod overlay;
mod painter;
pub mod pointer;
mod regions;
mod roster;
pub mod tools;
mod typing;
mod unknown;

use std::rc::Rc;

use overlay::Overlay;
use painter::Painter;
use tools::ToolHint;
use unknown::unknown_events;
use web_sys::{Element as DomElement, HtmlCanvasElement};
use yew::prelude::*;

use crate::draw::incidents::Incident;
use crate::draw::lights::light;
use crate::draw::network::card::CORNER;
use crate::draw::network::space::Space;
use crate::draw::network::{Annotations, Layout, Link, Logs, Node, message, partition, pill};
use crate::draw::scene::WORDED_MAX;
use crate::draw::{Area, Element, Point, fixed, groups, stage};
use crate::player::choices::STACKS;
use crate::player::command::Highlight;
use crate::player::describe;
use crate::player::menu::has_taps;
use crate::player::scene::Selection;
use crate::player::shell::Shell;
use crate::player::stage::{StageState, Tool};
use crate::scenario::staging::Staging;
use crate::sim::info::StagePart;
use crate::types::{MessageName, NodeId, NodeNames};
use crate::ui::components::loading::{Need, use_part};
use crate::ui::figure::render;
use crate::ui::hooks::size::watch_size;
use crate::ui::state::store::loading::PICTURES;
use crate::ui::state::store::{Command, Paint, Store, View, use_store};
use crate::view::Panel;

/// Properties of [`Stage`].
#[derive(Properties, PartialEq)]
pub struct StageProps {
    /// The run.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
    /// The positions of the nodes.
    pub layout: Layout,
    /// The user's arrangement of the stage.
    pub stage: Rc<StageState>,
    /// The index of the run that it shows, if there are two.
    pub lane: usize,
    /// The controls with which a design is edited. They lie over the picture.
    pub handles: Option<Html>,
}

/// More messages than this get no targets of their own; the list of messages has them.
const TARGETS: usize = 60;
/// With more messages in flight than this, the node of the last event does not glow: each event
/// would start a new glow before the last has faded.
const GLOWS: usize = 20;
/// The distance of an outline from its node.
const HALO: f64 = 5.0;
/// The keys that act on the focused node.
const KEYS: &str = "C Z I J T E O Alt+ArrowLeft Alt+ArrowRight Alt+ArrowUp Alt+ArrowDown";

/// The stage of a run.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    let store = use_store();
    let (frame, canvas) = (use_node_ref(), use_node_ref());
    let painter = use_mut_ref(Painter::default);
    use_effect_with((), {
        let (frame, canvas, store, lane) =
            (frame.clone(), canvas.clone(), store.clone(), props.lane);
        move |()| {
            painter.borrow_mut().attach(canvas.cast::<HtmlCanvasElement>());
            let paint: Rc<Paint> = {
                let (store, painter) = (store.clone(), painter.clone());
                Rc::new(move |changed| {
                    if changed {
                        painter.borrow_mut().follow(&store, lane);
                    }
                })
            };
            store.on_frame(&paint);
            let stage = frame.cast::<DomElement>();
            let listeners = stage.map(|stage| pointer::listen(stage, &store, &painter, lane));
            // Both stages have the same size.
            let resize = move |width, height| store.send(Command::Resize(width, height));
            let watched = (lane == 0).then(|| watch_size(&frame, Box::new(resize)));
            move || {
                drop((listeners, paint));
                if let Some(watched) = watched {
                    watched();
                }
            }
        }
    });
    let StageProps { view, shell, layout, stage, lane, handles } = props;
    let need = if layout.pictures.is_empty() { Need::None } else { Need::Now };
    let is_loading = use_part(&store, shell, &PICTURES, need);
    let is_grouping = use_groups(&store, view, shell);
    let pictures = layout.pictures.iter().copied().filter(|_| PICTURES.get().is_some());
    // Only the stage of the selected run is interactive. The other one shows the same details.
    let active = store.lane() == *lane;
    let tool = if active { &stage.tool } else { &Tool::None };
    let mut foot = stage::foot(&view.staged, layout.foot, layout.names.servers > 0);
    light(&mut foot, None, &view.staging.phrases);
    let hand = match tool {
        Tool::None if stage.camera.k > 1.0 => "near",
        Tool::None => "none",
        Tool::Move(..) => "place",
        Tool::Pen(_) => "rift",
        Tool::PickNode(_) => "tell",
    };
    html! {
        <div class="stage" role="group" tabindex="-1" ref={frame}
            id={if active { "stage" } else { "stage-beside" }}
            aria-label={format!("{}: {} nodes", view.title, view.nodes.len())}
            aria-keyshortcuts="M L R + - 0" data-hand={hand}
            data-loading={(is_loading || is_grouping).then_some("")}
            data-racing={view.racing.then_some("true")}>
            <svg role="presentation" aria-hidden={(!active).then_some("true")}
                viewBox={format!("0 0 {} {}", fixed(layout.width), fixed(layout.height))}
                width={fixed(layout.width * layout.scale).to_string()}
                height={fixed(layout.height * layout.scale).to_string()}>
                <g transform={stage.camera.transform()}>
                    for (part, area) in pictures {
                        <Picture key={part.name()} {part}
                            panel={view.part(part).map(|panel| panel.retold(&view.cast))}
                            names={view.names} layout={layout.clone()} {area}
                            incidents={view.incidents.clone()} staging={view.staging.clone()} />
                    }
                    if layout.names.servers > 0 {
                        {network(&store, props, tool, active)}
                    }
                    <Foot elements={foot} names={view.names} />
                    if active && layout.names.servers > 0 {
                        {unknown_events(view, &shell.diagram, |node| {
                            let card = layout.rect(node);
                            (Point::new(card.at.x + 12.0, card.bottom() - 10.0), 0.0)
                        })}
                    }
                    <Layer elements={tool_preview(layout, tool)} />
                </g>
            </svg>
            <canvas aria-hidden="true" ref={canvas} />
            if let Some(handles) = handles.clone().filter(|_| *tool == Tool::None) {
                {handles}
            }
            if active {
                <Notes highlights={shell.highlights.clone()} names={view.names} />
                <ToolHint view={view.clone()} layout={layout.clone()} stage={stage.clone()} />
            }
            if !is_grouping {
                <Overlay view={view.clone()} shell={shell.clone()} layout={layout.clone()}
                    camera={stage.camera} lane={*lane} />
            }
        </div>
    }
}

/// Loads the code for stacks and regions if the run has any, and lays out the stage when it is there.
/// Returns true while it is on its way.
#[hook]
fn use_groups(store: &Store, view: &View, shell: &Shell) -> bool {
    let is_needed = !view.regions.is_empty() || !view.board.stacks.is_empty();
    let need = if is_needed { Need::Now } else { Need::None };
    let lacks_layouts = use_part(store, shell, &groups::PART, need);
    let lacks_choices = use_part(store, shell, &STACKS, need);
    let lacks_heads = use_part(store, shell, &regions::PART, need);
    let (store, was_loading) = (store.clone(), use_mut_ref(|| false));
    use_effect_with(is_needed && groups::PART.get().is_none(), move |is_missing| {
        if was_loading.replace(*is_missing) && !is_missing {
            let (width, height) = store.page().fitting.size;
            store.send(Command::Resize(width, height));
        }
    });
    lacks_layouts || lacks_choices || lacks_heads
}

/// The cluster, from back to front.
fn network(store: &Store, props: &StageProps, tool: &Tool, active: bool) -> Html {
    let StageProps { view, shell, layout, stage, .. } = props;
    let scene = &view.staged;
    let selection = shell.selection.filter(|_| active);
    let words = stage::log_words(stage.parts(props.lane));
    let Annotations { mut under, mut over, space } = Annotations::new(scene, layout, words, 1.0);
    light(&mut over, None, &view.staging.phrases);
    if let Tool::Pen(line) = tool
        && let Some(sides) = partition::split(layout, line)
    {
        under = vec![partition::elements(layout, &sides, 1.0)];
    }
    let logs = Logs::new(scene, layout).map(Rc::new);
    let link = |link: Link| {
        let (key, what) = (format!("{}-{}", link.a.0, link.b.0), Selection::Link(link.a, link.b));
        let label = [link.a, link.b].iter().fold(link.label(), |label, end| {
            label.replace(&scene.name(*end), &scene.cast.id(*end))
        });
        html! { <LinkFigure {key} {link} {label} selected={selection == Some(what)} /> }
    };
    let is_calm = scene.flights.len() <= GLOWS && !view.racing;
    let event = view
        .event
        .as_ref()
        .filter(|_| is_calm && (!layout.has_stacks() || scene.stream.is_empty()));
    let selected = match selection {
        Some(Selection::Node(node)) => layout.shown(node),
        _ => None,
    };
    let stop = layout.shown(shell.stop).unwrap_or(NodeId(0));
    html! {
        <>
            <Layer elements={under} />
            <g>{ for Link::all(scene, layout).into_iter().map(link) }</g>
            // A node glides to a new place, but not from the layout of a stage without a size.
            <g key={u32::from(shell.fitting.size.0 > 0.0)}>
                for id in layout.drawn() {
                    <NodeFigure key={id.0} node={Looks(Node::new(scene, id, layout, logs.as_ref()))} {active}
                        selected={selected == Some(id)} tab={stop == id} has_moves={has_taps(view, id)}
                        staging={view.staging.clone()}
                        changed_at={event.filter(|event| event.node.and_then(|it| layout.shown(it)) == Some(id)).map(|it| it.step)} />
                }
            </g>
            <Layer elements={over} />
            if let Some((grouping, regions)) = layout.grouping.as_ref().zip(regions::PART.get()) {
                {regions(store, view, grouping.heads(scene), selection, active)}
            }
            if active {
                <Layer elements={highlights(layout, &shell.highlights)} />
            }
            if active && !view.playing {
                {targets(view, layout, space, selection)}
            }
        </>
    }
}

/// Properties of [`Layer`].
#[derive(Properties, PartialEq)]
struct LayerProps {
    elements: Vec<Element>,
}

/// Elements that can neither be pressed nor focused. The text alternative contains the same
/// information.
#[component]
fn Layer(props: &LayerProps) -> Html {
    let names = NodeNames { servers: 0, clients: 0 };
    html! {
        <g aria-hidden="true">
            { for props.elements.iter().map(|element| render(element, names)) }
        </g>
    }
}

/// Properties of [`Foot`].
#[derive(Properties, PartialEq)]
struct FootProps {
    elements: Vec<Element>,
    names: NodeNames,
}

/// The notices and the faults below the pictures. A fault is a link to its node or link.
#[component]
fn Foot(props: &FootProps) -> Html {
    html! { <g>{ for props.elements.iter().map(|element| render(element, props.names)) }</g> }
}

/// Properties of [`Picture`].
#[derive(Properties, PartialEq)]
struct PictureProps {
    part: StagePart,
    panel: Option<Panel>,
    names: NodeNames,
    layout: Layout,
    area: Area,
    incidents: Rc<Vec<Incident>>,
    staging: Rc<Staging>,
}

/// A picture of the protocol, drawn again only if it has changed. Its parts are links to nodes and
/// events.
#[component]
fn Picture(props: &PictureProps) -> Html {
    let PictureProps { part, panel, names, layout, area, incidents, staging } = props;
    let Some(draw) = PICTURES.get() else { return Html::default() };
    let mut picture = vec![draw(panel.as_ref(), *part, *names, layout, *area, incidents)];
    light(&mut picture, None, &staging.phrases);
    picture.iter().map(|element| render(element, *names)).collect()
}

/// A node that equals those which look the same.
struct Looks(Node);

impl PartialEq for Looks {
    fn eq(&self, other: &Looks) -> bool {
        self.0.looks_like(&other.0)
    }
}

/// Properties of [`NodeFigure`].
#[derive(Properties, PartialEq)]
struct NodeFigureProps {
    node: Looks,
    /// True on the stage of the selected run. Only there does the node have an id, which must be
    /// unique on a page.
    active: bool,
    selected: bool,
    /// Whether the Tab key stops at it: only one of the nodes has a tab stop.
    tab: bool,
    /// True if an exercise offers moves on it.
    has_moves: bool,
    /// The step of the last event, if it was an event of this node.
    changed_at: Option<u64>,
    staging: Rc<Staging>,
}

/// A node, with the halo around it that is pressed and focused.
#[component]
fn NodeFigure(props: &NodeFigureProps) -> Html {
    let NodeFigureProps { node: Looks(node), active, selected, tab, changed_at, staging, .. } =
        props;
    let (snapshot, layout) = (&node.snapshot, &node.layout);
    let Area { width, height, .. } = layout.rect(snapshot.id);
    let halo = Area::around(Point::default(), width, height).grown(HALO);
    let [x, y, width, height, rx] = [halo.at.x, halo.at.y, halo.width, halo.height, corner(layout)]
        .map(|length| AttrValue::from(fixed(length).to_string()));
    let mut elements = node.elements();
    let first = use_mut_ref(|| None);
    mark_fresh(&mut elements, layout, &mut first.borrow_mut());
    light(&mut elements, Some(snapshot.id), &staging.phrases);
    let id = |kind: &str| active.then(|| format!("{kind}-{}", snapshot.name));
    html! {
        <g id={id("node")} class={classes!(node.class(), selected.then_some("selected"), props.has_moves.then_some("has-moves"))}
            transform={format!("translate({})", layout.at(snapshot.id))}
            data-select={format!("node:{}", snapshot.name)} data-role={snapshot.view.role}
            data-up={snapshot.up.to_string()} data-paused={snapshot.paused.to_string()}>
            <rect class="halo" role="button" id={id("focus")}
                x={&x} y={&y} width={&width} height={&height} rx={&rx}
                tabindex={active.then_some(if *tab { "0" } else { "-1" })} aria-label={node.label()}
                aria-pressed={selected.to_string()} aria-keyshortcuts={KEYS} />
            <g aria-hidden="true">
                if let Some(step) = changed_at {
                    <rect key={*step} class="glow" {x} {y} {width} {height} {rx} />
                }
                { for elements.iter().map(|element| render(element, layout.names)) }
            </g>
        </g>
    }
}

/// The radius of the corners of an outline around a node.
fn corner(layout: &Layout) -> f64 {
    HALO + if layout.crowded { layout.radius } else { CORNER }
}

/// A layout, and the keys of the lines that a card has had ever since it was drawn in that layout.
type Unchanged = Option<(Layout, Vec<Option<String>>)>;

/// Marks the lines of a card that have changed. A line's key is its contents, so a changed line is a
/// new element, and its highlight plays once.
fn mark_fresh(card: &mut [Element], layout: &Layout, unchanged: &mut Unchanged) {
    let Some(values) = card.iter_mut().find(|part| part.class == "values") else { return };
    let lines = &mut values.children;
    unchanged.take_if(|(drawn_in, _)| drawn_in != layout);
    let keys = || (layout.clone(), lines.iter().map(|line| line.key.clone()).collect());
    let (_, first) = unchanged.get_or_insert_with(keys);
    first.retain(|key| lines.iter().any(|line| line.key == *key));
    for line in lines.iter_mut().filter(|line| !first.contains(&line.key)) {
        line.class = "fresh".into();
    }
}

/// Properties of [`LinkFigure`].
#[derive(Properties, PartialEq)]
struct LinkFigureProps {
    link: Link,
    label: String,
    selected: bool,
}

/// A link, with an invisible wide line that can be pressed.
#[component]
fn LinkFigure(props: &LinkFigureProps) -> Html {
    let LinkFigureProps { link, label, selected } = props;
    let (names, elements) = (link.layout.names, link.elements());
    html! {
        <g class={classes!("link", selected.then_some("selected"))} tabindex="-1" role="button"
            data-select={format!("link:{}-{}", names.name(link.a), names.name(link.b))}
            aria-label={label.clone()} aria-pressed={selected.to_string()}>
            <path class="hit" d={link.layout.track(link.a, link.b)} />
            <g aria-hidden="true">
                { for elements.iter().map(|element| render(element, names)) }
            </g>
        </g>
    }
}

/// The messages of a paused run, which can be focused and pressed one by one.
fn targets(view: &View, layout: &Layout, space: Space, selection: Option<Selection>) -> Html {
    let now = view.now as f64;
    let waiting = message::Waiting::default();
    let dot = |flight| pill::Pill::new(flight, view, layout, now, &waiting);
    let pills = match view.flights.len() <= WORDED_MAX {
        true => pill::place(view.staged.worded(), view, layout, now, space),
        false => view.staged.flights.iter().take(TARGETS).map(dot).collect(),
    };
    let target = |pill: &pill::Pill<'_>| {
        let (flight, area) = (pill.flight, pill.area().grown(1.0));
        let [x, y, width, height] =
            [area.at.x, area.at.y, area.width, area.height].map(|length| fixed(length).to_string());
        let name = flight.name.text(view.names);
        let what = Selection::Message(flight.name);
        let when = match flight.due_at {
            _ if flight.is_queued(view.now) => "in the queue".to_string(),
            Some(due) if !flight.held => format!("arrives at {}", describe::clock(due)),
            _ => "it waits".to_string(),
        };
        let says = view.worded().find(|(other, _)| other.name == flight.name);
        let says = says.map(|(_, words)| format!(", “{words}”")).unwrap_or_default();
        let label = format!("{}, {when}{says}", view.describe(what));
        html! {
            <rect key={name.clone()} class="target" tabindex="-1" role="button"
                {x} {y} {width} {height} rx="12"
                id={format!("message-{name}")} data-select={format!("message:{name}")}
                aria-label={label.clone()} aria-pressed={(selection == Some(what)).to_string()}>
                <title>{label}</title>
            </rect>
        }
    };
    html! { <g>{ for pills.iter().map(target) }</g> }
}

/// An outline around a node, as if it stood at a point.
fn outline(layout: &Layout, node: NodeId, at: Point) -> Element {
    let Area { width, height, .. } = layout.rect(node);
    Element::area(Area::around(at, width, height).grown(HALO)).corner(corner(layout))
}

/// Outlines around the marked nodes, and lines along the marked links.
fn highlights(layout: &Layout, highlights: &[Highlight]) -> Vec<Element> {
    let mark = |highlight: &Highlight| match highlight.what {
        Selection::Node(node) => Some(outline(layout, node, layout.at(node))),
        Selection::Link(a, b) => Some(Element::path(layout.track(a, b))),
        Selection::Message(_) | Selection::Region(_) => None,
    };
    highlights.iter().filter_map(mark).map(|mark| mark.class("marked")).collect()
}

/// Properties of [`Notes`].
#[derive(Properties, PartialEq)]
struct NotesProps {
    highlights: Rc<Vec<Highlight>>,
    names: NodeNames,
}

/// The embedding page's notes on the marked nodes and links.
#[component]
fn Notes(props: &NotesProps) -> Html {
    let NotesProps { highlights, names } = props;
    let name = |what| match what {
        Selection::Node(node) => names.name(node),
        Selection::Link(a, b) => format!("{}–{}", names.name(a), names.name(b)),
        Selection::Message(message) => message.text(*names),
        Selection::Region(_) => String::new(),
    };
    let notes = highlights.iter().filter(|highlight| !highlight.note.is_empty());
    let notes = notes.map(|Highlight { what, note }| {
        html! { <li><b>{name(*what)}</b>{" "}{note.clone()}</li> }
    });
    let notes: Vec<Html> = notes.collect();
    if notes.is_empty() {
        return Html::default();
    }
    html! { <ul class="notes" aria-label="Notes">{for notes}</ul> }
}

/// The partition line that is being drawn, or the preview of a moved node.
fn tool_preview(layout: &Layout, tool: &Tool) -> Vec<Element> {
    match tool {
        Tool::None => Vec::new(),
        Tool::Move(moved, at) => vec![outline(layout, *moved, *at).class("aim")],
        Tool::PickNode(pending) => {
            let (node, peer) = (pending.node, pending.peer);
            let line = (node != peer).then(|| {
                Element::path(layout.path(node, peer)).class("aim").attribute("style", "fill:none")
            });
            line.into_iter().chain([outline(layout, peer, layout.at(peer)).class("aim")]).collect()
        }
        Tool::Pen(line) => {
            let mut path = String::new();
            for (place, point) in line.iter().enumerate() {
                partition::push_point(&mut path, place == 0, *point);
            }
            vec![Element::path(path).class("stroke")]
        }
    }
}

/// The subject of an element, from its `data-select` attribute.
pub fn selected_by(store: &Store, element: &DomElement) -> Option<Selection> {
    let element = element.closest("[data-select]").ok().flatten()?;
    let word = element.get_attribute("data-select")?;
    let names = store.read(|player| player.session().names());
    let (kind, rest) = word.split_once(':')?;
    match kind {
        "node" => names.find(rest).map(Selection::Node),
        "link" => {
            let (a, b) = rest.split_once('-')?;
            Some(Selection::Link(names.find(a)?, names.find(b)?))
        }
        "region" => rest.parse().ok().map(Selection::Region),
        "message" => MessageName::parse(rest, names).map(Selection::Message),
        _ => None,
    }
}
