//! A switch.

use yew::prelude::*;

/// Properties of [`Switch`].
#[derive(Properties, PartialEq)]
pub struct SwitchProps {
    /// The id of the flaw or parameter.
    pub name: &'static str,
    /// The accessible name.
    pub label: AttrValue,
    /// Whether it is on.
    pub on: bool,
    /// The tooltip.
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// True if it only shows a state.
    #[prop_or_default]
    pub disabled: bool,
    /// The click handler.
    pub onclick: Callback<MouseEvent>,
}

/// A switch without a text of its own.
#[component]
pub fn Switch(props: &SwitchProps) -> Html {
    let SwitchProps { name, label, on, title, disabled, onclick } = props;
    html! {
        <button type="button" class="switch" role="switch" name={*name} aria-label={label}
            aria-checked={on.to_string()} {title} disabled={*disabled} {onclick} />
    }
}
