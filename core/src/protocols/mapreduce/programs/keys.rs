//! Keys that are arrays or null, and their order.
//!
//! An intermediate file holds such a key as a line of JSON, with its line break. A string key cannot contain
//! one, so the array `[1]` and the string `"[1]"` are different keys.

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
    if items.iter().any(|item| json(key(item)).is_some()) {
        items.sort_by_cached_key(|item| sort_key(key(item)));
    }
}

/// Returns bytes that sort as the key does. Arrays compare element by element: null, false, true, numbers,
/// strings, arrays.
pub fn sort_key(key: &str) -> Vec<u8> {
    let value = json(key).and_then(|json| serde_json::from_str(json).ok());
    let Some(value) = value else { return key.into() };

    let mut bytes = Vec::from([JSON_KEY_PREFIX]);
    write_sort_key(&value, &mut bytes);
    bytes
}

/// The first byte of the sort key of an array or of null. `splitbrain stream` uses it too, so both put such
/// keys before all printable strings.
const JSON_KEY_PREFIX: u8 = 0x1f;

// The tag that begins each value in a sort key. `END` closes a string or an array, so that it sorts before a
// longer one with the same beginning.
const END: u8 = 0;
const NULL: u8 = 1;
const FALSE: u8 = 2;
const TRUE: u8 = 3;
const NUMBER: u8 = 4;
const STRING: u8 = 5;
const ARRAY: u8 = 6;

fn write_sort_key(value: &Value, bytes: &mut Vec<u8>) {
    match value {
        Value::Null | Value::Object(_) => bytes.push(NULL),
        Value::Bool(false) => bytes.push(FALSE),
        Value::Bool(true) => bytes.push(TRUE),
        Value::Number(number) => {
            bytes.push(NUMBER);
            bytes.extend(ordered_bits(number.as_f64().unwrap_or_default()).to_be_bytes());
        }
        Value::String(text) => {
            bytes.push(STRING);
            // UTF-8 has no byte 255, so adding one frees the zero for `END`.
            bytes.extend(text.bytes().map(|byte| byte + 1));
            bytes.push(END);
        }
        Value::Array(elements) => {
            bytes.push(ARRAY);
            for element in elements {
                write_sort_key(element, bytes);
            }
            bytes.push(END);
        }
    }
}

/// Returns an integer that sorts as the float does: negative numbers first, and those in reverse order of
/// their bits.
fn ordered_bits(number: f64) -> u64 {
    const SIGN: u64 = 1 << 63;
    let bits = number.to_bits();
    if bits & SIGN == 0 { bits | SIGN } else { !bits }
}
