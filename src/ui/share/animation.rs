//! Saves the run as an animation, from its start.

use std::rc::{Rc, Weak};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::animation::{END_DELAY, FRAME_MS, FRAMES, Film, Gif};
use crate::draw::still::Still;
use crate::draw::{Theme, stage};
use crate::formats::picture;
use crate::player::describe;
use crate::scenario::link;
use crate::scenario::run::advance;
use crate::sim::session::Watch;
use crate::types::Time;
use crate::ui::components::button::SmallButton;
use crate::ui::components::canvas::Canvas;
use crate::ui::components::files::file_name;
use crate::ui::components::public_address;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Store, use_store};

const SIZE: (u16, u16) = (720, 480);

/// The number of frames at the pace of the page. The others share the rest of a long run evenly.
const PACED: usize = FRAMES * 2 / 3;

/// The button, and how far its work is. Closing the dialog ends the work.
#[component]
pub fn SaveAnimation() -> Html {
    let (store, status) = (use_store(), use_state(String::new));
    let percent = use_state_eq(|| None);
    let report = use_memo((), |()| percent.setter());
    let onclick = {
        let (status, is_working, report) =
            (status.setter(), percent.is_some(), Rc::downgrade(&report));
        move |_| {
            if is_working {
                return;
            }
            let (store, status, report) = (store.clone(), status.clone(), report.clone());
            status.set("Drawing…".to_string());
            spawn_local(async move {
                let saved = save(&store, &report).await;
                status.set(saved.unwrap_or_else(|why| format!("There is no animation: {why}.")));
                if let Some(report) = report.upgrade() {
                    report.set(None);
                }
            });
        }
    };
    html! {
        <>
            <SmallButton id="save-gif" {onclick}>{"Save as animated GIF"}</SmallButton>
            <span class="doc" role="status">{(*status).clone()}</span>
            if let Some(percent) = *percent {
                <progress aria-label="Drawing" value={percent.to_string()} max="100" />
            }
        </>
    }
}

/// Plays the run of the link once more, and returns what it has saved.
async fn save(
    store: &Store,
    report: &Weak<UseStateSetter<Option<Time>>>,
) -> Result<String, String> {
    // The link to this moment lasts at least until now.
    let [start, here] = [false, true].map(|here| store.read(|run| run.share(here)));
    let fragment = here?.fragment;
    let (mut scenario, _) = link::open_full(&fragment).map_err(|it| it.to_string())?;
    // After the user's first action, the author's captions may be false. The status takes their place.
    let story_end = link::free_time(&fragment).ok().flatten().unwrap_or(Time::MAX);
    scenario.scenario.says.retain(|say| say.at < story_end);

    let mut run = scenario.start(Watch::ALL)?;
    advance(&mut *run, 0).map_err(|it| it.to_string())?;
    let lanes = stage::lanes(&scenario, &*run);
    let mut still = Still::of(&scenario, &*run, &lanes);
    still.caption_lines = 2;
    let (end, mut film) = (scenario.until, Film::new(&scenario.says, scenario.until));
    let mut gif = Gif::new(SIZE.0, SIZE.1).map_err(|it| it.to_string())?;
    let (mut delay, mut hurries_from) = (film.reading_delay(0), None);
    for frame in 1..=FRAMES {
        let now = run.now();
        report.upgrade().ok_or("the dialog was closed")?.set(Some(100 * now / end.max(1)));
        browser::pause().await;
        still.follow(&scenario, &*run);
        let said = scenario.caption_at(now).filter(|_| now < story_end).map(|say| say.text.clone());
        let caption =
            &said.or_else(|| Some(run.cast().retell(&run.outlook()?.text))).unwrap_or_default();
        let drawing = still.figure(&mut *run, caption, (SIZE.0.into(), SIZE.1.into()));
        let pixels = Canvas::pixels(&drawing, Theme::Light).ok_or("the browser cannot draw it")?;

        let next = if frame < PACED {
            film.advance(&mut *run)
        } else if frame < FRAMES && now < end {
            hurries_from.get_or_insert(now);
            let even = now + (end - now).div_ceil((FRAMES - frame) as Time);
            let said =
                scenario.says.iter().map(|say| say.at).find(|at| (now + 1..=even).contains(at));
            advance(&mut *run, said.unwrap_or(even)).map_err(|it| it.to_string())?;
            Some(said.map_or(FRAME_MS / 10, |at| film.reading_delay(at)))
        } else {
            None
        };
        let least = if next.is_none() { END_DELAY } else { 0 };
        gif.add(pixels, delay.max(least)).map_err(|it| it.to_string())?;
        let Some(next) = next else { break };
        delay = next;
    }

    let name = file_name(&store.model().scene.title, "gif");
    let link = public_address::site() + &start?.fragment;
    browser::save_bytes(
        &name,
        &picture::into_gif(&gif.finish().map_err(|it| it.to_string())?, &link),
    );
    let hurry = hurries_from
        .map(|at| format!(" To fit, it has an even pace from {} on.", describe::clock(at)));
    Ok(format!("Saved {name}.{}", hurry.unwrap_or_default()))
}
