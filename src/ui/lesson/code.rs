//! The editor beside a step in which the reader writes code.

use std::rc::Rc;

use yew::prelude::*;

use super::raw;
use super::visit::Visit;
use crate::lesson::Task;
use crate::lesson::code::CodeTask;
use crate::player::storage::Place;
use crate::ui::code::{Assignment, Code, Mode};
use crate::ui::state::store::Model;

/// Returns the editor, if the present step has one.
#[hook]
pub fn use_editor(visit: &Rc<Visit>) -> Option<Html> {
    let progress = visit.progress();
    let key = (Rc::as_ptr(visit), progress.place(), visit.turns.get());
    let task = use_memo(key, |_| assignment(visit).map(Rc::new));
    let Model { throttled: view, shell, .. } = visit.store.model();
    let mode = match (&*task, &progress.step().task) {
        (Some(task), _) if !progress.task().is_demonstration => Mode::Task(task.clone()),
        // The author's solution is only the code on the stage, so the reader's draft stays with the task.
        (Some(_), _) | (None, Task::Explore(_)) => Mode::Free(progress.lesson().id.clone()),
        (None, _) => return None,
    };
    shell.has_code.then(|| {
        html! {
            <aside class="code-side" aria-label="Code">
                // The text of the step may have scrolled away. Screen readers have the goal there.
                if let Task::Exercise(exercise) = &progress.step().task {
                    <p class="code-goal" inert=true>{raw(&exercise.goal)}</p>
                }
                <Code {view} {shell} {mode} />
            </aside>
        }
    })
}

fn assignment(visit: &Rc<Visit>) -> Option<Assignment> {
    let (progress, judged) = (visit.progress(), visit.clone());
    let step = progress.step();
    Some(Assignment {
        task: CodeTask::of(step)?,
        lesson: progress.full_lesson().clone(),
        step: progress.place(),
        place: Place::in_lesson(progress.lesson(), progress.place()),
        solved: progress.solved_code().map(String::from).into(),
        carried: progress.carried_code().map(String::from),
        onresult: Callback::from(move |(code, failure): (Rc<str>, _)| {
            judged.conclude_code(&code, failure);
        }),
    })
}
