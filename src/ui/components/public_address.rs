//! A page in a file or on this computer asks for a public address, with which its links then begin.

use yew::prelude::*;

use crate::player::site_address::{private_place, read};
use crate::player::storage::Setting;
use crate::ui::hooks::{browser, storage};

/// The address with which shared links begin.
pub fn site() -> String {
    let own = browser::laboratory();
    let typed = private_place(&own).and_then(|_| typed());
    typed.and_then(|typed| read(&typed).ok()).unwrap_or(own)
}

/// Returns that address, and the field with its warning. A public site has neither of those.
#[hook]
pub fn use_site() -> (String, Html) {
    let redraw = use_force_update();
    let site = site();
    if private_place(&browser::laboratory()).is_none() {
        return (site, Html::default());
    }
    let typed = typed().unwrap_or_default();
    let warning = match (read(&typed), private_place(&site)) {
        (Err(why), _) if !typed.trim().is_empty() => format!("This address is not used: {why}."),
        (_, Some(place)) => format!("Links lead to {place}, so others cannot open them."),
        (_, None) => String::new(),
    };
    let oninput = move |event: InputEvent| {
        storage::write(|keeper| keeper.set(Setting::PublicAddress, &browser::event_value(&event)));
        redraw.force_update();
    };
    let field = html! {
        <div class="ask address">
            <label>
                {"Public address of the site"}
                <input type="text" inputmode="url" placeholder="https://example.org/lab/"
                    autocapitalize="off" spellcheck="false" value={typed} {oninput} />
            </label>
            <p class="faults" role="status">{warning}</p>
        </div>
    };
    (site, field)
}

fn typed() -> Option<String> {
    storage::read(|keeper| keeper.setting(Setting::PublicAddress))
}
