//! Holds back a lesson or a course until the reader's saved results are known to hold.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::bookmark;
use super::speech::say;
use crate::check::turns::Work;
use crate::lesson::FullLesson;
use crate::lesson::language::{Language, words};
use crate::on_demand::{Part, part};
use crate::ui::hooks::turns::in_turns;
use crate::ui::state::store::loading;

type Replay = fn(Vec<Rc<FullLesson>>, Rc<Cell<bool>>) -> Work<Option<()>>;

/// Few visits need it, and the review of own lessons has the same code.
static REPLAY: Part<Replay> = part!(author as replay_saved, Replay, |lessons, is_outdated| {
    Box::pin(replay(lessons, is_outdated))
});

/// Returns what to show in place of some lessons, as long as their results are not replayed.
#[hook]
pub fn use_replay(lessons: &[Rc<FullLesson>], language: &Language) -> Option<Html> {
    let doubted = use_memo((), |()| {
        Vec::from_iter(lessons.iter().filter(|lesson| bookmark::needs_replay(lesson)).cloned())
    });
    let status = use_state(|| (!doubted.is_empty()).then_some(words::REPLAYING));
    let setter = status.setter();
    use_effect_with((), move |()| {
        let is_outdated = Rc::new(Cell::new(false));
        if !doubted.is_empty() {
            let is_outdated = is_outdated.clone();
            spawn_local(async move {
                REPLAY.load().await;
                let done = async { REPLAY.get()?(doubted.to_vec(), is_outdated).await }.await;
                setter.set(done.is_none().then_some(words::NOT_REPLAYED));
            });
        }
        move || is_outdated.set(true)
    });
    status.map(|word| html! { <p role="status" lang={language.tag().to_string()}>{say(language, word)}</p> })
}

/// Returns `None` if an engine does not load. That must not count against a result.
async fn replay(lessons: Vec<Rc<FullLesson>>, is_outdated: Rc<Cell<bool>>) -> Option<()> {
    for lesson in lessons {
        if !loading::load_for_tasks(&lesson).await {
            return None;
        }
        in_turns(bookmark::replay(&lesson), &is_outdated).await?;
    }
    Some(())
}
