//! Text fields at the cards of servers in whose text the reader types.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::draw::network::Layout;
use crate::draw::{Point, fixed};
use crate::player::scene::Selection;
use crate::player::shell::Shell;
use crate::player::stage::Camera;
use crate::player::typing::{commands, moved_caret};
use crate::sim::action::Action;
use crate::sim::command::TextField;
use crate::sim::session::Session;
use crate::types::NodeId;
use crate::ui::state::store::{Command, Store, View, use_store};

/// With more servers, only the selected one has a field.
const FIELDS_MAX: u32 = 4;
/// The height of a field with its distance from the card, in the units of the layout.
const HEIGHT: f64 = 48.0;

/// Properties of [`TextFields`].
#[derive(Properties, PartialEq)]
pub struct TextFieldsProps {
    /// The run.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
    /// The positions of the nodes.
    pub layout: Layout,
    /// The part of the layout in view.
    pub camera: Camera,
}

/// A field at each card if the scenario is about typing, and otherwise at the selected card.
#[component]
pub fn TextFields(props: &TextFieldsProps) -> Html {
    let TextFieldsProps { view, shell, layout, camera } = props;
    let store = use_store();
    let field = |node: NodeId| {
        let (field, wanted) = store.read(|run| {
            let field = run.session().text_field(node)?;
            let wanted = view.names.servers <= FIELDS_MAX && is_typed_in(run.session(), &field);
            Some((field, wanted))
        })?;
        if !wanted && shell.selection != Some(Selection::Node(node)) {
            return None;
        }
        let card = layout.rect(node);
        let (corner, width) = (camera.to_screen(card.at), card.width * camera.k);
        let below = corner.y + card.height * camera.k;
        // Messages travel through the middle of the stage, so a card in the upper half has its field
        // above it. No field covers the notices at the foot.
        let lowest = layout.foot.at.y - HEIGHT;
        let prefers_above = below < layout.height / 2.0 || below > lowest;
        let (edge, y) = match prefers_above && corner.y >= HEIGHT {
            true => ("bottom", layout.height - corner.y),
            false => ("top", below.min(lowest)),
        };
        let middle = Point::new(corner.x + width / 2.0, y);
        let percent = |part: f64, whole: f64| fixed(100.0 * part / whole);
        let style = format!(
            "--scale:{};--x:{}%;--width:{}%;{edge}:{}%",
            fixed(layout.scale),
            percent(middle.x, layout.width),
            percent(width, layout.width),
            percent(middle.y, layout.height),
        );
        let stopped = view.node(node).is_none_or(|it| !it.up || it.paused);
        let name = view.cast.name(node).to_string();
        Some(html! { <Field key={node.0} {node} {name} text={field.text()} {style} {stopped} /> })
    };
    html! { <>{ for layout.names.servers().filter_map(field) }</> }
}

/// Returns true if an action of the run types a letter.
fn is_typed_in(session: &dyn Session, field: &TextField) -> bool {
    session.setup().script.iter().any(|scheduled| match &scheduled.action {
        Action::Command { words, .. } => words.first().is_some_and(|id| id == field.insert),
        _ => false,
    })
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    node: NodeId,
    name: String,
    text: String,
    style: String,
    /// True while the server is crashed or paused.
    stopped: bool,
}

/// The field of one server. Its value is not a property, because setting that moves the caret.
#[component]
fn Field(props: &FieldProps) -> Html {
    let FieldProps { node, name, text, style, stopped } = props;
    let (store, input, node) = (use_store(), use_node_ref(), *node);
    use_effect_with((input.clone(), text.clone()), |(input, text)| {
        input.cast::<HtmlInputElement>().inspect(|input| show(input, text));
    });
    let oninput = move |event: InputEvent| on_input(&store, node, &event.target_unchecked_into());
    html! {
        <input type="text" class="typing" ref={input} id={format!("typing-n{}", node.0 + 1)}
            style={style.clone()} aria-label={format!("Text of {name}")} placeholder="Type here…"
            disabled={*stopped} autocomplete="off" autocapitalize="off" spellcheck="false" {oninput} />
    }
}

/// Sends the reader's change to the server, and plays the run so that the others hear of it.
fn on_input(store: &Store, node: NodeId, input: &HtmlInputElement) {
    let field = || store.read(|run| run.session().text_field(node));
    let Some(before) = field() else { return };
    match commands(&before, node, &input.value(), caret(input)) {
        Ok(actions) if actions.is_empty() => {}
        Ok(actions) => {
            store.send(Command::ActAll(actions));
            let scene = store.scene();
            if !scene.playing && !scene.manual && scene.more {
                store.send(Command::Toggle);
            }
        }
        Err(why) => store.send(Command::Notify(why, true)),
    }
    field().inspect(|after| show(input, &after.text()));
}

/// The number of characters before the caret. The browser counts in UTF-16.
fn caret(input: &HtmlInputElement) -> usize {
    let units = input.selection_end().ok().flatten().unwrap_or(u32::MAX) as usize;
    char::decode_utf16(input.value().encode_utf16().take(units)).count()
}

/// Puts a text into the field, and keeps the caret beside the same letter.
fn show(input: &HtmlInputElement, text: &str) {
    let old = input.value();
    if old != text {
        let before = text.chars().take(moved_caret(&old, text, caret(input)));
        let units = before.map(char::len_utf16).sum::<usize>() as u32;
        input.set_value(text);
        let _ = input.set_selection_range(units, units);
    }
}
