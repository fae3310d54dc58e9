//! Numbers as languages and spreadsheets write them. They stay decimal texts, so no digit is lost.

use alloc::borrow::Cow;
use alloc::format;
use alloc::string::ToString;

/// Returns the plainest spelling of a number: `12` for `12.0`, `+12`, `1.2E+1`, `12N` and `0xC`. Returns none
/// for other words.
pub(super) fn plain(word: &str) -> Option<Cow<'_, str>> {
    let are_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if are_digits(word) && (word.len() == 1 || word.starts_with(|first| first != '0')) {
        return Some(word.into());
    }
    let sign = if word.starts_with('-') { "-" } else { "" };
    let word = word.strip_prefix(['-', '+']).unwrap_or(word);
    if let Some(hex) = word.strip_prefix("0x") {
        return Some((sign.to_string() + &u128::from_str_radix(hex, 16).ok()?.to_string()).into());
    }
    // Clojure, Java and JavaScript mark big numbers with a letter.
    let word = word.strip_suffix(['N', 'M', 'L', 'n']).unwrap_or(word);
    let (mantissa, exponent) = word.split_once(['e', 'E']).unwrap_or((word, "0"));
    let exponent = exponent.parse::<i64>().ok().filter(|exponent| (-400..=400).contains(exponent))?;
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    if !are_digits(whole) || !are_digits(fraction) || whole.len() + fraction.len() == 0 {
        return None;
    }
    // Pad the digits with zeros on both sides, and move the decimal point by the exponent.
    let zeros = "0".repeat(exponent.unsigned_abs() as usize);
    let digits = [&zeros, whole, fraction, &zeros].concat();
    let point = (zeros.len() + whole.len()) as i64 + exponent;
    let (whole, fraction) = digits.split_at(point as usize);
    Some(match (whole.trim_start_matches('0'), fraction.trim_end_matches('0')) {
        ("", "") => "0".into(),
        (whole, "") => format!("{sign}{whole}").into(),
        (whole, fraction) => format!("{sign}{whole:0>1}.{fraction}").into(),
    })
}
