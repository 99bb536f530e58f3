//! The table of the hand-ins, a page at a time.

use std::ops::Range;

use yew::prelude::*;

use super::class::letter;
use super::replay::ReplayDialog;
use super::work::Book;
use crate::lesson::gradebook::{Mark, Row};
use crate::ui::components::button::SmallButton;

/// The number of rows on a page.
const PAGE: usize = 50;

/// Properties of [`Table`].
#[derive(Properties, PartialEq)]
pub struct TableProps {
    /// The grades.
    pub book: Book,
    /// The tasks to show.
    pub columns: Range<usize>,
    /// True to leave out the rows without a remark.
    pub only_remarks: bool,
}

/// The table, and the replay that a cell has opened.
#[component]
pub fn Table(props: &TableProps) -> Html {
    let TableProps { book, columns, only_remarks } = props;
    let (page, replayed) = (use_state(|| 0), use_state(|| None));
    let places = use_memo((book.clone(), *only_remarks), |(book, only_remarks)| {
        let is_shown = |place: &usize| !only_remarks || !book.remark(*place).is_empty();
        Vec::from_iter((0..book.rows().len()).filter(is_shown))
    });
    let pages = places.len().div_ceil(PAGE).max(1);
    let present = (*page).min(pages - 1);
    let shown = present * PAGE..places.len().min((present + 1) * PAGE);
    // The pages form a ring, so that no button is disabled while it has the focus.
    let turn = |by: usize| {
        let page = page.setter();
        move |_| page.set((present + by) % pages)
    };

    let has_remarks = places[shown.clone()].iter().any(|place| !book.remark(*place).is_empty());
    let line = |place: usize| {
        let row = &book.rows()[place];
        let cells = columns.clone().map(|column| {
            let replayed = replayed.setter();
            cell(book, row, column, Callback::from(move |_| replayed.set(Some((place, column)))))
        });
        let score = row.score().map(|score| format!("{score} of {}", row.tasks()));
        html! {
            <tr>
                <th scope="row">{student(row)}</th>
                <td class="num">{score.unwrap_or_else(|| "not graded".to_string())}</td>
                if has_remarks {
                    <td class="why">{book.remark(place)}</td>
                }
                {for cells}
            </tr>
        }
    };
    html! {
        <>
            <div class="grades" role="region" aria-label="Grades" tabindex="0">
                <table>
                    {head(book, columns.clone(), has_remarks)}
                    <tbody>{for places[shown.clone()].iter().copied().map(line)}</tbody>
                </table>
            </div>
            if places.is_empty() {
                <p class="doc">{"No row has a remark."}</p>
            }
            if pages > 1 {
                <nav class="actions" aria-label="Pages of the table">
                    <SmallButton onclick={turn(pages - 1)}>{"Previous"}</SmallButton>
                    <SmallButton onclick={turn(1)}>{"Next"}</SmallButton>
                    <span class="doc num" role="status">
                        {format!("Rows {} to {} of {}", shown.start + 1, shown.end, places.len())}
                    </span>
                </nav>
            }
            if let Some((row, column)) = *replayed {
                <ReplayDialog book={book.clone()} {row} {column}
                    onclose={let replayed = replayed.setter(); move |_| replayed.set(None)} />
            }
        </>
    }
}

/// The headings. Those of a course stand under the titles of its lessons.
fn head(book: &Book, columns: Range<usize>, has_remarks: bool) -> Html {
    let lessons = book.columns()[columns.clone()].chunk_by(|one, next| one.lesson == next.lesson);
    let title = |lesson: usize| book.lessons().nth(lesson).map(|lesson| lesson.title.clone());
    html! {
        <thead>
            if book.lessons().len() > 1 {
                <tr>
                    <td colspan={if has_remarks { "3" } else { "2" }} />
                    for tasks in lessons {
                        <th colspan={tasks.len().to_string()}><bdi>{title(tasks[0].lesson)}</bdi></th>
                    }
                </tr>
            }
            <tr>
                <th scope="col">{"Student"}</th>
                <th scope="col">{"Score"}</th>
                if has_remarks {
                    <th scope="col">{"Remark"}</th>
                }
                for column in columns {
                    <th scope="col">
                        <bdi>{book.task(column).title.clone()}</bdi>
                        <small>{format!("Step {}", book.columns()[column].step + 1)}</small>
                    </th>
                }
            </tr>
        </thead>
    }
}

/// The best name, and below it what else identifies the hand-in.
fn student(row: &Row) -> Html {
    let (first, name) = (row.student(), row.name.trim());
    let signature = (!name.is_empty() && name != first).then(|| format!("signed “{name}”"));
    let file = (row.file.trim() != first).then(|| row.file.clone());
    html! {
        <>
            <bdi>{first}</bdi>
            for text in signature.into_iter().chain(file) {
                <small title={text.clone()}><bdi>{text}</bdi></small>
            }
        </>
    }
}

/// A result. That of an exercise with moves is a button that replays them.
fn cell(book: &Book, row: &Row, column: usize, onclick: Callback<MouseEvent>) -> Html {
    let Some(Mark { is_right, record, .. }) = &row.marks[column] else {
        let why = if row.is_outdated(column) { "not graded" } else { "no answer" };
        return html! { <td class="doc">{row.is_graded.then_some(why)}</td> };
    };
    let (class, sign) = if *is_right { ("right", "✓ ") } else { ("wrong", "✗ ") };
    let verdict =
        html! { <><span aria-hidden="true">{sign}</span><span class="sr">{class}{" "}</span></> };
    match (book.choice(row, column), &record.solution) {
        (Some((_, text)), _) if book.task(column).blank().is_some() => html! {
            <td {class}>{verdict}<bdi>{text.to_string()}</bdi></td>
        },
        (Some((answer, text)), _) => html! {
            <td {class} title={text.to_string()}>{verdict}{answer.map(letter)}</td>
        },
        (None, Some(_)) => {
            let label = format!("Replay: {}, {}", row.student(), book.task(column).title);
            html! {
                <td {class}>
                    {verdict}
                    <button type="button" class="link" aria-label={label} {onclick}>{"Replay"}</button>
                </td>
            }
        }
        (None, None) => html! { <td {class}>{verdict}</td> },
    }
}
