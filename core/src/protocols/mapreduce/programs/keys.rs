//! Keys that are arrays or null, and their order.
//!
//! An intermediate file holds such a key as a line of JSON, with its line break. A string key cannot contain one, so the array `[1]` and the
//! string `"[1]"` are different keys.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde_json::Value;

/// Returns the key for the JSON of an array or of null.
pub fn of_json(json: &str) -> String {
    format!("{json}\n")
}

/// Returns the JSON of a key; none if the key is a string.
pub fn json(key: &str) -> Option<&str> {
    key.strip_suffix('\n')
}

/// Returns a key as the output shows it. This is also the text whose hash chooses the reduce task.
pub fn text(key: &str) -> &str {
    json(key).unwrap_or(key)
}

/// Puts items that are sorted by the bytes of their keys into the order in which reduce gets them.
pub fn sort<T>(items: &mut [T], key: impl Fn(&T) -> &str) {
    if super::user_program::IS_BUILT && items.iter().any(|item| json(key(item)).is_some()) {
        items.sort_by_cached_key(|item| sort_key(key(item)));
    }
}

/// Returns bytes that sort as the key does. Arrays compare element by element: null, false, true, numbers, strings, arrays.
pub fn sort_key(key: &str) -> Vec<u8> {
    let Some(value) = json(key).and_then(|json| serde_json::from_str(json).ok()) else { return key.into() };
    // `splitbrain stream` begins such keys with this byte too, so both put them before all printable strings.
    let mut bytes = Vec::from([0x1f]);
    write(&value, &mut bytes);
    bytes
}

fn write(value: &Value, bytes: &mut Vec<u8>) {
    match value {
        Value::Null | Value::Object(_) => bytes.push(1),
        Value::Bool(truth) => bytes.push(2 + u8::from(*truth)),
        Value::Number(number) => {
            let bits = number.as_f64().unwrap_or_default().to_bits();
            bytes.push(4);
            bytes.extend(if bits >> 63 == 1 { !bits } else { bits | 1 << 63 }.to_be_bytes());
        }
        // UTF-8 has no byte 255, so adding one frees the zero to end the string.
        Value::String(text) => {
            bytes.extend([5].into_iter().chain(text.bytes().map(|byte| byte + 1)).chain([0]))
        }
        Value::Array(elements) => {
            bytes.push(6);
            elements.iter().for_each(|element| write(element, bytes));
            bytes.push(0);
        }
    }
}
