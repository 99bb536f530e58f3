//! The rules of the protocol. Those that a server has just followed are lit, and each flaw is a
//! switch on the rule that it leaves out. The switch of a feature that is off is off as well.

use yew::prelude::*;

use crate::player::describe;
use crate::player::rules::Occasion;
use crate::player::scene::{Scene, Selection};
use crate::player::tuning::Setting;
use crate::protocols;
use crate::sim::info::FlawInfo;
use crate::sim::rules::{Fired, Rule, RuleGroup};
use crate::ui::components::find_button::find_button;
use crate::ui::components::switch::Switch;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, Store, View, use_store};

/// While the run moves, the lit rules stay for this many milliseconds, so that they can be read and
/// do not flash.
const STAY_MS: f64 = 500.0;

/// Properties of [`Rules`].
#[derive(Properties, PartialEq)]
pub struct RulesProps {
    /// The run.
    pub view: View,
    /// The selection. If it is a server, only its events count.
    pub selection: Option<Selection>,
}

/// The groups of rules. Those of the latest event are open, and come first. So is one with a rule
/// that is off.
#[component]
pub fn Rules(props: &RulesProps) -> Html {
    let RulesProps { view, selection } = props;
    let store = use_store();
    let groups = store.read(|run| run.session().rules());
    let server = match selection {
        Some(Selection::Node(node)) if !view.names.is_client(*node) => Some(*node),
        _ => None,
    };

    // While the run plays, the list stands still under the pointer, so that a switch can be hit.
    let pointed = use_mut_ref(|| false);
    let shown = use_mut_ref(|| ("", None));
    let (shown_at, now) = (use_mut_ref(|| 0.0), browser::now_ms());
    let is_early = view.captions.hold.is_none() && now - *shown_at.borrow() < STAY_MS;
    let stays = view.playing && (is_early || *pointed.borrow());
    if !stays || shown.borrow().0 != view.info.id {
        *shown_at.borrow_mut() = now;
        *shown.borrow_mut() = (view.info.id, store.read(|run| run.occasion(server)));
    }
    let point = |on: bool| {
        let pointed = pointed.clone();
        move |_: PointerEvent| *pointed.borrow_mut() = on
    };

    let occasion = shown.borrow().1.clone();
    html! {
        <div class="rules" onpointerenter={point(true)} onpointerleave={point(false)}>
            <p class="source">
                if !view.locked && !view.info.flaws.is_empty() {
                    {"Switch a rule off to see why it exists."}
                } else {
                    {view.info.summary}
                }
            </p>
            for index in 0..groups.len() {
                <Group key={format!("{}-{index}", view.info.id)} view={view.clone()} {index}
                    occasion={occasion.clone().filter(|it| it.groups.contains(&index))}
                    first={occasion.is_none() && index == 0} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct GroupProps {
    view: View,
    index: usize,
    /// The latest event, if it has triggered this group.
    occasion: Option<Occasion>,
    /// True for the first group while no group has been triggered.
    first: bool,
}

/// A group of rules. It follows the run until the reader opens or folds it.
#[component]
fn Group(props: &GroupProps) -> Html {
    let GroupProps { view, index, occasion, first } = props;
    let store = use_store();
    let chosen = use_state_eq(|| None::<bool>);
    let Some(group): Option<&RuleGroup> = store.read(|run| run.session().rules()).get(*index)
    else {
        return Html::default();
    };

    let off = group.rules.iter().filter(|rule| is_off(view, rule)).count();
    let usual = occasion.is_some() || *first || off > 0 && view.passage.is_none();
    let open = chosen.unwrap_or(usual);
    let toggle = {
        let chosen = chosen.setter();
        move |_| chosen.set(Some(!open).filter(|open| *open != usual))
    };
    // A group stays open once the reader uses one of its switches.
    let keep = {
        let chosen = chosen.setter();
        Callback::from(move |()| chosen.set(Some(true)))
    };

    let fired = |rule: usize| {
        occasion.as_ref()?.fired.iter().find(|it| (it.group, it.rule) == (*index, rule))
    };
    let place = occasion.as_ref().map(|Occasion { event, .. }| {
        let node = event.node.map_or(String::new(), |node| view.teller.name(node) + ", ");
        format!("{node}{} · ", describe::clock(event.at))
    });
    html! {
        <section class={classes!("rule-group", occasion.is_some().then_some("now"))}>
            <h2>
                <button type="button" aria-expanded={open.to_string()} onclick={toggle}>
                    {group.when}
                    if off > 0 {
                        <span class="off-count">{format!(" {off} off")}</span>
                    }
                </button>
            </h2>
            if open {
                <p class="source">{place}{group.source}</p>
                <ol>
                    for (place, step) in group.rules.iter().enumerate() {
                        {rule(&store, view, step, fired(place), &keep)}
                    }
                </ol>
            }
        </section>
    }
}

fn is_off(view: &Scene, rule: &Rule) -> bool {
    rule.flaws.iter().any(|id| view.has_flaw(id))
}

/// A rule with its values. A single flaw is a switch beside it; several have a line each.
fn rule(
    store: &Store,
    view: &Scene,
    rule: &Rule,
    fired: Option<&Fired>,
    keep: &Callback<()>,
) -> Html {
    let flaws: Vec<&FlawInfo> =
        view.info.flaws.iter().filter(|flaw| rule.flaws.contains(&flaw.id)).collect();
    let need = |flaw: &FlawInfo| {
        let entry = protocols::find(view.info.id)?;
        store.read(|run| entry.unmet_need(flaw.id, run.session().setup()))
    };
    let unused = |flaw: &FlawInfo| {
        let text = need(flaw)
            .map(|need| format!("The switch has no effect without {}.", need.replace('`', "")));
        text.map(|text| html! { <small>{text}</small> })
    };
    let switch = |flaw: &FlawInfo, label: String| {
        let is_kept = !view.has_flaw(flaw.id);
        let is_unused = is_kept && need(flaw).is_some();
        let (store, keep, id) = (store.clone(), keep.clone(), flaw.id);
        let onclick = move |_| {
            keep.emit(());
            store.send(Command::Tune(Setting::Flaw(id, is_kept)));
        };
        html! {
            <Switch name={id} {label} on={is_kept && !is_unused} title={format!("If off: {}", flaw.doc)}
                disabled={view.locked || is_unused} {onclick} />
        }
    };

    let off = is_off(view, rule);
    let values = fired.map(|it| view.teller.retell(&it.values)).filter(|text| !text.is_empty());
    html! {
        <li class={classes!(fired.map(|_| "lit"), off.then_some("off"))}>
            <p>
                <span class="step">{rule.text}</span>
                if fired.is_some() {
                    <span class="sr">{" (just applied) "}</span>
                }
                if let Some(values) = values {
                    <small>{values}</small>
                }
                if let [flaw] = flaws[..] && off {
                    <small>{"Off: "}{flaw.doc}</small>
                }
                if let [flaw] = flaws[..] {
                    {unused(flaw)}
                }
            </p>
            if let [flaw] = flaws[..] {
                {switch(flaw, rule.text.to_string())}
            } else {
                for flaw in &flaws {
                    <p><small>{"If off: "}{flaw.doc}</small>{unused(flaw)}</p>
                    {switch(flaw, format!("{} If off: {}", rule.text, flaw.doc))}
                }
            }
            // A counterexample would replace the run of a lesson.
            if off && !view.locked && view.passage.is_none() {
                <p>{find_button(store)}</p>
            }
        </li>
    }
}
