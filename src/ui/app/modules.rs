//! The dialogs that bring a run and a WASI module together.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::player::module::{ModuleFile, waiting};
use crate::player::shell::Shell;
use crate::player::source::OpenError;
use crate::protocols::{Listing, WORKLOADS};
use crate::scenario::parse_full;
use crate::ui::components::button::SmallButton;
use crate::ui::components::files::OpenFile;
use crate::ui::components::loading::FAILED;
use crate::ui::state::store::{Command, Store};

/// Asks for the file of the module that a run names.
pub fn request(error: &OpenError) -> Html {
    let scenario = waiting(error);
    let Some(program) = scenario.as_ref().and_then(|it| it.missing_program()) else {
        return Html::default();
    };
    html! {
        <>
            <p>
                {"Its nodes run "}<strong>{program.file}</strong>
                {", which is too large for a link. Open that file, or drop it here. It stays on your computer."}
            </p>
            <p class="doc" style="overflow-wrap: anywhere">{program.hash}</p>
            for problem in error.problems.iter().skip(1) {
                <ul class="faults"><li>{&**problem}</li></ul>
            }
            <div class="actions"><OpenFile /></div>
        </>
    }
}

/// Offers runs for a module: the present one, one from a file, or a new one.
pub fn offer(store: &Store, shell: &Shell) -> Html {
    let Some(module) = &shell.module else { return Html::default() };
    let scenario = shell.broken.as_deref().and_then(waiting);
    let scenario = scenario.or_else(|| parse_full(&store.read(|run| run.text())).ok());
    let onclick = |listing| {
        let (store, module) = (store.clone(), module.clone());
        move |_| spawn_local(start(store.clone(), module.clone(), listing))
    };
    html! {
        <>
            if let Some((text, old)) = scenario.and_then(|scenario| module.put_into(&scenario)) {
                <p><strong>{&module.file}</strong>{format!(" is another build than this run's {old}, so it may act otherwise.")}</p>
                <div class="actions">
                    <SmallButton primary={true} onclick={store.on(Command::OpenText(text))}>
                        {"Give it the same actions"}
                    </SmallButton>
                    <OpenFile />
                </div>
            } else {
                <p>
                    <strong>{&module.file}</strong>{" is ready. Open or drop a scenario that "}
                    <code>{"interleave test"}</code>{" has written for it."}
                </p>
                <div class="actions"><OpenFile /></div>
            }
            <p>{"Or choose its workload, for a new run of three nodes:"}</p>
            <div class="actions">
                for listing in WORKLOADS {
                    <SmallButton onclick={onclick(listing)}>{listing.title.trim_start_matches("Your own ")}</SmallButton>
                }
            </div>
        </>
    }
}

async fn start(store: Store, module: Rc<ModuleFile>, listing: &'static Listing) {
    store.send(Command::Dialog(None));
    listing.load().await;
    store.send(match listing.entry().and_then(|entry| module.run_of(entry)) {
        Some(text) => Command::OpenText(text),
        None => Command::Notify(FAILED.to_string(), true),
    });
}
