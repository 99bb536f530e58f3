//! CodeMirror as a component. The build bundles it with the scripts of this folder; `main.js` is the
//! other side of this file.

use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Function, Reflect};
use serde_json::json;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;
use yew::prelude::*;

use super::assignment::Mode;
use super::workbench::Workbench;
use crate::scenario::limits::MAX_TEXT;
use crate::ui::components::button::SmallButton;
use crate::ui::hooks::browser;
use crate::ui::state::store::Command;

/// The global function that the bundle defines.
const OPEN: &str = "openCodeEditor";
/// The pause in typing after which the syntax is checked, in milliseconds.
const PAUSE_MS: u32 = 700;

/// Properties of [`Editor`].
#[derive(Properties, PartialEq, Clone)]
pub struct EditorProps {
    pub bench: Rc<Workbench>,
    /// The text, as of this rendering.
    pub code: Rc<str>,
    /// The line that has sent the selected message.
    pub sender: Option<u32>,
    /// A line and its error.
    pub error: Option<(u32, String)>,
}

/// The editor. Until its script has arrived, the code is plain text.
#[component]
pub fn Editor(props: &EditorProps) -> Html {
    let has_failed = use_state(|| false);
    let set_failed = |value: bool| {
        let setter = has_failed.setter();
        Callback::from(move |_: Event| setter.set(value))
    };
    if method(&js_sys::global(), OPEN).is_some() {
        return html! { <Loaded ..props.clone() /> };
    }
    let src = browser::first("meta[name=code-editor]").and_then(|it| it.get_attribute("content"));
    html! {
        <div class="code-editor" dir="ltr">
            if *has_failed {
                <p class="code-note" role="alert">
                    {"Could not load the editor. "}
                    <SmallButton onclick={set_failed(false).reform(Event::from)}>{"Try again"}</SmallButton>
                </p>
            } else {
                <script {src} data-loading="" onload={set_failed(false)} onerror={set_failed(true)} />
            }
            <pre tabindex="0">{props.code.clone()}</pre>
        </div>
    }
}

#[component]
fn Loaded(props: &EditorProps) -> Html {
    let (parent, handle) = (use_node_ref(), use_mut_ref(|| None));
    let opened = handle.clone();
    use_effect_with((props.bench.clone(), parent.clone()), move |(bench, parent)| {
        opened.replace(parent.cast().map(|parent| Handle::open(&parent, bench)));
        move || drop(opened.take())
    });
    use_effect_with(props.clone(), move |EditorProps { bench, sender, error, .. }| {
        // The reader may have typed on since the rendering.
        let shown = json!({ "code": *bench.code(), "sender": sender, "error": error });
        if let Some(handle) = &*handle.borrow() {
            call(&handle.editor, "show", &[shown.to_string().into()]);
        }
    });
    use_effect_with((props.bench.clone(), props.code.clone()), |(bench, _)| {
        let bench = bench.clone();
        let timeout = Timeout::new(PAUSE_MS, move || _ = bench.check_syntax());
        move || drop(timeout)
    });
    html! { <div class="code-editor" dir="ltr" ref={parent} /> }
}

/// An open editor. Dropping it closes it.
struct Handle {
    editor: JsValue,
    _listeners: [EventListener; 4],
}

impl Handle {
    fn open(parent: &Element, bench: &Rc<Workbench>) -> Handle {
        let options = json!({
            "code": *bench.code(),
            "bodies": bench.opened.entry.workload.map(|workload| workload.bodies),
            "isReadOnly": bench.mode == Mode::Read,
            "maxLength": MAX_TEXT,
        });
        let editor = call(&js_sys::global(), OPEN, &[parent.into(), options.to_string().into()]);
        let on = |name: &'static str, act: fn(&Workbench, &JsValue)| {
            let (bench, editor) = (bench.clone(), editor.clone());
            EventListener::new(parent, name, move |_| act(&bench, &editor))
        };
        let _listeners = [
            on("edit", |bench, editor| bench.edit(&browser::value(editor))),
            on("replace", |bench, editor| bench.switch_to(&browser::value(editor))),
            on("run", |bench, _| _ = bench.run()),
            on("refuse", |bench, _| {
                let why =
                    format!("This is too long: the editor takes {MAX_TEXT} characters at most.");
                bench.store.send(Command::Notify(why, true));
            }),
        ];
        Handle { editor, _listeners }
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        call(&self.editor, "close", &[]);
    }
}

/// Calls a method by its name. A binding would be part of the first download.
fn call(object: &JsValue, name: &str, arguments: &[JsValue]) -> JsValue {
    let result = method(object, name).map(|it| it.apply(object, &Array::from_iter(arguments)));
    result.and_then(Result::ok).unwrap_or_default()
}

fn method(object: &JsValue, name: &str) -> Option<Function> {
    Reflect::get(object, &name.into()).ok()?.dyn_into().ok()
}
