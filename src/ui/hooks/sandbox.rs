//! What a sandboxed frame does in place of a download, a new tab or the browser's own question.
//!
//! The browser drops these without a word, and a page cannot ask what its sandbox allows. So the
//! page tries, and then offers the text or the address to copy.

use std::cell::Cell;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlAnchorElement, HtmlDialogElement, HtmlTextAreaElement, Window};

const NO_FILE: &str = "This page may not be allowed to save files.";

/// Returns true unless every frame around the page is known to have a permission, such as
/// `allow-downloads`. A frame in a page of another origin cannot be inspected.
pub fn may_lack(permission: &str) -> bool {
    let Some(mut window) = web_sys::window() else { return false };
    if window.parent().ok().flatten().as_ref() == Some(&window) {
        return has_inherited_sandbox(&window);
    }
    while let Some(parent) = window.parent().ok().flatten().filter(|parent| *parent != window) {
        let frame = Reflect::get(&window, &"frameElement".into()).ok().filter(JsValue::is_object);
        let Some(frame) = frame else { return true };
        let sandbox = frame.unchecked_into::<Element>().get_attribute("sandbox");
        if sandbox.is_some_and(|permissions| !permissions.contains(permission)) {
            return true;
        }
        window = parent;
    }
    false
}

/// Returns true in a tab that a sandboxed frame has opened, as far as the browser tells.
fn has_inherited_sandbox(window: &Window) -> bool {
    // A file on a disk has no origin either.
    if window.origin() == "null" {
        return window.location().protocol().is_ok_and(|protocol| protocol != "file:");
    }
    // An empty domain is always refused, but Chromium then names the sandbox as the reason.
    let refusal =
        window.document().and_then(|it| Reflect::set(&it, &"domain".into(), &"".into()).err());
    let reason =
        refusal.and_then(|error| Reflect::get(&error, &"message".into()).ok()?.as_string());
    reason.is_some_and(|reason| reason.contains("sandbox"))
}

/// Follows up the download of a file.
pub fn after_download(name: &str, bytes: &[u8]) {
    if !may_lack("allow-downloads") {
        return;
    }
    match std::str::from_utf8(bytes) {
        Ok(text) => offer(&format!("{NO_FILE} If {name} has not arrived, copy its text."), text),
        Err(_) => {
            let address = web_sys::window().and_then(|window| window.location().href().ok());
            let advice = format!("If {name} has not arrived, open this address in a new tab.");
            offer(&format!("{NO_FILE} {advice}"), &address.unwrap_or_default());
        }
    }
}

/// From now on, follows up every link that downloads a file or opens a tab.
pub fn watch_links() {
    thread_local! {
        static IS_WATCHING: Cell<bool> = const { Cell::new(false) };
    }
    let Some(window) = web_sys::window().filter(|_| !IS_WATCHING.replace(true)) else { return };
    // On the window, this runs after the handlers that bring a link's address up to date.
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window.clone(), "click", options, move |event| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let link = target.and_then(|target| target.closest("a[href]").ok()??.dyn_into().ok());
        if let Some(link) = link.filter(|_| !event.default_prevented()) {
            after_link(&window, event, &link);
        }
    })
    .forget();
}

fn after_link(window: &Window, event: &Event, link: &HtmlAnchorElement) {
    let address = link.href();
    if let Some((_, escaped)) = address.strip_prefix("data:").and_then(|it| it.split_once(',')) {
        let text = js_sys::decode_uri_component(escaped).map(String::from).unwrap_or_default();
        after_download(&link.download(), text.as_bytes());
    } else if link.has_attribute("download") && may_lack("allow-downloads") {
        // In a frame without an origin, the file would open in place of the page.
        if window.origin() == "null" {
            event.prevent_default();
        }
        offer(&format!("{NO_FILE} If none has arrived, download it from this address."), &address);
    } else if link.target() == "_blank" && may_lack("allow-popups") {
        // Without an origin, a script could not take away the new tab's access to this one.
        if window.origin() == "null" {
            let why =
                "This page may not be allowed to open tabs. If none has opened, copy the address.";
            return offer(why, &address);
        }
        event.prevent_default();
        if open_tab(window, &address).is_none() {
            offer("This page is not allowed to open tabs. Copy the address.", &address);
        }
    }
}

/// Unlike a link, a script learns whether its tab has opened.
fn open_tab(window: &Window, address: &str) -> Option<()> {
    let open: Function = Reflect::get(window, &"open".into()).ok()?.dyn_into().ok()?;
    let tab = open.call1(window, &address.into()).ok().filter(JsValue::is_truthy)?;
    let _ = Reflect::set(&tab, &"opener".into(), &JsValue::NULL);
    Some(())
}

/// What [`confirm`] asks, with the labels of its two buttons.
pub struct Question<'a> {
    pub title: &'a str,
    pub text: &'a str,
    pub yes: &'a str,
    pub no: &'a str,
}

/// Asks a question, and calls `act` if the reader agrees.
pub fn confirm(question: &Question, act: impl FnOnce() + 'static) -> Option<()> {
    const BODY: &str = "<p class=\"consequence\"></p><div class=\"actions\">\
        <button type=\"button\" class=\"small primary\"></button>\
        <button type=\"button\" class=\"small\"></button></div>";

    let (dialog, text) = ask("h2", question.title, BODY)?;
    text.set_text_content(Some(question.text));
    let button = |selector: &str, label: &str| {
        let (button, dialog) = (dialog.query_selector(selector).ok()??, dialog.clone());
        button.set_text_content(Some(label));
        EventListener::once(&button, "click", move |_| dialog.close()).forget();
        Some(button)
    };
    button(".primary + button", question.no)?;
    EventListener::once(&button(".primary", question.yes)?.into(), "click", |_| act()).forget();
    Some(())
}

/// Shows a text, selected, so that the reader can copy it.
fn offer(why: &str, text: &str) {
    const FIELD: &str = "<textarea readonly rows=\"4\" aria-label=\"The text to copy\"></textarea>";

    let field = ask("p", why, FIELD).and_then(|(_, it)| it.dyn_into::<HtmlTextAreaElement>().ok());
    if let Some(field) = field {
        field.set_value(text);
        let _ = field.focus();
        field.select();
    }
}

/// Opens a dialog above all others, with a message in an element of some `tag`, and a body of HTML.
/// Also returns the first element of that body.
fn ask(tag: &str, message: &str, body: &str) -> Option<(HtmlDialogElement, Element)> {
    let document = web_sys::window()?.document()?;
    let dialog: HtmlDialogElement = document.create_element("dialog").ok()?.dyn_into().ok()?;
    dialog.set_class_name("modal");
    dialog.set_attribute("aria-labelledby", "sandbox-message").ok()?;
    dialog.set_inner_html(&format!(
        "<header><{tag} id=\"sandbox-message\"></{tag}>\
         <button type=\"button\" class=\"tool\" aria-label=\"Close\">×</button></header>\
         <div class=\"body\">{body}</div>"
    ));
    let part = |selector| dialog.query_selector(selector).ok().flatten();
    part("#sandbox-message")?.set_text_content(Some(message));

    let (closed, removed) = (dialog.clone(), dialog.clone());
    EventListener::once(&part(".tool")?.into(), "click", move |_| closed.close()).forget();
    EventListener::once(&dialog, "close", move |_| removed.remove()).forget();
    let control = part(".body > *")?;
    document.body()?.append_child(&dialog).ok()?;
    dialog.show_modal().ok()?;
    Some((dialog, control))
}
