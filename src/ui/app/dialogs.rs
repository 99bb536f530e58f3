//! The dialog that is open.

use std::rc::Rc;

use yew::prelude::*;

use super::repair::Repair;
use super::{modules, new_exercise};
use crate::player::panes::Dialog;
use crate::player::shell::Shell;
use crate::player::source::NEEDS_MODULE;
use crate::ui::actions::Actions;
use crate::ui::actions::form::Form;
use crate::ui::actions::partition::Partition;
use crate::ui::components::modal::Modal;
use crate::ui::design::start::Start;
use crate::ui::find::Find;
use crate::ui::help::Help;
use crate::ui::lesson::summary::summary;
use crate::ui::library::Library;
use crate::ui::load::Load;
use crate::ui::regions::Regions;
use crate::ui::request::Request;
use crate::ui::resilience::Answer;
use crate::ui::share::{Format, Share};
use crate::ui::state::store::{View, use_store};
use crate::ui::traces::import::Import;
use crate::ui::traces::show_recorded;
use interleave_analysis::resilience::Question;

/// Properties of [`Dialogs`].
#[derive(Properties, PartialEq)]
pub struct DialogsProps {
    /// The run.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
}

/// The open dialog, if there is one.
///
/// All dialogs share one element, so that the browser still knows where the focus came from when
/// one takes the place of another.
#[component]
pub fn Dialogs(props: &DialogsProps) -> Html {
    let DialogsProps { view, shell } = props;
    // The chosen format stays selected while the page is open.
    let format = use_state(Format::default);
    let store = use_store();
    let on_log = use_callback(store.clone(), |log, store| show_recorded(store, log));
    let Some(dialog) = shell.dialog else { return Html::default() };
    let title = |text: &'static str| AttrValue::Static(text);
    let edit = shell.query.edit;
    let answer =
        |question| html! { <Answer view={view.clone()} shell={shell.clone()} {question} /> };
    let (title, wide, body) = match dialog {
        Dialog::Help => {
            let (keys, announce) = (shell.keys, shell.announce);
            (title("Help"), true, html! { <Help {keys} {announce} /> })
        }
        Dialog::Library => (title("Scenarios"), true, html! { <Library {edit} {on_log} /> }),
        Dialog::New => (title("New design"), true, html! { <Start /> }),
        Dialog::Share => {
            (title("Share"), false, html! { <Share view={view.clone()} {edit} {format} /> })
        }
        Dialog::Act => (title("Actions"), false, html! { <Actions view={view.clone()} /> }),
        Dialog::Partition => {
            (title("Partition"), false, html! { <Partition names={view.names} /> })
        }
        Dialog::Form => match &shell.form {
            Some(form) => {
                let wide = form.fields.len() > 4;
                (form.title.clone().into(), wide, html! { <Form form={form.clone()} /> })
            }
            None => return Html::default(),
        },
        Dialog::Repair => match &shell.broken {
            // A result link opens no run, and has nothing to repair.
            Some(broken) if let Some(summary) = summary(&broken.text) => {
                (title("Result of a lesson"), false, summary)
            }
            Some(broken) if broken.title == NEEDS_MODULE => {
                (title(broken.title), false, modules::request(broken))
            }
            Some(broken) => {
                let body = html! { <Repair broken={broken.clone()} {edit} /> };
                (title(broken.title), true, body)
            }
            None => return Html::default(),
        },
        Dialog::Regions => (title("Regions"), true, html! { <Regions view={view.clone()} /> }),
        Dialog::Find => (title("Find a counterexample"), true, html! { <Find /> }),
        Dialog::Load => (title("Load"), true, html! { <Load view={view.clone()} /> }),
        Dialog::BreakingPoint => {
            (title("The breaking point"), true, answer(Question::BreakingPoint))
        }
        Dialog::SingleFaults => (title("Single faults"), true, answer(Question::SingleFaults)),
        Dialog::Request(pick) => {
            let body = html! { <Request view={view.clone()} shell={shell.clone()} {pick} /> };
            (title("Trace of a request"), true, body)
        }
        Dialog::NewExercise => {
            (title("Replace this run?"), false, new_exercise::question(&store, view.info.id))
        }
        // The sheet of the exercise shows it.
        Dialog::Question | Dialog::Sql => return Html::default(),
        Dialog::Module => (title("Run a module"), false, modules::offer(&store, shell)),
        Dialog::Import => (title("Open a log"), true, html! { <Import log={shell.log.clone()} /> }),
    };
    html! { <Modal {title} {wide}>{body}</Modal> }
}
