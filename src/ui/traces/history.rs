//! The verdict on a client history of another system.

use std::cell::Cell;
use std::rc::Rc;
use std::task::Poll;

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::timeline::timeline;
use crate::check::Limits;
use crate::check::turns::{Work, end_turn, turn};
use crate::formats::jepsen::judge::{
    Promised, Question, ShownCall, decide_first, may_lack_initial, summary,
};
use crate::formats::jepsen::recording::{self, Counts, Reading};
use crate::on_demand::{Part, part};
use crate::player::limits::HISTORY_MEMORY;
use crate::player::seek::Slice;
use crate::player::unsent::INITIAL_VALUES;
use crate::sim::memory;
use crate::spec::Consistency;
use crate::ui::components::choice::Choice;
use crate::ui::components::code::with_code;
use crate::ui::components::unsent::use_unsent;
use crate::ui::hooks::browser;

/// The check starts when typing has paused for this long, in milliseconds.
const PAUSE_MS: u32 = 250;

/// A history with up to this many calls is explained so soon that its verdict alone would flicker.
const FEW_CALLS: usize = 100;

/// What the reader has said about a history.
#[derive(Clone, Default, PartialEq)]
struct Settings {
    /// The place of the promise among the choices; 0 for the default.
    promise: usize,
    /// Initial values, separated by spaces.
    initial: String,
    failed_cas_mismatches: bool,
}

impl Settings {
    /// Names the settings that a verdict rests on. They may be left from a history that was pasted over.
    fn assumptions(&self) -> Option<String> {
        let initial = Some(self.initial.trim()).filter(|values| !values.is_empty());
        let initial = initial.map(|values| format!("the initial values are {values}"));
        let cas =
            self.failed_cas_mismatches.then(|| "a failed cas found another value".to_string());
        let all = Vec::from_iter(initial.into_iter().chain(cas));
        (!all.is_empty()).then(|| format!("This assumes that {}.", all.join(", and that ")))
    }
}

/// What is known about a history so far.
#[derive(Clone, Default)]
struct Verdict {
    /// A headline and its details.
    lines: Vec<String>,
    /// The calls that contradict each other.
    calls: Vec<ShownCall>,
    /// The work that is going on, if any.
    doing: Option<&'static str>,
}

/// Takes each verdict, or the reason why the text cannot be checked.
type Show = Callback<Result<Verdict, String>>;
type Checker = fn(Rc<str>, Settings, Show) -> Work<()>;

/// The parser and the checkers, which few visits need.
static CHECKER: Part<Checker> = part!(history, Checker, |text, settings, show| {
    Box::pin(async move { show.emit(check(&text, &settings, &show).await) })
});

/// Properties of [`History`].
#[derive(Properties, PartialEq)]
pub struct HistoryProps {
    /// The recorded history.
    pub text: Rc<str>,
}

/// The settings of the check, and the verdict. Removing it stops the check.
#[component]
pub fn History(props: &HistoryProps) -> Html {
    let settings = use_state(Settings::default);
    let unsent = use_unsent();
    let initial = unsent.get(INITIAL_VALUES).unwrap_or_default();
    let all = Settings { initial: initial.clone(), ..(*settings).clone() };
    let assumptions = all.assumptions();
    let verdict = use_verdict(props.text.clone(), all);
    let mut words = vec!["linearizable or serializable"];
    words.extend(Consistency::ALL.iter().map(|model| model.title));

    let onchoose = {
        let settings = settings.clone();
        move |promise| settings.set(Settings { promise, ..(*settings).clone() })
    };
    let oninput =
        move |event: InputEvent| unsent.set(INITIAL_VALUES, &browser::event_value(&event));
    let onchange = {
        let settings = settings.clone();
        let failed_cas_mismatches = !settings.failed_cas_mismatches;
        move |_| settings.set(Settings { failed_cas_mismatches, ..(*settings).clone() })
    };
    html! {
        <>
            <div class="ask">
                <Choice id="history-promise" label="The store promises" {words}
                    chosen={settings.promise} {onchoose} />
                <label>
                    {"Initial values"}
                    <input type="text" id="history-initial" spellcheck="false" autocomplete="off"
                        placeholder="nil, or 0, or x=5 y=7" value={initial} {oninput} />
                </label>
            </div>
            <label class="check">
                <input type="checkbox" checked={settings.failed_cas_mismatches} {onchange} />
                {"A failed cas found another value, as in Porcupine"}
            </label>
            <div role="status" class="found">
                {match verdict {
                    None => html! { <p><progress aria-label="Progress" />{" Checking the history…"}</p> },
                    Some(Err(why)) => html! { <p class="faults">{why}</p> },
                    Some(Ok(verdict)) => show(&verdict, assumptions),
                }}
            </div>
        </>
    }
}

fn show(Verdict { lines, calls, doing }: &Verdict, assumptions: Option<String>) -> Html {
    html! {
        <>
            <p><b>{lines.first().map(|line| with_code(line))}</b></p>
            if let Some(assumptions) = assumptions {
                <p>{assumptions}</p>
            }
            if !calls.is_empty() {
                {timeline(calls)}
            }
            if lines.len() > 1 {
                <pre tabindex="0">{lines[1..].join("\n")}</pre>
            }
            if let Some(doing) = doing {
                <p><progress aria-label="Progress" />{*doing}</p>
            }
        </>
    }
}

/// Checks the text whenever it or a setting has changed. Returns `None` until the promise is decided.
#[hook]
fn use_verdict(text: Rc<str>, settings: Settings) -> Option<Result<Verdict, String>> {
    let verdict = use_state(|| None);
    let setter = verdict.setter();
    use_effect_with((text, settings), move |(text, settings)| {
        setter.set(None);
        let stopped = Rc::new(Cell::new(false));
        let show = Callback::from(move |verdict| setter.set(Some(verdict)));
        let work = check_in_slices(text.clone(), settings.clone(), show, stopped.clone());
        let start = Timeout::new(PAUSE_MS, move || spawn_local(work));
        move || {
            drop(start);
            stopped.set(true);
        }
    });
    (*verdict).clone()
}

/// Lets the page react between slices of the check, until it ends or is stopped.
async fn check_in_slices(text: Rc<str>, settings: Settings, show: Show, stopped: Rc<Cell<bool>>) {
    CHECKER.load().await;
    let Some(checker) = CHECKER.get() else {
        let why = "Could not load the checker. Check the connection and try again.";
        return show.emit(Err(why.to_string()));
    };
    let latest = Rc::new(Cell::new(None));
    let keep = {
        let (latest, show) = (latest.clone(), show.clone());
        Callback::from(move |verdict: Result<Verdict, String>| {
            latest.set(verdict.clone().ok());
            show.emit(verdict);
        })
    };

    let mut work = checker(text, settings, keep);
    while !stopped.get() {
        let slice = Slice::begin(browser::now_ms);
        while !slice.over() {
            if turn(work.as_mut()) == Poll::Ready(()) {
                return;
            }
            if memory::used() > HISTORY_MEMORY {
                let mut lines = latest.take().map_or(Vec::new(), |verdict| verdict.lines);
                let what = match lines.len() {
                    0 => "Undecided",
                    1 => "The explanation was not found",
                    _ => "Other models were not checked",
                };
                lines.push(format!(
                    "{what}: the page has too little memory. Use `interleave history`."
                ));
                return show.emit(Ok(Verdict { lines, ..Verdict::default() }));
            }
        }
        browser::pause().await;
    }
}

/// Explains a single history in full, and each of several in one line. `show` gets the verdict on
/// the promise of a single history, and then its explanation, before the result.
async fn check(text: &str, settings: &Settings, show: &Show) -> Result<Verdict, String> {
    let promise = settings.promise.checked_sub(1).map(|place| Consistency::ALL[place].what);
    let question = Question { promise, service: None, limits: Limits::default(), runner: None };
    let failed_cas_mismatches = settings.failed_cas_mismatches;
    let mut reading = Reading { failed_cas_mismatches, ..Reading::default() };
    settings.initial.split_whitespace().for_each(|word| reading.add_initial(word));

    let recordings = recording::read_in_turns(text).await?;
    let is_alone = recordings.len() == 1;
    let mut lines = vec![format!("{} histories", recordings.len())];
    let mut total = Counts::default();
    for (number, recording) in (1..).zip(recordings) {
        end_turn().await;
        let recording = recording.with_reading(reading.clone());
        let (Promised { judgement, .. }, explaining) = decide_first(&recording, &question)?.await;
        total = total + recording.counts();
        if is_alone {
            if recording.call_count() > FEW_CALLS {
                let doing = Some(" Looking for the cause…");
                show.emit(Ok(Verdict { lines: judgement.explanation, calls: Vec::new(), doing }));
            }

            let (promised, rest) = explaining.await;
            let hint = "Keys start as nil. If they had a value before the test, enter it above.";
            let hint = may_lack_initial(&recording, &promised).then(|| hint.to_string());
            let Promised { judgement, calls, .. } = promised;
            let lines = judgement.explanation.into_iter().chain(hint).chain([summary(total)]);
            let doing = Some(" Checking the other models…");
            let mut verdict = Verdict { lines: lines.collect(), calls, doing };
            show.emit(Ok(verdict.clone()));

            verdict.lines.extend(rest.await.remarks);
            return Ok(Verdict { doing: None, ..verdict });
        }
        let name = recording.name.unwrap_or_else(|| format!("history {number}"));
        lines.push(format!("{name}: {}", judgement.title()));
    }
    lines.push(summary(total));
    Ok(Verdict { lines, ..Verdict::default() })
}
