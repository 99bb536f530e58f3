//! The contents of a course as a form. It edits the course's text, which stays the only state.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::File;
use yew::prelude::*;

use super::add::Add;
use super::row::{self, Edit, Row};
use crate::lesson::course::outline::{Item, Kind, Outline};
use crate::lesson::course::{AUTHOR, LANGUAGE, TITLE, Texts, edition, id_in};
use crate::lesson::own;
use crate::lesson::review::Problem;
use crate::player::storage::Document;
use crate::ui::author::review::Review;
use crate::ui::components::button::SmallButton;
use crate::ui::hooks::{browser, storage};

/// The keys of the front matter, with their labels and an example.
const FIELDS: [(&str, &str, &str); 3] =
    [(TITLE, "Title", ""), (AUTHOR, "Author", ""), (LANGUAGE, "Language", "en")];

/// Properties of [`Form`].
#[derive(Properties, PartialEq)]
pub struct FormProps {
    /// The text of the course.
    pub text: AttrValue,
    /// The last review.
    pub review: Rc<Review>,
    /// The lessons of the site.
    pub texts: Texts,
    /// Called with the changed text.
    pub oninput: Callback<String>,
    /// Called with the line of the text that is being edited.
    pub oncursor: Callback<usize>,
    /// Called with the file of a lesson to add.
    pub onfile: Callback<File>,
    /// It outlasts the form, which gives way to the text.
    pub removed: Removed,
}

/// The items that were removed, each with its place; the latest is the last.
pub type Removed = Rc<RefCell<Vec<(usize, Item)>>>;

/// The outline of a text as it was typed: reading that text again would trim a field under the cursor.
#[derive(Default)]
struct Typed {
    text: String,
    outline: Outline,
    /// The values of [`FIELDS`].
    fields: [String; 3],
    /// The id of the element that gets the focus next.
    focus: Option<String>,
}

impl Typed {
    fn of(text: &str) -> Typed {
        let outline = Outline::read(text, &mut Vec::new());
        let fields = FIELDS.map(|(key, ..)| outline.value(key));
        Typed { text: text.to_string(), outline, fields, ..Typed::default() }
    }

    fn edit(&mut self, place: usize, edit: Edit, removed: &Removed) {
        let items = &mut self.outline.items;
        let Some(item) = items.get_mut(place) else { return };
        match edit {
            Edit::Text(text) => item.text = text,
            Edit::Replace(new) => {
                *item = new;
                self.focus = Some(row::id(place, "field"));
            }
            Edit::Move { is_up } => {
                let other = if is_up { place.saturating_sub(1) } else { place + 1 };
                let other = other.min(items.len() - 1);
                items.swap(place, other);
                self.focus = Some(row::id(other, if is_up { "up" } else { "down" }));
            }
            Edit::Remove => {
                // The list of removed items ends with the tab, so typed text stays as a draft.
                let draft = match item.kind {
                    Kind::Own if item.text.trim() != own::TEMPLATE.trim() => Some(&item.text),
                    Kind::Text | Kind::Words if !item.text.trim().is_empty() => Some(&self.text),
                    _ => None,
                };
                if let Some(text) = draft {
                    storage::write(|keeper| keeper.save(&Document::opened(text, 0), None));
                }
                removed.borrow_mut().push((place, items.remove(place)));
                self.focus = Some("course-undo".to_string());
            }
        }
    }
}

/// Returns a callback that changes the outline, and reports its new text.
fn changing<T>(
    typed: &Rc<RefCell<Typed>>,
    oninput: &Callback<String>,
    change: impl Fn(&mut Typed, T) + 'static,
) -> Callback<T> {
    let typed = typed.clone();
    oninput.reform(move |value| {
        let mut typed = typed.borrow_mut();
        change(&mut typed, value);
        typed.text = typed.outline.write();
        typed.text.clone()
    })
}

/// The form.
#[component]
pub fn Form(props: &FormProps) -> Html {
    let FormProps { text, review, texts, oninput, oncursor, onfile, removed } = props;
    let state = use_mut_ref(Typed::default);
    use_memo(text.clone(), |text| {
        if state.borrow().text != **text {
            state.replace(Typed::of(text));
        }
    });
    // A change may leave the text as it was: a space at the end, or a text that is still empty.
    let redraw = use_force_update();
    let oninput = oninput.reform(move |text| {
        redraw.force_update();
        text
    });
    let focused = state.clone();
    use_effect(move || {
        let id = focused.borrow_mut().focus.take();
        if let Some(id) = id {
            row::unfold(&id);
            browser::focus(&id);
        }
    });

    let onfield = |field: usize| {
        changing(&state, &oninput, move |typed, event: InputEvent| {
            typed.fields[field] = browser::event_value(&event);
            typed.outline.set(FIELDS[field].0, &typed.fields[field]);
        })
    };
    let onedit = |place| {
        let removed = removed.clone();
        changing(&state, &oninput, move |typed, edit| typed.edit(place, edit, &removed))
    };
    let onadd = changing(&state, &oninput, |typed, new: Vec<Item>| {
        // After a choice from the list of our lessons, the next one is likely.
        let is_to_type = new.last().is_some_and(|item| item.kind != Kind::Ours);
        typed.focus = is_to_type.then(|| row::id(typed.outline.items.len(), "field"));
        typed.outline.items.extend(new);
    });
    let undone = removed.clone();
    let onundo = changing(&state, &oninput, move |typed, _| {
        let mut removed = undone.borrow_mut();
        if let Some((place, item)) = removed.pop() {
            let place = place.min(typed.outline.items.len());
            typed.outline.items.insert(place, item);
            typed.focus = removed.is_empty().then(|| row::id(place, "remove"));
        }
    });

    let onupdate = changing(&state, &oninput, |typed, number: u32| {
        typed.outline.set(edition::KEY, &number.to_string());
        typed.focus = Some(format!("course-{TITLE}"));
    });
    let course = review.course.as_deref();
    let kept = |item: &Item| course.filter(|_| item.kind == Kind::Ours)?.kept(&id_in(&item.text));

    let Typed { outline, fields, .. } = &*state.borrow();
    // The lines of an earlier text belong to other items.
    let problems = if review.text == *text { &review.problems[..] } else { &[] };
    let owner = |problem: &Problem| {
        outline.items.iter().position(|item| item.lines().contains(&problem.line))
    };
    let of = |place: Option<usize>| -> Vec<Problem> {
        problems.iter().filter(|problem| owner(problem) == place).cloned().collect()
    };
    html! {
        <section class="write-text write-form" aria-label="Contents">
            <div class="write-items">
                <div class="ask" onfocusin={oncursor.reform(|_| 0)}>
                    for (field, (key, label, example)) in FIELDS.into_iter().enumerate() {
                        <label>
                            {label}
                            <input type="text" id={format!("course-{key}")} dir="auto" placeholder={example}
                                autocomplete="off" value={fields[field].clone()} oninput={onfield(field)} />
                        </label>
                    }
                </div>
                if let Some(number) = course.and_then(|course| course.edition.update) {
                    <p class="actions">
                        {"The marked lessons have newer tasks. This course keeps those that you have set."}
                        <SmallButton onclick={onupdate.reform(move |_| number)}>{"Update the tasks"}</SmallButton>
                    </p>
                }
                <ol>
                    for (place, item) in outline.items.iter().enumerate() {
                        <Row item={item.clone()} {place} count={outline.items.len()} texts={*texts}
                            kept={kept(item)} problems={of(Some(place))} onedit={onedit(place)} {oncursor} />
                    }
                </ol>
                if let Some((_, item)) = removed.borrow().last() {
                    <p class="actions" role="status">
                        {format!("Removed: {}.", row::name(item, texts))}
                        <SmallButton id="course-undo" onclick={onundo}>{"Put it back"}</SmallButton>
                    </p>
                }
                <Add items={outline.items.clone()} language={outline.value(LANGUAGE)}
                    texts={*texts} {onadd} {onfile} />
            </div>
            <div class="write-problems" data-current={(review.text == *text).to_string()}>
                <p id="lesson-verdict" role="status">{review.summary(text)}</p>
                {row::problems(&of(None), None)}
            </div>
        </section>
    }
}
