//! Parses and prints the actions about load and its limits: `load`, `slow`, `serve`, `bandwidth`.

use super::cursor::{Cursor, Read};
use super::lex::lex;
use super::units::{self, read_scaled, with_decimal_point};
use interleave_catalog::Entry;
use interleave_model::types::{Span, Time};
use interleave_sim::load::*;
use interleave_sim::quantity;

const RATE_FORM: &str = "a rate such as `200/s`, or `off`";
const FACTOR_FORM: &str = "a factor such as `4x`; `1x` is the usual speed";
const BANDWIDTH_FORM: &str = "a bandwidth such as `500kB/s` or `1.5MB/s`, or `off`";
const LOAD_SETTINGS: &[&str] = &["over", "for", "keys", "skew", "spacing", "patience", "requests"];
const INBOX_SETTINGS: &[&str] = &["time", "queue"];

/// Reads `200/s over=1s for=3s keys=100 skew=1.2 spacing=even patience=5s`. A system whose users have
/// timeouts takes no patience.
pub fn read_load(cursor: &mut Cursor<'_>, entry: &Entry) -> Read<Load> {
    let has_timeouts = entry.has_timeouts;
    let token = cursor.word(RATE_FORM)?;
    let mut load = Load::at(cursor.convert(token, RATE_FORM, read_rate)?);
    let (expected, names) = match has_timeouts {
        true => ("`over=`, `for=`, `keys=`, `skew=` or `spacing=`", &LOAD_SETTINGS[..5]),
        false => (
            "`over=`, `for=`, `keys=`, `skew=`, `spacing=`, `patience=` or `requests=`",
            LOAD_SETTINGS,
        ),
    };
    while let Some((name, value)) = cursor.setting(expected, names)? {
        let twice = match name.text {
            "over" | "for" => {
                let time = cursor.convert_part(value, units::TIME_FORM, read_phase)?;
                let phase = if name.text == "over" { &mut load.ramp } else { &mut load.hold };
                phase.replace(time).is_some()
            }
            "keys" => {
                let keys = cursor.number_in(value, "a number of keys", 1, MAX_KEYS.into())?;
                load.keys.replace(keys as u32).is_some()
            }
            "skew" => {
                let form = "an exponent from 0 to 3, such as `1.2`";
                load.skew.replace(cursor.convert_part(value, form, read_skew)?).is_some()
            }
            "spacing" => {
                load.even.replace(cursor.one_of(value, &["random", "even"])? == 1).is_some()
            }
            "patience" if has_timeouts => {
                let fault =
                    cursor.at_part(name, "the users of this system have a timeout of their own");
                return Err(fault.expected(own_patience(entry, value.text)));
            }
            "patience" => {
                let time = cursor.convert_part(value, units::TIME_FORM, read_patience)?;
                load.patience.replace(time).is_some()
            }
            "requests" if !has_timeouts => {
                load.simple.replace(cursor.one_of(value, &["mixed", "simple"])? == 1).is_some()
            }
            _ => return Err(cursor.unknown_setting(name, names)),
        };
        if twice {
            return Err(cursor.second_setting(name));
        }
    }
    Ok(load)
}

/// Says where a system with timeouts sets how long its users wait.
fn own_patience(entry: &Entry, time: &str) -> String {
    let time = if units::read_time(time).is_ok() { time } else { "5s" };
    if entry.is_composed() {
        return format!("`users Users patience={time}` instead");
    }
    let has = |name: &&str| entry.info.params.iter().any(|param| param.name == *name);
    match ["patience", "timeout"].into_iter().find(has) {
        Some(name) => format!("`{name}={time}` on the line `{}` instead", entry.info.id),
        None => "no `patience`".to_string(),
    }
}

/// Reads a rate of arrivals, and `off` as 0.
pub fn read_rate(word: &str) -> Result<u32, String> {
    match if word == "off" { 0 } else { quantity::read_rate(word)? } {
        rate if rate <= MAX_RATE.into() => Ok(rate as u32),
        _ => Err(format!("at most {MAX_RATE} requests a second can arrive")),
    }
}

fn read_skew(word: &str) -> Result<u32, String> {
    match read_hundredths(word)? {
        skew if skew <= MAX_SKEW.into() => Ok(skew as u32),
        _ => Err("this skew is too strong".to_string()),
    }
}

fn read_patience(word: &str) -> Result<Time, String> {
    match units::read_time(word)? {
        time @ 1..=MAX_PATIENCE => Ok(time),
        _ => Err(format!("the patience must be from 1us to {}", Span(MAX_PATIENCE))),
    }
}

fn read_phase(word: &str) -> Result<Time, String> {
    match units::read_time(word)? {
        0 => Err("a ramp or a spike must take some time".to_string()),
        time => Ok(time),
    }
}

fn read_hundredths(number: &str) -> Result<u64, String> {
    let wrong = || "this is not a number with at most two decimals".to_string();
    read_scaled(&with_decimal_point(number)?, 100).ok_or_else(wrong)
}

/// Writes a change of the load as [`read_load`] reads it.
pub fn show_load(load: &Load) -> String {
    let words = [
        Some(if load.rate == 0 { "off".to_string() } else { format!("{}/s", load.rate) }),
        load.ramp.map(|time| format!("over={}", Span(time))),
        load.hold.map(|time| format!("for={}", Span(time))),
        load.keys.map(|keys| format!("keys={keys}")),
        load.skew.map(|skew| format!("skew={}", decimal(skew.into(), 100))),
        load.even.map(|even| format!("spacing={}", if even { "even" } else { "random" })),
        load.patience.map(|time| format!("patience={}", Span(time))),
        load.simple.map(|simple| format!("requests={}", if simple { "simple" } else { "mixed" })),
    ];
    words.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// Reads `4x`.
pub fn read_slowdown(cursor: &mut Cursor<'_>) -> Read<Slowdown> {
    let token = cursor.word(FACTOR_FORM)?;
    cursor.convert(token, FACTOR_FORM, |word| {
        let number = word.strip_suffix(['x', '×']).ok_or("this factor has no `x`")?;
        let slowdown = u32::try_from(read_hundredths(number)?).map(Slowdown).ok();
        let slowdown = slowdown.filter(|it| (Slowdown::NONE..=Slowdown::MAX).contains(it));
        slowdown.ok_or_else(|| format!("the factor must be from 1 to {}", Slowdown::MAX))
    })
}

/// Reads `time=2ms queue=100`.
pub fn read_inbox(cursor: &mut Cursor<'_>) -> Read<Inbox> {
    let expected = "`time=2ms`, and optionally `queue=100`";
    let (mut time, mut queue) = (None, None);
    while let Some((name, value)) = cursor.setting(expected, INBOX_SETTINGS)? {
        let twice = match name.text {
            "time" => time
                .replace(cursor.convert_part(value, units::TIME_FORM, units::read_time)?)
                .is_some(),
            "queue" => {
                let length =
                    cursor.number_in(value, "a number of messages", 0, MAX_QUEUE.into())?;
                queue.replace(length as u32).is_some()
            }
            _ => return Err(cursor.unknown_setting(name, INBOX_SETTINGS)),
        };
        if twice {
            return Err(cursor.second_setting(name));
        }
    }
    let time = time.ok_or_else(|| cursor.missing(expected))?;
    Ok(Inbox { time, queue: queue.unwrap_or(Inbox::default().queue) })
}

/// Writes an inbox as [`read_inbox`] reads it.
pub fn show_inbox(inbox: &Inbox) -> String {
    format!("time={} queue={}", Span(inbox.time), inbox.queue)
}

/// Reads `1.5MB/s` as bytes a second, and `off` as 0.
pub fn read_bandwidth(cursor: &mut Cursor<'_>) -> Read<u64> {
    let token = cursor.word(BANDWIDTH_FORM)?;
    cursor.convert(token, BANDWIDTH_FORM, |word| {
        if word == "off" {
            return Ok(0);
        }
        let word = with_decimal_point(word)?;
        let (word, bits) = match word.strip_suffix("bit/s") {
            Some(number) => (format!("{number}b/s"), 8),
            None => (word, 1),
        };
        let in_unit = |(unit, size): (&str, u64)| {
            Some((word.strip_suffix(&format!("{unit}/s").to_ascii_lowercase())?, size))
        };
        let (number, size) =
            BYTE_UNITS.into_iter().find_map(in_unit).ok_or("the unit is unknown")?;
        let bytes = read_scaled(number, size)
            .map(|it| it / bits)
            .filter(|bytes| (1..=MAX_BANDWIDTH).contains(bytes));
        bytes.ok_or_else(|| format!("it must be from 1B/s to {}", show_bandwidth(MAX_BANDWIDTH)))
    })
}

/// A warning for each bandwidth that is written like bits. Capitals have no meaning, so it counts bytes.
pub fn ambiguous_bandwidths(lines: &[String]) -> Vec<String> {
    let mut warnings = Vec::new();
    for (number, line) in (1..).zip(lines).filter(|(_, line)| line.contains("b/s")) {
        let tokens = lex(line).tokens;
        let code = line.split('#').next().unwrap_or_default();
        if code.contains("b/s") && tokens.iter().any(|it| !it.quoted && it.text == "bandwidth") {
            warnings.push(format!(
                "line {number}: `b/s` counts bytes here; write `B/s`, or `bit/s` for bits."
            ));
        }
    }
    warnings
}

/// Writes a limit as [`read_bandwidth`] reads it.
pub fn show_limit(bytes_per_second: u64) -> String {
    if bytes_per_second == 0 { "off".to_string() } else { show_bandwidth(bytes_per_second) }
}
