//! The picture that stands in for the home page's figure until the program has arrived. `ui/home` then
//! goes on from it.

use maud::{Markup, html};

use super::pages::picture;
use crate::draw::still::Still;
use crate::player::lab::Lab;
use crate::player::query::Query;
use crate::player::shell::Shell;
use crate::player::source;
use crate::scenario::free_play::{self, HOME_START};

/// The classes and sizes of the stage on a wide page and on a phone.
const STAGES: [(&str, (f64, f64)); 2] = [("wide", (665.0, 396.0)), ("narrow", (372.0, 338.0))];

/// Returns the first picture with its texts and buttons. `boot.js` remembers a press.
pub fn stand_in() -> Option<Markup> {
    let mut opened = source::open_text(free_play::ALL[0].text).ok()?;
    let session = opened.tree.session_mut();
    session.run_to(HOME_START, u64::MAX);
    let still = Still::of(&opened.source.scenario, session, &opened.source.lanes);
    let stages = STAGES.map(|(class, size)| (class, picture(&still.stage(session, size))));
    let mut lab = Lab::new(opened, Shell::new(Query::parse("").0, false), || 0.0);
    Some(html! {
        div.stand-in {
            div.subjects {
                @for (index, play) in free_play::ALL.iter().enumerate() {
                    button type="button" name={ "subject-" (index) } aria-pressed=(index == 0) { (play.subject) }
                }
            }
            div.outlook { p.works { (lab.read().outlooks().first()?.text) } }
            @for (class, stage) in stages {
                div class=(class) { (stage) }
            }
            div.home-bar {
                p { (&*lab.scene().caption.as_ref()?.text) }
                div.verbs {
                    @for (index, verb) in lab.read().verbs().iter().enumerate() {
                        button type="button" name={ "verb-" (index) } aria-disabled=(verb.action.is_none()) {
                            (verb.label) span { " " (verb.object) }
                        }
                    }
                }
            }
        }
    })
}
