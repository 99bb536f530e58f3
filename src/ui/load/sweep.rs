//! The form of a sweep, its progress and its results.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use super::task::Update;
use crate::draw::{Theme, svg};
use crate::scenario::{Document, Scenario, parse};
use crate::ui::components::button::SmallButton;
use crate::ui::components::choice::Choice;
use crate::ui::components::files::file_name;
use crate::ui::components::unsent::{UnsentHandle, use_unsent};
use crate::ui::components::warnings::warnings;
use crate::ui::hooks::browser;
use crate::ui::hooks::worker::{self, Running};
use crate::ui::panel_view::PanelView;
use crate::ui::state::store::{Store, use_store};
use interleave_analysis::sweep::{
    FIGURES, Figures, Plan, Report, Request, proposed_rates, settings,
};

const SEEDS: [(u64, &str); 4] = [(1, "1"), (3, "3"), (5, "5"), (10, "10")];
/// The choice of no second setting.
const NOTHING: &str = "nothing";
/// The figure that is plotted at first.
const FIRST_FIGURE: &str = "p99";

/// The names of the horizontal axis and of the lines among the unsent texts. Each is `word=values`.
const AXES: [&str; 2] = ["sweep over", "sweep lines"];

/// What the user has chosen.
#[derive(Clone, PartialEq)]
struct Form {
    seeds: usize,
    figure: usize,
}

/// The latest sweep.
#[derive(Default)]
struct Progress {
    plan: Option<Plan>,
    runs: Vec<Figures>,
    running: Option<Running>,
    error: Option<String>,
}

impl Progress {
    fn total(&self) -> usize {
        self.plan.as_ref().map_or(0, |plan| plan.points.len() * plan.seeds.len())
    }

    fn status(&self) -> String {
        let (done, total) = (self.runs.len(), self.total());
        match &self.error {
            Some(error) => error.replace('`', ""),
            None if self.running.is_some() || total == 0 => String::new(),
            None if done < total => format!("Stopped after {done} of {total} runs."),
            None => "The sweep is complete.".to_string(),
        }
    }
}

/// Properties of [`Sweep`].
#[derive(Properties, PartialEq)]
pub struct SweepProps {
    /// The title of the scenario, for the names of files.
    pub title: String,
}

/// The section. A sweep stops when it is removed.
#[component]
pub fn Sweep(props: &SweepProps) -> Html {
    let store = use_store();
    let origin = use_memo((), |()| origin(&store));
    let unsent = use_unsent();
    let form = use_state(|| Form {
        seeds: 1,
        figure: FIGURES.iter().position(|it| it.name == FIRST_FIGURE).unwrap_or(0),
    });
    let (progress, redraw) = (use_mut_ref(Progress::default), use_force_update());
    use_effect_with((), {
        let progress = progress.clone();
        move |()| move || progress.borrow_mut().running = None
    });
    let Some((text, scenario)) = &*origin else {
        return html! { <p>{"Correct the script first: it does not run."}</p> };
    };

    let words = [settings(scenario), [&[NOTHING.to_string()], &settings(scenario)[..]].concat()];
    let entered = |place: usize| {
        let text = unsent.get(AXES[place])?;
        let (word, values) = text.split_once('=')?;
        Some((words[place].iter().position(|it| it == word)?, values.to_string()))
    };
    let axes = [
        entered(0).unwrap_or_else(|| (0, proposed_rates(scenario))),
        entered(1).unwrap_or_default(),
    ];
    let row = |place: usize, names| axis(&unsent, AXES[place], &axes[place], &words[place], names);
    let chosen = words.iter().zip(&axes).map(|(words, (at, values))| (&*words[*at], values));
    let over = chosen.filter(|(word, _)| *word != NOTHING).map(|(word, it)| format!("{word}={it}"));
    let request = Request { text: text.clone(), over: over.collect(), seeds: SEEDS[form.seeds].0 };
    let onclick = {
        let progress = progress.clone();
        move |_: MouseEvent| start_or_stop(&progress, &request, &redraw)
    };

    let progress = progress.borrow();
    let (is_running, done, total) =
        (progress.running.is_some(), progress.runs.len(), progress.total());
    let report = progress.plan.as_ref().map(|plan| Report { plan, runs: &progress.runs });
    html! {
        <section>
            <h3>{"Sweep"}</h3>
            <p class="doc">
                {"Runs the whole scenario for each value, with several seeds. Separate values by commas, \
                  or write a range with its step: 100..500:100."}
            </p>
            <fieldset class="gaps" disabled={is_running}>
                {row(0, ("sweep-over", "Vary", "Values to vary"))}
                {row(1, ("sweep-lines", "Compare", "Values to compare"))}
                <div class="setting">
                    <Choice id="sweep-seeds" label="Seeds" words={SEEDS.map(|it| it.1).to_vec()}
                        chosen={form.seeds} onchoose={change(&form, |form, at| form.seeds = at)} />
                </div>
            </fieldset>
            <div class="actions">
                <SmallButton id="sweep-go" primary={true} {onclick}>
                    {if is_running { "Stop" } else { "Sweep" }}
                </SmallButton>
                if is_running {
                    <progress aria-label="Progress" max={total.to_string()} value={done.to_string()} />
                    <span class="doc">{format!("{done} of {total} runs")}</span>
                }
            </div>
            <p role="status" id="sweep-status">{progress.status()}</p>
            if let Some(report) = report.filter(|_| done > 0) {
                {results(report, &form, &props.title)}
            }
        </section>
    }
}

/// The text of the present run with its scenario; of two side by side, that of the selected one.
fn origin(store: &Store) -> Option<(String, Scenario)> {
    let text = store.read(|player| match player.session().beside() {
        Some(_) => Document::parse(&player.text()).alone(player.session().lane()).to_string(),
        None => player.text(),
    });
    parse(&text).scenario.map(|scenario| (text, scenario))
}

fn start_or_stop(
    progress: &Rc<RefCell<Progress>>,
    request: &Request,
    redraw: &UseForceUpdateHandle,
) {
    let was_running = progress.borrow_mut().running.take().is_some();
    if !was_running {
        let (own, redraw) = (progress.clone(), redraw.clone());
        let report = Callback::from(move |update| {
            let mut progress = own.borrow_mut();
            match update {
                Update::Measured(figures) => progress.runs.push(figures),
                Update::Failed(why) => progress.error = Some(why),
            }
            if progress.error.is_some() || progress.runs.len() == progress.total() {
                progress.running = None;
            }
            drop(progress);
            redraw.force_update();
        });
        *progress.borrow_mut() = match Plan::new(request) {
            Ok(plan) => {
                let running = Some(worker::start(request.clone(), report));
                Progress { plan: Some(plan), running, ..Progress::default() }
            }
            Err(why) => Progress { error: Some(format!("No sweep: {why}")), ..Progress::default() },
        };
    }
    redraw.force_update();
}

fn change<T>(form: &UseStateHandle<Form>, set: impl Fn(&mut Form, T) + 'static) -> Callback<T> {
    let form = form.clone();
    Callback::from(move |to| {
        let mut changed = (*form).clone();
        set(&mut changed, to);
        form.set(changed);
    })
}

/// A list of settings, and the field for the values of the chosen one.
fn axis(
    unsent: &UnsentHandle,
    field: &'static str,
    entered: &(usize, String),
    words: &[String],
    (id, label, values_label): (&'static str, &'static str, &'static str),
) -> Html {
    let (chosen, values) = entered.clone();
    let (unsent, all) = (unsent.clone(), words.to_vec());
    let set = Callback::from(move |(at, values): (usize, String)| {
        unsent.set(field, &format!("{}={values}", all[at]));
    });
    let onchoose = set.reform(|at| (at, String::new()));
    let oninput = set.reform(move |event: InputEvent| (chosen, browser::event_value(&event)));
    html! {
        <div class="setting">
            <Choice {id} {label} names={words.to_vec()} {chosen} {onchoose} />
            if words[chosen] != NOTHING {
                <input type="text" aria-label={values_label} value={values} {oninput}
                    autocapitalize="off" spellcheck="false" />
            }
        </div>
    }
}

fn results(report: Report<'_>, form: &UseStateHandle<Form>, title: &str) -> Html {
    let table = report.table(form.figure);
    let save = |extension: &str, text: String| {
        let name = file_name(&format!("{title} sweep"), extension);
        move |_: MouseEvent| browser::save(&name, &text)
    };
    html! {
        <>
            {warnings("", "Warnings of the sweep", &[report.plan.warnings.clone(), report.problems()].concat())}
            <div class="setting">
                <Choice id="sweep-figure" label="Plot" words={FIGURES.map(|it| it.name).to_vec()}
                    chosen={form.figure} onchoose={change(form, |form, at| form.figure = at)} />
            </div>
            <PanelView panel={report.plot(form.figure)} />
            <div class="wide" role="group" aria-label="Means over the seeds" tabindex="0">
                <table id="sweep-table">
                    <thead><tr>for cell in &table[0] { <th scope="col">{cell}</th> }</tr></thead>
                    <tbody>
                        for row in &table[1..] {
                            <tr>for cell in row { <td>{cell}</td> }</tr>
                        }
                    </tbody>
                </table>
            </div>
            <div class="actions">
                <SmallButton onclick={save("csv", report.csv())}>{"Every run as CSV"}</SmallButton>
                <SmallButton onclick={save("svg", svg::write(&report.drawing(form.figure), Theme::Light))}>
                    {"The plot as SVG"}
                </SmallButton>
            </div>
        </>
    }
}
