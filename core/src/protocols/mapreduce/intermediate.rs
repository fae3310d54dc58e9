//! The format of an intermediate file, which is that of MIT's `enc.Encode(&kv)`: one JSON object on each
//! line.
//!
//! `serde_json` defines the format. Most pairs need no escapes, and are written and read here directly, which
//! is several times quicker.

use alloc::borrow::Cow;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

const BEFORE_KEY: &[u8; 8] = br#"{"Key":""#;
const BEFORE_VALUE: &[u8; 11] = br#"","Value":""#;
const AFTER_VALUE: &[u8; 3] = b"\"}\n";

/// The longest line that is written directly.
const SHORT_LINE_BYTES: usize = 64;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Pair<'a> {
    #[serde(rename = "Key", borrow)]
    key: Cow<'a, str>,
    #[serde(rename = "Value", borrow)]
    value: Cow<'a, str>,
}

/// Appends a pair to a file.
pub(crate) fn write(key: &str, value: &str, file: &mut Vec<u8>) {
    // In WebAssembly each copy of a slice is a call into the host, so the line is put together here and
    // copied once.
    let mut line = [0; SHORT_LINE_BYTES];
    if let Some(unused) = write_plain(key, value, &mut line) {
        file.extend_from_slice(&line[..SHORT_LINE_BYTES - unused]);
    } else if let Ok(line) = serde_json::to_vec(&Pair { key: key.into(), value: value.into() }) {
        file.extend_from_slice(&line);
        file.push(b'\n');
    }
}

/// Writes a pair's line to the beginning of `room`, and returns the number of bytes left over. None if it
/// needs an escape or more room.
fn write_plain(key: &str, value: &str, room: &mut [u8]) -> Option<usize> {
    fn mark<'a, const N: usize>(mark: &[u8; N], room: &'a mut [u8]) -> Option<&'a mut [u8]> {
        let (place, rest) = room.split_first_chunk_mut()?;
        *place = *mark;
        Some(rest)
    }
    fn text<'a>(text: &str, room: &'a mut [u8]) -> Option<&'a mut [u8]> {
        let (places, rest) = room.split_at_mut_checked(text.len())?;
        for (place, byte) in places.iter_mut().zip(text.bytes()) {
            *place = is_plain(byte).then_some(byte)?;
        }
        Some(rest)
    }
    let room = text(key, mark(BEFORE_KEY, room)?)?;
    let room = text(value, mark(BEFORE_VALUE, room)?)?;
    Some(mark(AFTER_VALUE, room)?.len())
}

/// Passes each pair of a file to `take`. Like the lab's decoding loop, it stops at the first invalid pair.
/// Returns true if there is none.
pub(crate) fn read(file: &[u8], take: &mut dyn FnMut(&str, &str)) -> bool {
    let text = core::str::from_utf8(file).unwrap_or_default();
    let mut at = 0;
    while at < file.len() {
        if let Some((key, value, length)) = text.get(at..).and_then(read_plain) {
            take(key, value);
            at += length;
            continue;
        }
        let mut pairs = serde_json::Deserializer::from_slice(&file[at..]).into_iter::<Pair<'_>>();
        match pairs.next() {
            Some(Ok(pair)) => take(&pair.key, &pair.value),
            Some(Err(_)) => return false,
            None => break,
        }
        at += pairs.byte_offset();
        at += usize::from(file.get(at) == Some(&b'\n'));
    }
    true
}

/// Returns the key, the value and the length of the line at the beginning of `text`. None unless it is as
/// `write_plain` writes it.
fn read_plain(text: &str) -> Option<(&str, &str, usize)> {
    #[inline]
    fn mark<'a, const N: usize>(mark: &[u8; N], text: &'a str) -> Option<&'a str> {
        text.get(N..).filter(|_| text.as_bytes().first_chunk() == Some(mark))
    }
    fn plain(text: &str) -> Option<(&str, &str)> {
        text.split_at_checked(text.bytes().position(|byte| !is_plain(byte))?)
    }
    let (key, rest) = plain(mark(BEFORE_KEY, text)?)?;
    let (value, rest) = plain(mark(BEFORE_VALUE, rest)?)?;
    Some((key, value, text.len() - mark(AFTER_VALUE, rest)?.len()))
}

/// Returns true if JSON writes this byte of a string as it is.
#[inline]
fn is_plain(byte: u8) -> bool {
    byte >= b' ' && byte != b'"' && byte != b'\\'
}
