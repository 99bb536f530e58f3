//! Reads the `given` line of a service: `time=5ms workers=8 calls n4 and n5? then n6*3`.

use std::ops::RangeInclusive;

use super::super::rpc::{Service, Stage, Target};
use super::super::users::USERS;
use super::info::{LONGEST, RETRIES_MAX, WORKERS_MAX};
use interleave_model::types::{MICROSECOND, MILLISECOND, NodeId, NodeNames, SECOND, Span, Time};
use interleave_sim::load::MAX_QUEUE;

/// The most calls that the line of a service can name.
const CALLS_MAX: u32 = 200;
/// The rarest hiccup.
const ONE_IN_MAX: u32 = 1_000_000;
/// How often a hiccup happens if the line does not say it.
const USUAL_ONE_IN: u32 = 100;

const SETTINGS: &str =
    "`time=`, `workers=`, `queue=`, `timeout=`, `retries=`, `hiccup=`, `one_in=` or `calls`";

/// Returns the service with the changes of a line.
pub fn read(
    mut service: Service,
    me: NodeId,
    names: NodeNames,
    words: &[&str],
) -> Result<Service, String> {
    if me == USERS {
        return Err(
            "n1 stands for the users, who call n2; describe the services from n2 on".to_string()
        );
    }
    if words.is_empty() {
        return Err(format!("expected {SETTINGS}"));
    }
    let (settings, calls) =
        words.split_at(words.iter().position(|word| *word == "calls").unwrap_or(words.len()));
    for word in settings {
        set(&mut service, word)?;
    }
    if service.one_in > 0 && service.hiccup == 0 {
        return Err(
            "`one_in` says how rare a hiccup is; add its length, such as `hiccup=1s`".to_string()
        );
    }

    service.stages = match calls {
        [] => return Ok(service),
        [_, "nothing"] => Vec::new(),
        [_, calls @ ..] => {
            let stages = calls.split(|word| *word == "then");
            stages.map(|words| stage(words, me, names)).collect::<Result<_, _>>()?
        }
    };
    match service.targets().map(|target| u32::from(target.times)).sum() {
        0..=CALLS_MAX => Ok(service),
        calls => {
            Err(format!("these are {calls} calls, and a service can make at most {CALLS_MAX}"))
        }
    }
}

fn set(service: &mut Service, word: &str) -> Result<(), String> {
    match word.split_once('=') {
        Some(("time", value)) => service.time = time(value)?,
        Some(("workers", value)) => service.workers = number(value, 1..=WORKERS_MAX)?,
        Some(("queue", value)) => service.queue = number(value, 0..=MAX_QUEUE)?,
        Some(("timeout", value)) => service.policy.timeout = time(value)?,
        Some(("retries", value)) => service.policy.retries = number(value, 0..=RETRIES_MAX)? as u8,
        Some(("one_in", value)) => service.one_in = number(value, 1..=ONE_IN_MAX)?,
        Some(("hiccup", value)) => {
            service.hiccup = time(value)?;
            if service.one_in == 0 {
                service.one_in = USUAL_ONE_IN;
            }
        }
        _ => return Err(format!("`{word}` is no setting of a service; expected {SETTINGS}")),
    }
    Ok(())
}

/// Reads `n3 and n4`, or `n3 or n4`.
fn stage(words: &[&str], me: NodeId, names: NodeNames) -> Result<Stage, String> {
    if let Some(setting) = words.iter().find(|word| word.contains('=')) {
        return Err(format!("`{setting}` must stand before `calls`"));
    }
    let (has_and, has_or) = (words.contains(&"and"), words.contains(&"or"));
    if has_and && has_or {
        return Err("`and` and `or` cannot be mixed; separate them by `then`".to_string());
    }
    let targets = words.split(|word| ["and", "or"].contains(word)).map(|words| match words {
        [word] => target(word, me, names),
        [] => Err("expected a service after `calls`, `and`, `or` and `then`, or `calls nothing`"
            .to_string()),
        [one, other, ..] => {
            Err(format!("expected `and`, `or` or `then` between `{one}` and `{other}`"))
        }
    });
    let targets = targets.collect::<Result<_, _>>()?;
    Ok(if has_or { Stage::Any(targets) } else { Stage::All(targets) })
}

/// Reads `n3`, `n3*10`, `n3?` or `n3*10?`.
fn target(word: &str, me: NodeId, names: NodeNames) -> Result<Target, String> {
    let (word, optional) = word.strip_suffix('?').map_or((word, false), |word| (word, true));
    let (name, times) = word.split_once('*').unwrap_or((word, "1"));
    let Some(callee) = names.find(name) else {
        let last = names.servers;
        return Err(format!(
            "there is no service `{name}`; write its id, from n2 to n{last}, or raise `nodes`"
        ));
    };
    if callee == USERS {
        return Err("n1 stands for the users, who take no calls".to_string());
    }
    if callee == me {
        return Err(format!("{name} cannot call itself; add that work to its `time=`"));
    }
    Ok(Target { callee, times: number(times, 1..=CALLS_MAX)? as u8, optional })
}

fn number(word: &str, bounds: RangeInclusive<u32>) -> Result<u32, String> {
    let number = word.parse().ok().filter(|number| bounds.contains(number));
    number.ok_or_else(|| {
        format!("`{word}` is not a whole number from {} to {}", bounds.start(), bounds.end())
    })
}

/// Reads a time in the form that [`Span`] writes.
fn time(word: &str) -> Result<Time, String> {
    let time = [("us", MICROSECOND), ("ms", MILLISECOND), ("s", SECOND)].into_iter().find_map(
        |(name, unit)| {
            let number = word.strip_suffix(name)?;
            let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
            let places = unit.ilog10() as usize;
            (fraction.len() <= places)
                .then(|| format!("{whole}{fraction:0<places$}").parse().ok())?
        },
    );
    time.filter(|time| (1..=LONGEST).contains(time)).ok_or_else(|| {
        format!("`{word}` is not a time from 1us to {}, such as `5ms` or `0.5s`", Span(LONGEST))
    })
}
