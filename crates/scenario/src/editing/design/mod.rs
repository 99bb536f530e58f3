//! Edits the text of a design, as the page's forms do.
//!
//! An edit changes the lines that it is about, and leaves comments, order and spacing alone. A setting
//! that has its default is left out of its line. The parser checks the result, so a form allows the
//! same values as the text and shows the same messages.

mod text;
mod value;

mod outline;

mod parts;
mod calls;
mod demand;
mod compare;
mod references;

pub use self::demand::Surge;
pub use self::outline::{Item, Outline, PartLine};
use self::references::{Change, Names};
use self::text::{Step, Text};
use super::line::Line;
use super::line::silence_captions;
use crate::Document;
use crate::syntax::lex::quoted;
use interleave_design::Kind;
use interleave_model::types::Time;

/// The text of a new design: users, their load and two goals.
pub const EMPTY: &str = include_str!("empty.scenario");

/// Something that has a line with settings.
#[derive(Clone, Debug, PartialEq)]
pub enum Subject {
    /// A part, by its name.
    Part(String),
    /// A call: the name of the caller, and the index among its calls.
    Call(String, usize),
    /// A kind of request, by its name.
    Request(String),
    /// A `load` line, by its index.
    Load(usize),
}

/// A change of a design.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// Add a part with a free name.
    AddPart(Kind),
    /// Let the first part call the second.
    Connect(String, String),
    /// Add a copy of a call: the caller, and the index among its calls.
    RepeatCall(String, usize),
    /// Exchange a call with the next one of its caller.
    SwapCalls(String, usize),
    /// Add a kind of request with a free name.
    AddRequest,
    /// Add a change of the load.
    AddLoad(Surge),
    /// Give a setting a value, as the user has typed it. An empty one restores the default.
    Set(Subject, &'static str, String),
    /// Give a part another name, wherever the text has the first.
    RenamePart(String, String),
    /// The same for a kind of request.
    RenameRequest(String, String),
    /// Remove something, with all that refers to it.
    Remove(Subject),
    /// Set the length of the run.
    Length(String),
    /// Set the title.
    Title(String),
    /// Make the design the second of two. The first is that of an earlier text, or else a copy.
    Compare(Option<Document>),
    /// End a comparison, and keep the design of one run.
    Keep(usize),
}

/// The result of an edit.
#[derive(Clone, Debug, PartialEq)]
pub struct Edited {
    /// The new text, which is valid.
    pub document: Document,
    /// The change in words: `App: workers set to 8`.
    pub what: String,
    /// What else has changed, in sentences; empty if nothing has.
    pub remark: String,
    /// The name of a part that was added or renamed.
    pub part: Option<String>,
}

impl Document {
    /// Applies an edit to the design of a run. Of two runs, the other one keeps its design. The error
    /// says why the result would not be valid.
    #[doc(hidden)]
    pub fn with_edit(&self, lane: usize, edit: &Edit) -> Result<Edited, String> {
        let mut text = Text::new(self, lane);
        let (end, before) = (text.parse()?.until, Names::of(&text)?);
        let (what, part) = apply(&mut text, edit, end)?;
        text.join_twins();

        let renamed = match edit {
            Edit::RenamePart(old, _) => part.as_deref().map(|new| (&**old, new)),
            _ => None,
        };
        let changes_run = text.document() != *self
            && !matches!(edit, Edit::RenamePart(..) | Edit::RenameRequest(..) | Edit::Title(_));
        let had_captions = changes_run && silence_captions(&mut text.lines, end);
        text.follow(&Change { before, after: Names::of(&text)?, renamed });
        text.parse()?;

        let removed = Some(text.removed.join(", ")).filter(|list| !list.is_empty());
        let remarks = [
            removed.map(|list| format!("Also removed: {list}.")),
            had_captions
                .then(|| "The captions were about another run, and are now comments.".into()),
        ];
        let remark = Vec::from_iter(remarks.into_iter().flatten()).join(" ");
        Ok(Edited { document: text.document(), what, remark, part })
    }
}

/// Changes the lines that an edit is about. Returns its description, and the name of a new part.
fn apply(text: &mut Text, edit: &Edit, end: Time) -> Step<(String, Option<String>)> {
    let what = match edit {
        Edit::AddPart(kind) => {
            let name = text.add_part(*kind);
            return Ok((format!("{name} added"), Some(name)));
        }
        Edit::RenamePart(old, new) => {
            let new = value::name(new)?;
            text.rename_part(old, new)?;
            return Ok((format!("{old} renamed to {new}"), Some(new.to_string())));
        }
        Edit::Connect(from, to) => text.connect(from, to).map(|()| format!("{from} calls {to}"))?,
        Edit::RepeatCall(caller, nth) => {
            text.repeat_call(caller, *nth).map(|()| format!("{caller}: call added"))?
        }
        Edit::SwapCalls(caller, nth) => {
            text.swap_calls(caller, *nth).map(|()| format!("{caller}: calls reordered"))?
        }
        Edit::AddRequest => format!("Request {} added", text.add_request()),
        Edit::RenameRequest(old, new) => {
            let new = value::name(new)?;
            text.rename_request(old, new).map(|()| format!("Request {old} renamed to {new}"))?
        }
        Edit::AddLoad(surge) => {
            text.add_load(*surge, end);
            "Load added".to_string()
        }
        Edit::Set(subject, setting, typed) => {
            let value = Some(typed.trim()).filter(|it| !it.is_empty()).unwrap_or("its default");
            format!("{}: {setting} set to {value}", set(text, subject, setting, typed)?)
        }
        Edit::Remove(subject) => format!("{} removed", remove(text, subject)?),
        Edit::Length(typed) => {
            text.set_length(typed, end).map(|()| format!("Length set to {}", typed.trim()))?
        }
        Edit::Title(title) => {
            set_title(text, title.trim());
            "Title changed".to_string()
        }
        Edit::Compare(earlier) => {
            let earlier = earlier.as_ref().map(|document| Text::new(document, text.lane).alone());
            *text = text.alone();
            text.put_beside(&earlier.unwrap_or_else(|| text.clone()));
            "Comparison started".to_string()
        }
        Edit::Keep(lane) => {
            text.lane = *lane;
            *text = text.alone();
            "Comparison ended".to_string()
        }
    };
    Ok((what, None))
}

/// Changes a setting, and returns the name of its subject.
fn set(text: &mut Text, subject: &Subject, setting: &str, typed: &str) -> Step<String> {
    match subject {
        Subject::Part(name) => text.set_part(name, setting, typed).map(|()| name.clone()),
        Subject::Call(caller, nth) => text
            .set_call(caller, *nth, setting, typed)
            .map(|to| format!("Call of {caller} to {to}")),
        Subject::Request(name) => {
            text.set_request(name, setting, typed).map(|()| format!("Request {name}"))
        }
        Subject::Load(nth) => text.set_load(*nth, setting, typed).map(|()| "Load".to_string()),
    }
}

/// Removes a subject, and returns its name.
fn remove(text: &mut Text, subject: &Subject) -> Step<String> {
    match subject {
        Subject::Part(name) => text.remove_part(name).map(|()| name.clone()),
        Subject::Call(caller, nth) => {
            text.disconnect(caller, *nth).map(|to| format!("Call of {caller} to {to}"))
        }
        Subject::Request(name) => text.remove_request(name).map(|()| format!("Request {name}")),
        Subject::Load(nth) => text.remove_load(*nth).map(|()| "Load".to_string()),
    }
}

fn set_title(text: &mut Text, title: &str) {
    let title = quoted(&title.replace(['\n', '\r'], " "));
    match text.lines.iter_mut().find(|line| line.is(&["title"]) && line.lane.is_none()) {
        Some(line) => line.replace(1, &title),
        None => {
            let at = text.after(|line| line.is(&["interleave"])).unwrap_or(0);
            text.lines.insert(at, Line::new(format!("title {title}")));
        }
    }
}
