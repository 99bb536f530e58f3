//! Opens the file of a WASI module. It stays in this tab until the page is loaded again.

use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

use super::loading::FAILED;
use crate::on_demand::{Part, part};
use crate::player::module::{ModuleFile, waiting};
use crate::player::source::OpenError;
use crate::scenario::{link, program};
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, Store};
use interleave_sandbox::programs::{self, MODULE_BYTES};

type Load = fn(&[u8]) -> Result<String, String>;

static RUNTIME: Part<Load> = part!(wasi, Load, programs::load);

/// Provides a module to all runs, or tells the user why not.
pub async fn load(store: &Store, file: &File) -> Option<ModuleFile> {
    let name = file.name();
    if !browser::root_attribute_is("data-place", "lab") {
        let advice = format!("{name} runs in the laboratory. Open that, and drop the file there.");
        store.send(Command::Notify(advice, true));
        return None;
    }
    store.send(Command::Notify(format!("Loading {name}…"), false));
    match hash_of(file).await {
        Ok(hash) => {
            store.send(Command::Dismiss);
            Some(ModuleFile { file: program::file_word(&name), hash })
        }
        Err(why) => {
            let problem = format!("{name}: {}.", why.trim_end_matches('.'));
            // A dialog would cover a notice, and closing it would lose the run that waits.
            match store.page().broken.as_deref().filter(|error| waiting(error).is_some()) {
                Some(error) => {
                    store.send(Command::Dismiss);
                    let problems = vec![error.problems[0].clone(), problem.into()];
                    store.send(Command::Repair(OpenError { problems, ..error.clone() }));
                }
                None => {
                    store.send(Command::Dialog(None));
                    store.send(Command::Notify(problem, true));
                }
            }
            None
        }
    }
}

/// Opens the run that has waited for a module, or asks for one.
pub fn open(store: &Store, module: ModuleFile) {
    let error = store.page().broken.clone();
    let is_complete = |it: &OpenError| waiting(it).is_some_and(|it| it.missing_program().is_none());
    store.send(
        match error.filter(|error| is_complete(error)).map(|error| error.text.to_string()) {
            Some(text) if link::is_link(&text) => Command::OpenFragment(text),
            Some(text) => Command::OpenText(text),
            None => Command::OpenModule(module.into()),
        },
    );
}

async fn hash_of(file: &File) -> Result<String, String> {
    if file.size() > MODULE_BYTES as f64 {
        return Err(format!("a module has at most {} MiB", MODULE_BYTES >> 20));
    }
    RUNTIME.load().await;
    let buffer = JsFuture::from(file.array_buffer()).await.or(Err("it cannot be read"))?;
    RUNTIME.get().ok_or(FAILED)?(&Uint8Array::new(&buffer).to_vec())
}
