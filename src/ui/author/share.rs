//! Sharing a lesson or a course: as a link, in a frame, or as a file.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::draft::synced;
use super::fetch;
use super::review::Review;
use crate::lesson::export::{self, Source};
use crate::lesson::read::BYTES_MAX;
use crate::lesson::sharing::{self, StudentCopy};
use crate::lesson::{course, link, own};
use crate::player::frame::{Frame, LESSON_HEIGHT};
use crate::player::storage::Document;
use crate::scenario::link::MAX_LINK;
use crate::ui::components::button::SmallButton;
use crate::ui::components::files::file_name;
use crate::ui::components::public_address::use_site;
use crate::ui::hooks::{browser, history};

/// The start of a link to a lesson of the site.
const SITE_LESSON: &str = "#/lesson/";

/// The files that hold the program.
#[derive(Clone, Copy)]
enum Format {
    Page,
    Scorm,
}

/// Properties of [`Share`].
#[derive(Properties, PartialEq)]
pub struct ShareProps {
    /// The lesson or the course.
    pub draft: Document,
    /// Its id, if it is an unchanged lesson of the site.
    pub id: Option<String>,
    /// The last review.
    pub review: Rc<Review>,
    /// Called with the function that notes in the draft how far it is shared.
    pub onshare: Callback<fn(&Document) -> Document>,
    /// Called to make a renamed lesson a new one, with the lesson that it was.
    pub onseparate: Callback<Document>,
}

/// The two texts of a lesson or a course that has no errors.
struct Texts {
    /// The author's file.
    file: String,
    copy: StudentCopy,
    former: Option<Document>,
}

impl Texts {
    /// An unchanged lesson of the site is shared as it is.
    fn of(draft: &Document, is_ours: bool) -> Texts {
        if is_ours {
            let copy = StudentCopy { text: draft.text.clone(), ..StudentCopy::default() };
            return Texts { file: draft.text.clone(), copy, former: None };
        }
        let file = synced(draft).identified();
        Texts {
            copy: StudentCopy::of(&file),
            file: sharing::recorded(&file),
            former: draft.former(),
        }
    }
}

/// The ways to share a lesson or a course. With errors, only its Markdown can be saved.
#[component]
pub fn Share(props: &ShareProps) -> Html {
    let ShareProps { draft, id, review, onshare, onseparate } = props;
    let (title, what) = (&draft.title, draft.kind.name());
    let status = use_state(String::new);
    let is_current = *review.text == *draft.text;
    let is_ready = is_current && review.errors() == 0;
    // Sharing changes the draft but not its text, so the warnings stay.
    let texts = use_memo((is_ready, draft.text.clone(), draft.begun), |_| {
        is_ready.then(|| Texts::of(draft, id.is_some()))
    });
    let is_own = is_ready && id.is_none();
    let onoffer = onshare.clone();
    use_effect_with(is_own, move |&is_own| {
        if is_own {
            onoffer.emit(Document::offered);
        }
    });
    let onshare = match is_own {
        true => onshare.reform(|()| Document::shared as fn(&_) -> _),
        false => Callback::noop(),
    };

    let save_markdown = {
        let (name, texts, draft) = (file_name(title, "md"), texts.clone(), draft.clone());
        onshare.reform(move |_| match &*texts {
            Some(texts) => browser::save(&name, &texts.file),
            None => browser::save(&name, &draft.identified()),
        })
    };
    let save = |extension: &str, format: Format| {
        let (name, review, status) = (file_name(title, extension), review.clone(), status.setter());
        let (texts, id) = (texts.clone(), id.clone());
        onshare.reform(move |_| {
            let Some(Texts { copy, .. }) = &*texts else { return };
            let source = Source { markdown: copy.text.clone(), id: id.clone() };
            let (name, status) = (name.clone(), status.clone());
            let review = review.clone();
            status.set(format!("Making {name}…"));
            spawn_local(async move {
                let saved = save_file(&name, format, &review, &source).await;
                status.set(match saved {
                    Ok(()) => format!("Saved {name}."),
                    Err(why) => format!("Could not make {name}: {why}."),
                });
            });
        })
    };
    html! {
        <section class="write-share" aria-label="Share">
            if let Some(Texts { copy, former, .. }) = &*texts {
                if let Some(former) = former.clone() {
                    <p class="share-former">
                        {format!("This is a new version of “{}”, so results carry over. ", former.title)}
                        <button type="button" class="link" onclick={onseparate.reform(move |_| former.clone())}>{"Make it a separate lesson"}</button>
                    </p>
                }
                for warning in copy.warnings() {
                    <p class="share-warning" role="note">{warning}</p>
                }
                <Links fragment={fragment(&copy.text, id.as_deref(), draft.is_course())}
                    title={title.clone()} {what} oncopy={onshare.clone()} />
            } else if is_current {
                <p class="faults">{"Correct the errors first. Until then, only the Markdown can be saved."}</p>
            } else {
                <p class="doc">{"Playing the lesson…"}</p>
            }
            <h2>{"As a file"}</h2>
            <div class="actions">
                <SmallButton onclick={save_markdown}>{"Markdown"}</SmallButton>
                if !browser::root_attribute_is("data-alone", "1") {
                    <SmallButton disabled={!is_ready} onclick={save("html", Format::Page)}>
                        {"One HTML file"}
                    </SmallButton>
                    <SmallButton disabled={!is_ready} onclick={save("zip", Format::Scorm)}>
                        {"SCORM 1.2 package"}
                    </SmallButton>
                }
                <span class="doc" role="status">{(*status).clone()}</span>
            </div>
            <p class="doc">
                {"Keep the Markdown: it is your source, and you grade with it. The HTML file works \
                  from a disk, without a network. The SCORM package is for a learning platform, to \
                  which it reports completion and score."}
            </p>
            if let Some(Texts { file, .. }) = &*texts {
                <Grade text={file.clone()} />
            }
            <h2>{"Limits"}</h2>
            <p class="doc">
                {format!(
                    "A {what} has at most {} MiB, and its link {} KiB. Only the Markdown has your \
                     comments and the solutions of code tasks. The page needs all other answers to \
                     judge and explain, so a student who looks for them can find them.",
                    BYTES_MAX >> 20,
                    MAX_LINK / 1024
                )}
            </p>
        </section>
    }
}

/// Returns the fragment of a link. An unchanged lesson of the site needs only its id.
fn fragment(text: &str, id: Option<&str>, is_course: bool) -> Result<String, String> {
    match id {
        Some(id) => Ok(format!("{SITE_LESSON}{id}")),
        None if is_course => course::link::encode(text),
        None => link::encode(text),
    }
}

async fn save_file(
    name: &str,
    format: Format,
    review: &Review,
    source: &Source,
) -> Result<(), String> {
    let laboratory = &fetch("interleave.html").await.ok_or("interleave.html did not load")?;
    let bytes = match (format, &review.course, &review.lesson) {
        (Format::Page, Some(course), _) => export::course_page(laboratory, course, source)?.into(),
        (Format::Scorm, Some(course), _) => export::course_scorm(laboratory, course, source)?,
        (Format::Page, _, Some(lesson)) => export::page(laboratory, lesson, source)?.into(),
        (Format::Scorm, _, Some(_)) => {
            export::scorm(laboratory, &own::reading(&source.markdown).lesson, source)?
        }
        (_, None, None) => return Err("the text has errors".to_string()),
    };
    browser::save_bytes(name, &bytes);
    Ok(())
}

/// Properties of [`Links`].
#[derive(Properties, PartialEq)]
pub(super) struct LinksProps {
    /// The fragment of the link, or why there is none.
    pub fragment: Result<String, String>,
    /// The title of what it opens.
    pub title: String,
    /// What it opens: `lesson` or `course`.
    pub what: &'static str,
    /// Called when the link or the frame is copied.
    #[prop_or_default]
    pub oncopy: Callback<()>,
}

/// The link and the frame of a lesson or a course.
#[component]
pub(super) fn Links(props: &LinksProps) -> Html {
    let LinksProps { fragment, title, what, oncopy } = props;
    let (base, site_field) = use_site();
    let fragment = match fragment {
        Ok(fragment) => fragment,
        Err(why) => return html! { <p class="faults">{format!("There is no link: {why}.")}</p> },
    };

    let (link, address) = (format!("{base}{fragment}"), format!("{base}?embed=1{fragment}"));
    let frame = Frame { address: &address, title, height: LESSON_HEIGHT, is_lazy: false };
    html! {
        <>
            <h2>{"As a link"}</h2>
            <Copy id={format!("{what}-link")} label="Copy the link" text={link.clone()} {oncopy} />
            {site_field}
            if !fragment.starts_with(SITE_LESSON) {
                <p class="doc">
                    {format!(
                        "The link contains the {what}, so nothing is sent to a server, and a changed \
                         {what} needs a new link. It has {} characters. Some chats cut off a link \
                         after 2,000; a mail or a web page does not.",
                        link.len()
                    )}
                </p>
            }
            <h2>{"Embed in another page"}</h2>
            <Copy id={format!("{what}-frame")} label="Copy the embed code" text={frame.html()} {oncopy} />
        </>
    }
}

/// Properties of [`Grade`].
#[derive(Properties, PartialEq)]
pub(super) struct GradeProps {
    /// The text of the lesson or the course.
    pub text: AttrValue,
}

/// The way to the grading page, which takes the text from its entry in the history.
#[component]
pub(super) fn Grade(props: &GradeProps) -> Html {
    let text = props.text.clone();
    let onclick = move |_| {
        history::push(&browser::with_fragment("#/grade"), &text.as_str().into());
        browser::reload();
    };
    html! {
        <>
            <h2>{"As homework"}</h2>
            <div class="actions">
                <SmallButton id="grade" {onclick}>{"Grade hand-ins"}</SmallButton>
                <span class="doc">{"Students hand in a result link. You get a table."}</span>
            </div>
        </>
    }
}

/// Properties of [`Copy`].
#[derive(Properties, PartialEq)]
pub(super) struct CopyProps {
    /// The id of the field.
    pub id: AttrValue,
    /// The text of the button.
    pub label: &'static str,
    /// What it copies.
    pub text: String,
    /// Called when it is copied, also by hand.
    #[prop_or_default]
    pub oncopy: Callback<()>,
}

/// A text with a button that copies it.
#[component]
pub(super) fn Copy(props: &CopyProps) -> Html {
    let CopyProps { id, label, text, oncopy } = props;
    let (area, status) = (use_node_ref(), use_state(|| ""));
    let onclick = {
        let (area, text, status) = (area.clone(), text.clone(), status.setter());
        oncopy.reform(move |_| {
            let (area, text, status) = (area.clone(), text.clone(), status.clone());
            spawn_local(async move {
                if browser::copy(&text).await {
                    return status.set("Copied.");
                }
                if let Some(area) = area.cast::<HtmlTextAreaElement>() {
                    let _ = area.focus();
                    area.select();
                }
                status.set(
                    "The browser does not allow copying here. The text is selected: press Ctrl+C.",
                );
            });
        })
    };
    html! {
        <>
            <textarea id={id.clone()} ref={area} aria-label="The text to copy" readonly={true} rows="2"
                value={text.clone()} oncopy={oncopy.reform(|_| ())} />
            <div class="actions">
                <SmallButton primary={true} {onclick}>{*label}</SmallButton>
                <span class="doc" role="status">{*status}</span>
            </div>
        </>
    }
}
