//! Connects parts on the stage. The handle of a caller is dragged onto the callee, or the two are
//! pressed one after the other.

use web_sys::Element;
use yew::prelude::*;

use super::editor::{Editor, refusal, use_editor};
use crate::draw::network::Layout;
use crate::draw::{Area, Point, between};
use crate::player::design::{Edit, PartLine};
use crate::player::scene::Selection;
use crate::player::stage::Camera;
use crate::ui::components::button::IconButton;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, View};

/// In a design with more parts, only the selected one has a handle.
const FEW: usize = 8;
/// A pointer that moves more than this many pixels drags.
const SLOP: f64 = 8.0;
/// The width of a message at a part, and the least distance of a handle from the edge, in pixels.
const MESSAGE: f64 = 280.0;
const MARGIN: f64 = 12.0;

/// Properties of [`Handles`].
#[derive(Properties, PartialEq)]
pub struct HandlesProps {
    /// The run.
    pub view: View,
    /// The selection.
    pub selection: Option<Selection>,
    /// The positions of the parts.
    pub layout: Layout,
    /// The part of the layout in view.
    pub camera: Camera,
}

/// The layer over the stage. It follows every frame, but renders again only if a part has moved.
#[component]
pub fn Handles(props: &HandlesProps) -> Html {
    let HandlesProps { selection, layout, camera, .. } = props;
    let editor = use_editor();
    html! { <Layer {editor} selection={*selection} layout={layout.clone()} camera={*camera} /> }
}

#[derive(Clone, Properties, PartialEq)]
struct LayerProps {
    editor: Editor,
    selection: Option<Selection>,
    layout: Layout,
    camera: Camera,
}

/// How far the user has got with a connection. Parts are indices of the outline.
#[derive(Clone, Default, PartialEq)]
enum Gesture {
    #[default]
    None,
    /// The pointer went down on the handle of a part, at this point.
    Held(usize, Point),
    /// It has moved from there to this point.
    Dragged(usize, Point),
    /// The handle was pressed, and the callee comes next.
    Chosen(usize),
    /// The connection to this part was refused.
    Refused(usize, String),
}

impl LayerProps {
    fn parts(&self) -> &[PartLine] {
        &self.editor.outline.parts
    }

    /// The cards of a part, in pixels from the corner of the stage.
    fn cards(&self, part: usize) -> Vec<Area> {
        let LayerProps { editor, layout, camera, .. } = self;
        let nodes = self.parts().get(part).map_or(&[][..], |part| editor.nodes(&part.item.name));
        let on_screen = |Area { at, width, height }: Area| {
            let (at, k) = (camera.to_screen(at), camera.k * layout.scale);
            let at = Point::new(at.x * layout.scale, at.y * layout.scale);
            Area { at, width: width * k, height: height * k }
        };
        let drawn = layout.drawn().filter(|node| nodes.contains(node));
        drawn.map(|node| on_screen(layout.rect(node))).collect()
    }

    fn width(&self) -> f64 {
        self.layout.width * self.layout.scale
    }

    /// The place of the handle of a part.
    fn handle(&self, part: usize) -> Option<Point> {
        let card = *self.cards(part).first()?;
        let x = (card.at.x + card.width).min(self.width() - MARGIN);
        Some(Point::new(x, card.at.y + card.height / 2.0))
    }

    fn part_at(&self, Point { x, y }: Point) -> Option<usize> {
        let covers = |card: &Area| {
            (0.0..=card.width).contains(&(x - card.at.x))
                && (0.0..=card.height).contains(&(y - card.at.y))
        };
        (0..self.parts().len()).find(|part| self.cards(*part).iter().any(covers))
    }

    fn connect(&self, from: usize, to: usize) -> Gesture {
        let [caller, callee] = [from, to].map(|part| self.parts()[part].item.name.clone());
        let result = self.editor.apply(&Edit::Connect(caller, callee));
        result.map_or_else(|why| Gesture::Refused(to, why), |()| Gesture::None)
    }
}

#[component]
fn Layer(props: &LayerProps) -> Html {
    let gesture = use_state_eq(Gesture::default);
    use_effect_with((props.editor.clone(), props.selection), {
        let gesture = gesture.setter();
        move |_| gesture.set(Gesture::None)
    });

    let parts = props.parts();
    let selected = props.editor.selected(props.selection).map(|(part, _)| part);
    let has_handle = |nth: &usize| {
        let part = &parts[*nth];
        !part.kind.callees().is_empty()
            && parts.len() > 1
            && (parts.len() <= FEW || selected == Some(part))
    };
    let cancel = {
        let gesture = gesture.setter();
        Callback::from(move |_: MouseEvent| gesture.set(Gesture::None))
    };
    let onkeydown = {
        let gesture = gesture.clone();
        move |event: KeyboardEvent| {
            if let (Gesture::Chosen(from), "Escape") = (&*gesture, &*event.key()) {
                event.prevent_default();
                browser::focus_in_place(&format!("design-handle-{from}"));
                gesture.set(Gesture::None);
            }
        }
    };
    let more = match &*gesture {
        Gesture::None | Gesture::Held(..) => Html::default(),
        Gesture::Dragged(from, at) => dragged(props, *from, *at),
        Gesture::Chosen(from) => targets(props, *from, &gesture, cancel),
        Gesture::Refused(part, why) => message(props, *part, why, cancel),
    };
    let handles = (0..parts.len()).filter(has_handle);
    html! {
        <div class="design-layer" {onkeydown}>
            <div>
                {for handles.map(|nth| handle(props, nth, selected == Some(&parts[nth]), &gesture))}
            </div>
            <div>{more}</div>
        </div>
    }
}

fn handle(
    props: &LayerProps,
    from: usize,
    is_selected: bool,
    state: &UseStateHandle<Gesture>,
) -> Html {
    let Some(at) = props.handle(from) else { return html! { <i hidden=true /> } };
    let on = |next: fn(&LayerProps, &Gesture, usize, Point) -> Gesture| {
        let (props, state) = (props.clone(), state.clone());
        move |event: PointerEvent| {
            let Some(stage) = browser::element("stage") else { return };
            if event.type_() == "pointerdown" {
                let _ = event
                    .target_unchecked_into::<Element>()
                    .set_pointer_capture(event.pointer_id());
            }
            let corner = stage.get_bounding_client_rect();
            let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
            let new = next(&props, &state, from, Point::new(x - corner.left(), y - corner.top()));
            if new != *state {
                state.set(new);
            }
        }
    };
    let onpointerdown = on(|props, _, from, at| {
        props.editor.store.send(Command::Context(None));
        Gesture::Held(from, at)
    });
    let onpointermove = on(|_, now, _, at| match *now {
        Gesture::Held(from, start) if start.distance(at) > SLOP => Gesture::Dragged(from, at),
        Gesture::Dragged(from, _) => Gesture::Dragged(from, at),
        _ => now.clone(),
    });
    let onpointerup = on(|props, now, _, at| match *now {
        Gesture::Dragged(from, _) => match props.part_at(at).filter(|to| *to != from) {
            Some(to) => props.connect(from, to),
            None => Gesture::None,
        },
        _ => now.clone(),
    });
    let onpointercancel = on(|_, _, _, _| Gesture::None);
    let onclick = {
        let state = state.clone();
        // A drag ends with a click too. One by the keyboard has no count.
        move |event: MouseEvent| {
            if matches!(*state, Gesture::Held(..)) || event.detail() == 0 {
                state.set(Gesture::Chosen(from));
                browser::later(0.0, || {
                    let first = browser::first(".design-target").or(browser::first(".design-hint"));
                    first.iter().for_each(|first| browser::focus_in_place(&first.id()));
                });
            }
        }
    };
    let label = format!("Connect {} to another part", props.parts()[from].item.name);
    html! {
        <button type="button" class={classes!("design-handle", is_selected.then_some("selected"))}
            id={format!("design-handle-{from}")} aria-label={label.clone()} title={label}
            tabindex={if is_selected { "0" } else { "-1" }} style={place(at)}
            {onpointerdown} {onpointermove} {onpointerup} {onpointercancel} {onclick} />
    }
}

/// The parts that one can begin to call, each with its cards.
fn callees(props: &LayerProps, from: usize) -> impl Iterator<Item = (usize, Area)> {
    let parts = props.parts();
    let can = move |to: &usize| {
        parts.get(from).is_some_and(|it| props.editor.can_connect(it, &parts[*to]))
    };
    (0..parts.len()).filter(can).flat_map(|to| props.cards(to).into_iter().map(move |it| (to, it)))
}

/// The line from a handle to the pointer, and outlines around the parts at which it can end.
fn dragged(props: &LayerProps, from: usize, to: Point) -> Html {
    let (start, pointed) = (props.handle(from).unwrap_or(to), props.part_at(to));
    let [x1, y1, x2, y2] = [start.x, start.y, to.x, to.y].map(|it| (it as i32).to_string());
    html! {
        <>
            for (part, card) in callees(props, from) {
                <div class={classes!("design-target", (pointed == Some(part)).then_some("pointed"))}
                    style={cover(card)} />
            }
            <svg aria-hidden="true"><line class="aim" {x1} {y1} {x2} {y2} /></svg>
        </>
    }
}

/// A button over each part that can be called. A press anywhere else cancels.
fn targets(
    props: &LayerProps,
    from: usize,
    state: &UseStateHandle<Gesture>,
    cancel: Callback<MouseEvent>,
) -> Html {
    let Some(caller) = props.parts().get(from).map(|part| &part.item.name) else {
        return Html::default();
    };
    let target = |(nth, (to, card)): (usize, (usize, Area))| {
        let label = format!("Connect {caller} to {}", props.parts()[to].item.name);
        let (props, state) = (props.clone(), state.setter());
        html! {
            <button type="button" class="design-target" id={format!("design-target-{nth}")}
                aria-label={label} style={cover(card)}
                onclick={move |_| state.set(props.connect(from, to))} />
        }
    };
    let hint = match callees(props, from).next() {
        Some(_) => "Select the part that it calls",
        None => "Add a part that it can call",
    };
    // Only the caller's own card is certain to cover no target.
    let card = props.cards(from).first().copied().unwrap_or_default();
    html! {
        <>
            <div class="design-ground" onclick={cancel.clone()} />
            <button type="button" class="design-hint" id="design-cancel" style={cover(card)}
                aria-label={format!("{caller}: {hint}, or cancel")} onclick={cancel}>
                <b>{caller}</b>{hint}
            </button>
            <>{for callees(props, from).enumerate().map(target)}</>
        </>
    }
}

/// A refusal, beside the card of a part on the side that has more room.
fn message(props: &LayerProps, part: usize, why: &str, dismiss: Callback<MouseEvent>) -> Html {
    let Some(&card) = props.cards(part).first() else { return Html::default() };
    let is_low = card.at.y > props.layout.height * props.layout.scale / 2.0;
    let x = card.at.x + (card.width - MESSAGE) / 2.0;
    let x = between(x, 0.0, (props.width() - MESSAGE).max(0.0));
    let at = Point::new(x, if is_low { card.at.y } else { card.at.y + card.height });
    html! {
        <>
            <div class="design-target wrong" style={cover(card)} />
            <div class={classes!("design-message", is_low.then_some("above"))} style={place(at)}>
                {refusal(None, why)}
                <IconButton icon="close" label="Dismiss" onclick={dismiss} />
            </div>
        </>
    }
}

fn place(at: Point) -> String {
    format!("left:{}px;top:{}px", at.x as i32, at.y as i32)
}

fn cover(card: Area) -> String {
    let Area { at, width, height } = card.grown(4.0);
    format!("{};width:{}px;height:{}px", place(at), width as i32, height as i32)
}
