//! The page on which a lesson is written, or a course is put together.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::prelude::*;

use super::course::{Form, Handout, Removed};
use super::draft::{self, Change};
use super::files::{self, Files};
use super::preview::{Preview, watch_files};
use super::review::{Review, use_review};
use super::share::Share;
use super::text_area::TextArea;
use super::{mount, set_title, site_lessons};
use crate::lesson::course::Texts;
use crate::lesson::export::Source;
use crate::player::storage::{Document, Kind};
use crate::scenario::diagnostic::quote;
use crate::ui::components::button::IconButton;
use crate::ui::hooks::storage;
use crate::ui::paste;

/// Opens the editor with a copy of the site's lesson `id`. If that is empty, it opens the latest
/// course or lesson.
pub async fn start(id: &str, is_course: bool) {
    let (mut original, mut notice) = (None, None);
    let mut draft = draft::of_tab();
    if draft.is_none() && !id.is_empty() {
        original = copy_of(id).await;
        draft = original.as_ref().map(|it| Document::copied(&it.markdown, storage::now()));
        notice = draft.is_none().then(|| format!("Could not load the lesson {}.", quote(id)));
    }
    let kind = if is_course { Kind::Course } else { Kind::Lesson };
    let draft =
        draft.or_else(|| storage::read(|keeper| keeper.documents(&kind)).into_iter().next());

    paste::watch(None);
    let draft = draft.unwrap_or_else(|| Document::blank(is_course, storage::now()));
    if id.is_empty() {
        draft::show_in_tab(&draft);
    }
    mount::<Editor>(EditorProps { draft, original, notice });
}

async fn copy_of(id: &str) -> Option<Source> {
    let (id, markdown) = site_lessons().await.ok()?.iter().find(|(known, _)| *known == id)?;
    Some(Source { markdown: markdown.to_string(), id: Some(id.to_string()) })
}

/// What the page shows. On a wide screen the text or the form is always visible, beside one of the
/// others.
#[derive(Clone, Copy, PartialEq)]
enum Pane {
    Form,
    Text,
    Preview,
    Handout,
    Share,
}

impl Pane {
    const OF_LESSON: &[Pane] = &[Pane::Text, Pane::Preview, Pane::Share];
    const OF_COURSE: &[Pane] = &[Pane::Form, Pane::Text, Pane::Preview, Pane::Handout, Pane::Share];

    fn name(self) -> &'static str {
        match self {
            Pane::Form => "Contents",
            Pane::Text => "Text",
            Pane::Preview => "Preview",
            Pane::Handout => "Handout",
            Pane::Share => "Share",
        }
    }
}

#[derive(Properties, PartialEq)]
struct EditorProps {
    draft: Document,
    /// The lesson of the site that the draft is a copy of.
    original: Option<Source>,
    notice: Option<String>,
}

#[component]
fn Editor(props: &EditorProps) -> Html {
    let draft = use_state(|| props.draft.clone());
    let notice = use_state(|| props.notice.clone());
    let readable = use_state(AttrValue::default);
    let (text, is_course) = (AttrValue::from(draft.text.clone()), draft.is_course());
    let review = use_review(text.clone(), is_course, {
        let readable = readable.setter();
        Callback::from(move |text| readable.set(text))
    });
    let (step, oncursor) = use_step(review.clone());
    let texts = use_site_lessons(is_course);

    let (panes, heading) = match is_course {
        true => (Pane::OF_COURSE, "Make a course"),
        false => (Pane::OF_LESSON, "Write a lesson"),
    };
    use_effect_with(heading, |heading| set_title(&format!("{heading} · Interleave")));
    // The pane that was chosen last, and whether the form was chosen after the text.
    let chosen = use_state(|| (None, true));
    let pane = chosen.0.filter(|pane| panes.contains(pane)).unwrap_or(panes[0]);
    let has_form = is_course && chosen.1;
    let choose = |pane: Pane| {
        let has_form = pane == Pane::Form || (pane != Pane::Text && chosen.1);
        let chosen = chosen.setter();
        move |_| chosen.set((Some(pane), has_form))
    };

    // Events may come faster than renderings, so the handlers share the latest draft.
    let latest = use_mut_ref(|| props.draft.clone());
    // The time at which another draft has last taken the place of the present one.
    let opened = use_state(|| 0);
    let removed = use_memo(*opened, |_| Removed::default());
    let change = {
        let (latest, draft, notice, opened) =
            (latest.clone(), draft.setter(), notice.setter(), opened.setter());
        use_callback((), move |change: Change, ()| {
            let old = latest.borrow().clone();
            let (new, is_other) = change.apply(&old);
            if is_other {
                opened.set(storage::now());
            }
            latest.replace(new.clone());
            notice.set(None);
            draft.set(new);
        })
    };
    // Takes a file. A lesson may join the course that is being edited.
    let take = |joins: bool| {
        let (change, notice) = (change.clone(), notice.setter());
        Callback::from(move |file: File| {
            let (change, notice) = (change.clone(), notice.clone());
            spawn_local(async move {
                match files::read(&file).await.and_then(|text| Change::of_file(text, joins)) {
                    Ok(new) => change.emit(new),
                    Err(why) => notice.set(Some(format!("{}: {why}.", file.name()))),
                }
            });
        })
    };
    let ondrop = use_memo(is_course, |is_course| {
        let (take, notice) = (take(*is_course), notice.setter());
        Callback::from(move |files: Vec<File>| match &files[..] {
            [file] => take.emit(file.clone()),
            _ => notice.set(Some("Nothing was opened. Drop one file at a time.".to_string())),
        })
    });
    use_effect_with((*ondrop).clone(), |ondrop| {
        let listeners = watch_files(ondrop.clone());
        move || drop(listeners)
    });

    let original = props.original.as_ref().filter(|original| original.markdown == draft.text);
    html! {
        <div class="write" data-pane={pane.name()}>
            <style>{include_str!("editor.css")}{include_str!("course/panes.css")}</style>
            <header>
                <a class="brand needs-site" href="./">{"Interleave"}</a>
                <h1>{heading}</h1>
                <Files key={*opened} draft={(*draft).clone()} onopen={change.reform(Change::Open)}
                    onfile={take(false)} />
                <nav aria-label="View">
                    for &shown in panes {
                        <button type="button" aria-pressed={(pane == shown).to_string()}
                            class={classes!("small", (!is_course && shown == Pane::Text).then_some("text-tab"))}
                            onclick={choose(shown)}>
                            {shown.name()}
                        </button>
                    }
                </nav>
            </header>
            <main>
                if has_form {
                    <Form text={text.clone()} review={review.clone()} {texts} {oncursor}
                        oninput={change.reform(Change::Arrange)} removed={(*removed).clone()} onfile={take(is_course)} />
                } else {
                    <TextArea text={text.clone()} review={review.clone()} {oncursor}
                        oninput={change.reform(|(text, input)| Change::Type(text, input))} />
                }
                <Preview key={is_course.to_string()} text={(*readable).clone()} {step} onfiles={(*ondrop).clone()} />
                if pane == Pane::Handout {
                    <Handout draft={(*draft).clone()} review={review.clone()}
                        onoffer={change.reform(|()| Change::Share(Document::offered))} />
                }
                if pane == Pane::Share {
                    <Share draft={(*draft).clone()} {review} onshare={change.reform(Change::Share)}
                        onseparate={change.reform(Change::Separate)}
                        id={original.and_then(|original| original.id.clone())} />
                }
            </main>
            if let Some(text) = &*notice {
                <section class="notice wrong" aria-label="Notice">
                    <p role="alert">{text.clone()}</p>
                    <IconButton icon="close" label="Dismiss"
                        onclick={let notice = notice.setter(); move |_| notice.set(None)} />
                </section>
            }
        </div>
    }
}

/// Returns the lesson and the step at the cursor, and the callback that takes the cursor's line. While
/// the text has no meaning, they stay.
#[hook]
fn use_step(review: Rc<Review>) -> (Option<(usize, usize)>, Callback<usize>) {
    let (line, step) = (use_state_eq(|| 0), use_state_eq(|| None));
    let setter = step.setter();
    use_effect_with((*line, review), move |(line, review)| {
        if let Some(course) = &review.course {
            setter.set(course.step_at(*line));
        } else if let Some(lesson) = &review.lesson {
            let step = lesson.steps.iter().rposition(|step| step.line <= *line);
            setter.set(Some((0, step.unwrap_or(0))));
        }
    });
    (*step, Callback::from(move |new| line.set(new)))
}

/// Returns the lessons of the site once they have loaded. The review says if that fails.
#[hook]
fn use_site_lessons(is_wanted: bool) -> Texts {
    let texts = use_state(Texts::default);
    let setter = texts.setter();
    use_effect_with(is_wanted, move |&is_wanted| {
        if is_wanted {
            spawn_local(async move { setter.set(site_lessons().await.unwrap_or_default()) });
        }
    });
    *texts
}
