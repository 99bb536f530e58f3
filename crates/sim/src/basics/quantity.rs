//! Times, shares, counts and rates as words: `150ms`, `0.5%`, `10k`, `200/s`.

use interleave_model::types::{MICROSECOND, MILLISECOND, SECOND, Time};

/// The length of a unit of time, if the word in small letters is one.
#[doc(hidden)]
pub fn time_unit(word: &str) -> Option<Time> {
    Some(match word {
        // The micro sign and the Greek letter look the same.
        "us" | "\u{b5}s" | "\u{3bc}s" => MICROSECOND,
        "ms" | "msec" => MILLISECOND,
        "s" | "sec" | "secs" | "second" | "seconds" => SECOND,
        "m" | "min" | "mins" | "minute" | "minutes" => 60 * SECOND,
        "h" | "hr" | "hrs" | "hour" | "hours" => 3_600 * SECOND,
        _ => return None,
    })
}

/// Reads a time that may be later than the end of any run. Minutes and hours may be followed by
/// smaller units: `1m30s`.
pub fn read_time_unbounded(word: &str) -> Result<Time, String> {
    let word = &with_decimal_point(word)?;
    let wrong = || "this is not a time".to_string();
    let split = word.find(|letter: char| !letter.is_ascii_digit() && letter != '.');
    let (number, rest) = word.split_at(split.ok_or_else(|| match word.parse::<u64>() {
        Ok(_) => "this time has no unit".to_string(),
        Err(_) => wrong(),
    })?);
    let (unit, rest) =
        rest.split_at(rest.find(|it: char| it.is_ascii_digit()).unwrap_or(rest.len()));
    let length = match time_unit(&unit.trim_start().to_ascii_lowercase()) {
        Some(length) if rest.is_empty() || length > SECOND => length,
        _ if number.is_empty() => return Err(wrong()),
        _ => return Err("this time has an unknown unit".to_string()),
    };
    let scale = length.min(SECOND);
    let time = read_scaled(number, scale).ok_or_else(|| match number.split_once('.') {
        Some((_, digits)) if digits.len() > scale.ilog10() as usize => {
            "a time must be a whole number of microseconds".to_string()
        }
        _ => wrong(),
    })?;
    // The bound on the letters keeps the recursion shallow.
    let rest = match rest.matches(char::is_alphabetic).count() {
        0 if rest.is_empty() => 0,
        ..=16 => read_time_unbounded(rest)?,
        _ => return Err(wrong()),
    };
    let time = time.checked_mul(length / scale).and_then(|time| time.checked_add(rest));
    time.filter(|_| rest < length).ok_or_else(wrong)
}

/// Reads a whole number: `1500`, `1,500`, `1_500` or `1.5k`. One that is too large gives `None` too.
#[doc(hidden)]
pub fn read_count(word: &str) -> Option<u64> {
    if let Some(thousands) = word.strip_suffix(['k', 'K']) {
        return read_scaled(&with_decimal_point(thousands).ok()?, 1_000);
    }
    let mut count: u64 = 0;
    for (place, group) in word.split([',', '_']).enumerate() {
        let fits = place == 0 || group.len() == 3 && !word.starts_with('0');
        if !fits || !group.bytes().all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        count = count.checked_mul(1_000)?.checked_add(group.parse().ok()?)?;
    }
    Some(count)
}

/// The time in which a unit of rates counts, if the word in small letters is one: `/s`, `req/min`.
#[doc(hidden)]
pub fn rate_unit(word: &str) -> Option<Time> {
    match word.split_once('/') {
        Some(("" | "r" | "req" | "reqs" | "requests" | "ops", unit)) => time_unit(unit),
        None if matches!(word, "rps" | "qps" | "tps") => Some(SECOND),
        None if word == "rpm" => time_unit("min"),
        _ => None,
    }
}

/// Reads requests a second: `200/s`, `200rps`, `1.5k/s` or `600/min`.
#[doc(hidden)]
pub fn read_rate(word: &str) -> Result<u64, String> {
    let split = word.find(|letter: char| !letter.is_ascii_digit() && !".,_k".contains(letter));
    let (number, unit) = word.split_at(split.ok_or("this rate has no unit")?);
    let wrong = "this is not a whole number of requests a second";
    let count = read_count(number).or_else(|| read_scaled(number, 1)).ok_or(wrong)?;
    let period = rate_unit(unit).ok_or("this rate has an unknown unit")?;
    let scaled = count.saturating_mul(SECOND);
    match scaled.is_multiple_of(period) || scaled == u64::MAX {
        true => Ok(scaled / period),
        false => Err(wrong.to_string()),
    }
}

/// Finds a word among the known ones. Capitals do not count, `-` may stand for `_`, and `true`, `yes`,
/// `false` and `no` for `on` and `off`.
#[doc(hidden)]
pub fn find_word(word: &str, known: &[&str]) -> Option<usize> {
    let usual = |word: &str| word.to_ascii_lowercase().replace('-', "_");
    let find = |word: &str| known.iter().position(|it| usual(it) == word);
    let word = usual(word);
    find(&word).or_else(|| match &*word {
        "true" | "yes" => find("on"),
        "false" | "no" => find("off"),
        _ => None,
    })
}

/// Replaces a decimal comma. In `1,500ms` the comma may also separate thousands, so it is refused.
pub fn with_decimal_point(word: &str) -> Result<String, String> {
    let Some((whole, rest)) = word.split_once(',') else { return Ok(word.to_string()) };
    let decimals = rest.bytes().take_while(u8::is_ascii_digit).count();
    let is_group = whole.parse::<u32>().is_ok_and(|number| number < 1_000) && decimals == 3;
    if is_group && !whole.starts_with('0') {
        return Err(format!("this comma is ambiguous; write `{whole}.{rest}` or `{whole}{rest}`"));
    }
    if decimals == 0 {
        return Err("a comma is not allowed here".to_string());
    }
    Ok(format!("{whole}.{rest}"))
}

/// Reads a decimal number and multiplies it by a power of ten, exactly or not at all.
pub fn read_scaled(number: &str, scale: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let plain = |digits: &str| {
        let fits = (1..=12).contains(&digits.len());
        fits && digits.bytes().all(|digit| digit.is_ascii_digit())
    };
    if !plain(whole) || !plain(fraction) {
        return None;
    }
    let places = scale.ilog10() as usize;
    let significant = fraction.trim_end_matches('0');
    if significant.len() > places {
        return None;
    }
    let fraction: u64 = format!("0{significant:0<places$}").parse().ok()?;
    whole.parse::<u64>().ok()?.checked_mul(scale)?.checked_add(fraction)
}

/// Reads a share of a million: `1%`, `0.5%`, `200ppm`.
pub fn read_share(word: &str) -> Result<u32, String> {
    let word = with_decimal_point(word)?;
    let wrong = || "this is not a share".to_string();
    let ppm = if let Some(number) = word.strip_suffix("ppm") {
        read_scaled(number, 1).ok_or_else(wrong)?
    } else if let Some(number) = word.strip_suffix('%') {
        read_scaled(number, 10_000).ok_or_else(wrong)?
    } else {
        return Err(wrong());
    };
    if ppm > 1_000_000 {
        return Err("a share cannot exceed 100%".to_string());
    }
    Ok(ppm as u32)
}

/// Writes a share as per cent: `0.5%`.
pub fn show_share(ppm: u32) -> String {
    let (whole, rest) = (ppm / 10_000, ppm % 10_000);
    if rest == 0 {
        return format!("{whole}%");
    }
    format!("{whole}.{}%", format!("{rest:04}").trim_end_matches('0'))
}
