//! Connects the [`Keeper`] to the browser's local storage, and says at once if that refuses some work.

mod notice;
mod room;

use std::cell::RefCell;

use gloo_events::EventListener;
use js_sys::{Date, Function, Object, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Storage;

pub use self::notice::speak;
pub use self::room::make_room;
use super::browser;
use crate::player::storage::{Backend, Document, Keeper};
use crate::protocols::blocks::phrases::counted;

thread_local! {
    static KEEPER: RefCell<Keeper> = RefCell::new(Keeper::new(Box::new(Local), learner()));
}

/// Asks the keeper.
pub fn read<T>(question: impl FnOnce(&Keeper) -> T) -> T {
    KEEPER.with_borrow(question)
}

/// Saves or deletes something.
pub fn write<T>(change: impl FnOnce(&mut Keeper) -> T) -> T {
    let value = KEEPER.with_borrow_mut(change);
    notice::show(read(Keeper::unsaved));
    value
}

/// Calls a function whenever another tab has changed the storage, until the result is dropped.
pub fn watch(mut on_change: impl FnMut() + 'static) -> Option<EventListener> {
    Some(EventListener::new(&browser::window()?.into(), "storage", move |_| on_change()))
}

/// The milliseconds since 1970.
pub fn now() -> u64 {
    Date::now() as u64
}

/// Says when a document was saved: `5 minutes ago`.
pub fn age(document: &Document) -> String {
    let age = match now().saturating_sub(document.saved_at) / 60_000 {
        _ if document.saved_at == 0 => return "from an earlier visit".to_string(),
        0 => return "just now".to_string(),
        minutes @ ..120 => counted(minutes, "minute"),
        minutes @ ..2_880 => counted(minutes / 60, "hour"),
        minutes => counted(minutes / 1_440, "day"),
    };
    format!("{age} ago")
}

/// The id of the student, which the `scorm.js` of a package has got from its platform.
fn learner() -> Option<String> {
    property(&property(&js_sys::global(), "interleavePlatform")?, "learner")?.as_string()
}

fn property(object: &JsValue, name: &str) -> Option<JsValue> {
    Reflect::get(object, &name.into()).ok()
}

struct Local;

impl Local {
    /// `None` where the browser blocks it.
    fn storage(&self) -> Option<Storage> {
        browser::window()?.local_storage().ok()?
    }

    fn ask_to_persist(&self) -> Option<Promise> {
        let manager = property(&browser::window()?.navigator(), "storage")?;
        let persist: Function = property(&manager, "persist")?.dyn_into().ok()?;
        persist.call0(&manager).ok()?.dyn_into().ok()
    }
}

impl Backend for Local {
    fn get(&self, key: &str) -> Option<String> {
        self.storage()?.get_item(key).ok()?
    }

    fn set(&self, key: &str, value: &str) -> bool {
        self.storage().is_some_and(|storage| storage.set_item(key, value).is_ok())
    }

    fn remove(&self, key: &str) {
        let _ = self.storage().map(|storage| storage.remove_item(key));
    }

    fn keys(&self) -> Vec<String> {
        let keys = self.storage().map(|storage| Object::keys(&storage)).unwrap_or_default();
        keys.iter().filter_map(|key| key.as_string()).collect()
    }

    fn persist(&self) {
        // Firefox asks the reader, which a figure in another page must not cause.
        if !browser::is_framed()
            && let Some(answer) = self.ask_to_persist()
        {
            spawn_local(async { drop(JsFuture::from(answer).await) });
        }
    }

    fn now(&self) -> u64 {
        now()
    }
}
