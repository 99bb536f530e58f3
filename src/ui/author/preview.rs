//! The lesson or the course beside the editor. It is a frame, so that it has the layout and the keys of the page
//! that readers get.
//!
//! The frame posts `null` when it is ready, and the editor posts each text that can be shown, with
//! the indices of a lesson and of its step, if the cursor is in one. Files that are dropped
//! onto the frame are posted to the editor.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{Array, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{DragEvent, Event, File, MessageEvent, Window};
use yew::prelude::*;

use super::reader::{mark_as_foreign, prepare, prepare_course};
use super::{Show, ShowCourse};
use crate::lesson::course::is_course;
use crate::ui::components::files::listed;
use crate::ui::hooks::browser;

/// The address of the frame.
pub const ADDRESS: &str = "#/preview";

/// Properties of [`Preview`].
#[derive(Properties, PartialEq)]
pub struct PreviewProps {
    /// The last text that can be shown.
    pub text: AttrValue,
    /// The lesson and its step that are being edited.
    pub step: Option<(usize, usize)>,
    /// Called with the files that are dropped onto the frame.
    pub onfiles: Callback<Vec<File>>,
}

/// The frame.
#[component]
pub fn Preview(props: &PreviewProps) -> Html {
    let frame = use_node_ref();
    let effect = (frame.clone(), props.text.clone(), props.step, props.onfiles.clone());
    use_effect_with(effect, |(frame, text, step, onfiles)| {
        let inner = frame.get().and_then(|it| Reflect::get(&it, &"contentWindow".into()).ok());
        let inner: Option<Window> = inner.map(JsCast::unchecked_into);
        let listener = inner.zip(browser::window()).map(|(inner, window)| {
            let [lesson, step] = [step.map(|it| it.0 as f64), step.map(|it| it.1 as f64)];
            let version = Array::of3(&text.as_str().into(), &lesson.into(), &step.into());
            let onfiles = onfiles.clone();
            post(&inner, &version);
            EventListener::new(&window, "message", move |event| {
                match data_from(&inner, event).map(JsCast::dyn_into::<Array>) {
                    Some(Ok(files)) => {
                        onfiles.emit(files.iter().flat_map(JsCast::dyn_into).collect())
                    }
                    Some(Err(data)) if data.is_null() => post(&inner, &version),
                    _ => {}
                }
            })
        });
        move || drop(listener)
    });

    let theme = match browser::root_attribute("data-theme") {
        theme if theme.is_empty() => "auto".to_string(),
        theme => theme,
    };
    let src = format!("{}?links=0&theme={theme}{ADDRESS}", browser::base());
    html! { <iframe id="lesson-preview" ref={frame} title="The lesson as readers see it" {src} /> }
}

/// In the frame: shows each text that the editor posts.
pub fn start(show: Show, show_course: ShowCourse) {
    let Some(window) = browser::window() else { return };
    let Ok(Some(editor)) = window.parent() else { return };
    browser::started();

    let sender = editor.clone();
    let receive = move |event: &Event| {
        let version = data_from(&sender, event).and_then(|data| data.dyn_into::<Array>().ok());
        let Some(version) = version else { return };
        let text = version.get(0).as_string().unwrap_or_default();
        let index = |place| version.get(place).as_f64().map(|index| index as usize);
        let (lesson, step) = (index(1), index(2));
        spawn_local(async move {
            // Without an id, no progress is stored.
            if is_course(&text) {
                let Ok(mut course) = prepare_course(&text).await else { return };
                course.id.clear();
                course.lessons.iter_mut().for_each(|it| Rc::make_mut(it).lesson.id.clear());
                mark_as_foreign("course");
                show_course(Rc::new(course), lesson.zip(step));
            } else if let Ok(mut full) = prepare(&text).await {
                full.lesson.id.clear();
                mark_as_foreign("lesson");
                show(Rc::new(full), step);
            }
        });
    };
    EventListener::new(&window, "message", receive).forget();
    post(&editor, &JsValue::NULL);
    let forward = move |files: Vec<File>| post(&editor, &Array::from_iter(files));
    std::mem::forget(watch_files(Callback::from(forward)));
}

/// Takes the files that are dropped anywhere onto the page, until the listeners are dropped.
pub fn watch_files(onfiles: Callback<Vec<File>>) -> Option<[EventListener; 2]> {
    let window = browser::window()?;
    let handle = move |event: &Event| {
        let data = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
        let Some(data) = data.filter(|data| data.types().includes(&"Files".into(), 0)) else {
            return;
        };
        event.prevent_default();
        event.stop_propagation();
        if event.type_() == "drop" {
            onfiles.emit(listed(data.files()));
        }
    };
    let options =
        EventListenerOptions { passive: false, ..EventListenerOptions::run_in_capture_phase() };
    let listen = |name| EventListener::new_with_options(&window, name, options, handle.clone());
    Some(["dragover", "drop"].map(listen))
}

/// A page from a disk has no origin to name, and both windows are the author's.
fn post(to: &Window, data: &JsValue) {
    let _ = to.post_message(data, "*");
}

/// Returns the data of a message, if that window has sent it.
fn data_from(sender: &Window, event: &Event) -> Option<JsValue> {
    let event = event.dyn_ref::<MessageEvent>()?;
    (JsValue::from(event.source()?) == JsValue::from(sender)).then(|| event.data())
}
