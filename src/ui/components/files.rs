//! Opening files, and names for saved files.

use js_sys::Uint8Array;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, FileList, HtmlInputElement};
use yew::prelude::*;

use super::modules;
use crate::formats::expression::is_log;
use crate::formats::jepsen::is_history;
use crate::formats::join::join;
use crate::formats::picture;
use crate::formats::{MAX_HISTORY, MAX_LOG};
use crate::lesson::course::is_course;
use crate::lesson::read::{BYTES_MAX, is_lesson};
use crate::player::panes::Dialog;
use crate::scenario::encoding;
use crate::scenario::limits::MAX_TEXT;
use crate::ui::components::button::SmallButton;
use crate::ui::state::store::{Command, Store, use_store};
use crate::view::writing;

/// Returns a file name for a title: `the-first-vote.scenario`.
pub fn file_name(title: &str, extension: &str) -> String {
    let stem = writing::file_stem(title);
    format!("{}.{extension}", if stem.is_empty() { "run" } else { &stem })
}

/// A button that opens a file, with the hidden field that the browser needs for it.
#[component]
pub fn OpenFile() -> Html {
    let store = use_store();
    let field = use_node_ref();
    let onclick = {
        let field = field.clone();
        move |_| {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                field.click();
            }
        }
    };
    let onchange = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        open_files(&store, listed(field.files()));
        field.set_value("");
    };
    html! {
        <>
            <SmallButton {onclick}>{"Open a file…"}</SmallButton>
            // No `accept`: iOS disables files whose extension it does not know, such as `.scenario`.
            <input type="file" id="open-file" ref={field} hidden={true} multiple={true} tabindex="-1"
                aria-hidden="true" {onchange} />
        </>
    }
}

/// Returns the files of a field or a drop.
pub fn listed(files: Option<FileList>) -> Vec<File> {
    (0..).map_while(|place| files.as_ref()?.get(place)).collect()
}

/// Opens the WASI modules among some files, and then the others.
pub fn open_files(store: &Store, files: Vec<File>) {
    let ends = |file: &File, ending| file.name().to_ascii_lowercase().ends_with(ending);
    let (wasm, others): (Vec<File>, _) = files.into_iter().partition(|file| ends(file, ".wasm"));
    let store = store.clone();
    spawn_local(async move {
        let mut last = None;
        for file in wasm {
            let Some(module) = modules::load(&store, &file).await else { return };
            last = Some(module);
        }
        match (&others[..], last) {
            ([], Some(module)) => modules::open(&store, module),
            ([], None) => {}
            ([file], _) => open_file(&store, file.clone()),
            (files, _) => {
                let names = Vec::from_iter(files.iter().map(File::name)).join(", ");
                match read_logs(files).await {
                    Ok(text) => store.send(Command::OpenLog(names.into(), text.into())),
                    Err(why) => {
                        store.send(Command::Dialog(None));
                        store.send(Command::Notify(format!("Nothing was opened: {why}."), true));
                    }
                }
            }
        }
    });
}

/// Reads several files as one log. Files of other kinds cannot be opened together.
async fn read_logs(files: &[File]) -> Result<String, String> {
    if files.iter().map(|file| file.size()).sum::<f64>() > MAX_LOG as f64 {
        return Err(format!("several files may have at most {} MiB together", MAX_LOG >> 20));
    }
    let mut logs = Vec::new();
    for file in files {
        let (name, bytes) = (file.name(), JsFuture::from(file.array_buffer()).await);
        let bytes = Uint8Array::new(&bytes.map_err(|_| format!("{name} cannot be read"))?).to_vec();
        let text = encoding::decode_lossy(&bytes).into_owned();
        if !text.trim().is_empty() && (is_history(&text) || !is_log(&text)) {
            return Err(format!(
                "only logs with vector clocks open together, and {name} is not one. Open one file at \
                 a time"
            ));
        }
        logs.push((name, text));
    }
    join(&logs)
}

/// Opens a file that was chosen or dropped onto the page: a scenario, a lesson, a link, a log, or
/// a picture that leads to its run.
fn open_file(store: &Store, file: File) {
    let store = store.clone();
    // In the dialog for logs, every file is a log.
    let wants_log = store.page().dialog == Some(Dialog::Import);
    spawn_local(async move {
        let (name, size) = (file.name(), file.size());
        if file.type_().starts_with("image/") {
            let bytes = JsFuture::from(file.array_buffer()).await.unwrap_or_default();
            let link = picture::link_in(&Uint8Array::new(&bytes).to_vec());
            store.send(Command::Dialog(None));
            return store.send(match link {
                Some(link) => Command::OpenFragment(link),
                None => Command::Notify(format!("No run is stored in {name}."), true),
            });
        }
        let buffer = match size > MAX_HISTORY as f64 {
            true => None,
            false => JsFuture::from(file.array_buffer()).await.ok(),
        };
        let bytes = buffer.map(|buffer| Uint8Array::new(&buffer).to_vec());
        let text = bytes.as_ref().map(|bytes| encoding::decode_lossy(bytes).into_owned());
        let undecoded = bytes.as_ref().and_then(|bytes| encoding::decode(bytes).err());
        let is_small_log = |text: &str| text.len() <= MAX_LOG && (wants_log || is_log(text));
        let refused = match text {
            Some(text)
                if (text.len() <= MAX_TEXT
                    || text.len() <= BYTES_MAX && (is_lesson(&text) || is_course(&text)))
                    && undecoded.is_none()
                    && store.open_own_lesson(&text) =>
            {
                return;
            }
            Some(text) if is_history(&text) => {
                let bytes = bytes.as_deref().unwrap_or_default();
                let text = encoding::decode_with(bytes, encoding::UNDECODED);
                return store.send(Command::OpenLog(name.into(), text.into()));
            }
            Some(text) if is_small_log(&text) => {
                return store.send(Command::OpenLog(name.into(), text.into()));
            }
            Some(_) if let Some(error) = undecoded => format!("cannot be read: {error}."),
            Some(text) if text.len() <= MAX_TEXT => return store.send(Command::OpenText(text)),
            None if size <= MAX_HISTORY as f64 => "cannot be read.".to_string(),
            _ => format!(
                "is too large: a scenario has at most {} KiB, a lesson {} MiB, a log {} MiB, and a \
                 client history {} MiB. The command line takes larger logs and histories.",
                MAX_TEXT >> 10,
                BYTES_MAX >> 20,
                MAX_LOG >> 20,
                MAX_HISTORY >> 20
            ),
        };
        store.send(Command::Dialog(None));
        store.send(Command::Notify(format!("{name} {refused}"), true));
    });
}
