//! The dialog that looks for a run in which the protocol violates a property.

mod search;
mod worker;

use yew::prelude::*;

pub use self::search::serve;
use self::search::{Search, Status, use_search};
use self::worker::Job;
use crate::explore::Gaps;
use crate::explore::counterexample::{Counterexample, Plan, Tried, can_search};
use crate::explore::schedules::Bounds;
use crate::scenario::{Document, Scenario, parse};
use crate::spec;
use crate::ui::components::button::SmallButton;
use crate::ui::components::choice::Choice;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, Store, use_store};

/// The maximum number of states of a search before random faults, and of a search alone.
const STATES: [u32; 2] = [40_000, 500_000];
/// The search begins with few servers, because each of them multiplies the states.
const SERVERS: usize = 3;
/// The choices for the number of runs with random faults.
const RUNS: [(u32, &str); 3] = [(1_000, "1,000"), (3_000, "3,000"), (10_000, "10,000")];
const NUMBERS: [&str; 8] = ["0", "1", "2", "3", "4", "5", "6", "7"];

/// How to look for a counterexample.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Method {
    Both,
    Search,
    RandomFaults,
}

const METHODS: [(Method, &str); 3] = [
    (Method::Both, "Short runs, then random faults"),
    (Method::Search, "Every order of events"),
    (Method::RandomFaults, "Random faults"),
];

/// The user's choices.
#[derive(Clone, PartialEq)]
struct Choices {
    flaws: Vec<bool>,
    method: Method,
    servers: usize,
    bounds: Bounds,
    /// A place in [`RUNS`].
    runs: usize,
}

impl Choices {
    fn new(scenario: &Scenario) -> Choices {
        Choices {
            flaws: scenario.setup.params.flaws.clone(),
            method: if can_search(scenario) { Method::Both } else { Method::RandomFaults },
            servers: SERVERS.min(scenario.setup.params.servers as usize),
            bounds: Bounds::default(),
            runs: 1,
        }
    }

    fn plan(&self) -> Plan {
        let random = RUNS[self.runs].0;
        let (states, runs) = match self.method {
            Method::Both => (STATES[0], random),
            Method::Search => (STATES[1], 0),
            Method::RandomFaults => (0, random),
        };
        Plan { states, bounds: self.bounds, servers: self.servers as u32, runs }
    }
}

/// The dialog.
#[component]
pub fn Find() -> Html {
    let store = use_store();
    let scenario = use_memo((), |()| scenario(&store));
    match &*scenario {
        Some(scenario) => html! { <Panel scenario={Origin(scenario.clone())} /> },
        None => html! { <p>{"Correct the script first: it does not run."}</p> },
    }
}

/// Returns the scenario of the present run; of two side by side, that of the selected one.
fn scenario(store: &Store) -> Option<Scenario> {
    let (text, lane, pair) = store.read(|player| {
        let session = player.session();
        (player.text(), session.lane(), session.beside().is_some())
    });
    let document = Document::parse(&text);
    let text = if pair { document.alone(lane).to_string() } else { text };
    parse(&text).scenario
}

/// The scenario from which the dialog starts. It stays the same while the dialog is open.
#[derive(Clone)]
struct Origin(Scenario);

impl PartialEq for Origin {
    fn eq(&self, _: &Origin) -> bool {
        true
    }
}

#[derive(Properties, PartialEq)]
struct PanelProps {
    scenario: Origin,
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let PanelProps { scenario: Origin(scenario) } = props;
    let store = use_store();
    let choices = use_state(|| Choices::new(scenario));
    let search = use_search();
    let running = matches!(search.status(), Status::Running);
    // The answer is about the choices of its search, and goes when they change.
    let searched = use_mut_ref(|| None);
    let is_current = searched.borrow().as_ref() == Some(&*choices);
    let result = use_node_ref();
    // On a phone, the answer appears below the visible part of the dialog.
    use_effect_with(
        (matches!(search.status(), Status::Ended(_)), result.clone()),
        |(ended, result)| {
            if let Some(answer) =
                result.cast::<web_sys::Element>().filter(|_| *ended && !browser::is_framed())
            {
                answer.scroll_into_view_with_bool(false);
            }
        },
    );
    let start = {
        let (search, choices, scenario) = (search.clone(), choices.clone(), scenario.clone());
        move |_: MouseEvent| {
            if running {
                return search.stop();
            }
            searched.replace(Some((*choices).clone()));
            let mut scenario = scenario.clone();
            scenario.setup.params.flaws = choices.flaws.clone();
            search.start(Job { text: scenario.to_text(), plan: choices.plan() });
        }
    };
    let (subject, method) = match scenario.entry.is_composed() {
        true => (
            "this design",
            "The search keeps its parts, network and load, and tries random faults. It cannot try \
             every order of events, because a load needs a clock.",
        ),
        false => (
            scenario.entry.info.title,
            "The search uses the servers, parameters and requests of the open scenario.",
        ),
    };
    html! {
        <>
            <p class="doc">
                {format!("A counterexample is a run in which {subject} violates one of its \
                    properties. {method}")}
            </p>
            <fieldset class="gaps" disabled={running}>
                <Flaws scenario={props.scenario.clone()} choices={choices.clone()} />
                <SearchOptions scenario={props.scenario.clone()} choices={choices.clone()} />
            </fieldset>
            <div class="actions">
                <SmallButton id="find-go" primary={true} onclick={start}>
                    {if running { "Stop" } else { "Find a counterexample" }}
                </SmallButton>
                if running {
                    <progress aria-label="Progress" max="100"
                        value={percent(choices.plan(), search.tried()).map(|part| part.to_string())} />
                    <span class="doc">{progress(search.tried())}</span>
                }
            </div>
            <div role="status" id="find-answer" ref={result}>
                if is_current {
                    {answer(&store, &search, choices.flaws.contains(&true))}
                }
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct PartProps {
    scenario: Origin,
    choices: UseStateHandle<Choices>,
}

/// Returns a callback that changes the choices.
fn change(
    choices: &UseStateHandle<Choices>,
    set: impl Fn(&mut Choices, usize) + 'static,
) -> Callback<usize> {
    let choices = choices.clone();
    Callback::from(move |to| {
        let mut changed = (*choices).clone();
        set(&mut changed, to);
        choices.set(changed);
    })
}

/// The list of rules that can be left out of the protocol.
#[component]
fn Flaws(props: &PartProps) -> Html {
    let PartProps { scenario: Origin(scenario), choices } = props;
    let toggle = change(choices, |choices, place| choices.flaws[place] = !choices.flaws[place]);
    html! {
        <>
            <h3>{"Leave out a rule"}</h3>
            for (place, flaw) in scenario.entry.info.flaws.iter().enumerate() {
                <div class="gap check" key={flaw.id}>
                    <label for={format!("flaw-{place}")}>{spec::title(flaw.id)}</label>
                    <span class="fill">
                        <input type="checkbox" id={format!("flaw-{place}")}
                            aria-describedby={format!("about-flaw-{place}")}
                            checked={choices.flaws[place]}
                            onchange={toggle.reform(move |_: Event| place)} />
                    </span>
                    <p class="about" id={format!("about-flaw-{place}")}>{flaw.doc}</p>
                </div>
            }
        </>
    }
}

/// How to search, and within which bounds.
#[component]
fn SearchOptions(props: &PartProps) -> Html {
    let PartProps { scenario: Origin(scenario), choices } = props;
    let Choices { method, servers, bounds, runs, .. } = **choices;
    let least = scenario.entry.info.servers.min as usize;
    let most = NUMBERS.len().min(scenario.setup.params.servers as usize + 1);
    let methods = METHODS.iter().map(|(_, name)| *name);
    let chosen = METHODS.iter().position(|(known, _)| *known == method);
    html! {
        <>
            <h3>{"Where to look"}</h3>
            <div class="ask">
                if !scenario.entry.is_composed() {
                    <Choice id="find-method" label="Runs" words={methods.collect::<Vec<_>>()}
                        chosen={chosen.unwrap_or(0)}
                        onchoose={change(choices, |choices, to| choices.method = METHODS[to].0)} />
                }
                if method != Method::RandomFaults {
                    if least < most {
                        <Choice id="find-servers" label="Servers" words={NUMBERS[least..most].to_vec()}
                            chosen={servers.saturating_sub(least)}
                            onchoose={change(choices, move |choices, to| choices.servers = least + to)} />
                    }
                    <Choice id="find-timeouts" label="Timeouts" words={NUMBERS.to_vec()}
                        chosen={bounds.timeouts as usize}
                        onchoose={change(choices, |choices, to| choices.bounds.timeouts = to as u32)} />
                    <Choice id="find-crashes" label="Crashes" words={NUMBERS.to_vec()}
                        chosen={bounds.crashes as usize}
                        onchoose={change(choices, |choices, to| choices.bounds.crashes = to as u32)} />
                    // On other links, a lost message is the same as one that has not arrived yet.
                    if scenario.setup.network.fifo {
                        <Choice id="find-losses" label="Lost messages" words={NUMBERS.to_vec()}
                            chosen={bounds.losses as usize}
                            onchoose={change(choices, |choices, to| choices.bounds.losses = to as u32)} />
                    }
                }
                if method != Method::Search {
                    <Choice id="find-runs" label="Random runs"
                        words={RUNS.iter().map(|(_, word)| *word).collect::<Vec<_>>()} chosen={runs}
                        onchoose={change(choices, |choices, to| choices.runs = to)} />
                }
            </div>
        </>
    }
}

/// Returns how much of the present part is done, if that can be known.
fn percent(plan: Plan, tried: Tried) -> Option<u32> {
    let part = |done: u32, most: u32| Some((u64::from(done) * 100 / u64::from(most.max(1))) as u32);
    match tried {
        Tried { shrinking: true, .. } => None,
        Tried { runs: 0, states, .. } if plan.states > 0 => part(states, plan.states),
        Tried { runs, .. } => part(runs, plan.runs),
    }
}

fn progress(tried: Tried) -> String {
    let Tried { states, depth, runs, shrinking, .. } = tried;
    match (shrinking, runs, states) {
        (true, ..) => "Found a violation. Making the run shorter.".to_string(),
        (_, 0, 0) => "Starting.".to_string(),
        (_, 0, _) => format!("{} states, up to {depth} steps from the start", grouped(states)),
        _ => format!("{} random runs", grouped(runs)),
    }
}

/// The result of the search.
fn answer(store: &Store, search: &Search, is_flawed: bool) -> Html {
    let tried = tried(search.tried(), search.gaps());
    match search.status() {
        Status::Idle | Status::Running => Html::default(),
        Status::Stopped => html! { <p>{format!("Stopped. {tried}")}</p> },
        Status::Ended(Err(why)) => html! { <p>{why}</p> },
        Status::Ended(Ok(None)) => html! {
            <>
                <p><b>{"Found no counterexample."}</b></p>
                <p>{tried}</p>
                if !is_flawed {
                    <p>{"Leave out a rule to see how the protocol fails without it."}</p>
                }
            </>
        },
        Status::Ended(Ok(Some(found))) => {
            let watch = {
                let (store, found) = (store.clone(), found.clone());
                move |_: MouseEvent| watch(&store, &found)
            };
            html! {
                <>
                    <p><b>{&found.statement}</b></p>
                    <p>{length(found, search.tried())}</p>
                    <div class="actions">
                        <SmallButton id="find-watch" primary={true} onclick={watch}>
                            {"Watch this run"}
                        </SmallButton>
                    </div>
                </>
            }
        }
    }
}

/// Says which runs violate no property.
fn tried(tried: Tried, gaps: Gaps) -> String {
    let Tried { states, depth, exhausted, runs, .. } = tried;
    let mut text = match (states, exhausted) {
        (0, _) => String::new(),
        _ if !gaps.is_empty() => format!(
            "None of the {} states that the search reached violates a property, but the search is \
             incomplete. ",
            grouped(states)
        ),
        (_, true) => format!(
            "The search reached all {} states within these bounds, and none violates a property. ",
            grouped(states)
        ),
        _ => format!(
            "No run of up to {depth} steps within these bounds violates a property ({} states). ",
            grouped(states)
        ),
    };
    text.extend(gaps.iter().flat_map(|gap| [gap.sentence(), " "]));
    if runs > 0 {
        text += &format!("None of {} runs with random faults violates a property.", grouped(runs));
    }
    text
}

fn length(found: &Counterexample, tried: Tried) -> String {
    let count = found.actions;
    match found.shortest {
        true => format!(
            "It takes {count} steps. No shorter run within these bounds violates a property."
        ),
        false if tried.runs == 0 => format!("It takes {count} steps."),
        false => format!("It takes {count} requests and faults."),
    }
}

/// Opens the run and plays it. The browser's Back returns to the previous run.
fn watch(store: &Store, found: &Counterexample) {
    store.send(Command::OpenText(found.text.clone()));
    if !store.page().reduced_motion {
        store.send(Command::Watch);
    }
}

/// Formats a number as `12,345`.
fn grouped(number: u32) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => format!("{},{:03}", grouped(number / 1_000), number % 1_000),
    }
}
