//! Buttons with an icon, and plain small ones.

use yew::prelude::*;

use super::icons::icon;

/// Properties of [`IconButton`].
#[derive(Properties, PartialEq)]
pub struct IconButtonProps {
    /// The name of the icon.
    pub icon: &'static str,
    /// The accessible name, which is the tooltip as well.
    pub label: AttrValue,
    /// Keyboard shortcuts, as `aria-keyshortcuts` writes them.
    #[prop_or_default]
    pub keys: &'static str,
    /// A longer tooltip.
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// The id of the element.
    #[prop_or_default]
    pub id: Option<&'static str>,
    /// More classes.
    #[prop_or_default]
    pub class: Classes,
    /// True if pressing it has no effect now. It keeps the focus all the same.
    #[prop_or_default]
    pub disabled: bool,
    /// True if it opens a dialog.
    #[prop_or_default]
    pub opens_dialog: bool,
    /// Whether the element that it controls is open.
    #[prop_or_default]
    pub expanded: Option<bool>,
    /// The id of that element.
    #[prop_or_default]
    pub controls: Option<&'static str>,
    /// The click handler.
    pub onclick: Callback<MouseEvent>,
    /// The content beside the icon.
    #[prop_or_default]
    pub children: Html,
}

/// A button with an icon.
#[component]
pub fn IconButton(props: &IconButtonProps) -> Html {
    let IconButtonProps { label, keys, id, controls, onclick, .. } = props;
    let title = props.title.clone().unwrap_or_else(|| match *keys {
        "" => label.clone(),
        keys => format!("{label} ({keys})").into(),
    });
    html! {
        <button type="button" class={classes!("tool", props.class.clone())} id={*id}
            aria-label={label} {title}
            aria-keyshortcuts={(!keys.is_empty()).then_some(*keys)}
            aria-disabled={props.disabled.then_some("true")}
            aria-haspopup={props.opens_dialog.then_some("dialog")}
            aria-expanded={props.expanded.map(|open| open.to_string())}
            aria-controls={*controls}
            {onclick}>
            {icon(props.icon)}
            {props.children.clone()}
        </button>
    }
}

/// Properties of [`SmallButton`].
#[derive(Properties, PartialEq)]
pub struct SmallButtonProps {
    /// The id of the element.
    #[prop_or_default]
    pub id: Option<&'static str>,
    /// True for the main button of a form or dialog.
    #[prop_or_default]
    pub primary: bool,
    /// True if it cannot be pressed now.
    #[prop_or_default]
    pub disabled: bool,
    /// The accessible name, if the text alone does not say enough.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    /// The tooltip.
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// The click handler.
    pub onclick: Callback<MouseEvent>,
    /// The text.
    pub children: Html,
}

/// A button with a text, as dialogs have them.
#[component]
pub fn SmallButton(props: &SmallButtonProps) -> Html {
    let SmallButtonProps { id, primary, disabled, label, title, onclick, children } = props;
    html! {
        <button type="button" class={classes!("small", primary.then_some("primary"))} id={*id}
            disabled={*disabled} aria-label={label} {title} {onclick}>
            {children.clone()}
        </button>
    }
}
