//! The page on which a lesson is written, or a course is put together.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::prelude::*;

use super::course::{Form, Handout};
use super::drafts::{self, Draft};
use super::files::{self, Files};
use super::preview::{Preview, watch_files};
use super::review::{Review, use_review};
use super::share::Share;
use super::text_area::TextArea;
use super::{mount, set_title, site_lessons};
use crate::lesson::course::Texts;
use crate::lesson::course::outline::{Item, Kind, Outline};
use crate::lesson::export::Source;
use crate::lesson::read::{is_lesson, normalized};
use crate::scenario::diagnostic::quote;
use crate::ui::components::button::IconButton;
use crate::ui::paste;

const NOT_STORED: &str = "This browser does not store the draft. Save its Markdown under Share.";

/// Opens the editor with a copy of the site's lesson `id`. If that is empty, it opens the latest
/// course or lesson.
pub async fn start(id: &str, is_course: bool) {
    let (mut original, mut notice) = (None, None);
    let mut draft = Draft::of_tab();
    if let Some(draft) = &draft {
        draft.save();
    } else if !id.is_empty() {
        original = copy_of(id).await;
        draft = original.as_ref().map(|original| Draft::new(&original.markdown));
        notice = draft.is_none().then(|| format!("Could not load the lesson {}.", quote(id)));
    }
    let draft = draft.or_else(|| drafts::all().into_iter().find(|it| it.is_course == is_course));

    paste::watch(None);
    let draft = draft.unwrap_or_else(|| Draft::blank(is_course));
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
    draft: Draft,
    /// The lesson of the site that the draft is a copy of.
    original: Option<Source>,
    notice: Option<String>,
}

#[component]
fn Editor(props: &EditorProps) -> Html {
    let draft = use_state(|| props.draft.clone());
    let notice = use_state(|| props.notice.clone());
    let readable = use_state(AttrValue::default);
    let (text, is_course) = (AttrValue::from(draft.text.clone()), draft.is_course);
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

    let change = use_callback((draft.setter(), notice.setter()), |new: Draft, (draft, notice)| {
        notice.set((!new.save()).then(|| NOT_STORED.to_string()));
        draft.set(new);
    });
    // Takes a file. A lesson joins the course that is given.
    let take = |course: Option<Draft>| {
        let (change, notice) = (change.clone(), notice.setter());
        Callback::from(move |file: File| {
            let (change, notice, course) = (change.clone(), notice.clone(), course.clone());
            spawn_local(async move {
                match files::read(&file).await.and_then(|text| draft_with(&text, course)) {
                    Ok(draft) => change.emit(draft),
                    Err(why) => notice.set(Some(format!("{}: {why}.", file.name()))),
                }
            });
        })
    };
    let ondrop = use_memo(is_course.then(|| (*draft).clone()), |course| take(course.clone()));
    use_effect_with((*ondrop).clone(), |ondrop| {
        let listeners = watch_files(ondrop.clone());
        move || drop(listeners)
    });
    let present = (*draft).clone();
    let oninput = change.reform(move |text: String| match files::unpack(&text) {
        // A link in place of the whole text opens what it carries.
        Some(Ok(markdown)) => Draft::new(&markdown),
        _ => present.with(text),
    });

    let original = props.original.as_ref().filter(|original| original.markdown == draft.text);
    html! {
        <div class="write" data-pane={pane.name()}>
            <style>{include_str!("editor.css")}{include_str!("course/panes.css")}</style>
            <header>
                <a class="brand needs-site" href="./">{"Interleave"}</a>
                <h1>{heading}</h1>
                <Files draft={(*draft).clone()} onopen={change.clone()} onfile={take(None)} />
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
                    <Form text={text.clone()} review={review.clone()} {texts} {oninput} {oncursor}
                        onfile={(*ondrop).clone()} />
                } else {
                    <TextArea text={text.clone()} review={review.clone()} {oninput} {oncursor} />
                }
                <Preview key={is_course.to_string()} text={(*readable).clone()} {step} onfile={(*ondrop).clone()} />
                if pane == Pane::Handout {
                    <Handout text={text.clone()} review={review.clone()} />
                }
                if pane == Pane::Share {
                    <Share {text} title={draft.title()} {review} {is_course}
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

/// Returns the draft for the text of a file: a new one, or the `course` with one more lesson.
fn draft_with(text: &str, course: Option<Draft>) -> Result<Draft, String> {
    let new = Draft::new(text);
    let Some(course) = course.filter(|_| !new.is_course) else { return Ok(new) };
    if !is_lesson(text) {
        return Err("this is neither a lesson nor a course".to_string());
    }
    let mut outline = Outline::read(&course.text, &mut Vec::new());
    outline.items.push(Item::new(Kind::Own, &normalized(text)));
    Ok(course.with(outline.write()))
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
