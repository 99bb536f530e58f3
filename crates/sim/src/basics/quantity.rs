//! Times and shares as words: `150ms`, `0.5%`.

use interleave_model::types::{MICROSECOND, MILLISECOND, SECOND, Time};

/// Reads a time that may be later than the end of any run.
pub fn read_time_unbounded(word: &str) -> Result<Time, String> {
    let word = &with_decimal_point(word)?;
    let wrong = || "this is not a time".to_string();
    let split = word.find(|letter: char| !letter.is_ascii_digit() && letter != '.');
    let (number, unit) = word.split_at(split.ok_or_else(|| match word.parse::<u64>() {
        Ok(_) => "this time has no unit".to_string(),
        Err(_) => wrong(),
    })?);
    let scale = match unit.trim_start().to_ascii_lowercase().as_str() {
        "s" => SECOND,
        "ms" => MILLISECOND,
        // The micro sign and the Greek letter look the same.
        "us" | "\u{b5}s" | "\u{3bc}s" => MICROSECOND,
        _ if number.is_empty() => return Err(wrong()),
        _ => return Err("this time has an unknown unit".to_string()),
    };
    read_scaled(number, scale).ok_or_else(|| match number.split_once('.') {
        Some((_, digits)) if digits.len() > scale.ilog10() as usize => {
            "a time must be a whole number of microseconds".to_string()
        }
        _ => wrong(),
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
