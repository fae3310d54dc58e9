//! The text in the bytes of a file.

use alloc::borrow::Cow;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Files that are no text: their first bytes, and what to do with them.
const BINARY: [(&[u8], &str); 4] = [
    (b"\x1f\x8b", "a file compressed with gzip: unpack it first"),
    (b"PK\x03\x04", "a zip archive or a workbook: unpack it, or save the sheet as CSV"),
    (b"JEPSEN", "Jepsen's test.jepsen: take the history.edn or history.txt beside it"),
    (b"\0asm", "a WebAssembly program, not a history"),
];

/// Decodes a file as UTF-8, as UTF-16 if it has a byte order mark, or else as Latin-1, which adds a warning to `notes`.
/// If all lines end in a bare `\r`, these become `\n`. Fails with a message for the user if the file is binary or damaged UTF-16.
pub(super) fn text_of<'a>(bytes: &'a [u8], notes: &mut Vec<String>) -> Result<Cow<'a, str>, String> {
    if let Some((_, what)) = BINARY.iter().find(|(mark, _)| bytes.starts_with(mark)) {
        return Err(format!("this is {what}"));
    }
    let text: Cow<'a, str> = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes)?.into(),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes)?.into(),
        _ => str::from_utf8(bytes).map_or_else(
            |why| {
                notes.push(format!(
                    "Byte {} is not UTF-8, so the file is read as Latin-1. Values are compared byte by byte.",
                    why.valid_up_to() + 1
                ));
                bytes.iter().copied().map(char::from).collect()
            },
            Cow::from,
        ),
    };
    // A zero byte near the beginning means a binary file, or UTF-16 without a byte order mark.
    if text.bytes().take(64).any(|byte| byte == 0) {
        return Err("this is no text in UTF-8 or UTF-16: save the history as UTF-8".into());
    }
    Ok(if text.contains('\n') || !text.contains('\r') { text } else { text.replace('\r', "\n").into() })
}

/// Decodes UTF-16. `unit` joins two bytes in the file's byte order.
fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, &'static str> {
    let (units, rest) = bytes.as_chunks();
    let text: Result<String, _> = char::decode_utf16(units.iter().copied().map(unit)).collect();
    text.ok()
        .filter(|_| rest.is_empty())
        .ok_or("this text in UTF-16 is damaged or cut off: save it again, as UTF-8")
}
