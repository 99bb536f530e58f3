//! The finished grading: the table, its file and the answers of the class.

use std::ops::Range;

use yew::prelude::*;

use super::class::Class;
use super::table::Table;
use super::work::Book;
use crate::lesson::gradebook::Columns;
use crate::ui::components::button::SmallButton;
use crate::ui::components::files::file_name;
use crate::ui::hooks::browser;

/// A course with more tasks is shown one lesson at a time.
const TASKS_MAX: usize = 24;

/// Properties of [`Results`].
#[derive(Properties, PartialEq)]
pub struct ResultsProps {
    /// The grades.
    pub book: Book,
    /// The title of the lesson or the course.
    pub title: String,
}

/// Everything below the status line.
#[component]
pub fn Results(props: &ResultsProps) -> Html {
    let ResultsProps { book, title } = props;
    let (lesson, only_remarks) = (use_state(|| 0), use_state(|| false));
    let with_ids = use_state(|| false);
    let is_long = book.columns().len() > TASKS_MAX && book.lessons().len() > 1;
    let first_of = |lesson| book.columns().partition_point(|column| column.lesson < lesson);
    let columns: Range<usize> = match is_long {
        true => first_of(*lesson)..first_of(*lesson + 1),
        false => 0..book.columns().len(),
    };

    let save = {
        let (book, name) = (book.clone(), file_name(&format!("grades {title}"), "csv"));
        let columns = if *with_ids { Columns::Ids } else { Columns::Standard };
        move |_| browser::save(&name, &book.csv_with(columns))
    };
    let onlesson = {
        let lesson = lesson.setter();
        move |event: Event| lesson.set(browser::event_value(&event).parse().unwrap_or(0))
    };
    let toggle = |state: &UseStateHandle<bool>| {
        let state = state.clone();
        move |_| state.set(!*state)
    };
    html! {
        <>
            <div class="actions tools">
                <SmallButton primary={true} onclick={save}>{"Download the CSV"}</SmallButton>
                if book.has_platform_ids() {
                    <label class="check">
                        <input type="checkbox" checked={*with_ids} onchange={toggle(&with_ids)} />
                        {"With the platform’s ids"}
                    </label>
                }
                if is_long {
                    <select class="small" aria-label="The lesson to show" onchange={onlesson}>
                        for (place, shown) in book.lessons().enumerate() {
                            <option value={place.to_string()} selected={place == *lesson}>
                                {shown.title.clone()}
                            </option>
                        }
                    </select>
                }
                <label class="check">
                    <input type="checkbox" checked={*only_remarks} onchange={toggle(&only_remarks)} />
                    {"Only rows with a remark"}
                </label>
            </div>
            <p class="doc">
                {"A result link shows that its answers work, but does not prove who found them, or at \
                  which attempt."}
            </p>
            <Table book={book.clone()} columns={columns.clone()} only_remarks={*only_remarks} />
            if book.rows().iter().any(|row| row.is_graded) {
                <Class book={book.clone()} {columns} />
            }
        </>
    }
}
