//! Access to the browser. Functions return `None` for features that are missing or blocked, and
//! never throw.

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Document, Element, HtmlElement, Window};

use super::{history, sandbox};

/// The window.
pub fn window() -> Option<Window> {
    web_sys::window()
}

/// The document.
pub fn document() -> Option<Document> {
    window()?.document()
}

/// Returns true if a media query matches.
pub fn media(query: &str) -> bool {
    let list = window().and_then(|window| window.match_media(query).ok().flatten());
    list.is_some_and(|list| list.matches())
}

/// Returns the value of a data attribute of the root element.
pub fn root_attribute(name: &str) -> String {
    let root = document().and_then(|document| document.document_element());
    root.and_then(|root| root.get_attribute(name)).unwrap_or_default()
}

/// Tells the document that the page has started (`boot.ready` in boot.js), after the first frame.
pub fn started() {
    later(0.0, || {
        use js_sys::{Function, Reflect};
        let boot = window().and_then(|window| Reflect::get(&window, &"boot".into()).ok());
        let ready = boot.and_then(|boot| Reflect::get(&boot, &"ready".into()).ok());
        if let Some(ready) = ready.and_then(|ready| ready.dyn_into::<Function>().ok()) {
            let _ = ready.call0(&wasm_bindgen::JsValue::UNDEFINED);
        }
    });
}

thread_local! {
    /// Looked up once, because slices of work read it after every event.
    static CLOCK: Option<web_sys::Performance> = clock();
}

/// The clock of the page, or of the worker.
fn clock() -> Option<web_sys::Performance> {
    let clock = js_sys::Reflect::get(&js_sys::global(), &"performance".into());
    clock.ok()?.dyn_into().ok()
}

/// Milliseconds since the page began.
pub fn now_ms() -> f64 {
    CLOCK.with(|clock| clock.as_ref().map_or(0.0, web_sys::Performance::now))
}

/// Calls `act` once, after `ms` milliseconds.
pub fn later(ms: f64, act: impl FnOnce() + 'static) {
    let Some(window) = window() else { return };
    let act = wasm_bindgen::prelude::Closure::once_into_js(act);
    let _ = window
        .set_timeout_with_callback_and_timeout_and_arguments_0(act.unchecked_ref(), ms as i32 + 1);
}

/// Yields, so that the page can react to events. A worker has no page, and continues at once.
pub async fn pause() {
    let Some(window) = window() else { return };
    let mut next = |resolve: js_sys::Function, _| drop(window.set_timeout_with_callback(&resolve));
    let _ = JsFuture::from(js_sys::Promise::new(&mut next)).await;
}

/// The query of the address, with its question mark.
pub fn query() -> String {
    let address = address();
    let before_fragment = address.split('#').next().unwrap_or_default();
    part_from('?', before_fragment)
}

/// The fragment of the address, with its hash mark. Empty if it names an element of the document.
pub fn fragment() -> String {
    if fragment_names_element() { String::new() } else { hash() }
}

/// Returns true if the fragment of the address is the id of an element of the document.
pub fn fragment_names_element() -> bool {
    let element = |id: &str| document()?.get_element_by_id(id);
    hash().strip_prefix('#').filter(|id| !id.is_empty()).and_then(element).is_some()
}

/// The fragment of the address, with its hash mark, whatever it names.
pub fn hash() -> String {
    part_from('#', &address())
}

/// The end of an address from a mark on. As in `Location`, a mark alone counts as nothing.
fn part_from(mark: char, address: &str) -> String {
    let part = address.find(mark).map(|at| &address[at..]).filter(|part| part.len() > 1);
    part.unwrap_or_default().to_string()
}

/// The address.
pub fn address() -> String {
    history::address()
}

/// The address without query and fragment.
pub fn base() -> String {
    let href = address();
    let end = href.find(['?', '#']).unwrap_or(href.len());
    href[..end].to_string()
}

/// The address of the laboratory, which the page of a lesson has as its `<base>`.
pub fn laboratory() -> String {
    let base = document().and_then(|document| document.base_uri().ok()?).unwrap_or_default();
    base.split(['?', '#']).next().unwrap_or_default().to_string()
}

/// Sets the fragment, which begins with its hash mark, and the state of the current history entry,
/// without a `hashchange` event. Frames without an address of their own refuse this; then both stay
/// as they are.
pub fn replace_entry(fragment: &str, state: &wasm_bindgen::JsValue) {
    history::replace(&with_fragment(fragment), state);
}

/// The address with another fragment.
pub fn with_fragment(fragment: &str) -> String {
    format!("{}{}{fragment}", base(), query())
}

/// Loads the page again.
pub fn reload() {
    history::flush();
    if let Some(window) = window() {
        let _ = window.location().reload();
    }
}

/// Returns true if the page was opened by a reload.
pub fn reloaded() -> bool {
    use js_sys::Reflect;
    let clock = window().and_then(|window| window.performance());
    let way = clock.and_then(|clock| Reflect::get(&clock, &"navigation".into()).ok());
    let kind = way.and_then(|way| Reflect::get(&way, &"type".into()).ok());
    kind.and_then(|kind| kind.as_f64()) == Some(1.0)
}

/// Adds the current address to the history again. A later replacement of the fragment then leaves
/// the current one reachable by the browser's Back.
pub fn push_address() {
    history::push(&address(), &wasm_bindgen::JsValue::NULL);
}

/// Returns true if the page is in a frame of another page.
pub fn is_framed() -> bool {
    let Some(window) = window() else { return false };
    let parent = window.parent().ok().flatten();
    parent.is_some_and(|parent| *parent != *window)
}

/// Reads a decimal number.
pub fn number(word: &str) -> Option<f64> {
    // JavaScript would also take spaces and other bases.
    let is_decimal = word.bytes().all(|byte| byte.is_ascii_digit() || b"+-.eE".contains(&byte));
    f64::try_from(&wasm_bindgen::JsValue::from(word)).ok().filter(|_| is_decimal)
}

/// Returns true if the document has the keyboard focus.
pub fn has_focus() -> bool {
    document().is_some_and(|document| document.has_focus().unwrap_or(false))
}

/// Returns true if a data attribute of the root element has that value.
pub fn root_attribute_is(name: &str, value: &str) -> bool {
    let root = document().and_then(|document| document.document_element());
    root.and_then(|root| root.get_attribute(name)).is_some_and(|said| said == value)
}

/// Sets the document's title to that of the run. The home page and lessons keep their own titles.
pub fn set_title(title: &str) {
    if let Some(document) = document().filter(|_| root_attribute_is("data-place", "lab")) {
        document.set_title(&format!("{title} · Interleave"));
    }
}

/// The element of that id.
pub fn element(id: &str) -> Option<Element> {
    document()?.get_element_by_id(id)
}

/// Returns a new element at the end of the document.
pub fn add_to_body() -> Option<Element> {
    let document = document()?;
    let element = document.create_element("div").ok()?;
    document.body()?.append_child(&element).ok()?;
    Some(element)
}

/// Whether the element of that id has the focus.
pub fn focused(id: &str) -> bool {
    let active = document().and_then(|document| document.active_element());
    active.is_some_and(|element| element.id() == id)
}

/// Returns true if no element has the focus.
pub fn unfocused() -> bool {
    let active = document().and_then(|document| document.active_element());
    active.is_none_or(|element| element.tag_name() == "BODY")
}

/// Gives the focus to the element of that id.
pub fn focus(id: &str) {
    if let Some(element) = element(id) {
        focus_element(&element);
    }
}

/// Returns false in a frame that the reader is not using: there the focus belongs to the host page.
pub fn may_take_focus() -> bool {
    !is_framed() || has_focus()
}

/// Gives the focus to an element, in SVG or in HTML.
pub fn focus_element(element: &Element) {
    if !may_take_focus() {
        return;
    }
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    } else if let Some(element) = element.dyn_ref::<web_sys::SvgElement>() {
        let _ = element.focus();
    }
}

/// Gives the focus to the element of that id, and scrolls nothing.
pub fn focus_in_place(id: &str) {
    let element = element(id).and_then(|element| element.dyn_into::<HtmlElement>().ok());
    if let Some(element) = element.filter(|_| may_take_focus()) {
        let options = web_sys::FocusOptions::new();
        options.set_prevent_scroll(true);
        let _ = element.focus_with_options(&options);
    }
}

/// The first element that a selector finds.
pub fn first(selector: &str) -> Option<Element> {
    document()?.query_selector(selector).ok().flatten()
}

/// Focuses a menu that has just been added.
pub fn focus_new_menu() {
    if let Some(menu) = first(".context:not([data-shown])") {
        let _ = menu.set_attribute("data-shown", "");
        focus("context-0");
    }
}

/// Closes the `details` element that the selector finds, and focuses its summary. Returns false if
/// there is none.
pub fn fold(selector: &str) -> bool {
    let Some(details) = first(selector) else { return false };
    let _ = details.remove_attribute("open");
    if let Ok(Some(summary)) = details.query_selector("summary") {
        focus_element(&summary);
    }
    true
}

/// Hides the definition of a term, until the reader points at a term again. False if none is shown.
pub fn hide_definition() -> bool {
    let shown = first("dfn:is(:hover, :focus):not([data-closed])");
    shown.is_some_and(|shown| shown.set_attribute("data-closed", "").is_ok())
}

/// Lets a term show its definition again.
pub fn allow_definition(element: Option<&Element>) {
    if let Some(closed) = element.filter(|element| element.has_attribute("data-closed")) {
        let _ = closed.remove_attribute("data-closed");
    }
}

/// Highlights the nodes and links that an element's `data-lights` names, given as their
/// `data-select` values. For an element without that attribute, the highlights of class `stay`
/// apply.
pub fn highlight(element: Option<&Element>) {
    let Some(document) = document() else { return };
    let all = |what: &str| document.query_selector_all(what).ok();
    if let Some(lit) = all("[data-lit]") {
        for place in 0..lit.length() {
            if let Some(element) = lit.get(place).and_then(|node| node.dyn_into::<Element>().ok()) {
                let _ = element.remove_attribute("data-lit");
            }
        }
    }
    let near = element.and_then(|element| element.closest("[data-lights]").ok().flatten());
    let source = near.or_else(|| document.query_selector("[data-lights].stay").ok().flatten());
    let words = source.and_then(|element| element.get_attribute("data-lights"));
    for word in words.iter().flat_map(|words| words.split(' ')) {
        let found = document.query_selector(&format!(".stage [data-select='{word}']"));
        if let Some(element) = found.ok().flatten() {
            let _ = element.set_attribute("data-lit", "");
        }
    }
}

/// Sets an attribute of the root element, for the style sheet or for tests.
pub fn set_root_attribute(name: &str, value: &str) {
    let root = document().and_then(|document| document.document_element());
    if let Some(root) = root {
        let _ = root.set_attribute(name, value);
    }
}

/// Returns true if the user is typing into a field or a list, or if a dialog is open.
pub fn typing(target: Option<&Element>) -> bool {
    let inside = |element: &Element| {
        let editable = "input:not([type=range]):not([type=checkbox]):not([type=radio]), textarea, \
                        select, [contenteditable], dialog[open]";
        element.closest(editable).ok().flatten().is_some()
    };
    target.is_some_and(inside)
}

/// Returns true if the page is longer than its window.
pub fn scrolls() -> bool {
    let root = document().and_then(|document| document.document_element());
    root.is_some_and(|root| root.scroll_height() > root.client_height())
}

/// Copies a text to the clipboard. Returns whether the browser allowed it: insecure contexts have
/// no clipboard, and not every frame may use it.
pub async fn copy(text: &str) -> bool {
    let Some(window) = window() else { return false };
    let clipboard = js_sys::Reflect::get(&window.navigator(), &"clipboard".into());
    let clipboard = clipboard.ok().and_then(|value| value.dyn_into::<web_sys::Clipboard>().ok());
    match clipboard {
        Some(clipboard) => JsFuture::from(clipboard.write_text(text)).await.is_ok(),
        None => false,
    }
}

/// Saves a text as a file.
pub fn save(name: &str, text: &str) {
    save_bytes(name, text.as_bytes());
}

/// Saves bytes as a file.
pub fn save_bytes(name: &str, bytes: &[u8]) {
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes));
    let Ok(blob) = web_sys::Blob::new_with_u8_array_sequence(&parts) else { return };
    let Ok(url) = web_sys::Url::create_object_url_with_blob(&blob) else { return };
    let link = document().and_then(|document| document.create_element("a").ok());
    if let Some(link) = link.and_then(|link| link.dyn_into::<HtmlElement>().ok()) {
        let _ = link.set_attribute("href", &url);
        let _ = link.set_attribute("download", name);
        link.click();
    }
    later(1_000.0, move || drop(web_sys::Url::revoke_object_url(&url)));
    sandbox::after_download(name, bytes);
}

/// The value of a form field. Empty for other elements.
pub fn value(field: &wasm_bindgen::JsValue) -> String {
    let value = js_sys::Reflect::get(field, &"value".into()).ok();
    value.and_then(|value| value.as_string()).unwrap_or_default()
}

/// The value of an event's form field.
pub fn event_value(event: &web_sys::Event) -> String {
    event.target().map(|field| value(&field)).unwrap_or_default()
}

/// Closes the open dialog, so that the focus returns to where it was.
pub fn close_dialog() {
    let open = document().and_then(|document| document.query_selector("dialog[open]").ok());
    let open = open.flatten().and_then(|element| element.dyn_into().ok());
    if let Some(dialog) = open {
        let dialog: web_sys::HtmlDialogElement = dialog;
        dialog.close();
    }
    // A dialog that was open from the start has no element to return the focus to.
    later(0.0, || {
        if unfocused() {
            focus("play");
        }
    });
}

/// Returns the text of an element of the document.
pub fn text_of(id: &str) -> Option<String> {
    element(id)?.text_content()
}
