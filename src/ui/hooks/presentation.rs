//! How the whole document looks: full screen, large type, and the theme.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::{browser, storage};
use crate::player::storage::Setting;

/// Tells the style sheets whether the page is presenting.
pub fn mark(presenting: bool) {
    if let Some(root) = browser::first(":root") {
        let _ = root.toggle_attribute_with_force("data-presenting", presenting);
    }
}

/// Returns true in full screen.
pub fn is_full_screen() -> bool {
    browser::document().is_some_and(|document| document.fullscreen_element().is_some())
}

/// Enters or leaves full screen. Where the browser refuses, the page fills its window as before.
pub fn set_full_screen(on: bool) {
    let call = |target: JsValue, name: &str| {
        let method: Function = Reflect::get(&target, &name.into()).ok()?.dyn_into().ok()?;
        method.call0(&target).ok()?.dyn_into::<Promise>().ok()
    };
    // The bindings of these methods drop the promise, whose refusal would then be an error.
    let promise = match on {
        true => browser::first(":root").and_then(|root| call(root.into(), "requestFullscreen")),
        false => browser::document().and_then(|document| call(document.into(), "exitFullscreen")),
    };
    if let Some(promise) = promise {
        let answer = JsFuture::from(promise);
        spawn_local(async { drop(answer.await) });
    }
}

/// Returns true if the page is dark.
pub fn is_dark() -> bool {
    match browser::root_attribute("data-theme").as_str() {
        "dark" => true,
        "light" => false,
        _ => browser::media("(prefers-color-scheme: dark)"),
    }
}

/// Makes the page dark or light, also on later visits if the browser stores anything. Choosing the
/// system's theme lets the page follow the system again.
pub fn set_dark(dark: bool) {
    let theme = match dark {
        _ if dark == browser::media("(prefers-color-scheme: dark)") => "auto",
        true => "dark",
        false => "light",
    };
    browser::set_root_attribute("data-theme", theme);
    storage::write(|keeper| keeper.set(Setting::Theme, theme));
}
