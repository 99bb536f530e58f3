//! Writes the static pages for the build, which runs this program in Node.js (`xtask/site.mjs`).
//!
//! The engines are already compiled here, so the build needs no second, native copy of them. The
//! build does not publish this part.

use js_sys::{Array, Function, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};

use crate::on_demand::{Part, part};
use crate::protocols;
use crate::scenario::library;
use crate::site::{self, Folder};
use crate::ui::state::store::loading::load_groups;

type Generate = fn(JsValue) -> Result<usize, String>;

static PART: Part<Generate> = part!(site, Generate, |build| site::generate(&Build(build), None));

/// The global object `interleaveBuild`, with the functions `read`, `write`, `resolve` and `reject`.
pub struct Build(JsValue);

impl Build {
    /// Returns the build, if it is what runs this program.
    pub fn find() -> Option<Build> {
        let build = Reflect::get(&js_sys::global(), &"interleaveBuild".into()).ok()?;
        build.is_object().then_some(Build(build))
    }

    /// Loads all engines and scenarios, writes the pages, and reports their number.
    pub async fn write_pages(self) {
        let mut is_loaded = library::load().await && PART.load().await && load_groups().await;
        for listing in protocols::listings() {
            is_loaded &= listing.load().await;
        }
        let generate = PART.get().filter(|_| is_loaded).ok_or("a part did not load".to_string());
        let _ = match generate.and_then(|generate| generate(self.0.clone())) {
            Ok(pages) => self.call("resolve", &[pages.into()]),
            Err(why) => self.call("reject", &[why.into()]),
        };
    }

    fn call(&self, name: &str, values: &[JsValue]) -> Result<JsValue, JsValue> {
        let function: Function = Reflect::get(&self.0, &name.into())?.dyn_into()?;
        function.apply(&self.0, &values.iter().collect::<Array>())
    }
}

impl Folder for Build {
    fn read(&self, name: &str) -> Result<String, String> {
        let text = self.call("read", &[name.into()]).map_err(|error| format!("{error:?}"))?;
        text.as_string().ok_or_else(|| format!("{name} is not a text"))
    }

    fn write(&self, name: &str, bytes: &[u8]) -> Result<(), String> {
        let written = self.call("write", &[name.into(), Uint8Array::from(bytes).into()]);
        written.map(drop).map_err(|error| format!("{error:?}"))
    }
}
