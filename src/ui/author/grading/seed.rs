//! The seed from which the code of students is tested.

use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Properties of [`SeedField`].
#[derive(Properties, PartialEq)]
pub struct SeedFieldProps {
    pub seed: UseStateHandle<Option<u64>>,
}

/// A field for the first seed. Empty stands for the seeds of the tasks.
#[component]
pub fn SeedField(props: &SeedFieldProps) -> Html {
    let (seed, setter, redraw) = (*props.seed, props.seed.setter(), use_force_update());
    let onchange = move |event: Event| {
        setter.set(event.target_unchecked_into::<HtmlInputElement>().value().trim().parse().ok());
        // This clears a text that is no number.
        redraw.force_update();
    };
    html! {
        <div class="ask">
            <label>
                {"First seed"}
                <input type="text" inputmode="numeric" placeholder="as in the tasks"
                    value={seed.map(|seed| seed.to_string()).unwrap_or_default()} {onchange} />
            </label>
            <p class="doc">
                {"A number such as 5000 tests the code in runs that your students have not seen."}
            </p>
        </div>
    }
}
