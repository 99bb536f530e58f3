//! A list to choose one word from.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Properties of [`Choice`].
#[derive(Properties, PartialEq)]
pub struct ChoiceProps {
    /// The id of the list.
    pub id: &'static str,
    /// Its label.
    pub label: &'static str,
    /// The words.
    #[prop_or_default]
    pub words: Vec<&'static str>,
    /// Further words, which depend on a user's text.
    #[prop_or_default]
    pub names: Vec<String>,
    /// The index of the selected word.
    pub chosen: usize,
    /// Called with the index of a newly selected word.
    pub onchoose: Callback<usize>,
}

/// The list with its label.
#[component]
pub fn Choice(props: &ChoiceProps) -> Html {
    let ChoiceProps { id, label, words, names, chosen, onchoose } = props;
    let onchange = onchoose.reform(|event: Event| {
        let list: HtmlSelectElement = event.target_unchecked_into();
        list.selected_index().try_into().unwrap_or_default()
    });
    let words = words.iter().copied().chain(names.iter().map(String::as_str));
    html! {
        <label>
            {*label}
            <select id={*id} {onchange}>
                for (place, word) in words.enumerate() {
                    <option value={place.to_string()} selected={place == *chosen}>{word}</option>
                }
            </select>
        </label>
    }
}
