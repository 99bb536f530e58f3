//! The form for the numbers of a goal.

use yew::prelude::*;

use crate::scenario::expect::{LoadFact, Op};
use crate::scenario::units::{read_share, read_time, show_share};
use crate::sim::meter::Metric;
use crate::types::Span;
use crate::ui::components::button::SmallButton;
use crate::ui::components::unsent::use_unsent;
use crate::ui::hooks::browser;
use interleave_analysis::resilience::{Goal, spaced};

/// Properties of [`GoalForm`].
#[derive(Properties, PartialEq)]
pub struct GoalFormProps {
    /// The goal.
    pub fact: LoadFact,
    /// Called with the changed goal, or with `None` if the user cancels.
    pub onclose: Callback<Option<Goal>>,
}

/// What the user has entered.
#[derive(Clone)]
struct Entered {
    percent: String,
    bound: String,
    recent: bool,
    error: Option<String>,
}

/// The form. It takes the focus when it appears.
#[component]
pub fn GoalForm(props: &GoalFormProps) -> Html {
    let GoalFormProps { fact, onclose } = props;
    let unsent = use_unsent();
    let goal = Goal::Load(fact.clone()).expect();
    let fields = ["percent", "bound"].map(|name| format!("goal {goal} {name}"));
    let entered = use_state(|| {
        let percent = fact.metric.quantile().map(show_share).unwrap_or_default().replace('%', "");
        let bound = if fact.is_share {
            show_share(fact.value as u32)
        } else {
            Span(fact.value).to_string()
        };
        let percent = unsent.get(&fields[0]).unwrap_or(percent);
        let bound = unsent.get(&fields[1]).unwrap_or_else(|| spaced(&bound));
        Entered { percent, bound, recent: fact.recent, error: None }
    });
    let onclose = {
        let (unsent, fields) = (unsent.clone(), fields.clone());
        onclose.reform(move |goal| {
            fields.iter().for_each(|field| unsent.clear(field));
            goal
        })
    };
    let first = use_node_ref();
    use_effect_with(first.clone(), |first| first.cast().iter().for_each(browser::focus_element));

    let change = |set: fn(&mut Entered, String)| {
        let (entered, unsent, fields) = (entered.clone(), unsent.clone(), fields.clone());
        move |event: InputEvent| {
            let mut changed = Entered { error: None, ..(*entered).clone() };
            set(&mut changed, browser::event_value(&event));
            unsent.set(&fields[0], &changed.percent);
            unsent.set(&fields[1], &changed.bound);
            entered.set(changed);
        }
    };
    // A sandbox without `allow-forms` sends no `submit`, but Enter still clicks the button.
    let onclick = {
        let (entered, fact, onclose) = (entered.clone(), fact.clone(), onclose.clone());
        move |event: MouseEvent| {
            event.prevent_default();
            match read(&fact, &entered) {
                Ok(fact) => onclose.emit(Some(Goal::Load(fact))),
                Err(why) => entered.set(Entered { error: Some(why), ..(*entered).clone() }),
            }
        }
    };
    let label = match fact.metric {
        Metric::Percentile(_) | Metric::Quantile(_) => "Within",
        Metric::Mean => "Mean latency",
        Metric::Answered => "Least share answered",
        Metric::Refused => "Share refused",
        Metric::TimedOut => "Share timed out",
        _ => "Share that may fail",
    };
    html! {
        <form class="ask">
            if fact.metric.quantile().is_some() {
                <label>
                    {"% of answers"}
                    <input type="text" inputmode="decimal" value={entered.percent.clone()}
                        oninput={change(|it, text| it.percent = text)} />
                </label>
            }
            <label>
                {label}
                <input type="text" ref={first} value={entered.bound.clone()} autocapitalize="off"
                    spellcheck="false" oninput={change(|it, text| it.bound = text)} />
            </label>
            <label class="check">
                <input type="checkbox" checked={entered.recent} oninput={change(|it, _| it.recent ^= true)} />
                {"Only in the last second"}
            </label>
            if let Some(error) = &entered.error {
                <p role="alert">{error}</p>
            }
            <button type="submit" class="small primary" {onclick}>{"Set"}</button>
            <SmallButton onclick={onclose.reform(|_| None)}>{"Cancel"}</SmallButton>
        </form>
    }
}

/// Returns the goal with the entered numbers. A bare bound is in milliseconds or per cent.
fn read(old: &LoadFact, entered: &Entered) -> Result<LoadFact, String> {
    let mut fact = old.clone();
    fact.recent = entered.recent;
    if fact.metric.quantile().is_some() {
        let typed = read_share(&format!("{}%", entered.percent.trim_matches([' ', '%'])));
        let wrong = "The share of answers is a number above 0 and up to 100, such as 99.9.";
        fact.metric = Metric::of_quantile(typed.ok().filter(|ppm| *ppm > 0).ok_or(wrong)?);
    }
    let mut bound = entered.bound.replace(' ', "").to_lowercase();
    if bound.ends_with(|last: char| last.is_ascii_digit()) {
        bound += if fact.is_share { "%" } else { "ms" };
    }
    if !fact.is_share {
        let wrong = "The bound is a time above 0, such as 300 ms.";
        fact.value = read_time(&bound).ok().filter(|time| *time > 0).ok_or(wrong)?;
        return Ok(fact);
    }
    let share =
        read_share(&bound).map_err(|_| "The bound is a share up to 100 %, such as 0.5 %.")?;
    // No run has fewer than none, or more than all.
    fact.op = match (fact.metric, share, fact.op) {
        (Metric::Answered, 1_000_000, _) | (Metric::Answered, _, Op::Equal) => Op::AtLeast,
        (Metric::Answered, _, op) => op,
        (_, 0, _) | (_, _, Op::Equal) => Op::AtMost,
        (_, _, op) => op,
    };
    fact.value = share.into();
    Ok(fact)
}
