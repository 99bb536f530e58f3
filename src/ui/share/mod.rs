//! Sharing a run: as a link, in a frame of another page, or as a file.

mod animation;
mod export;
mod snippet;

use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use self::animation::SaveAnimation;
pub use self::snippet::Format;
use self::snippet::{CONTROLS, KINDS, Kind, PANELS, READERS, SIZES, SPANS, THEMES, snippet};
use super::components::button::SmallButton;
use super::components::choice::Choice;
use super::components::files::{OpenFile, file_name};
use super::components::public_address::use_site;
use super::hooks::{browser, sandbox};
use super::state::store::{Store, View, use_store};
use crate::formats::mermaid::Diagram;
use crate::player::describe;
use crate::scenario::limits::{MAX_ACTIONS, MAX_TEXT};
use crate::scenario::link;

/// Properties of [`Share`].
#[derive(Properties, PartialEq)]
pub struct ShareProps {
    /// The run.
    pub view: View,
    /// Whether files can be opened as well.
    pub edit: bool,
    /// The format to copy.
    pub format: UseStateHandle<Format>,
}

/// The dialog.
#[component]
pub fn Share(props: &ShareProps) -> Html {
    let ShareProps { view, edit, format } = props;
    let store = use_store();
    let (site, site_field) = use_site();
    // A tab can inherit the sandbox of the frame that has opened it.
    sandbox::watch_links();
    // The frame of a run with code shows that code, unless the user chooses otherwise.
    let preset = format.clone();
    use_effect_with(store.page().has_code, move |&has_code| {
        let code = PANELS.iter().position(|(_, name)| *name == "code");
        if let Some(panels) = code.filter(|_| has_code && preset.panels == 0) {
            preset.set(Format { panels, ..(*preset).clone() });
        }
    });
    // By default, a link leads to the current moment and a frame starts at the beginning.
    let chosen = use_state(|| None::<bool>);
    let from_start = chosen.unwrap_or(format.kind.is_framed());
    let shared = store.read(|player| player.share(!from_start));
    let text = match &shared {
        Ok(shared) => shared.text.clone(),
        Err(_) => store.read(|player| player.text()),
    };
    let release = if format.pinned && format.kind.is_framed() { release() } else { String::new() };
    let choice = |label: String, start: bool| {
        let chosen = chosen.clone();
        html! {
            <label>
                <input type="radio" name="from" checked={from_start == start}
                    onchange={move |_| chosen.set(Some(start))} />
                {label}
            </label>
        }
    };
    let save = |save: fn(&Store)| {
        let store = store.clone();
        move |_| save(&store)
    };
    html! {
        <>
            <fieldset class="sides">
                <legend>{"The link opens this run"}</legend>
                {choice(format!("from this moment, {}", describe::clock(view.now)), false)}
                {choice("from the start".to_string(), true)}
            </fieldset>
            {match shared {
                Ok(_) if store.page().composed && store.page().progress.is_some() => html! {
                    <p class="doc" role="status">{"The link appears when the run has reached your moment."}</p>
                },
                Ok(shared) => html! {
                    <>
                        <Copy link={format!("{site}{release}{}", shared.fragment)}
                            text={shared.text.clone()}
                            view={view.clone()} format={format.clone()} />
                        {site_field}
                        if let Some(id) = link::library_id(&shared.fragment) {
                            <div class="actions needs-site">
                                <a class="small" href={format!("{}scenarios/{id}/", site.trim_end_matches(|it| it != '/'))} target="_blank">
                                    {"Page of this scenario"}
                                </a>
                                <span class="doc">{"Chats show its link with a title and a picture."}</span>
                            </div>
                        }
                        <details>
                            <summary>{"What the link contains"}</summary>
                            <p class="doc">
                                {"The link contains the whole scenario, compressed, after the # sign, \
                                  so it is never sent to a server. The same text gives the same run \
                                  in every browser."}
                            </p>
                            <pre tabindex="0">{shared.text}</pre>
                        </details>
                    </>
                },
                Err(_) if text.len() > MAX_TEXT => html! {
                    <p class="faults">{format!(
                        "This run has no link, and its file will not open: its text has more than {} \
                         KiB. Undo some actions first.",
                        MAX_TEXT / 1024
                    )}</p>
                },
                Err(why) => html! {
                    <p class="faults">{format!("This run has no link: {why}. Send it as a file.")}</p>
                },
            }}
            <section>
                <h3>{"As a picture"}</h3>
                <div class="actions">
                    <SmallButton id="save-svg" onclick={save(export::save_svg)}>{"Save as SVG"}</SmallButton>
                    <SmallButton id="save-png" onclick={save(export::save_png)}>{"Save as PNG"}</SmallButton>
                    <SaveAnimation />
                </div>
                <p class="doc">
                    {"This moment or, in the GIF, the whole run. The run is stored in the picture: drop \
                      the file onto the page to open it again."}
                </p>
            </section>
            <section>
                <h3>{"As a file"}</h3>
                <div class="actions">
                    <a class="small" download={file_name(&view.title, "scenario")}
                        href={data_url(&text)}>
                        {"Download the scenario"}
                    </a>
                    <SmallButton onclick={save(export::save_log)}>{"Log for ShiViz"}</SmallButton>
                    <SmallButton onclick={save(export::save_events)}>
                        {"Events as JSON lines"}
                    </SmallButton>
                    <a class="small needs-site" download="interleave.html" href="interleave.html">
                        {"Download this laboratory"}
                    </a>
                    if *edit {
                        <OpenFile />
                    }
                </div>
                <p class="doc">
                    {format!(
                        "Open the file here, drop it onto the page, or run it on the command line. A \
                         scenario has at most {} KiB and {MAX_ACTIONS} actions. Logs and events end at \
                         this moment. The laboratory is one file too: it works from a disk, without a \
                         network.",
                        MAX_TEXT / 1024
                    )}
                </p>
            </section>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct CopyProps {
    link: String,
    /// The text of the scenario.
    text: String,
    view: View,
    format: UseStateHandle<Format>,
}

/// The text to be copied, in the format that the user chooses.
#[component]
fn Copy(props: &CopyProps) -> Html {
    let CopyProps { link, text, view, format } = props;
    let store = use_store();
    let area = use_node_ref();
    // The text that was copied, and whether the browser allowed it.
    let copied = use_state(|| None::<(String, bool)>);
    let diagram = (format.kind == Kind::Mermaid)
        .then(|| export::diagram(&store, &view.title, SPANS[format.span].1));
    let size = format.frame_size(view.beside.is_some());
    let framed = format.kind.is_framed();
    let frame = format.address(link, |text| js_sys::encode_uri_component(text).into());
    let text = match &diagram {
        Some(diagram) => format!("```mermaid\n{}```", diagram.text),
        None => snippet(format, link, &frame, size.1, &view.title, text),
    };
    let copy = {
        let (area, text, copied) = (area.clone(), text.clone(), copied.setter());
        move |_| {
            let (area, text, copied) = (area.clone(), text.clone(), copied.clone());
            wasm_bindgen_futures::spawn_local(async move {
                let done = browser::copy(&text).await;
                if let Some(area) = area.cast::<HtmlTextAreaElement>().filter(|_| !done) {
                    let _ = area.focus();
                    area.select();
                }
                copied.set(Some((text, done)));
            });
        }
    };
    let copied = copied.as_ref().filter(|(old, _)| *old == text).map(|(_, done)| *done);
    let status = match (copied, &diagram) {
        (Some(true), _) => "Copied.".to_string(),
        (Some(false), _) => {
            "The browser does not allow copying here. The text is selected: press Ctrl+C."
                .to_string()
        }
        (None, Some(Diagram { cut_at: Some(at), .. })) => {
            format!(
                "The diagram ends at {}, because Mermaid limits its length.",
                describe::clock(*at)
            )
        }
        (None, Some(_)) => "The run up to now, as GitHub and many wikis draw it.".to_string(),
        (None, None) if format.kind == Kind::Block => {
            "The page needs the script embed.js once, as the documentation describes.".to_string()
        }
        (None, None) if format.kind == Kind::Picture => {
            "Save the picture as SVG, and put it beside your text.".to_string()
        }
        (None, None) => about_length(link.chars().count()),
    };
    let kinds = KINDS.iter().map(|(_, name)| *name);
    let chosen = KINDS.iter().position(|(kind, _)| *kind == format.kind);
    html! {
        <>
            <div class="ask">
                <Choice id="share-0" label="Link or embed" words={kinds.collect::<Vec<_>>()}
                    chosen={chosen.unwrap_or_default()} onchoose={change(format, |format, to| {
                        format.kind = KINDS.get(to).map_or(Kind::Link, |(kind, _)| *kind);
                    })} />
                if diagram.is_some() {
                    <Choice id="share-span" label="Span" chosen={format.span}
                        words={SPANS.iter().map(|(name, _)| *name).collect::<Vec<_>>()}
                        onchoose={change(format, |format, to| format.span = to)} />
                }
            </div>
            if framed {
                <FrameOptions view={view.clone()} format={format.clone()} />
            }
            <label class="sr" for="share-link">{"The text to copy"}</label>
            <textarea id="share-link" ref={area} readonly={true} rows="5" value={text} />
            <div class="actions">
                <SmallButton id="copy" primary={true} onclick={copy}>{"Copy"}</SmallButton>
                <span class="doc" role="status" id="share-said">{status}</span>
            </div>
            if framed {
                <Preview {frame} {size} />
            }
        </>
    }
}

/// Returns a callback that changes the format.
fn change(
    format: &UseStateHandle<Format>,
    set: impl Fn(&mut Format, usize) + 'static,
) -> Callback<usize> {
    let format = format.clone();
    Callback::from(move |to| {
        let mut changed = (*format).clone();
        set(&mut changed, to);
        format.set(changed);
    })
}

#[derive(Properties, PartialEq)]
struct FrameOptionsProps {
    view: View,
    format: UseStateHandle<Format>,
}

/// Settings for the look of a frame and for its readers' rights.
#[component]
fn FrameOptions(props: &FrameOptionsProps) -> Html {
    let FrameOptionsProps { view, format } = props;
    let now = view.now;
    let oninput = {
        let format = format.clone();
        move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            format.set(Format { action: field.value(), ..(*format).clone() });
        }
    };
    let sizes = SIZES.iter().map(|(name, ..)| *name);
    html! {
        <div class="ask">
            <Choice id="share-1" label="Theme" words={THEMES.to_vec()} chosen={format.theme}
                onchoose={change(format, |format, to| format.theme = to)} />
            <Choice id="share-2" label="Controls" words={CONTROLS.to_vec()} chosen={format.controls}
                onchoose={change(format, |format, to| format.controls = to)} />
            <Choice id="share-panels" label="Panels" chosen={format.panels}
                words={PANELS.iter().map(|(name, _)| *name).collect::<Vec<_>>()}
                onchoose={change(format, |format, to| format.panels = to)} />
            <Choice id="share-3" label="Readers" words={READERS.to_vec()} chosen={format.readers}
                onchoose={change(format, |format, to| format.readers = to)} />
            <Choice id="share-4" label="Picture before it plays"
                words={vec!["the best moment", "this moment"]}
                chosen={usize::from(format.poster.is_some())}
                onchoose={change(format, move |format, to| {
                    format.poster = (to == 1).then_some(now);
                })} />
            <Choice id="share-5" label="Size" words={sizes.collect::<Vec<_>>()} chosen={format.size}
                onchoose={change(format, |format, to| format.size = to)} />
            if !release().is_empty() {
                <Choice id="share-7" label="Version"
                    words={vec!["always the newest", "this one, which never changes"]}
                    chosen={usize::from(format.pinned)}
                    onchoose={change(format, |format, to| format.pinned = to == 1)} />
            }
            if format.readers == 0 {
                <label>
                    {"Action button"}
                    <input id="share-6" type="text" placeholder="crash n1" autocomplete="off"
                        spellcheck="false" value={format.action.clone()} {oninput} />
                </label>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct PreviewProps {
    frame: String,
    size: (u32, u32),
}

/// The preview of the frame. It is loaded when the author opens it.
#[component]
fn Preview(props: &PreviewProps) -> Html {
    let PreviewProps { frame, size } = props;
    let open = use_state(|| false);
    let toggle = {
        let open = open.clone();
        move |_: MouseEvent| open.set(!*open)
    };
    let (width, height) = size;
    // The link may lead to a public copy, and this page makes no request to another host.
    let frame = browser::laboratory() + &frame[frame.find('?').unwrap_or(0)..];
    html! {
        <div class="preview">
            <SmallButton id="preview" onclick={toggle}>
                {if *open { "Close the preview" } else { "Preview" }}
            </SmallButton>
            if *open {
                <div tabindex="0" role="group" aria-label="Preview">
                    // A new address creates a new frame, so that the browser's Back does not go
                    // through them.
                    <iframe key={frame.clone()} src={frame.clone()} title="Preview"
                        width={width.to_string()} height={height.to_string()} />
                </div>
            }
        </div>
    }
}

/// Returns the address that keeps this version of the page, relative to that of the newest one.
/// Empty if the host keeps no versions: `cargo xtask release` publishes them.
fn release() -> String {
    browser::root_attribute("data-release")
}

/// Describes where a link of that length can be sent.
fn about_length(length: usize) -> String {
    let advice = match length {
        0..=500 => "it fits into any message",
        501..=2_000 => "it fits into a chat message",
        2_001..=8_000 => "some chats cut it off, a mail or a web page does not",
        _ => "it is too long for most chats, so send the file",
    };
    format!("The link has {length} characters: {advice}.")
}

fn data_url(text: &str) -> String {
    format!("data:text/plain;charset=utf-8,{}", js_sys::encode_uri_component(text))
}
