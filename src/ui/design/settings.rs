//! The fields of a line, made from the tables of its settings.

use yew::prelude::*;

use super::editor::Editor;
use super::field::{Control, Field};
use crate::player::design::{Edit, Item, Subject};
use interleave_design::{APPLY, Form, Kind, NODES_MAX, Setting};

/// A line whose settings a form shows.
pub struct Settings<'a> {
    pub editor: &'a Editor,
    /// The beginning of the ids of its fields.
    pub id: String,
    pub subject: Subject,
    pub item: &'a Item,
    /// The line of the caller, which has the defaults of a call.
    pub caller: Option<&'a Item>,
}

impl Settings<'_> {
    /// The fields of the `telling` settings, and folded below them those of the others. In a challenge,
    /// the free settings are the telling ones.
    pub fn fields(&self, all: &[&'static Setting], telling: impl Fn(&Setting) -> bool) -> Html {
        let (first, rest): (Vec<&Setting>, Vec<_>) =
            all.iter().partition(|it| self.is_free(it).unwrap_or_else(|| telling(it)));
        let is_fixed = self.editor.challenge.is_some();
        let changed = rest.iter().filter(|setting| self.item.get(setting.name).is_some()).count();
        html! {
            <>
                {for first.into_iter().map(|setting| self.field(setting))}
                if !rest.is_empty() {
                    <details class="design-more">
                        <summary>
                            {if is_fixed { "Fixed settings" } else { "More settings" }}
                            if changed > 0 && !is_fixed {
                                {format!(" ({changed} changed)")}
                            }
                        </summary>
                        {for rest.into_iter().map(|setting| self.field(setting))}
                    </details>
                }
            </>
        }
    }

    /// Says whether a challenge leaves a setting to the reader; `None` outside of challenges.
    fn is_free(&self, setting: &Setting) -> Option<bool> {
        let challenge = self.editor.challenge.as_ref()?;
        let name = &self.caller.unwrap_or(self.item).name;
        let part = self.editor.outline.parts.iter().find(|part| part.item.name == *name)?;
        let callee = self.caller.map(|_| self.item.name.as_str());
        Some(challenge.may_change((part.kind, name), callee, setting))
    }

    /// The field of a setting; nothing if the design has nothing that it could name.
    fn field(&self, setting: &'static Setting) -> Html {
        let Setting { name, label, doc, default, .. } = *setting;
        let inherited = || self.caller?.get(name);
        let mut value = self.item.get(name).or_else(inherited).unwrap_or(default).to_string();
        let Some(control) = self.control(setting) else { return html! { <div hidden=true /> } };
        if let Control::One(words) = &control {
            value =
                words.iter().find(|it| it.eq_ignore_ascii_case(&value)).cloned().unwrap_or(value);
        }
        let subject = self.subject.clone();
        let oncommit = self.editor.on(move |typed| Edit::Set(subject.clone(), name, typed));
        html! { <Field id={format!("{}-{name}", self.id)} {label} {doc} {value} {control} {oncommit} /> }
    }

    fn control(&self, setting: &Setting) -> Option<Control> {
        let outline = &self.editor.outline;
        Some(match setting.form {
            Form::Count(least, most) if most <= NODES_MAX && !setting.can_be_off => {
                Control::Steps(least, most)
            }
            Form::Share(_) if setting.default.is_empty() => Control::Text("the rest"),
            _ if setting == APPLY => Control::Text("a tenth of a query"),
            Form::Count(..) | Form::Time(..) | Form::Work(..) | Form::Share(_) => {
                Control::Text(setting.default)
            }
            Form::Flag => Control::Flag,
            Form::Words(words) => Control::One(words.iter().map(ToString::to_string).collect()),
            Form::Regions if outline.regions.is_empty() => return None,
            Form::Regions => Control::Some(outline.regions.clone()),
            Form::Requests => {
                Control::Some(outline.requests.iter().map(|kind| kind.name.clone()).collect())
            }
            Form::Cache => {
                let caches = outline.parts.iter().filter(|part| part.kind == Kind::Cache);
                let names: Vec<String> = caches.map(|part| part.item.name.clone()).collect();
                names.first()?;
                Control::One([vec![String::new()], names].concat())
            }
        })
    }
}
